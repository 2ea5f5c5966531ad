//! Records that a node is up, or that its profile changed.

use group::Turn;
use protocol::Timestamp;

use crate::contract::{RecordNodeUp, Refusal};
use crate::records::{AuditAction, Counted, InvalidField, Lifecycle, NodeProfile, NodeRecord};
use crate::service::Directory;
use crate::state::{NODES_MAX, Rows, audit, put_node};

#[group::handler]
fn node_up(
    turn: &mut Turn<'_, Directory>,
    RecordNodeUp { profile }: RecordNodeUp,
) -> Result<Box<NodeRecord>, Refusal> {
    let cluster = turn.cluster().ok_or(Refusal::NotInitialized)?;
    let profile = *profile;
    check_profile(&profile)?;
    let name = profile.name.clone();
    let address = profile.address.clone();
    let denied = |(fingerprint, _): &(String, String)| *fingerprint == profile.fingerprint;
    if !profile.fingerprint.is_empty() && cluster.denied.iter().any(denied) {
        return Err(Refusal::Decommissioned { node: name });
    }
    let now = turn.now();
    let (node, action) = match turn.node(&name) {
        None if turn.nodes().len() >= NODES_MAX => {
            return Err(Refusal::TooMany { what: Counted::Nodes, max: NODES_MAX as u32 });
        }
        None => (joined(profile, now), Some(AuditAction::NodeJoined { address })),
        Some(known) if known.lifecycle == Lifecycle::Decommissioned => {
            if known.profile.node_id == profile.node_id {
                return Err(Refusal::Decommissioned { node: name });
            }
            // The name of a decommissioned node can be reused.
            (joined(profile, now), Some(AuditAction::NodeJoined { address }))
        }
        Some(known) if known.profile.node_id != profile.node_id => {
            return Err(Refusal::WrongIdentity { node: name });
        }
        Some(known) => {
            let back = !known.up;
            let since = if back { now } else { known.since };
            (
                NodeRecord { profile, up: true, since, ..known },
                back.then_some(AuditAction::NodeReturned { address }),
            )
        }
    };

    put_node(turn, &node);
    if let Some(action) = action {
        audit(turn, &name, action);
    }
    Ok(Box::new(node))
}

/// The record of a node that joins now.
pub(crate) fn joined(profile: NodeProfile, now: Timestamp) -> NodeRecord {
    NodeRecord {
        profile,
        up: true,
        since: now,
        lifecycle: Lifecycle::Active,
        lifecycle_since: now,
        joined_at: now,
        forced: false,
    }
}

/// Validates a profile.
pub(crate) fn check_profile(profile: &NodeProfile) -> Result<(), Refusal> {
    let invalid = |why| Err(Refusal::Invalid(why));
    let short = |text: &str| text.len() <= 255 && !text.chars().any(char::is_control);
    if !is_name(&profile.name) {
        return invalid(InvalidField::NodeName);
    }
    if profile.address.is_empty() || !short(&profile.address) {
        return invalid(InvalidField::Address);
    }
    if !profile.http_address.as_deref().is_none_or(short) {
        return invalid(InvalidField::HttpAddress);
    }
    if !short(&profile.zone) || !short(&profile.version) || !short(&profile.fingerprint) {
        return invalid(InvalidField::NodeTexts);
    }
    if profile.labels.len() > 16 || profile.labels.iter().any(|label| !is_name(label)) {
        return invalid(InvalidField::Labels);
    }
    if profile.unconnected.len() > NODES_MAX || !profile.unconnected.iter().all(|node| is_name(node)) {
        return invalid(InvalidField::Unconnected);
    }
    Ok(())
}

/// Whether this is a valid name of a node, a service or a label: lowercase letters, digits and inner dashes.
pub(crate) fn is_name(name: &str) -> bool {
    let inside = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
    !name.is_empty()
        && name.len() <= 63
        && name.bytes().all(inside)
        && !name.starts_with('-')
        && !name.ends_with('-')
}
