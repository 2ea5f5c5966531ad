//! A lost booking that the bank knows holds its rooms, and payments return with their methods and days.

use contracts::payments::{
    self, BookedRooms, CapturedPayment, EnteredPayment, HoldLostRooms, HotelMethod, Payments, RefundSums,
    SALES_WAIT_SECS,
};
use contracts::reservations::{
    BeginPass, BookForGuest, DeskPayment, DeskTerms, FolioItem, GetNightAudit, GetOffers, ReconcilePayment,
    Refusal, ResumeSales, RoomChoice, Status,
};
use domain::{Money, PaymentId, ReservationId, RoomId, RoomType};
use protocol::Timestamp;
use reservations::{Effect, Occasion, Recipient};

use crate::book_for_guest::booking;
use crate::common::*;

const DAY: &str = "2026-11-24";

/// A pass that finds no lost booking.
pub fn read_the_bank(bench: &ReservationBench) {
    let (slot, until) = (hotel().id.slot(), bench.now());
    bench.call(&payments(), BeginPass { slot, from: Timestamp(0), until }).unwrap();
    bench.call(&payments(), ResumeSales { slot, until }).unwrap();
}

fn lost() -> ReservationId {
    ReservationId(hotel().id.0 ^ 1)
}

/// Holds doubles for two nights from `DAY`. The hotel has two.
fn hold_lost(bench: &ReservationBench, reservation: ReservationId, rooms: u32) {
    let (room_type, check_in) = (hotel().room_types[0].id, date(DAY));
    let one = BookedRooms { room_type, check_in, check_out: check_in.plus_days(2), rooms };
    let booked = Vec::from_iter((rooms > 0).then_some(one));
    let request = HoldLostRooms { hotel: hotel().id, reservation, booked, is_suspected: false };
    bench.call(&payments(), request).unwrap();
}

fn doubles_taken(bench: &ReservationBench) -> u32 {
    assert_eq!(bench.violations(), [] as [String; 0]);
    taken(bench, hotel().room_types[0].id, date(DAY))
}

fn at_the_desk(bench: &ReservationBench, replaces: Option<ReservationId>) -> BookForGuest {
    let terms = DeskTerms { replaces, ..DeskTerms::default() };
    BookForGuest { room: None, terms, ..booking(bench, RoomId(0), DeskPayment::AtHotel) }
}

#[test]
fn online_sales_wait_for_a_pass_that_began_after_the_loss_or_for_five_minutes() {
    for is_read in [true, false] {
        let bench = open();
        let offered = quote(&bench, nights(DAY, 2), 1);
        let (slot, until) = (hotel().id.slot(), bench.now());
        bench.call(&payments(), BeginPass { slot, from: Timestamp(0), until }).unwrap();
        bench.begin_generation();
        assert!(bench.sent::<Payments>().contains(&payments::StartReconciliation.into()));
        bench.call(&payments(), ResumeSales { slot, until }).unwrap();
        // The wait for portals is over then.
        bench.advance_secs(30);
        assert_eq!(hold(&bench, &user("ann"), offered.clone()), Err(Refusal::SalesPaused));
        bench.call(&staff(hotel().id), at_the_desk(&bench, None)).unwrap();
        if is_read {
            read_the_bank(&bench);
        } else {
            bench.advance_secs(SALES_WAIT_SECS - 30);
        }
        hold(&bench, &user("ann"), offered).unwrap();
    }
}

#[test]
fn a_lost_booking_overbooks_and_the_one_that_replaces_it_gets_its_room() {
    let bench = open();
    let request = at_the_desk(&bench, Some(lost()));
    assert_eq!(bench.call(&staff(hotel().id), request.clone()), Err(Refusal::NoSuchReservation));
    for _ in 0..2 {
        confirmed(&bench, &user("ann"), nights(DAY, 2));
    }
    for _ in 0..2 {
        hold_lost(&bench, lost(), 1);
    }
    let audit = bench.call(&staff(hotel().id), GetNightAudit { hotel: hotel().id }).unwrap();
    assert_eq!((doubles_taken(&bench), audit.overbookings.len()), (3, 2));

    bench.sent::<Payments>();
    let booked = bench.call(&staff(hotel().id), request).unwrap();
    assert_eq!((booked.status(), doubles_taken(&bench)), (Status::Confirmed, 3));
    let sent = bench.sent::<Payments>();
    let [payments::Command::BookedAgain(again)] = sent.as_slice() else { panic!("{sent:?}") };
    assert_eq!((again.lost, again.reservation), (lost(), booked.id));
}

#[test]
fn the_last_rooms_of_two_types_are_offered_for_a_replacement() {
    let (bench, hotel, stay) = (open(), hotel(), nights(DAY, 2));
    let (check_in, check_out) = (stay.check_in(), stay.check_out());
    let types = &hotel.room_types[..2];
    let booked = types
        .iter()
        .map(|one| BookedRooms { room_type: one.id, check_in, check_out, rooms: one.rooms })
        .collect();
    let held = HoldLostRooms { hotel: hotel.id, reservation: lost(), booked, is_suspected: false };
    bench.call(&payments(), held).unwrap();

    let choice = |one: &RoomType| RoomChoice {
        room_type: one.id,
        rate_plan: one.rate_plans[0].id,
        stay,
        rooms: one.rooms,
        guests: one.rooms,
        children: Vec::new(),
    };
    let offers = |includes_sold_out| {
        let chosen_rooms = types.iter().map(choice).collect();
        let request = GetOffers { chosen_rooms, includes_sold_out, ..GetOffers::new(hotel.id, stay, 2, 1) };
        bench.call(&staff(hotel.id), request).unwrap().offers
    };
    assert_eq!((offers(false).len(), offers(true).len()), (0, 1));
    let request = BookForGuest { quote: offers(true).remove(0).quote, ..at_the_desk(&open(), Some(lost())) };
    bench.call(&staff(hotel.id), request).unwrap();
    assert_eq!(doubles_taken(&bench), 2);
}

#[test]
fn a_replacement_asks_for_no_deposit_and_its_confirmation_waits_for_the_lost_payments() {
    let bench = open();
    hold_lost(&bench, lost(), 1);
    let mut request = BookForGuest { payment: DeskPayment::Deposit, ..at_the_desk(&bench, Some(lost())) };
    request.guest.email = Some("ann@guest.example".to_owned());
    bench.effects();
    let booked = bench.call(&staff(hotel().id), request).unwrap();
    assert_eq!((booked.status(), booked.deposit_due()), (Status::Confirmed, 0));

    let mail = Effect::Mail { reservation: booked.id, occasion: Occasion::Confirmed, to: Recipient::Guest };
    let confirmations = || bench.effects().iter().filter(|effect| **effect == mail).count();
    assert_eq!(confirmations(), 0);
    bench.advance_secs(30);
    assert_eq!((confirmations(), bench.violations()), (1, Vec::new()));
}

#[test]
fn a_hold_whose_confirmation_was_lost_keeps_its_room_until_staff_decides() {
    let bench = open();
    let held = hold(&bench, &user("ann"), quote(&bench, nights(DAY, 2), 1)).unwrap();
    hold_lost(&bench, held.id, 1);
    assert_eq!(doubles_taken(&bench), 1);
    bench.advance_secs(900);
    assert_eq!((status(&bench, held.id), doubles_taken(&bench)), (Status::Expired, 1));
    hold_lost(&bench, held.id, 0);
    assert_eq!(doubles_taken(&bench), 0);
}

#[test]
fn cash_and_its_refunds_return_as_cash_on_their_own_days() {
    const DAY_SECS: i64 = 86_400;
    let bench = open();
    let booked = bench.call(&staff(hotel().id), at_the_desk(&bench, None)).unwrap();
    let paid_at = bench.now();
    bench.begin_generation();
    bench.advance_secs(DAY_SECS);
    let method = HotelMethod::Cash;
    let entered =
        EnteredPayment { method, by: None, invoice: None, payer: None, value_date: None, is_voided: false };
    let payment = CapturedPayment {
        payment: PaymentId(1),
        reservation: booked.id,
        captured: Money::new(10_000, booked.currency),
        refunds: RefundSums { refunded: 3_000, ..RefundSums::default() },
        paid_out: Vec::new(),
        cancelled: false,
        entered: Some(entered),
        changed_at: paid_at,
        version: 1,
        paid_at,
        refunded_at: vec![(paid_at, 1_000), (bench.now(), 2_000)],
    };
    bench.call(&payments(), ReconcilePayment { payment }).unwrap();

    let found = read(&bench, &payments(), booked.id).unwrap();
    let is_money = |item: &FolioItem| matches!(item, FolioItem::Payment { .. } | FolioItem::Refund { .. });
    let lines = found.folio.lines.iter().filter(|line| is_money(&line.item));
    let lines: Vec<_> = lines.map(|line| (line.date, line.amount)).collect();
    let today = bench.call(&staff(hotel().id), GetNightAudit { hotel: hotel().id }).unwrap().today;
    let yesterday = today.plus_days(-1);
    assert_eq!(lines, [(yesterday, -10_000), (yesterday, 1_000), (today, 2_000)]);
    assert_eq!(found.billing.payments[0].method, Some(method));
    assert_eq!(bench.violations(), [] as [String; 0]);
}
