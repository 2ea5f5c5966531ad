//! `auberge doctor`.

use std::path::PathBuf;

use anyhow::bail;
use clap::Args;
use console::style;
use local_files::Installation;

use super::CommonArguments;
use super::{check, output};
use server::doctor::{self, Check, Patient, Verdict};
use server::settings::{self, stored};

/// Check the settings, disk, groups, clock, certificate, public address, mail, bank and backups, and say what to do about each.
///
/// A running server checks its own settings. If it does not answer, those of --config and of the data directory are checked. The exit
/// code is 1 if a check fails; warnings do not count. The store is not changed.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The settings file of the server [default: AUBERGE_CONFIG, or the package's].
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    #[command(flatten)]
    common: CommonArguments,
}

/// Runs the command.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    let target = &arguments.common.target;
    let installation = target.installation(arguments.config.as_deref());
    let is_remote = target.is_remote();
    // Another server, such as the original of a copy, may answer at the address of a stopped one.
    let asked: anyhow::Result<Vec<Check>> =
        if is_remote || admin_client::running_node(&installation).is_some() {
            async { target.sign_in_without_quorum().await?.get(doctor::PATH).await }.await
        } else {
            Err(anyhow::anyhow!("it is not running"))
        };
    let checks = match (asked, installation.store()) {
        (Ok(checks), _) => checks,
        (Err(error), Err(missing)) => return Err(if is_remote { error } else { missing }),
        (Err(error), Ok(data)) => {
            eprintln!("Checking {} without the server: {error:#}", installation.data.display());
            let url = admin_client::url_of(&target.admin_file());
            without_server(&installation, data, url).await.unwrap_or_else(|error| {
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
    if arguments.common.json {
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

/// `data` is the directory of the first node. `url` is the address of the last start, which flags may have set.
async fn without_server(
    installation: &Installation,
    data: PathBuf,
    url: Option<String>,
) -> anyhow::Result<Vec<Check>> {
    let key = token::ClusterKey::load(&data.join("cluster.key")).ok();
    let stored = key.as_ref().map(|key| stored::load(&data, key).1).unwrap_or_default();
    let mut settings = settings::load(installation.config.as_deref())?.with_stored(&stored)?;
    settings.backups.folder.get_or_insert_with(|| installation.data.join("scheduled-backups"));
    let http = &mut settings.http;
    if let Some(url) = url.filter(|_| http.domain.is_none() && http.public_url.is_none()) {
        let has_domain = url.starts_with("https://") && server::acme::files(&data).certificate.exists();
        http.domain = reqwest::Url::parse(&url)?.host_str().filter(|_| has_domain).map(str::to_owned);
        http.public_url = Some(url);
    }
    let is_paused =
        server::data_dir::read(&data).ok().flatten().is_some_and(|metadata| metadata.effects_held);
    let damaged_in = |node: &PathBuf| check::damaged_stores(node);
    let bad_groups =
        tokio::task::block_in_place(|| installation.nodes().iter().flat_map(damaged_in).collect());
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
