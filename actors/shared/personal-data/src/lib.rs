//! Export, erasure and retention of a guest's data across all services. The REST API, the pages and the server share these steps.
//!
//! Invariants:
//! - `users` authorises each request with the caller's own token before any data is read;
//! - an erasure is one command in `users`, whose outbox completes it after a crash;
//! - no command of an erasure contains the name or the address.
//!
//! Deliberately absent: the rules for each record (its service has them), and the removal of old bytes from the disks (the kernel's
//! vacuum).

mod enquiries;
mod erasure;
mod export;
mod kept;
mod messages;
mod people;
mod records;
mod retention;

use std::fmt::Display;
use std::sync::Arc;
use std::time::Duration;

use contracts::privacy::{Retention, Scanned};
use contracts::users::Refusal;
use group::{Call, Client, Credentials, Failure, Unavailable, Why};
use protocol::{Slot, Variant};

pub use erasure::{Erased, Obstacle};
pub use export::Export;
pub use kept::{Kept, KeptKind};
pub use records::Records;

const TIMEOUT: Duration = Duration::from_secs(20);

/// The errors are those of `users`, which authorises the requests.
pub type Result<T> = std::result::Result<T, Failure<Refusal>>;

/// Reaches the personal data in all services. Cheap to clone.
#[derive(Clone)]
pub struct PersonalData {
    client: Client,
    credentials: Arc<dyn Credentials>,
    service: &'static str,
    retention: Retention,
}

impl PersonalData {
    /// `service` is the one in whose name the other services are called: `ui` or `users`.
    pub fn new(
        client: Client,
        credentials: Arc<dyn Credentials>,
        service: &'static str,
        retention: Retention,
    ) -> Self {
        Self { client, credentials, service, retention }
    }

    /// Sends a request that services never refuse, in the service's own name.
    async fn call<M: Variant>(&self, request: M) -> Result<M::Reply>
    where
        <M::Contract as protocol::Contract>::Refusal: Display,
    {
        let call = Call::bearer(self.credentials.service_token(self.service, None).await?, TIMEOUT);
        self.client.call(&call, request).await.map_err(|failure| match failure {
            Failure::Unavailable(unavailable) => unavailable.into(),
            other => Unavailable::new(Why::Store(other.to_string())).into(),
        })
    }

    /// Repeats a search until it has read all rows. `request` gets the id after which it continues.
    async fn scan<T, M: Variant<Reply = Scanned<T>>>(
        &self,
        request: impl Fn(Option<u128>) -> M,
    ) -> Result<Vec<T>>
    where
        <M::Contract as protocol::Contract>::Refusal: Display,
    {
        let mut items = Vec::new();
        let mut after = Some(0);
        while after.is_some() {
            let scanned = self.call(request(after)).await?;
            items.extend(scanned.items);
            after = scanned.next;
        }
        Ok(items)
    }

    /// A slot of each shard of a service.
    fn shards(&self, service: &str) -> Result<Vec<Slot>> {
        let missing = || Unavailable::new(Why::NoService(service.to_owned()));
        let shards = self.client.shards_of(service).ok_or_else(missing)?;
        Ok(Slot::of_each_shard(shards).collect())
    }
}
