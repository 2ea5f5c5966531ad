//! Today's cleaning list. It shows how many guests a room has, and not who they are.

pub(super) mod room;

use std::collections::BTreeMap;

use contracts::reservations::{Condition, HeadCount, ListHeadCounts, RoomStatus, SetCondition};
use contracts::scope;
use domain::{Date, RoomId};
use input::Input;
use poem::{Response, handler};
use protocol::Timestamp;
use serde::Serialize;

use super::frame::{Desk, Section};
use super::outcome;
use crate::kit::{Fields, Form, PageContext, PageError, template, text};

#[derive(Serialize)]
struct HousekeepingPage<'a> {
    date: Date,
    rooms: Vec<RoomToClean<'a>>,
}
template!(HousekeepingPage<'_>, "desk/housekeeping.html");

#[derive(Serialize)]
struct RoomToClean<'a> {
    id: String,
    number: &'a str,
    room_type: &'a str,
    condition: &'static str,
    /// The key of a message.
    task: &'static str,
    is_awaited: bool,
    has_minibar: bool,
    faults: Vec<&'a str>,
    since: Option<Timestamp>,
    tonight: Option<&'a HeadCount>,
}

#[derive(Clone, Input)]
struct NewCondition {
    room: RoomId,
    condition: Condition,
}

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::ROOMS_WRITE).await?;
    let request = ListHeadCounts { hotel: desk.hotel.id, night: desk.today };
    let (rooms, counts) = futures::join!(desk.rooms(&context), context.client().call(&desk.call, request));
    let mut rooms = rooms?;
    let counts: BTreeMap<_, _> = counts?.into_iter().filter_map(|count| Some((count.room?, count))).collect();
    // Rooms that guests wait for come first, and then those that are empty.
    rooms.sort_by_key(|status| (status.is_out_of_order, !status.has_arrival, status.is_occupied));
    let rooms = rooms.iter().map(|status| row(&desk, status, counts.get(&status.room.id))).collect();
    let page = HousekeepingPage { date: desk.today, rooms };
    let title = text!(context.locale, "desk-housekeeping");
    desk.show(&mut context, Section::Housekeeping, &title, &page)
}

fn row<'a>(desk: &'a Desk, status: &'a RoomStatus, tonight: Option<&'a HeadCount>) -> RoomToClean<'a> {
    let RoomStatus { room, has_arrival, is_occupied, .. } = status;
    let set = &room.condition_set;
    let is_of_today = set.date == desk.today && status.condition == room.condition;
    RoomToClean {
        id: room.id.to_string(),
        number: &room.number,
        room_type: desk.room_type_name(room.room_type),
        condition: status.condition.as_str(),
        task: match (status.has_departure, is_occupied) {
            _ if status.is_out_of_order => "desk-out-of-order-chart",
            _ if status.has_stayover => "desk-stayover",
            (true, true) => "desk-departure-still-occupied",
            (true, false) => "desk-departed",
            (false, true) => "desk-occupied",
            (false, false) => "desk-vacant",
        },
        is_awaited: *has_arrival && (!is_occupied || status.has_departure),
        has_minibar: (*is_occupied || status.has_departure) && desk.hotel.minibar_articles().next().is_some(),
        faults: room.faults.iter().map(|fault| fault.description.as_str()).collect(),
        since: is_of_today.then_some(set.at),
        tonight,
    }
}

#[handler]
pub(super) async fn set_condition(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let NewCondition { room, condition } = Form::of_button(&context, &fields)?;
    let desk = Desk::of(&mut context, scope::ROOMS_WRITE).await?;
    let command = SetCondition { hotel: desk.hotel.id, room, condition, expect: None };
    let set = context.client().call(&desk.call, command).await;
    let notice = match condition {
        Condition::Dirty => "housekeeping-now-dirty",
        Condition::Clean => "housekeeping-now-clean",
        Condition::Inspected => "housekeeping-now-inspected",
    };
    let done = set.map(|room| text!(context.locale, notice, number = &room.number));
    outcome::redirect(&mut context, done, &desk.href("/housekeeping"))
}
