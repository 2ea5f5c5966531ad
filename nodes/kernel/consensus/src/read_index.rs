//! Raft's read index: before a read, a majority confirms that this replica still leads. One round of messages serves all
//! reads that wait when it begins.
//!
//! The leader's lease is not used: a virtual machine that was paused, and its clock with it, would still rely on a lease that has
//! expired.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use openraft::errors::{LinearizableReadError, RaftError};
use openraft::{LinearizerOption, Raft};
use tokio::sync::{mpsc, oneshot};

use crate::error::ProposeError;
use crate::replica::not_leader;
use crate::shared::Shared;
use crate::state_machine::Applier;
use crate::types::Types;

/// Gets the result for a waiting read. It is dropped if the replica stops.
pub(crate) type WaitingRead = oneshot::Sender<Result<(), ProposeError>>;

/// Confirms reads until the replica has stopped or was dropped.
pub(crate) async fn confirm_reads(
    raft: Raft<Types, Applier>,
    shared: Arc<Shared>,
    mut waiting: mpsc::UnboundedReceiver<WaitingRead>,
) {
    while let Some(first) = waiting.recv().await {
        let mut reads = vec![first];
        // Reads that begin later wait for the next round: this one does not prove that they are not stale.
        take_waiting(&mut waiting, &mut reads);
        // An acknowledgement that is no older than the read.
        let read_index = LinearizerOption::new(Some(Duration::ZERO), true);
        shared.confirms_reads.store(true, Ordering::Relaxed);
        let result = raft.ensure_linearizable(read_index).await;
        shared.confirms_reads.store(false, Ordering::Relaxed);
        let confirmed = match result {
            Ok(_) => Ok(()),
            Err(RaftError::APIError(LinearizableReadError::ForwardToLeader(forward))) => {
                Err(not_leader(forward))
            }
            Err(RaftError::APIError(LinearizableReadError::QuorumNotEnough(_))) => {
                Err(ProposeError::NotLeader { leader: None })
            }
            Err(RaftError::Fatal(_)) => return,
        };
        if confirmed.is_err() {
            // They would only wait longer for the same error.
            take_waiting(&mut waiting, &mut reads);
        }
        for read in reads {
            // An error means that the caller stopped waiting.
            let _ = read.send(confirmed.clone());
        }
    }
}

fn take_waiting(waiting: &mut mpsc::UnboundedReceiver<WaitingRead>, reads: &mut Vec<WaitingRead>) {
    while let Ok(read) = waiting.try_recv() {
        reads.push(read);
    }
}
