//! The clock of a group that was ahead and is set back.

use group::testing::Bench;
use group::{Service, Tree, Turn, View};
use protocol::{Access, Contract, Principal, Route, Timestamp};
use serde::{Deserialize, Serialize};

/// Keeps names for up to a minute, and those in capital letters for as long as the caller wants.
#[derive(Debug)]
struct Keep;

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Put {
    name: String,
    secs: i64,
}

#[derive(Debug, Clone, Serialize, Deserialize, thiserror::Error)]
#[error("never")]
enum Never {}

impl Contract for Keep {
    const SERVICE: &'static str = "keep";
    type Command = Put;
    type Reply = Timestamp;
    type Refusal = Never;
    type Query = ();
    type Answer = (Timestamp, Vec<String>);

    fn route_command(_: &Put) -> Route {
        Route::SINGLE
    }
    fn route_query((): &()) -> Route {
        Route::SINGLE
    }
    fn command_access(_: &Put) -> Access {
        Access::ANYONE
    }
    fn query_access((): &()) -> Access {
        Access::ANYONE
    }
}

/// Name → until when it is kept.
const NAMES: Tree<String, Timestamp> = Tree::new(32, "names");

#[derive(Debug)]
struct Keeper;

impl Service for Keeper {
    type Contract = Keep;
    type Effect = ();
    type Timer = String;
    type Note = ();

    fn apply(&self, turn: &mut Turn<'_, Self>, Put { name, secs }: Put) -> Result<Timestamp, Never> {
        let until = turn.now().plus_secs(secs);
        turn.put(&NAMES, &name, &until);
        turn.schedule(until, name);
        Ok(until)
    }

    fn fire(&self, turn: &mut Turn<'_, Self>, name: String) {
        // The same rule as that of holds: the row decides.
        if turn.get(&NAMES, &name).is_some_and(|until| until <= turn.now()) {
            turn.remove(&NAMES, &name);
            if name == "again" {
                turn.schedule(turn.now().plus_secs(60), name);
            }
        }
    }

    fn timer_secs_max(&self, _: &Turn<'_, Self>, name: &String) -> Option<i64> {
        (*name != name.to_uppercase()).then_some(60)
    }

    fn query(&self, view: &View<'_>, _: &Principal, (): ()) -> Result<(Timestamp, Vec<String>), Never> {
        Ok((view.now(), view.all(&NAMES).map(|(name, _)| name).collect()))
    }
}

const YEAR_SECS: i64 = 365 * 86_400;

fn put(bench: &Bench<Keeper>, name: &str, secs: i64) -> Timestamp {
    bench.command(&Principal::anonymous(), Put { name: name.to_owned(), secs }).unwrap()
}

fn names(bench: &Bench<Keeper>) -> Vec<String> {
    bench.query(&Principal::anonymous(), ()).unwrap().1
}

#[test]
fn what_was_set_while_the_clock_was_ahead_ends_when_it_is_set_back() {
    let bench = Bench::new(Keeper);
    let right = bench.now();
    put(&bench, "LONG", 2 * YEAR_SECS);
    bench.set_now(right.plus_secs(YEAR_SECS));
    put(&bench, "ahead", 60);
    put(&bench, "again", 60);
    bench.set_now(right);
    // The proposer's clock is right again, the group's is not.
    assert_eq!(put(&bench, "late", 60), right.plus_secs(YEAR_SECS + 60));
    bench.advance_secs(120);
    assert_eq!(names(&bench), ["LONG", "again", "ahead", "late"]);

    bench.reset_clock();
    assert_eq!(names(&bench), ["LONG"], "timers without a longest time stay");
    let now = bench.now();
    assert_eq!(put(&bench, "again", 60), now.plus_secs(60));
    bench.advance_secs(61);
    assert_eq!(names(&bench), ["LONG"], "timers work again");
    bench.advance_secs(2 * YEAR_SECS);
    assert!(names(&bench).is_empty());
}

#[test]
fn a_clock_that_is_not_ahead_is_not_set() {
    let bench = Bench::new(Keeper);
    put(&bench, "one", 60);
    let before = bench.rows();
    bench.reset_clock();
    assert_eq!(bench.rows(), before);
    bench.set_now(bench.now().plus_secs(30));
    bench.reset_clock();
    assert_eq!(bench.rows(), before);
}

#[test]
fn readers_of_a_group_that_is_ahead_keep_their_own_time() {
    let bench = Bench::new(Keeper);
    let right = bench.now();
    let seen = || bench.query(&Principal::anonymous(), ()).unwrap().0;
    // Clocks of successive leaders differ a little: time does not go back for readers.
    bench.set_now(right.plus_secs(5));
    put(&bench, "one", 60);
    bench.set_now(right);
    assert_eq!(seen(), right.plus_secs(5));
    bench.set_now(right.plus_secs(YEAR_SECS));
    put(&bench, "two", 60);
    bench.set_now(right);
    assert_eq!(seen(), right);
}

#[test]
fn an_idempotency_key_of_the_future_is_still_known() {
    let bench = Bench::new(Keeper);
    let right = bench.now();
    bench.set_now(right.plus_secs(YEAR_SECS));
    let send = || {
        let put = Put { name: "one".to_owned(), secs: 60 };
        bench.command_under(Some(7), &Principal::anonymous(), put).unwrap()
    };
    let first = send();
    bench.set_now(right);
    bench.reset_clock();
    assert_eq!(send(), first);
    // Its hour is the present one: it is forgotten with the other keys of this hour.
    assert_eq!(bench.oldest_hour(), Some(u32::try_from(right.seconds() / 3600).unwrap()));
}
