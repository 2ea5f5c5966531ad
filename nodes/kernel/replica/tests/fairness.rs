//! One hotel's or caller's expensive work does not hold up that of others.

use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use group::work::Meter;
use group::{Call, Cost, NoEffects, Service, Turn, Unavailable, View, Why};
use protocol::{Access, Contract, Principal, Route, Slot};
use replica::{Launcher, Limits};
use serde::{Deserialize, Serialize};
use tokio::sync::RwLock;

use crate::support::{Keys, LONG};

const LARGE: u8 = 1;
const SMALL: u8 = 2;

/// Each request is the number of a hotel. The large hotel's queries take as long as the lock is held.
struct Hotels(Arc<RwLock<()>>);

#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, thiserror::Error)]
#[error("never")]
struct Never;

impl Contract for Hotels {
    const SERVICE: &'static str = "hotels";
    type Command = u8;
    type Reply = u32;
    type Refusal = Never;
    type Query = u8;
    type Answer = ();

    fn route_command(hotel: &u8) -> Route {
        Self::route_query(hotel)
    }
    fn route_query(hotel: &u8) -> Route {
        Route::Slot(Slot::of(u128::from(*hotel) << 112))
    }
    fn command_access(_: &u8) -> Access {
        Access::ANYONE
    }
    fn query_access(_: &u8) -> Access {
        Access::ANYONE
    }
}

const TURNS: group::Tree<u8, u32> = group::Tree::new(group::FIRST_PREFIX, "turns");

impl Service for Hotels {
    type Contract = Self;
    type Effect = ();
    type Timer = ();
    type Note = ();

    /// Replies with the number of earlier turns.
    fn apply(&self, turn: &mut Turn<'_, Self>, _: u8) -> Result<u32, Never> {
        let earlier = turn.get(&TURNS, &0).unwrap_or(0);
        turn.put(&TURNS, &0, &(earlier + 1));
        Ok(earlier)
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn is_heavy(hotel: &u8) -> bool {
        *hotel == LARGE
    }

    fn cost(_: &u8) -> Cost {
        Cost::Heavy
    }

    fn query(&self, _: &View<'_>, _: &Principal, hotel: u8) -> Result<(), Never> {
        if hotel == LARGE {
            drop(self.0.blocking_read());
        }
        Ok(())
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_small_hotel_passes_the_backlog_of_a_large_one() {
    let (data, lock) = (tempfile::tempdir().unwrap(), Arc::new(RwLock::new(())));
    let (node, log) = Keys::new().node(data.path(), Limits::default());
    let shared = Arc::clone(&lock);
    node.host(0, 1, Launcher::new(move || Hotels(Arc::clone(&shared)), NoEffects)).await.unwrap();
    let (client, call) = (node.client(), Call::anonymous(LONG));
    client.command::<Hotels>(&call, SMALL).await.unwrap();

    let commands = [LARGE; 20].into_iter().chain([SMALL]).map(|hotel| client.command::<Hotels>(&call, hotel));
    let turns = join_all(commands).await;
    assert!(turns.iter().all(Result::is_ok));
    assert!(turns[20].as_ref().unwrap() < turns[19].as_ref().unwrap(), "{turns:?}");

    let (held, meter) = (lock.write().await, Meter::new(1));
    let mut reports = tokio::task::JoinSet::new();
    for _ in 0..300 {
        let (client, call) =
            (client.clone(), Call { meter: Some(meter.clone()), ..Call::anonymous(4 * LONG) });
        reports.spawn(async move { client.query::<Hotels>(&call, LARGE).await });
    }
    // A refusal shows that the backlog is at its longest.
    assert_eq!(reports.join_next().await.unwrap().unwrap(), Err(Unavailable::new(Why::TooMuchWork).into()));
    assert_eq!(client.query::<Hotels>(&call, SMALL).await, Ok(()));
    drop(held);
    assert!(reports.join_all().await.iter().flatten().count() > 200);
    assert!(meter.take() > Duration::ZERO);
    node.shutdown().await;
    log.close();
}
