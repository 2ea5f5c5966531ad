//! Records that a group was recovered from a single replica after its majority was lost.

use group::Turn;

use super::advance::finish;
use super::init::voter;
use crate::contract::{RecordRecovery, Refusal};
use crate::records::{Abort, AuditAction, InvalidField, MovePhase, ReplicaLocation};
use crate::service::Directory;
use crate::state::{Rows, audit, put_group, put_move};

#[group::handler]
fn recovered(
    turn: &mut Turn<'_, Directory>,
    RecordRecovery { group, node, replica }: RecordRecovery,
) -> Result<(), Refusal> {
    let mut record = turn.group_or(&group)?;
    turn.node_or(&node)?;
    let location = ReplicaLocation { node, replica };
    if record.replicas == [voter(location.clone())] {
        return Ok(());
    }
    if record.former.contains(&replica) {
        return Err(Refusal::Invalid(InvalidField::RecoveredIdUsed));
    }

    if let Some(mut moving) = record.moving.and_then(|id| turn.move_record(id)) {
        moving.abort = Some(Abort::Recovered);
        finish(&mut moving, MovePhase::Failed, turn.now());
        put_move(turn, &moving);
    }
    record
        .former
        .extend(record.replicas.iter().map(|old| old.location.replica).filter(|old| *old != replica));
    record.moving = None;
    record.bootstrap_node = None;
    record.backoff_until = None;
    record.leader = Some(location.node.clone());
    audit(turn, &group, AuditAction::Recover { node: location.node.clone() });
    record.replicas = vec![voter(location)];
    put_group(turn, &mut record);
    Ok(())
}
