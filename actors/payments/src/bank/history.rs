//! The bank's record of a store's history: its payments, and the marks that it leaves while it works.
//!
//! Like an [epoch](super::epoch), a mark is a Stripe customer whose email address is derived from the store's
//! name. It has the epoch of its instance, and a number that the store has recorded before. Each instance has one such
//! customer, and updates it.

use contracts::payments::{IntentState, RecoveryRecord};
use domain::PaymentId;
use protocol::Timestamp;

use super::client::Bank;
use super::objects::Customer;

impl Bank {
    /// The epoch and the number of the newest mark.
    ///
    /// # Errors
    /// Why it could not be read.
    pub async fn newest_mark(&self) -> Result<Option<(Timestamp, u64)>, String> {
        Ok(self.marks().await?.into_iter().map(|(epoch, number, _)| (epoch, number)).max())
    }

    /// The epoch, the number and the customer's id of each mark.
    async fn marks(&self) -> Result<Vec<(Timestamp, u64, String)>, String> {
        let mark = |customer: Customer| {
            let metadata = customer.metadata?;
            let epoch = Timestamp(metadata.get("of_epoch")?.parse().ok()?);
            Some((epoch, metadata.get("number")?.parse::<u64>().ok()?, customer.id))
        };
        Ok(self.customers(self.mark_address()).await?.into_iter().filter_map(mark).collect())
    }

    /// Sets the mark of an instance. Safe to repeat: a late request can only lower the number, which raises no alarm.
    ///
    /// # Errors
    /// Why it could not be written.
    pub async fn write_mark(&self, epoch: Timestamp, number: u64) -> Result<(), String> {
        if let Some((_, _, id)) = self.marks().await?.into_iter().find(|(of, _, _)| *of == epoch) {
            let form = vec![("metadata[number]", number.to_string())];
            if self.post::<Customer>(&format!("/v1/customers/{id}"), form, None).await.is_ok() {
                return Ok(());
            }
        }
        let form = vec![
            ("email", self.mark_address()),
            (
                "description",
                "Auberge: shows whether the server has its latest data. Do not delete.".to_owned(),
            ),
            ("metadata[of_epoch]", epoch.millis().to_string()),
            ("metadata[number]", number.to_string()),
        ];
        Ok(self.add_customer(form).await?)
    }

    /// This store's successful charges on the first page of those since `from`.
    ///
    /// # Errors
    /// Why they could not be read.
    pub async fn latest_charges(&self, from: Timestamp) -> Result<Vec<PaymentId>, String> {
        let page = self.list_charges(from, None, None).await?;
        let charged = page.items.into_iter().filter(|own| own.snapshot.state == IntentState::Succeeded);
        Ok(charged.map(|own| own.payment).collect())
    }

    /// The first page of the recovery records since `from`.
    ///
    /// # Errors
    /// Why they could not be read.
    pub async fn latest_recovery_records(&self, from: Timestamp) -> Result<Vec<RecoveryRecord>, String> {
        Ok(self.list_recovery_records(from, None).await?.items)
    }

    fn mark_address(&self) -> String {
        format!("auberge-history-{}@example.com", self.installation)
    }
}
