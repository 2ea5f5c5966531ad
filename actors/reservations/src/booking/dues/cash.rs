//! Cash rounding. With a step of 0.05, a balance of 100.03 is settled by 100.05 in cash, and the hotel keeps 0.02 as a write-off.
//! Any other amount is a part payment or an excess, and is not rounded.

use contracts::reservations::{
    FolioItem, Payer, PaymentSucceeded, RefundChanged, Reservation, Totals, WriteOffKind,
};
use domain::{Hotel, HotelMethod};
use protocol::Timestamp;

use crate::Turn;
use crate::folio::Posting;
use crate::records::HOTELS;

/// The hotel, if it rounds the amounts of this method.
pub(super) fn rounding_hotel(
    turn: &Turn<'_>,
    reservation: &Reservation,
    method: Option<HotelMethod>,
) -> Option<Hotel> {
    if !method?.is_cash() {
        return None;
    }
    turn.get(&HOTELS, &reservation.hotel)
        .map(|row| row.hotel)
        .filter(|hotel| hotel.cash_step_amount.is_some())
}

/// Called after a payment is posted. It can settle its own payer, or the booker and the guests for whom it has shares.
pub(in crate::booking) fn round_payment(
    turn: &Turn<'_>,
    reservation: &mut Reservation,
    paid: &PaymentSucceeded,
    now: Timestamp,
) {
    let Some(hotel) = rounding_hotel(turn, reservation, paid.method) else { return };
    let own = FolioItem::Payment { payment: paid.payment };
    let mut totals = reservation.totals_by_payer();
    totals.retain(|payer, _| {
        reservation.folio.lines.iter().any(|line| line.item == own && line.payer == *payer)
    });
    let amount = paid.amount.amount;
    let exact = amount + totals.values().map(rest).sum::<i64>();
    let is_small = |own: &Totals| Some(rest(own).abs()) < hotel.cash_step_amount;
    if hotel.in_cash(exact) == amount && totals.values().all(is_small) {
        let posting = Posting::at(turn, reservation, now);
        for (payer, own) in totals {
            write_off(posting, reservation, payer, rest(&own), paid.by.as_deref());
        }
    }
}

/// Called after a refund is posted.
pub(in crate::booking) fn round_payout(
    turn: &Turn<'_>,
    reservation: &mut Reservation,
    before: &Reservation,
    refund: &RefundChanged,
    now: Timestamp,
) {
    let Some(payment) = before.accepted_payments().find(|payment| payment.id == refund.payment) else {
        return;
    };
    let amount = refund.sums.refunded.saturating_sub(payment.refunds.refunded);
    let known = before.billing.paid_out_of(payment.id);
    let other = refund.paid_out.iter().find(|one| !known.contains(one)).map(|one| one.method);
    let Some(hotel) = rounding_hotel(turn, reservation, other.or(payment.method)) else { return };
    let difference = rest(&reservation.totals_of(payment.payer));
    let credit = before.totals_of(payment.payer).credit;
    if amount > 0 && hotel.in_cash(credit) == amount && difference == amount - credit {
        let posting = Posting::at(turn, reservation, now);
        write_off(posting, reservation, payment.payer, difference, refund.by.as_deref());
    }
}

/// Positive if it is due, and negative for credit.
const fn rest(totals: &Totals) -> i64 {
    totals.due - totals.credit
}

fn write_off(posting: Posting, reservation: &mut Reservation, payer: Payer, rest: i64, by: Option<&str>) {
    let since = reservation.folio.lines.len();
    posting.write_off(reservation, WriteOffKind::Rounding, -rest, payer);
    if let Some(line) = reservation.folio.lines.get_mut(since) {
        line.by = by.map(str::to_owned);
    }
}
