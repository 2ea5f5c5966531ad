//! Money that staff gives back to a guest. Every way to it changes the folio, so it is recognised there.

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::reservations::{Refusal, Reservation};
use contracts::{role_at, scope};
use domain::{Money, ReservationId};
use group::Turn;

use crate::booking::find;
use crate::{Reservations, access};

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

/// The new address gets the guest's link, with which the booking can be cancelled and refunded.
pub(in crate::booking) fn audit_new_address(turn: &mut Turn<'_, Reservations>, reservation: &Reservation) {
    if reservation.was_paid() && role_at(turn.caller(), reservation.hotel).is_some() {
        let entry = RecordSecurityEntry::new(SecurityKind::GuestEmailChanged, turn.caller(), turn.now());
        turn.audit(reservation.hotel.0, RecordSecurityEntry { hotel: Some(reservation.hotel), ..entry });
    }
}

/// Runs an action of the desk on a reservation, and refuses it if it gives money back and the caller may not refund.
pub(crate) fn within_rights<T>(
    turn: &mut Turn<'_, Reservations>,
    id: ReservationId,
    act: impl FnOnce(&mut Turn<'_, Reservations>) -> Result<T, Refusal>,
) -> Result<T, Refusal> {
    let at_desk = |turn: &Turn<'_, Reservations>| {
        let names_hotels = !turn.caller().resources.is_empty();
        names_hotels
            .then(|| find(turn, id))
            .flatten()
            .filter(|found| access::is_desk(turn.caller(), found.hotel))
    };
    let before = at_desk(turn);
    let reply = act(turn)?;
    // A refusal drops the writes of the action.
    match before.zip(at_desk(turn)) {
        Some((before, after)) if given_back(&after) > given_back(&before) => {
            access::require(turn.caller(), after.hotel, scope::REFUNDS_WRITE).map(|()| reply)
        }
        _ => Ok(reply),
    }
}

/// The refunds that are made or ordered, and the overpayment that will be refunded, in minor units.
fn given_back(reservation: &Reservation) -> i64 {
    let ordered: i64 = reservation.accepted_payments().map(|payment| payment.given_back()).sum();
    ordered + reservation.totals().refundable
}
