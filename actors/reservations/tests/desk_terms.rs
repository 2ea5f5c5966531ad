//! Terms hold whoever books: bookings at the desk, deposits by transfer, and options.

use contracts::payments::BankMode;
use contracts::reservations::{
    AdvanceTestClock, AuditTask, Awaited, BookForGuest, Confirm, CreateTestClock, Deadline, DeleteTestClock,
    DeskPayment, DeskTerms, ExtendDeadline, GetNightAudit, InvalidField, ListDeadlines, ListGuests, NoShow,
    Quote, Refusal, Reservation, SetBankMode, Status,
};
use domain::{
    Cancellation, CancellationPolicy, Hotel, Money, NamedPaymentTerms, PaymentDue, PaymentTerms, RoomId,
};
use protocol::Principal;
use reservations::{Effect, Occasion, Recipient};

use crate::book_for_guest::booking;
use crate::change_stay::change;
use crate::collection::{DAY, go_to, hotel_with, now};
use crate::common::*;
use crate::rooms::clerk;

const IBAN: &str = "DE89370400440532013000";
pub const FLEXIBLE: usize = 0;
const SAVER: usize = 1;

/// On 1 December. Three nights cost 300 with a deposit of 30% and a late fee of 80%, or 270 in advance and without a refund.
pub fn open_inn(change: impl FnOnce(&mut Hotel)) -> ReservationBench {
    let deposit = |percent| PaymentTerms { due: PaymentDue::Deposit, percent, charge_days_before: None };
    let mut hotel = Hotel { taxes: Vec::new(), transfer_days: Some(5), ..hotel_with(deposit(30)) };
    hotel.invoicing.iban = Some(IBAN.into());
    let cancellation = Cancellation::new(Some(240), 50);
    hotel.cancellation_policies.push(CancellationPolicy { name: "Groups".into(), cancellation });
    hotel.payment_terms.push(NamedPaymentTerms { name: "Half".into(), payment: deposit(50) });
    change(&mut hotel);
    let bench = open_with(hotel);
    go_to(&bench, "2026-12-01T10:00:00Z");
    bench
}

fn offer(bench: &ReservationBench, plan: usize) -> Quote {
    offers(bench, nights(DAY, 3), 2, 1).unwrap().remove(plan).quote
}

pub fn request(
    bench: &ReservationBench,
    plan: usize,
    payment: DeskPayment,
    terms: DeskTerms,
) -> BookForGuest {
    BookForGuest { quote: offer(bench, plan), terms, room: None, ..booking(&open(), RoomId(0), payment) }
}

fn book(bench: &ReservationBench, plan: usize, payment: DeskPayment, terms: DeskTerms) -> Reservation {
    now(bench, &bench.call(&clerk(), request(bench, plan, payment, terms)).unwrap())
}

fn until(day: &str) -> DeskTerms {
    DeskTerms { option_until: Some(date(day)), ..DeskTerms::default() }
}

fn confirm(
    bench: &ReservationBench,
    caller: &Principal,
    of: &Reservation,
    by_transfer: bool,
) -> Result<Reservation, Refusal> {
    let request =
        Confirm { reservation: of.id, code: None, has_verified_account: true, by_transfer, expect: None };
    bench.call(caller, request).map(|reply| now(bench, &reply))
}

fn deposit(of: &Reservation) -> Option<(i64, String)> {
    of.deposit_due_on().map(|due_on| (of.deposit_due(), due_on.to_string()))
}

fn listed(bench: &ReservationBench, deadline: Deadline, only_overdue: bool) -> usize {
    let request = ListDeadlines { hotel: hotel().id, deadline, only_overdue, after: None, limit: 10 };
    bench.call(&clerk(), request).unwrap().items.len()
}

fn bearer(of: &Reservation) -> Principal {
    guest_session(&of.link().subject())
}

#[test]
fn a_no_show_of_a_desk_booking_costs_the_fee_that_the_guest_was_told() {
    for payment in [DeskPayment::AtHotel, DeskPayment::Link, DeskPayment::Deposit] {
        let bench = open_inn(|_| ());
        let booked = book(&bench, SAVER, payment, DeskTerms::default());
        assert_eq!((booked.as_quote().penalty(), booked.penalty_at(bench.now())), (27_000, 27_000));
        go_to(&bench, "2026-12-24T20:00:00Z");
        let gone = bench.call(&clerk(), NoShow::all(booked.id)).unwrap();
        assert_eq!((gone.penalty(), gone.totals().due), (27_000, 27_000), "{payment:?}");
        go_to(&bench, "2026-12-25T06:00:00Z");
        assert_eq!(
            now(&bench, &gone).payment_request().map(|asked| asked.amount),
            Some(27_000),
            "{payment:?}"
        );
    }
}

#[test]
fn a_desk_booking_asks_for_the_deposit_of_its_terms() {
    let half = DeskTerms { payment_terms: Some("Half".into()), ..DeskTerms::default() };
    let later = DeskTerms { deposit_due_on: Some(date("2026-12-20")), ..DeskTerms::default() };
    for (plan, payment, terms, due, link) in [
        (FLEXIBLE, DeskPayment::Link, DeskTerms::default(), Some((9_000, "2026-12-06")), Some(9_000)),
        (FLEXIBLE, DeskPayment::Deposit, later, Some((9_000, "2026-12-20")), None),
        (FLEXIBLE, DeskPayment::Deposit, half, Some((15_000, "2026-12-06")), None),
        (SAVER, DeskPayment::Deposit, DeskTerms::default(), Some((27_000, "2026-12-06")), None),
        (FLEXIBLE, DeskPayment::AtHotel, DeskTerms::default(), None, None),
    ] {
        let bench = open_inn(|_| ());
        let booked = book(&bench, plan, payment, terms);
        assert_eq!(deposit(&booked), due.map(|(amount, day)| (amount, day.to_owned())), "{payment:?}");
        assert_eq!(booked.payment_request().map(|asked| asked.amount), link, "{payment:?}");
        assert_eq!((booked.status(), booked.scheduled_charges(bench.now())), (Status::Confirmed, vec![]));
    }
}

#[test]
fn terms_that_do_not_fit_book_nothing() {
    let bench = open_inn(|_| ());
    let named = |policy: Option<&str>, terms: Option<&str>| DeskTerms {
        cancellation_policy: policy.map(Into::into),
        payment_terms: terms.map(Into::into),
        ..DeskTerms::default()
    };
    let due = |day| DeskTerms { deposit_due_on: Some(date(day)), ..DeskTerms::default() };
    let cash = DeskPayment::Taken { method: contracts::payments::HotelMethod::Cash, mode: BankMode::Live };
    for (payment, terms, why) in [
        (DeskPayment::Deposit, named(Some("Half"), None), InvalidField::UnknownCancellationPolicy),
        (DeskPayment::Deposit, named(None, Some("Groups")), InvalidField::UnknownPaymentTerms),
        (DeskPayment::AtHotel, named(None, Some("Half")), InvalidField::PaymentTermsAtHotel),
        (DeskPayment::Deposit, due("2026-11-30"), InvalidField::DepositDate),
        (DeskPayment::Deposit, due("2026-12-25"), InvalidField::DepositDate),
        (DeskPayment::Card, until("2026-11-30"), InvalidField::OptionDate),
        (DeskPayment::Card, until("2026-12-25"), InvalidField::OptionDate),
        (cash, until("2026-12-10"), InvalidField::OptionPaid),
    ] {
        assert_eq!(
            bench.call(&clerk(), request(&bench, FLEXIBLE, payment, terms)),
            Err(Refusal::Invalid(why))
        );
    }
    assert_eq!(taken(&bench, hotel().room_types[0].id, date(DAY)), 0);
}

#[test]
fn a_policy_that_staff_has_chosen_moves_with_the_stay() {
    let bench = open_inn(|_| ());
    let terms = DeskTerms { cancellation_policy: Some("Groups".into()), ..DeskTerms::default() };
    let booked = book(&bench, FLEXIBLE, DeskPayment::AtHotel, terms);
    let fee = |of: &Reservation| (of.policy().free_until, of.as_quote().penalty());
    assert_eq!(fee(&booked), (Some(at("2026-12-14T14:00:00Z")), 15_000));
    let moved = change(&bench, &clerk(), &booked, nights("2026-12-26", 3), 1).unwrap().reservation;
    assert_eq!(fee(&moved), (Some(at("2026-12-16T14:00:00Z")), 15_000));
}

#[test]
fn an_overdue_deposit_is_listed_until_it_is_paid_and_cancels_nothing() {
    let bench = open_inn(|_| ());
    let booked = book(&bench, FLEXIBLE, DeskPayment::Deposit, DeskTerms::default());
    assert_eq!(booked.transfer_account().map(|account| account.iban.as_str()), Some(IBAN));
    let overdue = || {
        let tasks = bench.call(&clerk(), GetNightAudit { hotel: booked.hotel }).unwrap().tasks;
        let in_audit = tasks.iter().filter(|task| task.0 == AuditTask::OverdueDeposit).count();
        (listed(&bench, Deadline::OfDeposit, false), listed(&bench, Deadline::OfDeposit, true), in_audit)
    };
    go_to(&bench, "2026-12-06T22:00:00Z");
    assert_eq!(overdue(), (1, 0, 0));
    go_to(&bench, "2026-12-07T08:00:00Z");
    pay_sum(&bench, &booked, 1, Money::new(4_000, booked.currency));
    assert_eq!((overdue(), now(&bench, &booked).deposit_due()), ((1, 1, 1), 5_000));
    pay_sum(&bench, &booked, 2, Money::new(5_000, booked.currency));
    assert_eq!((overdue(), now(&bench, &booked).status()), ((0, 0, 0), Status::Confirmed));
}

#[test]
fn staff_gives_an_overdue_deposit_more_time() {
    let bench = open_inn(|_| ());
    let booked = book(&bench, FLEXIBLE, DeskPayment::Deposit, DeskTerms::default());
    let extend = |deadline, day: &str| {
        let request = ExtendDeadline { reservation: booked.id, deadline, until: date(day), expect: None };
        bench.call(&clerk(), request).map(|found| deposit(&found))
    };
    go_to(&bench, "2026-12-08T08:00:00Z");
    for day in ["2026-12-07", "2026-12-25"] {
        assert_eq!(extend(Deadline::OfDeposit, day), Err(Refusal::Invalid(InvalidField::DepositDate)));
    }
    assert_eq!(extend(Deadline::OfOption, DAY), Err(Refusal::WrongStatus { status: Status::Confirmed }));
    assert_eq!(extend(Deadline::OfDeposit, "2026-12-12"), Ok(Some((9_000, "2026-12-12".into()))));
    assert_eq!([false, true].map(|only_overdue| listed(&bench, Deadline::OfDeposit, only_overdue)), [1, 0]);
    pay_sum(&bench, &booked, 1, Money::new(9_000, booked.currency));
    assert_eq!(extend(Deadline::OfDeposit, DAY), Err(Refusal::Invalid(InvalidField::NoUnpaidDeposit)));
    assert_eq!(bench.violations(), [] as [String; 0]);
}

#[test]
fn a_guest_chooses_a_transfer_where_the_hotel_offers_one_and_within_the_limits() {
    let refused = Err(Refusal::Invalid(InvalidField::NoTransfer));
    let choose = |bench: &ReservationBench, name: &str| {
        let held = hold(bench, &user(name), offer(bench, FLEXIBLE)).unwrap();
        confirm(bench, &user(name), &held, true).map(|booked| (booked.status(), deposit(&booked)))
    };
    let bench = open_inn(|_| ());
    assert_eq!(choose(&bench, "ann"), Ok((Status::Confirmed, Some((9_000, "2026-12-06".into())))));
    // One of three rooms can be booked without a card.
    assert_eq!(choose(&bench, "bob"), refused);
    assert_eq!(choose(&open_inn(|hotel| hotel.transfer_days = None), "ann"), refused);
    assert_eq!(choose(&open_inn(|hotel| hotel.transfer_days = Some(24)), "ann"), refused);
    assert_eq!(choose(&open_inn(|hotel| hotel.invoicing.iban = None), "ann"), refused);
}

#[test]
fn without_a_bank_a_deposit_is_still_due() {
    for (has_iban, plan, due) in [
        (true, FLEXIBLE, Some(9_000)),
        (false, FLEXIBLE, Some(9_000)),
        (true, SAVER, Some(27_000)),
        (false, SAVER, None),
    ] {
        let bench = open_inn(|hotel| hotel.invoicing.iban = has_iban.then(|| IBAN.into()));
        bench.call(&payments(), SetBankMode { slot: hotel().id.slot(), mode: BankMode::None }).unwrap();
        let held = hold(&bench, &user("ann"), offer(&bench, plan)).unwrap();
        assert_eq!(held.awaited(), Some(Awaited::Confirmation));
        let booked = confirm(&bench, &user("ann"), &held, false).unwrap();
        assert_eq!((booked.status(), deposit(&booked).map(|(amount, _)| amount)), (Status::Confirmed, due));
    }
}

#[test]
fn without_a_bank_a_guest_who_is_too_late_for_a_transfer_pays_at_the_hotel() {
    for (days, at, due) in [
        (Some(5), "2026-12-19T10:00:00Z", [9_000, 27_000]),
        (Some(5), "2026-12-20T10:00:00Z", [0, 0]),
        (Some(5), "2026-12-24T19:41:00Z", [0, 0]),
        (None, "2026-12-17T10:00:00Z", [9_000, 27_000]),
        (None, "2026-12-18T10:00:00Z", [0, 0]),
    ] {
        let bench = open_inn(|hotel| hotel.transfer_days = days);
        bench.call(&payments(), SetBankMode { slot: hotel().id.slot(), mode: BankMode::None }).unwrap();
        go_to(&bench, at);
        assert_eq!([FLEXIBLE, SAVER].map(|plan| offer(&bench, plan).due_now()), due, "{at}");
        let half = DeskTerms { payment_terms: Some("Half".into()), ..DeskTerms::default() };
        assert!(deposit(&book(&bench, FLEXIBLE, DeskPayment::Deposit, half)).is_some(), "{at}");
    }
}

#[test]
fn an_option_is_offered_and_holds_its_rooms_until_its_last_day_ends() {
    let bench = open_inn(|_| ());
    let option = book(&bench, FLEXIBLE, DeskPayment::Card, until("2026-12-03"));
    let mails = bench.effects();
    assert!(matches!(
        mails[..],
        [Effect::Mail { occasion: Occasion::Offered { .. }, to: Recipient::Guest, .. }]
    ));
    let extend = |caller: &Principal, day| {
        let (reservation, deadline) = (option.id, Deadline::OfOption);
        bench.call(caller, ExtendDeadline { reservation, deadline, until: date(day), expect: None }).map(drop)
    };
    let state = || {
        let rooms = taken(&bench, option.room_type(), date(DAY));
        (now(&bench, &option).status(), rooms, listed(&bench, Deadline::OfOption, false))
    };
    go_to(&bench, "2026-12-03T22:59:00Z");
    assert_eq!(extend(&clerk(), "2026-12-25"), Err(Refusal::Invalid(InvalidField::OptionDate)));
    assert_eq!(
        extend(&staff(domain::HotelId::of_reference("other")), "2026-12-05"),
        Err(Refusal::NoSuchReservation)
    );
    let longer = change(&bench, &bearer(&option), &option, nights(DAY, 4), 1);
    assert_eq!(longer.map(drop), Err(Refusal::WrongStatus { status: Status::Held }));
    extend(&clerk(), "2026-12-05").unwrap();
    go_to(&bench, "2026-12-05T22:59:00Z");
    assert_eq!(state(), (Status::Held, 1, 1));
    go_to(&bench, "2026-12-05T23:00:00Z");
    assert_eq!(state(), (Status::Expired, 0, 0));
    assert_eq!(extend(&clerk(), "2026-12-08"), Err(Refusal::WrongStatus { status: Status::Expired }));
}

#[test]
fn an_option_is_accepted_by_word_or_by_its_deposit_or_declined() {
    let outcome = |payment: DeskPayment, act: &dyn Fn(&ReservationBench, &Reservation)| {
        let bench = open_inn(|_| ());
        let option = book(&bench, FLEXIBLE, payment, until("2026-12-10"));
        act(&bench, &option);
        let after = now(&bench, &option);
        (after.status(), deposit(&after))
    };
    let word =
        |bench: &ReservationBench, of: &Reservation| drop(confirm(bench, &bearer(of), of, false).unwrap());
    let staff =
        |bench: &ReservationBench, of: &Reservation| drop(confirm(bench, &clerk(), of, false).unwrap());
    let pay =
        |bench: &ReservationBench, of: &Reservation| pay_sum(bench, of, 1, Money::new(9_000, of.currency));
    let decline =
        |bench: &ReservationBench, of: &Reservation| drop(cancel(bench, &bearer(of), of.id).unwrap());
    let due = |day: &str| Some((9_000, day.to_owned()));
    assert_eq!(outcome(DeskPayment::AtHotel, &word), (Status::Confirmed, None));
    assert_eq!(outcome(DeskPayment::Deposit, &word), (Status::Confirmed, due("2026-12-15")));
    assert_eq!(outcome(DeskPayment::Deposit, &pay), (Status::Confirmed, None));
    assert_eq!(outcome(DeskPayment::Card, &word), (Status::Held, None));
    assert_eq!(outcome(DeskPayment::Card, &pay), (Status::Confirmed, None));
    assert_eq!(outcome(DeskPayment::Card, &staff), (Status::Confirmed, due("2026-12-06")));
    assert_eq!(outcome(DeskPayment::Card, &decline), (Status::Cancelled, None));
}

#[test]
fn the_hotel_s_mail_about_a_declined_option_does_not_delay_the_guest_s_mails() {
    let bench = open_inn(|_| ());
    let option = book(&bench, FLEXIBLE, DeskPayment::AtHotel, until("2026-12-10"));
    cancel(&bench, &bearer(&option), option.id).unwrap();
    let [of_guest, of_hotel] = [Recipient::Guest, Recipient::Hotel].map(|to| mail_keys(&bench, to));
    assert_eq!((of_guest.len(), of_hotel.len()), (1, 1));
    assert_ne!(of_guest, of_hotel);
}

#[test]
fn an_option_follows_a_test_clock_and_outlives_it() {
    let (bench, hotel) = (open_inn(|_| ()), hotel().id);
    let options =
        ["2026-12-03", "2026-12-10"].map(|day| book(&bench, FLEXIBLE, DeskPayment::Card, until(day)));
    let statuses = || options.each_ref().map(|option| status(&bench, option.id));
    go_to(&bench, "2026-12-02T10:00:00Z");
    bench.call(&administrator(), CreateTestClock { hotel, to: None }).unwrap();
    bench.call(&administrator(), AdvanceTestClock { hotel, to: at("2026-12-04T10:00:00Z") }).unwrap();
    bench.call(&administrator(), DeleteTestClock { hotel }).unwrap();
    assert_eq!(statuses(), [Status::Expired, Status::Held]);
    go_to(&bench, "2026-12-11T10:00:00Z");
    assert_eq!((statuses(), bench.violations()), ([Status::Expired; 2], vec![]));
}

#[test]
fn a_hold_that_grows_beyond_the_limit_loses_its_transfer_before_the_code() {
    let (bench, visitor) = (open_inn(|_| ()), guest_session("gst_1"));
    let held = hold(&bench, &visitor, offer(&bench, FLEXIBLE)).unwrap();
    let request = Confirm {
        reservation: held.id,
        code: None,
        has_verified_account: false,
        by_transfer: true,
        expect: None,
    };
    assert_eq!(bench.call(&visitor, request).unwrap().awaited(), Some(Awaited::EmailCode));
    // One of three rooms can be booked without a card.
    let grown = change(&bench, &visitor, &held, nights(DAY, 3), 2).unwrap().reservation;
    assert_eq!((grown.awaited(), grown.transfer_terms()), (Some(Awaited::Payment), None));
}

#[test]
fn the_guest_search_finds_an_option_behind_500_others() {
    let bench = open_inn(|hotel| hotel.room_types[0].rooms = 600);
    let other = request(&bench, FLEXIBLE, DeskPayment::Card, until("2026-12-10"));
    for _ in 0..500 {
        bench.call(&clerk(), other.clone()).unwrap();
    }
    let mut last = request(&bench, FLEXIBLE, DeskPayment::Card, until("2026-12-11"));
    last.guest.name = "Zoe Quill".into();
    let last = bench.call(&clerk(), last).unwrap();
    let search = ListGuests {
        hotel: hotel().id,
        text: "quill".into(),
        after: None,
        limit: 10,
        with_reservations: true,
    };
    let found = bench.call(&clerk(), search).unwrap().reservations;
    assert_eq!(found.iter().map(|option| option.id).collect::<Vec<_>>(), [last.id]);
}
