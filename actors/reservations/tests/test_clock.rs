//! Test clocks at the command boundary: timers fire when they are due, for one hotel only.

use crate::common::*;
use contracts::events;
use contracts::events::Events;
use contracts::payments::{self, Payments};
use contracts::reservations::{
    AdvanceTestClock, CheckIn, CreateTestClock, DeleteTestClock, DeskAction, GetHotelTime, GetTestClock,
    InvalidField, ListTestClocks, NoShow, Refusal, Reservation, Status, TEST_CLOCK_DAYS_MAX, TestClock,
    TimelineEvent, Undo,
};
use domain::{Hotel, HotelId};
use protocol::{Principal, Timestamp};

const DAY_SECS: i64 = 86_400;

fn create(bench: &ReservationBench, to: Option<Timestamp>) -> TestClock {
    bench.call(&staff(hotel().id), CreateTestClock { hotel: hotel().id, to }).unwrap()
}

fn advance(bench: &ReservationBench, to: Timestamp) -> TestClock {
    let clock = bench.call(&staff(hotel().id), AdvanceTestClock { hotel: hotel().id, to }).unwrap();
    assert_eq!(bench.violations(), [] as [String; 0]);
    clock
}

fn time_at(bench: &ReservationBench, hotel: HotelId) -> Timestamp {
    bench.call(&Principal::anonymous(), GetHotelTime { hotel }).unwrap()
}

fn last(reservation: &Reservation) -> (Timestamp, TimelineEvent) {
    reservation.timeline.last().map(|last| (last.at, last.event)).unwrap()
}

fn other() -> Hotel {
    hotel_in("other", "Asia/Tokyo")
}

#[test]
fn an_advance_ends_holds_in_order_each_at_its_time() {
    let bench = open();
    let (ann, start) = (user("ann"), bench.now());
    // From before the clock: it follows it, too.
    let first = hold(&bench, &ann, quote(&bench, nights("2026-12-24", 2), 1)).unwrap();
    bench.advance_secs(60);
    assert_eq!(create(&bench, None).now, bench.now());
    let second = hold(&bench, &ann, quote(&bench, nights("2026-12-24", 2), 1)).unwrap();
    bench.sent::<Events>();

    let clock = advance(&bench, start.plus_secs(15 * 60));
    assert_eq!(clock.now, start.plus_secs(15 * 60));
    assert_eq!((status(&bench, first.id), status(&bench, second.id)), (Status::Expired, Status::Held));
    let clock = advance(&bench, start.plus_secs(30 * DAY_SECS));
    assert_eq!(clock.now, start.plus_secs(30 * DAY_SECS));
    for (held, at) in [(&first, 15 * 60), (&second, 16 * 60)] {
        let expired = read(&bench, &ann, held.id).unwrap();
        assert_eq!(expired.status(), Status::Expired);
        assert_eq!(last(&expired), (start.plus_secs(at), TimelineEvent::Expired));
    }
    // The events have these times, too.
    let times: Vec<_> = bench
        .sent::<Events>()
        .into_iter()
        .filter_map(|command| match command {
            events::Command::Publish(published) => Some(published),
            _ => None,
        })
        .filter(|published| {
            published.changes.iter().any(|change| change.kind == events::EventType::ReservationExpired)
        })
        .map(|published| published.at)
        .collect();
    assert_eq!(times, [start.plus_secs(15 * 60), start.plus_secs(16 * 60)]);
    // The timers of the holds are obsolete.
    let rows = bench.rows().len();
    bench.advance_secs(3600);
    assert!(bench.rows().len() < rows, "only timers are removed");
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_hotel_with_a_clock_goes_on_at_the_normal_pace() {
    let bench = open();
    let clock = create(&bench, Some(at("2027-03-01T10:00:00Z")));
    assert_eq!(clock.now, at("2027-03-01T10:00:00Z"));
    let quote = quote(&bench, nights("2027-03-01", 1), 1);
    assert_eq!(quote.expires_at, at("2027-03-01T10:30:00Z"));
    let held = hold(&bench, &user("ann"), quote).unwrap();
    assert_eq!(held.hold_expires_at(), Some(at("2027-03-01T10:15:00Z")));
    bench.advance_secs(14 * 60);
    assert_eq!(status(&bench, held.id), Status::Held);
    bench.advance_secs(60);
    assert_eq!(status(&bench, held.id), Status::Expired);
    // Also if the clock was advanced, but not far enough.
    let held =
        hold(&bench, &user("ann"), offers(&bench, nights("2027-03-01", 1), 2, 1).unwrap().remove(0).quote);
    let held = held.unwrap();
    advance(&bench, time_at(&bench, hotel().id).plus_secs(10 * 60));
    bench.advance_secs(4 * 60);
    assert_eq!(status(&bench, held.id), Status::Held);
    bench.advance_secs(60);
    assert_eq!(status(&bench, held.id), Status::Expired);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn deadlines_the_front_desk_and_refunds_follow_the_clock() {
    let bench = open();
    let (ann, desk) = (user("ann"), staff(hotel().id));
    create(&bench, None);
    let [late, absent] = [0, 1].map(|_| confirmed(&bench, &ann, nights("2026-12-24", 2)));
    let check_in = CheckIn::all(late.id);
    assert!(matches!(bench.call(&desk, check_in.clone()), Err(Refusal::OutsideHours { .. })));

    // Free cancellation has ended, and nobody has arrived yet.
    advance(&bench, at("2026-12-24T08:00:00Z"));
    let cancelled = cancel(&bench, &ann, late.id).unwrap();
    assert_eq!(
        (cancelled.penalty(), last(&cancelled).0),
        (late.as_quote().penalty(), at("2026-12-24T08:00:00Z"))
    );
    assert!(late.as_quote().penalty() > 0);
    assert!(matches!(bench.call(&desk, NoShow::all(absent.id)), Err(Refusal::OutsideHours { .. })));

    // The refund of a no-show is sent when the hotel's day ends.
    advance(&bench, at("2026-12-24T20:00:00Z"));
    bench.sent::<Payments>();
    bench.call(&desk, NoShow::all(absent.id)).unwrap();
    let undo = Undo { reservation: absent.id, stay: None, expect: None, action: DeskAction::NoShow };
    bench.call(&desk, undo.clone()).unwrap();
    bench.call(&desk, NoShow::all(absent.id)).unwrap();
    advance(&bench, at("2026-12-25T03:59:59Z"));
    assert!(bench.sent::<Payments>().is_empty());
    advance(&bench, at("2026-12-25T12:00:00Z"));
    let refunds = bench.sent::<Payments>();
    assert!(matches!(&refunds[..], [payments::Command::RefundPayment(_)]), "{refunds:?}");
    assert_eq!(read(&bench, &ann, absent.id).unwrap().updated_at, at("2026-12-25T04:00:00Z"));
    assert!(matches!(bench.call(&desk, undo), Err(Refusal::WrongDay { .. })));
}

#[test]
fn a_no_show_from_before_the_clock_follows_it() {
    let bench = open();
    bench.set_now(at("2026-12-24T08:00:00Z"));
    let paid = confirmed(&bench, &user("ann"), nights("2026-12-24", 2));
    bench.set_now(at("2026-12-24T20:00:00Z"));
    bench.call(&staff(hotel().id), NoShow::all(paid.id)).unwrap();
    bench.sent::<Payments>();
    create(&bench, Some(at("2026-12-25T05:00:00Z")));
    assert_eq!(bench.sent::<Payments>().len(), 1);
    // Its own timer finds nothing to do.
    bench.advance_secs(DAY_SECS);
    assert!(bench.sent::<Payments>().is_empty());
}

#[test]
fn other_hotels_do_not_notice() {
    let bench = open();
    bench.call(&administrator(), contracts::reservations::ImportHotels { hotels: vec![other()] }).unwrap();
    let (ann, stay) = (user("ann"), nights("2026-12-24", 2));
    let theirs = offers_at(&bench, other().id, stay, 2, 1).unwrap().remove(0).quote;
    let held = hold(&bench, &ann, theirs.clone()).unwrap();
    create(&bench, Some(bench.now().plus_secs(200 * DAY_SECS)));
    assert!(matches!(offers(&bench, stay, 2, 1), Err(Refusal::InThePast { .. })));
    assert_eq!(time_at(&bench, other().id), bench.now());
    assert_eq!(status(&bench, held.id), Status::Held);
    assert_eq!(hold(&bench, &ann, theirs).unwrap().created_at(), bench.now());
    bench.advance_secs(15 * 60);
    assert_eq!(status(&bench, held.id), Status::Expired);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn many_timers_take_several_turns() {
    let mut large = hotel();
    large.room_types[0].rooms = 600;
    let bench = open_with(large);
    let (start, desk) = (bench.now(), staff(hotel().id));
    create(&bench, None);
    let quote = quote(&bench, nights("2026-12-24", 2), 1);
    let held: Vec<_> = (0..600).map(|_| hold(&bench, &administrator(), quote.clone()).unwrap().id).collect();
    let to = start.plus_secs(DAY_SECS);
    // All of them expire at the same instant.
    let mut turns = 0;
    loop {
        turns += 1;
        if advance(&bench, to).now == to {
            break;
        }
        assert_eq!(time_at(&bench, hotel().id), start.plus_secs(15 * 60));
    }
    assert_eq!(turns, 3);
    assert!(held.iter().all(|id| status(&bench, *id) == Status::Expired));
    // The same without an advance, and for a deletion.
    let quote = crate::common::quote(&bench, nights("2026-12-24", 2), 1);
    let hold_all =
        || (0..300).map(|_| hold(&bench, &administrator(), quote.clone()).unwrap().id).collect::<Vec<_>>();
    let held = hold_all();
    bench.advance_secs(15 * 60);
    assert!(held.iter().all(|id| status(&bench, *id) == Status::Expired));
    let held = hold_all();
    let delete = || bench.call(&desk, DeleteTestClock { hotel: hotel().id });
    assert_eq!((delete(), delete(), delete()), (Ok(false), Ok(true), Err(Refusal::NoSuchTestClock)));
    assert!(held.iter().all(|id| status(&bench, *id) == Status::Expired));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_deleted_clock_leaves_a_sound_hotel_at_the_time_of_the_server() {
    let bench = open();
    let (ann, desk) = (user("ann"), staff(hotel().id));
    create(&bench, Some(at("2027-02-01T20:00:00Z")));
    let open_hold = hold(&bench, &ann, quote(&bench, nights("2027-02-01", 1), 1)).unwrap();
    let stays = confirmed(&bench, &ann, nights("2027-02-01", 3));
    bench.call(&desk, CheckIn::all(stays.id)).unwrap();
    // The nights are past at the hotel, but will not be when it is back at the server's time.
    advance(&bench, at("2027-02-20T12:00:00Z"));
    let mut smaller = hotel();
    smaller.room_types[0].rooms = 0;
    let import = contracts::reservations::ImportHotels { hotels: vec![smaller] };
    assert!(matches!(bench.call(&administrator(), import), Err(Refusal::InventoryBelowTaken { .. })));

    assert_eq!(bench.call(&desk, DeleteTestClock { hotel: hotel().id }), Ok(true));
    assert_eq!(time_at(&bench, hotel().id), bench.now());
    assert_eq!(status(&bench, open_hold.id), Status::Expired);
    // Later changes keep the order of the timeline.
    let out = contracts::reservations::CheckOut::all(stays.id);
    assert_eq!(bench.call(&desk, out).unwrap().status(), Status::CheckedOut);
    let now = hold(&bench, &ann, quote(&bench, nights("2026-12-24", 1), 1)).unwrap();
    bench.advance_secs(15 * 60);
    assert_eq!(status(&bench, now.id), Status::Expired);
    assert_eq!(bench.violations(), [] as [String; 0]);
    // A new clock begins at the server's time.
    assert_eq!(create(&bench, None).now, bench.now());
}

#[test]
fn only_staff_moves_a_clock_and_only_forward() {
    let bench = open();
    let (id, desk) = (hotel().id, staff(hotel().id));
    let call = |to| bench.call(&desk, AdvanceTestClock { hotel: id, to });
    let now = bench.now();
    assert_eq!(call(now), Err(Refusal::NoSuchTestClock));
    assert_eq!(bench.call(&desk, GetTestClock { hotel: id }), Err(Refusal::NoSuchTestClock));
    let stranger = staff(other().id);
    let rows = bench.rows();
    for to in [None, Some(now)] {
        let refused = bench.call(&stranger, CreateTestClock { hotel: id, to });
        assert_eq!(refused, Err(Refusal::NotYourHotel));
    }
    let nowhere = CreateTestClock { hotel: other().id, to: None };
    assert_eq!(bench.call(&administrator(), nowhere), Err(Refusal::NoSuchHotel));
    let days_max = TEST_CLOCK_DAYS_MAX;
    let limit = now.plus_secs(i64::from(days_max) * DAY_SECS);
    let too_far = Err(Refusal::Invalid(InvalidField::TestClockTooFar { days_max }));
    let create_at = |to| bench.call(&desk, CreateTestClock { hotel: id, to: Some(to) });
    assert_eq!(create_at(limit.plus_secs(1)), too_far);
    assert_eq!(create_at(now.plus_secs(-1)), Err(Refusal::TestClockIsLater { now }));
    let kept = |rows: &[store::Row]| rows.iter().filter(|(key, _)| key[0] >= 32).count();
    assert_eq!(kept(&bench.rows()), kept(&rows), "a refusal writes nothing");

    let clock = create_at(now.plus_secs(60)).unwrap();
    assert_eq!(clock, TestClock { hotel: id, now: now.plus_secs(60), created_at: now });
    assert_eq!(create_at(now.plus_secs(90)), Err(Refusal::TestClockExists));
    assert_eq!(call(now.plus_secs(59)), Err(Refusal::TestClockIsLater { now: now.plus_secs(60) }));
    assert_eq!(call(limit.plus_secs(1)), too_far);
    // The end of each day is a timer, and one turn fires only some.
    assert!(call(limit).unwrap().now < limit);
    assert!((0..days_max / 100).any(|_| call(limit).unwrap().now == limit));
    let list = |caller: &Principal| bench.call(caller, ListTestClocks { after: None, limit: 10 }).unwrap();
    let read = bench.call(&desk, GetTestClock { hotel: id }).unwrap();
    assert_eq!((list(&desk), list(&administrator()), list(&stranger)), (vec![read], vec![read], vec![]));
}
