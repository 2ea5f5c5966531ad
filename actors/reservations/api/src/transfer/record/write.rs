//! Writes a reservation for an export.

use api_types::Money;
use contracts::reservations::{
    BookingNumber, Company, FeeKind, FolioItem, FolioLine, Invoiced, Note, PaymentKind, RegisterEntry,
    Reservation, RoomStatus, Source, Stay, StayStatus,
};
use contracts::search::{Review, ReviewStatus, ReviewText};
use domain::pricing::allocate;
use domain::{BookedExtra, Hotel, Percent, TaxAmount};
use guest_texts::Locale;

use super::{
    RecordCharge, RecordChargeKind, RecordExtra, RecordGuest, RecordInvoice, RecordNote, RecordPayment,
    RecordPortal, RecordReview, RecordStay, RecordTax, ReservationRecord,
};

impl ReservationRecord {
    pub(crate) fn new(
        reservation: &Reservation,
        hotel: &Hotel,
        rooms: &[RoomStatus],
        companies: &[Company],
        review: Option<Review>,
        register: &[RegisterEntry],
    ) -> Self {
        let guest = &reservation.booker.guest;
        let details = &reservation.booker.details;
        let source = &reservation.origin.source;
        let booking_number = || BookingNumber::from(reservation.id).to_string();
        let reference = source.external_id().map_or_else(booking_number, |(_, id)| id.to_owned());
        let channel = match *source {
            Source::Channel { revision, commission, .. } => Some((revision, commission)),
            _ => None,
        };
        let standing = || reservation.folio.standing().map(|(_, line)| line);
        let numbered = |(one, status): (&Stay, StayStatus)| {
            let entry = register.iter().find(|entry| entry.stay == one.number);
            let registration = entry.map(|entry| entry.registration.clone().into());
            Some((one.number, RecordStay { registration, ..stay(reservation, one, status, hotel, rooms)? }))
        };
        let (numbers, stays): (Vec<_>, Vec<_>) = reservation.all_stays().filter_map(numbered).unzip();
        let extras = reservation.extras.iter().flat_map(BookedExtra::each_stay);
        let company = companies.iter().find(|company| Some(company.id) == reservation.billing.company);
        Self {
            id: Some(reservation.id.to_string()),
            reference,
            source: source.name().to_owned(),
            revision: channel.map(|(revision, _)| revision),
            commission: channel.map(|(_, commission)| Money::new(commission, reservation.currency)),
            portal: portal(reservation),
            status: reservation.status().into(),
            created_at: reservation.created_at().into(),
            guest: RecordGuest {
                name: guest.name.clone(),
                email: guest.email.clone(),
                phone: guest.phone.clone(),
                language: Some(details.language.clone()).filter(|tag| !tag.is_empty()),
                country: details.country.clone(),
            },
            company_name: company.map(|company| company.details.name.clone()),
            requests: reservation.booker.requests.clone(),
            arrival_time: details.arrival.map(|time| time.to_string()),
            stays,
            charges: standing().filter_map(charge).collect(),
            extras: Some(extras.filter_map(|booked| extra(booked, &numbers)).collect()),
            review: review
                .filter(|review| !matches!(review.status, ReviewStatus::Rejected { .. }))
                .map(Into::into),
            payments: standing().filter_map(|line| payment(reservation, line)).collect(),
            invoices: Some(
                reservation
                    .open_invoices()
                    .into_iter()
                    .map(|(one, open)| invoice(reservation, one, open))
                    .collect(),
            ),
            notes: reservation.correspondence.notes.iter().map(note).collect(),
        }
    }
}

fn portal(reservation: &Reservation) -> Option<RecordPortal> {
    let company = reservation.portal();
    let open = reservation.open_booking_items().into_iter().find(|item| Some(item.company) == company);
    let (collected, commission) = open.map_or((0, 0), |item| (item.collected.max(0), item.commission.max(0)));
    let has_virtual_card = reservation.due_from_virtual_card() > 0;
    let money = |amount| Money::new(amount, reservation.currency);
    (company.is_some() || has_virtual_card).then(|| RecordPortal {
        collected: money(collected),
        commission: money(commission),
        has_virtual_card,
    })
}

/// The price of a stay's nights: those that it keeps if it takes place, and otherwise those that were booked.
fn total(reservation: &Reservation, stay: &Stay, status: StayStatus) -> i64 {
    if !matches!(status, StayStatus::Cancelled | StayStatus::NoShow) {
        return reservation.folio.nights_of(&[stay.number]).sum(FolioItem::is_in_room_price);
    }
    let price = |stay: &Stay| -> i64 { stay.nights.iter().map(|night| night.price).sum() };
    let Some(part) = reservation.stay(stay.number).and_then(|own| reservation.part(own.part_number)) else {
        return price(stay);
    };
    let weights: Vec<i64> = reservation.stays_of(part).map(price).collect();
    let shares =
        allocate(reservation.quote_of(part).total, &weights, reservation.currency.rounding_increment());
    let own = reservation.stays_of(part).zip(shares).find(|(other, _)| other.number == stay.number);
    own.map_or(0, |(_, share)| share)
}

/// `None` if its room type was removed.
fn stay(
    reservation: &Reservation,
    stay: &Stay,
    status: StayStatus,
    hotel: &Hotel,
    rooms: &[RoomStatus],
) -> Option<RecordStay> {
    let end = if reservation.terms.is_day_use { stay.check_in() } else { stay.leaves_on() };
    let night_prices: Vec<i64> =
        stay.nights.iter().filter(|night| night.date < end).map(|night| night.price).collect();
    let last = stay.nights[night_prices.len().saturating_sub(1)];
    let type_of = |id| hotel.room_types.iter().find(|known| known.id == id);
    let room_type = type_of(last.room_type)?;
    let number = |room| {
        rooms.iter().find(|status| Some(status.room.id) == room).map(|status| status.room.number.clone())
    };
    let nights = &stay.nights[..night_prices.len()];
    let has_moved = nights.iter().any(|night| night.room != last.room);
    let has_other_type = nights.iter().any(|night| night.occupied_type() != last.room_type);
    let type_names = nights.iter().map(|night| Some(type_of(night.occupied_type())?.name.clone()));
    Some(RecordStay {
        status: status.into(),
        night_room_type_names: type_names.collect::<Option<_>>().filter(|_| has_other_type),
        night_room_numbers: has_moved
            .then(|| nights.iter().map(|night| number(night.room).unwrap_or_default()).collect()),
        room_type_name: room_type.name.clone(),
        rate_plan_name: room_type.rate_plan(last.rate_plan).map(|plan| plan.name.clone()),
        room_number: number(last.room),
        check_in: api_types::date(stay.check_in()),
        check_out: api_types::date(end),
        adults: stay.adults,
        children: stay.children.clone(),
        guest_name: stay.guest_name.clone(),
        total: Money::new(total(reservation, stay, status), reservation.currency),
        night_amounts: night_prices,
        registration: None,
    })
}

fn charge(line: &FolioLine) -> Option<RecordCharge> {
    let (kind, quantity) = match line.item {
        FolioItem::Extra { quantity, .. } => (RecordChargeKind::Extra, quantity),
        FolioItem::Incidental { quantity, .. } => (RecordChargeKind::Item, quantity),
        FolioItem::Discount => (RecordChargeKind::Discount, 1),
        FolioItem::TaxWaiver => (RecordChargeKind::TaxWaiver, 1),
        FolioItem::WriteOff { .. } => (RecordChargeKind::WriteOff, 1),
        FolioItem::Fee { kind: FeeKind::Change } => (RecordChargeKind::ChangeFee, 1),
        FolioItem::Fee { kind: FeeKind::Cancellation | FeeKind::RoomCancellation } => {
            (RecordChargeKind::CancellationFee, 1)
        }
        FolioItem::Fee { kind: FeeKind::NoShow } => (RecordChargeKind::NoShowFee, 1),
        FolioItem::Fee { kind: FeeKind::EarlyDeparture } => (RecordChargeKind::EarlyDepartureFee, 1),
        FolioItem::RoomNight { .. }
        | FolioItem::Tax { .. }
        | FolioItem::Share { .. }
        | FolioItem::Payment { .. }
        | FolioItem::Refund { .. }
        | FolioItem::Chargeback { .. }
        | FolioItem::PaidBack { .. }
        | FolioItem::Collected
        | FolioItem::PaidAtChannel
        | FolioItem::PaidElsewhere => return None,
    };
    let description = match &line.item {
        FolioItem::Extra { name, .. } | FolioItem::Incidental { name, .. } => name.clone(),
        item => guest_texts::folio_text(Locale::DEFAULT, item, line.amount),
    };
    let tax = |tax: &TaxAmount| RecordTax {
        name: tax.name.clone(),
        percent: tax.rate.map(Percent::to_f64),
        taxable_amount: tax.base,
        amount: tax.amount,
        included: tax.included,
    };
    let date = api_types::date(line.date);
    let taxes = line.taxes.iter().map(tax).collect();
    let reference = line.reference.as_ref().map(|reference| reference.text.clone());
    let reason = line.reason.clone();
    Some(RecordCharge { date, kind, description, quantity, amount: line.amount, taxes, reference, reason })
}

fn payment(reservation: &Reservation, line: &FolioLine) -> Option<RecordPayment> {
    let kind = match line.item {
        FolioItem::Payment { payment: id }
        | FolioItem::Refund { payment: id, .. }
        | FolioItem::Chargeback { payment: id } => {
            let payment = reservation.billing.payments.iter().find(|payment| payment.id == id);
            payment.and_then(|payment| payment.method).map_or(PaymentKind::Online, PaymentKind::AtHotel)
        }
        FolioItem::PaidElsewhere | FolioItem::PaidAtChannel | FolioItem::Collected => PaymentKind::Elsewhere,
        FolioItem::PaidBack { method } => PaymentKind::AtHotel(method),
        _ => return None,
    };
    Some(RecordPayment {
        date: api_types::date(line.date),
        payment_method: kind.as_str().to_owned(),
        amount: -line.amount,
    })
}

fn invoice(reservation: &Reservation, invoiced: &Invoiced, open: i64) -> RecordInvoice {
    let is_on_it = |number: u32| invoiced.lines.contains(&number);
    let nights = |is_tax: bool| {
        let lines = reservation
            .folio
            .standing()
            .filter(|(number, line)| is_on_it(*number) && line.item.is_of_night());
        let lines = lines.filter(|(_, line)| matches!(line.item, FolioItem::Tax { .. }) == is_tax);
        let dates: std::collections::BTreeSet<_> = lines.map(|(_, line)| line.date).collect();
        dates.into_iter().map(api_types::date).collect()
    };
    let charges = (0..).zip(reservation.folio.standing().filter(|(_, line)| charge(line).is_some()));
    RecordInvoice {
        number: invoiced.invoice.number.clone(),
        issued_on: api_types::date(invoiced.invoice.issued_on),
        room_nights: nights(false),
        tax_nights: nights(true),
        charge_indexes: charges
            .filter(|(_, (number, _))| is_on_it(*number))
            .map(|(index, _)| index)
            .collect(),
        open: Money::new(open, reservation.currency),
        on_account: invoiced.is_on_account,
    }
}

/// `numbers` has those of the exported stays. `None` for an extra of another room.
fn extra(booked: BookedExtra, numbers: &[u16]) -> Option<RecordExtra> {
    let BookedExtra { extra, quantity, from, charges, stays } = booked;
    let stay_index = match stays.first() {
        Some((stay, _)) => Some(numbers.iter().position(|number| number == stay)? as u16),
        None => None,
    };
    Some(RecordExtra {
        name: extra.name,
        amount: extra.amount,
        quantity,
        from: api_types::date(from),
        charge_count: charges,
        stay_index,
    })
}

impl From<Review> for RecordReview {
    fn from(Review { content, written_at, .. }: Review) -> Self {
        let ReviewText { rating, title, text, author } = content;
        Self { score: rating, title, text, author, written_at: written_at.into() }
    }
}

fn note(note: &Note) -> RecordNote {
    RecordNote { at: note.at.into(), by: note.by.clone(), text: note.text.clone() }
}
