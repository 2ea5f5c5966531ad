//! The clock across restarts. `DATA/clock` has the time of the last minute in which the server ran with a certain time, or of the backup
//! that was restored: a wall clock that is far from it at the next start needs evidence (see `witnesses`). `DATA/clock-confirmed` exists
//! when an operator has confirmed the wall clock while the server was stopped: that time counts as the last run, and the next start
//! sets back the clocks of groups that are ahead.

pub(crate) mod witnesses;

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, bail};
use group::engine::AHEAD_MAX_MILLIS;
use group::{Call, Credentials};
use local_files::{LOCAL_CLUSTER_FILE, write_private};
use protocol::Timestamp;
use protocol::clock::{self, Basis};
use replica::Node;
use tokio::task::JoinHandle;
use tokio::time::Instant;

use crate::settings::Settings;

const FILE: &str = "clock";
const CONFIRMED_FILE: &str = "clock-confirmed";
/// How often the clock is checked.
const CHECK_EVERY: Duration = Duration::from_secs(5);
/// How often a node that does not rest looks whether its time is uncertain.
const POLL: Duration = Duration::from_secs(1);
/// How often the time is written, in checks.
const CHECKS_PER_WRITE: u32 = 12;
/// A longer time between two checks, in milliseconds, means that the clock has jumped or the machine has stood still.
const GAP_MILLIS_MAX: u64 = 15_000;
/// The pause between two rounds of questions to witnesses.
const ASK_EVERY: Duration = Duration::from_secs(5);
/// Maximum time for setting back the clock of a group at the start.
const RESET_MAX: Duration = Duration::from_secs(30);
const RETRY: Duration = Duration::from_millis(20);

/// Compares the wall clock with the time of the last run, and with the witnesses. To be called before the stores are
/// opened.
///
/// # Errors
/// When the directory cannot be written.
pub async fn start(data: &Path, settings: &Settings) -> anyhow::Result<()> {
    clock::start(last_run(data), settings.limits.clock_offset_max.0);
    let servers = witnesses::servers(settings);
    if clock::is_uncertain() {
        if goes_back(&servers).await {
            confirm_next_start(data)?;
        }
    } else if is_confirmed(data) {
        clock::confirm();
    } else if !servers.is_empty() {
        witnesses::ask(&servers).await;
    }
    Ok(())
}

/// A new node of `serve --nodes` takes the time of the first one, which may have been restored. It would otherwise trust the machine's
/// clock, and confirm it to the others.
fn last_run(data: &Path) -> Option<Timestamp> {
    let read = |dir: &Path| fs::read_to_string(dir.join(FILE)).ok()?.trim().parse().ok().map(Timestamp);
    read(data)
        .or_else(|| read(&data.parent().filter(|dir| dir.join(LOCAL_CLUSTER_FILE).exists())?.join("n1")))
}

/// Records the time up to which a store has run.
///
/// # Errors
/// When the file cannot be written.
pub fn set_last_run(data: &Path, time: Timestamp) -> anyhow::Result<()> {
    write_private(&data.join(FILE), format!("{}\n", time.millis()).as_bytes())
}

/// Asks the witnesses. Returns whether the time has gone back, so that the clocks of groups are ahead.
async fn goes_back(servers: &[String]) -> bool {
    let before = Timestamp::wall_clock();
    witnesses::ask(servers).await;
    before.millis() - Timestamp::wall_clock().millis() > AHEAD_MAX_MILLIS
}

/// Whether an operator has confirmed the clock since the last start.
pub fn is_confirmed(data: &Path) -> bool {
    data.join(CONFIRMED_FILE).exists()
}

/// Confirms the present time. A start that is far from it needs evidence, as after a run that has ended now.
///
/// # Errors
/// When the file cannot be written.
pub fn confirm_next_start(data: &Path) -> anyhow::Result<()> {
    set_last_run(data, Timestamp::wall_clock())?;
    write_private(&data.join(CONFIRMED_FILE), b"")
}

/// The confirmation was used.
///
/// # Errors
/// When the file cannot be removed.
pub fn end_confirmation(data: &Path) -> anyhow::Result<()> {
    let file = data.join(CONFIRMED_FILE);
    match fs::remove_file(&file) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(error).with_context(|| format!("removing {}", file.display()))
        }
        _ => Ok(()),
    }
}

/// Sets back the clocks of the groups of a single node that are ahead.
///
/// # Errors
/// When a group is not available.
pub async fn reset_groups(node: &Node) -> anyhow::Result<()> {
    let begun = Instant::now();
    for group in node.status().into_iter().filter(|group| group.quarantined.is_none()) {
        let group = group.group;
        let ahead_secs = loop {
            match node.reset_clock(&group).await {
                Ok(ahead_secs) => break ahead_secs,
                Err(why) if begun.elapsed() > RESET_MAX => bail!("setting back the clock of {group}: {why}"),
                Err(_) => tokio::time::sleep(RETRY).await,
            }
        };
        if ahead_secs > 0 {
            tracing::warn!(group, ahead_secs, "audit: the clock of a group was set back");
        }
    }
    Ok(())
}

/// The advice shown when startup fails because the clocks of the groups are ahead.
pub fn hint(node: &Node, data: &Path) -> Option<String> {
    let ahead = node.status().iter().map(|group| group.clock_ahead_secs).max().filter(|secs| *secs > 0)?;
    Some(format!(
        "the clocks of the groups are {} ahead of this machine's: if this machine's is right, run `auberge cluster confirm-clock \
         --data {}` and start again",
        replica::duration(ahead),
        data.display()
    ))
}

/// Logs changes of the clock's state, writes the time, and asks witnesses while it is uncertain, until it is dropped.
pub struct Watch {
    data: PathBuf,
    task: JoinHandle<()>,
}

impl Watch {
    pub fn start(data: &Path, settings: &Settings, node: &Arc<Node>, tokens: &Arc<dyn Credentials>) -> Self {
        let watching = watch(data.to_owned(), Arc::clone(node));
        let asking = keep_asking(settings.clone(), Arc::clone(node), Arc::clone(tokens));
        let task = tokio::spawn(async move {
            tokio::join!(watching, asking);
        });
        Self { data: data.to_owned(), task }
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        self.task.abort();
        write(&self.data);
    }
}

async fn watch(data: PathBuf, node: Arc<Node>) {
    let mut checked_at = clock::wall_clock();
    let mut reported = None;
    let mut checks = 0;
    loop {
        let basis = clock::status().basis;
        let before = std::mem::replace(&mut checked_at, clock::wall_clock());
        if basis != Basis::WallClock
            || reported != Some(basis)
            || checked_at.abs_diff(before) > GAP_MILLIS_MAX
        {
            node.wake_rounds();
        }
        if reported != Some(basis) {
            match replica::clock_problem() {
                Some(problem) => tracing::error!(problem, "the clock of this machine may be wrong"),
                None if reported.is_some() => tracing::info!("the clock of this machine is right again"),
                None => {}
            }
            (reported, checks) = (Some(basis), 0);
        }
        checks += 1;
        if checks % CHECKS_PER_WRITE == 1 {
            let data = data.clone();
            let _ = tokio::task::spawn_blocking(move || write(&data)).await;
        }
        node.tick(CHECK_EVERY).await;
    }
}

async fn keep_asking(settings: Settings, node: Arc<Node>, tokens: Arc<dyn Credentials>) {
    let mut rounds = node.rounds();
    loop {
        rounds.stay_awake(clock::is_uncertain());
        rounds.next(POLL).await;
        if !clock::is_uncertain() {
            continue;
        }
        let mut servers = witnesses::servers(&settings);
        if uses_beds24(&node, &*tokens).await {
            servers.push(settings.channels.beds24_url.clone());
        }
        if goes_back(&servers).await {
            // The other groups are led by nodes that ask, too. Status names any that stays ahead.
            let led: Vec<_> = node.status().into_iter().filter(|group| group.leader).collect();
            for group in led {
                if let Ok(ahead_secs @ 1..) = node.reset_clock(&group.group).await {
                    let group = group.group;
                    tracing::warn!(group, ahead_secs, "audit: the clock of a group was set back");
                }
            }
        }
        tokio::time::sleep(ASK_EVERY).await;
    }
}

async fn uses_beds24(node: &Arc<Node>, tokens: &dyn Credentials) -> bool {
    let Ok(token) = tokens.service_token("cluster", None).await else { return false };
    let call = Call::bearer(token, ASK_EVERY);
    node.client().call(&call, contracts::channels::HasConnections).await.unwrap_or(false)
}

/// An uncertain time is not written, so that a wrong clock leaves no trace.
fn write(data: &Path) {
    if !clock::status().uncertain
        && let Err(error) = set_last_run(data, Timestamp::wall_clock())
    {
        tracing::debug!(%error, "the time was not written");
    }
}
