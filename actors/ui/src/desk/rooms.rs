//! The numbered rooms of the hotel, and their periods out of order.

use contracts::HotelTask;
use contracts::reservations::{
    AddOutage, AddRooms, EndOutage, NUMBERED_ROOMS_MAX, Nights, Outage, Refusal, RemoveRoom, Room,
    RoomStatus, UpdateRoom,
};
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::json;

use super::frame::{Desk, Section};
use super::words;
use crate::kit::{Fields, PageContext, PageError, format, text};

#[handler]
pub(super) async fn list(mut context: PageContext, Path(hotel): Path<String>) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Bookings).await?;
    let rooms = desk.rooms(&context).await?;
    let door = |RoomStatus { room, .. }: &RoomStatus| {
        let next = room.outages.iter().find(|outage| outage.nights.to >= desk.today);
        json!({ "id": room.id.to_string(), "number": room.number, "outage": next.map(|outage| words::nights(&context, outage.nights)) })
    };
    let groups = desk.hotel.room_types.iter().filter_map(|room_type| {
        let doors: Vec<_> = rooms.iter().filter(|status| status.room.room_type == room_type.id).map(door).collect();
        (room_type.active || !doors.is_empty()).then(|| json!({ "id": room_type.id.to_string(), "name": room_type.name, "inventory": room_type.rooms, "rooms": doors }))
    });
    let view = json!({ "groups": groups.collect::<Vec<_>>() });
    desk.page(&mut context, "desk/rooms.html", Section::Chart, "desk-rooms", view)
}

#[handler]
pub(super) async fn add(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let room_type = fields.get("room_type").parse().map_err(|_| PageError::BadRequest)?;
    let rooms: Vec<_> =
        numbers(fields.get("numbers")).into_iter().map(|number| (number, room_type)).collect();
    let added = context.client().call(&desk.call, AddRooms { hotel: desk.hotel.id, rooms }).await;
    let result = added.map(|added| {
        text!(
            context.locale,
            "desk-count-added",
            count = text!(context.locale, "rooms", rooms = added.len() as i64)
        )
    });
    show_result(context, result, &desk.href("/rooms"))
}

/// Reads `1-3, 12a, Garden`.
pub(crate) fn numbers(typed: &str) -> Vec<String> {
    let range = |part: &str| {
        let (first, last) = part.split_once(['-', '–']).map(|(first, last)| (first.trim(), last.trim()))?;
        let (numbers, width) = (first.parse::<u32>().ok()?..=last.parse().ok()?, first.len());
        (!numbers.is_empty())
            .then(|| numbers.take(NUMBERED_ROOMS_MAX + 1).map(|number| format!("{number:0width$}")).collect())
    };
    let parts = typed
        .split([',', ';', '\n'])
        .map(str::trim)
        .filter(|part| !part.is_empty())
        .take(NUMBERED_ROOMS_MAX + 1);
    parts
        .flat_map(|part| range(part).unwrap_or_else(|| vec![part.replace(char::is_control, " ")]))
        .take(NUMBERED_ROOMS_MAX + 1)
        .collect()
}

async fn open(
    context: &mut PageContext,
    Path((hotel, room)): Path<(String, String)>,
) -> Result<(Desk, Room), PageError> {
    let desk = Desk::open(context, &hotel, HotelTask::Bookings).await?;
    let found = desk.rooms(context).await?.into_iter().find(|status| room.parse() == Ok(status.room.id));
    Ok((desk, found.ok_or(PageError::NotFound)?.room))
}

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    path: Path<(String, String)>,
) -> Result<Response, PageError> {
    let (desk, room) = open(&mut context, path).await?;
    let outage = |outage: &Outage| {
        json!({
            "nights": words::nights(&context, outage.nights), "reason": outage.reason, "from": outage.nights.from.to_string(),
            "is_open": outage.nights.to >= desk.today, "entered": format::day(context.locale, outage.signature.date),
        })
    };
    let types =
        desk.hotel.room_types.iter().map(|one| (one.id.to_string(), &one.name, one.id == room.room_type));
    let view = json!({
        "href": desk.href(&format!("/rooms/{}", room.id)), "number": room.number, "version": room.version, "today": desk.today.to_string(),
        "room_type": desk.room_type_name(room.room_type), "types": types.collect::<Vec<_>>(),
        "feeds": super::feeds::view(&context, &desk, &room).await?,
        "outages": room.outages.iter().rev().map(outage).collect::<Vec<_>>(),
    });
    let title = text!(context.locale, "desk-room-number", number = &room.number);
    desk.titled_page(&mut context, "desk/room.html", Section::Chart, &title, view)
}

#[handler]
pub(super) async fn change(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let (desk, stored) = open(&mut context, path).await?;
    let (hotel, room, client) = (desk.hotel.id, stored.id, context.client().clone());
    let date = |name| fields.get(name).parse().map_err(|_| PageError::BadRequest);
    let mut back = desk.href(&format!("/rooms/{room}"));
    let result = match fields.get("action") {
        "close" => {
            let request = AddOutage {
                hotel,
                room,
                nights: Nights { from: date("from")?, to: date("to")? },
                reason: fields.get("reason").to_owned(),
            };
            client.call(&desk.call, request).await.map(|_| "desk-room-out-of-order")
        }
        "open" => client
            .call(&desk.call, EndOutage { hotel, room, from: date("from")? })
            .await
            .map(|_| "desk-room-back-in-service"),
        "remove" => client.call(&desk.call, RemoveRoom { hotel, room }).await.map(|()| {
            back = desk.href("/rooms");
            "desk-room-removed"
        }),
        _ => {
            let (number, room_type) =
                (fields.get("number"), fields.get("room_type").parse().map_err(|_| PageError::BadRequest)?);
            let request = UpdateRoom {
                hotel,
                room,
                expect: fields.get("version").parse().ok(),
                number: Some(number.to_owned()),
                room_type: Some(room_type),
            };
            let updated = client.call(&desk.call, request).await;
            if let Err(Failure::Refused(Refusal::Changed)) = updated {
                let [theirs, yours] = [stored.room_type, room_type].map(|id| desk.room_type_name(id));
                context.flash(
                    "failed",
                    text!(
                        context.locale,
                        "desk-someone-else-changed-room",
                        number = &stored.number,
                        theirs = theirs,
                        other_number = number,
                        yours = yours
                    ),
                );
                return Ok(context.redirect(&back));
            }
            updated.map(|_| "desk-saved")
        }
    };
    let result = result.map(|done| text!(context.locale, done));
    show_result(context, result, &back)
}

fn show_result(
    mut context: PageContext,
    result: Result<String, Failure<Refusal>>,
    back: &str,
) -> Result<Response, PageError> {
    let day = |night| format::day(context.locale, night);
    let (tone, text) = match result {
        Ok(done) => ("", done),
        Err(Failure::Refused(Refusal::SoldOut { night })) => {
            ("failed", text!(context.locale, "desk-all-rooms-of-type-needed", date = day(night)))
        }
        Err(Failure::Refused(Refusal::RoomTaken { night })) => {
            ("failed", text!(context.locale, "desk-on-night-of-date", date = day(night)))
        }
        Err(Failure::Refused(refusal)) => (
            "failed",
            text!(context.locale, "desk-nothing-saved-why", why = words::refusal(&context, &refusal)),
        ),
        Err(failure) => return Err(failure.into()),
    };
    context.flash(tone, text);
    Ok(context.redirect(back))
}

#[cfg(test)]
mod tests {
    #[test]
    fn ranges_of_numbers_are_expanded() {
        assert_eq!(
            super::numbers("08 - 10, 12a;Garden-view, 3-1,"),
            ["08", "09", "10", "12a", "Garden-view", "3-1"]
        );
    }
}
