//! Gives each line of a statement its status.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{
    BANK_LINES_MAX, BankLine, BankMatch, Debtor, MatchBankLines, MatchStatus, RecordedTransfer, Refusal,
    SuggestedShare,
};
use domain::Date;
use group::View;

use super::accounts::AccountReader;
use super::clues::Clues;
use super::guess::Lookup;
use super::payments::{Likeness, Payments, Subject};
use super::transfers::Transfer;
use super::{fingerprints, shares};
use crate::hotel::limits::AMOUNT_MAX;
use crate::hotel::queries::hotel;
use crate::records::period;

#[group::handler]
fn match_lines(view: &View<'_>, request: &MatchBankLines) -> Result<Vec<BankMatch>, Refusal> {
    let hotel = hotel(view, request.hotel)?.hotel;
    let mut lines = request.lines[..request.lines.len().min(BANK_LINES_MAX)].to_vec();
    // A line that no bank can have gets no match, and causes no overflow.
    let is_possible = |line: &BankLine| {
        line.amount.unsigned_abs() <= AMOUNT_MAX.unsigned_abs() && (0..100_000).contains(&line.date.0)
    };
    for line in lines.iter_mut().filter(|line| !is_possible(line)) {
        (line.amount, line.date) = (0, period::day(view.now()));
    }
    let clues: Vec<_> = lines.iter().map(Clues::of).collect();
    let reader = AccountReader::new(view, &hotel);
    let (accounts, fingerprints) = reader.read(&lines, &clues);
    let lookup = Lookup::new(&accounts);
    let subject = |(line, clues)| Subject {
        line,
        fingerprint: fingerprints::of_line(line),
        guess: lookup.guess(line, clues),
    };
    let subjects: Vec<_> = lines.iter().zip(&clues).map(subject).collect();
    let mut payments = Payments::new(&accounts, &fingerprints);
    let unmatched = |one: &Subject<'_>| BankMatch {
        status: MatchStatus::Unmatched,
        reason: None,
        suggestions: Vec::new(),
        transfers: Vec::new(),
        note: payments.note(&one.fingerprint, None),
        has_new_return: false,
    };
    let mut matches: Vec<_> = subjects.iter().map(unmatched).collect();
    let mut order: Vec<usize> = (0..lines.len()).collect();
    order.sort_by_key(|at| lines[*at].date);
    let (mut credits, mut debits) = (order.clone(), order);
    credits.retain(|at| lines[*at].amount > 0);
    debits.retain(|at| lines[*at].amount < 0 && subjects[*at].is_returning());

    // Returns whether the line is still open.
    let mut settle = |at: usize, found: Option<Vec<RecordedTransfer>>| {
        found
            .map(|found| (matches[at].status, matches[at].transfers) = (MatchStatus::Recorded, found))
            .is_none()
    };
    for likeness in Likeness::ALL {
        credits.retain(|&at| settle(at, payments.take_recorded(&subjects[at], likeness)));
    }
    credits.retain(|&at| settle(at, payments.take_entered(&subjects[at])));
    let mut voided = BTreeMap::new();
    for likeness in Likeness::ALL {
        for &at in &credits {
            if let Entry::Vacant(entry) = voided.entry(at)
                && let Some(found) = payments.take_undone(&subjects[at], likeness)
            {
                entry.insert(found);
            }
        }
    }
    let mut returned = Payments::new(&accounts, &fingerprints);
    debits.retain(|&at| {
        let debit = &subjects[at];
        // A payer's recorded transfer for one booking stays, if the new one for the booking that the debit names has come back.
        let needs_debtor = debit.has_booking_number()
            && credits
                .iter()
                .any(|&credit| reverses(debit, &subjects[credit]) && subjects[credit].names_debtor());
        let Some((status, transfers, note)) = returned.take_returned(debit, needs_debtor) else {
            return true;
        };
        let found = &mut matches[at];
        (found.status, found.transfers) = (status, transfers);
        if let Some(note) = note {
            (found.note, found.has_new_return) = (note, true);
        }
        false
    });

    let mut certain = Certain::default();
    for at in credits {
        let (subject, line) = (&subjects[at], &lines[at]);
        let (earlier, undone) = voided.remove(&at).unzip();
        matches[at].note = payments.note(&subject.fingerprint, earlier);
        let guess = subject.guess.as_ref();
        let (mut shares, is_sure) =
            guess.map_or_default(|guess| shares::divide(&reader, &accounts, (line, &clues[at], guess)));
        let is_exact = !shares.is_empty() && shares.iter().all(|(_, one)| one.share.amount == one.open);
        let doubtful = payments.doubtful(subject, is_exact);
        // It came and went before anybody recorded it. One that was voided has its own debit.
        let is_unrecorded = undone.is_none() && doubtful.is_empty();
        let debit = debits.iter().position(|debit| is_unrecorded && reverses(&subjects[*debit], subject));
        if let Some(debit) = debit.map(|nth| debits.remove(nth)) {
            (matches[at].status, matches[debit].status) = (MatchStatus::Undone, MatchStatus::Undone);
            (matches[at].note.returned_on, matches[at].has_new_return) = (Some(lines[debit].date), true);
            let named = subject.related().first().filter(|_| subject.names_debtor());
            matches[at].note.debtor = named.map(|account| accounts[*account].debtor);
            continue;
        }
        // After a void, staff names the right debtor, and confirms it with a click.
        let is_sure = is_sure && undone.is_none();
        let undone = undone.filter(|_| line.correction.is_none());
        let (status, transfers) = match undone {
            _ if !doubtful.is_empty() => (MatchStatus::PossibleDuplicate, doubtful),
            Some(transfers) => (MatchStatus::Undone, transfers),
            None if shares.is_empty() => (MatchStatus::Unmatched, Vec::new()),
            None if is_sure && !line.is_return && certain.admits(&shares) => {
                (MatchStatus::Certain, Vec::new())
            }
            None => (MatchStatus::Likely, Vec::new()),
        };
        for (account, suggested) in &mut shares {
            let equal = |one: &&Transfer| (one.amount, one.date) == (suggested.share.amount, line.date);
            let known = accounts[*account].transfers.iter().filter(equal).count() as u32;
            suggested.share.others =
                known + certain.count(suggested, line.date, status == MatchStatus::Certain);
        }
        let found = &mut matches[at];
        (found.status, found.transfers) = (status, transfers);
        found.reason = guess.filter(|_| !shares.is_empty()).map(|guess| guess.reason);
        found.suggestions = shares.into_iter().map(|(_, share)| share).collect();
    }
    Ok(matches)
}

fn reverses(debit: &Subject<'_>, credit: &Subject<'_>) -> bool {
    // One payer can send the same amount for two bookings.
    let needs_debtor = debit.has_booking_number() && credit.names_debtor();
    debit.line.amount == -credit.line.amount
        && debit.line.date >= credit.line.date
        && ((fingerprints::are_alike(&debit.fingerprint, &credit.fingerprint) && !needs_debtor)
            || debit.related().iter().any(|one| credit.related().contains(one)))
}

/// The certain matches so far. They are not recorded yet, so the accounts still have their debts.
#[derive(Default)]
struct Certain {
    /// The ids of the bookings and invoices that they pay.
    paid: BTreeSet<u128>,
    counts: BTreeMap<(Debtor, i64, Date), u32>,
}

impl Certain {
    /// Whether no earlier line pays the same debts.
    fn admits(&mut self, shares: &[(usize, SuggestedShare)]) -> bool {
        let mut ids = BTreeSet::new();
        for (_, SuggestedShare { share, .. }) in shares {
            ids.extend(share.invoices.iter().map(|id| id.0).chain(share.bookings.iter().map(|id| id.0)));
            match share.debtor {
                Debtor::Booking(id) => _ = ids.insert(id.0),
                Debtor::Company(id) if ids.is_empty() => _ = ids.insert(id.0),
                Debtor::Company(_) => {}
            }
        }
        let is_new = self.paid.is_disjoint(&ids);
        self.paid.extend(ids);
        is_new
    }

    /// The number of earlier certain shares that equal a certain one.
    fn count(&mut self, suggested: &SuggestedShare, date: Date, is_certain: bool) -> u32 {
        let count = self.counts.entry((suggested.share.debtor, suggested.share.amount, date)).or_default();
        if is_certain { std::mem::replace(count, *count + 1) } else { 0 }
    }
}
