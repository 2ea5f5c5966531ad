//! Pipelined appends: the next entries go to a follower before it has answered for the previous ones.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use futures::{Stream, StreamExt, stream};
use openraft::errors::RPCError;
use openraft::raft::{AppendEntriesRequest, AppendResult};

use crate::types::Types;

/// Appends to one follower without a response. With more, each would have fewer entries.
const IN_FLIGHT_MAX: usize = 2;
/// An append without entries only announces a commit. It waits this long for one with entries, which announces it as well.
const COMMIT_DELAY: Duration = Duration::from_millis(10);

type Request = AppendEntriesRequest<Types>;

/// Sends the requests, and returns their results in the same order, up to the first that is no full success. `send` is told whether
/// an earlier request is in flight.
pub(crate) fn run<'a, F>(
    requests: impl Stream<Item = Request> + Send + Unpin + 'a,
    send: impl Fn(Request, bool) -> F + Send + 'a,
) -> impl Stream<Item = Result<AppendResult<Types>, RPCError<Types>>> + Send + 'a
where
    F: Future<Output = Result<AppendResult<Types>, RPCError<Types>>> + Send + 'a,
{
    let in_flight = Arc::new(AtomicUsize::new(0));
    let responses = without_superseded(requests).map(move |request| {
        let last = request.entries.last().map(|entry| entry.log_id).or(request.prev_log_id);
        let in_flight = Arc::clone(&in_flight);
        let sent = send(request, in_flight.fetch_add(1, Ordering::Relaxed) > 0);
        async move {
            let result = sent.await;
            in_flight.fetch_sub(1, Ordering::Relaxed);
            let is_complete = matches!(&result, Ok(Ok(matched)) if *matched == last);
            (result, is_complete)
        }
    });
    stream::unfold(Some(Box::pin(responses.buffered(IN_FLIGHT_MAX))), |responses| async {
        let mut responses = responses?;
        let (result, is_complete) = responses.next().await?;
        Some((result, is_complete.then_some(responses)))
    })
}

fn without_superseded(requests: impl Stream<Item = Request> + Unpin) -> impl Stream<Item = Request> {
    stream::unfold(requests.fuse(), |mut requests| async {
        let mut request = requests.next().await?;
        let until = tokio::time::Instant::now() + COMMIT_DELAY;
        while request.entries.is_empty()
            && let Ok(Some(next)) = tokio::time::timeout_at(until, requests.next()).await
        {
            request = next;
        }
        Some((request, requests))
    })
}
