//! Money that staff gives back to a guest. Every such action changes the folio, so it is detected by comparing folios.

use contracts::events::{RecordSecurityEntry, SecurityKind};
use contracts::reservations::{FolioItem, Refusal, Reservation};
use contracts::{role_at, scope};
use domain::{Money, ReservationId};

use crate::Turn;
use crate::booking::{author, find};
use crate::frame::{access, money_log};

/// Logs it if staff has raised the amount that the guest gets back, or has written one off. That also needs a recent sign-in.
pub(in crate::booking) fn audit(turn: &mut Turn<'_>, before: Option<&Reservation>, after: &Reservation) {
    let Some(before) = before.filter(|_| role_at(turn.caller(), after.hotel).is_some()) else { return };
    let credit = given_back(after) - given_back(before);
    let new = after.folio.lines.iter().skip(before.folio.lines.len());
    let write_offs = new.filter(|line| line.item.is_write_off() && line.reverses.or(line.replaces).is_none());
    let written_off: i64 = write_offs.map(|line| line.amount.abs()).sum();
    let amounts = [(SecurityKind::CreditGranted, credit), (SecurityKind::WrittenOff, written_off)];
    for (kind, amount) in amounts.into_iter().filter(|(_, amount)| *amount > 0) {
        log(turn, after, kind, amount);
    }
    if author(turn).is_some() {
        note_cleared_debt(turn, before, after);
    }
}

/// Logs a debt of guests that was cleared without a payment: its charges were moved to a company, or removed, as in a no-show or an early
/// departure. That is daily work, and so needs no recent sign-in.
fn note_cleared_debt(turn: &mut Turn<'_>, before: &Reservation, after: &Reservation) {
    let fall = |sum: fn(&Reservation) -> i64| sum(before) - sum(after);
    let cleared = fall(|one| one.folio.sum_of_guests(|_| true).max(0));
    let billed =
        -fall(|one| one.folio.sum(FolioItem::is_charge) - one.folio.sum_of_guests(FolioItem::is_charge));
    let removed = fall(|one| one.folio.sum(|item| item.is_charge() && !item.is_discount()));
    for (kind, amount) in [(SecurityKind::ChargesBilled, billed), (SecurityKind::ChargesRemoved, removed)] {
        let amount = Money::new(amount.min(cleared), after.currency);
        money_log::note(turn, kind, after.hotel, Some(after.id), amount, false);
    }
}

/// Logs the discount before a refund if [`audit`] has not, for example because the guest still owes a part of the stay.
pub(super) fn audit_goodwill(turn: &mut Turn<'_>, before: &Reservation, after: &Reservation, discount: i64) {
    if role_at(turn.caller(), after.hotel).is_none() || given_back(after) <= given_back(before) {
        log(turn, after, SecurityKind::CreditGranted, discount);
    }
}

fn log(turn: &mut Turn<'_>, reservation: &Reservation, kind: SecurityKind, amount: i64) {
    let amount = Money::new(amount, reservation.currency);
    money_log::audit(turn, kind, reservation.hotel, Some(reservation.id), amount);
}

/// The new address gets the guest's link, with which the booking can be cancelled and refunded.
pub(in crate::booking) fn audit_new_address(turn: &mut Turn<'_>, reservation: &Reservation) {
    if reservation.was_paid() && role_at(turn.caller(), reservation.hotel).is_some() {
        let entry = RecordSecurityEntry::new(SecurityKind::GuestEmailChanged, turn.caller(), turn.now());
        let (hotel, booking) = (Some(reservation.hotel), Some(reservation.id));
        turn.audit(reservation.hotel.0, RecordSecurityEntry { hotel, booking, ..entry });
    }
}

/// Runs an action of the desk on a reservation, and refuses it if it gives money back and the caller may not refund.
pub(crate) fn within_rights<T>(
    turn: &mut Turn<'_>,
    id: ReservationId,
    act: impl FnOnce(&mut Turn<'_>) -> Result<T, Refusal>,
) -> Result<T, Refusal> {
    let names_hotels = !turn.caller().resources.is_empty();
    let at_desk = |turn: &Turn<'_>| {
        let reservation = names_hotels.then(|| find(turn, id))??;
        access::is_desk(turn.caller(), reservation.hotel).then_some(reservation)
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
