//! The time for which rooms or a price are held.

use protocol::Timestamp;
use serde::Serialize;

use crate::kit::{Locale, text};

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
