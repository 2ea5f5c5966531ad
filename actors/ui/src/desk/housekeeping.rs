//! Today's cleaning list. It shows no data about guests.

use contracts::HotelTask;
use contracts::reservations::{Condition, RoomStatus, SetCondition};
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::frame::{Desk, Section};
use super::words;
use crate::kit::{Fields, PageContext, PageError, format, text};

#[handler]
pub(super) async fn show(mut context: PageContext, Path(hotel): Path<String>) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Housekeeping).await?;
    let mut rooms = desk.rooms(&context).await?;
    // Rooms that guests wait for come first, and then those that are empty.
    rooms.sort_by_key(|status| (status.is_out_of_order, !status.has_arrival, status.is_occupied));
    let list = |(condition, title): (Condition, &str)| {
        let rows: Vec<_> = rooms
            .iter()
            .filter(|status| status.condition == condition)
            .map(|status| row(&context, &desk, status))
            .collect();
        json!({ "id": condition.as_str(), "title": text!(context.locale, title), "rooms": rows })
    };
    let lists = [
        (Condition::Dirty, "desk-to-clean"),
        (Condition::Clean, "desk-clean"),
        (Condition::Inspected, "desk-inspected"),
    ]
    .map(list);
    let view = json!({ "date": format::day(context.locale, desk.today), "lists": lists, "has_rooms": !rooms.is_empty() });
    desk.page(&mut context, "desk/housekeeping.html", Section::Housekeeping, "desk-housekeeping", view)
}

fn row(context: &PageContext, desk: &Desk, status: &RoomStatus) -> Value {
    let RoomStatus { room, has_arrival, is_occupied, .. } = status;
    let task = match (status.has_departure, is_occupied) {
        _ if status.is_out_of_order => "desk-out-of-order-chart",
        _ if status.has_stayover => "desk-stayover",
        (true, true) => "desk-departure-still-occupied",
        (true, false) => "desk-departed",
        (false, true) => "desk-occupied",
        (false, false) => "desk-vacant",
    };
    let next = match status.condition {
        Condition::Dirty => [Some(Condition::Clean), None],
        Condition::Clean => [Some(Condition::Inspected), Some(Condition::Dirty)],
        Condition::Inspected => [None, Some(Condition::Dirty)],
    };
    let set = &room.condition_set;
    let is_of_today = set.date == desk.today && status.condition == room.condition;
    json!({
        "id": room.id.to_string(), "number": room.number, "room_type": desk.room_type_name(room.room_type), "task": text!(context.locale, task),
        "is_awaited": *has_arrival && (!is_occupied || status.has_departure),
        "since": is_of_today.then(|| format::deadline(context.locale, set.at, &desk.hotel.time_zone, context.hotel_now)),
        "next": next.into_iter().flatten().map(Condition::as_str).collect::<Vec<_>>(),
    })
}

#[handler]
pub(super) async fn set_condition(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Housekeeping).await?;
    let condition = Condition::ALL
        .into_iter()
        .find(|known| known.as_str() == fields.get("condition"))
        .ok_or(PageError::BadRequest)?;
    let request = SetCondition {
        hotel: desk.hotel.id,
        room: fields.get("room").parse().map_err(|_| PageError::BadRequest)?,
        condition,
    };
    let (tone, text) = match context.client().call(&desk.call, request).await {
        Ok(room) => (
            "",
            text!(
                context.locale,
                "desk-room-number-text",
                number = &room.number,
                text = text!(context.locale, &format!("desk-condition-{}", condition.as_str()))
            ),
        ),
        Err(Failure::Refused(refusal)) => ("failed", words::refusal(&context, &refusal)),
        Err(failure) => return Err(failure.into()),
    };
    context.flash(tone, text);
    Ok(context.redirect(&desk.href("/housekeeping")))
}
