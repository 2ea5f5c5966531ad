//! The trees and indexes of `books`: key, value and meaning.

use domain::Date;
use group::Index;

use crate::books::adjustments;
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
);
