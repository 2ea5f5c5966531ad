//! `auberge restore`.

use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};

use anyhow::{Context, bail};
use clap::Args;
use local_files::Installation;
use serde_json::Value;

use super::backup_source::{BackupSource, OpenSource};
use super::cluster::init;
use admin_client::Target;
use server::backups::catalogue::readable;
use server::backups::recovery_file::RecoveryFile;
use server::cluster_node::init::InitRequest;
use server::damage::{Remedies, root_of};
use server::{data_dir, restore, rollback, settings, take_over};

const ERASED_HINT: &str = "Personal data that was erased after this backup is back: repeat those erasures with `auberge privacy erase`.";

/// Restore a backup into an empty data directory: of a single node, or of the first node of a new cluster, which may be running and waiting
/// for `cluster init`. Emails and payments of the restored store are paused until it takes over, because the original may still run.
///
/// After losing every machine: auberge restore --recovery FILE --take-over --serve
///
/// With --in-place, a stopped server goes back to a backup in its own directory. With --group, one damaged group of channels, events, pdf,
/// search or ui does, and all other groups stay as they are.
///
/// With --shards, services get another number of shards than they had: this is how a service that is close to its limit is
/// divided.
#[derive(Debug, Args)]
pub struct Arguments {
    #[command(flatten)]
    source: BackupSource,
    /// The directory that `run` has found.
    #[arg(skip)]
    data: PathBuf,
    /// Create a directory for `auberge serve --nodes N`.
    #[arg(long)]
    nodes: bool,
    /// Restore a service (payments, reservations or ui) with a different number of shards, up to 1024; may be repeated. Change
    /// the number in the settings file, too.
    #[arg(long, value_name = "SERVICE=N", value_delimiter = ',', value_parser = shards_of)]
    shards: Vec<(String, u16)>,
    /// Let this store send emails and act on the bank in place of the original, which you must have stopped. Without a backup, this
    /// applies to a store that was restored or copied before.
    #[arg(long)]
    take_over: bool,
    /// Go on as `auberge serve`, with the domain, the address and the settings in the recovery file.
    #[arg(long)]
    serve: bool,
    /// The settings file of the server, for --serve and --group [default: AUBERGE_CONFIG, or the package's].
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// Replace the store of a stopped server, and keep the old one in its folder `damaged`. Without a backup, the server's scheduled
    /// backups are used.
    #[arg(long, conflicts_with_all = ["nodes", "shards", "serve", "group", "running"])]
    in_place: bool,
    /// Restore only this group, such as search/0, into the existing data directory. A running server starts again with it. Without a
    /// backup, the server's scheduled backups are used.
    #[arg(long, value_name = "GROUP", conflicts_with_all = ["nodes", "shards", "take_over", "serve"])]
    group: Option<String>,
    /// Start that group without any data, if there is no backup of it.
    #[arg(long, requires = "group", conflicts_with_all = ["place", "recovery"])]
    empty: bool,
    /// Take over with a running server or cluster.
    #[arg(long, requires = "take_over", conflicts_with_all = ["place", "recovery", "serve"])]
    running: bool,
    #[command(flatten)]
    target: Target,
}

impl Arguments {
    pub(super) fn installation(&self) -> Installation {
        self.target.installation(self.config.as_deref())
    }

    /// The backup that is named, or else the scheduled backups of a store.
    fn source_or_backups_of(&self, store: &Path) -> anyhow::Result<OpenSource> {
        match self.source.is_given() {
            true => self.source.open(),
            false => {
                OpenSource::of_store(store, self.installation().config_of_nodes().as_deref(), &self.source)
            }
        }
    }
}

/// Runs the command.
pub async fn run(mut arguments: Arguments) -> anyhow::Result<()> {
    let installation = arguments.installation();
    arguments.data.clone_from(&installation.data);
    if arguments.running {
        let server = arguments.target.sign_in().await?;
        let _: Value = server.post("/v1/cluster/release-effects", &Value::Null).await?;
        println!(
            "The server goes on with the data that it has. A newer backup, if there is one, is not used but kept: `auberge backup list` \
             shows how to restore it."
        );
        println!(
            "emails and payments are released. An original with the same account at the bank stops within 15 minutes, and one with the \
             same target of backups within 30 s; any other cannot notice that it was replaced: stop it"
        );
        return Ok(());
    }
    if let Some(group) = &arguments.group {
        return restore_group(&arguments, group).await;
    }
    if arguments.in_place {
        return restore_in_place(&arguments).await;
    }
    if !arguments.source.is_given() && (!arguments.take_over || !arguments.shards.is_empty()) {
        bail!("name a backup: an archive, a folder, s3://BUCKET/PREFIX, or a recovery file with --recovery");
    }
    if !arguments.source.is_given() {
        installation.store()?;
    }
    if let Some(config) = &installation.config {
        // Before a restore that may take long.
        settings::load(Some(config))?;
    }
    let source = arguments.source.is_given().then(|| arguments.source.open()).transpose()?;
    let is_waiting = is_waiting_node(&arguments.data);
    if let Some(source) = &source {
        restore(&arguments, source, is_waiting).await?;
        if is_waiting {
            return Ok(());
        }
    }
    let store = if arguments.nodes { arguments.data.join("n1") } else { arguments.data.clone() };
    let warning = take_over::warning(&store);
    if arguments.take_over {
        tokio::task::block_in_place(|| take_over::take_over(&store))?;
        println!("emails and payments are released; {warning}");
    } else if !arguments.nodes {
        println!(
            "Updates of portals, backups, emails and payments are paused until you start it with `auberge serve --take-over`; {warning}"
        );
    }
    let recovery = source.and_then(|source| source.recovery);
    let config = match (&arguments.config, &recovery) {
        (None, Some(recovery)) => recovered_settings(&arguments, recovery)?,
        (config, _) => config.clone(),
    };
    let serve = serve_arguments(&arguments, recovery.as_ref(), config.as_deref());
    if arguments.serve {
        return Err(std::process::Command::new(local_files::own_program()).args(serve).exec())
            .context("starting the server");
    }
    if installation.is_package() {
        if let Some(file) = config.filter(|file| Some(file) != installation.config.as_ref()) {
            println!(
                "The package's service does not read {}: copy what you need into its settings.",
                file.display()
            );
        }
        println!("Start it with `systemctl enable --now auberge`.");
        return Ok(());
    }
    let serve: Vec<_> = serve.iter().map(|word| admin_client::quoted(word)).collect();
    println!("Start it with `auberge {}`, or as the first node of a cluster.", serve.join(" "));
    Ok(())
}

/// Whether a node runs in the directory, and has no cluster yet.
fn is_waiting_node(data: &Path) -> bool {
    let node = data_dir::read(data).ok().flatten().and_then(|metadata| metadata.node);
    node.is_some_and(|node| !node.joined) && store::is_locked(data)
}

async fn restore(arguments: &Arguments, source: &OpenSource, is_waiting: bool) -> anyhow::Result<()> {
    let data = &arguments.data;
    let shards = arguments.shards.iter().cloned().collect();
    if !is_waiting {
        restore::check_is_empty(data)?;
    }
    // Not in the folder for temporary files, which is often small.
    std::fs::create_dir_all(data).with_context(|| format!("creating {}", data.display()))?;
    let scratch = tempfile::Builder::new().prefix("download-").tempdir_in(data)?;
    let fetched = source.fetch(scratch.path()).await?;
    fetched.damaged.iter().for_each(|sentence| println!("warning: {sentence}, and was not used"));
    source.print_groups_behind(&fetched.source)?;
    let point = fetched.source.complete_until(&source.key)?;
    let key = source.key_file.path();
    if is_waiting {
        let request = InitRequest {
            restore: Some(fetched.source),
            take_over: arguments.take_over,
            shards,
            ..InitRequest::default()
        };
        let made = init::request_init(data, None, &request).await?;
        println!(
            "The cluster {} is restored, and serves at {}/ with {}.",
            made.cluster,
            made.url,
            made.nodes.join(", ")
        );
        if made.effects_held {
            println!("{}", init::RESTORED_HINT);
        }
    } else {
        let restore = if arguments.nodes { restore::restore_nodes } else { restore::restore };
        let progress = admin_client::progress::bar(0, "bytes");
        println!(
            "{}",
            tokio::task::block_in_place(|| restore(&fetched.source, key, data, &shards, &progress))?
        );
    }
    print_lost_period(point);
    Ok(())
}

fn print_lost_period(point: Option<protocol::Timestamp>) {
    if let Some(point) = point {
        println!(
            "It has everything until {}. The lost period is from then until now, {}.\nAfter the take-over, its card payments are read from \
             the bank and listed for staff at /operate, and by `auberge findings list`.\nIf you expected more, check whether backups went to \
             another target later, which a newer recovery file names.",
            readable(point),
            readable(protocol::Timestamp::wall_clock())
        );
    }
    println!("{ERASED_HINT}");
}

async fn restore_in_place(arguments: &Arguments) -> anyhow::Result<()> {
    if store::is_locked(&arguments.data) {
        eprintln!("Waiting for the server to stop …");
    }
    let stopped = tokio::task::block_in_place(|| restore::StoppedStore::lock(&arguments.data))?;
    let store = stopped.store.clone();
    let source = arguments.source_or_backups_of(&store)?;
    let scratch = restore::scratch_in(&store)?;
    let fetched =
        source.fetch(scratch.path()).await.context("no backup was read, and nothing was changed")?;
    fetched.damaged.iter().for_each(|sentence| println!("warning: {sentence}, and was not used"));
    source.print_groups_behind(&fetched.source)?;
    let start = Remedies::of_stopped(&store).start();
    let progress = admin_client::progress::bar(0, "bytes");
    let kept =
        tokio::task::block_in_place(|| stopped.replace(&fetched.source, source.key_file.path(), &progress))?;
    drop(stopped);
    println!(
        "The backup is restored. The old store is in {}: delete it when all is well. If it was damaged, check the disk.",
        kept.display()
    );
    print_lost_period(fetched.source.complete_until(&source.key)?);
    if arguments.take_over {
        tokio::task::block_in_place(|| take_over::take_over(&store))?;
    } else {
        println!("Updates of portals, backups, emails and payments are paused until it takes over.");
    }
    if let Some(recovery) = &source.recovery {
        offer_settings(arguments, recovery)?;
    }
    println!("Start it with `{start}`.");
    Ok(())
}

/// Recovers the original's settings, unless the installation has them. A new machine that was started by mistake has only a store.
fn offer_settings(arguments: &Arguments, recovery: &RecoveryFile) -> anyhow::Result<()> {
    let own = arguments.installation().config_of_nodes();
    if own.as_ref().and_then(|own| std::fs::read_to_string(own).ok()) == recovery.settings {
        return Ok(());
    }
    if let Some(file) = recovered_settings(arguments, recovery)?.filter(|file| Some(file) != own.as_ref()) {
        println!(
            "This server's settings differ from those of the recovery file, and it does not read {}: copy what you need from there.",
            file.display()
        );
    }
    Ok(())
}

async fn restore_group(arguments: &Arguments, group: &str) -> anyhow::Result<()> {
    let node = arguments.installation().store()?;
    let data = node.as_path();
    let metadata = data_dir::read(data)?
        .with_context(|| format!("{} has no store: name yours with --data", data.display()))?;
    let source = arguments.source_or_backups_of(data)?;
    let scratch = restore::scratch_in(data)?;
    let fetched = match arguments.empty {
        true => None,
        false => Some(
            source
                .fetch(scratch.path())
                .await
                .context("no backup was read (--empty starts the group without one)")?,
        ),
    };
    let backup = fetched.as_ref().map(|fetched| &fetched.source);
    let point = tokio::task::block_in_place(|| rollback::stage(data, &source.key, group, backup))?;
    let state = match point {
        Some(point) => format!("its state of {}", readable(point)),
        None if arguments.empty => "an empty state".to_owned(),
        None => "its state in the archive".to_owned(),
    };
    println!("{group} goes back to {state} at the next start; a running server starts again by itself.");
    if let Some(node) = metadata.node {
        let recover = format!("cluster recover {group} --on {} --accept-data-loss", node.name);
        let recover = Installation::of(&root_of(data)).command(&recover);
        if super::restarted::wait(&arguments.target, data, group).await {
            println!("{} has started again. Now run `{recover}`.", node.name);
        } else {
            println!("When {} has started again, run `{recover}`.", node.name);
        }
    }
    if !arguments.empty {
        println!("{ERASED_HINT}");
    }
    Ok(())
}

/// Writes the settings of the original into the data directory, and returns their file. Refuses --serve if they must be edited first:
/// without them, the server would lack its target of backups.
fn recovered_settings(arguments: &Arguments, recovery: &RecoveryFile) -> anyhow::Result<Option<PathBuf>> {
    let local = recovery.settings_of_local_cluster();
    let file = arguments.data.join("recovered.toml");
    let Some(text) = local.as_ref().or(recovery.settings.as_ref()) else {
        return Ok(None);
    };
    local_files::write_private(&file, text.as_bytes())?;
    let obstacle = if (recovery.nodes > 0 && local.is_none()) || !arguments.shards.is_empty() {
        Some("their nodes, addresses and shards may differ now".to_owned())
    } else {
        settings::load(Some(&file)).err().map(|error| format!("{error:#}"))
    };
    let Some(why) = obstacle else {
        // The package's unit reads no other file.
        let installation = arguments.installation();
        let own = installation
            .config
            .as_deref()
            .filter(|own| installation.is_package() && replace_sample(own, text));
        own.iter().for_each(|own| println!("The settings of the original are now in {}.", own.display()));
        return Ok(Some(own.map_or(file, Path::to_owned)));
    };
    let advice = format!("The settings of the original are in {}. Check them: {why}", file.display());
    if arguments.serve {
        let serve = serve_arguments(arguments, Some(recovery), Some(&file));
        let serve: Vec<_> = serve.iter().map(|word| admin_client::quoted(word)).collect();
        bail!("the store is restored, but not started. {advice}. Then run `auberge {}`", serve.join(" "));
    }
    println!("{advice}");
    Ok(Some(file))
}

/// Writes settings into a file that nobody has edited, and returns whether it did. The file keeps its owner and mode.
fn replace_sample(file: &Path, text: &str) -> bool {
    let is_sample =
        std::fs::read_to_string(file).is_ok_and(|found| found == include_str!("../../cluster.toml"));
    is_sample && std::fs::write(file, text).and_then(|()| std::fs::File::open(file)?.sync_all()).is_ok()
}

/// The command that serves the restored store as the original was served.
fn serve_arguments(
    arguments: &Arguments,
    recovery: Option<&RecoveryFile>,
    config: Option<&Path>,
) -> Vec<String> {
    let usual = |http: &std::net::SocketAddr| {
        *http == settings::Http::default().address || (http.port() == 443 && http.ip().is_unspecified())
    };
    let nodes = recovery.map(|recovery| recovery.nodes).filter(|nodes| *nodes > 1).unwrap_or(3);
    let options = [
        ("--data", Some(arguments.data.display().to_string())),
        ("--config", config.map(|config| config.display().to_string())),
        ("--domain", recovery.and_then(|recovery| recovery.domain.clone())),
        (
            "--http",
            recovery.map(|recovery| recovery.http).filter(|http| !usual(http)).map(|http| http.to_string()),
        ),
        ("--nodes", arguments.nodes.then(|| nodes.to_string())),
    ];
    let given = options.into_iter().filter_map(|(name, value)| Some([name.to_owned(), value?]));
    ["serve".to_owned()].into_iter().chain(given.flatten()).collect()
}

/// Reads `reservations=32`.
///
/// # Errors
/// When it has another form.
pub fn shards_of(text: &str) -> Result<(String, u16), String> {
    let (service, shards) = text.split_once('=').unwrap_or((text, ""));
    let shards = shards.parse().map_err(|_| "write the service and its number of shards: reservations=32")?;
    Ok((service.to_owned(), shards))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn recovered_settings_replace_only_the_sample() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, include_str!("../../cluster.toml")).unwrap();
        assert!(replace_sample(file.path(), "[mail]") && !replace_sample(file.path(), "[http]"));
        assert_eq!(std::fs::read_to_string(&file).unwrap(), "[mail]");
    }
}
