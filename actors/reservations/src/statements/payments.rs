//! Finds the payments that the hotel already has for a line.
//!
//! A fingerprint belongs to one line at most. Suppose that a guest has paid 100 twice on one day, and one of them is recorded. The first line
//! takes its fingerprint, and so the second is new. A payment that was entered by hand has no fingerprint: it makes each line that it may be a
//! possible duplicate, and staff decides.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{
    BankLine, Debtor, LineFingerprint, LineNote, MatchReason, MatchStatus, RecordedTransfer, TransferRecord,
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

    pub fn names_debtor(&self) -> bool {
        self.guess.as_ref().is_some_and(|guess| guess.is_sure)
    }

    pub fn has_booking_number(&self) -> bool {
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

impl Likeness {
    pub const ALL: [Self; 3] = [Self::Equal, Self::SameDebtor, Self::Alike];
}

/// The payments that a debit returns, with the note of their line if that has yet to get the return.
pub(super) type Return = (MatchStatus, Vec<RecordedTransfer>, Option<LineNote>);

/// The fingerprints and the transfers that no line has taken.
pub(super) struct Payments<'a> {
    accounts: &'a [Account],
    places: BTreeMap<(Debtor, u128), Place>,
    fingerprints: BTreeMap<(i64, Date), Vec<&'a RecordedLine>>,
    /// The number of stored notes of each fingerprint.
    counts: BTreeMap<&'a LineFingerprint, u32>,
    imported: BTreeSet<Place>,
    free: BTreeSet<(i64, Date, Place)>,
}

impl<'a> Payments<'a> {
    pub fn new(accounts: &'a [Account], fingerprints: &'a [RecordedLine]) -> Self {
        let (places, counts, imported, free) = Default::default();
        let mut all = Self { accounts, places, fingerprints: BTreeMap::new(), counts, imported, free };
        for (at, account) in accounts.iter().enumerate() {
            for (nth, one) in account.transfers.iter().enumerate() {
                all.places.insert(key(one.record), (at, nth));
                all.free.insert((one.amount, one.date, (at, nth)));
            }
        }
        let open: BTreeSet<_> = accounts.iter().filter_map(|account| account.open_payment.map(key)).collect();
        for one in fingerprints {
            let LineNote { fingerprint, replaces, .. } = &one.note;
            let of_day = all.fingerprints.entry((fingerprint.amount, fingerprint.date)).or_default();
            of_day.retain(|earlier| Some(earlier.number) != *replaces);
            of_day.push(one);
            // No line can take a note with an open payment. Left uncounted, it makes the recording of an equal line fail.
            let is_open = one.records.iter().any(|record| open.contains(&key(*record)));
            *all.counts.entry(fingerprint).or_default() += u32::from(!is_open);
            all.imported.extend(one.records.iter().filter_map(|record| all.places.get(&key(*record))));
        }
        all
    }

    /// The note that a credit would get now.
    pub fn note(&self, fingerprint: &LineFingerprint, earlier: Option<&RecordedLine>) -> LineNote {
        LineNote {
            fingerprint: fingerprint.clone(),
            equal_notes: self.counts.get(fingerprint).copied().unwrap_or(0),
            replaces: earlier.map(|earlier| earlier.number),
            returned_on: None,
            debtor: None,
        }
    }

    /// The payments of a credit that was recorded, if all are valid.
    pub fn take_recorded(
        &mut self,
        subject: &Subject<'_>,
        likeness: Likeness,
    ) -> Option<Vec<RecordedTransfer>> {
        let recorded = self.find_line(subject, likeness, |recorded| {
            let valid = self.of_line(recorded).filter(|(_, one)| !one.is_void);
            !recorded.records.is_empty() && valid.count() == recorded.records.len()
        })?;
        Some(self.take_line(recorded))
    }

    /// A credit that was recorded and voided, with its payments. It has none if the bank has returned it first.
    pub fn take_undone(
        &mut self,
        subject: &Subject<'_>,
        likeness: Likeness,
    ) -> Option<(&'a RecordedLine, Vec<RecordedTransfer>)> {
        let recorded = self.find_line(subject, likeness, |recorded| self.is_undone(recorded))?;
        Some((recorded, self.take_line(recorded)))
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

    /// Void payments go first, because the payer may have paid again since. With `needs_debtor`, the payer's name is not enough.
    pub fn take_returned(&mut self, subject: &Subject<'_>, needs_debtor: bool) -> Option<Return> {
        let BankLine { amount, date, .. } = *subject.line;
        let days = (date.plus_days(-LATE_DAYS), date);
        let fits = |recorded: &&RecordedLine| {
            ((are_alike(&recorded.note.fingerprint, &subject.fingerprint) && !needs_debtor)
                || self.is_of_debtor(recorded, subject))
                && recorded.note.returned_on.is_none_or(|day| day == date)
                && self.of_line(recorded).filter(|(_, one)| !one.is_refunded).count()
                    == recorded.records.len()
        };
        let rank = |recorded: &&RecordedLine| {
            let is_for_another = subject.has_booking_number() && !self.is_of_debtor(recorded, subject);
            (recorded.note.returned_on.is_none(), is_for_another, !self.is_undone(recorded))
        };
        let line = self.lines_in(-amount, days).filter(fits).min_by_key(rank);
        let entered = self.entered_and_returned(subject, days);
        if let Some(line) = line.filter(|line| self.is_undone(line)) {
            let note = LineNote { returned_on: Some(date), ..self.note(&line.note.fingerprint, Some(line)) };
            return Some((
                MatchStatus::Undone,
                self.take_line(line),
                line.note.returned_on.is_none().then_some(note),
            ));
        }
        if let Some(line) = line.filter(|_| entered.is_none_or(|(_, one)| !one.is_void)) {
            // An undo may have been interrupted between two shares.
            let is_void: Vec<_> = self.of_line(line).map(|(_, one)| one.is_void).collect();
            let valid = self.take_line(line).into_iter().zip(is_void).filter(|(_, is_void)| !is_void);
            return Some((MatchStatus::Returned, valid.map(|(one, _)| one).collect(), None));
        }
        let (place, transfer) = entered?;
        let status = if transfer.is_void { MatchStatus::Undone } else { MatchStatus::Returned };
        Some((status, vec![self.take(place)], None))
    }

    /// The payment entered by hand that a debit can return.
    fn entered_and_returned(
        &self,
        subject: &Subject<'_>,
        days: (Date, Date),
    ) -> Option<(Place, &'a Transfer)> {
        let fits = |(at, one): &(Place, &Transfer)| {
            one.is_by_bank && !one.is_refunded && subject.related().contains(&at.0)
        };
        let fitting: Vec<_> = self.of_anybody(-subject.line.amount, days).filter(fits).collect();
        // A transfer that staff has voided and recorded again is not taken back.
        let is_replaced = |(at, one): &(Place, &Transfer)| {
            one.is_void
                && fitting
                    .iter()
                    .any(|(own, other)| (own.0, other.date, other.is_void) == (at.0, one.date, false))
        };
        let entered = fitting.iter().filter(|one| !self.imported.contains(&one.0) && !is_replaced(one));
        entered.min_by_key(|(_, one)| !one.is_void).copied()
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
            let own = &recorded.note.fingerprint;
            own.date == date || are_alike(own, &subject.fingerprint)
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

    fn find_line(
        &self,
        subject: &Subject<'_>,
        likeness: Likeness,
        is_wanted: impl Fn(&RecordedLine) -> bool,
    ) -> Option<&'a RecordedLine> {
        let fits = |recorded: &RecordedLine| {
            let own = &recorded.note.fingerprint;
            // One payer can send the same amount for two bookings.
            let has_debtor = !recorded.records.is_empty() || recorded.note.debtor.is_some();
            let is_for_another = subject.names_debtor() && has_debtor && own.text != subject.fingerprint.text;
            match likeness {
                Likeness::Equal => *own == subject.fingerprint,
                Likeness::SameDebtor => self.is_of_debtor(recorded, subject),
                Likeness::Alike => are_alike(own, &subject.fingerprint) && !is_for_another,
            }
        };
        let BankLine { amount, date, .. } = *subject.line;
        self.lines_in(amount, (date, date)).find(|recorded| fits(recorded) && is_wanted(recorded))
    }

    fn is_of_debtor(&self, recorded: &RecordedLine, subject: &Subject<'_>) -> bool {
        self.of_line(recorded).any(|((at, _), _)| subject.related().contains(&at))
            || subject.related().iter().any(|at| Some(self.accounts[*at].debtor) == recorded.note.debtor)
    }

    fn is_undone(&self, recorded: &RecordedLine) -> bool {
        self.of_line(recorded).filter(|(_, one)| one.is_void).count() == recorded.records.len()
    }

    fn take_line(&mut self, recorded: &RecordedLine) -> Vec<RecordedTransfer> {
        let LineFingerprint { amount, date, .. } = recorded.note.fingerprint;
        self.fingerprints.entry((amount, date)).or_default().retain(|one| one.number != recorded.number);
        let places: Vec<_> = self.of_line(recorded).map(|(place, _)| place).collect();
        // Only the fingerprint's record names a settlement.
        let taken = places.into_iter().zip(&recorded.records);
        taken.map(|(place, record)| RecordedTransfer { record: *record, ..self.take(place) }).collect()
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
