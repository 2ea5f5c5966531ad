//! Startup steps that run once every group has a leader: at each start of a single node, and when a cluster is initialised.

use std::time::Duration;

use anyhow::Context;
use group::Call;

use super::Server;

const TIMEOUT: Duration = Duration::from_secs(10);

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
    ended.map_err(|failure| anyhow::anyhow!("ending sessions: {failure:?}"))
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
        configured.map_err(|failure| anyhow::anyhow!("[reservations] of the settings: {failure:?}"))?;
    }
    Ok(())
}
