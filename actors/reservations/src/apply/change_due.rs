//! Money that became due at the hotel because the hotel raised the price of a paid stay. Each payment of it has an id of its own,
//! like that of a change.

use contracts::payments::Payable;
use contracts::reservations::{OpenPayment, PaymentState, PaymentSucceeded, Reservation, TimelineEvent};
use domain::PAID_CHANGES_MAX;
use group::Turn;

use super::change_stay::changes;
use super::{find, record, save};
use crate::changes::Charge;
use crate::payable::payable_due;
use crate::state::{CHANGES, HOTELS};
use crate::{Reservations, clock};

/// The amount due under this id. `None` if it is not the next one, or if nothing is due.
pub(super) fn open(turn: &mut Turn<'_, Reservations>, request: &OpenPayment) -> Option<Payable> {
    let reservation = find(turn, request.reservation.reservation())?;
    let mut changes = changes(turn, reservation.id);
    let number = request.reservation.change_number();
    if !is_due(&reservation, changes.due_at_hotel)
        || number != changes.number + 1
        || number > PAID_CHANGES_MAX
    {
        return None;
    }
    let hotel =
        turn.get(&HOTELS, &reservation.hotel()).expect("a reservation's hotel is never removed").hotel;
    let payable = payable_due(&reservation, changes.due_at_hotel, &hotel);
    // Further changes and payments have other ids, whether this payment succeeds or not.
    changes.number = number;
    changes.payment_at_hotel = Some(request.payment);
    turn.put(&CHANGES, &reservation.id, &changes);
    Some(payable)
}

/// The guest has paid the amount due. Returns `false` if the payment was for something else.
pub(super) fn succeeded(turn: &mut Turn<'_, Reservations>, request: &PaymentSucceeded) -> bool {
    let PaymentSucceeded { reservation: paid_as, payment, amount } = *request;
    let Some(mut reservation) = find(turn, paid_as.reservation()) else { return false };
    let mut changes = changes(turn, reservation.id);
    if changes.payment_at_hotel.take_if(|open| *open == payment).is_some() {
        turn.put(&CHANGES, &reservation.id, &changes);
    }
    let is_known = changes.charges.iter().any(|charge| charge.payment == payment);
    if is_known
        || !is_due(&reservation, changes.due_at_hotel)
        || changes.due_at_hotel != amount.amount
        || reservation.currency() != amount.currency
    {
        return false;
    }
    changes.charges.push(Charge::new(payment, paid_as, amount.amount));
    changes.due_at_hotel = 0;
    // A change that waits for its payment was calculated with the amount due.
    if let Some(pending) = &mut changes.pending {
        pending.change.due_at_hotel = (pending.change.due_at_hotel - amount.amount).max(0);
    }
    if let Some(latest) = &mut changes.latest {
        latest.due_at_hotel = 0;
    }
    let payment = changes.charges[0].payment;
    reservation.payment = PaymentState::Paid { payment, amount: reservation.quote.total };
    let now = clock::now(turn, reservation.hotel());
    record(&mut reservation, now, TimelineEvent::PaidLater);
    turn.put(&CHANGES, &reservation.id, &changes);
    save(turn, reservation, now);
    true
}

/// Whether the hotel can still be paid. Without any payment, the whole total is due under the reservation's own id.
fn is_due(reservation: &Reservation, due: i64) -> bool {
    due > 0 && reservation.due_at_hotel() == 0 && reservation.owed_at_hotel() == due
}
