//! The effect of a hotel's new taxes on its reservations.

use api_types::{Balance, Id};
use contracts::reservations::{RetaxedReservation, TaxPreview, TaxProgress};
use domain::{Currency, ReservationId};
use poem_openapi::Object;

/// The reservations that would get other taxes.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub(super) struct TaxChangePreview {
    /// Their number.
    count: u32,
    /// The change in the sum of their charges.
    difference: Balance,
    /// The change in the taxes that these charges contain.
    tax_difference: Balance,
    /// The first 50 to arrive. Empty without the scope `reservations:read`.
    reservations: Vec<TaxChangeReservation>,
}

/// A reservation that would get other taxes.
#[derive(Debug, Clone, Object, edge::WriteJson)]
struct TaxChangeReservation {
    /// Its id.
    reservation_id: Id<ReservationId>,
    /// The day of arrival.
    check_in: edge::Date,
    /// The change in its charges.
    difference: Balance,
}

impl TaxChangePreview {
    pub fn new(preview: TaxPreview, currency: Currency) -> Self {
        let shown = |one: RetaxedReservation| TaxChangeReservation {
            reservation_id: Id(one.reservation),
            check_in: api_types::date(one.check_in),
            difference: Balance::new(one.difference, currency),
        };
        Self {
            count: preview.count,
            difference: Balance::new(preview.difference, currency),
            tax_difference: Balance::new(preview.tax_difference, currency),
            reservations: preview.shown.into_iter().map(shown).collect(),
        }
    }
}

/// The progress of the latest change of a hotel's taxes.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub(super) struct TaxChange {
    /// The number of reservations that have got other taxes.
    changed_count: u32,
    /// The number of reservations that are still to be checked; 0 when the change is complete.
    remaining_count: u32,
}

impl From<TaxProgress> for TaxChange {
    fn from(TaxProgress { changed, remaining }: TaxProgress) -> Self {
        Self { changed_count: changed, remaining_count: remaining }
    }
}
