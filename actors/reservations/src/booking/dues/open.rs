//! Opens a payment of any kind, and sends it to `payments` with its amount.

use contracts::payments::{BeginPayment, NotPayable, Payable, Tender};
use contracts::reservations::{Payer, Reservation, TimelineEvent};
use domain::{Money, PaymentId};
use protocol::Timestamp;

use crate::booking::record;
use crate::booking::trees::CARD_GENERATIONS;
use crate::folio::receipt;
use crate::{Turn, frame};

/// The subject of a new payment, if `amount` is due.
pub(in crate::booking) fn payable(
    turn: &Turn<'_>,
    reservation: &Reservation,
    amount: Option<Money>,
    payer: Option<Payer>,
    tender: &Tender,
) -> Result<Payable, NotPayable> {
    let hotel = frame::booked_hotel(turn, reservation);
    if let Tender::AtHotel { method, .. } = tender {
        NotPayable::check_method(&hotel, *method)?;
    }
    let payable = receipt::payable(reservation, &hotel, amount, is_at_hotel(tender), payer)?;
    if payable.amount.amount > 0 || payable.saves_card { Ok(payable) } else { Err(NotPayable::NothingDue) }
}

/// Opens a payment of a reservation that has no open one. The caller saves the reservation.
pub(in crate::booking) fn open(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    payable: Payable,
    payer: Option<Payer>,
    tender: Tender,
    now: Timestamp,
) -> PaymentId {
    let id = reservation.id;
    let payment = PaymentId(turn.fresh_id(reservation.id.slot()));
    reservation.dues.open_payment = Some(payment);
    if receipt::change_to_pay(reservation, is_at_hotel(&tender), payer).is_some()
        && let Some(pending) = &mut reservation.changes.pending
    {
        pending.change.payment = Some(payment);
        reservation.changes.payment = Some(payment);
    }
    if payable.amount.amount == 0 {
        turn.put(&CARD_GENERATIONS, &(id, payment), &turn.generation());
    }
    record(reservation, now, TimelineEvent::PaymentStarted);
    turn.emit(id.0, BeginPayment { payment, reservation: id, payable, payer, tender, opened_at: turn.now() });
    payment
}

fn is_at_hotel(tender: &Tender) -> bool {
    matches!(tender, Tender::AtHotel { .. } | Tender::Credit { .. })
}
