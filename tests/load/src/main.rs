//! `auberge-load`: runs the load generator and prints its report.

use anyhow::{Context, bail};
use clap::Parser;
use load::{Latency, Recovery, Report};
use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Generate load on a server and measure it. Responses with status 429 or 503 count as refused, not as failed. All mixes except
/// `search` book hotels of their own, and create a partner for the run: they need the administrator's file.
#[derive(Debug, Parser)]
#[command(name = "auberge-load")]
struct Arguments {
    #[command(flatten)]
    options: load::Options,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    let arguments = Arguments::parse();
    // Each connection needs a descriptor, and many systems start processes with 1,024.
    let maximum = getrlimit(Resource::Nofile).maximum;
    setrlimit(Resource::Nofile, Rlimit { current: maximum, maximum })
        .context("raising the limit of file descriptors")?;
    load::run(&arguments.options, |report| {
        if arguments.json {
            println!("{}", serde_json::to_string_pretty(report)?);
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
    println!("{:24} successes   a second     p50 ms     p95 ms     p99 ms     max ms", "");
    print_row(report, report.mix, report.successes, &report.latency_ms);
    for (name, step) in &report.steps {
        print_row(report, &format!("  {name}"), step.successes, &step.latency_ms);
    }
    if let Some(events) = &report.events {
        print_row(report, "events received", events.successes, &events.latency_ms);
    }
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

fn print_row(report: &Report, name: &str, successes: u64, latency: &Latency) {
    let rate = successes as f64 / report.seconds;
    let Latency { p50, p95, p99, max } = latency;
    println!("{name:24} {successes:9} {rate:10.0} {p50:10.2} {p95:10.2} {p99:10.2} {max:10.2}");
}
