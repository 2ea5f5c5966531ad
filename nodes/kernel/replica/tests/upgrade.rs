//! An upgrade that replaces the program node by node: old and new programs run in one cluster, and their replicas have the same
//! state.

use std::collections::BTreeMap;

use crate::support::{
    COUNTS, Get, LONG, Never, TallyContract, TestCluster, TestNode, assert_checked, bootstrap_group, until,
};
use group::{Call, Failure, NoEffects, Service, Turn, Unavailable, View, Why};
use protocol::{Access, Contract, Principal, ReadConsistency, Route};
use replica::Node;
use serde::{Deserialize, Serialize};

/// The contract of the next version of `tally`: with one more command.
struct NextContract;

#[derive(Debug, Clone, Serialize, Deserialize)]
enum NextPut {
    One(u64),
    Ballast(u64, u32),
    Key(u32),
    Panic,
    /// Removes a number.
    Remove(u64),
}

impl Contract for NextContract {
    const SERVICE: &'static str = TallyContract::SERVICE;
    type Command = NextPut;
    type Reply = u64;
    type Refusal = Never;
    type Query = Get;
    type Answer = BTreeMap<u64, u64>;

    fn route_command(_: &NextPut) -> Route {
        Route::SINGLE
    }
    fn route_query(_: &Get) -> Route {
        Route::SINGLE
    }
    fn query_consistency(query: &Get) -> ReadConsistency {
        TallyContract::query_consistency(query)
    }
    fn command_access(_: &NextPut) -> Access {
        Access::scopes(&["tally:write"])
    }
    fn query_access(query: &Get) -> Access {
        TallyContract::query_access(query)
    }
    fn command_since(command: &NextPut) -> u32 {
        match command {
            NextPut::One(_) | NextPut::Ballast(..) | NextPut::Key(_) | NextPut::Panic => 1,
            NextPut::Remove(_) => 2,
        }
    }
}

/// The next version of `tally`: it has another rule for new numbers as well, which begin at 100.
struct NextTally;

impl Service for NextTally {
    type Contract = NextContract;
    type Effect = ();
    type Timer = ();
    type Note = ();

    fn version() -> u32 {
        2
    }

    fn apply(&self, turn: &mut Turn<'_, Self>, put: NextPut) -> Result<u64, Never> {
        match put {
            NextPut::One(number) => {
                let first = if turn.version() >= 2 { 100 } else { 0 };
                let count = turn.get(&COUNTS, &number).unwrap_or(first) + 1;
                turn.put(&COUNTS, &number, &count);
                Ok(count)
            }
            NextPut::Ballast(..) | NextPut::Key(_) | NextPut::Panic => Ok(0),
            NextPut::Remove(number) => {
                turn.remove(&COUNTS, &number);
                Ok(0)
            }
        }
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn query(&self, view: &View<'_>, _: &Principal, _: Get) -> Result<BTreeMap<u64, u64>, Never> {
        Ok(view.all(&COUNTS).collect())
    }
}

fn next(node: &Node) {
    node.register(1, replica::Launcher::new(|| NextTally, NoEffects));
}

/// Stops a node, and starts it with another program; `None` is the old one.
async fn restart(
    cluster: &mut TestCluster,
    members: &mut Vec<TestNode>,
    at: usize,
    program: Option<fn(&Node)>,
) {
    let old = members.remove(at);
    let name = old.name.clone();
    let data = old.stop().await;
    let started = match program {
        Some(program) => cluster.start_program(&name, Some(data), program).await,
        None => cluster.start(&name, Some(data)).await,
    };
    assert!(started.node.reopen_all().await.unwrap().is_empty());
    members.insert(at, started);
    until("return", || members.iter().all(|member| member.node.ready())).await;
}

async fn remove(member: &TestNode, call: &Call, number: u64) -> Result<u64, Failure<Never>> {
    member.client.command::<NextContract>(call, NextPut::Remove(number)).await
}

fn upgrading() -> Result<u64, Failure<Never>> {
    Err(Unavailable { why: Why::Upgrading, retry_after_secs: 10 }.into())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn a_new_version_is_activated_once_every_replica_supports_it() {
    let mut cluster = TestCluster::new();
    let mut members = cluster.three().await;
    bootstrap_group(&members).await;
    let call = cluster.call(LONG);
    members[0].put(&call, 1).await.unwrap();
    let mut number = 10;

    // Two of three nodes get the new program, and the old one again. Whoever leads, the old rules apply.
    for program in [Some(next as fn(&Node)), None] {
        for at in [0, 1] {
            restart(&mut cluster, &mut members, at, program).await;
            for (nth, member) in members.iter().enumerate() {
                number += 1;
                let is_new = if program.is_some() { nth <= at } else { nth == 1 && at == 0 };
                if is_new {
                    let put = member.client.command::<NextContract>(&call, NextPut::One(number)).await;
                    assert_eq!(put, Ok(1), "from {}", member.name);
                    // The leader runs the old program, which does not know the command, or the new one.
                    assert_eq!(remove(member, &call, 1).await, upgrading(), "from {}", member.name);
                } else {
                    assert_eq!(member.put(&call, number).await, Ok(1), "from {}", member.name);
                }
            }
            assert_checked(&members).await;
        }
    }

    // With the last node the new version is activated, by itself.
    for at in 0..3 {
        assert!(members.iter().all(|member| member.status().version.service == 1));
        restart(&mut cluster, &mut members, at, Some(next)).await;
    }
    until("activation", || members.iter().all(|member| member.status().version.service == 2)).await;
    let new = members[0].client.command::<NextContract>(&call, NextPut::One(1000)).await;
    assert_eq!(new, Ok(101), "the new rule");
    assert_eq!(remove(&members[1], &call, 1).await, Ok(0));
    let all = members[2].client.query::<NextContract>(&Call::anonymous(LONG), Get::All).await.unwrap();
    assert!(!all.contains_key(&1));
    assert_checked(&members).await;

    // An old program cannot come back: its replica stops, and says why. The others go on.
    let data = members.remove(2).stop().await;
    let old = cluster.start("n3", Some(data)).await;
    let _ = old.node.reopen_all().await;
    until("refusal", || old.status().quarantined.is_some_and(|why| why.contains("upgrade it"))).await;
    assert_eq!(remove(&members[1], &call, 10).await, Ok(0));
    old.stop().await;
    for member in members {
        member.stop().await;
    }
}
