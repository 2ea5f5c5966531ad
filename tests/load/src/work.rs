//! The work of one connection: sends requests until the time is up, and records the results.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use hyper::header::HeaderValue;
use serde::Deserialize;

use super::gap::Gaps;
use super::http::{Connection, Request, Response};
use super::plan::{Mix, Plan};
use super::recovery::Sample;
use super::schedule::Schedule;
use super::tally::Tally;

/// Pause after a failure if the run has no rate, so that a server that refuses every request is not flooded.
const PAUSE_AFTER_FAILURE: Duration = Duration::from_millis(5);
/// A request that was due so long ago, because all connections were waiting for responses, is not sent any more.
pub(super) const LATE_MAX: Duration = Duration::from_secs(1);
/// Maximum time to wait for responses after the end.
const GRACE: Duration = Duration::from_secs(10);

/// The measured time: requests that end within it are counted.
#[derive(Debug, Clone, Copy)]
pub(super) struct Window {
    pub from: Instant,
    pub to: Instant,
}

/// State shared by all connections.
#[derive(Debug)]
pub(super) struct Shared {
    pub plan: Plan,
    pub window: Window,
    /// When requests are due, if the run has a rate.
    pub schedule: Option<Schedule>,
    /// When the last request may begin: later than the end of the window if the recovery is measured.
    pub until: Instant,
    /// Number of counted successes.
    pub done: AtomicU64,
    pub gaps: Gaps,
    /// The number of successes after which the run ends.
    pub done_max: u64,
    /// Ends the run.
    pub stop: AtomicBool,
}

impl Shared {
    /// Whether the measurement has ended.
    pub fn is_over(&self, now: Instant) -> bool {
        now >= self.window.to || self.is_stopped()
    }

    /// Whether no more requests are sent.
    pub fn is_finished(&self, now: Instant) -> bool {
        now >= self.until || self.is_stopped()
    }

    fn is_stopped(&self) -> bool {
        self.stop.load(Ordering::Relaxed) || self.done.load(Ordering::Relaxed) >= self.done_max
    }
}

impl Window {
    pub fn contains(&self, at: Instant) -> bool {
        self.from <= at && at <= self.to
    }
}

/// Why a request did not succeed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Why {
    /// The server was too busy (429 or 503).
    Refused {
        /// As in [`Why::Failed`].
        kind: String,
        retry_after: Option<Duration>,
    },
    /// The last segment of a problem type, or another cause.
    Failed(String),
}

impl Why {
    pub fn failed(kind: impl Into<String>) -> Self {
        Self::Failed(kind.into())
    }
}

/// A connection and its results.
pub(super) struct Worker {
    pub shared: Arc<Shared>,
    pub connection: Connection,
    pub tally: Tally,
    random: Random,
    /// The two halves of the next `Idempotency-Key`: this worker's, and a number.
    key: (u64, u64),
}

impl Worker {
    pub fn new(shared: Arc<Shared>, connection: Connection) -> Self {
        let random = Random(rand::random::<u64>() | 1);
        Self { shared, connection, tally: Tally::default(), random, key: (rand::random(), 0) }
    }

    /// Sends requests until the time is up, and waits briefly for the last response.
    pub async fn run(mut self) -> Tally {
        // One timer for all requests, because one for each would be expensive.
        let deadline = tokio::time::sleep_until((self.shared.until + GRACE).into());
        tokio::pin!(deadline);
        while let Some(due) = self.due().await {
            let outcome = tokio::select! {
                biased;
                outcome = self.once() => outcome,
                () = &mut deadline => {
                    self.tally.count(Why::failed("no response"));
                    break;
                }
            };
            if let Some(pause) = self.ended(due, Instant::now(), outcome) {
                tokio::time::sleep(pause.min(self.shared.until.saturating_duration_since(Instant::now())))
                    .await;
            }
        }
        self.tally
    }

    /// Waits until the next request is due, and returns that moment, from which its latency counts. `None` when the time is up.
    async fn due(&mut self) -> Option<Instant> {
        let shared = Arc::clone(&self.shared);
        let Some(schedule) = &shared.schedule else {
            let now = Instant::now();
            return (!shared.is_finished(now)).then_some(now);
        };
        loop {
            let due = schedule.next().await?;
            if due.elapsed() <= LATE_MAX {
                return Some(due);
            }
            self.tally.late += u64::from(shared.window.contains(due));
            self.sample(due, None);
        }
    }

    /// Records the result of a request, and returns how long to pause.
    fn ended(&mut self, due: Instant, ended: Instant, outcome: Result<(), Why>) -> Option<Duration> {
        self.sample(due, outcome.is_ok().then(|| ended - due));
        let counts = self.shared.window.contains(ended);
        match outcome {
            Ok(()) => {
                if counts {
                    self.tally.whole.record(ended - due);
                    self.shared.gaps.success(ended);
                    self.shared.done.fetch_add(1, Ordering::Relaxed);
                }
                None
            }
            Err(why) => {
                let pause = match &why {
                    // The other connections send their requests at the same rate in any case.
                    _ if self.shared.schedule.is_some() => None,
                    Why::Refused { retry_after: Some(wait), .. } => Some(*wait),
                    Why::Refused { retry_after: None, .. } | Why::Failed(_) => Some(PAUSE_AFTER_FAILURE),
                };
                if counts {
                    self.tally.count(why);
                }
                pause
            }
        }
    }

    /// Keeps the latency of a request that was due before or after the window, if the recovery is measured.
    fn sample(&mut self, due: Instant, took: Option<Duration>) {
        if self.shared.until > self.shared.window.to && !self.shared.window.contains(due) {
            self.tally.around.push(Sample { due, took });
        }
    }

    /// One operation of a user of this mix.
    async fn once(&mut self) -> Result<(), Why> {
        match self.shared.plan.mix {
            None | Some(Mix::Search) => self.search(None).await,
            Some(Mix::Hold) => self.hold(None).await,
            Some(Mix::Checkout) => self.checkout().await,
            Some(Mix::Journey) => self.journey().await,
            Some(Mix::Hotel) => match self.below(1000) {
                0..600 => self.search(Some("search")).await,
                600..990 => self.recommendation().await,
                990..995 => self.sign_in().await,
                _ => self.hold(Some("reserve")).await,
            },
        }
    }

    async fn search(&mut self, step: Option<&'static str>) -> Result<(), Why> {
        let shared = Arc::clone(&self.shared);
        let nth = self.below(shared.plan.searches.len());
        self.send(step, shared.plan.searches[nth].clone()).await.map(drop)
    }

    async fn recommendation(&mut self) -> Result<(), Why> {
        let shared = Arc::clone(&self.shared);
        let nth = self.below(shared.plan.recommendations.len());
        self.send(Some("recommendation"), shared.plan.recommendations[nth].clone()).await.map(drop)
    }

    async fn sign_in(&mut self) -> Result<(), Why> {
        let shared = Arc::clone(&self.shared);
        let request = shared.plan.sign_in.clone().ok_or_else(|| Why::failed("not signed in"))?;
        self.send(Some("sign-in"), request).await.map(drop)
    }

    async fn hold(&mut self, step: Option<&'static str>) -> Result<(), Why> {
        let shared = Arc::clone(&self.shared);
        let nth = self.below(shared.plan.holds.len());
        self.send_keyed(step, shared.plan.holds[nth].clone()).await.map(drop)
    }

    /// Sends a request with a new `Idempotency-Key`.
    pub(super) async fn send_keyed(
        &mut self,
        step: Option<&'static str>,
        mut request: Request,
    ) -> Result<Response<'_>, Why> {
        self.key.1 += 1;
        let key = format!("{:016x}{:016x}", self.key.0, self.key.1);
        let key = HeaderValue::try_from(key).map_err(|error| Why::failed(error.to_string()))?;
        request.headers_mut().insert("idempotency-key", key);
        self.send(step, request).await
    }

    /// Sends a request, and records a success under `step`.
    pub(super) async fn send(
        &mut self,
        step: Option<&'static str>,
        request: Request,
    ) -> Result<Response<'_>, Why> {
        let begun = Instant::now();
        let sent = self.connection.send(request).await;
        record(&self.shared.window, &mut self.tally, step, begun, sent)
    }

    /// A number below `bound`, which is not 0.
    pub(super) fn below(&mut self, bound: usize) -> usize {
        self.random.below(bound)
    }
}

fn record<'a>(
    window: &Window,
    tally: &mut Tally,
    step: Option<&'static str>,
    begun: Instant,
    sent: std::io::Result<Response<'a>>,
) -> Result<Response<'a>, Why> {
    let response = sent.map_err(|error| Why::failed(error.kind().to_string()))?;
    // Forms answer with "See Other".
    if !matches!(response.status, 200..300 | 303) {
        return Err(cause(response));
    }
    tally.bodies += 1;
    tally.body_bytes += response.body.len() as u64;
    if let Some(step) = step {
        let ended = Instant::now();
        if window.contains(ended) {
            tally.steps.entry(step).or_default().record(ended - begun);
        }
    }
    Ok(response)
}

fn cause(response: Response<'_>) -> Why {
    #[derive(Deserialize)]
    struct Problem {
        #[serde(rename = "type")]
        kind: Option<String>,
        /// In OAuth error responses.
        error: Option<String>,
    }
    let problem = serde_json::from_slice::<Problem>(response.body).ok();
    let kind = problem.and_then(|problem| problem.kind.or(problem.error));
    let last = kind.as_deref().and_then(|kind| kind.rsplit('/').next()).filter(|last| !last.is_empty());
    let kind = last.map_or_else(|| format!("status {}", response.status), str::to_owned);
    match response.status {
        429 | 503 => Why::Refused {
            kind,
            retry_after: response.retry_after.map(|seconds| Duration::from_secs(seconds.into())),
        },
        _ => Why::Failed(kind),
    }
}

/// Marsaglia's xorshift64: cheap, and good enough to choose requests.
struct Random(u64);

impl Random {
    fn below(&mut self, bound: usize) -> usize {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        ((u128::from(self.0) * bound as u128) >> 64) as usize
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn refusals_are_no_failures_and_both_are_named_by_their_cause() {
        let refused = |kind: &str, seconds: Option<u64>| Why::Refused {
            kind: kind.to_owned(),
            retry_after: seconds.map(Duration::from_secs),
        };
        let table = [
            (409, None, r#"{"type":"/problems/sold-out","status":409}"#, Why::failed("sold-out")),
            (401, None, r#"{"error":"invalid_client"}"#, Why::failed("invalid_client")),
            (503, None, "", refused("status 503", None)),
            (503, Some(2), r#"{"type":"/problems/unavailable"}"#, refused("unavailable", Some(2))),
            (429, Some(1), r#"{"type":"/problems/rate-limited"}"#, refused("rate-limited", Some(1))),
            (500, Some(1), r#"{"type":"/"}"#, Why::failed("status 500")),
            (500, None, "<html>", Why::failed("status 500")),
        ];
        for (status, retry_after, body, expected) in table {
            assert_eq!(
                cause(Response { status, retry_after, headers: &Default::default(), body: body.as_bytes() }),
                expected
            );
        }
    }

    #[test]
    fn random_numbers_are_uniform() {
        let mut random = Random(7);
        let mut seen = [0_u32; 10];
        for _ in 0..10_000 {
            seen[random.below(10)] += 1;
        }
        assert!(seen.iter().all(|count| (800..1200).contains(count)), "{seen:?}");
    }
}
