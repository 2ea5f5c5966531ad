//! The hotel's own data: texts, photos, taxes, room types and rates. Changes go through the operations of the REST API, so that
//! both have the same rules.

mod conflict;
pub(super) mod fields;
pub(super) mod invoicing;
pub(super) mod selling;
mod table;
mod taxes;
pub(super) mod terms;
mod tourist_taxes;
pub(super) mod translations;
pub(super) mod website;

use contracts::HotelTask;
use domain::{Hotel, RoomType};
use edge::{InProcess, Problem, problem_types};
use poem::web::Path;
use poem::{Request, Response, handler};
use serde_json::{Value, json};

use super::frame::{Desk, Section};
use super::location::{self, Location};
use crate::kit::{Fields, Locale, PageContext, PageError, text};

#[handler]
pub(super) async fn show(mut context: PageContext, Path(hotel): Path<String>) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    page(&mut context, &desk, None).await
}

/// A failed save: the form, the input, and the reason.
struct Refused<'a> {
    form: String,
    typed: &'a Fields,
    problem: Problem,
}

async fn page(
    context: &mut PageContext,
    desk: &Desk,
    refused: Option<Refused<'_>>,
) -> Result<Response, PageError> {
    let typed =
        |form: &str| refused.as_ref().filter(|refused| refused.form == form).map(|refused| refused.typed);
    let hotel = &desk.hotel;
    let rooms = hotel.room_types.iter().map(|room| {
        let id = room.id.to_string();
        let values = fields::room_values(context, hotel, Some(room), typed(&id));
        json!({ "id": id, "title": room.name, "active": room.active, "form": values, "open": typed(&id).is_some() })
    });
    let rooms: Vec<_> = rooms.collect();
    let faults = refused
        .as_ref()
        .map(|refused| json!({ "form": refused.form, "errors": reasons(context.locale, &refused.problem) }));
    let view = json!({
        "version": desk.version, "details": fields::details(context.locale, hotel, typed("details")),
        "taxes": taxes::lines(hotel, typed("taxes")),
        "tourist_taxes": tourist_taxes::lines(context, hotel, typed("tourist-taxes")), "rooms": rooms, "refused": faults,
        "meal_plans": fields::meal_plans(context), "extras": hotel.extras.len(), "promotions": hotel.promotions.len(),
        "new_room": fields::room_values(context, hotel, None, typed("new")), "adding": typed("new").is_some(),
        "location": location::values(hotel, typed("location")), "warnings": location::warnings(context.locale, hotel),
        "currency": hotel.currency.to_string(), "id": hotel.id.to_string(), "reference": hotel.reference,
    });
    desk.page(context, "desk/settings.html", Section::Hotel, "desk-hotel", view)
}

/// Saves one of the forms: `details`, `location`, `taxes`, `tourist-taxes`, the id of a room type, or `new` for another room type.
#[handler]
pub(super) async fn save(
    request: &Request,
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let property = Property::read(request, &desk).await?;
    let form = fields.get("form").to_owned();
    let saved = match form.as_str() {
        "details" => {
            property.patch(&[], &fields::details_body(context.locale, &desk.hotel, &fields), &fields).await?
        }
        "location" => match Location::of(&fields) {
            Ok(location) => {
                let mut body = json!({});
                location.add_to(&mut body, &fields);
                property.patch(&[], &body, &fields).await?
            }
            Err((_, why)) => Err(Problem::new(&problem_types::INVALID).detail(text!(context.locale, why))),
        },
        "taxes" => property.patch(&[], &taxes::body(&fields), &fields).await?,
        "tourist-taxes" => {
            property.patch(&[], &tourist_taxes::body(&context, &desk.hotel, &fields), &fields).await?
        }
        "new" => {
            let body = fields::room_body(&context, &desk.hotel, &[], &fields);
            property.api.post(&["v1", "properties", &property.id, "room-types"], &body).await
        }
        id => {
            let room = room_type(&desk.hotel, id).ok_or(PageError::BadRequest)?;
            let body = fields::room_body(&context, &desk.hotel, property.rate_plans(room), &fields);
            property.patch(&["room-types", id], &body, &fields).await?
        }
    };
    match outcome(&mut context, &desk, saved, "/hotel")? {
        Ok(response) => Ok(response),
        Err(problem) => page(&mut context, &desk, Some(Refused { form, typed: &fields, problem })).await,
    }
}

/// The hotel in the REST API, as the signed-in user sees it.
struct Property {
    api: InProcess,
    id: String,
    json: Value,
}

impl Property {
    async fn read(request: &Request, desk: &Desk) -> Result<Self, PageError> {
        let api = InProcess::of(request).ok_or_else(|| PageError::Internal("no operations".into()))?;
        let (api, id) =
            (api.with_token(desk.call.token.as_deref().unwrap_or_default()), desk.hotel.id.to_string());
        let json = api.get(&["v1", "properties", &id], &[]).await.map_err(|_| unavailable())?;
        Ok(Self { api, id, json })
    }

    fn rate_plans(&self, room: &RoomType) -> &[Value] {
        let found = self.json["room_types"]
            .as_array()
            .and_then(|rooms| rooms.iter().find(|one| one["id"] == room.id.to_string()));
        found.and_then(|room| room["rate_plans"].as_array()).map_or(&[], Vec::as_slice)
    }

    /// Changes the resource at `path` below the property, if that still has the version in the form.
    async fn patch(
        &self,
        path: &[&str],
        body: &Value,
        form: &Fields,
    ) -> Result<Result<Value, Problem>, PageError> {
        let version = form.get("version").parse().map_err(|_| PageError::BadRequest)?;
        let saved = self.api.patch(&[&["v1", "properties", &self.id], path].concat(), body, version).await;
        Ok(saved.map_err(|problem| conflict::with_both_versions(problem, &self.json, path, body)))
    }
}

/// The redirect to the desk's page `back` after a save, or the problem to show in the form.
fn outcome(
    context: &mut PageContext,
    desk: &Desk,
    saved: Result<Value, Problem>,
    back: &str,
) -> Result<Result<Response, Problem>, PageError> {
    match saved {
        Ok(_) => context.flash("", text!(context.locale, "desk-saved-guests-see-change")),
        Err(problem) if problem.status().is_server_error() => return Err(unavailable()),
        Err(problem) => return Ok(Err(problem)),
    }
    Ok(Ok(context.redirect(&desk.href(back))))
}

/// The reasons of a failed save, in the words of the forms.
fn reasons(locale: Locale, problem: &Problem) -> Vec<String> {
    if conflict::is_conflict(problem) {
        return conflict::reasons(locale, problem);
    }
    match problem.errors() {
        [] => vec![problem.detail_text().unwrap_or(problem.kind().title).to_owned()],
        errors => errors.iter().map(|error| fields::explain(locale, &error.pointer, &error.detail)).collect(),
    }
}

fn unavailable() -> PageError {
    PageError::Unavailable(group::Unavailable::new(group::Why::Overloaded))
}

fn room_type<'a>(hotel: &'a Hotel, id: &str) -> Option<&'a RoomType> {
    hotel.room_types.iter().find(|room| room.id.to_string() == id)
}
