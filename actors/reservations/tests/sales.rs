//! Sales without a booking, and the articles that are liabilities.

use contracts::events::{self, EventType, Events, SecurityKind};
use contracts::reservations::{
    AdjustmentKind, CashKind, GetBalances, GetCashDay, GetReport, GetSale, InvalidField, ListChangedSales,
    ListSales, NewLine, NewSaleLine, Nights, PostLine, RecordCash, RecordSale, Refusal, ReverseSale, Sale,
    SaleRefusal,
};
use domain::{Article, Date, ExtraId, ExtraTax, HotelMethod, Liability, Percent};

use crate::adjustments::adjustments;
use crate::change_stay::check;
use crate::common::*;
use crate::companies::{DAY, booking, with_company};
use crate::rooms::clerk;
use crate::transfer::{import, successor};

const SEVEN: Percent = Percent::from_basis_points(700);

fn id(name: &str) -> ExtraId {
    ExtraId::of_name(hotel().id, name)
}

/// A hotel that rounds cash to 0.05. Its cake costs 3.21 with 7 % VAT.
fn shop() -> ReservationBench {
    let (bench, _) = with_company();
    let article = |name: &str, amount, liability: Option<Liability>| Article {
        id: id(name),
        name: name.to_owned(),
        amount,
        tax: liability.is_none().then(|| ExtraTax::new("VAT", SEVEN, true)),
        liability,
    };
    let stocked = change_hotel(&bench, |hotel| {
        hotel.cash_step_amount = Some(5);
        hotel.articles = vec![
            article("Cake", 321, None),
            article("Voucher", 5_000, Some(Liability::Vouchers)),
            article("Tip", 0, Some(Liability::Tips)),
        ];
    });
    stocked.unwrap();
    bench
}

fn listed(name: &str, quantity: Option<u32>, unit_amount: Option<i64>) -> NewSaleLine {
    NewSaleLine { extra: Some(id(name)), quantity, unit_amount, ..NewSaleLine::default() }
}

fn free(unit_amount: i64, tax: Option<Percent>) -> NewSaleLine {
    let description = Some("Jam".to_owned());
    NewSaleLine { description, unit_amount: Some(unit_amount), tax, ..NewSaleLine::default() }
}

fn sell(bench: &ReservationBench, method: HotelMethod, lines: Vec<NewSaleLine>) -> Result<Sale, Refusal> {
    bench.call(&clerk(), RecordSale { hotel: hotel().id, lines, method })
}

/// Two cakes, jam for 1.07, a voucher and a tip of 2.00: 59.49, or 59.50 in cash.
fn sell_basket(bench: &ReservationBench) -> Sale {
    let lines = vec![
        listed("Cake", Some(2), None),
        free(107, Some(SEVEN)),
        listed("Voucher", None, None),
        listed("Tip", None, Some(200)),
    ];
    sell(bench, HotelMethod::Cash, lines).unwrap()
}

fn reverse(bench: &ReservationBench, number: u32, reason: &str) -> Result<Sale, Refusal> {
    bench.call(&clerk(), ReverseSale { hotel: hotel().id, number, reason: reason.to_owned() })
}

/// The trial balance, by the names of its accounts.
fn balances(bench: &ReservationBench) -> Vec<(String, i64)> {
    let request =
        GetBalances { hotel: hotel().id, date: date("2027-06-01"), ledger: None, after: None, limit: 1 };
    let accounts = bench.call(&clerk(), request).unwrap().accounts;
    let mut named: Vec<_> = accounts.iter().map(|one| (one.account_name(), one.amount)).collect();
    named.sort();
    named
}

fn balance(bench: &ReservationBench, account: &str) -> i64 {
    balances(bench).iter().filter(|(name, _)| name == account).map(|(_, amount)| amount).sum()
}

fn other_revenue(bench: &ReservationBench, day: Date) -> i64 {
    let request = GetReport { hotel: hotel().id, nights: Nights { from: day, to: day } };
    bench.call(&clerk(), request).unwrap().period.days[0].1.other_revenue
}

fn cash_entries(bench: &ReservationBench) -> Vec<(CashKind, i64)> {
    let day =
        bench.call(&clerk(), GetCashDay { hotel: hotel().id, date: None, after: 0, limit: 10 }).unwrap();
    day.entries.iter().map(|entry| (entry.kind, entry.amount)).collect()
}

#[test]
fn a_sale_is_journalled_with_its_vat_its_liabilities_and_its_rounding() {
    let bench = shop();
    let sale = sell_basket(&bench);
    assert_eq!((sale.number, sale.total(), sale.paid()), (1, 5_949, 5_950));
    let expected = [
        ("cash".to_owned(), 5_950),
        ("liabilities:tips".to_owned(), -200),
        ("liabilities:vouchers".to_owned(), -5_000),
        (format!("revenue:extras:{}", id("Cake")), -600),
        ("revenue:other".to_owned(), -100),
        ("tax:vat:7".to_owned(), -49),
        ("write_offs:rounding".to_owned(), -1),
    ];
    assert_eq!(balances(&bench), expected);
    assert_eq!(other_revenue(&bench, sale.date), 700);

    let by_card = sell(&bench, HotelMethod::CardTerminal, vec![listed("Cake", None, None)]).unwrap();
    assert_eq!((by_card.number, by_card.paid()), (2, 321));
    let tips = RecordCash {
        hotel: hotel().id,
        kind: CashKind::TipPayout,
        amount: 200,
        reason: None,
        allows_overdraft: false,
    };
    bench.call(&clerk(), tips).unwrap();
    assert_eq!(balance(&bench, "liabilities:tips"), 0);
    assert_eq!(cash_entries(&bench), [(CashKind::Payment, 5_950), (CashKind::TipPayout, -200)]);
    assert_eq!(adjustments(&bench), [(AdjustmentKind::TipPayout, 200)]);
    let page = |before| bench.call(&clerk(), ListSales { hotel: hotel().id, before, limit: 1 }).unwrap();
    assert_eq!([None, Some(2), Some(1)].map(page), [vec![by_card], vec![sale], vec![]]);
    check(&bench);
}

#[test]
fn a_copy_gets_an_old_sale_again_when_it_is_reversed() {
    let bench = shop();
    let [first, second] = [(); 2].map(|()| sell_basket(&bench));
    let changed = |after| {
        let found = bench.call(&clerk(), ListChangedSales { hotel: hotel().id, after, limit: 10 }).unwrap();
        Vec::from_iter(found.iter().map(|sale| sale.number))
    };
    assert_eq!(changed((first.at, 0)), [1, 2]);
    assert!(changed((second.at, 2)).is_empty());
    bench.advance_secs(60);
    reverse(&bench, 1, "Entered twice").unwrap();
    assert_eq!(changed((second.at, 2)), [1]);
    assert_eq!(changed((first.at, 0)), [2, 1]);
    check(&bench);
}

#[test]
fn a_reversal_counts_on_its_own_day_and_leaves_no_balance() {
    let bench = shop();
    let sale = sell_basket(&bench);
    bench.advance_secs(86_400);
    bench.sent::<Events>();
    assert!(matches!(reverse(&bench, 1, " "), Err(Refusal::Invalid(InvalidField::Reason { .. }))));
    assert_eq!(reverse(&bench, 2, "Entered twice"), Err(SaleRefusal::NoSuchSale.into()));
    let reversed = reverse(&bench, 1, "Entered twice").unwrap();
    assert_eq!(reverse(&bench, 1, "Again"), Ok(reversed));
    assert_eq!(balances(&bench), []);
    assert_eq!([0, 1].map(|days| other_revenue(&bench, sale.date.plus_days(days))), [700, -700]);
    assert_eq!(cash_entries(&bench), [(CashKind::Payment, -5_950)]);
    assert_eq!(adjustments(&bench), [(AdjustmentKind::Reversal, 5_950)]);
    let (mut published, mut logged) = (Vec::new(), Vec::new());
    for command in bench.sent::<Events>() {
        match command {
            events::Command::Publish(one) => published.extend(one.changes.iter().map(|change| change.kind)),
            events::Command::RecordSecurityEntry(entry) => logged.push(entry.kind),
            _ => {}
        }
    }
    published.retain(|kind| *kind != EventType::BusinessDayClosed);
    assert_eq!(published, [EventType::SaleReversed]);
    assert_eq!(logged, [SecurityKind::CashPaidOut, SecurityKind::SaleReversed]);
    check(&bench);
}

#[test]
fn a_sale_with_an_invalid_line_is_refused() {
    let bench = shop();
    assert_eq!(sell(&bench, HotelMethod::Cash, Vec::new()), Err(SaleRefusal::LineCount.into()));
    for line in [
        listed("Cake", None, Some(100)),
        listed("Cake", Some(0), None),
        listed("Tip", None, None),
        listed("Caviar", None, None),
        free(100, None),
        free(-100, Some(SEVEN)),
        free(100, Some(Percent::from_basis_points(900))),
    ] {
        let refused = sell(&bench, HotelMethod::Cash, vec![listed("Cake", None, None), line.clone()]);
        assert_eq!(refused, Err(SaleRefusal::Line { number: 2 }.into()), "{line:?}");
    }
    let refused = sell(&bench, HotelMethod::MovedCredit, vec![listed("Cake", None, None)]);
    assert!(matches!(refused, Err(Refusal::NotPayable(_))), "{refused:?}");
    assert_eq!(sell_basket(&bench).number, 1);
    let guest = principal("usr_ann", &[contracts::scope::PAYMENTS_READ]);
    assert_eq!(bench.call(&guest, GetSale { hotel: hotel().id, number: 1 }), Err(Refusal::NotYourHotel));
}

#[test]
fn sales_move_with_their_hotel_and_count_once() {
    let old = shop();
    sell_basket(&old);
    sell_basket(&old);
    old.advance_secs(86_400);
    reverse(&old, 1, "Entered twice").unwrap();
    sell_basket(&old);
    let new = successor(&old);
    import(&old, &new);
    let all = |bench: &ReservationBench| {
        bench.call(&clerk(), ListSales { hotel: hotel().id, before: None, limit: 10 }).unwrap()
    };
    assert_eq!(all(&new), all(&old));
    assert_eq!((balances(&new), balance(&new, "cash")), (balances(&old), 11_900));
    assert_eq!(import(&old, &new), 0);
    assert_eq!(sell_basket(&new).number, 4);
    check(&new);
}

#[test]
fn a_tip_on_a_bill_is_no_revenue_and_takes_no_discount() {
    let bench = shop();
    let booked = bench.call(&clerk(), booking(&bench, None, DAY, 1)).unwrap();
    let post = |line| bench.call(&clerk(), PostLine::new(booked.id, line));
    let tip = post(NewLine::Liability { article: id("Tip"), amount: 500 }).unwrap();
    post(NewLine::Extra { extra: id("Voucher"), quantity: 2 }).unwrap();
    let owed = ["liabilities:tips", "liabilities:vouchers"].map(|account| balance(&bench, account));
    assert_eq!(owed, [-500, -10_000]);
    assert_eq!(other_revenue(&bench, tip.reservation.folio.line(tip.number).unwrap().date), 0);
    let refused = post(NewLine::discount(100, &[tip.number]));
    assert_eq!(refused, Err(Refusal::Invalid(InvalidField::DiscountLine { number: tip.number })));
    let refused = post(NewLine::Liability { article: id("Cake"), amount: 1 });
    assert_eq!(refused, Err(Refusal::Invalid(InvalidField::FixedPrice)));
    check(&bench);
}
