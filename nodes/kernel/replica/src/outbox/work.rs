//! The tasks of the outbox: each makes one delivery or one attempt at an effect, and proposes the entry for its result.

use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::{Duration, Instant};

use futures::FutureExt;
use group::engine::{Entry, Halt};
use group::{
    Call, Delivery, EffectContext, Failure, OpenSpan, Outcome, Outgoing, SpanKind, TraceContext, Unavailable,
};
use protocol::codec;
use ractor::ActorRef;
use tracing::Instrument;

use super::queue::{Due, StreamName};
use super::window::Waiting;
use super::{OutboxContext, OutboxMessage};
use crate::calls::core::Core;
use crate::delivery_pause::InFlight;
use crate::spawn;

/// The contents that one delivery carries, unless a single row is larger.
const DELIVERY_BYTES_MAX: usize = 1 << 20;
/// See [`interval`].
const INTERVAL_PER_SHARD: Duration = Duration::from_millis(8);
const INTERVAL_PER_ROW: Duration = Duration::from_millis(4);
const BUSY_INTERVAL_MAX: Duration = Duration::from_millis(50);
const INTERVAL_MAX: Duration = Duration::from_millis(250);
/// Delivered rows stay in the outbox this long, so that one entry removes those of many deliveries.
const REMOVAL_DELAY: Duration = Duration::from_millis(250);

/// Delivers rows to another group, and removes or parks them.
pub(super) async fn deliver(
    in_flight: InFlight,
    context: Arc<OutboxContext>,
    outbox: ActorRef<OutboxMessage>,
    term: u64,
    to: StreamName,
    floor: u64,
    rows: Vec<Waiting>,
) {
    let Contents { rows, removed } = match contents(&context.core, rows) {
        Ok(contents) => contents,
        Err(halt) => {
            tracing::warn!(group = %context.core.name, %halt, "the outbox cannot be read");
            let _ = outbox.cast(OutboxMessage::DeliveryFailed { to, term });
            return;
        }
    };
    let next_at = tokio::time::Instant::now() + interval(&context, &to, rows.len());
    let numbers: Vec<u64> = rows.iter().map(|(row, _)| *row).collect();
    if numbers.is_empty() {
        let _ = outbox.cast(OutboxMessage::Delivered { to, term, done: removed, parked: Vec::new() });
        return;
    }
    let message = match send(&context, &to, floor, rows).await {
        Ok(results) if results.is_empty() => {
            tracing::debug!(group = %context.core.name, to = %to.service, "a message waits for the end of an upgrade");
            OutboxMessage::DeliveryFailed { to, term }
        }
        Ok(results) => {
            let mut done = Vec::new();
            let mut parked = Vec::new();
            for (row, refused) in numbers.into_iter().zip(results) {
                match refused {
                    None => done.push(row),
                    Some(why) => {
                        tracing::error!(group = %context.core.name, to = %to.service, row, "a message was refused and is parked");
                        parked.push((row, why));
                    }
                }
            }
            let parked_rows = parked.iter().map(|(row, _)| *row).collect();
            let settled = if parked.is_empty() {
                spawn::task(remove_delivered(Arc::clone(&context), done.clone()));
                Ok(())
            } else {
                context.core.propose(&Entry::Settle { done: done.clone(), parked }).await.map(drop)
            };
            match settled {
                Ok(()) => {
                    done.extend(removed);
                    OutboxMessage::Delivered { to, term, done, parked: parked_rows }
                }
                Err(_) => OutboxMessage::DeliveryFailed { to, term },
            }
        }
        Err(failure) => {
            tracing::debug!(group = %context.core.name, to = %to.service, %failure, "a delivery failed");
            OutboxMessage::DeliveryFailed { to, term }
        }
    };
    let result = if matches!(message, OutboxMessage::Delivered { .. }) { "done" } else { "failed" };
    metrics::counter!("auberge_deliveries_total", "service" => context.core.service, "result" => result)
        .increment(1);
    drop(in_flight);
    tokio::time::sleep_until(next_at).await;
    let _ = outbox.cast(message);
}

/// The shortest time from this delivery of `rows` rows to the next. A group to which all shards of a service deliver gets batches, so
/// that its work depends on the rows and not on the number of shards. A busy stream waits longer still: an entry costs as much as
/// many of its rows, above all in a cluster.
fn interval(context: &OutboxContext, to: &StreamName, rows: usize) -> Duration {
    let shards = |service| context.client.shards_of(service).unwrap_or(1);
    if shards(&to.service) > 1 || rows >= context.limits.delivery_rows_max {
        return Duration::ZERO;
    }
    let busy = (INTERVAL_PER_ROW * rows as u32).min(BUSY_INTERVAL_MAX);
    (INTERVAL_PER_SHARD * shards(context.core.service).into()).clamp(busy, INTERVAL_MAX)
}

/// How long the first row of an idle stream waits for others, so that the events of one checkout share a delivery. This is the part
/// of the [`interval`] that is due to the other shards: a service with one shard delivers at once.
pub(super) fn linger(context: &OutboxContext, to: &StreamName) -> Duration {
    interval(context, to, 1).saturating_sub(INTERVAL_PER_SHARD)
}

/// The next delivery does not wait for this: the receiver recognises rows that it gets again.
async fn remove_delivered(context: Arc<OutboxContext>, rows: Vec<u64>) {
    while remove(&context, &rows, REMOVAL_DELAY).await.is_err() && context.core.consensus.is_leader() {}
}

/// Removes rows that are done from the outbox.
async fn remove(context: &OutboxContext, rows: &[u64], delay: Duration) -> Result<(), Unavailable> {
    let propose = |done| async move {
        let entry = Entry::Settle { done, parked: Vec::new() };
        context.core.propose(&entry).await.map(drop)
    };
    context.done.remove(rows, delay, propose).await
}

/// The rows of one delivery.
#[derive(Default)]
struct Contents {
    /// With their contents.
    rows: Vec<(u64, Vec<u8>)>,
    /// Rows that are not in the outbox any more.
    removed: Vec<u64>,
}

/// Reads the contents that are not in memory. Rows that would make the delivery too large are left for the next one.
fn contents(core: &Core, rows: Vec<Waiting>) -> Result<Contents, Halt> {
    let mut contents = Contents::default();
    let mut bytes = 0;
    for (row, content) in rows {
        match content_of(core, row, content)? {
            Some(content) => {
                bytes += content.len();
                if bytes > DELIVERY_BYTES_MAX && !contents.rows.is_empty() {
                    break;
                }
                contents.rows.push((row, content));
            }
            None => contents.removed.push(row),
        }
    }
    Ok(contents)
}

/// The content of a row, or `None` if it is not in the outbox any more.
fn content_of(core: &Core, row: u64, content: Option<Vec<u8>>) -> Result<Option<Vec<u8>>, Halt> {
    if content.is_some() {
        return Ok(content);
    }
    let outgoing = core.slow_reads.run("message of the outbox", || core.engine.outgoing(row))?;
    Ok(outgoing.map(|outgoing| match outgoing {
        Outgoing::Event { command, .. } => command,
        Outgoing::Effect { effect, .. } => effect,
    }))
}

async fn send(
    context: &OutboxContext,
    to: &StreamName,
    floor: u64,
    rows: Vec<(u64, Vec<u8>)>,
) -> Result<Vec<Option<String>>, Failure<()>> {
    let token = context.credentials.service_token(context.core.service, None).await?;
    let call = Call::bearer(token, context.limits.delivery_timeout);
    let traces =
        rows.iter().filter_map(|(row, _)| Some((*row, context.core.traces.of_event(*row)?))).collect();
    let delivery =
        Delivery { source: format!("{}/{}", context.epoch, context.core.name), floor, rows, traces };
    context.client.deliver(&call, &to.service, to.shard, delivery).await
}

/// Makes one attempt at an effect, and removes or parks it.
pub(super) async fn perform(
    _in_flight: InFlight,
    context: Arc<OutboxContext>,
    outbox: ActorRef<OutboxMessage>,
    term: u64,
    due: Due,
) {
    let Due { row, key, effect, attempt } = due;
    let effect = match content_of(&context.core, row, effect) {
        Ok(Some(effect)) => effect,
        Ok(None) => {
            let _ = outbox.cast(OutboxMessage::EffectEnded { row, key, term, parked: false });
            return;
        }
        Err(halt) => {
            tracing::warn!(group = %context.core.name, %halt, "the outbox cannot be read");
            let _ = outbox.cast(OutboxMessage::EffectFailed { row, key, term, why: halt.to_string() });
            return;
        }
    };
    let trace = context.core.traces.of_row(key);
    let ids = context.effects.ids(&effect);
    let span = tracing::error_span!("effect", group = %context.core.name, row, trace_id = trace.trace_id(), ids = ids.text());
    let begun = Instant::now();
    let recorded = OpenSpan::begin(&trace, SpanKind::Consumer, context.core.service);
    let name = recorded.is_some().then(|| context.effects.name(&effect));
    let attempting =
        Box::pin(attempt_once(&context, row, effect, attempt, trace.clone()).instrument(span.clone()));
    let attempted = match &context.crash_guard {
        Some(guard) => guard.run(row, attempting).await,
        None => attempting.await,
    };
    if matches!(attempted, Outcome::Report(_)) {
        // Follow-up work belongs to the same trace.
        context.core.traces.proposed(row.into(), Some(&trace));
    }
    let result = record_attempt(context.core.service, &attempted, begun);
    if let Some((mut span, name)) = recorded.zip(name) {
        span.ids = ids;
        let attributes =
            vec![("rpc.service", context.core.service.to_owned()), ("result", result.to_owned())];
        span.end(format!("{}: {name}", context.core.service), result != "done", attributes);
    }
    let message = match settle(&context, row, attempted).instrument(span).await {
        Ok(parked) => OutboxMessage::EffectEnded { row, key, term, parked },
        Err(why) => OutboxMessage::EffectFailed { row, key, term, why },
    };
    let _ = outbox.cast(message);
}

fn record_attempt(service: &'static str, attempted: &Outcome<Vec<u8>>, begun: Instant) -> &'static str {
    let result = match attempted {
        Outcome::Done | Outcome::Report(_) => "done",
        Outcome::Retry(_) => "failed",
        Outcome::Poison(_) => "parked",
    };
    metrics::counter!("auberge_effects_total", "service" => service, "result" => result).increment(1);
    metrics::histogram!("auberge_effect_seconds", "service" => service).record(begun.elapsed().as_secs_f64());
    result
}

async fn attempt_once(
    context: &OutboxContext,
    row: u64,
    effect: Vec<u8>,
    attempt: u32,
    trace: TraceContext,
) -> Outcome<Vec<u8>> {
    let effect_context = EffectContext {
        id: format!("{}/{}:{row}", context.epoch, context.core.name),
        attempt,
        trace,
        client: context.client.clone(),
        service: context.core.service,
        credentials: Arc::clone(&context.credentials),
        state: Arc::<Core>::clone(&context.core),
    };
    let performing = AssertUnwindSafe(context.effects.perform(&effect_context, &effect)).catch_unwind();
    match tokio::time::timeout(context.limits.effect_timeout, performing).await {
        Ok(Ok(outcome)) => outcome,
        Ok(Err(_)) => Outcome::Retry("the attempt panicked".to_owned()),
        Err(_) => Outcome::Retry("the attempt timed out".to_owned()),
    }
}

/// Returns whether the effect was parked. An error says why it has to be tried again.
async fn settle(context: &OutboxContext, row: u64, outcome: Outcome<Vec<u8>>) -> Result<bool, String> {
    let core = &context.core;
    let (entry, parked) = match outcome {
        Outcome::Done => {
            remove(context, &[row], Duration::ZERO).await.map_err(|error| error.to_string())?;
            return Ok(false);
        }
        Outcome::Report(command) if core.engine.accepted(&command).is_none() => {
            tracing::info!(group = %core.name, row, "the result of an effect waits for the end of an upgrade");
            return Err("its result waits for the end of an upgrade".to_owned());
        }
        Outcome::Report(command) => (Entry::report(row, core.stamp(), &command), false),
        Outcome::Poison(why) => {
            tracing::error!(group = %core.name, row, "an effect failed permanently and is parked");
            (codec::encode(&Entry::<()>::Settle { done: Vec::new(), parked: vec![(row, why)] }), true)
        }
        Outcome::Retry(why) => {
            tracing::info!(group = %core.name, row, why, "an effect failed and will be retried");
            return Err(why);
        }
    };
    core.propose_encoded(entry).await.map_err(|why| why.to_string())?;
    Ok(parked)
}
