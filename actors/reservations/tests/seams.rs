//! Stays, payers, companies and test clocks in combination.

use contracts::payments::RefundReason;
use contracts::reservations::{
    AddStays, AdvanceTestClock, BookForGuest, CheckIn, CompanyDetails, CompanyPays, CreateTestClock,
    DeskAction, InvalidField, NoShow, PaidBy, PartyError, Quote, Refusal, Reservation, Routing, SetCompany,
    SetRouting, Undo,
};
use domain::{CompanyId, Money};

use crate::change_stay::{change, change_to, check};
use crate::common::*;
use crate::companies::{DAY, account, book, booking, details, update, with_company};
use crate::rooms::clerk;
use crate::several_rooms::cancel_room;

const ARRIVAL: &str = "2026-12-24T16:00:00Z";

/// Doubles for two nights at 107.00, which are paid at the hotel.
fn at_desk(bench: &ReservationBench, rooms: u32) -> Reservation {
    let quote = quote(bench, nights(DAY, 2), rooms);
    bench.call(&clerk(), BookForGuest { quote, ..booking(bench, None, DAY, 2) }).unwrap()
}

fn set_company(bench: &ReservationBench, of: &Reservation, company: Option<CompanyId>) {
    bench.call(&clerk(), SetCompany { reservation: of.id, company, pays: None, expect: None }).unwrap();
}

#[test]
fn a_night_that_is_booked_again_does_not_go_to_a_former_company() {
    let (bench, company) = with_company();
    let booked = book(&bench, &company, DAY, 3);
    change(&bench, &clerk(), &booked, nights(DAY, 2), 1).unwrap();
    set_company(&bench, &booked, None);
    let longer = change(&bench, &clerk(), &booked, nights(DAY, 3), 1).unwrap().reservation;
    assert_eq!((longer.totals().due, account(&bench, &company).uninvoiced_total), (32_100, 0));
    check(&bench);
}

#[test]
fn the_nights_of_an_undone_no_show_follow_their_fee() {
    let (bench, company) = with_company();
    let booked = book(&bench, &company, DAY, 2);
    bench.set_now(at(ARRIVAL));
    bench.call(&clerk(), NoShow::all(booked.id)).unwrap();
    set_company(&bench, &booked, None);
    let undo = Undo { reservation: booked.id, stay: None, expect: None, action: DeskAction::NoShow };
    let back = bench.call(&clerk(), undo).unwrap();
    assert_eq!((back.totals().due, account(&bench, &company).uninvoiced_total), (21_400, 0));
    check(&bench);
}

#[test]
fn an_offer_for_a_new_booking_does_not_let_a_guest_charge_a_company_more() {
    let ((bench, company), ann) = (with_company(), user("ann"));
    let booked = confirmed(&bench, &ann, nights(DAY, 2));
    set_company(&bench, &booked, Some(company.id));
    let extend = || change_to(&bench, &ann, &booked, quote(&bench, nights(DAY, 4), 1), None).map(drop);
    assert_eq!(extend(), Err(Refusal::UnpaidGrowsTooMuch));
    update(&bench, &company, CompanyDetails { code_bills_account: true, ..details() }).unwrap();
    assert_eq!((extend(), account(&bench, &company).uninvoiced_total), (Ok(()), 42_800));
}

#[test]
fn a_test_clock_refunds_the_no_show_of_one_room_of_a_booking_on_credit() {
    let (bench, company) = with_company();
    let (booked, hotel) = (at_desk(&bench, 2), company.hotel);
    pay(&bench, &booked, 1);
    bench.call(&clerk(), CreateTestClock { hotel, to: Some(at(ARRIVAL)) }).unwrap();
    bench.call(&clerk(), NoShow { stay: Some(2), ..NoShow::all(booked.id) }).unwrap();
    bench.call(&clerk(), AdvanceTestClock { hotel, to: at("2026-12-25T12:00:00Z") }).unwrap();
    assert_eq!(refunds_ordered(&bench), [(1, 4_280, RefundReason::Changed)]);
}

#[test]
fn the_last_room_beside_a_no_show_is_cancelled_with_its_booking() {
    let (bench, _) = with_company();
    let booked = at_desk(&bench, 2);
    bench.set_now(at(ARRIVAL));
    bench.call(&clerk(), NoShow { stay: Some(1), ..NoShow::all(booked.id) }).unwrap();
    assert_eq!(cancel_room(&bench, &clerk(), &booked, 2), Err(Refusal::Invalid(InvalidField::OnlyRoom)));
    cancel(&bench, &clerk(), booked.id).unwrap();
    check(&bench);
}

#[test]
fn a_cancellation_refunds_the_rest_after_goodwill_from_a_payment_for_another_guest() {
    let (bench, _) = with_company();
    let booked = at_desk(&bench, 1);
    let routing = Routing { rooms: PaidBy::Guests, others: PaidBy::Guests };
    let route = SetRouting { reservation: booked.id, routing, moves_lines: true, expect: None };
    bench.call(&clerk(), route).unwrap();
    pay(&bench, &booked, 1);
    crate::postings::goodwill(&bench, &booked, 5_000, &[]);
    let cancelled = cancel(&bench, &clerk(), booked.id).unwrap();
    assert_eq!((cancelled.folio.discount(), cancelled.owed_to_guest()), (0, 16_400));
    check(&bench);
}

#[test]
fn rooms_that_were_given_up_count_for_the_most_rooms() {
    let (bench, _) = with_company();
    let booked = at_desk(&bench, 50);
    bench.set_now(at(ARRIVAL));
    bench.call(&clerk(), CheckIn::all(booked.id)).unwrap();
    bench.set_now(at("2026-12-25T10:00:00Z"));
    change(&bench, &clerk(), &booked, nights(DAY, 2), 1).unwrap();
    let quote = quote(&bench, nights("2026-12-25", 1), 2);
    let add = AddStays { reservation: booked.id, quote, guest_names: Vec::new(), expect: None };
    assert_eq!(bench.call(&clerk(), add).map(drop), Err(Refusal::Invalid(PartyError::Rooms.into())));
}

#[test]
fn a_quote_that_no_offer_can_have_is_refused() {
    let (bench, company) = with_company();
    let edits: [fn(&mut Quote); 4] = [
        |quote| quote.part_number = u16::MAX - 1,
        |quote| quote.guests = u32::MAX,
        |quote| quote.taxes[0].base = i64::MIN,
        |quote| quote.routing = CompanyPays::All.routing(CompanyId(7)),
    ];
    for edit in edits {
        let mut request = booking(&bench, None, DAY, 2);
        request.quote.company = Some(company.id);
        edit(&mut request.quote);
        assert_eq!(bench.call(&clerk(), request), Err(Refusal::Invalid(InvalidField::OfferPrices)));
    }
}

#[test]
fn a_negative_payment_is_not_accepted() {
    let (bench, _) = with_company();
    let booked = at_desk(&bench, 1);
    pay_sum(&bench, &booked, 1, Money::new(i64::MIN, booked.currency));
    assert!(!read(&bench, &clerk(), booked.id).unwrap().was_paid());
}
