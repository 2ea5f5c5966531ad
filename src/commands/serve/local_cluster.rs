//! `auberge serve --nodes N`: a cluster of processes of this program on loopback. This process starts the nodes, runs the
//! sandbox bank, and stops the nodes. A node that ends stays down until it is started again, by hand or in the operator console.

use std::path::Path;
use std::process::{ExitStatus, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use cluster_api::ProcessChange;
use futures::future::BoxFuture;
use futures::stream::{FuturesUnordered, StreamExt};
use local_files::write_private;
use rustix::process::{Pid, Signal};
use tokio::process::{ChildStdin, Command};
use tokio::sync::mpsc;

use super::{Arguments, Banner};
use crate::commands::cluster::init;
use crate::commands::process::Stop;
use admin_client::{ApiClient, Target};
use server::cluster_node::init::{InitRequest, InitResponse};
use server::local_cluster::{LocalCluster, LocalNode};
use server::node_processes::{self, Outcome, Requested};
use server::settings::{Bank, Settings, stored};
use server::{bank, data_dir};

/// Maximum time for nodes to listen, or to end.
const NODES_MAX: Duration = Duration::from_secs(30);
/// Maximum time to wait for all replicas of all groups.
const REPLICAS_MAX: Duration = Duration::from_secs(60);
/// Maximum time for a node that is ready to say so in its log.
const REPORT_MAX: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// A node's process.
struct Running<'a> {
    node: &'a LocalNode,
    pid: u32,
    /// The node stops when this is closed, so that no node outlives this process.
    stdin: Option<ChildStdin>,
}

/// The end of a node's process.
struct Exit<'a> {
    node: &'a LocalNode,
    pid: u32,
    status: std::io::Result<ExitStatus>,
}

type Exits<'a> = FuturesUnordered<BoxFuture<'a, Exit<'a>>>;

/// Starts all nodes, and initialises the cluster if it is new; then waits for SIGINT or SIGTERM.
pub async fn run(arguments: &Arguments, dir: &Path, settings: Settings, count: u16) -> anyhow::Result<()> {
    let begun = Instant::now();
    let _lock = store::lock(dir).map_err(|fault| anyhow::anyhow!("{fault}"))?;
    let plan = LocalCluster::plan(dir, &settings, count)?;
    server::last_start::LastStart::record(dir, None);
    plan.certify(&settings.cluster.name)?;
    let public_url = settings.public_url();
    let sandbox = match settings.payments.bank.unwrap_or(Bank::Sandbox) {
        Bank::Sandbox if !settings.payments.names_sandbox() => {
            Some(bank::open_sandbox(&plan.dir, &settings, &public_url).await?)
        }
        Bank::Sandbox | Bank::Stripe | Bank::None => None,
    };
    plan.write(&settings, sandbox.as_ref())?;
    let mut requests = node_processes::receive(&plan.dir).unwrap_or_else(|error| {
        println!(
            "nodes cannot be killed from the operator console: {}/processes.sock: {error}",
            plan.dir.display()
        );
        mpsc::channel(1).1
    });
    let stop = Stop::listen()?;
    let mut exits = Exits::new();
    let mut running = Vec::new();
    for node in &plan.nodes {
        running.push(start(&plan, node, &exits)?);
    }
    let started = async {
        wait_until_listening(&plan, &mut exits).await?;
        let initialised = initialise(&plan, arguments).await?;
        wait_for_replicas(&plan, &mut exits).await?;
        let link = match initialised.as_ref().and_then(|response| response.set_up_link.clone()) {
            Some(link) => Some(link),
            None => set_up_link_of(&plan.nodes[0]).await,
        };
        banner(&plan, &settings, &running, initialised.as_ref(), begun).print(link.as_deref());
        anyhow::Ok(())
    };
    let stopping = stop.wait();
    tokio::pin!(stopping);
    let outcome = tokio::select! {
        outcome = started => outcome,
        () = &mut stopping => return stop_all(running, exits, &plan, sandbox).await,
    };
    if outcome.is_ok() {
        loop {
            tokio::select! {
                () = &mut stopping => break,
                // All nodes may have ended. This process still runs the bank, and nodes may be started again.
                Some(exit) = exits.next() => {
                    running.retain(|one| one.pid != exit.pid);
                    report_exit(&plan, &exit);
                }
                Some(Requested { node, change, outcome }) = requests.recv() => {
                    let _ = outcome.send(change_process(&plan, &node, change, &mut running, &mut exits).await);
                }
            }
        }
    }
    stop_all(running, exits, &plan, sandbox).await?;
    outcome
}

/// Kills or starts a node. Idempotent.
async fn change_process<'a>(
    plan: &'a LocalCluster,
    node: &str,
    change: ProcessChange,
    running: &mut Vec<Running<'a>>,
    exits: &mut Exits<'a>,
) -> Outcome {
    let Some(node) = plan.nodes.iter().find(|known| known.name == node) else { return Outcome::NoSuchNode };
    match change {
        ProcessChange::Kill => {
            // Also a process that has just been started and does not use its directory yet, and one that was started by hand.
            let started = running.iter().filter(|one| one.node.name == node.name);
            let started = started.filter_map(|one| Pid::from_raw(one.pid.cast_signed()));
            for pid in started.chain(pid_of(&node.data)) {
                // Fails only if it has ended.
                let _ = rustix::process::kill_process(pid, Signal::KILL);
            }
            running.retain(|one| one.node.name != node.name);
            while pid_of(&node.data).is_some() {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            Outcome::Done
        }
        ProcessChange::Start
            if running.iter().any(|one| one.node.name == node.name) || pid_of(&node.data).is_some() =>
        {
            Outcome::Done
        }
        ProcessChange::Start => match start(plan, node, exits) {
            Ok(started) => {
                println!("{} is started again: pid {}", node.name, started.pid);
                running.push(started);
                Outcome::Done
            }
            Err(error) => Outcome::Failed(format!("{error:#}")),
        },
    }
}

fn start<'a>(plan: &LocalCluster, node: &'a LocalNode, exits: &Exits<'a>) -> anyhow::Result<Running<'a>> {
    std::fs::create_dir_all(&node.data).with_context(|| format!("making {}", node.data.display()))?;
    let path = node.data.join("node.log");
    let log = std::fs::OpenOptions::new().create(true).append(true).open(&path);
    let log = log.with_context(|| format!("writing {}", path.display()))?;
    let mut command = Command::new(program()?);
    command.arg("node").arg("--config").arg(&plan.config).args(["--name", &node.name, "--with-parent"]);
    // In their own process group nodes do not receive Ctrl-C: this process stops them.
    command.process_group(0);
    command.stdin(Stdio::piped()).stdout(log.try_clone()?).stderr(log);
    let mut child = command.spawn().with_context(|| format!("starting {}", node.name))?;
    let pid = child.id().context("a process has an id")?;
    let stdin = child.stdin.take();
    exits.push(Box::pin(async move { Exit { node, pid, status: child.wait().await } }));
    Ok(Running { node, pid, stdin })
}

fn program() -> anyhow::Result<std::path::PathBuf> {
    std::env::current_exe().context("finding the path of this program")
}

/// The command that starts a node again.
fn command(plan: &LocalCluster, node: &LocalNode) -> String {
    let program = program().unwrap_or_else(|_| "auberge".into());
    format!("{} node --config {} --name {}", quoted(&program), quoted(&plan.config), node.name)
}

fn quoted(path: &Path) -> String {
    admin_client::quoted(&path.display().to_string())
}

/// Returns once every edge listens.
async fn wait_until_listening(plan: &LocalCluster, exits: &mut Exits<'_>) -> anyhow::Result<()> {
    let all = futures::future::join_all(plan.nodes.iter().map(|node| async {
        while tokio::net::TcpStream::connect(node.http).await.is_err() {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }));
    tokio::select! {
        _ = all => Ok(()),
        Some(exit) = exits.next() => bail!("{}", exit_reason(plan, &exit.node.name)),
        () = tokio::time::sleep(NODES_MAX) => {
            bail!("the nodes do not listen after {} s; see {}/n1/node.log", NODES_MAX.as_secs(), plan.dir.display())
        }
    }
}

/// Why a node ended, according to its log.
fn exit_reason(plan: &LocalCluster, name: &str) -> String {
    let path = plan.dir.join(name).join("node.log");
    let log = std::fs::read_to_string(&path).unwrap_or_default();
    let last = log.lines().rev().find(|line| line.starts_with("auberge: ")).unwrap_or_default();
    match last.strip_prefix("auberge: ") {
        Some(why) => format!("{name} does not start: {why}"),
        None => format!("{name} does not start; see {}", path.display()),
    }
}

/// Initialises the cluster, unless it is initialised.
async fn initialise(plan: &LocalCluster, arguments: &Arguments) -> anyhow::Result<Option<InitResponse>> {
    let first = &plan.nodes[0];
    let joined =
        data_dir::read(&first.data)?.and_then(|metadata| metadata.node).is_some_and(|node| node.joined);
    let admin = plan.dir.join("admin.json");
    let initialised = if joined {
        None
    } else {
        let nodes = plan.nodes.iter().map(|node| node.name.clone()).collect();
        let request = InitRequest { demo: !arguments.no_demo, wait_for: nodes, ..InitRequest::default() };
        Some(init::request_init(&first.data, None, &request).await?)
    };
    if !admin.exists() {
        let found = std::fs::read(first.data.join("admin.json"));
        let found = found.with_context(|| {
            format!("the administrator's file is missing: put a copy at {}", admin.display())
        })?;
        write_private(&admin, &found)?;
    }
    Ok(initialised)
}

/// Returns when every node is ready and every group has all its replicas. From then on any node may be killed.
async fn wait_for_replicas(plan: &LocalCluster, exits: &mut Exits<'_>) -> anyhow::Result<()> {
    let complete = async {
        let admin = Target::of(plan.dir.join("admin.json"));
        let mut server = None;
        loop {
            match &server {
                None => server = admin.sign_in().await.ok(),
                Some(server) if is_complete(plan, server).await.unwrap_or(false) => return,
                Some(_) => {}
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    tokio::select! {
        () = complete => Ok(()),
        Some(exit) = exits.next() => bail!("{}", exit_reason(plan, &exit.node.name)),
        () = tokio::time::sleep(REPLICAS_MAX) => {
            println!("some groups do not have all their replicas yet: see `auberge cluster status`");
            Ok(())
        }
    }
}

async fn is_complete(plan: &LocalCluster, server: &ApiClient) -> anyhow::Result<bool> {
    let groups: serde_json::Value = server.get("/v1/cluster/groups").await?;
    let groups = groups["items"].as_array().context("groups")?;
    let enough = |group: &serde_json::Value| {
        group["leader"].is_string() && group["voters"].as_u64() >= group["replicas_wanted"].as_u64()
    };
    if groups.is_empty() || !groups.iter().all(enough) {
        return Ok(false);
    }
    for node in &plan.nodes {
        if !server.is_ready(node.http).await {
            return Ok(false);
        }
    }
    Ok(true)
}

/// The link that a node has printed at this start, before it said that it is ready.
async fn set_up_link_of(node: &LocalNode) -> Option<String> {
    let begun = Instant::now();
    while begun.elapsed() < REPORT_MAX {
        let log = String::from_utf8_lossy(&std::fs::read(node.data.join("node.log")).ok()?).into_owned();
        let of_start = log.rsplit(" listens at ").next()?;
        if of_start.contains(" is ready at ") {
            return of_start.split_whitespace().find(|word| word.contains("/setup?key=")).map(str::to_owned);
        }
        tokio::time::sleep(POLL_INTERVAL).await;
    }
    None
}

fn banner(
    plan: &LocalCluster,
    settings: &Settings,
    running: &[Running<'_>],
    initialised: Option<&InitResponse>,
    begun: Instant,
) -> Banner {
    let first = &plan.nodes[0].data;
    let stored = token::ClusterKey::load(&first.join("cluster.key")).map(|key| stored::load(first, &key).1);
    let effective = settings.with_stored(&stored.unwrap_or_default());
    let mut banner = Banner::new(effective.as_ref().unwrap_or(settings), &plan.dir, begun);
    banner.add(
        "restored",
        initialised.is_some_and(|response| response.effects_held).then(|| init::RESTORED_HINT.to_owned()),
    );
    banner.add(
        "status",
        Some(format!("auberge cluster status --admin {}", quoted(&plan.dir.join("admin.json")))),
    );
    for Running { node, pid, .. } in running {
        banner.add(&node.name, Some(format!("{}://{}/  pid {pid}", settings.http.scheme(), node.http)));
        banner.add("", Some(format!("to restart: {}", command(plan, node))));
    }
    banner
}

fn report_exit(plan: &LocalCluster, Exit { node, status, .. }: &Exit<'_>) {
    let how = status.as_ref().map_or_else(ToString::to_string, ToString::to_string);
    println!("{} has ended ({how}). To restart it: {}", node.name, command(plan, node));
}

/// Stops all nodes, including any restarted by hand, and then the bank.
async fn stop_all(
    running: Vec<Running<'_>>,
    mut exits: Exits<'_>,
    plan: &LocalCluster,
    sandbox: Option<sandbox_bank::Running>,
) -> anyhow::Result<()> {
    for mut node in running {
        drop(node.stdin.take());
    }
    for node in &plan.nodes {
        if let Some(pid) = pid_of(&node.data) {
            let _ = rustix::process::kill_process(pid, Signal::TERM);
        }
    }
    let all = async {
        while exits.next().await.is_some() {}
        while plan.nodes.iter().any(|node| pid_of(&node.data).is_some()) {
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    };
    let stopped = tokio::time::timeout(NODES_MAX, all).await;
    if let Some(sandbox) = sandbox {
        sandbox.stop().await;
    }
    stopped.map_err(|_| anyhow::anyhow!("some nodes have not ended after {} s", NODES_MAX.as_secs()))
}

/// The process that uses a node's directory. The pid file counts only while the directory is locked: otherwise its process
/// may have ended, and the id may be reused.
fn pid_of(data: &Path) -> Option<Pid> {
    if !store::is_locked(data) {
        return None;
    }
    let text = std::fs::read_to_string(data.join("pid")).ok()?;
    Pid::from_raw(text.trim().parse().ok()?)
}
