//! Connects a hotel to a channel manager, and previews what a mapping would send.

pub mod suggestions;

use contracts::channels::{
    Connect, Connection, GetConnection, Mapping, Provider, Refusal, RemoteProperty, RemoteRoom, RoomMapping,
    SENT_NIGHTS,
};
use contracts::reservations::{self, GetAri, Nights};
use domain::{Date, Hotel, HotelId};
use group::{Call, Client, Failure};
use input::{Input, Secret};
use token::{MacKey, Seal};

use crate::channel_rates::{Projection, project};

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
pub fn webhook_url(public_url: &str, key: &MacKey, hotel: HotelId) -> String {
    format!("{public_url}/v1/webhooks/channels/{hotel}?key={}", key.tag(&[&hotel.to_string()]))
}

/// Whether `given` is the key in the hotel's [`webhook_url`].
pub fn is_webhook_key(key: &MacKey, hotel: HotelId, given: &str) -> bool {
    key.verify(&[&hotel.to_string()], given)
}

/// The mapped property, unless the channel manager no longer has it.
pub fn mapped(connection: &Connection) -> Option<(&RemoteProperty, &Mapping)> {
    let mapping = connection.mapping.as_ref()?;
    Some((connection.properties.iter().find(|property| property.id == mapping.property)?, mapping))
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
    for mapping in &mapping.rooms {
        let exists = hotel.room_types.iter().any(|own| own.id == mapping.room_type);
        let Some(room) = property.room(&mapping.room).filter(|_| exists) else { continue };
        let ari = read(mapping.room_type, today, SENT_NIGHTS).await?;
        let mut projection = project(&ari, property.currency, room, mapping);
        projection.nights.retain(|night| (first..first.plus_days(PREVIEW_NIGHTS)).contains(&night.date));
        rooms.push(RoomPreview { room, mapping, projection });
    }
    Ok(rooms)
}
