//! An OAuth client has lost rights: restricts or deletes its webhook endpoints.

use contracts::events::{EndAccess, Viewer};

use super::endpoint;
use crate::Turn;

#[group::handler]
fn end_access(turn: &mut Turn<'_>, request: &EndAccess) {
    let of_client = Viewer { subject: request.client_id.clone(), ..Viewer::default() };
    for row in endpoint::owned(turn, &of_client) {
        match &request.left {
            Some(left) => endpoint::restrict(turn, row, left),
            None => endpoint::remove(turn, row.endpoint.id),
        }
    }
}
