//! The photos and facts of a room type on its card.

use domain::{Bed, RoomType};
use serde::Serialize;

use super::facts::amenities;
use crate::kit::{Locale, text};
use crate::parts::picture::{self, Photo, is_shown};
use crate::parts::prose::paragraphs;
use crate::parts::view::HotelView;

#[derive(Serialize)]
pub(super) struct RoomDetails<'a> {
    facts: Vec<String>,
    amenities: Vec<String>,
    paragraphs: Vec<&'a str>,
    lang: &'a str,
    photos: Vec<Photo>,
    has_cots: bool,
}

impl<'a> RoomDetails<'a> {
    /// `uploads` has the descriptions of photos.
    pub fn new(hotel: &'a HotelView, room: &'a RoomType, uploads: &[contracts::search::Photo]) -> Self {
        let locale = hotel.locale;
        let details = &room.details;
        let beds = Bed::ALL
            .into_iter()
            .filter(|kind| details.count(*kind) > 0)
            .map(|kind| beds(locale, kind, details.count(kind)));
        let size = details.size_m2.map(|size| text!(locale, "room-size", size = u32::from(size)));
        let photos = details.photos.iter().filter(|photo| is_shown(photo));
        let photos =
            photos.map(|address| Photo::described(address, picture::CARD, uploads, hotel.text(&room.name)));
        Self {
            facts: size.into_iter().chain(beds).collect(),
            amenities: amenities(locale, &details.amenities).map(|fact| fact.label).collect(),
            paragraphs: paragraphs(hotel.text(&details.description)),
            lang: hotel.language_of(&details.description),
            photos: photos.collect(),
            has_cots: room.cots > 0,
        }
    }
}

fn beds(locale: Locale, kind: Bed, beds: u32) -> String {
    match kind {
        Bed::King => text!(locale, "beds-king", beds = beds),
        Bed::Queen => text!(locale, "beds-queen", beds = beds),
        Bed::Double => text!(locale, "beds-double", beds = beds),
        Bed::Single => text!(locale, "beds-single", beds = beds),
        Bed::Bunk => text!(locale, "beds-bunk", beds = beds),
        Bed::Sofa => text!(locale, "beds-sofa", beds = beds),
    }
}
