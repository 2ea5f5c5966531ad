//! The latest changes of the calendar, in words.

use contracts::reservations::{CalendarChange, RecordedChange, RestrictionsChange};
use domain::Days;
use serde::Serialize;

use crate::desk::frame::Desk;
use crate::desk::words;
use crate::desk::words::MONDAY;
use crate::kit::format::{self, amount};
use crate::kit::{PageContext, text};

#[derive(Serialize)]
pub(super) struct LoggedChange {
    number: u32,
    room: String,
    nights: String,
    what: String,
    at: String,
    undone: bool,
    own: bool,
}

pub(super) fn view(context: &PageContext, desk: &Desk, recorded: &RecordedChange) -> LoggedChange {
    let rooms: Vec<_> = recorded.room_types.iter().map(|id| desk.room_type_name(*id)).collect();
    let mut nights = words::nights(context, recorded.nights);
    if let Some(edit) = recorded.edits.first().filter(|edit| edit.weekdays != Days::ALL.weekdays) {
        let days = (0..7)
            .filter(|day| edit.weekdays >> day & 1 == 1)
            .map(|day| format::weekday(context.locale, MONDAY.plus_days(day)));
        nights = format!("{nights} ({})", days.collect::<Vec<_>>().join(", "));
    }
    let what = recorded.edits.first().map_or_else(
        || text!(context.locale, "desk-different-values-by-night"),
        |edit| text(context, desk, &edit.change),
    );
    let own = context.session.user.as_ref().is_some_and(|user| user.user == recorded.by);
    let at = format::deadline(context.locale, recorded.at, &desk.hotel.time_zone, context.hotel_now);
    LoggedChange {
        number: recorded.number,
        room: rooms.join(", "),
        nights,
        what,
        at,
        undone: recorded.undone,
        own,
    }
}

fn text(context: &PageContext, desk: &Desk, change: &CalendarChange) -> String {
    let currency = desk.hotel.currency;
    let mut parts = Vec::new();
    for (_, price) in &change.prices {
        parts.push(match price {
            Some(price) => {
                text!(context.locale, "desk-price-amount", amount = amount(context.locale, *price, currency))
            }
            None => text!(context.locale, "desk-standard-price"),
        });
    }
    parts.extend(change.rooms.map(|rooms| match rooms {
        Some(rooms) => text!(context.locale, "rooms", rooms = rooms),
        None => text!(context.locale, "desk-standard-number-of-rooms"),
    }));
    let of_room = RestrictionsChange {
        closed: change.stop_sell,
        min_stay: change.min_stay,
        max_stay: None,
        closed_to_arrival: change.closed_to_arrival,
        closed_to_departure: change.closed_to_departure,
    };
    parts.extend(restrictions(context, of_room));
    for alike in change.restrictions.chunk_by(|one, next| one.1 == next.1) {
        let plans = alike
            .iter()
            .filter_map(|(id, _)| desk.hotel.room_types.iter().find_map(|room| room.rate_plan(*id)));
        let names: Vec<_> = plans.map(|plan| plan.name.as_str()).collect();
        parts.push(format!("{} ({})", restrictions(context, alike[0].1).join(", "), names.join(", ")));
    }
    parts.join(", ")
}

fn restrictions(context: &PageContext, change: RestrictionsChange) -> Vec<String> {
    let mut parts = Vec::new();
    let choice = |value: Option<bool>, closed: &str, open: &str| {
        value.map(|is_closed| text!(context.locale, if is_closed { closed } else { open }))
    };
    parts.extend(choice(change.closed, "desk-closed-for-sale-inline", "desk-open-for-sale"));
    parts.extend(change.min_stay.map(|nights| match nights {
        0 | 1 => text!(context.locale, "desk-no-minimum-stay"),
        nights => text!(
            context.locale,
            "desk-minimum-stay-nights",
            nights = text!(context.locale, "nights", nights = nights)
        ),
    }));
    parts.extend(change.max_stay.map(|nights| match nights {
        0 => text!(context.locale, "desk-no-maximum-stay"),
        nights => text!(
            context.locale,
            "desk-maximum-stay-nights",
            nights = text!(context.locale, "nights", nights = nights)
        ),
    }));
    parts.extend(choice(change.closed_to_arrival, "desk-no-arrivals-inline", "desk-arrivals-allowed"));
    parts.extend(choice(change.closed_to_departure, "desk-no-departures-inline", "desk-departures-allowed"));
    parts
}
