//! The registration form, which the guest's online check-in and the front desk share.

use contracts::reservations::{InvalidField, PostalAddress, Refusal, Register, RegisteredGuest, Reservation};
use group::{Call, Failure};
use serde_json::{Value, json};

use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::view::Form;

/// The fields besides those of each guest.
const FIELDS: [&str; 5] = ["street", "postcode", "city", "country", "arrival"];
/// The most guests in the form. The API takes those of larger groups.
const GUESTS_MAX: u32 = 30;

/// The codes and names of all countries, by name.
pub(crate) fn countries(locale: Locale) -> Vec<(&'static str, &'static str)> {
    let named = |country: &gazetteer::Country| {
        (country.code, language::country(locale, country.code).unwrap_or(country.name))
    };
    let mut countries: Vec<_> = gazetteer::countries().iter().map(named).collect();
    countries.sort_by_cached_key(|(_, name)| language::folded(name));
    countries
}

/// The values of the form: those that are stored, or else the names that the booking has.
pub(crate) fn stored(reservation: &Reservation) -> Fields {
    let mut fields = Vec::new();
    let mut set = |name: String, value: Option<String>| fields.extend(value.map(|value| (name, value)));
    set("arrival".into(), reservation.details.arrival.map(|time| time.to_string()));
    set("country".into(), reservation.details.country.clone());
    let Some(registration) = &reservation.registration else {
        let others = reservation
            .stays
            .iter()
            .filter_map(|stay| stay.guest_name.as_ref())
            .filter(|name| **name != reservation.guest.name);
        (1..)
            .zip(std::iter::once(&reservation.guest.name).chain(others))
            .for_each(|(nth, name)| set(format!("name-{nth}"), Some(name.clone())));
        return Fields(fields);
    };
    let PostalAddress { street, postcode, city, .. } = registration.address.clone();
    FIELDS.into_iter().zip([street, postcode, city]).for_each(|(name, value)| set(name.into(), Some(value)));
    for (nth, guest) in (1..).zip(registration.guests.clone()) {
        set(format!("name-{nth}"), Some(guest.name));
        set(format!("born-{nth}"), guest.born_on.map(|date| date.to_string()));
        set(format!("nationality-{nth}"), guest.nationality);
    }
    Fields(fields)
}

/// The form with these values and no errors.
pub(crate) fn form(fields: &Fields) -> Form {
    Form::typed(&FIELDS, fields)
}

/// The data of the macro `registration`.
pub(crate) fn view(locale: Locale, reservation: &Reservation, fields: &Fields, form: &Form) -> Value {
    let guest = |nth| {
        let [name, born, nationality] =
            ["name", "born", "nationality"].map(|field| fields.get(&format!("{field}-{nth}")));
        let country =
            gazetteer::country(nationality).and_then(|country| language::country(locale, country.code));
        json!({ "name": name, "born": born, "nationality": country.unwrap_or(nationality) })
    };
    let guests: Vec<_> = (1..=reservation.guests().min(GUESTS_MAX)).map(guest).collect();
    json!({ "form": form, "guests": guests, "countries": countries(locale) })
}

/// Saves a form that was sent. The inner error is the form with its errors.
pub(crate) async fn save(
    context: &PageContext,
    call: &Call,
    reservation: &Reservation,
    fields: &Fields,
) -> Result<Result<(), Form>, PageError> {
    let (locale, mut form) = (context.locale, form(fields));
    for name in ["street", "city", "country"].into_iter().filter(|name| fields.get(name).is_empty()) {
        form.field_error(name, text!(locale, "register-missing"));
    }
    let (mut guests, names) = (Vec::new(), countries(locale));
    for nth in 1..=GUESTS_MAX {
        let [name, born, nationality] =
            ["name", "born", "nationality"].map(|field| fields.get(&format!("{field}-{nth}")));
        let listed = names
            .iter()
            .find(|(_, name)| language::folded(name) == language::folded(nationality))
            .map(|(code, _)| *code);
        let code = listed.or_else(|| Some(gazetteer::Cities::new().country_named(nationality)?.code));
        let guest = RegisteredGuest {
            name: name.to_owned(),
            born_on: born.parse().ok(),
            nationality: code.map(str::to_owned),
        };
        if guest.born_on.is_none() && !born.is_empty() {
            form.fail(&text!(locale, "register-wrong"), &text!(locale, "register-born-wrong"));
        } else if guest.nationality.is_none() && !nationality.is_empty() {
            form.fail(
                &text!(locale, "register-wrong"),
                &format!("{}: {nationality}", text!(locale, "register-nationality")),
            );
        }
        guests.extend(Some(guest).filter(|_| nth == 1 || [name, born, nationality] != [""; 3]));
    }
    if !form.is_valid() {
        return Ok(Err(form));
    }
    let [street, postcode, city, country, arrival] = FIELDS.map(|name| fields.get(name).to_owned());
    let address = PostalAddress { street, postcode, city, country };
    let request = Register { reservation: reservation.id, guests, address, arrival: arrival.parse().ok() };
    let why = match context.client().call(call, request).await {
        Ok(_) => return Ok(Ok(())),
        Err(Failure::Refused(Refusal::Invalid(InvalidField::BirthDate))) => {
            text!(locale, "register-born-wrong")
        }
        Err(Failure::Refused(Refusal::Invalid(why))) if why.field() == "guests" => {
            format!("{}: {}", text!(locale, "register-name"), text!(locale, "register-missing"))
        }
        Err(Failure::Refused(_)) => String::new(),
        Err(failure) => return Err(failure.into()),
    };
    form.fail(&text!(locale, "register-wrong"), &why);
    Ok(Err(form))
}
