//! No-shows and stays that staff enters after their nights have closed.

use contracts::reservations::{
    AuditTask, BookForGuest, CheckIn, CheckOut, DeskAction, DeskTerms, GetOffers, GetReport, InvalidField,
    ListClosedDays, Nights, NoShow, Refusal, Status, Undo,
};
use serde_json::json;

use crate::change_stay::check;
use crate::collection::go_to;
use crate::common::*;
use crate::companies::{DAY, booking, with_company};
use crate::front_desk_api::{opened, today};
use crate::night_audit::tasks;
use crate::reinstate::reinstate;
use crate::rooms::clerk;

/// Four hours after the end of [`DAY`].
const MORNING: &str = "2026-12-25T08:00:00Z";

fn night() -> Nights {
    Nights { from: date(DAY), to: date(DAY) }
}

/// The rooms sold, the guest nights and the arrivals of [`DAY`].
fn figures(bench: &ReservationBench) -> [i64; 3] {
    check(bench);
    let report = bench.call(&clerk(), GetReport { hotel: hotel().id, nights: night() }).unwrap().period;
    let day = report.days[0].1;
    [day.rooms_sold, day.guest_nights, report.countries.iter().map(|one| one.arrivals).sum()]
}

fn hash_of_day(bench: &ReservationBench) -> [u8; 32] {
    let closed = bench.call(&clerk(), ListClosedDays { hotel: hotel().id, days: night() }).unwrap();
    closed.items[0].hash
}

fn undo(of: domain::ReservationId, action: DeskAction) -> Undo {
    Undo { reservation: of, stay: None, expect: None, action }
}

#[test]
fn a_late_no_show_corrects_the_report_of_its_night_and_leaves_its_hash() {
    let (bench, _) = with_company();
    let booked: Vec<_> =
        (0..24).map(|_| bench.call(&clerk(), booking(&bench, None, DAY, 1)).unwrap()).collect();
    go_to(&bench, MORNING);
    let (absent, hash) = (booked[0].id, hash_of_day(&bench));
    assert_eq!(figures(&bench), [24, 48, 48]);
    bench.call(&clerk(), NoShow::all(absent)).unwrap();
    assert_eq!(figures(&bench), [23, 46, 46]);
    bench.call(&clerk(), undo(absent, DeskAction::NoShow)).unwrap();
    assert_eq!(figures(&bench), [24, 48, 48]);
    bench.call(&clerk(), NoShow::all(absent)).unwrap();
    go_to(&bench, "2026-12-28T08:00:00Z");
    assert_eq!((figures(&bench), hash_of_day(&bench)), ([23, 46, 46], hash));
}

#[test]
fn a_walk_in_is_entered_in_the_morning_although_the_night_counts_as_sold_out() {
    let bench = open();
    for name in ["ann", "bob"] {
        confirmed(&bench, &user(name), nights(DAY, 1));
    }
    go_to(&bench, MORNING);
    let hash = hash_of_day(&bench);
    let walk_in = bench.call(&clerk(), booking(&bench, None, DAY, 2)).unwrap();
    assert_eq!((figures(&bench), tasks(&bench, &walk_in)), ([3, 6, 6], vec![AuditTask::OverdueArrival]));
    bench.call(&clerk(), CheckIn::all(walk_in.id)).unwrap();
    assert_eq!((tasks(&bench, &walk_in), hash_of_day(&bench)), (vec![], hash));

    // Tonight still needs a free room, and the walk-in has one of the two.
    let another = booking(&bench, None, DAY, 2);
    confirmed(&bench, &user("eve"), nights("2026-12-25", 1));
    assert_eq!(bench.call(&clerk(), another), Err(Refusal::SoldOut { night: date("2026-12-25") }));
}

#[test]
fn a_late_entry_is_reinstated_although_its_night_counts_as_sold_out() {
    let bench = open();
    for name in ["ann", "bob"] {
        confirmed(&bench, &user(name), nights(DAY, 1));
    }
    go_to(&bench, MORNING);
    let walk_in = bench.call(&clerk(), booking(&bench, None, DAY, 1)).unwrap();
    cancel(&bench, &clerk(), walk_in.id).unwrap();
    assert_eq!(figures(&bench), [2, 4, 4]);
    reinstate(&bench, &walk_in).unwrap();
    assert_eq!(figures(&bench), [3, 6, 6]);
}

#[test]
fn a_stay_that_is_over_is_entered_and_taken_back() {
    let bench = open();
    confirmed(&bench, &user("ann"), nights(DAY, 1));
    go_to(&bench, "2026-12-31T12:00:00Z");
    let entered = bench.call(&clerk(), booking(&bench, None, DAY, 2)).unwrap();
    let left = bench.call(&clerk(), CheckOut::all(entered.id)).unwrap();
    assert_eq!((left.departed_on(), left.balance()), (Some(date("2026-12-26")), 21_000));
    assert_eq!(figures(&bench), [2, 4, 4]);
    let back = bench.call(&clerk(), undo(entered.id, DeskAction::CheckOut)).unwrap();
    assert_eq!(back.status(), Status::Confirmed);
    let mistake = bench.call(&clerk(), booking(&bench, None, DAY, 1)).unwrap();
    go_to(&bench, "2027-01-07T12:00:00Z");
    assert_eq!(cancel(&bench, &clerk(), entered.id).unwrap().balance(), 0);
    assert_eq!(figures(&bench), [2, 4, 4]);
    bench.advance_secs(1);
    assert!(matches!(cancel(&bench, &clerk(), mistake.id), Err(Refusal::TooLateToCancel { .. })));
}

#[test]
fn only_staff_enters_a_stay_late_for_seven_days_and_never_as_an_option() {
    let bench = open();
    go_to(&bench, "2026-12-31T12:00:00Z");
    let past = Refusal::InThePast { today: date("2026-12-31") };
    let request = |from| GetOffers::new(hotel().id, nights(from, 1), 2, 1);
    assert_eq!(bench.call(&clerk(), request("2026-12-23")), Err(past.clone()));
    assert_eq!(bench.call(&user("ann"), request("2026-12-30")), Err(past.clone()));
    let late = booking(&bench, None, DAY, 1);
    assert_eq!(hold(&bench, &user("ann"), late.quote.clone()), Err(past));
    let terms = DeskTerms { option_until: Some(date("2026-12-31")), ..DeskTerms::default() };
    assert_eq!(
        bench.call(&clerk(), BookForGuest { terms, ..late }),
        Err(Refusal::Invalid(InvalidField::OptionDate))
    );
}

#[tokio::test]
async fn a_closed_night_is_entered_late_over_rest() {
    let api = opened().await;
    let (manager, id, night) = (staff(hotel().id), hotel().id, today(&api));
    let path =
        format!("/v1/hotels/{id}/offers?check_in={night}&check_out={}&guests=2&rooms=1", night.plus_days(1));
    let room_type = api.get(&manager, &path).await.json["items"][0]["room_type_id"].clone();
    let calendar = format!("/v1/hotels/{id}/room-types/{}/calendar", room_type.as_str().unwrap());
    let closing = json!({"from": night.to_string(), "to": night.to_string(), "stop_sell": true});
    let closed = api.send(&manager, "PUT", &calendar, Some(closing.to_string()), &[]).await;
    assert!(closed.status < 300, "{}", closed.text);

    api.services.advance_secs(2 * 86_400);
    let offer = api.get(&manager, &path).await.json["items"][0].clone();
    assert_eq!(offer["room_type_id"], room_type);
    let body =
        json!({"offer": offer["offer"], "guest": {"name": "Ada Lovelace"}, "payment_mode": "at_hotel"});
    let booked = api.post(&manager, &format!("/v1/hotels/{id}/reservations"), body).await;
    assert_eq!((booked.status, &booked.json["status"]), (201, &json!("confirmed")), "{}", booked.text);
    let report =
        api.get(&manager, &format!("/v1/hotels/{id}/reports/performance?from={night}&to={night}")).await;
    assert_eq!(report.json["items"][0]["rooms_sold"], 1, "{}", report.text);
}
