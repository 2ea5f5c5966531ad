//! The trees of search.
//!
//! | tree | key | value | meaning |
//! |---|---|---|---|
//! | [`HOTELS`] | hotel | [`StoredHotel`] | the latest profile of the hotel, and its time |
//! | [`NIGHTS`] | hotel, room type, month of 32 days | [`StoredNight`]s, ascending | the nights with a calendar entry |
//! | [`AS_OF`] | 0 | instant | the latest time of an update |
//! | [`PHOTOS`] | hotel | [`Photo`]s | the photos that a hotel has uploaded, in their order |
//! | [`PHOTO_FILES`] | photo, width | JPEG | the files of these photos |
//!
//! The trees of reviews are in [`reviews`](crate::reviews).
//!
//! Nights may be stored before their hotel or room type. The city of a hotel is not stored: it is derived from the profile
//! and the program's table of cities, which a newer version may correct. Nor are towns and regions: see [`places`](crate::places).

use contracts::search::{Night, Photo, PhotoSubject};
use domain::{Date, Hotel, HotelId, PhotoId, RoomTypeId};
use group::Tree;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

group::trees!(
    pub(crate) const HOTELS: Tree<HotelId, StoredHotel> = Tree::new(32, "hotels");
    /// Several nights in one row, because the nights of a stay change together.
    pub(crate) const NIGHTS: Tree<(HotelId, RoomTypeId, i32), Vec<StoredNight>> = Tree::new(33, "nights");
    pub(crate) const AS_OF: Tree<u8, Timestamp> = Tree::new(34, "as of");
    pub(crate) const PHOTOS: Tree<HotelId, Vec<Photo>> = Tree::new(35, "photos");
    /// Apart from [`PHOTOS`], so that lists are read and changed without the files.
    pub(crate) const PHOTO_FILES: Tree<(PhotoId, u16), Vec<u8>> = Tree::new(36, "photo files").finished();
);

/// The number of days in a row of [`NIGHTS`].
pub(crate) const DAYS_PER_ROW: i32 = 32;

/// How long past nights are kept, in days: longer than any message is in transit.
pub(crate) const PAST_DAYS_KEPT: i32 = 40;

/// A hotel and the time of its last change, by the clock of reservations.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct StoredHotel {
    pub profile: Hotel,
    pub at: Timestamp,
}

/// A night and the times of its last changes, by the clock of reservations.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct StoredNight {
    /// The day within the row.
    pub day: u8,
    pub night: Night,
    /// The last change of everything except `taken`.
    pub changed_at: Timestamp,
    /// The last change of `taken`.
    pub taken_at: Timestamp,
}

/// The width of photos in lists and in the profile, in pixels.
const SHOWN_WIDTH: u16 = 960;
/// The most photos that are shown of a hotel, and of a room type.
const SHOWN_MAX: usize = 12;

/// The profile as guests see it: the photos that the hotel has uploaded come before those of other servers.
pub(crate) fn with_photos(mut profile: Hotel, uploaded: &[Photo]) -> Hotel {
    let add = |subject: PhotoSubject, photos: &mut Vec<String>| {
        let own =
            uploaded.iter().filter(|photo| photo.subject == subject).map(|photo| photo.path(SHOWN_WIDTH));
        *photos = own.chain(std::mem::take(photos)).take(SHOWN_MAX).collect();
    };
    add(PhotoSubject::Hotel, &mut profile.photos);
    for room_type in &mut profile.room_types {
        add(PhotoSubject::RoomType(room_type.id), &mut room_type.details.photos);
    }
    profile
}

/// How far the clock of reservations may be ahead of this service's, in seconds.
const AHEAD_SECS_MAX: i64 = 60;

/// Whether an update of the time `at` replaces the value stored with the time `stored`. Times far in the future are of a group
/// whose clock was ahead: any update replaces them, because later ones have earlier times once the clock was set back.
pub(crate) fn replaces(at: Timestamp, stored: Timestamp, now: Timestamp) -> bool {
    at >= stored || stored > now.plus_secs(AHEAD_SECS_MAX)
}

/// The row of a date, and its day within it.
pub(crate) const fn row_of(date: Date) -> (i32, u8) {
    (date.0.div_euclid(DAYS_PER_ROW), date.0.rem_euclid(DAYS_PER_ROW) as u8)
}

/// The date of a day of a row.
pub(crate) const fn date_of(row: i32, day: u8) -> Date {
    Date(row * DAYS_PER_ROW + day as i32)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_update_replaces_older_values_and_those_of_a_clock_that_was_ahead() {
        let now = Timestamp(1_795_435_200_000);
        for (at, stored, replaced) in
            [(0, 0, true), (1, 0, true), (-1, 0, false), (0, 30, false), (0, 3600, true)]
        {
            assert_eq!(replaces(now.plus_secs(at), now.plus_secs(stored), now), replaced, "{at} {stored}");
        }
    }
}
