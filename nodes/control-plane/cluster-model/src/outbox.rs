//! The rows of outboxes: `/v1/cluster/outbox`.

use edge::Instant;
use poem_openapi::{Enum, Object};
use serde::{Deserialize, Serialize};

/// A mail, a call to the bank or a message that waits or has failed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Object, edge::WriteJson)]
#[oai(rename = "OutboxRow", skip_serializing_if_is_none)]
pub struct OutboxRowResponse {
    /// Its group: `reservations/0`
    pub group: String,
    /// Row number within the group's outbox
    pub row: u64,
    /// Its purpose
    pub kind: OutboxRowKind,
    /// Its action, such as `receipt` or `refund`; for a message, the receiving service
    pub name: String,
    /// The first letter and the domain of the address to which a mail goes
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recipient: Option<String>,
    /// Id of the reservation, payment or refund
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// State
    pub state: OutboxRowState,
    /// Number of attempts that have failed since the group has its current leader
    pub failed_attempts: u32,
    /// Why the last attempt failed
    #[serde(skip_serializing_if = "Option::is_none")]
    pub why: Option<String>,
    /// When it is tried again
    #[serde(skip_serializing_if = "Option::is_none")]
    pub next_attempt_at: Option<Instant>,
}

/// The purpose of an outbox row.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Enum, strum::IntoStaticStr)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum OutboxRowKind {
    /// A mail
    Mail,
    /// A call to the bank, such as a refund
    Bank,
    /// A message for another service
    Message,
    /// Something else inside the system
    Other,
}

/// The state of a row of an outbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Enum)]
#[oai(rename_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum OutboxRowState {
    /// It failed permanently and needs an operator, see `releaseParked`
    Parked,
    /// An attempt failed, and it is tried again
    Retrying,
    /// It is in progress, or waits for its turn
    Waiting,
}
