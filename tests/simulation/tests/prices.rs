//! Search, offers, changes, folios and documents agree to the cent, for random hotels with all kinds of price rules.

use contracts::reservations::{
    BookForGuest, CalendarChange, ChangeStay, DeskPayment, ExtraChoice, GetOffers, GetPayable, Guest,
    ImportHotels, Nights, Quote, Reservation, SetCalendar,
};
use contracts::search::{CityName, FindHotels, Sort};
use domain::{Date, Hotel, StayDates};
use group::testing::Bench;
use protocol::Principal;
use reservations::{BookingLinks, Reservations};
use search::Search;
use serde_json::{Value, json};
use simulation::rng::Rng;
use token::ClusterKey;

/// The date of a bench.
const TODAY: Date = Date(20_780);

fn any_hotel(rng: &mut Rng) -> Hotel {
    let mut amount = |from, to| rng.between(from, to);
    let terms = json!({"free_until_hours": 24, "fee_percent": 80});
    let mut room = |name: &str, sleeps: u8| {
        let derived = match amount(0, 2) {
            0 => json!({"rate_plan_name": "Flexible", "percent": amount(-3_000, 3_000) as f64 / 100.0}),
            1 => json!({"rate_plan_name": "Flexible", "amount": amount(-999, 999)}),
            _ => json!({"rate_plan_name": "Flexible", "amount_per_person": amount(-199, 1_999)}),
        };
        json!({"name": name, "sleeps": sleeps, "cots": amount(0, 1), "rooms": 20,
        "season": {"month_factors": ([amount(800, 1_300); 12]), "weekday_factors": ([(); 7].map(|()| amount(800, 1_300)))},
        "rate_plans": [
            {"name": "Flexible", "amount": amount(9_000, 12_000), "cancellation": terms, "meal_amount": amount(0, 900),
                "adult_amounts": {"1": amount(7_000, 9_000), "3": amount(12_000, 15_000)},
                "child_amounts": [{"below_age": amount(1, 5), "amount": 0}, {"below_age": amount(6, 16), "amount": amount(0, 3_000)}],
                "seasonal_amounts": [{"weekdays": ["saturday"], "amount": amount(9_000, 20_000)}],
                "stay_discounts": [{"min_stay": amount(2, 5), "percent": amount(0, 2_500) as f64 / 100.0}]},
            {"name": "Derived", "derived_from": derived, "cancellation": terms, "min_advance_days": amount(0, 6),
                "restrictions": [{"weekdays": ["friday", "saturday"], "min_stay": amount(1, 3)}]},
        ]})
    };
    let rooms = [room("Double", 2), room("Family", 4)];
    let mut tax = |name: &str| json!({"name": name, "percent": rng.between(0, 2_500) as f64 / 100.0, "included": rng.chance(50)});
    let (mut taxes, extra_taxes) = ([tax("VAT"), tax("Service")], [tax("VAT"), tax("VAT")]);
    taxes[1]["kind"] = json!("service_charge");
    taxes[1]["base"] = json!(rng.pick(&["price", "net", "compound"]));
    taxes[0]["applies_to"] = json!(rng.pick(&["all", "room"]));
    let mut line = json!({"reference": "inn", "name": "Inn", "city": "Munich", "country": "DE", "latitude": 48.14, "longitude": 11.58,
        "time_zone": "Europe/Berlin", "currency": rng.pick(&["EUR", "EUR", "KWD", "MGA"]), "taxes": taxes, "room_types": rooms,
        "tourist_taxes": [{"name": "City tax", "amount": rng.between(100, 400), "exempt_below_age": 6, "due": "online"}],
        "extras": [
            {"name": "Breakfast", "amount": rng.between(500, 2_000), "per": "person_night", "tax": extra_taxes[0]},
            {"name": "Dog", "amount": rng.between(500, 2_000), "per": "stay", "tax": extra_taxes[1]},
            {"name": "Cleaning", "amount": rng.between(500, 6_000), "per": "stay", "tax": extra_taxes[0], "compulsory": true,
                "room_type_names": ["Family"]},
            {"name": "Linen", "amount": rng.between(100, 900), "per": rng.pick(&["night", "person", "person_night"]),
                "tax": extra_taxes[1], "compulsory": true},
        ],
        "promotions": [{"code": "CODE", "percent": rng.between(1, 3_000) as f64 / 100.0}]});
    // Search has a faster path for hotels without compulsory charges.
    line["extras"].as_array_mut().expect("a list").truncate(rng.between(2, 4) as usize);
    domain::input::ImportLine::read(line).and_then(|line| line.applied_to(None)).expect("a valid hotel")
}

fn any_request(hotel: &Hotel, rng: &mut Rng) -> GetOffers {
    let check_in = TODAY.plus_days(rng.between(2, 8) as i32);
    let stay = StayDates::new(check_in, check_in.plus_days(rng.between(1, 6) as i32)).unwrap();
    let children: Vec<_> =
        (0..rng.between(0, 3)).map(|_| *rng.pick(&[0, 1, 4, 9, 15, 17]).unwrap()).collect();
    let adults = rng.between(1, 4);
    let request =
        GetOffers::new(hotel.id, stay, adults as u32 + children.len() as u32, rng.between(1, adults) as u32);
    GetOffers { children: Some(children), ..request }
}

fn cheapest_in_search(search: &Bench<Search>, request: &GetOffers) -> Option<i64> {
    let sought = FindHotels {
        city: CityName::Name("Munich".into()),
        stay: Some(request.stay),
        guests: request.guests as u16,
        rooms: request.rooms as u16,
        price_min: None,
        price_max: None,
        stars: Vec::new(),
        amenities: Vec::new(),
        sort: Sort::Price,
        limit: 1,
        after: None,
        languages: Vec::new(),
        free_cancellation: false,
        children: request.children.clone().unwrap_or_default(),
    };
    Some(search.call(&Principal::anonymous(), sought).unwrap().hotels.first()?.offer.as_ref()?.total)
}

/// The totals of a reservation on its stays, its folio, its payment, and the lines of its confirmation.
fn totals(bench: &Bench<Reservations>, hotel: &Hotel, booked: &Reservation) -> [i64; 4] {
    let payable = GetPayable { reservation: booked.id, amount: None, at_hotel: false, payer: None };
    let receipt = bench.call(&Principal::service("payments"), payable).unwrap();
    let links =
        BookingLinks { public_url: String::new(), key: ClusterKey::random().mac("link"), sandbox: true };
    let data = reservations::documents::data(&links, booked, hotel, "", bench.now());
    let lines = ["lines", "extras", "taxes"].into_iter().flat_map(|list| data[list].as_array().unwrap());
    let on_confirmation = lines
        .filter(|line| line["included"] != Value::Bool(true))
        .map(|line| line["amount"].as_i64().unwrap());
    [booked.booked_total(), booked.folio.balance(), receipt.amount.amount, on_confirmation.sum()]
}

#[test]
fn search_offers_changes_and_documents_agree_to_the_cent() {
    let admin = Principal {
        subject: "admin".into(),
        scopes: contracts::scope::ALL.map(str::to_owned).to_vec(),
        ..Principal::default()
    };
    let (mut changes, mut combinations) = (0, 0);
    for seed in 0..60 {
        let rng = &mut Rng::new(seed);
        let hotel = any_hotel(rng);
        let (bench, search) =
            (Bench::new(Reservations::new(ClusterKey::random().mac("link"))), Bench::new(Search::new()));
        bench.call(&admin, ImportHotels { hotels: vec![hotel.clone()] }).unwrap();
        let (room, night) = (rng.pick(&hotel.room_types).unwrap(), TODAY.plus_days(rng.between(3, 9) as i32));
        let prices = vec![(rng.pick(&room.rate_plans).unwrap().id, Some(rng.between(6_000, 20_000)))];
        let (nights, change) = (
            Nights { from: night, to: night.plus_days(1) },
            CalendarChange { prices, ..CalendarChange::default() },
        );
        bench.call(&admin, SetCalendar::one(hotel.id, room.id, nights, change)).unwrap();
        for update in bench.sent::<contracts::search::Search>() {
            search.command(&Principal::service("reservations"), update).unwrap();
        }
        let offers = |request: GetOffers| -> Vec<Quote> {
            bench.call(&admin, request).unwrap().offers.into_iter().map(|offer| offer.quote).collect()
        };
        let requests = [(); 5].map(|()| any_request(&hotel, rng));
        for request in &requests {
            let found = offers(request.clone());
            combinations += found.iter().filter(|quote| !quote.combined.is_empty()).count();
            let cheapest = found.iter().map(|quote| quote.total).min();
            assert_eq!(cheapest_in_search(&search, request), cheapest, "seed {seed}: {request:?}");
        }

        let mut booked: Option<Reservation> = None;
        for request in requests {
            let extras = hotel
                .extras
                .iter()
                .filter(|_| rng.chance(50))
                .map(|extra| ExtraChoice { extra: extra.id, quantity: None });
            let request =
                GetOffers { promo_code: Some("code".into()), extras: Some(extras.collect()), ..request };
            let Some(new) = rng.pick(&offers(request.clone())).cloned() else { continue };
            // Different rooms change one by one, which the tests of `reservations` cover.
            let reservation =
                match booked.as_ref().filter(|booked| booked.parts.len() == 1 && new.combined.is_empty()) {
                    None => {
                        let guest =
                            Guest { name: "Ann".into(), email: Some("ann@example.org".into()), phone: None };
                        let (payment, details) = (DeskPayment::AtHotel, Default::default());
                        bench
                            .call(
                                &admin,
                                BookForGuest {
                                    quote: new.clone(),
                                    guest,
                                    requests: None,
                                    reference: None,
                                    payment,
                                    details,
                                    terms: Default::default(),
                                    guest_names: Vec::new(),
                                    agreed_price: None,
                                    override_reason: None,
                                    is_day_use: false,
                                    guest_id: None,
                                    room: None,
                                    company: None,
                                },
                            )
                            .unwrap()
                    }
                    Some(booked) => {
                        let found = offers(GetOffers { change_of: Some(booked.id), ..request });
                        let quote = found.into_iter().find(|quote| quote.rate_plan == new.rate_plan).unwrap();
                        let change = ChangeStay {
                            reservation: booked.id,
                            expect: None,
                            quote,
                            penalty: None,
                            address: None,
                            keep_price: false,
                        };
                        changes += 1;
                        bench.call(&admin, change).unwrap().reservation
                    }
                };
            // While the hotel's prices stay the same, a changed booking costs as much as a new one.
            assert_eq!(totals(&bench, &hotel, &reservation), [new.total; 4], "seed {seed}: {new:?}");
            assert_eq!(bench.violations(), [] as [String; 0], "seed {seed}");
            booked = Some(reservation);
        }
    }
    assert!(
        changes > 100 && combinations > 30,
        "only {changes} changes and {combinations} combinations were tried"
    );
}
