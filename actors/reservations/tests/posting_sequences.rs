//! Random sequences of all postings and changes, on a booking with two guests and a company as payers. Some are from a portal.

use std::collections::BTreeMap;

use contracts::channels::{ChannelBooking, ChannelPayment};
use contracts::payments::{HotelMethod, PaidOut};
use contracts::reservations::{
    BeyondCredit, CheckIn, CheckOut, CompanyDetails, CreateCompany, DeskAction, ExternalAmount, FolioItem,
    FolioLine, GetBalances, GetReport, InvoiceCompany, IssueInvoice, LedgerAccount, MoveCredit, MoveLines,
    NewLine, Nights, NoShow, PaidBy, Payer, PaymentOpening, PostLine, Reinstate, Reservation, Routing,
    SetRouting, SettleBookings, SplitLine, Undo, WaiveFees, WriteOff, WriteOffKind,
};
use domain::{
    Article, ExtraId, Hotel, Liability, MethodKind, Money, NamedMethod, PaymentId, Percent, TaxDue, TaxRule,
};
use proptest::prelude::*;

use crate::change_stay::change;
use crate::common::*;
use crate::companies::{DAY, details};
use crate::discounts::{now, post, reverse, spa, taxed, waiver};
use crate::invoices::{receive, to_company};
use crate::postings::{refund_of, voided};
use crate::rooms::clerk;

/// The kinds of steps below this are postings that staff can take back.
const POSTINGS: u8 = 7;
/// The kinds of steps from this on split a night.
const SPLITS: u8 = 32;
const KINDS: u8 = 37;
const DAY_SECS: i64 = 86_400;
const CASH_STEP: i64 = 5;

#[derive(Debug, Clone, Copy)]
struct Step {
    kind: u8,
    amount: i64,
    /// Chooses a line, a payment or a length.
    pick: u32,
    payer: Payer,
}

fn tip() -> ExtraId {
    ExtraId::of_name(hotel().id, "Tip")
}

fn named_methods() -> [NamedMethod; 3] {
    let kinds = [("twint", MethodKind::Clearing), ("till", MethodKind::Cash), ("gift", MethodKind::Voucher)];
    kinds.map(|(id, kind)| NamedMethod { id: id.into(), name: id.to_uppercase(), kind, active: true })
}

/// The price also decides when the tourist tax is due, and whether the VAT is added.
fn inn(price: i64) -> Hotel {
    let mut inn = taxed(if price % 2 == 0 { TaxDue::Online } else { TaxDue::AtHotel });
    inn.room_types[0].rate_plans[0].amount = price;
    inn.taxes[0].included = price % 3 != 0;
    inn.payment_methods = named_methods().to_vec();
    inn.cash_step_amount = Some(CASH_STEP);
    let liability = Some(Liability::Tips);
    inn.articles = vec![Article { id: tip(), name: "Tip".into(), amount: 0, tax: None, liability }];
    with_other_vat(inn)
}

/// Doubles that were paid at the portal.
fn prepaid(revision: u64, rooms: i64, length: i32, price: i64) -> ChannelBooking {
    let stays = (0..rooms).map(|_| portal::room(nights(DAY, length), price * i64::from(length)));
    let commission = Some(Money::new(price / 5, hotel().currency));
    ChannelBooking { payment: ChannelPayment::AtChannel, commission, ..portal::booking(revision, stays) }
}

/// Two paid doubles for three nights, on the day of their arrival, and their possible payers.
fn party(price: i64, is_of_portal: bool) -> (ReservationBench, Reservation, [Payer; 4]) {
    let bench = open_with(inn(price));
    let held = if is_of_portal {
        let delivered = portal::applied(&bench, prepaid(1, 2, 3, price));
        receive(&bench, &delivered, 1, HotelMethod::Cash, 1_000)
    } else {
        let held = hold(&bench, &user("ann"), quote(&bench, nights(DAY, 3), 2)).unwrap();
        pay(&bench, &held, 1);
        held
    };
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

/// Staff takes `amount` by a method that the hotel has named, or in cash, which can also be the rounded amount that is due.
fn take_money(bench: &ReservationBench, of: &Reservation, amount: i64, pick: u32) {
    let rounded = (of.totals().due + CASH_STEP / 2) / CASH_STEP * CASH_STEP;
    let (method, amount) = match pick as usize % 6 {
        index @ 0..3 => (named_methods()[index].to_method().unwrap(), amount),
        3 | 4 if rounded > 0 => (HotelMethod::Cash, rounded),
        _ => (HotelMethod::Cash, amount),
    };
    receive(bench, of, next_payment(of), method, amount);
}

fn invoice(bench: &ReservationBench, of: &Reservation, payer: Payer) {
    let Some(company) = payer.company() else {
        return drop(bench.call(&clerk(), IssueInvoice { payer: Some(payer), ..to_company(of, None) }));
    };
    let (hotel, until, letterhead) = (of.hotel, date(DAY).plus_days(30), String::new());
    let request = InvoiceCompany { hotel, company, until, reservation: None, is_test: false, letterhead };
    drop(call_previewed(bench, &clerk(), request));
}

/// Reports the `total` of a payment's refunds. It includes the credit that has moved earlier, and that which is `moved` now.
fn report_total(bench: &ReservationBench, of: &Reservation, payment: PaymentId, total: i64, moved: i64) {
    let earlier = read(bench, &clerk(), of.id).unwrap().billing.paid_out_of(payment);
    let moved = moved + PaidOut::total(&earlier);
    let paid_out = Vec::from_iter((moved > 0).then_some((HotelMethod::MovedCredit, moved)));
    report_payouts(bench, of, payment.0, refunded(total), &paid_out);
}

/// Moves credit, if there is any, to a new booking.
fn move_credit(bench: &ReservationBench, of: &Reservation, amount: i64, pick: u32) {
    let mut movable =
        of.accepted_payments().map(|paid| (paid, paid.left().min(of.totals_of(paid.payer).credit)));
    let Some((source, max)) = movable.find(|(_, max)| *max > 0) else { return };
    let arrival = date(DAY).plus_days(30 + (pick % 300) as i32);
    let to = confirmed(bench, &user("bob"), nights(&arrival.to_string(), 1));
    let amount = amount.min(max);
    let request = MoveCredit { reservation: of.id, payment: source.id, amount: Some(amount), to: to.id };
    if let PaymentOpening::Opened(payment) = bench.call(&clerk(), request).unwrap() {
        report_total(bench, of, source.id, source.given_back() + amount, amount);
        receive(bench, &to, payment.0, HotelMethod::MovedCredit, amount);
    }
}

/// Gives the nights another VAT from the first, the second or the third on, and re-taxes them.
fn change_vat(bench: &ReservationBench, absorbs: bool, pick: u32) {
    let from = date(DAY).plus_days((pick % 3) as i32);
    let rate = Percent::from_basis_points([500, 1_000, 2_100][pick as usize / 3 % 3]);
    let changed = change_hotel(bench, |hotel| {
        hotel.absorbs_tax_changes = absorbs;
        hotel.taxes.truncate(2);
        hotel.taxes[0].valid_until = Some(from.plus_days(-1));
        let old = hotel.taxes[0].clone();
        hotel.taxes.push(TaxRule {
            id: "new".into(),
            rate,
            valid_from: Some(from),
            valid_until: None,
            ..old
        });
    });
    changed.unwrap();
    bench.advance_secs(1);
}

/// The portal revises or cancels its booking, or staff corrects or settles its amounts.
fn act_for_portal(bench: &ReservationBench, of: &Reservation, amount: i64, pick: u32) {
    let Some(company) = of.portal() else { return };
    let revision = u64::from(of.version) + 1;
    let stated = Some(Money::new(amount, of.currency));
    let revised = prepaid(revision, 1 + amount % 2, 1 + (pick / 8 % 4) as i32, 1_000 + amount);
    match pick % 8 {
        0 | 1 => drop(portal::send(bench, revised)),
        2 => drop(portal::send(bench, ChannelBooking { collected: stated, ..revised })),
        3 => drop(portal::send(bench, portal::cancellation(revision, (amount % 2 == 0).then_some(amount)))),
        4 => {
            let request =
                SettleBookings { hotel: of.hotel, company, reservations: vec![of.id], payout: None };
            drop(bench.call(&clerk(), request));
        }
        5 => drop(post(bench, of, NewLine::External { kind: ExternalAmount::Fee, amount })),
        6 => drop(post(bench, of, NewLine::External { kind: ExternalAmount::Collected, amount })),
        _ => drop(post(bench, of, NewLine::External { kind: ExternalAmount::Commission, amount })),
    }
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
        0 if pick.is_multiple_of(3) => post_for_payer(NewLine::Liability { article: tip(), amount }),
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
        6 => take_money(bench, of, amount, pick),
        7 => drop(reverse(bench, of, line)),
        8 => {
            let payment = &of.billing.payments[index];
            if payment.method.is_some() && payment.given_back() == 0 {
                bench.call(&payments(), voided(of, payment.id.0)).unwrap();
            }
        }
        9 | 10 => {
            let choice = if kind == 9 { BeyondCredit::Discount } else { BeyondCredit::DueAgain };
            let payment = &of.billing.payments[index];
            let request = refund_of(of, index, amount.min(payment.left()), Some(choice));
            if let Ok(prepared) = bench.call(&clerk(), request) {
                report_total(bench, of, payment.id, payment.given_back() + prepared.amount, 0);
            }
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
        15 => invoice(bench, of, payer),
        16 => drop(bench.call(&clerk(), NoShow::all(reservation))),
        17 => undo(DeskAction::NoShow),
        18 => drop(bench.call(&clerk(), CheckIn::all(reservation))),
        19 => drop(call_previewed(bench, &clerk(), CheckOut::all(reservation))),
        20 => undo(DeskAction::CheckOut),
        21 => drop(bench.call(&clerk(), WaiveFees { reservation, expect })),
        22 => drop(cancel(bench, &clerk(), reservation)),
        23 => drop(bench.call(&clerk(), Reinstate { reservation, reason: None, expect })),
        24 => move_credit(bench, of, amount, pick),
        25 | 26 => change_vat(bench, kind == 25, pick),
        27 => bench.advance_secs(DAY_SECS),
        28 => {
            bench.advance_secs(DAY_SECS);
            drop(bench.call(&clerk(), NoShow { stay: payer.stay(), ..NoShow::all(reservation) }));
        }
        SPLITS.. => {
            let nights: Vec<_> = of.folio.standing().filter(|(_, line)| line.item.is_room_night()).collect();
            if let Some(&(line, night)) = nights.get(pick as usize % nights.len().max(1)) {
                let amount = amount.min(night.amount - 1);
                drop(
                    bench.call(&clerk(), SplitLine { reservation, line, amount, payer: Some(payer), expect }),
                );
            }
        }
        _ => act_for_portal(bench, of, amount, pick),
    }
    for (payment, total, _) in refunds_ordered(bench) {
        report_total(bench, of, PaymentId(payment), total, 0);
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
/// postings, by replacing a write-off or by giving a guest's share of a payment back to the booker. The rounding of cash and the
/// transfer to a portal have to follow by themselves.
fn take_back(bench: &ReservationBench, before: &Reservation, after: &Reservation) -> bool {
    let since = before.folio.lines.len();
    let new = &after.folio.lines[since..];
    let is_own = |line: &FolioLine| line.item == new[0].item;
    let follows = |line: &FolioLine| line.item == FolioItem::Collected || line.item.is_write_off();
    if new.is_empty() || !new.iter().all(|line| (is_own(line) || follows(line)) && line.replaces.is_none()) {
        return false;
    }
    if new[0].item.is_money() {
        bench.call(&payments(), voided(before, next_payment(before))).unwrap();
    } else {
        for (number, _) in (since + 1..).zip(new).filter(|(_, line)| is_own(line)) {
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
        is_of_portal in prop::bool::weighted(0.4),
        steps in prop::collection::vec((0..KINDS, 1..12_000_i64, 0..1_000_u32, 0..4_usize, any::<bool>()), 1..20),
    ) {
        let (bench, mut found, payers) = party(price, is_of_portal);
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
            if kind >= SPLITS {
                let sums = |of: &Reservation| (of.folio.sum(FolioItem::is_charge), of.folio.taxes(|_| true));
                prop_assert_eq!(sums(&found), sums(&before));
                let since = before.folio.lines.len();
                if is_mistake && found.folio.lines.get(since).is_some_and(|line| line.item.is_share()) {
                    reverse(&bench, &before, since as u32 + 1 + pick % 2).unwrap();
                    found = now(&bench, &before);
                    let charges = |of: &Reservation| payers.map(|payer| of.folio.sum_of(payer, FolioItem::is_charge));
                    prop_assert_eq!(charges(&found), charges(&before));
                }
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
            // The rounding difference of a night takes no discount, and nor does a share.
            let is_whole = |line: &FolioLine| line.is_taken_over() || (line.item.is_of_night() && line.amount <= 0);
            for (_, line) in found.folio.standing().filter(|(_, line)| is_whole(line)) {
                line.taxes.iter().for_each(|tax| tax.clone().add_to(&mut remaining, 1));
            }
            let reductions = found.folio.standing().map(|(_, line)| line.reduces.len() as i64).sum::<i64>();
            found.folio.taxes(|_| true).into_iter().for_each(|tax| tax.add_to(&mut remaining, -1));
            prop_assert!(remaining.iter().all(|tax| tax.amount.abs() <= reductions), "{:?}", remaining);
            let tips: i64 = found.folio.lines.iter().filter(|line| line.liability.is_some()).map(|line| line.amount).sum();
            let shares: i64 = found.folio.lines.iter().filter(|line| line.is_taken_over()).map(|line| line.amount).sum();
            prop_assert!(found.folio.sum(FolioItem::is_charge) - tips - shares <= found.folio.remainders().values().sum::<i64>());
        }
        let request = GetBalances { hotel: found.hotel, date: date(DAY).plus_days(30), ledger: None, after: None, limit: 1 };
        let accounts = bench.call(&clerk(), request).unwrap().accounts;
        prop_assert!(accounts.iter().all(|one| one.account != LedgerAccount::MovedCredit), "{:?}", accounts);
    }
}
