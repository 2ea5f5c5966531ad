//! The rules between the members of stored records, and the values that follow from them.

use input::{Code, Faults};

use crate::{Days, ExtraId, Hotel, HotelId, PriceRules, RoomDetails, StayRestriction, TimeOfDay};

/// Originals count too. Each offer reads the hotel's record with its translations.
const TRANSLATED_CHARS_MAX: usize = 100_000;

pub(crate) fn hotel(hotel: &mut Hotel, faults: &mut Faults) {
    hotel.id = HotelId::of_reference(&hotel.reference);
    sort_amenities(&mut hotel.amenities);
    faults.require("city", !gazetteer::normalize(&hotel.city).is_empty(), Code::new("not-a-place"));
    faults.require("day_end_time", hotel.times.day_end < TimeOfDay::hour(12), Code::new("not-before-noon"));
    let has_recipient = hotel.emergency_list_time.is_none() || hotel.email.is_some();
    faults.require("emergency_list_time", has_recipient, Code::new("needs-hotel-email"));
    super::taxes::check(hotel, faults);
    faults.require_unique("extras", "name", hotel.extras.iter().map(|extra| Some(&extra.name)));
    for (index, extra) in hotel.extras.iter().enumerate() {
        let is_clear = extra.is_compulsory || extra.room_type_names.is_empty();
        faults.require(&format!("extras/{index}/room_type_names"), is_clear, Code::new("not-compulsory"));
    }
    faults.require_unique("articles", "name", hotel.articles.iter().map(|article| Some(&article.name)));
    for (index, article) in hotel.articles.iter().enumerate() {
        let is_unique = hotel.extras.iter().all(|extra| extra.name != article.name);
        faults.require(&format!("articles/{index}/name"), is_unique, Code::new("repeated"));
        let is_unique = article.id.0 == 0 || hotel.extras.iter().all(|extra| extra.id != article.id);
        faults.require(&format!("articles/{index}/id"), is_unique, Code::new("repeated"));
        let is_untaxed = article.liability.is_none() || article.tax.is_none();
        faults.require(&format!("articles/{index}/tax"), is_untaxed, Code::new("liability-with-tax"));
    }
    let given = |id: ExtraId| Some(id).filter(|id| id.0 != 0);
    faults.require_unique("extras", "id", hotel.extras.iter().map(|extra| given(extra.id)));
    faults.require_unique("articles", "id", hotel.articles.iter().map(|article| given(article.id)));
    crate::payment_method::check(hotel, faults);
    faults.require_unique("promotions", "code", hotel.promotions.iter().map(|one| Some(&one.code)));
    let policies = hotel.cancellation_policies.iter();
    faults.require_unique("cancellation_policies", "name", policies.map(|one| Some(&one.name)));
    faults.require_unique("payment_terms", "name", hotel.payment_terms.iter().map(|one| Some(&one.name)));
    faults.require_unique("mail_texts", "language", hotel.mail_texts.iter().map(|one| Some(&one.language)));
    let translations = || hotel.translations.iter();
    let keys = translations().map(|one| Some((&one.language, &one.original)));
    faults.require_unique("translations", "original", keys);
    let length: usize =
        translations().map(|one| one.original.chars().count() + one.text.chars().count()).sum();
    let too_long = Code::new("too-long").with("max", TRANSLATED_CHARS_MAX);
    faults.require("translations", length <= TRANSLATED_CHARS_MAX, too_long);
}

pub(crate) fn room_details(details: &mut RoomDetails, _: &mut Faults) {
    details.beds.sort();
    details.size_m2.take_if(|size| *size == 0);
    sort_amenities(&mut details.amenities);
}

fn sort_amenities(amenities: &mut Vec<String>) {
    amenities.iter_mut().for_each(|amenity| *amenity = amenity.to_lowercase());
    amenities.sort();
    amenities.dedup();
}

pub(crate) fn price_rules(rules: &mut PriceRules, faults: &mut Faults) {
    for (index, pair) in rules.child_amounts.windows(2).enumerate() {
        let is_older = pair[0].below_age < pair[1].below_age;
        faults.require(
            &format!("child_amounts/{}/below_age", index + 1),
            is_older,
            Code::new("ages-overlap"),
        );
    }
    for (index, price) in rules.seasonal_amounts.iter().enumerate() {
        let is_clear = price.season.is_none() || price.nights == Days::ALL;
        faults.require(
            &format!("seasonal_amounts/{index}/season_name"),
            is_clear,
            Code::new("season-with-dates"),
        );
    }
    let seasons = rules.seasonal_amounts.iter().map(|price| price.season.as_ref());
    faults.require_unique("seasonal_amounts", "season_name", seasons);
    faults.require_unique("stay_discounts", "min_stay", rules.stay_discounts.iter().map(|one| Some(one.0)));
    rules.stay_discounts.sort_by_key(|(nights, _)| *nights);
    let is_window = rules.advance_days_max.is_none_or(|most| most >= rules.advance_days_min);
    faults.require("max_advance_days", is_window, Code::new("below-minimum"));
}

pub(crate) fn days(days: &mut Days, faults: &mut Faults) {
    let is_period = days.last.is_none() || days.first <= days.last;
    faults.require("valid_until", is_period, Code::new("ends-before-start"));
}

pub(crate) fn restriction(rule: &mut StayRestriction, faults: &mut Faults) {
    let is_range = rule.max_stay.is_none() || rule.min_stay <= rule.max_stay;
    faults.require("max_stay", is_range, Code::new("below-minimum"));
    let restricts =
        rule.min_stay.or(rule.max_stay).is_some() || rule.closed_to_arrival || rule.closed_to_departure;
    faults.require("", restricts, Code::new("restricts-nothing"));
}
