//! The books: the exact postings of each kind of business, the closing of days, and the balances.

use contracts::events::{self, EventObject, Events};
use contracts::payments::{BankMode, HotelMethod};
use contracts::reservations::{
    Balances, BooksStatus, Cancel, CheckIn, CheckOut, ClosedDays, CreateTestClock, DaySeal, ExternalStatus,
    Figures, GetBalances, GetJournal, JournalEntry, JournalPosting, LedgerAccount, ListClosedDays, Measure,
    Nights, PaymentSucceeded, RecordCompanyPayment, RecordReservations, Refusal, SetBankMode, Source,
    WriteOffKind,
};
use contracts::{HotelRole, scope};
use domain::{Date, Money, PaymentId, Percent, PricePart, ReservationId, TaxRule, TimeOfDay};
use protocol::{Principal, codec};
use store::{Batch, State};

use crate::change_stay::check;
use crate::common::*;
use crate::companies::{DAY, book, booking, with_company};
use crate::discounts::{plain, post, reverse, spa};
use crate::external::{external, record};
use crate::postings::write_off;
use crate::rooms::clerk;
use crate::transfer::{import, successor};

/// The first bytes of the keys of trees.
const RESERVATIONS: u8 = 35;
const BOOKS: u8 = 180;
const JOURNAL: u8 = 181;

fn days() -> Nights {
    Nights { from: date("2026-11-01"), to: date("2027-10-31") }
}

fn all_entries() -> GetJournal {
    GetJournal { hotel: hotel().id, days: days(), with_open_day: true, after: None, limit: 5_000 }
}

fn entries(bench: &ReservationBench) -> Vec<JournalEntry> {
    bench.call(&clerk(), all_entries()).unwrap().items
}

/// An entry as `11-23 payment: cash 500, deposits@7 -500`.
fn text(entry: &JournalEntry) -> String {
    let posting = |one: &JournalPosting| {
        let rate = one.rate.filter(|_| !matches!(one.account, LedgerAccount::Tax { .. }));
        let rate = rate.map(|rate| format!("@{}", rate.to_f64())).unwrap_or_default();
        format!("{}{rate} {}", one.account_name(), one.amount)
    };
    let postings: Vec<_> = entry.postings.iter().map(posting).collect();
    format!("{} {}: {}", &entry.date.to_string()[5..], entry.kind(), postings.join(", "))
}

#[track_caller]
fn assert_journal(bench: &ReservationBench, expected: &[&str]) {
    assert_eq!(entries(bench).iter().map(text).collect::<Vec<_>>(), expected);
    check(bench);
}

fn closed(bench: &ReservationBench) -> ClosedDays {
    bench.call(&clerk(), ListClosedDays { hotel: hotel().id, days: days() }).unwrap()
}

fn balances(bench: &ReservationBench, date: Date, ledger: Option<LedgerAccount>) -> Balances {
    bench.call(&clerk(), GetBalances { hotel: hotel().id, date, ledger, after: None, limit: 5_000 }).unwrap()
}

/// The days of the events since the last call.
fn announced(bench: &ReservationBench) -> Vec<DaySeal> {
    let changes = bench.sent::<Events>().into_iter().flat_map(|command| match command {
        events::Command::Publish(published) => published.changes,
        _ => Vec::new(),
    });
    let seals = changes.filter_map(|change| match change.object {
        EventObject::BusinessDay { seal, .. } => Some(seal),
        _ => None,
    });
    seals.collect()
}

/// Lets the time pass, day by day, until a time of 2026 in UTC: `11-24T16:00`. The bench begins on 23 November at noon.
fn wait_until(bench: &ReservationBench, time: &str) {
    let end = at(&format!("2026-{time}:00Z"));
    while bench.now() < end {
        bench.advance_secs((end.seconds() - bench.now().seconds()).clamp(1, 86_400));
    }
}

/// A double that is paid at the hotel.
fn unpaid(bench: &ReservationBench, from: &str, length: i32) -> ReservationId {
    bench.call(&clerk(), booking(bench, None, from, length)).unwrap().id
}

fn pay_cash(bench: &ReservationBench, reservation: ReservationId, amount: i64) {
    let paid = PaymentSucceeded {
        reservation,
        payment: PaymentId(reservation.0 ^ u128::from(amount.unsigned_abs())),
        amount: Money::new(amount, hotel().currency),
        method: Some(HotelMethod::Cash),
        by: None,
        invoice: None,
        payer: None,
        value_date: None,
    };
    bench.call(&payments(), paid).unwrap();
}

fn stay(bench: &ReservationBench, id: ReservationId, arrival: &str, departure: &str) {
    wait_until(bench, &format!("{arrival}T16:00"));
    bench.call(&clerk(), CheckIn::all(id)).unwrap();
    wait_until(bench, &format!("{departure}T09:00"));
    bench.call(&clerk(), CheckOut::all(id)).unwrap();
}

fn portal(id: i32) -> Source {
    Source::Channel { name: "portal".into(), id: id.to_string(), revision: 1, commission: 1_500 }
}

#[test]
fn a_prepayment_is_a_deposit_by_rate_until_its_night() {
    let vat = |name: &str, rate, applies_to| TaxRule {
        applies_to,
        ..TaxRule::new(name, Percent::from_basis_points(rate), true)
    };
    let mut inn = hotel();
    inn.taxes = vec![vat("VAT", 700, PricePart::Room), vat("VAT on meals", 1_900, PricePart::Meals)];
    let plan = &mut inn.room_types[0].rate_plans[0];
    (plan.amount, plan.meal_amount) = (13_080, 1_190);
    let bench = open_with(inn);
    let id = confirmed(&bench, &user("ann"), nights("2026-11-25", 2)).id;
    stay(&bench, id, "11-25", "11-27");
    wait_until(&bench, "11-29T12:00");
    let night = "charges: guests 13080, revenue:rooms@7 -10000, revenue:meals@19 -2000, tax:vat:7 -700, tax:vat:19 -380";
    assert_journal(
        &bench,
        &[
            "11-23 payment: card_clearing 26160, deposits@7 -21400, deposits@19 -4760",
            &format!("11-25 {night}"),
            "11-25 deposit_transfer: deposits@7 10700, deposits@19 2380, guests -13080",
            &format!("11-26 {night}"),
            "11-26 deposit_transfer: deposits@7 10700, deposits@19 2380, guests -13080",
        ],
    );
    for (day, account, expected) in [
        ("2026-11-24", LedgerAccount::Deposits, vec![-21_400, -4_760]),
        ("2026-11-24", LedgerAccount::Guests, vec![]),
        ("2026-11-25", LedgerAccount::Deposits, vec![-10_700, -2_380]),
        ("2026-11-25", LedgerAccount::Guests, vec![]),
        ("2026-11-26", LedgerAccount::Deposits, vec![]),
        ("2026-11-26", LedgerAccount::Guests, vec![]),
    ] {
        let ledger = balances(&bench, date(day), Some(account)).ledger;
        let amounts: Vec<_> = ledger.iter().flat_map(|(_, rows)| rows).map(|row| row.amount).collect();
        assert_eq!(amounts, expected, "{day}");
    }
    let seals = closed(&bench).items;
    assert_eq!(seals.iter().map(|seal| seal.entries).collect::<Vec<_>>(), [1, 0, 2, 2, 0, 0]);
    assert_eq!(announced(&bench), seals);
}

#[test]
fn a_deposit_pays_for_the_stay_before_the_taxes_that_are_due_at_the_hotel() {
    let mut inn = hotel();
    inn.taxes.truncate(1);
    inn.tourist_taxes = vec![crate::tourist_tax::tax("Kurtaxe", domain::TaxDue::AtHotel)];
    let bench = open_with(inn);
    let id = confirmed(&bench, &user("ann"), nights("2026-11-25", 2)).id;
    let card = "11-23 payment: card_clearing 20000, deposits@7 -20000";
    assert_journal(&bench, &[card]);
    wait_until(&bench, "11-24T12:00");
    pay_cash(&bench, id, 300);
    assert_journal(&bench, &[card, "11-24 payment: cash 300, deposits -300"]);
}

#[test]
fn a_part_payment_is_a_deposit_for_the_first_nights() {
    let (bench, _) = with_company();
    let id = unpaid(&bench, "2026-11-24", 3);
    pay_cash(&bench, id, 15_000);
    stay(&bench, id, "11-24", "11-27");
    let night = "charges: guests 10700, revenue:rooms@7 -10000, tax:vat:7 -700";
    assert_journal(
        &bench,
        &[
            "11-23 payment: cash 15000, deposits@7 -15000",
            &format!("11-24 {night}"),
            "11-24 deposit_transfer: deposits@7 10700, guests -10700",
            &format!("11-25 {night}"),
            "11-25 deposit_transfer: deposits@7 4300, guests -4300",
            &format!("11-26 {night}"),
        ],
    );
}

/// Changes the stored value of the only row of a tree.
fn rewrite(bench: &ReservationBench, tree: u8, change: impl FnOnce(&mut Vec<u8>)) {
    let (key, value) = bench.rows().into_iter().find(|(key, _)| key[0] == tree).unwrap();
    let mut value = Vec::from(&value[..]);
    change(&mut value);
    bench.memory().commit(Batch { rows: [(key, Some(value))].into_iter().collect() }).unwrap();
}

#[test]
fn a_release_with_another_derivation_posts_the_differences_on_the_open_day() {
    let (bench, _) = with_company();
    let id = unpaid(&bench, "2026-11-24", 1);
    stay(&bench, id, "11-24", "11-25");
    wait_until(&bench, "11-27T12:00");
    let seals = closed(&bench).items;
    // This stands in for another derivation: the night has other figures, although no turn has written it.
    rewrite(&bench, RESERVATIONS, |value| {
        let mut row: contracts::reservations::Reservation = codec::decode(value).unwrap();
        row.folio.lines[0].revenue_kind = Some(contracts::reservations::RevenueKind::Other);
        *value = codec::encode(&row);
    });
    assert_eq!(
        bench.violations(),
        [format!("{id}: the figures of its folio are not those that were posted")]
    );
    // The number of the derivation follows the format's version and the count of fields.
    rewrite(&bench, BOOKS, |value| value[2] -= 1);
    let night = "11-24 charges: guests 10700, revenue:rooms@7 -10000, tax:vat:7 -700";
    assert_journal(&bench, &[night]);

    wait_until(&bench, "11-28T12:00");
    for _ in 0..3 {
        check(&bench);
        bench.advance_secs(1);
    }
    assert_journal(&bench, &[night, "11-28 charges: revenue:rooms@7 10000, revenue:other@7 -10000"]);
    assert_eq!(closed(&bench).items[..seals.len()], seals);
}

#[test]
fn meals_are_their_own_revenue_and_late_cash_has_its_own_day() {
    let (bench, _) = with_company();
    change_hotel(&bench, |hotel| {
        let plan = &mut hotel.room_types[0].rate_plans[0];
        (plan.amount, plan.meal_amount) = (12_840, 1_070);
    })
    .unwrap();
    let id = unpaid(&bench, "2026-11-24", 1);
    stay(&bench, id, "11-24", "11-25");
    wait_until(&bench, "12-20T12:00");
    let before = closed(&bench).items;
    pay_cash(&bench, id, 12_840);
    assert_eq!(closed(&bench).items, before);
    assert_journal(
        &bench,
        &[
            "11-24 charges: guests 12840, revenue:rooms@7 -10000, revenue:meals@7 -2000, tax:vat:7 -840",
            "12-20 payment: cash 12840, guests -12840",
        ],
    );
    let without_preview = bench.call(&clerk(), GetJournal { with_open_day: false, ..all_entries() }).unwrap();
    assert_eq!(without_preview.items.len(), 1);
}

#[test]
fn a_cancellation_leaves_its_fee_and_its_refund_and_no_night() {
    let (bench, _) = with_company();
    change_hotel(&bench, |hotel| hotel.vat_on_fees = true).unwrap();
    let (free, paid) =
        (unpaid(&bench, "2026-11-27", 2), confirmed(&bench, &user("ann"), nights("2026-11-27", 1)));
    wait_until(&bench, "11-24T12:00");
    cancel(&bench, &clerk(), free).unwrap();
    let penalty = Some(Money::new(4_280, hotel().currency));
    bench
        .call(&clerk(), Cancel { reservation: paid.id, expect: None, penalty, refunds_at_day_end: false })
        .unwrap();
    report_refunds(&bench, &paid, paid.id.0, refunded(6_420));
    wait_until(&bench, "11-30T12:00");
    assert_journal(
        &bench,
        &[
            "11-23 payment: card_clearing 10700, deposits@7 -10700",
            "11-24 charges: guests 4280, revenue:fees@7 -4000, tax:vat:7 -280",
            "11-24 deposit_transfer: deposits@7 10700, guests -10700",
            "11-24 refund: guests 6420, card_clearing -6420",
        ],
    );
}

#[test]
fn a_write_off_has_the_rates_of_the_charges_and_posts_no_tax() {
    let bench = open_with(with_other_vat(plain()));
    let booked = bench.call(&clerk(), booking(&bench, None, "2026-11-24", 1)).unwrap();
    post(&bench, &booked, spa(1_190)).unwrap();
    stay(&bench, booked.id, "11-24", "11-25");
    let line = write_off(&bench, &booked, 5_945, WriteOffKind::BadDebt).unwrap().number;
    wait_until(&bench, "11-26T12:00");
    // A later charge does not change the rates of the reversal.
    post(&bench, &booked, spa(11_900)).unwrap();
    reverse(&bench, &booked, line).unwrap();
    let written_off: Vec<_> =
        entries(&bench).iter().filter(|one| one.kind() == "write_off").map(text).collect();
    assert_eq!(
        written_off,
        [
            "11-25 write_off: write_offs:bad_debt@7 5350, write_offs:bad_debt@19 595, guests -5945",
            "11-26 write_off: guests 5945, write_offs:bad_debt@7 -5350, write_offs:bad_debt@19 -595",
        ]
    );
    check(&bench);
}

#[test]
fn a_company_owes_its_nights_and_earns_its_commission_at_departure() {
    let (bench, of) = with_company();
    stay(&bench, book(&bench, &of, "2026-11-24", 1).id, "11-24", "11-25");
    wait_until(&bench, "11-27T12:00");
    let (hotel, company, method) = (of.hotel, of.id, HotelMethod::BankTransfer);
    let paid = RecordCompanyPayment {
        hotel,
        company,
        amount: 10_700,
        method,
        reference: None,
        value_date: None,
        refuses_excess: false,
        invoices: Vec::new(),
    };
    bench.call(&clerk(), paid).unwrap();
    assert_journal(
        &bench,
        &[
            "11-24 charges: companies 10700, revenue:rooms@7 -10000, tax:vat:7 -700",
            "11-25 commission: commission 1000, companies -1000",
            "11-27 company_payment: transfers 10700, companies -10700",
        ],
    );
    assert_eq!(balances(&bench, date("2026-11-24"), None).companies, [(company, of.details.name)]);
}

#[test]
fn a_portal_owes_its_takings_less_its_commission() {
    let (bench, _) = with_company();
    let sold = external(portal(1), ExternalStatus::Confirmed, nights("2026-11-24", 1), 10_700, 10_700);
    stay(&bench, record(&bench, sold).reservation, "11-24", "11-25");
    assert_journal(
        &bench,
        &[
            "11-24 charges: guests 10700, revenue:rooms@7 -10000, tax:vat:7 -700",
            "11-24 portal_transfer: companies 10700, guests -10700",
            "11-24 commission: commission 1500, companies -1500",
        ],
    );
}

#[test]
fn the_past_of_another_system_is_an_opening_entry() {
    for (paid, expected) in [(10_000, vec!["11-23 opening: guests 11400, opening -11400"]), (21_400, vec![])]
    {
        let ((bench, _), source) = (with_company(), Source::Import { id: "1".into(), name: None });
        record(&bench, external(source, ExternalStatus::CheckedOut, nights("2026-11-10", 2), 21_400, paid));
        assert_journal(&bench, &expected);
    }
}

#[test]
fn a_day_ends_by_the_present_settings_and_never_opens_again() {
    for (zone, hour, before, end) in [
        ("Europe/Berlin", 9, "11-24T07:59", "11-24T08:00"),
        ("Europe/Berlin", 2, "11-24T00:59", "11-24T01:00"),
        ("America/New_York", 5, "11-24T09:59", "11-24T10:00"),
        ("Asia/Tokyo", 5, "11-23T19:59", "11-23T20:00"),
    ] {
        let (bench, _) = with_company();
        let id = unpaid(&bench, DAY, 1);
        let set = |zone: &str, hour| {
            let day_end = TimeOfDay::hour(hour);
            change_hotel(&bench, |hotel| (hotel.time_zone, hotel.times.day_end) = (zone.to_owned(), day_end))
                .unwrap();
        };
        set(zone, hour);
        for (time, count) in [(before, 0), (end, 1)] {
            wait_until(&bench, time);
            assert_eq!(closed(&bench).items.len(), count, "{zone} at {time}");
        }
        // It is 23 November there.
        set("Pacific/Honolulu", 5);
        pay_cash(&bench, id, 500);
        assert_journal(&bench, &["11-24 payment: cash 500, deposits@7 -500"]);
    }
}

#[test]
fn a_large_day_is_sealed_in_several_turns_while_postings_go_on() {
    let (bench, _) = with_company();
    let id = unpaid(&bench, DAY, 1);
    for batch in 0..3 {
        let sold = |number: i32| {
            let dates = nights(&date(DAY).plus_days(number % 100).to_string(), 1);
            let source = Source::Import { id: number.to_string(), name: None };
            let mut one = external(source, ExternalStatus::Confirmed, dates, 10_700, 10_700);
            one.stays[0].room_type = hotel().room_types[0].id;
            one.guest.email = Some(format!("guest{number}@example.org"));
            one
        };
        let reservations = (batch * 170..(batch + 1) * 170).map(sold).collect();
        bench.call(&clerk(), RecordReservations { hotel: hotel().id, reservations }).unwrap();
    }
    let first = date("2026-11-23");
    let before = balances(&bench, first, None).accounts;
    // The bench fires only the timers that were due before its step.
    wait_until(&bench, "11-24T04:00");
    assert_eq!((closed(&bench).items.len(), announced(&bench).len()), (0, 0));
    pay_cash(&bench, id, 500);
    assert_eq!(balances(&bench, first, None).accounts, before);
    check(&bench);

    bench.advance_secs(1);
    let seals = closed(&bench).items;
    assert_eq!((seals.len(), seals[0].entries), (1, 510));
    assert_eq!(announced(&bench), seals);
    assert_eq!(text(&entries(&bench)[510]), "11-24 payment: cash 500, deposits@7 -500");
    assert_eq!(balances(&bench, first, None).accounts, before);
    check(&bench);
}

/// Three bookings with entries on both sides of the end of November.
fn across_a_month_s_end() -> ReservationBench {
    let (bench, _) = with_company();
    let ids = ["2026-11-29", "2026-11-30", DAY].map(|from| unpaid(&bench, from, 3));
    for id in ids {
        pay_cash(&bench, id, 1_000);
    }
    stay(&bench, ids[0], "11-29", "12-02");
    pay_cash(&bench, ids[0], 2_000);
    wait_until(&bench, "12-04T12:00");
    pay_cash(&bench, ids[2], 3_000);
    bench
}

#[test]
fn pages_of_any_size_have_each_entry_once() {
    let bench = across_a_month_s_end();
    let all = entries(&bench);
    assert!(all.len() > 10 && all.is_sorted_by_key(JournalEntry::position));
    for limit in [1, 2, 5] {
        let (mut read, mut after) = (Vec::new(), None);
        loop {
            let page = bench.call(&clerk(), GetJournal { after, limit, ..all_entries() }).unwrap();
            read.extend(page.items);
            after = page.next;
            if after.is_none() {
                break;
            }
        }
        assert_eq!(read, all, "{limit}");
    }
    let page = |after| {
        let (date, ledger) = (date("2026-11-23"), Some(LedgerAccount::Deposits));
        bench.call(&clerk(), GetBalances { hotel: hotel().id, date, ledger, after, limit: 2 }).unwrap()
    };
    let first = page(None);
    let second = page(first.next);
    assert_eq!((first.ledger.len(), second.ledger.len(), second.next), (2, 1, None));
}

#[test]
fn the_balances_of_any_date_are_the_sums_of_the_journal() {
    let bench = across_a_month_s_end();
    let all = entries(&bench);
    for day in (0..16).map(|days| date("2026-11-21").plus_days(days)) {
        let mut rest = Figures::default();
        for posting in all.iter().filter(|entry| entry.date <= day).flat_map(|entry| &entry.postings) {
            rest.add(
                Measure::Account { account: posting.account.clone(), rate: posting.rate },
                posting.amount,
            );
        }
        for balance in balances(&bench, day, None).accounts {
            rest.add(Measure::Account { account: balance.account, rate: balance.rate }, -balance.amount);
        }
        for ledger in [LedgerAccount::Deposits, LedgerAccount::Guests] {
            let mut add = |reservation, one: &JournalPosting, sign: i64| {
                rest.add(
                    Measure::Ledger { reservation, account: ledger.clone(), rate: one.rate },
                    sign * one.amount,
                );
            };
            for entry in all.iter().filter(|entry| entry.date <= day) {
                for posting in entry.postings.iter().filter(|posting| posting.account == ledger) {
                    add(entry.origin.reservation().unwrap(), posting, 1);
                }
            }
            for (reservation, parts) in balances(&bench, day, Some(ledger.clone())).ledger {
                parts.iter().for_each(|part| add(reservation, part, -1));
            }
        }
        assert_eq!(rest, Figures::default(), "{day}");
    }
    check(&bench);
}

#[test]
fn going_live_starts_new_books_only_after_tests() {
    for (has_test, first_day, expected) in [
        (true, "2026-11-25", "11-25 opening: opening 5000, deposits@7 -5000"),
        (false, "2026-11-23", "11-23 payment: cash 5000, deposits@7 -5000"),
    ] {
        let (bench, _) = with_company();
        let set_bank = |mode| {
            bench.call(&payments(), SetBankMode { slot: hotel().id.slot(), mode }).unwrap();
            (0..4).for_each(|_| bench.advance_secs(1));
        };
        set_bank(BankMode::None);
        pay_cash(&bench, unpaid(&bench, DAY, 1), 5_000);
        set_bank(BankMode::Sandbox);
        if has_test {
            pay_cash(&bench, unpaid(&bench, DAY, 1), 700);
        }
        wait_until(&bench, "11-25T12:00");
        assert!(closed(&bench).books.is_test);
        set_bank(BankMode::Live);
        let (currency, first_day, open_day) = (hotel().currency, date(first_day), date("2026-11-25"));
        assert_eq!(closed(&bench).books, BooksStatus { currency, first_day, open_day, is_test: false });
        assert_journal(&bench, &[expected]);
    }
}

#[test]
fn going_live_ends_a_test_clock_and_its_opening_entries_survive_an_export() {
    let ((bench, _), hotel) = (with_company(), hotel().id);
    let set_bank = |mode| {
        bench.call(&payments(), SetBankMode { slot: hotel.slot(), mode }).unwrap();
        (0..4).for_each(|_| bench.advance_secs(1));
    };
    set_bank(BankMode::None);
    pay_cash(&bench, unpaid(&bench, DAY, 1), 5_000);
    wait_until(&bench, "11-25T12:00");
    set_bank(BankMode::Sandbox);
    bench.call(&clerk(), CreateTestClock { hotel, to: Some(at("2026-11-30T12:00:00Z")) }).unwrap();
    set_bank(BankMode::Live);
    let (new, expected) = (successor(&bench), ["11-25 opening: opening 5000, deposits@7 -5000"]);
    assert_journal(&bench, &expected);
    import(&bench, &new);
    assert_journal(&new, &expected);
}

#[test]
fn a_changed_row_of_a_closed_day_is_a_violation() {
    let bench = across_a_month_s_end();
    // Two rows change places, so that all sums stay right.
    let rows: Vec<_> = bench.rows().into_iter().filter(|(key, _)| key[0] == JOURNAL).take(2).collect();
    let swapped = [(0, 1), (1, 0)]
        .map(|(key, value): (usize, usize)| (rows[key].0.clone(), Some(rows[value].1.clone())));
    bench.memory().commit(Batch { rows: swapped.into_iter().collect() }).unwrap();
    assert_eq!(bench.violations(), [format!("{}: 2026-11-23 was changed after it was closed", hotel().id)]);
}

#[test]
fn only_managers_and_accountants_of_the_hotel_read_its_books() {
    let (bench, hotel) = (open(), hotel().id);
    let with_role = |role: HotelRole| Principal { resources: vec![role.in_token(hotel)], ..clerk() };
    let lacking = || Some(Refusal::MissingScope { scope: scope::BOOKS_READ.into() });
    for (caller, expected) in [
        (clerk(), None),
        (Principal { scopes: vec![scope::BOOKS_READ.into()], ..clerk() }, None),
        (with_role(HotelRole::Receptionist), lacking()),
        (with_role(HotelRole::RevenueManager), lacking()),
        (staff(hotel_in("other", "UTC").id), Some(Refusal::NotYourHotel)),
    ] {
        let of_day = GetBalances { hotel, date: date(DAY), ledger: None, after: None, limit: 1 };
        assert_eq!(bench.call(&caller, all_entries()).err(), expected);
        assert_eq!(bench.call(&caller, ListClosedDays { hotel, days: days() }).err(), expected);
        assert_eq!(bench.call(&caller, of_day).err(), expected);
    }
}
