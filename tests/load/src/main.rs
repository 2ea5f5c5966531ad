//! `auberge load`: runs the load generator and prints its report.

use anyhow::bail;
use clap::Args;
use load::{Latency, Recovery, Report};

use super::output;

#[derive(Debug, Args)]
pub struct Arguments {
    #[command(flatten)]
    options: load::Options,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    load::run(&arguments.options, |report| {
        if arguments.json {
            output::print_json(report)?;
        } else {
            print(report);
        }
        if report.successes == 0 {
            let causes = report.failures.iter().chain(&report.refusals);
            let why = causes.max_by_key(|(_, count)| **count).map_or("no response", |(kind, _)| kind);
            bail!("nothing succeeded: {why}");
        }
        Ok(())
    })
    .await
}

/// Prints the report as text.
fn print(report: &Report) {
    let due = report.due_per_second.map_or(String::new(), |rate| format!(", {rate} requests due a second"));
    println!(
        "{} at {}, {} connections{due}, {:.1} s counted after a warm-up\n",
        report.mix, report.url, report.connections, report.seconds
    );
    let mut rows = vec![row(report, report.mix, report.successes, &report.latency_ms)];
    rows.extend(
        report
            .steps
            .iter()
            .map(|(name, step)| row(report, &format!("  {name}"), step.successes, &step.latency_ms)),
    );
    if let Some(events) = &report.events {
        rows.push(row(report, "events received", events.successes, &events.latency_ms));
    }
    output::print_table(&["", "successes", "a second", "p50 ms", "p95 ms", "p99 ms", "max ms"], rows);
    if let Some(server) = &report.server {
        println!(
            "{:.2} s of server CPU: {:.0} successes a CPU-second",
            server.cpu_seconds, server.successes_per_cpu_second
        );
    }
    println!(
        "{} bytes per response; this load generator used {:.2} s of CPU",
        report.bytes_per_answer, report.own_cpu_seconds
    );
    println!("the longest time without any success: {:.0} ms", report.longest_gap_ms);
    if let Some(Recovery { normal_ms, recovered_after_ms, .. }) = report.recovery {
        let after = recovered_after_ms.map_or("not within 10 s".to_owned(), |ms| format!("after {ms:.0} ms"));
        println!("latencies were normal again (up to {normal_ms:.1} ms) {after}");
    }
    for (kind, count) in &report.refusals {
        println!("{count} refused because the server was busy: {kind}");
    }
    if report.late > 0 {
        println!(
            "{} not sent, because no connection was free within a second: use more --connections",
            report.late
        );
    }
    if report.failures.is_empty() {
        println!("no failures");
    }
    for (kind, count) in &report.failures {
        println!("{count} failed: {kind}");
    }
}

fn row(report: &Report, name: &str, successes: u64, latency: &Latency) -> Vec<String> {
    let mut row =
        vec![name.to_owned(), successes.to_string(), format!("{:.0}", successes as f64 / report.seconds)];
    row.extend([latency.p50, latency.p95, latency.p99, latency.max].map(|time| format!("{time:.2}")));
    row
}
