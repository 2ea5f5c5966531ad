//! Photos that hotels have uploaded. They are stored in a few widths, as JPEG without metadata.

use domain::{HotelId, PhotoId, RoomTypeId};
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

/// The most photos of a hotel and its room types together.
pub const PHOTOS_MAX: usize = 60;
/// The widths in pixels in which photos are stored. A smaller photo has its own width in place of those above it.
pub const PHOTO_WIDTHS: [u16; 3] = [480, 960, 1600];
/// The width in pixels of a photo's preview: a coarse file of its middle, which pages show until the photo has arrived.
pub const PHOTO_PREVIEW_WIDTH: u16 = 400;
/// The most bytes of all files of one photo: with [`PHOTOS_MAX`], a hotel has at most 30 MB in the store.
pub const PHOTO_BYTES_MAX: usize = 500_000;
/// The longest description, in characters.
pub const PHOTO_TEXT_CHARS_MAX: usize = 200;
/// The description of a photo, as staff enter it.
pub type AltText = input::Text<0, PHOTO_TEXT_CHARS_MAX>;
/// A place among the photos of a hotel and its logo.
pub type PhotoPosition = input::Int<1, { PHOTOS_MAX as i64 + 1 }>;

/// A photo of a hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Photo {
    pub id: PhotoId,
    /// A description of the photo, for guests who cannot see it.
    pub alt_text: String,
    /// The stored widths in pixels, in ascending order; at least one. Except for a logo, the first is that of the preview.
    pub widths: Vec<u16>,
    /// The height of the largest file, in pixels.
    pub height: u16,
    /// Grows with each change: the entity tag.
    pub version: u32,
    pub subject: PhotoSubject,
}

/// The place where a photo is shown.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum PhotoSubject {
    #[default]
    Hotel,
    RoomType(RoomTypeId),
    /// A hotel has at most one logo. It has one width.
    Logo,
}

impl Photo {
    /// The width of the largest file, in pixels.
    pub fn width(&self) -> u16 {
        self.widths.last().copied().unwrap_or_default()
    }

    /// The path of the photo on the server. `width` is one of [`PHOTO_WIDTHS`] or [`Photo::widths`].
    pub fn path(&self, width: u16) -> String {
        format!("/photos/{}/{width}.jpg", self.id)
    }
}

/// A photo in one width.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
#[debug("PhotoFile({} px, {} bytes)", self.width, self.jpeg.len())]
pub struct PhotoFile {
    /// In pixels.
    pub width: u16,
    pub jpeg: Vec<u8>,
}

/// Adds a photo after the others. Does nothing if the hotel has it. A logo replaces the earlier one. Returns all photos.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Photo>, route = Route::SINGLE, access = crate::any_of!(HOTEL_WRITE))]
pub struct AddPhoto {
    pub hotel: HotelId,
    pub photo: Photo,
    /// One for each of [`Photo::widths`], with at most [`PHOTO_BYTES_MAX`] together.
    pub files: Vec<PhotoFile>,
}

/// Changes the description of a photo, its subject, or its place among the photos of the hotel. Returns all photos.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Photo>, route = Route::SINGLE, access = crate::any_of!(HOTEL_WRITE))]
pub struct UpdatePhoto {
    pub hotel: HotelId,
    pub photo: PhotoId,
    pub alt_text: Option<String>,
    /// From 1; larger numbers than that of photos mean the last place.
    pub position: Option<u8>,
    /// The version that the photo must have.
    pub expect: Option<u32>,
    /// A photo cannot become a logo, nor a logo a photo.
    pub subject: Option<PhotoSubject>,
}

/// Removes a photo and its files. Does nothing if the hotel has no such photo. Returns all photos.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Photo>, route = Route::SINGLE, access = crate::any_of!(HOTEL_WRITE))]
pub struct RemovePhoto {
    pub hotel: HotelId,
    pub photo: PhotoId,
    /// Refused if the photo has another version.
    #[serde(default)]
    pub expect: Option<u32>,
}

/// Checks that the caller may add photos to a hotel, before a file is received. The reply are its photos.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Photo>, route = Route::SINGLE, access = crate::any_of!(HOTEL_READ, CLUSTER_MANAGE))]
pub struct CheckUpload {
    pub hotel: HotelId,
}

/// Lists the photos of a hotel in their order.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Photo>, route = Route::SINGLE, access = Access::ANYONE)]
pub struct ListPhotos {
    pub hotel: HotelId,
}

/// Reads the smallest file of a photo that is at least this wide, or else the largest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = PhotoFile, route = Route::SINGLE, public)]
pub struct GetPhotoFile {
    pub photo: PhotoId,
    /// In pixels.
    pub width: u16,
}
