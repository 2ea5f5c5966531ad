//! The REST API: calendar feeds, portals' bookings with their inbox, and the connection to a channel manager.

mod connection;
mod feeds;
mod inbox;

use std::sync::Arc;

use api_types::problem;
use contracts::channels::Channels;
use edge::{ApiError, Cursors};
use group::{Call, Client, Credentials};
use outbound::AddressRule;
use poem_openapi::{OpenApi, Tags};
use protocol::Variant;
use token::Seal;

/// The problem types that only this API has.
pub static ALL: &[&edge::ProblemType] = &[];

#[derive(Tags)]
enum Tag {
    /// Calendar feeds, bookings from portals, and channel managers
    Channels,
}

/// The dependencies of all operations.
#[derive(Clone)]
pub struct Dependencies {
    pub client: Client,
    pub credentials: Arc<dyn Credentials>,
    pub cursors: Cursors,
    /// That of [`crate::ChannelEffects`].
    pub secrets: Seal,
    /// Tags the addresses of channel managers' webhooks.
    pub webhooks: token::MacKey,
    /// The addresses that feeds may have.
    pub rule: AddressRule,
    /// The prefix of links, without a slash at its end.
    pub public_url: String,
}

/// The API.
pub fn api(shared: Dependencies) -> impl OpenApi + 'static {
    (feeds::Api { shared: shared.clone() }, inbox::Api { shared: shared.clone() }, connection::Api { shared })
}

impl Dependencies {
    async fn call<M: Variant<Contract = Channels>>(
        &self,
        call: &Call,
        request: M,
    ) -> Result<M::Reply, ApiError> {
        self.client.call(call, request).await.map_err(api_types::failed)
    }
}
