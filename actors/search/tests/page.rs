//! The JSON of a list of hotels, which is written from texts of the index.

use crate::common::*;
use contracts::search::{FindHotels, FoundHotel, ListHotels, Night, Sort};
use poem_openapi::types::{ParseFromJSON, ToJSON};
use search::rest::HotelList;
use serde_json::{Value, json};

/// Twelve hotels with different prices, taxes, ratings and names, some of which look like JSON.
fn hotels() -> group::testing::Bench<search::Search> {
    let bench = bench();
    for number in 0..12_i64 {
        let plans = vec![plan("Flexible", 10_000 + number * 500), plan("Saver", 9_000 + number * 700)];
        let suite = room("Suite \"Łódź\"\n", 4, 2, vec![plan("{\"night_count\":1}", 30_000 + number)]);
        let mut made = hotel(&format!("{number:02}"), vec![room("Double", 2, 5, plans), suite]);
        made.rating_tenths = (number * 9) as u8;
        made.taxes[0].included = number % 2 == 0;
        made.photos = vec!["/photos/1.jpg".into()];
        made.room_types[0].rate_plans[1].cancellation.free_until_hours = (number % 3 != 0).then_some(48);
        if number == 3 {
            made.name = "The \"from\":{\"amount\":1} \\ 東京".into();
            made.currency = "CHF".parse().unwrap();
        }
        add(&bench, &made);
        set_nights(&bench, &made, vec![(day(8), Night { taken: 3, ..Night::default() })], number);
    }
    bench
}

fn expected(hotel: &FoundHotel) -> Value {
    let money = |amount: i64| json!({ "amount": amount, "currency": hotel.currency.code() });
    let mut item = json!({ "name": &*hotel.name, "from_price": money(hotel.from) });
    if let Some(offer) = &hotel.offer {
        item["total"] = money(offer.total);
        item["cheapest_offer"] = json!({
            "room_type_name": &*offer.room_type_name,
            "rate_plan_name": &*offer.rate_plan_name,
            "nightly_total": money(offer.nightly),
            "rooms_left": offer.rooms_left,
        });
        if let Some(until) = offer.free_cancellation_until {
            item["cheapest_offer"]["free_cancellation_until"] = json!(edge::Instant(until).to_string());
        }
    }
    item
}

/// The members of `whole` that `part` has, too.
fn only(whole: &Value, part: &Value) -> Value {
    match (whole, part) {
        (Value::Object(whole), Value::Object(part)) => {
            part.iter().map(|(name, part)| (name.clone(), only(&whole[name], part))).collect()
        }
        _ => whole.clone(),
    }
}

#[test]
fn a_page_has_the_documented_schema_and_the_values_that_are_found() {
    let bench = hotels();
    let sought = |sort, limit, stay| FindHotels { sort, limit, ..sought(stay) };
    for request in [
        sought(Sort::Price, 20, Some(stay(7, 10))),
        sought(Sort::Rating, 5, Some(stay(7, 10))),
        sought(Sort::Recommended, 20, None),
        FindHotels { rooms: 2, guests: 5, ..sought(Sort::Distance, 3, Some(stay(1, 2))) },
        FindHotels { price_min: Some(i64::MAX), ..sought(Sort::Price, 20, None) },
        // Beyond the booking horizon.
        sought(Sort::Price, 20, Some(stay(900, 901))),
        FindHotels {
            city: contracts::search::CityName::Name("Timbuktu".into()),
            ..sought(Sort::Price, 20, None)
        },
    ] {
        let found = found(&bench, &request);
        let page = ask(&bench, ListHotels { search: request.clone(), count: false }).unwrap();
        let body: Value = serde_json::from_str(&page.json).unwrap();
        let documented = HotelList::parse_from_json(Some(body.clone())).unwrap();
        assert_eq!(documented.to_json().as_ref(), Some(&body), "{request:?}");

        let items = body["items"].as_array().unwrap();
        assert_eq!(items.len(), found.hotels.len());
        for (item, hotel) in items.iter().zip(&found.hotels) {
            let expected = expected(hotel);
            assert_eq!(only(item, &expected), expected);
            let offer = hotel.offer.as_ref();
            assert_eq!(item.get("total").is_some(), offer.is_some());
            let until = offer.and_then(|offer| offer.free_cancellation_until);
            assert_eq!(item["cheapest_offer"].get("free_cancellation_until").is_some(), until.is_some());
        }
        assert_eq!(body["searched_city"]["full_name"], json!(&*found.city.full_name));
        assert_eq!(body["searched_city"]["hotel_count"], json!(found.city.hotels));
        assert_eq!(body["as_of"], json!(edge::Instant(found.as_of).to_string()));
        assert_eq!(page.next, found.next);
        assert!(page.json[page.cursor_at as usize..].starts_with("null,"));
    }
}
