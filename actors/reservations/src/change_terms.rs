//! The cost of changing a stay, and who may change it. Queries and turns use the same rules.
//!
//! Guests and partners can change anything while cancellation is free, and get the whole difference back. After that, or if the
//! rate plan has no free cancellation, the stay can get longer or shorter, and the nights and rooms that they give up incur its cancellation
//! fee, whatever else they add. Its dates cannot move then, and the new stay is not free to cancel either: otherwise a change would be a way around the
//! fee.

use contracts::reservations::{
    CancelledBy, ChangeStatus, InvalidField, Policy, Quote, Refusal, Reservation, Status, StayChange,
};
use domain::{Date, Money, Stay};
use protocol::Timestamp;

use crate::apply::{Caller, cancelled_by};
use crate::booking_window::BookingWindow;
use crate::calendar::Calendar;
use crate::changes::Changes;
use crate::taken::Taken;

/// The factor by which a guest's changes can raise the total of a booking that is paid at the hotel.
const UNPAID_GROWTH_MAX: i64 = 2;

/// The change of `reservation` to `quote` at `now`, the time at the hotel.
pub(crate) fn terms(
    caller: Caller<'_>,
    reservation: &Reservation,
    changes: &Changes,
    mut quote: Quote,
    penalty: Option<Money>,
    now: Timestamp,
) -> Result<StayChange, Refusal> {
    if quote.hotel != reservation.hotel() {
        return Err(Refusal::Invalid(InvalidField::OfferOfOtherHotel));
    }
    let by_hotel = cancelled_by(caller, reservation, penalty)? == CancelledBy::Hotel;
    let old = &reservation.quote;
    if is_same(old, &quote) {
        return Err(Refusal::NothingChanges);
    }
    quote.policy = policy(reservation, &quote, by_hotel, now);
    let cheaper = old.total - quote.total;
    // An unpaid amount is neither refunded nor kept.
    let paid = (cheaper - changes.due_at_hotel).max(0);
    let kept = match reservation.status {
        Status::Held if penalty.is_some_and(|fee| fee.amount != 0) => {
            return Err(Refusal::Invalid(InvalidField::FeeOfHold));
        }
        // Nothing is paid yet: the new total is.
        Status::Held => return Ok(preview(old.total, quote)),
        Status::Confirmed | Status::CheckedIn if by_hotel => kept_by_hotel(reservation, paid, penalty)?,
        Status::Confirmed => {
            let until = old.policy.guest_until;
            if now > until {
                return Err(Refusal::TooLateToChange { until });
            }
            let is_free = is_free(old, now);
            if !is_free && !contains(old.stay, quote.stay) && !contains(quote.stay, old.stay) {
                return Err(Refusal::DatesAreFixed);
            }
            let agreed = changes.agreed_total.unwrap_or(old.total);
            if reservation.due_at_hotel() > 0 && quote.total > agreed.saturating_mul(UNPAID_GROWTH_MAX) {
                return Err(Refusal::UnpaidGrowsTooMuch);
            }
            let percent = if is_free { 0 } else { old.policy.penalty_percent };
            let given_up = (given_up(old, &quote) - changes.due_at_hotel).max(0);
            domain::pricing::share(given_up, percent, old.currency)
        }
        status @ (Status::CheckedIn
        | Status::CheckedOut
        | Status::Expired
        | Status::Cancelled
        | Status::NoShow) => return Err(Refusal::WrongStatus { status }),
    };
    // Nothing is paid before the guest is at the hotel, and the new total is due there.
    if reservation.due_at_hotel() > 0 {
        return Ok(preview(old.total, quote));
    }
    let (back, dearer) = ((cheaper - kept).max(0), (kept - cheaper).max(0));
    let less_due = back.min(changes.due_at_hotel);
    let more_due = if by_hotel { dearer } else { 0 };
    let due_at_hotel = changes.due_at_hotel - less_due + more_due;
    // After a refund by staff, the hotel still keeps what a cancellation would leave it.
    let fee_left =
        if by_hotel || is_free(old, now) { 0 } else { quote.penalty().min(quote.total - due_at_hotel) };
    let refundable = changes.refundable(reservation) - changes.kept - kept - fee_left;
    let refund = (back - less_due).min(refundable.max(0));
    Ok(StayChange {
        penalty: kept,
        refund,
        refunded_before: back - less_due - refund,
        payable: dearer - more_due,
        due_at_hotel,
        ..preview(old.total, quote)
    })
}

/// The price of the nights and rooms that `new` lacks, with their taxes but without tourist taxes.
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
    domain::pricing::round(
        i128::from(surplus(old, new)) * i128::from(old.fee_base()),
        nights.into(),
        old.currency,
    )
}

fn preview(total_before: i64, quote: Quote) -> StayChange {
    StayChange {
        status: ChangeStatus::Preview,
        quote,
        total_before,
        penalty: 0,
        refund: 0,
        payable: 0,
        due_at_hotel: 0,
        expires_at: None,
        paid_as: None,
        payment: None,
        refunded_before: 0,
    }
}

/// Whether two quotes are of the same stay at the same price.
pub(crate) fn is_same(one: &Quote, other: &Quote) -> bool {
    let of = |quote: &Quote| {
        let Quote { room_type, rate_plan, stay, rooms, guests, total, .. } = *quote;
        (room_type, rate_plan, stay, rooms, guests, total)
    };
    of(one) == of(other) && one.children == other.children
}

fn is_free(quote: &Quote, now: Timestamp) -> bool {
    let Policy { free_until, penalty_percent, .. } = quote.policy;
    penalty_percent == 0 || free_until.is_some_and(|until| now <= until)
}

/// The policy after a change to `quote` at `now`. Once a fee is due, only the hotel can lift it, by choosing another rate plan.
pub(crate) fn policy(reservation: &Reservation, quote: &Quote, by_hotel: bool, now: Timestamp) -> Policy {
    let (old, new) = (&reservation.quote, quote.policy);
    if reservation.status == Status::Held
        || is_free(old, now)
        || (by_hotel && quote.rate_plan != old.rate_plan)
    {
        return new;
    }
    let penalty_percent = new.penalty_percent.max(old.policy.penalty_percent);
    Policy { free_until: None, penalty_percent, ..new }
}

fn contains(outer: Stay, inner: Stay) -> bool {
    outer.check_in() <= inner.check_in() && inner.check_out() <= outer.check_out()
}

fn kept_by_hotel(reservation: &Reservation, difference: i64, fee: Option<Money>) -> Result<i64, Refusal> {
    let Some(fee) = fee else { return Ok(0) };
    let currency = reservation.currency();
    let increment = currency.rounding_increment();
    Err(Refusal::Invalid(if fee.currency != currency {
        InvalidField::FeeCurrency { currency }
    } else if fee.amount % increment != 0 {
        InvalidField::FeeIncrement { currency, increment }
    } else if !(0..=difference).contains(&fee.amount) {
        InvalidField::FeeAboveDifference { difference }
    } else {
        return Ok(fee.amount);
    }))
}

/// Refuses dates that cannot be booked. A check-in date that stays the same may be in the past.
pub(crate) fn check_dates(
    reservation: &Reservation,
    stay: Stay,
    window: BookingWindow,
) -> Result<(), Refusal> {
    let check_in = reservation.stay().check_in();
    if stay.check_in() != check_in && reservation.status != Status::CheckedIn {
        return window.check(stay);
    }
    let earliest = window.today.max(check_in.plus_days(1));
    if stay.check_in() != check_in || stay.check_out() < earliest {
        return Err(Refusal::InHouse { check_in, earliest });
    }
    window.check_end(stay)
}

/// Shows a calendar as it is for the guest of a reservation: its own rooms are free, and restrictions that its stay already has
/// behind it do not count. The calendar must not be written.
pub(crate) fn open_for(
    calendar: &mut Calendar,
    own: &Taken,
    reservation: &Reservation,
    stay: Stay,
    today: Date,
) {
    let (old, in_house) = (reservation.stay(), reservation.status == Status::CheckedIn);
    for night in stay.nights() {
        // A night that is over stays in the rooms that it had.
        if night < today {
            let (chunk, index) = calendar.at_mut(night);
            chunk.set_stop_sell(index, false);
        }
        if let Some(rooms) = own.get(&(calendar.room_type(), night)) {
            let (chunk, index) = calendar.at_mut(night);
            chunk.set_taken(index, chunk.taken(index).saturating_sub(*rooms));
            chunk.set_stop_sell(index, false);
        }
    }
    let (chunk, index) = calendar.at_mut(stay.check_in());
    if in_house || stay.check_in() == old.check_in() {
        chunk.set_closed_to_arrival(index, false);
    }
    if in_house || stay.length() >= old.length() {
        chunk.set_min_stay(index, 0);
    }
    if in_house || stay.check_out() == old.check_out() {
        let (chunk, index) = calendar.at_mut(stay.check_out());
        chunk.set_closed_to_departure(index, false);
    }
}
