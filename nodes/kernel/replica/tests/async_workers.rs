//! Services may read much when they are opened, queried and checked. None of it blocks the workers of the async runtime,
//! which also answer the calls of other groups. Short reads run on a worker only until they turn out to be slow.

use std::time::Duration;

use crate::support::till::pause;
use crate::support::{Keys, LONG};
use consensus::testing::Watchdog;
use group::{Call, Cost, Failure, NoEffects, Service, Turn, Unavailable, View, Why};
use protocol::{Access, Contract, Principal, Route};
use replica::{Launcher, Limits};
use serde::{Deserialize, Serialize};

struct SlowContract;

#[derive(Debug, Clone, Serialize, Deserialize)]
enum Read {
    /// A short read on a slow disk.
    Slowly,
    Some,
    Much,
}

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, thiserror::Error)]
#[error("never")]
struct Never;

impl Contract for SlowContract {
    const SERVICE: &'static str = "slow";
    type Command = ();
    type Reply = ();
    type Refusal = Never;
    type Query = Read;
    type Answer = ();

    fn route_command((): &()) -> Route {
        Route::SINGLE
    }
    fn route_query(_: &Read) -> Route {
        Route::SINGLE
    }
    fn command_access((): &()) -> Access {
        Access::ANYONE
    }
    fn query_access(_: &Read) -> Access {
        Access::ANYONE
    }
}

struct Slow(Watchdog);

impl Service for Slow {
    type Contract = SlowContract;
    type Effect = ();
    type Timer = ();
    type Note = ();

    fn apply(&self, _: &mut Turn<'_, Self>, (): ()) -> Result<(), Never> {
        Ok(())
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn cost(read: &Read) -> Cost {
        match read {
            Read::Slowly | Read::Some => Cost::Disk,
            Read::Much => Cost::Heavy,
        }
    }

    fn query(&self, _: &View<'_>, _: &Principal, read: Read) -> Result<(), Never> {
        match read {
            Read::Slowly => std::thread::sleep(Duration::from_millis(100)),
            Read::Some => self.0.watch("a query"),
            Read::Much => self.0.watch("a heavy query"),
        }
        Ok(())
    }

    fn opened(&self, _: &View<'_>) {
        self.0.watch("opening a service");
    }

    fn violations(&self, _: &View<'_>) -> Vec<String> {
        self.0.watch("checking invariants");
        Vec::new()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn no_service_blocks_an_async_worker() {
    let data = tempfile::tempdir().unwrap();
    let keys = Keys::new();
    let (node, log) = keys.node(data.path(), Limits::default());
    let watchdog = Watchdog::new();
    let watched = watchdog.clone();
    node.host(0, 1, Launcher::new(move || Slow(watched.clone()), NoEffects)).await.unwrap();
    let (client, call) = (node.client(), Call::anonymous(LONG));
    // A query can run in the task of its caller, and the test itself does not run on a worker.
    let queries = tokio::spawn(async move {
        for read in [Read::Slowly, Read::Some, Read::Much] {
            while let Err(failure) = client.query::<SlowContract>(&call, read.clone()).await {
                assert_eq!(failure, Failure::Unavailable(Unavailable::new(Why::NoLeader)));
                pause().await;
            }
        }
    });
    queries.await.unwrap();
    assert_eq!(watchdog.blocking(), Vec::<&str>::new());
    node.shutdown().await;
    log.close();
}
