//! The photos of a hotel, and their files.

use contracts::scope;
use contracts::search::{
    Brand, CheckUpload, GetBrand, GetPhotoFile, ListPhotos, Photo, PhotoFile, PhotoSubject, Refusal,
};
use contracts::staff_may;
use group::View;
use protocol::Principal;

use crate::state::{HOTELS, PHOTO_FILES, PHOTOS};

pub(super) fn list(view: &View<'_>, request: &ListPhotos) -> Vec<Photo> {
    view.get(&PHOTOS, &request.hotel).unwrap_or_default()
}

/// The smallest file that is wide enough, or else the largest.
pub(super) fn file(view: &View<'_>, request: &GetPhotoFile) -> Result<PhotoFile, Refusal> {
    let GetPhotoFile { photo, width } = *request;
    if let Some(jpeg) = view.get(&PHOTO_FILES, &(photo, width)) {
        return Ok(PhotoFile { width, jpeg });
    }
    // `scan_after` excludes the given key.
    let before = (photo, width.saturating_sub(1));
    let wide_enough = view.scan_after(&PHOTO_FILES, &photo, &before, false).next();
    let file = wide_enough.or_else(|| view.scan_back(&PHOTO_FILES, &photo).next());
    let ((_, width), jpeg) = file.ok_or(Refusal::NoSuchPhoto)?;
    Ok(PhotoFile { width, jpeg })
}

pub(super) fn logo(photos: Vec<Photo>) -> Option<Photo> {
    photos.into_iter().find(|photo| photo.subject == PhotoSubject::Logo)
}

pub(super) fn brand(view: &View<'_>, GetBrand { hotel }: GetBrand) -> Brand {
    let with_file = |logo: Photo| {
        let file = file(view, &GetPhotoFile { photo: logo.id, width: logo.width() }).ok()?;
        Some((logo, file))
    };
    Brand {
        colour: view.get(&HOTELS, &hotel).and_then(|stored| stored.profile.colour),
        logo: logo(list(view, &ListPhotos { hotel })).and_then(with_file),
    }
}

pub(super) fn check_upload(
    view: &View<'_>,
    caller: &Principal,
    request: &CheckUpload,
) -> Result<Vec<Photo>, Refusal> {
    let hotel = request.hotel;
    if staff_may(caller, hotel, scope::HOTEL_READ) {
        Ok(list(view, &ListPhotos { hotel }))
    } else {
        Err(Refusal::NotYourHotel)
    }
}
