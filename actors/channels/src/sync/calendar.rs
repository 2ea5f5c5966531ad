//! One room during an exchange: its wanted nights, the known values at the channel manager, and the changes between them.

use std::collections::BTreeMap;

use contracts::channels::{DifferenceKind, RoomReport, SentNight};
use contracts::reservations::Nights;
use domain::Date;
use protocol::codec;
use use_cases::channel_rates::{ChannelNight, NightRates};

use super::adapter::{Change, RemoteCalendar, RemoteNight, Restrictions};

/// The changes that a write may contain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Selection {
    /// An availability of 0. Any other number may be a rise, if the channel manager has an unread booking.
    Closings,
    /// The nights on which nothing but prices has changed.
    Prices,
    All,
}

#[derive(Default)]
pub(super) struct Calendar {
    nights: Vec<Night>,
    compared: Option<Nights>,
    differences: Vec<(Nights, DifferenceKind)>,
}

struct Night {
    wanted: ChannelNight,
    /// `wanted` in the form of the next two.
    target: SentNight,
    stored: SentNight,
    remote: SentNight,
}

impl Calendar {
    pub fn new(wanted: Vec<ChannelNight>, sent: &BTreeMap<Date, SentNight>) -> Self {
        let night = |wanted: ChannelNight| {
            let stored = sent.get(&wanted.date).copied().unwrap_or_default();
            Night { target: summary(Some(wanted.available), &wanted.rates), wanted, stored, remote: stored }
        };
        Self { nights: wanted.into_iter().map(night).collect(), ..Self::default() }
    }

    /// `None` if there is nothing to send or to read.
    pub fn span(&self) -> Option<Nights> {
        Some(Nights { from: self.nights.first()?.wanted.date, to: self.nights.last()?.wanted.date })
    }

    /// Neighbouring nights with the same values are one change.
    pub fn changes(&self, selection: Selection) -> Vec<Change> {
        let mut changes: Vec<Change> = Vec::new();
        for change in self.nights.iter().filter_map(|night| night.change(selection)) {
            match changes.last_mut() {
                Some(last)
                    if last.nights.to.plus_days(1) == change.nights.from
                        && (last.available, last.restrictions, &last.prices)
                            == (change.available, change.restrictions, &change.prices) =>
                {
                    last.nights.to = change.nights.to;
                }
                _ => changes.push(change),
            }
        }
        changes
    }

    pub fn needs_availability(&self) -> bool {
        self.nights.iter().any(Night::needs_availability)
    }

    /// Unless the write is confirmed, its values are unknown.
    pub fn written(&mut self, changes: &[Change], is_confirmed: bool) {
        for change in changes {
            let first = self.nights.partition_point(|night| night.wanted.date < change.nights.from);
            for night in
                self.nights[first..].iter_mut().take_while(|night| night.wanted.date <= change.nights.to)
            {
                let new = if is_confirmed { night.target } else { SentNight::default() };
                night.remote = SentNight {
                    available: change.available.map_or(night.remote.available, |_| new.available),
                    restrictions: change.restrictions.map_or(night.remote.restrictions, |_| new.restrictions),
                    prices: change.prices.as_ref().map_or(night.remote.prices, |_| new.prices),
                };
            }
        }
    }

    /// Takes the values that were read. One that is neither the last known nor the wanted one is a difference.
    pub fn compare(&mut self, asked: Nights, remote: &RemoteCalendar) {
        self.compared = Some(asked);
        let absent = RemoteNight::default();
        // The positions of the differences that reach the previous night.
        let mut open: Vec<usize> = Vec::new();
        for night in &mut self.nights {
            let date = night.wanted.date;
            let extend = |kind: DifferenceKind| {
                let at =
                    open.iter().copied().find(|at| self.differences[*at].1 == kind).unwrap_or_else(|| {
                        self.differences.push((Nights { from: date, to: date }, kind));
                        self.differences.len() - 1
                    });
                self.differences[at].0.to = date;
                at
            };
            open = night.compare(remote.get(&date).unwrap_or(&absent)).into_iter().map(extend).collect();
        }
    }

    /// Unless all bookings are known, one of them may explain another availability.
    pub fn report(mut self, room: String, knows_bookings: bool) -> RoomReport {
        self.differences
            .retain(|(_, kind)| knows_bookings || !matches!(kind, DifferenceKind::Availability { .. }));
        let changed = self.nights.iter().filter(|night| night.remote != night.stored);
        let unsent = self.nights.iter().filter(|night| night.remote != night.target);
        RoomReport {
            room,
            sent: changed.map(|night| (night.wanted.date, night.remote)).collect(),
            compared: self.compared,
            backlog: unsent.map(Night::alone).reduce(Nights::span),
            is_urgent: self.nights.iter().any(|night| night.change(Selection::Closings).is_some()),
            differences: self.differences,
        }
    }
}

impl Night {
    const fn alone(&self) -> Nights {
        Nights { from: self.wanted.date, to: self.wanted.date }
    }

    fn needs_availability(&self) -> bool {
        self.remote.available != self.target.available || self.remote.restrictions != self.target.restrictions
    }

    fn change(&self, selection: Selection) -> Option<Change> {
        let Self { wanted, target, remote, .. } = self;
        match selection {
            Selection::Closings => (wanted.available == 0 && remote.available != Some(0)).then(|| Change {
                nights: self.alone(),
                available: Some(0),
                restrictions: None,
                prices: None,
            }),
            // A price alone could put a night on sale without its restrictions.
            Selection::Prices if self.needs_availability() => None,
            Selection::Prices | Selection::All => (remote != target).then(|| Change {
                nights: self.alone(),
                available: self.needs_availability().then_some(wanted.available),
                restrictions: (remote.restrictions != target.restrictions).then(|| (&wanted.rates).into()),
                prices: (remote.prices != target.prices).then(|| wanted.rates.prices.clone()),
            }),
        }
    }

    fn compare(&mut self, theirs: &RemoteNight) -> Vec<DifferenceKind> {
        fn is_unexpected<T: PartialEq>(read: Option<T>, known: Option<T>, target: Option<T>) -> bool {
            known.is_some() && read != known && read != target
        }
        // An overbooked night stays negative there, so that one cancellation does not reopen it.
        let mut read = summary(theirs.available.map(|rooms| rooms.max(0)), &theirs.rates);
        read.restrictions = read.restrictions.filter(|_| !theirs.is_overridden);
        let known = std::mem::replace(&mut self.remote, read);
        let mut found = Vec::new();
        if is_unexpected(read.available, known.available, self.target.available) {
            found.push(DifferenceKind::Availability {
                ours: self.wanted.available,
                theirs: theirs.available.unwrap_or(0),
            });
        }
        if is_unexpected(read.restrictions, known.restrictions, self.target.restrictions) {
            found.push(DifferenceKind::Restrictions);
        }
        if is_unexpected(read.prices, known.prices, self.target.prices) {
            let ours = &self.wanted.rates.prices;
            let theirs = &theirs.rates.prices;
            for price in ours.keys().chain(theirs.keys().filter(|price| !ours.contains_key(*price))) {
                let ours = ours.get(price).copied();
                let theirs = theirs.get(price).copied();
                if ours != theirs {
                    found.push(DifferenceKind::Price { price: price.clone(), ours, theirs });
                }
            }
        }
        found
    }
}

fn summary(available: Option<i32>, rates: &NightRates) -> SentNight {
    SentNight {
        available,
        restrictions: Some(digest(&Restrictions::from(rates))),
        prices: Some(digest(&rates.prices)),
    }
}

pub(super) fn digest(value: &impl serde::Serialize) -> u64 {
    codec::hash128(&[&codec::encode(value)]) as u64
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rates(amount: i64) -> NightRates {
        NightRates { prices: [("1".to_owned(), amount)].into(), ..NightRates::default() }
    }

    /// Each night was sent with 3 rooms at 100.
    fn calendar(wanted: &[(i32, i64)]) -> Calendar {
        let wanted = wanted.iter().zip(0..).map(|(&(available, amount), day)| ChannelNight {
            date: Date(day),
            available,
            rates: rates(amount),
        });
        Calendar::new(
            wanted.collect(),
            &(0..9).map(|day| (Date(day), summary(Some(3), &rates(100)))).collect(),
        )
    }

    #[test]
    fn only_closings_and_prices_are_sent_before_the_bookings_are_read() {
        let calendar = calendar(&[(0, 100), (0, 100), (3, 100), (2, 90), (3, 90)]);
        let changes = |selection| -> Vec<_> {
            let changes = calendar.changes(selection).into_iter();
            changes
                .map(|one| (one.nights.from.0, one.nights.to.0, one.available, one.prices.is_some()))
                .collect()
        };
        assert_eq!(changes(Selection::Closings), [(0, 1, Some(0), false)]);
        assert_eq!(changes(Selection::Prices), [(4, 4, None, true)]);
        assert_eq!(
            changes(Selection::All),
            [(0, 1, Some(0), false), (3, 3, Some(2), true), (4, 4, None, true)]
        );
    }

    #[test]
    fn an_unconfirmed_write_stays_in_the_backlog_and_its_value_is_unknown() {
        let mut calendar = calendar(&[(3, 100), (0, 100)]);
        calendar.written(&calendar.changes(Selection::All), false);
        let report = calendar.report(String::new(), true);
        assert_eq!(report.sent, [(Date(1), summary(None, &rates(100)))]);
        assert_eq!((report.backlog, report.is_urgent), (Some(Nights { from: Date(1), to: Date(1) }), true));
    }

    #[test]
    fn an_unsent_change_and_an_overbooked_night_are_no_differences() {
        let mut calendar = calendar(&[(3, 100), (3, 100), (2, 90), (0, 100)]);
        let night = |(rooms, amount)| RemoteNight {
            available: Some(rooms),
            rates: rates(amount),
            is_overridden: false,
        };
        let remote = (0..).map(Date).zip([(3, 80), (3, 80), (3, 100), (-1, 100)].map(night)).collect();
        calendar.compare(crate::link::ALL_NIGHTS, &remote);
        let report = calendar.report(String::new(), true);
        let kind = DifferenceKind::Price { price: "1".to_owned(), ours: Some(100), theirs: Some(80) };
        assert_eq!(report.differences, [(Nights { from: Date(0), to: Date(1) }, kind)]);
        assert_eq!(report.backlog, Some(Nights { from: Date(0), to: Date(2) }));
    }
}
