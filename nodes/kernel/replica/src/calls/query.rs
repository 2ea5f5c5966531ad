//! Answering queries and previews.

use std::sync::Arc;
use std::time::Duration;

use group::engine::{Engine, Halt, Previewed};
use group::work::{Lane, Meter};
use group::{Answer, Call, Command, Cost, Failure, Query, Refusal, Service, Unavailable, Why};
use protocol::{Contract, Principal, ReadConsistency, Route, Slot, Timestamp};

use super::core::{Core, unavailable};
use super::endpoint::OpenReplica;
use crate::spawn;

/// A follower that has had no contact with its leader (a leader: with a majority) for this long answers no query.
const NEARBY_SILENCE_MAX: Duration = Duration::from_secs(2);
/// A follower that is this many entries behind the committed ones answers no query.
const NEARBY_LAG_MAX: u64 = 10_000;

/// Answers a query once, on the thread that suits its cost.
pub(super) async fn answer<S: Service>(
    open: &OpenReplica,
    call: &Call,
    caller: &Arc<Principal>,
    query: Query<S>,
) -> Result<Answer<S>, Failure<Refusal<S>>> {
    let core = &open.core;
    let consistency = S::Contract::query_consistency(&query);
    wait_until_recent(core, consistency).await?;
    let cost = S::cost(&query);
    let slot = slot_of(S::Contract::route_query(&query));
    let kind = (S::Contract::query_name(&query), slot);
    // A burst of wide searches would occupy the workers with its attempts alone.
    if cost == Cost::Memory && !call.meter.as_ref().is_some_and(|meter| open.heavy.has_jobs_of(meter)) {
        let tried = run::<S, _>(core, consistency, |engine, now| {
            engine.read(now, |view| engine.service().try_query(view, caller, &query))
        });
        if let Some(answer) = tried? {
            return answer.map_err(Failure::Refused);
        }
    }
    let read = move |core: &Core, caller: &Principal| {
        run::<S, _>(core, consistency, |engine, now| engine.query(caller, now, query))
    };
    within_budget(open, call, caller, (kind, cost), read).await??.map_err(Failure::Refused)
}

/// Previews a command on the leader, like a query of [`Cost::Disk`].
pub(super) async fn preview<S: Service>(
    open: &OpenReplica,
    call: &Call,
    caller: &Arc<Principal>,
    command: Command<S>,
) -> Previewed<S> {
    wait_until_recent(&open.core, ReadConsistency::Leader).await?;
    let kind = (S::Contract::command_name(&command), slot_of(S::Contract::route_command(&command)));
    let read = move |core: &Core, caller: &Principal| {
        run::<S, _>(core, ReadConsistency::Leader, |engine, _| engine.preview(caller, core.stamp(), command))
    };
    within_budget(open, call, caller, (kind, Cost::Disk), read).await??
}

/// Runs a read in the caller's task while reads of its kind are fast, and otherwise through the node's queue of expensive work.
async fn within_budget<T: Send + 'static>(
    open: &OpenReplica,
    call: &Call,
    caller: &Arc<Principal>,
    (kind @ (_, slot), cost): ((&'static str, Option<Slot>), Cost),
    read: impl FnOnce(&Core, &Principal) -> T + Send + 'static,
) -> Result<T, Unavailable> {
    let core = &open.core;
    let answer = move |core: &Core, caller: &Principal| match cost {
        Cost::Disk => core.slow_reads.time(kind, || read(core, caller)),
        Cost::Memory | Cost::Heavy => read(core, caller),
    };
    if cost == Cost::Disk && !core.slow_reads.is_slow(kind) {
        return Ok(answer(core, caller));
    }
    // Short reads have their own lane, so that a hotel's guests do not wait for its reports.
    let key = Lane::key((core.service, slot, cost == Cost::Disk));
    let lane = if slot.is_some() { Lane::Own(key) } else { Lane::Common(key) };
    // A caller that stops waiting drops this future, and no work is done for it.
    let permit = Box::pin(open.heavy.enter_by(call.meter.as_ref(), lane, call.deadline)).await;
    let permit = permit.ok_or_else(|| Unavailable::new(Why::TooMuchWork))?;
    let core = Arc::clone(core);
    let caller = Arc::clone(caller);
    let meter = call.meter.clone();
    let running = spawn::blocking(move || {
        let _permit = permit;
        Meter::time(meter.as_ref(), || answer(&core, &caller))
    });
    running.await.map_err(|_| Unavailable::new(Why::Quarantined))
}

/// The slot that a request is about, which stands for its hotel. `None` if it is about the whole service.
pub(super) fn slot_of(route: Route) -> Option<Slot> {
    match route {
        Route::Slot(slot) => (route != Route::SINGLE).then_some(slot),
        Route::AllShards => None,
    }
}

fn run<S: Service, T>(
    core: &Core,
    consistency: ReadConsistency,
    read: impl FnOnce(&Engine<S>, Timestamp) -> Result<T, Halt>,
) -> Result<T, Unavailable> {
    let engine = core.engine::<S>()?;
    let read = || read(engine, Timestamp::wall_clock());
    let answer = match consistency {
        ReadConsistency::Leader => core.cpu.run(read),
        // This load is the node's: it arises where the requests arrive, and would not move with the leader.
        ReadConsistency::BoundedStaleness => read(),
    };
    answer.map_err(|halt| core.read_failure(&halt))
}

/// Waits until the state is as recent as `consistency` requires.
async fn wait_until_recent(core: &Core, consistency: ReadConsistency) -> Result<(), Unavailable> {
    let nearby = match consistency {
        ReadConsistency::Leader => false,
        ReadConsistency::BoundedStaleness => core.consensus.is_fresh(NEARBY_SILENCE_MAX, NEARBY_LAG_MAX),
    };
    if nearby { Ok(()) } else { core.consensus.read_barrier().await.map_err(unavailable) }
}
