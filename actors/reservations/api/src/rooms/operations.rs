//! Operations on numbered rooms: the list, housekeeping, and periods out of order.

use api_types::{Body, Id, Schema, Scoped, Update, id, scope};
use contracts::reservations::{
    self, AddOutage, AddRooms, Condition, EndOutage, GetRooms, ListRooms, Nights, OutageInput, Refusal,
    RemoveRoom, RoomInput, RoomStatus, SetCondition, UpdateRoom,
};
use domain::{HotelId, RoomId, RoomTypeId};
use edge::{
    ApiError, Created, Expected, Json, NoContent, OptionalLimit, Page, Paging, SignedIn, Unchecked, WithETag,
};
use input::Input;
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::{Object, OpenApi};

use crate::{Shared, Tag, problem};

pub(crate) struct Api(pub Shared);

/// A room's new condition.
#[derive(Input)]
struct RoomConditionUpdate {
    /// The condition.
    condition: Condition,
}

/// A period in which a room is out of order.
#[derive(Debug, Object, edge::WriteJson)]
struct RoomOutage {
    /// The first night.
    from: edge::Date,
    /// The last night, included.
    to: edge::Date,
    /// Why, for colleagues.
    reason: String,
    /// The user or client that entered it.
    by: String,
}

/// A numbered room on the hotel's business date.
#[derive(Debug, Object, edge::WriteJson)]
pub(crate) struct Room {
    /// `rom_…`
    id: Id<RoomId>,
    /// As on the door.
    number: String,
    /// The room type.
    room_type_id: Id<RoomTypeId>,
    /// A check-out and each night in the room make it `dirty`.
    condition: Schema<Condition>,
    /// When the condition was last set.
    condition_set_at: edge::Instant,
    /// The user or client that last set it.
    condition_set_by: String,
    /// Whether guests are checked in to it.
    occupied: bool,
    /// Whether last night's guests leave it today, or have left it.
    departure: bool,
    /// Whether last night's guests stay tonight too.
    stayover: bool,
    /// Whether new guests have it tonight.
    arrival: bool,
    /// Its periods out of order, past ones included.
    outages: Vec<RoomOutage>,
    /// When it was last changed, or its condition set.
    updated_at: edge::Instant,
}

impl From<RoomStatus> for Room {
    fn from(status: RoomStatus) -> Self {
        let reservations::Room { id, number, room_type, condition_set, outages, updated_at, .. } =
            status.room;
        let outage = |outage: reservations::Outage| RoomOutage {
            from: api_types::date(outage.nights.from),
            to: api_types::date(outage.nights.to),
            reason: outage.reason,
            by: outage.signature.by,
        };
        Self {
            id: Id(id),
            number,
            room_type_id: Id(room_type),
            condition: status.condition.into(),
            condition_set_at: condition_set.at.into(),
            condition_set_by: condition_set.by,
            occupied: status.is_occupied,
            departure: status.has_departure,
            stayover: status.has_stayover,
            arrival: status.has_arrival,
            outages: outages.into_iter().map(outage).collect(),
            updated_at: updated_at.into(),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Rooms")]
impl Api {
    /// List the rooms
    ///
    /// By number, with their condition and today's arrivals and departures: the cleaning list. It has no data about guests, and all
    /// staff can read it.
    #[oai(path = "/hotels/:hotel_id/rooms", method = "get", operation_id = "listRooms")]
    async fn list(
        &self,
        #[oai(scope = "scope::ROOMS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// Only if changed at or after this instant, or dirty from a night since its condition was set. Arrivals and departures do not count
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<Room>>, ApiError> {
        let mut rooms = self.0.call(&caller.call(), ListRooms { hotel }).await?;
        rooms.retain(|status| updated_since.0.is_none_or(|since| status.has_changed_since(since.into())));
        Ok(Json(paging.page(&self.0.cursors, limit.0, rooms, |status| status.room.id)?.map(Room::from)))
    }

    /// Add a room
    ///
    /// Confirmed stays get rooms automatically. The inventory stays that of the room type, however many rooms have a number.
    #[oai(path = "/hotels/:hotel_id/rooms", method = "post", operation_id = "createRoom")]
    async fn create(
        &self,
        #[oai(scope = "AddRooms::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Body<RoomInput>,
    ) -> Result<Created<Room>, ApiError> {
        let RoomInput { number, room_type } = new.0;
        let request = AddRooms { hotel, rooms: vec![(number, room_type)] };
        let room = self.0.call(&caller.call(), request).await?.remove(0);
        let read = self.read(&caller, hotel, room.id).await?;
        Ok(Created::new(format!("/v1/hotels/{hotel}/rooms/{}", room.id), room.version.into(), read.value))
    }

    /// Get a room
    ///
    /// Returns a numbered room with its condition and its periods out of order.
    #[oai(path = "/hotels/:hotel_id/rooms/:room_id", method = "get", operation_id = "getRoom")]
    async fn get(
        &self,
        #[oai(scope = "scope::ROOMS_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
    ) -> Result<WithETag<Room>, ApiError> {
        self.read(&caller, hotel, room).await
    }

    /// Change a room
    ///
    /// Its type can change under the same conditions under which it can be removed.
    #[oai(path = "/hotels/:hotel_id/rooms/:room_id", method = "patch", operation_id = "updateRoom")]
    async fn update(
        &self,
        #[oai(scope = "UpdateRoom::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
        change: Unchecked<Update<RoomInput>, true>,
    ) -> Result<WithETag<Room>, ApiError> {
        let new = api_types::changes(&change)?;
        let number = change.sent("number", new.number);
        let room_type = change.sent("room_type_id", new.room_type);
        self.0.call(&caller.call(), UpdateRoom { hotel, room, expect, number, room_type }).await?;
        self.read(&caller, hotel, room).await
    }

    /// Remove a room
    ///
    /// Its stays get other rooms. 409 `room-taken` while guests are in it, or staff has chosen it for a stay.
    #[oai(path = "/hotels/:hotel_id/rooms/:room_id", method = "delete", operation_id = "deleteRoom")]
    async fn remove(
        &self,
        #[oai(scope = "RemoveRoom::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller.call(), RemoveRoom { hotel, room, expect }).await?;
        Ok(NoContent)
    }

    /// Set the condition of a room
    ///
    /// For housekeepers, receptionists and managers.
    #[oai(
        path = "/hotels/:hotel_id/rooms/:room_id/condition",
        method = "put",
        operation_id = "setRoomCondition"
    )]
    async fn set_condition(
        &self,
        #[oai(scope = "SetCondition::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
        change: Body<RoomConditionUpdate>,
    ) -> Result<WithETag<Room>, ApiError> {
        let condition = change.0.condition;
        self.0.call(&caller.call(), SetCondition { hotel, room, condition, expect }).await?;
        self.read(&caller, hotel, room).await
    }

    /// Take a room out of order
    ///
    /// Each night takes one room of the inventory, and the room's stays get other rooms. A sold-out night becomes overbooked,
    /// and its stay waits for a room. 409 `room-taken` if guests are in it or staff has chosen it for a stay,
    /// while its type has a free room: move them first. The response is the room, whose `outages` have the period; its first night identifies it.
    #[oai(
        path = "/hotels/:hotel_id/rooms/:room_id/outages",
        method = "post",
        operation_id = "createRoomOutage"
    )]
    async fn add_outage(
        &self,
        #[oai(scope = "AddOutage::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
        new: Body<OutageInput>,
    ) -> Result<Created<Room>, ApiError> {
        let OutageInput { from, to, reason } = new.0;
        let nights = Nights { from, to };
        self.0.call(&caller.call(), AddOutage { hotel, room, nights, reason, expect }).await?;
        let WithETag { etag, value } = self.read(&caller, hotel, room).await?;
        Ok(Created { location: format!("/v1/hotels/{hotel}/rooms/{room}"), etag, value })
    }

    /// Return a room to service
    ///
    /// Nights that are over stay out of order. Repeating it changes nothing.
    #[oai(
        path = "/hotels/:hotel_id/rooms/:room_id/outages/:first_night",
        method = "delete",
        operation_id = "endRoomOutage"
    )]
    async fn end_outage(
        &self,
        #[oai(scope = "EndOutage::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_id")] id::Path(room): id::Path<RoomId>,
        /// The first night of the period
        first_night: Path<edge::Date>,
    ) -> Result<WithETag<Room>, ApiError> {
        let from = api_types::contract_date(first_night.0);
        self.0.call(&caller.call(), EndOutage { hotel, room, from, expect }).await?;
        self.read(&caller, hotel, room).await
    }
}

impl Api {
    async fn read(
        &self,
        caller: &SignedIn,
        hotel: HotelId,
        room: RoomId,
    ) -> Result<WithETag<Room>, ApiError> {
        let mut selection = self.0.call(&caller.call(), GetRooms::new(hotel, [room])).await?;
        let status = selection.rooms.pop().ok_or_else(|| problem(Refusal::NoSuchRoom))?;
        Ok(WithETag::new(status.room.version.into(), status.into()))
    }
}
