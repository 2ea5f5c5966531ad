//! The first administrator, and the signing keys and revocations against which tokens are verified.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, anyhow};
use contracts::users::CreateAdministrator;
use group::{Call, Client, Credentials, Failure, Unavailable, Why};
use serde::{Deserialize, Serialize};
use token::Verifier;

use super::data_dir::DataDir;
use super::operators;
use crate::files::write_private;

/// Interval of fetching keys and revocations: half of the permitted staleness.
const PUBLISH_EVERY: Duration = Duration::from_secs(2);
/// Interval while no keys are known: until then no token can be verified.
const FIRST_KEYS_EVERY: Duration = Duration::from_millis(100);
/// Interval of retries while the groups start.
const RETRY: Duration = Duration::from_millis(5);
/// Maximum time of the first start.
const FIRST_START_MAX: Duration = Duration::from_secs(30);

/// The content of `admin.json`.
#[derive(Clone, Serialize, Deserialize)]
pub struct AdminFile {
    /// The only server that the secret is sent to by default.
    pub url: String,
    pub client_id: String,
    pub client_secret: String,
    /// Addresses (`host:port`) of the edges of all nodes, by which commands reach the cluster while the node at `url` is down.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub edges: Vec<String>,
}

/// The administrator's sign-in, which is printed once.
#[derive(Clone, Serialize, Deserialize)]
pub struct AdministratorSignIn {
    pub email: String,
    pub password: String,
}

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
pub async fn keep_fetching_keys(client: Client, data: Arc<DataDir>, verifier: Arc<Verifier>) {
    let name = data.node_name();
    let (mut failing, mut to_store) = (false, !verifier.operators().is_empty());
    loop {
        match auth::refresh_verifier(&client, &data.key, &name, &verifier).await {
            Ok(changed) => {
                failing = false;
                if changed || to_store {
                    let stored = operators::store(&data.path, &data.key, &verifier).await;
                    if let Err(error) = &stored {
                        tracing::warn!(%error, "the operators cannot be stored");
                    }
                    to_store = stored.is_err();
                }
                tokio::time::sleep(PUBLISH_EVERY).await;
            }
            Err(failure) => {
                if !failing && verifier.has_keys() {
                    tracing::warn!(%failure, "fetching keys and revocations failed; the known ones stay in use");
                }
                failing = true;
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
    if data.metadata().set_up {
        return Ok(());
    }
    let file = data.path.join("admin.json");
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

/// Creates the administrator's account, unless there is one. The password is returned and stored only as a hash.
///
/// # Errors
/// When `users` refuses.
pub async fn set_up_account(
    client: &Client,
    credentials: &dyn Credentials,
) -> anyhow::Result<Option<AdministratorSignIn>> {
    // No mail reaches this domain (RFC 2606), so nobody can take the account over by resetting its password.
    let email = "admin@auberge.invalid".to_owned();
    let password = token::random_secret("");
    let password_hash = hash_password(password.clone()).await?;
    let request =
        CreateAdministrator { email: email.clone(), name: "Administrator".to_owned(), password_hash };
    let created = until_ready(|| async {
        let token = credentials.service_token("users", None).await.map_err(Failure::Unavailable)?;
        client.call(&Call::bearer(token, Duration::from_secs(10)), request.clone()).await
    });
    Ok(created.await?.map(|_| AdministratorSignIn { email, password }))
}

#[cfg(feature = "users")]
async fn hash_password(password: String) -> anyhow::Result<String> {
    let salt: [u8; 16] = rand::random();
    Ok(tokio::task::spawn_blocking(move || users::password::hash(&password, salt)).await?)
}

#[cfg(not(feature = "users"))]
async fn hash_password(_: String) -> anyhow::Result<String> {
    anyhow::bail!("this program was built without `users`: initialise the cluster on another node")
}

/// Retries while a group has no leader yet.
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
            Err(Failure::Unavailable(Unavailable { why: Why::NoLeader, .. }))
                if begun.elapsed() < FIRST_START_MAX =>
            {
                tokio::time::sleep(RETRY).await;
            }
            Err(Failure::Refused(refusal)) => return Err(anyhow!("refused: {refusal}")),
            Err(failure) => return Err(anyhow!("{failure}")),
        }
    }
}
