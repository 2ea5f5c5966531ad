//! The photos of the hotel: upload, order, descriptions and removal. The page of the website posts its logo here too.

use contracts::scope;
use contracts::search::{
    AltText, ListPhotos, PHOTOS_MAX, PhotoPosition, PhotoSubject, Refusal, RemovePhoto, UpdatePhoto,
};
use domain::PhotoId;
use group::Failure;
use input::{Input, Text};
use poem::web::Multipart;
use poem::{Response, handler};
use serde::Serialize;
use use_cases::photos::{self, Upload};
use wording::Worded;

use super::frame::{Desk, Section, staff};
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, download, or_refusal, template, text};

/// The page with the logo.
const WEBSITE: &str = "/hotel/website";

/// The form with files.
#[derive(Clone, Input)]
struct Subject {
    /// `logo`, the id of a room type, or empty for the hotel.
    #[input(Text<0, 64>, default)]
    subject: String,
}

impl Subject {
    fn get(&self) -> PhotoSubject {
        match &*self.subject {
            "logo" => PhotoSubject::Logo,
            id => id.parse().map_or(PhotoSubject::Hotel, PhotoSubject::RoomType),
        }
    }
}

/// The form of one photo. The buttons that move it save its description too.
#[derive(Clone, Input)]
struct PhotoChange {
    photo: PhotoId,
    #[input(AltText, default)]
    alt_text: String,
    #[input(flatten)]
    subject: Subject,
    #[input(Option<PhotoPosition>)]
    position: Option<u8>,
    #[input(name = "do")]
    action: Option<Action>,
}

#[derive(Clone, Copy, Input)]
enum Action {
    Remove,
}

#[derive(Serialize)]
struct PhotosPage {
    upload: FormView,
    /// Why files were not added.
    refused: Vec<String>,
    photos: Vec<PhotoEntry>,
    max: usize,
    has_links: bool,
}
template!(PhotosPage, "desk/photos.html");

#[derive(Serialize)]
struct PhotoEntry {
    id: String,
    width: u16,
    height: u16,
    /// Positions count the logo too.
    position: usize,
    is_main: bool,
    form: FormView,
}

/// The photos, and the forms that describe, move and remove them.
#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::HOTEL_WRITE).await?;
    let hotel = desk.hotel.id;
    let mut form = Form::new(&context);
    if let Some(PhotoChange { photo, alt_text, subject, position, action }) =
        form.submitted(&context, &fields)?
    {
        let client = context.client();
        let call = form.keyed(&context, &desk.call);
        let expect = form.opened_with();
        let alt_text = Some(alt_text);
        let subject = Some(subject.get());
        let changed = match action {
            Some(Action::Remove) => client.call(&call, RemovePhoto { hotel, photo, expect: None }).await,
            None => {
                client.call(&call, UpdatePhoto { hotel, photo, alt_text, position, expect, subject }).await
            }
        };
        let notice = match changed {
            Err(Failure::Refused(Refusal::NoSuchPhoto)) => Some(("heed", "desk-photo-conflict")),
            changed => form.outcome(changed)?.map(|_| ("", "desk-saved-and-published")),
        };
        if let Some((tone, notice)) = notice {
            context.flash(tone, text!(context.locale, notice));
            let back = if subject == Some(PhotoSubject::Logo) { WEBSITE } else { "/photos" };
            return Ok(context.redirect(&desk.href(back)));
        }
    }
    let upload = Form::new(&context);
    page(&mut context, &desk, (upload, Vec::new()), Some(form)).await
}

/// `changed` replaces the form of its photo.
async fn page(
    context: &mut PageContext,
    desk: &Desk,
    (mut upload, refused): (Form<Subject>, Vec<String>),
    mut changed: Option<Form<PhotoChange>>,
) -> Result<Response, PageError> {
    let all = context.client().call(&desk.call, ListPhotos { hotel: desk.hotel.id }).await?;
    let mut subjects = vec![Choice::new("", text!(context.locale, "desk-the-hotel"))];
    subjects.extend(desk.hotel.room_types.iter().map(|room| Choice::new(room.id, &room.name)));
    let main = all.iter().find(|photo| photo.subject == PhotoSubject::Hotel);
    let photos = (1..).zip(&all).filter_map(|(position, photo)| {
        let subject = match photo.subject {
            PhotoSubject::Logo => return None,
            PhotoSubject::Hotel => Subject { subject: String::new() },
            PhotoSubject::RoomType(id) => Subject { subject: id.to_string() },
        };
        let stored = PhotoChange {
            photo: photo.id,
            alt_text: photo.alt_text.clone(),
            subject,
            position: None,
            action: None,
        };
        let own = changed.take_if(|form| form.value.photo == photo.id);
        let mut form = own.unwrap_or_else(|| Form::showing(context, stored));
        form.set_version(photo.version);
        form.offer("/subject", subjects.clone());
        let id = photo.id.to_string();
        let is_main = main == Some(photo);
        let form = form.view_for(photo.id);
        Some(PhotoEntry { id, width: photo.width(), height: photo.height, position, is_main, form })
    });
    let photos = photos.collect();
    let has_links = !desk.hotel.photos.is_empty();
    upload.offer("/subject", subjects);
    let page = PhotosPage { upload: upload.view(), refused, photos, max: PHOTOS_MAX, has_links };
    desk.show(context, Section::Hotel, &text!(context.locale, "desk-photos"), &page)
}

/// Adds the photos of a form with files.
#[handler]
pub(super) async fn add(mut context: PageContext, parts: Multipart) -> Result<Response, PageError> {
    // Before the body is read.
    let mut desk = Desk::of(&mut context, scope::HOTEL_WRITE).await?;
    let (fields, files) = download::uploads(parts).await?;
    let locale = context.locale;
    let count = files.len();
    let mut form = Form::<Subject>::new(&context);
    let subject = form.submitted(&context, &fields)?.ok_or(PageError::BadRequest)?.get();
    let mut refused = Vec::from_iter(files.is_empty().then(|| text!(locale, "desk-file-required")));
    for (name, file) in files {
        // Receiving and preparing files outlasts the deadline of a call.
        let call = staff(&mut context).await?;
        let upload = Upload { hotel: desk.hotel.id, file, alt_text: String::new(), subject };
        let why = match or_refusal(photos::add(context.client(), &call, upload).await)? {
            Ok(Ok(_)) => continue,
            Ok(Err(error)) => wording::words(locale, &error.code()),
            Err(refusal) => refusal.words(locale),
        };
        refused.push(format!("{name}: {why}"));
    }
    let (tone, notice, back) = match (subject, refused.first()) {
        (PhotoSubject::Logo, Some(why)) => {
            ("failed", text!(locale, "desk-nothing-saved-why", why = why), WEBSITE)
        }
        (PhotoSubject::Logo, None) => ("", text!(locale, "desk-logo-saved"), WEBSITE),
        (_, None) if count == 1 => ("", text!(locale, "desk-photo-added"), "/photos"),
        (_, None) => ("", text!(locale, "desk-photos-added"), "/photos"),
        (_, Some(_)) => {
            desk.call = staff(&mut context).await?;
            return page(&mut context, &desk, (form, refused), None).await;
        }
    };
    Ok(context.redirect_with(&desk.href(back), tone, notice))
}
