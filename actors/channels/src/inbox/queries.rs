//! Reads messages.

use contracts::channels::{
    Answer, AwaitBooking, ChannelMessage, GetMessage, ListMessages, MESSAGE_PAGE_MAX, MessagePage,
    MessageStatus, Query, Refusal, booking_key,
};
use contracts::{scope, staff_may};
use domain::{ChannelMessageId, HotelId};
use group::View;
use protocol::Principal;

use crate::access;
use crate::state::{MESSAGE_KEYS, MESSAGES, MESSAGES_BY_STATUS};

#[group::handler]
fn await_booking(
    view: &View<'_>,
    caller: &Principal,
    request: &AwaitBooking,
) -> Result<ChannelMessage, Refusal> {
    let reads_all = staff_may(caller, request.hotel, scope::RESERVATIONS_READ);
    let subject = caller.effective_subject();
    if !reads_all {
        access::require(caller, request.hotel, scope::CHANNEL_WRITE)?;
    }
    let stored = view.get(&MESSAGES, &row(request));
    let stored =
        stored.filter(|stored| reads_all || stored.owner.is(subject) || stored.message.origin.is(subject));
    Ok(stored.ok_or(Refusal::NoSuchMessage)?.message)
}

/// The key in [`MESSAGES`].
pub(crate) fn row(request: &AwaitBooking) -> (HotelId, u128) {
    (request.hotel, booking_key(&request.channel, &request.id))
}

/// Whether a long poll for a message is over.
pub(crate) fn is_final(_: &Query, answer: &Answer) -> bool {
    !matches!(answer, Answer::Message(message) if message.status == MessageStatus::Pending)
}

#[group::handler]
fn get(view: &View<'_>, caller: &Principal, request: &GetMessage) -> Result<ChannelMessage, Refusal> {
    let GetMessage { hotel, message, .. } = *request;
    access::require(caller, hotel, scope::RESERVATIONS_READ)?;
    let stored =
        view.get(&MESSAGE_KEYS, &(hotel, message)).and_then(|key| view.get(&MESSAGES, &(hotel, key)));
    Ok(stored.ok_or(Refusal::NoSuchMessage)?.message)
}

#[group::handler]
fn list(view: &View<'_>, caller: &Principal, request: &ListMessages) -> Result<MessagePage, Refusal> {
    let ListMessages { hotel, status, after, limit } = *request;
    access::require(caller, hotel, scope::RESERVATIONS_READ)?;
    let after = after.unwrap_or(ChannelMessageId(u128::MAX));
    let limit = limit.clamp(1, MESSAGE_PAGE_MAX) as usize;
    let keys: Vec<u128> = match status.map(|status| status as u8) {
        Some(status) => view
            .scan_after(&MESSAGES_BY_STATUS, &(hotel, status), &(hotel, status, after), true)
            .take(limit + 1)
            .map(|(_, key)| key)
            .collect(),
        None => view
            .scan_after(&MESSAGE_KEYS, &(hotel,), &(hotel, after), true)
            .take(limit + 1)
            .map(|(_, key)| key)
            .collect(),
    };
    let stored = keys.iter().take(limit).filter_map(|key| view.get(&MESSAGES, &(hotel, *key)));
    let items: Vec<_> = stored.map(|stored| stored.message).collect();
    Ok(MessagePage { next: items.last().map(|last| last.id).filter(|_| keys.len() > limit), items })
}
