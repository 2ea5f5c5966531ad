//! Sales without a booking, such as a coffee or a gift voucher for a passer-by. A sale is charged and paid in one step, so it has no
//! balance. It has no personal data. Amounts are in minor units.

use domain::input::PositiveAmount;
use domain::{Currency, Date, ExtraId, HotelId, Liability, Percent, TaxAmount};
use input::{Input, Int, Text};
use protocol::{Request, Timestamp};
use serde::{Deserialize, Serialize};

use super::DESCRIPTION_CHARS_MAX;
use crate::Explain;
use crate::payments::HotelMethod;

/// The most lines of a sale.
pub const SALE_LINES_MAX: usize = 50;
/// The highest quantity of a line.
pub const SALE_QUANTITY_MAX: u32 = 1_000;
/// The most sales that [`ListSales`] returns.
pub const SALE_PAGE_MAX: usize = 500;

/// A sale. Only its reversal is added later.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sale {
    pub hotel: HotelId,
    /// From 1, without gaps.
    pub number: u32,
    pub at: Timestamp,
    /// The business date.
    pub date: Date,
    pub currency: Currency,
    pub lines: Vec<SaleLine>,
    pub method: HotelMethod,
    /// The amount by which the rounding of cash has raised the total; negative if it has lowered it.
    pub rounding: i64,
    /// The user or client that has made it.
    pub by: String,
    /// Whether the server's bank was one for tests.
    pub is_test: bool,
    pub reversal: Option<SaleReversal>,
}

/// A line of a sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SaleLine {
    pub name: String,
    /// The article or extra, if it is from the price list.
    pub extra: Option<ExtraId>,
    pub liability: Option<Liability>,
    pub quantity: u32,
    /// Of the whole quantity, with its tax.
    pub amount: i64,
    pub tax: Option<TaxAmount>,
}

/// The reversal of a whole sale, with its payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SaleReversal {
    pub at: Timestamp,
    /// The business date.
    pub date: Date,
    pub by: String,
    /// An erasure does not remove it, so it must not name a guest.
    pub reason: String,
}

impl Sale {
    /// When it was made, or reversed.
    pub fn updated_at(&self) -> Timestamp {
        self.reversal.as_ref().map_or(self.at, |reversal| reversal.at)
    }

    /// The sum of its lines.
    pub fn total(&self) -> i64 {
        self.lines.iter().map(|line| line.amount).sum()
    }

    /// The money that was taken.
    pub fn paid(&self) -> i64 {
        self.total() + self.rounding
    }

    /// The taxes in its lines, added up by tax and rate.
    pub fn taxes(&self) -> Vec<TaxAmount> {
        let mut sums = Vec::new();
        for tax in self.lines.iter().filter_map(|line| line.tax.clone()) {
            tax.add_to(&mut sums, 1);
        }
        sums
    }
}

/// A line to sell: an article or an extra, or else a description with a price and a rate of tax.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct NewSaleLine {
    /// One of the hotel's articles or extras, at its present price and with its tax.
    #[input(name = "extra_id")]
    pub extra: Option<ExtraId>,
    /// The text on the receipt. An erasure keeps it, so it must not name a guest.
    #[input(Option<Text<1, DESCRIPTION_CHARS_MAX>>)]
    pub description: Option<String>,
    /// How many; 1 by default.
    #[input(Option<Int<1, { SALE_QUANTITY_MAX as i64 }>>)]
    pub quantity: Option<u32>,
    /// The price of one with its tax, in minor units. With `extra_id`, only for an article that is a `liability`.
    #[input(Option<PositiveAmount>)]
    pub unit_amount: Option<i64>,
    /// The rate of the tax in `unit_amount`: 0, or that of a VAT or sales tax in the hotel's `taxes`.
    #[input(name = "tax_percent")]
    pub tax: Option<Percent>,
}

/// Why a request about a sale is refused. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Explain)]
pub enum SaleRefusal {
    #[refusal("refused-no-such-sale", problem = NOT_FOUND)]
    NoSuchSale,
    /// It has no lines, or more than [`SALE_LINES_MAX`].
    #[refusal("invalid-sale-lines", max = SALE_LINES_MAX, field = "lines")]
    LineCount,
    /// A line is not as [`NewSaleLine`] describes it, or is free of charge. The first has the number 1.
    #[refusal("invalid-sale-line", number, field = "lines")]
    Line { number: u32 },
}

/// Records a sale and its payment on the current business day.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Sale, at = self.hotel, access = crate::any_of!(BILLING_WRITE))]
pub struct RecordSale {
    pub hotel: HotelId,
    pub lines: Vec<NewSaleLine>,
    pub method: HotelMethod,
}

/// Reverses a sale and its payment on the current business day. Repeating it changes nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Sale, at = self.hotel, access = crate::any_of!(REFUNDS_WRITE))]
pub struct ReverseSale {
    pub hotel: HotelId,
    pub number: u32,
    /// One line of at most [`REASON_CHARS_MAX`](super::REASON_CHARS_MAX) characters.
    pub reason: String,
}

/// Reads a sale.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Sale, at = self.hotel, access = crate::any_of!(PAYMENTS_READ))]
pub struct GetSale {
    pub hotel: HotelId,
    pub number: u32,
}

/// Reads one page of a hotel's sales, in the order of their last changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Sale>, at = self.hotel, access = crate::any_of!(PAYMENTS_READ), heavy)]
pub struct ListChangedSales {
    pub hotel: HotelId,
    /// Only those after this [`Sale::updated_at`] and number.
    pub after: (Timestamp, u32),
    /// At most [`SALE_PAGE_MAX`].
    pub limit: u32,
}

/// Reads one page of a hotel's sales, the latest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Sale>, at = self.hotel, access = crate::any_of!(PAYMENTS_READ), heavy)]
pub struct ListSales {
    pub hotel: HotelId,
    /// Only those with a lower number.
    pub before: Option<u32>,
    /// At most [`SALE_PAGE_MAX`].
    pub limit: u32,
}
