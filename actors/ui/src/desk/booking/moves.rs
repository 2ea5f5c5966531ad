//! The page that gives a stay a numbered room, moves it to another, or swaps it with the stay that has that room.

use contracts::reservations::{
    AssignRoom, Bar, GetReservation, GetTapeChart, Nights, Refusal, Reservation, RoomStatus, Stay, StayState,
    StayStatus, SwapRooms, SwappedStay, TapeChart,
};
use domain::{Date, Hotel, RoomId, RoomType, RoomTypeId};
use group::Failure;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::{Link, Opened};
use crate::desk::words;
use crate::kit::form::Choice;
use crate::kit::{Form, FormView, Locale, PageError, format, template, text};

#[derive(Clone, Input)]
struct Move {
    room: Option<RoomId>,
    from: Option<Date>,
    /// Leaves the choice to automatic assignment.
    #[input(default)]
    unlock: bool,
    /// The bar was dropped on the tape chart, and nobody has seen this form. Only a [plain](is_plain) move is made at once.
    #[input(default)]
    dropped: bool,
    /// The [key](Swap::key) of the swap that was shown.
    #[input(Text<0, 200>, default)]
    swap: String,
}

/// The way into a room that another stay has.
#[derive(Serialize)]
struct Swap {
    key: String,
    /// The guest, the old and the new room, and the nights of each side, with the room types if they differ.
    sides: [[String; 4]; 2],
    #[serde(skip)]
    command: SwapRooms,
}

#[derive(Serialize)]
struct MovePage<'a> {
    link: Link,
    form: FormView,
    room_type: &'a str,
    arrival: Date,
    departure: Date,
    numbers: String,
    groups: Vec<DoorGroup<'a>>,
    /// The first night in the new room, and its bounds.
    nights: [Date; 3],
    is_room_chosen: bool,
    can_unlock: bool,
    swap: Option<Swap>,
    /// The chosen room, if it is of another type than the booked one.
    upgrade: Option<String>,
    /// The name of each guest whose new room is too small, and the warning.
    too_small: Vec<(String, String)>,
}

template!(MovePage<'_>, "desk/booking/move.html");

#[derive(Serialize)]
struct DoorGroup<'a> {
    name: &'a str,
    is_upgrade: bool,
    is_too_small: bool,
    rooms: Vec<Choice>,
}

#[handler]
pub(super) async fn show(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, desk, reservation, .. } = &opened;
    let link = opened.link()?;
    let locale = context.locale;
    let stay = opened.stay(&link)?.ok_or(PageError::NotFound)?;
    let mut form = Form::<Move>::new(context);
    form.set_version(reservation.version);
    // A link of the tape chart proposes the room and the night.
    form.read(&opened.fields);
    let is_submitted = opened.submitted(&mut form)?.is_some();
    let last = stay.last_night().date;
    let first = stay.check_in().max(desk.today).min(last);
    let from = form.value.from.map_or(first, |from| from.clamp(first, last));
    let is_swap = is_submitted && !form.value.swap.is_empty();
    if is_submitted && !is_swap {
        let door = desk.room(context, form.value.room.filter(|_| form.value.dropped)).await?;
        if (!form.value.dropped || is_plain(stay, from, door.map(|door| door.room_type)))
            && let Some(done) = send(&opened, &mut form, stay.number).await?
        {
            return Ok(opened.back("", done));
        }
    }
    let nights = Nights { from, to: last };
    let chart = context.client().call(&desk.call, GetTapeChart { hotel: desk.hotel.id, nights }).await?;
    let chosen = form.value.room.or(stay.room_on(from));
    let swap = chosen.and_then(|room| find_swap(&opened, &chart, stay, (room, from)));
    match &swap {
        Some(swap) if is_swap && swap.key == form.value.swap => {
            if let Some(done) = send_swap(&opened, &mut form, swap).await? {
                return Ok(opened.back("", done));
            }
        }
        _ if is_swap => form.fail(text!(locale, "desk-nothing-saved"), text!(locale, "desk-swap-outdated")),
        // The swap is offered in place of the refusal.
        Some(_) => form.clear_errors(),
        None => {}
    }
    let door = chart.rooms.iter().map(|status| &status.room).find(|room| Some(room.id) == chosen);
    let crowded = crowded(&opened, &chart, (stay, chosen), swap.as_ref()).await?;
    let upgrade = door.filter(|room| room.room_type != stay.last_night().room_type);
    let option = |RoomStatus { room, condition, .. }: &RoomStatus| {
        let others = chart.bars.iter().filter(|bar| {
            bar.room == Some(room.id) && (bar.reservation, bar.stay) != (reservation.id, stay.number)
        });
        let closed =
            nights.each().find(|night| room.outage_on(*night).is_some() || room.closed.contains(*night));
        let state = match others.map(|bar| bar.nights.from.max(from)).chain(closed).min() {
            Some(night) if room.outage_on(night).is_some() => {
                text!(locale, "desk-out-of-order-on-date", date = format::day_month(locale, night))
            }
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
        is_upgrade: is_upgrade(&desk.hotel, stay, *id),
        is_too_small: too_small(locale, &desk.hotel, stay, *id).is_some(),
        rooms: chart.rooms.iter().filter(|status| status.room.room_type == *id).map(option).collect(),
    });
    let groups = groups.collect();
    let title = format!("{} · {}", text!(locale, "desk-move"), words::guest(reservation, stay));
    let page = MovePage {
        link,
        form: form.view(),
        room_type: &stay.room_name,
        arrival: stay.check_in(),
        departure: stay.check_out(),
        numbers: words::room_numbers([stay], &chart.rooms),
        groups,
        nights: [from, first, last],
        is_room_chosen: door.is_some(),
        can_unlock: stay.is_room_locked && stay.state == StayState::Expected,
        swap,
        upgrade: upgrade.filter(|_| crowded.is_empty()).map(|room| room.id.to_string()),
        too_small: crowded,
    };
    opened.show(&title, &page)
}

/// Whether a room type is another than the booked one, and neither smaller nor cheaper.
pub(super) fn is_upgrade(hotel: &Hotel, stay: &Stay, room_type: RoomTypeId) -> bool {
    let find = |id: RoomTypeId| hotel.room_types.iter().find(|one| one.id == id);
    let price =
        |of: &RoomType| of.rate_plans.iter().map(|plan| plan.amount).filter(|amount| *amount > 0).min();
    find(stay.last_night().room_type)
        .zip(find(room_type))
        .is_some_and(|(old, new)| new.id != old.id && new.sleeps >= old.sleeps && price(new) >= price(old))
}

/// The warning that the guests of a stay do not fit into a room of this type. Staff may still move them, and add a bed.
pub(super) fn too_small(locale: Locale, hotel: &Hotel, stay: &Stay, room_type: RoomTypeId) -> Option<String> {
    let room = hotel.room_types.iter().find(|one| one.id == room_type)?;
    let guests = stay.guests();
    let sleeps = u32::from(room.sleeps);
    (!room.fits(guests, &stay.children, 1))
        .then(|| text!(locale, "desk-room-too-small", name = &room.name, sleeps = sleeps, guests = guests))
}

/// [`MovePage::too_small`].
async fn crowded(
    Opened { context, desk, reservation, .. }: &Opened,
    chart: &TapeChart,
    (stay, room): (&Stay, Option<RoomId>),
    swap: Option<&Swap>,
) -> Result<Vec<(String, String)>, PageError> {
    let warning = |booking: &Reservation, stay: &Stay, room: Option<RoomId>| {
        let door = chart.rooms.iter().find(|door| Some(door.room.id) == room)?;
        let why = too_small(context.locale, &desk.hotel, stay, door.room.room_type)?;
        Some((words::guest(booking, stay).to_owned(), why))
    };
    let mut warnings: Vec<_> = warning(reservation, stay, room).into_iter().collect();
    if let Some(swap) = swap {
        let side = &swap.command.other;
        let other =
            context.find(&desk.call.masked(), GetReservation { reservation: side.reservation }).await?;
        warnings.extend(other.stay(side.stay).and_then(|stay| warning(&other, stay, Some(side.room))));
    }
    Ok(warnings)
}

/// Whether a move into a room of this type raises no question of price, and replaces no later move.
fn is_plain(stay: &Stay, from: Date, room_type: Option<RoomTypeId>) -> bool {
    let mut nights = stay.nights.iter().filter(|night| night.date >= from);
    nights.all(|night| Some(night.occupied_type()) == room_type && night.room == stay.room_on(from))
}

/// `chart` has the nights of the stay from `from` on.
fn find_swap(
    Opened { context, desk, reservation, .. }: &Opened,
    chart: &TapeChart,
    stay: &Stay,
    (room, from): (RoomId, Date),
) -> Option<Swap> {
    let vacated = stay.room_on(from).filter(|vacated| *vacated != room)?;
    let is_own = |bar: &Bar| (bar.reservation, bar.stay) == (reservation.id, stay.number);
    let own = chart.bars.iter().find(|bar| is_own(bar))?;
    let others = || chart.bars.iter().filter(|bar| bar.room == Some(room) && !is_own(bar));
    // Further stays in the room make way if they were assigned automatically.
    let is_movable = |bar: &Bar| bar.status == StayStatus::Expected && !bar.is_locked;
    let other = others().min_by_key(|bar| (is_movable(bar), bar.nights.from))?;
    if other.status == StayStatus::Departed || others().filter(|bar| !is_movable(bar)).count() > 1 {
        return None;
    }
    // The other guests move for all their nights, unless the room is vacated during a stay.
    let other_from = other.nights.from.max(if own.nights.from < from { from } else { desk.today });
    let side = |bar: &Bar, room, from| SwappedStay {
        reservation: bar.reservation,
        expect: Some(bar.version),
        stay: bar.stay,
        room,
        from: Some(from),
    };
    let door = |id: RoomId| chart.rooms.iter().map(|door| &door.room).find(|door| door.id == id);
    let shown = |bar: &Bar, old, new, from| {
        let old = door(old)?;
        let new = door(new)?;
        let mut since = text!(context.locale, "desk-swap-from", date = format::day(context.locale, from));
        if old.room_type != new.room_type {
            let [old, new] = [old, new].map(|door| desk.room_type_name(door.room_type));
            since = format!("{old} → {new}, {since}");
        }
        Some([bar.guest_name.clone(), old.number.clone(), new.number.clone(), since])
    };
    Some(Swap {
        key: format!(
            "{vacated}.{room}.{from}.{}.{}.{}.{}",
            own.version, other.reservation, other.stay, other.version
        ),
        sides: [shown(own, vacated, room, from)?, shown(other, room, vacated, other_from)?],
        command: SwapRooms { one: side(own, room, from), other: side(other, vacated, other_from) },
    })
}

/// As [`send`].
async fn send_swap(opened: &Opened, form: &mut Form<Move>, swap: &Swap) -> Result<Option<String>, PageError> {
    let locale = opened.locale();
    let result = opened.call_once(form, swap.command.clone()).await;
    if let Err(Failure::Refused(Refusal::RoomTaken { night } | Refusal::SoldOut { night })) = &result {
        let why = text!(locale, "desk-swap-does-not-fit", date = format::day(locale, *night));
        form.fail(text!(locale, "desk-nothing-saved"), why);
        return Ok(None);
    }
    let done = |[name, _, number, _]: &[String; 4]| {
        text!(locale, "desk-room-assigned", name = name, numbers = number)
    };
    Ok(opened.outcome(form, result)?.map(|_| swap.sides.each_ref().map(done).join(" ")))
}

/// Returns the notice of the move. `None` after a refusal, which the form then shows.
async fn send(opened: &Opened, form: &mut Form<Move>, stay: u16) -> Result<Option<String>, PageError> {
    let Opened { context, desk, reservation, .. } = opened;
    let locale = context.locale;
    let room = form.value.room.filter(|_| !form.value.unlock);
    let from = room.and(form.value.from);
    let command = AssignRoom { reservation: reservation.id, expect: form.opened_with(), stay, room, from };
    let result = opened.call_once(form, command).await;
    if let Err(Failure::Refused(Refusal::SoldOut { night })) = &result {
        form.reject("/room", text!(locale, "desk-room-type-full", date = format::day(locale, *night)));
        return Ok(None);
    }
    let Some(moved) = opened.outcome(form, result)? else { return Ok(None) };
    let doors = desk.rooms_of(context, &moved).await?.rooms;
    let name = moved.stay(stay).and_then(|stay| stay.guest_name.as_ref()).unwrap_or(&moved.booker.guest.name);
    let nights = moved.stay(stay).map_or(&[][..], |stay| &stay.nights[..]);
    if let Some([_, night]) = nights.windows(2).rfind(|pair| pair[0].room != pair[1].room)
        && let Some(door) = doors.iter().find(|door| Some(door.room.id) == night.room)
    {
        let number = &door.room.number;
        let date = format::day(locale, night.date);
        return Ok(Some(text!(locale, "desk-room-assigned-from", name = name, number = number, date = date)));
    }
    Ok(Some(match words::room_numbers(moved.stay(stay), &doors) {
        numbers if numbers.is_empty() => text!(locale, "desk-stay-awaits-room"),
        numbers => text!(locale, "desk-room-assigned", name = name, numbers = numbers),
    }))
}
