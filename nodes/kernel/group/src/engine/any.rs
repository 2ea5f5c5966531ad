//! The engine of any service. The parts of a replica that do not depend on the service (its actors, its consensus) use this
//! trait, so that they are compiled once rather than once per service.

use std::any::Any;
use std::ops::Deref;

use protocol::Timestamp;
use store::{Fault, Row, State};

use super::{Engine, EngineCore, EntryResult, Halt, LogEntry};
use crate::ownership::Shard;
use crate::service::Service;

/// The result of an entry that is not a command.
pub type KernelResult = EntryResult<(), ()>;

/// An [`Engine`] of any service.
pub trait AnyEngine: Any + Send + Sync {
    /// The methods that do not run the service's code.
    fn core(&self) -> &EngineCore;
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
    /// As [`Engine::set_shard`].
    fn set_shard(&self, shard: Shard);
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
    /// As [`Engine::attention`].
    ///
    /// # Errors
    /// When the state cannot be read.
    fn attention(&self) -> Result<Vec<String>, Halt>;
    /// As [`Engine::accepted`].
    fn accepted(&self, command: &[u8]) -> Option<&'static str>;
}

impl Deref for dyn AnyEngine + '_ {
    type Target = EngineCore;

    fn deref(&self) -> &EngineCore {
        self.core()
    }
}

impl dyn AnyEngine {
    /// The engine of `S`, if it is one.
    pub fn of<S: Service>(&self) -> Option<&Engine<S>> {
        (self as &dyn Any).downcast_ref()
    }
}

impl<S: Service> AnyEngine for Engine<S> {
    fn core(&self) -> &EngineCore {
        &self.core
    }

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
                    EntryResult::Paused => Box::new(KernelResult::Paused),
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

    fn set_shard(&self, shard: Shard) {
        Self::set_shard(self, shard);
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

    fn attention(&self) -> Result<Vec<String>, Halt> {
        Self::attention(self)
    }

    fn accepted(&self, command: &[u8]) -> Option<&'static str> {
        Self::accepted(self, command)
    }
}
