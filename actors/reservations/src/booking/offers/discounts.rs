//! The discounts on each night of an offer: for length of stay, and by promotion code.
//!
//! Once a cancellation fee applies, a change neither earns nor loses a discount on the nights already booked.
//! Earning one would refund money that the fee retains, and losing one would add to the fee. For example, if
//! seven nights earn 10% off and the guest extends six to seven, only the new night is discounted. See
//! [`BookedDiscounts`].

use contracts::reservations::{BookedDiscounts, Reservation, Status};
use domain::{Date, Promotion, StayDates};

/// The length of stay and the promotion used to price a night.
pub(super) type Discount<'a> = (u32, Option<&'a Promotion>);

/// The discounts of a stay.
#[derive(Clone, Copy)]
pub(super) struct Discounts<'a> {
    stay: StayDates,
    promotion: Option<&'a Promotion>,
    booked: Option<Booked<'a>>,
}

/// [`BookedDiscounts`], with its code resolved to a promotion.
#[derive(Clone, Copy)]
struct Booked<'a> {
    stay: StayDates,
    kept: Option<StayDates>,
    promotion: Option<&'a Promotion>,
}

impl<'a> Discounts<'a> {
    /// `find` looks up the promotion for a booked code.
    pub fn new(
        stay: StayDates,
        promotion: Option<&'a Promotion>,
        booked: Option<&BookedDiscounts>,
        find: impl Fn(&str) -> Option<&'a Promotion>,
    ) -> Self {
        let booked = booked.map(|booked| Booked {
            stay: booked.stay,
            kept: booked.kept,
            promotion: booked.promo_code.as_deref().and_then(find).filter(|one| one.applies_to(booked.stay)),
        });
        Self { stay, promotion: promotion.filter(|one| one.applies_to(stay)), booked }
    }

    /// The discounts applied to a night's price.
    pub fn on(self, night: Date) -> Discount<'a> {
        match self.booked {
            Some(booked) if booked.kept.is_some_and(|kept| has(kept, night)) => {
                (booked.stay.length(), booked.promotion)
            }
            _ => self.earned_on(night),
        }
    }

    /// The discounts on a night that the stay actually qualifies for.
    pub fn earned_on(self, night: Date) -> Discount<'a> {
        match self.booked.filter(|booked| has(booked.stay, night)) {
            Some(booked) => (
                booked.stay.length().min(self.stay.length()),
                booked.promotion.filter(|one| one.applies_to(self.stay)),
            ),
            None => (self.stay.length(), self.promotion),
        }
    }
}

/// The discount record of the `booked` rooms after a change to `stay`. `None` until a fee applies.
pub(super) fn after_change(
    booked: &Reservation,
    stay: StayDates,
    has_fee: bool,
    by_guest: bool,
) -> Option<BookedDiscounts> {
    let before = before_change(booked, has_fee)?;
    // A change by staff has no fee that recovers a lost discount, so the nights are repriced without it.
    let is_repriced = !by_guest
        && booked.status() == Status::Confirmed
        && before.unearned.is_none()
        && stay.length() < booked.dates().length();
    let overlap = |kept: StayDates| {
        StayDates::new(kept.check_in().max(stay.check_in()), kept.check_out().min(stay.check_out())).ok()
    };
    Some(BookedDiscounts {
        kept: before.kept.filter(|_| !is_repriced).and_then(overlap),
        unearned: None,
        ..before
    })
}

/// The discount record of the `booked` rooms before a change. It is created by the first change after a fee
/// applies.
pub(super) fn before_change(booked: &Reservation, has_fee: bool) -> Option<BookedDiscounts> {
    let stay = booked.dates();
    let part = &booked.parts[0];
    let first =
        || BookedDiscounts { stay, promo_code: part.promo_code.clone(), kept: Some(stay), unearned: None };
    part.policy.discounts.clone().or_else(|| has_fee.then(first))
}

fn has(stay: StayDates, night: Date) -> bool {
    (stay.check_in()..stay.check_out()).contains(&night)
}
