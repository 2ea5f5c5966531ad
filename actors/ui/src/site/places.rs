//! Names of cities and countries in the visitor's language.

use contracts::search::{City, PlaceKind};
use language::Language;

use crate::kit::Locale;

/// The name of a place.
pub(super) fn city(locale: Locale, city: &City) -> String {
    match city.kind {
        PlaceKind::City => {
            gazetteer::local_name(locale.language.base_code(), city.id).unwrap_or(&city.name).to_owned()
        }
        PlaceKind::Country => country(locale, city),
        PlaceKind::Town | PlaceKind::Region | PlaceKind::Point => city.name.to_string(),
    }
}

/// The name of a city's country.
pub(super) fn country(locale: Locale, city: &City) -> String {
    match locale.language {
        Language::English => city.country_name.to_string(),
        _ => language::country(locale, &city.country).unwrap_or(&city.country_name).to_owned(),
    }
}

/// City and country, with the region if the country has several cities of this name. A search for it finds the city.
pub(super) fn full_name(locale: Locale, place: &City) -> String {
    if locale.language == Language::English || place.kind == PlaceKind::Point {
        return place.full_name.to_string();
    }
    let city = city(locale, place);
    let country = country(locale, place);
    // Without isolation, since it is the text of an input field.
    let separator = locale.language.separator();
    let qualifier = place
        .full_name
        .strip_prefix(&*place.name)
        .and_then(|rest| rest.strip_prefix(", ")?.strip_suffix(&*place.country_name)?.strip_suffix(", "));
    match qualifier {
        _ if place.kind == PlaceKind::Country => country,
        Some(qualifier) => format!("{city}{separator}{qualifier}{separator}{country}"),
        None => format!("{city}{separator}{country}"),
    }
}

#[cfg(test)]
mod tests {
    use gazetteer::{Cities, CityRecord, Lookup};

    use super::*;

    fn city_of(cities: &Cities, record: &CityRecord) -> City {
        City {
            id: record.id.into(),
            kind: PlaceKind::City,
            name: record.name.into(),
            country: record.country.into(),
            country_name: gazetteer::country(record.country).map_or("", |country| country.name).into(),
            population: record.population,
            latitude: 0.0,
            longitude: 0.0,
            time_zone: "UTC".into(),
            hotels: 1,
            region: cities.region(record).unwrap_or_default().into(),
            full_name: cities.full_name(record).into(),
        }
    }

    #[test]
    fn cities_are_found_by_the_names_that_are_shown() {
        let cities = Cities::new();
        let mut checked = 0;
        let mut wrong = Vec::new();
        for record in cities.all() {
            for language in Language::bases() {
                if gazetteer::local_name(language.base_code(), record.id.into()).is_none() {
                    continue;
                }
                let text = full_name(language.into(), &city_of(&cities, &record));
                let languages = [language.base_code().to_owned()];
                let lookup = Lookup { text: &text, languages: &languages, hotels: &|_| 0 };
                checked += 1;
                if cities.first(&lookup).map(|(city, _)| city.id) != Some(record.id) {
                    wrong.push(format!("{}: {text}", language.base_code()));
                }
            }
        }
        assert!(checked > 1_000, "{checked}");
        assert!(wrong.is_empty(), "{} of {checked}:\n{}", wrong.len(), wrong.join("\n"));
    }
}
