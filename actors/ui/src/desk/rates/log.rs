//! The latest changes of the calendar, in words.

use contracts::reservations::{CalendarChange, RecordedChange};
use domain::Currency;
use serde_json::{Value, json};

use crate::context::PageContext;
use crate::desk::frame::Desk;
use crate::desk::words::count;
use crate::format::{self, amount};

pub(super) fn view(context: &PageContext, desk: &Desk, recorded: &RecordedChange) -> Value {
    let room = desk.hotel.room_types.iter().find(|room| room.id == recorded.room_type);
    let day = |date| format::day_month(context.locale, date);
    let nights = match recorded.nights {
        nights if nights.from == nights.to => day(nights.from),
        nights => format!("{} to {}", day(nights.from), day(nights.to)),
    };
    let own = context.session.user.as_ref().is_some_and(|user| user.user == recorded.by);
    json!({
        "number": recorded.number, "room": room.map(|room| room.name.as_str()), "nights": nights,
        "what": text(context, desk.hotel.currency, &recorded.change), "undone": recorded.undone, "own": own,
        "at": format::deadline(context.locale, recorded.at, &desk.hotel.time_zone, context.hotel_now),
    })
}

fn text(context: &PageContext, currency: Currency, change: &CalendarChange) -> String {
    let mut parts = Vec::new();
    for (_, price) in &change.prices {
        parts.push(match price {
            Some(price) => format!("price {}", amount(context.locale, *price, currency)),
            None => "standard price".to_owned(),
        });
    }
    parts.extend(change.rooms.map(|rooms| match rooms {
        Some(rooms) => count(rooms, "room"),
        None => "standard number of rooms".to_owned(),
    }));
    let choice = |value: Option<bool>, closed: &str, open: &str| {
        value.map(|is_closed| if is_closed { closed.to_owned() } else { open.to_owned() })
    };
    parts.extend(choice(change.stop_sell, "closed for sale", "open for sale"));
    parts.extend(change.min_stay.map(|nights| match nights {
        0 | 1 => "no minimum stay".to_owned(),
        nights => format!("minimum stay {}", count(nights, "night")),
    }));
    parts.extend(choice(change.closed_to_arrival, "no arrivals", "arrivals allowed"));
    parts.extend(choice(change.closed_to_departure, "no departures", "departures allowed"));
    parts.join(", ")
}
