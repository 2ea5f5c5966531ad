//! The trees and indexes of `invoices`: key, value and meaning.

use contracts::reservations::{Invoice, Stay};
use domain::{Date, DocumentNumber, HotelId, InvoiceId, ReservationId};
use group::{Index, Tree};
use serde::{Deserialize, Serialize};

use crate::records::{INVOICES, RESERVATIONS};

group::trees!(
    /// The invoices and credit notes of a hotel, in the order of their issue.
    pub(crate) const INVOICE_SEQUENCE: Index<(HotelId, u64), InvoiceId> = Index::new(
        59,
        "invoices by hotel",
        &INVOICES.entries(|id, Invoice { content, .. }| [((content.hotel, content.sequence), *id)]),
    )
    .finished();

    /// The invoices and credit notes of a hotel by their date of issue, and their sequence.
    pub(crate) const INVOICES_BY_DATE: Index<(HotelId, Date, u64), InvoiceId> = Index::new(
        100,
        "invoices by date",
        &INVOICES.entries(|id, Invoice { content, .. }| {
            [((content.hotel, content.issued_on, content.sequence), *id)]
        }),
    )
    .finished();

    /// The end of a hotel's chain of invoices.
    /// Not an index, because it depends on the order of the invoices, and on the series that they were issued in.
    pub(crate) const LAST_INVOICE: Tree<HotelId, LastInvoice> =
        Tree::new(60, "last invoices").by_slot(|hotel| hotel.slot());

    /// The logos and colours on invoices, as JSON, by their hash.
    pub(crate) const LETTERHEADS: Tree<(HotelId, u128), String> =
        Tree::new(61, "letterheads").by_slot(|(hotel, _)| hotel.slot()).finished();

    /// The reservations of a hotel with an invoice whose charges have changed.
    pub(crate) const OUTDATED_INVOICES: Index<(HotelId, ReservationId)> = Index::new(
        196,
        "reservations with an outdated invoice",
        &RESERVATIONS
            .keys(|id, reservation| reservation.has_outdated_invoice().then_some((reservation.hotel, *id))),
    );

    /// A hotel's stays that were neither checked in nor paid in full, by check-in date.
    pub(crate) const STAYS_IN_DOUBT: Index<(HotelId, Date, ReservationId, u16)> = Index::new(
        198,
        "stays in doubt",
        &RESERVATIONS.keys(|id, reservation| {
            let key = |stay: &Stay| (reservation.hotel, stay.check_in(), *id, stay.number);
            reservation.stays_in_doubt().into_iter().map(key).collect::<Vec<_>>()
        }),
    );
);

/// See [`LAST_INVOICE`]. Real and test documents share one chain, but are numbered separately.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LastInvoice {
    pub sequence: u64,
    pub hash: [u8; 32],
    pub real: Option<LastNumber>,
    pub test: Option<LastNumber>,
    /// The same for plain bills.
    pub real_bill: Option<LastNumber>,
    pub test_bill: Option<LastNumber>,
}

/// See [`LastInvoice`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LastNumber {
    pub position: DocumentNumber,
    /// The [series](group::Turn::series) of the group that issued it.
    pub series: u32,
}
