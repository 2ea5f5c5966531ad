//! Who gets which invoice or credit note, and when.

use contracts::payments::{BankMode, HotelMethod};
use contracts::reservations::InvoiceForm::{Automatic, Simplified, Written};
use contracts::reservations::{
    AdvanceTestClock, AuditTask, BookForGuest, Cancel, CheckIn, CreateTestClock, DetailsChange,
    GetNightAudit, Invoice, InvoiceAddress, InvoiceCompany, InvoiceForm, IssueCreditNote, IssueInvoice,
    ListReservationInvoices, PaidBy, Refusal, Reservation, ReverseLine, Routing, SetBankMode, SetRouting,
    UpdateReservation,
};
use domain::Money;
use reservations::Effect;

use crate::change_stay::check;
use crate::collection::go_to;
use crate::common::*;
use crate::companies::{DAY, book, booking, with_company};
use crate::invoices::{open_inn, receive, to_company, unpaid, with_minibar};
use crate::night_audit::tasks;
use crate::rooms::clerk;
use crate::transfer::{import, successor};

/// The end of the day of departure of [`unpaid`].
const CLOSE: &str = "2026-12-27T04:00:00Z";
const NEXT_CLOSE: &str = "2026-12-28T04:00:00Z";

/// An invoice needs a guest who has come, or has paid.
fn arrive<'a>(bench: &ReservationBench, booked: impl IntoIterator<Item = &'a Reservation>) {
    go_to(bench, "2026-12-24T16:00:00Z");
    for one in booked {
        bench.call(&clerk(), CheckIn::all(one.id)).unwrap();
    }
}

fn documents(bench: &ReservationBench, of: &Reservation) -> Vec<Invoice> {
    check(bench);
    let found = bench.call(&clerk(), ListReservationInvoices { reservation: of.id }).unwrap();
    found.into_iter().map(|status| status.invoice).collect()
}

/// The form and the total of each document, which is negative for a credit note.
fn totals(bench: &ReservationBench, of: &Reservation) -> Vec<(InvoiceForm, i64)> {
    let total = |Invoice { content, .. }: Invoice| {
        (content.form, if content.cancels.is_some() { -content.total } else { content.total })
    };
    documents(bench, of).into_iter().map(total).collect()
}

fn has_task(bench: &ReservationBench, of: &Reservation) -> bool {
    check(bench);
    let audit = bench.call(&clerk(), GetNightAudit { hotel: of.hotel }).unwrap();
    audit.tasks.contains(&(AuditTask::OutdatedInvoice, of.id, None))
}

fn mails(bench: &ReservationBench) -> usize {
    bench.effects().iter().filter(|effect| matches!(effect, Effect::MailInvoice { .. })).count()
}

pub fn add_address(of: &Reservation) -> UpdateReservation {
    let address = "1 rue Haute\n75001 Paris, France".to_owned();
    let invoice =
        Some(Some(InvoiceAddress { name: "Vent SA".into(), address, vat_id: Some("FR40303265045".into()) }));
    UpdateReservation {
        details: DetailsChange { invoice, ..DetailsChange::default() },
        ..UpdateReservation::new(of.id)
    }
}

fn reverse_minibar(bench: &ReservationBench, of: &Reservation) {
    bench.call(&clerk(), ReverseLine { reservation: of.id, line: 5, reason: None, expect: None }).unwrap();
    bench.advance_secs(0);
}

#[test]
fn a_stay_is_invoiced_when_its_last_day_closes_and_a_late_charge_on_its_own_day() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    arrive(&bench, [&booked]);
    go_to(&bench, "2026-12-27T03:59:59Z");
    assert_eq!(totals(&bench, &booked), []);
    go_to(&bench, CLOSE);
    let first = documents(&bench, &booked).remove(0);
    assert_eq!((first.content.number.as_str(), first.content.by.as_str()), ("RE-000041", ""));
    assert!(first.buyer().is_none() && !first.content.has_xml());
    with_minibar(&bench, &booked);
    bench.advance_secs(3_600);
    assert_eq!(totals(&bench, &booked), [(Simplified, 22_190)]);
    go_to(&bench, NEXT_CLOSE);
    assert_eq!(
        (totals(&bench, &booked), mails(&bench)),
        (vec![(Simplified, 22_190), (Simplified, 1_190)], 2)
    );
}

#[test]
fn a_test_clock_invoices_more_stays_than_one_turn_does() {
    let mut inn = hotel();
    inn.room_types[0].rooms = 60;
    inn.vat_id = Some("DE123456789".into());
    let (bench, hotel) = (open_with(inn), hotel().id);
    let booked: Vec<_> =
        (0..60).map(|_| bench.call(&clerk(), booking(&bench, None, DAY, 2)).unwrap()).collect();
    arrive(&bench, &booked);
    bench.call(&clerk(), CreateTestClock { hotel, to: None }).unwrap();
    let to = at("2026-12-27T12:00:00Z");
    while bench.call(&clerk(), AdvanceTestClock { hotel, to }).unwrap().now < to {}
    assert_eq!(mails(&bench), booked.len());
    assert_eq!(documents(&bench, &booked[59])[0].content.issued_at, at(CLOSE));
}

#[test]
fn each_guest_who_pays_gets_an_invoice_and_a_company_none() {
    let (bench, company) = with_company();
    let request = BookForGuest { quote: quote(&bench, nights(DAY, 2), 2), ..booking(&bench, None, DAY, 2) };
    let (party, billed) = (bench.call(&clerk(), request).unwrap(), book(&bench, &company, DAY, 2));
    let routing = Routing { rooms: PaidBy::Guests, others: PaidBy::Guests };
    bench
        .call(&clerk(), SetRouting { reservation: party.id, routing, moves_lines: true, expect: None })
        .unwrap();
    arrive(&bench, [&party, &billed]);
    go_to(&bench, CLOSE);
    assert_eq!(totals(&bench, &party), [(Simplified, party.total().amount / 2); 2]);
    assert_eq!(totals(&bench, &billed), []);
}

#[test]
fn a_simplified_invoice_is_replaced_by_staff_or_by_an_address_of_the_guest() {
    let bench = open_inn();
    let [by_staff, by_guest] = [0, 1].map(|_| unpaid(&bench));
    arrive(&bench, [&by_staff, &by_guest]);
    go_to(&bench, CLOSE);
    assert!(bench.call(&clerk(), to_company(&by_staff, Some(&[1, 99]))).is_err());
    assert_eq!(totals(&bench, &by_staff), [(Simplified, 22_190)], "a refusal cancels nothing");
    bench.call(&clerk(), to_company(&by_staff, None)).unwrap();
    bench.call(&clerk(), add_address(&by_guest)).unwrap();
    go_to(&bench, NEXT_CLOSE);
    for (booked, form) in [(&by_staff, Written), (&by_guest, Automatic)] {
        assert_eq!(totals(&bench, booked), [(Simplified, 22_190), (Simplified, -22_190), (form, 22_190)]);
    }
    let full = documents(&bench, &by_guest).remove(2);
    let address = &full.buyer().unwrap().address;
    assert_eq!(
        [&address.street, &address.postcode, &address.city, &address.country].map(String::as_str),
        ["1 rue Haute", "75001", "Paris, France", "FR"]
    );
    assert!(full.content.has_xml() && full.content.due_on == full.content.issued_on);
}

#[test]
fn an_automatic_invoice_follows_its_charges_and_one_of_staff_becomes_a_task() {
    let bench = open_inn();
    let [automatic, written] = [0, 1].map(|_| unpaid(&bench));
    bench.call(&clerk(), to_company(&written, None)).unwrap();
    arrive(&bench, [&automatic, &written]);
    go_to(&bench, CLOSE);
    reverse_minibar(&bench, &automatic);
    reverse_minibar(&bench, &written);
    assert_eq!(totals(&bench, &automatic), [(Simplified, 22_190), (Simplified, -22_190)]);
    go_to(&bench, NEXT_CLOSE);
    assert_eq!(totals(&bench, &automatic)[2..], [(Simplified, 21_000)]);
    assert_eq!(totals(&bench, &written), [(Written, 22_190)]);
    assert_eq!((has_task(&bench, &automatic), has_task(&bench, &written)), (false, true));

    let first = documents(&bench, &written).remove(0);
    bench.call(&clerk(), IssueCreditNote { invoice: first.content.id, expect: None }).unwrap();
    go_to(&bench, "2026-12-29T04:00:00Z");
    assert_eq!(totals(&bench, &written)[2..], [(Automatic, 21_000)]);
    assert!(documents(&bench, &written)[2].buyer() == first.buyer(), "the replacement keeps the buyer");
}

#[test]
fn only_a_free_cancellation_credits_an_invoice_of_staff() {
    for (fee, is_invoiced, expected, is_task) in [
        (0, true, vec![(Written, 21_000), (Written, -21_000)], false),
        (5_000, true, vec![(Written, 21_000)], true),
        (0, false, vec![], false),
        (5_000, false, vec![(Simplified, 5_000)], false),
    ] {
        let bench = open_inn();
        let booked = confirmed(&bench, &user("ann"), nights(DAY, 2));
        if is_invoiced {
            bench.call(&clerk(), to_company(&booked, None)).unwrap();
        }
        let penalty = Some(Money::new(fee, booked.currency));
        bench
            .call(
                &staff(booked.hotel),
                Cancel { reservation: booked.id, expect: None, penalty, refunds_at_day_end: false },
            )
            .unwrap();
        assert_eq!(has_task(&bench, &booked), is_invoiced);
        bench.advance_secs(86_400);
        assert_eq!((totals(&bench, &booked), has_task(&bench, &booked)), (expected, is_task), "{fee}");
    }
}

#[test]
fn a_cancellation_after_a_company_s_invoice_is_a_task() {
    let (bench, of) = with_company();
    let booked = book(&bench, &of, DAY, 2);
    let (hotel, company, until, letterhead) = (of.hotel, of.id, date("2027-12-31"), "{}".to_owned());
    bench
        .call(
            &clerk(),
            InvoiceCompany { hotel, company, until, reservation: None, is_test: false, letterhead },
        )
        .unwrap();
    assert_eq!((mails(&bench), has_task(&bench, &booked)), (1, false));
    cancel(&bench, &clerk(), booked.id).unwrap();
    assert!(has_task(&bench, &booked));
}

#[test]
fn tests_use_up_no_real_number() {
    let bench = open_inn();
    let set_bank = |mode| bench.call(&payments(), SetBankMode { slot: hotel().id.slot(), mode }).unwrap();
    let booked = unpaid(&bench);
    let number = |line: u32, is_test: bool| {
        let request = IssueInvoice { is_test, ..to_company(&booked, Some(&[line])) };
        bench.call(&clerk(), request).unwrap().invoice.content.number
    };
    assert_eq!(
        [number(1, true), number(2, false), number(3, true)],
        ["TEST-RE-000001", "RE-000041", "TEST-RE-000002"]
    );
    set_bank(BankMode::Live);
    arrive(&bench, [&booked]);
    go_to(&bench, CLOSE);
    assert_eq!(documents(&bench, &booked)[3].content.number, "RE-000042");
}

#[test]
fn a_hotel_without_a_tax_number_issues_plain_bills() {
    let bench = open_with(with_other_vat(hotel()));
    let bill = bench.call(&clerk(), to_company(&unpaid(&bench), None)).unwrap().invoice;
    assert!(bill.buyer().is_some() && !bill.content.has_xml());
}

#[test]
fn stays_that_end_while_invoices_are_off_never_get_one() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    change_hotel(&bench, |hotel| hotel.invoicing.disabled = true).unwrap();
    assert_eq!(bench.call(&clerk(), to_company(&booked, None)), Err(Refusal::InvoicesDisabled));
    arrive(&bench, [&booked]);
    go_to(&bench, CLOSE);
    change_hotel(&bench, |hotel| hotel.invoicing.disabled = false).unwrap();
    with_minibar(&bench, &booked);
    go_to(&bench, NEXT_CLOSE);
    assert_eq!(totals(&bench, &booked), []);
    assert!(!tasks(&bench, &booked).contains(&AuditTask::MissingInvoice));
}

#[test]
fn after_an_import_only_stays_that_had_not_ended_get_an_invoice() {
    let old = open_inn();
    let [ended, coming] = [0, 1].map(|_| unpaid(&old));
    cancel(&old, &clerk(), ended.id).unwrap();
    let new = successor(&old);
    import(&old, &new);
    arrive(&new, [&coming]);
    go_to(&new, CLOSE);
    assert_eq!((totals(&new, &ended), totals(&new, &coming)), (vec![], vec![(Simplified, 22_190)]));
}

#[test]
fn the_line_of_the_nights_ends_on_the_day_of_departure() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    arrive(&bench, [&booked]);
    go_to(&bench, CLOSE);
    let content = documents(&bench, &booked).remove(0).content;
    assert_eq!(content.lines[0].dates, (booked.dates().check_in(), booked.dates().check_out()));
}

/// An invoice without days to pay.
fn to_guest(bench: &ReservationBench, of: &Reservation, lines: &[u32]) -> Invoice {
    let request = IssueInvoice { payment_days: Some(0), ..to_company(of, Some(lines)) };
    bench.call(&clerk(), request).unwrap().invoice
}

fn open_amounts(bench: &ReservationBench, of: &Reservation) -> Vec<i64> {
    check(bench);
    let found = bench.call(&clerk(), ListReservationInvoices { reservation: of.id }).unwrap();
    found.into_iter().map(|status| status.open).collect()
}

#[test]
fn money_that_follows_an_invoice_settles_it_and_only_the_rest_is_on_the_next() {
    for (cash, card, first, rest) in
        [(10_000, 500, 0, 0), (4_000, 500, 6_000, 0), (10_500, 700, 0, 700), (9_000, 2_000, 0, 500)]
    {
        let bench = open_inn();
        let booked = unpaid(&bench);
        assert_eq!(to_guest(&bench, &booked, &[1, 2]).content.total, 10_500);
        receive(&bench, &booked, 1, HotelMethod::Cash, cash);
        receive(&bench, &booked, 2, HotelMethod::CardTerminal, card);
        assert_eq!(open_amounts(&bench, &booked), [first]);
        let second = to_guest(&bench, &booked, &[3, 4, 5]).content;
        let listed: Vec<_> = second.payments.iter().map(|one| (one.method.as_str(), one.amount)).collect();
        assert_eq!(
            (second.paid, listed),
            (rest, Vec::from_iter((rest > 0).then_some(("card_terminal", rest))))
        );
        assert_eq!(open_amounts(&bench, &booked), [first, 11_690 - rest]);
    }
}

#[test]
fn a_payment_finds_the_invoice_with_its_amount_and_follows_its_correction() {
    let bench = open_inn();
    let booked = unpaid(&bench);
    to_guest(&bench, &booked, &[1, 2]);
    let invoice = to_guest(&bench, &booked, &[3, 4, 5]).content.id;
    receive(&bench, &booked, 1, HotelMethod::Cash, 11_690);
    assert_eq!(open_amounts(&bench, &booked), [10_500, 0]);
    bench.call(&clerk(), IssueCreditNote { invoice, expect: None }).unwrap();
    assert_eq!(to_guest(&bench, &booked, &[3, 4, 5]).content.paid, 11_690);
    assert_eq!(open_amounts(&bench, &booked), [10_500, 0, 0, 0]);
}
