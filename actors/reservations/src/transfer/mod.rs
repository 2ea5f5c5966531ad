//! Moves the records of a hotel between servers in their stored form. Anybody who manages a hotel can write such records, so an import
//! trusts none of their values: see [`check`].
//!
//! Invariant: each record leaves the state valid by itself, so an import can be interrupted anywhere.

mod check;
pub(crate) mod export;
pub(crate) mod import;
mod names;

use contracts::reservations::{
    Changes, Collection, EmailCheck, FolioItem, Owner, PaymentKind, Reservation, State,
};

/// Removes all that belongs to the server and not to the hotel: accounts, the bank's records, and steps that are in progress. Payments
/// stay on the folio, with their methods and payers. The invoices of companies come with the entries of their accounts.
fn detach(reservation: &mut Reservation) {
    let payments = std::mem::take(&mut reservation.payments);
    for line in &mut reservation.folio.lines {
        if let FolioItem::Payment(id) | FolioItem::Refund(id) = line.item {
            let method = payments.iter().find(|payment| payment.id == id).and_then(|payment| payment.method);
            line.item = FolioItem::PaidElsewhere(method.map_or(PaymentKind::Online, PaymentKind::AtHotel));
        }
        if let Some(reference) = &mut line.reference {
            reference.is_imported = true;
        }
    }
    for stay in reservation.stays.iter_mut().chain(&mut reservation.cancelled_stays) {
        if let Some(settlement) = stay.state.settlement_mut() {
            settlement.refund_due_at = None;
        }
    }
    for invoiced in &mut reservation.invoices {
        (invoiced.is_imported, invoiced.payments_before) = (true, 0);
    }
    if let State::Held { admission, .. } = &mut reservation.state {
        *admission = None;
    }
    let Changes { number, agreed_total, .. } = reservation.changes;
    reservation.changes = Changes { number, agreed_total, ..Changes::default() };
    let is_confirmed = reservation.email_check.is_confirmed;
    reservation.email_check = EmailCheck { is_confirmed, ..EmailCheck::default() };
    reservation.lost_change = u16::from(reservation.marked_changes < reservation.lost_change);
    reservation.marked_changes = 0;
    reservation.owner = Owner::Hotel(reservation.hotel);
    reservation.collection = reservation.payment_request().map(Collection::Requested);
    reservation.company_invoices.clear();
    (reservation.card, reservation.mandate, reservation.open_payment) = (None, None, None);
    (reservation.unpaid_limit, reservation.return_url, reservation.link_sent_at) = (None, None, None);
}
