//! A hotel's list of taxes: their kinds, their ids, and the extras that choose them.

use domain::input::{HotelInput, ImportLine};
use domain::{Currency, Date, Hotel, pricing};
use input::{Faults, Input};
use serde_json::{Value, json};

fn import(members: Value, stored: Option<&Hotel>) -> Result<Hotel, Faults> {
    let mut line = json!({"reference": "grand", "name": "Grand", "city": "Bonn", "country": "DE", "latitude": 50.7,
        "longitude": 7.1, "time_zone": "Europe/Berlin", "currency": "EUR",
        "room_types": [{"name": "Double", "sleeps": 2, "rooms": 10, "rate_plans": []}]});
    let Value::Object(members) = members else { panic!("an object") };
    line.as_object_mut().unwrap().extend(members);
    ImportLine::read(line)?.applied_to(stored)
}

fn change(stored: &Hotel, changes: &Value) -> Hotel {
    let (mut input, mut faults) = (HotelInput::of(stored), Faults::default());
    input::patch(&mut input, changes, &mut faults);
    input.resolve(Some(stored), faults).unwrap()
}

fn extra(name: &str, tax: Value) -> Value {
    let mut extra = json!({"name": name, "amount": 1_000, "per": "stay"});
    extra["tax"] = tax;
    extra
}

fn members() -> Value {
    let standard = json!({"name": "VAT", "percent": 19});
    json!({
        "taxes": [{"name": "VAT", "percent": 7, "included": true}, {"name": "City tax", "kind": "tourist", "percent": 5}],
        "tourist_taxes": [{"name": "City tax", "amount": 200, "due": "online"}],
        "extras": [extra("Breakfast", json!({"id": "vat"})), extra("Parking", standard.clone()), extra("Dog", standard)],
    })
}

fn ids(hotel: &Hotel) -> Vec<&str> {
    let per_person = hotel.tourist_taxes.iter().map(|tax| tax.id.as_str());
    hotel.taxes.iter().map(|tax| tax.id.as_str()).chain(per_person).collect()
}

fn rates_of_extras(hotel: &Hotel) -> Vec<i128> {
    hotel.extras.iter().map(|extra| extra.tax.as_ref().unwrap().rate.millionths() / 10_000).collect()
}

#[test]
fn the_tax_of_an_extra_is_listed_once_and_is_due_on_no_night() {
    let hotel = import(members(), None).unwrap();
    assert_eq!(ids(&hotel), ["vat", "city-tax-2", "vat-2", "city-tax"]);
    assert_eq!(rates_of_extras(&hotel), [7, 19, 19]);
    let price = pricing::price_stay([(Date(0), 10_000)], 1, 0, &hotel.taxes, Currency::EUR);
    assert_eq!((price.total, price.taxes.len()), (10_500, 2));
    assert_eq!(pricing::total(10_000, &hotel.taxes, Currency::EUR), 10_500);

    let exported = HotelInput::shape().readable(&HotelInput::write(&HotelInput::shown(&hotel)));
    assert_eq!(import(exported, None).unwrap(), hotel);
    for line in [members(), json!({"taxes": members()["taxes"]})] {
        assert_eq!(import(line, Some(&hotel)).unwrap(), hotel);
    }
}

#[test]
fn extras_follow_their_tax_unless_they_spell_out_another() {
    let stored = import(members(), None).unwrap();
    let read = HotelInput::shape().readable(&HotelInput::write(&HotelInput::shown(&stored)));
    let mut body = json!({"taxes": read["taxes"], "extras": read["extras"]});
    body["taxes"][2]["percent"] = json!(21);
    assert_eq!(rates_of_extras(&change(&stored, &body)), [7, 21, 21]);
    body["extras"][2]["tax"]["percent"] = json!(10);
    let changed = change(&stored, &body);
    assert_eq!((rates_of_extras(&changed), ids(&changed)[3]), (vec![7, 21, 10], "vat-3"));
}

#[test]
fn an_extra_has_the_rate_of_each_date() {
    let members = json!({
        "taxes": [
            {"id": "old", "name": "VAT", "percent": 10, "applies_to": "other", "valid_until": "2027-06-30"},
            {"name": "VAT", "percent": 5, "applies_to": "other"},
            {"name": "VAT", "percent": 20, "applies_to": "other", "valid_from": "2027-07-01"},
        ],
        "extras": [{"name": "Parking", "amount": 1_000, "per": "night", "tax": {"id": "old"}}],
    });
    let hotel = import(members, None).unwrap();
    for (check_in, total) in [("2027-06-28", 3_300), ("2027-06-30", 3_500), ("2027-07-01", 3_600)] {
        assert_eq!(hotel.extras[0].total_in_room(1, check_in.parse().unwrap(), 3, Currency::EUR), total);
    }
    assert_eq!(change(&hotel, &json!({})), hotel);
}

#[test]
fn a_tax_keeps_its_id_and_passes_it_to_no_other() {
    let stored = import(members(), None).unwrap();
    for (tax, id) in [
        (json!({"id": "city-tax-2", "name": "Bed tax", "kind": "tourist", "percent": 6}), "city-tax-2"),
        (json!({"name": "Bed tax", "kind": "tourist", "percent": 5}), "city-tax-2"),
        (json!({"name": "City tax", "kind": "tourist", "percent": 6}), "city-tax-2"),
        (json!({"name": "Bed tax", "kind": "tourist", "percent": 6}), "bed-tax"),
        (json!({"name": "City tax", "kind": "sales", "percent": 5}), "city-tax-3"),
    ] {
        assert_eq!(change(&stored, &json!({"taxes": [tax]})).taxes[0].id, id, "{tax}");
    }
    let renamed = json!({"tourist_taxes": [{"name": "Spa tax", "amount": 200, "due": "online"}]});
    assert_eq!(change(&stored, &renamed).tourist_taxes[0].id, "city-tax");
}

#[test]
fn two_vats_on_one_charge_are_refused() {
    let of_room = json!({"name": "A", "percent": 7, "applies_to": "room", "valid_until": "2027-06-30"});
    for (member, value, is_valid) in [
        ("kind", "vat", false),
        ("applies_to", "room", false),
        ("valid_from", "2027-06-30", false),
        ("valid_from", "2027-07-01", true),
        ("applies_to", "meals", true),
        ("applies_to", "other", true),
        ("kind", "sales", true),
    ] {
        let mut second = json!({"name": "B", "percent": 19});
        second[member] = json!(value);
        let faults = import(json!({"taxes": [of_room, second]}), None).err().unwrap_or_default();
        let found: Vec<_> = faults.iter().map(|fault| (&*fault.path, fault.code.name)).collect();
        assert_eq!(found, Vec::from_iter((!is_valid).then_some(("/taxes/1/kind", "second-vat"))), "{value}");
    }
}

#[test]
fn a_gap_between_two_vats_is_refused() {
    let old = json!({"name": "VAT", "percent": 7, "valid_until": "2027-01-04"});
    let new = json!({"name": "VAT", "percent": 21, "valid_from": "2027-01-06"});
    for (kind, part, is_valid) in [("vat", "all", true), ("vat", "room", false), ("sales", "all", false)] {
        let between = json!({"name": "Exempt", "percent": 0, "kind": kind, "applies_to": part,
            "valid_from": "2027-01-05", "valid_until": "2027-01-05"});
        let faults = import(json!({"taxes": [new, old, between]}), None).err().unwrap_or_default();
        let found: Vec<_> = faults.iter().map(|fault| (&*fault.path, fault.code.name)).collect();
        let expected = (!is_valid).then_some(("/taxes/0/valid_from", "vat-gap"));
        assert_eq!(found, Vec::from_iter(expected), "{between}");
    }
}

#[test]
fn taxes_that_cannot_work_are_refused_by_field() {
    let of_extra = |tax: Value| json!({"extras": [extra("Dog", tax)]});
    let other = |member: &str, value: &str| {
        let mut tax = json!({"id": "a", "name": "A", "percent": 1, "applies_to": "other"});
        tax[member] = json!(value);
        json!({"taxes": [tax], "tourist_taxes": [{"id": "b", "name": "B", "amount": 1, "due": "online"}]})
    };
    let ending = json!({"name": "VAT", "percent": 19, "applies_to": "other", "valid_until": "2027-06-30"});
    let season = json!({"name": "City tax", "amount": 200, "due": "online", "valid_from": "2027-06-30"});
    for (members, path) in [
        (of_extra(json!({"id": "vat"})), "/extras/0/tax/id"),
        (of_extra(json!({"name": "VAT"})), "/extras/0/tax/percent"),
        (of_extra(json!({"name": "A", "percent": 1, "kind": "tourist"})), "/extras/0/tax"),
        (other("id", "City Tax"), "/taxes/0/id"),
        (other("id", "b"), "/tourist_taxes/0/id"),
        (other("kind", "tourist"), "/taxes/0/kind"),
        (json!({"taxes": [ending, ending]}), "/taxes/1/name"),
        (json!({"tourist_taxes": [season, season]}), "/tourist_taxes/1/name"),
    ] {
        assert_eq!(import(members, None).unwrap_err()[0].path, path);
    }
}

#[test]
fn an_article_keeps_its_id_under_a_new_name() {
    let article = |name: &str| json!({"name": name, "amount": 400});
    let stored = import(json!({"articles": [article("Beer")]}), None).unwrap();
    let id = stored.articles[0].id;
    let lager = json!({"id": id.to_string(), "name": "Lager", "amount": 400});
    let renamed = change(&stored, &json!({"articles": [article("Beer"), lager]}));
    assert_eq!((renamed.articles[0].id == id, renamed.articles[1].id), (false, id));
    let again = import(json!({"articles": [article("Beer"), article("Lager")]}), Some(&renamed)).unwrap();
    assert_eq!(again, renamed);
}

#[test]
fn a_liability_has_no_tax() {
    let tip = json!({"name": "Tip", "amount": 0, "liability": "tips", "tax": {"name": "VAT", "percent": 7}});
    let faults = import(json!({"articles": [tip]}), None).unwrap_err();
    assert_eq!(faults.iter().map(|fault| fault.path.as_str()).collect::<Vec<_>>(), ["/articles/0/tax"]);
}
