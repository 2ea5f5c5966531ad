//! The requests that [`super::TestServices`] have handled, for tests of what a page costs.

use protocol::{Contract, ReadConsistency, Route};

use crate::service::{Command, Query, Service};

/// A request that a service has handled.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Handled {
    /// How it arrived.
    pub kind: RequestKind,
    /// The name of the service.
    pub service: &'static str,
    /// The name of its type.
    pub name: &'static str,
    /// `None` if the service always has one shard.
    pub route: Option<Route>,
}

/// How a request arrives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RequestKind {
    /// A command from a caller.
    Command,
    /// A command from an outbox.
    Event,
    /// The result of an effect.
    Report,
    /// A query.
    Query(ReadConsistency),
    /// The preview of a command.
    Preview,
}

impl Handled {
    pub(super) fn command<S: Service>(kind: RequestKind, command: &Command<S>) -> Self {
        Self::new::<S>(kind, S::Contract::command_name(command), S::Contract::route_command(command))
    }

    pub(super) fn query<S: Service>(query: &Query<S>) -> Self {
        let kind = RequestKind::Query(S::Contract::query_consistency(query));
        Self::new::<S>(kind, S::Contract::query_name(query), S::Contract::route_query(query))
    }

    fn new<S: Service>(kind: RequestKind, name: &'static str, route: Route) -> Self {
        Self {
            kind,
            service: <S::Contract as Contract>::SERVICE,
            name,
            route: S::distribution().map(|_| route),
        }
    }
}
