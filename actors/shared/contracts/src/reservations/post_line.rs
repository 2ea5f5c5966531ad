//! Lines that staff posts to a folio by hand.

use domain::{ExtraId, Percent, ReservationId};
use protocol::{Personal, Request, Route};
use serde::{Deserialize, Serialize};

use super::{Payer, Reservation};

/// The longest description of an incidental, in characters.
pub const DESCRIPTION_CHARS_MAX: usize = 100;

/// The longest reference of a line, in characters.
pub const LINE_REFERENCE_CHARS_MAX: usize = 100;

/// Appends a line to the folio of a reservation that was confirmed. A till charges only guests who are checked in. The desk also
/// charges them before the arrival and after the departure. Nobody charges a stay that does not take place.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = PostedLine, route = Route::Slot(self.reservation.slot()), access = crate::any_of!(FOLIO_WRITE))]
pub struct PostLine {
    pub reservation: ReservationId,
    pub line: NewLine,
    /// The number of the stay. `None`: the only one, or else the whole booking.
    pub stay: Option<u16>,
    /// If the caller has posted a line with this reference to the folio before, that line is returned.
    #[serde(default)]
    pub reference: Option<String>,
    /// The version that the reservation must have.
    #[serde(default)]
    pub expect: Option<u32>,
    /// `None`: that of the folio's routing. Naming one needs the right to [move lines](super::MoveLines).
    pub payer: Option<Payer>,
}

impl PostLine {
    /// Without a reference, to any version.
    pub const fn new(reservation: ReservationId, line: NewLine) -> Self {
        Self { reservation, line, stay: None, reference: None, expect: None, payer: None }
    }
}

/// A line that was posted or that reverses another, and the reservation with it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PostedLine {
    pub reservation: Reservation,
    /// The number of the line.
    pub number: u32,
}

/// A line to post. Amounts are positive, in minor units, with their tax.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub enum NewLine {
    /// An incidental that is not on the price list.
    Charge { description: String, amount: i64, tax: Percent },
    /// An incidental with the price and the tax of an extra or an article.
    Extra { extra: ExtraId, quantity: u32 },
    /// It lowers the nights with their taxes, in proportion, and the other charges only if the nights do not suffice. Money that was paid
    /// for them is not refunded by itself.
    ///
    /// With `lines`, the numbers of standing charges of one payer, it lowers only those, and lapses only with them.
    Discount { amount: i64, lines: Vec<u32> },
    /// So many guests of a stay owe no tourist tax for the nights that it has now. Those of earlier waivers count, so posting it again
    /// covers the nights that were added since. It is a discount, with a line for each payer of the taxes.
    TaxWaiver { persons: u32, reason: String },
    /// It replaces the [fee of a portal's cancelled rooms](Reservation::portal_fee), and can be 0. A portal that collects the price owes
    /// it. The reply has the number of the folio's last line.
    PortalFee { amount: i64 },
}

/// Reverses an incidental or a discount, and returns the reversing line. Repeating it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = PostedLine, route = Route::Slot(self.reservation.slot()), access = crate::any_of!(FOLIO_WRITE))]
pub struct ReverseLine {
    pub reservation: ReservationId,
    /// The number of the line. A charge that has moved to another payer can be named by any number that it has had.
    pub line: u32,
    /// The version that the reservation must have.
    #[serde(default)]
    pub expect: Option<u32>,
}
