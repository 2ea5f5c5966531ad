//! The indexes from companies to their reservations.

use std::collections::BTreeMap;

use contracts::reservations::Reservation;
use domain::{CompanyId, Date, ReservationId};
use group::Turn;

use crate::Reservations;
use crate::state::{BY_COMPANY, UNINVOICED, UninvoicedRow};

type Key = (CompanyId, Date, ReservationId);

/// Updates [`BY_COMPANY`] and [`UNINVOICED`] when a reservation is written.
pub(crate) fn update(turn: &mut Turn<'_, Reservations>, before: Option<&Reservation>, after: &Reservation) {
    let old = before.and_then(booked);
    let new = booked(after);
    if old != new {
        if let Some((key, _)) = old {
            turn.remove(&BY_COMPANY, &key);
        }
        if let Some((key, check_in)) = new {
            turn.put(&BY_COMPANY, &key, &check_in);
        }
    }
    let old = before.map(uninvoiced).unwrap_or_default();
    let new = uninvoiced(after);
    if old != new {
        for (key, _) in &old {
            turn.remove(&UNINVOICED, key);
        }
        for (key, row) in &new {
            turn.put(&UNINVOICED, key, row);
        }
    }
}

/// Its row in [`BY_COMPANY`].
pub(super) fn booked(reservation: &Reservation) -> Option<(Key, Date)> {
    let company = reservation.company.filter(|_| reservation.was_confirmed())?;
    let dates = reservation.dates();
    Some(((company, dates.check_out(), reservation.id), dates.check_in()))
}

/// Its rows in [`UNINVOICED`].
pub(super) fn uninvoiced(reservation: &Reservation) -> Vec<(Key, UninvoicedRow)> {
    let mut sums = BTreeMap::<CompanyId, (Date, Date, i64)>::new();
    for (company, _, line) in reservation.lines_on_account() {
        let (first, last, amount) = *sums.entry(company).or_insert((line.date, line.date, 0));
        sums.insert(company, (first.min(line.date), last.max(line.date), amount + line.amount));
    }
    let Reservation { id, currency, test_bank, .. } = *reservation;
    sums.into_iter()
        .map(|(company, (first, last, amount))| {
            ((company, first, id), UninvoicedRow { last, amount, currency, test_bank })
        })
        .collect()
}
