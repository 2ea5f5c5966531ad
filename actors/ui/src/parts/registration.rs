//! The registration form, which the guest's online check-in and the front desk share.

use contracts::reservations::{InvalidField, PostalAddress, Refusal, Register, RegisteredGuest, Reservation};
use contracts::users::NAME_CHARS_MAX;
use domain::input::Country;
use domain::{Date, TimeOfDay};
use group::{Call, Failure};
use input::{Input, List, Text};
use serde::Serialize;

use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, text};

/// The most guests in the form. The API takes those of larger groups.
const GUESTS_MAX: usize = 30;

#[derive(Clone, Input)]
pub(crate) struct RegistrationInput {
    #[input(List<GuestInput, 1, GUESTS_MAX>)]
    guests: Vec<GuestInput>,
    #[input(Text<1, 200>)]
    street: String,
    #[input(Text<0, 20>, default)]
    postcode: String,
    #[input(Text<1, 120>)]
    city: String,
    #[input(Country)]
    country: String,
    arrival: Option<TimeOfDay>,
}

#[derive(Clone, Default, Input)]
struct GuestInput {
    #[input(Text<1, NAME_CHARS_MAX>)]
    name: String,
    born_on: Option<Date>,
    /// The name of a country.
    #[input(Option<Text<1, 60>>)]
    nationality: Option<String>,
}

/// The data of the macro `registration_fields`.
#[derive(Serialize)]
pub(crate) struct RegistrationView {
    form: FormView,
}

/// The codes and names of all countries, by name.
pub(crate) fn countries(locale: Locale) -> Vec<(&'static str, &'static str)> {
    let named = |country: &gazetteer::Country| {
        (country.code, language::country(locale, country.code).unwrap_or(country.name))
    };
    let mut countries: Vec<_> = gazetteer::countries().iter().map(named).collect();
    countries.sort_by_cached_key(|(_, name)| language::folded(name));
    countries
}

/// The form with the values that are stored, or else with the names that the booking has.
pub(crate) fn form(context: &PageContext, reservation: &Reservation) -> Form<RegistrationInput> {
    let named = |code: &String| language::country(context.locale, code).unwrap_or(code).to_owned();
    let (guests, address): (Vec<_>, _) = match &reservation.registration {
        Some(stored) => {
            let guests = stored.guests.iter().map(|guest| GuestInput {
                name: guest.name.clone(),
                born_on: guest.born_on,
                nationality: guest.nationality.as_ref().map(named),
            });
            (guests.take(GUESTS_MAX).collect(), stored.address.clone())
        }
        None => {
            let booker = &reservation.guest.name;
            let others = reservation.stays.iter().filter_map(|stay| stay.guest_name.as_ref());
            let names =
                std::iter::once(booker).chain(others.filter(|name| *name != booker)).take(rows(reservation));
            let guests = names.map(|name| GuestInput { name: name.clone(), ..GuestInput::default() });
            (guests.collect(), PostalAddress::default())
        }
    };
    let (PostalAddress { street, postcode, city, .. }, details) = (address, &reservation.details);
    let (country, arrival) = (details.country.clone().unwrap_or_default(), details.arrival);
    Form::showing(context, RegistrationInput { guests, street, postcode, city, country, arrival })
}

fn rows(reservation: &Reservation) -> usize {
    GUESTS_MAX.min(reservation.guests() as usize)
}

/// The form with a row for each guest of the booking.
pub(crate) fn view(
    locale: Locale,
    reservation: &Reservation,
    mut form: Form<RegistrationInput>,
) -> RegistrationView {
    form.pad("/guests", rows(reservation));
    form.offer("/country", countries(locale).into_iter().map(|(code, name)| Choice::new(code, name)));
    RegistrationView { form: form.view() }
}

/// Saves the form if it was posted and is valid, and returns whether it has.
pub(crate) async fn save(
    context: &PageContext,
    call: &Call,
    reservation: &Reservation,
    form: &mut Form<RegistrationInput>,
    fields: &Fields,
) -> Result<bool, PageError> {
    let Some(input) = form.submitted(context, fields)? else { return Ok(false) };
    let RegistrationInput { guests: typed, street, postcode, city, country, arrival } = input;
    let (locale, mut guests) = (context.locale, Vec::new());
    for (index, GuestInput { name, born_on, nationality }) in typed.into_iter().enumerate() {
        let code = nationality.map(|name| country_named(locale, &name));
        if code == Some(None) {
            form.reject(&format!("/guests/{index}/nationality"), text!(locale, "register-nationality-wrong"));
        }
        guests.push(RegisteredGuest { name, born_on, nationality: code.flatten().map(str::to_owned) });
    }
    if !form.is_valid() {
        return Ok(false);
    }
    let address = PostalAddress { street, postcode, city, country };
    let request = Register { reservation: reservation.id, guests, address, arrival, expect: None };
    match context.client().call(call, request).await {
        Err(Failure::Refused(Refusal::Invalid(InvalidField::BirthDate))) => {
            form.fail(text!(locale, "register-wrong"), text!(locale, "register-born-wrong"));
            Ok(false)
        }
        result => Ok(form.outcome(result)?.is_some()),
    }
}

/// The code of a country, by its name in the page's language or in the gazetteer.
fn country_named(locale: Locale, typed: &str) -> Option<&'static str> {
    let listed =
        countries(locale).into_iter().find(|(_, name)| language::folded(name) == language::folded(typed));
    listed.map(|(code, _)| code).or_else(|| Some(gazetteer::Cities::new().country_named(typed)?.code))
}
