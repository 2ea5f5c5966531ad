//! `auberge keys list|rotate|withdraw|cluster`.

use clap::Subcommand;
use reqwest::Method;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::CommonArguments;
use crate::commands::cluster::moves::segment;
use crate::commands::{cluster_key, output};
use admin_client::Target;

/// Commands for the keys that sign access tokens and ID tokens.
#[derive(Debug, Subcommand)]
pub enum Arguments {
    /// List the signing keys whose tokens are accepted.
    List(CommonArguments),
    /// Generate a signing key, which replaces the active one after a minute.
    ///
    /// Tokens that the previous key signed stay valid until they expire, so nobody is signed out. Keys also rotate automatically
    /// every 30 days.
    Rotate(CommonArguments),
    /// Withdraw a signing key that may have leaked. Tokens that it signed become invalid immediately.
    Withdraw {
        /// The key's id, from `auberge keys list`.
        key: String,
        #[command(flatten)]
        target: Target,
    },
    /// Create the key with which emails are signed (DKIM), unless its file exists, and print the DNS records for it.
    ///
    /// This is for mail that the settings file configures: name the file in AUBERGE_MAIL__DKIM_KEY_FILE. Mail that is set up in the browser
    /// gets a key by itself.
    Dkim {
        /// The file of the private key.
        file: std::path::PathBuf,
        /// The settings file, for `from` and `dkim_selector` of [mail].
        #[arg(long, value_name = "FILE")]
        config: Option<std::path::PathBuf>,
        /// Print JSON.
        #[arg(long)]
        json: bool,
    },
    /// Rotate the cluster key, which protects links, sessions, stored secrets and backups.
    #[command(subcommand)]
    Cluster(cluster_key::Arguments),
}

#[derive(Serialize, Deserialize)]
struct Keys {
    items: Vec<Key>,
}

#[derive(Serialize, Deserialize)]
struct Key {
    id: String,
    purpose: String,
    state: String,
    active_from: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    retired_at: Option<String>,
}

/// Runs the command.
///
/// # Errors
/// When the server cannot be reached, or refuses.
pub async fn run(arguments: Arguments) -> anyhow::Result<()> {
    match arguments {
        Arguments::List(CommonArguments { json, target }) => {
            show(&target.sign_in().await?.get("/v1/keys").await?, json)
        }
        Arguments::Rotate(CommonArguments { json, target }) => {
            show(&target.sign_in().await?.post("/v1/keys", &json!({})).await?, json)
        }
        Arguments::Dkim { file, config, json } => dkim(&file, config.as_deref(), json),
        Arguments::Cluster(arguments) => cluster_key::run(arguments),
        Arguments::Withdraw { key, target } => {
            let server = target.sign_in().await?;
            let path = format!("/v1/keys/{}", segment(&key)?);
            admin_client::send::<Value>(server.request(Method::DELETE, &path)).await?;
            println!("{key} is withdrawn: tokens that it signed become invalid within seconds");
            Ok(())
        }
    }
}

fn show(keys: &Keys, json: bool) -> anyhow::Result<()> {
    if json {
        return output::print_json(&keys.items);
    }
    let row = |key: &Key| {
        let retired_at = key.retired_at.clone().unwrap_or_default();
        vec![
            key.id.clone(),
            key.purpose.replace('_', " "),
            key.state.clone(),
            key.active_from.clone(),
            retired_at,
        ]
    };
    let columns = ["key", "signs", "state", "active from", "retired at"];
    output::print_table(&columns, keys.items.iter().map(row).collect())
}

fn dkim(file: &std::path::Path, config: Option<&std::path::Path>, json: bool) -> anyhow::Result<()> {
    let mut settings = server::settings::load(config)?;
    anyhow::ensure!(
        settings.fixed_in("mail").contains("from"),
        "the key is for the sender's domain: set `from` in [mail], and name the file with --config"
    );
    if !file.exists() {
        local_files::write_private(&std::path::absolute(file)?, server::mail::new_dkim_key()?.as_bytes())?;
    }
    settings.mail.dkim_key = Some(edge::text_file::read(file)?);
    server::mail::dkim(&settings)?;
    if json {
        let records = server::mail::dns_records(&settings).into_iter();
        return output::print_json(
            &records.map(|(name, value)| json!({"name": name, "value": value})).collect::<Vec<_>>(),
        );
    }
    println!(
        "Set AUBERGE_MAIL__DKIM_KEY_FILE={}, and add these TXT records. Keep a _dmarc record that you have.\n",
        file.display()
    );
    for (name, value) in server::mail::dns_records(&settings) {
        println!("{name}\n  {value}");
    }
    Ok(())
}
