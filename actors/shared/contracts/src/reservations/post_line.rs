//! Lines that staff post to a folio by hand.

use domain::{ExtraId, Percent, ReservationId};
use protocol::{Personal, Request, Route};
use serde::{Deserialize, Serialize};

use super::{DiscountSize, ListedLine, Payer, Reservation};

/// The longest description of an incidental, in characters.
pub const DESCRIPTION_CHARS_MAX: usize = 100;

/// The longest reason that staff can give, such as for a discount or for a period out of order, in characters.
pub const REASON_CHARS_MAX: usize = 200;

/// The longest reference of a line, in characters.
pub const LINE_REFERENCE_CHARS_MAX: usize = 100;

/// Appends a line to the folio of a reservation that has been confirmed. A till can charge only checked-in
/// guests; the front desk can also post before arrival and after departure. A cancelled or no-show stay
/// cannot be charged.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = PostedLine, on = self.reservation, access = crate::any_of!(FOLIO_WRITE), preview)]
pub struct PostLine {
    pub reservation: ReservationId,
    pub line: NewLine,
    /// The number of the stay. `None` means the only stay or, if there are several, the whole booking.
    pub stay: Option<u16>,
    /// If the caller has already posted a line with this reference to the folio, that line is returned
    /// instead.
    pub reference: Option<String>,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
    /// `None` follows the folio's routing. Choosing a payer needs the right to [move
    /// lines](super::MoveLines).
    pub payer: Option<Payer>,
}

impl PostLine {
    /// A request with no reference and no version check.
    pub const fn new(reservation: ReservationId, line: NewLine) -> Self {
        Self { reservation, line, stay: None, reference: None, expect: None, payer: None }
    }
}

impl NewLine {
    /// A discount of an amount, without a reason.
    pub fn discount(amount: i64, lines: &[u32]) -> Self {
        Self::Discount { size: DiscountSize::Amount { amount }, lines: lines.to_vec(), reason: None }
    }
}

/// The updated reservation, and the number of the new line or reversal.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PostedLine {
    pub reservation: Reservation,
    pub number: u32,
}

impl From<PostedLine> for Reservation {
    fn from(posted: PostedLine) -> Self {
        posted.reservation
    }
}

/// A line to post. Amounts are positive, in minor units, with their tax.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub enum NewLine {
    /// An incidental that is not on the price list.
    Charge { description: String, amount: i64, tax: Percent },
    /// An incidental with the price and the tax of an extra or an article.
    Extra { extra: ExtraId, quantity: u32 },
    /// Any amount of an article that is a liability, such as a gift voucher or a tip.
    Liability { article: ExtraId, amount: i64 },
    /// Lowers `lines` in proportion: unreversed charges of one payer. Without any, it lowers one payer's nights, or their fees if they
    /// have no nights. It cannot exceed its lines, follows them to another payer, and lapses with them. It moves no money.
    Discount {
        #[impersonal]
        size: DiscountSize,
        lines: Vec<u32>,
        reason: Option<String>,
    },
    /// Exempts `persons` guests of a stay from tourist tax for its current nights. Earlier waivers count
    /// towards this, so posting it again after an extension covers only the new nights. It is posted as a
    /// discount, with one line for each payer of the tax.
    TaxWaiver { persons: u32, reason: String },
    /// Sets an amount of a booking from a portal or a former system, also to 0, and posts the difference. The reply has the number of the
    /// folio's last line. A fee or a collected amount closes the [task](Reservation::has_portal_question) about the portal.
    External {
        #[impersonal]
        kind: super::ExternalAmount,
        amount: i64,
    },
}

/// Reads one line. A caller who may not read the reservation finds only its own lines.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ListedLine, route = Route::Slot(self.reservation.slot()), access = crate::any_of!(FOLIO_WRITE))]
pub struct GetFolioLine {
    pub reservation: ReservationId,
    pub line: u32,
}

/// Reverses a line that [is reversible](super::FolioLine::is_reversible), and returns the reversing line. Repeating it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = PostedLine, on = self.reservation, access = crate::any_of!(FOLIO_WRITE), preview)]
pub struct ReverseLine {
    pub reservation: ReservationId,
    /// The line number. A charge that was moved to another payer can be identified by any of its numbers.
    pub line: u32,
    /// At most [`REASON_CHARS_MAX`] characters.
    pub reason: Option<String>,
    /// The version that the reservation must have.
    pub expect: Option<u32>,
}
