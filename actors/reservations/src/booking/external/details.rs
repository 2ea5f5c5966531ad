//! The details that an export brings along.

use contracts::reservations::{
    DESCRIPTION_CHARS_MAX, ExternalCharge, ExternalDetails, ExternalInvoice, ExternalReservation, Folio,
    FolioItem, FolioLine, GuestDetails, INVOICES_MAX, InvalidField, InvoiceReference, Invoiced,
    LINE_REFERENCE_CHARS_MAX, NOTE_CHARS_MAX, NOTES_MAX, Reservation,
};
use domain::{BookedExtra, Date, Hotel, InvoiceId, RoomTypeId};

use crate::booking::guest::register;
use crate::folio::{LINES_MAX, Posting};
use crate::hotel::limits::{AMOUNT_MAX, QUANTITY_MAX};

/// The most taxes of a charge: those of a hotel, and its tourist taxes.
const TAXES_MAX: usize = 15;

pub(super) fn of_guest(external: &ExternalReservation) -> GuestDetails {
    let ExternalDetails { language, arrival, .. } = &external.details;
    GuestDetails {
        language: language.clone(),
        arrival: *arrival,
        invoice: None,
        country: external.country.clone(),
    }
}

/// `today` is the hotel's local date.
pub(super) fn check(external: &ExternalReservation, hotel: &Hotel, today: Date) -> Result<(), InvalidField> {
    of_guest(external).check()?;
    let ExternalDetails {
        requests, notes, registrations, charges, invoices, extras, payments, review, ..
    } = &external.details;
    for registration in registrations.iter().flatten() {
        // The party may have become smaller since, and the hotel may ask for other details now.
        register::check(registration, QUANTITY_MAX, today)?;
    }
    let charges = charges.as_deref().unwrap_or_default();
    let mut texts = notes.iter().flat_map(|note| [&note.text, &note.by]).chain(requests);
    let is_known = |id: &RoomTypeId| hotel.room_types.iter().any(|known| known.id == *id);
    if !external.details.night_room_types.iter().flatten().all(is_known) {
        return Err(InvalidField::UnknownRoomType);
    }
    let is_payment = |line: &ExternalCharge| {
        matches!(line.item, FolioItem::PaidElsewhere(_)) && is_amount(line.amount) && line.taxes.is_empty()
    };
    let is_extra = |booked: &BookedExtra| {
        let mut dates = external.stays.iter().map(|stay| stay.dates);
        is_amount(booked.extra.amount)
            && (1..=QUANTITY_MAX).contains(&booked.quantity)
            && booked.charges > 0
            && dates.clone().any(|dates| dates.check_in() <= booked.from)
            && dates.any(|dates| booked.end() <= dates.check_out())
    };
    let is_valid =
        charges.len() + payments.len() + extras.iter().map(|one| usize::from(one.charges)).sum::<usize>()
            <= LINES_MAX
            && charges.len() <= LINES_MAX / 2
            && charges.iter().all(is_valid)
            && payments.iter().all(is_payment)
            && extras.iter().all(is_extra)
            && review.as_ref().is_none_or(|review| review.content.check().is_ok())
            && invoices.len() <= INVOICES_MAX
            && invoices.iter().all(|invoice| invoice.number.chars().count() <= DESCRIPTION_CHARS_MAX)
            && notes.len() <= NOTES_MAX
            && texts.all(|text| text.chars().count() <= NOTE_CHARS_MAX);
    is_valid.then_some(()).ok_or(InvalidField::ExternalDetails {
        charges_max: LINES_MAX as u32 / 2,
        notes_max: NOTES_MAX as u32,
    })
}

fn is_amount(amount: i64) -> bool {
    (-AMOUNT_MAX..=AMOUNT_MAX).contains(&amount)
}

fn is_valid(charge: &ExternalCharge) -> bool {
    let is_name = |name: &str| name.chars().count() <= DESCRIPTION_CHARS_MAX;
    let is_item = match &charge.item {
        FolioItem::Incidental { name, quantity } | FolioItem::Extra { name, quantity } => {
            is_name(name) && (1..=QUANTITY_MAX).contains(quantity)
        }
        item => matches!(item, FolioItem::Fee(_) | FolioItem::Discount),
    };
    is_item
        && charge.reference.iter().all(|text| text.chars().count() <= LINE_REFERENCE_CHARS_MAX)
        && is_amount(charge.amount)
        && charge.taxes.len() <= TAXES_MAX
        && charge.taxes.iter().all(|tax| is_name(&tax.name) && is_amount(tax.amount) && is_amount(tax.base))
}

/// Posts a charge, and returns the number of its line. A booked extra has its line already, unless that is among `positions`; an extra
/// that the price list no longer has becomes an incidental.
pub(super) fn post(
    posting: Posting,
    folio: &mut Folio,
    charge: &ExternalCharge,
    by: Option<String>,
    positions: &[Option<u32>],
) -> Option<u32> {
    let mut charge = charge.clone();
    if let FolioItem::Extra { name, quantity } = charge.item.clone() {
        let is_it = |(number, line): &(u32, &FolioLine)| {
            (line.date, &line.item) == (charge.date, &charge.item) && !positions.contains(&Some(*number))
        };
        if let Some((number, _)) = folio.standing().find(is_it) {
            return Some(number);
        }
        charge.item = FolioItem::Incidental { name, quantity };
    }
    let (number, by) = (folio.lines.len() as u32 + 1, by.filter(|_| charge.item.is_incidental()));
    let position = (charge.amount != 0).then_some(number);
    posting.charge(folio, charge, by);
    position
}

/// The mark of another server's invoice on a folio. `positions` has the number of the line of each charge.
pub(super) fn invoiced(
    reservation: &Reservation,
    invoice: &ExternalInvoice,
    id: InvoiceId,
    positions: &[Option<u32>],
) -> Invoiced {
    let is_on_it = |(number, line): &(u32, &FolioLine)| match line.item {
        FolioItem::RoomNight { .. } => invoice.nights.contains(&line.date),
        FolioItem::Tax { .. } => invoice.tax_nights.contains(&line.date),
        _ => invoice.charges.iter().any(|index| positions.get(*index as usize) == Some(&Some(*number))),
    };
    let lines: Vec<_> = reservation.lines_to_invoice().into_iter().filter(is_on_it).collect();
    let total = lines.iter().map(|(_, line)| line.amount).sum();
    Invoiced {
        invoice: InvoiceReference { id, number: invoice.number.clone(), issued_on: invoice.issued_on },
        lines: lines.into_iter().map(|(number, _)| number).collect(),
        total,
        due: invoice.open.min(total).max(0),
        is_on_account: invoice.is_on_account,
        payments_before: 0,
        credit_note: None,
        is_anonymised: false,
        is_imported: true,
        updated_at: Default::default(),
    }
}
