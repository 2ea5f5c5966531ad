//! Replies under idempotency keys, for operations that are no command of a group. Most must work on a single node or without a majority,
//! so the node that answers keeps them in memory. A retry at another node, or after a restart, runs again.

use std::any::Any;
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use edge::{ApiError, problem_types};
use group::Call;
use protocol::{Principal, codec};
use tokio::sync::OwnedMutexGuard;
use tokio::time::Instant;

/// How long a reply is kept.
const KEPT: Duration = Duration::from_hours(24);
/// The most keys. The oldest is forgotten for a new one.
const KEYS_MAX: usize = 1000;

/// The digest of a request that has succeeded, and its reply.
type Stored = Option<(u64, Box<dyn Any + Send + Sync>)>;

struct Key {
    hash: u128,
    first_used: Instant,
    /// Locked while an attempt runs, so that a concurrent retry waits for its reply.
    stored: Arc<tokio::sync::Mutex<Stored>>,
}

/// The replies of this node, oldest first. Clones share them.
#[derive(Clone, Default)]
pub struct Replies(Arc<Mutex<VecDeque<Key>>>);

/// One attempt at a request. If it is dropped without [`Attempt::keep`], the key stays unused.
pub struct Attempt {
    call: Call,
    /// With the digest of this request; `None` without a key.
    keyed: Option<(u64, OwnedMutexGuard<Stored>)>,
}

impl Replies {
    /// Begins an attempt of a caller whose token is verified.
    ///
    /// # Errors
    /// 409 if the key was used for another request.
    pub async fn begin(&self, call: Call, by: &Principal) -> Result<Attempt, ApiError> {
        let Some((key, digest)) = call.key.zip(call.keyed.as_ref().map(|keyed| keyed.digest)) else {
            return Ok(Attempt { call, keyed: None });
        };
        let hash = codec::hash128(&[by.effective_subject().as_bytes(), &key.to_be_bytes()]);
        let stored = self.stored(hash).lock_owned().await;
        if stored.as_ref().is_some_and(|(first, _)| *first != digest) {
            return Err(ApiError::new(&problem_types::KEY_REUSED));
        }
        Ok(Attempt { call, keyed: Some((digest, stored)) })
    }

    fn stored(&self, hash: u128) -> Arc<tokio::sync::Mutex<Stored>> {
        let mut keys = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        keys.retain(|key| key.first_used.elapsed() < KEPT);
        if let Some(key) = keys.iter().find(|key| key.hash == hash) {
            return Arc::clone(&key.stored);
        }
        if keys.len() == KEYS_MAX {
            keys.pop_front();
        }
        let stored = Arc::default();
        keys.push_back(Key { hash, first_used: Instant::now(), stored: Arc::clone(&stored) });
        stored
    }
}

impl Attempt {
    /// The reply of an earlier attempt.
    pub fn first_reply<T: Clone + 'static>(&self) -> Option<T> {
        let (_, stored) = self.keyed.as_ref()?;
        let reply = stored.as_ref()?.1.downcast_ref::<T>()?;
        self.call.mark_replayed();
        Some(reply.clone())
    }

    /// Keeps the reply for retries, and returns it.
    pub fn keep<T: Clone + Send + Sync + 'static>(self, reply: T) -> T {
        if let Some((digest, mut stored)) = self.keyed {
            *stored = Some((digest, Box::new(reply.clone())));
        }
        reply
    }
}

#[cfg(test)]
mod tests {
    use group::KeyedRequest;

    use super::*;

    #[tokio::test]
    async fn a_reply_is_kept_for_its_caller_key_and_content() {
        let replies = Replies::default();
        let begin = async |by: &str, key: Option<u128>, digest| {
            let call = Call { key, keyed: Some(KeyedRequest::new(digest)), ..Call::anonymous(KEPT) };
            replies.begin(call, &Principal { subject: by.to_owned(), ..Principal::default() }).await
        };
        // A failed attempt keeps nothing.
        drop(begin("ann", Some(1), 6).await.unwrap());
        begin("ann", Some(1), 5).await.unwrap().keep("first");
        begin("ann", None, 5).await.unwrap().keep("without a key");
        for (by, key, expected) in [
            ("ann", Some(1), Some("first")),
            ("bob", Some(1), None),
            ("ann", Some(2), None),
            ("ann", None, None),
        ] {
            assert_eq!(begin(by, key, 5).await.unwrap().first_reply::<&str>(), expected, "{by} {key:?}");
        }
        assert!(begin("ann", Some(1), 6).await.is_err());
    }
}
