//! The inbox. A message is stored, sent to `reservations`, and then applied or left to staff. Each message has the whole booking, so the
//! latest one replaces those before it.

pub(crate) mod invariants;
pub(crate) mod privacy;
pub(crate) mod queries;
pub(crate) mod resolve;

use contracts::channels::{
    BookingApplied, BookingOutcome, ChannelBooking, ChannelMessage, Decisions, DeliverBooking, Delivery,
    MessageStatus, Origin, Refusal, booking_key,
};
use contracts::reservations::{ApplyChannelBooking, DismissChannelBooking};
use contracts::{scope, staff_may};
use domain::{ChannelMessageId, HotelId};
use group::View;
use protocol::{Personal, Timestamp, codec};

use crate::state::{CATCH_UPS, MESSAGE_KEYS, MESSAGES, MESSAGES_BY_STATUS, Resending, StoredMessage};
use crate::{Timer, Turn, access};

/// For this long, a connection's repeats write nothing: its polls overlap.
const REPEAT_SECS: i64 = 15 * 60;
const DAY_SECS: i64 = 86_400;
/// How long a message that is no longer open is kept at least, after its receipt and after the departure. `reservations` recognises an
/// old revision without it.
pub(crate) const KEPT_SECS: i64 = 30 * DAY_SECS;
/// How long a [message's original](StoredMessage::original) is kept after its receipt.
const ORIGINAL_SECS: i64 = 7 * DAY_SECS;
/// The messages that one turn considers sending again.
const RESENT_MAX: usize = 100;

#[group::handler]
fn deliver(turn: &mut Turn<'_>, request: DeliverBooking) -> Result<Delivery, Refusal> {
    let DeliverBooking { hotel, booking, expect } = request;
    let caller = turn.caller();
    access::require(caller, hotel, scope::CHANNEL_WRITE)?;
    let is_desk = staff_may(caller, hotel, scope::DESK_WRITE);
    let origin = Origin::Client { subject: caller.effective_subject().to_owned(), is_desk };
    if let Some(StoredMessage { message, owner, .. }) = turn.get(&MESSAGES, &key(hotel, &booking)) {
        if !origin.may_revise(&owner) {
            return Err(Refusal::MissingScope { scope: scope::DESK_WRITE.to_owned() });
        }
        if expect.is_some_and(|version| {
            message.status == MessageStatus::Pending || message.outcome.version > version
        }) {
            return Err(Refusal::Changed);
        }
    }
    Ok(receive(turn, hotel, origin, booking))
}

/// Stores a [cleaned](ChannelBooking::cleaned) booking, and sends it to `reservations`. A repeat or an older revision is no new message.
pub(crate) fn receive(
    turn: &mut Turn<'_>,
    hotel: HotelId,
    origin: Origin,
    booking: ChannelBooking,
) -> Delivery {
    let known = turn.get(&MESSAGES, &key(hotel, &booking));
    let digest = codec::hash128(&[&codec::encode(&booking)]) as u32;
    let mut owner = origin.clone();
    let mut decisions = Decisions::default();
    let mut reservation = None;
    if let Some(mut known) = known {
        if !origin.takes_over(&known.owner) {
            let revision = known.message.booking.revision;
            // A connection's revision is a time, within which a booking can change twice.
            let differs = origin == Origin::Connection && digest != known.digest;
            let is_newer = booking.revision > revision || (booking.revision == revision && differs);
            let was_refused =
                known.message.status == MessageStatus::Dismissed && known.message.outcome.problems.is_empty();
            if !is_newer && !was_refused {
                let is_due =
                    origin != Origin::Connection || turn.now() >= known.sent_at.plus_secs(REPEAT_SECS);
                // A recovery of `reservations` may have lost it. Otherwise it changes nothing there.
                if is_due && digest == known.digest {
                    match known.message.status {
                        MessageStatus::Applied => {
                            known.message.booking = booking;
                            send(turn, known, None);
                        }
                        // Its rooms are held there. The stored booking stays, because it may have been erased.
                        MessageStatus::NeedsStaff if origin == Origin::Connection => send(turn, known, None),
                        _ => {}
                    }
                }
                return Delivery::Repeated;
            }
            owner = known.owner;
        }
        reservation = known.message.outcome.reservation;
        decisions = Decisions { side: None, ..known.message.decisions };
    }
    decisions.was_only_requested =
        booking.is_request() || (decisions.was_only_requested && booking.is_cancelled());
    let message = ChannelMessage {
        id: ChannelMessageId(turn.fresh_id(hotel.slot())),
        hotel,
        received_at: turn.now(),
        origin,
        status: MessageStatus::Pending,
        booking,
        decisions,
        outcome: BookingOutcome { reservation, ..BookingOutcome::default() },
    };
    turn.schedule(next_look(turn.now(), &message), Timer::RemoveMessage(hotel, message.id));
    let now = turn.now();
    let original = Some(message.booking.clone());
    send(turn, StoredMessage { message, owner, digest, sent_at: now, changed_at: now, original }, None);
    Delivery::Stored
}

/// Sends the next messages of a pass again, and returns the rest of it. `reservations` recognises the revisions that it has. A message
/// that staff has dismissed waits again, because the booking that they entered instead may be lost too.
pub(crate) fn resend(turn: &mut Turn<'_>, hotel: HotelId, pass: Resending) -> Option<Resending> {
    let rows = turn.scan_after(&MESSAGES, &(hotel,), &(hotel, pass.after), RESENT_MAX);
    let rest = rows.get(RESENT_MAX - 1).map(|((_, after), _)| Resending { after: *after, ..pass });
    for (_, mut stored) in rows {
        let status = stored.message.status;
        if status == MessageStatus::Pending || pass.since.is_some_and(|since| since <= stored.changed_at) {
            if !status.is_open()
                && let Some(original) = &stored.original
            {
                stored.message.booking = original.clone();
            }
            send(turn, stored, None);
        }
    }
    rest
}

fn send(turn: &mut Turn<'_>, mut stored: StoredMessage, resolved_by: Option<String>) {
    let ChannelMessage { id: message, hotel, origin, booking, decisions, .. } = stored.message.clone();
    turn.emit(hotel.0, ApplyChannelBooking { hotel, message, origin, booking, decisions, resolved_by });
    (stored.message.status, stored.sent_at) = (MessageStatus::Pending, turn.now());
    write(turn, stored);
}

pub(crate) fn applied(turn: &mut Turn<'_>, event: BookingApplied) {
    // A later message may have replaced it.
    let Some(mut stored) = find(turn, event.hotel, event.message) else { return };
    stored.owner = event.outcome.owner.clone().unwrap_or(stored.owner);
    if event.outcome.is_too_late {
        // The reservation may have been erased.
        stored.original = None;
    }
    let message = &mut stored.message;
    message.status = if event.outcome.owner.is_none() || !message.origin.may_revise(&stored.owner) {
        MessageStatus::Dismissed
    } else if event.outcome.problems.is_empty() {
        MessageStatus::Applied
    } else {
        MessageStatus::NeedsStaff
    };
    // Staff has picked a side only of the clashes that it has seen.
    (message.outcome, message.decisions.side) = (event.outcome, None);
    write(turn, stored);
}

/// Closes a message that waits, and releases the rooms that it holds.
fn dismiss(turn: &mut Turn<'_>, mut stored: StoredMessage) {
    let hotel = stored.message.hotel;
    let channel = stored.message.booking.channel.clone();
    let id = stored.message.booking.id.clone();
    turn.emit(hotel.0, DismissChannelBooking { hotel, channel, id });
    stored.message.status = MessageStatus::Dismissed;
    write(turn, stored);
}

/// The end of an open request: the day after its departure.
fn expires_at(message: &ChannelMessage) -> Option<Timestamp> {
    (message.status.is_open() && message.booking.is_request()).then(|| over_at(message).plus_secs(DAY_SECS))
}

fn next_look(now: Timestamp, message: &ChannelMessage) -> Timestamp {
    let original_until = message.received_at.plus_secs(ORIGINAL_SECS);
    let latest = if now < original_until { original_until } else { now.plus_secs(KEPT_SECS) };
    expires_at(message).map_or(latest, |at| at.max(now.plus_secs(REPEAT_SECS)).min(latest))
}

/// Removes a message that is no longer needed, or looks again later. A request whose dates have passed is dismissed.
pub(crate) fn remove_if_over(turn: &mut Turn<'_>, hotel: HotelId, id: ChannelMessageId) {
    let Some(mut stored) = find(turn, hotel, id) else { return };
    let message = stored.message.clone();
    if message.received_at.plus_secs(ORIGINAL_SECS) <= turn.now() && stored.original.take().is_some() {
        turn.put(&MESSAGES, &key(hotel, &message.booking), &stored);
    }
    if message.status == MessageStatus::NeedsStaff && expires_at(&message).is_some_and(|at| at <= turn.now())
    {
        dismiss(turn, stored);
    }
    if message.status.is_open() || turn.now() < over_at(&message).plus_secs(KEPT_SECS) {
        return turn.schedule(next_look(turn.now(), &message), Timer::RemoveMessage(hotel, id));
    }
    turn.remove(&MESSAGES, &key(hotel, &message.booking));
}

/// Whether no message of the hotel is on its way to `reservations`, and it is not paused after a loss of turns.
pub(crate) fn is_settled(view: &View<'_>, hotel: HotelId) -> bool {
    view.scan(&MESSAGES_BY_STATUS, &(hotel, MessageStatus::Pending as u8)).next().is_none()
        && view.get(&CATCH_UPS, &hotel).is_none_or(|row| !row.progress.is_paused)
}

/// [`is_settled`], in a turn.
pub(crate) fn is_settled_in(turn: &Turn<'_>, hotel: HotelId) -> bool {
    turn.scan(&MESSAGES_BY_STATUS, &(hotel, MessageStatus::Pending as u8), 1).is_empty()
        && turn.get(&CATCH_UPS, &hotel).is_none_or(|row| !row.progress.is_paused)
}

/// The last departure, or the receipt if that is later.
fn over_at(message: &ChannelMessage) -> Timestamp {
    let days = message.booking.stays.iter().map(|stay| i64::from(stay.check_out.0));
    days.map(|day| Timestamp::default().plus_secs(day * DAY_SECS)).fold(message.received_at, Ord::max)
}

fn key(hotel: HotelId, booking: &ChannelBooking) -> (HotelId, u128) {
    (hotel, booking_key(&booking.channel, &booking.id))
}

fn find(turn: &Turn<'_>, hotel: HotelId, id: ChannelMessageId) -> Option<StoredMessage> {
    turn.get(&MESSAGES, &(hotel, turn.get(&MESSAGE_KEYS, &(hotel, id))?))
}

fn write(turn: &mut Turn<'_>, mut stored: StoredMessage) {
    let key = key(stored.message.hotel, &stored.message.booking);
    if !stored.message.status.is_open() {
        stored.message.erase();
    }
    stored.changed_at = turn.now();
    turn.put(&MESSAGES, &key, &stored);
}
