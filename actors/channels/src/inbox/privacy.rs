//! Export, erasure and retention. Only open messages and the originals of recent ones have personal data.

use contracts::channels::{ChannelMessage, EraseMessages, FindGuestMessages};
use contracts::privacy::{Retention, Scanned};
use domain::ChannelMessageId;
use group::View;
use protocol::Personal;

use crate::Turn;
use crate::state::{MESSAGES, OPEN_MESSAGES, StoredMessage};

#[group::handler]
fn find(view: &View<'_>, request: &FindGuestMessages) -> Scanned<ChannelMessage> {
    let is_wanted = |message: &ChannelMessage| {
        request.address.is_some_and(|address| message.booking.guest.address() == Some(address))
            || message.outcome.reservation.is_some_and(|id| request.reservations.contains(&id))
            || request
                .retention
                .is_some_and(|kept| Retention::is_over(kept.stay_days, super::over_at(message), view.now()))
    };
    let after = ChannelMessageId(request.after.unwrap_or(0));
    Scanned::of(view.all_after(&OPEN_MESSAGES, &after).map(|(id, key)| (id.0, key)), |key| {
        let StoredMessage { mut message, original, .. } = view.get(&MESSAGES, &key)?;
        if let Some(original) = original {
            message.booking = original;
        }
        (is_wanted(&message) && !is_erased(&message)).then_some(message)
    })
}

#[group::handler]
fn erase(turn: &mut Turn<'_>, request: EraseMessages) {
    for (hotel, id) in request.messages {
        if let Some(mut stored) = super::find(turn, hotel, id) {
            stored.message.erase();
            stored.original = None;
            super::write(turn, stored);
        }
    }
    turn.request_vacuum(request.urgency);
}

pub(super) fn is_erased(message: &ChannelMessage) -> bool {
    let mut erased = message.clone();
    erased.erase();
    erased == *message
}
