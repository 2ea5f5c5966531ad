//! The sealed values of nodes.

use contracts::auth::{GetSealed, PutSealed, SealedValue};
use group::View;

use crate::Turn;
use crate::state::SEALED;

#[group::handler]
fn put(turn: &mut Turn<'_>, PutSealed { name, sealed, expect }: PutSealed) -> bool {
    let stored = turn.get(&SEALED, &name).unwrap_or_default();
    if stored.version != expect {
        // Each sealing has another nonce, so only a retry has the same text.
        return stored.sealed == sealed;
    }
    let value = SealedValue { version: expect + 1, sealed, generation: turn.generation() };
    turn.put(&SEALED, &name, &value);
    true
}

/// A value in the state of `auth`, which need not be running.
pub fn sealed_value(view: &View<'_>, name: &str) -> SealedValue {
    SealedValue { generation: view.generation(), ..view.get(&SEALED, &name.to_owned()).unwrap_or_default() }
}

#[group::handler]
fn get_sealed(view: &View<'_>, request: GetSealed) -> Option<SealedValue> {
    Some(sealed_value(view, &request.name)).filter(|value| Some(value.version) != request.known)
}
