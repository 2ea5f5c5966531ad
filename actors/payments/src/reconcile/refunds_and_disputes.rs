//! The steps that find changes made outside this service: dashboard refunds and disputes.

use std::collections::BTreeMap;

use contracts::payments::{BankReport, BankReported, Dispute, FindIntentPayments, FoundRefund, Recorded};
use domain::PaymentId;
use protocol::Timestamp;

use super::{Reconciliation, Why};
use crate::bank::ListedRefund;

/// How long a dispute keeps being checked after its creation, in seconds. The bank lists disputes by creation
/// time, and a decision takes up to four months.
const DISPUTE_SECS: i64 = 180 * 24 * 3600;

impl Reconciliation<'_> {
    /// Compares one page of the disputes that may have changed since `from`, and returns the next page's
    /// cursor.
    pub(super) async fn compare_disputes(
        &self,
        from: Timestamp,
        after: Option<&str>,
    ) -> Result<Option<String>, Why> {
        let page = self.bank.list_disputes(from.plus_secs(-DISPUTE_SECS), None, after).await?;
        let payments =
            self.payments_of(page.items.iter().map(|(intent, _)| intent.clone()).collect()).await?;
        let mut objects: Vec<(Recorded, Dispute)> = Vec::new();
        for (intent, dispute) in page.items.into_iter().rev() {
            if let Some(&payment) = payments.get(&intent) {
                objects.push((Recorded::Dispute { payment, dispute: dispute.clone() }, dispute));
            }
        }
        let objects = self.of_own_payments(objects, |object| object.0.payment(), |_, _| true).await?;
        let mut result = Ok(page.next);
        for (object, dispute) in self.not_recorded(objects).await? {
            result = self.report_disputes(object.payment(), vec![dispute]).await.and(result);
        }
        result
    }

    /// Records the disputes of one payment.
    pub async fn enter_disputes(&self, payment: PaymentId, intent: &str) -> Result<(), Why> {
        let disputes = self.bank.disputes(intent).await?;
        self.report_disputes(payment, disputes).await
    }

    async fn report_disputes(&self, payment: PaymentId, disputes: Vec<Dispute>) -> Result<(), Why> {
        self.call(BankReported { payment, report: BankReport::Disputes(disputes) }).await
    }

    /// The refunds of one page that may belong to this store, each with its payment.
    pub(super) async fn with_payments(
        &self,
        refunds: Vec<ListedRefund>,
    ) -> Result<Vec<(PaymentId, FoundRefund)>, Why> {
        let intent = |refund: &ListedRefund| match refund {
            ListedRefund::AtBank(intent, listed) if !listed.is_void() => Some(intent.clone()),
            ListedRefund::AtBank(..) | ListedRefund::Own(..) => None,
        };
        let payments = self.payments_of(refunds.iter().filter_map(intent).collect()).await?;
        let paired = refunds.into_iter().filter_map(|refund| {
            if let ListedRefund::Own(payment, listed) = refund {
                return Some((payment, listed));
            }
            let intent = intent(&refund)?;
            let payment = *payments.get(&intent)?;
            Some((payment, refund.for_payment(payment, &intent)?))
        });
        Ok(paired.collect())
    }

    async fn payments_of(&self, intents: Vec<String>) -> Result<BTreeMap<String, PaymentId>, Why> {
        if intents.is_empty() {
            return Ok(BTreeMap::new());
        }
        let replies = self.call_every_shard(FindIntentPayments { intents }).await?;
        Ok(replies.into_iter().flatten().map(|one| (one.intent, one.payment)).collect())
    }
}
