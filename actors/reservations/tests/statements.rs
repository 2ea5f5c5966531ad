//! The lines of a bank statement find their bookings and companies, and are recorded once.

use contracts::channels::{ChannelBooking, ChannelPayment};
use contracts::payments::{HotelMethod, Payments};
use contracts::reservations::MatchStatus::{
    Certain, Likely, PossibleDuplicate, Recorded, Returned, Undone, Unmatched,
};
use contracts::reservations::{
    BankLine, BankMatch, BookingNumber, CompanyDetails, CreateCompany, Debtor, DeskPayment, DeskTerms,
    MatchBankLines, MatchReason, MatchStatus, RecordPayment, RecordTransfer, Refusal, Reservation,
    TransferRecord,
};
use domain::Money;

use crate::collection::go_to;
use crate::common::*;
use crate::companies::{account, details, with_company};
use crate::company_accounts::invoice_a_night;
use crate::desk_terms::{FLEXIBLE, open_inn, request};
use crate::entered_payments::{now, succeed, succeed_all, voided};
use crate::open_payment::in_cash;
use crate::rooms::clerk;

const DEPOSIT: i64 = 9_000;
const TOTAL: i64 = 30_000;

/// On 20 December, with bookings of 1 December whose deposits are due.
fn inn<const N: usize>(names: [&str; N]) -> (ReservationBench, [Reservation; N]) {
    let bench = open_inn(|hotel| hotel.room_types[0].rooms = 10);
    let bookings = names.map(|name| {
        let mut booking = request(&bench, FLEXIBLE, DeskPayment::Deposit, DeskTerms::default());
        (booking.guest.name, booking.guest.email) = (name.into(), None);
        bench.call(&clerk(), booking).unwrap()
    });
    go_to(&bench, "2026-12-20T10:00:00Z");
    (bench, bookings)
}

fn number(of: &Reservation) -> String {
    BookingNumber::from(of.id).to_string()
}

fn line(day: u8, amount: i64, name: &str, text: &str) -> BankLine {
    let date = date(&format!("2026-12-{day:02}"));
    BankLine {
        number: 1,
        date,
        amount,
        name: name.into(),
        text: text.into(),
        is_return: false,
        correction: None,
    }
}

fn matches(bench: &ReservationBench, lines: &[BankLine]) -> Vec<BankMatch> {
    bench.call(&clerk(), MatchBankLines { hotel: hotel().id, lines: lines.to_vec() }).unwrap()
}

fn statuses(bench: &ReservationBench, lines: &[BankLine]) -> Vec<MatchStatus> {
    matches(bench, lines).iter().map(|found| found.status).collect()
}

fn command(found: &BankMatch) -> RecordTransfer {
    let shares = found.suggestions.iter().map(|one| one.share.clone()).collect();
    RecordTransfer { hotel: hotel().id, note: found.note.clone(), reference: None, shares }
}

/// Records the suggestions for the last line.
fn accept(bench: &ReservationBench, lines: &[BankLine]) {
    bench.sent::<Payments>();
    bench.call(&clerk(), command(matches(bench, lines).last().unwrap())).unwrap();
    succeed_all(bench);
    assert_eq!(bench.violations(), [] as [String; 0]);
}

fn shares(found: &BankMatch) -> Vec<(Debtor, i64, i64)> {
    found.suggestions.iter().map(|one| (one.share.debtor, one.share.amount, one.open)).collect()
}

#[test]
fn a_match_is_certain_only_if_its_reference_and_amount_leave_no_doubt() {
    use MatchReason::{BookingNumber, Name, SimilarNumber};
    let (bench, [ada, _]) = inn(["Ada Müller", "Bo Larsen"]);
    let own = number(&ada);
    let spaced = format!("Anzahlung {} {}x3", &own[..2], own[2..].to_lowercase());
    let (wrong, missing) = (format!("O{}", &own[1..]), own[..8].to_owned());
    for (amount, name, text, status, reason) in [
        (DEPOSIT, "A Friend", own.as_str(), Certain, Some(BookingNumber)),
        (TOTAL, "", &spaced, Certain, Some(BookingNumber)),
        (DEPOSIT - 500, "Ada Müller", &own, Likely, Some(BookingNumber)),
        (TOTAL + 1, "Ada Müller", &own, Likely, Some(BookingNumber)),
        (DEPOSIT, "A. MUELLER", &wrong, Certain, Some(SimilarNumber)),
        (DEPOSIT, "A. MULLER", &missing, Certain, Some(SimilarNumber)),
        (DEPOSIT, "A Friend", &wrong, Likely, Some(SimilarNumber)),
        (DEPOSIT, "H. Mueller", "Hotel", Likely, Some(Name)),
        (5_000, "A Friend", "for Ada Müller", Likely, Some(Name)),
        (5_000, "H. Mueller", "Bread", Unmatched, None),
        (DEPOSIT, "A Friend", "Two bookings owe this", Unmatched, None),
        (-DEPOSIT, "Ada Müller", &own, Unmatched, None),
        (i64::MIN, "Ada Müller", &own, Unmatched, None),
    ] {
        let [found] = &matches(&bench, &[line(3, amount, name, text)])[..] else { panic!() };
        assert_eq!((found.status, found.reason), (status, reason), "{amount} {name} {text}");
        assert!(found.suggestions.iter().all(|one| one.share.debtor == Debtor::Booking(ada.id)));
    }
    let refund_came_back = BankLine { is_return: true, ..line(3, DEPOSIT, "", &own) };
    assert_eq!(statuses(&bench, &[refund_came_back]), [Likely]);
}

#[test]
fn each_line_is_recorded_once_however_often_it_is_sent() {
    let (bench, [ada, bo]) = inn(["Ada Müller", "Bo Larsen"]);
    let first = line(3, DEPOSIT, "Ada Müller", &number(&ada));
    let lines = [line(3, DEPOSIT, "Cy", "No reference"), first.clone(), first.clone()];
    assert_eq!(statuses(&bench, &lines), [Unmatched, Certain, Likely]);

    // A colleague sends the same line while the payment is open, and after it.
    let late = command(&matches(&bench, &lines)[1]);
    bench.sent::<Payments>();
    bench.call(&clerk(), late.clone()).unwrap();
    assert_eq!(bench.call(&clerk(), late.clone()), Err(Refusal::PaymentOpen));
    succeed(&bench);
    assert_eq!(bench.call(&clerk(), late), Err(Refusal::Changed));

    assert_eq!(statuses(&bench, &lines), [Likely, Recorded, Likely]);
    accept(&bench, &lines);
    assert_eq!(statuses(&bench, &lines), [Likely, Recorded, Recorded]);
    accept(&bench, &[first.clone(), first.clone(), lines[0].clone()]);
    assert_eq!(statuses(&bench, &lines), [Recorded; 3]);
    assert_eq!([&ada, &bo].map(|one| now(&bench, one).paid()), [2 * DEPOSIT, DEPOSIT]);
    assert_eq!(statuses(&bench, &[line(19, TOTAL - 2 * DEPOSIT, "", &number(&ada))]), [Certain]);
}

#[test]
fn a_payment_that_staff_has_entered_is_not_recorded_again() {
    let (bench, [ada, bo]) = inn(["Ada Müller", "Bo Larsen"]);
    // Half of the total, so that the same amount is still due.
    for (booking, method) in [(&ada, HotelMethod::BankTransfer), (&bo, HotelMethod::Cash)] {
        bench.sent::<Payments>();
        let half = in_cash(booking, Some(Money::new(TOTAL / 2, booking.currency)));
        bench.call(&clerk(), RecordPayment { method, ..half }).unwrap();
        succeed(&bench);
    }
    for (day, text, status) in [
        (20, number(&ada), Recorded),
        (3, number(&ada), PossibleDuplicate),
        (20, number(&bo), PossibleDuplicate),
        (18, "No reference".into(), PossibleDuplicate),
        (28, number(&ada), Certain),
    ] {
        assert_eq!(statuses(&bench, &[line(day, TOTAL / 2, "", &text)]), [status], "{day} {text}");
    }
    let with_stranger = [line(20, TOTAL / 2, "Gran", "Gift"), line(19, TOTAL / 2, "", &number(&ada))];
    assert_eq!(statuses(&bench, &with_stranger), [PossibleDuplicate; 2]);
    let for_both = line(19, TOTAL, "Choir", &format!("{} {}", number(&ada), number(&bo)));
    assert_eq!(statuses(&bench, &[for_both]), [PossibleDuplicate]);
}

#[test]
fn one_transfer_pays_for_several_bookings() {
    let (bench, [ada, bo]) = inn(["Ada Müller", "Bo Larsen"]);
    let both = |amount| line(3, amount, "Choir", &format!("{},{}", number(&bo), number(&ada)));
    let [first, second] = [&bo, &ada].map(|one| Debtor::Booking(one.id));
    for (amount, status, expected) in [
        (2 * DEPOSIT, Certain, [(first, DEPOSIT, DEPOSIT), (second, DEPOSIT, DEPOSIT)]),
        (2 * TOTAL, Certain, [(first, TOTAL, TOTAL), (second, TOTAL, TOTAL)]),
        (2 * DEPOSIT - 1, Likely, [(first, DEPOSIT, DEPOSIT), (second, DEPOSIT - 1, DEPOSIT)]),
    ] {
        let found = matches(&bench, &[both(amount)]).remove(0);
        assert_eq!((found.status, shares(&found)), (status, expected.to_vec()));
    }
    accept(&bench, &[both(2 * DEPOSIT)]);
    let found = matches(&bench, &[both(2 * DEPOSIT)]).remove(0);
    assert_eq!((found.status, found.transfers.len()), (Recorded, 2));
}

#[test]
fn a_line_that_staff_has_assigned_is_found_without_its_correction() {
    let (bench, [ada, bo, cy]) = inn(["Ada Müller", "Bo Larsen", "Cy Young"]);
    let original = line(3, TOTAL, "St Mary's Choir", &number(&cy));
    accept(
        &bench,
        &[BankLine { correction: Some(format!("{} {}", number(&ada), number(&bo))), ..original.clone() }],
    );
    for (other, status) in [
        (original.clone(), Recorded),
        (line(3, TOTAL, "CHOIR", "Another format"), Recorded),
        (BankLine { date: original.date.plus_days(1), ..original }, PossibleDuplicate),
        (line(3, TOTAL, "A Stranger", "Holiday"), PossibleDuplicate),
    ] {
        let found = matches(&bench, &[other]).remove(0);
        assert_eq!((found.status, found.transfers.len()), (status, 2));
    }
}

#[test]
fn a_returned_transfer_is_taken_back_and_stays_so() {
    let (bench, [ada]) = inn(["Ada Müller"]);
    let credit = line(3, DEPOSIT, "Ada Müller", &number(&ada));
    let debit = BankLine { is_return: true, ..line(5, -DEPOSIT, "Ada Müller", "Recall") };
    let lines = [credit.clone(), debit, line(15, DEPOSIT, "Ada Müller", &number(&ada))];
    assert_eq!(statuses(&bench, &lines), [Undone, Undone, Certain]);
    let returned = matches(&bench, &lines).remove(0);
    assert!(returned.has_new_return);
    bench.call(&clerk(), command(&returned)).unwrap();
    assert_eq!(statuses(&bench, &lines[..1]), [Undone], "an older statement");
    assert!(!matches(&bench, &lines)[0].has_new_return);

    accept(&bench, std::slice::from_ref(&credit));
    let found = matches(&bench, &lines[..2]);
    assert_eq!([found[0].status, found[1].status], [Recorded, Returned]);
    let TransferRecord::Payment { payment, .. } = found[1].transfers[0].record else { panic!() };
    bench.call(&payments(), voided(&ada, payment, None)).unwrap();
    assert_eq!(statuses(&bench, &lines), [Undone, Undone, Certain]);
    accept(&bench, &lines);
    assert_eq!(statuses(&bench, &lines), [Undone, Undone, Recorded]);
    assert_eq!(now(&bench, &ada).paid(), DEPOSIT);

    accept(&bench, &lines[..1]);
    assert_eq!(statuses(&bench, &lines), [Recorded, Returned, Recorded]);
}

/// Notes the returns, and records the certain matches, as an upload does.
fn upload(bench: &ReservationBench, lines: &[BankLine]) -> Vec<MatchStatus> {
    let is_due = |found: &BankMatch| found.status == Certain || found.has_new_return;
    while let Some(found) = matches(bench, lines).into_iter().find(is_due) {
        bench.sent::<Payments>();
        bench.call(&clerk(), command(&found)).unwrap();
        succeed_all(bench);
    }
    statuses(bench, lines)
}

/// Voids the payments that the last line returns.
fn take_back(bench: &ReservationBench, lines: &[BankLine]) {
    let found = matches(bench, lines).pop().unwrap();
    assert_eq!(found.status, Returned);
    for transfer in found.transfers {
        let TransferRecord::Payment { reservation, payment } = transfer.record else { panic!() };
        let booking = read(bench, &clerk(), reservation).unwrap();
        bench.call(&payments(), voided(&booking, payment, None)).unwrap();
    }
}

#[test]
fn one_return_takes_back_one_of_two_transfers() {
    for (second_day, is_recorded_first) in [(3, false), (4, false), (3, true), (4, true)] {
        let (bench, [ada]) = inn(["Ada Müller"]);
        let credit = |day| line(day, DEPOSIT, "Ada Müller", &number(&ada));
        let debit = |day| BankLine { is_return: true, amount: -DEPOSIT, ..credit(day) };
        let lines = [credit(3), credit(second_day), debit(5)];
        if is_recorded_first {
            accept(&bench, &lines[..1]);
            accept(&bench, &lines[..2]);
            take_back(&bench, &lines);
        }
        assert_eq!(upload(&bench, &lines)[2], Undone, "{second_day} {is_recorded_first}");
        assert_eq!(now(&bench, &ada).paid(), DEPOSIT);

        // The other one comes back on a later statement.
        take_back(&bench, &[debit(6)]);
        assert_eq!(upload(&bench, &[debit(5), debit(6)]), [Undone; 2]);
        assert_eq!((upload(&bench, &lines), now(&bench, &ada).paid()), (vec![Undone; 3], 0));
    }
}

#[test]
fn a_return_takes_back_all_shares_of_the_line_s_latest_recording() {
    let (bench, [ada, bo, cy]) = inn(["Ada Müller", "Bo Larsen", "Cy Young"]);
    let credit = line(3, TOTAL, "Choir", &number(&cy));
    let debit = [line(5, -TOTAL, "Choir", &number(&cy))];
    accept(&bench, std::slice::from_ref(&credit));
    take_back(&bench, &debit);
    accept(&bench, &[BankLine { correction: Some(format!("{} {}", number(&ada), number(&bo))), ..credit }]);
    take_back(&bench, &debit);
    assert_eq!(upload(&bench, &debit), [Undone]);
    assert_eq!([&ada, &bo, &cy].map(|one| now(&bench, one).paid()), [0; 3]);
}

#[test]
fn a_line_that_two_colleagues_assign_differently_is_recorded_once() {
    let (bench, bookings) = inn(["Ada Müller", "Bo Larsen"]);
    let assigned = |at: usize| {
        let correction = Some(number(&bookings[at]));
        command(&matches(&bench, &[BankLine { correction, ..line(3, DEPOSIT, "Gran", "Holiday") }])[0])
    };
    let early = assigned(1);
    bench.sent::<Payments>();
    bench.call(&clerk(), assigned(0)).unwrap();
    let while_open = assigned(1);
    assert_eq!(bench.call(&clerk(), while_open.clone()), Err(Refusal::Changed));
    succeed(&bench);
    for late in [early, while_open] {
        assert_eq!(bench.call(&clerk(), late), Err(Refusal::Changed));
    }
}

#[test]
fn a_payer_s_equal_transfer_for_another_booking_is_not_hidden() {
    let (bench, bookings) = inn(["Ada Müller", "Bo Larsen"]);
    let [first, second] = bookings.map(|one| line(3, DEPOSIT, "Travel agency", &number(&one)));
    accept(&bench, std::slice::from_ref(&first));
    assert_eq!(statuses(&bench, std::slice::from_ref(&second)), [PossibleDuplicate]);
    assert_eq!(statuses(&bench, &[second, first]), [Certain, Recorded]);
}

/// An agency's equal transfers for two bookings, and the return of one.
fn agency_s_lines(returned: usize) -> (ReservationBench, [Reservation; 2], [BankLine; 3]) {
    let (bench, bookings) = inn(["Ada Müller", "Bo Larsen"]);
    let [first, second] = bookings.each_ref().map(|one| line(3, DEPOSIT, "Travel agency", &number(one)));
    let debit = line(5, -DEPOSIT, "Travel agency", &format!("Return {}", number(&bookings[returned])));
    (bench, bookings, [first, second, debit])
}

#[test]
fn a_return_takes_back_the_transfer_for_the_booking_that_it_names() {
    for (returned, recorded_first) in [0, 1].into_iter().flat_map(|at| [(at, 0), (at, 1), (at, 2)]) {
        let (bench, bookings, lines) = agency_s_lines(returned);
        let kept = 1 - returned;
        upload(&bench, &[lines[kept].clone(), lines[returned].clone()][..recorded_first]);
        if recorded_first == 2 {
            take_back(&bench, &lines);
        }
        let statuses = upload(&bench, &lines);
        let found = [returned, kept, 2].map(|at| statuses[at]);
        assert_eq!(found, [Undone, Recorded, Undone], "{returned} {recorded_first}");
        assert_eq!([returned, kept].map(|at| now(&bench, &bookings[at]).paid()), [0, DEPOSIT]);
    }
}

#[test]
fn a_returned_transfer_does_not_hide_a_payer_s_equal_one_for_another_booking() {
    let (bench, _, [returned, other, debit]) = agency_s_lines(0);
    upload(&bench, &[returned.clone(), debit]);
    assert_eq!(statuses(&bench, &[other]), [Certain]);
    let in_another_format = BankLine { text: format!("SEPA {}", returned.text), ..returned };
    assert_eq!(statuses(&bench, &[in_another_format]), [Undone]);
}

#[test]
fn a_voided_line_is_not_taken_for_an_equal_one_of_its_day() {
    let (bench, [ada]) = inn(["Ada Müller"]);
    let [other, own] = ["A Friend", "Ada Müller"].map(|name| line(3, DEPOSIT, name, &number(&ada)));
    accept(&bench, std::slice::from_ref(&own));
    take_back(&bench, &[BankLine { amount: -DEPOSIT, ..own.clone() }]);
    assert_eq!(statuses(&bench, &[other, own]), [Certain, Undone]);
}

#[test]
fn a_mistyped_invoice_number_pays_no_other_company_s_invoice() {
    let (bench, nordwind) = with_company();
    let other = CompanyDetails { name: "Südwind GmbH".into(), code: None, ..details() };
    let suedwind = bench.call(&clerk(), CreateCompany { hotel: hotel().id, details: other }).unwrap();
    for company in [&nordwind, &suedwind, &nordwind] {
        invoice_a_night(&bench, company);
    }
    go_to(&bench, "2026-12-20T10:00:00Z");
    for (amount, name, text, status, company) in [
        (10_700, "NORDWIND AG", "RE 3", Certain, &nordwind),
        (21_400, "Nordwind", "RE000001+000003 vom 2.12.", Certain, &nordwind),
        (10_700, "Payment Services", "000002", Likely, &suedwind),
        (10_700, "Nordwind AG", "000002", Likely, &nordwind),
        (21_000, "SUEDWIND", "Thanks", Likely, &suedwind),
    ] {
        let found = matches(&bench, &[line(3, amount, name, text)]).remove(0);
        assert_eq!((found.status, shares(&found)[0].0), (status, Debtor::Company(company.id)), "{text}");
    }
    let lines = ["000003", "000001"].map(|text| line(3, 10_700, "Nordwind AG", text));
    for found in matches(&bench, &lines) {
        bench.call(&clerk(), command(&found)).unwrap();
        assert_eq!(bench.call(&clerk(), command(&found)), Err(Refusal::Changed));
    }
    assert_eq!(statuses(&bench, &lines), [Recorded; 2]);
    assert_eq!([&nordwind, &suedwind].map(|company| account(&bench, company).open_items.len()), [0, 1]);
}

#[test]
fn a_portal_s_payout_settles_its_bookings() {
    let bench = open();
    let bookings = [("400001", 10_000), ("400002", 20_000)].map(|(id, total)| {
        let message = portal::booking(1, [portal::room(nights("2026-12-24", 1), total)]);
        let commission = Some(Money::new(total / 10, hotel().currency));
        let message =
            ChannelBooking { id: id.into(), payment: ChannelPayment::AtChannel, commission, ..message };
        portal::applied(&bench, message).id
    });
    go_to(&bench, "2026-12-31T10:00:00Z");
    for (amount, text, status, count) in [
        (18_000, "NO.400002/ID.77", Certain, 1),
        (17_000, "NO.400002/ID.77", Likely, 1),
        (27_000, "Payout", Likely, 2),
        (100, "Payout", Likely, 0),
    ] {
        let found = matches(&bench, &[line(30, amount, "BOOKING.COM B.V.", text)]).remove(0);
        assert_eq!((found.status, found.suggestions[0].share.bookings.len()), (status, count), "{amount}");
    }
    let lines = [line(30, 27_000, "BOOKING.COM B.V.", "Payout")];
    accept(&bench, &lines);
    let found = matches(&bench, &lines).remove(0);
    assert!(
        matches!(found.transfers[0].record, TransferRecord::Entry { settlement: Some(1), .. }),
        "{found:?}"
    );
    assert!(bookings.iter().all(|id| read(&bench, &clerk(), *id).unwrap().open_booking_items().is_empty()));
}
