//! `auberge health`: whether a server answers and serves, for containers, units and scripts.

use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context, bail};
use clap::Args;
use local_files::Installation;
use reqwest::Url;

use super::output;
use super::process::Incomplete;

/// Timeout of the request.
const TIMEOUT: Duration = Duration::from_secs(5);

/// Check whether a server is ready for requests: exit code 0 if it is, and 1 otherwise. On the server's own machine, the exit code is 3 if it
/// serves but has a problem, such as failing backups or a damaged group. Needs no credentials.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The server's data directory [default: AUBERGE_DATA, ./auberge-data, or the package's].
    #[arg(long, value_name = "DIR")]
    data: Option<PathBuf>,
    /// The server's address [default: AUBERGE_URL, or the one in the data directory]. On loopback any certificate is accepted, because
    /// certificates do not contain this address.
    #[arg(long, value_name = "URL")]
    url: Option<String>,
    /// Check only whether the process answers: a node also answers before its cluster is initialised.
    #[arg(long)]
    live: bool,
    /// Check only whether it serves anything, for supervisors that restart it otherwise.
    #[arg(long, conflicts_with = "live")]
    ready: bool,
    /// Print JSON: the `status` (`ok`, `degraded` or `down`, as the exit code) and a `detail`.
    #[arg(long)]
    json: bool,
}

/// Runs the command.
///
/// # Errors
/// When the server does not answer, or is not ready; the reason, on its own machine.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let json = arguments.json;
    let health = ask(arguments).await;
    let (status, detail) = match &health {
        Ok(text) => ("ok", text.clone()),
        Err(error) => (if error.is::<Incomplete>() { "degraded" } else { "down" }, format!("{error:#}")),
    };
    if json || health.is_ok() {
        output::print_either(json, &serde_json::json!({"status": status, "detail": detail}), &detail)?;
    }
    health.map(drop)
}

async fn ask(arguments: Arguments) -> anyhow::Result<String> {
    let Arguments { data, url, live, ready, .. } = arguments;
    let given = url.or_else(|| std::env::var("AUBERGE_URL").ok().filter(|_| data.is_none()));
    let is_own = given.is_none();
    let url = match given {
        Some(url) => url,
        None => admin_client::local_url(&Installation::find(data.as_deref(), None)).await?,
    };
    let url = Url::parse(&url).with_context(|| format!("{url} is not a URL"))?;
    let url = url.join(if live { "/healthz" } else { "/readyz" })?;
    let http = reqwest::Client::builder()
        .timeout(TIMEOUT)
        .tls_danger_accept_invalid_certs(is_own || is_loopback(&url));
    let response = http.build()?.get(url.clone()).send().await;
    let response = response.with_context(|| format!("no response from {url}"))?;
    let text = admin_client::body_of(response).await?;
    let text = String::from_utf8_lossy(&text);
    if text.is_empty() {
        bail!("{url} is not an Auberge server");
    }
    if let Some(notice) = text.strip_prefix("ready: ").filter(|_| !ready) {
        return Err(Incomplete(format!("the server is ready, but {}", notice.trim_end())).into());
    }
    Ok(text.trim_end().to_owned())
}

fn is_loopback(url: &Url) -> bool {
    let host = url.host_str().unwrap_or_default().trim_matches(['[', ']']);
    host == "localhost" || host.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn certificates_of_other_machines_are_verified() {
        for (url, loopback) in [
            ("https://127.0.0.1:8443", true),
            ("https://[::1]:8443/readyz", true),
            ("https://localhost", true),
            ("https://10.0.0.1", false),
            ("https://127.0.0.1.example", false),
        ] {
            assert_eq!(is_loopback(&url.parse().unwrap()), loopback, "{url}");
        }
    }
}
