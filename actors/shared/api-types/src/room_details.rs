//! The description of a room type for guests.

use poem_openapi::{Enum, Object};
use serde::Deserialize;

/// A kind of bed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, Deserialize)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum Bed {
    /// A double bed that is at least 180 cm wide.
    King,
    /// A double bed that is at least 150 cm wide.
    Queen,
    /// A narrower double bed.
    Double,
    /// A bed for one person.
    Single,
    /// Two single beds, one above the other.
    Bunk,
    /// A sofa bed.
    Sofa,
}

/// The facts by which guests choose a room type.
#[derive(Debug, Clone, Default, PartialEq, Eq, Object)]
pub struct RoomDetails {
    /// Plain text.
    #[oai(skip_serializing_if_is_none, validator(max_length = 1000))]
    pub description: Option<String>,
    /// One entry for each bed in a room.
    #[oai(skip_serializing_if_is_none, validator(max_items = 20))]
    pub beds: Option<Vec<Bed>>,
    /// The floor area in square metres. In a request, 0 removes it.
    #[oai(skip_serializing_if_is_none, validator(maximum(value = "2000")))]
    pub size_m2: Option<u16>,
    /// Short names, such as `balcony`.
    #[oai(skip_serializing_if_is_none, validator(max_items = 20, min_length = 1, max_length = 40))]
    pub amenities: Option<Vec<String>>,
    /// HTTPS URLs of photos. Guests also get the paths of uploaded photos, which come first.
    #[oai(skip_serializing_if_is_none, validator(max_items = 12, max_length = 500))]
    pub photos: Option<Vec<String>>,
}

impl RoomDetails {
    /// These details, with those of `stored` for the members that are absent.
    #[must_use]
    pub fn or(self, stored: Self) -> Self {
        Self {
            description: self.description.or(stored.description),
            beds: self.beds.or(stored.beds),
            size_m2: self.size_m2.or(stored.size_m2),
            amenities: self.amenities.or(stored.amenities),
            photos: self.photos.or(stored.photos),
        }
    }
}

impl From<domain::RoomDetails> for RoomDetails {
    fn from(details: domain::RoomDetails) -> Self {
        let bed = |bed: &domain::Bed| match bed {
            domain::Bed::King => Bed::King,
            domain::Bed::Queen => Bed::Queen,
            domain::Bed::Double => Bed::Double,
            domain::Bed::Single => Bed::Single,
            domain::Bed::Bunk => Bed::Bunk,
            domain::Bed::Sofa => Bed::Sofa,
        };
        Self {
            description: Some(details.description).filter(|text| !text.is_empty()),
            beds: (!details.beds.is_empty()).then(|| details.beds.iter().map(bed).collect()),
            size_m2: details.size_m2,
            amenities: Some(details.amenities).filter(|list| !list.is_empty()),
            photos: Some(details.photos).filter(|list| !list.is_empty()),
        }
    }
}

/// Trims texts and sorts lists.
impl From<RoomDetails> for domain::RoomDetails {
    fn from(details: RoomDetails) -> Self {
        let bed = |bed| match bed {
            Bed::King => domain::Bed::King,
            Bed::Queen => domain::Bed::Queen,
            Bed::Double => domain::Bed::Double,
            Bed::Single => domain::Bed::Single,
            Bed::Bunk => domain::Bed::Bunk,
            Bed::Sofa => domain::Bed::Sofa,
        };
        let mut beds: Vec<_> = details.beds.into_iter().flatten().map(bed).collect();
        beds.sort();
        let amenities: std::collections::BTreeSet<_> =
            details.amenities.iter().flatten().map(|amenity| amenity.trim().to_lowercase()).collect();
        Self {
            description: details.description.unwrap_or_default().trim().to_owned(),
            beds,
            size_m2: details.size_m2.filter(|size| *size > 0),
            amenities: amenities.into_iter().collect(),
            photos: details.photos.unwrap_or_default(),
        }
    }
}
