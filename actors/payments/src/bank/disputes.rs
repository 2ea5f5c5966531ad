//! Disputes at the bank. A server without the disputes endpoint is treated as having none.
//!
//! Source: <https://docs.stripe.com/api/disputes/object>.

use contracts::payments::{Dispute, DisputeState, DisputeStatus};
use domain::Money;
use protocol::Timestamp;
use serde::Deserialize;

use super::client::Bank;
use super::error::BankError;
use super::lists::Page;
use super::minor::from_bank;
use super::objects::Listed;

/// The longest id or code, in bytes.
const TEXT_BYTES_MAX: usize = 200;

#[derive(Debug, Deserialize)]
struct BankDispute {
    id: String,
    amount: i64,
    currency: String,
    /// Seconds since 1970.
    created: i64,
    status: String,
    reason: Option<String>,
    payment_intent: Option<String>,
    /// The withdrawal and reinstatement of the funds, in the account's currency.
    balance_transactions: Option<Vec<BalanceTransaction>>,
    evidence_details: Option<EvidenceDetails>,
}

#[derive(Debug, Deserialize)]
struct BalanceTransaction {
    amount: i64,
}

#[derive(Debug, Deserialize)]
struct EvidenceDetails {
    /// Seconds since 1970; 0 if the issuer allows no response.
    due_by: Option<i64>,
}

impl Listed for BankDispute {
    fn position(&self) -> (&str, i64) {
        (&self.id, self.created)
    }
}

impl Bank {
    /// The disputes of an intent, oldest first.
    pub(crate) async fn disputes(&self, intent: &str) -> Result<Vec<Dispute>, BankError> {
        let page = self.list_disputes(Timestamp(0), Some(intent), None).await?;
        Ok(page.items.into_iter().rev().filter(|(of, _)| of == intent).map(|(_, dispute)| dispute).collect())
    }

    /// The disputes that were created since `from`, each with its intent.
    pub(crate) async fn list_disputes(
        &self,
        from: Timestamp,
        intent: Option<&str>,
        after: Option<&str>,
    ) -> Result<Page<(String, Dispute)>, BankError> {
        let query = intent.map(|intent| ("payment_intent", intent.to_owned())).into_iter().collect();
        match self.list(("/v1/disputes", query), (from, Vec::new()), after, BankDispute::to_dispute).await {
            Err(BankError::Refused { is_unknown: true, .. }) => Ok(Page { items: Vec::new(), next: None }),
            page => page,
        }
    }
}

impl BankDispute {
    fn to_dispute(&self) -> Option<(String, Dispute)> {
        let inquiry = self.status.strip_prefix("warning_");
        let status = match inquiry.unwrap_or(self.status.as_str()) {
            "needs_response" => DisputeStatus::NeedsResponse,
            "won" => DisputeStatus::Won,
            "lost" => DisputeStatus::Lost,
            "closed" | "prevented" | "charge_refunded" => DisputeStatus::Closed,
            // Unknown statuses count as open until the bank reports an outcome.
            _ => DisputeStatus::UnderReview,
        };
        let currency = self.currency.to_ascii_uppercase();
        let minor = from_bank(self.amount, &currency).unwrap_or(self.amount);
        let due_by = self.evidence_details.as_ref().and_then(|details| details.due_by);
        let due_by = due_by.filter(|secs| *secs > 0 && status == DisputeStatus::NeedsResponse);
        let state = DisputeState {
            amount: Money::new(minor, currency.parse().ok()?),
            status,
            is_inquiry: inquiry.is_some(),
            respond_by: due_by.map(|secs| Timestamp(secs.saturating_mul(1000))),
        };
        // Some card networks take the money only when the dispute is lost.
        let is_taken = self.balance_transactions.as_ref().is_none_or(|all| {
            all.iter().filter(|one| one.amount < 0).count() > all.iter().filter(|one| one.amount > 0).count()
        });
        let reason = self.reason.clone().filter(|code| code.len() <= TEXT_BYTES_MAX);
        let dispute = Dispute {
            reference: Some(self.id.clone()).filter(|id| id.len() <= TEXT_BYTES_MAX)?,
            reason: reason.unwrap_or_else(|| "general".to_owned()),
            state,
            is_withdrawn: status == DisputeStatus::Lost || (state.blocks_refunds() && is_taken),
            created_at: Timestamp(self.created.saturating_mul(1000)),
        };
        Some((self.payment_intent.clone()?, dispute))
    }
}
