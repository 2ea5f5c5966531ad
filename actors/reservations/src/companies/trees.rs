//! The trees and indexes of `companies`: key, value and meaning.

use contracts::payments::BankMode;
use contracts::reservations::BookingItem;
use domain::{CompanyId, Currency, Date, InvoiceId, ReservationId};
use group::{Counter, Index};

use crate::records::{ACCOUNT_ENTRIES, RESERVATIONS};

group::trees!(
    /// The number of the last entry of an account. Entries are numbered from 1 without gaps, so it is their count.
    pub(crate) const LAST_ACCOUNT_ENTRY: Counter<domain::CompanyId> = Index::counter(
        145,
        "last entries of accounts",
        &ACCOUNT_ENTRIES.entries(|&(company, _), _| [(company, 1_u64)]),
    );

    /// The entries of companies' invoices and credit notes.
    pub(crate) const ENTRIES_BY_INVOICE: Index<InvoiceId, (domain::CompanyId, u32)> = Index::new(
        147,
        "entries of invoices",
        &ACCOUNT_ENTRIES.entries(|key, entry| entry.document().map(|document| (document.id, *key))),
    )
    .finished();

    /// The write-offs of companies' bad debts that have not been reversed.
    pub(crate) const BAD_DEBTS: Index<(domain::CompanyId, u32)> = Index::new(
        149,
        "bad debts of companies",
        &ACCOUNT_ENTRIES.keys(|key, entry| crate::companies::write_offs::is_bad_debt(entry).then_some(*key)),
    );

    /// A company's reservations that have been confirmed, by booked check-out date. The value is the check-in date.
    pub(crate) const BY_COMPANY: Index<(CompanyId, Date, ReservationId), Date> = Index::new(
        142,
        "reservations by company",
        &RESERVATIONS.entries(|id, reservation| {
            let company = reservation.billing.company.filter(|_| reservation.was_confirmed())?;
            let dates = reservation.dates();
            Some(((company, dates.check_out(), *id), dates.check_in()))
        }),
    )
    .finished();

    /// The open items of bookings with portals and agents, by the booking's last day. The value also has the currency and the test bank.
    pub(crate) const UNSETTLED: Index<(CompanyId, Date, ReservationId), UnsettledRow> = Index::new(
        151,
        "unsettled bookings of companies",
        &RESERVATIONS.entries(|id, reservation| {
            let entry = |item: BookingItem| {
                let key = (item.company, reservation.last_day(), *id);
                (key, (item, reservation.currency, reservation.origin.test_bank))
            };
            reservation.open_booking_items().into_iter().map(entry).collect::<Vec<_>>()
        }),
    );
);

/// See [`UNSETTLED`].
type UnsettledRow = (BookingItem, Currency, Option<BankMode>);
