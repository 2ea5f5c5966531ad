//! The time that the server takes to return to normal latency after an overload.

use std::time::{Duration, Instant};

use serde::Serialize;

use super::work::Window;

/// Time at the normal rate before the overload.
pub(super) const BEFORE: Duration = Duration::from_secs(3);
/// Time at the normal rate after it.
pub(super) const AFTER: Duration = Duration::from_secs(10);
/// The time after the overload is divided into parts of this length, each of which is normal or not.
const PART: Duration = Duration::from_millis(50);
/// So many normal parts one after the other show that the server has recovered.
const NORMAL_PARTS: usize = 10;

/// A request at the normal rate.
#[derive(Debug, Clone, Copy)]
pub(super) struct Sample {
    pub due: Instant,
    /// The latency of a success.
    pub took: Option<Duration>,
}

/// The recovery of the server. Times are in milliseconds.
#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
pub struct Recovery {
    /// The rate of requests before and after the overload.
    pub per_second: u64,
    /// The 99th percentile of latencies before the overload.
    pub normal_ms: f64,
    /// The time from the end of the overload until most requests succeed within `normal_ms`; `null` if that takes more than ten
    /// seconds.
    pub recovered_after_ms: Option<f64>,
}

impl Recovery {
    /// `None` when nothing succeeded before the overload.
    pub(super) fn of(samples: &[Sample], overload: Window, per_second: u64) -> Option<Self> {
        let is_before = |sample: &&Sample| sample.due < overload.from && overload.from - sample.due <= BEFORE;
        let mut before: Vec<_> = samples.iter().filter(is_before).filter_map(|sample| sample.took).collect();
        before.sort_unstable();
        let normal = *before.get(before.len() * 99 / 100)?;
        let parts = (AFTER.as_millis() / PART.as_millis()) as usize;
        // Of each part: all requests, and the normal ones.
        let mut counts = vec![(0_u64, 0_u64); parts];
        for sample in samples {
            let Some(since) = sample.due.checked_duration_since(overload.to) else { continue };
            let Some((all, normals)) = counts.get_mut((since.as_millis() / PART.as_millis()) as usize) else {
                continue;
            };
            *all += 1;
            *normals += u64::from(sample.took.is_some_and(|took| took <= normal));
        }
        let recovered = counts
            .windows(NORMAL_PARTS)
            .position(|parts| parts.iter().all(|(all, normals)| normals * 2 > *all))
            .map(|part| (PART * part as u32).as_secs_f64() * 1000.0);
        Some(Self { per_second, normal_ms: normal.as_secs_f64() * 1000.0, recovered_after_ms: recovered })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_server_has_recovered_when_most_responses_stay_normal() {
        let from = Instant::now() + BEFORE;
        let overload = Window { from, to: from + Duration::from_secs(5) };
        let millis = Duration::from_millis;
        let before = (0..300)
            .map(|nth| Sample { due: from - millis(10 * nth + 10), took: Some(millis(1 + nth % 10)) });
        // One request in 10 ms: `took` says how long the one takes that is due so many milliseconds after the overload.
        let recovery = |took: fn(u64) -> Option<u64>| {
            let after = (0..1000)
                .map(|nth| nth * 10)
                .map(|ms| Sample { due: overload.to + millis(ms), took: took(ms).map(millis) });
            Recovery::of(&before.clone().chain(after).collect::<Vec<_>>(), overload, 100)
        };
        let expected =
            |recovered_after_ms| Some(Recovery { per_second: 100, normal_ms: 10.0, recovered_after_ms });
        assert_eq!(recovery(|_| Some(10)), expected(Some(0.0)));
        assert_eq!(recovery(|ms| Some(if ms < 730 { 11 } else { 10 })), expected(Some(750.0)));
        // Refused, then normal for a moment, then slow; a single slow one later does not count.
        assert_eq!(
            recovery(|ms| match ms {
                0..300 => None,
                500..1200 | 5000 => Some(400),
                _ => Some(3),
            }),
            expected(Some(1200.0))
        );
        assert_eq!(recovery(|_| Some(11)), expected(None));
        assert_eq!(Recovery::of(&[], overload, 100), None);
    }
}
