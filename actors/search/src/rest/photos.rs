//! Operations on the photos of hotels, for their staff.

use api_types::{Creation, Scoped, Update, id, scope};
use contracts::reservations::{self, GetManagedHotel};
use contracts::search::{
    AltText, CheckUpload, ListPhotos, Photo, PhotoPosition, PhotoSubject, Refusal, RemovePhoto, UpdatePhoto,
};
use data_encoding::BASE64;
use domain::{HotelId, PhotoId, RoomTypeId};
use edge::{
    ApiError, Created, Expected, Json, NoContent, OptionalLimit, Page, Paging, SignedIn, Unchecked, Unread,
    WithETag,
};
use input::{Code, Faults, Input, Shape, Value};
use poem_openapi::param::Query;
use poem_openapi::{Object, OpenApi};
use use_cases::photos::{self, FILE_BYTES_MAX, Upload};

use super::{Shared, Tag, problem};

/// The path of uploads, whose bodies may be larger than others.
pub const UPLOAD_PATH: &str = "/v1/hotels/:hotel_id/photos";
/// The largest body of an upload, in bytes: the file in base 64, and the description.
pub const UPLOAD_BYTES_MAX: usize = FILE_BYTES_MAX / 3 * 4 + 4096;

/// The operations.
pub(super) struct Api(pub Shared);

/// A photo that staff has uploaded.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub(super) struct HotelPhoto {
    /// Its id.
    pub id: String,
    /// The path of the largest file on this server. In place of its width, the path can have another one: it leads to the smallest
    /// file that is at least as wide. Up to 400, that is a coarse preview of the middle of the photo.
    pub path: String,
    /// A description of the photo, for guests who cannot see it.
    pub alt_text: String,
    /// The width of the largest file, in pixels.
    pub width: u32,
    /// The height of the largest file, in pixels.
    pub height: u32,
    /// The room type that it shows. Omitted for a photo of the hotel as a whole.
    #[oai(skip_serializing_if_is_none)]
    pub room_type_id: Option<String>,
    /// Whether it is the logo of the hotel.
    pub logo: bool,
}

/// A photo to add.
#[derive(Input)]
#[input(check = Self::check_subject)]
struct HotelPhotoCreate {
    /// A JPEG, PNG or WebP file in base 64 (RFC 4648): at most 25 MB, and at least 480 pixels wide and high. A baseline JPEG can have 210
    /// megapixels, and other files 50.
    #[input(Base64File)]
    image: Vec<u8>,
    /// A description of the photo, for guests who cannot see it, such as `Terrace with a view of the lake`.
    #[input(AltText, default)]
    alt_text: String,
    /// The room type that it shows. Without it, it shows the hotel as a whole.
    room_type_id: Option<RoomTypeId>,
    /// Whether it is the logo for pages, mails and documents. It replaces the earlier logo, and can be as small as 32 pixels.
    #[input(default)]
    logo: bool,
}

impl HotelPhotoCreate {
    fn check_subject(&self, faults: &mut Faults) {
        faults.forbid_with(("room_type_id", self.room_type_id.is_some()), ("logo", self.logo));
    }
}

#[derive(Input)]
#[input(name = "HotelPhoto")]
struct PhotoChange {
    /// A description of the photo, for guests who cannot see it.
    #[input(AltText)]
    alt_text: String,
    /// The place among the photos of the hotel, from 1. Lists show the first photo.
    #[input(PhotoPosition)]
    position: u8,
    /// The room type that it shows; null for the hotel as a whole.
    room_type_id: Option<RoomTypeId>,
}

struct Base64File;

impl Input<Vec<u8>> for Base64File {
    fn shape() -> Shape {
        Shape::line(4, FILE_BYTES_MAX.div_ceil(3) * 4)
    }
    fn read(value: &Value, faults: &mut Faults) -> Vec<u8> {
        let decode = |text: &str| BASE64.decode(text.as_bytes()).ok().filter(|file| !file.is_empty());
        input::parsed(value, faults, Code::new("not-base64"), decode).unwrap_or_default()
    }
    fn write(file: &Vec<u8>) -> Value {
        BASE64.encode(file).into()
    }
    fn blank() -> Vec<u8> {
        Vec::new()
    }
}

impl From<Photo> for HotelPhoto {
    fn from(photo: Photo) -> Self {
        Self {
            id: photo.id.to_string(),
            path: photo.path(photo.width()),
            width: photo.width().into(),
            height: photo.height.into(),
            room_type_id: match photo.subject {
                PhotoSubject::RoomType(id) => Some(id.to_string()),
                PhotoSubject::Hotel | PhotoSubject::Logo => None,
            },
            logo: photo.subject == PhotoSubject::Logo,
            alt_text: photo.alt_text,
        }
    }
}

impl Api {
    /// Refuses callers who do not work for the hotel, before any work is done: preparing a photo takes a second.
    async fn authorize(&self, caller: &SignedIn, hotel: HotelId) -> Result<(), ApiError> {
        let managed = self.0.client.call(&caller.call(), GetManagedHotel { hotel }).await;
        let refused = |refusal| match refusal {
            reservations::Refusal::NoSuchHotel => problem(Refusal::NoSuchHotel),
            _ => problem(Refusal::NotYourHotel),
        };
        managed.map(drop).map_err(|failure| edge::api_error(failure, refused))
    }
}

/// The subject of a photo with this `room_type_id`.
fn subject(room_type_id: Option<RoomTypeId>) -> PhotoSubject {
    room_type_id.map_or(PhotoSubject::Hotel, PhotoSubject::RoomType)
}

/// One of the photos, as it is stored now.
fn find_photo(photos: Vec<Photo>, id: domain::PhotoId) -> Result<Photo, ApiError> {
    let photo = photos.into_iter().find(|photo| photo.id == id);
    photo.ok_or_else(|| ApiError::not_found("The hotel has no such photo."))
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Photos")]
impl Api {
    /// List the photos of a hotel
    ///
    /// In their order, without those of other servers, which the hotel names itself.
    #[oai(path = "/hotels/:hotel_id/photos", method = "get", operation_id = "listPhotos")]
    async fn list(
        &self,
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        limit: Query<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<HotelPhoto>>, ApiError> {
        self.authorize(&caller, hotel).await?;
        let photos = self.0.call(&caller, ListPhotos { hotel }).await?;
        Ok(Json(paging.page(&self.0.cursors, limit.0, photos, |photo| photo.id)?.map(HotelPhoto::from)))
    }

    /// Add a photo to a hotel
    ///
    /// It is stored as JPEG, in up to three widths and without metadata such as the place where it was taken. A hotel has at
    /// most 60 photos, with those of its room types. A file is not added twice for the same place.
    #[oai(path = "/hotels/:hotel_id/photos", method = "post", operation_id = "createPhoto")]
    async fn create(
        &self,
        #[oai(scope = "scope::HOTEL_WRITE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        new: Unread<Creation<HotelPhotoCreate>>,
    ) -> Result<Created<HotelPhoto>, ApiError> {
        self.authorize(&caller, hotel).await?;
        self.0.call(&caller, CheckUpload { hotel }).await?;
        let HotelPhotoCreate { image: file, alt_text, room_type_id, logo } =
            api_types::read_body(new).await?;
        let subject = if logo { PhotoSubject::Logo } else { subject(room_type_id) };
        let call = caller.call();
        let added = photos::add(&self.0.client, &call, Upload { hotel, file, alt_text, subject }).await;
        let photo = added.map_err(|failure| edge::api_error(failure, problem))?.map_err(|error| {
            ApiError::unprocessable(
                "/image",
                error.code().name,
                wording::words(language::Locale::DEFAULT, &error.code()),
            )
        })?;
        let location = format!("/v1/hotels/{hotel}/photos/{}", photo.id);
        Ok(Created::new(location, photo.version.into(), photo.into()))
    }

    /// Get a photo
    ///
    /// Its description and its size. The file is at `path`.
    #[oai(path = "/hotels/:hotel_id/photos/:photo_id", method = "get", operation_id = "getPhoto")]
    async fn get(
        &self,
        #[oai(scope = "scope::HOTEL_READ")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "photo_id")] id::Path(id): id::Path<PhotoId>,
    ) -> Result<WithETag<HotelPhoto>, ApiError> {
        self.authorize(&caller, hotel).await?;
        let photo = find_photo(self.0.call(&caller, ListPhotos { hotel }).await?, id)?;
        Ok(WithETag::new(photo.version.into(), photo.into()))
    }

    /// Change a photo
    ///
    /// Its description, its room type, or its place among the photos of the hotel.
    #[oai(path = "/hotels/:hotel_id/photos/:photo_id", method = "patch", operation_id = "updatePhoto")]
    async fn update(
        &self,
        #[oai(scope = "UpdatePhoto::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "photo_id")] id::Path(photo): id::Path<PhotoId>,
        change: Unchecked<Update<PhotoChange>, true>,
    ) -> Result<WithETag<HotelPhoto>, ApiError> {
        let PhotoChange { alt_text, position, room_type_id } = api_types::changes(&change)?;
        let (alt_text, position) = (change.sent("alt_text", alt_text), change.sent("position", position));
        let subject = change.sent("room_type_id", subject(room_type_id));
        let request = UpdatePhoto { hotel, photo, alt_text, position, expect, subject };
        let changed = find_photo(self.0.call(&caller, request).await?, photo)?;
        Ok(WithETag::new(changed.version.into(), changed.into()))
    }

    /// Remove a photo
    ///
    /// Its files are deleted as well.
    #[oai(path = "/hotels/:hotel_id/photos/:photo_id", method = "delete", operation_id = "deletePhoto")]
    async fn delete(
        &self,
        #[oai(scope = "RemovePhoto::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "photo_id")] id::Path(photo): id::Path<PhotoId>,
    ) -> Result<NoContent, ApiError> {
        self.0.call(&caller, RemovePhoto { hotel, photo, expect }).await?;
        Ok(NoContent)
    }
}
