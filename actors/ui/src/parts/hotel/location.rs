//! The forms for the place of a hotel, and for a new hotel. Empty fields are completed from the gazetteer.

use domain::input::{Country, Email, ZoneName};
use domain::{Currency, Hotel, HotelId};
use gazetteer::{Cities, CityRecord, Lookup, Whereabouts};
use input::{Input, Text};

use super::{Editor, Outcome};
use crate::kit::form::Choice;
use crate::kit::{Form, Locale, PageError, text};
use crate::parts::registration::countries;

#[derive(Clone, Input)]
struct Place {
    /// Only its name and address.
    #[input(flatten)]
    hotel: Hotel,
    #[input(Option<Country>)]
    in_country: Option<String>,
    /// A town of the gazetteer, for a place that it lacks.
    #[input(Text<0, 120>, default)]
    near: String,
    /// A link to a map, or coordinates.
    #[input(Text<0, 2_000>, default)]
    position: String,
    #[input(Option<ZoneName>)]
    own_time_zone: Option<String>,
    #[input(Option<Text<3, 3>>)]
    own_currency: Option<String>,
    #[input(Email)]
    contact: String,
}

pub(super) async fn edit(editor: Editor<'_>) -> Result<Outcome, PageError> {
    let members =
        ["address", "postcode", "city", "region", "in_country", "near", "position", "own_time_zone"];
    let warnings = warnings(editor.context.locale, &editor.input.hotel);
    Ok(submit(editor, "location", &members).await?.with_warnings(warnings))
}

/// The form for a new hotel, which goes on sale when it has prices.
pub(crate) async fn create(editor: Editor<'_>) -> Result<Outcome, PageError> {
    let members =
        ["name", "contact", "address", "postcode", "city", "in_country", "near", "position", "own_currency"];
    // The currency cannot be changed later.
    let shown = members.len() - usize::from(editor.stored.is_some());
    submit(editor, "new-hotel", &members[..shown]).await
}

async fn submit(editor: Editor<'_>, subject: &'static str, members: &[&str]) -> Result<Outcome, PageError> {
    let locale = editor.context.locale;
    let hotel = editor.input.hotel.clone();
    let is_new = editor.stored.is_none();
    let mut place = Place { contact: hotel.email.clone().unwrap_or_default(), ..Place::blank() };
    if !is_new {
        place.position =
            hotel.exact_position().map(|(north, east)| format!("{north}, {east}")).unwrap_or_default();
        (place.in_country, place.own_time_zone) =
            (Some(hotel.country.clone()), Some(hotel.time_zone.clone()));
    }
    let mut form = Form::showing_only(editor.context, Place { hotel, ..place }, members);
    form.offer("/in_country", countries(locale).into_iter().map(|(code, name)| Choice::new(code, name)));
    let saved = editor.submit(subject, form, |place, form, edit| {
        match place.or_stored(&edit.input.hotel).locate(is_new) {
            Ok(mut hotel) if is_new || hotel.country != edit.input.hotel.country => {
                super::country::adopt(&mut hotel, &edit.input.hotel, subject == "new-hotel", locale);
                edit.input.hotel = hotel;
            }
            Ok(hotel) => edit.input.hotel = hotel,
            Err(mut errors) => {
                // Without a city, its own error is the cause of these.
                errors.retain(|(field, _)| {
                    !form.typed("/city").is_empty() || !["/near", "/in_country"].contains(field)
                });
                errors.into_iter().for_each(|(field, why)| form.reject(field, text!(locale, why)));
            }
        }
    });
    saved.await
}

impl Place {
    /// An approximate position is not shown in its field, and stays while the town is the same.
    fn or_stored(mut self, stored: &Hotel) -> Self {
        let is_same = self.hotel.city == stored.city && self.in_country.as_ref() == Some(&stored.country);
        if stored.approximate_position && is_same && self.position.is_empty() {
            self.position = format!("{}, {}", stored.latitude, stored.longitude);
        }
        self
    }

    /// Each error is the path of a field, and the key of a message.
    fn locate(self, is_new: bool) -> Result<Hotel, Vec<(&'static str, &'static str)>> {
        let cities = Cities::new();
        let mut hotel = self.hotel;
        let country = self.in_country.as_deref();
        let near = (!self.near.is_empty()).then(|| known_city(&cities, &self.near, country, None)).flatten();
        let pasted = position(&self.position);
        // A pasted link is more exact than a town. The stored coordinates are not, if a town was entered.
        let typed = pasted.filter(|typed| near.is_none() || *typed != (hotel.latitude, hotel.longitude));
        let centre = |city: CityRecord| (city.latitude, city.longitude);
        let known = known_city(&cities, &hotel.city, country, typed.or(near.map(centre)));
        let point = typed.or(known.or(near).map(centre));
        // Not taken from the nearest city, which may be across a border: the country decides the currency.
        let country = country.or(known.map(|city| city.country));
        let usual = country.and_then(gazetteer::country).map(|country| country.currency.to_owned());
        let code = self.own_currency.or(usual);
        let currency =
            code.as_ref().and_then(|code| input::read::<Currency>(&code.to_uppercase().into()).ok());
        let is_unplaced = point.is_none() && self.near.is_empty() && self.position.is_empty();
        let lacks_currency = is_new && currency.is_none() && (code.is_some() || country.is_some());
        let checks = [
            (near.is_none() && !self.near.is_empty(), "/near", "settings-unknown-town"),
            (pasted.is_none() && !self.position.is_empty(), "/position", "settings-no-position"),
            (is_unplaced, "/near", "settings-small-place"),
            (country.is_none(), "/in_country", "settings-choose-country"),
            (lacks_currency, "/own_currency", "settings-no-currency"),
        ];
        let errors: Vec<_> =
            checks.into_iter().filter_map(|(fails, field, why)| fails.then_some((field, why))).collect();
        let Some((point, country)) = point.zip(country).filter(|_| errors.is_empty()) else {
            return Err(errors);
        };
        let nearest = known.or_else(|| cities.nearest_in(country, point).map(|(city, _)| city));
        let zone = self.own_time_zone.or(nearest.map(|city| city.time_zone.to_owned()));
        // A text that selects a city may be its code, or be followed by its region.
        if let Some(city) = known.filter(|city| !cities.is_usual_name(city, &hotel.city)) {
            hotel.city = city.name.to_owned();
        }
        let is_unmoved = point == (hotel.latitude, hotel.longitude);
        hotel.approximate_position = typed.is_none() || (hotel.approximate_position && is_unmoved);
        (hotel.latitude, hotel.longitude) = point;
        (hotel.country, hotel.time_zone) = (country.to_owned(), zone.unwrap_or_else(|| "UTC".to_owned()));
        hotel.email = Some(self.contact).filter(|email| !email.is_empty());
        if let Some(currency) = currency.filter(|_| is_new) {
            hotel.currency = currency;
            (hotel.reference, hotel.active) = (reference(&hotel.name, &hotel.city), false);
            hotel.id = HotelId::of_reference(&hotel.reference);
        }
        Ok(hotel)
    }
}

/// The same for the same name and city, so that a form that is sent twice creates one hotel.
fn reference(name: &str, city: &str) -> String {
    let words = format!("{name} {city}").to_lowercase();
    let words = words.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-").chars().take(100).collect()
}

fn known_city(
    cities: &Cities,
    town: &str,
    country: Option<&str>,
    position: Option<(f64, f64)>,
) -> Option<CityRecord> {
    let selected =
        |text: &str| cities.first(&Lookup { text, languages: &[], hotels: &|_| 0 }).map(|(city, _)| city);
    match (country, position) {
        (None, None) => selected(town),
        (Some(country), None) => {
            selected(&format!("{town}, {country}")).filter(|city| city.country == country)
        }
        // The position decides. A further name of a city nearby may be the hotel's own village.
        (_, Some((latitude, longitude))) => {
            let name = gazetteer::town_name(town);
            let mut named =
                cities.named(name).into_iter().filter(|city| country.is_none_or(|code| code == city.country));
            named.find(|city| {
                cities.is_usual_name(city, name)
                    && cities.of_hotel(name, city.country, latitude, longitude) == Some(*city)
            })
        }
    }
}

/// Latitude and longitude, as maps show them or as their links contain them.
fn position(typed: &str) -> Option<(f64, f64)> {
    let typed = typed.replace("%2C", ",").replace("%2c", ",").replace("%7E", "~");
    let pair = |latitude: &str, longitude: &str| {
        let degrees = |text: &str, max: f64| {
            text.trim().replace(',', ".").parse().ok().filter(|degrees: &f64| degrees.abs() <= max)
        };
        Some((degrees(latitude, 90.0)?, degrees(longitude, 180.0)?))
    };
    if !typed.contains([':', '/']) {
        let (latitude, longitude) = typed
            .split_once(';')
            .or_else(|| typed.split_once(", "))
            .or_else(|| typed.split_once([',', ' ']))?;
        return pair(latitude, longitude);
    }
    // The marked place comes before the centre of the map. Each mark is followed by the numbers, after so many others.
    let marks = [
        ("!3d", 0),
        ("mlat=", 0),
        ("coordinate=", 0),
        ("query=", 0),
        ("q=", 0),
        ("ll=", 0),
        ("geo:", 0),
        ("cp=", 0),
        ("@", 0),
        ("map=", 1),
    ];
    marks.into_iter().find_map(|(mark, skipped)| {
        let rest = typed.split_once(mark)?.1.replace("!4d", ",").replace("&mlon=", ",");
        let mut numbers = rest.split([',', '~', '/', '&', '!', '#', '?', ';']).skip(skipped);
        pair(numbers.next()?, numbers.next()?)
    })
}

/// The stored values that do not fit the coordinates, as sentences.
fn warnings(locale: Locale, hotel: &Hotel) -> Vec<String> {
    let Hotel { city, country, time_zone, .. } = hotel;
    let position = (hotel.latitude, hotel.longitude);
    let doubts = Cities::new().doubts(&Whereabouts { city, country, position, time_zone });
    let sentence = |doubt: gazetteer::Doubt| match doubt.field {
        "country" => text!(locale, "settings-doubtful-country"),
        "time_zone" => text!(locale, "settings-doubtful-time-zone", zone = time_zone),
        _ => text!(locale, "settings-doubtful-city", city = city),
    };
    let approximate = hotel.approximate_position.then(|| text!(locale, "settings-approximate-position"));
    doubts.into_iter().map(sentence).chain(approximate).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_position_is_read_as_maps_show_it_and_from_their_links() {
        for typed in [
            "45.899, -6.128",
            "45.899,-6.128",
            "45.899 -6.128",
            "45,899; -6,128",
            "45,899, -6,128",
            "https://www.google.com/maps/place/Inn/@45.8,-6.1,17z/data=!3m1!4b1!8m2!3d45.899!4d-6.128!16s",
            "https://www.google.com/maps/@45.899,-6.128,15z?entry=ttu",
            "https://maps.google.com/?q=45.899%2C-6.128",
            "https://www.openstreetmap.org/#map=17/45.899/-6.128",
            "https://www.openstreetmap.org/?mlat=45.899&mlon=-6.128#map=9/45.1/-6.1",
            "https://maps.apple.com/?q=Inn&ll=45.899,-6.128&z=10",
            "https://www.bing.com/maps?cp=45.899%7E-6.128&lvl=16",
            "geo:45.899,-6.128?z=19",
        ] {
            assert_eq!(position(typed), Some((45.899, -6.128)), "{typed}");
        }
        for wrong in ["", "45.899", "north, east", "91, 0", "NaN, 0", "https://maps.app.goo.gl/a1B2"] {
            assert_eq!(position(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn empty_fields_are_completed_and_a_town_is_never_replaced() {
        for (city, country, near, position, expected) in [
            ("Annecy", "", "", "", Ok("Annecy FR Europe/Paris EUR")),
            ("Springfield, Illinois", "", "", "", Ok("Springfield US America/Chicago USD")),
            ("Paris", "US", "", "", Ok("Paris US America/Chicago USD")),
            ("Paris", "", "", "33.66, -95.55", Ok("Paris US America/Chicago USD")),
            ("Zermatt", "CH", "", "46.02, 7.75", Ok("Zermatt CH Europe/Zurich CHF")),
            ("Newcastle", "GB", "", "54.22, -5.89", Ok("Newcastle GB Europe/London GBP")),
            ("Ettal", "DE", "Garmisch-Partenkirchen", "", Ok("Ettal DE Europe/Berlin EUR")),
            ("Ettal", "DE", "Oberau", "", Err("/near")),
            ("Vail", "", "", "", Err("/near")),
            ("Vail", "", "", "39.64, -106.37", Err("/in_country")),
        ] {
            let hotel = Hotel { city: city.into(), ..Hotel::default() };
            let in_country = Some(country.to_owned()).filter(|code| !code.is_empty());
            let found =
                Place { hotel, in_country, near: near.into(), position: position.into(), ..Place::blank() }
                    .locate(true);
            let found =
                found.map(|one| format!("{} {} {} {}", one.city, one.country, one.time_zone, one.currency));
            assert_eq!(found.map_err(|errors| errors[0].0), expected.map(str::to_owned), "{city}");
        }
    }

    #[test]
    fn all_errors_of_a_place_are_reported() {
        let hotel = Hotel { city: "Vail".into(), ..Hotel::default() };
        let place =
            Place { hotel, position: "north".into(), own_currency: Some("QQQ".into()), ..Place::blank() };
        let fields: Vec<_> = place.locate(true).unwrap_err().iter().map(|(field, _)| *field).collect();
        assert_eq!(fields, ["/position", "/in_country", "/own_currency"]);
    }

    #[test]
    fn a_reference_is_that_of_name_and_city() {
        assert_eq!(reference("Inn by the Lake", "Annecy"), "inn-by-the-lake-annecy");
        assert_eq!(reference("  L’Étoile ★ ", "Saint-Malo"), "l-étoile-saint-malo");
        assert_eq!(reference(&"long ".repeat(60), "Bath").chars().count(), 100);
    }
}
