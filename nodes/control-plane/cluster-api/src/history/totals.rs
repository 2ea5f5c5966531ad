//! The process's current counters, read from its own metrics.

/// Totals since the start of the process.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Totals {
    /// HTTP requests.
    pub requests: f64,
    /// HTTP requests that failed on the server's side (5xx).
    pub errors: f64,
    /// Durations of HTTP requests.
    pub latency: Durations,
    /// Durations of writing to the log and syncing it.
    pub log_writes: Durations,
    /// Processor time in seconds.
    pub cpu_seconds: f64,
    /// Resident memory in bytes. Of now, and no total.
    pub memory_bytes: f64,
}

impl Totals {
    /// Reads them from Prometheus' text format, as this program writes it.
    pub fn read(metrics: &str) -> Self {
        let mut totals = Self::default();
        for line in metrics.lines().filter(|line| !line.starts_with('#')) {
            let Some((series, value)) = line.rsplit_once(' ') else { continue };
            let Ok(value) = value.parse::<f64>() else { continue };
            let (name, labels) = series.split_once('{').unwrap_or((series, ""));
            match name {
                "auberge_http_requests_total" => {
                    totals.requests += value;
                    if label(labels, "status").starts_with('5') {
                        totals.errors += value;
                    }
                }
                "auberge_http_request_seconds_bucket" => totals.latency.add(label(labels, "le"), value),
                "auberge_log_write_seconds_bucket" => totals.log_writes.add(label(labels, "le"), value),
                "process_cpu_seconds_total" => totals.cpu_seconds = value,
                "process_resident_memory_bytes" => totals.memory_bytes = value,
                _ => {}
            }
        }
        totals
    }
}

fn label<'a>(labels: &'a str, name: &str) -> &'a str {
    let found =
        labels.split(',').find_map(|one| one.trim_end_matches('}').strip_prefix(name)?.strip_prefix('='));
    found.unwrap_or_default().trim_matches('"')
}

/// A histogram: how many durations were at most as long as each bound.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Durations(Vec<(f64, f64)>);

impl Durations {
    fn add(&mut self, bound: &str, count: f64) {
        // `+Inf` is parsed, too.
        let Ok(bound) = bound.parse::<f64>() else { return };
        match self.0.binary_search_by(|(other, _)| other.total_cmp(&bound)) {
            Ok(at) => self.0[at].1 += count,
            Err(at) => self.0.insert(at, (bound, count)),
        }
    }

    /// The durations that were added since an earlier state.
    pub fn since(&self, before: &Self) -> Self {
        let earlier =
            |bound: f64| before.0.iter().find(|(other, _)| *other == bound).map_or(0.0, |found| found.1);
        Self(self.0.iter().map(|(bound, count)| (*bound, (count - earlier(*bound)).max(0.0))).collect())
    }

    /// The duration in seconds that this share of all did not exceed, interpolated within a bucket; none without durations.
    pub fn quantile(&self, share: f64) -> Option<f64> {
        let total = self.0.last()?.1;
        if total == 0.0 {
            return None;
        }
        let rank = share * total;
        let mut lower = 0.0;
        let mut below = 0.0;
        for (bound, count) in &self.0 {
            if *count >= rank {
                // Longer durations than the last bound are shown as that bound.
                let within = if *count > below { (rank - below) / (count - below) } else { 1.0 };
                return Some(if bound.is_finite() { lower + (bound - lower) * within } else { lower });
            }
            (lower, below) = (*bound, *count);
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = r#"# TYPE auberge_http_requests_total counter
auberge_http_requests_total{method="GET",route="/v1/search/hotels",status="200"} 90
auberge_http_requests_total{method="POST",route="/v1/payments",status="503"} 10
auberge_http_request_seconds_bucket{method="GET",route="/v1/search/hotels",le="0.001"} 50
auberge_http_request_seconds_bucket{method="GET",route="/v1/search/hotels",le="0.002"} 90
auberge_http_request_seconds_bucket{method="GET",route="/v1/search/hotels",le="+Inf"} 90
auberge_http_request_seconds_bucket{method="POST",route="/v1/payments",le="0.001"} 0
auberge_http_request_seconds_bucket{method="POST",route="/v1/payments",le="0.002"} 0
auberge_http_request_seconds_bucket{method="POST",route="/v1/payments",le="+Inf"} 10
auberge_http_request_seconds_sum{method="GET",route="/v1/search/hotels"} 0.1
auberge_log_write_seconds_bucket{le="0.001"} 4
auberge_log_write_seconds_bucket{le="+Inf"} 4
process_resident_memory_bytes 12345678
"#;

    #[test]
    fn totals_add_up_over_all_series() {
        let totals = Totals::read(TEXT);
        assert_eq!((totals.requests, totals.errors, totals.memory_bytes), (100.0, 10.0, 12_345_678.0));
        assert_eq!(totals.latency.quantile(0.5), Some(0.001));
        assert_eq!(totals.latency.quantile(0.7), Some(0.0015));
        assert_eq!(totals.latency.quantile(0.99), Some(0.002), "the last bound");
        assert_eq!(totals.log_writes.quantile(0.5), Some(0.0005));
    }

    #[test]
    fn only_new_durations_count() {
        let before = Totals::read(TEXT).latency;
        let mut now = Totals::read(TEXT).latency;
        assert_eq!(now.since(&before).quantile(0.5), None);
        for bound in ["0.002", "+Inf"] {
            now.add(bound, 2.0);
        }
        assert_eq!(now.since(&before).quantile(0.5), Some(0.0015));
        assert_eq!(now.since(&Durations::default()), now);
    }
}
