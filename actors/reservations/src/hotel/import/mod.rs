//! Reading and validating the description of a hotel. Import lines and the REST API share one form.

mod check;
mod content_check;
mod input;
pub(crate) mod invoicing;
mod price_check;
mod price_input;
mod price_read;
mod read;
mod terms;
mod tourist_taxes;

use domain::Hotel;

pub(crate) use check::{validate, validate_details, validate_room_type, validate_room_type_details};
pub(crate) use input::{PropertyCreate, PropertyRatePlanCreate, PropertyRoomTypeCreate, SeasonFactors};
pub(crate) use price_input::{ExtraCreate, PriceRules, Promotion, Weekday};

use crate::hotel::identity;

/// The longest import line, in bytes.
const LINE_BYTES_MAX: usize = 256 * 1024;

/// An invalid field.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fault {
    /// A JSON pointer, such as `/room_types/0/rooms`.
    pub pointer: String,
    /// Why the value is invalid. It never repeats the value.
    pub why: String,
}

/// A hotel as an import line describes it.
#[derive(Debug, Clone)]
pub struct Description {
    /// As a new hotel, with defaults for the members that the line lacks.
    pub hotel: Hotel,
    line: PropertyCreate,
}

impl Description {
    /// The stored hotel after the import. Settings that staff usually enter at the desk stay as they are unless the line has them.
    pub(crate) fn applied_to(&self, stored: &Hotel) -> Hotel {
        let (line, mut hotel) = (&self.line, self.hotel.clone());
        if line.check_in_time.is_none() {
            hotel.times.check_in = stored.times.check_in;
        }
        if line.check_out_time.is_none() {
            hotel.times.check_out = stored.times.check_out;
        }
        if line.day_end_time.is_none() {
            hotel.times.day_end = stored.times.day_end;
        }
        if line.postcode.is_none() && hotel.city == stored.city {
            hotel.postcode.clone_from(&stored.postcode);
        }
        if line.region.is_none() && hotel.city == stored.city {
            hotel.region.clone_from(&stored.region);
        }
        if line.phone.is_none() {
            hotel.phone.clone_from(&stored.phone);
        }
        if line.vat_id.is_none() {
            hotel.vat_id.clone_from(&stored.vat_id);
        }
        identity::adopt_room_types(hotel.id, &mut hotel.room_types, &stored.room_types);
        keep(&line.language, &mut hotel.language, &stored.language);
        keep(&line.translations, &mut hotel.translations, &stored.translations);
        keep(&line.invoicing, &mut hotel.invoicing, &stored.invoicing);
        keep(&line.colour, &mut hotel.colour, &stored.colour);
        for (room_type, line) in hotel.room_types.iter_mut().zip(&line.room_types) {
            if let Some(stored) = stored.room_types.iter().find(|stored| stored.id == room_type.id) {
                room_type.details = line.details.clone().or(stored.details.clone().into()).into();
            }
        }
        // Amounts mean nothing in another currency.
        if hotel.currency != stored.currency {
            return hotel;
        }
        keep(&line.tourist_taxes, &mut hotel.tourist_taxes, &stored.tourist_taxes);
        keep(&line.extras, &mut hotel.extras, &stored.extras);
        keep(&line.promotions, &mut hotel.promotions, &stored.promotions);
        keep(&line.card_incidentals_max, &mut hotel.card_incidentals_max, &stored.card_incidentals_max);
        for (room_type, line) in hotel.room_types.iter_mut().zip(&line.room_types) {
            let Some(stored) = stored.room_types.iter().find(|stored| stored.id == room_type.id) else {
                continue;
            };
            keep(&line.cots, &mut room_type.cots, &stored.cots);
            keep(&line.season, &mut room_type.season, &stored.season);
            for (plan, line) in room_type.rate_plans.iter_mut().zip(&line.rate_plans) {
                if let Some(stored) = stored.rate_plan(plan.id) {
                    keep_rules(&line.rules, &mut plan.rules, &stored.rules);
                    keep(&line.payment, &mut plan.payment, &stored.payment);
                }
            }
        }
        hotel
    }
}

/// Keeps the stored value of a member that a line does not have.
fn keep<M, T: Clone>(member: &Option<M>, new: &mut T, stored: &T) {
    if member.is_none() {
        new.clone_from(stored);
    }
}

/// A derivation is never kept: a line without one states the rate plan's own `amount`.
fn keep_rules(line: &PriceRules, new: &mut domain::PriceRules, stored: &domain::PriceRules) {
    if line.derived_from.is_none() {
        keep(&line.adult_amounts, &mut new.adult_amounts, &stored.adult_amounts);
        keep(&line.child_amounts, &mut new.child_amounts, &stored.child_amounts);
        keep(&line.seasonal_amounts, &mut new.seasonal_amounts, &stored.seasonal_amounts);
    }
    keep(&line.stay_discounts, &mut new.stay_discounts, &stored.stay_discounts);
    keep(&line.restrictions, &mut new.restrictions, &stored.restrictions);
    keep(&line.excludes_promotions, &mut new.excludes_promotions, &stored.excludes_promotions);
    if line.min_advance_days.or(line.max_advance_days).is_none() {
        (new.advance_days_min, new.advance_days_max) = (stored.advance_days_min, stored.advance_days_max);
    }
}

/// Reads and validates an import line.
///
/// # Errors
/// Every invalid field; one fault with an empty pointer if the line is not a JSON object.
pub fn hotel_of_json(line: &str) -> Result<Description, Vec<Fault>> {
    let whole = |why: String| vec![Fault { pointer: String::new(), why }];
    if line.len() > LINE_BYTES_MAX {
        return Err(whole(format!("a line has at most {LINE_BYTES_MAX} bytes")));
    }
    let (value, repeated) = edge::parse_json(line.as_bytes())
        .map_err(|error| whole(format!("invalid JSON at column {}", error.column())))?;
    if !repeated.is_empty() {
        let fault = |error: edge::FieldError| Fault { pointer: error.pointer, why: error.detail };
        return Err(repeated.into_iter().map(fault).collect());
    }
    let line = read::line(value)?;
    Ok(Description { hotel: validate(&line)?, line })
}

#[cfg(test)]
mod tests {
    use domain::{HotelId, RoomTypeId};
    use serde_json::{Value, json};

    use super::*;

    fn good() -> Value {
        json!({"reference": "grand", "name": "Grand Hotel", "city": "München", "country": "DE", "latitude": 48.1,
            "longitude": 11.6, "time_zone": "Europe/Berlin", "stars": 4, "description": "By the river.",
            "amenities": ["wifi", "Pool"], "currency": "EUR", "taxes": [{"name": "VAT", "percent": 7.5, "included": true}],
            "email": "desk@grand.example", "room_types": [{"name": "Double", "sleeps": 2, "rooms": 10, "rate_plans": [
                {"name": "Flexible", "amount": 12000, "cancellation": {"free_until_hours": 24, "penalty_percent": 80}}]}]})
    }

    #[test]
    fn a_valid_line_is_a_hotel() {
        let hotel = hotel_of_json(&good().to_string()).unwrap().hotel;
        assert_eq!(hotel.room_types[0].rate_plans[0].meal_plan, None);
        assert_eq!(hotel.id, HotelId::of_reference("grand"));
        assert_eq!(hotel.amenities, ["pool", "wifi"]);
        assert_eq!(hotel.taxes[0].rate.to_f64(), 7.5);
        assert_eq!(hotel.room_types[0].id, RoomTypeId::of_name(hotel.id, "Double"));
        assert_eq!(hotel.room_types[0].rate_plans[0].cancellation.free_until_hours, Some(24));
        assert!(hotel.active && !hotel.demo);
        let mut line = good();
        line["room_types"][0]["reference"] = json!(" dbl ");
        line["room_types"][0]["rate_plans"][0]["reference"] = json!("flex");
        let room_type = &hotel_of_json(&line.to_string()).unwrap().hotel.room_types[0];
        assert_eq!(room_type.reference.as_deref(), Some("dbl"));
        assert_eq!(room_type.id, RoomTypeId::of_reference(hotel.id, "dbl"));
        assert_eq!(room_type.rate_plans[0].reference.as_deref(), Some("flex"));
    }

    #[test]
    fn descriptions_may_have_the_line_breaks_of_any_system() {
        let mut line = good();
        line["description"] = json!("One.\r\nTwo.\rThree.\n");
        line["room_types"][0]["description"] = line["description"].clone();
        let hotel = hotel_of_json(&line.to_string()).unwrap().hotel;
        assert_eq!(hotel.description, "One.\nTwo.\nThree.");
        assert_eq!(hotel.room_types[0].details.description, hotel.description);
    }

    #[test]
    fn an_import_keeps_absent_settings_and_removes_empty_ones() {
        let mut line = good();
        line["room_types"][0]["rate_plans"][0]["meal_plan"] = json!("half_board");
        (line["check_in_time"], line["check_out_time"]) = (json!("14:00"), json!("12:00"));
        line["day_end_time"] = json!("03:00");
        (line["language"], line["colour"]) = (json!("en"), json!("#8A2B3C"));
        line["translations"] = json!([{"language": "de", "original": "Double", "text": "Doppelzimmer"}]);
        (line["room_types"][0]["beds"], line["room_types"][0]["size_m2"]) =
            (json!(["sofa", "king"]), json!(24));
        (line["phone"], line["vat_id"]) = (json!("+33 4 50 12 34 56"), json!("FR12345678901"));
        line["tourist_taxes"] = json!([{"name": "City tax", "amount": 310, "due": "online"}]);
        let mut stored = hotel_of_json(&line.to_string()).unwrap().hotel;
        // Its room type has got another id since.
        stored.room_types[0].id = RoomTypeId(5);
        stored.room_types[0].rate_plans[0].id = domain::RatePlanId(7);
        let imported = |line: Value| hotel_of_json(&line.to_string()).unwrap().applied_to(&stored);
        assert_eq!(stored.room_types[0].details.beds, [domain::Bed::King, domain::Bed::Sofa]);
        assert_eq!(stored.translate("de", "Double"), "Doppelzimmer");
        assert_eq!(imported(good()), stored);

        let mut line = good();
        (line["check_in_time"], line["phone"], line["vat_id"]) = (json!("15:30"), json!(" "), json!(""));
        let times = domain::HotelTimes { check_in: "15:30".parse().unwrap(), ..stored.times };
        assert_eq!(imported(line), Hotel { times, phone: None, vat_id: None, ..stored.clone() });
    }

    #[test]
    fn each_invalid_field_is_reported_with_its_pointer() {
        let room = |change: fn(&mut Value)| {
            let mut room = good()["room_types"][0].clone();
            change(&mut room);
            json!([room])
        };
        let tourist_tax = |member: &str, value: Value| {
            let mut tax = json!({"name": "City tax", "amount": 310, "due": "online"});
            tax[member] = value;
            json!([tax])
        };
        // Two room types, or two rate plans of one, that differ in their names but not in their references.
        let twins = |plans: bool| {
            let mut one = good()["room_types"][0].clone();
            let list = if plans { one["rate_plans"].take() } else { json!([one]) };
            let mut list = json!([list[0], list[0]]);
            (list[0]["reference"], list[1]["reference"]) = (json!("r-1"), json!("r-1 "));
            list[1]["name"] = json!("Another");
            if plans {
                one["rate_plans"] = list;
                list = json!([one]);
            }
            list
        };
        let table = [
            ("/reference", json!(""), "/reference"),
            ("/name", json!("x".repeat(121)), "/name"),
            ("/name", json!("a\nb"), "/name"),
            ("/country", json!("de"), "/country"),
            ("/country", json!("UK"), "/country"),
            ("/city", json!("?"), "/city"),
            ("/postcode", json!("1".repeat(21)), "/postcode"),
            ("/region", json!("a\nb"), "/region"),
            ("/latitude", json!(90.5), "/latitude"),
            ("/longitude", json!(-181), "/longitude"),
            ("/time_zone", json!("Europe/Atlantis"), "/time_zone"),
            ("/stars", json!(6), "/stars"),
            ("/colour", json!("red"), "/colour"),
            ("/language", json!("DE"), "/language"),
            (
                "/translations",
                json!([{"language": "de", "original": "A", "text": " "}]),
                "/translations/0/text",
            ),
            (
                "/translations",
                json!(vec![json!({"language": "de", "original": "A", "text": "B"}); 2]),
                "/translations/1/original",
            ),
            ("/room_types", room(|room| room["beds"] = json!(["hammock"])), "/room_types/0/beds"),
            ("/room_types", room(|room| room["size_m2"] = json!(2001)), "/room_types/0/size_m2"),
            ("/room_types", room(|room| room["photos"] = json!(["javascript:1"])), "/room_types/0/photos/0"),
            ("/currency", json!("ZZZ"), "/currency"),
            ("/currency", json!("eur"), "/currency"),
            ("/email", json!("nobody"), "/email"),
            ("/email", json!("a@b.c\r\nBcc: x@y.z"), "/email"),
            ("/check_in_time", json!("3 pm"), "/check_in_time"),
            ("/check_out_time", json!("24:00"), "/check_out_time"),
            ("/day_end_time", json!("12:00"), "/day_end_time"),
            ("/phone", json!("none"), "/phone"),
            ("/vat_id", json!("FR\n1"), "/vat_id"),
            ("/tourist_taxes", tourist_tax("name", json!(" ")), "/tourist_taxes/0/name"),
            ("/tourist_taxes", tourist_tax("amount", json!(0)), "/tourist_taxes/0/amount"),
            (
                "/tourist_taxes",
                tourist_tax("exempt_below_age", json!(19)),
                "/tourist_taxes/0/exempt_below_age",
            ),
            ("/tourist_taxes", tourist_tax("max_nights", json!(0)), "/tourist_taxes/0/max_nights"),
            (
                "/tourist_taxes",
                json!([{"name": "City tax", "amount": 310, "due": "later"}]),
                "/tourist_taxes/0/due",
            ),
            ("/tourist_taxes", json!([{"name": "City tax", "due": "online"}]), "/tourist_taxes/0/amount"),
            ("/photos", json!(["http://plain.example/a.jpg"]), "/photos/0"),
            ("/taxes/0/percent", json!(100.5), "/taxes/0/percent"),
            ("/taxes/0/percent", json!(7.55555), "/taxes/0/percent"),
            ("/taxes", json!([{"name": "A", "percent": 1, "base": "gross"}]), "/taxes/0/base"),
            ("/taxes", json!([{"name": "A", "percent": 1, "valid_from": "May"}]), "/taxes/0/valid_from"),
            (
                "/taxes",
                json!([{"name": "A", "percent": 1, "valid_from": "2027-05-02", "valid_until": "2027-05-01"}]),
                "/taxes/0/valid_until",
            ),
            ("/taxes", json!([{"name": "A", "percent": 1}, {"name": "A", "percent": 2}]), "/taxes/1/name"),
            ("/room_types", json!([]), "/room_types"),
            ("/room_types", room(|room| room["sleeps"] = json!(0)), "/room_types/0/sleeps"),
            ("/room_types", room(|room| room["rooms"] = json!(100_001)), "/room_types/0/rooms"),
            ("/room_types", room(|room| room["rate_plans"] = json!([])), "/room_types/0/rate_plans"),
            (
                "/room_types",
                room(|room| room["rate_plans"][0]["amount"] = json!(-1)),
                "/room_types/0/rate_plans/0/amount",
            ),
            (
                "/room_types",
                room(|room| room["rate_plans"][0]["cancellation"]["penalty_percent"] = json!(101)),
                "/room_types/0/rate_plans/0/cancellation/penalty_percent",
            ),
            (
                "/room_types",
                room(|room| room["rate_plans"][0]["meal_plan"] = json!("BB")),
                "/room_types/0/rate_plans/0/meal_plan",
            ),
            ("/room_types", json!([good()["room_types"][0], good()["room_types"][0]]), "/room_types/1/name"),
            ("/room_types", room(|room| room["reference"] = json!("")), "/room_types/0/reference"),
            ("/room_types", room(|room| room["reference"] = json!(7)), "/room_types/0/reference"),
            ("/room_types", twins(false), "/room_types/1/reference"),
            ("/room_types", twins(true), "/room_types/0/rate_plans/1/reference"),
            ("/name", json!(7), "/name"),
        ];
        for (at, value, expected) in table {
            let mut line = good();
            match line.pointer_mut(at) {
                Some(place) => *place = value,
                None => line[at.trim_start_matches('/')] = value,
            }
            let faults = hotel_of_json(&line.to_string()).unwrap_err();
            assert_eq!(faults[0].pointer, expected, "{at}: {faults:?}");
        }
    }

    #[test]
    fn any_town_is_accepted_and_keeps_its_postcode_and_region_until_it_changes() {
        let mut line = good();
        (line["city"], line["postcode"], line["region"]) =
            (json!("Ettal"), json!(" 82488"), json!("Ammertal"));
        let stored = hotel_of_json(&line.to_string()).unwrap().hotel;
        assert_eq!(stored.with_postcode(&stored.city), "82488 Ettal");
        for (city, region) in [("Ettal", Some("Ammertal")), ("Oberau", None)] {
            let mut line = good();
            line["city"] = json!(city);
            let hotel = hotel_of_json(&line.to_string()).unwrap().applied_to(&stored);
            assert_eq!((hotel.region.as_deref(), hotel.postcode.is_some()), (region, region.is_some()));
        }
    }

    #[test]
    fn faults_never_repeat_the_value() {
        for (line, pointer, expected) in [
            ("{", "", "invalid JSON at column 1"),
            ("[]", "", "a JSON object"),
            ("{}", "/room_types", "missing"),
            (r#"{"room_types": 7}"#, "/room_types", "a list"),
            (r#"{"room_types": [7]}"#, "/room_types/0", "a JSON object"),
        ] {
            let faults = hotel_of_json(line).unwrap_err();
            assert_eq!((faults[0].pointer.as_str(), faults[0].why.as_str()), (pointer, expected));
        }
        let mut line = good();
        line["se/cret"] = json!("hidden");
        line["room_types"][0]["rooms"] = json!(-1);
        line["room_types"][0]["rate_plans"][0]["cancellation"]["percent"] = json!(1);
        line.as_object_mut().unwrap().remove("name");
        let faults = hotel_of_json(&line.to_string()).unwrap_err();
        let pointers: Vec<_> = faults.iter().map(|fault| fault.pointer.as_str()).collect();
        let expected =
            ["/room_types/0/rate_plans/0/cancellation/percent", "/room_types/0/rooms", "/name", "/se~1cret"];
        assert_eq!(pointers, expected);
        assert!(!format!("{faults:?}").contains("hidden"));
    }
}
