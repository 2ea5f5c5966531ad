//! The REST types of a connection and its status.

use api_types::Schema;
use contracts::channels::{
    Connection, ConnectionState, Difference, DifferenceKind, FailureKind, MissCause, RemotePrice,
    RemoteProperty, RemoteRoom,
};
use edge::{Date, Instant};
use poem_openapi::Object;

/// A hotel's connection to a channel manager.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(super) struct ChannelConnection {
    /// Its stage.
    status: Schema<ConnectionState>,
    /// Whether it is on.
    active: bool,
    /// Whether its rooms are being closed, after which it switches off.
    closing: bool,
    /// The listings of the account at the channel manager, as they were last read.
    listings: Vec<ChannelListing>,
    /// Absent until rooms are mapped.
    mapping: Option<api_types::Schema<contracts::channels::Mapping>>,
    /// The address to enter as the channel manager's booking webhook. Without it, bookings arrive by polling.
    webhook_url: String,
    /// The last exchange without a failure.
    exchanged_at: Option<Instant>,
    /// The end of the last comparison of all nights and bookings.
    compared_at: Option<Instant>,
    /// Whether the listings are being read again, or all nights compared.
    comparing: bool,
    /// The nights, counted for each room, that may have changed and are not sent yet.
    backlog_nights: u32,
    /// The credits of the channel manager's rate limit that the last exchange left.
    credits_left: Option<u32>,
    /// Absent while exchanges succeed.
    failure: Option<ChannelFailure>,
    /// Values at the channel manager that were not as expected: the open ones first, then the newest.
    differences: Vec<ChannelDifference>,
    /// The differences beyond those listed. They are corrected like the others.
    omitted_count: u32,
}

/// A hotel at the channel manager.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ChannelListing {
    /// Its id there.
    external_id: String,
    /// Its name there.
    name: String,
    /// Unless it is the hotel's currency, no price is sent.
    currency: Option<String>,
    /// Its room types.
    external_rooms: Vec<ChannelListingRoom>,
}

/// A room type at the channel manager.
#[derive(Object, edge::WriteJson)]
struct ChannelListingRoom {
    /// Its id there.
    external_id: String,
    /// Its name there.
    name: String,
    /// The rates that can be mapped: at Beds24, the daily price rules that are not linked to another.
    rates: Vec<ChannelListingRate>,
}

/// A rate of a room at the channel manager.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ChannelListingRate {
    /// Its id within the room.
    external_id: String,
    /// Its name there.
    name: String,
    /// Its price is for up to so many guests. Absent: for as many as the room sleeps.
    guest_count: Option<u8>,
}

/// The reason why exchanges fail. They are retried.
#[derive(Object, edge::WriteJson)]
struct ChannelFailure {
    /// The cause.
    kind: Schema<FailureKind>,
    /// The error of the channel manager or the network, or the missing scopes. It can be empty.
    detail: String,
    /// The first of these failures.
    since: Instant,
}

/// A value at the channel manager that was not as expected.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct ChannelDifference {
    /// Its subject. Staff has to handle `booking_gone`, `booking_unreadable` and `refused`; the others are corrected.
    kind: String,
    /// With `refused`: the way in which the channel manager keeps differing.
    refusal: Option<Schema<MissCause>>,
    /// When it was last found.
    found_at: Instant,
    /// The room at the channel manager.
    external_room_id: String,
    /// The first night.
    from: Date,
    /// The last night.
    to: Date,
    /// The rate at the channel manager, or the portal's number of the booking.
    external_id: Option<String>,
    /// The portal of the booking.
    channel: Option<String>,
    /// The hotel's number of free rooms, or its `amount` for the rate. Absent for a closed rate.
    own_value: Option<i64>,
    /// The same at the channel manager.
    external_value: Option<i64>,
    /// Whether both sides agree again.
    corrected: bool,
}

impl ChannelConnection {
    pub fn new(stored: Connection, webhook_url: String) -> Self {
        Self {
            status: stored.state.into(),
            active: stored.state == ConnectionState::On,
            closing: stored.is_closing,
            listings: stored.properties.into_iter().map(listing).collect(),
            mapping: stored.mapping.clone().map(Into::into),
            webhook_url,
            exchanged_at: stored.exchanged_at.map(Instant::from),
            compared_at: stored.compared_at.map(Instant::from),
            comparing: stored.is_reading || stored.is_comparing,
            backlog_nights: stored.backlog_nights,
            credits_left: stored.credits.map(|credits| credits.remaining),
            failure: stored.failure.map(|failure| ChannelFailure {
                kind: failure.kind.into(),
                detail: failure.detail,
                since: failure.since.into(),
            }),
            differences: stored.differences.into_iter().map(shown_difference).collect(),
            omitted_count: stored.differences_omitted,
        }
    }
}

fn listing(property: RemoteProperty) -> ChannelListing {
    let rate = |price: RemotePrice| ChannelListingRate {
        external_id: price.id,
        name: price.name,
        guest_count: price.guests,
    };
    let room = |room: RemoteRoom| ChannelListingRoom {
        external_id: room.id,
        name: room.name,
        rates: room.prices.into_iter().filter(|price| !price.is_linked).map(rate).collect(),
    };
    ChannelListing {
        external_id: property.id,
        name: property.name,
        currency: property.currency.map(|currency| currency.to_string()),
        external_rooms: property.rooms.into_iter().map(room).collect(),
    }
}

fn shown_difference(difference: Difference) -> ChannelDifference {
    let plain = |kind: &str| ChannelDifference {
        kind: kind.to_owned(),
        refusal: None,
        found_at: difference.at.into(),
        external_room_id: difference.room.clone(),
        from: api_types::date(difference.nights.from),
        to: api_types::date(difference.nights.to),
        external_id: None,
        channel: None,
        own_value: None,
        external_value: None,
        corrected: difference.is_corrected,
    };
    let booking = |kind, channel, id| ChannelDifference {
        channel: Some(channel),
        external_id: Some(id),
        ..plain(kind)
    };
    match difference.kind {
        DifferenceKind::Availability { ours, theirs } => ChannelDifference {
            own_value: Some(ours.into()),
            external_value: Some(theirs.into()),
            ..plain("availability")
        },
        DifferenceKind::Price { price, ours, theirs } => ChannelDifference {
            external_id: Some(price),
            own_value: ours,
            external_value: theirs,
            ..plain("price")
        },
        DifferenceKind::Refused(cause) => {
            ChannelDifference { refusal: Some(cause.into()), ..plain("refused") }
        }
        DifferenceKind::Restrictions => plain("restrictions"),
        DifferenceKind::BookingMissed { channel, id } => booking("booking_missed", channel, id),
        DifferenceKind::BookingGone { channel, id } => booking("booking_gone", channel, id),
        DifferenceKind::BookingUnreadable { channel, id } => booking("booking_unreadable", channel, id),
    }
}
