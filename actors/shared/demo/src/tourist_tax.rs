//! The per-person, per-night city taxes of some destinations, as of 2024.

use domain::{Hotel, TaxDue, TouristTax};

/// City, country, name, amounts in cents from one star to five, the age from which the tax is due, the nights at most, and when it
/// is paid.
type City = (&'static str, &'static str, &'static str, [i64; 5], u8, Option<u16>, TaxDue);

const CITIES: [City; 4] = [
    ("Paris", "FR", "Tourist tax", [260, 325, 520, 813, 1_073], 18, None, TaxDue::AtHotel),
    ("Rome", "IT", "City tax", [400, 500, 600, 750, 1_000], 10, Some(10), TaxDue::AtHotel),
    ("Barcelona", "ES", "Tourist tax", [500, 500, 500, 570, 750], 17, Some(7), TaxDue::AtHotel),
    ("Lisbon", "PT", "City tax", [400; 5], 13, Some(7), TaxDue::Online),
];

/// The taxes of a demo hotel; none in most cities, which have a percentage or no such tax.
pub(crate) fn tourist_taxes(hotel: &Hotel) -> Vec<TouristTax> {
    let city = CITIES.iter().find(|city| (city.0, city.1) == (hotel.city.as_str(), hotel.country.as_str()));
    let tax = |(_, _, name, amounts, age, nights_max, due): &City| TouristTax {
        id: String::new(),
        name: (*name).to_owned(),
        amount: amounts[usize::from(hotel.stars.clamp(1, 5)) - 1],
        exempt_below_age: Some(*age),
        nights_max: *nights_max,
        due: *due,
        valid_from: None,
        valid_until: None,
    };
    city.map(tax).into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hotels_of_these_cities_have_no_other_city_tax() {
        let mut taxed = std::collections::BTreeSet::new();
        for hotel in super::super::hotels() {
            if !hotel.tourist_taxes.is_empty() {
                assert!(hotel.taxes.iter().all(|tax| tax.included), "{hotel:?}");
                taxed.insert(hotel.city.clone());
            }
        }
        assert_eq!(taxed.len(), CITIES.len());
    }
}
