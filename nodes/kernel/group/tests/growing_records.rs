//! Two releases of a service, whose command and record differ by one field.

use std::sync::Arc;

use group::engine::{Engine, Entry, Halt, LogEntry, Stamp};
use group::testing::Zero;
use group::{Service, Tree, Turn, View};
use protocol::{Access, Contract, Principal, Route, Timestamp, codec};
use serde::{Deserialize, Serialize};
use store::{Memory, State};

/// A service that stores its command as its only record. `$field` are the fields of this release.
macro_rules! release {
    ($name:ident { $($field:ident: $type:ty),* }) => {
        mod $name {
            use super::*;

            #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
            pub struct Booking { $(pub $field: $type),* }

            const BOOKINGS: Tree<u8, Booking> = Tree::new(32, "bookings");

            pub struct Desk;

            impl Contract for Desk {
                const SERVICE: &'static str = "desk";
                type Command = Booking;
                type Reply = ();
                type Refusal = Zero;
                type Query = ();
                type Answer = Option<Booking>;

                fn route_command(_: &Booking) -> Route { Route::SINGLE }
                fn route_query((): &()) -> Route { Route::SINGLE }
                fn command_access(_: &Booking) -> Access { Access::ANYONE }
                fn query_access((): &()) -> Access { Access::ANYONE }
            }

            impl Service for Desk {
                type Contract = Self;
                type Effect = ();
                type Timer = ();
                type Note = ();

                fn apply(&self, turn: &mut Turn<'_, Self>, booking: Booking) -> Result<(), Zero> {
                    turn.put(&BOOKINGS, &0, &booking);
                    Ok(())
                }
                fn fire(&self, _: &mut Turn<'_, Self>, (): ()) {}
                fn query(&self, view: &View<'_>, _: &Principal, (): ()) -> Result<Option<Booking>, Zero> {
                    Ok(view.get(&BOOKINGS, &0))
                }
            }
        }
    };
}

release!(old { nights: u32 });
release!(new { nights: u32, plate: Option<String> });

fn open<S: Service>(service: S, state: Arc<dyn State>) -> Engine<S> {
    Engine::open(service, state, Box::new(drop)).unwrap()
}

/// Applies a command that the new release has proposed.
fn apply<S: Service>(engine: &Engine<S>, plate: Option<&str>) -> Result<(), Halt> {
    let command = codec::encode(&new::Booking { nights: 3, plate: plate.map(str::to_owned) });
    let stamp = Stamp { now: Timestamp(1_795_435_200_000), entropy: 7 };
    let payload = Entry::command(1, 1, &Principal::default(), stamp, &command);
    engine.apply(&[LogEntry { index: 1, payload: &payload, awaited: false }], Vec::new()).map(drop)
}

fn rows(state: &dyn State) -> Vec<store::Row> {
    state.scan(std::ops::Bound::Unbounded, std::ops::Bound::Unbounded, 100, false).unwrap()
}

#[test]
fn replicas_of_both_releases_stay_equal_while_the_field_is_not_used() {
    let (old, new) = (open(old::Desk, Arc::new(Memory::new())), open(new::Desk, Arc::new(Memory::new())));
    apply(&old, None).unwrap();
    apply(&new, None).unwrap();
    assert_eq!(rows(&**old.state()), rows(&**new.state()));
    let upgraded = open(new::Desk, Arc::clone(old.state()));
    let found = upgraded.query(&Principal::default(), Timestamp::default(), ()).unwrap();
    assert_eq!(found, Ok(Some(new::Booking { nights: 3, plate: None })));
}

#[test]
fn the_old_release_asks_for_an_upgrade_when_it_meets_the_field() {
    let (old, new) = (open(old::Desk, Arc::new(Memory::new())), open(new::Desk, Arc::new(Memory::new())));
    assert_eq!(
        apply(&old, Some("M-AB 123")).unwrap_err().to_string(),
        "this program does not support entry 1 of the log (field 2 of `Booking` is unknown): upgrade it"
    );
    apply(&new, Some("M-AB 123")).unwrap();
    let rolled_back = open(old::Desk, Arc::clone(new.state()));
    assert_eq!(
        rolled_back.query(&Principal::default(), Timestamp::default(), ()).unwrap_err().to_string(),
        "this program does not support a value of `bookings` (field 2 of `Booking` is unknown): upgrade it"
    );
}
