//! Money on a company's account that does not match its invoices: write-offs, excesses, late entries and mistakes.

use contracts::events::{self, EventObject, Events, SecurityKind};
use contracts::payments::HotelMethod;
use contracts::reservations::EntryKind::{
    CreditNote, Invoice, Payment, Reversal, WriteOff, WriteOffReversal,
};
use contracts::reservations::WriteOffKind::{BadDebt, BankFee, Rounding};
use contracts::reservations::{
    AccountEntry, AllocateCompanyPayment, Company, CompanyDetails, CompanyPays, CompanyRefusal, EntryKind,
    GetInvoice, GetJournal, GetStatement, InvalidField, IssueCreditNote, LedgerAccount, NewLine, Nights,
    PostLine, RecordCompanyPayment, Refusal, ReverseCompanyPayment, Subject, WriteOffCompanyItem,
    WriteOffKind,
};
use contracts::scope;
use domain::{Money, Percent};
use protocol::Principal;

use crate::change_stay::check;
use crate::common::*;
use crate::companies::{DAY, account, book, details, update, with_company};
use crate::company_accounts::{END, invoice, invoice_a_night, transfer};
use crate::rooms::clerk;
use crate::transfer::{import, successor};

fn writing_off(of: &Company, entry: u32, amount: i64, kind: WriteOffKind) -> WriteOffCompanyItem {
    let amount = Money::new(amount, hotel().currency);
    WriteOffCompanyItem {
        hotel: of.hotel,
        company: of.id,
        entry,
        amount,
        kind,
        reason: Some("Agreed".into()),
    }
}

fn write_off(bench: &ReservationBench, of: &Company, entry: u32, amount: i64, kind: WriteOffKind) -> u32 {
    bench.call(&clerk(), writing_off(of, entry, amount, kind)).unwrap().number
}

fn reversing(of: &Company, entry: u32, reason: &str) -> ReverseCompanyPayment {
    ReverseCompanyPayment { hotel: of.hotel, company: of.id, entry, reason: reason.into() }
}

fn paying(of: &Company, amount: i64) -> RecordCompanyPayment {
    RecordCompanyPayment {
        hotel: of.hotel,
        company: of.id,
        amount,
        method: HotelMethod::BankTransfer,
        reference: None,
        value_date: None,
        invoices: Vec::new(),
        refuses_excess: true,
    }
}

fn days() -> Nights {
    Nights { from: date("2026-11-01"), to: date("2026-12-31") }
}

fn statement(bench: &ReservationBench, of: &Company) -> Vec<AccountEntry> {
    check(bench);
    let found =
        bench.call(&clerk(), GetStatement { hotel: of.hotel, company: of.id, period: days() }).unwrap();
    assert_eq!((found.opening_balance, found.closing_balance()), (0, account(bench, of).ages.balance()));
    found.entries
}

/// The kind, the amount and the open amount of each entry.
fn entries(bench: &ReservationBench, of: &Company) -> Vec<(EntryKind, i64, i64)> {
    statement(bench, of).iter().map(|entry| (entry.kind(), entry.amount, entry.open())).collect()
}

/// The postings of the journal's write-offs, as `write_offs:bad_debt@7 100`.
fn postings(bench: &ReservationBench) -> Vec<String> {
    let request =
        GetJournal { hotel: hotel().id, days: days(), with_open_day: true, after: None, limit: 100 };
    let entries = bench.call(&clerk(), request).unwrap().items.into_iter();
    let postings =
        entries.filter(|entry| entry.subject == Subject::WriteOff).flat_map(|entry| entry.postings);
    postings
        .map(|one| {
            let rate = one.rate.map(|rate| format!("@{}", rate.to_f64())).unwrap_or_default();
            format!("{}{rate} {}", one.account_name(), one.amount)
        })
        .collect()
}

#[test]
fn the_rest_of_an_invoice_is_written_off_and_that_is_reversed() {
    let (bench, of) = with_company();
    let issued = invoice_a_night(&bench, &of).invoice;
    let status = || bench.call(&clerk(), GetInvoice { invoice: issued.content.id }).unwrap().status;
    transfer(&bench, &of, 10_486, &[]).unwrap();
    bench.sent::<Events>();
    let number = write_off(&bench, &of, 1, 214, BankFee);
    assert_eq!((status().open, &status().invoice), (0, &issued));
    assert_eq!(account(&bench, &of).open_items, []);
    assert_eq!(postings(&bench), ["write_offs:bank_fee@7 214", "companies -214"]);
    let (mut logged, mut published) = (Vec::new(), Vec::new());
    for command in bench.sent::<Events>() {
        match command {
            events::Command::RecordSecurityEntry(entry) => logged.push(entry.kind),
            events::Command::Publish(all) => {
                published.extend(all.changes.into_iter().filter_map(|change| match change.object {
                    EventObject::CompanyPayment(one) => Some((one.kind, one.amount, one.invoices)),
                    _ => None,
                }));
            }
            _ => {}
        }
    }
    assert_eq!(logged, [SecurityKind::WrittenOff]);
    assert_eq!(published, [(WriteOff, 214, vec![issued.content.id])]);

    let reversal = bench.call(&clerk(), reversing(&of, number, "They will pay")).unwrap();
    assert_eq!((reversal.reason.as_deref(), status().open), (Some("They will pay"), 214));
    assert_eq!(
        entries(&bench, &of),
        [(Invoice, 10_700, 214), (Payment, -10_486, 0), (WriteOff, -214, 0), (WriteOffReversal, 214, 0)]
    );
    assert_eq!(postings(&bench)[2..], ["companies 214", "write_offs:bank_fee@7 -214"]);
}

#[test]
fn the_expense_is_divided_among_the_rates_of_the_invoice() {
    let (bench, of) = with_company();
    update(&bench, &of, CompanyDetails { pays: CompanyPays::All, ..details() }).unwrap();
    change_hotel(&bench, |hotel| *hotel = with_other_vat(hotel.clone())).unwrap();
    let tax = Percent::from_basis_points(1_900);
    let dinner = NewLine::Charge { description: "Dinner".into(), amount: 11_900, tax };
    bench.call(&clerk(), PostLine::new(book(&bench, &of, DAY, 1).id, dinner)).unwrap();
    assert_eq!(invoice(&bench, &of, END).unwrap().open, 22_600);
    write_off(&bench, &of, 1, 2_260, BadDebt);
    assert_eq!(
        postings(&bench),
        ["write_offs:bad_debt@7 1070", "write_offs:bad_debt@19 1190", "companies -2260"]
    );
    assert_eq!(entries(&bench, &of), [(Invoice, 22_600, 20_340), (WriteOff, -2_260, 0)]);
}

#[test]
fn a_late_payment_reverses_a_bad_debt_as_far_as_it_covers_it_and_a_credit_note_the_rest() {
    let (bench, of) = with_company();
    let lost = invoice_a_night(&bench, &of).invoice.content.id;
    write_off(&bench, &of, 1, 10_700, BadDebt);
    invoice_a_night(&bench, &of);
    assert_eq!(bench.call(&clerk(), paying(&of, 21_401)), Err(CompanyRefusal::Excess.into()));
    // The open invoice is settled first.
    bench.call(&clerk(), paying(&of, 14_700)).unwrap();
    assert_eq!(
        entries(&bench, &of)[2..],
        [(Invoice, 10_700, 0), (WriteOffReversal, 10_700, 0), (WriteOff, -6_700, 0), (Payment, -14_700, 0)]
    );
    assert_eq!(statement(&bench, &of)[4].reason.as_deref(), Some("Agreed"));
    assert_eq!(account(&bench, &of).open_items, []);

    bench.call(&clerk(), IssueCreditNote { invoice: lost, expect: None }).unwrap();
    assert_eq!(
        entries(&bench, &of)[5..],
        [(Payment, -14_700, -4_000), (WriteOffReversal, 6_700, 0), (CreditNote, -10_700, 0)]
    );
}

#[test]
fn a_bank_fee_is_only_reversed_by_money_that_names_its_invoice() {
    let (bench, of) = with_company();
    let invoices = vec![invoice_a_night(&bench, &of).invoice.content.id];
    transfer(&bench, &of, 10_486, &[]).unwrap();
    write_off(&bench, &of, 1, 214, BankFee);
    let prepayment = transfer(&bench, &of, 5_000, &[]).unwrap();
    assert_eq!(prepayment.open(), -5_000);
    transfer(&bench, &of, 14, &invoices).unwrap();
    let request =
        AllocateCompanyPayment { hotel: of.hotel, company: of.id, entry: prepayment.number, invoices };
    bench.call(&clerk(), request).unwrap();
    assert_eq!(
        entries(&bench, &of)[3..],
        [
            (Payment, -5_000, -4_800),
            (WriteOffReversal, 214, 0),
            (WriteOff, -200, 0),
            (Payment, -14, 0),
            (WriteOffReversal, 200, 0)
        ]
    );
}

#[test]
fn a_small_credit_is_written_off_as_rounding_and_that_goes_with_its_payment() {
    let (bench, of) = with_company();
    invoice_a_night(&bench, &of);
    let paid = transfer(&bench, &of, 10_703, &[]).unwrap().number;
    let refused = bench.call(&clerk(), writing_off(&of, paid, 3, BadDebt));
    assert_eq!(refused, Err(CompanyRefusal::WriteOffOfCredit.into()));
    write_off(&bench, &of, paid, 3, Rounding);
    assert_eq!(account(&bench, &of).open_items, []);
    assert_eq!(postings(&bench), ["companies 3", "write_offs:rounding -3"]);
    bench.call(&clerk(), reversing(&of, paid, "Wrong company")).unwrap();
    assert_eq!(
        entries(&bench, &of),
        [
            (Invoice, 10_700, 10_700),
            (Payment, -10_703, 0),
            (WriteOff, 3, 0),
            (WriteOffReversal, -3, 0),
            (Reversal, 10_703, 0)
        ]
    );
}

#[test]
fn write_offs_and_reversals_are_checked_and_need_the_right_to_refund() {
    let (bench, of) = with_company();
    invoice_a_night(&bench, &of);
    let paid = transfer(&bench, &of, 700, &[]).unwrap().number;
    let valid = writing_off(&of, 1, 100, BadDebt);
    let dollars = Money::new(100, "USD".parse().unwrap());
    let amount = Refusal::from(CompanyRefusal::WriteOffAmount);
    let reason = Refusal::Invalid(InvalidField::Reason { chars_max: 200 });
    for (request, why) in [
        (writing_off(&of, 1, 0, BadDebt), amount.clone()),
        (writing_off(&of, 1, -100, BadDebt), amount.clone()),
        (writing_off(&of, 1, 10_001, BadDebt), amount.clone()),
        (writing_off(&of, paid, 1, Rounding), amount),
        (writing_off(&of, 9, 1, BadDebt), CompanyRefusal::NoSuchEntry.into()),
        (WriteOffCompanyItem { reason: Some("x".repeat(201)), ..valid.clone() }, reason.clone()),
        (
            WriteOffCompanyItem { amount: dollars, ..valid.clone() },
            Refusal::Invalid(InvalidField::AmountCurrency { currency: hotel().currency }),
        ),
    ] {
        assert_eq!(bench.call(&clerk(), request), Err(why));
    }
    assert_eq!(bench.call(&clerk(), reversing(&of, paid, " ")), Err(reason));
    assert!(bench.needs_recent_sign_in(&clerk(), valid.clone()));
    assert!(bench.needs_recent_sign_in(&clerk(), reversing(&of, paid, "Twice")));
    let refunder = Principal { scopes: vec![scope::REFUNDS_WRITE.into()], ..clerk() };
    bench.call(&refunder, valid).unwrap();
    bench.call(&refunder, reversing(&of, paid, "Twice")).unwrap();
    assert_eq!(account(&bench, &of).ages.balance(), 10_600);
}

#[test]
fn a_payment_keeps_its_date_and_is_journalled_on_the_open_day() {
    let (bench, of) = with_company();
    let dated =
        |day| RecordCompanyPayment { value_date: Some(date(day)), refuses_excess: false, ..paying(&of, 500) };
    for day in ["2026-11-24", "2016-01-01"] {
        assert_eq!(bench.call(&clerk(), dated(day)), Err(CompanyRefusal::ValueDate { years_max: 10 }.into()));
    }
    assert_eq!(bench.call(&clerk(), dated("2026-11-02")).unwrap().date, date("2026-11-23"));
    let request = GetJournal { hotel: of.hotel, days: days(), with_open_day: true, after: None, limit: 100 };
    let entry = bench.call(&clerk(), request).unwrap().items.remove(0);
    assert_eq!((entry.date, &entry.postings[0].account), (date("2026-11-23"), &LedgerAccount::Bank));
    assert_eq!(invoice_a_night(&bench, &of).invoice.content.payments[0].date, date("2026-11-02"));
}

#[test]
fn write_offs_move_to_another_server_and_can_be_recovered_there() {
    let (old, of) = with_company();
    invoice_a_night(&old, &of);
    write_off(&old, &of, 1, 10_700, BadDebt);
    let late = RecordCompanyPayment { value_date: Some(date("2026-11-20")), ..paying(&of, 4_000) };
    old.call(&clerk(), late).unwrap();
    let new = successor(&old);
    import(&old, &new);
    let facts = |bench: &ReservationBench| {
        let entries = statement(bench, &of).into_iter();
        let entries: Vec<_> = entries.map(|one| (one.open(), one.amount, one.item, one.reason)).collect();
        (entries, postings(bench))
    };
    assert_eq!(facts(&new), facts(&old));
    assert_eq!(new.call(&clerk(), paying(&of, 6_700)).unwrap().open(), 0);
    assert_eq!(entries(&new, &of)[5..], [(WriteOffReversal, 6_700, 0), (Payment, -6_700, 0)]);
}
