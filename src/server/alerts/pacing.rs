//! Decides when the administrators get an email. Pure.
//!
//! Problems count by their kind, because details change: a disk has less free space in every minute. With `after` of five minutes, a
//! kind opens when it has been present for five minutes in all, and ends when it has been absent for five minutes in a row. So a bank
//! that fails in every other minute is one problem. One that fails for six minutes in every quarter of an hour would still cause 192
//! emails a day. Therefore a kind that has ended twice within a day must then stay away for six hours.
//!
//! Time passes by the monotonic clock, which is never in doubt. A step of the checked wall clock counts too, since the monotonic one
//! stands still while a machine is suspended, and begins anew with each process.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use cluster_model::ProblemKind;
use domain::UserId;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

const DAY_SECS: i64 = 86_400;
/// A kind that has ended this often within a day is flapping.
const ENDINGS_MAX: usize = 2;
/// It must then be absent for this many times `after`.
const FLAPPING_FACTOR: u32 = 72;
/// A step of the wall clock counts only for a condition that has really lasted this long. A doubtful clock that is confirmed causes a
/// step, and is still listed for a moment.
const SETTLING: Duration = Duration::from_secs(20);

/// The reported problems, and the email that is owed. It outlasts the process, and the nodes of a cluster share it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Ledger {
    /// The kinds that have lasted, and have not ended.
    pub open: BTreeSet<ProblemKind>,
    /// The kinds whose end not everybody has been told.
    pub ended: BTreeSet<ProblemKind>,
    /// While an email is owed: the administrators who have it already.
    pub sent_to: Option<BTreeSet<UserId>>,
    /// When the last email became due.
    due_at: Timestamp,
    /// The endings of the last day.
    endings: Vec<(ProblemKind, Timestamp)>,
}

impl Ledger {
    pub fn is_idle(&self) -> bool {
        self.open.is_empty() && self.sent_to.is_none()
    }

    /// Records that everybody has the email.
    pub fn settle(&mut self) {
        self.sent_to = None;
        self.ended.clear();
    }

    /// Adds the reports of a node that this one could not reach.
    pub fn merge(&mut self, other: &Self) {
        self.open.extend(&other.open);
        self.ended.extend(&other.ended);
        self.ended.retain(|kind| !self.open.contains(kind));
        self.sent_to = self.sent_to.take().or_else(|| other.sent_to.clone());
        self.due_at = self.due_at.max(other.due_at);
    }
}

/// Time by both clocks.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Span {
    pub monotonic: Duration,
    pub wall: Duration,
}

impl Span {
    fn add(&mut self, step: Self) {
        self.monotonic += step.monotonic;
        self.wall += step.wall;
    }

    fn reaches(self, length: Duration) -> bool {
        self.monotonic >= length || (self.monotonic >= SETTLING && self.wall >= length)
    }
}

/// For how long a kind has been present in all, and absent in a row.
#[derive(Default)]
struct Presence {
    present: Span,
    absent: Span,
}

/// The observations of this process.
pub(super) struct Pacing {
    after: Duration,
    kinds: BTreeMap<ProblemKind, Presence>,
    /// The ledger's `due_at`, and the monotonic time for which it has been unchanged.
    quiet: (Timestamp, Duration),
}

impl Pacing {
    pub fn new(after: Duration) -> Self {
        Self { after, kinds: BTreeMap::new(), quiet: Default::default() }
    }

    /// Whether no time is being counted.
    pub fn is_idle(&self) -> bool {
        self.kinds.is_empty()
    }

    /// Notes the kinds that are present, `step` after the last call. Every node does so, because it may have to report next.
    pub fn observe(&mut self, ledger: &Ledger, present: &BTreeSet<ProblemKind>, step: Span) {
        for (kind, seen) in &mut self.kinds {
            if present.contains(kind) {
                seen.present.add(step);
                seen.absent = Span::default();
            } else {
                seen.absent.add(step);
            }
        }
        self.kinds.retain(|kind, seen| ledger.open.contains(kind) || !seen.absent.reaches(self.after));
        for kind in present.union(&ledger.open) {
            self.kinds.entry(*kind).or_default();
        }
        let (due_at, quiet) = self.quiet;
        self.quiet =
            (ledger.due_at, if due_at == ledger.due_at { quiet + step.monotonic } else { Duration::ZERO });
    }

    /// Opens and ends kinds, and makes an email due if that has happened, or if the last one is a day old.
    pub fn decide(&mut self, ledger: &mut Ledger, present: &BTreeSet<ProblemKind>, now: Timestamp) {
        // In either direction, since the earlier time may have been wrong.
        let is_old = |at: Timestamp| (now.seconds() - at.seconds()).abs() >= DAY_SECS;
        let changing = |after: Duration| -> Vec<ProblemKind> {
            let changes = |kind: &ProblemKind, seen: &Presence| {
                if !ledger.open.contains(kind) {
                    return present.contains(kind) && seen.present.reaches(after);
                }
                let endings = ledger.endings.iter().filter(|(of, at)| of == kind && !is_old(*at)).count();
                seen.absent.reaches(if endings < ENDINGS_MAX { after } else { after * FLAPPING_FACTOR })
            };
            self.kinds.iter().filter(|&(kind, seen)| changes(kind, seen)).map(|(kind, _)| *kind).collect()
        };
        // One cause often shows as several kinds within seconds. They share an email.
        let changed = if changing(self.after).is_empty() { Vec::new() } else { changing(self.after / 2) };
        let is_day_over = is_old(ledger.due_at) || self.quiet.1.as_secs() >= DAY_SECS.unsigned_abs();
        if changed.is_empty() && (!is_day_over || ledger.open.is_disjoint(present)) {
            return;
        }
        ledger.endings.retain(|(_, at)| !is_old(*at));
        for kind in changed {
            if ledger.open.insert(kind) {
                ledger.ended.remove(&kind);
            } else {
                ledger.open.remove(&kind);
                ledger.ended.insert(kind);
                ledger.endings.push((kind, now));
                self.kinds.remove(&kind);
            }
        }
        ledger.sent_to = Some(BTreeSet::new());
        ledger.due_at = now;
        self.quiet = (now, Duration::ZERO);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const AFTER: Duration = Duration::from_secs(300);
    const MINUTE: Duration = Duration::from_secs(60);

    /// The minutes in which an email is due. `wall` gives the minute on the wall clock.
    fn mails(
        minutes: i64,
        fails: impl Fn(i64) -> bool,
        restarts: impl Fn(i64) -> bool,
        wall: impl Fn(i64) -> i64,
    ) -> Vec<i64> {
        let (mut pacing, mut ledger, mut due) = (Pacing::new(AFTER), Ledger::default(), Vec::new());
        for minute in 0..minutes {
            if restarts(minute) {
                pacing = Pacing::new(AFTER);
            }
            let present: BTreeSet<_> = fails(minute).then_some(ProblemKind::Backup).into_iter().collect();
            let passed = u32::try_from(wall(minute) - wall(minute - 1)).unwrap_or_default();
            pacing.observe(&ledger, &present, Span { monotonic: MINUTE, wall: MINUTE * passed });
            pacing.decide(&mut ledger, &present, Timestamp(1_800_000_000_000).plus_secs(wall(minute) * 60));
            if ledger.sent_to.is_some() {
                due.push(minute);
                ledger.settle();
            }
        }
        due
    }

    #[test]
    fn a_lasting_problem_is_mailed_once_then_daily_and_at_its_end() {
        let expected = [5, 1445, 2885, 3004];
        assert_eq!(mails(5000, |at| at < 3000, |_| false, |at| at), expected);
        assert_eq!(mails(5000, |at| at < 3000, |at| at % 70 == 0, |at| at), expected, "with restarts");
        assert_eq!(mails(5000, |at| at < 3000, |_| false, |_| 0), expected, "on a clock that stands still");
    }

    #[test]
    fn a_step_of_the_clock_causes_one_reminder() {
        for step in [14_400, -14_400] {
            assert_eq!(mails(100, |_| true, |_| false, |at| if at < 50 { at } else { at + step }), [5, 50]);
        }
    }

    #[test]
    fn flapping_causes_no_flood() {
        assert!(mails(1400, |at| at % 10 < 3, |_| false, |at| at).is_empty());
        assert_eq!(mails(1400, |at| at % 2 == 0, |_| false, |at| at), [10]);
        assert_eq!(mails(1400, |at| at % 15 < 6, |_| false, |at| at), [5, 10, 20, 25, 35]);
    }
}
