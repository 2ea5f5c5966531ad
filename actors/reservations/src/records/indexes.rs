//! The indexes of reservations that subjects below `booking` read too.

use std::collections::BTreeMap;

use contracts::payments::BankMode;
use contracts::reservations::{Deadline, Reservation};
use domain::{CompanyId, Currency, Date, HotelId, ReservationId};
use group::Index;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::records::RESERVATIONS;

group::trees!(
    /// A hotel's reservations that have been confirmed, by their status and the time of their last change.
    pub(crate) const BY_CHANGE: Index<(HotelId, u8, Timestamp, ReservationId)> = Index::new(
        102,
        "reservations by change",
        &RESERVATIONS.keys(|id, reservation| {
            reservation
                .was_confirmed()
                .then(|| (reservation.hotel, reservation.status() as u8, reservation.updated_at, *id))
        }),
    )
    .finished();

    /// A hotel's open options and unpaid deposits: the hotel, the number of the [`Deadline`], its date, and the reservation.
    pub(crate) const DEADLINES: Index<(HotelId, u8, Date, ReservationId)> = Index::new(
        120,
        "deadlines",
        &RESERVATIONS.keys(|id, reservation| {
            let key = |deadline: Deadline| {
                Some((reservation.hotel, deadline as u8, reservation.deadline(deadline)?, *id))
            };
            key(Deadline::OfOption).or_else(|| key(Deadline::OfDeposit))
        }),
    );

    /// A hotel's reservations that lack an invoice which only staff can issue, by the day at whose end the first is due.
    pub(crate) const MISSING_INVOICES: Index<(HotelId, Date, ReservationId)> = Index::new(
        197,
        "reservations without an invoice",
        &RESERVATIONS.keys(|id, reservation| {
            let date = reservation.missing_invoices().into_iter().map(|missing| missing.date).min()?;
            Some((reservation.hotel, date, *id))
        }),
    );

    /// Reservations with uninvoiced company charges, by the date of the first charge.
    pub(crate) const UNINVOICED: Index<(CompanyId, Date, ReservationId), UninvoicedRow> = Index::new(
        143,
        "uninvoiced charges of companies",
        &RESERVATIONS.entries(|_, reservation| uninvoiced(reservation)),
    );
);

/// See [`UNINVOICED`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UninvoicedRow {
    /// The date of the last charge.
    pub last: Date,
    pub amount: i64,
    pub currency: Currency,
    /// [`BookingOrigin::test_bank`](contracts::reservations::BookingOrigin::test_bank).
    pub test_bank: Option<BankMode>,
}

fn uninvoiced(reservation: &Reservation) -> Vec<((CompanyId, Date, ReservationId), UninvoicedRow)> {
    let mut sums = BTreeMap::<CompanyId, (Date, Date, i64)>::new();
    for (company, _, line) in reservation.lines_on_account() {
        let (first, last, amount) = *sums.entry(company).or_insert((line.date, line.date, 0));
        sums.insert(company, (first.min(line.date), last.max(line.date), amount + line.amount));
    }
    let Reservation { id, currency, .. } = *reservation;
    let test_bank = reservation.origin.test_bank;
    let entry = |(company, (first, last, amount))| {
        ((company, first, id), UninvoicedRow { last, amount, currency, test_bank })
    };
    sums.into_iter().map(entry).collect()
}
