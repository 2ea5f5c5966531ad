//! Hotels as managed by their staff.

use domain::{Hotel, HotelId, RoomType};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

/// The most hotels in one [`ImportHotels`].
pub const IMPORT_MAX: usize = 200;

/// Creates or updates hotels, matched by reference. All hotels in one command must belong to one shard.
///
/// Room types and rate plans are matched by reference, or else by name, and keep their stored ids. Any that
/// are missing from the new description go off sale.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = Imported,
    route = self.hotels.first().map_or(Route::SINGLE, |hotel| Route::Slot(hotel.id.slot())),
    access = crate::any_of!(HOTEL_WRITE),
)]
pub struct ImportHotels {
    /// At most [`IMPORT_MAX`].
    pub hotels: Vec<Hotel>,
}

/// How many hotels an import created, updated and left as they were.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Imported {
    pub created: u32,
    pub updated: u32,
    pub unchanged: u32,
}

/// Creates a hotel, or replaces its description.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = ManagedHotel,
    route = Route::Slot(self.hotel.id.slot()),
    access = crate::any_of!(HOTEL_WRITE),
)]
pub struct PutHotel {
    pub hotel: Hotel,
    pub expect: Precondition,
    /// Numbered rooms to add with it.
    pub rooms: Vec<(String, domain::RoomTypeId)>,
    /// Numbered rooms to remove before these are added. They do not lower the counts in `hotel`.
    pub removed_rooms: Vec<domain::RoomId>,
}

impl PutHotel {
    pub const fn new(hotel: Hotel, expect: Precondition) -> Self {
        Self { hotel, expect, rooms: Vec::new(), removed_rooms: Vec::new() }
    }
}

/// Adds a room type to a hotel.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(reply = ManagedHotel, at = self.hotel, access = crate::any_of!(HOTEL_WRITE))]
pub struct AddRoomType {
    pub hotel: HotelId,
    /// Its ids are replaced if they are in use under earlier names or references.
    pub room_type: RoomType,
    /// The version that the hotel must have.
    pub expect: Option<u32>,
}

/// The state that a hotel must be in before it is written.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Precondition {
    /// No hotel has this id.
    Absent,
    /// No precondition.
    None,
    /// The hotel exists with this version.
    Version(u32),
}

/// Reads a hotel's public details, which omit its email address and promotion codes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Hotel, route = Route::Slot(self.hotel.slot()), access = Access::ANYONE)]
pub struct GetHotel {
    pub hotel: HotelId,
}

/// Reads a hotel for its staff. Promotion codes are included only for staff who set prices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = ManagedHotel,
    route = Route::Slot(self.hotel.slot()),
    access = crate::scope::ANY_OF_HOTEL.or_services(&["reservations", "channels"]),
)]
pub struct GetManagedHotel {
    pub hotel: HotelId,
}

/// [`GetManagedHotel`] for the pages of the desk, whose menus show only the features in use.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = DeskHotel, route = Route::Slot(self.hotel.slot()), access = crate::scope::ANY_OF_HOTEL)]
pub struct GetDeskHotel {
    pub hotel: HotelId,
}

/// The reply to [`GetDeskHotel`].
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct DeskHotel {
    pub managed: ManagedHotel,
    pub uses: FeaturesInUse,
}

/// Whether a hotel has at least one of each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FeaturesInUse {
    pub blocks: bool,
    pub companies: bool,
    /// Calendar feeds or a channel manager.
    pub channels: bool,
    pub enquiries: bool,
    pub open_options: bool,
    pub unpaid_deposits: bool,
}

/// Reads the hotels that the caller manages, in the order of their ids. Each shard returns its part.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<ManagedHotel>, route = Route::AllShards, access = crate::any_of!(HOTEL_READ))]
pub struct ListManagedHotels {
    /// Only hotels with an id after this one.
    pub after: Option<HotelId>,
    /// The most hotels that each shard returns.
    pub limit: u32,
}

/// As [`ListManagedHotels`] without the hotels' settings, and so for callers with any scope of a hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<HotelSummary>,
    route = Route::AllShards,
    access = crate::any_of!(
        HOTEL_READ, RATES_READ, PROMOTIONS_READ, ROOMS_READ, RESERVATIONS_READ, PAYMENTS_READ, FOLIO_WRITE, INVOICES_READ,
        STAYS_READ, REPORTS_READ, FEEDS_READ, IMPORTS_WRITE, PRIVACY_WRITE, STAFF_READ, BANK_DETAILS_WRITE,
    ),
)]
pub struct ListHotelSummaries {
    /// Only hotels with an id after this one.
    pub after: Option<HotelId>,
    pub updated_since: Option<protocol::Timestamp>,
    /// The most hotels that each shard returns: 1 to 101.
    pub limit: u32,
}

/// The name of a hotel, and the facts that are needed to read its dates and amounts.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HotelSummary {
    pub id: HotelId,
    pub reference: String,
    pub name: String,
    pub city: String,
    pub country: String,
    pub time_zone: String,
    pub currency: domain::Currency,
    pub active: bool,
    pub updated_at: protocol::Timestamp,
}

/// A hotel and its version, for its staff.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ManagedHotel {
    pub hotel: Hotel,
    /// Grows with each change: the entity tag.
    pub version: u32,
    pub updated_at: Timestamp,
}
