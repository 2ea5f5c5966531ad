//! Activates the upgrades that all replicas of a group support, on the leader: versions of the state machine, and newer time zone
//! rules.
//! See [`group::engine::Version`].

use std::sync::Arc;
use std::time::Duration;

use group::Unavailable;
use group::engine::{Entry, Halt, Version};
use protocol::codec;
use tokio::sync::watch;

use crate::calls::core::{Core, unavailable};

/// How often the leader checks whether the other replicas support a newer version, while its own program does.
const CHECK_EVERY: Duration = Duration::from_secs(1);

/// The programs of the other nodes, and the groups of other services.
pub(crate) trait Programs: Send + Sync {
    /// The newest version that the programs of all these replicas of a group support. `None` while one of them is unknown.
    fn supported(&self, group: &str, replicas: &[u64]) -> Option<Version>;

    /// For each service of which all groups are known: the version that all of them have activated, as it changes.
    fn active_services(&self) -> watch::Receiver<ActiveServices>;
}

/// Names of services with the versions that all their groups have activated.
pub(crate) type ActiveServices = Arc<[(String, u32)]>;

#[derive(Debug, thiserror::Error)]
enum ActivationError {
    #[error(transparent)]
    Read(#[from] Halt),
    #[error(transparent)]
    Propose(#[from] Unavailable),
}

/// Runs until the replica is closed. Wakes only for changes, unless something remains to be activated.
pub(crate) async fn run(core: Arc<Core>, programs: Arc<dyn Programs>) {
    let mut roles = core.consensus.role();
    let mut services = programs.active_services();
    let mut has_newest_time_zones = false;
    loop {
        let leads = roles.borrow_and_update().leader;
        let active = Arc::clone(&services.borrow_and_update());
        if leads && let Err(error) = activate(&core, &*programs, &active, &mut has_newest_time_zones).await {
            tracing::debug!(group = %core.name, %error, "activating a version failed, retrying");
        } else if !leads || core.engine.version() == core.engine.supported() {
            let changed = tokio::select! {
                changed = roles.changed() => changed,
                changed = services.changed() => changed,
            };
            if changed.is_err() {
                return;
            }
            continue;
        }
        if let Ok(Err(_)) = tokio::time::timeout(CHECK_EVERY, roles.changed()).await {
            return;
        }
    }
}

async fn activate(
    core: &Core,
    programs: &dyn Programs,
    active_services: &[(String, u32)],
    has_newest_time_zones: &mut bool,
) -> Result<(), ActivationError> {
    let engine = &core.engine;
    if !*has_newest_time_zones {
        if let Some(entry) = engine.newer_time_zones()? {
            core.propose_encoded(codec::encode(&entry)).await.map_err(unavailable)?;
        }
        *has_newest_time_zones = true;
    }
    let version = newest(core, programs);
    let known = engine.known_services()?;
    let is_known = |service: &str, version: u32| {
        version <= known.iter().find(|(name, _)| name == service).map_or(1, |(_, known)| *known)
    };
    let is_new =
        |(service, version): &&(String, u32)| *service != core.service && !is_known(service, *version);
    let services: Vec<_> = active_services.iter().filter(is_new).cloned().collect();
    if version != engine.version() || !services.is_empty() {
        tracing::info!(group = %core.name, %version, ?services, "activating a version");
        core.propose(&Entry::Activate { version, services }).await?;
    }
    Ok(())
}

/// The newest version that all members of the group support; never lower than the active one.
fn newest(core: &Core, programs: &dyn Programs) -> Version {
    let active = core.engine.version();
    let own = core.engine.supported();
    if own == active {
        return active;
    }
    let status = core.consensus.status();
    let others: Vec<u64> =
        status.voters.keys().chain(status.learners.keys()).copied().filter(|id| *id != status.id).collect();
    let common = if others.is_empty() { Some(own) } else { programs.supported(&core.name, &others) };
    active.latest(common.map_or(active, |common| common.common(own)))
}
