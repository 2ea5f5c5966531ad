//! The composition of a process: data directory, groups, bank, mail and edge. A single node ([`Server::start`]) opens all
//! groups itself; a node of a cluster ([`cluster_node`]) opens the groups that the directory places on it.

// A build with only some services leaves shared code unused.
#![cfg_attr(
    not(all(
        feature = "auth",
        feature = "channels",
        feature = "events",
        feature = "payments",
        feature = "pdf",
        feature = "reservations",
        feature = "search",
        feature = "ui",
        feature = "users"
    )),
    allow(dead_code, unused_imports, unused_variables)
)]

pub mod acme;
#[cfg(feature = "ui")]
mod alerts;
pub mod archive;
mod background;
pub mod backups;
pub mod bank;
pub mod clock;
pub mod cluster_node;
pub mod conversion;
pub mod damage;
pub mod data_dir;
pub mod demo;
pub mod doctor;
pub mod edge;
pub mod first_start;
pub mod going_live;
mod guest_operations;
pub mod health;
#[cfg(feature = "ui")]
mod installation;
pub mod instance;
pub mod key_copy;
pub mod last_start;
pub mod local_cluster;
mod local_node;
pub mod log;
pub mod mail;
mod marks;
mod metrics;
mod node_file;
pub mod node_processes;
pub mod openapi;
pub mod operator_texts;
mod operators;
mod pulse;
pub mod reconciliation;
mod reload;
mod reserve;
pub mod restore;
mod retention;
pub mod rollback;
pub mod scratch;
mod sealed;
mod security_log;
pub mod settings;
mod sign_ins;
mod single_node;
mod stopped;
mod stripe_account;
pub mod take_over;
mod times;
mod traces;
pub mod trust;
pub mod upgrade;
mod witness;

use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use anyhow::bail;
use group::{Client, Credentials};
use replica::{Limits, Node, NodeOptions};
use store::NodeLog;
use token::Verifier;
use tokio::task::JoinHandle;

use crate::settings::{Bank, Settings};
use bank::PaymentSettings;
use data_dir::DataDir;
use instance::Instance;
use services::{ApiDependencies, ServiceDependencies};

/// The node that leads this group makes the backups and orders certificates.
const IN_CHARGE: &str = "auth/0";

/// Options of [`Server::start`].
pub struct Options<'a> {
    /// The data directory.
    pub data: &'a Path,
    pub settings: Settings,
    /// The address that clients use, without a slash at its end.
    pub public_url: String,
    /// Hold the log's writes in memory until they are synced, so that a killed process loses what a power failure would
    /// lose (states keep their writes in memory between flushes anyway). For crash tests.
    pub drop_unsynced: bool,
    pub leftovers: upgrade::Leftovers,
}

/// A process with its groups.
pub struct Server {
    pub node: Arc<Node>,
    /// Calls the services.
    pub client: Client,
    /// Issues tokens of the services.
    pub credentials: Arc<dyn Credentials>,
    pub verifier: Arc<Verifier>,
    pub data: Arc<DataDir>,
    /// With the stored ones.
    pub settings: Settings,
    /// Without the stored ones.
    file_settings: Settings,
    reload: reload::Reload,
    pub dependencies: Arc<ServiceDependencies>,
    /// Whether the store had newer settings than the data directory. The process has to start again then.
    pub is_outdated: bool,
    /// The warning of a start that takes over, or is paused until then, although the backups have later changes.
    pub newer_backup: Option<String>,
    log: Arc<NodeLog>,
    sandbox: Mutex<Option<sandbox_bank::Running>>,
    instance: Arc<Instance>,
    /// The state of the cluster and its problems, once the edge is assembled.
    observer: Arc<cluster_api::Observer>,
    /// See [`Server::start_background`].
    background: Mutex<Option<JoinHandle<()>>>,
    last_round: Arc<backups::last_round::LastRound>,
    _clock: clock::Watch,
}

/// The parts of a [`Server`].
pub struct ServerParts {
    pub data: Arc<DataDir>,
    /// The log that all groups share.
    pub log: Arc<NodeLog>,
    pub verifier: Arc<Verifier>,
    pub node: Arc<Node>,
    /// The settings without the stored ones.
    pub file_settings: Settings,
    /// The version of the stored ones.
    pub settings_version: u64,
}

impl Server {
    /// Opens every group on a single node, and returns when each of them leads.
    ///
    /// # Errors
    /// When something cannot be opened.
    pub async fn start(options: Options<'_>) -> anyhow::Result<Self> {
        let Options { data, settings: file_settings, public_url, drop_unsynced, leftovers } = options;
        let data = Arc::new(DataDir::open(data, &file_settings)?);
        let (settings_version, stored) = settings::stored::load(&data.path, &data.key);
        let settings = file_settings.with_stored(&stored)?;
        let kind = settings.payments.bank.unwrap_or(Bank::Sandbox);
        take_over::hold_if_moved(&data)?;
        clock::start(&data.path, &settings).await?;
        let log = log::open_single(&data.path, drop_unsynced)?;
        rollback::apply(&data, &log).await?;
        consensus::blocking::in_place(|| upgrade::run(&data, &log, leftovers))?;
        let (node, verifier) = new_node(&data, &log, &settings, &public_url);
        let (sandbox, payment_settings) = match kind {
            Bank::Sandbox if !file_settings.payments.names_sandbox() => {
                let sandbox = bank::open_sandbox(&data.path, &settings, &public_url).await?;
                let payment_settings = PaymentSettings::of_sandbox(&sandbox);
                (Some(sandbox), payment_settings)
            }
            Bank::Sandbox | Bank::Stripe | Bank::None => {
                (None, PaymentSettings::of_settings(&settings, kind)?)
            }
        };
        let parts = ServerParts { data, log, verifier, node, file_settings, settings_version };
        let mut server = Self::assemble(parts, settings, public_url, payment_settings, sandbox)?;
        match server.prepare().await {
            Ok(()) => Ok(server),
            Err(error) => Err(match clock::hint(&server.node, &server.data.path) {
                Some(hint) => error.context(hint),
                None => error,
            }),
        }
    }

    async fn prepare(&mut self) -> anyhow::Result<()> {
        self.open_all().await?;
        self.wait_for_leaders().await?;
        if clock::is_confirmed(&self.data.path) {
            clock::reset_groups(&self.node).await?;
            clock::end_confirmation(&self.data.path)?;
        }
        take_over::begin_generation(&self.node, &self.data).await?;
        self.is_outdated = self.reload.is_due().await.unwrap_or(false);
        if self.is_outdated {
            return Ok(());
        }
        match self.bank_choice().adopt().await {
            Err(error) if error.is::<going_live::Unconfirmed>() => return Err(error),
            adopted => self.unless_stopped("payments", self.unless_stopped("reservations", adopted))?,
        }
        self.unless_stopped("reservations", first_start::configure(self).await)?;
        if self.data.metadata().sessions_to_end {
            first_start::end_sessions(self).await?;
            self.data.update_metadata(|metadata| metadata.sessions_to_end = false)?;
        }
        if !self.data.metadata().set_up {
            self.data.update_metadata(|metadata| metadata.set_up = true)?;
        }
        if self.settings.http.domain.is_some() {
            trust::move_client(&self.data, &self.dependencies.apis.public_url)?;
        }
        // Before the first request, which an instance that was replaced must not take.
        backups::epochs::TargetEpochs::of(self).compare().await;
        self.newer_backup = witness::newer_backup(self).await;
        self.start_background(false);
        witness::first_answer(&self.instance).await;
        Ok(())
    }

    /// Assembles a server whose groups are not open yet.
    ///
    /// # Errors
    /// When the settings of mail are not valid.
    pub fn assemble(
        parts: ServerParts,
        settings: Settings,
        public_url: String,
        payment_settings: PaymentSettings,
        sandbox: Option<sandbox_bank::Running>,
    ) -> anyhow::Result<Self> {
        metrics::install();
        for warning in settings::warnings(&settings, "") {
            tracing::warn!("{warning}");
        }
        let ServerParts { data, log, verifier, node, file_settings, settings_version } = parts;
        let client = node.client();
        let name = data.node_name();
        data.update_metadata(|metadata| metadata.address = Some(settings.http.address))?;
        last_start::LastStart::record(&data.path, Some((&settings.backups, &data.key)));
        let path = data.path.clone();
        node.set_damage_advice(replica::DamageAdvice::new(move |found| {
            damage::Remedies::of(&path).advice(found)
        }));
        traces::export(&settings.traces, &name)?;
        #[cfg(feature = "pdf")]
        if let Some(folder) = &settings.documents.fonts {
            services::use_fonts(folder).map_err(|why| anyhow::anyhow!("[documents] `fonts` {why}"))?;
        }
        let credentials: Arc<dyn Credentials> =
            Arc::new(auth::ServiceTokens::new(client.clone(), data.key.clone(), &name));
        node.set_credentials(Arc::clone(&credentials));
        node.watch_disclosures(Arc::new(security_log::SecurityLog {
            client: client.clone(),
            credentials: Arc::clone(&credentials),
        }));
        let apis = ApiDependencies {
            key: data.key.clone(),
            bank: payment_settings.bank,
            bank_signals: payments::BankSignals::default(),
            review_invitations: settings.reservations.review_invitations,
            webhook_secret: payment_settings.webhook_secret,
            publishable_key: payment_settings.publishable_key,
            bank_script_url: payment_settings.script_url,
            private_webhooks: settings.allows_private_addresses(),
            public_url,
            visitor_limits: services::visitor_limits(&data.key, settings.hourly_limits()),
            staff_needs_second_factor: settings.accounts.staff_needs_second_factor,
            retention: settings.retention.periods(),
            #[cfg(feature = "ui")]
            texts: operator_texts::load(&settings.site)?,
        };
        let bank = apis.bank_client()?;
        let waits = witness::must_wait(&data, &settings.backups, bank.mode());
        let instance = Instance::new(Arc::clone(&node), Arc::clone(&credentials), Arc::clone(&data), bank);
        instance.set_waiting(waits);
        let sealed = sealed::SealedValues { client: client.clone(), data: Arc::clone(&data) };
        let mailer = mail::mailer(&settings, &data.path)?;
        if settings.mail.user.is_some() {
            mailer.limit_sign_ins(Box::new(sign_ins::SignIns::of(&settings.mail, sealed.clone())));
        }
        let dependencies = Arc::new(ServiceDependencies {
            apis,
            mailer,
            from: mail::address(&settings.mail.from)?,
            brand_name: settings.brand.name.clone(),
            reconcile_every: settings.payments.reconcile_every.0,
            beds24_url: settings.channels.beds24_url.clone(),
        });
        Ok(Self {
            _clock: clock::Watch::start(&data.path, &settings, &node, &credentials),
            reload: reload::Reload { sealed, version: settings_version, saved: Arc::default() },
            file_settings,
            node,
            client,
            credentials,
            verifier,
            data,
            settings,
            dependencies,
            is_outdated: false,
            newer_backup: None,
            log,
            sandbox: Mutex::new(sandbox),
            instance: Arc::new(instance),
            observer: Arc::default(),
            background: Mutex::default(),
            last_round: Arc::default(),
        })
    }

    /// Opens `auth` first: calls to the other services need its signing keys.
    async fn open_all(&self) -> anyhow::Result<()> {
        let shards = self.data.metadata().shards;
        let node = &self.node;
        let dependencies = &self.dependencies;
        let (auth, others) =
            services::launchers(dependencies)?.into_iter().partition(|one| one.service() == "auth");
        single_node::host(node, &shards, auth).await?;
        if clock::is_confirmed(&self.data.path) {
            clock::reset_groups(node).await?;
            first_start::wait_for_signing_key(self).await?;
        }
        trust::set_up_client(&self.client, &self.data, &dependencies.apis.public_url, Vec::new()).await?;
        self.unless_stopped("auth", trust::fetch_keys(&self.client, &self.data, &self.verifier).await)?;
        let client = self.client.clone();
        let data = Arc::clone(&self.data);
        tokio::spawn(trust::keep_fetching_keys(client, data, Arc::clone(&self.verifier), node.rounds()));
        single_node::host(node, &shards, others).await
    }

    /// Closes the groups, the sandbox bank and the log.
    pub async fn stop(&self) {
        self.stop_background();
        let sandbox = self.sandbox.lock().unwrap_or_else(PoisonError::into_inner).take();
        if let Some(sandbox) = sandbox {
            sandbox.stop().await;
        }
        self.node.shutdown().await;
        let log = Arc::clone(&self.log);
        let data = self.data.path.clone();
        let _ = tokio::task::spawn_blocking(move || log::close(&data, &log)).await;
    }

    /// Resolves when the log could not be written for longer than `log_failure_max` of `[limits]`, with the reason. A full
    /// disk is no reason: searches are answered meanwhile, and the disk is used again once it has space.
    pub async fn log_lost(&self) -> anyhow::Error {
        let mut rounds = self.node.rounds();
        loop {
            rounds.stay_awake(self.log.failing_since().is_some());
            rounds.next(Duration::from_secs(1)).await;
            if let Some((since, fault @ store::Fault::Io(_))) = self.log.failing_since()
                && since.elapsed() > self.settings.limits.log_failure_max.0
            {
                return anyhow::anyhow!(
                    "{} could not be written for {} s ({fault}). Everything that was acknowledged is on the disk: repair \
                     the disk, and start again",
                    self.data.path.join("log").display(),
                    since.elapsed().as_secs()
                );
            }
        }
    }

    /// Groups that are quarantined, damaged or stopped at an entry. The others serve; `readyz` and `status` name them.
    fn stopped_groups(&self) -> Vec<String> {
        let all = self.node.status().into_iter();
        let stopped = all
            .filter(|group| group.quarantined.is_some() || group.damaged.is_some() || group.poison.is_some());
        stopped.map(|group| group.group).collect()
    }

    fn security_log(&self) -> security_log::SecurityLog {
        security_log::SecurityLog { client: self.client.clone(), credentials: Arc::clone(&self.credentials) }
    }

    /// Ignores the failure of a startup step if its service or `auth` has a stopped group: the other services start without it.
    fn unless_stopped(&self, service: &str, step: anyhow::Result<()>) -> anyhow::Result<()> {
        let is_needed =
            |group: &String| group.split('/').next().is_some_and(|of| of == service || of == "auth");
        match step {
            Err(error) if self.stopped_groups().iter().any(is_needed) => {
                tracing::error!(service, "starting without this service: {error:#}");
                Ok(())
            }
            step => step,
        }
    }

    async fn wait_for_leaders(&self) -> anyhow::Result<()> {
        for _ in 0..2000 {
            if self.node.status().iter().all(|group| group.leader || group.quarantined.is_some()) {
                return Ok(());
            }
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        bail!("not every group has a leader after 10 s");
    }
}

/// Limits of each group.
pub fn limits(settings: &Settings) -> Limits {
    Limits {
        calls_max: settings.limits.calls_max,
        check_every: settings.limits.check_every.0,
        heartbeat: settings.cluster.heartbeat.0,
        log_kept_for: settings.backups.log_kept_for(),
        ..Limits::default()
    }
}

/// A node without groups, and its verifier, which knows the stored operators.
fn new_node(
    data: &DataDir,
    log: &Arc<NodeLog>,
    settings: &Settings,
    url: &str,
) -> (Arc<Node>, Arc<Verifier>) {
    let verifier = Arc::new(Verifier::new(url, &data.key));
    operators::load(&data.path, &data.key, &verifier);
    let node = Node::new(NodeOptions {
        data: data.path.clone(),
        volume: Arc::new(store::LocalVolume),
        log: Arc::clone(log),
        verifier: Arc::clone(&verifier),
        network: Arc::new(consensus::NoNetwork),
        limits: limits(settings),
        epoch: data.metadata().epoch,
        cache_bytes: settings.limits.store_cache_bytes(data_dir::groups_of(&data.metadata().shards).len()),
        counts_crashes: true,
    });
    (node, verifier)
}
