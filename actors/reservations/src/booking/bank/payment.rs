//! Payment outcomes. A successful payment confirms a hold, applies a pending change, or pays part of the
//! folio. Otherwise a card payment is refunded in full, unless its reservation was lost, in which case staff decide. Money that staff has
//! entered is always accepted, and any excess is credit.

use contracts::payments::{PaymentUnmatched, RefundReason, RefundStatus};
use contracts::reservations::{
    FolioItem, Payer, PaymentAccepted, PaymentFailed, PaymentSucceeded, RefundChanged, Reservation, Status,
    TimelineEvent,
};
use domain::Money;
use protocol::Timestamp;

use crate::booking::change::pending;
use crate::booking::dues::{cash, collect, mandate};
use crate::booking::sale::unpaid;
use crate::booking::{amend, confirm, extend_hold, lost_booking, mail_guest, mail_hotel, record, save};
use crate::books::Books;
use crate::folio::{Posting, refund};
use crate::inventory::room_nights;
use crate::inventory::room_nights::Rooms;
use crate::{Occasion, Turn, frame};

/// The bank has accepted the card, but the payment is still in progress. Extends the hold or pending change,
/// at most once.
#[group::handler]
fn accepted(turn: &mut Turn<'_>, request: PaymentAccepted) {
    amend(turn, request.reservation, |turn, reservation, _| {
        if reservation.dues.open_payment == Some(request.payment) {
            let for_change =
                reservation.pending_change().is_some_and(|change| change.payment == Some(request.payment));
            extend_hold(turn, reservation, for_change);
        }
    });
}

/// A payment failed: another attempt is allowed.
#[group::handler]
fn failed(turn: &mut Turn<'_>, request: PaymentFailed) {
    let Some((mut reservation, now)) = frame::load(turn, request.reservation) else { return };
    let was_open = reservation.dues.open_payment.take_if(|open| *open == request.payment).is_some();
    let was_charge = collect::is_charge(&reservation, request.payment);
    if !was_open && !was_charge {
        return;
    }
    if let Some(pending) = reservation.changes.pending.as_mut().filter(|_| was_open) {
        pending.change.payment = None;
    }
    record(&mut reservation, now, TimelineEvent::PaymentFailed);
    mandate::settle(&mut reservation, request.payment, 0);
    if was_charge {
        collect::failed(turn, &mut reservation, &request, now);
    } else {
        crate::booking::sale::hold_limits::count_declined_card(turn, &reservation);
    }
    save(turn, reservation, now);
}

#[group::handler]
fn succeeded(turn: &mut Turn<'_>, request: PaymentSucceeded) {
    let PaymentSucceeded { reservation: id, payment, amount, .. } = request;
    let Some((mut reservation, now)) = frame::load(turn, id) else {
        return turn.emit(id.0, PaymentUnmatched { payment });
    };
    // A repeated event.
    if reservation.billing.payments.iter().any(|known| known.id == payment) {
        return;
    }
    if !receive(turn, &mut reservation, request, now) {
        refund::reject(turn, &mut reservation, payment, amount);
        record(&mut reservation, now, TimelineEvent::PaidTooLate);
        // The automatic charge exceeded the amount that is now due, so collect again.
        if collect::is_charge(&reservation, payment) {
            reservation.dues.collection = None;
            collect::collect(turn, &mut reservation, now);
        }
    }
    save(turn, reservation, now);
}

/// Accepts a payment if it is due or staff has entered it, and returns whether it was. The caller saves the reservation.
pub(super) fn receive(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    paid: PaymentSucceeded,
    now: Timestamp,
) -> bool {
    let since = reservation.timeline.len();
    let due = reservation.booker_totals().due_for_stay;
    if !accept(turn, reservation, &paid, now) {
        return false;
    }
    cash::round_payment(turn, reservation, &paid, now);
    keep_details(turn, reservation, &paid);
    let PaymentSucceeded { method, by, .. } = paid;
    // The payment equals the amount that staff had to collect, such as a voided deposit. The rest is collected as agreed.
    if method.is_some() && due - reservation.booker_totals().due_for_stay == reservation.folio.left_to_staff {
        reservation.folio.left_to_staff = 0;
    }
    reservation.timeline[since..].iter_mut().for_each(|entry| entry.by.clone_from(&by));
    true
}

/// Gives a payment that was just posted its method, and the other details that staff has entered. It is booked on its value date if
/// that day is still open, as after a restore.
pub(super) fn keep_details(turn: &mut Turn<'_>, reservation: &mut Reservation, paid: &PaymentSucceeded) {
    let PaymentSucceeded { payment, method, invoice, value_date, .. } = *paid;
    let own_day = value_date.filter(|date| *date >= Books::current(turn, reservation.hotel).open_day);
    if let Some(received) = reservation.billing.payments.iter_mut().find(|received| received.id == payment) {
        (received.method, received.invoice, received.value_date) = (method, invoice, value_date);
    }
    for line in reservation.folio.lines.iter_mut().filter(|line| line.item == FolioItem::Payment { payment })
    {
        line.by.clone_from(&paid.by);
        line.date = line.date.min(own_day.unwrap_or(line.date));
    }
}

fn accept(
    turn: &mut Turn<'_>,
    reservation: &mut Reservation,
    paid: &PaymentSucceeded,
    now: Timestamp,
) -> bool {
    let PaymentSucceeded { payment, amount, payer, .. } = *paid;
    let is_entered = paid.method.is_some() && amount.currency == reservation.currency;
    reservation.dues.open_payment.take_if(|open| *open == payment);
    reservation.dues.card_attempts = 0;
    if let Some(change) = reservation.pending_change().filter(|change| change.payment == Some(payment))
        && unpaid::check_change(turn, reservation, change, Posting::at(turn, reservation, now)).is_err()
    {
        pending::end(turn, reservation, now);
    }
    if pending::pay(turn, reservation, payment, amount, now) {
        return true;
    }
    match reservation.status() {
        Status::Held | Status::Expired if is_entered => {
            let is_short = amount.amount < reservation.due_in_advance();
            if confirm_hold(turn, reservation, unpaid::WithinLimits::BY_STAFF, now) {
                reservation.terms.was_on_credit |= is_short;
            } else {
                // The rooms are gone, so the money is credit.
                record(reservation, now, TimelineEvent::PaidLater);
            }
        }
        Status::Held | Status::Expired => {
            if !confirm_paid(turn, reservation, amount, now) {
                return false;
            }
        }
        Status::Confirmed | Status::CheckedIn | Status::CheckedOut | Status::Cancelled | Status::NoShow => {
            let totals = payer.map_or_else(|| reservation.totals(), |payer| reservation.totals_of(payer));
            let is_due = amount.currency == reservation.currency
                && (0..=totals.due).contains(&amount.amount)
                && reservation.changes.payment != Some(payment);
            if !is_due && !is_entered {
                return false;
            }
            record(reservation, now, TimelineEvent::PaidLater);
        }
    }
    Posting::at(turn, reservation, now).payment(reservation, payment, amount.amount, payer);
    if payer.unwrap_or_default() == Payer::Booker {
        collect::paid(reservation, payment, amount.amount);
        mandate::settle(reservation, payment, amount.amount);
    }
    true
}

/// Confirms a hold, even an expired one, with a card payment of `amount`. Returns whether it was confirmed.
fn confirm_paid(turn: &mut Turn<'_>, hold: &mut Reservation, amount: Money, now: Timestamp) -> bool {
    if amount != hold.total() && amount != Money::new(hold.due_in_advance(), hold.currency) {
        return false;
    }
    let checked = match unpaid::check(turn, hold, amount.amount, now) {
        Ok(checked) => checked,
        Err(limit) => {
            hold.terms.unpaid_limit = Some(limit);
            return false;
        }
    };
    confirm_hold(turn, hold, checked, now)
}

/// Confirms a hold, unless it has expired and cannot have its rooms again. Returns whether it was confirmed.
fn confirm_hold(
    turn: &mut Turn<'_>,
    hold: &mut Reservation,
    checked: unpaid::WithinLimits,
    now: Timestamp,
) -> bool {
    if hold.status() == Status::Expired {
        let has_uses = crate::booking::sale::promotions::require_uses(turn, &hold.as_quote(), None).is_ok();
        if hold.booker.erased_at.is_some() || !has_uses || !take_rooms_again(turn, hold, now) {
            return false;
        }
        record(hold, now, TimelineEvent::RoomsTakenAgain);
    }
    confirm(turn, hold, checked, now);
    true
}

/// Takes the rooms of an expired hold again, for all nights or for none. Restrictions are ignored, because
/// the stay met them when it was held. Check-in must not be before the business date.
fn take_rooms_again(turn: &mut Turn<'_>, reservation: &Reservation, now: Timestamp) -> bool {
    let today = Posting::at(turn, reservation, now).today;
    let rooms = room_nights::booked(reservation);
    let held = lost_booking::taken(turn, reservation.hotel, reservation.id);
    let own = Rooms { taken: held.clone().unwrap_or_default(), ..Rooms::default() };
    let is_free = reservation.dates().check_in() >= today
        && room_nights::check_exchange(turn, reservation.origin.block, &own, &rooms, today).is_ok();
    if is_free {
        room_nights::exchange(turn, reservation, &Rooms::default(), &rooms, now);
        if let Some(held) = held {
            lost_booking::release(turn, reservation.hotel, reservation.id);
            room_nights::mark_overbooked(turn, &held, today);
        }
    }
    is_free
}

/// A refund was started, succeeded or failed.
#[group::handler]
fn refund_changed(turn: &mut Turn<'_>, request: RefundChanged) {
    let Some((mut reservation, now)) = frame::load(turn, request.reservation) else { return };
    let before = reservation.clone();
    super::dispute::record_reported(turn, &mut reservation, request.payment, request.sums, now);
    let posting = Posting::at(turn, &reservation, now);
    posting.refunds(&mut reservation, request.payment, request.sums, &request.paid_out, !request.is_at_bank);
    cash::round_payout(turn, &mut reservation, &before, &request, now);
    let new_lines = reservation.folio.lines.iter_mut().skip(before.folio.lines.len());
    for line in new_lines.filter(|line| line.item.is_refund_of(request.payment)) {
        line.by.clone_from(&request.by);
    }
    match request.status {
        _ if request.amount.amount == 0 => {}
        RefundStatus::Pending => {}
        RefundStatus::Succeeded => record(&mut reservation, now, TimelineEvent::Refunded),
        RefundStatus::Failed => {
            record(&mut reservation, now, TimelineEvent::RefundFailed);
            let occasion = Occasion::RefundFailed { refund: request.refund, amount: request.amount };
            mail_hotel(turn, occasion, &reservation);
            // Only the booker's address is known.
            if before
                .billing
                .payments
                .iter()
                .all(|one| one.id != request.payment || one.payer == Payer::Booker)
            {
                mail_guest(turn, occasion, &mut reservation);
            }
        }
    }
    if request.is_at_bank && request.status == RefundStatus::Succeeded {
        let occasion = Occasion::RefundAtBank { refund: request.refund, amount: request.amount };
        mail_hotel(turn, occasion, &reservation);
    }
    if reservation != before {
        save(turn, reservation, now);
    }
}

/// The reason for a refund that is ordered again.
pub(super) fn refund_reason(reservation: &Reservation, is_payment_rejected: bool) -> RefundReason {
    match reservation.status() {
        _ if is_payment_rejected => RefundReason::TooLate,
        status if status.takes_rooms() => RefundReason::Changed,
        _ => RefundReason::Cancelled,
    }
}
