//! The latest changes of the calendar, in words.

use contracts::reservations::{CalendarChange, RecordedChange, RestrictionsChange};
use domain::Days;
use protocol::Timestamp;
use serde::Serialize;

use crate::desk::frame::Desk;
use crate::desk::words;
use crate::desk::words::MONDAY;
use crate::kit::format::{self, amount};
use crate::kit::{Locale, PageContext, text};

#[derive(Serialize)]
pub(super) struct LoggedChange {
    number: u32,
    room: String,
    nights: String,
    what: String,
    at: Timestamp,
    undone: bool,
    own: bool,
}

pub(super) fn view(context: &PageContext, desk: &Desk, recorded: &RecordedChange) -> LoggedChange {
    let locale = context.locale;
    let rooms: Vec<_> = recorded.room_types.iter().map(|id| desk.room_type_name(*id)).collect();
    let mut nights = words::nights(context, recorded.nights);
    if let Some(edit) = recorded.edits.first().filter(|edit| edit.weekdays != Days::ALL.weekdays) {
        let days = (0..7)
            .filter(|day| edit.weekdays >> day & 1 == 1)
            .map(|day| format::weekday(locale, MONDAY.plus_days(day)));
        nights = format!("{nights} ({})", days.collect::<Vec<_>>().join(", "));
    }
    let what = recorded.edits.first().map_or_else(
        || text!(locale, "desk-different-values-by-night"),
        |edit| describe(locale, desk, &edit.change),
    );
    let own = context.session.user.as_ref().is_some_and(|user| user.user == recorded.by);
    LoggedChange {
        number: recorded.number,
        room: rooms.join(", "),
        nights,
        what,
        at: recorded.at,
        undone: recorded.undone,
        own,
    }
}

fn describe(locale: Locale, desk: &Desk, change: &CalendarChange) -> String {
    let currency = desk.hotel.currency;
    let mut parts = Vec::new();
    for (_, price) in &change.prices {
        parts.push(match price {
            Some(price) => {
                text!(locale, "desk-price-amount", amount = amount(locale, *price, currency))
            }
            None => text!(locale, "desk-standard-price"),
        });
    }
    parts.extend(change.rooms.map(|rooms| match rooms {
        Some(rooms) => text!(locale, "rooms", rooms = rooms),
        None => text!(locale, "desk-standard-number-of-rooms"),
    }));
    let of_room = RestrictionsChange {
        closed: change.stop_sell,
        min_stay: change.min_stay,
        max_stay: None,
        closed_to_arrival: change.closed_to_arrival,
        closed_to_departure: change.closed_to_departure,
    };
    parts.extend(restrictions(locale, of_room));
    for alike in change.restrictions.chunk_by(|one, next| one.1 == next.1) {
        let plans = alike
            .iter()
            .filter_map(|(id, _)| desk.hotel.room_types.iter().find_map(|room| room.rate_plan(*id)));
        let names: Vec<_> = plans.map(|plan| plan.name.as_str()).collect();
        parts.push(format!("{} ({})", restrictions(locale, alike[0].1).join(", "), names.join(", ")));
    }
    parts.join(", ")
}

fn restrictions(locale: Locale, change: RestrictionsChange) -> Vec<String> {
    let mut parts = Vec::new();
    let nights = |count: u8| text!(locale, "nights", nights = count);
    let choice = |value: Option<bool>, closed: &str, open: &str| {
        value.map(|is_closed| text!(locale, if is_closed { closed } else { open }))
    };
    parts.extend(choice(change.closed, "desk-closed-for-sale-inline", "desk-open-for-sale"));
    parts.extend(change.min_stay.map(|count| match count {
        0 | 1 => text!(locale, "desk-no-minimum-stay"),
        _ => text!(locale, "desk-minimum-stay-nights", nights = nights(count)),
    }));
    parts.extend(change.max_stay.map(|count| match count {
        0 => text!(locale, "desk-no-maximum-stay"),
        _ => text!(locale, "desk-maximum-stay-nights", nights = nights(count)),
    }));
    parts.extend(choice(change.closed_to_arrival, "desk-no-arrivals-inline", "desk-arrivals-allowed"));
    parts.extend(choice(change.closed_to_departure, "desk-no-departures-inline", "desk-departures-allowed"));
    parts
}
