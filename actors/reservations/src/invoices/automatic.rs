//! Automatic documents: the invoices at the end of a day, and credit notes that need no decision by staff.
//! [`Reservation::payers_to_invoice`] has the rules.

use contracts::payments::BankMode;
use contracts::reservations::{
    Buyer, InvalidField, InvoiceForm, InvoiceGap, InvoicedBy, IssueInvoice, Payer, Refusal, Reservation,
    WithheldInvoice,
};
use domain::{Date, Hotel, HotelId, ReservationId};

use super::issue::{cancel_simplified, write_credit_note, write_invoice};
use crate::Turn;
use crate::booking::register::entries::home_of;
use crate::booking::{find, save};
use crate::books::state::BOOKS;
use crate::frame::clock;
use crate::frame::clock::HotelClock;
use crate::invoices::trees::{INVOICE_SEQUENCE, LAST_INVOICE, LETTERHEADS};
use crate::records::timer::Timer;
use crate::records::{BANK, HOTELS, INVOICES, INVOICES_DUE, RESERVATIONS};

/// The number of rooms invoiced per turn, so that a busy day's invoicing does not block holds.
const ROOMS_MAX: usize = 25;

/// Issues the next batch of documents for closed days, and returns the number of rooms processed.
pub(crate) fn issue_due(turn: &mut Turn<'_>, id: HotelId) -> usize {
    let Some(open_day) = turn.get(&BOOKS, &id).map(|books| books.open_day) else { return 0 };
    let next = |turn: &Turn<'_>| {
        turn.scan(&INVOICES_DUE, &(id,), 1).pop().map(|(key, ())| key).filter(|key| key.1 < open_day)
    };
    let Some(hotel) = next(turn).and_then(|_| turn.get(&HOTELS, &id)).map(|row| row.hotel) else { return 0 };
    if super::chain::require_numbers(turn, &hotel).is_err() {
        return 0;
    }
    let letterhead = letterhead(turn, &hotel);
    let mut done = 0;
    while let Some(key) = next(turn) {
        if done >= ROOMS_MAX {
            let clock = HotelClock::new(turn, id);
            clock.schedule(turn, clock.now, ReservationId(id.0), Timer::CloseDay(id));
            break;
        }
        turn.remove(&INVOICES_DUE, &key);
        let reservation = find(turn, key.2);
        done += reservation.as_ref().map_or(1, |reservation| reservation.stays.len());
        if let Some(reservation) = reservation {
            issue_for(turn, &hotel, reservation, open_day, &letterhead);
        }
    }
    done
}

/// Credits a reservation's invoices that are definitely wrong. Their charges are invoiced again when the day
/// closes.
pub(crate) fn credit_outdated(turn: &mut Turn<'_>, id: ReservationId) {
    let Some(mut reservation) = find(turn, id) else { return };
    let Some(hotel) = turn.get(&HOTELS, &reservation.hotel).map(|row| row.hotel) else { return };
    let before = reservation.billing.invoices.clone();
    // If this is refused, the task stays on the night audit.
    let _ = credit(turn, &hotel, &mut reservation);
    if reservation.billing.invoices != before {
        let now = clock::now(turn, hotel.id);
        save(turn, reservation, now);
    }
}

fn credit(turn: &mut Turn<'_>, hotel: &Hotel, reservation: &mut Reservation) -> Result<(), Refusal> {
    if hotel.invoicing.disabled {
        return Err(Refusal::InvoicesDisabled);
    }
    while let Some(id) = reservation.invoice_to_credit().map(|one| one.invoice.id) {
        write_credit_note(turn, hotel, reservation, id, InvoiceForm::Automatic)?;
    }
    Ok(())
}

fn issue_for(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    mut reservation: Reservation,
    open_day: Date,
    letterhead: &str,
) {
    if reservation.next_invoice_day().is_none_or(|day| day >= open_day) {
        return;
    }
    let before = reservation.billing.invoices.clone();
    let withheld = reservation.billing.withheld_invoices.clone();
    reservation.billing.invoiced_by = match write_all(turn, hotel, &mut reservation, open_day, letterhead) {
        Ok(()) => InvoicedBy::Server,
        // It stays so if invoices are turned on later.
        Err(Refusal::InvoicesDisabled) => InvoicedBy::OtherSystem,
        Err(_) => InvoicedBy::Staff,
    };
    if reservation.billing.invoices == before && reservation.billing.withheld_invoices == withheld {
        // Nothing visible has changed, so the version stays the same.
        turn.put(&RESERVATIONS, &reservation.id, &reservation);
    } else {
        let now = clock::now(turn, hotel.id);
        save(turn, reservation, now);
    }
}

fn write_all(
    turn: &mut Turn<'_>,
    hotel: &Hotel,
    reservation: &mut Reservation,
    open_day: Date,
    letterhead: &str,
) -> Result<(), Refusal> {
    credit(turn, hotel, reservation)?;
    // The loop ends: each round withholds a payer's invoice or adds one, and a reservation has a limited number of them.
    while let Some((_, payer)) = reservation.payers_to_invoice().into_iter().find(|(day, _)| *day < open_day)
    {
        let address = reservation.booker.details.invoice.as_ref().filter(|_| payer == Payer::Booker);
        let country = reservation.booker.details.country.as_deref().unwrap_or(&hotel.country);
        let named = address.map(|address| address.to_buyer(country));
        let has_address = named.is_some();
        let named = named.or_else(|| replaced_buyer(turn, reservation).filter(|_| payer == Payer::Booker));
        let total = reservation.uninvoiced_totals().get(&payer).copied().unwrap_or(0);
        let needs_address = InvoiceGap::without_buyer(hotel, total, reservation.currency).is_some();
        // An invoice is kept longer than the register, so it takes an address from there only if it must.
        let named =
            if named.is_none() && needs_address { registered_buyer(turn, reservation, payer) } else { named };
        let lacks_address = needs_address && named.is_none();
        if lacks_address || reservation.gap_of_hotel(hotel).is_some() {
            let withheld = &mut reservation.billing.withheld_invoices;
            withheld.retain(|one| one.payer != payer);
            withheld.push(WithheldInvoice { payer, lacks_address });
            continue;
        }
        let form = if named.is_some() { InvoiceForm::Automatic } else { InvoiceForm::Simplified };
        if has_address {
            cancel_simplified(turn, hotel, reservation, payer, None, form)?;
        }
        let own = reservation.lines_to_invoice().into_iter().filter(|(_, line)| line.payer == payer);
        let mut lines: Vec<u32> = own.map(|(number, _)| number).collect();
        loop {
            let request = IssueInvoice {
                reservation: reservation.id,
                buyer: named.clone().unwrap_or_default(),
                payer: Some(payer),
                lines: Some(lines.clone()),
                paid: None,
                // Payment terms would stop the saved card from being charged.
                payment_days: Some(0),
                language: None,
                is_test: turn.get(&BANK, &0).is_some_and(BankMode::is_test),
                letterhead: letterhead.to_owned(),
                expect: None,
                as_bill: false,
            };
            match write_invoice(turn, hotel, reservation, payer, request, form) {
                Ok(_) => break,
                // The remaining charges go on another invoice.
                Err(Refusal::Invalid(InvalidField::TooManyInvoiceLines { .. })) => {
                    lines.truncate(lines.len() / 2);
                }
                Err(refusal) => return Err(refusal),
            }
        }
    }
    Ok(())
}

fn registered_buyer(turn: &Turn<'_>, reservation: &Reservation, payer: Payer) -> Option<Buyer> {
    let address = home_of(turn, reservation, payer)?;
    Some(Buyer { name: reservation.name_of_payer(payer).to_owned(), address, ..Buyer::default() })
}

/// The buyer of the booker's last invoice, if that was credited and one of its charges was corrected. Without a
/// correction, the credit note may mean that the buyer was wrong.
fn replaced_buyer(turn: &Turn<'_>, reservation: &Reservation) -> Option<Buyer> {
    let mut invoices = reservation.billing.invoices.iter();
    let last = invoices.rfind(|one| reservation.payer_of_invoice(one) == Payer::Booker)?;
    let is_corrected = reservation.folio.lines.iter().any(|line| {
        let mut corrected = line.reverses.into_iter().chain(line.reduces.iter().map(|share| share.line));
        corrected.any(|number| last.lines.contains(&number))
    });
    if last.credit_note.is_none() || !is_corrected {
        return None;
    }
    turn.get(&INVOICES, &last.invoice.id)?.buyer().cloned()
}

/// The letterhead for an automatic invoice. Only `search` has the logo, and a turn cannot query it, so this
/// reuses the letterhead of the hotel's last document if that has a logo.
pub(super) fn letterhead(turn: &Turn<'_>, hotel: &Hotel) -> String {
    let last = turn.get(&LAST_INVOICE, &hotel.id).and_then(|last| {
        let id = turn.get(&INVOICE_SEQUENCE, &(hotel.id, last.sequence))?;
        turn.get(&LETTERHEADS, &(hotel.id, turn.get(&INVOICES, &id)?.content.letterhead))
    });
    last.filter(|text| text.contains("jpeg")).unwrap_or_else(|| {
        let colour = hotel.colour.map_or_else(|| "null".to_owned(), |colour| format!("\"{colour}\""));
        format!("{{\"colour\":{colour},\"logo\":null}}")
    })
}
