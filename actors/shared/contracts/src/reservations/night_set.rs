//! A set of nights, stored as periods.

use domain::Date;
use serde::{Deserialize, Serialize};

use super::Nights;

/// A set of nights. Its periods are sorted, and neither overlap nor touch.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct NightSet(Vec<Nights>);

impl NightSet {
    /// Builds a set from periods in any order. A period that ends before it starts is ignored.
    pub fn of(mut periods: Vec<Nights>) -> Self {
        periods.retain(|period| period.from <= period.to);
        periods.sort_by_key(|period| period.from);
        periods.dedup_by(|next, last| {
            let is_joined = next.from <= last.to.plus_days(1);
            if is_joined {
                *last = last.span(*next);
            }
            is_joined
        });
        Self(periods)
    }

    pub fn periods(&self) -> &[Nights] {
        &self.0
    }

    /// Each night, in order.
    pub fn each(&self) -> impl Iterator<Item = Date> + '_ {
        self.0.iter().flat_map(|period| period.each())
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// From the first night to the last.
    pub fn span(&self) -> Option<Nights> {
        Some(self.0.first()?.span(*self.0.last()?))
    }

    pub fn contains(&self, night: Date) -> bool {
        self.0
            .get(self.0.partition_point(|period| period.to < night))
            .is_some_and(|period| period.from <= night)
    }

    #[must_use]
    pub fn within(&self, nights: Nights) -> Self {
        let cut =
            |period: &Nights| Nights { from: period.from.max(nights.from), to: period.to.min(nights.to) };
        Self::of(self.0.iter().map(cut).collect())
    }

    #[must_use]
    pub fn union(&self, other: &Self) -> Self {
        Self::of([self.periods(), other.periods()].concat())
    }

    #[must_use]
    pub fn intersection(&self, other: &Self) -> Self {
        self.each().filter(|night| other.contains(*night)).collect()
    }

    #[must_use]
    pub fn without(&self, other: &Self) -> Self {
        self.each().filter(|night| !other.contains(*night)).collect()
    }
}

impl FromIterator<Date> for NightSet {
    fn from_iter<I: IntoIterator<Item = Date>>(nights: I) -> Self {
        Self::of(nights.into_iter().map(|night| Nights { from: night, to: night }).collect())
    }
}

impl FromIterator<Nights> for NightSet {
    fn from_iter<I: IntoIterator<Item = Nights>>(periods: I) -> Self {
        Self::of(periods.into_iter().collect())
    }
}
