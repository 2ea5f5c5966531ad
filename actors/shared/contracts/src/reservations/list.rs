//! Lists of reservations, for their owners and for staff.

use std::collections::BTreeMap;

use domain::{Date, HotelId, ReservationId};
use protocol::{Access, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Reservation, Status};
use crate::privacy::AddressHash;

/// Callers who may read reservations; the query then checks which ones are visible to them. `reservations`
/// reads them for its own emails.
const READERS: Access = crate::any_of!(RESERVATIONS_READ).or_services(&["ui", "payments", "reservations"]);

/// The index that a list of reservations is read from.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ListBy {
    /// The reservations of the caller (or of the user it acts for), newest first; with `updated_since` and no `reference`, the latest
    /// change first.
    Owner,
    /// The reservations of a hotel, for its staff, by check-in date; with `updated_since`, in the order of their last changes.
    /// A reservation appears once it is confirmed.
    Hotel(HotelId),
    /// As `Owner`, at one hotel.
    OwnerAt(HotelId),
}

/// Reads one page of reservations. Each shard returns its part; [`merge_pages`] joins them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = ReservationPage,
    route = match self.by {
        ListBy::Owner => Route::AllShards,
        ListBy::Hotel(hotel) | ListBy::OwnerAt(hotel) => Route::Slot(hotel.slot()),
    },
    access = READERS,
)]
pub struct ListReservations {
    pub by: ListBy,
    pub status: Option<Status>,
    /// Only with a check-in on or after this date.
    pub check_in_from: Option<Date>,
    /// Only with a check-in on or before this date.
    pub check_in_to: Option<Date>,
    /// Only with this reference of the booker.
    pub reference: Option<String>,
    /// Only if changed at or after this instant.
    pub updated_since: Option<Timestamp>,
    /// Only those after this position.
    pub after: Option<Position>,
    /// The most reservations of the page, 1 to 100.
    pub limit: u32,
}

/// Reads one page of the reservations that were confirmed or offered to an email address, and still have it. Their positions are
/// those of [`ListBy::Owner`], so the two lists can be merged. The sender has verified that the reader has this mailbox.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ReservationPage, route = Route::AllShards, access = Access::services(&["ui"]))]
pub struct ListReservationsByAddress {
    pub address: AddressHash,
    /// Only those after this position.
    pub after: Option<Position>,
    /// The most reservations of the page, 1 to 100.
    pub limit: u32,
}

/// Reads one of the reservations of [`ListReservationsByAddress`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = Access::services(&["ui"]))]
pub struct GetReservationByAddress {
    pub reservation: ReservationId,
    pub address: AddressHash,
}

/// A position in a list, comparable over all shards. Lists are in ascending order of positions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Position {
    /// By owner: `u64::MAX` minus the time of creation or change in milliseconds, so that the newest come first. By hotel: the day of
    /// check-in, or the millisecond of the last change.
    pub rank: u64,
    /// Breaks ties between equal ranks.
    pub reservation: ReservationId,
}

/// One shard's part of a page.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ReservationPage {
    pub items: Vec<(Position, Reservation)>,
    /// The last item, if there may be more after it.
    pub scanned_to: Option<Position>,
}

/// Merges all shards' pages into one, and returns the cursor for the next page.
pub fn merge_pages(pages: Vec<ReservationPage>, limit: usize) -> (Vec<Reservation>, Option<Position>) {
    // The page is complete only up to the earliest position at which a shard stopped. If one shard scanned to
    // rank 50 and another to 80, an item at 60 must wait: the first may have one at 55.
    let known = pages.iter().filter_map(|page| page.scanned_to).min();
    let mut items: BTreeMap<Position, Reservation> = BTreeMap::new();
    for (position, item) in pages.into_iter().flat_map(|page| page.items) {
        if known.is_none_or(|known| position <= known) {
            items.insert(position, item);
        }
    }
    let next = if items.len() > limit { items.keys().nth(limit - 1).copied() } else { known };
    (items.into_values().take(limit).collect(), next)
}
