//! The guest register: its entries, who sees their documents, and how long they stay.

use contracts::reservations::{
    CheckIn, DetailsChange, EraseGuest, ErasureCause, GetRegistrations, IdentityDocument,
    IdentityDocumentKind, InvalidField, InvoiceAddress, ListRegister, ListReservationInvoices, Nights,
    NoShow, PersonDetail, PostalAddress, Refusal, Register, RegisterEntry, RegisteredPerson, Registration,
    Reservation, Sex, StayStatus, UpdateReservation,
};
use contracts::scope;
use domain::RegisterSettings;
use protocol::Principal;
use reservations::{Effect, Occasion};
use serde_json::json;

use crate::change_stay::{change_to, check};
use crate::common::*;
use crate::price_rules::{book, line};
use crate::rooms::clerk;
use crate::services::test_api;
use crate::several_rooms::{cancel_room, for_change, one_room};

const DAY: &str = "2026-12-24";

fn ann() -> RegisteredPerson {
    let home = PostalAddress {
        street: "Rynek 1".into(),
        postcode: String::new(),
        city: "Kraków".into(),
        country: "PL".into(),
    };
    let passport = IdentityDocument {
        kind: IdentityDocumentKind::Passport,
        number: "ZS4418207".into(),
        country: None,
        issue_place: None,
        support_number: None,
    };
    RegisteredPerson {
        given_name: "Ann".into(),
        family_name: "Nowak".into(),
        born_on: Some(date("1980-05-01")),
        nationality: Some("PL".into()),
        home: Some(home),
        identity_document: Some(passport),
        ..RegisteredPerson::default()
    }
}

fn register(booked: &Reservation, stay: u16, people: Vec<RegisteredPerson>) -> Register {
    Register {
        reservation: booked.id,
        stay,
        registration: Registration { people },
        arrival: None,
        expect: None,
    }
}

pub fn all_details() -> RegisterSettings {
    RegisterSettings {
        asks_second_family_name: true,
        asks_sex: true,
        asks_birth_place: true,
        asks_document: true,
        asks_issue_place: true,
        asks_support_number: true,
        ..RegisterSettings::default()
    }
}

fn with_documents() -> ReservationBench {
    let mut hotel = hotel();
    hotel.guest_register.asks_document = true;
    open_with(hotel)
}

fn list(bench: &ReservationBench, caller: &Principal) -> Result<Vec<RegisterEntry>, Refusal> {
    let arrivals = Nights { from: date("2026-12-01"), to: date("2027-01-31") };
    bench.call(caller, ListRegister { hotel: hotel().id, arrivals, after: None, limit: 10 })
}

/// The stay and the day of arrival of each entry.
fn listed(bench: &ReservationBench) -> Vec<(u16, i8)> {
    check(bench);
    list(bench, &clerk()).unwrap().iter().map(|entry| (entry.stay, entry.check_in.civil().day())).collect()
}

#[test]
fn a_registration_has_the_details_that_the_hotel_asks_for() {
    let bench = with_documents();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    let lacks = |person, detail| Err(Refusal::Invalid(InvalidField::RegisterLacks { person, detail }));
    let without_papers = RegisteredPerson { home: None, identity_document: None, ..ann() };
    let child = RegisteredPerson { born_on: Some(date("2015-01-01")), ..without_papers.clone() };
    let unborn = RegisteredPerson { born_on: Some(date("2027-01-01")), ..ann() };
    for (stay, people, expected) in [
        (2, vec![ann()], Err(Refusal::NoSuchStay)),
        (1, vec![ann(); 3], Err(Refusal::Invalid(InvalidField::RegisteredGuests { max: 2 }))),
        (1, vec![unborn], Err(Refusal::Invalid(InvalidField::BirthDate))),
        (1, vec![RegisteredPerson { born_on: None, ..ann() }], lacks(1, PersonDetail::BirthDate)),
        (1, vec![RegisteredPerson { nationality: None, ..ann() }], lacks(1, PersonDetail::Nationality)),
        (1, vec![child.clone(), ann()], lacks(1, PersonDetail::Address)),
        (1, vec![ann(), without_papers], lacks(2, PersonDetail::Document)),
        (1, vec![ann(), child], Ok(2)),
    ] {
        let saved = bench.call(&user("ann"), register(&booked, stay, people));
        assert_eq!(saved.map(|saved| saved.stays[0].registered_people), expected);
    }
    assert_eq!(bench.call(&user("bob"), register(&booked, 1, vec![ann()])), Err(Refusal::NoSuchReservation));
    assert_eq!(read(&bench, &clerk(), booked.id).unwrap().booker.details.country.as_deref(), Some("PL"));

    bench.set_now(at("2026-12-24T16:00:00Z"));
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    let in_house = Refusal::WrongStayStatus { status: StayStatus::InHouse };
    assert_eq!(bench.call(&user("ann"), register(&booked, 1, vec![ann()])), Err(in_house));
    change_hotel(&bench, |hotel| hotel.guest_register.asks_document = false).unwrap();
    bench.call(&clerk(), register(&booked, 1, vec![ann()])).unwrap();
    let stored = list(&bench, &clerk()).unwrap().remove(0).registration.people;
    assert_eq!(stored, [RegisteredPerson { identity_document: None, ..ann() }]);
    check(&bench);
}

#[test]
fn the_details_for_italy_and_spain_are_stored_only_where_the_hotel_asks_for_them() {
    let guest_register = RegisterSettings { first_document_only: true, ..all_details() };
    let bench = open_with(domain::Hotel { guest_register, ..hotel() });
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    let save = |people: Vec<RegisteredPerson>| {
        let saved = bench.call(&user("ann"), register(&booked, 1, people));
        saved.map(|_| list(&bench, &clerk()).unwrap().remove(0).registration.people)
    };
    let card = IdentityDocument {
        kind: IdentityDocumentKind::IdCard,
        number: "99999999R".into(),
        country: Some("ES".into()),
        issue_place: Some("Soria".into()),
        support_number: Some("BAA000589".into()),
    };
    let companion = RegisteredPerson {
        sex: Some(Sex::Female),
        birth_place: Some("Lugo".into()),
        identity_document: None,
        ..ann()
    };
    let holder = |card| RegisteredPerson {
        second_family_name: Some("Ruiz".into()),
        identity_document: Some(card),
        ..companion.clone()
    };
    let head = holder(card.clone());
    assert_eq!(head.name(), "Ann Nowak Ruiz");
    for (person, detail) in [
        (companion.clone(), PersonDetail::Document),
        (RegisteredPerson { sex: None, ..head.clone() }, PersonDetail::Sex),
        (RegisteredPerson { birth_place: None, ..head.clone() }, PersonDetail::BirthPlace),
        (holder(IdentityDocument { issue_place: None, ..card.clone() }), PersonDetail::IssuePlace),
        (holder(IdentityDocument { support_number: None, ..card.clone() }), PersonDetail::SupportNumber),
    ] {
        assert_eq!(
            save(vec![person]),
            Err(Refusal::Invalid(InvalidField::RegisterLacks { person: 1, detail }))
        );
    }
    let french = IdentityDocument { country: Some("FR".into()), support_number: None, ..card.clone() };
    save(vec![holder(french)]).unwrap();
    let party = vec![head.clone(), companion.clone()];
    assert_eq!(save(party.clone()).unwrap(), party);

    let mut entries = bench.call(&user("ann"), GetRegistrations { reservation: booked.id }).unwrap();
    let masked = entries.remove(0).registration.people;
    assert_eq!(masked[0].identity_document.as_ref().unwrap().support_number.as_deref(), Some("***589"));
    assert_eq!(save(masked).unwrap(), party);

    let fewer = RegisterSettings { asks_document: true, ..RegisterSettings::default() };
    change_hotel(&bench, |hotel| hotel.guest_register = fewer).unwrap();
    let identity_document = Some(IdentityDocument { issue_place: None, support_number: None, ..card });
    assert_eq!(save(vec![head]).unwrap(), [RegisteredPerson { identity_document, ..ann() }]);
    check(&bench);
}

#[test]
fn only_the_desk_and_exports_see_the_number_of_a_document() {
    let bench = with_documents();
    let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
    let version = bench.call(&user("ann"), register(&booked, 1, vec![ann()])).unwrap().version;
    let people = |caller: &Principal| {
        let entries = bench.call(caller, GetRegistrations { reservation: booked.id });
        entries.map(|mut entries| entries.remove(0).registration.people)
    };
    let number = |caller: &Principal| people(caller).unwrap().remove(0).identity_document.unwrap().number;
    let with = |scope| Principal { resources: vec![hotel().id.to_string()], ..principal("cli_1", &[scope]) };
    let callers = [user("ann"), with(scope::RESERVATIONS_READ), with(scope::EXPORTS_READ), clerk()];
    assert_eq!(callers.each_ref().map(number), ["***207", "***207", "ZS4418207", "ZS4418207"]);
    assert_eq!(people(&user("bob")), Err(Refusal::NoSuchReservation));
    assert_eq!(list(&bench, &staff(hotel_in("other", "UTC").id)), Err(Refusal::NotYourHotel));

    let mut masked = people(&user("ann")).unwrap();
    assert_eq!(bench.call(&user("ann"), register(&booked, 1, masked.clone())).unwrap().version, version);
    masked[0].given_name = "Anna".into();
    bench.call(&user("ann"), register(&booked, 1, masked.clone())).unwrap();
    assert_eq!(number(&clerk()), "ZS4418207");
    masked[0].identity_document.as_mut().unwrap().number = "***999".into();
    let lacks = InvalidField::RegisterLacks { person: 1, detail: PersonDetail::Document };
    assert_eq!(bench.call(&user("ann"), register(&booked, 1, masked)), Err(Refusal::Invalid(lacks)));
}

#[test]
fn an_invoice_that_needs_an_address_takes_the_payer_s_own_from_the_register() {
    let bench = crate::invoices::open_inn();
    let booker = RegisteredPerson { given_name: "Łukasz".into(), family_name: "Żółć".into(), ..ann() };
    let stays = [booker, ann()].map(|person| {
        let booked = confirmed(&bench, &client("cli_agency"), nights(DAY, 3));
        bench
            .call(
                &clerk(),
                register(&booked, 1, vec![RegisteredPerson { identity_document: None, ..person }]),
            )
            .unwrap();
        booked
    });
    crate::collection::go_to(&bench, "2026-12-28T04:00:00Z");
    let reservation = stays[0].id;
    let forms =
        stays.map(|one| crate::collection::now(&bench, &one).billing.invoices.pop().map(|one| one.form));
    assert_eq!(forms, [Some(contracts::reservations::InvoiceForm::Automatic), None]);

    // The partner does not learn the address by naming the guest as the buyer.
    let address = InvoiceAddress { name: guest().name, address: "Kai 1".into(), vat_id: None };
    let details = DetailsChange { invoice: Some(Some(address)), ..DetailsChange::default() };
    let partner = client("cli_agency");
    bench.call(&partner, UpdateReservation { details, ..UpdateReservation::new(reservation) }).unwrap();
    assert_eq!(bench.call(&partner, ListReservationInvoices { reservation }), Ok(Vec::new()));
}

#[test]
fn entries_follow_their_stays() {
    let mut three = hotel();
    three.room_types[0].rooms = 3;
    let bench = open_with(three);
    let booked = book(&bench, contracts::reservations::GetOffers::new(hotel().id, nights(DAY, 3), 6, 3));
    for stay in 1..=3 {
        bench.call(&clerk(), register(&booked, stay, vec![ann()])).unwrap();
    }
    let desk = staff(hotel().id);
    let later =
        for_change(&bench, &desk, &booked, one_room(1, nights("2026-12-25", 2), 2)).unwrap().remove(0);
    change_to(&bench, &desk, &booked, later, None).unwrap();
    assert_eq!(listed(&bench), [(2, 24), (3, 24), (1, 25)]);
    cancel_room(&bench, &desk, &booked, 2).unwrap();
    assert_eq!(listed(&bench), [(3, 24), (1, 25)]);
    bench.set_now(at("2026-12-24T22:00:00Z"));
    bench.call(&desk, NoShow { stay: Some(3), ..NoShow::all(booked.id) }).unwrap();
    assert_eq!(listed(&bench), [(1, 25)]);
}

#[test]
fn an_entry_ends_with_its_retention_or_with_an_erasure_that_it_does_not_outlive() {
    let bench = open();
    let [first, second, third] = [DAY, "2026-12-26", "2026-12-28"].map(|day| {
        let booked = confirmed(&bench, &user("ann"), nights(day, 2));
        bench.call(&clerk(), register(&booked, 1, vec![ann()])).unwrap();
        booked
    });
    let erase = |of: &Reservation| {
        let address = of.booker.guest.address();
        let cause = ErasureCause::Request { hotel: of.hotel, address, account: None };
        bench.call(&Principal::service("ui"), EraseGuest { reservation: of.id, cause }).unwrap();
    };
    let on = |day: &str| {
        bench.set_now(at(&format!("{day}T12:00:00Z")));
        bench.advance_secs(0);
        listed(&bench)
    };
    erase(&first);
    change_hotel(&bench, |hotel| hotel.guest_register.outlives_erasure = true).unwrap();
    erase(&second);
    assert_eq!(on("2027-02-01"), [(1, 26), (1, 28)]);
    change_hotel(&bench, |hotel| hotel.guest_register.retention_months = 3).unwrap();
    assert_eq!(
        [on("2027-03-28"), on("2027-03-30"), on("2027-04-01")].map(|entries| entries.len()),
        [2, 1, 0]
    );
    assert_eq!(bench.call(&clerk(), GetRegistrations { reservation: third.id }), Ok(Vec::new()));
}

#[test]
fn guests_who_have_not_checked_in_online_are_invited_once() {
    let bench = open();
    let [early, late] = ["ann", "bob"].map(|name| confirmed(&bench, &user(name), nights(DAY, 2)));
    bench.call(&user("ann"), register(&early, 1, vec![ann()])).unwrap();
    let invited = |time| {
        bench.set_now(at(time));
        bench.advance_secs(0);
        let is_invitation = |effect| match effect {
            Effect::Mail { reservation, occasion: Occasion::RegistrationInvited, .. } => Some(reservation),
            _ => None,
        };
        bench.effects().into_iter().filter_map(is_invitation).collect::<Vec<_>>()
    };
    assert_eq!(
        ["2026-12-22T07:59:00Z", "2026-12-22T08:01:00Z", "2026-12-23T08:01:00Z"].map(invited),
        [vec![], vec![late.id], vec![]]
    );
}

#[tokio::test]
async fn rest_names_the_format_of_a_country_and_lists_the_register_as_a_table() {
    let (api, admin) = (test_api(false), administrator());
    api.post(&admin, "/v1/hotels", line(json!([{}]))).await;
    let day = reservations::zone::today(&reservations::zone::named("UTC"), api.services.now()).plus_days(9);
    let offers = format!("/v1/hotels/{}/offers?check_in={day}&check_out={}", hotel().id, day.plus_days(2));
    let offer = api.get(&admin, &offers).await.json["items"][0]["offer"].clone();
    let base = format!("/v1/hotels/{}", hotel().id);
    let booking = json!({"offer": offer, "guest": {"name": "Ann"}, "payment_mode": "at_hotel"});
    let booked = api.post(&admin, &format!("{base}/reservations"), booking).await.json;
    let path = format!(
        "/v1/reservations/{}/stays/{}/registration",
        booked["id"].as_str().unwrap(),
        booked["stays"][0]["id"].as_str().unwrap()
    );
    assert_eq!(api.get(&admin, &path).await.status, 404);
    let form = |nationality: &str| {
        let home = json!({"address": "1 Quay St", "city": "Galway", "country": "IE"});
        json!({"people": [
            {"given_name": "Aoife", "family_name": "=1+1", "born_on": "1980-05-01", "nationality": nationality, "home": home},
            {"given_name": "Sean", "family_name": "Kelly", "born_on": "1979-01-02", "nationality": "IE"},
        ]})
    };
    let refused = api.send(&admin, "PUT", &path, Some(form("Irish").to_string()), &[]).await;
    let error = &refused.json["errors"][0];
    assert_eq!((refused.status, &error["pointer"]), (400, &json!("/people/0/nationality")));
    assert!(error["detail"].as_str().unwrap().contains("such as DE"), "{error}");
    assert_eq!(api.send(&admin, "PUT", &path, Some(form("IE").to_string()), &[]).await.json, form("IE"));

    let register = format!("{base}/register?from={day}&to={day}");
    assert_eq!(api.get(&admin, &register).await.json["items"][0]["people"], form("IE")["people"]);
    let table = api.get(&admin, &register.replace('?', ".csv?")).await.text;
    assert!(
        table.contains(",'=1+1,Aoife,") && table.contains("Sean,1979-01-02,IE,1 Quay St,,Galway"),
        "{table}"
    );

    // A person can have one name.
    let mut expected = form("IE");
    expected["people"][1]["given_name"] = json!("");
    let mut without = expected.clone();
    without["people"][1].as_object_mut().unwrap().remove("given_name");
    for sent in [&without, &expected] {
        assert_eq!(api.send(&admin, "PUT", &path, Some(sent.to_string()), &[]).await.json, expected);
    }
    assert_eq!(RegisteredPerson { given_name: String::new(), ..ann() }.name(), "Nowak");
}
