//! A service with two versions, for upgrades. It adds numbers, and from version 2 on also counts them.

use group::testing::{Adder, AdderQuery, Zero};
use group::{Service, Tree, Turn, View};
use protocol::Principal;

const TOTAL: Tree<u8, u64> = Tree::new(32, "total");
const ADDITIONS: Tree<u8, u64> = Tree::new(33, "additions");

pub struct Counter<const VERSION: u32>;

impl<const VERSION: u32> Service for Counter<VERSION> {
    type Contract = Adder;
    type Effect = ();
    type Timer = ();
    type Note = ();

    fn version() -> u32 {
        VERSION
    }

    fn apply(&self, turn: &mut Turn<'_, Self>, amount: u64) -> Result<u64, Zero> {
        if VERSION >= 2 && turn.version() >= 2 {
            turn.put(&ADDITIONS, &0, &(turn.get(&ADDITIONS, &0).unwrap_or_default() + 1));
        }
        let total = turn.get(&TOTAL, &0).unwrap_or_default() + amount;
        turn.put(&TOTAL, &0, &total);
        Ok(total)
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn query(&self, view: &View<'_>, _: &Principal, _: AdderQuery) -> Result<u64, Zero> {
        Ok(view.get(&TOTAL, &0).unwrap_or_default())
    }
}
