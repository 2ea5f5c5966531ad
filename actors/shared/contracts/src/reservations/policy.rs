//! The cancellation policy of a stay, and its fees.

use domain::pricing::{round, share};
use domain::{Currency, Penalty, StayDates};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use super::{Quote, tourist_taxes_with_vat};

/// The cancellation policy for identical rooms, with the deadlines for their stay.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Policy {
    /// Cancellation is free until this instant; `None`: it is never free.
    pub free_until: Option<Timestamp>,
    /// The fee after that.
    pub penalty: Penalty,
    /// Guests and partners can cancel until this instant: the end of the check-in day at the hotel. After it only the hotel
    /// can, until check-out.
    pub guest_until: Timestamp,
    /// Further fees, each with the time after which it applies. The highest applicable fee is charged.
    pub steps: Vec<(Timestamp, Penalty)>,
    /// The minimum fee, as a share of the price. It preserves a fee measured in nights when a change gives
    /// the stay cheaper first nights. For example, a one-night fee of 200 does not fall to 100 when the guest
    /// adds an earlier night at 100.
    pub fee_min: Option<Share>,
    /// The nights that were booked when a fee started to apply, and that no change has given up; `None` if these are all
    /// nights of the stay. A guest who gives up the last of them has moved the stay, and owes a fee in nights in full.
    pub fixed_nights: Option<StayDates>,
    /// Set by the first change after a cancellation fee has started to apply.
    pub discounts: Option<BookedDiscounts>,
}

/// The stay as booked when a cancellation fee started to apply. Its nights keep that stay's discounts, and no
/// change can earn them a larger one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookedDiscounts {
    pub stay: StayDates,
    pub promo_code: Option<String>,
    /// The nights that no change has given up. They keep their discounts even if the stay is now too short to
    /// qualify.
    pub kept: Option<StayDates>,
    /// The discounts kept without qualifying, as a share of the price. Change fees have already recovered
    /// them.
    pub unearned: Option<Share>,
}

/// A fraction of a price. Unlike an amount, it stays correct for each room when a part is split.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Share {
    pub part: i64,
    pub whole: i64,
}

impl Share {
    /// This share of an amount, in minor units.
    pub fn of(self, amount: i64, currency: Currency) -> i64 {
        round(i128::from(amount) * i128::from(self.part), self.whole.max(1).into(), currency)
    }
}

/// A cancellation fee as shown to guests.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FeeStep {
    /// It applies after this instant; `None`: from the booking on.
    pub after: Option<Timestamp>,
    /// In minor units.
    pub amount: i64,
}

impl Policy {
    /// Whether cancellation is free at `now`.
    pub fn is_free_at(&self, now: Timestamp) -> bool {
        self.penalties_at(now).all(Penalty::is_zero)
    }

    /// The fees that apply at `now`.
    pub fn penalties_at(&self, now: Timestamp) -> impl Iterator<Item = Penalty> {
        self.all().filter(move |(after, _)| after.is_none_or(|after| now > after)).map(|(_, penalty)| penalty)
    }

    fn all(&self) -> impl Iterator<Item = (Option<Timestamp>, Penalty)> {
        let steps = self.steps.iter().map(|(after, penalty)| (Some(*after), *penalty));
        [(self.free_until, self.penalty)].into_iter().chain(steps)
    }
}

impl Quote {
    /// The cancellation fees for all rooms together, in order of time, each higher than the last. Empty if
    /// cancellation is always free.
    pub fn fee_steps(&self) -> Vec<FeeStep> {
        let deadlines = self.parts().iter().flat_map(|part| part.policy.all()).map(|(after, _)| after);
        let mut steps: Vec<FeeStep> = Vec::new();
        for after in deadlines.collect::<std::collections::BTreeSet<_>>() {
            let amount =
                self.penalty_at(Timestamp(after.map_or(i64::MIN, |after| after.millis().saturating_add(1))));
            if amount > steps.last().map_or(0, |step| step.amount) {
                steps.push(FeeStep { after, amount });
            }
        }
        steps
    }

    /// The first of [`Self::fee_steps`], in minor units.
    pub fn penalty(&self) -> i64 {
        self.fee_steps().first().map_or(0, |step| step.amount)
    }

    /// The cancellation fee of all rooms at `now`, in minor units.
    pub fn penalty_at(&self, now: Timestamp) -> i64 {
        self.parts().iter().map(|part| part.fee_for(part.fee_base(), now)).fold(0, i64::saturating_add)
    }

    /// The fee at `now` for giving up the amount `given_up` of a part's [`Self::fee_base`], in minor units.
    pub fn fee_for(&self, given_up: i64, now: Timestamp) -> i64 {
        self.highest_fee(given_up, self.policy.penalties_at(now))
    }

    /// A part's cancellation fee at `now`, ignoring percentage fees, in minor units.
    pub fn fee_in_nights(&self, now: Timestamp) -> i64 {
        let in_nights = self.policy.penalties_at(now).filter(|penalty| matches!(penalty, Penalty::Nights(_)));
        self.highest_fee(self.fee_base(), in_nights)
    }

    fn highest_fee(&self, given_up: i64, penalties: impl Iterator<Item = Penalty>) -> i64 {
        let sum = |nights: usize| self.nightly.iter().take(nights).copied().map(i128::from).sum::<i128>();
        let fee = |penalty| match penalty {
            Penalty::Percent(percent) => share(given_up, percent, self.currency),
            Penalty::Nights(nights) => {
                round(i128::from(given_up) * sum(nights.into()), sum(usize::MAX).max(1), self.currency)
            }
        };
        penalties
            .map(fee)
            .fold(self.policy.fee_min.map_or(0, |least| least.of(given_up, self.currency)), i64::max)
    }

    /// The amount that fees are calculated on. It is the total less extras, tourist taxes and their VAT,
    /// which are owed only for nights actually stayed.
    pub fn fee_base(&self) -> i64 {
        let tourist_taxes = tourist_taxes_with_vat(&self.taxes, self.currency);
        self.total - self.extras_total() - tourist_taxes.iter().map(|tax| tax.amount).sum::<i64>()
    }
}
