//! Random sequences of all postings and changes, on a booking with two guests and a company as payers.

use std::collections::BTreeMap;

use contracts::payments::HotelMethod;
use contracts::reservations::{
    BeyondCredit, CheckIn, CheckOut, CompanyDetails, CreateCompany, DeskAction, FolioItem, FolioLine,
    GetReport, IssueInvoice, MoveLines, NewLine, Nights, NoShow, PaidBy, Payer, PostLine, Reinstate,
    Reservation, Routing, SetRouting, SplitLine, Undo, WaiveFees, WriteOff, WriteOffKind,
};
use domain::{Money, TaxDue};
use proptest::prelude::*;

use crate::change_stay::change;
use crate::common::*;
use crate::companies::{DAY, details};
use crate::discounts::{now, post, reverse, spa, taxed, waiver};
use crate::invoices::{receive, to_company};
use crate::postings::{refund, refund_of, voided};
use crate::rooms::clerk;

/// The kinds of steps below this are postings that staff can take back.
const POSTINGS: u8 = 7;

#[derive(Debug, Clone, Copy)]
struct Step {
    kind: u8,
    amount: i64,
    /// Chooses a line, a payment or a length.
    pick: u32,
    payer: Payer,
}

/// Two paid doubles for three nights, on the day of their arrival, and their possible payers.
fn party(price: i64) -> (ReservationBench, Reservation, [Payer; 4]) {
    let mut hotel = taxed(if price % 2 == 0 { TaxDue::Online } else { TaxDue::AtHotel });
    hotel.room_types[0].rate_plans[0].amount = price;
    let bench = open_with(with_other_vat(hotel));
    let held = hold(&bench, &user("ann"), quote(&bench, nights(DAY, 3), 2)).unwrap();
    pay(&bench, &held, 1);
    let details = CompanyDetails { rate_plans: Vec::new(), code: None, ..details() };
    let company = bench.call(&clerk(), CreateCompany { hotel: held.hotel, details }).unwrap().id;
    bench.set_now(at("2026-12-24T16:00:00Z"));
    let routing = Routing { rooms: PaidBy::Booker, others: PaidBy::Guests };
    let request = SetRouting { reservation: held.id, routing, moves_lines: true, expect: None };
    let booked = bench.call(&clerk(), request).unwrap();
    (bench, booked, [Payer::Booker, Payer::Guest(1), Payer::Guest(2), Payer::Company(company)])
}

/// The id of the next payment.
fn next_payment(of: &Reservation) -> u128 {
    of.billing.payments.len() as u128 + 1
}

/// Does one thing to a booking. Most are refused in some states.
fn act(bench: &ReservationBench, of: &Reservation, Step { kind, amount, pick, payer }: Step) {
    let (reservation, expect) = (of.id, None);
    let line = 1 + pick % of.folio.lines.len() as u32;
    let part = of.folio.remainders().get(&line).map_or(1, |rest| amount.min(*rest));
    let index = pick as usize % of.billing.payments.len();
    let post_for_payer =
        |new| drop(bench.call(&clerk(), PostLine { payer: Some(payer), ..PostLine::new(reservation, new) }));
    let undo = |action| drop(bench.call(&clerk(), Undo { reservation, stay: None, expect, action }));
    match kind {
        0 => post_for_payer(spa(amount)),
        1 => post_for_payer(NewLine::discount(amount, &[])),
        2 => drop(post(bench, of, NewLine::discount(amount, &[]))),
        3 => drop(post(bench, of, NewLine::discount(part, &[line]))),
        4 => {
            let request = PostLine { stay: payer.stay(), ..PostLine::new(reservation, waiver(1 + pick % 2)) };
            drop(bench.call(&clerk(), request));
        }
        5 => {
            let amount = Money::new(amount.min(of.totals_of(payer).balance.abs()), of.currency);
            let kind = WriteOffKind::ALL[pick as usize % 3];
            drop(bench.call(
                &clerk(),
                WriteOff { reservation, amount, kind, reason: None, payer: Some(payer), expect },
            ));
        }
        6 => drop(receive(bench, of, next_payment(of), HotelMethod::Cash, amount)),
        7 => drop(reverse(bench, of, line)),
        8 => {
            let payment = &of.billing.payments[index];
            if payment.method.is_some() && payment.given_back() == 0 {
                bench.call(&payments(), voided(of, payment.id.0)).unwrap();
            }
        }
        9 | 10 => {
            let choice = if kind == 9 { BeyondCredit::Discount } else { BeyondCredit::DueAgain };
            let amount = amount.min(of.billing.payments[index].left());
            drop(refund(bench, of, refund_of(of, index, amount, Some(choice))));
        }
        11 => drop(bench.call(&clerk(), MoveLines { reservation, lines: vec![line], payer, expect })),
        12 => {
            drop(bench.call(
                &clerk(),
                SplitLine { reservation, line, amount: part / 2, payer: Some(payer), expect },
            ));
        }
        13 | 14 => {
            drop(change(bench, &clerk(), of, nights(DAY, 1 + (pick % 4) as i32), 1 + (amount % 2) as u32));
        }
        15 => drop(bench.call(&clerk(), IssueInvoice { payer: Some(payer), ..to_company(of, None) })),
        16 => drop(bench.call(&clerk(), NoShow::all(reservation))),
        17 => undo(DeskAction::NoShow),
        18 => drop(bench.call(&clerk(), CheckIn::all(reservation))),
        19 => drop(bench.call(&clerk(), CheckOut::all(reservation))),
        20 => undo(DeskAction::CheckOut),
        21 => drop(bench.call(&clerk(), WaiveFees { reservation, expect })),
        22 => drop(cancel(bench, &clerk(), reservation)),
        _ => drop(bench.call(&clerk(), Reinstate { reservation, reason: None, expect })),
    }
    for (payment, total, _) in refunds_ordered(bench) {
        report_refunds(bench, of, payment, refunded(total));
    }
}

/// The balances, the taxes and the hotel's report.
fn figures(bench: &ReservationBench, of: &Reservation) -> impl PartialEq + std::fmt::Debug + use<> {
    let mut balances = of.folio.balances();
    balances.retain(|_, balance| *balance != 0);
    let taxes =
        of.folio.taxes(|_| true).into_iter().map(|tax| ((tax.name, tax.rate), (tax.amount, tax.base)));
    let nights = Nights { from: date(DAY), to: date(DAY).plus_days(5) };
    let report = bench.call(&clerk(), GetReport { hotel: of.hotel, nights }).unwrap();
    (balances, taxes.collect::<BTreeMap<_, _>>(), report.period)
}

/// Takes back the posting that has led from `before` to `after`, and returns whether it has. It leaves one that has caused further
/// postings, by replacing a write-off or by giving a guest's share of a payment back to the booker.
fn take_back(bench: &ReservationBench, before: &Reservation, after: &Reservation) -> bool {
    let since = before.folio.lines.len();
    let new = &after.folio.lines[since..];
    let is_own = |line: &FolioLine| line.item == new[0].item && line.replaces.is_none();
    if new.is_empty() || !new.iter().all(is_own) {
        return false;
    }
    if new[0].item.is_money() {
        bench.call(&payments(), voided(before, next_payment(before))).unwrap();
    } else {
        for number in since + 1..=after.folio.lines.len() {
            reverse(bench, before, number as u32).unwrap();
        }
    }
    true
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn the_invariants_hold_and_a_reversal_restores_every_figure(
        price in 1_001..30_000_i64,
        steps in prop::collection::vec((0..24_u8, 1..12_000_i64, 0..1_000_u32, 0..4_usize, any::<bool>()), 1..20),
    ) {
        let (bench, mut found, payers) = party(price);
        for (kind, amount, pick, payer, is_mistake) in steps {
            let before = found;
            let expected = (is_mistake && kind < POSTINGS).then(|| figures(&bench, &before));
            act(&bench, &before, Step { kind, amount, pick, payer: payers[payer] });
            found = now(&bench, &before);
            prop_assert_eq!(&found.folio.lines[..before.folio.lines.len()], &before.folio.lines[..]);
            if let Some(expected) = expected && take_back(&bench, &before, &found) {
                found = now(&bench, &before);
                prop_assert_eq!(figures(&bench, &found), expected);
            }
            for (payer, totals) in found.totals_by_payer() {
                prop_assert_eq!(totals.due - totals.credit, totals.balance, "{:?}", payer);
            }
            // Each tax of each charge, in proportion to its rest. Each reduction is rounded.
            let mut remaining = Vec::new();
            for (number, rest) in found.folio.remainders() {
                let line = found.folio.line(number).unwrap();
                line.taxes.iter().for_each(|tax| tax.share(rest, line.amount).add_to(&mut remaining, 1));
            }
            let reductions = found.folio.standing().map(|(_, line)| line.reduces.len() as i64).sum::<i64>();
            found.folio.taxes(|_| true).into_iter().for_each(|tax| tax.add_to(&mut remaining, -1));
            prop_assert!(remaining.iter().all(|tax| tax.amount.abs() <= reductions), "{:?}", remaining);
            prop_assert!(found.folio.sum(FolioItem::is_charge) <= found.folio.remainders().values().sum::<i64>());
        }
    }
}
