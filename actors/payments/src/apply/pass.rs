//! The schedule of the reconciliation: one effect at a time compares one page, reports its progress, and a timer starts the
//! next one. Also the epoch, with which each node compares that of the bank.

use contracts::payments::{BeginPass, MarkReconciled, Pass, PassAdvanced, RecordEpoch};
use protocol::{Timestamp, codec};

use super::T;
use crate::state::{EPOCH, Progress, RECONCILED, RECONCILIATION};
use crate::{Effect, Timer, limits};

/// Begins the first pass, unless there was one.
pub(super) fn start_reconciliation(turn: &mut T<'_>) {
    if !turn.has(&RECONCILIATION, &0) {
        advance(turn, None);
    }
}

/// The effect has compared a page.
pub(super) fn pass_advanced(turn: &mut T<'_>, request: PassAdvanced) {
    let PassAdvanced { pass, pause_secs } = request;
    let due = turn.now().plus_secs(i64::from(pause_secs).min(limits::RECONCILE_SECS_MAX));
    turn.put(&RECONCILIATION, &0, &Progress { pass, due: Some(due) });
    turn.schedule(due, Timer::Reconcile);
}

/// A timer: the next page is due.
pub(super) fn reconcile(turn: &mut T<'_>) {
    let now = turn.now();
    let progress = turn.get(&RECONCILIATION, &0);
    if let Some(Progress { pass, due: Some(due) }) = progress
        && due <= now
    {
        advance(turn, pass);
    }
}

pub(super) fn begin_pass(turn: &mut T<'_>, request: BeginPass) {
    let mut compared = turn.get(&RECONCILED, &0).unwrap_or_default();
    compared.begin(request.from, request.until, turn.now());
    turn.put(&RECONCILED, &0, &compared);
}

pub(super) fn mark_reconciled(turn: &mut T<'_>, request: MarkReconciled) {
    let mut compared = turn.get(&RECONCILED, &0).unwrap_or_default();
    compared.complete(request.until);
    turn.put(&RECONCILED, &0, &compared);
}

pub(super) fn record_epoch(turn: &mut T<'_>, request: RecordEpoch) -> Option<Timestamp> {
    let epoch = request.epoch.max(turn.get(&EPOCH, &0).unwrap_or_default());
    turn.put(&EPOCH, &0, &epoch);
    Some(epoch)
}

fn advance(turn: &mut T<'_>, pass: Option<Pass>) {
    turn.put(&RECONCILIATION, &0, &Progress { pass: pass.clone(), due: None });
    turn.effect(codec::hash128(&[b"reconciliation"]), &Effect::Reconcile { pass });
}
