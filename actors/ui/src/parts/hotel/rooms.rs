//! The forms for room types: all of them with their rooms, and the description of one.

use std::collections::BTreeSet;

use contracts::reservations::{ListRooms, NUMBERED_ROOMS_MAX, RoomStatus};
use domain::input::{Name, RoomCount, RoomTypeInput, Sleeps};
use domain::{Bed, Hotel, RoomDetails, RoomType, RoomTypeId};
use input::{Input, Int, List, Text};

use super::{Editor, Outcome};
use crate::kit::{Form, Locale, PageError, text};
use crate::parts::amenities;

#[derive(Clone, Input)]
struct RoomTypes {
    #[input(List<Row, 1, { 2 * Hotel::ROOM_TYPES_MAX }>)]
    room_types: Vec<Row>,
}

#[derive(Clone, Input)]
struct Row {
    #[input(Name)]
    name: String,
    #[input(Sleeps, default = 2)]
    sleeps: u8,
    #[input(Text<0, 20_000>, default)]
    numbers: String,
    /// Without it, as many as have numbers.
    #[input(Option<RoomCount>)]
    rooms: Option<u32>,
    #[input(default = true)]
    active: bool,
}

pub(super) async fn edit_all(editor: Editor<'_>) -> Result<Outcome, PageError> {
    let context = editor.context;
    let hotel = editor.input.hotel.id;
    let rooms = context.client().call(editor.call, ListRooms { hotel }).await?;
    let numbered = |id| -> Vec<String> {
        rooms.iter().filter(|one| one.room.room_type == id).map(|one| one.room.number.clone()).collect()
    };
    let row = |RoomTypeInput { room_type: one, .. }: &RoomTypeInput| {
        let name = one.name.clone();
        let own = numbered(one.id);
        Row {
            name,
            sleeps: one.sleeps,
            numbers: ranges(&own),
            rooms: (one.rooms as usize != own.len()).then_some(one.rooms),
            active: one.active,
        }
    };
    let shown: Vec<_> = editor.input.room_types.iter().map(row).collect();
    let form = Form::showing(context, RoomTypes { room_types: shown.clone() });
    let saved = editor.submit("room-types", form, |typed, form, edit| {
        // A room type whose row is gone keeps its bookings, so it only goes off sale.
        edit.input.room_types.iter_mut().for_each(|input| input.room_type.active = false);
        let mut listed = BTreeSet::new();
        let mut names = BTreeSet::new();
        for (index, (row, origin)) in
            typed.room_types.into_iter().zip(form.origins("/room_types")).enumerate()
        {
            let mut reject = |field: &str, why| form.reject(&format!("/room_types/{index}/{field}"), why);
            let at = origin.filter(|at| *at < shown.len()).unwrap_or_else(|| {
                edit.input.room_types.push(RoomTypeInput::blank());
                edit.input.room_types.len() - 1
            });
            let room_type = &mut edit.input.room_types[at].room_type;
            let own = numbered(room_type.id);
            // A number such as `1-A` may not be read as it is written.
            let all = if shown.get(at).is_some_and(|old| old.numbers == row.numbers) {
                own.clone()
            } else {
                numbers(context.locale, &row.numbers).unwrap_or_else(|why| {
                    reject("numbers", why);
                    own.clone()
                })
            };
            for number in &all {
                if !listed.insert(number.clone()) {
                    reject("numbers", text!(context.locale, "settings-room-twice", number = number));
                }
                edit.rooms.extend((!own.contains(number)).then(|| (number.clone(), at)));
            }
            for status in &rooms {
                let number = &status.room.number;
                let key = match (status.room.room_type == room_type.id, all.contains(number)) {
                    (true, false) => "settings-room-removed",
                    (false, true) => "settings-room-twice",
                    _ => continue,
                };
                edit.removed_rooms.push(status.room.id);
                if !is_unused(status) {
                    reject("numbers", text!(context.locale, key, number = number));
                }
            }
            if row.rooms.is_none() && all.is_empty() && (origin.is_none() || !own.is_empty()) {
                reject("numbers", text!(context.locale, "settings-no-rooms"));
            }
            if row.active && !names.insert(row.name.clone()) {
                reject("name", text!(context.locale, "settings-name-twice"));
            }
            (room_type.name, room_type.sleeps, room_type.active) = (row.name, row.sleeps, row.active);
            room_type.rooms = row.rooms.unwrap_or(all.len() as u32);
            let gone = ranges(&own.into_iter().filter(|number| !all.contains(number)).collect::<Vec<_>>());
            let (name, left) = (&room_type.name, room_type.rooms);
            let question =
                text!(context.locale, "settings-rooms-removed", name = name, numbers = &gone, rooms = left);
            form.questions.extend((!gone.is_empty()).then_some(question));
        }
    });
    saved.await
}

/// Whether a room is as it was added, so that nothing is lost if a slip in the numbers removes it.
fn is_unused(RoomStatus { room, is_occupied, .. }: &RoomStatus) -> bool {
    room.version == 1
        && !is_occupied
        && room.feeds.is_empty()
        && room.outages.is_empty()
        && room.faults.is_empty()
}

#[derive(Clone, Input)]
struct Description {
    #[input(flatten)]
    room_type: RoomType,
    /// In the order of [`Bed::ALL`].
    #[input([Int<0, { RoomDetails::BEDS_MAX as i64 }>; 6])]
    bed_counts: [u32; 6],
}

/// The form with the description of one room type.
pub(crate) async fn edit_one(editor: Editor<'_>, id: RoomTypeId) -> Result<Outcome, PageError> {
    let at = editor
        .input
        .room_types
        .iter()
        .position(|input| input.room_type.id == id)
        .ok_or(PageError::NotFound)?;
    let room_type = editor.input.room_types[at].room_type.clone();
    let locale = editor.context.locale;
    let bed_counts = Bed::ALL.map(|kind| room_type.details.count(kind));
    let members =
        ["description", "size_m2", "cots", "bed_counts", "amenities", "photos", "season", "max_overbooking"];
    let mut form = Form::showing_only(editor.context, Description { room_type, bed_counts }, &members);
    form.offer("/amenities", amenities::choices(locale, amenities::OF_ROOMS));
    let saved = editor.submit("room-type", form, |Description { mut room_type, bed_counts }, form, edit| {
        let beds = Bed::ALL.into_iter().zip(bed_counts).flat_map(|(kind, count)| vec![kind; count as usize]);
        room_type.details.beds = beds.collect();
        if room_type.details.beds.len() > RoomDetails::BEDS_MAX {
            form.reject("/bed_counts", text!(locale, "settings-too-many-beds", max = RoomDetails::BEDS_MAX));
        }
        edit.input.room_types[at].room_type = room_type;
    });
    saved.await
}

/// Reads `1-3, 12a 14, Garden 2`.
///
/// # Errors
/// The words for a part such as `1 to 6`, which is hardly the name of one room.
pub(crate) fn numbers(locale: Locale, typed: &str) -> Result<Vec<String>, String> {
    let range = |part: &str| {
        let (first, last) = part.split_once(['-', '–']).map(|(first, last)| (first.trim(), last.trim()))?;
        let numbers = first.parse::<u32>().ok()?..=last.parse().ok()?;
        let width = first.len();
        (!numbers.is_empty())
            .then(|| numbers.take(NUMBERED_ROOMS_MAX + 1).map(|number| format!("{number:0width$}")).collect())
    };
    let mut all = Vec::new();
    for part in typed.split([',', ';', '\n']).map(str::trim) {
        let joined = part.split(['-', '–']).map(str::trim).collect::<Vec<_>>().join("-");
        let words: Vec<_> = joined.split_whitespace().collect();
        let is_number = |word: &&&str| word.starts_with(|first: char| first.is_ascii_digit());
        let names = match words.iter().filter(is_number).count() {
            count if count == words.len() => words,
            0 | 1 => vec![part],
            _ => return Err(text!(locale, "settings-rooms-unclear", typed = part)),
        };
        let rooms = names
            .into_iter()
            .flat_map(|name| range(name).unwrap_or_else(|| vec![name.replace(char::is_control, " ")]));
        all.extend(rooms.take(NUMBERED_ROOMS_MAX + 1 - all.len()));
    }
    Ok(all)
}

/// The reverse of [`numbers`].
fn ranges(all: &[String]) -> String {
    let follows = |one: &String, next: &String| {
        one.parse::<u32>()
            .is_ok_and(|number| format!("{:0width$}", u64::from(number) + 1, width = one.len()) == *next)
    };
    let range = |run: &[String]| match run {
        [first, _, .., last] => format!("{first}-{last}"),
        _ => run.join(", "),
    };
    all.chunk_by(follows).map(range).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_of_numbers_are_expanded() {
        assert_eq!(
            numbers(Locale::DEFAULT, "08 - 10, 12a;Garden-view, 3-1,").unwrap(),
            ["08", "09", "10", "12a", "Garden-view", "3-1"]
        );
    }

    #[test]
    fn numbers_are_shown_as_they_are_typed() {
        for typed in ["1-12, 14, 15, Loft", "08-11, 101-103", ""] {
            assert_eq!(ranges(&numbers(Locale::DEFAULT, typed).unwrap()), typed);
        }
    }
}
