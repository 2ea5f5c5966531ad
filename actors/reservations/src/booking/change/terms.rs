//! The cost of changing a stay, and who may change it. Queries and turns use the same rules.
//!
//! While cancellation is free, guests and partners can change anything and get the whole difference back.
//! After that, or on a rate without free cancellation, they can extend or shorten the stay but not move it.
//! Dropped nights and rooms incur the cancellation fee, whatever else is added, and the new stay is not free
//! to cancel either. Otherwise a change would be a way around the fee. [`fees`] calculates the amount. A rate plan
//! with better terms is then not sold at all, because the guest would pay for terms that the booking does not get.

use contracts::reservations::{
    BookedDiscounts, CancelledBy, ChangeStatus, ChangeStay, FolioItem, InvalidField, Owner, PaymentSchedule,
    Policy, Quote, Refusal, Reservation, Status, StayChange,
};
use domain::{Hotel, Penalty};
use protocol::{Principal, Timestamp};

use super::dates::contains;
use super::{discounted, fees, kept_nights};
use crate::booking::cancel::{cancelled_by, fee_within};
use crate::booking::compulsory_charges;
use crate::booking::sale::hold::check_quote;
use crate::folio::Posting;
use crate::frame::access;

/// The factor by which a guest's changes can raise the total of a booking that [is paid later](pays_later).
const UNPAID_GROWTH_MAX: i64 = 2;

/// The terms of a change to `reservation` at `now`, the time at the hotel.
pub(crate) fn terms(
    caller: &Principal,
    reservation: &Reservation,
    hotel: &Hotel,
    request: ChangeStay,
    now: Timestamp,
) -> Result<StayChange, Refusal> {
    let ChangeStay { mut quote, penalty, keep_price, .. } = request;
    check_quote(&quote, quote.stay.length())?;
    check_offer(reservation, &quote)?;
    let is_staff = access::is_desk(caller, reservation.hotel);
    // An option holds specific rooms for longer than a visitor could, so only staff can change it.
    if reservation.open_option().is_some() && !is_staff {
        return Err(Refusal::WrongStatus { status: Status::Held });
    }
    if keep_price && (!is_staff || penalty.is_some() || reservation.status() == Status::Held) {
        return Err(Refusal::Invalid(InvalidField::KeepPrice));
    }
    let by_hotel = keep_price || cancelled_by(caller, reservation, penalty)? == CancelledBy::Hotel;
    let old = &reservation.as_quote();
    match_parts(&mut quote, reservation, old)?;
    if !compulsory_charges::fit_stays(&quote, reservation) {
        return Err(Refusal::OfferExpired);
    }
    if is_same(old, &quote) {
        return Err(Refusal::NothingChanges);
    }
    for part in quote.parts_mut().iter_mut().filter(|part| !part.is_kept) {
        let Some(booked_part) = reservation.part(part.part_number) else { continue };
        let booked = reservation.only(booked_part);
        if !by_hotel {
            limit_discounts(part, &booked, now)?;
        }
        keep_terms(part, &booked, by_hotel, now)?;
        if keep_price {
            kept_nights::keep_price(part, &booked, hotel);
        }
    }
    let mut quote = quote.added_up().map_err(Refusal::Invalid)?;
    if keep_price {
        quote = discounted::adjust_parts(reservation, quote, now, |part, booked, before, after| {
            kept_nights::deduct_lapsed_discounts(part, booked, hotel, before, after);
        })?;
    }
    let quote = discounted::adjust_parts(reservation, quote, now, |part, booked, before, after| {
        keep_fee(after, booked, before, by_hotel, now);
        part.policy.clone_from(&after.policy);
    })?;
    let before = reservation.discounted(old.clone());
    let after = discounted::after_change(reservation, &quote, now);
    let cheaper = before.fee_base() - after.fee_base();
    let has_open_night = quote.changed_parts().any(|part| part.first_open_night() < part.stay.check_out());
    let pays_later = pays_later(reservation);
    let fee = match reservation.status() {
        Status::Held if penalty.is_some_and(|fee| fee.amount != 0) => {
            return Err(Refusal::Invalid(InvalidField::FeeOfHold));
        }
        // Nothing has been paid yet, so the guest simply pays the new total.
        Status::Held => return Ok(preview(old.total, quote)),
        Status::Confirmed | Status::CheckedIn if keep_price && has_open_night => 0,
        // No night remains to carry the price, so the difference becomes a fee.
        Status::Confirmed | Status::CheckedIn if keep_price => cheaper.max(0),
        Status::Confirmed | Status::CheckedIn if by_hotel => {
            fee_within(reservation, penalty, cheaper.max(0))?
        }
        Status::Confirmed => {
            let fee = guests_fee(reservation, &before, &after, now)?;
            let agreed = reservation.changes.agreed_total.unwrap_or(old.total);
            if pays_later && quote.total > agreed.saturating_mul(UNPAID_GROWTH_MAX) {
                return Err(Refusal::UnpaidGrowsTooMuch);
            }
            fee
        }
        status @ (Status::CheckedIn
        | Status::CheckedOut
        | Status::Expired
        | Status::Cancelled
        | Status::NoShow) => {
            return Err(Refusal::WrongStatus { status });
        }
    };
    Ok(settle(reservation, quote, fee, !by_hotel && !pays_later, now))
}

/// Refuses an offer of another hotel, and any offer for a day use.
pub(super) fn check_offer(reservation: &Reservation, quote: &Quote) -> Result<(), Refusal> {
    if quote.hotel != reservation.hotel {
        return Err(Refusal::Invalid(InvalidField::OfferOfOtherHotel));
    }
    (!reservation.terms.is_day_use).ok_or(Refusal::Invalid(InvalidField::DayUseFixed))
}

/// Whether a guest's change takes effect without a card payment: the deposit has a due date, or the hotel
/// made the booking without a card.
fn pays_later(reservation: &Reservation) -> bool {
    let is_open = reservation.is_on_credit() || reservation.totals().due_for_stay > 0;
    reservation.terms.deposit.is_some()
        || (matches!(reservation.booker.owner, Owner::Hotel(_)) && reservation.dues.card.is_none() && is_open)
}

/// The change to `quote` with this fee, and the resulting payment or refund. With `pays_first`, the amount
/// that falls due must be paid before the change takes effect.
pub(super) fn settle(
    reservation: &Reservation,
    quote: Quote,
    fee: i64,
    pays_first: bool,
    now: Timestamp,
) -> StayChange {
    let old = reservation.as_quote();
    let mut change = StayChange { penalty: fee, ..preview(old.total, quote) };
    let mut changed = reservation.clone();
    Posting::on(now, old.stay.check_in()).change(&mut changed, &change);
    change.discount_used = reservation.folio.discount_on_stay() - changed.folio.discount_on_stay();
    // The booker is not charged for nights that a company or another guest pays for.
    let of_others = |version: &Reservation| {
        let lines =
            version.folio.lines.iter().filter(|line| line.payer != contracts::reservations::Payer::Booker);
        lines
            .filter(|line| line.item.is_charge())
            .map(|line| line.amount - version.folio.amount_for(line, FolioItem::is_due_at_hotel))
            .sum::<i64>()
    };
    let difference = change.difference() - (of_others(&changed) - of_others(reservation));
    let due = if changed.is_on_credit() {
        // Stricter terms or an earlier arrival can make more than the price difference fall due. The fee is
        // collected afterwards.
        let overdue = changed.overdue_at(now);
        difference.min(overdue).max(overdue - reservation.overdue_at(now) - fee)
    } else {
        difference
    };
    let payable = if pays_first && due >= *old.currency.charge_limits().start() { due } else { 0 };
    let totals = changed.totals();
    let released = |version: &Reservation| version.booked_total() - version.total().amount;
    StayChange {
        released: released(&changed),
        released_before: released(reservation),
        payable,
        refund: totals.refundable,
        due_at_hotel: (totals.due_for_stay - payable).max(0),
        ..change
    }
}

/// Refuses a quote whose parts do not match the reservation's current parts. A hold can change to any rooms.
fn match_parts(quote: &mut Quote, reservation: &Reservation, old: &Quote) -> Result<(), Refusal> {
    if quote.combined.is_empty() && old.combined.is_empty() {
        quote.part_number = old.part_number;
    }
    let parts = |quote: &Quote| quote.parts().iter().map(|part| part.part_number).collect::<Vec<_>>();
    if reservation.status() != Status::Held && parts(quote) != parts(old) {
        let is_for_change = quote.changed_room.is_some() || quote.parts().iter().any(|part| part.is_kept);
        return Err(if is_for_change {
            Refusal::OfferExpired
        } else {
            Refusal::Invalid(InvalidField::ChooseRoom)
        });
    }
    let is_current = |part: &Quote| match reservation.part(part.part_number) {
        Some(booked_part) if part.is_kept => *part == kept_nights::kept(reservation, booked_part),
        Some(booked_part) => {
            !reservation.has_ended(booked_part)
                && kept_nights::are_kept(part, &reservation.quote_of(booked_part))
        }
        None => !part.is_kept,
    };
    let is_current =
        !quote.is_kept && kept_nights::are_kept(quote, old) && quote.combined.iter().all(is_current);
    if is_current { Ok(()) } else { Err(Refusal::OfferExpired) }
}

/// The fee for a guest's change between two discounted quotes, or a refusal if the guest may not make it.
fn guests_fee(reservation: &Reservation, old: &Quote, new: &Quote, now: Timestamp) -> Result<i64, Refusal> {
    let until = old.policy.guest_until;
    if now > until {
        return Err(Refusal::TooLateToChange { until });
    }
    let mut fee = 0;
    let mut least = 0;
    for (old, new) in old.parts().iter().zip(new.parts()).filter(|(_, new)| !new.is_kept) {
        if !old.policy.is_free_at(now) && !contains(old.stay, new.stay) && !contains(new.stay, old.stay) {
            return Err(Refusal::DatesAreFixed);
        }
        let of_policy = fees::policy_fee(old, new, now);
        let lost = fees::discount_lost(old, new);
        (fee, least) = (fee + of_policy.max(lost), least + lost);
    }
    // A lost discount is part of the price, so it is owed even if nothing has been paid.
    Ok(fee.min(reservation.policy_fee_max()).max(least))
}

/// A guest can also change to an offer for a new booking, whose prices ignore the [`BookedDiscounts`].
/// Refuses such an offer if its discounts may be higher than the booked ones.
fn limit_discounts(quote: &mut Quote, booked: &Reservation, now: Timestamp) -> Result<(), Refusal> {
    let old = &booked.parts[0];
    if booked.status() == Status::Held || old.policy.is_free_at(now) || quote.policy.discounts.is_some() {
        return Ok(());
    }
    let (stay, code) = match &old.policy.discounts {
        Some(discounts) => (discounts.stay, &discounts.promo_code),
        None => (booked.dates(), &old.promo_code),
    };
    let has_new_code = quote.promo_code.is_some() && quote.promo_code != *code;
    if quote.savings > 0 && (has_new_code || quote.stay.length() > stay.length()) {
        return Err(Refusal::Invalid(InvalidField::OfferForNewBooking));
    }
    quote.policy.discounts =
        Some(BookedDiscounts { stay, promo_code: quote.promo_code.clone(), kept: None, unearned: None });
    Ok(())
}

pub(crate) fn preview(total_before: i64, quote: Quote) -> StayChange {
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
        cancelled_room: None,
        released: 0,
        released_before: 0,
    }
}

/// Whether two quotes are of the same stay at the same price.
pub(crate) fn is_same(one: &Quote, other: &Quote) -> bool {
    let rooms_and_party = |quote: &Quote| {
        let Quote { room_type, rate_plan, stay, rooms, guests, ref children, .. } = *quote;
        (room_type, rate_plan, stay, rooms, guests, children.clone())
    };
    one.parts().iter().map(rooms_and_party).eq(other.parts().iter().map(rooms_and_party))
        && one.total == other.total
        && one.extras == other.extras
}

/// Sets the cancellation policy and payment schedule that identical rooms have after the change.
/// Refuses another rate plan whose own terms the guest would not get.
pub(crate) fn keep_terms(
    quote: &mut Quote,
    booked: &Reservation,
    by_hotel: bool,
    now: Timestamp,
) -> Result<(), Refusal> {
    let is_held = booked.status() == Status::Held;
    if is_held && booked.terms.option_until.is_none() {
        return Ok(());
    }
    let old = &booked.parts[0];
    let is_same_plan = quote.rate_plan == booked.rate_plan();
    if is_same_plan && booked.terms.has_own_policy {
        quote.policy = moved(&old.policy, &quote.policy);
    }
    if !is_held && keeps_fee(quote, booked, by_hotel, now) {
        if !is_same_plan && has_better_terms(quote, booked, now) {
            return Err(Refusal::TermsAreFixed);
        }
        quote.policy = stricter(&old.policy, &quote.policy);
    }
    // The hotel cannot make a guest pay earlier than agreed, nor can a guest pay later once a fee applies.
    let keeps_payment = if by_hotel {
        quote.payment.due < old.payment.due
    } else {
        quote.payment.due > old.payment.due && !old.policy.is_free_at(now)
    };
    let is_agreed = matches!(booked.booker.owner, Owner::Hotel(_)) || booked.terms.deposit.is_some();
    if is_same_plan || keeps_payment || is_agreed || quote.payment.needs_transfer() {
        let moved_secs = i64::from(quote.stay.check_in().0 - booked.dates().check_in().0) * 86_400;
        let charge_at = old.payment.charge_at.map(|at| at.plus_secs(moved_secs));
        quote.payment = PaymentSchedule { charge_at, ..old.payment };
    } else if quote.payment.due.saves_card() && booked.dues.card.is_none() {
        // The payment of a change saves no card.
        by_hotel.ok_or(Refusal::NeedsSavedCard)?;
        quote.payment = PaymentSchedule::default();
    }
    Ok(())
}

/// Whether the quote has a lower fee than the booked policy would give it, now or later, or is paid later.
fn has_better_terms(quote: &Quote, booked: &Reservation, now: Timestamp) -> bool {
    let old = &booked.parts[0];
    let kept = Quote { policy: stricter(&old.policy, &quote.policy), ..quote.clone() };
    let rises = kept.fee_steps().into_iter().filter_map(|step| Some(step.after?.plus_secs(1).max(now)));
    // Close to the arrival a transfer gives way to payment at the hotel, also on another room's rate of the booked name.
    let is_paid_later =
        quote.payment.due > old.payment.due && quote.plan_name != booked.lead_stay().plan_name;
    is_paid_later || rises.chain([now]).any(|at| quote.penalty_at(at) < kept.penalty_at(at))
}

/// Carries the uncharged part of a fee in nights over from the `old` quote to one that has its final prices.
pub(crate) fn keep_fee(quote: &mut Quote, booked: &Reservation, old: &Quote, by_hotel: bool, now: Timestamp) {
    if booked.status() != Status::Held && keeps_fee(quote, booked, by_hotel, now) {
        fees::carry_over(old, quote, by_hotel, now);
    }
}

/// Once a fee is due, only the hotel can lift it, by choosing another rate plan. A free stay has no fee to keep.
fn keeps_fee(quote: &Quote, booked: &Reservation, by_hotel: bool, now: Timestamp) -> bool {
    let may_lift = by_hotel || booked.booked_total() == 0;
    !booked.parts[0].policy.is_free_at(now) && (quote.rate_plan == booked.rate_plan() || !may_lift)
}

/// The fees of the `old` policy, with its deadlines shifted to the arrival date of the `new` one.
fn moved(old: &Policy, new: &Policy) -> Policy {
    let later = |at: Timestamp| at.plus_secs(new.guest_until.seconds() - old.guest_until.seconds());
    let steps = old.steps.iter().map(|(after, penalty)| (later(*after), *penalty)).collect();
    Policy { free_until: old.free_until.map(later), penalty: old.penalty, steps, ..new.clone() }
}

/// A policy with the fees of both. It keeps the deadline of the `old` one, which has passed, unless the `new` one is never free.
fn stricter(old: &Policy, new: &Policy) -> Policy {
    let free_until = new.free_until.and(old.free_until);
    let mut steps = [old.steps.as_slice(), &new.steps].concat();
    let penalty = match (old.penalty, new.penalty) {
        (Penalty::Percent(old), Penalty::Percent(new)) => Penalty::Percent(old.max(new)),
        (Penalty::Nights(old), Penalty::Nights(new)) => Penalty::Nights(old.max(new)),
        (old, new) => {
            steps.push((free_until.unwrap_or_default(), old));
            new
        }
    };
    steps.sort();
    steps.dedup();
    Policy { free_until, penalty, steps, ..new.clone() }
}
