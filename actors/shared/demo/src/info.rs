//! The times, phone numbers and VAT ids of demo hotels. The numbers have a realistic format, but belong to nobody.

use domain::{Hotel, HotelTimes, TimeOfDay};

use crate::country::Country;
use crate::random::Random;

/// Countries with VAT ids of the European Union.
const EUROPEAN_UNION: [&str; 27] = [
    "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE", "IT", "LT",
    "LU", "LV", "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK",
];

/// Adds them to a hotel, derived from its id.
pub(crate) fn add_to(hotel: &mut Hotel) {
    let mut random = Random::new(hotel.id.0 as u64);
    let check_in = *random.pick(&[14, 14, 15, 15, 15, 15, 16]);
    let check_out = *random.pick(&[10, 11, 11, 11, 11, 12, 12]);
    // The exchange 555-01 is reserved for invented numbers.
    let phone = Country::of_code(&hotel.country)
        .map(|country| format!("+{} 555 01{:02}", country.calling_code, random.below(100)));
    let prefix = if hotel.country == "GR" { "EL" } else { hotel.country.as_str() };
    let in_union = EUROPEAN_UNION.contains(&hotel.country.as_str());
    hotel.vat_id = in_union.then(|| format!("{prefix}000{:06}", random.below(1_000_000)));
    hotel.times = HotelTimes {
        check_in: TimeOfDay::hour(check_in),
        check_out: TimeOfDay::hour(check_out),
        ..hotel.times
    };
    hotel.phone = phone;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_demo_hotel_has_plausible_information() {
        for hotel in super::super::hotels() {
            assert!(hotel.times.check_in > hotel.times.check_out, "{hotel:?}");
            assert!(hotel.phone.as_ref().is_some_and(|phone| phone.starts_with('+')), "{hotel:?}");
            assert_eq!(hotel.vat_id.is_some(), EUROPEAN_UNION.contains(&hotel.country.as_str()));
        }
    }
}
