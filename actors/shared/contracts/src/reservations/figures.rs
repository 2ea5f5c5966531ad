//! The stored form of the books: sums by measure. The journal, balances and reports are read from them.

use std::collections::BTreeMap;

use domain::{Date, Percent, ReservationId, RoomTypeId, TaxKey};
use serde::{Deserialize, Serialize};

use super::{DaySeal, JournalEntry, JournalPosting, LedgerAccount, Origin, PaymentKind, Subject};

/// A group of room nights. Each night is in one group of each kind. Stored: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Breakdown {
    /// The type that was sold, also after an upgrade.
    RoomType { room_type: RoomTypeId },
    /// By [`Source::name`](super::Source::name).
    Source { source: String },
    /// ISO 3166-1 alpha-2; `None` if it is not known. Only [`Measure::Guests`] and [`Measure::Arrivals`] have it.
    Country { country: Option<String> },
}

/// A measure of a night that can be [corrected](Measure::Correction). Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Statistic {
    RoomsSold,
    RoomsWithoutPrice,
    Guests,
    Arrivals,
    RoomRevenue,
}

/// Identifies a sum in the books. Amounts are in minor units. Stored: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Measure {
    /// In a [`JournalRow`]: a posting of an entry, with its rate.
    Posting {
        subject: Subject,
        account: LedgerAccount,
        rate: Option<Percent>,
    },
    /// The sum of all postings to an account at a rate. Credits are negative.
    Account {
        account: LedgerAccount,
        rate: Option<Percent>,
    },
    /// In balances: the part of [`Self::Account`] that belongs to a reservation, for deposits and guests.
    Ledger {
        reservation: ReservationId,
        account: LedgerAccount,
        rate: Option<Percent>,
    },
    /// Without meals, taxes and discounts.
    RoomRevenue {
        group: Breakdown,
    },
    /// By the name of the source.
    Commission {
        source: String,
    },
    /// The taxable amount for the tax at this rate. If there is no rate, the number of person-nights.
    TaxBase {
        tax: TaxKey,
        rate: Option<Percent>,
    },
    /// The person-nights that are liable to a tourist tax.
    TaxableNights {
        tax: TaxKey,
    },
    /// All person-nights, taxable and exempt.
    PersonNights,
    Received {
        kind: PaymentKind,
    },
    Refunded {
        kind: PaymentKind,
    },
    RoomsSold {
        group: Breakdown,
    },
    /// Rooms sold at a price of 0, because they are complimentary or the price is unknown.
    RoomsWithoutPrice {
        group: Breakdown,
    },
    /// The persons who stay the night.
    Guests {
        group: Breakdown,
    },
    /// The guests who arrive that day.
    Arrivals {
        group: Breakdown,
    },
    /// The rooms that were booked on a day (in UTC), less those that were cancelled then. Only recent days are kept.
    PickUp {
        day: Date,
    },
    /// Without the rooms that are out of order.
    RoomsAvailable {
        room_type: RoomTypeId,
    },
    /// The rooms that are out of order.
    RoomsClosed {
        room_type: RoomTypeId,
    },
    /// The person-nights for which a tourist tax was waived.
    WaivedNights {
        tax: TaxKey,
    },
    /// A change of a night's statistic after the night was closed.
    Correction {
        night: Date,
        statistic: Statistic,
        group: Breakdown,
    },
}

impl Measure {
    /// Whether it is a statistic of a day, and so in no row of the journal.
    pub const fn is_of_night(&self) -> bool {
        matches!(
            self,
            Self::RoomsSold { .. }
                | Self::RoomsWithoutPrice { .. }
                | Self::Guests { .. }
                | Self::Arrivals { .. }
                | Self::PickUp { .. }
                | Self::RoomsAvailable { .. }
                | Self::RoomsClosed { .. }
                | Self::Correction { .. }
        )
    }
}

/// Sums by measure. Sums of 0 are not stored.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Figures(pub BTreeMap<Measure, i64>);

impl Figures {
    /// Adds to a sum. The addition wraps, so that no input can make a turn fail and entries always balance.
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
        self.add(Measure::Posting { subject, account: debit, rate: None }, amount);
        self.add(Measure::Posting { subject, account: credit, rate: None }, amount.wrapping_neg());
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

    /// A copy in which each [`Measure::Posting`] is summed into its [`Measure::Account`].
    #[must_use]
    pub fn by_account(&self) -> Self {
        let mut sums = Self::default();
        for (measure, amount) in &self.0 {
            let measure = match measure {
                Measure::Posting { account, rate, .. } => {
                    Measure::Account { account: account.clone(), rate: *rate }
                }
                other => other.clone(),
            };
            sums.add(measure, *amount);
        }
        sums
    }
}

/// Everything that one origin added to the books on one day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JournalRow {
    pub origin: Origin,
    /// None of them [is of a night](Measure::is_of_night).
    pub figures: Figures,
    /// The figures for days before the origin was recorded. Only its payers' balances are posted, as an
    /// opening entry.
    pub opening: Figures,
    /// Its entries as they were sealed, each as a line of JSON. Empty until then.
    pub lines: String,
}

impl JournalRow {
    pub fn new(origin: Origin) -> Self {
        Self { origin, figures: Figures::default(), opening: Figures::default(), lines: String::new() }
    }

    /// Its figures with its opening entry.
    pub fn posted(&self) -> Figures {
        let mut all = self.figures.clone();
        for (measure, amount) in &self.opening.0 {
            if let Measure::Posting { account, rate, .. } = measure {
                let (account, rate) = if account.is_of_payer() {
                    (account.clone(), *rate)
                } else {
                    (LedgerAccount::Opening, None)
                };
                all.add(Measure::Posting { subject: Subject::Opening, account, rate }, *amount);
            }
        }
        all
    }

    /// Its entries, by subject.
    pub fn entries(&self, date: Date) -> Vec<JournalEntry> {
        let mut entries: Vec<JournalEntry> = Vec::new();
        for (measure, amount) in self.posted().0 {
            let Measure::Posting { subject, account, rate } = measure else { continue };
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
    /// The sums of its rows [by account](Figures::by_account), the statistics of its night, and the corrections that
    /// were made on it.
    pub figures: Figures,
    /// Its link in the chain of days, as one line of JSON: the figures, and the hashes of its entries and of the previous link.
    pub link: String,
}
