//! Finds the payments that the hotel already has for a line.
//!
//! A fingerprint belongs to one line at most. Suppose that a guest has paid 100 twice on one day, and one of them is recorded. The first line
//! takes its fingerprint, and so the second is new. A payment that was entered by hand has no fingerprint: it makes each line that it may be a
//! possible duplicate, and staff decides.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{
    BankLine, Debtor, LineFingerprint, MatchReason, MatchStatus, RecordedTransfer, TransferRecord,
};
use domain::Date;

use super::accounts::{Account, EARLY_DAYS, LATE_DAYS};
use super::fingerprints::{RecordedLine, are_alike};
use super::guess::Guess;
use super::transfers::Transfer;

/// The most payments that a possible duplicate names.
const SHOWN_MAX: usize = 5;

/// The position of an account, and that of a transfer in it.
type Place = (usize, usize);

/// A line with its fingerprint, and the accounts that fit it.
pub(super) struct Subject<'a> {
    pub line: &'a BankLine,
    pub fingerprint: LineFingerprint,
    pub guess: Option<Guess>,
}

impl Subject<'_> {
    pub fn related(&self) -> &[usize] {
        self.guess.as_ref().map_or(&[], |guess| &guess.related)
    }

    fn has_booking_number(&self) -> bool {
        self.guess.as_ref().is_some_and(|guess| guess.reason == MatchReason::BookingNumber)
    }

    /// Whether a debit can be the return of a transfer. The hotel also pays its guests and companies for other reasons.
    pub fn is_returning(&self) -> bool {
        self.line.is_return || self.has_booking_number()
    }
}

/// Why a fingerprint is that of a line, from the strongest. All lines try one before any tries the next.
#[derive(Clone, Copy)]
pub(super) enum Likeness {
    Equal,
    SameDebtor,
    Alike,
}

/// The fingerprints and the transfers that no line has taken.
pub(super) struct Payments<'a> {
    accounts: &'a [Account],
    places: BTreeMap<(Debtor, u128), Place>,
    fingerprints: BTreeMap<(i64, Date), Vec<&'a RecordedLine>>,
    imported: BTreeSet<Place>,
    free: BTreeSet<(i64, Date, Place)>,
}

impl<'a> Payments<'a> {
    pub fn new(accounts: &'a [Account], fingerprints: &'a [RecordedLine]) -> Self {
        let (places, imported, free) = Default::default();
        let mut all = Self { accounts, places, fingerprints: BTreeMap::new(), imported, free };
        for (at, account) in accounts.iter().enumerate() {
            for (nth, one) in account.transfers.iter().enumerate() {
                all.places.insert(key(one.record), (at, nth));
                all.free.insert((one.amount, one.date, (at, nth)));
            }
        }
        for one in fingerprints {
            all.fingerprints.entry((one.fingerprint.amount, one.fingerprint.date)).or_default().push(one);
            all.imported.extend(one.records.iter().filter_map(|record| all.places.get(&key(*record))));
        }
        all
    }

    /// The payments of a credit that was recorded, if all are valid.
    pub fn take_recorded(
        &mut self,
        subject: &Subject<'_>,
        likeness: Likeness,
    ) -> Option<Vec<RecordedTransfer>> {
        self.take_line(subject, likeness, |all, recorded| {
            let valid = all.of_line(recorded).filter(|(_, one)| !one.is_void);
            !recorded.records.is_empty() && valid.count() == recorded.records.len()
        })
    }

    /// The payments of a credit that was recorded and voided, or none if the bank has returned it first.
    pub fn take_undone(&mut self, subject: &Subject<'_>) -> Option<Vec<RecordedTransfer>> {
        let is_undone = |all: &Self, recorded: &RecordedLine| {
            all.of_line(recorded).filter(|(_, one)| one.is_void).count() == recorded.records.len()
        };
        [Likeness::Equal, Likeness::Alike]
            .into_iter()
            .find_map(|likeness| self.take_line(subject, likeness, is_undone))
    }

    /// The transfer that staff has entered for the credit's own booking, amount and date.
    pub fn take_entered(&mut self, subject: &Subject<'_>) -> Option<Vec<RecordedTransfer>> {
        let (&[account], BankLine { amount, date, .. }) = (subject.related(), subject.line) else {
            return None;
        };
        let is_same = |(place, one): &(Place, &Transfer)| {
            (one.amount, one.date) == (*amount, *date)
                && one.is_by_bank
                && !one.is_void
                && !self.imported.contains(place)
        };
        let is_booking = matches!(self.accounts[account].debtor, Debtor::Booking(_));
        let (place, _) =
            self.of_account(account).find(is_same).filter(|_| is_booking && subject.has_booking_number())?;
        Some(vec![self.take(place)])
    }

    /// The payment that a debit returns.
    pub fn take_returned(&mut self, subject: &Subject<'_>) -> Option<(MatchStatus, Vec<RecordedTransfer>)> {
        let BankLine { amount, date, .. } = *subject.line;
        let days = (date.plus_days(-LATE_DAYS), date);
        let alike = self
            .lines_in(-amount, days)
            .filter(|recorded| are_alike(&recorded.fingerprint, &subject.fingerprint));
        let of_payer: BTreeSet<Place> =
            alike.flat_map(|recorded| self.of_line(recorded)).map(|(at, _)| at).collect();
        let fits = |(at, one): &(Place, &Transfer)| {
            one.is_by_bank && !one.is_refunded && (subject.related().contains(&at.0) || of_payer.contains(at))
        };
        let mut fitting: Vec<_> = self.of_anybody(-amount, days).filter(fits).collect();
        // A transfer that staff has voided and recorded again is not taken back.
        let valid: Vec<_> =
            fitting.iter().filter(|(_, one)| !one.is_void).map(|(at, one)| (at.0, one.date)).collect();
        fitting.retain(|(at, one)| !one.is_void || !valid.contains(&(at.0, one.date)));
        // The payer may have paid again since the first transfer was taken back.
        let &(place, transfer) = fitting.iter().find(|(_, one)| one.is_void).or(fitting.first())?;
        let status = if transfer.is_void { MatchStatus::Undone } else { MatchStatus::Returned };
        Some((status, vec![self.take(place)]))
    }

    /// The valid payments that may be the money of a credit, or a part of it. `is_exact`: it equals a debt.
    pub fn doubtful(&self, subject: &Subject<'_>, is_exact: bool) -> Vec<RecordedTransfer> {
        let BankLine { amount, date, .. } = *subject.line;
        let (accounts, earliest) = (subject.related(), date.plus_days(-EARLY_DAYS));
        // A line for several debts, or for one that is partly paid, may have been entered in parts.
        let has_parts = !is_exact || accounts.len() > 1;
        let mut places: BTreeSet<Place> = BTreeSet::new();
        for (place, one) in accounts.iter().flat_map(|at| self.of_account(*at)) {
            let is_part =
                has_parts && one.is_by_bank && one.amount < amount && !self.imported.contains(&place);
            places.extend((one.date >= earliest && (one.amount == amount || is_part)).then_some(place));
        }
        // Another format can have the value date, and another text.
        let is_same = |recorded: &&RecordedLine| {
            recorded.fingerprint.date == date || are_alike(&recorded.fingerprint, &subject.fingerprint)
        };
        let fingerprints = self.lines_in(amount, (earliest, date.plus_days(EARLY_DAYS))).filter(is_same);
        places.extend(
            fingerprints.take(SHOWN_MAX).flat_map(|recorded| self.of_line(recorded)).map(|(place, _)| place),
        );
        // Staff may have entered it for somebody else than the line names.
        let days = if accounts.is_empty() { (earliest, date.plus_days(LATE_DAYS)) } else { (date, date) };
        let is_entered = |(place, one): &(Place, &Transfer)| {
            one.is_by_bank && !one.is_void && !self.imported.contains(place)
        };
        places
            .extend(self.of_anybody(amount, days).filter(is_entered).take(SHOWN_MAX).map(|(place, _)| place));
        let valid = places.into_iter().filter(|(at, nth)| !self.accounts[*at].transfers[*nth].is_void);
        valid.take(SHOWN_MAX).map(|place| self.shown(place)).collect()
    }

    fn take_line(
        &mut self,
        subject: &Subject<'_>,
        likeness: Likeness,
        is_wanted: impl Fn(&Self, &RecordedLine) -> bool,
    ) -> Option<Vec<RecordedTransfer>> {
        let fits = |recorded: &RecordedLine| match likeness {
            Likeness::Equal => recorded.fingerprint == subject.fingerprint,
            Likeness::SameDebtor => {
                self.of_line(recorded).any(|((at, _), _)| subject.related().contains(&at))
            }
            Likeness::Alike => are_alike(&recorded.fingerprint, &subject.fingerprint),
        };
        let day = (subject.line.amount, subject.line.date);
        let nth = self
            .fingerprints
            .get(&day)?
            .iter()
            .position(|recorded| fits(recorded) && is_wanted(self, recorded))?;
        let recorded = self.fingerprints.get_mut(&day)?.remove(nth);
        let places: Vec<_> = self.of_line(recorded).map(|(place, _)| place).collect();
        // Only the fingerprint's record names a settlement.
        let taken = places.into_iter().zip(&recorded.records);
        Some(taken.map(|(place, record)| RecordedTransfer { record: *record, ..self.take(place) }).collect())
    }

    fn lines_in(&self, amount: i64, (from, to): (Date, Date)) -> impl Iterator<Item = &'a RecordedLine> {
        self.fingerprints
            .range((amount, from)..=(amount, to))
            .flat_map(|(_, fingerprints)| fingerprints)
            .copied()
    }

    /// Without the payments that are still open.
    fn of_line(&self, recorded: &RecordedLine) -> impl Iterator<Item = (Place, &'a Transfer)> {
        let places = recorded.records.iter().filter_map(|record| self.places.get(&key(*record)));
        places.map(|&(at, nth)| ((at, nth), &self.accounts[at].transfers[nth]))
    }

    fn of_account(&self, at: usize) -> impl Iterator<Item = (Place, &'a Transfer)> {
        let all = self.accounts[at].transfers.iter().enumerate().map(move |(nth, one)| ((at, nth), one));
        all.filter(|(place, one)| self.free.contains(&(one.amount, one.date, *place)))
    }

    fn of_anybody(
        &self,
        amount: i64,
        (from, to): (Date, Date),
    ) -> impl Iterator<Item = (Place, &'a Transfer)> {
        let places = self.free.range((amount, from, (0, 0))..=(amount, to, (usize::MAX, 0)));
        places.map(|&(.., (at, nth))| ((at, nth), &self.accounts[at].transfers[nth]))
    }

    fn take(&mut self, place: Place) -> RecordedTransfer {
        let shown = self.shown(place);
        self.free.remove(&(shown.amount, shown.date, place));
        shown
    }

    fn shown(&self, (at, nth): Place) -> RecordedTransfer {
        let Transfer { record, amount, date, .. } = self.accounts[at].transfers[nth];
        RecordedTransfer { record, name: self.accounts[at].name.clone(), amount, date }
    }
}

const fn key(record: TransferRecord) -> (Debtor, u128) {
    let own = match record {
        TransferRecord::Payment { payment, .. } => payment.0,
        TransferRecord::Entry { number, .. } => number as u128,
    };
    (record.debtor(), own)
}
