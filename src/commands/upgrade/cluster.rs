//! The upgrade of a cluster. The nodes keep all of its state, so the command can be interrupted and repeated.

use std::time::{Duration, Instant};

use admin_client::{ApiClient, RetryingClient, Target};
use anyhow::{Context, bail};
use cluster_model::{
    BackupResponse, BackupState, BeginUpgrade, ClusterResponse, ServiceRules, UpgradePlan, UpgradeResponse,
    UpgradeState,
};
use group::engine::RELEASE;
use serde::Serialize;
use serde_json::json;

use crate::commands::output;

const PATH: &str = "/v1/cluster/upgrade";
const POLL_INTERVAL: Duration = Duration::from_millis(250);
/// Timeout for reading the state from a node, which may be restarting.
const POLL_MAX: Duration = Duration::from_secs(5);

/// The options of the command.
pub struct UpgradeCommand {
    pub target: Target,
    pub json: bool,
    pub dry_run: bool,
    pub no_wait: bool,
}

impl UpgradeCommand {
    /// Calls the upgrade off.
    pub async fn cancel(&self) -> anyhow::Result<()> {
        let server = self.target.sign_in_without_quorum().await?;
        let state: UpgradeResponse = server.post(&format!("{PATH}/cancel"), &json!({})).await?;
        self.say("The upgrade is called off. All services continue with the rules that they had.");
        self.finish(&state)
    }

    /// Begins or continues the upgrade of the `chosen` services, or of all.
    pub async fn upgrade(&self, chosen: &[String]) -> anyhow::Result<()> {
        let mut program = this_program(chosen)?;
        let server = self.target.sign_in_without_quorum().await?;
        let before: UpgradeResponse = server.get(PATH).await?;
        if before.single_node {
            self.say(
                "This is a single machine: install the new program, and restart the server. It creates a backup, and upgrades its data. \
                 `auberge upgrade --undo` is the way back.",
            );
            return self.finish(&before);
        }
        let plan: UpgradePlan = server.post(&format!("{PATH}?dry_run=true"), &program).await?;
        if plan.services.is_empty() {
            self.say(&match before.last.as_ref().filter(|last| last.to_release == RELEASE) {
                Some(last) if before.nodes.iter().all(|node| node.release == RELEASE) => format!(
                    "The upgrade to {RELEASE} is complete. The backup from before it is {}.",
                    last.backup.as_deref().unwrap_or("not known")
                ),
                Some(_) | None => "No rules change, so nothing has to pause: restart the nodes with this program, one at a time.".to_owned(),
            });
            return self.finish(&plan);
        }
        if !chosen.is_empty() && !plan.repeated {
            check_alone(&server.get("/v1/cluster").await?, &before, &plan)?;
        }
        self.describe(&plan);
        if self.dry_run {
            self.say("This was a dry run: nothing was changed.");
            return self.finish(&plan);
        }
        if !plan.repeated {
            program.backup_id =
                Some(self.back_up().await.context("no upgrade was begun, because the backup failed")?);
        }
        // The first token may have expired during the backup.
        let server = self.target.sign_in_without_quorum().await?;
        let paused_at = Instant::now();
        let plan: UpgradePlan = server.post(PATH, &program).await?;
        let state = self.wait_for_end(server, &plan).await?;
        let is_complete = state.state == UpgradeState::None;
        // An earlier run has begun the pause of a repeated upgrade.
        let pause = (is_complete && !plan.repeated).then(|| paused_at.elapsed().as_secs_f64());
        if is_complete {
            self.report(&plan, pause);
        }
        self.finish(&json!({"upgrade": state, "backup_id": plan.backup_id, "pause_seconds": pause}))
    }

    fn describe(&self, plan: &UpgradePlan) {
        self.say(&if plan.repeated {
            format!("The upgrade to {RELEASE} is in progress. These services are paused:")
        } else {
            format!("The cluster is ready for the upgrade to {RELEASE}. After a full backup, these services pause:")
        });
        for service in &plan.services {
            let next = service.next_rules.as_deref().unwrap_or_default();
            self.say(&format!("  {}: rules {} to {next}", service.service, service.rules));
        }
        if !plan.nodes_to_restart.is_empty() {
            self.say(&format!(
                "The pause ends when this program runs on {}.",
                plan.nodes_to_restart.join(", ")
            ));
        }
    }

    /// Creates a full backup, and verifies it. Returns its id.
    async fn back_up(&self) -> anyhow::Result<String> {
        let mut server = RetryingClient::sign_in(&self.target).await?;
        let begun: BackupResponse = server.once().post("/v1/cluster/backups", &json!({})).await?;
        self.say(&format!("Creating the backup {} on {}.", begun.id, begun.node));
        let path = format!("/v1/cluster/backups/{}", begun.id);
        loop {
            let backup: BackupResponse = server.get(&path).await?;
            match (backup.state, backup.problem) {
                (_, Some(problem)) => bail!("{problem}"),
                (BackupState::Damaged | BackupState::Failed, None) => bail!("see the log of {}", backup.node),
                (BackupState::Verified, None) => return Ok(backup.id),
                (BackupState::Created, None) => {
                    server.post_idempotent::<BackupResponse>(&format!("{path}/verify"), &json!({})).await?;
                }
                (BackupState::Creating | BackupState::Verifying, None) => {}
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Prints the progress until the upgrade is complete; with `--no-wait`, until the nodes can be restarted. It has no time limit,
    /// because an operator restarts the nodes.
    async fn wait_for_end(
        &self,
        mut server: ApiClient,
        plan: &UpgradePlan,
    ) -> anyhow::Result<UpgradeResponse> {
        let mut shown = String::new();
        let mut show = |line: String| {
            if line != shown {
                self.say(&line);
                shown = line;
            }
        };
        loop {
            let request = server.request(reqwest::Method::GET, PATH).timeout(POLL_MAX);
            let Ok(state) = admin_client::send::<UpgradeResponse>(request).await else {
                show(
                    "Waiting for a node to answer. Ctrl-C ends only this command, not the upgrade."
                        .to_owned(),
                );
                tokio::time::sleep(POLL_INTERVAL).await;
                // This also finds another node.
                if let Ok(Ok(again)) =
                    tokio::time::timeout(POLL_MAX, self.target.sign_in_without_quorum()).await
                {
                    server = again;
                }
                continue;
            };
            match state.state {
                UpgradeState::None if has_new_rules(&state, plan) => return Ok(state),
                UpgradeState::None => bail!("the upgrade was called off"),
                UpgradeState::Failed => bail!(
                    "a migration has failed, and no data was changed ({}): restart the nodes with the earlier program, and run \
                     `auberge upgrade --cancel{}`",
                    state.obstacles.join("; "),
                    self.target.options()
                ),
                UpgradeState::SettingBarriers => {
                    show("Pausing the services. Do not restart a node yet.".to_owned());
                }
                UpgradeState::WaitingForRestarts => {
                    show(format!("Now restart {} with this program.", state.nodes_to_restart.join(", ")));
                }
                UpgradeState::Migrating => show(match state.obstacles.first() {
                    Some(obstacle) => format!("Waiting: {obstacle}."),
                    None => "Activating the new rules.".to_owned(),
                }),
            }
            if self.no_wait && state.state != UpgradeState::SettingBarriers {
                return Ok(state);
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    fn report(&self, plan: &UpgradePlan, pause_secs: Option<f64>) {
        let pause =
            pause_secs.map(|secs| format!(" The services paused for {secs:.1} s.")).unwrap_or_default();
        self.say(&format!("The upgrade to {RELEASE} is complete.{pause}"));
        let backup = plan.backup_id.as_deref().unwrap_or("from before the upgrade");
        self.say(&format!(
            "The way back is to restore the backup {backup} with the earlier release. All changes since that backup would be lost."
        ));
    }

    fn say(&self, line: &str) {
        if self.json {
            eprintln!("{line}");
        } else {
            println!("{line}");
        }
    }

    fn finish(&self, result: &impl Serialize) -> anyhow::Result<()> {
        if self.json { output::print_json(result) } else { Ok(()) }
    }
}

/// This program's release, and its rules of the `chosen` services, or of all.
fn this_program(chosen: &[String]) -> anyhow::Result<BeginUpgrade> {
    let mut versions = services::versions();
    if let Some(unknown) = chosen.iter().find(|name| !versions.contains_key(*name)) {
        bail!(
            "this program has no service {unknown}, only {}",
            versions.into_keys().collect::<Vec<_>>().join(", ")
        );
    }
    versions.retain(|service, _| chosen.is_empty() || chosen.contains(service));
    let rules =
        versions.into_iter().map(|(service, rules)| ServiceRules { service, rules: rules.to_string() });
    Ok(BeginUpgrade { release: RELEASE.to_owned(), services: rules.collect(), backup_id: None })
}

/// Fails if a node that has to restart also hosts a service that is left out of the plan, and that this program has other rules of.
fn check_alone(
    cluster: &ClusterResponse,
    before: &UpgradeResponse,
    plan: &UpgradePlan,
) -> anyhow::Result<()> {
    let own = services::versions();
    let is_left_out = |service: &String| {
        let active = before.services.iter().find(|active| active.service == *service);
        active.zip(own.get(service)).is_some_and(|(active, own)| active.rules != own.to_string())
            && plan.services.iter().all(|planned| planned.service != *service)
    };
    for group in cluster.groups.iter().filter(|group| is_left_out(&group.service)) {
        if let Some(replica) =
            group.replicas.iter().find(|replica| plan.nodes_to_restart.contains(&replica.node))
        {
            bail!(
                "{} also runs {}, whose rules change too: leave out --service, or give the service its own nodes with `only_on`",
                replica.node,
                group.service
            );
        }
    }
    Ok(())
}

fn has_new_rules(state: &UpgradeResponse, plan: &UpgradePlan) -> bool {
    plan.services.iter().all(|planned| {
        let active = state.services.iter().find(|active| active.service == planned.service);
        active.map(|active| &active.rules) == planned.next_rules.as_ref()
    })
}
