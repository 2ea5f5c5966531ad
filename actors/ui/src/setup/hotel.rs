//! The steps of the set-up that make a hotel, with the forms of the desk's settings. Each saves its subject, and the last one puts the
//! hotel on sale. Their addresses have its id.

use contracts::reservations::GetManagedHotel;
use domain::input::HotelInput;
use domain::{Cancellation, CancellationPolicy, Days, NamedPaymentTerms, Season};
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use crate::kit::{Fields, Locale, PageContext, PageError, template, text};
use crate::parts::hotel::{Editor, Outcome, Sheet, location, rate_plans, subjects};
use crate::parts::operator::Operator;

/// In their order.
pub(super) const STEPS: [&str; 7] = ["hotel", "country", "rooms", "taxes", "seasons", "terms", "prices"];

#[derive(Serialize)]
struct StepPage {
    sheet: Sheet,
    hotel: Option<String>,
    back: Option<&'static str>,
}

template!(StepPage, "setup/hotel.html");

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let call = Operator::signed_in(&mut context).await?.call;
    let at = STEPS.iter().position(|step| context.path().ends_with(step)).ok_or(PageError::NotFound)?;
    // After Back, the first step has no id in its address, and must not make a second hotel.
    let hotel = match fields.one::<domain::HotelId, _>("hotel") {
        Some(hotel) => Some(hotel),
        None => super::account::own_hotel(&mut context).await?,
    };
    let stored = match hotel {
        Some(hotel) => Some(
            context.client().call(&call, GetManagedHotel { hotel }).await.map_err(|_| PageError::NotFound)?,
        ),
        None if at == 0 => None,
        None => return Ok(context.redirect("/setup/hotel")),
    };
    let mut input = stored.as_ref().map_or_else(HotelInput::blank, |stored| HotelInput::of(&stored.hotel));
    // The last step puts the hotel on sale.
    if let Some(id) =
        hotel.filter(|_| STEPS[at] == "prices" && input.hotel.taxes.is_empty() && !input.hotel.without_vat)
    {
        return Ok(context.redirect(&format!("/setup/taxes?hotel={id}")));
    }
    context.currency = input.hotel.currency;
    suggest(&mut input, STEPS[at], context.locale);
    let plan = input.rate_plans().find(|one| one.plan.active).map(|one| one.plan.id);
    let editor = Editor { context: &context, call: &call, fields: &fields, stored: stored.as_ref(), input };
    let outcome = match STEPS[at] {
        "hotel" => location::create(editor).await?,
        "rooms" => subjects::edit(editor, "room-types").await?,
        "prices" => rate_plans::edit(editor, plan).await?,
        subject => subjects::edit(editor, subject).await?,
    };
    match outcome {
        Outcome::Saved(saved) => {
            Ok(context.redirect(&format!("{}?hotel={}", super::step_after(STEPS[at]), saved.hotel.id)))
        }
        Outcome::Shown(sheet) => {
            let title = text!(context.locale, &format!("settings-{}", sheet.subject));
            let hotel = stored.map(|stored| stored.hotel.id.to_string());
            let back = at.checked_sub(1).map(|at| STEPS[at]);
            super::show(&mut context, STEPS[at], &title, &StepPage { sheet, hotel, back })
        }
    }
}

/// Begins a step with what most small hotels have.
fn suggest(input: &mut HotelInput, step: &str, locale: Locale) {
    let hotel = &mut input.hotel;
    match step {
        "seasons" if hotel.seasons.is_empty() => {
            // The nights from Friday and from Saturday.
            hotel.seasons.push(Season {
                name: text!(locale, "settings-weekend"),
                nights: Days { weekdays: 0b011_0000, ..Days::ALL },
            });
        }
        "terms" if hotel.cancellation_policies.is_empty() => {
            let name = text!(locale, "settings-first-policy");
            hotel.payment_terms.push(NamedPaymentTerms { name: name.clone(), payment: Default::default() });
            let cancellation = Cancellation::new(Some(24), 100);
            hotel.cancellation_policies.push(CancellationPolicy { name, cancellation });
        }
        "prices" => hotel.active = true,
        _ => {}
    }
}
