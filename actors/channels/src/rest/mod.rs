//! The REST API: calendar feeds, portals' bookings with their inbox, and the connection to a channel manager.

mod connection;
mod feeds;
mod inbox;

use std::sync::Arc;

use contracts::channels::{Channels, Refusal};
use edge::{ApiError, Cursors, Problem, problem_types};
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
        self.client.call(call, request).await.map_err(|failure| edge::api_error(failure, problem))
    }
}

/// The problem of a refusal.
fn problem(refusal: Refusal) -> Problem {
    let of = |kind| Problem::new(kind).detail(wording::for_developers(&refusal));
    match &refusal {
        Refusal::NotYourHotel => of(&problem_types::FORBIDDEN),
        Refusal::MissingScope { scope } => {
            of(&problem_types::INSUFFICIENT_SCOPE).with("scopes", &vec![scope.clone()])
        }
        Refusal::NoConnection => of(&problem_types::NOT_FOUND),
        Refusal::UnknownAtProvider | Refusal::MappedTwice => {
            of(&problem_types::UNPROCESSABLE).fields([api_types::refused_field("/mapping", &refusal)])
        }
        Refusal::PropertyTaken | Refusal::NothingMapped | Refusal::ConnectionIsOn => {
            of(&problem_types::CONFLICT)
        }
        Refusal::NoSuchFeed | Refusal::NoSuchRoom => of(&problem_types::NOT_FOUND),
        Refusal::InvalidFeedUrl | Refusal::TooManyFeeds { .. } => {
            Problem::new(&problem_types::INVALID).fields([api_types::refused_field("/url", &refusal)])
        }
        Refusal::Changed => of(&problem_types::PRECONDITION_FAILED),
        Refusal::NoSuchMessage => of(&problem_types::NOT_FOUND),
        Refusal::WrongResolution => of(&problem_types::CONFLICT),
    }
}
