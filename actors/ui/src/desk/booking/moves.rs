//! The numbered rooms of a booking, and the page that moves a stay to another.

use contracts::reservations::{
    AssignRoom, GetTapeChart, Nights, Refusal, Reservation, RoomStatus, Status, Stay,
};
use domain::{Date, RoomId};
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::Opened;
use crate::desk::frame::{Desk, Section};
use crate::desk::words;
use crate::kit::{Fields, PageContext, PageError, format, text};

/// One line for each stay; empty if the hotel has no numbered rooms.
pub(super) fn view(desk: &Desk, reservation: &Reservation, rooms: &[RoomStatus]) -> Vec<Value> {
    let is_open = matches!(reservation.status(), Status::Confirmed | Status::CheckedIn);
    let is_shown = !rooms.is_empty() && (is_open || reservation.status() == Status::CheckedOut);
    let line = |stay: &Stay| {
        json!({
            "stay": stay.number, "numbers": words::room_numbers([stay], rooms), "name": stay.room_name, "is_locked": stay.is_room_locked,
            "upgrade": stay.nights.iter().find_map(|night| night.upgrade).map(|room_type| desk.room_type_name(room_type)),
            "is_partial": stay.nights.iter().any(|night| night.room.is_none()), "can_move": is_open && stay.check_out() > desk.today,
        })
    };
    reservation.stays.iter().filter(|_| is_shown).map(line).collect()
}

#[handler]
pub(in crate::desk) async fn show(
    mut context: PageContext,
    Path((hotel, id)): Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::read(&mut context, &hotel, &id).await?;
    page(&mut context, &opened, &fields, None).await
}

async fn page(
    context: &mut PageContext,
    opened: &Opened,
    fields: &Fields,
    failure: Option<String>,
) -> Result<Response, PageError> {
    let Opened { desk, reservation } = opened;
    let stay = reservation
        .stays
        .iter()
        .find(|stay| fields.get("stay").parse() == Ok(stay.number))
        .ok_or(PageError::NotFound)?;
    let (last, booked_type) = (stay.last_night().date, stay.last_night().room_type);
    let first = stay.check_in().max(desk.today).min(last);
    let from = fields.get("from").parse().map_or(first, |from: Date| from.clamp(first, last));
    let nights = Nights { from, to: last };
    let chart = context.client().call(&desk.call, GetTapeChart { hotel: desk.hotel.id, nights }).await?;
    let chosen = fields.get("room").parse().ok().or(stay.night(from).and_then(|night| night.room));
    let option = |RoomStatus { room, condition, .. }: &RoomStatus| {
        let others = chart.bars.iter().filter(|bar| {
            bar.room == Some(room.id) && (bar.reservation, bar.stay) != (reservation.id, stay.number)
        });
        let closed = nights.each().find(|night| room.outage_on(*night).is_some());
        let state = match others.map(|bar| bar.nights.from.max(from)).chain(closed).min() {
            Some(night) => {
                text!(context.locale, "desk-taken-on-date", date = format::day_month(context.locale, night))
            }
            None if from == desk.today => {
                let condition = text!(context.locale, &format!("desk-condition-{}", condition.as_str()));
                format!("{}, {condition}", text!(context.locale, "desk-room-free"))
            }
            None => text!(context.locale, "desk-room-free"),
        };
        json!({ "id": room.id.to_string(), "text": format!("{}: {state}", room.number), "is_chosen": chosen == Some(room.id) })
    };
    let groups = desk.hotel.room_types.iter().map(|room_type| {
        let rooms: Vec<_> =
            chart.rooms.iter().filter(|status| status.room.room_type == room_type.id).map(option).collect();
        json!({ "name": room_type.name, "is_upgrade": room_type.id != booked_type, "rooms": rooms })
    });
    let view = json!({
        "failure": failure, "href": opened.href(), "way_back": opened.way_back(fields), "back": fields.get("back"), "version": reservation.version,
        "stay": stay.number, "booked": stay.room_name, "numbers": words::room_numbers([stay], &chart.rooms),
        "dates": text!(context.locale, "desk-date-range", from = format::day(context.locale, stay.check_in()), to = format::day(context.locale, stay.check_out())),
        "groups": groups.collect::<Vec<_>>(), "from": from.to_string(), "first": first.to_string(), "last": last.to_string(),
        "can_unlock": stay.is_room_locked && reservation.status() == Status::Confirmed,
    });
    desk.titled_page(
        context,
        "desk/move.html",
        Section::Other,
        &text!(context.locale, "desk-move-name", name = &reservation.guest.name),
        view,
    )
}

#[handler]
pub(in crate::desk) async fn assign(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let room: Option<RoomId> = fields.get("room").parse().ok().filter(|_| fields.get("action") != "unlock");
    let request = AssignRoom {
        reservation: opened.reservation.id,
        expect: fields.get("version").parse().ok(),
        stay: fields.get("stay").parse().map_err(|_| PageError::BadRequest)?,
        room,
        from: fields.get("from").parse().ok().filter(|_| room.is_some()),
    };
    let (number, rooms) = (request.stay, opened.desk.rooms(&context).await?);
    let numbers =
        |of: &Reservation| words::room_numbers(of.stays.iter().filter(|stay| stay.number == number), &rooms);
    let failure = match context.client().call(&opened.desk.call, request).await {
        Ok(moved) => {
            let text = match numbers(&moved) {
                numbers if numbers.is_empty() => text!(context.locale, "desk-stay-awaits-room"),
                numbers => {
                    text!(context.locale, "desk-room-assigned", name = &moved.guest.name, numbers = &numbers)
                }
            };
            context.flash("", text);
            return Ok(context.redirect(&opened.way_back(&fields)));
        }
        Err(Failure::Refused(Refusal::Changed)) => {
            let chosen = rooms
                .iter()
                .find(|status| Some(status.room.id) == room)
                .map_or("automatic", |status| &status.room.number);
            text!(
                context.locale,
                "desk-assignment-conflict",
                numbers = numbers(&opened.reservation),
                chosen = chosen
            )
        }
        Err(Failure::Refused(Refusal::SoldOut { night })) => {
            text!(context.locale, "desk-room-type-full", date = format::day(context.locale, night))
        }
        Err(Failure::Refused(refusal)) => words::refusal(&context, &refusal),
        Err(failure) => return Err(failure.into()),
    };
    page(&mut context, &opened, &fields, Some(failure)).await
}
