//! The actor that fires due timers and deletes expired idempotency keys. It is active on the leader only. No timer fires while the
//! time is uncertain.

use consensus::blocking;
use std::sync::Arc;
use std::time::{Duration, Instant};

use group::engine::{Entry, KernelResult};
use protocol::Timestamp;
use ractor::{Actor, ActorProcessingErr, ActorRef};

use crate::calls::core::Core;
use crate::delivery_pause::DeliveryPause;
use crate::limits::Limits;

/// Rows of idempotency keys that one entry deletes.
const EXPIRED_ROWS_MAX: u16 = 64;
/// Replies to commands without a key that one entry deletes.
const RECENT_ROWS_MAX: u16 = 512;
/// How often expired keys are deleted.
const EXPIRE_EVERY: Duration = Duration::from_secs(60);
/// The same while nothing else happens in the group.
const EXPIRE_QUIET_EVERY: Duration = Duration::from_hours(6);
/// While a timer is set, the wall clock is read at least this often: it may be adjusted, or the machine may sleep.
const CHECK_EVERY: Duration = Duration::from_secs(30);
/// A timer fires up to this many milliseconds late, so that those which are due at about the same time share a log entry.
const TICK_MILLIS: i64 = 100;
/// The pause after a proposal failed.
const RETRY: Duration = Duration::from_millis(200);

#[derive(Debug)]
pub(crate) enum ClockMessage {
    /// Whether this replica leads.
    Leading(bool),
    /// A timer was scheduled for this time.
    Due(Timestamp),
    /// Fire due timers, if the alarm is the current one.
    Wake(u64),
    /// Delete expired idempotency keys.
    Expire,
}

impl ractor::Message for ClockMessage {}

pub(crate) struct Clock;

pub(crate) struct ClockState {
    core: Arc<Core>,
    limits: Limits,
    pause: Arc<DeliveryPause>,
    leading: bool,
    next: Option<Timestamp>,
    /// Number of the current alarm. Messages of earlier alarms are ignored.
    alarm: u64,
    /// When expired rows were deleted last, and the last entry applied before.
    expired: Option<(Instant, Option<u64>)>,
}

impl ClockState {
    fn set(&mut self, myself: &ActorRef<ClockMessage>, next: Option<Timestamp>) {
        self.next = next;
        self.alarm += 1;
        if let Some(next) = next {
            let wait = next.millis().saturating_sub(Timestamp::wall_clock().millis()).max(0);
            // An uncertain time may move by days when it is confirmed.
            let wait = if protocol::clock::is_uncertain() {
                RETRY
            } else {
                Duration::from_millis(wait.unsigned_abs()).min(CHECK_EVERY)
            };
            let alarm = self.alarm;
            myself.send_after(wait, move || ClockMessage::Wake(alarm));
        }
    }

    async fn fire(&mut self, myself: &ActorRef<ClockMessage>) {
        if self.next.is_none_or(|next| next > Timestamp::wall_clock()) {
            return self.set(myself, self.next);
        }
        if protocol::clock::is_uncertain() {
            return self.set(myself, self.next);
        }
        if self.pause.is_suspended(self.core.service) {
            let alarm = self.alarm;
            myself.send_after(RETRY, move || ClockMessage::Wake(alarm));
            return;
        }
        let stamp = self.core.stamp();
        // A timer that was set for the time of its own turn continues a job, and does not wait.
        let next_tick = Timestamp(stamp.now.millis() + TICK_MILLIS);
        let delayed = |at: Timestamp| if at > stamp.now { at.max(next_tick) } else { at };
        match self.core.propose(&Entry::Fire { stamp }).await {
            Ok(KernelResult::More(true)) => self.set(myself, Some(Timestamp::default())),
            Ok(_) => match self.core.engine.next_timer() {
                Ok(next) => self.set(myself, next.map(delayed)),
                Err(halt) => tracing::error!(group = %self.core.name, %halt, "reading the timers failed"),
            },
            Err(why) => {
                tracing::debug!(group = %self.core.name, %why, "firing timers failed, retrying");
                self.alarm += 1;
                let alarm = self.alarm;
                myself.send_after(RETRY, move || ClockMessage::Wake(alarm));
            }
        }
    }

    async fn expire(&mut self) {
        let applied = self.core.consensus.applied();
        let is_due =
            |(at, known): (Instant, Option<u64>)| known != applied || at.elapsed() >= EXPIRE_QUIET_EVERY;
        if self.expired.is_none_or(is_due) {
            self.expired = Some((Instant::now(), applied));
            self.expire_recent().await;
            self.expire_keys().await;
        }
    }

    /// Deletes replies to commands without an idempotency key.
    async fn expire_recent(&self) {
        while let Ok(Some(before)) = self.core.engine.expired_before(Timestamp::wall_clock()) {
            let entry = Entry::ForgetRecent { before, rows_max: RECENT_ROWS_MAX };
            if !matches!(self.core.propose(&entry).await, Ok(KernelResult::More(true))) {
                return;
            }
        }
    }

    async fn expire_keys(&self) {
        let hour = Timestamp::wall_clock().seconds() / 3600 - i64::from(self.limits.remembered_hours) - 1;
        let Ok(hour) = u32::try_from(hour) else { return };
        while matches!(self.core.engine.oldest_hour(), Ok(Some(oldest)) if oldest <= hour) {
            let entry = Entry::Forget { hour, rows_max: EXPIRED_ROWS_MAX };
            if !matches!(self.core.propose(&entry).await, Ok(KernelResult::More(true))) {
                return;
            }
        }
    }
}

impl Actor for Clock {
    type Msg = ClockMessage;
    type State = ClockState;
    type Arguments = (Arc<Core>, Limits, Arc<DeliveryPause>);

    async fn pre_start(
        &self,
        myself: ActorRef<Self::Msg>,
        (core, limits, pause): Self::Arguments,
    ) -> Result<Self::State, ActorProcessingErr> {
        myself.send_after(EXPIRE_EVERY, || ClockMessage::Expire);
        Ok(ClockState { core, limits, pause, leading: false, next: None, alarm: 0, expired: None })
    }

    async fn handle(
        &self,
        myself: ActorRef<Self::Msg>,
        message: Self::Msg,
        state: &mut Self::State,
    ) -> Result<(), ActorProcessingErr> {
        match message {
            ClockMessage::Leading(leading) => {
                state.leading = leading;
                let next =
                    if leading { blocking::in_place(|| state.core.engine.next_timer())? } else { None };
                state.set(&myself, next);
            }
            ClockMessage::Due(at) => {
                if state.leading && state.next.is_none_or(|next| at < next) {
                    state.set(&myself, Some(at));
                }
            }
            ClockMessage::Wake(alarm) => {
                if state.leading && alarm == state.alarm {
                    state.fire(&myself).await;
                }
            }
            ClockMessage::Expire => {
                if state.leading {
                    state.expire().await;
                }
                // Not an interval, which would make up for each minute for which the process was stopped.
                myself.send_after(EXPIRE_EVERY, || ClockMessage::Expire);
            }
        }
        Ok(())
    }
}
