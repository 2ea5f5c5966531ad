//! The choices of an early departure, each with the amount that it leaves to pay or to refund.

use contracts::reservations::{CheckOut, PreviewCheckOut, Reservation, Status};
use domain::Money;
use serde_json::{Value, json};

use crate::desk::frame::Desk;
use crate::kit::format::{self, money};
use crate::kit::{PageContext, text};

/// `None` unless the guest is in the house and has nights left.
pub(super) async fn view(context: &PageContext, desk: &Desk, reservation: &Reservation) -> Option<Value> {
    let today =
        format::today_in(context.hotel_now, &desk.hotel.time_zone).max(reservation.dates().check_in());
    if reservation.status() != Status::CheckedIn || today >= reservation.departure() {
        return None;
    }
    let currency = reservation.currency;
    let price = |amount| money(context.locale, Money::new(amount, currency));
    let whole = reservation.folio.nights_from(today);
    let by_policy = reservation.departure_fee(today, context.hotel_now);
    let (mut fees, mut choices) = (Vec::new(), Vec::new());
    for fee in [by_policy, 0, whole] {
        if fees.contains(&fee) {
            continue;
        }
        fees.push(fee);
        let check_out = CheckOut {
            reservation: reservation.id,
            stay: None,
            penalty: Some(Money::new(fee, currency)),
            keep_price: false,
            expect: None,
        };
        let after = context.client().call(&desk.call, PreviewCheckOut { check_out }).await.ok()?.totals();
        let terms = match fee {
            0 => text!(context.locale, "desk-no-fee"),
            _ if fee == whole => text!(context.locale, "desk-charge-remaining-nights"),
            _ => text!(context.locale, "desk-rate-fee", amount = price(fee)),
        };
        let outcome = match (after.refundable, after.due) {
            (0, 0) => text!(context.locale, "desk-balance-settled"),
            (0, due) => text!(context.locale, "desk-amount-to-pay", amount = price(due)),
            (refund, _) => text!(context.locale, "desk-refund-at-day-end", amount = price(refund)),
        };
        choices.push(json!({ "fee": format!("{fee} {currency}"), "text": format!("{terms}: {outcome}") }));
    }
    let left = text!(
        context.locale,
        "desk-remaining-nights-cost",
        date = format::day(context.locale, today),
        amount = price(whole)
    );
    Some(json!({ "left": left, "choices": choices }))
}
