//! The choice that staff makes for a refund beyond the payer's credit. Goodwill is a discount, which makes the credit that the refund
//! then pays out.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{
    BeyondCredit, CashRefusal, ExplainRefund, FolioLine, InvalidField, Payer, PrepareRefund, PreparedRefund,
    ReceivedPayment, Refusal, Reservation,
};
use contracts::scope;
use domain::{Money, PaymentId};

use super::cash;
use super::discounts::named_lines;
use super::postings::{checked_reason, open_for_corrections, sign};
use crate::booking::find;
use crate::books::cash_book::by_hand;
use crate::folio::Posting;
use crate::folio::discounts::{left, rank};
use crate::folio::remainders::NAMED;
use crate::frame::access;
use crate::records::RESERVATIONS;
use crate::{Turn, frame};

#[group::handler]
fn prepare_refund(turn: &mut Turn<'_>, request: &PrepareRefund) -> Result<PreparedRefund, Refusal> {
    let mut reservation = find(turn, request.reservation).ok_or(Refusal::NoSuchReservation)?;
    if !turn.caller().has_scope(scope::CLUSTER_MANAGE) {
        access::require(turn.caller(), reservation.hotel, scope::REFUNDS_WRITE)?;
    }
    let payment = payment_of(&reservation, request.payment)?;
    let named = charges_of(&reservation, payment.payer, &request.lines)?;
    let remainders = reservation.folio.remainders();
    let of_lines: i64 = named.iter().filter_map(|number| remainders.get(number)).sum();
    let amount = request.amount.unwrap_or(if named.is_empty() { request.left } else { of_lines });
    let increment = reservation.currency.rounding_increment();
    let out_of_range = |max| Refusal::Invalid(InvalidField::Amount { min: increment, max, increment });
    if !(1..=request.left).contains(&amount) {
        return Err(out_of_range(request.left));
    }
    if request.method.or(payment.method).is_some_and(|method| method.is_cash()) && !request.allows_overdraft {
        let balance = by_hand::cash(turn, reservation.hotel);
        if amount > balance.amount {
            return Err(CashRefusal::Overdraft { balance }.into());
        }
    }
    // A rejected payment is not on the folio, and is owed back in full.
    if payment.is_rejected() {
        return Ok(PreparedRefund { amount, discount: None });
    }
    // The payment was voided, and `payments` has lost that change.
    if !payment.is_accepted() {
        return Err(Refusal::NoSuchPayment);
    }
    let unreported = unreported(&reservation, payment.payer, request);
    let credit = (reservation.totals_of(payment.payer).credit - unreported).max(0);
    let beyond = amount - credit;
    let hotel = cash::rounding_hotel(turn, &reservation, request.method.or(payment.method));
    let is_rounded = hotel.is_some_and(|hotel| hotel.in_cash(credit) == amount);
    let choice = request.beyond_credit.or((!named.is_empty()).then_some(BeyondCredit::Discount));
    let before = reservation.clone();
    for own in reservation.billing.payments.iter_mut().filter(|own| own.id == payment.id) {
        own.prepared = own.captured - (request.left - amount).min(own.captured);
    }
    match choice.filter(|_| beyond > 0 && !is_rounded) {
        None if beyond > 0 && !is_rounded => {
            Err(Refusal::BeyondCredit { credit: Money::new(credit, reservation.currency) })
        }
        None | Some(BeyondCredit::DueAgain) => {
            // Not a new version: the prepared amount appears in no response.
            turn.put(&RESERVATIONS, &reservation.id, &reservation);
            Ok(PreparedRefund { amount, discount: None })
        }
        Some(BeyondCredit::Discount) => {
            let posting =
                open_for_corrections(turn, &reservation, crate::frame::clock::now(turn, reservation.hotel))?;
            let reason = checked_reason(request.reason.as_deref())?;
            let since = reservation.folio.lines.len();
            lower(posting, &mut reservation, payment.payer, beyond, &named)
                .map_err(|max| out_of_range(credit + max))?;
            // No writes above this line, no refusals below it.
            let after = sign(turn, reservation, since, reason, posting).reservation;
            super::credit::audit_goodwill(turn, &before, &after, beyond);
            Ok(PreparedRefund { amount, discount: Some(since as u32 + 1) })
        }
    }
}

#[group::handler]
fn explain_refund(turn: &mut Turn<'_>, request: &ExplainRefund) -> Result<Reservation, Refusal> {
    let (mut reservation, now) = frame::open(turn, request)?;
    let payment = payment_of(&reservation, request.payment)?;
    // A retry, because the first reply was lost.
    if payment.unexplained == 0 {
        return Ok(reservation);
    }
    let posting = open_for_corrections(turn, &reservation, now)?;
    let reason = checked_reason(request.reason.as_deref())?;
    let since = reservation.folio.lines.len();
    if request.beyond_credit == BeyondCredit::Discount {
        let increment = reservation.currency.rounding_increment();
        lower(posting, &mut reservation, payment.payer, payment.unexplained, &BTreeSet::new())
            .map_err(|max| Refusal::Invalid(InvalidField::Amount { min: increment, max, increment }))?;
        let folio = &mut reservation.folio;
        folio.left_to_staff -=
            if payment.payer == Payer::Booker { payment.unexplained.min(folio.left_to_staff) } else { 0 };
    }
    // No writes above this line, no refusals below it.
    reservation
        .billing
        .payments
        .iter_mut()
        .filter(|own| own.id == payment.id)
        .for_each(|own| own.unexplained = 0);
    Ok(sign(turn, reservation, since, reason, posting).reservation)
}

/// The refunds and voids of a payer's payments that `payments` has made, and whose reports have not arrived yet.
fn unreported(reservation: &Reservation, payer: Payer, request: &PrepareRefund) -> i64 {
    let mut at_payments: BTreeMap<_, _> = request.others.iter().copied().collect();
    at_payments.insert(request.payment, request.left);
    let own = reservation.accepted_payments().filter(|payment| payment.payer == payer);
    own.filter_map(|payment| Some(payment.left() - (*at_payments.get(&payment.id)?).clamp(0, payment.left())))
        .sum()
}

fn payment_of(reservation: &Reservation, id: PaymentId) -> Result<ReceivedPayment, Refusal> {
    reservation
        .billing
        .payments
        .iter()
        .find(|payment| payment.id == id)
        .copied()
        .ok_or(Refusal::NoSuchPayment)
}

/// Whether a payer's money can have paid for a line. The booker's also pays for other guests.
fn is_paid_by(line: &FolioLine, payer: Payer) -> bool {
    line.payer == payer || (payer == Payer::Booker && line.payer.company().is_none())
}

fn charges_of(reservation: &Reservation, payer: Payer, lines: &[u32]) -> Result<BTreeSet<u32>, Refusal> {
    let named = named_lines(reservation, lines, None, None).map_err(Refusal::Invalid)?;
    let is_foreign =
        |number: &&u32| reservation.folio.line(**number).is_some_and(|line| !is_paid_by(line, payer));
    match named.iter().find(is_foreign) {
        Some(&number) => Err(Refusal::Invalid(InvalidField::DiscountLine { number })),
        None => Ok(named),
    }
}

/// Takes `amount` off the `named` charges, or else off the payer's own before those of other guests. The error is the most that they allow.
fn lower(
    posting: Posting,
    reservation: &mut Reservation,
    payer: Payer,
    amount: i64,
    named: &BTreeSet<u32>,
) -> Result<(), i64> {
    let order = |number: u32, line: &FolioLine| {
        if named.is_empty() {
            is_paid_by(line, payer).then(|| rank(line) + if line.payer == payer { 0 } else { 10 })
        } else {
            named.contains(&number).then_some(NAMED)
        }
    };
    let max = left(reservation, &order);
    if amount > max {
        return Err(max);
    }
    posting.discount(reservation, amount, &order);
    posting.take_back_overpaid_shares(reservation);
    Ok(())
}
