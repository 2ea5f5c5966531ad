//! The lists of a day, the night audit, a till and the events follow each room of a booking.

use contracts::events::{Command, EventObject, Events};
use contracts::reservations::{
    AssignRoom, AuditTask, CheckIn, CheckOut, DayList, DeskAction, ExtraChoice, FoundStays, GetDay,
    GetDayList, GetEmergencyList, GetOffers, ListHeadCounts, ListStays, NoShow, Refusal, Reservation,
    StayStatus, Undo, UpdateReservation,
};
use contracts::{HotelRole, scope};
use domain::{Extra, ExtraId, ExtraUnit, RoomId, TimeOfDay};
use protocol::Principal;
use reservations::Effect;

use crate::common::*;
use crate::rooms::{clerk, with_rooms};
use crate::several_rooms::{chosen, room};

const DAYS: [&str; 3] = ["2026-12-24", "2026-12-25", "2026-12-26"];

/// Two doubles for three nights, and the single from the second on. The first double is checked in.
fn party() -> (ReservationBench, Vec<RoomId>, Reservation) {
    let (bench, rooms) = with_rooms();
    let double = room(0, 0, nights(DAYS[0], 3), 2);
    let quote = chosen(&bench, vec![double.clone(), double, room(1, 0, nights(DAYS[1], 2), 1)]);
    let held = hold(&bench, &user("ann"), quote.unwrap().unwrap()).unwrap();
    pay(&bench, &held, 1);
    bench.set_now(at("2026-12-24T16:00:00Z"));
    let arrived = bench.call(&clerk(), CheckIn { stay: Some(1), ..CheckIn::all(held.id) }).unwrap();
    (bench, rooms, arrived)
}

fn listed(bench: &ReservationBench, day: &str, list: DayList) -> Vec<u16> {
    assert_eq!(bench.violations(), [] as [String; 0]);
    let stays = bench.call(&clerk(), GetDayList { hotel: hotel().id, date: date(day), list }).unwrap();
    stays.iter().map(|stay| stay.occupant.stay).collect()
}

/// The number on the door of a stay's first night.
fn door(rooms: &[RoomId], of: &Reservation, stay: usize) -> String {
    (rooms.iter().position(|room| Some(*room) == of.stays[stay - 1].nights[0].room).unwrap() + 1).to_string()
}

#[test]
fn one_room_has_left_one_has_not_come_and_one_arrives_later() {
    let (bench, _, booked) = party();
    assert_eq!(DAYS.map(|day| listed(&bench, day, DayList::Arrivals)), [vec![1, 2], vec![3], vec![]]);
    assert_eq!(listed(&bench, DAYS[0], DayList::InHouse), [1]);

    bench.set_now(at("2026-12-25T09:00:00Z"));
    let request = GetDay {
        hotel: hotel().id,
        date: date(DAYS[1]),
        lists: vec![DayList::Overnight],
        tasks: vec![AuditTask::OverdueArrival],
    };
    let day = bench.call(&clerk(), request).unwrap();
    assert_eq!(day.audit.tasks, [(AuditTask::OverdueArrival, booked.id, Some(2))]);
    assert_eq!((day.lists[0].1.len(), day.task_stays.len(), day.task_stays[0].1.same_status), (3, 1, 2));

    bench.call(&clerk(), NoShow { stay: Some(2), ..NoShow::all(booked.id) }).unwrap();
    bench.call(&clerk(), CheckOut { stay: Some(1), ..CheckOut::all(booked.id) }).unwrap();
    for (list, stays) in [
        (DayList::Departures, vec![1]),
        (DayList::NoShows, vec![2]),
        (DayList::Arrivals, vec![3]),
        (DayList::Overnight, vec![3]),
        (DayList::InHouse, vec![]),
        (DayList::Overdue, vec![]),
    ] {
        assert_eq!(listed(&bench, DAYS[1], list), stays, "{list:?}");
    }
    assert_eq!(listed(&bench, "2026-12-27", DayList::Departures), [3]);

    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    assert_eq!(listed(&bench, "2026-12-28", DayList::OverdueDepartures), [3]);
}

#[test]
fn a_till_finds_the_guests_of_a_room_while_they_are_in_it() {
    let (bench, rooms, booked) = party();
    let till =
        Principal { resources: vec![hotel().id.to_string()], ..principal("bar", &[scope::FOLIO_WRITE]) };
    let all = ListStays { hotel: hotel().id, status: StayStatus::InHouse, date: None, room_number: None };
    let in_room = |number: &str| {
        let request = ListStays { room_number: Some(number.to_owned()), ..all.clone() };
        let Ok(FoundStays::ForTill(found)) = bench.call(&till, request) else {
            panic!("a till sees no more")
        };
        found.iter().map(|one| one.stay).collect::<Vec<_>>()
    };
    let [own, other] = [1, 2].map(|stay| door(&rooms, &booked, stay));
    assert_eq!([own.as_str(), other.as_str(), "99"].map(in_room), [vec![1], vec![], vec![]]);

    let missing = Err(Refusal::MissingScope { scope: scope::RESERVATIONS_READ.into() });
    let expected = ListStays { status: StayStatus::Expected, ..all.clone() };
    assert_eq!(bench.call(&till, expected.clone()), missing);
    assert_eq!(bench.call(&till, ListStays { date: Some(date(DAYS[0])), ..all.clone() }), missing);
    assert_eq!(bench.call(&staff(hotel_in("other", "UTC").id), all.clone()), Err(Refusal::NotYourHotel));
    assert!(matches!(bench.call(&clerk(), expected), Ok(FoundStays::ForDesk(found)) if found.len() == 1));

    // The guests move into the other double on the second night.
    bench.call(&clerk(), NoShow { stay: Some(2), ..NoShow::all(booked.id) }).unwrap();
    let room = booked.stays[1].nights[0].room;
    let moved = AssignRoom { reservation: booked.id, expect: None, stay: 1, room, from: Some(date(DAYS[1])) };
    bench.call(&clerk(), moved).unwrap();
    assert_eq!([own.as_str(), other.as_str()].map(in_room), [vec![1], vec![]]);
    bench.set_now(at("2026-12-25T09:00:00Z"));
    assert_eq!([own.as_str(), other.as_str()].map(in_room), [vec![], vec![1]]);
    bench.call(&clerk(), CheckOut::all(booked.id)).unwrap();
    assert!(in_room(&other).is_empty());
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn events_name_the_room_that_has_changed() {
    let (bench, rooms, booked) = party();
    let events = || {
        let changes = bench.sent::<Events>().into_iter().flat_map(|command| match command {
            Command::Publish(publish) => publish.changes,
            _ => Vec::new(),
        });
        let of_stays = changes.filter_map(|change| match change.object {
            EventObject::Stay(one) => {
                Some((change.kind.as_str(), one.stay.number, one.room.map(|room| room.1)))
            }
            _ => None,
        });
        of_stays.collect::<Vec<_>>()
    };
    let own = Some(door(&rooms, &booked, 1));
    assert_eq!(events(), [("stay.checked_in", 1, own.clone())]);
    let undo = Undo { reservation: booked.id, stay: Some(1), expect: None, action: DeskAction::CheckIn };
    bench.call(&clerk(), undo).unwrap();
    assert_eq!(events(), [("stay.updated", 1, own.clone())]);
    bench.call(&clerk(), NoShow { stay: Some(2), ..NoShow::all(booked.id) }).unwrap();
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    bench.call(&clerk(), CheckOut::all(booked.id)).unwrap();
    assert_eq!(
        events(),
        [("stay.no_show", 2, None), ("stay.checked_in", 1, own.clone()), ("stay.checked_out", 1, own)]
    );
}

#[test]
fn head_counts_have_cots_and_each_breakfast_once_and_no_names_for_housekeepers() {
    let mut inn = hotel();
    let (hotel, extra) = (inn.id, ExtraId::of_name(inn.id, "Breakfast"));
    inn.room_types[0].cots = 1;
    inn.extras = vec![Extra {
        id: extra,
        name: "Breakfast".into(),
        amount: 1_000,
        per: ExtraUnit::PersonNight,
        quantity_max: None,
        is_compulsory: false,
        room_type_names: Vec::new(),
        tax: None,
    }];
    let bench = open_with(inn);
    let extras = Some(vec![ExtraChoice { extra, quantity: Some(3) }]);
    let request =
        GetOffers { children: Some(vec![1]), extras, ..GetOffers::new(hotel, nights(DAYS[0], 2), 5, 2) };
    let quote = bench.call(&user("ann"), request).unwrap().offers.remove(0).quote;
    let held = hold(&bench, &user("ann"), quote).unwrap();
    pay(&bench, &held, 1);
    let requests = Some(Some("No gluten".to_owned()));
    bench.call(&user("ann"), UpdateReservation { requests, ..UpdateReservation::new(held.id) }).unwrap();

    let counts =
        |caller: &Principal, day: &str| bench.call(caller, ListHeadCounts { hotel, night: date(day) });
    let last = counts(&clerk(), DAYS[1]).unwrap();
    let figures: Vec<_> =
        last.iter().map(|one| (one.adults, one.children, one.cots, one.extras[0].1)).collect();
    assert_eq!(figures, [(2, 1, 1, 2), (2, 0, 0, 1)]);
    assert!(last.iter().all(|one| one.is_last_night && one.occupant.is_some()));
    assert!(last.iter().all(|one| one.extras.len() == 1 && one.requests.is_some()));
    assert!(counts(&clerk(), DAYS[2]).unwrap().is_empty());

    let housekeeper = Principal { resources: vec![HotelRole::Housekeeper.in_token(hotel)], ..clerk() };
    let first = counts(&housekeeper, DAYS[0]).unwrap();
    assert!(first.len() == 2 && first.iter().all(|one| !one.is_last_night && one.occupant.is_none()));
    assert!(first.iter().all(|one| one.requests.is_none()));
    assert!(counts(&staff(hotel_in("other", "Europe/Berlin").id), DAYS[0]).is_err());
}

#[test]
fn the_emergency_list_has_each_stay_and_room_and_no_requests() {
    let (bench, rooms, booked) = party();
    let requests = Some(Some("No gluten".to_owned()));
    bench.call(&clerk(), UpdateReservation { requests, ..UpdateReservation::new(booked.id) }).unwrap();
    let request = GetEmergencyList { hotel: booked.hotel, language: None };
    let list = bench.call(&clerk(), request.clone()).unwrap();
    assert_eq!(list.file_name, "emergency-list-2026-12-24-1700.pdf");
    assert!(!list.data_json.contains("gluten"));
    let data: serde_json::Value = serde_json::from_str(&list.data_json).unwrap();
    let counts = [0, 1, 2].map(|list| data["lists"][list]["stays"].as_array().unwrap().len());
    assert_eq!(counts, [1, 0, 2]);
    let in_house = &data["lists"][0]["stays"][0];
    assert_eq!(in_house["room"], door(&rooms, &booked, 1));
    assert_eq!(in_house["guest_name"], booked.booker.guest.name);
    assert_eq!(data["rooms"].as_array().unwrap().len(), rooms.len());

    let housekeeper = Principal { resources: vec![HotelRole::Housekeeper.in_token(booked.hotel)], ..clerk() };
    assert!(bench.call(&housekeeper, request).is_err());
}

#[test]
fn the_emergency_list_is_mailed_once_a_day_until_it_is_turned_off() {
    let bench = open();
    bench.set_now(at("2026-12-01T12:00:00Z"));
    let set = |hour: Option<u8>| {
        change_hotel(&bench, |hotel| hotel.emergency_list_time = hour.map(TimeOfDay::hour)).unwrap();
    };
    let mails_until = |time: &str| {
        bench.advance_secs((at(time).millis() - bench.now().millis()) / 1000);
        bench.effects().iter().filter(|effect| matches!(effect, Effect::MailEmergencyList { .. })).count()
    };
    for hour in [Some(6), None, Some(5), Some(6)] {
        set(hour);
    }
    let logged =
        bench.sent::<Events>().into_iter().filter(|sent| matches!(sent, Command::RecordSecurityEntry(_)));
    assert_eq!(logged.count(), 4);
    // It is 06:00 in Berlin at 05:00 UTC.
    assert_eq!(mails_until("2026-12-02T04:59:00Z"), 0);
    assert_eq!(mails_until("2026-12-02T05:00:00Z"), 1);
    assert_eq!(mails_until("2026-12-03T05:00:00Z"), 1);
    set(None);
    assert_eq!(mails_until("2026-12-05T05:00:00Z"), 0);
}

#[tokio::test]
async fn emergency_lists_that_have_waited_for_days_become_one_mail() {
    let api = crate::services::test_api(false);
    let hotel = domain::Hotel { emergency_list_time: Some(TimeOfDay::hour(6)), ..hotel() };
    let path = format!("/v1/hotels/{}/emergency-list.pdf", hotel.id);
    let call = group::Call::bearer(api.services.token(&administrator()), std::time::Duration::from_secs(60));
    api.services
        .client()
        .call(&call, contracts::reservations::ImportHotels { hotels: vec![hotel] })
        .await
        .unwrap();
    let file = api.get(&clerk(), &path).await;
    assert_eq!((file.status, file.kind.as_str()), (200, "application/pdf"));

    for _ in 0..3 {
        api.services.advance_secs(25 * 3600);
    }
    api.services.settle().await;
    let mails = api.mails();
    assert_eq!(mails.len(), 1);
    assert!(mails[0].1.contains("desk@grand.example") && mails[0].1.contains("emergency-list-"));
}
