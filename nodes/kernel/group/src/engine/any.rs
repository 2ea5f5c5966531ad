//! The engine of any service. The parts of a replica that do not depend on the service (its actors, its consensus) use this
//! trait, so that they are compiled once rather than once per service.

use std::any::Any;
use std::sync::Arc;

use protocol::Timestamp;
use store::{Fault, Row, State};

use super::{Engine, Entry, EntryResult, Halt, LogEntry, Parked, Version};
use crate::ownership::Shard;
use crate::replica::LastCheck;
use crate::service::Service;
use crate::turn::Outgoing;
use crate::view::View;

/// The result of an entry that is not a command.
pub type KernelResult = EntryResult<(), ()>;

/// An [`Engine`] of any service.
pub trait AnyEngine: Any + Send + Sync {
    /// As [`Engine::apply`]. Results are [`super::Applied`] of the service for commands, else [`KernelResult`].
    ///
    /// # Errors
    /// When the store fails or a turn panics.
    fn apply(
        &self,
        entries: &[LogEntry<'_>],
        marks: Vec<Row>,
    ) -> Result<Vec<Option<Box<dyn Any + Send + Sync>>>, Halt>;
    /// As [`Engine::replace`].
    ///
    /// # Errors
    /// The error of `replace`, or that the new state cannot be read.
    fn replace(&self, replace: &mut dyn FnMut() -> Result<(), Fault>) -> Result<(), Halt>;
    /// As [`Engine::reopen`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn reopen(&self) -> Result<(), Halt>;
    /// As [`Engine::skip_turns`].
    fn skip_turns(&self, ids: Vec<u64>);
    /// As [`Engine::set_shard`].
    fn set_shard(&self, shard: Shard);
    /// The state of the service.
    fn state(&self) -> &Arc<dyn State>;
    /// As [`Engine::read`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn read(&self, now: Timestamp, read: &mut dyn FnMut(&View<'_>)) -> Result<(), Halt>;
    /// As [`Engine::between_commits`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn between_commits(&self, read: &mut dyn FnMut(&View<'_>)) -> Result<(), Halt>;
    /// As [`Engine::violations`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn violations(&self) -> Result<Vec<String>, Halt>;
    /// As [`Engine::violations_at`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn violations_at(&self, state: &dyn State, clock: Timestamp) -> Result<Vec<String>, Halt>;
    /// As [`Engine::memory_violations`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn memory_violations(&self, part: usize) -> Result<Option<Vec<String>>, Halt>;
    /// As [`Engine::last_check`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn last_check(&self) -> Result<Option<LastCheck>, Halt>;
    /// As [`Engine::attention`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn attention(&self) -> Result<Vec<String>, Halt>;
    /// As [`Engine::outbox`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn outbox(&self, after: u64, count_max: usize) -> Result<Vec<(u64, Outgoing)>, Halt>;
    /// As [`Engine::outgoing`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn outgoing(&self, row: u64) -> Result<Option<Outgoing>, Halt>;
    /// As [`Engine::outbox_length`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn outbox_length(&self, count_max: usize) -> Result<usize, Halt>;
    /// As [`Engine::last_row`].
    fn last_row(&self) -> u64;
    /// As [`Engine::version`].
    fn version(&self) -> Version;
    /// The version that this program supports.
    fn supported(&self) -> Version;
    /// As [`Engine::accepted`].
    fn accepted(&self, command: &[u8]) -> Option<&'static str>;
    /// As [`Engine::known_services`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn known_services(&self) -> Result<Vec<(String, u32)>, Halt>;
    /// As [`Engine::newer_time_zones`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn newer_time_zones(&self) -> Result<Option<Entry<()>>, Halt>;
    /// As [`Engine::has_time_zones`].
    fn has_time_zones(&self) -> bool;
    /// As [`Engine::clock`].
    fn clock(&self) -> Timestamp;
    /// As [`Engine::effects_are_held`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn effects_are_held(&self) -> Result<bool, Halt>;
    /// As [`Engine::parked`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn parked(&self, after: u64, count_max: usize) -> Result<Vec<(u64, Parked)>, Halt>;
    /// As [`Engine::next_timer`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn next_timer(&self) -> Result<Option<Timestamp>, Halt>;
    /// As [`Engine::oldest_hour`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn oldest_hour(&self) -> Result<Option<u32>, Halt>;
    /// As [`Engine::expired_before`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn expired_before(&self, now: Timestamp) -> Result<Option<Timestamp>, Halt>;
}

impl dyn AnyEngine {
    /// The engine of `S`, if it is one.
    pub fn of<S: Service>(&self) -> Option<&Engine<S>> {
        (self as &dyn Any).downcast_ref()
    }
}

impl<S: Service> AnyEngine for Engine<S> {
    fn apply(
        &self,
        entries: &[LogEntry<'_>],
        marks: Vec<Row>,
    ) -> Result<Vec<Option<Box<dyn Any + Send + Sync>>>, Halt> {
        let results = Self::apply(self, entries, marks)?;
        Ok(results
            .into_iter()
            .map(|result| {
                Some(match result? {
                    command @ (EntryResult::Reply(_)
                    | EntryResult::Refused(_)
                    | EntryResult::Repeated(_)
                    | EntryResult::KeyReused
                    | EntryResult::Dropped(_)) => Box::new(command) as Box<dyn Any + Send + Sync>,
                    EntryResult::Delivered(results) => Box::new(KernelResult::Delivered(results)),
                    EntryResult::More(more) => Box::new(KernelResult::More(more)),
                    EntryResult::Done => Box::new(KernelResult::Done),
                })
            })
            .collect())
    }

    fn replace(&self, replace: &mut dyn FnMut() -> Result<(), Fault>) -> Result<(), Halt> {
        Self::replace(self, replace)
    }

    fn reopen(&self) -> Result<(), Halt> {
        Self::reopen(self)
    }

    fn skip_turns(&self, ids: Vec<u64>) {
        Self::skip_turns(self, ids);
    }

    fn set_shard(&self, shard: Shard) {
        Self::set_shard(self, shard);
    }

    fn state(&self) -> &Arc<dyn State> {
        Self::state(self)
    }

    fn read(&self, now: Timestamp, read: &mut dyn FnMut(&View<'_>)) -> Result<(), Halt> {
        Self::read(self, now, read)
    }

    fn between_commits(&self, read: &mut dyn FnMut(&View<'_>)) -> Result<(), Halt> {
        Self::between_commits(self, read)
    }

    fn violations(&self) -> Result<Vec<String>, Halt> {
        Self::violations(self)
    }

    fn violations_at(&self, state: &dyn State, clock: Timestamp) -> Result<Vec<String>, Halt> {
        Self::violations_at(self, state, clock)
    }

    fn memory_violations(&self, part: usize) -> Result<Option<Vec<String>>, Halt> {
        Self::memory_violations(self, part)
    }

    fn last_check(&self) -> Result<Option<LastCheck>, Halt> {
        Self::last_check(self)
    }

    fn attention(&self) -> Result<Vec<String>, Halt> {
        Self::attention(self)
    }

    fn outbox(&self, after: u64, count_max: usize) -> Result<Vec<(u64, Outgoing)>, Halt> {
        Self::outbox(self, after, count_max)
    }

    fn outgoing(&self, row: u64) -> Result<Option<Outgoing>, Halt> {
        Self::outgoing(self, row)
    }

    fn outbox_length(&self, count_max: usize) -> Result<usize, Halt> {
        Self::outbox_length(self, count_max)
    }

    fn last_row(&self) -> u64 {
        Self::last_row(self)
    }

    fn version(&self) -> Version {
        Self::version(self)
    }

    fn supported(&self) -> Version {
        Version::supported::<S>()
    }

    fn accepted(&self, command: &[u8]) -> Option<&'static str> {
        Self::accepted(self, command)
    }

    fn known_services(&self) -> Result<Vec<(String, u32)>, Halt> {
        Self::known_services(self)
    }

    fn newer_time_zones(&self) -> Result<Option<Entry<()>>, Halt> {
        Self::newer_time_zones(self)
    }

    fn has_time_zones(&self) -> bool {
        Self::has_time_zones(self)
    }

    fn clock(&self) -> Timestamp {
        Self::clock(self)
    }

    fn effects_are_held(&self) -> Result<bool, Halt> {
        Self::effects_are_held(self)
    }

    fn parked(&self, after: u64, count_max: usize) -> Result<Vec<(u64, Parked)>, Halt> {
        Self::parked(self, after, count_max)
    }

    fn next_timer(&self) -> Result<Option<Timestamp>, Halt> {
        Self::next_timer(self)
    }

    fn oldest_hour(&self) -> Result<Option<u32>, Halt> {
        Self::oldest_hour(self)
    }

    fn expired_before(&self, now: Timestamp) -> Result<Option<Timestamp>, Halt> {
        Self::expired_before(self, now)
    }
}
