//! The photos of the hotel: upload, order, descriptions and removal. Uploads go through the operation of the REST API, which
//! prepares them.

use contracts::HotelTask;
use contracts::search::{ListPhotos, PHOTOS_MAX, Photo, PhotoSubject, Refusal, RemovePhoto, UpdatePhoto};
use data_encoding::BASE64;
use domain::PhotoId;
use edge::{InProcess, Problem};
use group::Failure;
use poem::web::{Multipart, Path};
use poem::{Request, Response, handler};
use serde_json::{Value, json};

use super::frame::{Desk, Section};
use crate::kit::{Fields, PageContext, PageError, text};

/// The page with the logo.
const WEBSITE: &str = "/hotel/website";

#[handler]
pub(super) async fn show(mut context: PageContext, Path(hotel): Path<String>) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    page(&mut context, &desk, Vec::new()).await
}

/// The page; `refused` are the reasons why photos were not added.
async fn page(context: &mut PageContext, desk: &Desk, refused: Vec<String>) -> Result<Response, PageError> {
    let client = context.client().clone();
    let all = client.call(&desk.call, ListPhotos { hotel: desk.hotel.id }).await?;
    // Positions count the logo too.
    let photos: Vec<_> = (1..).zip(&all).filter(|(_, photo)| photo.subject != PhotoSubject::Logo).collect();
    let (last, main) = (photos.len(), all.iter().find(|photo| photo.subject == PhotoSubject::Hotel));
    let position = |index: Option<usize>| -> Option<usize> { Some(photos.get(index?)?.0) };
    let rooms =
        desk.hotel.room_types.iter().map(|room| json!({ "id": room.id.to_string(), "name": room.name }));
    let photo = |(index, (_, photo)): (usize, &(usize, &Photo))| {
        let room =
            if let PhotoSubject::RoomType(id) = photo.subject { id.to_string() } else { String::new() };
        json!({
            "id": photo.id.to_string(), "src": photo.path(480), "large": photo.path(photo.width()),
            "alt_text": photo.alt_text, "size": format!("{} × {}", photo.width(), photo.height),
            "position": index + 1, "is_main": main == Some(*photo), "room": room,
            "earlier": position(index.checked_sub(1)), "later": position(Some(index + 1)),
        })
    };
    let view = json!({
        "photos": photos.iter().enumerate().map(photo).collect::<Vec<_>>(), "refused": refused, "max": PHOTOS_MAX,
        "left": PHOTOS_MAX.saturating_sub(last), "links": desk.hotel.photos.len(), "rooms": rooms.collect::<Vec<_>>(),
    });
    desk.page(context, "desk/photos.html", Section::Hotel, "desk-photos", view)
}

/// Adds the photos of a form with files.
#[handler]
pub(super) async fn add(
    request: &Request,
    mut context: PageContext,
    Path(hotel): Path<String>,
    mut form: Multipart,
) -> Result<Response, PageError> {
    // Before the body is read.
    Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let mut fields = Fields::default();
    let mut files = Vec::new();
    while let Some(field) = form.next_field().await.map_err(|_| PageError::BadRequest)? {
        let name = field.name().unwrap_or_default().to_owned();
        let file_name = field.file_name().map(str::to_owned);
        let bytes = field.bytes().await.map_err(|_| PageError::BadRequest)?;
        match file_name {
            Some(file_name) if !bytes.is_empty() => files.push((file_name, bytes)),
            // A form without a chosen file has an empty one.
            Some(_) => {}
            None => fields.0.push((name, String::from_utf8_lossy(&bytes).into_owned())),
        }
    }
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let api = InProcess::of(request).ok_or_else(|| PageError::Internal("no operations".into()))?;
    let api = api.with_token(desk.call.token.as_deref().unwrap_or_default());
    let id = desk.hotel.id.to_string();
    let mut refused = Vec::new();
    let subject = fields.get("subject");
    let is_logo = subject == "logo";
    let count = files.len();
    for (name, bytes) in files {
        let mut body = json!({ "image": BASE64.encode(&bytes), "logo": is_logo });
        if !is_logo && !subject.is_empty() {
            body["room_type_id"] = subject.into();
        }
        let added: Result<Value, Problem> = api.post(&["v1", "properties", &id, "photos"], &body).await;
        if let Err(problem) = added {
            let why = problem.errors().first().map(|error| error.detail.clone());
            let why = why.or_else(|| problem.detail_text().map(str::to_owned));
            refused.push(format!("{name}: {}", why.unwrap_or_else(|| problem.kind().title.to_owned())));
        }
    }
    if count == 0 {
        refused.push(text!(context.locale, "desk-choose-file-first"));
    }
    if is_logo {
        match refused.first() {
            Some(why) => context.flash("failed", text!(context.locale, "desk-nothing-saved-why", why = why)),
            None => context.flash("", text!(context.locale, "desk-logo-saved-guests-see")),
        }
        return Ok(context.redirect(&desk.href(WEBSITE)));
    }
    if !refused.is_empty() {
        return page(&mut context, &desk, refused).await;
    }
    context
        .flash("", text!(context.locale, if count == 1 { "desk-photo-added" } else { "desk-photos-added" }));
    Ok(context.redirect(&desk.href("/photos")))
}

/// Changes the description or the place of a photo, or removes it.
#[handler]
pub(super) async fn change(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let hotel = desk.hotel.id;
    let photo: PhotoId = fields.get("photo").parse().map_err(|_| PageError::BadRequest)?;
    let client = context.client().clone();
    let changed = match fields.get("do") {
        "remove" => client.call(&desk.call, RemovePhoto { hotel, photo }).await,
        "move" => {
            let position = Some(fields.get("position").parse().map_err(|_| PageError::BadRequest)?);
            client
                .call(
                    &desk.call,
                    UpdatePhoto { hotel, photo, alt_text: None, position, expect: None, subject: None },
                )
                .await
        }
        _ => {
            let alt_text = Some(fields.get("alt_text").to_owned());
            let subject =
                Some(fields.get("subject").parse().map_or(PhotoSubject::Hotel, PhotoSubject::RoomType));
            client
                .call(
                    &desk.call,
                    UpdatePhoto { hotel, photo, alt_text, position: None, expect: None, subject },
                )
                .await
        }
    };
    match changed {
        Ok(_) => context.flash("", text!(context.locale, "desk-saved-guests-see-change")),
        Err(Failure::Refused(Refusal::NoSuchPhoto)) => {
            context.flash("heed", text!(context.locale, "desk-someone-else-removed-photo"));
        }
        Err(Failure::Refused(refusal)) => {
            context.flash("heed", wording::Worded::words(&refusal, context.locale))
        }
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect(&desk.href(if fields.get("subject") == "logo" { WEBSITE } else { "/photos" })))
}
