//! The stored form of the books: sums by measure. The journal, balances and reports are read from them.

use std::collections::BTreeMap;

use domain::{Date, Percent, ReservationId, TaxKey};
use serde::{Deserialize, Serialize};

use super::{DaySeal, JournalEntry, JournalPosting, LedgerAccount, Origin, PaymentKind, Subject};

/// A group of room nights. Each night is in one group of each kind. Stored: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Breakdown {
    /// By the name under which it was booked.
    RoomType(String),
    /// By [`Source::name`](super::Source::name).
    Source(String),
    /// ISO 3166-1 alpha-2; `None` if it is not known. Only [`Measure::Guests`] and [`Measure::Arrivals`] have it.
    Country(Option<String>),
}

/// The meaning of a sum. Amounts are in minor units. Stored: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Measure {
    /// In a [`JournalRow`]: a posting of an entry, with its rate.
    Posting(Subject, LedgerAccount, Option<Percent>),
    /// The sum of all postings to an account at a rate. Credits are negative.
    Account(LedgerAccount, Option<Percent>),
    /// In balances: the part of [`Self::Account`] that belongs to a reservation, for deposits and guests.
    Ledger(ReservationId, LedgerAccount, Option<Percent>),
    /// Without meals, taxes and discounts.
    RoomRevenue(Breakdown),
    /// By the name of the source.
    Commission(String),
    /// The amount on which a tax with this rate and name is due. Without a rate: the nights of persons.
    TaxBase(TaxKey, Option<Percent>, String),
    /// The nights of the persons who owe a tourist tax.
    TaxableNights(TaxKey),
    /// The nights of all persons. Those that are not taxable are exempt.
    PersonNights,
    Received(PaymentKind),
    Refunded(PaymentKind),
    RoomsSold(Breakdown),
    /// The rooms sold whose price is 0: it is unknown, or they are complimentary.
    RoomsWithoutPrice(Breakdown),
    /// The persons who stay the night.
    Guests(Breakdown),
    /// The persons whose first night it is.
    Arrivals(Breakdown),
    /// The rooms that were booked on a day (in UTC), less those that were cancelled then. Only recent days are kept.
    PickUp(Date),
    /// By the name of the room type, without the rooms that are out of order.
    RoomsAvailable(String),
    /// The rooms that are out of order, by the name of their type.
    RoomsClosed(String),
    /// The nights of the persons for whom a tourist tax with this name is waived.
    WaivedNights(TaxKey, String),
}

impl Measure {
    /// Whether it describes a night, and so is frozen with it. A later change to any other measure counts on the day on which it is made.
    pub const fn is_of_night(&self) -> bool {
        matches!(
            self,
            Self::RoomsSold(_)
                | Self::RoomsWithoutPrice(_)
                | Self::Guests(_)
                | Self::Arrivals(_)
                | Self::PickUp(_)
                | Self::RoomsAvailable(_)
                | Self::RoomsClosed(_)
        )
    }
}

/// Sums by measure. None is 0.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Figures(pub BTreeMap<Measure, i64>);

impl Figures {
    /// Sums wrap, so that no input can make a turn fail, and entries always balance.
    pub fn add(&mut self, measure: Measure, amount: i64) {
        use std::collections::btree_map::Entry;
        match self.0.entry(measure) {
            _ if amount == 0 => {}
            Entry::Vacant(free) => drop(free.insert(amount)),
            Entry::Occupied(sum) if sum.get().wrapping_add(amount) == 0 => drop(sum.remove()),
            Entry::Occupied(mut sum) => *sum.get_mut() = sum.get().wrapping_add(amount),
        }
    }

    pub fn add_all(&mut self, other: Self) {
        if self.is_empty() {
            *self = other;
            return;
        }
        other.0.into_iter().for_each(|(measure, amount)| self.add(measure, amount));
    }

    /// Adds an entry with two postings that have no rate.
    pub fn transfer(&mut self, subject: Subject, debit: LedgerAccount, credit: LedgerAccount, amount: i64) {
        self.add(Measure::Posting(subject, debit, None), amount);
        self.add(Measure::Posting(subject, credit, None), amount.wrapping_neg());
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn get(&self, measure: &Measure) -> i64 {
        self.0.get(measure).copied().unwrap_or(0)
    }

    /// The sum of the measures that are `wanted`.
    pub fn sum(&self, wanted: &dyn Fn(&Measure) -> bool) -> i64 {
        self.0
            .iter()
            .filter(|(measure, _)| wanted(measure))
            .fold(0, |sum, (_, amount)| sum.wrapping_add(*amount))
    }

    /// The same with each [`Measure::Posting`] added to its [`Measure::Account`].
    #[must_use]
    pub fn by_account(&self) -> Self {
        let mut sums = Self::default();
        for (measure, amount) in &self.0 {
            let measure = match measure {
                Measure::Posting(_, account, rate) => Measure::Account(account.clone(), *rate),
                other => other.clone(),
            };
            sums.add(measure, *amount);
        }
        sums
    }
}

/// All that one origin has added to the books on one day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JournalRow {
    pub origin: Origin,
    /// None of them [is of a night](Measure::is_of_night).
    pub figures: Figures,
    /// The figures of the days before the origin was entered. Only the balances of its payers count, as an opening entry.
    pub opening: Figures,
}

impl JournalRow {
    pub fn new(origin: Origin) -> Self {
        Self { origin, figures: Figures::default(), opening: Figures::default() }
    }

    /// Its figures with its opening entry.
    pub fn posted(&self) -> Figures {
        let mut all = self.figures.clone();
        for (measure, amount) in &self.opening.0 {
            if let Measure::Posting(_, account, rate) = measure {
                let (account, rate) = if account.is_of_payer() {
                    (account.clone(), *rate)
                } else {
                    (LedgerAccount::Opening, None)
                };
                all.add(Measure::Posting(Subject::Opening, account, rate), *amount);
            }
        }
        all
    }

    /// Its entries, by subject.
    pub fn entries(&self, date: Date) -> Vec<JournalEntry> {
        let mut entries: Vec<JournalEntry> = Vec::new();
        for (measure, amount) in self.posted().0 {
            let Measure::Posting(subject, account, rate) = measure else { continue };
            let posting = JournalPosting { account, rate, amount };
            match entries.last_mut().filter(|entry| entry.subject == subject) {
                Some(entry) => entry.postings.push(posting),
                None => {
                    entries.push(JournalEntry {
                        date,
                        origin: self.origin,
                        subject,
                        postings: vec![posting],
                    });
                }
            }
        }
        // Debits come first.
        entries.iter_mut().for_each(|entry| entry.postings.sort_by_key(|posting| posting.amount < 0));
        entries
    }
}

/// A day that the night audit has closed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClosedDay {
    pub seal: DaySeal,
    /// The sums of its rows [by account](Figures::by_account), and the statistics of its night.
    pub figures: Figures,
}
