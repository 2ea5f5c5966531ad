//! The amounts that portals collect, their accounts, and money that was paid in a former system.

use contracts::channels::{ChannelBooking, ChannelPayment};
use contracts::payments::HotelMethod;
use contracts::reservations::{
    Account, AccountEntry, AdjustmentKind, AuditTask, CheckIn, CheckOut, CompanyKind, CompanyRefusal,
    ExternalAmount, ExternalStatus, GetAccount, GetBalances, InvalidField, LedgerAccount, ListCompanies,
    NewLine, NoShow, Payout, Refusal, Reinstate, Reservation, ReverseCompanyPayment, SettleBookings, Source,
    WriteOffCompanyItem, WriteOffKind,
};
use domain::{CompanyId, Hotel, Money, Percent, ReservationId, TaxRule};
use proptest::prelude::*;

use crate::adjustments::adjustments;
use crate::change_stay::change;
use crate::common::portal::*;
use crate::common::*;
use crate::discounts::{now, plain, post};
use crate::external::{external, record};
use crate::portal_fees::is_asked;
use crate::portal_revisions::pay_all;
use crate::rooms::clerk;
use crate::transfer::{import, successor};

const DAY: &str = "2026-12-24";

fn euros(amount: i64) -> Money {
    Money::new(amount, hotel().currency)
}

/// A double at 100.00 a night, paid at the portal, with a commission of 45.00.
fn prepaid(revision: u64, length: i32) -> ChannelBooking {
    let message = booking(revision, [room(nights(DAY, length), 10_000 * i64::from(length))]);
    ChannelBooking { payment: ChannelPayment::AtChannel, commission: Some(euros(4_500)), ..message }
}

/// Three nights for 300.00 that were paid in a former system.
fn imported(bench: &ReservationBench) -> Reservation {
    let source = Source::Import { id: "4001".into(), name: Some("Booking.com".into()) };
    let id = record(bench, external(source, ExternalStatus::Confirmed, nights(DAY, 3), 30_000, 30_000))
        .reservation;
    read(bench, &clerk(), id).unwrap()
}

fn set(
    bench: &ReservationBench,
    of: &Reservation,
    kind: ExternalAmount,
    amount: i64,
) -> Result<Reservation, Refusal> {
    post(bench, of, NewLine::External { kind, amount }).map(|posted| posted.reservation)
}

fn wait_until(bench: &ReservationBench, time: &str) {
    bench.set_now(bench.now().max(at(time)));
}

fn leave_after_one_night(bench: &ReservationBench, of: &Reservation) -> Reservation {
    wait_until(bench, "2026-12-24T16:00:00Z");
    bench.call(&clerk(), CheckIn::all(of.id)).unwrap();
    wait_until(bench, "2026-12-25T09:00:00Z");
    bench.call(&clerk(), CheckOut::all(of.id)).unwrap();
    now(bench, of)
}

fn account(bench: &ReservationBench, company: CompanyId) -> Account {
    bench.call(&clerk(), GetAccount { hotel: hotel().id, company }).unwrap()
}

/// The collected amount and the commission of each booking that is not settled.
fn unsettled(bench: &ReservationBench, company: CompanyId) -> Vec<(i64, i64)> {
    account(bench, company).unsettled.iter().map(|(_, item)| (item.collected, item.commission)).collect()
}

/// An `amount` of 0 moves no money.
fn settle(
    bench: &ReservationBench,
    company: CompanyId,
    bookings: &[ReservationId],
    amount: i64,
) -> Result<AccountEntry, Refusal> {
    let payout = Payout { amount, method: HotelMethod::BankTransfer, reference: None, value_date: None };
    let payout = (amount != 0).then_some(payout);
    bench.call(
        &clerk(),
        SettleBookings { hotel: hotel().id, company, reservations: bookings.to_vec(), payout },
    )
}

#[test]
fn an_early_departure_lowers_the_transfer_and_asks_what_the_portal_will_pay() {
    let bench = open_with(plain());
    let left = leave_after_one_night(&bench, &applied(&bench, prepaid(1, 3)));
    assert_eq!(
        (left.penalty(), left.folio.collected(), left.balance(), is_asked(&bench)),
        (0, 10_000, 0, true)
    );
    let too_much = InvalidField::CollectedAboveCharges { max: 10_000 };
    assert_eq!(set(&bench, &left, ExternalAmount::Collected, 15_000), Err(Refusal::Invalid(too_much)));
    send(&bench, prepaid(2, 1));
    assert!(!is_asked(&bench));
    let found = set(&bench, &left, ExternalAmount::Fee, 5_000).unwrap();
    assert_eq!((found.penalty(), found.balance(), is_asked(&bench)), (5_000, 0, false));
    assert_eq!(
        (unsettled(&bench, found.portal().unwrap()), bench.violations()),
        (vec![(15_000, 4_500)], vec![])
    );
}

#[test]
fn a_correction_stands_until_the_portal_states_another_amount() {
    let bench = open();
    let deposit =
        |revision, amount| ChannelBooking { collected: Some(euros(amount)), ..prepaid(revision, 2) };
    let found = applied(&bench, deposit(1, 3_000));
    assert_eq!(found.balance(), 17_000);
    set(&bench, &found, ExternalAmount::Collected, 4_000).unwrap();
    for (message, balance, asks) in [
        (deposit(2, 3_000), 16_000, false),
        (deposit(3, 5_000), 15_000, false),
        (deposit(4, 25_000), 0, true),
    ] {
        assert_eq!((applied(&bench, message).balance(), is_asked(&bench)), (balance, asks));
    }
}

#[test]
fn a_later_fee_has_the_vat_of_the_nights_that_were_cancelled() {
    let vat = |percent: u16| TaxRule::new("VAT", Percent::from_basis_points(percent * 100), true);
    let taxes = vec![
        TaxRule { valid_until: Some(date(DAY)), ..vat(10) },
        TaxRule { valid_from: Some(date(DAY).plus_days(1)), ..vat(25) },
    ];
    let bench = open_with(Hotel { taxes, ..hotel() });
    applied(&bench, prepaid(1, 3));
    applied(&bench, prepaid(2, 1));
    let cancelled = applied(&bench, cancellation(3, None));
    let found = set(&bench, &cancelled, ExternalAmount::Fee, 5_500).unwrap();
    let vat: i64 = found.folio.lines.iter().flat_map(|line| &line.taxes).map(|tax| tax.amount).sum();
    assert_eq!(vat, 500);
}

#[test]
fn commission_stays_as_far_as_a_fee_is_kept() {
    let bench = open();
    let portal = applied(&bench, prepaid(1, 3)).portal().unwrap();
    for (revision, fee, expected) in
        [(2, 9_000, vec![(9_000, 4_500)]), (3, 1_000, vec![(1_000, 1_000)]), (4, 0, vec![])]
    {
        applied(
            &bench,
            ChannelBooking { payment: ChannelPayment::AtChannel, ..cancellation(revision, Some(fee)) },
        );
        assert_eq!(unsettled(&bench, portal), expected);
    }
}

#[test]
fn one_payout_settles_many_bookings_net_of_commission() {
    let bench = open();
    let first = applied(&bench, prepaid(1, 3));
    let second =
        applied(&bench, ChannelBooking { channel: "Booking".into(), id: "4002".into(), ..prepaid(1, 2) });
    let companies = bench.call(&clerk(), ListCompanies { hotel: first.hotel }).unwrap();
    let company = first.portal().unwrap();
    assert_eq!(
        Vec::from_iter(companies.iter().map(|one| (one.id, one.details.kind))),
        [(company, CompanyKind::Portal)]
    );
    assert_eq!(unsettled(&bench, company), [(20_000, 4_500), (30_000, 4_500)]);

    let entry = settle(&bench, company, &[first.id, second.id], 40_800).unwrap();
    assert_eq!((entry.amount, entry.open(), unsettled(&bench, company)), (41_000, 200, vec![]));
    let nothing = CompanyRefusal::NothingToSettle { max: 1_000 };
    assert_eq!(settle(&bench, company, &[first.id], 0), Err(nothing.into()));
    let (hotel, entry) = (first.hotel, entry.number);
    let kind = WriteOffKind::BankFee;
    bench
        .call(&clerk(), WriteOffCompanyItem { hotel, company, entry, amount: euros(200), kind, reason: None })
        .unwrap();
    assert_eq!(account(&bench, company).open_items, []);

    applied(&bench, prepaid(2, 2));
    assert_eq!(unsettled(&bench, company), [(-10_000, 0)]);
    bench
        .call(&clerk(), ReverseCompanyPayment { hotel, company, entry, reason: "Wrong month".into() })
        .unwrap();
    assert_eq!(unsettled(&bench, company), [(20_000, 4_500); 2]);
    assert_eq!((account(&bench, company).ages.credit, bench.violations()), (40_800, vec![]));
}

#[test]
fn paid_commission_stays_settled_on_another_server() {
    let bench = open();
    let found = applied(&bench, ChannelBooking { payment: ChannelPayment::AtHotel, ..prepaid(1, 3) });
    let company = found.portal().unwrap();
    let entry = settle(&bench, company, &[found.id], -4_500).unwrap();
    assert_eq!((entry.amount, entry.open()), (-4_500, 0));
    let next = successor(&bench);
    import(&bench, &next);
    assert_eq!((unsettled(&next, company), account(&next, company).open_items), (vec![], vec![]));
}

#[test]
fn a_virtual_card_is_a_task_from_the_day_of_arrival_until_it_is_charged() {
    let bench = open();
    let found = applied(&bench, ChannelBooking { payment: ChannelPayment::VirtualCard, ..prepaid(1, 3) });
    let is_listed = || audit(&bench).tasks.contains(&(AuditTask::VirtualCard, found.id, None));
    assert_eq!((found.balance(), is_listed()), (30_000, false));
    wait_until(&bench, "2026-12-24T16:00:00Z");
    assert!(is_listed());
    pay_all(&bench, &found);
    assert!(!is_listed());
}

#[test]
fn credit_from_a_former_system_is_paid_back_or_corrected() {
    let bench = open();
    let found = imported(&bench);
    cancel(&bench, &clerk(), found.id).unwrap();
    for (kind, amount, expected) in [
        (ExternalAmount::PaidBackByTransfer, 30_001, None),
        (ExternalAmount::PaidBackByTransfer, 25_000, Some(-5_000)),
        (ExternalAmount::PaidBackByTransfer, 10_000, Some(-20_000)),
        (ExternalAmount::PaidBefore, 9_000, None),
        (ExternalAmount::PaidBefore, 10_000, Some(0)),
        (ExternalAmount::Collected, 0, None),
    ] {
        assert_eq!(
            set(&bench, &found, kind, amount).ok().map(|found| found.balance()),
            expected,
            "{kind:?} {amount}"
        );
    }
    assert_eq!((audit(&bench).tasks, bench.violations()), (vec![], vec![]));
    let (refund, reversal) = (AdjustmentKind::Refund, AdjustmentKind::Reversal);
    assert!(adjustments(&bench).ends_with(&[(refund, 25_000), (reversal, 15_000), (reversal, 20_000)]));
}

#[test]
fn credit_that_is_paid_back_by_transfer_leaves_the_bank_account() {
    let bench = open();
    let found = imported(&bench);
    cancel(&bench, &clerk(), found.id).unwrap();
    set(&bench, &found, ExternalAmount::PaidBackByTransfer, 25_000).unwrap();
    let request = GetBalances { hotel: found.hotel, date: date(DAY), ledger: None, after: None, limit: 1 };
    let accounts = bench.call(&clerk(), request).unwrap().accounts;
    let bank = accounts.iter().find(|one| one.account == LedgerAccount::Bank);
    assert_eq!(bank.map(|one| one.amount), Some(-25_000));
}

/// A message of the portal or an action at the desk. Most are refused in some states.
fn act(bench: &ReservationBench, of: &Reservation, revision: u64, (kind, length, amount): (u8, i32, i64)) {
    let reservation = of.id;
    match kind {
        0 => drop(send(bench, prepaid(revision, length))),
        1 if length == 4 => {
            drop(send(bench, ChannelBooking { paid: Some(euros(amount)), ..prepaid(revision, 3) }));
        }
        1 => {
            drop(send(bench, ChannelBooking { collected: Some(euros(amount)), ..prepaid(revision, length) }));
        }
        2 => drop(send(bench, cancellation(revision, (length > 2).then_some(amount)))),
        3 => drop(cancel(bench, &clerk(), reservation)),
        4 => drop(bench.call(&clerk(), Reinstate { reservation, reason: None, expect: None })),
        5 => drop(change(bench, &clerk(), of, nights(DAY, length), 1)),
        6 => {
            wait_until(bench, "2026-12-24T16:00:00Z");
            drop(bench.call(&clerk(), CheckIn::all(reservation)));
            wait_until(bench, "2026-12-25T09:00:00Z");
            drop(bench.call(&clerk(), CheckOut::all(reservation)));
        }
        7 => {
            wait_until(bench, "2026-12-25T09:00:00Z");
            drop(bench.call(&clerk(), NoShow::all(reservation)));
        }
        8 => drop(post(bench, of, NewLine::discount(amount / 4 + 1, &[]))),
        9 | 10 => {
            drop(set(bench, of, ExternalAmount::ALL[amount as usize % ExternalAmount::ALL.len()], amount));
        }
        11 => drop(of.portal().map(|portal| settle(bench, portal, &[reservation], amount))),
        _ if of.totals().due > 0 => pay_all(bench, of),
        _ => {}
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(32))]

    #[test]
    fn staff_can_settle_every_balance(
        is_imported in any::<bool>(),
        steps in prop::collection::vec((0..13_u8, 1..5, 1..35_000_i64), 1..8),
    ) {
        let bench = open();
        let mut found = if is_imported { imported(&bench) } else { applied(&bench, prepaid(1, 3)) };
        for (revision, step) in (2..).zip(steps) {
            act(&bench, &found, revision, step);
            found = now(&bench, &found);
        }
        wait_until(&bench, "2026-12-30T12:00:00Z");
        if let Some(collected) = found.external_amount(ExternalAmount::Collected) {
            found = set(&bench, &found, ExternalAmount::Collected, collected).unwrap();
        }
        prop_assert!(!is_asked(&bench));
        // Credit comes from a former system, from goodwill, or from cash that staff pays out.
let credit = found.totals().credit.min(found.folio.paid_elsewhere() - found.folio.collected() + found.portal_goodwill());
        if credit > 0 {
            let kind = ExternalAmount::PaidBackByTransfer;
            found = set(&bench, &found, kind, found.external_amount(kind).unwrap() + credit).unwrap();
        }
        prop_assert_eq!(found.totals().credit, found.credit_returns().by_staff);
        if let Some(company) = found.portal() {
            if !unsettled(&bench, company).is_empty() {
                settle(&bench, company, &[found.id], 0).unwrap();
            }
            for item in account(&bench, company).open_items {
                let (hotel, entry, amount) = (found.hotel, item.number, euros(item.open().abs()));
                let kind = WriteOffKind::Rounding;
                bench.call(&clerk(), WriteOffCompanyItem { hotel, company, entry, amount, kind, reason: None }).unwrap();
            }
            bench.advance_secs(1);
            let request = GetBalances { hotel: found.hotel, date: date("2026-12-30"), ledger: None, after: None, limit: 1 };
            let accounts = bench.call(&clerk(), request).unwrap().accounts;
            let own = LedgerAccount::Company { company };
            prop_assert!(accounts.iter().all(|balance| balance.account != own), "{:?}", accounts);
        }
        prop_assert_eq!((refunds_ordered(&bench), bench.violations()), (vec![], vec![]));
    }
}
