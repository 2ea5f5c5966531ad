//! The description of a room type for guests.

use serde::{Deserialize, Serialize};

/// The facts by which guests choose a room type. None of them affects prices or availability.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomDetails {
    /// Plain text.
    pub description: String,
    /// One entry for each bed, sorted.
    pub beds: Vec<Bed>,
    /// The floor area in square metres.
    pub size_m2: Option<u16>,
    /// Identifiers such as `balcony`, sorted.
    pub amenities: Vec<String>,
    /// URLs of photos.
    pub photos: Vec<String>,
}

/// A kind of bed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Bed {
    King,
    Queen,
    Double,
    Single,
    Bunk,
    Sofa,
}

impl Bed {
    /// All kinds, in the order in which they are listed.
    pub const ALL: [Self; 6] = [Self::King, Self::Queen, Self::Double, Self::Single, Self::Bunk, Self::Sofa];

    /// The name in the API.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::King => "king",
            Self::Queen => "queen",
            Self::Double => "double",
            Self::Single => "single",
            Self::Bunk => "bunk",
            Self::Sofa => "sofa",
        }
    }
}

impl RoomDetails {
    /// The number of beds of one kind.
    pub fn count(&self, kind: Bed) -> u32 {
        self.beds.iter().filter(|bed| **bed == kind).count() as u32
    }
}
