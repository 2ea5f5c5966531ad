//! Adjustments: the postings by which staff lowers a price, takes something back or pays money out. Managers review them by person.

use domain::{Currency, Date, HotelId};
use protocol::{Request, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Nights, Origin};

/// The most items of an [`AdjustmentPage`].
pub const ADJUSTMENT_PAGE_MAX: u32 = 1_000;

/// A price that staff has set for a reservation. Both totals are in minor units, for the whole booking.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PriceAgreement {
    pub at: Timestamp,
    /// The user or client. Only staff are shown it.
    pub by: String,
    /// The total of the offer. For a change, nights that were booked before count at their booked prices.
    pub list_total: i64,
    pub total: i64,
}

/// Stored: variants are only appended.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, strum::IntoStaticStr,
)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum AdjustmentKind {
    /// Also a waived fee or tourist tax.
    Discount,
    AgreedPrice,
    Void,
    WriteOff,
    /// Also a correction of the money that was paid in a former system, or paid back of it.
    Reversal,
    /// Money for a guest or a company.
    Refund,
    /// An expense in the cash book.
    Payout,
    TipPayout,
    /// Credit that has moved to another booking. Taking it back is a reversal.
    MovedCredit,
}

/// A posting that managers review.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Adjustment {
    pub kind: AdjustmentKind,
    /// The user or client.
    pub by: String,
    /// In minor units. For an agreed price it is the reduction of `list_total`, and only then can it be negative.
    pub amount: i64,
    /// See [`PriceAgreement::list_total`].
    pub list_total: Option<i64>,
    pub reason: Option<String>,
}

/// Reads one page of the adjustments of a period, by business date.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = AdjustmentPage, at = self.hotel, access = crate::any_of!(BOOKS_READ), heavy)]
pub struct ListAdjustments {
    pub hotel: HotelId,
    /// At most [`CALENDAR_NIGHTS_MAX`](super::CALENDAR_NIGHTS_MAX).
    pub days: Nights,
    /// Only the items of this user or client.
    pub by: Option<String>,
    pub after: Option<AdjustmentPosition>,
    /// 1 to [`ADJUSTMENT_PAGE_MAX`].
    pub limit: u32,
    /// Whether to add up the whole period, for all people.
    pub with_totals: bool,
}

/// A position in [`ListAdjustments`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct AdjustmentPosition {
    /// The business date of the posting.
    pub date: Date,
    /// The time of a reservation's adjustment. The others of a day come first.
    pub at: Option<Timestamp>,
    /// The [key](Origin::key) of its record. For a reservation, it ends with the number of the line.
    pub key: (u128, u32),
}

/// An adjustment with its record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ListedAdjustment {
    pub position: AdjustmentPosition,
    pub origin: Origin,
    pub adjustment: Adjustment,
}

/// The adjustments of one kind by one person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdjustmentTotal {
    pub by: String,
    pub kind: AdjustmentKind,
    pub count: u32,
    pub amount: i64,
}

/// The reply to [`ListAdjustments`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AdjustmentPage {
    pub currency: Currency,
    pub items: Vec<ListedAdjustment>,
    pub next: Option<AdjustmentPosition>,
    /// By person and kind.
    pub totals: Vec<AdjustmentTotal>,
}

impl AdjustmentPage {
    /// The users and clients in it, with repeats.
    pub fn authors(&self) -> Vec<&str> {
        let of_items = self.items.iter().map(|listed| listed.adjustment.by.as_str());
        of_items.chain(self.totals.iter().map(|total| total.by.as_str())).collect()
    }
}
