//! The photos and facts of a room type in the table of rooms.

use domain::{Bed, RoomType};
use serde_json::{Value, json};

use super::results::{amenity, by_popularity};
use crate::kit::{Locale, text};
use crate::parts::picture::{self, Photo, is_shown};
use crate::parts::view::HotelView;

/// The data for `hotel.html`. `uploads` has the descriptions of photos.
pub(super) fn view(hotel: &HotelView, room: &RoomType, uploads: &[contracts::search::Photo]) -> Value {
    let (locale, details) = (hotel.locale, &room.details);
    let beds = Bed::ALL
        .into_iter()
        .filter(|kind| details.count(*kind) > 0)
        .map(|kind| beds(locale, kind, details.count(kind)));
    let size = details.size_m2.map(|size| text!(locale, "room-size", size = u32::from(size)));
    let amenities =
        by_popularity(&details.amenities).into_iter().map(|key| amenity(locale, key)["label"].take());
    let photos = details.photos.iter().filter(|photo| is_shown(photo));
    let photos =
        photos.map(|address| Photo::described(address, picture::CARD, uploads, hotel.text(&room.name)));
    json!({
        "facts": size.into_iter().chain(beds).collect::<Vec<_>>(), "amenities": amenities.collect::<Vec<_>>(),
        "paragraphs": crate::parts::prose::paragraphs(hotel.text(&details.description)), "lang": hotel.language_of(&details.description),
        "photos": photos.collect::<Vec<_>>(),
    })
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
