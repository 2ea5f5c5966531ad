//! Decides from readings which clock is correct. All values are milliseconds. A clock is stored as its offset: its time minus
//! the elapsed time, which stays the same while it is right.

use std::collections::BTreeMap;
use std::time::Duration;

use super::{Announcement, Basis, Status, Trust};
use crate::Timestamp;

/// A smaller difference is slewed, by a tenth of the time that passes. NTP corrects like this.
const SLEWED_MAX: i64 = 1000;
/// Without other nodes, a jump up to this size is followed when it lasts: it changes when holds end, but ends none that is new.
const SMALL_JUMP: i64 = 5 * 60_000;
/// How long a small jump has to last.
const SMALL_JUMP_LASTS: i64 = 60_000;
/// A process that was not running for longer needs a confirmation of the wall clock: it may as well be wrong.
const NOT_RUNNING_MAX: i64 = 24 * 3_600_000;
/// The clock of another node is evidence for this long. Nodes compare clocks every 3 seconds.
const EVIDENCE_LASTS: i64 = 15_000;

/// The machine's clocks at one moment.
#[derive(Debug, Clone, Copy)]
pub(super) struct Reading {
    /// Since any fixed moment. Never jumps.
    pub elapsed: i64,
    /// Since 1970.
    pub wall: i64,
}

impl Reading {
    fn wall_offset(self) -> i64 {
        self.wall - self.elapsed
    }
}

/// The wall clock of another node.
struct Other {
    offset: i64,
    confirmed: bool,
    /// The elapsed time when it was read.
    read: i64,
}

pub(super) struct Clock {
    offset: i64,
    basis: Basis,
    /// The wall clock's offset at the last observation.
    wall: i64,
    observed: i64,
    /// Since when the wall clock has had another offset, and which.
    jumped: Option<(i64, i64)>,
    /// Whether a majority, a witness or a person has agreed with this clock since the start.
    proven: bool,
    /// The time at which the process ran last.
    last_run: Option<i64>,
    agreement: i64,
    /// See [`Announcement::machine`].
    machine: u128,
    others: BTreeMap<String, Other>,
}

impl Clock {
    pub fn start(reading: Reading, last_run: Option<Timestamp>, agreement: Duration, machine: u128) -> Self {
        let wall = reading.wall_offset();
        let last_run = last_run.map(Timestamp::millis);
        let (offset, basis) = match last_run {
            Some(last) if !is_plausible(reading.wall - last) => (last - reading.elapsed, Basis::LastRun),
            Some(_) | None => (wall, Basis::WallClock),
        };
        Self {
            offset,
            basis,
            wall,
            observed: reading.elapsed,
            jumped: None,
            proven: false,
            last_run,
            agreement: i64::try_from(agreement.as_millis()).unwrap_or(i64::MAX),
            machine,
            others: BTreeMap::new(),
        }
    }

    pub fn offset(&self) -> i64 {
        self.offset
    }

    pub fn status(&self) -> Status {
        let ahead = self.wall - self.offset;
        let uncertain = match self.basis {
            Basis::LastRun => true,
            Basis::BeforeJump => ahead.abs() > SMALL_JUMP,
            Basis::WallClock | Basis::OtherNodes | Basis::Witness => false,
        };
        Status { basis: self.basis, wall_clock_ahead_millis: ahead, uncertain }
    }

    pub fn announcement(&self) -> Announcement {
        let trust = match self.basis {
            Basis::WallClock if self.proven => Trust::Confirmed,
            Basis::WallClock => Trust::Unknown,
            Basis::LastRun => Trust::Unconfirmed,
            Basis::OtherNodes | Basis::BeforeJump | Basis::Witness => Trust::Doubted,
        };
        let at = |offset: i64| Timestamp(offset + self.observed);
        Announcement { wall_clock: at(self.wall), trust, time: at(self.offset), machine: self.machine }
    }

    pub fn compare(&mut self, node: &str, announced: Announcement, round_trip: Duration, reading: Reading) {
        let round_trip = i64::try_from(round_trip.as_millis()).unwrap_or(i64::MAX);
        if matches!(announced.trust, Trust::Doubted | Trust::Unconfirmed) {
            // Nodes that continue from their last runs need one time, or they reject each other's credentials.
            self.has_passed(announced.time, reading);
        }
        let is_same_machine = announced.machine != 0 && announced.machine == self.machine;
        if announced.trust == Trust::Doubted || (announced.trust == Trust::Unconfirmed && is_same_machine) {
            self.others.remove(node);
        } else if round_trip <= self.agreement / 2 {
            // The clock was read some time between question and answer.
            let offset = announced.wall_clock.millis() + round_trip / 2 - reading.elapsed;
            let other =
                Other { offset, confirmed: announced.trust == Trust::Confirmed, read: reading.elapsed };
            self.others.insert(node.to_owned(), other);
        }
        self.observe(reading);
    }

    pub fn confirm(&mut self, reading: Reading) -> bool {
        self.observe(reading);
        if self.basis == Basis::OtherNodes {
            return false;
        }
        self.follow(reading.wall_offset());
        self.proven = true;
        true
    }

    /// A server that last ran on Monday at 10:00 starts with a wall clock that shows Thursday. If the witness says Thursday, the wall
    /// clock is followed. If it says Monday at 12:00, a start at that time would have been trusted, so the time continues from there.
    /// If it says Wednesday, one witness stands against two clocks, and the doubt remains.
    ///
    /// A wall clock that shows Tuesday at 6:00 is trusted at the start, unless the witness says Monday at 12:00.
    pub fn witness(&mut self, time: Timestamp, reading: Reading) {
        self.observe(reading);
        let theirs = time.millis() - reading.elapsed;
        if !self.status().uncertain {
            let is_refuted =
                self.basis == Basis::WallClock && !self.proven && self.wall - theirs > SMALL_JUMP;
            if let Some(last) = self.last_run.filter(|last| is_refuted && is_plausible(time.millis() - last))
            {
                self.offset = theirs.max(last - reading.elapsed);
                (self.basis, self.jumped) = (Basis::Witness, Some((reading.elapsed, self.wall)));
            }
            return;
        }
        if (theirs - self.wall).abs() <= SMALL_JUMP.min((theirs - self.offset).abs()) {
            self.follow(self.wall);
            self.proven = true;
        } else if is_plausible(theirs - self.offset) {
            self.offset = self.offset.max(theirs);
            (self.basis, self.jumped) = (Basis::Witness, Some((reading.elapsed, self.wall)));
        }
    }

    pub fn has_passed(&mut self, time: Timestamp, reading: Reading) {
        if self.basis == Basis::LastRun {
            self.offset = self.offset.max(time.millis() - reading.elapsed);
        }
    }

    /// Decides which clock to follow.
    pub fn observe(&mut self, reading: Reading) {
        let passed = reading.elapsed - self.observed;
        (self.observed, self.wall) = (reading.elapsed, reading.wall_offset());
        self.others.retain(|_, other| reading.elapsed - other.read <= EVIDENCE_LASTS);
        match self.agreed(reading) {
            Some(agreed) if self.agree(agreed, self.wall) => {
                if (self.wall - self.offset).abs() > SLEWED_MAX {
                    self.follow(self.wall);
                }
                self.slew(passed);
            }
            Some(agreed) => {
                if !self.agree(agreed, self.offset) {
                    self.offset = agreed;
                }
                (self.basis, self.jumped) = (Basis::OtherNodes, None);
            }
            None => self.observe_alone(reading, passed),
        }
    }

    /// The clock that most clocks agree with: the wall clock, if it is one of them. `None` without other nodes, and when no
    /// evidence is stronger than this node's own time.
    fn agreed(&mut self, reading: Reading) -> Option<i64> {
        if self.others.is_empty() {
            return None;
        }
        let mut clocks = vec![self.wall];
        // The time before a jump is evidence of its own, the time of the last run is not.
        if self.basis != Basis::LastRun && !self.agree(self.wall, self.offset) {
            clocks.push(self.offset);
        }
        clocks.extend(self.others.values().map(|other| other.offset));
        let supporters = |clock: i64| clocks.iter().filter(|other| self.agree(clock, **other)).count();
        let majority = clocks.iter().copied().find(|clock| supporters(*clock) * 2 > clocks.len());
        if majority.is_some() {
            self.proven = true;
            return majority;
        }
        if self.proven {
            return None;
        }
        // No majority was seen since the start. A clock that was confirmed is right. Else the earliest one is, unless it is
        // before the last run or long after it: a wrong clock that is followed does more harm when it is ahead.
        let confirmed = self.others.values().find(|other| other.confirmed).map(|other| other.offset);
        let possible = |clock: &i64| {
            self.last_run.is_none_or(|last| clock + reading.elapsed >= last.saturating_sub(SMALL_JUMP))
                && (self.basis != Basis::LastRun || clock - self.offset <= NOT_RUNNING_MAX)
        };
        confirmed.or_else(|| clocks.iter().copied().filter(possible).min())
    }

    fn agree(&self, one: i64, other: i64) -> bool {
        (one - other).abs() <= self.agreement
    }

    fn observe_alone(&mut self, reading: Reading, passed: i64) {
        let ahead = self.wall - self.offset;
        if ahead.abs() <= SLEWED_MAX {
            return self.slew(passed);
        }
        if self.basis == Basis::LastRun {
            // The wall clock was corrected since the start.
            if is_plausible(ahead) {
                self.follow(self.wall);
            }
            return;
        }
        if self.basis == Basis::Witness {
            if ahead.abs() <= SMALL_JUMP {
                return self.follow(self.wall);
            }
            // Another jump needs new evidence: the machine may have been paused.
            if self.jumped.is_some_and(|(_, refuted)| (refuted - self.wall).abs() <= SMALL_JUMP) {
                return;
            }
        }
        self.basis = Basis::BeforeJump;
        match self.jumped {
            Some((since, to)) if (to - self.wall).abs() <= SLEWED_MAX => {
                if ahead.abs() <= SMALL_JUMP && reading.elapsed - since >= SMALL_JUMP_LASTS {
                    self.follow(self.wall);
                }
            }
            Some(_) | None => self.jumped = Some((reading.elapsed, self.wall)),
        }
    }

    fn follow(&mut self, wall: i64) {
        (self.offset, self.basis, self.jumped) = (wall, Basis::WallClock, None);
    }

    fn slew(&mut self, passed: i64) {
        let step = (passed / 10).max(1);
        self.offset += (self.wall - self.offset).clamp(-step, step);
        (self.basis, self.jumped) = (Basis::WallClock, None);
    }
}

/// Whether a start this long after the last run is trusted.
fn is_plausible(gap: i64) -> bool {
    (-SMALL_JUMP..=NOT_RUNNING_MAX).contains(&gap)
}

#[cfg(test)]
mod tests;
