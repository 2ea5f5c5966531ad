//! The requests about the refunds of one intent.

use contracts::payments::{FoundRefund, RefundReason, RefundStatus};
use domain::{Money, PaymentId, RefundId};

use super::client::{Bank, minor_units};
use super::error::BankError;
use super::objects::{BankRefund, List, reason_code};

impl Bank {
    /// The refunds of an intent that this service has made, newest first. One page holds the most refunds that a payment can have.
    pub(crate) async fn refunds(&self, intent: &str) -> Result<Vec<(PaymentId, FoundRefund)>, BankError> {
        let query = vec![("payment_intent", intent.to_owned()), ("limit", "100".to_owned())];
        let list: List<BankRefund> = self.get("/v1/refunds", query).await?;
        Ok(list.data.iter().filter_map(BankRefund::found).collect())
    }

    /// Creates a refund; without an amount, of all that was captured.
    #[allow(clippy::too_many_arguments, reason = "the parameters of one request")]
    pub(crate) async fn refund(
        &self,
        payment: PaymentId,
        refund: RefundId,
        intent: &str,
        amount: Option<Money>,
        reason: &RefundReason,
        key: &str,
    ) -> Result<RefundStatus, BankError> {
        let mut form = vec![
            ("payment_intent", intent.to_owned()),
            ("metadata[refund]", refund.to_string()),
            ("metadata[payment]", payment.to_string()),
            ("metadata[reason]", reason_code(reason).to_owned()),
        ];
        if let Some(amount) = amount {
            form.push(("amount", minor_units(amount)?.to_string()));
        }
        Ok(self.post::<BankRefund>("/v1/refunds", form, Some(key)).await?.status())
    }
}
