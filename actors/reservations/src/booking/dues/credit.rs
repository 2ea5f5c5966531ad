//! Money that staff gives back to a guest. Every way to it changes the folio, so it is recognised there.

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::reservations::Reservation;
use contracts::role_at;
use domain::Money;
use group::Turn;

use crate::Reservations;

/// Logs it if staff has raised the amount that the guest gets back. That also needs a recent sign-in.
pub(in crate::booking) fn audit(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
) {
    let Some(before) = before.filter(|_| role_at(turn.caller(), after.hotel).is_some()) else { return };
    let credit = given_back(after) - given_back(before);
    if credit > 0 {
        let entry = RecordSecurityEntry {
            hotel: Some(after.hotel),
            credit: Some((after.id, Money::new(credit, after.currency))),
            ..RecordSecurityEntry::new(SecurityKind::CreditGranted, turn.caller(), turn.now())
        };
        turn.audit(entry.key(), entry);
    }
}

/// The refunds that are made or ordered, and the overpayment that will be refunded, in minor units.
fn given_back(reservation: &Reservation) -> i64 {
    let ordered: i64 = reservation.accepted_payments().map(|payment| payment.given_back()).sum();
    ordered + reservation.totals().refundable
}
