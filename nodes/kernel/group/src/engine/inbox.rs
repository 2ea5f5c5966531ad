//! Receiving rows of other groups' outboxes: each row is applied once, in whatever order and however often it arrives.

use protocol::codec::DecodeError;
use protocol::{Contract, Principal, codec};
use serde::{Deserialize, Serialize};

use super::batch::PendingBatch;
use super::rows::INBOX;
use super::{Dropped, Engine, Stamp};
use crate::service::Service;

/// The rows of one source that were applied: all below the floor, and some above it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
pub(super) struct Seen {
    floor: u64,
    above: Vec<u64>,
    /// The refused ones among `above`, with the reason: a sender that lost the response gets it again.
    refused: Vec<(u64, RowRefusal)>,
}

/// Why a row was refused. Without a text: each program may word it differently.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
enum RowRefusal {
    /// The contract does not let the sender send the command.
    Forbidden,
    /// The encoded refusal of the service.
    Refused(Vec<u8>),
    Dropped(Dropped),
}

impl RowRefusal {
    /// The text for the sender.
    fn text<S: Service>(&self, sender: &Principal) -> String {
        match self {
            Self::Forbidden => format!("{} may not send this command", sender.subject),
            Self::Refused(refusal) => refusal_text::<S>(refusal),
            Self::Dropped(why) => why.to_string(),
        }
    }
}

/// The text of an encoded refusal.
pub(super) fn refusal_text<S: Service>(refusal: &[u8]) -> String {
    S::Contract::codecs().refusal.decode(refusal).map_or_else(
        |_| "refused by a newer version for an unknown reason".to_owned(),
        |refusal| refusal.to_string(),
    )
}

impl Seen {
    /// The source will not send rows below `floor` again.
    fn raise(&mut self, floor: u64) {
        self.floor = self.floor.max(floor);
        self.above.retain(|row| *row >= self.floor);
        self.refused.retain(|(row, _)| *row >= self.floor);
    }

    /// Whether the row was applied, and not refused.
    pub(super) fn accepted(&self, row: u64) -> bool {
        self.has(row) && self.refusal(row).is_none()
    }

    fn refusal(&self, row: u64) -> Option<&RowRefusal> {
        self.refused.iter().find(|(refused, _)| *refused == row).map(|(_, why)| why)
    }

    fn has(&self, row: u64) -> bool {
        row < self.floor || self.above.contains(&row)
    }
}

impl<S: Service> Engine<S> {
    /// Applies the rows that were not applied before. Fails if a command is not known to this program: the leader accepts only
    /// commands that all replicas can read. Returns `None` or the reason of the refusal for each row, up to the
    /// first that is refused: the later rows may have to wait behind it, which depends on their keys.
    pub(super) fn receive(
        &self,
        batch: &mut PendingBatch,
        notes: &mut Vec<S::Note>,
        (source, floor): (&String, u64),
        rows: Vec<(u64, Vec<u8>)>,
        (caller, stamp): (&Principal, Stamp),
        awaited: bool,
    ) -> Result<Vec<Option<String>>, DecodeError> {
        let key = INBOX.key(source);
        let before =
            batch.bytes(&**self.state(), &key).map(|bytes| INBOX.read_value(&bytes)).unwrap_or_default();
        let mut seen = before.clone();
        seen.raise(floor);
        let mut results = Vec::with_capacity(rows.len());
        for (row, command) in rows {
            if !seen.has(row) {
                let refused =
                    self.receive_one(batch, notes, &command, caller, stamp.nth(row), awaited)?.err();
                // A refusal is final as well: if an operator releases the row, it is sent under a new number.
                seen.above.push(row);
                seen.refused.extend(refused.map(|why| (row, why)));
            }
            let refused = seen.refusal(row).map(|why| why.text::<S>(caller));
            let stop = refused.is_some();
            results.push(refused);
            if stop {
                break;
            }
        }
        if seen != before {
            batch.overlay.insert(key, Some(codec::encode(&seen)));
        }
        Ok(results)
    }

    fn receive_one(
        &self,
        batch: &mut PendingBatch,
        notes: &mut Vec<S::Note>,
        command: &[u8],
        caller: &Principal,
        stamp: Stamp,
        awaited: bool,
    ) -> Result<Result<(), RowRefusal>, DecodeError> {
        let command = S::Contract::codecs().command.decode(command)?;
        // Checked here, where the command is decoded anyway. The sender's token was verified before the proposal.
        if !S::Contract::command_access(&command).allows(caller) {
            return Ok(Err(RowRefusal::Forbidden));
        }
        batch.cause = awaited.then_some(stamp.entropy);
        let applied =
            self.turn(batch, notes, caller.clone(), stamp, |turn, service| service.apply(turn, command));
        batch.cause = None;
        Ok(match applied {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(refusal)) => Err(RowRefusal::Refused(S::Contract::codecs().refusal.encode(&refusal))),
            Err(dropped) => Err(RowRefusal::Dropped(dropped)),
        })
    }
}
