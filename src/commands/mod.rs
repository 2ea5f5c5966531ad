//! The command line: one file per command. Commands reach a running server through [`admin_client`], or run one from
//! [`server`].

mod admin;
mod backup;
mod backup_source;
mod bank;
mod cert;
mod check;
mod client;
mod cluster;
mod cluster_key;
mod config;
mod doctor;
mod export;
mod findings;
mod health;
mod hotels;
mod import;
mod keys;
mod login;
mod node;
mod openapi;
mod output;
mod owner;
mod privacy;
pub mod process;
mod restarted;
mod restore;
mod serve;
mod shell;
mod upgrade;
mod user;

use std::path::{Path, PathBuf};

use admin_client::Target;
use clap::{Args, Parser};
use local_files::Installation;

/// The booking site, front desk and books of a hotel, in one program.
#[derive(Debug, Parser)]
#[command(name = "auberge", version, max_term_width = 80, styles = output::HELP)]
pub enum Command {
    /// Run everything on this machine.
    Serve(serve::Arguments),
    /// Run one node of a cluster.
    Node(node::Arguments),
    /// Initialise and operate a cluster.
    #[command(subcommand)]
    Cluster(cluster::Arguments),
    /// Run a standalone sandbox bank for a test cluster to share.
    Bank(bank::Arguments),
    Hotels(hotels::Arguments),
    /// Import your own data into a running server.
    #[command(subcommand)]
    Import(import::Arguments),
    /// Write everything that a hotel owns into a folder, as JSON, CSV, PDF and JPEG files. `auberge import folder` reads it.
    Export(export::Arguments),
    /// Sign in as yourself with a code that you type into a browser. Commands then act as you.
    Login(login::Login),
    /// Sign out, on this machine and on the server.
    Logout(login::Logout),
    /// Manage OAuth clients for partners and SDKs.
    #[command(subcommand)]
    Client(client::Arguments),
    /// Manage the keys that sign access tokens and emails, and the cluster key.
    #[command(subcommand)]
    Keys(keys::Arguments),
    /// Recover administrator access. Run this on a node's machine.
    #[command(subcommand)]
    Admin(admin::Arguments),
    /// Manage accounts and their roles.
    #[command(subcommand)]
    User(user::Arguments),
    /// Export or erase a guest's personal data.
    #[command(subcommand)]
    Privacy(privacy::Arguments),
    /// Check whether this installation is fit for real guests, and say what to do.
    Doctor(doctor::Arguments),
    /// Check every invariant of a store or of a running server.
    Check(check::Arguments),
    /// Check whether a server is ready for requests, for containers and scripts.
    Health(health::Arguments),
    /// Print a service's OpenAPI document, or the combined one.
    Openapi(openapi::Arguments),
    /// Create an encrypted archive of all stores, and list or verify backups.
    #[command(subcommand)]
    Backup(backup::Arguments),
    /// Restore a backup into an empty data directory, for a single node or a new cluster's first node.
    Restore(restore::Arguments),
    Upgrade(upgrade::Arguments),
    /// List the payments and guests that a recovery or restore has affected, and act on them.
    #[command(subcommand)]
    Findings(findings::Arguments),
    /// Manage the cluster's certificate authority and its nodes' certificates.
    #[command(subcommand)]
    Cert(cert::Arguments),
    /// Check settings.
    #[command(subcommand)]
    Config(config::Arguments),
    /// Print the script that completes these commands in a shell.
    Completions(shell::Completions),
    /// Write the manual pages.
    Manual(shell::Manual),
    /// Print the licences of this program and of the third-party code, fonts and data in it.
    Licenses,
}

/// The options of most commands that call a server.
#[derive(Debug, Args)]
pub struct CommonArguments {
    /// Print JSON.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    target: Target,
}

impl Command {
    /// Whether the command runs a server, until it is stopped.
    #[must_use]
    pub fn is_server(&self) -> bool {
        matches!(self, Self::Serve(_) | Self::Node(_))
    }

    /// Whether the command restores a backup for a trial, which it may do beside the server.
    #[must_use]
    pub fn is_drill(&self) -> bool {
        matches!(self, Self::Backup(backup::Arguments::Verify { drill: true, .. }))
    }

    /// If root runs a command that writes to a data directory, switches to that directory's owner. Call it before any thread starts.
    ///
    /// # Errors
    /// When the system does not allow it.
    pub fn become_owner(&self) -> anyhow::Result<()> {
        let data = rustix::process::geteuid().is_root().then(|| self.written_directory()).flatten();
        data.map_or(Ok(()), |data| owner::become_owner_of(&data))
    }

    /// The data directory that the command may write to.
    fn written_directory(&self) -> Option<PathBuf> {
        match self {
            Self::Serve(arguments) => Some(arguments.installation().data),
            Self::Node(arguments) => Some(arguments.installation().data),
            Self::Restore(arguments) => Some(arguments.installation().data),
            Self::Bank(arguments) => Some(arguments.data.clone()),
            Self::Upgrade(arguments) => arguments.written_directory(),
            Self::Cluster(arguments) => arguments.written_directory(),
            Self::Admin(admin::Arguments::Recover(recover)) => recover.data_directory().ok(),
            Self::Client(client::Arguments::Rotate { common, .. }) => {
                let file = common.target.admin_file().canonicalize().ok()?;
                file.parent().map(Path::to_owned)
            }
            // The server reads the key that this writes.
            Self::Keys(keys::Arguments::Dkim { .. }) => Installation::find(None, None).store().ok(),
            Self::Client(_)
            | Self::Keys(_)
            | Self::Hotels(_)
            | Self::Import(_)
            | Self::Export(_)
            | Self::Login(_)
            | Self::Logout(_)
            | Self::User(_)
            | Self::Privacy(_)
            | Self::Doctor(_)
            | Self::Check(_)
            | Self::Health(_)
            | Self::Openapi(_)
            | Self::Backup(_)
            | Self::Findings(_)
            | Self::Cert(_)
            | Self::Config(_)
            | Self::Completions(_)
            | Self::Manual(_)
            | Self::Licenses => None,
        }
    }

    /// Runs the command.
    ///
    /// # Errors
    /// When the command is refused or fails.
    pub async fn run(self) -> anyhow::Result<()> {
        match self {
            Self::Serve(arguments) => serve::run(arguments).await,
            Self::Node(arguments) => node::run(arguments).await,
            Self::Cluster(arguments) => cluster::run(arguments).await,
            Self::Bank(arguments) => bank::run(arguments).await,
            Self::Export(arguments) => export::run(arguments).await,
            Self::Hotels(arguments) => hotels::run(arguments).await,
            Self::Import(arguments) => import::run(arguments).await,
            Self::Login(arguments) => login::login(arguments).await,
            Self::Logout(arguments) => login::logout(arguments).await,
            Self::Client(arguments) => client::run(arguments).await,
            Self::Keys(arguments) => keys::run(arguments).await,
            Self::Admin(arguments) => admin::run(arguments).await,
            Self::User(arguments) => user::run(arguments).await,
            Self::Privacy(arguments) => privacy::run(arguments).await,
            Self::Check(arguments) => check::run(arguments).await,
            Self::Health(arguments) => health::run(arguments).await,
            Self::Openapi(arguments) => openapi::run(&arguments),
            Self::Backup(arguments) => backup::run(arguments).await,
            Self::Restore(arguments) => restore::run(arguments).await,
            Self::Upgrade(arguments) => upgrade::run(arguments).await,
            Self::Findings(arguments) => findings::run(arguments).await,
            Self::Cert(arguments) => cert::run(arguments),
            Self::Doctor(arguments) => doctor::run(arguments).await,
            Self::Completions(arguments) => shell::completions(&arguments),
            Self::Manual(arguments) => shell::manual(&arguments),
            Self::Licenses => shell::licenses(),
            Self::Config(arguments) => config::run(&arguments),
        }
    }
}
