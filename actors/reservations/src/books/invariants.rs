//! The invariants of the books.

use std::collections::BTreeMap;

use contracts::reservations::{Figures, JournalRow, Measure, Origin, Reservation};
use domain::{Date, HotelId, InvoiceId, ReservationId};
use group::View;
use protocol::codec;

use super::close::{add_to_balances, first_of_month};
use super::corrections::made_on;
use super::issued::has_its_lines;
use super::posted::PostedFigures;
use super::state::{BALANCES, BOOKS, CLOSED_DAYS, JOURNAL, OPEN_DAYS, PAST_DAYS, POSTED, SALES, Sealing};
use super::{Books, DERIVATION, Dated, reservation, vat};

/// Compares the books with the reservations, which it is given one by one.
pub(crate) struct Check {
    books: BTreeMap<HotelId, Books>,
    /// For each reservation, the [`fingerprint`] of its posted figures less that of its rows. All of them must end as 0.
    unentered: BTreeMap<(HotelId, ReservationId), u64>,
    /// The rooms and guests of the nights that are open.
    nights: BTreeMap<(HotelId, Date), Figures>,
    /// The rounding of VAT on each invoice and credit note, less that in the journal. All of them must end as 0.
    roundings: BTreeMap<InvoiceId, i64>,
}

impl Check {
    pub fn new(view: &View<'_>) -> Self {
        let books = view.all(&BOOKS).collect();
        Self { books, unentered: BTreeMap::new(), nights: BTreeMap::new(), roundings: BTreeMap::new() }
    }

    pub fn add(&mut self, view: &View<'_>, reservation: &Reservation) -> Option<String> {
        let Some(books) = self.books.get(&reservation.hotel) else {
            return (!reservation.folio.lines.is_empty())
                .then(|| format!("{}: its hotel has no books", reservation.id));
        };
        let posted = view.get(&POSTED, &(books.hotel, books.series, reservation.id.0, 0));
        let dated = posted.unwrap_or_default().dated();
        // Until its repair, a reservation has the figures of an earlier release.
        let is_repaired =
            books.derivation == DERIVATION && books.repairing.is_none_or(|last| reservation.id <= last);
        let is_posted = !is_repaired
            || PostedFigures::new(&reservation::derive(books, reservation)) == PostedFigures::new(&dated);
        let has_vat = dated.is_empty() || vat::is_that_of_the_invoices(view, reservation, &dated);
        // Later books begin without the entries of earlier documents.
        if !dated.is_empty() && books.series == 0 && !books.is_restored {
            self.roundings.extend(vat::roundings(view, reservation));
        }
        self.unentered.insert((reservation.hotel, reservation.id), fingerprint_of_all(books, &dated));
        for (date, figures) in dated {
            if date >= books.open_day {
                self.nights.entry((reservation.hotel, date)).or_default().add_all(only(figures, is_counted));
            }
        }
        if !is_posted {
            return Some(format!(
                "{}: the figures of its folio are not those that were posted",
                reservation.id
            ));
        }
        (!has_vat).then(|| format!("{}: its invoices and the journal differ in VAT", reservation.id))
    }

    pub fn finish(mut self, view: &View<'_>) -> Vec<String> {
        let mut violations = Vec::new();
        for books in std::mem::take(&mut self.books).into_values() {
            let texts = self.of_books(view, &books);
            violations.extend(texts.into_iter().map(|text| format!("{}: {text}", books.hotel)));
        }
        let differing = self.unentered.iter().filter(|(_, rest)| **rest != 0);
        violations.extend(
            differing.map(|((_, id), _)| format!("{id}: the journal differs from its posted figures")),
        );
        let unrounded = self.roundings.iter().filter(|(_, rest)| **rest != 0);
        violations.extend(unrounded.map(|(id, _)| format!("the journal lacks the rounding of invoice {id}")));
        let uncounted = self.nights.iter().filter(|(_, figures)| !figures.is_empty());
        violations.extend(
            uncounted.map(|((hotel, date), _)| format!("{hotel}: the rooms of {date} are not counted")),
        );
        violations
    }

    /// Each entry balances. A closed day has its hash. The figures of each day and the balances of each month are the sums of the rows.
    fn of_books(&mut self, view: &View<'_>, books: &Books) -> Vec<String> {
        let mut violations = of_corrections(view, books);
        let prefix = (books.hotel, books.series);
        if !view.scan(&SALES, &prefix).map(|(_, sale)| sale.number).eq(1..=books.last_sale) {
            violations.push("the numbers of its sales have a gap".to_owned());
        }
        // A restored journal can have rows of reservations that are not imported, or not yet.
        if books.is_restored {
            for ((_, _, id, number), posted) in view.scan(&POSTED, &prefix) {
                if id != 0 && number == 0 {
                    let rest = self.unentered.entry((books.hotel, ReservationId(id)));
                    rest.or_insert_with(|| fingerprint_of_all(books, &posted.dated()));
                }
            }
        }
        let mut rows = view.scan(&JOURNAL, &prefix).peekable();
        let mut sealing = Sealing::after(books.first_day, [0; 32]);
        let mut balances = Figures::default();
        let mut unsealed: BTreeMap<Date, Figures> = BTreeMap::new();
        for date in (books.first_day.0..books.sealing.date.0).map(Date) {
            let mut sums = Figures::default();
            let mut has_lines = true;
            while let Some((key, row)) = rows.next_if(|(key, _)| key.2 <= date) {
                violations.extend(self.add_row(books, key.2, &row, &mut sums));
                has_lines &= has_its_lines(&row);
                sealing.add(&row);
                add_to_balances(&mut balances, &row);
            }
            let Some(day) = view.get(&CLOSED_DAYS, &books.day_key(date)) else {
                violations.push(format!("the closed day {date} is missing"));
                return violations;
            };
            if !has_lines || !sealing.ends_with(&day) || only(day.figures, |one| !one.is_of_night()) != sums {
                violations.push(format!("{date} was changed after it was closed"));
            }
            let next = date.plus_days(1);
            sealing = Sealing::after(next, day.seal.hash);
            let month = books.day_key(first_of_month(date));
            let is_stored =
                next == first_of_month(next) || (next == books.sealing.date && books.sealing.last.is_none());
            if is_stored && view.get(&BALANCES, &month).as_ref() != Some(&balances) {
                violations.push(format!("the balances of {date} are not the sums of the journal"));
            }
        }
        for ((_, _, date, id, number), row) in rows {
            violations.extend(self.add_row(books, date, &row, unsealed.entry(date).or_default()));
            if date == books.sealing.date && Some((id, number)) <= books.sealing.last {
                sealing.add(&row);
            }
        }
        if sealing != books.sealing {
            violations.push(format!("{} does not follow the closed days", books.sealing.date));
        }
        for ((.., date), figures) in view.scan(&OPEN_DAYS, &prefix) {
            let booked = self.nights.remove(&(books.hotel, date)).unwrap_or_default();
            let has_rooms = date < books.open_day || only(figures.clone(), is_counted) == booked;
            if !has_rooms
                || only(figures, |one| !one.is_of_night()) != unsealed.remove(&date).unwrap_or_default()
            {
                violations.push(format!("the figures of {date} are not those of its reservations"));
            }
        }
        unsealed.retain(|_, sums| !sums.is_empty());
        violations.extend(unsealed.keys().map(|date| format!("the figures of {date} are missing")));
        violations
    }

    fn add_row(&mut self, books: &Books, date: Date, row: &JournalRow, sums: &mut Figures) -> Option<String> {
        sums.add_all(row.posted().by_account());
        if let Origin::Reservation(id) = row.origin {
            let rest = self.unentered.entry((books.hotel, id)).or_default();
            let due = date.max(books.open_day);
            *rest = rest
                .wrapping_sub(fingerprint(due, &row.figures))
                .wrapping_sub(fingerprint(due, &row.opening));
        }
        if let Origin::Invoice(id) = row.origin
            && let Some(rest) = self.roundings.get_mut(&id)
        {
            *rest = rest.wrapping_sub(vat::rounding_in(row));
        }
        (!is_balanced(row)).then(|| format!("an entry of {date} does not balance"))
    }
}

/// Whether the postings of each of its entries add up to zero.
pub(crate) fn is_balanced(row: &JournalRow) -> bool {
    let entries = row.entries(Date(0));
    entries.iter().all(|entry| entry.postings.iter().fold(0i64, |sum, one| sum.wrapping_add(one.amount)) == 0)
}

/// Pick-up depends on the time of reading.
const fn is_counted(measure: &Measure) -> bool {
    measure.is_of_night() && !matches!(measure, Measure::PickUp { .. })
}

fn only(mut figures: Figures, wanted: fn(&Measure) -> bool) -> Figures {
    figures.0.retain(|measure, _| wanted(measure));
    figures
}

/// The sum of the [`fingerprint`]s of each date. Closed days count as the open one.
fn fingerprint_of_all(books: &Books, dated: &Dated) -> u64 {
    let each = dated.iter().map(|(date, figures)| fingerprint(books.open_day.max(*date), figures));
    each.fold(0, u64::wrapping_add)
}

/// A hash of the figures that are in rows. That of a sum is the sum of those of its parts.
fn fingerprint(date: Date, figures: &Figures) -> u64 {
    let of_rows = figures.0.iter().filter(|(measure, _)| !measure.is_of_night());
    let hash = |measure| codec::hash128(&[&date.0.to_be_bytes(), &codec::encode(measure)]) as u64 | 1;
    of_rows.fold(0, |sum, (measure, amount)| {
        sum.wrapping_add(hash(measure).wrapping_mul(amount.cast_unsigned()))
    })
}

/// The corrections of each night are those that were made, and a closed day has those that were made on it.
fn of_corrections(view: &View<'_>, books: &Books) -> Vec<String> {
    let mut violations = Vec::new();
    let mut rest = Figures::default();
    for ((.., date), figures) in view.scan(&PAST_DAYS, &(books.hotel, books.series)) {
        for (measure, amount) in &figures.0 {
            if let Measure::Correction { night, .. } = measure {
                rest.add(measure.clone(), if *night == date { *amount } else { amount.wrapping_neg() });
            }
        }
        let closed = view.get(&CLOSED_DAYS, &books.day_key(date));
        if closed.is_some_and(|day| made_on(date, day.figures) != made_on(date, figures)) {
            violations.push(format!("the corrections of {date} were changed after it was closed"));
        }
    }
    // An export is read in pages, so it can have one side of a correction that was made meanwhile.
    if !rest.is_empty() && !books.is_restored {
        violations.push("the corrections of closed nights do not add up".to_owned());
    }
    violations
}
