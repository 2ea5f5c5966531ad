//! A payment that staff had entered by mistake was voided.

use contracts::payments::Tender;
use contracts::reservations::{PaymentVoided, ReplacingPayment};

use crate::booking::dues::open;
use crate::booking::save;
use crate::folio::{Posting, receipt};
use crate::{Turn, frame};

/// Reverses the payment's lines, and opens any replacement in the same turn, so that no crash can lose the money.
#[group::handler]
fn voided(turn: &mut Turn<'_>, request: PaymentVoided) {
    let PaymentVoided { reservation: id, payment, by, reason, replacement } = request;
    let Some((mut reservation, now)) = frame::load(turn, id) else { return };
    // If the event is repeated, the payment is already voided.
    let Some(old) = reservation.accepted_payments().find(|known| known.id == payment).copied() else {
        return;
    };
    let is_erased = reservation.booker.erased_at.is_some();
    let since = reservation.folio.lines.len();
    Posting::at(turn, &reservation, now).void(&mut reservation, payment);
    let reason = (!is_erased).then_some(reason);
    for line in &mut reservation.folio.lines[since..] {
        line.by.clone_from(&by);
        line.reason.clone_from(&reason);
    }
    if let Some(ReplacingPayment { method, mode, by, payer }) = replacement {
        let hotel = frame::booked_hotel(turn, &reservation);
        // Only cash is rounded.
        let write_offs = reservation.folio.lines[since..].iter().filter(|line| line.item.is_write_off());
        let exact = old.captured + write_offs.map(|line| line.amount).sum::<i64>();
        let was_rounded = old.method.is_some_and(|old| old.is_cash()) && hotel.in_cash(exact) == old.captured;
        let amount = if was_rounded && exact > 0 { exact } else { old.captured };
        let payable = receipt::of_folio(&reservation, amount, payer, &hotel);
        let tender =
            Tender::AtHotel { method, mode, invoice: old.invoice, by, value_date: old.value_date, is_erased };
        // The guest may be paying by card at this moment. That payment stays the open one.
        let other = reservation.dues.open_payment;
        let new = open::open(turn, &mut reservation, payable, payer, tender, now);
        reservation.dues.open_payment = other.or(Some(new));
    }
    save(turn, reservation, now);
}
