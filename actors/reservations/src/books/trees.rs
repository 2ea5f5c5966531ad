//! The trees and indexes of `books`: key, value and meaning.

use domain::Date;
use group::Index;

use crate::books::adjustments;
use crate::books::state::CASH_ENTRIES;
use crate::records::{ACCOUNT_ENTRIES, RESERVATIONS};

group::trees!(
    /// The entries of an account by their date.
    pub(crate) const ENTRIES_BY_DATE: Index<(domain::CompanyId, Date, u32)> = Index::new(
        237,
        "entries of accounts by date",
        &ACCOUNT_ENTRIES.keys(|&(company, number), entry| [(company, entry.date, number)]),
    )
    .finished();

    /// The adjustments of a hotel's reservations, by the time of their posting.
    pub(crate) const ADJUSTMENTS: Index<adjustments::AdjustmentKey, adjustments::AdjustmentRow> = Index::new(
        238,
        "adjustments of reservations",
        &RESERVATIONS.entries(|_, reservation| adjustments::of_reservation(reservation)),
    )
    .finished();

    /// The entries of a cash book that are adjustments, by the hotel, the series, their dates and their numbers.
    pub(crate) const CASH_ADJUSTMENTS: Index<(domain::HotelId, u32, Date, u32)> = Index::new(
        224,
        "adjustments of cash books",
        &CASH_ENTRIES.keys(|&(hotel, series, number), entry| {
            adjustments::of_cash_entry(entry).map(|_| (hotel, series, entry.date, number))
        }),
    )
    .finished();
);
