//! Paged lists of this store's objects at the bank, newest first. `after` is the previous page's
//! [`Page::next`].

use std::sync::atomic::Ordering;

use contracts::payments::{BankMode, IntentSnapshot, PAGE_MAX};
use domain::{PaymentId, ReservationId};
use protocol::Timestamp;
use serde::de::DeserializeOwned;

use super::client::{Bank, Form};
use super::error::BankError;
use super::objects::{BankRefund, Intent, List, Listed};
use super::refunds::ListedRefund;

#[derive(Debug)]
pub(crate) struct Page<T> {
    pub items: Vec<T>,
    /// `None` on the last page.
    pub next: Option<String>,
}

/// An intent that this store has created.
#[derive(Debug, Clone)]
pub(crate) struct OwnIntent {
    pub payment: PaymentId,
    pub reservation: ReservationId,
    /// See [`contracts::payments::Tender::SavedCard`].
    pub charge_key: Option<u32>,
    pub created_at: Timestamp,
    pub snapshot: IntentSnapshot,
}

impl Bank {
    /// The PaymentIntents created since `from`. `customer` is only a hint: the result may include other
    /// customers' intents.
    pub(crate) async fn list_charges(
        &self,
        from: Timestamp,
        customer: Option<&str>,
        after: Option<&str>,
    ) -> Result<Page<OwnIntent>, BankError> {
        let filters = customer.map(|customer| ("customer", customer.to_owned())).into_iter().collect();
        self.list(("/v1/payment_intents", Vec::new()), (from, filters), after, |intent| self.own(intent))
            .await
    }

    /// The SetupIntents created since `from`.
    pub(crate) async fn list_saved_cards(
        &self,
        from: Timestamp,
        after: Option<&str>,
    ) -> Result<Page<OwnIntent>, BankError> {
        self.list(("/v1/setup_intents", Vec::new()), (from, Vec::new()), after, |intent| self.own(intent))
            .await
    }

    /// The refunds that were created since `from`.
    pub(crate) async fn list_refunds(
        &self,
        from: Timestamp,
        after: Option<&str>,
    ) -> Result<Page<ListedRefund>, BankError> {
        self.list(("/v1/refunds", Vec::new()), (from, Vec::new()), after, BankRefund::listed).await
    }

    /// `None` if another store or program has created the intent.
    pub(crate) async fn retrieve_own(&self, intent: &str) -> Result<Option<OwnIntent>, BankError> {
        Ok(self.own(&self.intent(intent).await?))
    }

    fn own(&self, intent: &Intent) -> Option<OwnIntent> {
        let (payment, reservation) = intent.names(&self.installation)?;
        Some(OwnIntent {
            payment,
            reservation,
            charge_key: intent.metadata.as_ref()?.get("charge_key").and_then(|key| key.parse().ok()),
            created_at: Timestamp(intent.created.saturating_mul(1000)),
            snapshot: intent.snapshot(),
        })
    }

    /// `filters` are only an optimisation, because some servers with a subset of the API do not support them.
    pub(super) async fn list<T: Listed + DeserializeOwned, U>(
        &self,
        (path, mut query): (&str, Form),
        (from, mut filters): (Timestamp, Form),
        after: Option<&str>,
        convert: impl Fn(&T) -> Option<U>,
    ) -> Result<Page<U>, BankError> {
        if self.mode() == BankMode::None {
            return Ok(Page { items: Vec::new(), next: None });
        }
        let from = from.seconds().max(0);
        query.push(("limit", PAGE_MAX.to_string()));
        query.extend(after.map(|after| ("starting_after", after.to_owned())));
        filters.push(("created[gte]", from.to_string()));
        let list: Result<List<T>, _> = if self.lists_all.load(Ordering::Relaxed) {
            self.get(path, query).await
        } else {
            match self.get(path, [query.clone(), filters].concat()).await {
                Err(error) if error.rejects("created") => {
                    self.lists_all.store(true, Ordering::Relaxed);
                    self.get(path, query).await
                }
                // localstripe crashes when refunds are filtered. At Stripe a 500 is temporary, so the next
                // page tries the filter again.
                Err(error) if error.is_internal() => self.get(path, query).await,
                list => list,
            }
        };
        let List { data, has_more } = list?;
        // Not all servers list the newest first.
        let created = |item: &T| item.position().1;
        let is_past = |last: &T| created(last) < from && created(&data[0]) > created(last);
        let next =
            data.last().filter(|last| has_more && !is_past(last)).map(|last| last.position().0.to_owned());
        Ok(Page {
            items: data.iter().filter(|item| created(item) >= from).filter_map(convert).collect(),
            next,
        })
    }
}
