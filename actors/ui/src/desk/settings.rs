//! The hotel's own data: texts, photos, taxes, room types and rates. Changes go through the operations of the REST API, so that
//! both have the same rules.

pub(super) mod fields;
mod taxes;
mod tourist_taxes;

use contracts::HotelTask;
use domain::{Hotel, RoomType};
use edge::{InProcess, Problem, problem_types};
use poem::web::Path;
use poem::{Request, Response, handler};
use serde_json::{Value, json};

use super::frame::{Desk, Section};
use super::location::{self, Location};
use crate::context::{Fields, PageContext};
use crate::error::PageError;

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
    let faults = refused.as_ref().map(|refused| {
        let errors =
            refused.problem.errors().iter().map(|error| fields::explain(&error.pointer, &error.detail));
        let mut errors: Vec<_> = errors.collect();
        if errors.is_empty() {
            let problem = &refused.problem;
            errors.push(problem.detail_text().unwrap_or(problem.kind().title).to_owned());
        }
        json!({ "form": refused.form, "errors": errors })
    });
    let view = json!({
        "version": desk.version, "details": fields::details(hotel, typed("details")),
        "taxes": taxes::lines(hotel, typed("taxes")),
        "tourist_taxes": tourist_taxes::lines(context, hotel, typed("tourist-taxes")), "rooms": rooms, "refused": faults,
        "meal_plans": fields::meal_plans(context),
        "new_room": fields::room_values(context, hotel, None, typed("new")), "adding": typed("new").is_some(),
        "location": location::values(hotel, typed("location")), "warnings": location::warnings(hotel),
        "currency": hotel.currency.to_string(), "id": hotel.id.to_string(), "reference": hotel.reference,
    });
    desk.page(context, "desk/settings.html", Section::Hotel, "Hotel", view)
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
    let api = InProcess::of(request).ok_or_else(|| PageError::Internal("no operations".into()))?;
    let api = api.with_token(desk.call.token.as_deref().unwrap_or_default());
    let version = fields.get("version").parse().map_err(|_| PageError::BadRequest)?;
    let form = fields.get("form").to_owned();
    let property = desk.hotel.id.to_string();
    let path = ["v1", "properties", property.as_str()];
    let saved: Result<Value, Problem> = match form.as_str() {
        "details" => api.patch(&path, &fields::details_body(&fields), version).await,
        "location" => match Location::of(&fields) {
            Ok(location) => {
                let mut body = json!({});
                location.add_to(&mut body, &fields);
                api.patch(&path, &body, version).await
            }
            Err((_, why)) => Err(Problem::new(&problem_types::INVALID).detail(why)),
        },
        "taxes" => api.patch(&path, &taxes::body(&fields), version).await,
        "tourist-taxes" => {
            api.patch(&path, &tourist_taxes::body(&context, &desk.hotel, &fields), version).await
        }
        "new" => {
            let body = fields::room_body(&context, &desk.hotel, None, &fields);
            api.post(&[path[0], path[1], path[2], "room-types"], &body).await
        }
        id => {
            let room = room_type(&desk.hotel, id).ok_or(PageError::BadRequest)?;
            let body = fields::room_body(&context, &desk.hotel, Some(room), &fields);
            api.patch(&[path[0], path[1], path[2], "room-types", id], &body, version).await
        }
    };
    match saved {
        Ok(_) => {
            context.flash("", "Saved. Guests see the change within seconds.");
            Ok(context.redirect(&desk.href("/hotel")))
        }
        Err(problem) if problem.kind().slug == problem_types::PRECONDITION_FAILED.slug => {
            context.flash("heed", "Nothing was saved, because someone else has changed the hotel in the meantime. Please check it and try again.");
            Ok(context.redirect(&desk.href("/hotel")))
        }
        Err(problem) if problem.status().is_server_error() => {
            Err(PageError::Unavailable(group::Unavailable::new(group::Why::Overloaded)))
        }
        Err(problem) => page(&mut context, &desk, Some(Refused { form, typed: &fields, problem })).await,
    }
}

fn room_type<'a>(hotel: &'a Hotel, id: &str) -> Option<&'a RoomType> {
    hotel.room_types.iter().find(|room| room.id.to_string() == id)
}
