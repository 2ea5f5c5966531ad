//! Changes of a hotel's taxes. Saving them gives the open nights and extras of its reservations the new rates, in batches.

use domain::{Date, Hotel, HotelId, ReservationId};
use protocol::Request;
use serde::{Deserialize, Serialize};

/// The most reservations that a [`TaxPreview`] lists.
pub const RETAXED_SHOWN: usize = 50;

/// Finds the reservations whose taxes would change if the hotel were saved like this.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Request)]
#[request(
    reply = TaxPreview,
    at = self.hotel.id,
    access = crate::any_of!(HOTEL_WRITE), heavy)]
pub struct PreviewTaxes {
    pub hotel: Box<Hotel>,
}

/// The effect of other taxes on a hotel's reservations.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaxPreview {
    /// The number of reservations that change.
    pub count: u32,
    /// The change in the sum of their charges, in minor units.
    pub difference: i64,
    /// The change in the taxes that these charges contain.
    pub tax_difference: i64,
    /// The first of them to arrive. Empty for a caller who may not read reservations.
    pub shown: Vec<RetaxedReservation>,
}

/// A reservation of a [`TaxPreview`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetaxedReservation {
    pub reservation: ReservationId,
    pub check_in: Date,
    /// The change in its charges, in minor units.
    pub difference: i64,
}

/// Reads how far the latest change of a hotel's taxes has been applied.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = TaxProgress, at = self.hotel, access = crate::any_of!(HOTEL_READ), heavy)]
pub struct GetTaxProgress {
    pub hotel: HotelId,
}

/// Numbers of reservations. Both are 0 if the taxes have never changed.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaxProgress {
    /// Those that have got other taxes.
    pub changed: u32,
    /// Those that are still to be checked.
    pub remaining: u32,
}
