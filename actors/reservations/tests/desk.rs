//! Bookings that staff makes, who did what, and undoing changes of the calendar.

use crate::common::*;
use contracts::payments::{NotPayable, Payments};
use contracts::reservations::{
    AddNote, BookForGuest, CalendarChange, Cancel, CancelledBy, ChangeStay, CheckIn, DeskPayment,
    GetCalendar, GetManagedHotel, GetOffers, GetPayable, Guest, InvalidField, ListCalendarChanges,
    ListGuests, ListManagedHotels, ListNotes, Nights, NoShow, Precondition, PutHotel, Refusal, Reservation,
    SetCalendar, Status, TimelineEvent, UndoCalendarChange,
};
use contracts::{HotelRole, scope};
use domain::{HotelId, Money, RatePlanId};
use protocol::Principal;
use reservations::{Effect, Occasion, Recipient};

fn clerk() -> Principal {
    staff(hotel().id)
}

fn book(
    bench: &ReservationBench,
    payment: DeskPayment,
    name: &str,
    email: &str,
) -> Result<Reservation, Refusal> {
    let email = (!email.is_empty()).then(|| email.to_owned());
    let guest = Guest { name: name.into(), email, phone: Some("+48 12 345-67-89".into()) };
    let quote = quote(bench, nights("2026-11-24", 2), 1);
    let request = BookForGuest {
        quote,
        guest,
        requests: None,
        reference: Some("T-7".into()),
        payment,
        details: Default::default(),
        terms: Default::default(),
        guest_names: Vec::new(),
        agreed_price: None,
        override_reason: None,
        is_day_use: false,
        guest_id: None,
        room: None,
        company: None,
    };
    bench.call(&clerk(), request)
}

fn find_ada() -> ListGuests {
    ListGuests { hotel: hotel().id, text: "Ada".into(), after: None, limit: 10, with_reservations: true }
}

#[test]
fn a_guest_who_pays_at_the_hotel_is_booked_at_once_and_pays_later() {
    let bench = open();
    let booked = book(&bench, DeskPayment::AtHotel, "Ada", "").unwrap();
    assert_eq!((booked.status(), booked.totals().due), (Status::Confirmed, booked.booked_total()));
    assert_eq!(booked.booker.owner, contracts::reservations::Owner::Hotel(hotel().id));
    assert_eq!(taken(&bench, booked.room_type(), date("2026-11-25")), 1);
    let mail = |to| Effect::Mail { reservation: booked.id, occasion: Occasion::Confirmed, to };
    assert_eq!(bench.effects(), [mail(Recipient::Guest)]);
    // The end of an ordinary hold changes nothing.
    bench.advance_secs(3600);
    assert_eq!(status(&bench, booked.id), Status::Confirmed);
    assert_eq!(bench.violations(), [] as [String; 0]);

    bench.set_now(at("2026-11-24T14:00:00Z"));
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    assert_eq!(
        bench
            .call(
                &payments(),
                GetPayable { reservation: booked.id, amount: None, at_hotel: false, payer: None }
            )
            .unwrap()
            .amount,
        booked.total()
    );
    open_payment(&bench, booked.id, 7);
    let answers = bench.sent::<contracts::payments::Payments>();
    assert!(matches!(&answers[..], [contracts::payments::Command::BeginPayment(_)]), "{answers:?}");
    let open = bench
        .call(&payments(), GetPayable { reservation: booked.id, amount: None, at_hotel: false, payer: None });
    assert_eq!(open, Err(Refusal::NotPayable(NotPayable::PaymentOpen)));
    pay(&bench, &booked, 7);
    let paid = read(&bench, &clerk(), booked.id).unwrap();
    assert_eq!(
        (paid.status(), paid.paid(), paid.totals().due),
        (Status::CheckedIn, booked.booked_total(), 0)
    );
    assert_eq!(paid.timeline.last().unwrap().event, TimelineEvent::PaidLater);
    // Another payment pays for nothing and is refunded.
    pay(&bench, &booked, 8);
    assert_eq!(read(&bench, &clerk(), booked.id).unwrap().folio, paid.folio);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_payment_at_the_hotel_that_a_change_of_the_stay_overtakes_is_a_part_payment() {
    let bench = open();
    let booked = book(&bench, DeskPayment::AtHotel, "Ada", "").unwrap();
    open_payment(&bench, booked.id, 7);
    let (reservation, hotel) = (booked.id, booked.hotel);
    let stay = nights("2026-11-24", 3);
    let request = GetOffers {
        children: None,
        change_of: Some(reservation),
        hotel,
        stay,
        guests: 1,
        rooms: 1,
        promo_code: None,
        extras: None,
        chosen_rooms: Vec::new(),
        changed_room: None,
        block: None,
        overrides_restrictions: false,
        includes_sold_out: false,
        company: None,
    };
    let quote = bench.call(&clerk(), request).unwrap().offers.remove(0).quote;
    let request =
        ChangeStay { reservation, expect: None, quote, penalty: None, address: None, keep_price: false };
    let longer = bench.call(&clerk(), request).unwrap().reservation;
    bench.sent::<Payments>();
    pay(&bench, &booked, 7);
    assert_eq!(bench.sent::<Payments>(), []);
    let now = read(&bench, &clerk(), reservation).unwrap();
    assert_eq!(
        (now.dues.open_payment, now.totals().due),
        (None, longer.booked_total() - booked.booked_total())
    );
    pay_sum(&bench, &now, 8, Money::new(now.totals().due, now.currency));
    assert_eq!(read(&bench, &clerk(), reservation).unwrap().totals().due, 0);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn an_unpaid_booking_owes_the_fee_of_its_policy() {
    let bench = open();
    let booked = book(&bench, DeskPayment::AtHotel, "Ada", "ada@example.org").unwrap();
    let fee = Some(Money::new(21_001, booked.currency));
    let refused = bench.call(
        &clerk(),
        Cancel { reservation: booked.id, expect: None, penalty: fee, refunds_at_day_end: false },
    );
    assert_eq!(refused, Err(Refusal::Invalid(InvalidField::FeeRange { paid: 21_000 })));
    bench.set_now(at("2026-11-24T15:00:00Z"));
    let gone = bench.call(&clerk(), NoShow::all(booked.id)).unwrap();
    assert_eq!((gone.status(), gone.penalty(), gone.refund_due_at()), (Status::NoShow, 16_800, None));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_booking_to_be_paid_by_card_is_a_hold() {
    let bench = open();
    let held = book(&bench, DeskPayment::Card, "Ada", "ada@example.org").unwrap();
    assert_eq!((held.status(), held.folio.lines.len()), (Status::Held, 0));
    bench.advance_secs(3600);
    assert_eq!(status(&bench, held.id), Status::Expired);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn only_staff_of_the_hotel_uses_the_desk() {
    let bench = open();
    let booked = book(&bench, DeskPayment::AtHotel, "Ada", "").unwrap();
    let other = staff(HotelId::of_reference("other"));
    let quote = quote(&bench, nights("2026-11-24", 1), 1);
    let request = BookForGuest {
        quote,
        guest: guest(),
        requests: None,
        reference: None,
        payment: DeskPayment::AtHotel,
        details: Default::default(),
        terms: Default::default(),
        guest_names: Vec::new(),
        agreed_price: None,
        override_reason: None,
        is_day_use: false,
        guest_id: None,
        room: None,
        company: None,
    };
    assert_eq!(bench.call(&other, request), Err(Refusal::NotYourHotel));
    assert_eq!(bench.call(&other, find_ada()), Err(Refusal::NotYourHotel));
    let reservation = booked.id;
    assert_eq!(
        bench.call(&other, AddNote { reservation, text: "x".into(), expect: None }),
        Err(Refusal::NoSuchReservation)
    );
    assert_eq!(bench.call(&other, ListNotes { reservation }), Err(Refusal::NoSuchReservation));
}

#[test]
fn the_history_names_who_did_what() {
    let bench = open();
    let paid = confirmed(&bench, &user("ann"), nights("2026-11-24", 1));
    bench.set_now(at("2026-11-24T14:00:00Z"));
    bench.call(&clerk(), CheckIn::all(paid.id)).unwrap();
    let note =
        |text: &str| bench.call(&clerk(), AddNote { reservation: paid.id, text: text.into(), expect: None });
    note("Asked for a kettle").unwrap();
    note("Asked for a kettle").unwrap();
    for text in ["", "  ", &"x".repeat(1001)] {
        assert!(matches!(note(text), Err(Refusal::Invalid(InvalidField::Note { .. }))), "{text}");
    }
    let notes = bench.call(&clerk(), ListNotes { reservation: paid.id }).unwrap();
    let events: Vec<_> = paid.events().collect();
    assert_eq!(events, [TimelineEvent::Held, TimelineEvent::PaymentStarted, TimelineEvent::Confirmed]);
    let timeline = read(&bench, &clerk(), paid.id).unwrap().timeline;
    let authors: Vec<_> = timeline.iter().map(|entry| entry.by.as_deref()).collect();
    assert_eq!(authors, [None, Some("usr_ann"), None, Some("usr_staff")], "services are no authors");
    assert_eq!(notes.iter().map(|note| note.text.as_str()).collect::<Vec<_>>(), ["Asked for a kettle"]);
}

#[test]
fn changes_of_the_calendar_are_recorded_and_undone() {
    let bench = open();
    let (hotel, room) = (hotel().id, hotel().room_types[0].clone());
    let plan = room.rate_plans[0].id;
    let range = |from: &str, to: &str| Nights { from: date(from), to: date(to) };
    let read = || {
        let nights = range("2026-12-01", "2026-12-10");
        bench.call(&clerk(), GetCalendar { hotel, room_type: room.id, nights }).unwrap()
    };
    let set = |from: &str, to: &str, change| {
        let request = SetCalendar::one(hotel, room.id, range(from, to), change);
        bench.call(&clerk(), request).unwrap();
    };
    let price = |plan: RatePlanId, price| CalendarChange {
        prices: vec![(plan, Some(price))],
        ..CalendarChange::default()
    };
    let undo = |number| bench.call(&clerk(), UndoCalendarChange { hotel, number });
    set("2026-12-03", "2026-12-04", price(plan, 5_000));
    let before = read();
    let all = CalendarChange {
        rooms: Some(Some(1)),
        stop_sell: Some(true),
        min_stay: Some(3),
        closed_to_arrival: Some(true),
        closed_to_departure: Some(true),
        ..price(plan, 9_900)
    };
    set("2026-12-02", "2026-12-05", all);
    assert_ne!(read(), before);
    assert_eq!(undo(1), Err(Refusal::ChangedLater { number: 2 }));
    undo(2).unwrap();
    undo(2).unwrap();
    assert_eq!(read(), before, "different earlier prices come back");
    undo(1).unwrap();
    assert_eq!(undo(3), Err(Refusal::NoSuchChange));
    let changes = bench.call(&clerk(), ListCalendarChanges { hotel, limit: 10 }).unwrap();
    let seen: Vec<_> =
        changes.iter().map(|change| (change.number, change.undone, change.by.as_str())).collect();
    assert_eq!(seen, [(2, true, "usr_staff"), (1, true, "usr_staff")]);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn the_undo_history_is_in_finished_rows_and_old_changes_leave_none() {
    let bench = open();
    let (hotel, room) = (hotel().id, hotel().room_types[0].clone());
    let day = |after| date("2026-12-01").plus_days(after);
    let set = |from, to, price| {
        let change = CalendarChange {
            prices: vec![(room.rate_plans[0].id, Some(price))],
            ..CalendarChange::default()
        };
        bench
            .call(&clerk(), SetCalendar::one(hotel, room.id, Nights { from: day(from), to: day(to) }, change))
            .unwrap();
    };
    let nights = Nights { from: day(0), to: day(69) };
    let read = || bench.call(&clerk(), GetCalendar { hotel, room_type: room.id, nights }).unwrap();
    let live_and_finished = || {
        let is_finished = group::engine::is_finished::<reservations::Reservations>;
        let rows = bench.rows().into_iter().filter(|(key, _)| key[0] >= group::FIRST_PREFIX);
        let (finished, live): (Vec<_>, Vec<_>) = rows.partition(|(key, value)| is_finished(key, value));
        (live.len(), finished.len())
    };
    let kept = contracts::reservations::CALENDAR_CHANGES_KEPT;
    let (_, others) = live_and_finished();
    (0..70).for_each(|night| set(night, night, 5_000 + i64::from(night)));
    let (before, (live, finished)) = (read(), live_and_finished());
    set(0, 69, 9_900);
    assert_eq!(live_and_finished(), (live, finished + 4), "the change, and 70 earlier prices in three parts");
    bench.call(&clerk(), UndoCalendarChange { hotel, number: 71 }).unwrap();
    assert_eq!((read(), live_and_finished()), (before, (live, finished + 1)));
    set(0, 69, 9_900);
    (0..kept).for_each(|more| set(0, 0, 6_000 + i64::from(more)));
    assert_eq!(live_and_finished(), (live, others + 2 * kept as usize));
}

#[test]
fn a_change_is_not_undone_if_rooms_were_sold_since() {
    let bench = open();
    let (hotel, room) = (hotel().id, hotel().room_types[0].clone());
    let nights_of = Nights { from: date("2026-12-01"), to: date("2026-12-01") };
    let rooms = |rooms| CalendarChange { rooms: Some(Some(rooms)), ..CalendarChange::default() };
    for number in [0, 2] {
        let request = SetCalendar::one(hotel, room.id, nights_of, rooms(number));
        bench.call(&clerk(), request).unwrap();
    }
    confirmed(&bench, &user("ann"), nights("2026-12-01", 1));
    let refused = bench.call(&clerk(), UndoCalendarChange { hotel, number: 2 });
    assert!(matches!(refused, Err(Refusal::InventoryBelowTaken { taken: 1, rooms: 0, .. })), "{refused:?}");
}

#[test]
fn each_role_does_its_own_work() {
    let bench = open();
    let reservation = book(&bench, DeskPayment::AtHotel, "Ada", "").unwrap().id;
    let (own, room_type) = (hotel().id, hotel().room_types[0].id);
    let with = |role: HotelRole| Principal { resources: vec![role.in_token(own)], ..clerk() };
    let day = Nights { from: date("2026-12-01"), to: date("2026-12-01") };
    let change = CalendarChange { min_stay: Some(2), ..CalendarChange::default() };
    for role in HotelRole::ALL {
        let caller = with(role);
        let (bookings, rates) = (role.may(scope::DESK_WRITE), role.may(scope::RATES_WRITE));
        assert_eq!(bench.call(&caller, find_ada()).is_ok(), bookings, "{role:?}");
        let note = AddNote { reservation, text: "x".into(), expect: None };
        assert_eq!(bench.call(&caller, note).is_ok(), bookings, "{role:?}");
        assert_eq!(read(&bench, &caller, reservation).is_ok(), bookings, "{role:?}");
        let set = SetCalendar::one(own, room_type, day, change.clone());
        let lacking = Refusal::MissingScope { scope: scope::RATES_WRITE.into() };
        assert_eq!(bench.call(&caller, set).map(drop), if rates { Ok(()) } else { Err(lacking) });
        let put = PutHotel::new(hotel(), Precondition::None);
        assert_eq!(bench.call(&caller, put).is_ok(), role == HotelRole::Manager, "{role:?}");
        // All of them see the hotel, and all but housekeepers its calendar.
        assert_eq!(bench.call(&caller, GetManagedHotel { hotel: own }).unwrap().hotel, hotel());
        let calendar = bench.call(&caller, GetCalendar { hotel: own, room_type, nights: day });
        assert_eq!(calendar.is_ok(), role != HotelRole::Housekeeper, "{role:?}");
        let listed = bench.call(&caller, ListManagedHotels { after: None, limit: 10 }).unwrap();
        assert_eq!(listed.len(), 1, "{role:?}");
    }
    let receptionist = with(HotelRole::Receptionist);
    let cancelled = bench
        .call(&receptionist, Cancel { reservation, expect: None, penalty: None, refunds_at_day_end: false })
        .unwrap();
    assert_eq!(cancelled.cancelled_by(), Some(CancelledBy::Hotel));
}
