//! The description of a room type for guests.

use input::{Input, Int, Lines, List};
use serde::{Deserialize, Serialize};

use crate::input::{Amenity, PhotoUrl, checks};

/// The facts by which guests choose a room type. None of them affects prices or availability.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input)]
#[input(check = checks::room_details)]
pub struct RoomDetails {
    /// Plain text.
    #[input(Lines<0, 1_000>, sparse, kept)]
    pub description: String,
    /// One entry for each bed, sorted.
    #[input(List<Bed, 0, { RoomDetails::BEDS_MAX }>, sparse, kept)]
    pub beds: Vec<Bed>,
    /// The floor area in square metres. In a request, 0 removes it.
    #[input(Option<Int<0, 2_000>>, kept)]
    pub size_m2: Option<u16>,
    /// Identifiers such as `balcony`, sorted.
    #[input(List<Amenity, 0, 20>, sparse, kept)]
    pub amenities: Vec<String>,
    /// HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
    #[input(List<PhotoUrl, 0, 12>, sparse, kept)]
    pub photos: Vec<String>,
}

/// A kind of bed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Input)]
pub enum Bed {
    King,
    Queen,
    Double,
    Single,
    Bunk,
    Sofa,
}

impl RoomDetails {
    /// The most beds of a room.
    pub const BEDS_MAX: usize = 20;

    /// The number of beds of one kind.
    pub fn count(&self, kind: Bed) -> u32 {
        self.beds.iter().filter(|bed| **bed == kind).count() as u32
    }
}
