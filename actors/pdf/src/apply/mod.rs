//! The transitions, one per file.

mod delete;
mod put;

use contracts::pdf::Refusal;

use crate::state::Kept;

/// Refuses a change that is not based on the current version.
fn unchanged(name: &str, now: Option<Kept>, expected: Option<u64>) -> Result<(), Refusal> {
    let version = now.map(|kept| kept.version).or_else(|| contracts::pdf::is_built_in(name).then_some(0));
    match expected {
        Some(expected) if version != Some(expected) => Err(Refusal::Changed { version }),
        Some(_) | None => Ok(()),
    }
}
