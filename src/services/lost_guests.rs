//! The guests of lost bookings, for the pages: the same ones that the REST API of payments names in its findings.

use std::sync::Arc;
use std::time::Duration;

use contracts::payments::FindingDetails;
use contracts::reservations::Guest;
use futures::future::BoxFuture;
use group::{Call, Client, Credentials};

/// How long a page waits for the bank.
const TIMEOUT: Duration = Duration::from_secs(6);

pub struct GuestsAtBank {
    pub client: Client,
    /// The bank is asked with a token of `payments`, once the caller's own token has read the finding.
    pub credentials: Arc<dyn Credentials>,
    pub bank: payments::Bank,
}

impl ui::LostGuests for GuestsAtBank {
    fn guest<'a>(&'a self, finding: &'a FindingDetails) -> BoxFuture<'a, Option<(Guest, String)>> {
        let fetch = async {
            let own = Call::bearer(self.credentials.service_token("payments", None).await.ok()?, TIMEOUT);
            payments::affected_guest(&self.client, &own, &self.bank, finding).await.ok()?
        };
        Box::pin(async { tokio::time::timeout(TIMEOUT, fetch).await.ok()? })
    }
}
