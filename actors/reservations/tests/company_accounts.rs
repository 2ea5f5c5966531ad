//! The account of a company: one invoice for many stays, payments, the statement, open items by age, and commission.

use contracts::payments::{BankMode, HotelMethod};
use contracts::reservations::{
    ALLOCATIONS_MAX, AccountEntry, AllocateCompanyPayment, BookForGuest, CheckIn, Company, CompanyDetails,
    CompanyPays, CompanyRefusal, EntryKind, GetCommission, GetInvoice, GetReceivables, GetReport,
    GetStatement, Guest, INVOICED_BOOKINGS_MAX, InvalidField, InvoiceCompany, InvoiceStatus, IssueCreditNote,
    NewLine, Nights, PaymentKind, PostLine, RecordCompanyPayment, Refusal, ReverseCompanyPayment,
    SetBankMode, SetCompany,
};
use contracts::scope;
use domain::{InvoiceId, Percent};
use protocol::Principal;

use crate::change_stay::check;
use crate::common::*;
use crate::companies::{DAY, account, book, booking, details, update, with_company};
use crate::rooms::clerk;

/// After all stays.
pub const END: &str = "2027-12-31";

pub fn invoice(bench: &ReservationBench, of: &Company, until: &str) -> Result<InvoiceStatus, Refusal> {
    let (hotel, company, letterhead) = (of.hotel, of.id, "{}".to_owned());
    call_previewed(
        bench,
        &clerk(),
        InvoiceCompany { hotel, company, until: date(until), reservation: None, is_test: false, letterhead },
    )
}

/// Books a night in summer for 107.00, and invoices it.
pub fn invoice_a_night(bench: &ReservationBench, of: &Company) -> InvoiceStatus {
    book(bench, of, "2027-06-01", 1);
    invoice(bench, of, END).unwrap()
}

pub fn transfer(
    bench: &ReservationBench,
    of: &Company,
    amount: i64,
    invoices: &[InvoiceId],
) -> Result<AccountEntry, Refusal> {
    let (hotel, company, method) = (of.hotel, of.id, HotelMethod::BankTransfer);
    bench.call(
        &clerk(),
        RecordCompanyPayment {
            hotel,
            company,
            amount,
            method,
            reference: None,
            value_date: None,
            refuses_excess: false,
            invoices: invoices.to_vec(),
        },
    )
}

fn period(from: &str, to: &str) -> Nights {
    Nights { from: date(from), to: date(to) }
}

#[test]
fn one_invoice_has_the_charges_until_a_date_that_are_on_no_other() {
    let (bench, company) = with_company();
    let (first, second) = (book(&bench, &company, DAY, 2), book(&bench, &company, "2026-12-25", 2));
    assert_eq!(invoice(&bench, &company, "2026-12-23"), Err(Refusal::NothingToInvoice));
    let issued = invoice(&bench, &company, "2026-12-25").unwrap();
    let content = &issued.invoice.content;
    assert_eq!(
        (content.total, content.net(), issued.open, content.due_on),
        (32_100, 30_000, 32_100, date("2026-12-07"))
    );
    assert_eq!(content.bookings.iter().map(|one| one.reservation).collect::<Vec<_>>(), [first.id, second.id]);
    assert_eq!(issued.invoice.recipient.as_ref().unwrap().guests[1].names, [guest().name]);
    assert_eq!(invoice(&bench, &company, "2026-12-25"), Err(Refusal::NothingToInvoice));
    // An invoiced night keeps the company on the booking. The other night can still go to the guest.
    let set = |company, pays| {
        bench.call(&clerk(), SetCompany { reservation: second.id, company, pays, expect: None })
    };
    assert_eq!(set(None, None), Err(CompanyRefusal::HasInvoice.into()));
    assert_eq!(set(Some(company.id), Some(CompanyPays::Nothing)).unwrap().totals().balance, 10_700);
    set(Some(company.id), None).unwrap();
    check(&bench);

    let credit = |invoice| bench.call(&clerk(), IssueCreditNote { invoice, expect: None });
    let note = credit(content.id).unwrap();
    assert_eq!((credit(note.invoice.content.id), credit(content.id)), (Err(Refusal::IsCreditNote), Ok(note)));
    assert_eq!(set(None, None).unwrap().totals().balance, 21_400);
    set(Some(company.id), None).unwrap();
    assert_eq!(
        (account(&bench, &company).uninvoiced_total, account(&bench, &company).ages.balance()),
        (42_800, 0)
    );
    let again = invoice(&bench, &company, END).unwrap().invoice.content;
    assert_eq!((again.total, again.sequence), (42_800, content.sequence + 2));

    cancel(&bench, &clerk(), first.id).unwrap();
    book(&bench, &company, "2026-12-28", 3);
    assert_eq!(invoice(&bench, &company, END).unwrap().invoice.content.total, 10_700);
    check(&bench);
}

#[test]
fn an_invoice_needs_the_address_of_the_company() {
    let (bench, company) = with_company();
    book(&bench, &company, DAY, 1);
    update(&bench, &company, CompanyDetails { address: String::new(), ..details() }).unwrap();
    assert_eq!(invoice(&bench, &company, END), Err(CompanyRefusal::NoAddress.into()));
    update(&bench, &company, details()).unwrap();
    invoice(&bench, &company, END).unwrap();
}

#[test]
fn the_rounding_of_an_invoice_does_not_grow_with_its_stays() {
    let (bench, company) = with_company();
    change_hotel(&bench, |hotel| hotel.room_types[0].rate_plans[0].amount = 9_000).unwrap();
    let request = booking(&bench, Some(company.id), DAY, 1);
    for number in 0..40 {
        let guest = Guest { name: format!("Guest {number}"), email: None, phone: None };
        bench.call(&clerk(), BookForGuest { guest, ..request.clone() }).unwrap();
    }
    let content = invoice(&bench, &company, END).unwrap().invoice.content;
    assert_eq!((content.net(), content.vat_total(), content.rounding()), (336_449, 23_551, 0));
    assert!(content.lines.iter().all(|line| (8_411..=8_412).contains(&line.net)));
    check(&bench);
}

#[test]
fn a_full_invoice_says_that_more_are_left() {
    let (bench, company) = with_company();
    let requests = [DAY, "2026-12-25", "2026-12-26"].map(|day| booking(&bench, Some(company.id), day, 1));
    for (number, request) in (0..=INVOICED_BOOKINGS_MAX).zip(requests.iter().cycle()) {
        let guest = Guest { name: format!("Guest {number}"), email: None, phone: None };
        bench.call(&clerk(), BookForGuest { guest, ..request.clone() }).unwrap();
    }
    for expected in [(INVOICED_BOOKINGS_MAX, true), (1, false)] {
        let content = invoice(&bench, &company, END).unwrap().invoice.content;
        assert_eq!((content.bookings.len(), content.has_more), expected);
    }
}

#[test]
fn one_transfer_settles_several_invoices_and_a_mistake_is_reversed() {
    let (bench, of) = with_company();
    let (hotel, company) = (of.hotel, of.id);
    let ids = [(); 3].map(|()| invoice_a_night(&bench, &of).invoice.content.id);
    let open = || {
        check(&bench);
        let open = ids.map(|invoice| bench.call(&clerk(), GetInvoice { invoice }).unwrap().status.open);
        (open, account(&bench, &of).ages.credit)
    };
    let allocate =
        |entry| bench.call(&clerk(), AllocateCompanyPayment { hotel, company, entry, invoices: Vec::new() });
    let reverse = |entry| {
        bench.call(&clerk(), ReverseCompanyPayment { hotel, company, entry, reason: "Entered twice".into() })
    };
    bench.set_now(at("2026-12-01T12:00:00Z"));
    let oldest = transfer(&bench, &of, 15_000, &[]).unwrap().number;
    assert_eq!(open(), ([0, 6_400, 10_700], 0));
    let named = transfer(&bench, &of, 12_000, &ids[2..]).unwrap().number;
    assert_eq!(open(), ([0, 6_400, 0], 1_300));
    allocate(named).unwrap();
    assert_eq!(open(), ([0, 5_100, 0], 0));
    let reversal = reverse(oldest).unwrap();
    assert_eq!((open(), reverse(oldest)), (([10_700, 9_400, 0], 0), Ok(reversal.clone())));

    assert!(matches!(transfer(&bench, &of, 0, &[]), Err(Refusal::Invalid(InvalidField::Amount { .. }))));
    for (result, why) in [
        (transfer(&bench, &of, 100, &ids[2..]), CompanyRefusal::InvoiceNotOpen),
        (transfer(&bench, &of, 100, &[InvoiceId(1)]), CompanyRefusal::InvoiceNotOpen),
        (
            transfer(&bench, &of, 100, &[ids[0]; ALLOCATIONS_MAX + 1]),
            CompanyRefusal::TooManyAllocations { max: 200 },
        ),
        (allocate(named), CompanyRefusal::NothingToAllocate),
        (allocate(oldest), CompanyRefusal::NothingToAllocate),
        (reverse(1), CompanyRefusal::NotAPayment),
        (reverse(reversal.number), CompanyRefusal::NotAPayment),
        (reverse(99), CompanyRefusal::NoSuchEntry),
    ] {
        assert_eq!(result, Err(why.into()));
    }

    for (period, opening, amounts, closing) in [
        (period("2026-11-01", "2026-11-30"), 0, vec![10_700; 3], 32_100),
        (period("2026-12-01", "2026-12-31"), 32_100, vec![-15_000, -12_000, 15_000], 20_100),
        (period("2027-01-01", "2027-01-31"), 20_100, Vec::new(), 20_100),
    ] {
        let found = bench.call(&clerk(), GetStatement { hotel, company, period }).unwrap();
        let entries: Vec<_> = found.entries.iter().map(|entry| entry.amount).collect();
        assert_eq!((found.opening_balance, entries, found.closing_balance()), (opening, amounts, closing));
    }
    let report =
        bench.call(&clerk(), GetReport { hotel, nights: period("2026-12-01", "2026-12-01") }).unwrap();
    let received: Vec<_> = report.period.payments.iter().map(|one| (one.method, one.received)).collect();
    assert_eq!(received, [(PaymentKind::AtHotel(HotelMethod::BankTransfer), 12_000)]);

    // The next invoice takes the credit.
    transfer(&bench, &of, 25_000, &[]).unwrap();
    let next = invoice_a_night(&bench, &of);
    assert_eq!((next.invoice.content.paid, next.open, open()), (4_900, 5_800, ([0; 3], 0)));
}

#[test]
fn credit_is_paid_out_by_staff_who_may_refund() {
    let (bench, of) = with_company();
    let (hotel, company, method) = (of.hotel, of.id, HotelMethod::BankTransfer);
    let invoice = invoice_a_night(&bench, &of).invoice.content.id;
    let paid = transfer(&bench, &of, 15_000, &[]).unwrap().number;
    let books = || {
        check(&bench);
        let (ages, nights) = (account(&bench, &of).ages, period("2026-11-01", "2026-11-30"));
        let statement = bench.call(&clerk(), GetStatement { hotel, company, period: nights }).unwrap();
        assert_eq!(statement.closing_balance(), ages.balance());
        let report = bench.call(&clerk(), GetReport { hotel, nights }).unwrap();
        let figures = &report.period.payments[0];
        (ages.credit, ages.balance(), figures.received, figures.refunded)
    };
    let refund = RecordCompanyPayment {
        hotel,
        company,
        amount: -4_000,
        method,
        reference: None,
        value_date: None,
        refuses_excess: false,
        invoices: Vec::new(),
    };
    let biller = Principal { scopes: vec![scope::BILLING_WRITE.into()], ..clerk() };
    let lacking = Refusal::MissingScope { scope: scope::REFUNDS_WRITE.into() };
    assert_eq!(bench.call(&biller, refund.clone()), Err(lacking));
    assert!(bench.needs_recent_sign_in(&clerk(), refund));
    assert_eq!(transfer(&bench, &of, -4_301, &[]), Err(CompanyRefusal::RefundExceedsCredit.into()));
    assert_eq!(transfer(&bench, &of, -100, &[invoice]), Err(CompanyRefusal::RefundNamesInvoices.into()));

    let mistake = transfer(&bench, &of, -4_000, &[]).unwrap();
    assert_eq!((mistake.kind(), mistake.open(), books()), (EntryKind::Refund, 0, (300, -300, 15_000, 4_000)));
    let reverse = |entry| {
        bench
            .call(&clerk(), ReverseCompanyPayment { hotel, company, entry, reason: "Entered twice".into() })
            .unwrap()
    };
    assert_eq!(reverse(mistake.number).kind(), EntryKind::RefundReversal);
    assert_eq!(books(), (4_300, -4_300, 15_000, 0));
    // The payment of a cancelled invoice is credit too.
    bench.call(&clerk(), IssueCreditNote { invoice, expect: None }).unwrap();
    transfer(&bench, &of, -15_000, &[]).unwrap();
    assert_eq!(books(), (0, 0, 15_000, 15_000));
    // The company owes the refund of a payment that it never made.
    reverse(paid);
    assert_eq!(books(), (0, 15_000, 0, 15_000));
    transfer(&bench, &of, 15_000, &[]).unwrap();
    assert_eq!((books(), account(&bench, &of).open_items), ((0, 0, 15_000, 15_000), Vec::new()));
}

#[test]
fn long_texts_fill_an_invoice_before_its_pdf_is_too_large() {
    let (bench, company) = with_company();
    update(&bench, &company, CompanyDetails { pays: CompanyPays::All, ..details() }).unwrap();
    // Each line has 800 bytes of text, so about 29 bookings with 25 charges and a night fit.
    let long = "𠮷".repeat(98);
    let request = booking(&bench, Some(company.id), DAY, 1);
    for number in 0..32 {
        let guest = Guest { name: format!("Guest {number}"), email: None, phone: None };
        let request = BookForGuest { guest, reference: Some(format!("{number}{long}")), ..request.clone() };
        let reservation = bench.call(&clerk(), request).unwrap().id;
        for nth in 0..25 {
            let (description, tax) = (format!("{nth}{long}"), Percent::default());
            let line = NewLine::Charge { description, amount: 100, tax };
            bench.call(&clerk(), PostLine::new(reservation, line)).unwrap();
        }
    }
    let has_more = [(); 2].map(|()| invoice(&bench, &company, END).unwrap().invoice.content.has_more);
    assert_eq!(has_more, [true, false]);
}

#[test]
fn an_open_invoice_ages_from_the_day_that_it_is_due() {
    let (bench, company) = with_company();
    invoice_a_night(&bench, &company);
    for (today, age) in [
        ("2026-12-07", 0),
        ("2026-12-08", 1),
        ("2027-01-06", 1),
        ("2027-01-07", 2),
        ("2027-02-06", 3),
        ("2027-03-07", 3),
        ("2027-03-08", 4),
    ] {
        bench.set_now(at(&format!("{today}T12:00:00Z")));
        let all = bench.call(&clerk(), GetReceivables { hotel: company.hotel }).unwrap();
        assert_eq!((all.total.open[age], all.total.balance()), (10_700, 10_700), "{today}");
        assert_eq!(all.companies, [(company.clone(), account(&bench, &company).ages)]);
    }
}

#[test]
fn commission_is_earned_at_the_agreed_rate_on_the_net_price_of_nights_that_were_stayed() {
    let (bench, of) = with_company();
    let stayed = book(&bench, &of, "2026-11-24", 3).id;
    book(&bench, &of, "2026-11-24", 3);
    update(
        &bench,
        &of,
        CompanyDetails { commission_percent: Percent::from_basis_points(2_000), ..details() },
    )
    .unwrap();
    bench.set_now(at("2026-11-24T16:00:00Z"));
    bench.call(&clerk(), CheckIn::all(stayed)).unwrap();
    bench.set_now(at("2026-11-26T12:00:00Z"));
    for (period, expected) in [
        (period("2026-11-01", "2026-11-30"), vec![(stayed, 2, 20_000, 2_000)]),
        (period("2026-11-25", "2026-11-25"), vec![(stayed, 1, 10_000, 1_000)]),
        (period("2026-11-26", "2026-11-30"), Vec::new()),
    ] {
        let found =
            bench.call(&clerk(), GetCommission { hotel: of.hotel, company: of.id, period }).unwrap().bookings;
        let found: Vec<_> = found
            .iter()
            .map(|one| (one.reservation, one.room_nights, one.room_revenue, one.amount))
            .collect();
        assert_eq!(found, expected, "{period:?}");
    }
}

#[test]
fn going_live_empties_the_account() {
    let (bench, company) = with_company();
    let set_bank = |mode| bench.call(&payments(), SetBankMode { slot: company.hotel.slot(), mode }).unwrap();
    set_bank(BankMode::Sandbox);
    let test = invoice_a_night(&bench, &company).invoice.content;
    book(&bench, &company, DAY, 1);
    set_bank(BankMode::Live);
    let found = account(&bench, &company);
    assert_eq!((test.is_test, found.ages.balance(), found.uninvoiced_total), (true, 0, 0));
    assert_eq!(invoice(&bench, &company, END), Err(Refusal::NothingToInvoice));
    assert_eq!(transfer(&bench, &company, 100, &[test.id]), Err(CompanyRefusal::InvoiceNotOpen.into()));
}
