//! The change from one bank to another.

use contracts::payments::{BankMode, SetBankMode};

use crate::Turn;
use crate::state::{BANK, Record};

#[group::handler]
fn set(turn: &mut Turn<'_>, request: SetBankMode) {
    let before = turn.get(&BANK, &0);
    if before != Some(BankMode::Live) {
        if before != Some(request.mode) {
            super::account::end_other_modes(turn, request.mode);
        }
        turn.put(&BANK, &0, &request.mode);
    }
}

/// Whether this is a test payment from a bank that has since been replaced. No money moved, so there is none
/// to pay back.
pub(super) fn is_of_earlier_test(turn: &Turn<'_>, record: &Record) -> bool {
    record.mode.is_some_and(|mode| mode.is_test() && turn.get(&BANK, &0).is_some_and(|bank| bank != mode))
}
