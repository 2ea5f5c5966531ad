//! The input type of a hotel, as imports use it.

use domain::input::{HotelInput, ImportLine};
use domain::{
    CancellationStep, Hotel, HotelId, PaymentDue, PaymentTerms, Penalty, RatePlan, Rates, RoomTypeId,
};
use input::{Faults, Input};
use serde_json::{Value, json};

fn import(line: &Value, stored: Option<&Hotel>) -> Result<Hotel, Faults> {
    ImportLine::read(line.clone())?.applied_to(stored)
}

fn new(line: &Value) -> Hotel {
    import(line, None).unwrap()
}

fn exported(hotel: &Hotel) -> Value {
    HotelInput::shape().readable(&HotelInput::write(&HotelInput::shown(hotel)))
}

fn good() -> Value {
    json!({"reference": "grand", "name": "Grand Hotel", "city": "München", "country": "DE", "latitude": 48.1,
        "longitude": 11.6, "time_zone": "Europe/Berlin", "stars": 4, "description": "By the river.",
        "amenities": ["wifi", "Pool"], "currency": "EUR", "taxes": [{"name": "VAT", "percent": 7.5, "included": true}],
        "email": "desk@grand.example", "room_types": [{"name": "Double", "sleeps": 2, "rooms": 10, "rate_plans": [
            {"name": "Flexible", "amount": 12000, "cancellation": {"free_until_hours": 24, "fee_percent": 80}}]}]})
}

#[test]
fn a_rating_is_set_by_a_creation_or_an_import_and_is_exported() {
    let mut line = good();
    line["rating"] = json!(8.7);
    let mut created = input::read::<HotelInput>(&line).unwrap();
    assert_eq!((created.hotel.rating_tenths, new(&exported(&new(&line))).rating_tenths), (87, 87));
    let mut faults = Faults::default();
    input::patch(&mut created, &json!({"rating": 10}), &mut faults);
    assert_eq!((&*faults[0].path, faults[0].code.name), ("/rating", "unknown-member"));
}

#[test]
fn an_iban_can_have_any_kind_of_space() {
    let mut line = good();
    line["invoicing"] = json!({"iban": "DE89\u{a0}3704\u{202f}0044 0532 0130 00", "bic": "COBA\u{a0}DE FF"});
    let invoicing = new(&line).invoicing;
    assert_eq!(
        (invoicing.iban.as_deref(), invoicing.bic.as_deref()),
        (Some("DE89370400440532013000"), Some("COBADEFF"))
    );
}

#[test]
fn a_valid_line_is_a_hotel() {
    let hotel = new(&good());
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
    let room_type = &new(&line).room_types[0];
    assert_eq!(room_type.reference.as_deref(), Some("dbl"));
    assert_eq!(room_type.id, RoomTypeId::of_reference(hotel.id, "dbl"));
    assert_eq!(room_type.rate_plans[0].reference.as_deref(), Some("flex"));
}

#[test]
fn descriptions_may_have_the_line_breaks_of_any_system() {
    let mut line = good();
    line["description"] = json!("One.\r\nTwo.\rThree.\n");
    line["room_types"][0]["description"] = line["description"].clone();
    let hotel = new(&line);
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
    (line["room_types"][0]["beds"], line["room_types"][0]["size_m2"]) = (json!(["sofa", "king"]), json!(24));
    (line["phone"], line["vat_id"]) = (json!("+33 4 50 12 34 56"), json!("FR12345678901"));
    line["tourist_taxes"] = json!([{"name": "City tax", "amount": 310, "due": "online"}]);
    let mut stored = new(&line);
    // Its room type has got another id since.
    stored.room_types[0].id = RoomTypeId(5);
    stored.room_types[0].rate_plans[0].id = domain::RatePlanId(7);
    let imported = |line: Value| import(&line, Some(&stored)).unwrap();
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
        ("/translations", json!([{"language": "de", "original": "A", "text": " "}]), "/translations/0/text"),
        (
            "/translations",
            json!(vec![json!({"language": "de", "original": "A", "text": "B"}); 2]),
            "/translations/1/original",
        ),
        ("/room_types", room(|room| room["beds"] = json!(["hammock"])), "/room_types/0/beds/0"),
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
        ("/tourist_taxes", tourist_tax("exempt_below_age", json!(19)), "/tourist_taxes/0/exempt_below_age"),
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
        (
            "/room_types",
            room(|room| room["rate_plans"][0]["amount"] = json!(-1)),
            "/room_types/0/rate_plans/0/amount",
        ),
        (
            "/room_types",
            room(|room| room["rate_plans"][0]["cancellation"]["fee_percent"] = json!(101)),
            "/room_types/0/rate_plans/0/cancellation/fee_percent",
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
        let faults = import(&line, None).unwrap_err();
        assert_eq!(faults[0].path, expected, "{at}: {faults:?}");
    }
}

#[test]
fn any_town_is_accepted_and_keeps_its_postcode_and_region_until_it_changes() {
    let mut line = good();
    (line["city"], line["postcode"], line["region"]) = (json!("Ettal"), json!(" 82488"), json!("Ammertal"));
    let stored = new(&line);
    assert_eq!(stored.with_postcode(&stored.city), "82488 Ettal");
    for (city, region) in [("Ettal", Some("Ammertal")), ("Oberau", None)] {
        let mut line = good();
        line["city"] = json!(city);
        let hotel = import(&line, Some(&stored)).unwrap();
        assert_eq!((hotel.region.as_deref(), hotel.postcode.is_some()), (region, region.is_some()));
    }
}

fn line(member: &str, value: Value) -> Value {
    let mut plan = json!({"name": "Flexible", "amount": 12000, "cancellation": {"fee_percent": 80}});
    plan[member] = value;
    json!({"reference": "grand", "name": "Grand", "city": "München", "country": "DE", "latitude": 48.1,
        "longitude": 11.6, "time_zone": "Europe/Berlin", "currency": "EUR",
        "room_types": [{"name": "Double", "sleeps": 2, "rooms": 10, "rate_plans": [plan]}]})
}

/// The rate plan, which has to be the same after it is written and validated again.
fn plan(member: &str, value: Value) -> RatePlan {
    let hotel = new(&line(member, value));
    assert_eq!(new(&exported(&hotel)), hotel);
    hotel.room_types[0].rate_plans[0].clone()
}

#[test]
fn terms_are_read_and_an_import_without_payment_terms_keeps_them() {
    for rule in [json!({"fee_nights": 1}), json!({"fee_nights": 1, "fee_percent": 0})] {
        assert_eq!(plan("cancellation", rule).cancellation.penalty, Penalty::Nights(1));
    }
    let rule = json!({"free_until_hours": 72, "fee_nights": 1,
        "steps": [{"hours_before": 24, "fee_percent": 100}]});
    let step = CancellationStep { hours_before: 24, penalty: Penalty::Percent(100) };
    assert_eq!(plan("cancellation", rule).cancellation.steps, [step]);
    assert_eq!(plan("payment", json!({"due": "deposit", "percent": 100})).payment, PaymentTerms::default());
    let rule = json!({"due": "deposit", "percent": 30, "charge_days_before": 7});
    let deposit = PaymentTerms { due: PaymentDue::Deposit, percent: 30, charge_days_before: Some(7) };
    assert_eq!(plan("payment", rule.clone()).payment, deposit);

    let stored = new(&line("payment", rule));
    for (rule, expected) in [(Value::Null, deposit), (json!({"due": "now"}), PaymentTerms::default())] {
        let hotel = import(&line("payment", rule), Some(&stored)).unwrap();
        assert_eq!(hotel.room_types[0].rate_plans[0].payment, expected);
    }
}

#[test]
fn terms_that_cannot_work_are_refused_by_field() {
    let steps = |steps: &[(u32, u8)]| {
        let step = |(hours, percent): &(u32, u8)| json!({"hours_before": hours, "fee_percent": percent});
        json!({"free_until_hours": 72, "fee_percent": 20, "steps": steps.iter().map(step).collect::<Value>()})
    };
    for (pointer, value) in [
        ("payment/due", json!({"due": "later"})),
        ("payment/percent", json!({"due": "deposit"})),
        ("payment/percent", json!({"due": "deposit", "percent": 101})),
        ("payment/percent", json!({"due": "guarantee", "percent": 30})),
        ("payment/charge_days_before", json!({"due": "at_hotel", "charge_days_before": 3})),
        ("cancellation/fee_percent", json!({"free_until_hours": 24})),
        ("cancellation/fee_nights", json!({"fee_percent": 10, "fee_nights": 1})),
        ("cancellation/steps/0/hours_before", steps(&[(72, 50)])),
        ("cancellation/steps/1/hours_before", steps(&[(24, 50), (48, 80)])),
        ("cancellation/steps/1/fee_percent", steps(&[(48, 80), (24, 50)])),
        ("cancellation/steps", steps(&[(6, 30), (5, 40), (4, 50), (3, 60), (2, 70), (1, 80)])),
    ] {
        let faults = import(&line(pointer.split('/').next().unwrap(), value), None).unwrap_err();
        let pointers: Vec<_> = faults.iter().map(|fault| fault.path.clone()).collect();
        assert_eq!(pointers, [format!("/room_types/0/rate_plans/0/{pointer}")]);
    }
}

#[test]
fn all_faults_are_reported_together_as_codes_and_without_the_values() {
    let mut line = good();
    (line["se/cret"], line["secret"], line["day_end_time"]) = (json!(1), json!("hidden"), json!("13:00"));
    line["room_types"][0]["rooms"] = json!(-1);
    line["room_types"][0]["rate_plans"][0]["cancellation"]["percent"] = json!(1);
    line.as_object_mut().unwrap().remove("name");
    let faults = import(&line, None).unwrap_err();
    let found: Vec<_> = faults.iter().map(|fault| (&*fault.path, fault.code.name)).collect();
    let expected = [
        ("", "unknown-members"),
        ("/secret", "unknown-member"),
        ("/name", "missing"),
        ("/room_types/0/rooms", "out-of-range"),
        ("/room_types/0/rate_plans/0/cancellation/percent", "unknown-member"),
        ("/day_end_time", "not-before-noon"),
    ];
    assert_eq!(found, expected);
    assert!(!format!("{faults:?}").contains("hidden"));
}

/// An inn whose rate plan names its seasons and terms.
fn inn() -> Value {
    let mut line = good();
    line["seasons"] = json!([
        {"name": "Christmas", "valid_from": "2027-12-24", "valid_until": "2027-12-26"},
        {"name": "Winter", "valid_from": "2027-12-01", "valid_until": "2028-02-29"},
        {"name": "Weekend", "weekdays": ["friday", "saturday"]},
        {"name": "Winter", "valid_from": "2028-12-01", "valid_until": "2029-02-28"},
    ]);
    line["cancellation_policies"] =
        json!([{"name": "Usual", "cancellation": {"free_until_hours": 48, "fee_percent": 50}}]);
    line["payment_terms"] = json!([{"name": "Deposit", "payment": {"due": "deposit", "percent": 30}}]);
    let prices = [("Christmas", 400), ("Winter", 300), ("Weekend", 200)]
        .map(|(season, amount)| json!({"season_name": season, "amount": amount}));
    line["room_types"][0]["rate_plans"] = json!([{"name": "Flexible", "amount": 100, "seasonal_amounts": prices, "cancellation_policy": "Usual", "payment_terms_name": "Deposit"}]);
    line
}

fn price(hotel: &Hotel, night: &str) -> i64 {
    let rates = Rates { room_type: &hotel.room_types[0], currency: hotel.currency, calendar: |_, _| None };
    rates.standard(&hotel.room_types[0].rate_plans[0], night.parse().unwrap())
}

#[test]
fn the_shortest_season_of_a_night_sets_its_price() {
    let hotel = new(&inn());
    let nights = ["2027-11-25", "2027-11-26", "2027-12-03", "2027-12-24", "2028-12-24"];
    assert_eq!(nights.map(|night| price(&hotel, night)), [100, 200, 300, 400, 300]);
    assert_eq!(new(&exported(&hotel)), hotel);
}

#[test]
fn rate_plans_follow_the_seasons_and_terms_that_they_name() {
    let stored = new(&inn());
    let change = |changes: Value| {
        let (mut input, mut faults) = (HotelInput::of(&stored), Faults::default());
        input::patch(&mut input, &changes, &mut faults);
        input.resolve(Some(&stored), faults)
    };
    assert_eq!(change(json!({})).unwrap(), stored);
    let mut seasons = inn()["seasons"].take();
    seasons[0]["valid_from"] = json!("2027-12-20");
    let terms = json!([{"name": "Deposit", "payment": {"due": "deposit", "percent": 40}}]);
    let changed = change(json!({"seasons": seasons, "payment_terms": terms})).unwrap();
    assert_eq!(
        (price(&changed, "2027-12-20"), changed.room_types[0].rate_plans[0].payment.percent),
        (400, 40)
    );
    let faults = change(json!({"cancellation_policies": []})).unwrap_err();
    assert_eq!(
        (&*faults[0].path, faults[0].code.name),
        ("/room_types/0/rate_plans/0/cancellation_policy", "unknown-name")
    );
}

#[test]
fn a_line_that_spells_its_terms_out_keeps_the_lists_and_what_it_does_not_mention() {
    let stored = new(&inn());
    let hotel = import(&good(), Some(&stored)).unwrap();
    let plan = &hotel.room_types[0].rate_plans[0];
    assert_eq!((plan.cancellation.penalty, &plan.cancellation_policy), (Penalty::Percent(80), &None));
    assert_eq!(
        (plan.payment.percent, price(&hotel, "2027-12-24"), hotel.cancellation_policies.len()),
        (30, 400, 1)
    );

    let mut line = inn();
    line["room_types"][0]["rate_plans"][0]["cancellation"] = json!({"fee_percent": 100});
    assert_eq!(import(&line, None).unwrap_err()[0].code.name, "differs-from-named");
}

#[test]
fn an_import_reports_an_unknown_policy_together_with_other_faults() {
    let paths = |line: &Value| -> Vec<_> {
        import(line, None).unwrap_err().iter().map(|fault| fault.path.clone()).collect()
    };
    let mut line = good();
    line["stars"] = json!(9);
    line["room_types"][0]["rate_plans"][0]["cancellation_policy"] = json!("Strict");
    assert_eq!(paths(&line), ["/stars"], "the stored hotel may have the policy");
    line["cancellation_policies"] = json!([]);
    assert_eq!(paths(&line), ["/stars", "/room_types/0/rate_plans/0/cancellation_policy"]);
}
