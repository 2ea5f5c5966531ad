//! The test benches notice a sensitive command that leaves no entry in the security log.

use group::testing::{Bench, Zero};
use group::{Service, Tree, Turn, View};
use protocol::{Access, Contract, Principal, Route};

/// Stores any number but 0, and never audits.
struct Vault;

impl Contract for Vault {
    const SERVICE: &'static str = "vault";
    type Command = u64;
    type Reply = ();
    type Refusal = Zero;
    type Query = ();
    type Answer = ();

    fn route_command(_: &u64) -> Route {
        Route::SINGLE
    }
    fn route_query((): &()) -> Route {
        Route::SINGLE
    }
    fn command_access(_: &u64) -> Access {
        Access::ANYONE.sensitive()
    }
    fn query_access((): &()) -> Access {
        Access::ANYONE
    }
}

const NUMBER: Tree<u8, u64> = Tree::new(32, "number");

impl Service for Vault {
    type Contract = Self;
    type Effect = ();
    type Timer = ();
    type Note = ();

    fn apply(&self, turn: &mut Turn<'_, Self>, number: u64) -> Result<(), Zero> {
        if number > 0 {
            turn.put(&NUMBER, &0, &number);
        }
        Ok(())
    }

    fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}

    fn query(&self, _: &View<'_>, _: &Principal, (): ()) -> Result<(), Zero> {
        Ok(())
    }
}

fn user() -> Principal {
    Principal { subject: "usr_1".into(), ..Principal::default() }
}

#[test]
#[should_panic(expected = "without `Turn::audit`")]
fn a_sensitive_command_without_an_entry_fails_its_test() {
    Bench::new(Vault).command(&user(), 1).unwrap();
}

#[test]
fn services_and_commands_that_change_nothing_need_no_entry() {
    let bench = Bench::new(Vault);
    bench.command(&user(), 0).unwrap();
    bench.command(&Principal::service("till"), 1).unwrap();
}
