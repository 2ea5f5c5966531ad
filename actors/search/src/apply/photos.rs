//! Adds, changes and removes the photos of a hotel.

use contracts::search::{
    AddPhoto, PHOTO_BYTES_MAX, PHOTO_TEXT_CHARS_MAX, PHOTOS_MAX, Photo, PhotoSubject, Refusal, RemovePhoto,
    UpdatePhoto,
};
use contracts::{scope, staff_may};
use domain::{Hotel, HotelId};

use super::update_hotel;
use crate::Turn;
use crate::state::{HOTELS, PHOTO_FILES, PHOTOS};

#[group::handler]
fn add_photo(turn: &mut Turn<'_>, request: AddPhoto) -> Result<Vec<Photo>, Refusal> {
    let AddPhoto { hotel, photo, files } = request;
    let (profile, mut photos) = open(turn, hotel)?;
    if photos.iter().any(|known| known.id == photo.id) {
        return Ok(photos);
    }
    let is_logo = |photo: &Photo| photo.subject == PhotoSubject::Logo;
    if !is_logo(&photo) && photos.iter().filter(|known| !is_logo(known)).count() >= PHOTOS_MAX {
        return Err(Refusal::TooManyPhotos { max: PHOTOS_MAX as u32 });
    }
    let bytes: usize = files.iter().map(|file| file.jpeg.len()).sum();
    let widths = files.iter().map(|file| file.width);
    if bytes > PHOTO_BYTES_MAX || files.is_empty() || !widths.eq(photo.widths.iter().copied()) {
        return Err(Refusal::PhotoTooLarge);
    }
    check_text(&photo.alt_text)?;
    check_subject(&profile, photo.subject)?;
    // No writes above this line, no refusals below it.
    if let Some(at) = photos.iter().position(is_logo).filter(|_| is_logo(&photo)) {
        remove_files(turn, photos.remove(at));
    }
    for file in files {
        turn.put(&PHOTO_FILES, &(photo.id, file.width), &file.jpeg);
    }
    photos.push(photo);
    save(turn, profile, &photos);
    Ok(photos)
}

#[group::handler]
fn update_photo(turn: &mut Turn<'_>, request: UpdatePhoto) -> Result<Vec<Photo>, Refusal> {
    let UpdatePhoto { hotel, photo, alt_text, position, expect, subject } = request;
    let (profile, mut photos) = open(turn, hotel)?;
    let at = photos.iter().position(|known| known.id == photo).ok_or(Refusal::NoSuchPhoto)?;
    if expect.is_some_and(|version| version != photos[at].version) {
        return Err(Refusal::PhotoChanged);
    }
    check_text(alt_text.as_deref().unwrap_or_default())?;
    let mut changed = photos.remove(at);
    if let Some(subject) = subject.filter(|subject| *subject != changed.subject) {
        if [subject, changed.subject].contains(&PhotoSubject::Logo) {
            return Err(Refusal::LogoIsNoPhoto);
        }
        check_subject(&profile, subject)?;
        changed.subject = subject;
    }
    changed.version += 1;
    changed.alt_text = alt_text.unwrap_or(changed.alt_text);
    let place = position.map_or(at, |position| usize::from(position).saturating_sub(1));
    photos.insert(place.min(photos.len()), changed);
    save(turn, profile, &photos);
    Ok(photos)
}

#[group::handler]
fn remove_photo(turn: &mut Turn<'_>, request: RemovePhoto) -> Result<Vec<Photo>, Refusal> {
    let (profile, mut photos) = open(turn, request.hotel)?;
    if let Some(at) = photos.iter().position(|known| known.id == request.photo) {
        if request.expect.is_some_and(|version| version != photos[at].version) {
            return Err(Refusal::PhotoChanged);
        }
        remove_files(turn, photos.remove(at));
        save(turn, profile, &photos);
    }
    Ok(photos)
}

/// The hotel and its photos, if the caller manages it.
fn open(turn: &Turn<'_>, hotel: HotelId) -> Result<(Hotel, Vec<Photo>), Refusal> {
    if !staff_may(turn.caller(), hotel, scope::HOTEL_WRITE) {
        return Err(Refusal::NotYourHotel);
    }
    let profile = turn.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.profile;
    Ok((profile, turn.get(&PHOTOS, &hotel).unwrap_or_default()))
}

fn remove_files(turn: &mut Turn<'_>, photo: Photo) {
    for width in photo.widths {
        turn.remove(&PHOTO_FILES, &(photo.id, width));
    }
}

fn check_subject(hotel: &Hotel, subject: PhotoSubject) -> Result<(), Refusal> {
    match subject {
        PhotoSubject::RoomType(id) if hotel.room_types.iter().all(|room| room.id != id) => {
            Err(Refusal::NoSuchRoomType)
        }
        PhotoSubject::RoomType(_) | PhotoSubject::Hotel | PhotoSubject::Logo => Ok(()),
    }
}

fn check_text(text: &str) -> Result<(), Refusal> {
    if text.chars().count() > PHOTO_TEXT_CHARS_MAX { Err(Refusal::PhotoTooLarge) } else { Ok(()) }
}

fn save(turn: &mut Turn<'_>, profile: Hotel, photos: &Vec<Photo>) {
    turn.put(&PHOTOS, &profile.id, photos);
    update_hotel::note_hotel(turn, profile);
}
