//! The trees of the store: key, value and meaning.

use std::collections::BTreeMap;

use contracts::channels::{Difference, FailureKind, RemoteProperty, SeenBooking, SentNight};
use domain::HotelId;
use group::Tree;

/// The calendar feeds that a hotel reads from portals.
pub(crate) const FEEDS: Tree<(HotelId, domain::FeedId), contracts::channels::Feed> = Tree::new(32, "feeds");

/// A hotel's connection to a channel manager.
pub(crate) const LINKS: Tree<HotelId, crate::link::Link> = Tree::new(50, "connections");
/// The properties of its account there, as they were last read.
pub(crate) const PROPERTIES: Tree<HotelId, Vec<RemoteProperty>> = Tree::new(51, "remote properties");
/// The hotel that is mapped to a property of a provider.
pub(crate) const PROPERTY_HOTELS: Tree<(u8, String), HotelId> = Tree::new(52, "hotels of remote properties");
/// The known values of a room at the channel manager, by its id there.
pub(crate) const SENT: Tree<(HotelId, String), BTreeMap<domain::Date, SentNight>> =
    Tree::new(53, "sent nights");
/// The last version read of each of its bookings, by `booking_key`, until a week after the departure.
pub(crate) const SEEN: Tree<(HotelId, u128), SeenBooking> = Tree::new(54, "seen bookings");
/// The key in [`SEEN`] of each part of those bookings, by the part's id.
pub(crate) const SEEN_PARTS: Tree<(HotelId, String), u128> = Tree::new(59, "seen parts of bookings");
/// The latest differences of a connection.
pub(crate) const DIFFERENCES: Tree<HotelId, Vec<Difference>> = Tree::new(55, "differences");
/// The connections that are on and fail. `None`: a difference keeps returning.
pub(crate) const FAILING: Tree<HotelId, Option<FailureKind>> = Tree::new(56, "failing connections");

/// The latest message about each booking, by its [key](contracts::channels::booking_key).
pub(crate) const MESSAGES: Tree<(HotelId, u128), StoredMessage> = Tree::new(40, "messages");

/// A row of [`MESSAGES`].
#[derive(serde::Serialize, serde::Deserialize)]
pub(crate) struct StoredMessage {
    pub message: contracts::channels::ChannelMessage,
    /// The sender to which the booking belongs.
    pub owner: contracts::channels::Origin,
    /// A checksum of the booking as it was received.
    pub digest: u32,
    /// When it was last sent to `reservations`.
    pub sent_at: protocol::Timestamp,
}

/// The keys of the bookings in [`MESSAGES`]. A hotel's ids are in the order of time.
pub(crate) const MESSAGE_KEYS: Tree<(HotelId, domain::ChannelMessageId), u128> =
    Tree::new(41, "messages by id");

/// The same by status.
pub(crate) const MESSAGES_BY_STATUS: Tree<(HotelId, u8, domain::ChannelMessageId), u128> =
    Tree::new(42, "messages by status");

/// The messages of all hotels that can have personal data, with their keys in [`MESSAGES`].
pub(crate) const OPEN_MESSAGES: Tree<domain::ChannelMessageId, (HotelId, u128)> =
    Tree::new(43, "open messages");
