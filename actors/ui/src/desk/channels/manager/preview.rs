//! The third step: the calendar that the channel manager gets, and the button that switches the connection on.

use contracts::channels::{ConnectionState, GetConnection, ListFeeds};
use contracts::reservations::BookingPreview;
use contracts::scope;
use domain::{Date, Hotel, StayDates};
use poem::{Response, handler};
use serde::Serialize;
use use_cases::channel_rates::ChannelNight;
use use_cases::connection::{self, RoomPreview};

use super::words;
use crate::desk::frame::links::Link;
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, Locale, PageContext, PageError, format, template, text};

#[derive(Serialize)]
struct ChannelPreviewPage<'a> {
    first_night: Date,
    days: Vec<Date>,
    currency: String,
    rooms: Vec<PreviewedRoom<'a>>,
    /// The channel manager's rooms that have no room type.
    unmapped: Vec<&'a str>,
    has_feeds: bool,
    bookings: Option<BookingPreview>,
    /// Those of `bookings`.
    pairs: Vec<PreviewedPair>,
    /// The bookings are still being read.
    is_reading: bool,
    is_on: bool,
    /// That of the connection, so that only this mapping is switched on.
    version: u32,
}

template!(ChannelPreviewPage<'_>, "desk/channels/preview.html");

#[derive(Serialize)]
struct PreviewedRoom<'a> {
    name: &'a str,
    room_type: &'a str,
    rows: Vec<PreviewedRow>,
    notes: Vec<String>,
}

#[derive(Serialize)]
struct PreviewedPair {
    /// The portal and the number there.
    name: String,
    arrival: Date,
    /// The import.
    booking: Link,
}

#[derive(Serialize)]
struct PreviewedRow {
    name: String,
    cells: Vec<String>,
}

#[handler]
pub(in crate::desk::channels) async fn show(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::CONNECTIONS_WRITE).await?;
    let hotel = &desk.hotel;
    let locale = context.locale;
    let stored = context.attempt(&desk.call, GetConnection { hotel: hotel.id, waits: false }).await?.ok();
    let Some((stored, (property, mapping))) =
        stored.as_deref().and_then(|one| Some((one, connection::mapped(one)?)))
    else {
        return Ok(context.redirect(&desk.href("/channels/manager")));
    };
    let has_feeds = !context.client().call(&desk.call, ListFeeds { hotel: hotel.id }).await?.is_empty();
    let from = fields.one::<Date, _>("from");
    let previews =
        connection::preview(context.client(), &desk.call, hotel, (property, mapping), from).await?;
    let bookings = connection::preview_bookings(context.client(), &desk.call, stored).await;
    let dates = || previews.iter().take(1).flat_map(|room| &room.projection.nights).map(|night| night.date);
    let rooms = previews.iter().map(|preview| {
        let notes = preview.projection.notes.iter().map(|note| words::note(locale, preview.room, note));
        let no_rates = preview.mapping.rates.is_empty().then(|| text!(locale, "desk-sent-no-rates"));
        PreviewedRoom {
            name: &preview.room.name,
            room_type: desk.room_type_name(preview.mapping.room_type),
            rows: rows(locale, hotel, preview),
            notes: no_rates.into_iter().chain(notes).collect(),
        }
    });
    let unmapped =
        property.rooms.iter().filter(|room| mapping.rooms.iter().all(|mapped| mapped.room != room.id));
    let pairs = bookings.iter().flat_map(|bookings| &bookings.pairs).map(|pair| PreviewedPair {
        name: format!("{} {}", crate::desk::words::portal(&pair.channel), pair.id),
        arrival: pair.check_in,
        booking: Link::to_booking(&desk, pair.reservation),
    });
    let page = ChannelPreviewPage {
        first_night: dates().next().unwrap_or(desk.today),
        days: dates().collect(),
        currency: hotel.currency.to_string(),
        rooms: rooms.collect(),
        unmapped: unmapped.map(|room| room.name.as_str()).collect(),
        has_feeds,
        is_reading: stored.is_reading && stored.state == ConnectionState::Off && bookings.is_none(),
        pairs: pairs.collect(),
        bookings,
        is_on: stored.state == ConnectionState::On,
        version: stored.version,
    };
    desk.show(&mut context, Section::Channels, &text!(locale, "desk-sent"), &page)
}

/// The free rooms, each price, and the restrictions that any of the nights has.
fn rows(locale: Locale, hotel: &Hotel, preview: &RoomPreview<'_>) -> Vec<PreviewedRow> {
    let mut rows = Vec::new();
    let closed = text!(locale, "desk-sent-closed");
    let mut add = |name: String, cell: &dyn Fn(&ChannelNight) -> Option<String>| {
        let cells: Vec<_> =
            preview.projection.nights.iter().map(|night| cell(night).unwrap_or_default()).collect();
        if cells.iter().any(|cell| !cell.is_empty()) {
            rows.push(PreviewedRow { name, cells });
        }
    };
    add(text!(locale, "desk-sent-available"), &|night| Some(night.available.to_string()));
    for rate in &preview.mapping.rates {
        add(words::price(locale, Some(preview.room), &rate.price), &|night| {
            let Some(amount) = night.rates.prices.get(&rate.price) else { return Some(closed.clone()) };
            Some(format::amount_short(locale, *amount, hotel.currency))
        });
    }
    add(text!(locale, "desk-sent-min-stay"), &|night| {
        (night.rates.min_stay > 1).then(|| night.rates.min_stay.to_string())
    });
    add(text!(locale, "desk-sent-max-stay"), &|night| {
        (night.rates.max_stay < StayDates::NIGHTS_MAX as u16).then(|| night.rates.max_stay.to_string())
    });
    add(text!(locale, "desk-sent-arrival"), &|night| night.rates.closed_to_arrival.then(|| closed.clone()));
    add(text!(locale, "desk-sent-departure"), &|night| {
        night.rates.closed_to_departure.then(|| closed.clone())
    });
    rows
}
