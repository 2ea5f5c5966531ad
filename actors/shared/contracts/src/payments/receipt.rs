//! Receipts of payments that succeeded, and of refunds. They state no tax: only invoices do.

use domain::{Money, PaymentId, RefundId};
use protocol::{Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::payment::READERS;

/// Reads the data of a receipt, for the template `receipt` of the pdf service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Receipt, route = Route::Slot(self.payment.slot()), access = READERS)]
pub struct GetReceipt {
    pub payment: PaymentId,
}

/// Reads the data of a refund receipt, for the template `refund-receipt` of the pdf service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Receipt, route = Route::Slot(self.payment.slot()), access = READERS)]
pub struct GetRefundReceipt {
    pub payment: PaymentId,
    /// `RF-000123`.
    pub number: String,
}

/// A refund receipt. A refund that succeeded reduces the amount paid, but the receipt of the
/// payment is never changed. If the bank returns the money of a refund later, another refund receipt reverses the first one.
/// Numbers are consecutive for each hotel.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RefundReceipt {
    /// `RF-000123`.
    pub number: String,
    pub refund: RefundId,
    /// The amount of the refund.
    pub amount: Money,
    pub issued_at: Timestamp,
    /// The refund receipt that this one reverses.
    pub reverses: Option<String>,
}

/// The data of a receipt or of a refund receipt.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Receipt {
    /// `R-000123` or `RF-000123`.
    pub number: String,
    pub hotel: domain::HotelId,
    /// JSON for the template.
    pub data_json: String,
    /// See [`RenderDocument::issued`](crate::pdf::RenderDocument::issued). `None` once any of its data is erased.
    pub text: Option<String>,
}
