//! All pages and the services' APIs on loopback, without sample data. Its user sets the time, and can return to an earlier state.

use std::ops::Bound;
use std::path::Path;
use std::sync::Arc;

use contracts::auth::InstallKey;
use contracts::privacy::Retention;
use edge::rate_limit::Rate;
use group::Credentials;
use personal_data::PersonalData;
use protocol::{Principal, Timestamp, clock};
use visitor::limits::HourlyLimits;

use crate::undo::UndoLog;
use crate::{Gallery, TIMEOUT, Unconfigured};

/// A server in this process. It sets the clock of the process, which accepts only times more than 30 days ago.
///
/// Its methods panic when a service fails.
pub struct Served {
    /// The base URL.
    pub url: String,
    /// The secret of the client [`auth::ADMIN_CLIENT`].
    pub admin_secret: String,
    gallery: Gallery,
    undo: UndoLog,
}

/// A state of all services and of the bank.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Savepoint {
    position: usize,
    now: Timestamp,
}

impl Served {
    /// Starts at the time `now`, with the address of a stand-in for Beds24. It serves until the runtime ends.
    pub async fn start(now: Timestamp, beds24_url: String) -> Self {
        clock::start(Some(now), clock::OFFSET_MAX);
        let socket = tokio::net::TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let url = format!("http://localhost:{}", socket.local_addr().expect("an address").port());
        let undo = UndoLog::default();
        let mut gallery = Gallery::empty(&url, Some(undo.clone()), |dependencies| {
            dependencies.beds24_url = beds24_url;
            dependencies.apis.private_webhooks = true;
            // These counters follow the machine's clock, and no rollback resets them.
            let hourly = HourlyLimits { guest_cards: u32::MAX, ..HourlyLimits::default() };
            dependencies.apis.visitor_limits = services::visitor_limits(&dependencies.apis.key, hourly);
        })
        .await;
        // Cached tokens would outlive a rollback.
        gallery.credentials = Arc::new(gallery.placement.services().clone()) as Arc<dyn Credentials>;
        let admin_secret = token::random_secret("sec_");
        gallery
            .call(&Principal::service("node"), auth::administrator_client(auth::ADMIN_CLIENT, &admin_secret))
            .await;

        let unlimited = Rate { per_second: 100_000, burst: 100_000 };
        let server = edge::Server::new(edge::Settings {
            public_url: url.clone(),
            scopes: contracts::scope::TABLE,
            deadline: TIMEOUT,
            work_ms_per_second: 1_000_000,
            requests: unlimited,
            client_requests: unlimited,
            ..edge::Settings::default()
        });
        let server = services::mount_apis(server, &gallery.client, &gallery.credentials, &gallery.apis);
        let site = gallery.site().with_installation(Arc::new(Unconfigured::new(gallery.token_reader())));
        let bound = services::mount_pages(server, site).listen(socket).await.expect("the server starts");
        tokio::spawn(bound.run(std::future::pending()));
        Self { url, admin_secret, gallery, undo }
    }

    /// Adds the RSA key of OpenID Connect. Call it after the years have passed, because each rotation is slow.
    pub async fn add_id_token_key(&self) {
        let key = auth::new_sealed_id_token_key(&self.gallery.apis.key);
        self.gallery.call(&Principal::service("node"), InstallKey(key)).await;
    }

    /// Erases what is past the default retention periods, as a server does in the background.
    pub async fn apply_retention(&self) {
        let (client, credentials) = (self.gallery.client.clone(), Arc::clone(&self.gallery.credentials));
        let personal_data = PersonalData::new(client, credentials, "users", Retention::default());
        personal_data.apply_retention().await.expect("the services answer");
    }

    /// The time of the services.
    pub fn now(&self) -> Timestamp {
        self.gallery.placement.services().now()
    }

    /// Sets the time, fires the timers that are due, and empties the outboxes.
    pub async fn advance_to(&self, now: Timestamp) {
        let is_later = now > self.now();
        clock::start(Some(now), clock::OFFSET_MAX);
        self.gallery.placement.advance_to(now).await;
        if is_later {
            self.gallery.refresh_verifier().await;
        }
    }

    /// Waits until the bank has made the changes that follow some refunds. It has a clock of its own.
    pub async fn wait_for_bank(&self) {
        let (from, to) = (Bound::Included(&b"later/"[..]), Bound::Excluded(&b"later0"[..]));
        while !self.gallery.bank_state.scan(from, to, 1, false).expect("a state in memory").is_empty() {
            tokio::time::sleep(std::time::Duration::from_millis(10)).await;
        }
    }

    /// The present state.
    pub fn savepoint(&self) -> Savepoint {
        Savepoint { position: self.undo.position(), now: self.now() }
    }

    /// Returns to a state, and deletes all mails. Later savepoints become invalid.
    pub async fn roll_back(&self, to: Savepoint) {
        clock::start(Some(to.now), clock::OFFSET_MAX);
        if to != self.savepoint() {
            self.undo.roll_back(to.position);
            self.gallery.placement.services().reopen_at(to.now);
            self.gallery.refresh_verifier().await;
        }
        self.delete_mails();
    }

    /// For each command of a page or an API since the last call: whether it succeeded, or why not.
    pub async fn take_outcomes(&self) -> Vec<Result<(), String>> {
        self.gallery.placement.take_outcomes().await
    }

    /// The directory that mails are written to.
    pub fn mails(&self) -> &Path {
        self.gallery.mails()
    }

    /// Empties [that directory](Self::mails).
    pub fn delete_mails(&self) {
        for file in std::fs::read_dir(self.mails()).expect("the directory of mails").flatten() {
            std::fs::remove_file(file.path()).expect("a mail");
        }
    }

    /// The violated invariants of all services.
    pub fn violations(&self) -> Vec<String> {
        self.gallery.placement.services().violations()
    }
}
