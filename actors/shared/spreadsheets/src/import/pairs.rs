//! Sorts out the rows that are bookings of the hotel already, and asks about those that may be.

use std::collections::BTreeSet;

use contracts::reservations::{BookingNumber, ExternalReservation, InvalidField, RecordOutcome, Source};
use domain::ReservationId;

use super::{Fate, Layout, SKIP, Summary, column_of};
use crate::words::words;
use crate::{LineError, Question, vocabulary};

/// As the answer for a pair, it imports the row as another booking. [`SKIP`] leaves it out.
pub const NEW: &str = "new";
/// The value whose answer holds for all pairs that have none.
const ALL: &str = "all";
const COLUMN: &str = "reference";

/// Our own booking numbers in a line, under any heading that can mean a number.
pub(super) fn own_numbers(layout: &Layout) -> impl Fn(u64) -> Vec<BookingNumber> {
    let sheet = &layout.sheet;
    let is_number = |at: &usize| {
        let meanings = vocabulary::columns(&sheet.headings[*at]);
        meanings.iter().any(|(column, _)| column.ends_with(COLUMN))
    };
    let chosen = layout.positions.get(COLUMN).copied();
    let positions: BTreeSet<_> = (0..sheet.headings.len()).filter(is_number).chain(chosen).collect();
    move |line| {
        let row = sheet.rows.binary_search_by_key(&line, |row| row.0).ok().map(|at| &sheet.rows[at].1);
        positions.iter().filter_map(|at| row?.get(*at)?.parse().ok()).collect()
    }
}

/// The reservations to record, by the preview of each.
pub(super) fn sort_out(
    layout: &Layout,
    summary: &mut Summary,
    outcomes: &[Result<RecordOutcome, InvalidField>],
) -> Vec<(u64, ExternalReservation)> {
    let known = outcomes.iter().filter_map(|outcome| match outcome {
        Ok(RecordOutcome::Known { reservation, .. }) => Some(*reservation),
        _ => None,
    });
    let mut pairs = Pairs { layout, known: known.collect(), taken: BTreeSet::new(), questions: Vec::new() };
    let say = |key: &str| words(layout.locale, key, &[]);
    let mut new = Vec::new();
    for ((line, mut row), outcome) in summary.reservations.clone().into_iter().zip(outcomes) {
        let (booking, is_same) = match *outcome {
            Ok(RecordOutcome::Known { reservation, is_different }) => {
                summary.unchanged += 1;
                summary.fates.entry(line).or_insert(Fate::Known(reservation));
                if is_different {
                    summary.warn(line, say("warning-differs"));
                }
                continue;
            }
            Ok(RecordOutcome::Completes { reservation }) => {
                summary.fates.entry(line).or_insert(Fate::Known(reservation));
                summary.note(line, say("note-completed"));
                (reservation, Some(false))
            }
            Ok(RecordOutcome::Resembles { reservation, is_certain }) => {
                (reservation, pairs.is_same(line, &row, reservation, is_certain, "resembles"))
            }
            Ok(RecordOutcome::NumberTaken { by, resembles }) => {
                let (booking, key) = resembles.map_or((by, "number-taken"), |other| (other, "resembles"));
                let is_same = pairs.is_same(line, &row, booking, false, key);
                let arrival = row.stays.iter().map(|stay| stay.dates.check_in()).min();
                if let (Source::Import { id, .. }, Some(arrival)) = (&mut row.source, arrival) {
                    *id = Source::renumbered(id, arrival);
                }
                (booking, is_same)
            }
            Ok(_) => {
                new.push((line, row));
                continue;
            }
            Err(why) => {
                let detail = wording::for_staff(layout.locale, &why);
                summary.errors.push(LineError::new(line, column_of(why), detail));
                continue;
            }
        };
        match is_same {
            Some(true) => {
                summary.unchanged += 1;
                summary.fates.entry(line).or_insert(Fate::Known(booking));
                summary.note(line, say("note-same"));
                if row.paid > 0 {
                    summary.warn(line, say("warning-same-paid"));
                }
            }
            Some(false) => new.push((line, row)),
            None => {}
        }
    }
    if let [first, _, ..] = &pairs.questions[..] {
        let all = LineError::new(first.line, COLUMN, say("resemble-all"));
        summary.errors.push(all.asking(Question::Value(ALL.to_owned())));
    }
    summary.errors.extend(pairs.questions);
    new
}

struct Pairs<'a> {
    layout: &'a Layout,
    /// The bookings that are rows of this file. Another row that only resembles one is another booking.
    known: BTreeSet<ReservationId>,
    /// The bookings for which a row was left out. A second row that equals one is probably a second room.
    taken: BTreeSet<ReservationId>,
    questions: Vec<LineError>,
}

impl Pairs<'_> {
    /// Whether the row is that booking. `None` if staff has to answer the question with this `key`.
    fn is_same(
        &mut self,
        line: u64,
        row: &ExternalReservation,
        booking: ReservationId,
        is_certain: bool,
        key: &str,
    ) -> Option<bool> {
        let layout = self.layout;
        let number = BookingNumber::from(booking).to_string();
        let value = format!("{}/{number}", row.source.external_id().unwrap_or_default().1);
        let answer = |value: &str| match layout.chosen(COLUMN, value)? {
            SKIP => Some(true),
            NEW => Some(false),
            _ => None,
        };
        let guess = match is_certain {
            true => (!self.taken.contains(&booking)).then_some(true),
            false => self.known.contains(&booking).then_some(false),
        };
        let is_same = answer(&value).or(guess).or_else(|| answer(ALL));
        match is_same {
            Some(true) => _ = self.taken.insert(booking),
            Some(false) => {}
            None => {
                let why = words(layout.locale, key, &[("name", &row.guest.name), ("number", &number)]);
                self.questions.push(LineError::new(line, COLUMN, why).asking(Question::Value(value)));
            }
        }
        is_same
    }
}
