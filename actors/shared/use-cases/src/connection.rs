//! Connects a hotel to a channel manager, and previews what a mapping would send.

pub mod suggestions;

use contracts::channels::{
    Connect, Connection, ConnectionState, GetConnection, Mapping, Provider, Refusal, RemoteProperty,
    RemoteRoom, RoomMapping, SENT_NIGHTS,
};
use contracts::reservations::{self, BookingPreview, GetAri, Nights};
use domain::{Date, Hotel, HotelId};
use group::{Call, Client, Failure};
use input::{Input, Secret};
use token::{MacKey, Seal};

use crate::channel_rates::{Doors, Projection, project};

/// The nights in one preview.
pub const PREVIEW_NIGHTS: i32 = 14;

/// The access to an account at Beds24.
#[derive(Clone, Input)]
pub struct ChannelConnectionCreate {
    /// An invite code that can read `bookings`, `bookings-personal`, `bookings-financial` and `properties`, and read and write
    /// `inventory`. It works once, within 24 hours.
    #[input(Secret<1, 1000>)]
    pub invite_code: String,
}

/// Stores the sealed code, and waits for its exchange for half of the call's time. `call` needs no idempotency key: a sealed value
/// differs each time.
///
/// # Errors
/// The refusals of [`Connect`]. A code that the channel manager refuses is the connection's `failure`.
pub async fn connect(
    client: &Client,
    call: &Call,
    secrets: &Seal,
    hotel: HotelId,
    access: &ChannelConnectionCreate,
) -> Result<Box<Connection>, Failure<Refusal>> {
    // A long code is often copied with line breaks.
    let code: String = access.invite_code.split_whitespace().collect();
    let sealed_code = secrets.seal(&code, None);
    let stored = client.call(call, Connect { hotel, provider: Provider::Beds24, sealed_code }).await?;
    Ok(client.call(&call.preliminary(), GetConnection { hotel, waits: true }).await.unwrap_or(stored))
}

/// The address that the channel manager calls after a booking. Its key only lets a caller have bookings read sooner.
pub fn webhook_url(public_url: &str, key: &MacKey, connection: &Connection) -> String {
    let hotel = connection.hotel.to_string();
    let serial = connection.webhook_serial.to_string();
    format!("{public_url}/v1/webhooks/channels/{hotel}?key={serial}.{}", key.tag(&[&hotel, &serial]))
}

/// The [`Connection::webhook_serial`] of `given`, if that is or was the key in the hotel's [`webhook_url`].
pub fn webhook_serial(key: &MacKey, hotel: HotelId, given: &str) -> Option<u32> {
    let (serial, tag) = given.split_once('.')?;
    serial.parse().ok().filter(|_| key.verify(&[&hotel.to_string(), serial], tag))
}

/// The mapped property, unless the channel manager no longer has it.
pub fn mapped(connection: &Connection) -> Option<(&RemoteProperty, &Mapping)> {
    let mapping = connection.mapping.as_ref()?;
    Some((connection.properties.iter().find(|property| property.id == mapping.property)?, mapping))
}

/// Previews the import of the channel manager's bookings. While they are being read, it waits for half of the call's time.
pub async fn preview_bookings(client: &Client, call: &Call, stored: &Connection) -> Option<BookingPreview> {
    if stored.is_reading && stored.state == ConnectionState::Off && stored.mapping.is_some() {
        let request = GetConnection { hotel: stored.hotel, waits: true };
        return client.call(&call.preliminary(), request).await.ok()?.preview;
    }
    stored.preview.clone()
}

/// The calendar that a room would get: some nights, and the notes on all that are sent.
pub struct RoomPreview<'a> {
    pub room: &'a RemoteRoom,
    pub mapping: &'a RoomMapping,
    pub projection: Projection,
}

/// The [`PREVIEW_NIGHTS`] nights of each mapped room from `from`, or the nearest that are sent. The default is the hotel's today.
///
/// # Errors
/// The refusals of [`GetAri`].
pub async fn preview<'a>(
    client: &Client,
    call: &Call,
    hotel: &Hotel,
    (property, mapping): (&'a RemoteProperty, &'a Mapping),
    from: Option<Date>,
) -> Result<Vec<RoomPreview<'a>>, Failure<reservations::Refusal>> {
    let Some(any) = hotel.room_types.first() else { return Ok(Vec::new()) };
    let read = |room_type, from: Date, days| {
        client.call(
            call,
            GetAri { hotel: hotel.id, room_type, nights: Nights { from, to: from.plus_days(days) } },
        )
    };
    // The reply for any night has the hotel's date, which may be that of a test clock.
    let today = read(any.id, Date(0), 0).await?.today;
    let first = from.unwrap_or(today).clamp(today, today.plus_days(SENT_NIGHTS - PREVIEW_NIGHTS));
    let mut rooms = Vec::new();
    let mapped = &mapping.rooms;
    for mapping in mapped {
        let exists = hotel.room_types.iter().any(|own| own.id == mapping.room_type);
        let Some(room) = property.room(&mapping.room).filter(|_| exists) else { continue };
        let ari = read(mapping.room_type, today, SENT_NIGHTS).await?;
        let doors = Doors::new(property, mapped, mapping.room_type);
        let mut projection = project(&ari, property.currency, room, mapping, &doors);
        projection.nights.retain(|night| (first..first.plus_days(PREVIEW_NIGHTS)).contains(&night.date));
        rooms.push(RoomPreview { room, mapping, projection });
    }
    Ok(rooms)
}
