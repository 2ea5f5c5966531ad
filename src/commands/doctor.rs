//! `auberge doctor`.

use std::path::PathBuf;

use anyhow::bail;
use clap::Args;
use console::style;

use super::{check, output};
use admin_client::Target;
use server::doctor::{self, Check, Patient, Verdict};
use server::settings::{self, stored};

/// Check the settings, disk, groups, clock, certificate, public address, mail, bank and backups, and say what to do about each.
///
/// A running server checks its own settings. If it does not answer, those of --config and of the data directory are checked. The exit
/// code is 1 if a check fails; warnings do not count.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The data directory.
    #[arg(long, value_name = "DIR", default_value = "./auberge-data")]
    data: PathBuf,
    /// The settings file of the server.
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// The administrator's file [default: the one in the data directory].
    #[arg(long, value_name = "FILE")]
    admin: Option<PathBuf>,
    /// The server's address [default: the one in that file].
    #[arg(long, value_name = "URL")]
    url: Option<String>,
    /// Print JSON.
    #[arg(long)]
    json: bool,
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let admin = arguments.admin.clone().unwrap_or_else(|| arguments.data.join("admin.json"));
    let target = Target::at(Some(admin.clone()), arguments.url.clone());
    let checks = match async { target.sign_in_without_quorum().await?.get(doctor::PATH).await }.await {
        Ok(checks) => checks,
        Err(error) => {
            eprintln!("Checking without the server: {error:#}");
            without_server(&arguments, admin_client::url_of(&admin)).await.unwrap_or_else(|error| {
                let advice = "correct them; `auberge config check FILE` checks a file again".to_owned();
                vec![Check {
                    name: "settings".to_owned(),
                    verdict: Verdict::Failed,
                    finding: format!("{error:#}"),
                    advice,
                }]
            })
        }
    };
    if arguments.json {
        output::print_json(&serde_json::json!({ "checks": checks }))?;
    } else {
        checks.iter().for_each(print);
    }
    let failed: Vec<&str> =
        checks.iter().filter(|check| check.verdict == Verdict::Failed).map(|check| &*check.name).collect();
    if !failed.is_empty() {
        bail!("failed: {}", failed.join(", "));
    }
    Ok(())
}

/// `url` is the address of the last start, which flags may have set.
async fn without_server(arguments: &Arguments, url: Option<String>) -> anyhow::Result<Vec<Check>> {
    let first_node = arguments.data.join(server::data_dir::SINGLE_NODE_NAME);
    let data = if first_node.is_dir() { first_node } else { arguments.data.clone() };
    let key = token::ClusterKey::load(&data.join("cluster.key")).ok();
    let stored = key.as_ref().map(|key| stored::load(&data, key).1).unwrap_or_default();
    let mut settings = settings::load(arguments.config.as_deref())?.with_stored(&stored)?;
    settings.backups.folder.get_or_insert_with(|| arguments.data.join("scheduled-backups"));
    let http = &mut settings.http;
    if let Some(url) = url.filter(|_| http.domain.is_none() && http.public_url.is_none()) {
        let has_domain = url.starts_with("https://") && server::acme::files(&data).certificate.exists();
        http.domain = reqwest::Url::parse(&url)?.host_str().filter(|_| has_domain).map(str::to_owned);
        http.public_url = Some(url);
    }
    let is_paused =
        server::data_dir::read(&data).ok().flatten().is_some_and(|metadata| metadata.effects_held);
    let bad_groups = tokio::task::block_in_place(|| check::damaged_stores(&data));
    Ok(Patient { settings, data, key, failing: replica::FailingChecks::new(), is_paused, bad_groups }
        .examine()
        .await)
}

fn print(check: &Check) {
    let verdict = match check.verdict {
        Verdict::Ok => style("ok     ").green(),
        Verdict::Warning => style("warning").yellow(),
        Verdict::Failed => style("FAILED ").red(),
    };
    println!("{verdict} {:<12} {}", check.name, check.finding);
    if !check.advice.is_empty() {
        println!("{:20} → {}", "", check.advice);
    }
}
