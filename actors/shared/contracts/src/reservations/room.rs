//! Numbered rooms: their condition, and the periods in which they are out of order.

use std::collections::BTreeSet;

use domain::{Date, FeedId, HotelId, RoomId, RoomTypeId};
use input::{Input, Text};
use protocol::{Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{NightSet, Nights, REASON_CHARS_MAX, RoomFault, Stay};

/// The longest room number, in characters.
pub const ROOM_NUMBER_CHARS_MAX: usize = 20;
/// The most numbered rooms of a hotel.
pub const NUMBERED_ROOMS_MAX: usize = 2_000;

/// A numbered room. Inventory is set on the room type, regardless of how many rooms are numbered.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Room {
    /// Contains the hotel's slot.
    pub id: RoomId,
    pub hotel: HotelId,
    /// Grows when its number or its type changes.
    pub version: u32,
    /// As on the door: `12`, `Garden`. Unique in the hotel.
    pub number: String,
    pub room_type: RoomTypeId,
    /// The condition as last set. An overnight stay also makes the room dirty: see [`RoomStatus::condition`].
    pub condition: Condition,
    pub condition_set: Signature,
    /// In the order of time, without overlap.
    pub outages: Vec<Outage>,
    /// How often the secret address of its calendar feed was replaced.
    pub feed_keys_replaced: u32,
    /// When it was last written, by the hotel's clock.
    pub updated_at: Timestamp,
    /// The portals' feeds that close it.
    pub feeds: Vec<FeedId>,
    /// The nights that those feeds close and that have no stay or outage. Each takes one room out of
    /// inventory.
    pub closed: NightSet,
    /// The open ones, the oldest first.
    pub faults: Vec<RoomFault>,
}

/// A room to add.
#[derive(Debug, Clone, Input)]
#[input(name = "RoomCreate")]
pub struct RoomInput {
    /// As on the door. Unique in the hotel.
    #[input(Text<1, ROOM_NUMBER_CHARS_MAX>)]
    pub number: String,
    /// The room type. When it changes, the room's stays get other rooms, and its periods out of order end.
    #[input(name = "room_type_id")]
    pub room_type: RoomTypeId,
}

/// A period in which a room is out of order.
#[derive(Debug, Clone, Input)]
#[input(name = "RoomOutageCreate", check = Self::check_period)]
pub struct OutageInput {
    /// The first night.
    pub from: Date,
    /// The last night, included.
    pub to: Date,
    /// Why, for colleagues.
    #[input(Text<1, REASON_CHARS_MAX>)]
    pub reason: String,
}

impl OutageInput {
    fn check_period(&self, faults: &mut input::Faults) {
        faults.require("to", self.from <= self.to, input::Code::new("ends-before-start"));
    }
}

/// The housekeeping state of a room.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(name = "RoomCondition")]
pub enum Condition {
    Dirty,
    Clean,
    Inspected,
}

/// Who made a change, and when.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Signature {
    /// A user or a client.
    pub by: String,
    /// By the hotel's clock.
    pub at: Timestamp,
    /// The business date.
    pub date: Date,
}

/// A period in which a room is out of order. Each of its nights takes one room of the inventory.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outage {
    pub nights: Nights,
    pub reason: String,
    pub signature: Signature,
}

impl Room {
    /// The period out of order that includes a night.
    pub fn outage_on(&self, night: Date) -> Option<&Outage> {
        self.outages.iter().find(|outage| outage.nights.contains(night))
    }

    /// Sorts `9` before `10`, and `A2` before `A10`.
    pub fn sort_key(&self) -> (String, u64, String) {
        let digits = self.number.trim_start_matches(|letter: char| !letter.is_ascii_digit());
        let suffix = digits.trim_start_matches(|letter: char| letter.is_ascii_digit());
        let prefix = &self.number[..self.number.len() - digits.len()];
        (prefix.to_owned(), digits[..digits.len() - suffix.len()].parse().unwrap_or(0), self.number.clone())
    }
}

/// A room on the hotel's business date. It has no data about guests.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomStatus {
    pub room: Room,
    /// Dirty if somebody has slept there since it was last set.
    pub condition: Condition,
    /// Whether guests are checked in to it.
    pub is_occupied: bool,
    /// Whether last night's guests leave the room today, or have left it.
    pub has_departure: bool,
    /// Whether tonight is the first night of its guests in the room.
    pub has_arrival: bool,
    /// Whether last night's guests stay tonight too.
    pub has_stayover: bool,
    pub is_out_of_order: bool,
}

impl RoomStatus {
    /// Whether the room has changed since `since`. An overnight stay makes a room dirty without a write or a
    /// timestamp, so such a room always counts as changed.
    pub fn has_changed_since(&self, since: Timestamp) -> bool {
        self.room.updated_at >= since || self.condition != self.room.condition
    }
}

/// Reads the numbered rooms of a hotel, by number.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<RoomStatus>, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(ROOMS_READ, FEEDS_READ, IMPORTS_WRITE), heavy)]
pub struct ListRooms {
    pub hotel: HotelId,
}

/// Reads some numbered rooms of a hotel. Those that do not exist are left out.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = RoomSelection, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(ROOMS_READ, FEEDS_READ, IMPORTS_WRITE))]
pub struct GetRooms {
    pub hotel: HotelId,
    pub rooms: BTreeSet<RoomId>,
    /// Also the room that this feed closes.
    pub of_feed: Option<FeedId>,
    /// Also the rooms that have faults.
    pub with_faulty: bool,
}

impl GetRooms {
    pub fn new(hotel: HotelId, rooms: impl IntoIterator<Item = RoomId>) -> Self {
        Self { hotel, rooms: rooms.into_iter().collect(), of_feed: None, with_faulty: false }
    }

    /// The rooms of all nights of these stays.
    pub fn of_stays<'a>(hotel: HotelId, stays: impl IntoIterator<Item = &'a Stay>) -> Self {
        Self::new(hotel, stays.into_iter().flat_map(|stay| &stay.nights).filter_map(|night| night.room))
    }
}

/// The reply to [`GetRooms`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomSelection {
    pub rooms: Vec<RoomStatus>,
    /// All room types of the hotel that have numbered rooms.
    pub numbered_types: BTreeSet<RoomTypeId>,
}

impl RoomSelection {
    /// From the reply to [`ListRooms`].
    pub fn of_all(rooms: Vec<RoomStatus>) -> Self {
        Self { numbered_types: rooms.iter().map(|status| status.room.room_type).collect(), rooms }
    }
}

/// Adds rooms, all or none, and assigns them to stays that have no room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Room>, at = self.hotel, access = crate::any_of!(HOTEL_WRITE))]
pub struct AddRooms {
    pub hotel: HotelId,
    /// The number and the type of each.
    pub rooms: Vec<(String, RoomTypeId)>,
}

/// Renames a room or corrects its type. Changing the type is like [removing](RemoveRoom) the room and adding
/// it again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Room, at = self.hotel, access = crate::any_of!(HOTEL_WRITE))]
pub struct UpdateRoom {
    pub hotel: HotelId,
    pub room: RoomId,
    /// The version that the room must have.
    pub expect: Option<u32>,
    pub number: Option<String>,
    pub room_type: Option<RoomTypeId>,
}

/// Removes a room, and reassigns its stays. Refused if it is occupied, or if staff have assigned it to a
/// current or future stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), at = self.hotel, access = crate::any_of!(HOTEL_WRITE))]
pub struct RemoveRoom {
    pub hotel: HotelId,
    pub room: RoomId,
    /// Refused if the room has another version.
    pub expect: Option<u32>,
}

/// Housekeeping: marks a room as dirty, clean or inspected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Room, at = self.hotel, access = crate::any_of!(ROOMS_WRITE))]
pub struct SetCondition {
    pub hotel: HotelId,
    pub room: RoomId,
    pub condition: Condition,
    /// Refused if the room has another version.
    pub expect: Option<u32>,
}

/// Puts a room out of order, and reassigns its stays. A sold-out night becomes overbooked. Refused if guests are in
/// the room or were promised it, unless its type is full on one of those nights.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Room, at = self.hotel, access = crate::any_of!(DESK_WRITE))]
pub struct AddOutage {
    pub hotel: HotelId,
    pub room: RoomId,
    pub nights: Nights,
    pub reason: String,
    /// Refused if the room has another version.
    pub expect: Option<u32>,
}

/// Returns a room to service. Past nights remain out of order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Room, at = self.hotel, access = crate::any_of!(DESK_WRITE))]
pub struct EndOutage {
    pub hotel: HotelId,
    pub room: RoomId,
    /// The first night of the period.
    pub from: Date,
    /// Refused if the room has another version.
    pub expect: Option<u32>,
}
