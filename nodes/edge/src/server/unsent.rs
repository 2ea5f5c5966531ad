//! The memory of responses that clients have not read yet. All of them share one budget, and the oldest ones lose their connections
//! when it is exceeded. Refusing new responses instead would let a few slow readers block everybody else.

use std::collections::BTreeMap;
use std::io;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll};

use http_body_util::BodyExt;
use http_body_util::combinators::BoxBody;
use hyper::body::{Body, Bytes, Frame, SizeHint};

use super::connections::Connection;

/// The budget, in bytes.
const UNSENT_BYTES_MAX: usize = 64 << 20;
/// Smaller bodies are not counted: they take less than the buffers of their connection.
const COUNTED_BYTES_MIN: u64 = 4096;
/// The most that one body counts, so that a very large one does not end at the next response.
const COUNTED_BYTES_MAX: usize = UNSENT_BYTES_MAX / 4;
/// Hyper may copy a frame into the connection's buffer, which never shrinks.
const FRAME_BYTES_MAX: usize = 32 << 10;

/// The responses that are in memory.
#[derive(Debug, Default)]
pub(crate) struct Unsent(Mutex<Responses>);

#[derive(Debug, Default)]
struct Responses {
    next: u64,
    bytes: usize,
    by_age: BTreeMap<u64, (usize, Connection)>,
}

impl Unsent {
    /// Counts a body until its last byte is written. Streams are left alone: they hold one frame at a time.
    pub(crate) async fn count(
        self: Arc<Self>,
        body: BoxBody<Bytes, io::Error>,
        connection: Connection,
    ) -> io::Result<BoxBody<Bytes, io::Error>> {
        if body.size_hint().exact().is_none_or(|length| length < COUNTED_BYTES_MIN) {
            return Ok(body);
        }
        let bytes = body.collect().await?.to_bytes();
        let id = self.add(bytes.len().min(COUNTED_BYTES_MAX), connection);
        Ok(Frames(Bytes::from_owner(Counted { bytes, id, unsent: self })).boxed())
    }

    fn add(&self, bytes: usize, connection: Connection) -> u64 {
        let mut responses = self.lock();
        responses.bytes += bytes;
        while responses.bytes > UNSENT_BYTES_MAX
            && let Some((_, (freed, slowest))) = responses.by_age.pop_first()
        {
            responses.bytes -= freed;
            slowest.evict();
        }
        responses.next += 1;
        let id = responses.next;
        responses.by_age.insert(id, (bytes, connection));
        id
    }

    fn lock(&self) -> MutexGuard<'_, Responses> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A body that counts until its last frame is dropped.
struct Counted {
    bytes: Bytes,
    id: u64,
    unsent: Arc<Unsent>,
}

impl AsRef<[u8]> for Counted {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

impl Drop for Counted {
    fn drop(&mut self) {
        let mut responses = self.unsent.lock();
        if let Some((freed, _)) = responses.by_age.remove(&self.id) {
            responses.bytes -= freed;
        }
    }
}

/// The rest of a body, in small frames.
struct Frames(Bytes);

impl Body for Frames {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(mut self: Pin<&mut Self>, _: &mut Context<'_>) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        let length = self.0.len().min(FRAME_BYTES_MAX);
        Poll::Ready((length > 0).then(|| Ok(Frame::data(self.0.split_to(length)))))
    }

    fn is_end_stream(&self) -> bool {
        self.0.is_empty()
    }

    fn size_hint(&self) -> SizeHint {
        SizeHint::with_exact(self.0.len() as u64)
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::super::connections::{ConnectionLimits, Connections};
    use super::*;

    #[tokio::test]
    async fn the_oldest_unread_response_loses_its_connection() {
        let unsent = Arc::<Unsent>::default();
        let connections = Connections::new(ConnectionLimits::default());
        let bytes = Bytes::from(vec![7; COUNTED_BYTES_MAX]);
        let respond = async || {
            let connection = connections.admit(None).unwrap();
            let body = Arc::clone(&unsent).count(Frames(bytes.clone()).boxed(), connection.clone()).await;
            (connection, body.unwrap())
        };
        let is_evicted = |connection: &Connection| connection.evicted().now_or_never().is_some();
        let (reader, body) = respond().await;
        assert!(body.collect().await.unwrap().to_bytes() == bytes);
        let mut slow = Vec::new();
        for _ in 0..5 {
            slow.push(respond().await);
        }
        let evicted: Vec<_> = slow.iter().map(|(connection, _)| is_evicted(connection)).collect();
        assert_eq!((is_evicted(&reader), evicted), (false, vec![true, false, false, false, false]));
        drop(slow);
        assert_eq!(unsent.lock().bytes, 0);
    }
}
