//! The load generator: sends requests to a server and measures the responses. The system tests call it, and `auberge-load` is its
//! command line.
//!
//! Only successes are counted, after a warm-up of a second. By default each connection sends the next request after the response
//! (a closed loop). With `--per-second`, requests are sent when they are due, however slow the server is (an open loop), and
//! latencies count from then.
//!
//! The mixes `hold`, `journey` and `hotel` book as a partner that is created for the run, at hotels of their own (`load-…`), which
//! are active only during the run. `checkout` books the same hotels as guests do, through the pages.

mod checkout;
mod fixture;
mod gap;
mod http;
mod journey;
mod plan;
mod recovery;
mod report;
mod schedule;
mod subscribers;
mod tally;
mod usage;
mod work;

use std::io::{IsTerminal, Write};
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use clap::Parser;
use domain::Date;
use protocol::Timestamp;
use tokio::signal::unix::{SignalKind, signal};
use tokio::task::JoinSet;

use self::fixture::Partner;
use self::gap::Gaps;
use self::http::{Connection, Site};
use self::plan::{Mix, Plan};
pub use self::recovery::Recovery;
pub use self::report::Report;
use self::schedule::{Phase, Schedule};
use self::subscribers::Subscribers;
pub use self::tally::Latency;
use self::tally::Tally;
use self::work::{Shared, Window, Worker};
use admin_client::{ApiClient, Target};

/// The default server.
const DEFAULT_URL: &str = "http://127.0.0.1:8080";
/// Time before the measurement starts.
const WARM_UP: Duration = Duration::from_secs(1);
/// Maximum length of a run, in seconds: the partner's token is valid for ten minutes.
const SECONDS_MAX: u64 = 540;
const CONNECTIONS_MAX: u64 = 4096;
const SUBSCRIBERS_MAX: u64 = 2000;
const PARTNERS_MAX: u64 = 500;
const PER_SECOND_MAX: u64 = 100_000;
/// Fewer requests a second show nothing about the recovery.
const RECOVERY_PER_SECOND_MIN: u64 = 50;
const TICK: Duration = Duration::from_millis(250);

/// The options of a run.
#[derive(Debug, Parser)]
pub struct Options {
    /// The mix of requests.
    #[arg(long, value_enum, default_value = "search")]
    mix: Mix,
    /// Number of connections that send requests.
    #[arg(long, value_name = "N", default_value = "64", value_parser = clap::value_parser!(u64).range(1..=CONNECTIONS_MAX))]
    connections: u64,
    /// Length of the measurement in seconds, after a warm-up of a second.
    #[arg(long, value_name = "S", default_value = "10", value_parser = clap::value_parser!(u64).range(1..=SECONDS_MAX))]
    seconds: u64,
    /// Send N requests a second, however slow the responses are. Latency is measured from the time a request is due. Use enough
    /// connections: a request for which none is free within a second is not sent, and counted as late [default: each connection
    /// sends the next request after the response].
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=PER_SECOND_MAX))]
    per_second: Option<u64>,
    /// Treat --per-second as an overload: send N requests a second for 3 s before it and 10 s after it, and measure how long it takes
    /// until responses are as fast as before.
    #[arg(long, value_name = "N", requires = "per_second",
        value_parser = clap::value_parser!(u64).range(RECOVERY_PER_SECOND_MIN..=PER_SECOND_MAX))]
    recovery: Option<u64>,
    /// Open N streams of `GET /v1/events` as well, and measure the time until they get the event of a hold.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=SUBSCRIBERS_MAX))]
    subscribers: Option<u64>,
    /// Book as N partners whose holds are counted, up to the server's `client_unpaid_holds_default` each [default: as one that manages
    /// the hotels, and has no limit].
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=PARTNERS_MAX))]
    partners: Option<u64>,
    /// Stop early after N successes.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    count: Option<u64>,
    /// Search in this city; may be repeated [default: 200 cities of the demo].
    #[arg(long = "city", value_name = "NAME")]
    cities: Vec<String>,
    /// Send only GET requests to this path.
    #[arg(long, value_name = "PATH", conflicts_with_all = ["mix", "cities"])]
    get: Option<String>,
    /// The server's process on this machine, to measure its CPU time; may be repeated to sum several processes.
    #[arg(long = "pid", value_name = "PID")]
    pids: Vec<u32>,
    /// The administrator's file, from the data directory of the server [default: ./auberge-data/admin.json].
    #[arg(long, value_name = "FILE")]
    admin: Option<PathBuf>,
    /// The server's address [default: the one in the file]. May be repeated: connections are spread over several edges of a
    /// cluster; all other requests are sent to the first.
    #[arg(long = "url", value_name = "URL")]
    urls: Vec<String>,
}

/// Generates the load, and passes the report to `show` before it removes the partner and hotels of the run.
///
/// # Errors
/// When the server cannot be reached or prepared, or `show` fails.
pub async fn run(options: &Options, show: impl FnOnce(&Report) -> anyhow::Result<()>) -> anyhow::Result<()> {
    let mix = options.get.is_none().then_some(options.mix);
    let target = Target::at(options.admin.clone(), options.urls.first().cloned());
    let given = target.address();
    if !mix.is_some_and(Mix::books) {
        let url = given.unwrap_or_else(|| DEFAULT_URL.to_owned());
        let site = Site::at(&url).await?;
        let plan = plan_requests(options, mix, site).await?;
        return show(&measure(options, plan, url).await?);
    }
    let server = target.sign_in().await?;
    let site = Site::at(server.url()).await?;
    if given.is_none() && !site.is_loopback() {
        bail!("{} is not on this machine: name it with --url to generate load on it", server.url());
    }
    let mut partners = vec![Partner::create(&server, true).await?];
    let measured = book(options, mix, site, &server, &mut partners).await.and_then(|report| show(&report));
    // Cleaned up in any case; the first error is reported.
    let cleaned = clean_up(&server, &partners).await;
    measured.and(cleaned)
}

async fn book(
    options: &Options,
    mix: Option<Mix>,
    site: Site,
    server: &ApiClient,
    partners: &mut Vec<Partner>,
) -> anyhow::Result<Report> {
    for _ in 0..options.partners.unwrap_or(0) {
        partners.push(Partner::create(server, false).await?);
    }
    let hotels = fixture::hotels(server, true).await?;
    let plan = plan_requests(options, mix, site)
        .await?
        .with_bookings((&partners[0], &partners[1..]), hotels, today())
        .await?;
    measure(options, plan, server.url().to_owned()).await
}

async fn clean_up(server: &ApiClient, partners: &[Partner]) -> anyhow::Result<()> {
    let mut cleaned = fixture::hotels(server, false).await.map(drop);
    for partner in partners {
        cleaned = partner.revoke(server).await.and(cleaned);
    }
    cleaned
}

/// The requests that do not book.
async fn plan_requests(options: &Options, mix: Option<Mix>, site: Site) -> anyhow::Result<Plan> {
    let mut plan = Plan::empty(site, mix);
    match (mix, &options.get) {
        (None, path) => {
            let path = path.as_deref().unwrap_or("/");
            if !path.starts_with('/') || !path.bytes().all(|byte| byte.is_ascii_graphic()) {
                bail!("--get needs a path such as /healthz");
            }
            plan.searches.push(plan.site.get(path, None)?);
            Ok(plan)
        }
        (Some(Mix::Search | Mix::Hotel), _) => plan.with_searches(&options.cities, today()).await,
        (Some(Mix::Hold | Mix::Checkout | Mix::Journey), _) => Ok(plan),
    }
}

/// Today in UTC. The fixture and all searches begin some days later.
fn today() -> Date {
    let days = Timestamp::wall_clock().seconds() / 86_400;
    Date(i32::try_from(days).unwrap_or(i32::MAX))
}

async fn measure(options: &Options, plan: Plan, url: String) -> anyhow::Result<Report> {
    let connections = options.connections as usize;
    let opened = open_connections(connections, &plan, &url, &options.urls).await?;
    let name = plan.mix.map_or("get", Mix::name);
    let start = Instant::now();
    let (before, after) = options.recovery.map(|_| (recovery::BEFORE, recovery::AFTER)).unwrap_or_default();
    let from = start + WARM_UP + before;
    let window = Window { from, to: from + Duration::from_secs(options.seconds) };
    let subscribers = match options.subscribers {
        Some(_) if plan.mix != Some(Mix::Hold) => bail!("--subscribers needs --mix hold"),
        Some(count) => Some(Subscribers::open(&url, &plan.token, count, window).await?),
        None => None,
    };
    let shared = Arc::new(Shared {
        plan,
        window,
        schedule: options.per_second.map(|rate| schedule(start, window, rate, options.recovery)),
        until: window.to + after,
        done: AtomicU64::new(0),
        gaps: Gaps::new(window),
        done_max: options.count.unwrap_or(u64::MAX),
        stop: AtomicBool::new(false),
    });
    if shared.schedule.is_some() {
        let shared = Arc::clone(&shared);
        let release = move || {
            shared.schedule.iter().for_each(|schedule| schedule.release(|now| shared.is_finished(now)));
        };
        std::thread::Builder::new()
            .name("schedule".to_owned())
            .spawn(release)
            .context("starting a thread")?;
    }
    let mut workers = JoinSet::new();
    for connection in opened {
        workers.spawn(Worker::new(Arc::clone(&shared), connection).run());
    }
    let used = watch(&shared, &options.pids).await?;
    let unfinished = shared.done.load(Ordering::Relaxed) < shared.done_max;
    let (longest_gap_ms, gaps) = shared.gaps.end(unfinished.then(Instant::now));
    let mut tally = gather(workers).await;
    if let Some(schedule) = &shared.schedule {
        let not_sent: Vec<Instant> = schedule.not_taken().collect();
        // Of the last second it is not known whether a connection would have been free in time.
        let last = not_sent.last().copied().unwrap_or(start);
        let late = not_sent
            .iter()
            .filter(|due| window.contains(**due) && last.duration_since(**due) > work::LATE_MAX);
        tally.late += late.count() as u64;
    }
    let mut report = Report::new(name, url, connections, used.counted, &tally);
    (report.longest_gap_ms, report.gaps) = (longest_gap_ms, gaps);
    if let Some(subscribers) = subscribers {
        report.events = Some((&subscribers.finish().await).into());
    }
    report.due_per_second = options.per_second;
    report.recovery = options.recovery.and_then(|rate| Recovery::of(&tally.around, window, rate));
    report.own_cpu_seconds = used.own.as_secs_f64();
    if let (Some(pid), Some(server)) = (options.pids.first(), used.server) {
        report = report.with_server(*pid, server);
    }
    Ok(report)
}

/// When requests are due: at `per_second`, or before and after the window at the rate of `recovery`.
fn schedule(start: Instant, window: Window, per_second: u64, recovery: Option<u64>) -> Schedule {
    let phase = |per_second, lasts| Phase { per_second, lasts };
    let phases = match recovery {
        None => vec![phase(per_second, window.to - start)],
        Some(normal) => vec![
            phase(normal, window.from - start),
            phase(per_second, window.to - window.from),
            phase(normal, recovery::AFTER),
        ],
    };
    Schedule::new(start, phases)
}

/// Opens connections, spread over the edges.
async fn open_connections(
    count: usize,
    plan: &Plan,
    url: &str,
    urls: &[String],
) -> anyhow::Result<Vec<Connection>> {
    let mut sites = vec![(plan.site.clone(), url)];
    for url in urls.iter().skip(1) {
        sites.push((Site::at(url).await?, url));
    }
    let mut opened = Vec::with_capacity(count);
    for (number, (site, url)) in (0..).zip(sites.iter().cycle().take(count)) {
        let mut connection = Connection::to(site);
        if plan.mix == Some(Mix::Checkout) {
            connection.use_own_address(number);
        }
        connection.open().await.with_context(|| format!("no response from {url}: is the server running?"))?;
        opened.push(connection);
    }
    Ok(opened)
}

struct Used {
    counted: Duration,
    server: Option<Duration>,
    own: Duration,
}

/// Waits for the end of the run, shows its progress on a terminal, and measures CPU time. Ctrl-C ends the run early.
async fn watch(shared: &Shared, pids: &[u32]) -> anyhow::Result<Used> {
    let mut interrupt = signal(SignalKind::interrupt())?;
    tokio::time::sleep_until(shared.window.from.into()).await;
    let begun = Instant::now();
    if !std::io::stderr().is_terminal() {
        // Scripts wait for this line.
        let _ = writeln!(std::io::stderr(), "counting");
    }
    let (own_before, server_before) = usages(pids)?;
    let progress = progress();
    let mut ticks = tokio::time::interval(TICK);
    loop {
        // Wakes at the end of the run as well as at ticks.
        let left = shared.window.to.saturating_duration_since(Instant::now());
        tokio::select! {
            _ = ticks.tick() => {}
            () = tokio::time::sleep(left) => {}
            _ = interrupt.recv() => shared.stop.store(true, Ordering::Relaxed),
        }
        let (now, done) = (Instant::now(), shared.done.load(Ordering::Relaxed));
        if shared.is_over(now) {
            let (own, server) = usages(pids)?;
            progress.finish_and_clear();
            return Ok(Used {
                counted: now - begun,
                server: server.zip(server_before).map(|(after, before)| after.saturating_sub(before)),
                own: own.saturating_sub(own_before),
            });
        }
        let (passed, all) = (now - begun, shared.window.to - shared.window.from);
        let rate = done as f64 / passed.as_secs_f64().max(0.001);
        progress.set_message(format!(
            "{:.0} of {} s: {done} successes, {rate:.0} a second",
            passed.as_secs_f64(),
            all.as_secs()
        ));
    }
}

fn usages(pids: &[u32]) -> anyhow::Result<(Duration, Option<Duration>)> {
    // Without /proc this process reports 0; for the server, which was requested, it is an error.
    let own = usage::cpu_time(std::process::id()).unwrap_or_default();
    let server = pids.iter().map(|pid| usage::cpu_time(*pid)).sum::<anyhow::Result<Duration>>()?;
    Ok((own, (!pids.is_empty()).then_some(server)))
}

fn progress() -> indicatif::ProgressBar {
    if std::io::stderr().is_terminal() {
        indicatif::ProgressBar::new_spinner()
    } else {
        indicatif::ProgressBar::hidden()
    }
}

/// Adds up the results of all connections.
async fn gather(mut workers: JoinSet<Tally>) -> Tally {
    let mut tally = Tally::default();
    while let Some(worker) = workers.join_next().await {
        match worker {
            Ok(seen) => tally.add(&seen),
            Err(_) => tally.count(work::Why::failed("worker failed")),
        }
    }
    tally
}
