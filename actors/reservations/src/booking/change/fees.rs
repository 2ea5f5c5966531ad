//! The fee for a guest's change after free cancellation has ended. No sequence of changes costs less than
//! making the same change in one step, and cancelling after a change costs no less than cancelling straight
//! away.
//!
//! For example, with a 50% cancellation fee, shortening four nights at 100 to three costs 50. Cancelling the
//! rest costs 150, so the guest pays 200, as for cancelling all four.
//!
//! Shortening a stay is free of a fee in nights, as long as the rest covers that fee and has one of the nights that were
//! booked. Otherwise a guest could move fixed dates for free, by adding 30 nights and then dropping the first 30.

use contracts::reservations::{Quote, Share};
use domain::pricing::{round, share};
use domain::{Penalty, StayDates};
use protocol::Timestamp;

use super::dates::contains;

/// The share of the cancellation fee that falls due when identical rooms change from `old` to `new`.
pub(super) fn policy_fee(old: &Quote, new: &Quote, now: Timestamp) -> i64 {
    if only_adds_nights(old, new) {
        return 0;
    }
    let percent = |penalty| if let Penalty::Percent(percent) = penalty { percent } else { 0 };
    let percent = old.policy.penalties_at(now).map(percent).max().unwrap_or(0);
    let left = if fixed_nights(old, new).is_some() { left_in_nights(old, new, now) } else { 0 };
    let in_nights = old.fee_in_nights(now) - left;
    share(given_up(old, new), percent, old.currency).max(in_nights)
}

/// The discount that the booked nights keep although the changed stay no longer qualifies for it. This is the
/// minimum fee, so that the stay costs no less than if it had been booked that way.
pub(super) fn discount_lost(old: &Quote, new: &Quote) -> i64 {
    let unearned = |quote: &Quote| {
        let share = quote.policy.discounts.as_ref().and_then(|discounts| discounts.unearned);
        share.map_or(0, |share| share.of(quote.fee_base(), quote.currency))
    };
    if only_adds_nights(old, new) { 0 } else { (unearned(new) - unearned(old)).max(0) }
}

/// Carries the uncharged part of a fee in nights over to the new stay as a minimum fee, because the new
/// stay's first nights may be cheaper. `new` must have its final prices. A guest who has moved the stay has paid the whole fee,
/// and all its new nights are fixed.
pub(super) fn carry_over(old: &Quote, new: &mut Quote, by_hotel: bool, now: Timestamp) {
    let fixed = fixed_nights(old, new);
    new.policy.fixed_nights = fixed.filter(|fixed| *fixed != new.stay);
    new.policy.fee_min = None;
    let left = if by_hotel || fixed.is_some() { left_in_nights(old, new, now) } else { 0 };
    if left > new.fee_in_nights(now) {
        new.policy.fee_min = Some(Share { part: left, whole: new.fee_base() });
    }
}

/// The [fixed nights](contracts::reservations::Policy::fixed_nights) that a change keeps, if there are any.
fn fixed_nights(old: &Quote, new: &Quote) -> Option<StayDates> {
    let fixed = old.policy.fixed_nights.unwrap_or(old.stay);
    StayDates::new(fixed.check_in().max(new.stay.check_in()), fixed.check_out().min(new.stay.check_out()))
        .ok()
}

/// The part of a fee in nights that the change does not charge: the share of the remaining rooms, capped at
/// their price.
fn left_in_nights(old: &Quote, new: &Quote, now: Timestamp) -> i64 {
    let of_rooms = i128::from(old.fee_in_nights(now)) * i128::from(new.rooms.min(old.rooms));
    round(of_rooms, old.rooms.into(), old.currency).min(new.fee_base())
}

/// Extending a stay is free of fees, even if it earns a discount that lowers the price.
fn only_adds_nights(old: &Quote, new: &Quote) -> bool {
    contains(new.stay, old.stay)
        && (old.rate_plan, old.rooms, old.guests, &old.children)
            == (new.rate_plan, new.rooms, new.guests, &new.children)
}

/// The price of the nights and rooms that the change drops, including taxes other than tourist taxes.
fn given_up(old: &Quote, new: &Quote) -> i64 {
    let price_in = |quote: &Quote, night| {
        quote.priced_nights().find(|(own, _)| *own == night).map_or(0, |(_, price)| price)
    };
    let surplus = |one: &Quote, other: &Quote| -> i64 {
        one.priced_nights().map(|(night, price)| (price - price_in(other, night)).max(0)).sum()
    };
    if surplus(new, old) == 0 {
        return (old.fee_base() - new.fee_base()).max(0);
    }
    let nights = old.nightly.iter().sum::<i64>().max(1);
    round(i128::from(surplus(old, new)) * i128::from(old.fee_base()), nights.into(), old.currency)
}
