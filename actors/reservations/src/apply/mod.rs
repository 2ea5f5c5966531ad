//! The transitions, one per file.

mod add_note;
mod admission;
mod book_for_guest;
mod calendar;
mod calendar_history;
mod cancel;
mod change_due;
mod change_payment;
mod change_stay;
mod configure;
mod currency;
mod discontinue;
mod expire;
mod front_desk;
mod hold;
mod hotel;
mod invite_to_review;
mod links;
mod modify;
mod open_payment;
mod payment_accepted;
mod payment_failed;
mod payment_succeeded;
mod publish;
mod reconcile_payment;
mod refund_changed;
mod review_stay;
mod test_clock;
mod undo;

pub(crate) use admission::{forget_admission, forget_refusals, timer_secs_max};
pub(crate) use cancel::{Caller, cancelled_by};
pub(crate) use expire::expire;
pub(crate) use front_desk::settle_no_show;
pub(crate) use invite_to_review::invite_to_review;
pub(crate) use test_clock::wake;

use contracts::payments;
use contracts::reservations::{
    AdmissionEnd, AdmissionId, BookingNumber, Command, EndAdmission, PaymentState, Refund, RefundStatus,
    Refusal, Reply, Reservation, Status, TimelineEntry, TimelineEvent,
};
use domain::{Money, PaymentId, ReservationId, Stay};
use group::Turn;
use protocol::Timestamp;

use crate::state::{BY_HOTEL, BY_NUMBER, CHANGES, PAID, RESERVATIONS};
use crate::taken::{self, Taken};
use crate::{Effect, Occasion, Recipient, Reservations, access};

#[allow(clippy::unit_arg, reason = "requests without a result reply with the unit value")]
pub(crate) fn dispatch(turn: &mut Turn<'_, Reservations>, command: Command) -> Result<Reply, Refusal> {
    Ok(match command {
        Command::ImportHotels(request) => hotel::import(turn, request)?.into(),
        // The payment of a change has an id of its own.
        Command::OpenPayment(request) if request.reservation.change_number() > 0 => {
            change_payment::open(turn, request).into()
        }
        Command::PaymentSucceeded(request) if request.reservation.change_number() > 0 => {
            change_payment::succeeded(turn, request).into()
        }
        Command::PaymentFailed(request) if request.reservation.change_number() > 0 => {
            change_payment::failed(turn, &request).into()
        }
        Command::PaymentAccepted(request) if request.reservation.change_number() > 0 => {
            change_payment::accepted(turn, &request).into()
        }
        Command::OpenPayment(request) => open_payment::open_payment(turn, request).into(),
        Command::PaymentSucceeded(request) => payment_succeeded::payment_succeeded(turn, request).into(),
        Command::PaymentFailed(request) => payment_failed::payment_failed(turn, request).into(),
        Command::RefundChanged(request) => refund_changed::refund_changed(turn, request).into(),
        Command::Hold(request) => hold::hold(turn, request)?.into(),
        Command::Modify(request) => modify::modify(turn, request)?.into(),
        Command::Cancel(request) => cancel::cancel(turn, request)?.into(),
        Command::PutHotel(request) => hotel::put(turn, request)?.into(),
        Command::SetCalendar(request) => calendar::set_calendar(turn, request)?.into(),
        Command::CheckIn(request) => front_desk::check_in(turn, request)?.into(),
        Command::CheckOut(request) => front_desk::check_out(turn, request)?.into(),
        Command::NoShow(request) => front_desk::no_show(turn, request)?.into(),
        Command::AdmitHold(request) => admission::admit_hold(turn, &request)?.into(),
        Command::EndAdmission(request) => admission::end_admission(turn, &request)?.into(),
        Command::Undo(request) => undo::undo(turn, &request)?.into(),
        Command::Configure(request) => configure::configure(turn, &request).into(),
        Command::PaymentAccepted(request) => payment_accepted::payment_accepted(turn, request).into(),
        Command::AddRoomType(request) => hotel::add_room_type(turn, request)?.into(),
        Command::SendLink(request) => links::send_link(turn, request)?.into(),
        Command::RevokeLinks(request) => links::revoke_links(turn, request)?.into(),
        Command::ReconcilePayment(request) => reconcile_payment::reconcile_payment(turn, request).into(),
        Command::BeginPass(request) => reconcile_payment::begin_pass(turn, request).into(),
        Command::CreateTestClock(request) => test_clock::create(turn, request)?.into(),
        Command::AdvanceTestClock(request) => test_clock::advance(turn, request)?.into(),
        Command::DeleteTestClock(request) => test_clock::delete(turn, &request)?.into(),
        Command::BookForGuest(request) => book_for_guest::book_for_guest(turn, request)?.into(),
        Command::UndoCalendarChange(request) => calendar_history::undo(turn, &request)?.into(),
        Command::AddNote(request) => add_note::add_note(turn, request)?.into(),
        Command::MarkReconciled(request) => reconcile_payment::mark_reconciled(turn, request).into(),
        Command::ChangeStay(request) => change_stay::change_stay(turn, request)?.into(),
        Command::MailLink(request) => links::mail_link(turn, request).into(),
        Command::ReviewStay(request) => review_stay::review_stay(turn, request)?.into(),
        Command::WithdrawChange(request) => change_stay::withdraw_change(turn, request)?.into(),
    })
}

/// The length of a timeline after which only changes of status are recorded, so that failed payments do not grow a row
/// without bound.
const TIMELINE_MAX: usize = 60;

fn find(turn: &Turn<'_, Reservations>, id: ReservationId) -> Option<Reservation> {
    turn.get(&RESERVATIONS, &id)
}

/// The reservation, if the caller may see and change it.
fn find_visible(turn: &Turn<'_, Reservations>, id: ReservationId) -> Result<Reservation, Refusal> {
    let found = find(turn, id).filter(|reservation| access::may_see(turn.caller(), reservation));
    found.ok_or(Refusal::NoSuchReservation)
}

/// Like [`find_visible`], if the reservation has the version that the caller expects.
fn find_expected(
    turn: &Turn<'_, Reservations>,
    id: ReservationId,
    expect: Option<u32>,
) -> Result<Reservation, Refusal> {
    let reservation = find_visible(turn, id)?;
    match expect {
        Some(version) if version != reservation.version => Err(Refusal::Changed),
        Some(_) | None => Ok(reservation),
    }
}

/// Appends to the timeline. If the group's clock was ahead and was set back, the times before are in the future: the order stays
/// that of the events.
fn record(reservation: &mut Reservation, now: Timestamp, event: TimelineEvent) {
    let at = reservation.timeline.last().map_or(now, |last| now.max(last.at));
    let changes_status = match event {
        TimelineEvent::PaymentStarted
        | TimelineEvent::PaymentFailed
        | TimelineEvent::Changed
        | TimelineEvent::StayChanged
        | TimelineEvent::LinkReplaced => false,
        TimelineEvent::Held
        | TimelineEvent::HoldExtended
        | TimelineEvent::Confirmed
        | TimelineEvent::Expired
        | TimelineEvent::Cancelled
        | TimelineEvent::PaidTooLate
        | TimelineEvent::Refunded
        | TimelineEvent::RefundFailed
        | TimelineEvent::CheckedIn
        | TimelineEvent::CheckedOut
        | TimelineEvent::NoShow
        | TimelineEvent::DepartedEarly
        | TimelineEvent::CheckInUndone
        | TimelineEvent::CheckOutUndone
        | TimelineEvent::NoShowUndone
        | TimelineEvent::RoomsTakenAgain
        | TimelineEvent::ChangeHeld
        | TimelineEvent::ChangeEnded
        | TimelineEvent::PayAtHotel
        | TimelineEvent::PaidLater => true,
    };
    if changes_status || reservation.timeline.len() < TIMELINE_MAX {
        reservation.timeline.push(TimelineEntry { at, event, by: None });
    }
}

/// Writes a changed reservation as its next version. `now` is the time at the hotel.
fn save(turn: &mut Turn<'_, Reservations>, mut reservation: Reservation, now: Timestamp) -> Reservation {
    end_admission_of_former_hold(turn, &mut reservation);
    end_change(turn, &mut reservation, now);
    // The clock of the group may have been set back.
    let updated_at = reservation.timeline.last().map_or(now, |last| now.max(last.at));
    let before = reservation.updated_at;
    if matches!(reservation.payment, PaymentState::Paid { .. }) {
        turn.remove(&PAID, &(before, reservation.id));
        turn.put(&PAID, &(updated_at, reservation.id), &());
    }
    reservation.version += 1;
    reservation.updated_at = updated_at;
    let before = find(turn, reservation.id);
    let known = before.as_ref().map_or(0, |before| before.timeline.len());
    for entry in reservation.timeline.iter_mut().skip(known) {
        entry.by = author(turn);
    }
    let before = before.map(|before| before.status);
    publish::publish(turn, reservation.hotel(), now, vec![publish::of_reservation(before, &reservation)]);
    turn.put(&RESERVATIONS, &reservation.id, &reservation);
    reservation
}

/// The author of the turn's entries in a timeline. Services and timers are no authors.
fn author(turn: &Turn<'_, Reservations>) -> Option<String> {
    let subject = turn.caller().effective_subject();
    (!subject.is_empty() && !subject.starts_with("svc:")).then(|| subject.to_owned())
}

/// A hold that was paid or has ended does not count as unpaid any more.
fn end_admission_of_former_hold(turn: &mut Turn<'_, Reservations>, reservation: &mut Reservation) {
    let end = match reservation.status {
        Status::Held => return,
        Status::Confirmed | Status::CheckedIn | Status::CheckedOut | Status::NoShow => AdmissionEnd::Paid,
        Status::Expired | Status::Cancelled => AdmissionEnd::Released,
    };
    if let Some(admission) = reservation.admission.take() {
        end_admission(turn, reservation.id, reservation.owner.clone(), admission, end);
    }
}

fn end_admission(
    turn: &mut Turn<'_, Reservations>,
    reservation: ReservationId,
    owner: String,
    admission: AdmissionId,
    end: AdmissionEnd,
) {
    turn.emit(reservation.0, EndAdmission { owner: Some(owner), admission, end });
}

/// A change that waits for its payment ends with the reservation, and when the guest arrives.
fn end_change(turn: &mut Turn<'_, Reservations>, reservation: &mut Reservation, now: Timestamp) {
    if !matches!(reservation.status, Status::Held | Status::Confirmed) {
        let mut changes = change_stay::changes(turn, reservation.id);
        if changes.pending.is_some() {
            change_payment::end(turn, reservation, &mut changes, now);
            turn.put(&CHANGES, &reservation.id, &changes);
        }
    }
}

/// Confirms a held reservation, which is paid or has a total of 0. The caller saves it.
fn confirm(turn: &mut Turn<'_, Reservations>, reservation: &mut Reservation, now: Timestamp) {
    reservation.status = Status::Confirmed;
    reservation.hold_expires_at = None;
    record(reservation, now, TimelineEvent::Confirmed);
    turn.put(&BY_HOTEL, &(reservation.hotel(), reservation.stay().check_in(), reservation.id), &());
    turn.put(&BY_NUMBER, &(BookingNumber::from(reservation.id).0, reservation.id), &());
    invite_to_review::schedule(turn, reservation);
    mail(turn, reservation.id, Occasion::Confirmed);
}

/// Releases the rooms of a reservation and notifies search.
fn release_rooms(turn: &mut Turn<'_, Reservations>, reservation: &Reservation, now: Timestamp) {
    release_nights(turn, reservation, reservation.stay(), now);
}

/// Releases the rooms of a reservation for some of its nights, and notifies search and the feed of events.
fn release_nights(
    turn: &mut Turn<'_, Reservations>,
    reservation: &Reservation,
    nights: Stay,
    now: Timestamp,
) {
    let released = taken::of_nights(&reservation.quote, nights.nights());
    taken::exchange(turn, reservation.hotel(), &released, &Taken::new(), now);
}

/// The hold has ended: its open payment is cancelled at the bank. If that is too late, payments reports the success.
fn cancel_open_payment(turn: &mut Turn<'_, Reservations>, reservation: &Reservation) {
    if let PaymentState::Open(payment) = reservation.payment {
        turn.emit(reservation.id.0, payments::CancelPayment { payment });
    }
}

/// Requests a refund from payments, unless the amount is 0. The amount is the guest's total refund.
fn send_refund(
    turn: &mut Turn<'_, Reservations>,
    reservation: ReservationId,
    payment: PaymentId,
    amount: Money,
    reason: payments::RefundReason,
) {
    if amount.amount > 0 {
        turn.emit(reservation.0, payments::RefundPayment { payment, reservation, amount, reason });
    }
}

/// Ends a paid reservation: keeps the penalty and refunds the rest.
fn settle(turn: &mut Turn<'_, Reservations>, reservation: &mut Reservation, penalty: i64) {
    let mut changes = change_stay::changes(turn, reservation.id);
    if !changes.charges.is_empty() {
        // The amount due at the hotel was never paid, so it cannot be kept.
        reservation.penalty = penalty.min(reservation.paid());
        for charge in changes.promise(changes.balance() - changes.kept - reservation.penalty) {
            let reason = payments::RefundReason::Cancelled;
            change_stay::refund_charge(turn, &charge, reservation.currency(), reason);
        }
        changes.show(reservation);
        turn.put(&CHANGES, &reservation.id, &changes);
        return;
    }
    let due = (reservation.paid() - reservation.refunded - penalty).max(0);
    reservation.penalty = penalty;
    if due > 0
        && let PaymentState::Paid { payment, .. } = reservation.payment
    {
        reservation.refund = Some(Refund { amount: due, status: RefundStatus::Pending });
        // With all that was refunded before or is on its way, which payments knows better.
        let amount = Money::new(reservation.paid() - penalty, reservation.currency());
        send_refund(turn, reservation.id, payment, amount, payments::RefundReason::Cancelled);
    }
}

/// Sends a mail to the guest only.
fn mail_guest(turn: &mut Turn<'_, Reservations>, reservation: ReservationId, occasion: Occasion) {
    turn.effect(reservation.0, &Effect::Mail { reservation, occasion, to: Recipient::Guest });
}

/// Sends mails to the guest and to the hotel. The two have different ordering keys, so that a hotel's broken mailbox does not
/// delay the guest's mails.
fn mail(turn: &mut Turn<'_, Reservations>, reservation: ReservationId, occasion: Occasion) {
    for (to, salt) in [(Recipient::Guest, 0), (Recipient::Hotel, 1)] {
        turn.effect(reservation.0 ^ salt, &Effect::Mail { reservation, occasion, to });
    }
}
