//! Streams of `GET /v1/events` during a run: how long it takes until an integrator gets the event of a hold.

use std::time::{Duration, Instant};

use anyhow::Context;
use jiff::Timestamp;
use tokio::task::JoinSet;

use super::tally::Times;
use super::work::Window;

/// The events of the mix `hold`.
const PATH: &str = "/v1/events?types=reservation.created";
/// The end of an event.
const END: &[u8] = b"\n\n";
/// The time of the turn that made the hold: just before it was committed.
const CREATED_AT: &[u8] = b"\"created_at\":\"";

/// Open streams.
pub(super) struct Subscribers(JoinSet<Times>);

impl Subscribers {
    /// Opens `count` streams, and measures those events that arrive in the window.
    ///
    /// # Errors
    /// When the server does not open one.
    pub async fn open(url: &str, token: &str, count: u64, window: Window) -> anyhow::Result<Self> {
        let http = reqwest::Client::builder().no_proxy().build().context("the HTTP client")?;
        let mut streams = JoinSet::new();
        for _ in 0..count {
            let request = http.get(format!("{url}{PATH}")).header("accept", "text/event-stream");
            let response = request.bearer_auth(token).send().await.context("no response")?;
            let response = response.error_for_status().context("the stream of events")?;
            streams.spawn(read(response, window));
        }
        Ok(Self(streams))
    }

    /// The times from the hold to the receipt, of all streams.
    pub async fn finish(mut self) -> Times {
        let mut times = Times::default();
        while let Some(stream) = self.0.join_next().await {
            if let Ok(stream) = stream {
                times.add(&stream);
            }
        }
        times
    }
}

async fn read(mut response: reqwest::Response, window: Window) -> Times {
    let mut times = Times::default();
    let mut text = Vec::new();
    loop {
        let chunk = tokio::time::timeout_at(window.to.into(), response.chunk()).await;
        let Ok(Ok(Some(chunk))) = chunk else { return times };
        let (arrived, now) = (Instant::now(), Timestamp::now());
        text.extend_from_slice(&chunk);
        let mut start = 0;
        while let Some(end) = find(&text[start..], END) {
            let created = created_at(&text[start..start + end]);
            if let Some(created) = created.filter(|_| arrived >= window.from) {
                let took = now.duration_since(created);
                times.record(Duration::try_from(took).unwrap_or_default());
            }
            start += end + END.len();
        }
        text.drain(..start);
    }
}

fn created_at(event: &[u8]) -> Option<Timestamp> {
    let start = find(event, CREATED_AT)? + CREATED_AT.len();
    let length = event[start..].iter().position(|byte| *byte == b'"')?;
    std::str::from_utf8(&event[start..start + length]).ok()?.parse().ok()
}

fn find(text: &[u8], part: &[u8]) -> Option<usize> {
    text.windows(part.len()).position(|window| window == part)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_time_of_an_event_is_the_first_one() {
        let event = br#"data: {"created_at":"2026-11-23T12:00:00.5Z","data":{"object":{"created_at":"2026-01-01T00:00:00Z"}}}"#;
        assert_eq!(created_at(event), "2026-11-23T12:00:00.5Z".parse().ok());
        assert_eq!(created_at(b": heartbeat"), None);
    }
}
