//! The page that gives a stay a numbered room, or moves it to another.

use contracts::reservations::{AssignRoom, GetTapeChart, Nights, Refusal, RoomStatus, StayState};
use domain::{Date, RoomId, RoomType};
use group::Failure;
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::{Link, Opened, outcome};
use crate::desk::frame::Section;
use crate::desk::words;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, template, text};

#[derive(Clone, Input)]
struct Move {
    room: Option<RoomId>,
    from: Option<Date>,
    /// Leaves the choice to automatic assignment.
    #[input(default)]
    unlock: bool,
}

#[derive(Serialize)]
struct MovePage<'a> {
    link: Link,
    form: FormView,
    booked: String,
    numbers: String,
    groups: Vec<DoorGroup<'a>>,
    /// The first night in the new room, and its bounds.
    nights: [String; 3],
    can_unlock: bool,
}

template!(MovePage<'_>, "desk/booking/move.html");

#[derive(Serialize)]
struct DoorGroup<'a> {
    name: &'a str,
    is_upgrade: bool,
    rooms: Vec<Choice>,
}

#[handler]
pub(in crate::desk) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let (Opened { desk, reservation }, link) = (&opened, opened.link(&context, &fields)?);
    let (locale, stay) = (context.locale, opened.stay(&link)?.ok_or(PageError::NotFound)?);
    let mut form = Form::<Move>::new(&context);
    form.set_version(reservation.version);
    // A link of the tape chart proposes the room and the night.
    form.read(&fields);
    if form.submitted(&context, &fields)?.is_some()
        && let Some(done) = send(&context, &opened, &mut form, stay.number).await?
    {
        return Ok(context.redirect_with(&link.way_back, "", done));
    }
    let last = stay.last_night().date;
    let first = stay.check_in().max(desk.today).min(last);
    let from = form.value.from.map_or(first, |from| from.clamp(first, last));
    let nights = Nights { from, to: last };
    let chart = context.client().call(&desk.call, GetTapeChart { hotel: desk.hotel.id, nights }).await?;
    let chosen = form.value.room.or(stay.room_on(from));
    let option = |RoomStatus { room, condition, .. }: &RoomStatus| {
        let others = chart.bars.iter().filter(|bar| {
            bar.room == Some(room.id) && (bar.reservation, bar.stay) != (reservation.id, stay.number)
        });
        let closed =
            nights.each().find(|night| room.outage_on(*night).is_some() || room.closed.contains(*night));
        let state = match others.map(|bar| bar.nights.from.max(from)).chain(closed).min() {
            Some(night) => text!(locale, "desk-taken-on-date", date = format::day_month(locale, night)),
            None if from == desk.today => {
                let condition = text!(locale, &format!("desk-condition-{}", condition.as_str()));
                format!("{}, {condition}", text!(locale, "desk-room-free"))
            }
            None => text!(locale, "desk-room-free"),
        };
        Choice {
            is_chosen: chosen == Some(room.id),
            ..Choice::new(room.id, format!("{}: {state}", room.number))
        }
    };
    let groups = desk.hotel.room_types.iter().map(|RoomType { id, name, .. }| DoorGroup {
        name,
        is_upgrade: *id != stay.last_night().room_type,
        rooms: chart.rooms.iter().filter(|status| status.room.room_type == *id).map(option).collect(),
    });
    let groups = groups.collect();
    let [arrival, departure] = [stay.check_in(), stay.check_out()].map(|date| format::day(locale, date));
    let title = opened.title(&context, "desk-move", link.stay).await?;
    let page = MovePage {
        link,
        form: form.view(),
        booked: format!(
            "{}, {}",
            stay.room_name,
            text!(locale, "desk-date-range", from = arrival, to = departure)
        ),
        numbers: words::room_numbers([stay], &chart.rooms),
        groups,
        nights: [from, first, last].map(|night| night.to_string()),
        can_unlock: stay.is_room_locked && stay.state == StayState::Expected,
    };
    desk.show(&mut context, Section::Other, &title, &page)
}

/// Returns the notice of the move. `None` after a refusal, which the form then shows.
async fn send(
    context: &PageContext,
    Opened { desk, reservation }: &Opened,
    form: &mut Form<Move>,
    stay: u16,
) -> Result<Option<String>, PageError> {
    let (locale, room) = (context.locale, form.value.room.filter(|_| !form.value.unlock));
    let from = room.and(form.value.from);
    let command = AssignRoom { reservation: reservation.id, expect: form.opened_with(), stay, room, from };
    let result = context.client().call(&form.keyed(context, &desk.call), command).await;
    if let Err(Failure::Refused(Refusal::SoldOut { night })) = &result {
        form.reject("/room", text!(locale, "desk-room-type-full", date = format::day(locale, *night)));
        return Ok(None);
    }
    let Some(moved) = outcome(context, form, result)? else { return Ok(None) };
    let doors = desk.rooms(context).await?;
    let name = moved.stay(stay).and_then(|stay| stay.guest_name.as_ref()).unwrap_or(&moved.guest.name);
    Ok(Some(match words::room_numbers(moved.stay(stay), &doors) {
        numbers if numbers.is_empty() => text!(locale, "desk-stay-awaits-room"),
        numbers => text!(locale, "desk-room-assigned", name = name, numbers = numbers),
    }))
}
