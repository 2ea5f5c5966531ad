//! Tells the administrators about the problems of the installation: by email, and by a heartbeat that stops.
//!
//! The emails must go out on the worst day, so they need no group. They go straight to the mailer, and each node keeps the recipients
//! and the [`Ledger`] in a file. In a cluster, the node that leads `auth` reports, and shares the ledger through that group. While the
//! group has no leader, the first node that can be reached reports from its copy, and shares the result afterwards. So does a
//! leader that cannot write.

pub(crate) mod heartbeat;
mod pacing;

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::{Duration, Instant};

use ::mail::{Address, Message, SendError};
use cluster_api::Observer;
use cluster_model::{ClusterResponse, NodeState, ProblemKind};
use contracts::users::ListAdministrators;
use domain::UserId;
use group::{Call, Credentials};
use language::Locale;
use protocol::Timestamp;
use replica::Rounds;
use serde::{Deserialize, Serialize};
use services::ServiceDependencies;
use ui::installation::Problem;

use self::pacing::{Ledger, Pacing, Span};
use crate::sealed::SealedValues;
use crate::settings::Settings;
use crate::{IN_CHARGE, Server};

/// The file in the data directory.
const FILE: &str = "alerts.json";
/// The sealed value with the ledger.
const SHARED: &str = "alerts";
const TICK: Duration = Duration::from_secs(2);
const TIMEOUT: Duration = Duration::from_secs(5);
/// The directory's records are read this often while there is no problem.
const RECORDS_EVERY: Duration = Duration::from_secs(600);
/// The longest pause before an email is tried again.
const RETRY_MAX: Duration = Duration::from_secs(60);
/// The pause is this many times as long after a refusal.
const REFUSED_FACTOR: u32 = 10;

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct Stored {
    recipients: Vec<Recipient>,
    ledger: Ledger,
    /// The ledger as `auth` was last known to have it.
    shared: Ledger,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct Recipient {
    user: UserId,
    email: String,
    language: String,
}

struct Reporter {
    observer: Arc<Observer>,
    sealed: SealedValues,
    credentials: Arc<dyn Credentials>,
    dependencies: Arc<ServiceDependencies>,
    settings: Settings,
    is_single_node: bool,
    stored: Stored,
    /// The content of the file.
    written: Stored,
    /// The last entry of `users` when the recipients were read.
    recipients_as_of: Option<u64>,
    started_at: Instant,
    /// When `auth` last had a leader: another node, or this one with a ledger that it could share.
    led_at: Instant,
    /// Whether this node has read the shared ledger since it has led `auth`.
    has_shared: bool,
    retry_at: Instant,
}

/// Runs until it is aborted.
pub(crate) fn run(server: &Server) -> impl Future<Output = ()> + use<> {
    // A damaged file counts as missing, and costs one email too many.
    let read = std::fs::read(server.data.path.join(FILE)).ok();
    let stored: Stored = read.and_then(|bytes| serde_json::from_slice(&bytes).ok()).unwrap_or_default();
    let now = Instant::now();
    let reporter = Reporter {
        observer: Arc::clone(&server.observer),
        sealed: server.reload.sealed.clone(),
        credentials: Arc::clone(&server.credentials),
        dependencies: Arc::clone(&server.dependencies),
        settings: server.settings.clone(),
        is_single_node: server.data.metadata().node.is_none(),
        written: stored.clone(),
        stored,
        recipients_as_of: None,
        started_at: now,
        led_at: now,
        has_shared: false,
        retry_at: now,
    };
    let reports = Box::pin(reporter.run(server.node.rounds().at_least_every(server.settings.alerts.after.0)));
    let heartbeats = heartbeat::run(
        server.settings.alerts.clone(),
        Arc::clone(&server.node),
        Arc::clone(&server.observer),
    );
    async move {
        tokio::join!(reports, heartbeats);
    }
}

impl Reporter {
    async fn run(mut self, mut rounds: Rounds) {
        let mut pacing = Pacing::new(self.settings.alerts.after.0);
        let mut before = (Instant::now(), Timestamp::wall_clock());
        let mut records_due_at = Instant::now();
        loop {
            if let Some(cluster) = self.observer.cluster() {
                let now = (Instant::now(), Timestamp::wall_clock());
                let wall = u64::try_from(now.1.millis() - before.1.millis()).unwrap_or_default();
                let step =
                    Span { monotonic: now.0.duration_since(before.0), wall: Duration::from_millis(wall) };
                before = now;
                self.read_recipients(&cluster).await;
                self.report(&cluster, &mut pacing, step).await;
                self.save();
                rounds.stay_awake(
                    !cluster.problems.is_empty() || !pacing.is_idle() || !self.stored.ledger.is_idle(),
                );
                if !cluster.problems.is_empty() || now.0 >= records_due_at {
                    self.observer.read_records(&self.sealed.call()).await;
                    records_due_at = now.0 + RECORDS_EVERY;
                }
            }
            rounds.next(TICK).await;
        }
    }

    /// Reads the administrators after each change in `users`.
    async fn read_recipients(&mut self, cluster: &ClusterResponse) {
        let users = cluster.groups.iter().filter(|group| group.service == "users" && group.leader.is_some());
        let applied = users.flat_map(|group| &group.replicas).map(|replica| replica.applied).max();
        if applied.is_none() || applied == self.recipients_as_of {
            return;
        }
        let read = async {
            let token = self.credentials.service_token("users", None).await.ok()?;
            self.sealed.client.call(&Call::bearer(token, TIMEOUT), ListAdministrators).await.ok()
        };
        let Ok(Some(accounts)) = tokio::time::timeout(TIMEOUT, read).await else { return };
        // The demo's administrator has an address that no mail server delivers to.
        let is_in_files = self.settings.mail.is_in_files();
        let reachable = accounts
            .into_iter()
            .filter(|account| is_in_files || !account.email.ends_with("@auberge.invalid"));
        self.stored.recipients = reachable
            .map(|account| Recipient { user: account.id, email: account.email, language: account.language })
            .collect();
        self.recipients_as_of = applied;
    }

    async fn report(&mut self, cluster: &ClusterResponse, pacing: &mut Pacing, step: Span) {
        let leader = cluster
            .groups
            .iter()
            .find(|group| group.group == IN_CHARGE)
            .and_then(|group| group.leader.as_ref());
        let leads = leader == Some(&cluster.answered_by);
        let is_shared = leader.is_some() && !self.is_single_node;
        let is_quiet = cluster.problems.is_empty() && self.stored.ledger.is_idle();
        // A new leader may inherit an open problem that is gone already.
        if is_shared && (!is_quiet || (leads && !self.has_shared) || self.stored.ledger != self.stored.shared)
        {
            self.has_shared = self.share().await.unwrap_or(false);
        }
        self.has_shared &= leads;
        if leader.is_some() && (!leads || self.has_shared) {
            self.led_at = Instant::now();
        }
        let present = self.present(cluster);
        pacing.observe(&self.stored.ledger, &present, step);
        let first = cluster.nodes.iter().find(|node| node.state != NodeState::Down);
        let stands_in = self.led_at.elapsed() > (self.settings.alerts.after.0 / 2).max(TIMEOUT)
            && (leads || first.is_some_and(|node| node.name == cluster.answered_by));
        if self.is_single_node || self.has_shared || stands_in {
            pacing.decide(&mut self.stored.ledger, &present, Timestamp::wall_clock());
            let Ledger { open, ended, .. } = &self.stored.ledger;
            // A late email about problems that are all gone waits for their end, and then tells both.
            if !ended.is_empty() || !open.is_disjoint(&present) {
                self.send(cluster).await;
            }
            if self.has_shared && self.stored.ledger != self.stored.shared {
                let _ = self.share().await;
            }
        }
    }

    /// The kinds of the present problems. A process notices failing backups only after some rounds, so for one that has just started
    /// they fail until one has succeeded.
    fn present(&self, cluster: &ClusterResponse) -> BTreeSet<ProblemKind> {
        let age = cluster.backup.as_ref().and_then(|backup| backup.age_seconds);
        let is_unproven = self.settings.backups.enabled
            && self.stored.ledger.open.contains(&ProblemKind::Backup)
            && age.is_none_or(|secs| secs > self.started_at.elapsed().as_secs());
        let kinds = cluster_model::Problem::causes(&cluster.problems).into_iter().map(|problem| problem.kind);
        kinds.chain(is_unproven.then_some(ProblemKind::Backup)).collect()
    }

    /// Takes the shared ledger, or stores this node's changes in it. Returns `false` if another node has written meanwhile.
    async fn share(&mut self) -> anyhow::Result<bool> {
        let (version, theirs) = self.sealed.get::<Ledger>(SHARED).await?;
        let Stored { ledger, shared, .. } = &mut self.stored;
        if *ledger == *shared {
            ledger.clone_from(&theirs);
        } else if theirs != *shared {
            ledger.merge(&theirs);
        }
        let is_stored = *ledger == theirs || self.sealed.put(SHARED, version, &*ledger).await?;
        if is_stored {
            shared.clone_from(ledger);
        }
        Ok(is_stored)
    }

    /// Sends the email that is owed to those who do not have it yet.
    async fn send(&mut self, cluster: &ClusterResponse) {
        let Some(mut sent_to) = self.stored.ledger.sent_to.clone() else { return };
        if Instant::now() < self.retry_at {
            return;
        }
        let mut is_delayed = false;
        for recipient in &self.stored.recipients {
            if sent_to.contains(&recipient.user) {
                continue;
            }
            let Some(message) = self.message(recipient, cluster) else { continue };
            match self.dependencies.mailer.send(&message).await {
                Ok(()) => {
                    sent_to.insert(recipient.user);
                }
                Err(error) => {
                    tracing::warn!(%error, "an administrator was not told about a problem");
                    is_delayed |= matches!(error, SendError::Transient(_));
                }
            }
        }
        // An address that is refused counts as served once another one is, or when there is nobody to tell of an end.
        let is_moot = self.stored.recipients.is_empty() && self.stored.ledger.open.is_empty();
        if is_moot || (!is_delayed && !sent_to.is_empty()) {
            self.stored.ledger.settle();
        } else if !self.stored.recipients.is_empty() {
            let pause = self.settings.alerts.after.0.min(RETRY_MAX);
            self.retry_at = Instant::now() + if is_delayed { pause } else { pause * REFUSED_FACTOR };
            self.stored.ledger.sent_to = Some(sent_to);
        }
    }

    fn message(&self, recipient: &Recipient, cluster: &ClusterResponse) -> Option<Message> {
        let names =
            |kinds: &BTreeSet<ProblemKind>| kinds.iter().map(ProblemKind::into_str).collect::<Vec<_>>();
        let Ledger { open, ended, .. } = &self.stored.ledger;
        let worded = |problem: &cluster_model::Problem| Problem {
            kind: problem.kind.into_str(),
            detail: problem.detail.clone(),
        };
        let problems: Vec<_> = cluster.problems.iter().map(worded).collect();
        let locale = Locale::of_tag(&recipient.language).unwrap_or(Locale::DEFAULT);
        let url = &self.dependencies.apis.public_url;
        let (subject, text) = ui::problem_mail(locale, url, &names(open), &names(ended), &problems);
        let to = Address::new("", &recipient.email).ok()?;
        Some(crate::mail::plain_message("problems", self.dependencies.from.clone(), to, subject, text))
    }

    /// On a full disk the process goes on with its memory, and writes later.
    fn save(&mut self) {
        if self.stored != self.written
            && let Ok(bytes) = serde_json::to_vec(&self.stored)
            && local_files::write_private(&self.sealed.data.path.join(FILE), &bytes).is_ok()
        {
            self.written.clone_from(&self.stored);
        }
    }
}
