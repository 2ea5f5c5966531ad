//! What Prometheus reads.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::process::{Command, Stdio};

use test_support::{Stay, TestServer};

/// Checks the text format and the names, as far as that is possible without Prometheus.
#[track_caller]
fn check(text: &str) {
    let (mut helps, mut types) = (BTreeSet::new(), BTreeMap::new());
    let mut seen = BTreeSet::new();
    for line in text.lines().filter(|line| !line.is_empty()) {
        if let Some(help) = line.strip_prefix("# HELP ") {
            let (name, _) = help.split_once(' ').expect(line);
            assert!(helps.insert(name), "{name} is described twice");
        } else if let Some(kind) = line.strip_prefix("# TYPE ") {
            let (name, kind) = kind.split_once(' ').expect(line);
            assert!(types.insert(name, kind).is_none(), "{name} has two types");
            assert_eq!(name.ends_with("_total"), kind == "counter", "{name} is a {kind}");
        } else {
            let (series, value) = line.rsplit_once(' ').expect(line);
            assert!(value.parse::<f64>().is_ok(), "{line}");
            assert!(seen.insert(series), "{series} occurs twice");
            let name = series.split('{').next().unwrap();
            let of_histogram = ["_bucket", "_sum", "_count"].iter().find_map(|suffix| {
                name.strip_suffix(suffix).filter(|name| types.get(name) == Some(&"histogram"))
            });
            let name = of_histogram.unwrap_or(name);
            assert!(helps.contains(name) && types.contains_key(name), "{name} has no description or type");
            assert!(name.starts_with("auberge_") || name.starts_with("process_"), "{name}");
        }
    }
    assert!(seen.len() > 100, "{} series", seen.len());
}

mod with_tools {
    use super::*;

    /// The metrics of a server that has taken a booking.
    #[tokio::test]
    async fn prometheus_accepts_the_metrics_of_a_booking() {
        let server = TestServer::open().await;
        let partner = server.booker().await;
        let hotel = server.hotel_id("river").await;
        let offer = partner.offer(&hotel, &Stay::from_day(20, 1), "Flexible").await;
        let held = partner.hold(&offer, "guest@guest.example").await;
        partner.pay(&held, "pm_card_visa").await;
        partner.once(&held, "confirmed").await;
        server.mail("guest@guest.example", "is confirmed").await;

        let text = server.anyone().get("/metrics").await.expect(200).text();
        for series in [
            r#"auberge_calls_total{service="reservations",request="Hold",result="ok"} "#,
            r#"auberge_calls_total{service="reservations",request="PaymentSucceeded",result="ok"} "#,
            r#"auberge_replica_leader{group="reservations/0"} 1"#,
            r#"auberge_outbox_parked_rows{group="reservations/0"} 0"#,
            r#"auberge_log_failed 0"#,
        ] {
            assert!(text.lines().any(|line| line.starts_with(series)), "{series} is missing:\n{text}");
        }
        for name in ["auberge_bank_request_seconds", "auberge_mail_seconds", "auberge_log_write_seconds"] {
            assert!(text.contains(&format!("\n{name}_count ")), "{name} is missing:\n{text}");
        }
        check(&text);
        let promtool = prerequisites::program("promtool");
        let mut promtool = Command::new(promtool);
        promtool
            .args(["check", "metrics"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        let mut linter = promtool.spawn().unwrap();
        linter.stdin.take().unwrap().write_all(text.as_bytes()).unwrap();
        let found = linter.wait_with_output().unwrap();
        let problems = [found.stdout, found.stderr].concat();
        assert!(found.status.success() && problems.is_empty(), "{}", String::from_utf8_lossy(&problems));
    }
}
