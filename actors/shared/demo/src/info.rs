//! Details of demo hotels that are not part of the profile. Phone numbers and VAT ids have a realistic format, but belong to
//! nobody.

use contracts::reservations::{HotelInfo, MealPlans};
use domain::{HotelProfile, MealPlan, RatePlanProfile, TimeOfDay};

use crate::country::Country;
use crate::random::Random;

/// Countries with VAT ids of the European Union.
const EUROPEAN_UNION: [&str; 27] = [
    "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE", "IT", "LT",
    "LU", "LV", "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK",
];

/// The meals of a demo hotel's rate plans, which their names mention.
pub fn meal_plans(hotel: &HotelProfile) -> MealPlans {
    let plans = hotel.room_types.iter().flat_map(|room| &room.rate_plans);
    let meals = |plan: &RatePlanProfile| match plan.name.contains("breakfast") {
        true => MealPlan::Breakfast,
        false => MealPlan::RoomOnly,
    };
    plans.map(|plan| (plan.id, meals(plan))).collect()
}

/// The information about a demo hotel, derived from its id.
pub fn info(hotel: &HotelProfile) -> HotelInfo {
    let mut random = Random::new(hotel.id.0 as u64);
    let check_in = *random.pick(&[14, 14, 15, 15, 15, 15, 16]);
    let check_out = *random.pick(&[10, 11, 11, 11, 11, 12, 12]);
    // The exchange 555-01 is reserved for invented numbers.
    let phone = Country::of_code(&hotel.country)
        .map(|country| format!("+{} 555 01{:02}", country.calling_code, random.below(100)));
    let prefix = if hotel.country == "GR" { "EL" } else { hotel.country.as_str() };
    let in_union = EUROPEAN_UNION.contains(&hotel.country.as_str());
    HotelInfo {
        check_in: TimeOfDay::hour(check_in),
        check_out: TimeOfDay::hour(check_out),
        phone,
        vat_id: in_union.then(|| format!("{prefix}000{:06}", random.below(1_000_000))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_demo_hotel_has_plausible_information() {
        for hotel in super::super::hotels() {
            let info = info(&hotel);
            assert!(info.check_in > info.check_out, "{hotel:?}");
            assert!(info.phone.as_ref().is_some_and(|phone| phone.starts_with('+')), "{hotel:?}");
            assert_eq!(info.vat_id.is_some(), EUROPEAN_UNION.contains(&hotel.country.as_str()));
        }
    }
}
