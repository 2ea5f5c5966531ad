//! A service in two releases, for upgrades. It numbers the tickets that it gets. The second release has another reply, a migration of
//! its rows, and a new index.

use std::collections::BTreeMap;
use std::sync::Arc;

use group::engine::{AnyEngine, Engine, Halt, Version};
use group::testing::{Adder, AdderQuery, Zero};
use group::{Declaration, Index, Migration, Service, Tree, Turn, View};
use protocol::{Principal, Timestamp};
use store::State;

pub const GROUP: &str = "adder/0";

const TOTAL: Tree<u8, u64> = Tree::new(32, "total");

/// A reply is ten times the ticket's number, plus the number of the rules that ran the command.
macro_rules! release {
    ($rules:literal, $migrations:expr, $row:expr) => {
        pub struct Counter;

        impl Service for Counter {
            type Contract = Adder;
            type Effect = ();
            type Timer = ();
            type Note = ();

            const RULES: u32 = $rules;
            const TREES: &[&[Declaration]] = &[TREES];
            const MIGRATIONS: &[Migration] = $migrations;

            fn apply(&self, turn: &mut Turn<'_, Self>, ticket: u64) -> Result<u64, Zero> {
                let number = turn.get(&TOTAL, &0).unwrap_or_default() + 1;
                turn.put(&TOTAL, &0, &number);
                turn.put(&TICKETS, &number, &$row(ticket));
                Ok(number * 10 + $rules)
            }

            fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

            fn query(&self, view: &View<'_>, _: &Principal, _: AdderQuery) -> Result<u64, Zero> {
                Ok(view.get(&TOTAL, &0).unwrap_or_default())
            }
        }
    };
}

pub mod first {
    use super::*;

    group::trees!(
        pub const TICKETS: Tree<u64, u64> = Tree::new(33, "tickets");
    );
    release!(1, &[], std::convert::identity);
}

pub mod second {
    use super::*;

    group::trees!(
        /// Number → the rules that stored it, and the ticket.
        pub const TICKETS: Tree<u64, (u64, u64)> = Tree::new(33, "tickets");
        pub const NUMBERS: Index<(u64, u64)> =
            Index::new(34, "numbers by ticket", &TICKETS.keys(|number, row| [(row.1, *number)]));
    );
    const MIGRATIONS: &[Migration] = &[Migration::new(
        "tickets name their rules",
        &first::TICKETS.rewrite(|number, ticket, rows| {
            rows.put(&TICKETS, &number, &(1, ticket));
            Ok(())
        }),
    )];
    release!(2, MIGRATIONS, with_rules);

    const fn with_rules(ticket: u64) -> (u64, u64) {
        (2, ticket)
    }
}

/// The rules in a node's program.
pub fn rules(is_upgraded: bool) -> Version {
    if is_upgraded { Version::supported::<second::Counter>() } else { Version::supported::<first::Counter>() }
}

/// Opens the release that has the rules of `state`.
pub fn inspect(state: Arc<dyn State>) -> Result<Box<dyn AnyEngine>, Halt> {
    match Engine::open(first::Counter, Arc::clone(&state), Box::new(drop)) {
        Ok(engine) => Ok(Box::new(engine)),
        Err(_) => Ok(Box::new(Engine::open(second::Counter, state, Box::new(drop))?)),
    }
}

/// The tickets in a state of the rules `version`, by the replies that they got.
pub fn tickets(state: &dyn State, version: Version) -> BTreeMap<u64, u64> {
    let view = View::new(state, Timestamp::default());
    if version == rules(true) {
        view.all(&second::TICKETS).map(|(number, (rules, ticket))| (number * 10 + rules, ticket)).collect()
    } else {
        view.all(&first::TICKETS).map(|(number, ticket)| (number * 10 + 1, ticket)).collect()
    }
}
