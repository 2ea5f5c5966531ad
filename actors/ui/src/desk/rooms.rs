//! The numbered rooms of the hotel, and their periods out of order.

use contracts::reservations::{
    AddOutage, AddRooms, EndOutage, GetCalendar, GetChartRows, GetFeedKey, GetRooms, Nights, Outage,
    OutageInput, Refusal, RemoveRoom, ReplaceFeedKey, RoomInput, RoomStatus, UpdateRoom,
};
use contracts::scope;
use domain::{Date, RoomId, RoomType, RoomTypeId};
use group::Failure;
use input::{Input, Record, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::words;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, template, text};
use crate::parts::hotel::rooms::numbers;

/// The limits of the notice of an overbooking, which travels in a cookie. Today has the full list.
const NOTICE_NIGHTS_MAX: i32 = 28;
const NOTICE_NAMES_MAX: usize = 5;

#[derive(Clone, Input)]
struct NewRooms {
    room_type: RoomTypeId,
    #[input(Text<1, 2_000>)]
    numbers: String,
}

#[derive(Serialize)]
struct RoomsPage<'a> {
    groups: Vec<RoomGroup<'a>>,
}
template!(RoomsPage<'_>, "desk/rooms.html");

#[derive(Serialize)]
struct RoomGroup<'a> {
    id: String,
    name: &'a str,
    inventory: u32,
    rooms: Vec<Door>,
    form: FormView,
}

#[derive(Serialize)]
struct Door {
    id: String,
    number: String,
    outage: Option<String>,
}

#[handler]
pub(super) async fn list(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let needed = if context.is_posted() { scope::HOTEL_WRITE } else { scope::DESK_WRITE };
    let desk = Desk::of(&mut context, needed).await?;
    let locale = context.locale;
    let mut form = Form::<NewRooms>::new(&context);
    let empty = Form::new(&context);
    if let Some(new) = form.submitted(&context, &fields)?
        && let Ok(numbers) = numbers(locale, &new.numbers).map_err(|why| form.reject("/numbers", why))
    {
        let rooms = numbers.into_iter().map(|number| (number, new.room_type)).collect();
        let call = form.keyed(&context, &desk.call);
        let added = context.client().call(&call, AddRooms { hotel: desk.hotel.id, rooms }).await;
        if let Some(added) = form.outcome_beside("/numbers", added)? {
            let count = text!(locale, "rooms", rooms = added.len() as i64);
            let notice =
                with_counts(&context, &desk, text!(locale, "desk-count-added", count = count)).await?;
            return Ok(context.redirect_with(&desk.href("/rooms"), "", notice));
        }
    }
    let all = desk.rooms(&context).await?;
    let door = |RoomStatus { room, .. }: &RoomStatus| {
        let next = room.outages.iter().find(|outage| outage.nights.to >= desk.today);
        let outage = next.map(|outage| words::nights(&context, outage.nights));
        Door { id: room.id.to_string(), number: room.number.clone(), outage }
    };
    let groups = desk.hotel.room_types.iter().filter_map(|one| {
        let rooms: Vec<_> = all.iter().filter(|status| status.room.room_type == one.id).map(door).collect();
        let id = one.id.to_string();
        let form = if form.value.room_type == one.id { &form } else { &empty }.view_for(one.id);
        (one.active || !rooms.is_empty()).then_some(RoomGroup {
            id,
            name: &one.name,
            inventory: one.rooms,
            rooms,
            form,
        })
    });
    let page = RoomsPage { groups: groups.collect() };
    let section = if desk.role.may(scope::HOTEL_WRITE) { Section::Hotel } else { Section::Chart };
    desk.show(&mut context, section, &text!(locale, "desk-rooms"), &page)
}

#[derive(Serialize)]
struct RoomPage<'a> {
    href: String,
    room_type: &'a str,
    details: FormView,
    new_outage: FormView,
    is_occupied: bool,
    /// Each with the words for its nights, and whether it can still be ended.
    outages: Vec<(&'a Outage, String, bool)>,
    /// `None` for staff other than managers: it is secret.
    calendar_url: Option<String>,
}
template!(RoomPage<'_>, "desk/room.html");

/// A room. The name of the button selects the form that was posted.
#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let room: RoomId = context.param("room")?;
    let hotel = desk.hotel.id;
    let client = context.client().clone();
    let listed = client.call(&desk.call, GetRooms::new(hotel, [room])).await?.rooms.pop();
    let RoomStatus { room: stored, is_occupied, .. } = listed.ok_or(PageError::NotFound)?;
    let locale = context.locale;
    let href = desk.href(&format!("/rooms/{room}"));
    let mut outage =
        Form::showing(&context, OutageInput { from: desk.today, to: desk.today, reason: String::new() });
    let mut details =
        Form::showing(&context, RoomInput { number: stored.number.clone(), room_type: stored.room_type });
    details.set_version(stored.version);
    details.offer("/room_type_id", desk.hotel.room_types.iter().map(|one| Choice::new(one.id, &one.name)));
    if fields.has("reopen") {
        let from = fields.of_button::<Date, _>(&context, "from")?;
        let command = EndOutage { hotel, room, from, expect: None };
        return desk.act(&mut context, command, "desk-room-back-in-service", &href).await;
    } else if context.is_posted() && fields.has("replace") {
        context.check_form(&fields)?;
        let command = ReplaceFeedKey { hotel, room };
        return desk.act(&mut context, command, "desk-calendar-address-replaced", &href).await;
    } else if fields.has("close") {
        if let Some(OutageInput { from, to, reason }) = outage.submitted(&context, &fields)? {
            let nights = Nights { from, to };
            let request = AddOutage { hotel, room, nights, reason, expect: None };
            let added = client.call(&outage.keyed(&context, &desk.call), request).await;
            if is_done(&context, &mut outage, "/to", added)? {
                let (tone, notice) = outage_notice(&context, &desk, stored.room_type, nights).await?;
                return Ok(context.redirect_with(&href, tone, notice));
            }
        }
    } else if let Some(RoomInput { number, room_type }) = details.submitted(&context, &fields)? {
        let call = details.keyed(&context, &desk.call);
        let expect = details.opened_with();
        let (result, done, next) = if fields.has("remove") {
            let removed = client.call(&call, RemoveRoom { hotel, room, expect: None }).await;
            (removed, "desk-room-removed", desk.href("/rooms"))
        } else {
            let request =
                UpdateRoom { hotel, room, expect, number: Some(number), room_type: Some(room_type) };
            (client.call(&call, request).await.map(drop), "desk-saved", href.clone())
        };
        if is_done(&context, &mut details, "/number", result)? {
            let notice = with_counts(&context, &desk, text!(locale, done)).await?;
            return Ok(context.redirect_with(&next, "", notice));
        }
    }
    let outages = stored.outages.iter().rev();
    let outages = outages
        .map(|outage| (outage, words::nights(&context, outage.nights), outage.nights.to >= desk.today));
    let mut calendar_url = None;
    if desk.role.may(scope::FEEDS_READ) {
        let key = client.call(&desk.call, GetFeedKey { hotel, room }).await?;
        calendar_url = Some(format!("{}{}", context.site.dependencies.public_url, key.path));
    }
    let page = RoomPage {
        href,
        room_type: desk.room_type_name(stored.room_type),
        details: details.view(),
        new_outage: outage.view(),
        is_occupied,
        outages: outages.collect(),
        calendar_url,
    };
    let title = text!(locale, "desk-room-number", number = &stored.number);
    desk.show(&mut context, Section::Chart, &title, &page)
}

/// The tone and the text of the notice after an outage. It names the first night on which the room type is on sale and has more rooms
/// taken than exist, and the guests who have no room.
async fn outage_notice(
    context: &PageContext,
    desk: &Desk,
    room_type: RoomTypeId,
    nights: Nights,
) -> Result<(&'static str, String), PageError> {
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let usual = desk.hotel.room_types.iter().find(|one| one.id == room_type).map_or(0, |one| one.rooms);
    let calendar = context.client().call(&desk.call, GetCalendar { hotel, room_type, nights }).await?;
    let overbooked =
        calendar.iter().find(|(_, night, _)| (1..night.taken).contains(&night.rooms.unwrap_or(usual)));
    let Some(&(from, ..)) = overbooked else { return Ok(("", text!(locale, "desk-room-out-of-order"))) };
    let nights = Nights { from, to: nights.to.min(from.plus_days(NOTICE_NIGHTS_MAX - 1)) };
    let request = GetChartRows { hotel, nights, rooms: Vec::new(), room_types: vec![room_type] };
    let bars = context.client().call(&desk.call, request).await?.bars;
    let mut names: Vec<_> =
        bars.iter().filter(|bar| bar.option_until.is_none()).map(|bar| bar.guest_name.as_str()).collect();
    if names.len() > NOTICE_NAMES_MAX {
        names.truncate(NOTICE_NAMES_MAX);
        names.push("…");
    }
    let notice = text!(locale, "desk-outage-overbooked", date = format::day(locale, from));
    if names.is_empty() {
        return Ok(("heed", notice));
    }
    let without_room = text!(locale, "desk-outage-without-room", names = names.join(", "));
    Ok(("heed", format!("{notice} {without_room}")))
}

/// Whether a command succeeded. If stays prevent it, the reason is above the form, and any other reason is beside `field`.
fn is_done<T: Record + Clone, V>(
    context: &PageContext,
    form: &mut Form<T>,
    field: &str,
    result: Result<V, Failure<Refusal>>,
) -> Result<bool, PageError> {
    let Err(Failure::Refused(Refusal::RoomTaken { night })) = result else {
        return Ok(form.outcome_beside(field, result)?.is_some());
    };
    let locale = context.locale;
    let why = text!(locale, "desk-room-in-use", date = format::day(locale, night));
    form.fail(text!(locale, "form-failed"), why);
    Ok(false)
}

/// Adds the room types whose count has just fallen, or is below their numbered rooms. `desk` is from before the change.
async fn with_counts(context: &PageContext, desk: &Desk, done: String) -> Result<String, PageError> {
    let hotel =
        context.client().call(&desk.call, contracts::reservations::GetHotel { hotel: desk.hotel.id }).await?;
    let locale = context.locale;
    let (all, mut sentences) = (desk.rooms(context).await?, vec![done]);
    for own in hotel.room_types.iter().filter(|own| own.active) {
        let doors = all.iter().filter(|status| status.room.room_type == own.id).count() as u32;
        let has_fallen = desk.hotel.room_types.iter().any(|old| old.id == own.id && old.rooms > own.rooms);
        if has_fallen || doors > own.rooms {
            let RoomType { name, rooms, .. } = own;
            sentences.push(text!(locale, "desk-rooms-on-sale", name = name, rooms = *rooms, doors = doors));
        }
    }
    Ok(locale.language.join_sentences(&sentences))
}
