//! Different rooms in one booking, which staff chooses line by line.

use contracts::reservations::{PARTS_MAX, RoomChoice};
use domain::{Hotel, RatePlan, RoomType, StayDates};
use serde_json::{Value, json};

use crate::kit::Fields;

/// Empty lines for further rooms.
const SPARE: usize = 2;
const NAMES: [&str; 4] = ["rate", "rooms", "guests", "children"];

fn field<'a>(fields: &'a Fields, line: usize, name: &str) -> &'a str {
    fields.get(&format!("line-{line}-{name}"))
}

fn filled(fields: &Fields) -> impl Iterator<Item = usize> {
    (0..PARTS_MAX).filter(|line| !field(fields, *line, "rate").is_empty())
}

fn rates(hotel: &Hotel) -> impl Iterator<Item = (&RoomType, &RatePlan)> {
    let rooms = hotel.room_types.iter().filter(|room| room.active);
    rooms.flat_map(|room| room.rate_plans.iter().filter(|plan| plan.active).map(move |plan| (room, plan)))
}

/// The rooms of the lines that have a rate. `reservations` refuses numbers that could not be read.
pub(super) fn read(fields: &Fields, hotel: &Hotel, stay: StayDates) -> Vec<RoomChoice> {
    let choice = |line| {
        let field = |name| field(fields, line, name);
        let (room, plan) = rates(hotel).find(|(_, plan)| plan.id.to_string() == field("rate"))?;
        Some(RoomChoice {
            room_type: room.id,
            rate_plan: plan.id,
            stay,
            rooms: field("rooms").parse().unwrap_or(0),
            guests: field("guests").parse().unwrap_or(0),
            children: crate::desk::words::read_ages(field("children")),
        })
    };
    filled(fields).filter_map(choice).collect()
}

/// The lines as typed, and the rates to choose from.
pub(super) fn view(fields: &Fields, hotel: &Hotel) -> Value {
    let mut lines: Vec<_> = filled(fields).map(|line| NAMES.map(|name| field(fields, line, name))).collect();
    let count = lines.len();
    lines.resize((count + SPARE).min(PARTS_MAX), ["", "1", "2", ""]);
    let rates =
        rates(hotel).map(|(room, plan)| (plan.id.to_string(), format!("{}: {}", room.name, plan.name)));
    json!({ "any": count > 0, "names": NAMES, "lines": lines, "rates": rates.collect::<Vec<_>>() })
}
