//! The clock across restarts. `DATA/clock` has the time of the last minute in which the server ran: a wall clock that is far from
//! it at the next start is not followed. `DATA/clock-confirmed` exists when an operator has confirmed the wall clock while the
//! server was stopped: the next start follows it, and sets back the clocks of groups that are ahead of it.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use anyhow::{Context, bail};
use local_files::write_private;
use protocol::{Timestamp, clock};
use replica::Node;
use tokio::task::JoinHandle;
use tokio::time::Instant;

use crate::settings::Settings;

const FILE: &str = "clock";
const CONFIRMED_FILE: &str = "clock-confirmed";
/// How often the clock is checked.
const CHECK_EVERY: Duration = Duration::from_secs(1);
/// How often the time is written, in checks.
const CHECKS_PER_WRITE: u32 = 60;
/// Maximum time for setting back the clock of a group at the start.
const RESET_MAX: Duration = Duration::from_secs(30);
const RETRY: Duration = Duration::from_millis(20);

/// Compares the wall clock with the time of the last run. To be called before the stores are opened.
pub fn start(data: &Path, settings: &Settings) {
    let text = fs::read_to_string(data.join(FILE)).ok();
    let last_run = text.and_then(|text| text.trim().parse().ok()).map(Timestamp);
    clock::start(last_run, settings.limits.clock_offset_max.0);
    if is_confirmed(data) {
        clock::confirm();
    }
}

/// Whether an operator has confirmed the clock since the last start.
pub fn is_confirmed(data: &Path) -> bool {
    data.join(CONFIRMED_FILE).exists()
}

/// Confirms the clock for the next start.
///
/// # Errors
/// When the file cannot be written.
pub fn confirm_next_start(data: &Path) -> anyhow::Result<()> {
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

/// Logs changes of the clock's state and writes the time, until it is dropped.
pub struct Watch {
    data: PathBuf,
    task: JoinHandle<()>,
}

impl Watch {
    pub fn start(data: &Path) -> Self {
        Self { data: data.to_owned(), task: tokio::spawn(watch(data.to_owned())) }
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        self.task.abort();
        write(&self.data);
    }
}

async fn watch(data: PathBuf) {
    let mut reported = None;
    let mut checks = 0;
    loop {
        let basis = clock::status().basis;
        if reported != Some(basis) {
            match replica::clock_problem() {
                Some(problem) => tracing::error!(problem, "the clock of this machine is wrong"),
                None if reported.is_some() => tracing::info!("the clock of this machine is right again"),
                None => {}
            }
            reported = Some(basis);
        }
        checks += 1;
        if checks % CHECKS_PER_WRITE == 1 {
            let data = data.clone();
            let _ = tokio::task::spawn_blocking(move || write(&data)).await;
        }
        tokio::time::sleep(CHECK_EVERY).await;
    }
}

fn write(data: &Path) {
    let now = Timestamp::wall_clock().millis();
    if let Err(error) = write_private(&data.join(FILE), format!("{now}\n").as_bytes()) {
        tracing::debug!(%error, "the time was not written");
    }
}
