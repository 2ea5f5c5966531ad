//! Lines that staff posts to a folio by hand.

use domain::{ExtraId, Percent, ReservationId};
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::Reservation;

/// The longest description of an incidental, in characters.
pub const DESCRIPTION_CHARS_MAX: usize = 100;

/// Appends a line to the folio of a reservation that was confirmed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = crate::any_of!(FOLIO_WRITE))]
pub struct PostLine {
    pub reservation: ReservationId,
    pub line: NewLine,
}

/// A line to post. Amounts are positive, in minor units, with their tax.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum NewLine {
    /// An incidental that is not on the price list.
    Charge { description: String, amount: i64, tax: Percent },
    /// An incidental with the price and the tax of an extra.
    Extra { extra: ExtraId, quantity: u32 },
    /// It lowers the nights, extras and fees with their taxes, in proportion. Money that was paid for them is not refunded by itself.
    Discount { amount: i64 },
}

/// Reverses an incidental or a discount. Repeating it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, route = Route::Slot(self.reservation.slot()), access = crate::any_of!(FOLIO_WRITE))]
pub struct ReverseLine {
    pub reservation: ReservationId,
    /// The number of the line.
    pub line: u32,
}
