//! Moves the records of a hotel between servers in their stored form. Anybody who manages a hotel can write such records, so an import
//! trusts none of their values: see [`check`].
//!
//! Invariant: each record leaves the state valid by itself, so an import can be interrupted anywhere.

mod check;
pub(crate) mod export;
pub(crate) mod import;
mod journal;
mod names;
mod payments;

use contracts::reservations::{Changes, Collection, EmailCheck, Owner, Reservation, State};

/// Removes all that belongs to the server and not to the hotel: accounts, saved cards, and steps that are in progress. The invoices of
/// companies come with the entries of their accounts.
fn detach(reservation: &mut Reservation) {
    for reference in reservation.folio.lines.iter_mut().filter_map(|line| line.reference.as_mut()) {
        reference.is_imported = true;
    }
    reservation.is_invoiced_by_staff |= matches!(reservation.state, State::Cancelled { .. })
        || reservation.stays.iter().all(|stay| stay.state.has_ended());
    for invoiced in &mut reservation.invoices {
        invoiced.is_imported = true;
    }
    let Changes { number, agreed_total, .. } = reservation.changes;
    reservation.changes = Changes { number, agreed_total, ..Changes::default() };
    let is_confirmed = reservation.email_check.is_confirmed;
    reservation.email_check = EmailCheck { is_confirmed, ..EmailCheck::default() };
    reservation.lost_change = u16::from(reservation.changes_at_bank < reservation.lost_change);
    (reservation.changes_at_bank, reservation.card_attempts, reservation.hold_command) = (0, 0, None);
    reservation.owner = Owner::Hotel(reservation.hotel);
    reservation.collection = reservation.payment_request().map(Collection::Requested);
    reservation.company_invoices.clear();
    (reservation.card, reservation.mandate, reservation.open_payment) = (None, None, None);
    (reservation.unpaid_limit, reservation.return_url, reservation.link_sent_at) = (None, None, None);
}
