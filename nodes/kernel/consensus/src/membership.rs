//! Group membership and membership changes. A change may be repeated, and succeeds only when it is committed.

use std::collections::BTreeSet;
use std::sync::Arc;

use openraft::ChangeMembers;
use openraft::async_runtime::WatchReceiver;
use openraft::errors::{ClientWriteError, RaftError};
use openraft::raft::Precondition;

use crate::error::{ChangeError, ProposeError};
use crate::replica::{Replica, not_leader};
use crate::types::{LogId, RaftNode, Types};

/// Another member of the group, as a replica expects it to be.
#[derive(Debug, Clone, Copy)]
pub struct ExpectedMember<'a> {
    /// Its Raft id.
    pub id: u64,
    pub node: &'a str,
    pub term: u64,
    pub leads: bool,
}

impl Replica {
    /// Checks the members that this replica depends on: a follower on its leader, a leader on all others. `is_live` tells whether one
    /// runs as expected, on a node that can be reached. The group hibernates only while all do. Once this was called, it must be called
    /// again at least twice per lease.
    pub fn confirm_members(&self, is_live: impl Fn(ExpectedMember<'_>) -> bool) {
        let own = self.inner.id;
        let server = self.inner.server.borrow_watched();
        let members = &server.membership_config;
        let term = server.vote.leader_id.term;
        let confirm = |id: u64, leads: bool| {
            let member = members.membership().get_node(&id);
            member.is_some_and(|member| is_live(ExpectedMember { id, node: &member.node, term, leads }))
        };
        self.inner.shared.hibernation.confirm(match server.current_leader {
            None => false,
            Some(leader) if leader == own => members.nodes().all(|(id, _)| *id == own || confirm(*id, false)),
            Some(leader) => confirm(leader, true),
        });
    }

    /// Adds a learner. It receives a snapshot if it needs one. [`Status::matched`] shows its progress.
    ///
    /// # Errors
    /// See [`ChangeError`].
    pub async fn add_learner(&self, id: u64, member: RaftNode) -> Result<(), ChangeError> {
        let members = Arc::clone(&self.inner.server.borrow_watched().membership_config);
        if members.membership().get_node(&id).is_some() {
            return self.wait_for_commit(*members.log_id()).await;
        }
        self.wake_to_write().await;
        self.inner.raft.add_learner(id, member, false).await.map(drop).map_err(|error| self.refused(error))
    }

    /// Removes a learner.
    ///
    /// # Errors
    /// See [`ChangeError`].
    pub async fn remove_learner(&self, id: u64) -> Result<(), ChangeError> {
        let members = Arc::clone(&self.inner.server.borrow_watched().membership_config);
        if members.membership().get_node(&id).is_none() {
            return self.wait_for_commit(*members.log_id()).await;
        }
        self.change(ChangeMembers::RemoveNodes(BTreeSet::from([id]))).await
    }

    /// Changes the voters from `from` to `to`, by joint consensus. New voters must be learners. Old voters that are
    /// not in `to` leave the group. A change from `from` to `to` that is in progress is completed, and one that is
    /// done is left as it is. If the current voters are neither, because of another change meanwhile, the call is
    /// refused.
    ///
    /// # Errors
    /// See [`ChangeError`].
    pub async fn change_voters(&self, from: &BTreeSet<u64>, to: BTreeSet<u64>) -> Result<(), ChangeError> {
        let (log_id, joint, voters) = {
            let members = &self.inner.server.borrow_watched().membership_config;
            let voters: BTreeSet<u64> = members.voter_ids().collect();
            (*members.log_id(), members.membership().get_joint_config().len() > 1, voters)
        };
        if !joint && voters == to {
            return self.wait_for_commit(log_id).await;
        }
        let expected = if joint { voters == from | &to } else { voters == *from };
        if !expected {
            let why = "the current voters differ from the expected ones";
            return Err(ChangeError::Refused(why.to_owned()));
        }
        // The membership must not change between this check and the change.
        let unchanged = Precondition::LastMembershipLogId { last_membership_log_id: log_id };
        let change = ChangeMembers::ReplaceAllVoters(to);
        self.wake_to_write().await;
        let changed = self.inner.raft.change_membership_if(change, false, [unchanged]).await;
        changed.map(drop).map_err(|error| self.refused(error))
    }

    /// Raft uses a membership as soon as it is in the log, but the next leader may discard it until it is committed.
    async fn wait_for_commit(&self, membership: Option<LogId>) -> Result<(), ChangeError> {
        let mut server = self.inner.raft.server_metrics();
        loop {
            {
                let now = server.borrow_and_update();
                if *now.committed_membership_config.log_id() == membership {
                    return Ok(());
                }
                if !now.state.is_leader() || *now.membership_config.log_id() != membership {
                    return Err(ProposeError::Unknown.into());
                }
            }
            server.changed().await.map_err(|_| self.stopped())?;
        }
    }

    async fn change(&self, change: ChangeMembers<u64, RaftNode>) -> Result<(), ChangeError> {
        self.wake_to_write().await;
        self.inner.raft.change_membership(change, false).await.map(drop).map_err(|error| self.refused(error))
    }

    fn refused(&self, error: RaftError<Types, ClientWriteError<Types>>) -> ChangeError {
        match error {
            RaftError::APIError(ClientWriteError::ForwardToLeader(forward)) => not_leader(forward).into(),
            RaftError::APIError(ClientWriteError::LogEntryDiscarded(_)) => ProposeError::Unknown.into(),
            RaftError::APIError(
                error
                @ (ClientWriteError::ChangeMembershipError(_) | ClientWriteError::PreconditionFailed(_)),
            ) => ChangeError::Refused(error.to_string()),
            RaftError::Fatal(_) => self.stopped().into(),
        }
    }
}
