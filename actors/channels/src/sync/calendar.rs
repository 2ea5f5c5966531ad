//! One room during an exchange: its wanted nights, the known values at the channel manager, and the changes between them.

use std::collections::BTreeMap;

use contracts::channels::{DifferenceKind, MissCause, RoomReport, SentNight};
use contracts::reservations::Nights;
use domain::Date;
use protocol::{Timestamp, codec};
use use_cases::channel_rates::{ChannelNight, NightRates};

use super::adapter::{Change, RemoteCalendar, RemoteNight, Restrictions};
use super::misses;

/// The positions in [`SentNight::values`].
const AVAILABLE: usize = 0;
const RESTRICTIONS: usize = 1;
const PRICES: usize = 2;
/// A night is closed altogether once a closed rate was found with its price so often.
const PRICE_KEPT_TIMES: u32 = 3;

/// The changes that a write may contain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Selection {
    /// An availability of 0. Any other number may be a rise, if the channel manager has an unread booking.
    Closings,
    /// The nights on which nothing but prices has changed.
    Prices,
    All,
}

/// The outcome of a write.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Written {
    Unanswered,
    Rejected,
    Confirmed,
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
    summary: SentNight,
    stored: SentNight,
    remote: SentNight,
    /// Whether this exchange has read an unexpected availability.
    has_other_availability: bool,
    now: Timestamp,
}

impl Calendar {
    pub fn new(wanted: Vec<ChannelNight>, sent: &BTreeMap<Date, SentNight>, now: Timestamp) -> Self {
        let night = |wanted: ChannelNight| {
            let stored = sent.get(&wanted.date).copied().unwrap_or_default();
            let summary = summary(Some(wanted.available), &wanted.rates);
            let mut night =
                Night { wanted, summary, stored, remote: stored, has_other_availability: false, now };
            // The wanted availability depends on the miss of the prices.
            for at in [PRICES, RESTRICTIONS, AVAILABLE] {
                let target = night.target().values()[at];
                night.remote.misses[at].take_if(|miss| miss.read == target);
            }
            night
        };
        Self { nights: wanted.into_iter().map(night).collect(), ..Self::default() }
    }

    /// Has refused values written again now.
    pub fn end_pauses(&mut self) {
        for Night { remote, now, .. } in &mut self.nights {
            remote.misses.iter_mut().flatten().for_each(|miss| miss.retry_at = miss.retry_at.min(*now));
        }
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
                            == (change.available, change.restrictions, &change.prices)
                        && last.removes_twice == change.removes_twice =>
                {
                    last.nights.to = change.nights.to;
                }
                _ => changes.push(change),
            }
        }
        changes
    }

    /// Whether the bookings have to be known: to write an availability, or to explain one.
    pub fn needs_availability(&self) -> bool {
        self.nights.iter().any(|night| night.needs_availability() || night.has_other_availability)
    }

    /// Unless the write is confirmed, its values are unknown.
    pub fn written(&mut self, changes: &[Change], outcome: Written) {
        for change in changes {
            let first = self.nights.partition_point(|night| night.wanted.date < change.nights.from);
            for night in
                self.nights[first..].iter_mut().take_while(|night| night.wanted.date <= change.nights.to)
            {
                let new = if outcome == Written::Confirmed { night.target() } else { SentNight::default() };
                night.remote = SentNight {
                    available: change.available.map_or(night.remote.available, |_| new.available),
                    restrictions: change.restrictions.map_or(night.remote.restrictions, |_| new.restrictions),
                    prices: change.prices.as_ref().map_or(night.remote.prices, |_| new.prices),
                    is_rejected: outcome == Written::Rejected,
                    misses: night.remote.misses,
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
        for night in self.nights.iter_mut().filter(|night| night.has_other_availability && !knows_bookings) {
            night.remote.misses[AVAILABLE] = night.stored.misses[AVAILABLE];
        }
        let changed = self.nights.iter().filter(|night| night.remote != night.stored);
        let unsent = self.nights.iter().filter(|night| night.due().contains(&true));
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

    /// How often in a row a closed rate was found with its price.
    fn times_price_kept(&self) -> u32 {
        self.remote.misses[PRICES]
            .filter(|miss| miss.cause == MissCause::PriceKept)
            .map_or(0, |miss| miss.times)
    }

    fn available(&self) -> i32 {
        if self.times_price_kept() >= PRICE_KEPT_TIMES { 0 } else { self.wanted.available }
    }

    fn target(&self) -> SentNight {
        SentNight { available: Some(self.available()), ..self.summary }
    }

    /// For each value, whether it differs and is not in a pause.
    fn due(&self) -> [bool; 3] {
        let remote = self.remote.values();
        let target = self.target().values();
        std::array::from_fn(|at| {
            let is_paused = self.remote.misses[at].is_some_and(|miss| {
                (Some(miss.expected), miss.read) == (target[at], remote[at]) && miss.retry_at > self.now
            });
            remote[at] != target[at] && !is_paused
        })
    }

    fn needs_availability(&self) -> bool {
        let due = self.due();
        // The availability of a night without prices cannot be read, so its first price must not reveal an old one.
        let is_hidden = || self.remote.prices == Some(digest(&BTreeMap::<String, i64>::new()));
        due[AVAILABLE] || due[RESTRICTIONS] || (due[PRICES] && is_hidden())
    }

    fn change(&self, selection: Selection) -> Option<Change> {
        let due = self.due();
        let rates = &self.wanted.rates;
        match selection {
            Selection::Closings => (self.available() == 0 && due[AVAILABLE]).then(|| Change {
                nights: self.alone(),
                available: Some(0),
                restrictions: None,
                prices: None,
                removes_twice: false,
            }),
            // A price alone could put a night on sale without its restrictions.
            Selection::Prices if self.needs_availability() => None,
            Selection::Prices | Selection::All => due.contains(&true).then(|| Change {
                nights: self.alone(),
                available: self.needs_availability().then_some(self.available()),
                restrictions: due[RESTRICTIONS].then(|| rates.into()),
                prices: due[PRICES].then(|| rates.prices.clone()),
                removes_twice: self.times_price_kept() > 0,
            }),
        }
    }

    fn compare(&mut self, theirs: &RemoteNight) -> Vec<DifferenceKind> {
        let known = self.remote;
        let ours = self.available();
        let target = self.target().values();
        // An overbooked night stays negative there, so that one cancellation does not reopen it.
        let mut read = summary(theirs.available.map(|rooms| rooms.max(0)), &theirs.rates);
        read.restrictions = read.restrictions.filter(|_| !theirs.is_overridden);
        // A night without prices reads as sold out, whatever was written.
        let is_hidden = theirs.rates.prices.is_empty() && theirs.available.unwrap_or(0) == 0;
        if is_hidden {
            read.available = known.available;
        }
        let has_closed_rate =
            theirs.rates.prices.keys().any(|price| !self.wanted.rates.prices.contains_key(price));
        let causes = [
            if read.available > Some(ours) { MissCause::MoreRooms } else { MissCause::FewerRooms },
            MissCause::Restrictions,
            if has_closed_rate { MissCause::PriceKept } else { MissCause::OtherPrice },
        ];
        self.remote = SentNight { misses: known.misses, ..read };
        let mut differences = Vec::new();
        for (at, value) in read.values().into_iter().enumerate() {
            if value == target[at] {
                self.remote.misses[at] = None;
                continue;
            }
            let expected = known.values()[at].or(target[at].filter(|_| known.is_rejected));
            let Some(expected) = expected.filter(|one| Some(*one) != value) else { continue };
            if at == AVAILABLE && is_hidden {
                continue;
            }
            let miss = misses::next(known.misses[at], causes[at], expected, value, self.now);
            self.remote.misses[at] = Some(miss);
            self.has_other_availability |= at == AVAILABLE;
            match at {
                _ if misses::is_refused(&miss) => {}
                AVAILABLE => {
                    differences
                        .push(DifferenceKind::Availability { ours, theirs: theirs.available.unwrap_or(0) });
                }
                RESTRICTIONS => differences.push(DifferenceKind::Restrictions),
                _ => differences.extend(other_prices(&self.wanted.rates.prices, &theirs.rates.prices)),
            }
        }
        differences
    }
}

fn other_prices(ours: &BTreeMap<String, i64>, theirs: &BTreeMap<String, i64>) -> Vec<DifferenceKind> {
    let difference = |price: &String| {
        let ours = ours.get(price).copied();
        let theirs = theirs.get(price).copied();
        (ours != theirs).then(|| DifferenceKind::Price { price: price.clone(), ours, theirs })
    };
    let prices = ours.keys().chain(theirs.keys().filter(|price| !ours.contains_key(*price)));
    prices.filter_map(difference).collect()
}

fn summary(available: Option<i32>, rates: &NightRates) -> SentNight {
    SentNight {
        available,
        restrictions: Some(digest(&Restrictions::from(rates))),
        prices: Some(digest(&rates.prices)),
        ..SentNight::default()
    }
}

pub(super) fn digest(value: &impl serde::Serialize) -> u64 {
    codec::hash128(&[&codec::encode(value)]) as u64
}

#[cfg(test)]
mod tests;
