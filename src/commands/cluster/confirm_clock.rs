//! `auberge cluster confirm-clock`.

use clap::Args;
use cluster_model::ConfirmedClock;
use local_files::Installation;
use serde_json::json;

use super::OperatorArguments;
use crate::commands::output;
use server::clock;

/// Confirm that a machine's clock is correct, after it was adjusted or the server was off for a long time.
///
/// The server follows the clock from then on, even if it has jumped. Groups whose clocks are ahead of it, because a node that led
/// them had a wrong clock, are set back: holds and sessions created at those future times end, and everything else works again.
/// Works on a single machine and in a cluster, where all nodes follow the clock of the one that answers. On the server's machine it also works when
/// nobody can sign in, and when the server is stopped, in which case it applies at the next start.
#[derive(Debug, Args)]
pub struct ConfirmClock {
    #[command(flatten)]
    operator: OperatorArguments,
}

impl ConfirmClock {
    /// The installation on this machine, if the command is for it and its server is stopped.
    pub(super) fn stopped_installation(&self) -> Option<Installation> {
        let target = &self.operator.access.target;
        let installation = target.installation(None);
        let is_stopped = installation.store().is_ok() && admin_client::running_node(&installation).is_none();
        (is_stopped && !target.is_remote()).then_some(installation)
    }
}

/// Runs the command.
pub async fn run(arguments: ConfirmClock) -> anyhow::Result<()> {
    let stopped = arguments.stopped_installation();
    let OperatorArguments { json, access } = arguments.operator;
    if let Some(installation) = stopped {
        for data in installation.nodes() {
            let _lock = store::lock(&data).map_err(|fault| anyhow::anyhow!("{fault}"))?;
            clock::confirm_next_start(&data)?;
        }
        if json {
            return output::print_json(&json!({"next_start": true}));
        }
        println!(
            "The server is stopped. A start within 24 hours follows the clock of this machine, and resets clocks that are ahead."
        );
        return Ok(());
    }
    let confirmed: ConfirmedClock =
        access.sign_in().await?.post("/v1/cluster/confirm-clock", &json!({})).await?;
    super::show(&confirmed, json, |confirmed| {
        match &confirmed.problem {
            None => println!("{} follows the clock of its machine.", confirmed.node),
            Some(problem) => println!("{}: {problem}.", confirmed.node),
        }
        for group in &confirmed.groups {
            println!(
                "{}: its clock was {} ahead and is set back.",
                group.group,
                replica::duration(group.ahead_secs)
            );
        }
    })
}
