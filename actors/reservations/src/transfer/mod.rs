//! Transfers a hotel's records between servers in their stored form. Anyone who manages a hotel can forge
//! such records, so an import trusts none of their values: see [`check`].
//!
//! Invariant: the state is valid after each record, so an import can be interrupted at any point.

mod check;
pub(crate) mod export;
pub(crate) mod import;
mod journal;
mod names;
mod payments;
pub(crate) mod trees;

use contracts::reservations::{
    Changes, Collection, EmailCheck, InvoicedBy, KeepReply, LostChange, Owner, Reservation, State,
};

/// Removes the data that belongs to the server rather than the hotel: user accounts, saved cards and
/// operations in progress. Company invoices are transferred with their account entries.
fn detach(reservation: &mut Reservation) {
    for reference in reservation.folio.lines.iter_mut().filter_map(|line| line.reference.as_mut()) {
        reference.is_imported = true;
    }
    // The other server may still issue the invoice, when its day closes.
    let has_ended = matches!(reservation.state, State::Cancelled { .. })
        || reservation.stays.iter().all(|stay| stay.state.has_ended());
    if has_ended && reservation.billing.invoiced_by == InvoicedBy::Server {
        reservation.billing.invoiced_by = InvoicedBy::Staff;
    }
    for invoiced in &mut reservation.billing.invoices {
        invoiced.is_imported = true;
    }
    for payment in &mut reservation.billing.payments {
        payment.is_imported = true;
    }
    let Changes { number, agreed_total, .. } = reservation.changes;
    reservation.changes = Changes { number, agreed_total, ..Changes::default() };
    let is_confirmed = reservation.booker.email_check.is_confirmed;
    reservation.booker.email_check = EmailCheck { is_confirmed, ..EmailCheck::default() };
    // The bank's records are not transferred, so the count of changes starts again.
    let lost = reservation.dues.lost.filter(|_| reservation.dues.lacks_change());
    reservation.dues.lost = lost.map(|lost| match lost {
        LostChange::Change { .. } => LostChange::Change { number: 1 },
        LostChange::Cancellation => lost,
    });
    reservation.dues.changes_at_bank = 0;
    reservation.dues.card_attempts = 0;
    reservation.booker.network = None;
    reservation.booker.owner = Owner::Hotel(reservation.hotel);
    reservation.dues.collection = reservation.payment_request().map(Collection::Requested);
    reservation.billing.company_invoices.clear();
    reservation.billing.settled.clear();
    reservation.changes.cancelled_rooms.clear();
    // On the other server, a provisional id can belong to another stay.
    reservation.origin.portal.iter_mut().for_each(|record| record.former_sources.clear());
    (reservation.dues.card, reservation.dues.mandate, reservation.dues.open_payment) = (None, None, None);
    reservation.terms.unpaid_limit = None;
    reservation.booker.return_url = None;
    reservation.correspondence.link_sent_at = None;
}

/// The kernel stores the reply under the request's idempotency key.
#[group::handler]
fn keep_reply(_: &mut crate::Turn<'_>, request: KeepReply) -> String {
    request.json
}
