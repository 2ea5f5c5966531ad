//! The cash book: its entries, their postings, its refusals, and its move to another server.

use contracts::payments::{self as bank, HotelMethod, NotPayable, RefundStatus, RefundSums};
use contracts::reservations::CashKind::{CashIn, CashOut, Count, Payment, Payout, Refund, Reversal};
use contracts::reservations::{
    BookForGuest, CashDay, CashEntry, CashKind, CashRefusal, Company, DeskPayment, GetBalances, GetCashDay,
    LedgerAccount, PaymentKind, PaymentOpening, PaymentSucceeded, PaymentVoided, RecordCash,
    RecordCompanyPayment, RecordPayment, RefundChanged, Refusal, Reservation, ReverseCashEntry,
    TransferredRecord,
};
use contracts::{HotelRole, scope};
use domain::{CashPayments, Date, Money, PaymentId, RefundId};
use protocol::Principal;

use crate::change_stay::check;
use crate::common::*;
use crate::companies::{DAY, booking, with_company};
use crate::rooms::clerk;
use crate::transfer::{export, import, send, successor};

fn with_role(role: HotelRole) -> Principal {
    Principal { resources: vec![role.in_token(hotel().id)], ..principal("usr_rita", &scope::OF_HOTEL) }
}

fn enter(bench: &ReservationBench, kind: CashKind, amount: i64, reason: &str) -> Result<CashEntry, Refusal> {
    let reason = Some(reason.to_owned()).filter(|reason| !reason.is_empty());
    bench.call(
        &with_role(HotelRole::Receptionist),
        RecordCash { hotel: hotel().id, kind, amount, reason, allows_overdraft: false },
    )
}

fn reverse(bench: &ReservationBench, entry: u32) -> Result<CashEntry, Refusal> {
    bench.call(&clerk(), ReverseCashEntry { hotel: hotel().id, entry })
}

fn day(bench: &ReservationBench, date: Option<Date>) -> CashDay {
    let request = GetCashDay { hotel: hotel().id, date, after: 0, limit: 100 };
    bench.call(&with_role(HotelRole::Receptionist), request).unwrap()
}

fn balance(bench: &ReservationBench, account: &LedgerAccount) -> i64 {
    let date = day(bench, None).date;
    let request = GetBalances { hotel: hotel().id, date, ledger: None, after: None, limit: 1 };
    let accounts = bench.call(&clerk(), request).unwrap().accounts;
    accounts.iter().filter(|one| one.account == *account).map(|one| one.amount).sum()
}

fn company_pays(company: &Company, amount: i64) -> RecordCompanyPayment {
    let (hotel, company, method) = (company.hotel, company.id, HotelMethod::Cash);
    RecordCompanyPayment {
        hotel,
        company,
        amount,
        method,
        reference: None,
        value_date: None,
        refuses_excess: false,
        invoices: Vec::new(),
    }
}

/// Tom takes 107.00 for a booking, and Uma refunds 7.00 of it.
fn take_and_refund(bench: &ReservationBench) -> Reservation {
    let booked = bench.call(&clerk(), booking(bench, None, DAY, 1)).unwrap();
    let (reservation, payment, amount) = (booked.id, PaymentId(booked.id.0), booked.total());
    let (method, by) = (Some(HotelMethod::Cash), Some("usr_tom".to_owned()));
    let paid = PaymentSucceeded {
        reservation,
        payment,
        amount,
        method,
        by,
        invoice: None,
        payer: None,
        value_date: None,
    };
    bench.call(&payments(), paid).unwrap();
    let changed = RefundChanged {
        reservation,
        payment,
        refund: RefundId(1),
        amount: Money::new(700, booked.currency),
        status: RefundStatus::Succeeded,
        sums: RefundSums { refunded: 700, ..RefundSums::default() },
        by: Some("usr_uma".to_owned()),
        paid_out: Vec::new(),
        is_at_bank: false,
    };
    bench.call(&payments(), changed).unwrap();
    booked
}

#[test]
fn a_void_is_a_negative_payment_of_its_own_day_and_author() {
    let (bench, _) = with_company();
    let booked = bench.call(&clerk(), booking(&bench, None, DAY, 1)).unwrap();
    crate::invoices::receive(&bench, &booked, 1, HotelMethod::Cash, 10_700);
    let first = day(&bench, None);
    bench.advance_secs(86_400);
    let voided = PaymentVoided { by: Some("usr_uma".into()), ..crate::postings::voided(&booked, 1) };
    bench.call(&payments(), voided).unwrap();
    assert_eq!(day(&bench, Some(first.date)).entries, first.entries);
    let second = day(&bench, None);
    let entries: Vec<_> =
        second.entries.iter().map(|one| (one.kind, one.amount, one.by.as_deref())).collect();
    assert_eq!(entries, [(Payment, -10_700, Some("usr_uma"))]);
    let takings: Vec<_> = second.takings.iter().map(|one| (one.received, one.refunded)).collect();
    assert_eq!((takings, balance(&bench, &LedgerAccount::Cash)), (vec![(-10_700, 0)], 0));
    check(&bench);
}

#[test]
fn a_shift_is_entered_by_person_and_agrees_with_the_journal() {
    let (bench, _) = with_company();
    enter(&bench, CashIn, 20_000, "").unwrap();
    take_and_refund(&bench);
    enter(&bench, Payout, 1_500, "Flowers").unwrap();
    assert_eq!(enter(&bench, Count, 28_400, "").unwrap().expected(), Some(28_500));
    enter(&bench, CashOut, 8_400, "").unwrap();
    let first = day(&bench, None);
    let entries: Vec<_> = first.entries.iter().map(|one| (one.kind, one.amount, one.balance)).collect();
    let expected = [
        (CashIn, 20_000, 20_000),
        (Payment, 10_700, 30_700),
        (Refund, -700, 30_000),
        (Payout, -1_500, 28_500),
        (Count, -100, 28_400),
        (CashOut, -8_400, 20_000),
    ];
    assert_eq!(entries, expected);
    let people: Vec<_> = first
        .people
        .iter()
        .map(|one| (one.by.as_deref().unwrap(), [one.received, one.refunded, one.paid_out, one.difference]))
        .collect();
    let expected =
        [("usr_rita", [0, 0, 1_500, -100]), ("usr_tom", [10_700, 0, 0, 0]), ("usr_uma", [0, 700, 0, 0])];
    assert_eq!(people, expected);
    let takings: Vec<_> = first.takings.iter().map(|one| (one.method, one.received, one.refunded)).collect();
    assert_eq!(takings, [(PaymentKind::AtHotel(HotelMethod::Cash), 10_700, 700)]);

    bench.advance_secs(86_400);
    let reversal = reverse(&bench, 4).unwrap();
    assert_eq!((reversal.kind, reversal.date), (Reversal, first.date.plus_days(1)));
    assert_eq!(reverse(&bench, 4), Ok(reversal));
    let ends = |days| {
        let found = day(&bench, Some(first.date.plus_days(days)));
        (found.opening, found.closing, found.entries.len())
    };
    assert_eq!(
        [-1, 0, 1, 2].map(ends),
        [(0, 0, 0), (0, 20_000, 6), (20_000, 21_500, 1), (21_500, 21_500, 0)]
    );
    let accounts = [
        LedgerAccount::Cash,
        LedgerAccount::CashInTransit,
        LedgerAccount::PaidOuts,
        LedgerAccount::CashDifferences,
    ];
    assert_eq!(accounts.map(|account| balance(&bench, &account)), [21_500, -11_600, 0, 100]);
    check(&bench);
}

#[test]
fn mistakes_and_other_roles_are_refused() {
    let (bench, company) = with_company();
    enter(&bench, CashIn, 5_000, "").unwrap();
    bench.call(&clerk(), company_pays(&company, 1_000)).unwrap();
    enter(&bench, Payout, 2_000, "Stamps").unwrap();
    let short = CashRefusal::NotEnough { balance: Money::new(4_000, hotel().currency) };
    for (kind, amount, reason, why) in [
        (Payout, 4_001, "Taxi", short),
        (CashOut, 4_001, "", short),
        (Payout, 100, "", CashRefusal::Reason),
        (CashIn, 100, "Two\nlines", CashRefusal::Reason),
        (CashIn, 0, "", CashRefusal::Amount),
        (Count, -1, "", CashRefusal::Amount),
        (CashIn, i64::MAX, "", CashRefusal::Amount),
        (Payment, 100, "", CashRefusal::NotByHand),
    ] {
        assert_eq!(enter(&bench, kind, amount, reason), Err(why.into()), "{kind:?} {amount}");
    }
    for (entry, why) in [(1, short), (2, CashRefusal::NotByHand), (4, CashRefusal::NoSuchEntry)] {
        assert_eq!(reverse(&bench, entry), Err(why.into()), "{entry}");
    }
    let request = GetCashDay { hotel: hotel().id, date: None, after: 0, limit: 1 };
    let refused = bench.call(&with_role(HotelRole::Housekeeper), request);
    assert_eq!(refused, Err(Refusal::MissingScope { scope: scope::BILLING_WRITE.to_owned() }));
    check(&bench);
}

#[test]
fn a_hotel_without_cash_takes_none_and_can_empty_its_drawer() {
    let (bench, company) = with_company();
    enter(&bench, CashIn, 5_000, "").unwrap();
    let booked = bench.call(&clerk(), booking(&bench, None, DAY, 1)).unwrap();
    change_hotel(&bench, |hotel| hotel.cash_payments = CashPayments::Off).unwrap();
    assert_eq!(enter(&bench, CashIn, 100, ""), Err(CashRefusal::TurnedOff.into()));
    assert_eq!(bench.call(&clerk(), company_pays(&company, 100)), Err(CashRefusal::TurnedOff.into()));
    let payment = DeskPayment::Taken { method: HotelMethod::Cash, mode: bank::BankMode::Live };
    let refused = bench.call(&clerk(), BookForGuest { payment, ..booking(&bench, None, DAY, 1) });
    assert_eq!(refused, Err(Refusal::NotPayable(NotPayable::CashTurnedOff)));
    let (reservation, method, mode) = (booked.id, HotelMethod::Cash, bank::BankMode::Live);
    let taken = RecordPayment {
        reservation,
        method,
        amount: None,
        mode,
        invoice: None,
        payer: None,
        value_date: None,
    };
    assert_eq!(bench.call(&clerk(), taken), Ok(PaymentOpening::NotPayable(NotPayable::CashTurnedOff)));
    assert_eq!(enter(&bench, CashOut, 5_000, "").unwrap().balance, 0);
    check(&bench);
}

#[test]
fn the_cash_book_moves_with_its_hotel_and_takings_count_once() {
    let (old, company) = with_company();
    let first = enter(&old, CashIn, 20_000, "").unwrap().date;
    take_and_refund(&old);
    enter(&old, Payout, 1_500, "Flowers").unwrap();
    old.advance_secs(86_400);
    old.call(&clerk(), company_pays(&company, 1_000)).unwrap();
    reverse(&old, 4).unwrap();
    let new = successor(&old);
    import(&old, &new);
    for date in [Some(first), None] {
        assert_eq!(day(&new, date), day(&old, date));
    }
    assert_eq!([&old, &new].map(|bench| balance(bench, &LedgerAccount::Cash)), [31_000; 2]);
    assert_eq!(enter(&new, Count, 31_000, "").map(|count| (count.number, count.amount)), Ok((7, 0)));
    check(&new);
}

#[test]
fn the_journal_follows_the_drawer_if_the_entries_of_an_import_come_late_or_never() {
    let (old, _) = with_company();
    take_and_refund(&old);
    old.advance_secs(86_400);
    let new = successor(&old);
    for record in export(&old).iter().filter(|one| !matches!(one.record, TransferredRecord::CashEntry(_))) {
        send(&new, record).unwrap();
    }
    assert_eq!(balance(&new, &LedgerAccount::Cash), 10_000);
    new.advance_secs(86_400);
    assert_eq!(balance(&new, &LedgerAccount::Cash), 0);
    check(&new);
    import(&old, &new);
    assert_eq!(balance(&new, &LedgerAccount::Cash), 10_000);
    check(&new);
}

#[test]
fn cash_after_the_import_of_an_older_export_counts_today() {
    let (old, _) = with_company();
    enter(&old, CashIn, 5_000, "").unwrap();
    let new = successor(&old);
    new.advance_secs(2 * 86_400);
    import(&old, &new);
    let entry = enter(&new, CashOut, 1_000, "").unwrap();
    assert_eq!(day(&new, None).entries, [entry]);
    check(&new);
}

#[test]
fn cash_that_leaves_the_drawer_needs_a_recent_sign_in_and_is_logged() {
    use contracts::events::SecurityKind::{CashPaidOut, CashShort};
    use contracts::events::{Command, Events};
    // With 1,000.00 in the drawer: the entry, whether it needs a recent sign-in, and its entry in the log.
    let table = [
        (CashIn, 500, false, None),
        (CashOut, 500, true, Some((CashPaidOut, 500))),
        (Payout, 500, true, Some((CashPaidOut, 500))),
        (CashKind::TipPayout, 500, true, Some((CashPaidOut, 500))),
        (Count, 100_000, false, None),
        (Count, 100_100, false, None),
        (Count, 95_000, false, Some((CashShort, 5_000))),
        (Count, 94_900, true, Some((CashShort, 5_100))),
    ];
    let filled = || {
        let bench = open();
        enter(&bench, CashIn, 100_000, "").unwrap();
        bench
    };
    for (kind, amount, is_sensitive, expected) in table {
        let request = RecordCash {
            hotel: hotel().id,
            kind,
            amount,
            reason: Some("Stamps".to_owned()),
            allows_overdraft: true,
        };
        assert_eq!(
            filled().needs_recent_sign_in(&clerk(), request.clone()),
            is_sensitive,
            "{kind:?} {amount}"
        );
        let bench = filled();
        bench.call(&clerk(), request).unwrap();
        let logged = bench.sent::<Events>().into_iter().find_map(|command| match command {
            Command::RecordSecurityEntry(entry) => Some((entry.kind, entry.money()?.amount)),
            _ => None,
        });
        assert_eq!(logged, expected, "{kind:?} {amount}");
    }
    assert!(filled().needs_recent_sign_in(&clerk(), ReverseCashEntry { hotel: hotel().id, entry: 1 }));
}
