//! A new hotel with its first room type and rate. Administrators and the staff of all hotels create it, and then invite its manager.
//! It goes on sale later, on its own page, when its texts and taxes are complete.

use contracts::users::GetOwnAccount;
use edge::{InProcess, Problem};
use group::Call;
use poem::{Request, Response, handler};
use serde_json::{Value, json};

use super::frame::staff;
use super::location::Location;
use super::settings::fields::{explain, number};
use crate::kit::format::{self, parse_amount};
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::view::Form;

const FIELDS: [&str; 18] = [
    "name",
    "address",
    "city",
    "location",
    "currency",
    "email",
    "room",
    "sleeps",
    "rooms",
    "plan",
    "amount",
    "free",
    "fee",
    "stars",
    "postcode",
    "region",
    "country",
    "time_zone",
];

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let call = staff(&mut context).await?;
    require_creator(&context, &call).await?;
    let mut form = Form::of(&FIELDS);
    for (name, value) in [("sleeps", "2"), ("rooms", "1"), ("free", "24"), ("fee", "100"), ("stars", "0")] {
        form.values.insert(name, value.to_owned());
    }
    form.values.insert("room", text!(context.locale, "desk-double-room"));
    form.values.insert("plan", text!(context.locale, "desk-flexible"));
    page(&mut context, form)
}

fn page(context: &mut PageContext, form: Form) -> Result<Response, PageError> {
    context.form_page(
        "desk/create.html",
        &text!(context.locale, "desk-new-hotel"),
        json!({ "form": form, "desk": null }),
    )
}

/// Whether the user may create hotels.
pub(super) async fn may_create(context: &PageContext, call: &Call) -> bool {
    let account = context.client().call(call, GetOwnAccount).await;
    account.is_ok_and(|account| account.roles.administrator || account.roles.all_hotels)
}

async fn require_creator(context: &PageContext, call: &Call) -> Result<(), PageError> {
    if may_create(context, call).await { Ok(()) } else { Err(PageError::NotFound) }
}

#[handler]
pub(super) async fn create(
    request: &Request,
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = staff(&mut context).await?;
    require_creator(&context, &call).await?;
    let mut form = Form::typed(&FIELDS, &fields);
    let location = match Location::of(&fields) {
        Ok(location) => location,
        Err((field, why)) => {
            form.field_error(field, text!(context.locale, why));
            return page(&mut context, form);
        }
    };
    let hotel = match description(&context, &fields, &location) {
        Ok(hotel) => hotel,
        Err((field, why)) => {
            form.field_error(field, why);
            return page(&mut context, form);
        }
    };
    let api = InProcess::of(request).ok_or_else(|| PageError::Internal("no operations".into()))?;
    let api = api.with_token(call.token.as_deref().unwrap_or_default());
    let created: Result<Value, Problem> = api.post(&["v1", "properties"], &hotel).await;
    match created {
        Ok(created) => {
            context.flash("", text!(context.locale, "desk-hotel-created-check-details"));
            let id = created["id"].as_str().unwrap_or_default();
            Ok(context.redirect(&format!("/desk/{id}/hotel")))
        }
        Err(problem) if problem.kind().slug == "reference-taken" => {
            form.field_error(
                "name",
                text!(context.locale, "desk-there-already-hotel", city = &location.city),
            );
            page(&mut context, form)
        }
        Err(problem) if problem.status().is_server_error() => {
            Err(PageError::Unavailable(group::Unavailable::new(group::Why::Overloaded)))
        }
        Err(problem) => {
            let errors =
                problem.errors().iter().map(|error| explain(context.locale, &error.pointer, &error.detail));
            let errors: Vec<_> = errors.collect();
            let text = match errors.as_slice() {
                [] => problem.detail_text().unwrap_or(problem.kind().title).to_owned(),
                errors => errors.join(" "),
            };
            form.fail(&text!(context.locale, "desk-hotel-not-created"), &text);
            page(&mut context, form)
        }
    }
}

/// The hotel as the operation reads it, or the field that cannot be read and why.
fn description(
    context: &PageContext,
    fields: &Fields,
    location: &Location,
) -> Result<Value, (&'static str, String)> {
    let currency = match fields.get("currency") {
        "" => gazetteer::country(location.country).map_or("", |country| country.currency).to_owned(),
        typed => typed.to_uppercase(),
    };
    let parsed = currency
        .parse::<domain::Currency>()
        .map_err(|_| ("currency", text!(context.locale, "desk-enter-code-of-currency")))?;
    let price = parse_amount(context.locale, fields.get("amount"), format::minor_digits(parsed))
        .filter(|price| price.at_least == price.at_most)
        .ok_or_else(|| ("amount", text!(context.locale, "desk-enter-amount-such")))?;
    let mut cancellation = json!({ "penalty_percent": number(fields.get("fee")) });
    if !fields.get("free").is_empty() {
        cancellation["free_until_hours"] = number(fields.get("free"));
    }
    let email = Some(fields.get("email")).filter(|email| !email.is_empty());
    let mut body = json!({
        "reference": reference(fields.get("name"), &location.city), "name": fields.get("name"),
        "address": fields.get("address"),
        "stars": number(fields.get("stars")), "currency": currency, "email": email, "active": false,
        "room_types": [{
            "name": fields.get("room"), "sleeps": number(fields.get("sleeps")), "rooms": number(fields.get("rooms")),
            "rate_plans": [{ "name": fields.get("plan"), "amount": price.at_most, "cancellation": cancellation }],
        }],
    });
    location.add_to(&mut body, fields);
    Ok(body)
}

/// The hotel's own reference: the same for the same name and city, so that a form that is sent twice creates one hotel.
pub(crate) fn reference(name: &str, city: &str) -> String {
    let words = format!("{name} {city}").to_lowercase();
    let words = words.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").chars().take(100).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reference_is_that_of_name_and_city() {
        assert_eq!(reference("Inn by the Lake", "Annecy"), "inn-by-the-lake-annecy");
        assert_eq!(reference("  L’Étoile ★ ", "Saint-Malo"), "l-étoile-saint-malo");
        assert_eq!(reference(&"long ".repeat(60), "Bath").chars().count(), 100);
    }
}
