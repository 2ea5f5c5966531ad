//! Stores a value under an idempotency key, for operations whose reply does not come from a single command.

use protocol::{Request, Route, Slot};
use serde::{Deserialize, Serialize};

/// Changes nothing, and replies with `json`. Like every reply, it is stored under the call's key, so a retry
/// gets the first value. The value must not contain personal data, because erasures cannot find it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = String,
    route = Route::Slot(self.slot),
    access = crate::any_of!(DESK_WRITE, BILLING_WRITE, HOTEL_WRITE, IMPORTS_WRITE, PRIVACY_WRITE, CLUSTER_MANAGE).or_services(&["reservations"]),
)]
pub struct KeepReply {
    /// Any slot, but the same for a retry.
    pub slot: Slot,
    pub json: String,
}
