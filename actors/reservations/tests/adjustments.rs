//! The report of adjustments by person, agreed prices, and the debtors of a DATEV batch.

use contracts::reservations::{
    AdjustmentKind, AdjustmentPage, AgreedPrice, BookForGuest, CashKind, ChangeStay, CompanyDetails,
    CreateCompany, DeskPayment, ListAccountEntries, ListAdjustments, NewLine, Nights, PreviewPrice,
    RecordCash, Refusal, WriteOffKind,
};
use contracts::{HotelRole, scope};
use domain::RoomId;
use protocol::Principal;

use crate::book_for_guest::booking;
use crate::change_stay::{change_to, check, offer};
use crate::common::*;
use crate::companies::{DAY, details, update, with_company};
use crate::company_accounts::{invoice_a_night, transfer};
use crate::discounts::{plain, post, reverse, spa};
use crate::folio::unpaid;
use crate::postings::write_off;
use crate::rooms::clerk;

fn this_year() -> Nights {
    Nights { from: date("2026-01-01"), to: date("2026-12-31") }
}

fn all() -> ListAdjustments {
    ListAdjustments {
        hotel: hotel().id,
        days: this_year(),
        by: None,
        after: None,
        limit: 100,
        with_totals: true,
    }
}

fn amounts(page: &AdjustmentPage) -> Vec<(AdjustmentKind, i64)> {
    page.items.iter().map(|listed| (listed.adjustment.kind, listed.adjustment.amount)).collect()
}

pub fn adjustments(bench: &ReservationBench) -> Vec<(AdjustmentKind, i64)> {
    amounts(&bench.call(&clerk(), all()).unwrap())
}

#[test]
fn managers_see_who_has_given_what_away() {
    let bench = open_with(with_other_vat(plain()));
    let booked = unpaid(&bench, 2);
    for amount in [1_000, 500] {
        post(&bench, &booked, NewLine::discount(amount, &[])).unwrap();
    }
    let charge = post(&bench, &booked, spa(1_190)).unwrap();
    reverse(&bench, &booked, charge.number).unwrap();
    write_off(&bench, &booked, 200, WriteOffKind::BankFee).unwrap();
    let other = Principal { subject: "usr_other".into(), ..clerk() };
    for (kind, amount) in [(CashKind::CashIn, 50_000), (CashKind::Payout, 40_000)] {
        bench
            .call(
                &other,
                RecordCash {
                    hotel: booked.hotel,
                    kind,
                    amount,
                    reason: Some("Rolls".into()),
                    allows_overdraft: false,
                },
            )
            .unwrap();
    }
    check(&bench);

    let page = bench.call(&clerk(), all()).unwrap();
    let totals: Vec<_> = page.totals.iter().map(|one| (&*one.by, one.kind, one.count, one.amount)).collect();
    assert_eq!(
        totals,
        [
            ("usr_other", AdjustmentKind::Payout, 1, 40_000),
            ("usr_staff", AdjustmentKind::Discount, 2, 1_500),
            ("usr_staff", AdjustmentKind::WriteOff, 1, 200),
            ("usr_staff", AdjustmentKind::Reversal, 1, 1_190),
        ]
    );
    let first = bench.call(&clerk(), ListAdjustments { limit: 2, ..all() }).unwrap();
    let rest = bench.call(&clerk(), ListAdjustments { after: first.next, ..all() }).unwrap();
    assert_eq!((first.items.len(), rest.next), (2, None));
    assert_eq!([first.items, rest.items].concat(), page.items);
    let own = bench.call(&clerk(), ListAdjustments { by: Some("usr_other".into()), ..all() }).unwrap();
    assert_eq!(amounts(&own), [(AdjustmentKind::Payout, 40_000)]);
    let days = Nights { from: date("2027-01-01"), to: date("2027-12-31") };
    assert_eq!(bench.call(&clerk(), ListAdjustments { days, ..all() }).unwrap().items, []);

    let receptionist =
        Principal { resources: vec![HotelRole::Receptionist.in_token(booked.hotel)], ..clerk() };
    assert_eq!(
        bench.call(&receptionist, all()),
        Err(Refusal::MissingScope { scope: scope::BOOKS_READ.into() })
    );
}

#[test]
fn an_agreed_price_has_its_list_price_and_needs_the_right_to_discount() {
    let bench = open_with(plain());
    let desk = Principal { scopes: vec![scope::DESK_WRITE.into()], ..clerk() };
    let lacking = Some(Refusal::MissingScope { scope: scope::REFUNDS_WRITE.into() });
    let usual = booking(&bench, RoomId(0), DeskPayment::AtHotel);
    let request = BookForGuest {
        quote: quote(&bench, nights(DAY, 2), 1),
        room: None,
        agreed_price: Some(20_000),
        ..usual
    };
    assert_eq!(bench.call(&desk, request.clone()).err(), lacking);
    let booked = bench.call(&clerk(), request).unwrap();

    let preview =
        PreviewPrice { reservation: booked.id, stay: None, quote: None, price: AgreedPrice::Night(9_000) };
    let quote = bench.call(&desk, preview).unwrap().quote;
    assert_eq!(change_to(&bench, &desk, &booked, quote.clone(), None).err(), lacking);
    let booked = change_to(&bench, &clerk(), &booked, quote, None).unwrap().reservation;

    // The third night would cost 107.00.
    let quote = offer(&bench, &clerk(), &booked, nights(DAY, 3), 1, 0).unwrap();
    let keep = ChangeStay {
        reservation: booked.id,
        expect: None,
        quote,
        penalty: None,
        address: None,
        keep_price: true,
    };
    assert_eq!(bench.call(&desk, keep.clone()).err(), lacking);
    let agreed = bench.call(&clerk(), keep).unwrap().reservation.terms.agreed_prices;
    assert_eq!(
        agreed.iter().map(|price| (&*price.by, price.list_total, price.total)).collect::<Vec<_>>(),
        [("usr_staff", 21_400, 20_000), ("usr_staff", 20_000, 18_000), ("usr_staff", 28_700, 18_000)]
    );
    let expected = [1_400, 2_000, 10_700].map(|amount| (AdjustmentKind::AgreedPrice, amount));
    assert_eq!(amounts(&bench.call(&clerk(), all()).unwrap()), expected);
    check(&bench);
}

#[test]
fn each_company_is_a_debtor_with_the_entries_of_its_account() {
    let (bench, company) = with_company();
    let own = CompanyDetails { debtor_number: Some(10_002), code: None, ..details() };
    let numbers = [own.clone(), CompanyDetails { debtor_number: None, ..own }].map(|details| {
        bench.call(&clerk(), CreateCompany { hotel: company.hotel, details }).unwrap().details.debtor_number
    });
    assert_eq!(numbers, [Some(10_002), Some(10_003)]);
    let changed = update(&bench, &company, CompanyDetails { payment_days: 7, ..details() }).unwrap();
    assert_eq!(changed.details.debtor_number, Some(10_001));

    invoice_a_night(&bench, &company);
    transfer(&bench, &company, 10_000, &[]).unwrap();
    let list = |days| {
        let page =
            bench.call(&clerk(), ListAccountEntries { hotel: company.hotel, days, after: None }).unwrap();
        page.items.iter().map(|entry| entry.amount).collect::<Vec<_>>()
    };
    assert_eq!(list(this_year()), [10_700, -10_000]);
    assert_eq!(list(Nights { from: date("2025-01-01"), to: date("2025-12-31") }), [0_i64; 0]);
}
