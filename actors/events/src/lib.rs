//! The event feed, the delivery of events to webhook endpoints, and the security log.
//!
//! The other services report changes through their outboxes: each change once, and those of one hotel in order. Readers follow
//! the feed (`GET /v1/events`, as pages or as server-sent events) or have events delivered to webhook endpoints.
//!
//! The service has a single group, so the feed is totally ordered, an event's id is also its position in the feed, and the
//! endpoints are stored with the events. `search` also receives every change in one group, so the feed adds
//! no new bottleneck.
//!
//! Invariants (see [`Events`]'s `violations`):
//! - event ids only increase, even after a restore or a recovery: a reader who continues from an id misses no later event;
//! - if the feed, `reservations` or `payments` has lost changes, every reader and endpoint gets a `feed.gap` event;
//! - an endpoint gets each event that it subscribes to at least once, and the events of one object in order;
//! - a pending delivery is attempted until it succeeds, or for three days; its result stays visible;
//! - no secret is stored: signing keys are derived from the cluster key;
//! - the security log holds ids only, and entries of one kind never displace those of another.
//!
//! Deliberately absent: personal data of guests (readers fetch it from the objects); events older than 30 days.

mod apply;
mod effects;
mod event;
mod invariants;
mod query;
pub mod rest;
mod security_log;
mod state;
mod webhook;

pub use effects::EventEffects;
pub use state::limits;
pub use webhook::{AddressRule, Keys};

use contracts::events::{Answer, Command, Publish, Query, Refusal, Reply};
use domain::EndpointId;
use group::{IsFinal, Service, View};
use protocol::{LostPeriod, Principal};
use serde::{Deserialize, Serialize};

/// The service of each [`group::handler`] in this crate.
type ThisService = Events;
type Turn<'a> = group::Turn<'a, Events>;

/// The state machine.
#[derive(Debug, Clone, Copy, Default)]
pub struct Events;

/// An action of the leader outside the state. Stored in the outbox: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// Delivers the events that are due to an endpoint. There is at most one for each endpoint.
    Deliver { endpoint: EndpointId },
    /// Notifies the owner that the endpoint was disabled because it fails.
    MailDisabled { endpoint: EndpointId },
}

/// The timers of the service.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Timer {
    /// The oldest events may be due for removal.
    RemoveOld,
    /// A delivery to the endpoint may be due for another attempt.
    Retry(EndpointId),
    /// The endpoint was deleted, and has more deliveries than one turn removes.
    RemoveDeliveries(EndpointId),
    /// The oldest entries of the security log may be due for removal.
    RemoveOldSecurityEntries,
}

impl Service for Events {
    type Contract = contracts::events::Events;
    type Effect = Effect;
    type Timer = Timer;
    type Note = ();

    const TREES: &[&[group::Declaration]] = &[state::TREES];
    const RULES: u32 = 2;

    fn apply(&self, turn: &mut Turn<'_>, command: Command) -> Result<Reply, Refusal> {
        command.dispatch(self, turn)
    }

    fn fire(&self, turn: &mut Turn<'_>, timer: Timer) {
        match timer {
            Timer::RemoveOld => apply::remove_old(turn),
            Timer::Retry(endpoint) => apply::retry(turn, endpoint),
            Timer::RemoveDeliveries(endpoint) => apply::remove_deleted(turn, endpoint),
            Timer::RemoveOldSecurityEntries => security_log::remove_old(turn),
        }
    }

    fn catch_up(&self, turn: &mut Turn<'_>, lost: LostPeriod) {
        apply::announce_gap(turn, Publish::gap(lost));
    }

    fn timer_secs_max(&self, _turn: &Turn<'_>, timer: &Timer) -> Option<i64> {
        Some(match timer {
            Timer::RemoveOld => limits::EVENT_SECS,
            Timer::Retry(_) => limits::RETRY_SECS_MAX,
            Timer::RemoveDeliveries(_) => 0,
            Timer::RemoveOldSecurityEntries => limits::SECURITY_ENTRY_SECS,
        })
    }

    fn query(&self, view: &View<'_>, caller: &Principal, query: Query) -> Result<Answer, Refusal> {
        query.dispatch(self, (view, caller))
    }

    fn long_poll(query: &Query) -> Option<IsFinal<Self>> {
        match query {
            Query::FollowFeed(_) => {
                Some(|_, answer| !matches!(answer, Answer::Followed(followed) if followed.events.is_empty()))
            }
            _ => None,
        }
    }

    fn violations(&self, view: &View<'_>) -> Vec<String> {
        invariants::violations(view)
    }
}
