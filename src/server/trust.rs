//! The first administrator, and the signing keys and revocations against which tokens are verified.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, anyhow};
use contracts::users::HasHadAdministrator;
use group::{Call, Client, Credentials, Failure, Unavailable, Why};
use local_files::{AdminFile, write_private};
use protocol::Timestamp;
use replica::Rounds;
use token::{ClusterKey, Verifier};

use super::data_dir::DataDir;
use super::operators;

/// Interval of fetching keys and revocations: half of the permitted staleness.
const PUBLISH_EVERY: Duration = Duration::from_secs(2);
/// Interval while no keys are known: until then no token can be verified.
const FIRST_KEYS_EVERY: Duration = Duration::from_millis(100);
/// Interval of retries while the groups start.
const RETRY: Duration = Duration::from_millis(5);
/// Maximum time of the first start.
const FIRST_START_MAX: Duration = Duration::from_secs(30);
/// The purpose of the key of set-up links.
const SET_UP_LINK: &str = "set-up-link";
/// The link is in logs, and a server that is operated by `admin.json` alone may never get an administrator.
const SET_UP_LINK_SECS: i64 = 24 * 3600;

/// Fetches keys and revocations once.
///
/// # Errors
/// When `auth` does not start.
pub async fn fetch_keys(client: &Client, data: &DataDir, verifier: &Verifier) -> anyhow::Result<()> {
    let name = data.node_name();
    until_ready(|| auth::refresh_verifier(client, &data.key, &name, verifier))
        .await
        .context("fetching signing keys")?;
    Ok(())
}

/// Fetches keys, revocations and operators repeatedly, for ever. While `auth` cannot be reached, the known ones stay in use.
/// Operators are stored, so that this node verifies them after a restart too.
pub async fn keep_fetching_keys(
    client: Client,
    data: Arc<DataDir>,
    verifier: Arc<Verifier>,
    mut rounds: Rounds,
) {
    let name = data.node_name();
    let mut failures = 0_u32;
    let mut to_store = !verifier.operators().is_empty();
    loop {
        match auth::refresh_verifier(&client, &data.key, &name, &verifier).await {
            Ok(changed) => {
                failures = 0;
                if changed || to_store {
                    let stored = operators::store(&data.path, &data.key, &verifier).await;
                    if let Err(error) = &stored {
                        tracing::warn!(%error, "the operators cannot be stored");
                    }
                    to_store = stored.is_err();
                }
                rounds.next(PUBLISH_EVERY).await;
            }
            Err(failure) => {
                failures = failures.saturating_add(1);
                // A server that stops wakes this loop, and causes one failure.
                if failures == 2 && verifier.has_keys() {
                    tracing::warn!(%failure, "fetching keys and revocations failed; the known ones stay in use");
                }
                tokio::time::sleep(if verifier.has_keys() { PUBLISH_EVERY } else { FIRST_KEYS_EVERY }).await;
            }
        }
    }
}

/// Creates the administrator's client and `admin.json`, unless they exist. `edges` are those of all nodes of a cluster.
///
/// # Errors
/// When `auth` refuses, or the file cannot be written.
pub async fn set_up_client(
    client: &Client,
    data: &DataDir,
    url: &str,
    edges: Vec<String>,
) -> anyhow::Result<()> {
    let file = data.path.join("admin.json");
    let metadata = data.metadata();
    if metadata.set_up {
        // No backup has the file. The earlier client stays valid, for those who have kept a copy.
        if metadata.sessions_to_end && !file.exists() {
            let client_id = format!("{}-{:08x}", auth::ADMIN_CLIENT, rand::random::<u32>());
            let new = AdminFile {
                url: url.to_owned(),
                client_id,
                client_secret: token::random_secret("sec_"),
                edges,
            };
            let request = auth::administrator_client(&new.client_id, &new.client_secret);
            let call = || {
                Call::bearer(
                    data.key.node_credential(&data.node_name(), Timestamp::wall_clock()),
                    FIRST_START_MAX,
                )
            };
            until_ready(|| async { client.call(&call(), request.clone()).await })
                .await
                .context("creating the administrator's client")?;
            write_private(&file, &serde_json::to_vec_pretty(&new)?)?;
        }
        return Ok(());
    }
    // An interrupted start has left its secret there.
    let before = std::fs::read(&file).ok().and_then(|text| serde_json::from_slice::<AdminFile>(&text).ok());
    let administrator = AdminFile {
        url: url.to_owned(),
        client_id: auth::ADMIN_CLIENT.to_owned(),
        client_secret: before.map_or_else(|| token::random_secret("sec_"), |before| before.client_secret),
        edges,
    };
    write_private(&file, &serde_json::to_vec_pretty(&administrator)?)?;
    let name = data.node_name();
    let created =
        until_ready(|| auth::bootstrap(client, &data.key, &name, &administrator.client_secret)).await;
    created.map(drop).context("creating the administrator's client")
}

/// Points `admin.json` at the server's new address.
///
/// # Errors
/// When the file cannot be written.
pub fn move_client(data: &DataDir, url: &str) -> anyhow::Result<()> {
    let file = data.path.join("admin.json");
    match std::fs::read(&file).ok().and_then(|text| serde_json::from_slice::<AdminFile>(&text).ok()) {
        Some(before) if before.url != url => {
            write_private(&file, &serde_json::to_vec_pretty(&AdminFile { url: url.to_owned(), ..before })?)
        }
        Some(_) | None => Ok(()),
    }
}

/// The link that makes the first administrator. `None` once there has been one, and while `users` is not available.
pub async fn set_up_link(
    client: &Client,
    credentials: &dyn Credentials,
    key: &ClusterKey,
    public_url: &str,
) -> Option<String> {
    let token = credentials.service_token("users", None).await.ok()?;
    let has_had =
        client.call(&Call::bearer(token, Duration::from_secs(5)), HasHadAdministrator).await.ok()?;
    let until = Timestamp::wall_clock().plus_secs(SET_UP_LINK_SECS).seconds().to_string();
    (!has_had).then(|| format!("{public_url}/setup?key={until}-{}", key.mac(SET_UP_LINK).tag(&[&until])))
}

/// Whether `text` is the key of a set-up link that has not expired.
pub fn is_set_up_key(key: &ClusterKey, text: &str) -> bool {
    text.split_once('-').is_some_and(|(until, tag)| {
        key.mac(SET_UP_LINK).verify(&[until], tag)
            && until.parse().is_ok_and(|until: i64| Timestamp::wall_clock().seconds() < until)
    })
}

/// Retries an idempotent request while its group has no leader yet, or is slow to answer.
///
/// # Errors
/// Any other failure, and a leader that is missing for too long.
pub async fn until_ready<T, R: std::error::Error, F: Future<Output = Result<T, Failure<R>>>>(
    mut attempt: impl FnMut() -> F,
) -> anyhow::Result<T> {
    let begun = tokio::time::Instant::now();
    loop {
        match attempt().await {
            Ok(done) => return Ok(done),
            Err(Failure::Unavailable(Unavailable {
                why: Why::NoLeader | Why::Deadline | Why::Overloaded,
                ..
            })) if begun.elapsed() < FIRST_START_MAX => {
                tokio::time::sleep(RETRY).await;
            }
            Err(Failure::Refused(refusal)) => return Err(anyhow!("refused: {refusal}")),
            Err(failure) => return Err(anyhow!("{failure}")),
        }
    }
}
