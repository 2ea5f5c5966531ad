//! Applying log entries.

use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::atomic::Ordering;

use protocol::codec::DecodeError;
use protocol::{Contract, Principal, Timestamp, codec};
use store::Row;

use super::batch::PendingBatch;
use super::recent::{is_recent, may_be_recent};
use super::rows::{ParkReason, RECENT_REPLIES, REPLIES, StoredReply, TIMERS};
use super::skip::Turns;
use super::{
    CommandHead, Dropped, Engine, EngineCore, Entry, EntryResult, Halt, LogEntry, ReportHead, Stamp, guarded,
    lock, service_name,
};
use crate::service::{Command, Refusal, Reply, Service};
use crate::store_limit::StoreLimit;
use crate::turn::{Turn, TurnContext, TurnOutput};
use crate::turn_rows::{Overlay, TurnRows};

/// Timers that one entry fires, at most.
const FIRED_MAX: usize = 256;

/// The result of an entry of `S`.
pub type Applied<S> = EntryResult<Reply<S>, Refusal<S>>;

impl<S: Service> Engine<S> {
    /// Applies entries in order and commits them, with `marks`, in one batch. Returns the results of the awaited entries,
    /// `None` for the others: nobody waits for those, so nothing is computed for them.
    ///
    /// # Errors
    /// When the store fails or a turn panics; nothing of the batch is committed then.
    pub fn apply(&self, entries: &[LogEntry<'_>], marks: Vec<Row>) -> Result<Vec<Option<Applied<S>>>, Halt> {
        if self.is_dormant() {
            self.wake(entries, &|view| self.service().opened(view))?;
        }
        let mut meta = lock(&self.meta);
        let mut batch = self.begin_batch(*meta, entries);
        let mut notes = Vec::new();
        let mut results = Vec::with_capacity(entries.len());
        // The payloads of one index are never divided between batches, so every replica gets the same summaries.
        for payloads in entries.chunk_by(|one, next| one.index == next.index) {
            let earlier_notes = notes.len();
            for entry in payloads {
                batch.index = entry.index;
                batch.turns = Turns::of(entry, self.skipped());
                let mut applied = guarded(entry.index, || self.apply_one(&mut batch, &mut notes, entry));
                if let Err(Halt::Poison { turn, .. }) = &mut applied {
                    *turn = batch.turns.interrupted(entry);
                }
                results.push(applied??);
            }
            for summary in S::summarise(&notes[earlier_notes..]) {
                batch.enqueue(summary);
            }
        }
        if batch.meta.must_catch_up && batch.meta.generation != meta.generation {
            batch.committed.earliest_timer = Some(Timestamp::default());
        }
        self.commit(&mut meta, batch, marks, &mut || {
            if !notes.is_empty() {
                self.service().committed(std::mem::take(&mut notes));
            }
        })?;
        Ok(results)
    }

    /// Fails if this program does not know the entry. The log's own checksums exclude damage, so a newer program wrote it.
    fn apply_one(
        &self,
        batch: &mut PendingBatch,
        notes: &mut Vec<S::Note>,
        entry: &LogEntry<'_>,
    ) -> Result<Option<Applied<S>>, Halt> {
        let state = &**self.state();
        let unsupported = |error: DecodeError| Halt::Unsupported {
            what: format!("entry {} of the log ({error})", entry.index),
        };
        let codecs = S::Contract::codecs();
        // The command of an entry comes last.
        let (decoded, command): (Entry<()>, _) = codec::decode_head(entry.payload).map_err(unsupported)?;
        batch.note_entry(&decoded);
        if batch.meta.is_paused && !decoded.passes_barrier() {
            return Ok(entry.awaited.then_some(EntryResult::Paused));
        }
        let command = || codecs.command.decode_tail(command).map_err(unsupported);
        if let Some(stamp) = decoded.stamp_of_turns().filter(|_| batch.meta.must_catch_up) {
            self.catch_up(batch, notes, stamp);
        }
        let result = match decoded {
            Entry::Command(head, ()) => {
                return Ok(self.apply_command(batch, notes, head, command()?, entry.awaited));
            }
            Entry::Deliver { source, floor, rows, caller, stamp } => {
                let received =
                    self.receive(batch, notes, (&source, floor), rows, (&caller, stamp), entry.awaited);
                EntryResult::Delivered(received.map_err(unsupported)?)
            }
            Entry::Fire { stamp } => EntryResult::More(self.fire(batch, notes, stamp)),
            Entry::Settle { done, parked } => {
                let parked = parked.into_iter().map(|(row, why)| (row, ParkReason::Reported(why)));
                batch.settle(state, &done, parked.collect());
                EntryResult::Done
            }
            Entry::Report(ReportHead { row, stamp }, ()) => {
                let command = command()?;
                // A repeated report (the leader died after the proposal) finds no row and changes nothing.
                if batch.has_row(state, row) {
                    let caller = Principal::service(service_name::<S>());
                    batch.cause = entry.awaited.then_some(row.into());
                    let applied =
                        self.turn(batch, notes, caller, stamp, |turn, service| service.apply(turn, command));
                    batch.cause = None;
                    let parked = match applied {
                        Ok(Ok(_)) => Vec::new(),
                        Ok(Err(refusal)) => vec![(row, ParkReason::Refused(codecs.refusal.encode(&refusal)))],
                        Err(dropped) => vec![(row, ParkReason::Dropped(dropped))],
                    };
                    batch.settle(state, &[row], parked);
                }
                EntryResult::Done
            }
            Entry::Release { row, retry } => {
                batch.release(state, row, retry);
                EntryResult::Done
            }
            Entry::Forget { hour, rows_max } => EntryResult::More(batch.forget(state, hour, rows_max)),
            Entry::ForgetRecent { before, rows_max } => {
                EntryResult::More(batch.forget_recent(state, before, rows_max))
            }
            Entry::Vacuum { stamp } => EntryResult::More(self.vacuum(batch, stamp)),
            Entry::ReleaseEffects => {
                batch.release_effects(state);
                EntryResult::Done
            }
            Entry::TakeOver => {
                batch.meta.begin_generation();
                EntryResult::Done
            }
            Entry::GoneBack { since } => {
                batch.go_back(state, since);
                EntryResult::Done
            }
            Entry::SkipRows => {
                batch.meta.skip_rows();
                EntryResult::Done
            }
            Entry::Barrier(upgrade) => {
                self.set_barrier(batch, &upgrade);
                EntryResult::Done
            }
            Entry::Activate { version, release, rows } => {
                self.activate(batch, (version, release), rows.is_some())?;
                EntryResult::Done
            }
            Entry::TimeZones { release, changed } => {
                self.store_time_zones(batch, &release, changed);
                EntryResult::Done
            }
            Entry::ResetClock { stamp } => {
                self.reset_clock(batch, notes, stamp);
                EntryResult::Done
            }
            Entry::Check { id, invariants_on } => {
                let checkpoint = self.checkpoint(batch, entry.index, id, invariants_on);
                batch.committed.checkpoints.extend(checkpoint);
                EntryResult::Done
            }
            Entry::Checked(last) => {
                batch.record_check(state, last);
                EntryResult::Done
            }
        };
        Ok(entry.awaited.then_some(result))
    }

    fn apply_command(
        &self,
        batch: &mut PendingBatch,
        notes: &mut Vec<S::Note>,
        CommandHead { id, digest, caller, stamp }: CommandHead,
        command: Command<S>,
        awaited: bool,
    ) -> Option<Applied<S>> {
        let state = &**self.state();
        let recent = may_be_recent(digest).then(|| RECENT_REPLIES.key(&id));
        let known = recent.as_ref().and_then(|key| batch.bytes(state, key));
        if let Some(bytes) = known.or_else(|| batch.bytes(state, &REPLIES.key(&id))) {
            return awaited.then(|| {
                let stored = StoredReply::<S::Contract>::read(&bytes);
                if stored.digest == digest {
                    EntryResult::Repeated(stored.result)
                } else {
                    EntryResult::KeyReused
                }
            });
        }
        let sent_at = stamp.now;
        batch.cause = awaited.then_some(id);
        let needs_audit = self.checks_audits.load(Ordering::Relaxed)
            && caller.as_service().is_none()
            && S::Contract::command_access(&command).is_sensitive;
        let result = self.turn(batch, notes, caller, stamp, |turn, service| {
            let result = service.apply(turn, command);
            if needs_audit && result.is_ok() && !turn.output.is_sensitive {
                let is_idle = turn.rows.writes.is_empty() && turn.output.outgoing.is_empty();
                assert!(is_idle, "a sensitive command changed something without `Turn::audit`");
            }
            result
        });
        batch.cause = None;
        let result = match result {
            Ok(Err(refusal)) if recent.is_none() && S::is_temporary(&refusal) => {
                return awaited.then_some(EntryResult::Refused(refusal));
            }
            Ok(result) => result,
            Err(dropped) => return awaited.then_some(EntryResult::Dropped(dropped)),
        };
        let stored = StoredReply::<S::Contract> { digest, result };
        let bytes = Some(stored.encode());
        match recent.filter(|_| is_recent(id, digest, sent_at)) {
            Some(key) => drop(batch.overlay.insert(key, bytes)),
            None => {
                batch.overlay.insert(REPLIES.key(&id), bytes);
                batch.remember(state, u32::try_from(sent_at.seconds() / 3600).unwrap_or_default(), id);
            }
        }
        awaited.then(|| match stored.result {
            Ok(reply) => EntryResult::Reply(reply),
            Err(refusal) => EntryResult::Refused(refusal),
        })
    }

    /// Runs one turn on top of the earlier ones of the batch. A turn that is refused or dropped leaves nothing.
    pub(super) fn turn<T, E>(
        &self,
        batch: &mut PendingBatch,
        notes: &mut Vec<S::Note>,
        caller: Principal,
        stamp: Stamp,
        run: impl FnOnce(&mut Turn<'_, S>, &S) -> Result<T, E>,
    ) -> Result<Result<T, E>, Dropped> {
        if !batch.turns.begin(self.skipped()) {
            return Err(Dropped::Skipped);
        }
        let now = batch.meta.clock.max(stamp.now);
        let is_stale = caller.is_stale;
        let context = self.context(batch, caller, now, stamp.entropy);
        let mut turn = Turn::new(&**self.state(), &batch.overlay, context);
        let result = catch_unwind(AssertUnwindSafe(|| run(&mut turn, self.service())));
        let result = match result {
            Ok(result) => result,
            Err(panic) if is_overflow(&*panic) => {
                batch.turns.end();
                return Err(Dropped::TooLarge(StoreLimit::Number));
            }
            Err(panic) => resume_unwind(panic),
        };
        let Turn { rows: TurnRows { writes, .. }, output, notes: noted, .. } = turn;
        batch.turns.end();
        if result.is_ok() {
            self.check_turn(&writes, &output, is_stale)?;
            batch.add(now, writes, output);
            notes.extend(noted);
        }
        Ok(result)
    }

    /// Fires one timer.
    pub(super) fn fire_one(
        &self,
        batch: &mut PendingBatch,
        notes: &mut Vec<S::Note>,
        key: (Timestamp, u64),
        timer: S::Timer,
        stamp: Stamp,
    ) {
        batch.overlay.insert(TIMERS.key(&key), None);
        let caller = Principal::service(service_name::<S>());
        let fired = self.turn(batch, notes, caller, stamp, |turn, service| {
            service.fire(turn, timer);
            Ok::<_, std::convert::Infallible>(())
        });
        if let Err(why) = fired {
            tracing::error!(service = service_name::<S>(), %why, "a timer was dropped");
        }
    }

    /// Fires the timers that are due. Returns whether there are more.
    fn fire(&self, batch: &mut PendingBatch, notes: &mut Vec<S::Note>, stamp: Stamp) -> bool {
        let now = batch.meta.clock.max(stamp.now);
        let due = batch.due_timers(&**self.state(), now, FIRED_MAX + 1);
        let more = due.len() > FIRED_MAX;
        for (nth, (key, timer)) in due.into_iter().take(FIRED_MAX).enumerate() {
            self.fire_one(batch, notes, key, decode_timer::<S>(&timer), stamp.nth(nth as u64));
        }
        more
    }
}

impl EngineCore {
    /// The context of a turn on top of `batch`.
    pub(super) fn context<'a>(
        &'a self,
        batch: &'a PendingBatch,
        caller: Principal,
        now: Timestamp,
        entropy: u128,
    ) -> TurnContext<'a> {
        let generation = batch.meta.generation;
        TurnContext {
            caller,
            now,
            entropy,
            generation,
            series: batch.meta.series,
            time_zones: Some(&self.time_zones),
            fetched: &batch.fetched,
            rows_read: Some(&self.rows_read),
            catalog: Some(&self.facts.catalog),
        }
    }

    /// Fails if a turn that was not refused must be dropped. `is_stale`: the caller's sign-in is not recent.
    pub(super) fn check_turn(
        &self,
        writes: &Overlay,
        output: &TurnOutput,
        is_stale: bool,
    ) -> Result<(), Dropped> {
        // Dropped rather than refused: the same idempotency key must work after the next sign-in.
        if output.is_sensitive && is_stale {
            return Err(Dropped::StaleSignIn);
        }
        let rows = writes.iter().map(|(key, value)| (key.len(), value.as_ref().map_or(0, Vec::len)));
        let outgoing = output.outgoing.iter().map(|outgoing| (0, outgoing.content().len()));
        StoreLimit::check(rows.chain(outgoing)).map_err(Dropped::TooLarge)?;
        if let Some(tree) =
            self.shard.get().and_then(|shard| shard.foreign_write(&self.facts.catalog, writes))
        {
            tracing::error!(service = self.facts.name, tree, "a turn wrote a row of another shard");
            return Err(Dropped::TooLarge(StoreLimit::Shard));
        }
        Ok(())
    }
}

/// Every build checks the arithmetic of services, so all replicas agree on an overflow. Rust gives its panic no type of its own.
pub(super) fn is_overflow(panic: &dyn std::any::Any) -> bool {
    panic
        .downcast_ref::<&str>()
        .is_some_and(|why| why.starts_with("attempt to ") && why.ends_with(" with overflow"))
}

pub(super) fn decode_timer<S: Service>(bytes: &[u8]) -> S::Timer {
    codec::decode(bytes).unwrap_or_else(|error| panic!("a timer is damaged: {error}"))
}
