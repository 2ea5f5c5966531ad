//! Startup steps that run once every group has a leader: at each start of a single node, and when a cluster is initialised.

use std::time::Duration;

use anyhow::Context;
use group::{Call, Failure, Unavailable};

use super::Server;

const TIMEOUT: Duration = Duration::from_secs(10);
/// How long a step is repeated while a group is unavailable.
const STEP_MAX: Duration = Duration::from_secs(60);
const RETRY: Duration = Duration::from_millis(200);

/// Repeats an idempotent step while a group is unavailable. The groups of a new cluster get their replicas during these steps, and
/// on a busy machine they then miss deadlines.
///
/// # Errors
/// Any other error at once, and that one after a minute.
pub async fn until_available<T, F: Future<Output = anyhow::Result<T>>>(
    mut step: impl FnMut() -> F,
) -> anyhow::Result<T> {
    let begun = tokio::time::Instant::now();
    loop {
        match step().await {
            Err(error) if error.is::<Unavailable>() && begun.elapsed() < STEP_MAX => {
                tokio::time::sleep(RETRY).await;
            }
            outcome => return outcome,
        }
    }
}

/// A failure as an error that [`until_available`] can classify.
pub(crate) fn error_of<R: std::error::Error>(failure: Failure<R>) -> anyhow::Error {
    match failure {
        Failure::Refused(refusal) => anyhow::anyhow!("{refusal}"),
        Failure::Unavailable(unavailable) => unavailable.into(),
        failure => anyhow::anyhow!("{failure}"),
    }
}

/// Waits until `auth` can sign tokens: after its clock was set back it may need a new key.
///
/// # Errors
/// When there is none in time.
pub async fn wait_for_signing_key(server: &Server) -> anyhow::Result<()> {
    let begun = tokio::time::Instant::now();
    while let Err(why) = server.credentials.service_token("setup", None).await {
        if begun.elapsed() > TIMEOUT {
            return Err(why).context("waiting for a signing key");
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
    Ok(())
}

/// Ends all sessions of a restored store.
///
/// # Errors
/// When `auth` fails.
pub async fn end_sessions(server: &Server) -> anyhow::Result<()> {
    let token = server.credentials.service_token("setup", None).await?;
    let call = Call::bearer(token, TIMEOUT);
    let ended = server.client.call(&call, contracts::auth::EndAllSessions).await;
    ended.map_err(error_of).context("ending sessions")
}

/// Sends the settings to each shard of reservations. They are part of its log, so that all replicas apply the same.
///
/// # Errors
/// When a shard refuses them.
pub async fn configure(server: &Server) -> anyhow::Result<()> {
    let token = server.credentials.service_token("setup", None).await?;
    let shards = server.data.metadata().shards["reservations"];
    for (shard, slot) in protocol::Slot::of_each_shard(shards).enumerate() {
        if server.stopped_groups().contains(&format!("reservations/{shard}")) {
            continue;
        }
        let settings = server.settings.reservations.clone().into();
        let request = contracts::reservations::Configure { slot, settings };
        // Each shard has its own deadline: there may be hundreds.
        let call = Call::bearer(std::sync::Arc::clone(&token), TIMEOUT);
        let configured = server.client.call(&call, request).await;
        configured.map_err(error_of).context("[reservations] of the settings")?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use contracts::reservations::Refusal;
    use group::Why;

    use super::*;

    #[tokio::test]
    async fn a_step_is_repeated_after_a_missed_deadline_but_not_after_a_refusal() {
        let late = Failure::Unavailable(Unavailable::new(Why::Deadline));
        for (failure, expected) in [(late, (true, 2)), (Failure::Refused(Refusal::Inactive), (false, 1))] {
            let attempts = Cell::new(0);
            let step = || async {
                let is_first = attempts.replace(attempts.get() + 1) == 0;
                if is_first { Err(error_of(failure.clone())).context("a step") } else { Ok(()) }
            };
            assert_eq!((until_available(step).await.is_ok(), attempts.get()), expected);
        }
    }
}
