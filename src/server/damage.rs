//! The remedies for damage, with the exact commands for this installation. Each command is in backticks, in the order in which to run
//! them, and nothing else is.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use local_files::{Installation, quoted};
use replica::Damage;

use crate::data_dir::{LOCAL_CLUSTER_FILE, SINGLE_NODE_NAME};
use crate::last_start::LastStart;

/// The folder of the stores and the log that were replaced.
pub(crate) const DAMAGED: &str = "damaged";
/// The name of the log among those of damaged groups.
pub const LOG: &str = "the log";
/// The services whose groups can go back to a backup while all others keep their states. None has bookings, money or rights: `users`
/// would bring back closed accounts and revoked roles, which needs the checklist of a whole restore.
const RESTORED_ALONE: [&str; 5] = ["channels", "events", "pdf", "search", "ui"];

/// Why a group, or [`LOG`], cannot be relied on. Its text follows the name.
#[derive(Debug, Clone, PartialEq, Eq, derive_more::Display)]
pub enum Condition {
    /// As a running node reports it.
    #[display("is damaged")]
    Damaged,
    /// With the fault that reading it has met.
    #[display("is damaged ({_0})")]
    Unreadable(String),
    /// Its folder does not exist.
    #[display("is missing")]
    Missing,
    /// Its data may be intact.
    #[display("has no leader")]
    Leaderless,
    /// With the obstacle.
    #[display("was not checked ({_0})")]
    Unchecked(String),
    /// The store's metadata cannot be read, with the reason.
    #[display("cannot be opened: {_0}")]
    Unopened(String),
}

impl Condition {
    const fn is_lost(&self) -> bool {
        matches!(self, Self::Damaged | Self::Unreadable(_) | Self::Missing)
    }
}

/// Whether damage to a group needs no restore of the others.
pub fn is_restored_alone(group: &str) -> bool {
    group.split_once('/').is_some_and(|(service, _)| RESTORED_ALONE.contains(&service))
}

/// The directory that was given to `serve` or `node`: `data` itself, unless it belongs to a node of `serve --nodes`.
pub fn root_of(data: &Path) -> PathBuf {
    let parent = std::path::absolute(data).ok().and_then(|data| Some(data.parent()?.to_owned()));
    parent.filter(|parent| parent.join(LOCAL_CLUSTER_FILE).exists()).unwrap_or_else(|| data.to_owned())
}

/// The folders in which stores and parts of the log have been set aside. Erasures do not reach them.
pub(crate) fn set_aside(data: &Path) -> Vec<PathBuf> {
    let of_log = fs::read_dir(data.join("log")).into_iter().flatten().flatten();
    let of_log = of_log
        .filter(|entry| entry.file_name().to_string_lossy().starts_with(DAMAGED))
        .map(|entry| entry.path());
    let mut folders: Vec<_> =
        [data.join(DAMAGED), root_of(data).join(DAMAGED)].into_iter().chain(of_log).collect();
    folders.retain(|folder| folder.read_dir().is_ok_and(|mut files| files.next().is_some()));
    folders.dedup();
    folders
}

/// The directory that a whole restore of `root` fills.
pub fn first_store(root: &Path) -> PathBuf {
    if root.join(LOCAL_CLUSTER_FILE).exists() { root.join(SINGLE_NODE_NAME) } else { root.to_owned() }
}

/// Renames a directory or a file durably, and deletes one that has the new name.
pub(crate) fn move_over(from: &Path, to: &Path) -> std::io::Result<()> {
    if to.is_dir() {
        fs::remove_dir_all(to)?;
    } else if to.exists() {
        fs::remove_file(to)?;
    }
    to.parent().map_or(Ok(()), fs::create_dir_all)?;
    fs::rename(from, to)?;
    [to, from].into_iter().filter_map(Path::parent).try_for_each(|parent| fs::File::open(parent)?.sync_all())
}

/// The remedies for one installation.
pub struct Remedies {
    /// See [`root_of`].
    root: PathBuf,
    /// The directory of the node that is examined.
    store: PathBuf,
    is_running: bool,
    /// Whether the package's unit runs the server. The image has the same directory, but no unit.
    has_unit: bool,
}

impl Remedies {
    /// For a data directory, whose server may run.
    pub fn of(data: &Path) -> Self {
        let remedies = Self::of_stopped(data);
        Self { is_running: store::is_locked(&remedies.root), ..remedies }
    }

    /// For a server that is stopped, or fails to start.
    pub fn of_stopped(data: &Path) -> Self {
        let root = root_of(data);
        let has_unit = Installation::of(&root).is_package()
            && ["/run/systemd/system", "/etc/default/auberge"].iter().any(|path| Path::new(path).exists());
        Self { store: first_store(data), root, is_running: false, has_unit }
    }

    /// The remedy for damage that a node reports.
    pub fn advice(&self, damage: Damage<'_>) -> String {
        match damage {
            Damage::Log => self.log(),
            Damage::Group(group) => self.group(group),
            Damage::LogOfGroup { group, node } => {
                let recover = self
                    .command(&self.root, &format!("cluster recover {group} --on {node} --accept-data-loss"));
                format!(
                    "{node} still has its state, but may lack the last changes. To go on from there, run `{recover}`"
                )
            }
        }
    }

    /// The remedy for a log that is needed.
    pub fn log(&self) -> String {
        format!("The last changes may be only in the log, so restore a backup: {}", self.restore_all())
    }

    /// The remedy for a group of which no intact replica is left.
    pub fn group(&self, group: &str) -> String {
        if !is_restored_alone(group) {
            return format!(
                "the other groups go on. To get it back, restore a backup at a quiet time: {}",
                self.restore_all()
            );
        }
        let restore = |more: &str| self.command(&self.store, &format!("restore --group {group}{more}"));
        let remedy = if !self.has_backups() {
            format!("Scheduled backups are off: to start it without its data, run `{}`", restore(" --empty"))
        } else if self.is_cluster() {
            format!("Run `{}`, and then the command that it prints", restore(""))
        } else {
            format!(
                "A running server sets it back to its last backup by itself; if this stays, run `{}`",
                restore("")
            )
        };
        format!("bookings go on, and the other groups need no restore. {remedy}")
    }

    /// The remedy for groups and [`LOG`], each with its condition. `None` if none is damaged or missing.
    pub fn all(&self, conditions: &BTreeMap<String, Condition>) -> Option<String> {
        let lost: Vec<&str> = conditions
            .iter()
            .filter(|(_, condition)| condition.is_lost())
            .map(|(name, _)| name.as_str())
            .collect();
        let each = || {
            lost.iter().map(|group| format!("{group}: {}", self.group(group))).collect::<Vec<_>>().join(". ")
        };
        // One restore of all groups repairs each of them.
        Some(match lost.iter().find(|group| !is_restored_alone(group)) {
            _ if lost.is_empty() => return None,
            _ if self.is_cluster() && !self.is_running => {
                format!("the other nodes replace damaged replicas: run `{}`", self.start())
            }
            _ if lost.contains(&LOG) => self.log(),
            Some(group) => format!("{group}: {}", self.group(group)),
            None => each(),
        })
    }

    /// The remedy for a node whose metadata is lost.
    pub fn metadata(&self) -> String {
        if !self.is_cluster() || self.root != self.store {
            return self.restore_all();
        }
        let own = word(&self.store);
        let commands = self
            .stop()
            .into_iter()
            .chain([self.as_owner(format!("mv -T {own} {own}.damaged")), self.start()]);
        format!("{}. The other nodes then fill it again", steps(commands))
    }

    /// The steps of a restore of all groups, in place.
    pub fn restore_all(&self) -> String {
        let target = LastStart::read(&self.store).and_then(|start| start.target);
        let (options, source) = if self.has_backups() {
            (
                String::new(),
                format!(
                    "That restores the latest backup{}",
                    target.map(|at| format!(" in {at}")).unwrap_or_default()
                ),
            )
        } else {
            let key = word(&self.store.join("cluster.key"));
            (
                format!(" --key {key}"),
                "Scheduled backups are off, so add the file of your latest archive to the restore".to_owned(),
            )
        };
        let restore = self.command(&self.root, &format!("restore --in-place --take-over{options}"));
        let steps = steps(self.stop().into_iter().chain([restore, self.start()]));
        let steps = match self.is_cluster() && self.root == self.store {
            true => format!(
                "stop the other nodes, and move their data directories aside. Here, {steps}, and start the others"
            ),
            false => steps,
        };
        format!("{steps}. {source}. Later changes are lost, and the present store is kept aside")
    }

    /// The command that starts the server as it was started last.
    pub fn start(&self) -> String {
        match LastStart::read(&self.root) {
            _ if self.has_unit => "sudo systemctl start auberge".to_owned(),
            Some(start) => start.command,
            None => Installation::of(&self.root).command("serve"),
        }
    }

    /// The command that stops the server, if it may run. The unit starts a server that has failed again and again.
    pub fn stop(&self) -> Option<String> {
        if self.has_unit {
            return Some("sudo systemctl stop auberge".to_owned());
        }
        // The parent of `serve --nodes` has its id only in the lock.
        let file = if self.root == self.store { "pid" } else { "lock" };
        self.is_running.then(|| format!("kill $(cat {})", word(&self.root.join(file))))
    }

    /// Whether scheduled backups are on, as they are by default.
    fn has_backups(&self) -> bool {
        LastStart::read(&self.store).is_none_or(|start| start.target.is_some())
    }

    fn is_cluster(&self) -> bool {
        // Not by `node.json`, which may be the damaged file.
        self.root != self.store || self.store.join("replicas.json").exists()
    }

    fn command(&self, data: &Path, words: &str) -> String {
        self.as_owner(Installation::of(data).command(words))
    }

    fn as_owner(&self, command: String) -> String {
        if self.has_unit { format!("sudo {command}") } else { command }
    }
}

fn steps(commands: impl Iterator<Item = String>) -> String {
    let commands: Vec<_> = commands.map(|command| format!("`{command}`")).collect();
    format!("run {}", commands.join(", then "))
}

fn word(path: &Path) -> String {
    quoted(&std::path::absolute(path).unwrap_or_else(|_| path.to_owned()).display().to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn commands(text: &str) -> Vec<&str> {
        text.split('`').skip(1).step_by(2).collect()
    }

    #[test]
    fn under_the_package_the_unit_is_stopped_and_started() {
        let data = PathBuf::from("/srv/inn");
        let remedies = Remedies { root: data.clone(), store: data, is_running: false, has_unit: true };
        let text = remedies
            .all(&["pdf/0", "users/0"].map(|group| (group.to_owned(), Condition::Missing)).into())
            .unwrap();
        let [stop, restore, start] = commands(&text)[..] else { panic!("{text}") };
        assert_eq!((stop, start), ("sudo systemctl stop auberge", "sudo systemctl start auberge"));
        assert!(
            restore.starts_with("sudo ")
                && restore.ends_with(" restore --in-place --take-over --data /srv/inn"),
            "{restore}"
        );
    }

    #[test]
    fn a_cluster_on_one_machine_is_restored_as_a_whole_and_a_group_on_its_node() {
        let root = tempfile::tempdir().unwrap();
        fs::write(root.path().join(LOCAL_CLUSTER_FILE), "").unwrap();
        let node = root.path().join("n2");
        let remedies = Remedies::of_stopped(&node);
        assert!(commands(&remedies.group("auth/0"))[0].ends_with(&word(root.path())));
        assert!(commands(&remedies.group("pdf/0"))[0].ends_with(&word(&node)));
    }
}
