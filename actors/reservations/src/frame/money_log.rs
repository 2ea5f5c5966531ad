//! The security log's entries about money that staff gives away.

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::reservations::Reservation;
use domain::{HotelId, Money, ReservationId};

use crate::Turn;

/// Writes an entry with an amount. A person needs a recent sign-in for it.
pub(crate) fn audit(
    turn: &mut Turn<'_>,
    kind: SecurityKind,
    hotel: HotelId,
    reservation: Option<ReservationId>,
    amount: Money,
) {
    let entry = RecordSecurityEntry::new(kind, turn.caller(), turn.now());
    turn.audit(hotel.0, entry.of_money(hotel, reservation, amount));
}

/// Whether less than half of a price is left.
pub(crate) const fn is_given_away(before: i64, after: i64) -> bool {
    after < before && after.saturating_mul(2) < before
}

/// Writes an entry if the amount is positive. A person needs a recent sign-in for it only with `is_sensitive`.
pub(crate) fn note(
    turn: &mut Turn<'_>,
    kind: SecurityKind,
    hotel: HotelId,
    reservation: Option<ReservationId>,
    amount: Money,
    is_sensitive: bool,
) {
    if amount.amount <= 0 {
        return;
    }
    if is_sensitive {
        audit(turn, kind, hotel, reservation, amount);
    } else {
        let entry = RecordSecurityEntry::new(kind, turn.caller(), turn.now());
        turn.emit(hotel.0, entry.of_money(hotel, reservation, amount));
    }
}

/// Logs the amounts of a portal that staff has entered or raised. That needs a recent sign-in if the booking existed `before`, because its
/// guest may just have paid in cash, or if the commission leaves less than half.
pub(crate) fn portal_amounts(turn: &mut Turn<'_>, before: Option<&Reservation>, after: &Reservation) {
    let amounts = |one: &Reservation| (one.folio.collected(), one.portal_money().commission);
    let (old_collected, old_commission) = before.map_or((0, 0), amounts);
    let (collected, commission) = amounts(after);
    let price = after.booked_total();
    let is_sensitive = before.is_some() || is_given_away(price, price - commission);
    for (kind, amount) in [
        (SecurityKind::PortalCollected, collected - old_collected),
        (SecurityKind::PortalCommission, commission - old_commission),
    ] {
        note(turn, kind, after.hotel, Some(after.id), Money::new(amount, after.currency), is_sensitive);
    }
}
