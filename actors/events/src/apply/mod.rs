//! The transitions, one per file.

mod access;
mod delivered;
mod endpoint;
mod publish;
mod redeliver;
mod remove_old;
mod round;

pub(crate) use publish::announce_gap;
pub(crate) use remove_old::{remove_deleted, remove_old};
pub(crate) use round::retry;

use contracts::events::Refusal;
use domain::EndpointId;

use crate::Turn;
use crate::state::{ENDPOINTS, EndpointRow};

/// An endpoint, if the caller owns it.
fn find_own(turn: &Turn<'_>, id: EndpointId) -> Result<EndpointRow, Refusal> {
    let row = turn.get(&ENDPOINTS, &id).filter(|row| row.viewer.subject == turn.caller().effective_subject());
    row.ok_or(Refusal::NoSuchEndpoint)
}
