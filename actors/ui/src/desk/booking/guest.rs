//! The guest on the page of a booking: the contact details, and the notes and earlier stays from the guest's record.

use contracts::reservations::{GetGuest, Guest, ListGuestReservations, Reservation, Status};
use serde::Serialize;

use super::Opened;
use crate::desk::guests::{self, rows};
use crate::kit::PageError;

/// The latest reservations of the guest among which earlier stays are counted.
const READ_MAX: u32 = 20;

#[derive(Serialize)]
pub(super) struct GuestView<'a> {
    name: String,
    contact: &'a Guest,
    record: Option<RecordView>,
    /// The address of the page and the name of each guest of a room who has a record of their own.
    in_rooms: Vec<(String, String)>,
}

#[derive(Serialize)]
struct RecordView {
    href: String,
    /// Only if the booking has another one.
    name: Option<String>,
    address: String,
    /// Their number, with a plus sign if there can be more.
    earlier: Option<String>,
    /// The newest first.
    notes: Vec<String>,
}

pub(super) async fn view(opened: &Opened) -> Result<GuestView<'_>, PageError> {
    let Opened { context, desk, reservation, .. } = opened;
    let mut in_rooms: Vec<(String, String)> = Vec::new();
    for stay in reservation.stays.iter().filter(|stay| stay.guest_id != reservation.booker.guest_id) {
        let own = stay.guest_id.map(|id| guests::href(desk, id)).zip(stay.guest_name.clone());
        if let Some(own) = own.filter(|own| !in_rooms.contains(own)) {
            in_rooms.push(own);
        }
    }
    Ok(GuestView {
        name: guest_texts::guest_name(context.locale, &reservation.booker.guest.name),
        contact: &reservation.booker.guest,
        record: record(opened).await?,
        in_rooms,
    })
}

async fn record(Opened { context, desk, reservation, .. }: &Opened) -> Result<Option<RecordView>, PageError> {
    let (hotel, Some(guest)) = (reservation.hotel, reservation.booker.guest_id) else { return Ok(None) };
    let masked = desk.call.masked();
    let (record, stays) = futures::join!(
        context.attempt(&desk.call, GetGuest { hotel, guest }),
        context.attempt(&masked, ListGuestReservations { hotel, guest, after: None, limit: READ_MAX }),
    );
    // The guest whom staff has picked for a hold may have been erased since.
    let (Ok(record), Ok(stays)) = (record?, stays?) else { return Ok(None) };
    let is_earlier = |other: &Reservation| {
        other.status() == Status::CheckedOut && other.dates().check_in() < reservation.dates().check_in()
    };
    let earlier = stays.items.iter().filter(|(_, other)| is_earlier(other)).count();
    let more = if stays.scanned_to.is_some() { "+" } else { "" };
    Ok(Some(RecordView {
        href: guests::href(desk, record.id),
        address: rows::address(context.locale, &record.details),
        name: Some(record.details.name).filter(|name| *name != reservation.booker.guest.name),
        earlier: (earlier > 0).then(|| format!("{earlier}{more}")),
        notes: record.notes.into_iter().rev().map(|note| note.text).collect(),
    }))
}
