//! The background loops of a single node rest while nothing changes. Their rounds are counted in virtual time.

use std::pin::pin;
use std::time::Duration;

use futures::FutureExt;
use replica::{HealthCheck, Limits, Rounds};
use tokio::time::Instant;

use crate::support::Keys;
use crate::support::till::{TillCommand, open, pause};

const SECOND: Duration = Duration::from_secs(1);

/// The rounds of a loop that would poll each second, in 20 seconds.
async fn count(rounds: &mut Rounds) -> u32 {
    tokio::time::pause();
    let until = Instant::now() + 20 * SECOND + SECOND / 2;
    let mut count = 0;
    while tokio::time::timeout_at(until, rounds.next(SECOND)).await.is_ok() {
        count += 1;
    }
    tokio::time::resume();
    count
}

#[tokio::test]
async fn loops_rest_until_an_entry_is_applied_or_a_check_fails() {
    let data = tempfile::tempdir().unwrap();
    let keys = Keys::new();
    let test = open(data.path(), &keys, Limits::default()).await;
    // Both groups have a leader, and have applied its first entries.
    while !test.node.status().iter().all(|group| group.version.is_set()) {
        pause().await;
    }
    test.add(&keys, TillCommand::AddLater(1, 3_600)).await.unwrap();
    let mut rounds = test.node.rounds();
    let idle = count(&mut rounds).await;
    assert!(idle <= 6, "{idle} rounds");

    {
        let mut next = pin!(rounds.next(SECOND));
        assert_eq!(next.as_mut().now_or_never(), None);
        test.add(&keys, TillCommand::AddLater(1, 3_600)).await.unwrap();
        assert_eq!(next.now_or_never(), Some(()), "an entry ends the rest at once");
    }

    test.node.report_health(HealthCheck::Mail, Err("no response".to_owned()));
    assert_eq!(count(&mut rounds).await, 20);
    test.close().await;
}
