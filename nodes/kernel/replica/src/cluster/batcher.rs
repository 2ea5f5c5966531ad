//! Consensus messages of all groups to one node, in one message. Sent separately, they cost more than their contents, and each shard
//! would make the cluster slower.

use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use consensus::{Lane, NetworkError};
use mesh::{Link, TrafficClass};
use protocol::codec;
use serde::{Deserialize, Serialize};
use serde_bytes::ByteBuf;
use tokio::sync::oneshot;

use super::transport::{RAFT_BATCH, count, network_error};
use crate::spawn;

/// How long the first heartbeat waits for others. All groups send theirs at the same time.
const COLLECT: Duration = Duration::from_millis(1);
/// Batches of one lane to one node that have no response yet. Further messages collect meanwhile.
const IN_FLIGHT_MAX: usize = 2;
/// A batch ends with the message that reaches this size.
const BATCH_BYTES: usize = 256 << 10;

/// A message for one replica.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Message {
    pub group: String,
    /// Raft id of the replica.
    pub id: u64,
    pub bytes: ByteBuf,
}

/// The responses to a batch are in the order of its messages.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Response {
    Handled(ByteBuf),
    /// The node has no such replica, or it is not open.
    Refused(String),
    /// The replica did not respond in time. The others did not wait for it.
    Late,
}

struct Waiting {
    message: Message,
    timeout: Duration,
    respond: oneshot::Sender<Result<Vec<u8>, NetworkError>>,
}

#[derive(Default)]
struct Queue {
    waiting: VecDeque<Waiting>,
    /// The tasks that send batches of this queue.
    senders: usize,
    /// One of them is about to take what waits.
    is_collecting: bool,
}

type Queues = HashMap<(String, Lane), Queue>;

/// Collects the messages to each node. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Batcher {
    link: Arc<dyn Link>,
    queues: Arc<Mutex<Queues>>,
}

impl Batcher {
    pub fn new(link: Arc<dyn Link>) -> Self {
        Self { link, queues: Arc::default() }
    }

    fn queues(&self) -> MutexGuard<'_, Queues> {
        self.queues.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Sends a message with the others of its lane to the same node, and returns the replica's response.
    pub async fn send(
        &self,
        lane: Lane,
        node: &str,
        message: Message,
        timeout: Duration,
    ) -> Result<Vec<u8>, NetworkError> {
        let (respond, response) = oneshot::channel();
        {
            let mut queues = self.queues();
            let queue = queues.entry((node.to_owned(), lane)).or_default();
            queue.waiting.push_back(Waiting { message, timeout, respond });
            if !queue.is_collecting && queue.senders < IN_FLIGHT_MAX {
                (queue.senders, queue.is_collecting) = (queue.senders + 1, true);
                spawn::task(self.clone().drain((node.to_owned(), lane)));
            }
        }
        response
            .await
            .unwrap_or_else(|_| Err(NetworkError::Failed("the message was not answered".to_owned())))
    }

    async fn drain(self, key: (String, Lane)) {
        if key.1 == Lane::Heartbeats {
            tokio::time::sleep(COLLECT).await;
        } else {
            // Groups that the same write of the log has woken send next.
            tokio::task::yield_now().await;
        }
        while let Some(batch) = self.take(&key) {
            self.deliver(&key.0, batch).await;
        }
    }

    /// The next batch. Without one, the sender ends.
    fn take(&self, key: &(String, Lane)) -> Option<Vec<Waiting>> {
        let mut queues = self.queues();
        let queue = queues.get_mut(key)?;
        let mut batch = Vec::new();
        let mut bytes = 0;
        while bytes < BATCH_BYTES
            && let Some(waiting) = queue.waiting.pop_front()
        {
            bytes += waiting.message.bytes.len();
            batch.push(waiting);
        }
        queue.is_collecting = false;
        queue.senders -= usize::from(batch.is_empty());
        Some(batch).filter(|batch| !batch.is_empty())
    }

    async fn deliver(&self, node: &str, batch: Vec<Waiting>) {
        let timeout = batch.iter().map(|waiting| waiting.timeout).max().unwrap_or_default();
        let bytes = codec::encode(&batch.iter().map(|waiting| &waiting.message).collect::<Vec<_>>());
        let responses = match self.link.call(node, TrafficClass::Control, RAFT_BATCH, bytes, timeout).await {
            Ok(bytes) => codec::decode::<Vec<Response>>(&bytes).unwrap_or_default(),
            Err(error) => {
                count(&error);
                let error = network_error(error);
                return batch.into_iter().for_each(|waiting| drop(waiting.respond.send(Err(error.clone()))));
            }
        };
        // Without a response, `respond` is dropped, and the message counts as failed.
        for (waiting, response) in batch.into_iter().zip(responses) {
            let _ = waiting.respond.send(match response {
                Response::Handled(bytes) => Ok(bytes.into_vec()),
                Response::Refused(why) => Err(NetworkError::Unreachable(why)),
                Response::Late => Err(NetworkError::Timeout),
            });
        }
    }
}

#[cfg(test)]
mod tests;
