//! Disputes in responses.

use contracts::payments;
use poem_openapi::{Enum, Object};

/// The status of a dispute.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "payments::DisputeStatus")]
pub enum DisputeStatus {
    /// Send evidence in the bank's dashboard before `response_due_at`.
    NeedsResponse,
    UnderReview,
    /// The hotel keeps the money.
    Won,
    /// The cardholder keeps the money, and the folio has a `chargeback`.
    Lost,
    /// It has ended without a decision, and no money has moved.
    Closed,
}

/// A cardholder's claim against a payment. While one that is no inquiry is open, the payment cannot be refunded.
#[derive(Debug, Clone, PartialEq, Eq, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct Dispute {
    /// The id by which the bank's dashboard lists it. An import replaces it by `imported_1`, …
    pub bank_reference: String,
    /// The disputed amount, in minor units.
    pub amount: i64,
    /// The currency code (ISO 4217), such as `EUR`.
    pub currency: String,
    /// The status.
    pub status: DisputeStatus,
    /// The bank's code for the claim: `fraudulent`, `product_not_received`, `duplicate`, …
    pub reason: String,
    /// Whether the cardholder's bank only asks for information. An inquiry moves no money, and can become a chargeback.
    pub inquiry: bool,
    /// Whether the bank has taken the amount from the hotel's balance.
    pub funds_withdrawn: bool,
    /// The deadline for evidence, while the status is `needs_response`.
    pub response_due_at: Option<edge::Instant>,
    /// When it was opened.
    pub created_at: edge::Instant,
}

impl From<payments::Dispute> for Dispute {
    fn from(dispute: payments::Dispute) -> Self {
        Self {
            bank_reference: dispute.reference,
            amount: dispute.state.amount.amount,
            currency: dispute.state.amount.currency.to_string(),
            status: dispute.state.status.into(),
            reason: dispute.reason,
            inquiry: dispute.state.is_inquiry,
            funds_withdrawn: dispute.is_withdrawn,
            response_due_at: dispute.state.respond_by.map(Into::into),
            created_at: dispute.created_at.into(),
        }
    }
}
