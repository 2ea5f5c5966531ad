//! The cost of changing a stay, and who may change it. Queries and turns use the same rules.
//!
//! Guests and partners can change anything while cancellation is free, and get the whole difference back. After that, or if the
//! rate plan has no free cancellation, the stay can get longer or shorter, and the nights and rooms that they give up incur its cancellation
//! fee, whatever else they add. Its dates cannot move then, and the new stay is not free to cancel either: otherwise a change would be a way around the
//! fee.

use contracts::reservations::{
    CancelledBy, ChangeStatus, GetOffers, InvalidField, Policy, PreviewChange, Quote, Refusal, Reservation,
    Status, StayChange, TimelineEvent,
};
use domain::{Date, Hotel, Obstacle, RatePlanId, StayDates};
use protocol::Timestamp;

use super::kept_nights;
use crate::booking::cancel::{Caller, cancelled_by, checked_fee};
use crate::booking::hold::check_quote;
use crate::folio::Posting;
use crate::inventory::booking_window::BookingWindow;
use crate::inventory::calendar::Calendar;
use crate::inventory::taken::Taken;

/// The factor by which a guest's changes can raise the total of a booking that is paid at the hotel.
const UNPAID_GROWTH_MAX: i64 = 2;

/// The change of `reservation` at `now`, the time at the hotel.
pub(crate) fn terms(
    caller: Caller<'_>,
    reservation: &Reservation,
    hotel: &Hotel,
    request: PreviewChange,
    now: Timestamp,
) -> Result<StayChange, Refusal> {
    let PreviewChange { mut quote, penalty, keep_price, .. } = request;
    check_quote(&quote, quote.stay.length())?;
    if quote.hotel != reservation.hotel {
        return Err(Refusal::Invalid(InvalidField::OfferOfOtherHotel));
    }
    if keep_price && (!caller.is_staff || penalty.is_some() || reservation.status() == Status::Held) {
        return Err(Refusal::Invalid(InvalidField::KeepPrice));
    }
    let by_hotel = keep_price || cancelled_by(caller, reservation, penalty)? == CancelledBy::Hotel;
    let old = &reservation.as_quote();
    if !kept_nights::are_kept(&quote, old) {
        return Err(Refusal::OfferExpired);
    }
    if is_same(old, &quote) {
        return Err(Refusal::NothingChanges);
    }
    quote.policy = policy(reservation, &quote, by_hotel, now);
    if keep_price {
        kept_nights::keep_price(&mut quote, reservation, hotel);
    }
    let cheaper = old.fee_base() - quote.fee_base();
    let has_open_night = quote.first_open_night() < quote.stay.check_out();
    let pays_later =
        reservation.has_event(TimelineEvent::PayAtHotel) && reservation.totals().due_for_stay > 0;
    let fee = match reservation.status() {
        Status::Held if penalty.is_some_and(|fee| fee.amount != 0) => {
            return Err(Refusal::Invalid(InvalidField::FeeOfHold));
        }
        // Nothing is paid yet: the new total is.
        Status::Held => return Ok(preview(old.total, quote)),
        Status::Confirmed | Status::CheckedIn if keep_price && has_open_night => 0,
        // No night is left that could take the price.
        Status::Confirmed | Status::CheckedIn if keep_price => cheaper.max(0),
        Status::Confirmed | Status::CheckedIn if by_hotel => {
            let difference = cheaper.max(0);
            checked_fee(reservation, penalty, difference, InvalidField::FeeAboveDifference { difference })?
        }
        Status::Confirmed => {
            check_guests_change(reservation, &quote, pays_later, now)?;
            reservation.fee_for(given_up(old, &quote), now)
        }
        status @ (Status::CheckedIn
        | Status::CheckedOut
        | Status::Expired
        | Status::Cancelled
        | Status::NoShow) => {
            return Err(Refusal::WrongStatus { status });
        }
    };
    let discount_used = (cheaper - fee).clamp(0, reservation.folio.discount().max(0));
    let mut change = StayChange { penalty: fee, discount_used, ..preview(old.total, quote) };
    if !by_hotel && !pays_later {
        change.payable = change.difference().max(0);
    }
    let mut changed = reservation.clone();
    Posting { now, today: old.stay.check_in() }.change(&mut changed, &change);
    let totals = changed.totals();
    Ok(StayChange {
        refund: totals.refundable,
        due_at_hotel: (totals.due_for_stay - change.payable).max(0),
        ..change
    })
}

fn check_guests_change(
    reservation: &Reservation,
    quote: &Quote,
    pays_later: bool,
    now: Timestamp,
) -> Result<(), Refusal> {
    let (dates, until) = (reservation.dates(), reservation.policy.guest_until);
    if now > until {
        return Err(Refusal::TooLateToChange { until });
    }
    if !reservation.policy.is_free_at(now) && !contains(dates, quote.stay) && !contains(quote.stay, dates) {
        return Err(Refusal::DatesAreFixed);
    }
    let agreed = reservation.changes.agreed_total.unwrap_or(reservation.booked_total());
    if pays_later && quote.total > agreed.saturating_mul(UNPAID_GROWTH_MAX) {
        return Err(Refusal::UnpaidGrowsTooMuch);
    }
    Ok(())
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
        payment: None,
        discount_used: 0,
    }
}

/// Whether two quotes are of the same stay at the same price.
pub(crate) fn is_same(one: &Quote, other: &Quote) -> bool {
    let of = |quote: &Quote| {
        let Quote { room_type, rate_plan, stay, rooms, guests, total, .. } = *quote;
        (room_type, rate_plan, stay, rooms, guests, total)
    };
    of(one) == of(other) && one.children == other.children && one.extras == other.extras
}

/// The policy after a change to `quote` at `now`. Once a fee is due, only the hotel can lift it, by choosing another rate plan.
pub(crate) fn policy(reservation: &Reservation, quote: &Quote, by_hotel: bool, now: Timestamp) -> Policy {
    let (old, new) = (reservation.policy, quote.policy);
    if reservation.status() == Status::Held
        || old.is_free_at(now)
        || (by_hotel && quote.rate_plan != reservation.rate_plan())
    {
        return new;
    }
    let penalty_percent = new.penalty_percent.max(old.penalty_percent);
    Policy { free_until: None, penalty_percent, ..new }
}

fn contains(outer: StayDates, inner: StayDates) -> bool {
    outer.check_in() <= inner.check_in() && inner.check_out() <= outer.check_out()
}

/// Refuses dates that cannot be booked. A check-in date that stays the same may be in the past.
pub(crate) fn check_dates(
    reservation: &Reservation,
    stay: StayDates,
    window: BookingWindow,
) -> Result<(), Refusal> {
    let check_in = reservation.dates().check_in();
    if stay.check_in() != check_in && reservation.status() != Status::CheckedIn {
        return window.check(stay);
    }
    let earliest = window.today.max(check_in.plus_days(1));
    if stay.check_in() != check_in || stay.check_out() < earliest {
        return Err(Refusal::InHouse { check_in, earliest });
    }
    window.check_end(stay)
}

/// Whether a change is offered although a restriction of the rate plan forbids such a stay: the reservation has this rate
/// plan, and the change does not make the restriction's case worse.
pub(crate) fn is_waived(
    obstacle: Obstacle,
    reservation: &Reservation,
    plan: RatePlanId,
    request: &GetOffers,
    by_guest: bool,
) -> bool {
    let (old, stay) = (reservation.dates(), request.stay);
    let is_as_booked = match obstacle {
        // Or one early night would open the rate for any number of rooms and nights.
        Obstacle::Window if by_guest => contains(old, stay) && request.rooms <= reservation.rooms(),
        Obstacle::Window | Obstacle::Arrival => stay.check_in() == old.check_in(),
        Obstacle::Departure => stay.check_out() == old.check_out(),
        Obstacle::TooShort => stay.check_in() == old.check_in() && stay.length() >= old.length(),
        Obstacle::TooLong => stay.check_in() == old.check_in() && stay.length() <= old.length(),
    };
    plan == reservation.rate_plan() && (is_as_booked || reservation.status() == Status::CheckedIn)
}

/// Shows a calendar as it is for the guest of a reservation: its own rooms are free, and restrictions that its stay already has
/// behind it do not count. The calendar must not be written.
pub(crate) fn open_for(
    calendar: &mut Calendar,
    own: &Taken,
    reservation: &Reservation,
    stay: StayDates,
    today: Date,
) {
    let (old, in_house) = (reservation.dates(), reservation.status() == Status::CheckedIn);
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
