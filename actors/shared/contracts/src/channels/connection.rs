//! A hotel's connection to a channel manager: connect, map rooms and rates, switch on.

use domain::{Currency, HotelId, RatePlanId, RoomTypeId};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use crate::reservations::{BookingPreview, Nights};

/// The nights that are sent, from the hotel's today.
pub const SENT_NIGHTS: i32 = 500;
/// The most rooms in a [`Mapping`].
pub const MAPPED_ROOMS_MAX: usize = 100;
/// The most differences that a connection keeps.
pub const DIFFERENCES_MAX: usize = 200;
/// The most pairs in [`Connection::preview`].
pub const PREVIEWED_PAIRS_MAX: usize = 200;

const MANAGERS: Access = crate::any_of!(CONNECTIONS_WRITE);

/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Provider {
    #[default]
    Beds24,
}

/// Has an invite code exchanged for tokens. An existing connection keeps its mapping, and its tokens until it has the new ones.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Box<Connection>, route = Route::SINGLE, access = MANAGERS)]
pub struct Connect {
    pub hotel: HotelId,
    pub provider: Provider,
    /// The text of the code, sealed without expiry.
    pub sealed_code: String,
}

/// Changes the mapping, switches the connection, or both. A room that leaves the mapping is closed at the channel manager.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Box<Connection>, route = Route::SINGLE, access = MANAGERS)]
pub struct UpdateConnection {
    pub hotel: HotelId,
    /// Room types and rate plans that the hotel lacks are sent as closed.
    pub mapping: Option<Mapping>,
    /// While it is off, nothing is sent and no booking is read. The channel manager keeps selling with its last values.
    pub is_on: Option<bool>,
    /// The version that it must have.
    pub expect: Option<u32>,
}

/// Closes all nights of the mapped rooms at the channel manager, and switches off once that was read back. Until then the connection is
/// on, so bookings still arrive. Switching it on or off ends this at once.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Box<Connection>, route = Route::SINGLE, access = MANAGERS)]
pub struct CloseConnection {
    pub hotel: HotelId,
    /// The version that it must have.
    pub expect: Option<u32>,
}

/// Gives the webhook a new address. The old one stops working.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Box<Connection>, route = Route::SINGLE, access = MANAGERS)]
pub struct ReplaceWebhookKey {
    pub hotel: HotelId,
    /// The version that it must have.
    pub expect: Option<u32>,
}

/// Reads [`Connection::webhook_serial`], to check a call of the webhook.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = u32, route = Route::SINGLE, access = Access::services(&["channels"]))]
pub struct GetWebhookSerial {
    pub hotel: HotelId,
}

/// Whether any hotel is connected to the channel manager.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = bool, route = Route::SINGLE, access = Access::services(&["cluster"]))]
pub struct HasConnections;

/// Deletes the connection, and revokes its tokens. The channel manager keeps its last values.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = MANAGERS)]
pub struct Disconnect {
    pub hotel: HotelId,
    /// The version that it must have.
    pub expect: Option<u32>,
}

/// Has the channel manager's rooms and prices read again. If the connection is on, all nights and bookings are compared too.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Box<Connection>, route = Route::SINGLE, access = MANAGERS)]
pub struct CompareConnection {
    pub hotel: HotelId,
}

/// A webhook was called: has bookings read sooner. Never refused. The edge has checked the secret in the address.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = Access::services(&["channels"]))]
pub struct PokeConnection {
    pub hotel: HotelId,
}

/// Reads a hotel's connection.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Box<Connection>, route = Route::SINGLE, access = MANAGERS)]
pub struct GetConnection {
    pub hotel: HotelId,
    /// A long poll, until the properties are read or an exchange has failed.
    pub waits: bool,
}

/// A connection and its status, without its secrets.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Connection {
    pub hotel: HotelId,
    pub provider: Provider,
    /// Counts the changes by staff.
    pub version: u32,
    pub state: ConnectionState,
    /// See [`CloseConnection`].
    pub is_closing: bool,
    /// The key of the webhook is derived from it.
    pub webhook_serial: u32,
    /// The properties of the account, as they were last read.
    pub properties: Vec<RemoteProperty>,
    pub mapping: Option<Mapping>,
    /// The last exchange without a failure.
    pub exchanged_at: Option<Timestamp>,
    /// The end of the last comparison of all nights and bookings.
    pub compared_at: Option<Timestamp>,
    /// Whether `properties` are being read again.
    pub is_reading: bool,
    pub is_comparing: bool,
    /// The nights, counted for each room, that may have changed and are not sent yet.
    pub backlog_nights: u32,
    pub credits: Option<Credits>,
    pub failure: Option<ConnectionFailure>,
    /// Open ones first, then the newest.
    pub differences: Vec<Difference>,
    /// Those beyond [`DIFFERENCES_MAX`] since the last comparison began. They are corrected like the others.
    pub differences_omitted: u32,
    /// Until it is first switched on. It is read with the properties, if there is a mapping.
    pub preview: Option<BookingPreview>,
}

/// The stage of a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, input::Input)]
#[input(name = "ChannelConnectionStatus")]
pub enum ConnectionState {
    /// The invite code is being exchanged, or the properties are being read for the first time.
    Connecting,
    /// It has no tokens: the invite code was refused.
    NeedsCode,
    Off,
    On,
}

/// A property at the channel manager.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoteProperty {
    pub id: String,
    pub name: String,
    /// Unless it is the hotel's, no price is sent.
    pub currency: Option<Currency>,
    pub rooms: Vec<RemoteRoom>,
}

impl RemoteProperty {
    pub fn room(&self, id: &str) -> Option<&RemoteRoom> {
        self.rooms.iter().find(|room| room.id == id)
    }
}

/// A room type at the channel manager.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemoteRoom {
    pub id: String,
    pub name: String,
    /// Its number of rooms.
    pub units: Option<u32>,
    pub sleeps: Option<u8>,
    /// Its calendar takes no lower minimum stay, and no higher maximum.
    pub min_stay: Option<u16>,
    pub max_stay: Option<u16>,
    /// Whether the minimum and maximum stay of each night apply, and not only those of the first.
    pub is_stay_through: bool,
    pub prices: Vec<RemotePrice>,
}

impl RemoteRoom {
    /// Whether it has this price, and the channel manager does not derive it.
    pub fn can_map(&self, price: &str) -> bool {
        self.prices.iter().any(|own| own.id == price && !own.is_linked)
    }
}

/// One of a room's prices for each night, with the rules that the hotel has given it at the channel manager.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RemotePrice {
    pub id: String,
    pub name: String,
    /// It is the price for up to so many guests. `None`: as many as the room sleeps.
    pub guests: Option<u8>,
    /// Whether each guest pays it.
    pub is_per_guest: bool,
    /// The price of each guest beyond `guests`, in minor units. 0: it is not sold to more.
    pub extra_guest_amount: i64,
    /// 0 and 1 are no restriction.
    pub min_stay: u16,
    pub max_stay: Option<u16>,
    /// Whether the channel manager derives it from another price. Then it cannot be mapped.
    pub is_linked: bool,
    /// The id by which bookings name its rate.
    pub offer: Option<String>,
}

/// The id of a listing, a room or a rate at a channel manager.
pub type RemoteId = input::Text<1, 64>;
/// The most prices of a room that are mapped.
pub const RATE_MAPPINGS_MAX: usize = 100;

/// The room types and rate plans that a listing at the channel manager sells.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, input::Input)]
#[input(name = "ChannelMapping")]
pub struct Mapping {
    /// One of the connection's `listings`.
    #[input(RemoteId, name = "external_id")]
    pub property: String,
    /// Each room at most once. Rooms with the same room type share its free rooms, and the first ones are offered first.
    #[input(input::List<RoomMapping, 0, 100>, name = "room_mappings")]
    pub rooms: Vec<RoomMapping>,
}

/// The room type of a room at the channel manager.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, input::Input)]
#[input(name = "ChannelRoomMapping")]
pub struct RoomMapping {
    /// The room at the channel manager.
    #[input(RemoteId, name = "external_id")]
    pub room: String,
    /// The room type.
    #[input(name = "room_type_id")]
    pub room_type: RoomTypeId,
    /// Each rate at most once. The room's other rates are closed.
    #[input(input::List<RateMapping, 0, RATE_MAPPINGS_MAX>)]
    pub rates: Vec<RateMapping>,
}

/// The rate plan of a rate at the channel manager. It is priced for that rate's number of guests, so a rate plan with prices by
/// occupancy is mapped to several.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, input::Input)]
#[input(name = "ChannelRateMapping")]
pub struct RateMapping {
    /// The rate at the channel manager.
    #[input(RemoteId, name = "external_id")]
    pub price: String,
    /// A rate plan of the room type.
    #[input(name = "rate_plan_id")]
    pub rate_plan: RatePlanId,
}

/// The channel manager's limit on requests.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Credits {
    pub remaining: u32,
    /// For each period.
    pub limit: u32,
    pub period_secs: u32,
    pub resets_at: Timestamp,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConnectionFailure {
    pub kind: FailureKind,
    /// The channel manager's or the network's words, or the missing scopes. It may be empty.
    pub detail: String,
    pub since: Timestamp,
}

/// The cause of a failure. `code_refused`, `unauthorized` and `missing_scopes` need a new invite code.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, input::Input)]
#[input(name = "ChannelFailureKind")]
pub enum FailureKind {
    /// The invite code is wrong, used or expired.
    CodeRefused,
    /// The tokens were revoked or have expired: a new invite code is needed.
    Unauthorized,
    /// A new invite code with more scopes is needed.
    MissingScopes,
    /// No response, a server error, or a response that cannot be read.
    Unreachable,
    OutOfCredits,
    /// A request or a part of it was refused.
    Rejected,
    /// A mapped property, room or price is gone, or the currency is not the hotel's.
    MappingOutdated,
    /// A service of this server did not answer.
    Internal,
}

/// A value at the channel manager that was not as expected.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Difference {
    /// When it was last found.
    pub at: Timestamp,
    /// [`RemoteRoom::id`].
    pub room: String,
    pub nights: Nights,
    pub kind: DifferenceKind,
    /// How often in a row it was found.
    pub times: u32,
    pub is_corrected: bool,
}

/// Stored: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum DifferenceKind {
    Availability {
        ours: i32,
        theirs: i32,
    },
    /// `price` is a [`RemotePrice::id`]. The amounts are in minor units; `None` is closed.
    Price {
        price: String,
        ours: Option<i64>,
        theirs: Option<i64>,
    },
    /// The length of stay, arrival or departure; or a blackout or a multiplier was set there.
    Restrictions,
    /// Polling had missed this booking or its change. It is in the inbox now.
    BookingMissed {
        channel: String,
        id: String,
    },
    /// The channel manager no longer lists this booking. Its reservation stays until staff cancels it.
    BookingGone {
        channel: String,
        id: String,
    },
    /// This booking lacks its dates, so staff has to enter it.
    BookingUnreadable {
        channel: String,
        id: String,
    },
    /// The channel manager keeps another value on some of these nights. It is written again after growing pauses.
    Refused(MissCause),
}

/// A value that the channel manager does not accept. It is written again after growing pauses, and in each comparison.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, input::Input)]
#[input(name = "ChannelRefusal")]
pub enum MissCause {
    FewerRooms,
    MoreRooms,
    Restrictions,
    OtherPrice,
    /// A closed rate still has its price.
    PriceKept,
}
