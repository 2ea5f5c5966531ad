//! The change of a stay: its cost and its progress.

use contracts::payments::{NotPayable, Payable};
use contracts::reservations::{
    ChangeDue, GetChange, GetChangeDue, PreviewChange, Refusal, Reservation, StayChange,
};
use domain::PAID_CHANGES_MAX;
use domain::{Money, ReservationId};
use group::View;
use protocol::Principal;

use super::{hotel, visible};
use crate::apply::Caller;
use crate::change_terms::terms;
use crate::changes::Changes;
use crate::clock;
use crate::payable::payable_change;
use crate::state::CHANGES;

pub(super) fn changes(view: &View<'_>, reservation: ReservationId) -> Changes {
    view.get(&CHANGES, &reservation).unwrap_or_default()
}

/// The amount due for the change with this id.
pub(super) fn get_payable(
    view: &View<'_>,
    reservation: &Reservation,
    paid_as: ReservationId,
) -> Result<Payable, Refusal> {
    let pending = changes(view, reservation.id).pending.map(|pending| pending.change);
    match pending.filter(|change| change.paid_as == Some(paid_as)) {
        None => Err(Refusal::NotPayable(NotPayable::NotHeld)),
        Some(StayChange { payment: Some(_), .. }) => Err(Refusal::NotPayable(NotPayable::PaymentOpen)),
        Some(change) => Ok(payable_change(reservation, &change, &hotel(view, reservation.hotel())?.hotel)),
    }
}

pub(super) fn preview_change(
    view: &View<'_>,
    caller: &Principal,
    request: &PreviewChange,
) -> Result<StayChange, Refusal> {
    let PreviewChange { reservation, quote, penalty } = request;
    let found = visible(view, caller, *reservation)?;
    let now = clock::now_in(view, found.hotel());
    terms(Caller::of(caller, &found), &found, &changes(view, found.id), quote.clone(), *penalty, now)
}

pub(super) fn get_change(
    view: &View<'_>,
    caller: &Principal,
    request: GetChange,
) -> Result<Option<StayChange>, Refusal> {
    let found = visible(view, caller, request.reservation)?;
    let changes = changes(view, found.id);
    Ok(changes.pending.map(|pending| pending.change).or(changes.latest))
}

/// The amount due at the hotel for earlier changes. See `apply/change_due.rs`.
pub(super) fn get_change_due(
    view: &View<'_>,
    caller: &Principal,
    request: GetChangeDue,
) -> Result<Option<ChangeDue>, Refusal> {
    let found = visible(view, caller, request.reservation)?;
    let changes = changes(view, found.id);
    let is_due = changes.due_at_hotel > 0 && found.due_at_hotel() == 0 && changes.number < PAID_CHANGES_MAX;
    Ok((is_due && found.owed_at_hotel() == changes.due_at_hotel).then(|| ChangeDue {
        amount: Money::new(changes.due_at_hotel, found.currency()),
        paid_as: found.id.for_change(changes.number + 1),
    }))
}
