//! The VAT ids of hotels, for receipts and credit notes.

use domain::HotelId;
use protocol::{Access, Request, Route};
use serde::{Deserialize, Serialize};

/// A hotel has another VAT id from now on. Documents have the one that was valid when they were issued.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = Route::Slot(self.hotel.slot()),
    access = Access::services(&["reservations"]),
    since = 3,
)]
pub struct SetVatId {
    pub hotel: HotelId,
    /// Empty: none.
    pub vat_id: String,
}
