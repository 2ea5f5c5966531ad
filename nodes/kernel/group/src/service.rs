//! The traits that a service implements.

use std::future::Future;

use protocol::{Contract, LostPeriod, Message, Principal};

use crate::{
    Declaration, Distribution, EffectContext, EffectDescription, EffectKind, Migration, Outgoing, RowKey,
    Turn, View,
};

/// The commands of a service's contract.
pub type Command<S> = <<S as Service>::Contract as Contract>::Command;
/// The replies of a service's contract.
pub type Reply<S> = <<S as Service>::Contract as Contract>::Reply;
/// The refusals of a service's contract.
pub type Refusal<S> = <<S as Service>::Contract as Contract>::Refusal;
/// The queries of a service's contract.
pub type Query<S> = <<S as Service>::Contract as Contract>::Query;
/// The answers of a service's contract.
pub type Answer<S> = <<S as Service>::Contract as Contract>::Answer;

/// Whether the answer to a long poll is final.
pub type IsFinal<S> = fn(&Query<S>, &Answer<S>) -> bool;

/// A deterministic state machine. The kernel runs it as a supervised, replicated actor group.
///
/// `apply` and `fire` depend on the state, the turn and the message only: no I/O, no clock other than [`Turn::now`], no
/// randomness other than [`Turn::fresh_id`], no iteration in an unspecified order. Reads and writes panic when the store
/// fails or is damaged; the kernel catches the panic and stops this replica.
pub trait Service: Send + Sync + Sized + 'static {
    /// The messages that it accepts.
    type Contract: Contract;
    /// Work outside the group, which the leader performs at least once, in order for each key.
    type Effect: Message;
    /// The payload of a timer.
    type Timer: Message;
    /// A change that a turn reports to the replica's memory (an index, a cache) once the turn is committed, or to [`Service::summarise`].
    type Note: Send + 'static;

    /// The number of the service's rules. A group's entries are run only by the rules with which they were proposed, so rules have no
    /// branches for earlier releases. Each release raises it, unless the service's messages, rows and turns are all unchanged.
    const RULES: u32 = 1;

    /// Whether turns need local time: [`Turn::time_zone`].
    const TIME_ZONES: bool = false;

    /// Whether commands of people and clients are refused while the time is uncertain: [`protocol::clock::is_uncertain`].
    const NEEDS_CERTAIN_TIME: bool = false;

    /// The service's trees and indexes: the `TREES` of each module with a [`trees!`](crate::trees).
    const TREES: &'static [&'static [Declaration]] = &[];

    /// The steps that bring the rows of earlier releases to the present types, oldest first. The list only grows at its end. A
    /// state runs the steps that it lacks before it is opened, and a new state needs none.
    const MIGRATIONS: &'static [Migration] = &[];

    /// The shards of timers, effects and replies. `None` for services with one shard: all their messages go to
    /// [`protocol::Route::SINGLE`].
    fn distribution() -> Option<Distribution> {
        None
    }

    /// Applies one command. Check everything before the first write: the writes of a refused turn are dropped.
    ///
    /// # Errors
    /// The refusal. It is stored under the command's idempotency key, like a reply.
    fn apply(&self, turn: &mut Turn<'_, Self>, command: Command<Self>) -> Result<Reply<Self>, Refusal<Self>>;

    /// Whether the refusal asks the caller to send the same request later. It is not stored under a client's idempotency key.
    fn is_temporary(_refusal: &Refusal<Self>) -> bool {
        false
    }

    /// Handles a timer that is due. The timer may be obsolete: check the state first.
    fn fire(&self, turn: &mut Turn<'_, Self>, timer: Self::Timer);

    /// The first turn of each [generation](Turn::generation) but the first: the state may lack the turns of `lost`, whose results
    /// other groups and the world outside can still have. It does not wait for a command. Generations between which no turn ran
    /// share one call. Keep it bounded, and continue in timers.
    fn catch_up(&self, _turn: &mut Turn<'_, Self>, _lost: LostPeriod) {}

    /// The longest time between setting `timer` and the time for which it is set, in seconds. If it is due later, it was set
    /// while the group's clock was ahead: when an operator sets the clock back, to [`Turn::now`], it fires at once. `None`: there
    /// is no longest time, and the timer stays as it is.
    fn timer_secs_max(&self, _turn: &Turn<'_, Self>, _timer: &Self::Timer) -> Option<i64> {
        None
    }

    /// Events that report the notes of all turns of one log entry. They follow those of the turns, and commit with them. Commands and
    /// timers share entries under load, and so share these rows of the outbox. Keep each event small: it cannot be refused.
    fn summarise(_notes: &[Self::Note]) -> Vec<Outgoing> {
        Vec::new()
    }

    /// During a vacuum: removes from a stored reply the data that has been erased since.
    fn redact(&self, _turn: &Turn<'_, Self>, _reply: &mut Reply<Self>) {}

    /// During a vacuum: whether an effect in the outbox contains data that has been erased since. It is dropped then.
    fn is_erased(&self, _turn: &Turn<'_, Self>, _effect: &Self::Effect) -> bool {
        false
    }

    /// Answers a query from one consistent version of the state. Runs on a thread that may block; keep it bounded.
    ///
    /// # Errors
    /// The refusal.
    fn query(
        &self,
        view: &View<'_>,
        caller: &Principal,
        query: Query<Self>,
    ) -> Result<Answer<Self>, Refusal<Self>>;

    /// The cost of answering `query`. It decides which thread runs it.
    fn cost(query: &Query<Self>) -> Cost {
        if Self::Contract::is_heavy(query) { Cost::Heavy } else { Cost::Disk }
    }

    /// Answers a query of [`Cost::Memory`] as [`Service::query`] does. `None` if that would take more than a few milliseconds: the
    /// query is then treated as [`Cost::Heavy`].
    fn try_query(
        &self,
        view: &View<'_>,
        caller: &Principal,
        query: &Query<Self>,
    ) -> Option<Result<Answer<Self>, Refusal<Self>>> {
        Some(self.query(view, caller, query.clone()))
    }

    /// Whether the turn of `command` may take milliseconds. A slot has one such command in progress at a time, so the commands of other
    /// slots never wait behind a series of them.
    fn is_heavy(_command: &Command<Self>) -> bool {
        false
    }

    /// Makes `query` a long poll. The replica answers it again after batches that may change the answer ([`Service::polled_row`]), until the returned function says
    /// that the answer is final or the call's deadline is near; then the caller gets the last answer. A refusal is always
    /// final. `None`: the first answer is final.
    fn long_poll(_query: &Query<Self>) -> Option<IsFinal<Self>> {
        None
    }

    /// The one row of the state on which the answer of a long poll depends: it is answered again only after batches that change
    /// this row. `None`: after each batch.
    fn polled_row(_query: &Query<Self>) -> Option<RowKey> {
        None
    }

    /// The replica was opened, or its state was replaced by a snapshot: rebuild the in-memory data.
    fn opened(&self, _view: &View<'_>) {}

    /// Turns were committed; these are their notes, in order. Queries that began earlier continue meanwhile: the in-memory
    /// data may be newer than a query's view, but never older.
    fn committed(&self, _notes: Vec<Self::Note>) {}

    /// Checks the service's invariants, apart from its indexes; returns one line for each violation. Called by tests, by the simulation and by
    /// `auberge check`. Turns are committed meanwhile: what [`Service::committed`] changes in memory may be newer than
    /// `view`, and is checked by [`Service::memory_violations`].
    fn violations(&self, _view: &View<'_>) -> Vec<String> {
        Vec::new()
    }

    /// Checks whether a part of the service's in-memory data matches the state. Called for the parts 0, 1, 2, … until
    /// it returns `None`, which means that there is no such part. No turn is committed during a call, but between two:
    /// choose parts that take about a millisecond.
    fn memory_violations(&self, _view: &View<'_>, _part: usize) -> Option<Vec<String>> {
        None
    }

    /// Notices for operators about the state; one line each, for the status of the cluster. Called each second on the
    /// leader: keep it cheap, and return few lines.
    fn attention(&self, _view: &View<'_>) -> Vec<String> {
        Vec::new()
    }
}

/// The cost of a query, which decides where it runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cost {
    /// Reads memory, within microseconds: runs in the caller's task. See [`Service::try_query`].
    Memory,
    /// Reads up to some hundred rows of the store: runs in the caller's task. For a slot where it proves slow, it is queued like a heavy one.
    Disk,
    /// Reads many rows (a long list), or computes for milliseconds (a password hash, a document): waits in the node's
    /// [`FairQueue`](crate::work::FairQueue), and runs on a thread of its own.
    Heavy,
}

/// The result of one attempt at an effect.
#[derive(Debug)]
pub enum Outcome<C> {
    /// The effect is complete.
    Done,
    /// The effect is complete and its result is this command, applied in the turn that removes the effect. The caller of
    /// the command is the service itself.
    Report(C),
    /// The attempt failed; try again after an exponential backoff with jitter.
    Retry(String),
    /// The effect can never succeed. It is parked for an operator; later effects of the same key wait behind it.
    Poison(String),
}

/// Performs a service's effects, on the leader.
pub trait Effects<S: Service>: Send + Sync + 'static {
    /// Performs `effect`. An earlier leader may have performed it already: make it idempotent, with
    /// [`EffectContext::id`] as the idempotency key.
    fn perform(
        &self,
        context: &EffectContext,
        effect: S::Effect,
    ) -> impl Future<Output = Outcome<Command<S>>> + Send;

    /// Whether nobody waits for the result, as with most mails. These effects have places of their own, so that however many of
    /// them are due, the others start at once.
    fn is_background(&self, _effect: &S::Effect) -> bool {
        false
    }

    /// Whether it only reads the outside world, and so is performed even while effects are held after a restore. It must not share
    /// its key with other effects.
    fn is_harmless(&self, _effect: &S::Effect) -> bool {
        false
    }

    /// The operator's summary of a pending or failed effect. `view` is the state of its group.
    fn describe(&self, _view: &View<'_>, effect: &S::Effect) -> EffectDescription {
        EffectDescription::named(EffectKind::Other, effect)
    }
}

/// For services without effects.
#[derive(Debug, Clone, Copy, Default)]
pub struct NoEffects;

impl<S: Service> Effects<S> for NoEffects {
    async fn perform(&self, _context: &EffectContext, _effect: S::Effect) -> Outcome<Command<S>> {
        Outcome::Done
    }
}

/// The shards of a service on one node may share one implementation.
impl<S: Service, E: Effects<S>> Effects<S> for std::sync::Arc<E> {
    async fn perform(&self, context: &EffectContext, effect: S::Effect) -> Outcome<Command<S>> {
        E::perform(self, context, effect).await
    }

    fn is_background(&self, effect: &S::Effect) -> bool {
        E::is_background(self, effect)
    }

    fn is_harmless(&self, effect: &S::Effect) -> bool {
        E::is_harmless(self, effect)
    }

    fn describe(&self, view: &View<'_>, effect: &S::Effect) -> EffectDescription {
        E::describe(self, view, effect)
    }
}
