//! Requests for the refunds of a single intent.

use contracts::payments::{FoundRefund, RefundReason, RefundStatus};
use domain::{Money, PaymentId, RefundId};

use super::client::{Bank, minor_units};
use super::error::BankError;
use super::objects::{BankRefund, List};

/// A refund listed by the bank.
#[derive(Debug)]
pub(crate) enum ListedRefund {
    /// Created by this service, for this payment.
    Own(PaymentId, FoundRefund),
    /// Created in the dashboard or by another program, for this intent.
    AtBank(String, FoundRefund),
}

impl ListedRefund {
    /// The refund, if it belongs to this payment with this intent. Its id has the payment's slot.
    pub fn for_payment(self, payment: PaymentId, intent: &str) -> Option<FoundRefund> {
        match self {
            Self::Own(own, listed) => (own == payment).then_some(listed),
            Self::AtBank(own, listed) => {
                let refund = RefundId(payment.slot().prefix(listed.refund.0));
                (own == intent).then_some(FoundRefund { refund, ..listed })
            }
        }
    }
}

impl Bank {
    /// The refunds of a payment, newest first. They always fit on one page.
    pub(crate) async fn refunds(
        &self,
        payment: PaymentId,
        intent: &str,
    ) -> Result<Vec<FoundRefund>, BankError> {
        let query = vec![("payment_intent", intent.to_owned()), ("limit", "100".to_owned())];
        let list: List<BankRefund> = self.get("/v1/refunds", query).await?;
        Ok(list.data.iter().filter_map(|refund| refund.listed()?.for_payment(payment, intent)).collect())
    }

    /// Creates a refund. Without an amount, the whole capture is refunded.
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
            // Text written by staff is not sent.
            ("metadata[reason]", reason.into_str().to_owned()),
        ];
        if let Some(amount) = amount {
            form.push(("amount", minor_units(amount)?.to_string()));
        }
        Ok(self.post::<BankRefund>("/v1/refunds", form, Some(key)).await?.status())
    }
}
