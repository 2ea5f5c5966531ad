//! The time for which rooms or a price are held.

use contracts::reservations::Reservation;
use protocol::Timestamp;
use serde::Serialize;

use crate::kit::{Locale, PageContext, text};

/// The data of the macro `countdown`.
#[derive(Serialize)]
pub(crate) struct Countdown {
    text: String,
    /// The script replaces the braces and their content.
    running: String,
    /// In milliseconds.
    left: i64,
    expired: String,
}

/// That of a hold, or of a change that waits for its payment. An option has a date instead. `expired` is the key of a message.
pub(crate) fn of_booking(context: &PageContext, booking: &Reservation, expired: &str) -> Option<Countdown> {
    let until = booking.hold_expires_at().filter(|_| booking.terms.option_until.is_none());
    let until = until.or_else(|| booking.pending_change()?.expires_at)?;
    Some(countdown(context.locale, "hold-room", until, context.hotel_now, expired))
}

/// `running` and `expired` are keys of messages.
pub(crate) fn countdown(
    locale: Locale,
    running: &str,
    until: Timestamp,
    now: Timestamp,
    expired: &str,
) -> Countdown {
    let time = text!(locale, "minutes", minutes = ((until.seconds() - now.seconds()) / 60).max(1));
    Countdown {
        text: text!(locale, running, time = time),
        running: text!(locale, running, time = "{time}"),
        left: until.millis() - now.millis(),
        expired: text!(locale, expired),
    }
}
