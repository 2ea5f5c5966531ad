//! URLs of hotel and city pictures. A URL contains all data of its picture, so pictures can be cached forever and are
//! rendered without calls to services.

use contracts::search::{PHOTO_PREVIEW_WIDTH, PHOTO_WIDTHS};
use domain::HotelId;
use protocol::Timestamp;
use serde::Serialize;

use crate::kit::format::local_time;

/// The version of the drawing style. Increase it with each change, so that cached pictures are not used.
pub(crate) const STYLE: u32 = 1;

/// A picture for light mode and for dark mode.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct Picture {
    pub photo: Option<Photo>,
    pub day: String,
    pub night: String,
    pub alt: String,
    pub width: u16,
    pub height: u16,
}

/// A photo as an image of a page.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct Photo {
    pub src: String,
    /// The other sizes of a photo on this server, else empty.
    pub srcset: String,
    /// The preview of a photo on this server.
    pub preview: Option<String>,
    /// The width of the image in the page, for the browser's choice among them.
    pub sizes: &'static str,
    pub alt: String,
}

/// An image that is as wide as the page's column.
pub(crate) const WIDE: &str = "(max-width: 76rem) 100vw, 76rem";
/// An image in a card, which is as wide as a small screen.
pub(crate) const CARD: &str = "(max-width: 52rem) 100vw, 20rem";

impl Photo {
    /// A photo of a profile: a path on this server, or a URL.
    pub fn new(address: &str, sizes: &'static str, alt: &str) -> Self {
        let src = address.to_owned();
        let alt = alt.to_owned();
        let own = address.strip_prefix(PHOTOS).and_then(|rest| rest.split('/').next());
        let size = |id: &str, width: u16| format!("{PHOTOS}{id}/{width}.jpg {width}w");
        let srcset = own.map(|id| PHOTO_WIDTHS.map(|width| size(id, width)).join(", "));
        let preview = own.map(|id| format!("{PHOTOS}{id}/{PHOTO_PREVIEW_WIDTH}.jpg"));
        Self { src, srcset: srcset.unwrap_or_default(), preview, sizes, alt }
    }

    /// Like [`Self::new`], with the hotel's description if the photo is among its uploads.
    pub fn described(
        address: &str,
        sizes: &'static str,
        uploads: &[contracts::search::Photo],
        otherwise: &str,
    ) -> Self {
        let id = address.strip_prefix(PHOTOS).and_then(|rest| rest.split('/').next()?.parse().ok());
        let alt = uploads.iter().find(|photo| Some(photo.id) == id).map(|photo| photo.alt_text.as_str());
        Self::new(address, sizes, alt.filter(|text| !text.is_empty()).unwrap_or(otherwise))
    }
}

/// The beginning of the paths of photos.
const PHOTOS: &str = "/photos/";

/// The data of a hotel's picture.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PictureSource<'a> {
    pub hotel: HotelId,
    pub name: &'a str,
    pub stars: u8,
    pub latitude: f64,
    pub population: u32,
    pub time_zone: &'a str,
    pub photos: &'a [String],
}

/// The first photo of a hotel, or its generated façade at the hotel's local time.
pub(crate) fn of_hotel(source: &PictureSource<'_>, now: Timestamp, wide: bool) -> Picture {
    let hour = local_time(now, source.time_zone).0.unsigned_abs();
    let dark = if (6..=20).contains(&hour) { 21 } else { hour };
    let size = source.population.checked_ilog10().unwrap_or(0);
    let address = |hour: u8| {
        let wide = if wide { "&wide=true" } else { "" };
        format!(
            "/pictures/hotels/{}.svg?stars={}&latitude={:.0}&size={size}&hour={hour}{wide}&v={STYLE}",
            source.hotel, source.stars, source.latitude
        )
    };
    let photo = source.photos.iter().find(|photo| is_shown(photo));
    let photo = photo.map(|photo| Photo::new(photo, if wide { WIDE } else { CARD }, source.name));
    let (width, height) = if wide { (1280, 420) } else { (640, 400) };
    Picture { photo, day: address(hour), night: address(dark), alt: source.name.to_owned(), width, height }
}

/// The generated picture of a city.
pub(crate) fn of_city(id: u64, latitude: f64, population: u32) -> Picture {
    let size = population.checked_ilog10().unwrap_or(0);
    let address = |hour: u8| {
        format!("/pictures/cities/{id}.svg?latitude={latitude:.0}&size={size}&hour={hour}&v={STYLE}")
    };
    Picture { photo: None, day: address(10), night: address(21), alt: String::new(), width: 480, height: 240 }
}

/// Whether the content security policy permits a photo: `https` or a local path.
pub(crate) fn is_shown(address: &str) -> bool {
    address.starts_with("https://") || (address.starts_with('/') && !address.starts_with("//"))
}

/// The approximate population from the power of ten in a URL.
pub(crate) fn population(size: u32) -> u32 {
    3 * 10u32.saturating_pow(size.min(8))
}
