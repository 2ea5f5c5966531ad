//! Metrics and spans of the calls to this node's replicas: rate, errors and duration. Requests are named by their types, whose
//! number is fixed.

use std::collections::BTreeMap;
use std::sync::{OnceLock, PoisonError, RwLock};
use std::time::Instant;

use group::{Failure, OpenSpan, SpanKind, TraceContext, Unavailable, Why};
use metrics::{Counter, Histogram};
use protocol::Message;
use protocol::codec::Codec;

/// The series of a replica's successful calls, which are most of all: looking them up by their labels each time would cost as much
/// as a small query.
#[derive(Default)]
pub(crate) struct Series {
    successes: RwLock<BTreeMap<&'static str, Counter>>,
    queries: OnceLock<Histogram>,
    commands: OnceLock<Histogram>,
}

impl Series {
    fn count_success(&self, service: &'static str, request: &'static str) {
        if let Some(counter) = self.successes.read().unwrap_or_else(PoisonError::into_inner).get(request) {
            return counter.increment(1);
        }
        let counter = calls(service, request, "ok");
        counter.increment(1);
        self.successes.write().unwrap_or_else(PoisonError::into_inner).insert(request, counter);
    }
}

/// The label under which the duration of a call is recorded.
#[derive(Clone, Copy)]
pub(super) enum Kind {
    Query,
    Command,
}

/// A call in progress.
pub(super) struct Call<'a> {
    series: &'a Series,
    service: &'static str,
    request: &'static str,
    begun: Instant,
    pub span: Option<OpenSpan>,
}

impl<'a> Call<'a> {
    /// `trace` is that of the call itself.
    pub fn begin(
        series: &'a Series,
        service: &'static str,
        request: &'static str,
        trace: Option<&TraceContext>,
    ) -> Self {
        let span = trace.and_then(|trace| OpenSpan::begin(trace, SpanKind::Internal, service));
        Self { series, service, request, begun: Instant::now(), span }
    }

    /// Adds the ids in the request or its reply to the span.
    pub fn add_ids<T: Message>(&mut self, codec: &Codec<T>, message: &T) {
        if let Some(span) = &mut self.span {
            span.ids.add(codec, message);
        }
    }

    /// Records the result, and the duration under `kind`.
    pub fn end<T, R>(self, result: Result<T, Failure<R>>, kind: Option<Kind>) -> Result<T, Failure<R>> {
        let name = name_of(&result);
        match result {
            Ok(_) => self.series.count_success(self.service, self.request),
            Err(_) => count(self.service, self.request, name),
        }
        if let Some(span) = self.span {
            let attributes = vec![("rpc.service", self.service.to_owned()), ("result", name.to_owned())];
            let request = format!("{}.{}", self.service, self.request);
            span.end(request, matches!(name, "overloaded" | "unavailable"), attributes);
        }
        let (series, kind) = match kind {
            Some(Kind::Query) => (&self.series.queries, "query"),
            Some(Kind::Command) => (&self.series.commands, "command"),
            None => return result,
        };
        let durations =
            || metrics::histogram!("auberge_call_seconds", "service" => self.service, "kind" => kind);
        series.get_or_init(durations).record(self.begun.elapsed().as_secs_f64());
        result
    }
}

/// Records the commands of a delivery by another service. `results` has the reason of each that was refused.
pub(super) fn delivered(
    series: &Series,
    service: &'static str,
    requests: &[&'static str],
    results: &[Option<String>],
) {
    for (request, refused) in requests.iter().zip(results) {
        match refused {
            Some(_) => count(service, request, "refused"),
            None => series.count_success(service, request),
        }
    }
}

fn count(service: &'static str, request: &'static str, result: &'static str) {
    calls(service, request, result).increment(1);
}

fn calls(service: &'static str, request: &'static str, result: &'static str) -> Counter {
    metrics::counter!("auberge_calls_total", "service" => service, "request" => request, "result" => result)
}

fn name_of<T, R>(result: &Result<T, Failure<R>>) -> &'static str {
    match result {
        Ok(_) => "ok",
        Err(Failure::Refused(_) | Failure::KeyReused | Failure::TooLarge(_)) => "refused",
        Err(Failure::Unauthenticated(_) | Failure::Forbidden(_) | Failure::StaleSignIn) => "denied",
        Err(Failure::Unavailable(Unavailable { why, .. })) => match why {
            Why::Overloaded | Why::Busy | Why::TooManyKeys => "overloaded",
            Why::TooMuchWork => "limited",
            // The caller sends it to another node.
            Why::Elsewhere(_) => "redirected",
            Why::NoLeader
            | Why::Deadline
            | Why::Quarantined
            | Why::Store(_)
            | Why::NoService(_)
            | Why::Unknown
            | Why::Upgrading
            | Why::ClockUncertain
            | Why::Replaced => "unavailable",
        },
    }
}
