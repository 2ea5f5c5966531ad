//! The list of services: registers each state machine with the node, and mounts its API on the edge.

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

#[cfg(feature = "ui")]
mod documents;
#[cfg(feature = "ui")]
mod lost_guests;
pub mod reconciler;
mod stored;

#[cfg(feature = "pdf")]
pub use pdf::use_fonts;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use edge::Cursors;
use group::engine::Version;
use group::{Client, Credentials, Effects, NoEffects, Service};
use mail::{Address, Mailer};
use replica::Launcher;
use reservations::BookingLinks;
use token::ClusterKey;
use visitor::attempts::AttemptLimits;
use visitor::limits::{HourlyLimits, VisitorLimits};
#[cfg(any(feature = "auth", feature = "ui"))]
use visitor::sign_in::SignIns;

#[cfg(feature = "ui")]
use documents::ReservationDocuments;
pub use stored::{StoredService, stored, stored_with_key};

/// The names of all services.
pub const NAMES: [&str; 9] =
    ["auth", "channels", "events", "payments", "pdf", "reservations", "search", "ui", "users"];

/// The services that this program was built without. Their groups run on other nodes.
pub fn missing() -> Vec<&'static str> {
    let versions = versions();
    NAMES.into_iter().filter(|name| !versions.contains_key(*name)).collect()
}

/// The state-machine versions of the services that this program was built with.
pub fn versions() -> BTreeMap<String, Version> {
    let built = [
        #[cfg(feature = "auth")]
        ("auth", Version::supported::<auth::Auth>()),
        #[cfg(feature = "channels")]
        ("channels", Version::supported::<channels::Channels>()),
        #[cfg(feature = "events")]
        ("events", Version::supported::<events::Events>()),
        #[cfg(feature = "payments")]
        ("payments", Version::supported::<payments::Payments>()),
        #[cfg(feature = "pdf")]
        ("pdf", Version::supported::<pdf::Pdf>()),
        #[cfg(feature = "reservations")]
        ("reservations", Version::supported::<reservations::Reservations>()),
        #[cfg(feature = "search")]
        ("search", Version::supported::<search::Search>()),
        #[cfg(feature = "ui")]
        ("ui", Version::supported::<ui::Ui>()),
        #[cfg(feature = "users")]
        ("users", Version::supported::<users::Users>()),
        (directory::SERVICE, Version::supported::<directory::Directory>()),
    ];
    built.into_iter().map(|(name, version)| (name.to_owned(), version)).collect()
}

/// The dependencies of the services.
pub struct ServiceDependencies {
    pub apis: ApiDependencies,
    pub mailer: Mailer,
    /// The sender of all mails.
    pub from: Address,
    /// The hotel group's name, as shown in emails.
    pub brand_name: String,
    /// The pause between two pages of the bank's lists.
    pub reconcile_every: Duration,
    /// The address of Beds24's API.
    pub beds24_url: String,
}

/// The dependencies of the APIs and pages.
pub struct ApiDependencies {
    /// The cluster key, from which all other keys are derived.
    pub key: ClusterKey,
    pub bank: payments::BankSettings,
    /// Shared by all clients of [`Self::bank_client`].
    pub bank_signals: payments::BankSignals,
    /// Verifies the signatures of the bank's webhooks.
    pub webhook_secret: Option<payments::WebhookSecret>,
    /// The bank's key for pages.
    pub publishable_key: String,
    /// The script with the bank's card field, for pages; empty for the sandbox bank.
    pub bank_script_url: String,
    /// The prefix of links, without a slash at its end.
    pub public_url: String,
    /// Limits visitors' cards and holds: see [`visitor_limits`].
    pub visitor_limits: VisitorLimits,
    /// Whether guests are invited to review their stays.
    pub review_invitations: bool,
    /// Whether webhook endpoints may be at private addresses.
    pub private_webhooks: bool,
    /// Staff and operators sign in as guests until they have turned on two-step verification.
    pub staff_needs_second_factor: bool,
    pub retention: contracts::privacy::Retention,
    /// The operator's texts, for pages.
    #[cfg(feature = "ui")]
    pub texts: ui::OperatorTexts,
}

/// The purposes of derived keys. Changing one invalidates all values made with that key.
mod purpose {
    pub const OFFERS: &str = "offers";
    pub const BOOKING_LINKS: &str = "booking-link";
    pub const ACCOUNT_LINKS: &str = "account-link";
    pub const ACCOUNT_LINK_SIGNATURES: &str = "account-link-signature";
    pub const SESSIONS: &str = "ui-session";
    pub const FORMS: &str = "ui-forms";
    pub const ADDRESSES: &str = "client-address";
    pub const CURSORS: &str = "cursors";
    pub const ATTEMPTS: &str = "attempts";
    /// The secrets of webhook endpoints.
    pub const WEBHOOK_SECRETS: &str = "webhook-secret";
    /// The guest's name and address in the metadata of the bank's payments.
    pub const GUESTS_AT_BANK: &str = "guest-at-bank";
    /// The keys and webhook secrets of hotels' own accounts at the bank.
    pub const BANK_ACCOUNTS: &str = "bank-account";
    /// The addresses of calendar feeds, and the tokens of channel managers.
    pub const CHANNEL_SECRETS: &str = "channel-secret";
    /// The keys in the addresses of channel managers' webhooks.
    pub const CHANNEL_WEBHOOKS: &str = "channel-webhook";
    /// Names this store in the metadata of the bank's payments.
    pub const INSTALLATION: &str = "installation";
}

/// Receives the services: a node, or a test that runs them in memory.
pub trait ServiceRegistry {
    /// Registers a service: how its state machine is made, and what performs its effects.
    fn register<S: Service, E: Effects<S> + Clone>(
        &mut self,
        make: impl Fn() -> S + Clone + Send + Sync + 'static,
        effects: E,
    );
}

/// Registers every service.
///
/// # Errors
/// When a service cannot be made (for example, a mail's template does not compile).
pub fn register_all(
    dependencies: &ServiceDependencies,
    registry: &mut impl ServiceRegistry,
) -> anyhow::Result<()> {
    let ServiceDependencies { apis, mailer, from, brand_name, reconcile_every, beds24_url } = dependencies;
    let booking_links = apis.key.booking_link_mac(purpose::BOOKING_LINKS);
    let account_links = apis.key.fixed_mac(purpose::ACCOUNT_LINKS);

    #[cfg(feature = "auth")]
    {
        let key = apis.key.clone();
        let issuer = apis.public_url.clone();
        let effects = Arc::new(auth::AuthEffects::new(apis.key.clone()));
        registry.register(move || auth::Auth::new(key.clone(), issuer.clone()), effects);
    }
    #[cfg(feature = "channels")]
    {
        let beds24 = Arc::new(channels::Http::new(beds24_url).map_err(anyhow::Error::msg)?);
        let secrets = apis.key.stored_seal(purpose::CHANNEL_SECRETS);
        let effects = channels::ChannelEffects::new(secrets, apis.outbound_addresses(), beds24);
        registry.register(|| channels::Channels, Arc::new(effects.map_err(anyhow::Error::msg)?));
    }
    #[cfg(feature = "events")]
    {
        let effects = events::EventEffects::new(
            apis.webhook_keys(),
            apis.outbound_addresses(),
            mailer.clone(),
            from.clone(),
            brand_name.clone(),
            apis.public_url.clone(),
        );
        let effects = Arc::new(effects.map_err(anyhow::Error::msg)?);
        registry.register(|| events::Events, effects);
    }
    #[cfg(feature = "pdf")]
    registry.register(|| pdf::Pdf, NoEffects);
    #[cfg(feature = "search")]
    registry.register(search::Search::new, NoEffects);
    #[cfg(feature = "ui")]
    registry.register(ui::Ui::default, NoEffects);
    #[cfg(feature = "users")]
    {
        let effects = Arc::new(users::UserEffects::new(
            mailer.clone(),
            account_links.clone(),
            apis.key.mac(purpose::ACCOUNT_LINK_SIGNATURES),
            from.clone(),
            brand_name.clone(),
            apis.public_url.clone(),
        )?);
        registry.register(move || users::Users::new(account_links.clone()), effects);
    }
    #[cfg(feature = "reservations")]
    {
        let mails = reservations::Mails::new(apis.booking_links(), from.clone(), mailer.clone())
            .invite_to_review(apis.review_invitations);
        let effects = reservations::ReservationEffects::new(mails);
        let make = move || reservations::Reservations::new(booking_links.clone());
        registry.register(make, Arc::new(effects));
    }
    #[cfg(feature = "payments")]
    {
        let bank = apis.bank_client()?;
        let receipts = payments::Mails::new(
            mailer.clone(),
            from.clone(),
            apis.booking_url(),
            &apis.booking_links().public_url,
        );
        let effects = payments::PaymentEffects::new(bank, receipts).reconcile_every(*reconcile_every);
        registry.register(|| payments::Payments, Arc::new(effects));
    }
    Ok(())
}

/// The services of this program, ready to be hosted.
///
/// # Errors
/// As [`register_all`].
pub fn launchers(dependencies: &ServiceDependencies) -> anyhow::Result<Vec<Launcher>> {
    let mut launchers = Vec::new();
    register_all(dependencies, &mut launchers)?;
    Ok(launchers)
}

/// The directory, ready to be hosted. It reports changes of its records to `notifier`.
pub fn directory(notifier: directory::ChangeNotifier) -> Launcher {
    Launcher::new(move || directory::Directory::new(notifier.clone()), NoEffects)
}

impl ServiceRegistry for Vec<Launcher> {
    fn register<S: Service, E: Effects<S> + Clone>(
        &mut self,
        make: impl Fn() -> S + Clone + Send + Sync + 'static,
        effects: E,
    ) {
        self.push(Launcher::new(make, effects));
    }
}

/// The site that renders the pages.
///
/// # Errors
/// When a page's template does not compile.
#[cfg(feature = "ui")]
pub fn site(
    client: &Client,
    credentials: &Arc<dyn Credentials>,
    apis: &ApiDependencies,
) -> anyhow::Result<ui::Site> {
    Ok(ui::Site::new(ui::Dependencies {
        client: client.clone(),
        credentials: Arc::clone(credentials),
        sessions: apis.key.seal(purpose::SESSIONS),
        offers: apis.key.seal(purpose::OFFERS),
        feed_addresses: apis.outbound_addresses(),
        channel_secrets: apis.key.stored_seal(purpose::CHANNEL_SECRETS),
        channel_webhooks: apis.key.fixed_mac(purpose::CHANNEL_WEBHOOKS),
        links: apis.key.booking_link_mac(purpose::BOOKING_LINKS),
        account_links: apis.key.mac(purpose::ACCOUNT_LINK_SIGNATURES),
        forms: apis.key.mac(purpose::FORMS),
        public_url: apis.public_url.clone(),
        bank: ui::Bank {
            mode: apis.bank.mode(),
            test: apis.is_test_mode(),
            tokenise_url: if apis.bank.sandbox {
                format!("{}/v1/payment_methods", bank_url(apis))
            } else {
                String::new()
            },
            script_url: apis.bank_script_url.clone(),
            api_url: if apis.bank.sandbox { String::new() } else { bank_url(apis).to_owned() },
            publishable_key: apis.publishable_key.clone(),
        },
        key_vault: Arc::new(apis.bank_client()?),
        lost_guests: Arc::new(lost_guests::GuestsAtBank {
            client: client.clone(),
            credentials: Arc::clone(credentials),
            bank: apis.bank_client()?,
        }),
        documents: Arc::new(ReservationDocuments {
            client: client.clone(),
            credentials: Arc::clone(credentials),
            booking_links: apis.booking_links(),
            invites_to_review: apis.review_invitations,
        }),
        attempts: attempts(client, credentials, &apis.key),
        sign_ins: sign_ins(client, credentials, apis),
        visitor_limits: apis.visitor_limits.clone(),
        texts: apis.texts.clone(),
        retention: apis.retention,
    })?)
}

/// Mounts the pages of a site.
#[cfg(feature = "ui")]
pub fn mount_pages(server: edge::Server, site: ui::Site) -> edge::Server {
    let site = Arc::new(site);
    let (photos, photos_bytes_max) = ui::PHOTOS_FORM;
    let sessions = Arc::clone(&site);
    server
        .body_limit(photos, photos_bytes_max)
        .body_limit(ui::STATEMENT_FORM.0, ui::STATEMENT_FORM.1)
        .pages(ui::routes(Arc::clone(&site)))
        .session_user(move |request| ui::session_user(&sessions, request))
        .error_page(move |problem, request_id, headers| ui::error_page(&site, problem, request_id, headers))
}

/// Mounts the APIs without the pages: the part that the OpenAPI documents describe.
pub fn mount_apis(
    server: edge::Server,
    client: &Client,
    credentials: &Arc<dyn Credentials>,
    apis: &ApiDependencies,
) -> edge::Server {
    let limits = attempts(client, credentials, &apis.key);
    #[cfg(feature = "auth")]
    let signing_in = sign_ins(client, credentials, apis);
    let client = || client.clone();
    let credentials = || Arc::clone(credentials);
    let cursors = || cursors(&apis.key);
    let bills = payments::rest::ApiSettings {
        credentials: credentials(),
        webhook_secret: apis.webhook_secret.clone(),
        public_url: apis.public_url.clone(),
        cursors: cursors(),
        visitor_limits: apis.visitor_limits.clone(),
        mode: apis.bank.mode(),
        publishable_key: apis.publishable_key.clone(),
        bank: apis.bank_client().ok(),
    };
    #[cfg(feature = "auth")]
    let server = server
        .service(
            "auth",
            "Auberge auth",
            auth::api(auth::Dependencies {
                client: client(),
                credentials: credentials(),
                cluster: apis.key.clone(),
                public_url: apis.public_url.clone(),
                sessions: apis.key.seal(purpose::SESSIONS),
                attempts: limits.clone(),
                sign_ins: signing_in,
                cursors: cursors(),
            }),
        )
        .problems(auth::rest::PROBLEMS);
    #[cfg(feature = "users")]
    let server = server
        .service(
            "users",
            "Auberge users",
            users::Api::new(
                client(),
                credentials(),
                cursors(),
                limits.clone(),
                apis.key.mac(purpose::ACCOUNT_LINK_SIGNATURES),
            )
            .complete(apis.retention),
        )
        .problems(contracts::users::problems::ALL);
    #[cfg(feature = "search")]
    let server = server
        .service("search", "Auberge search", search::rest::api(client(), cursors()))
        .body_limit(search::rest::UPLOAD_PATH, search::rest::UPLOAD_BYTES_MAX)
        .problems(contracts::search::problems::ALL);
    #[cfg(feature = "reservations")]
    let server = server
        .service(
            "reservations",
            "Auberge reservations",
            reservations_api::api(
                client(),
                credentials(),
                apis.key.seal(purpose::OFFERS),
                apis.booking_links(),
                apis.visitor_limits.clone(),
                cursors(),
                limits,
            ),
        )
        .body_limit(reservations_api::IMPORT_PATHS[0], reservations_api::IMPORT_BYTES_MAX)
        .body_limit(reservations_api::IMPORT_PATHS[1], reservations_api::IMPORT_BYTES_MAX)
        .body_limit(reservations_api::STATEMENT_BODY.0, reservations_api::STATEMENT_BODY.1)
        .problems(contracts::reservations::problems::ALL);
    #[cfg(feature = "channels")]
    let server = server
        .service(
            "channels",
            "Auberge channels",
            channels::rest::api(channels::rest::Dependencies {
                client: client(),
                credentials: credentials(),
                cursors: cursors(),
                secrets: apis.key.stored_seal(purpose::CHANNEL_SECRETS),
                webhooks: apis.key.fixed_mac(purpose::CHANNEL_WEBHOOKS),
                rule: apis.outbound_addresses(),
                public_url: apis.public_url.clone(),
            }),
        )
        .problems(channels::rest::ALL);
    #[cfg(feature = "events")]
    let server = server
        .service(
            "events",
            "Auberge events",
            events::rest::api(
                client(),
                credentials(),
                cursors(),
                apis.webhook_keys(),
                apis.outbound_addresses(),
            ),
        )
        .problems(events::rest::ALL);
    #[cfg(feature = "payments")]
    let server = server
        .service("payments", "Auberge payments", payments::rest::api(client(), bills))
        .problems(contracts::payments::problems::ALL);
    #[cfg(feature = "pdf")]
    let server =
        server.service("pdf", "Auberge documents", pdf::api(client(), cursors())).problems(pdf::PROBLEMS);
    server
}

/// The limits of attempts, counted over all edges of the cluster.
fn attempts(client: &Client, credentials: &Arc<dyn Credentials>, key: &ClusterKey) -> AttemptLimits {
    AttemptLimits::replicated(client.clone(), Arc::clone(credentials), key.mac(purpose::ATTEMPTS))
}

/// Sign-in of users, for the pages and for `/oauth`.
#[cfg(any(feature = "auth", feature = "ui"))]
fn sign_ins(client: &Client, credentials: &Arc<dyn Credentials>, apis: &ApiDependencies) -> SignIns {
    let attempts = attempts(client, credentials, &apis.key);
    SignIns::new(client.clone(), attempts, &apis.key, &apis.public_url, apis.staff_needs_second_factor)
}

/// Cursors of lists, under the key that all edges of the cluster derive.
pub fn cursors(key: &ClusterKey) -> Cursors {
    Cursors::new(key.seal(purpose::CURSORS))
}

/// New counters for the visitors of a process.
pub fn visitor_limits(key: &ClusterKey, hourly: HourlyLimits) -> VisitorLimits {
    VisitorLimits::new(key.mac(purpose::ADDRESSES), hourly)
}

impl ApiDependencies {
    /// Placeholders that suffice to describe the APIs.
    pub fn for_documents() -> Self {
        Self {
            review_invitations: true,
            key: ClusterKey::random(),
            bank: payments::BankSettings {
                base_url: String::new(),
                secret_key: String::new(),
                sandbox: true,
                timeout: None,
            },
            bank_signals: payments::BankSignals::default(),
            webhook_secret: None,
            publishable_key: String::new(),
            bank_script_url: String::new(),
            public_url: "http://127.0.0.1:8080".to_owned(),
            visitor_limits: visitor_limits(&ClusterKey::random(), HourlyLimits::default()),
            private_webhooks: false,
            staff_needs_second_factor: false,
            retention: contracts::privacy::Retention::default(),
            #[cfg(feature = "ui")]
            texts: ui::OperatorTexts::default(),
        }
    }

    /// A client of the bank that acts for this store.
    ///
    /// # Errors
    /// When the settings of the bank are not valid.
    pub fn bank_client(&self) -> anyhow::Result<payments::Bank> {
        let bank = payments::Bank::new(self.bank.clone()).map_err(anyhow::Error::msg).context("the bank")?;
        let bank = bank.with_signals(self.bank_signals.clone());
        let bank = bank.with_account_seal(self.key.stored_seal(purpose::BANK_ACCOUNTS));
        let name = self.key.fixed_mac(purpose::INSTALLATION).tag(&[]);
        Ok(bank.of_installation(&name, self.key.stored_seal(purpose::GUESTS_AT_BANK)))
    }

    /// The links through which guests find their bookings.
    pub fn booking_links(&self) -> BookingLinks {
        BookingLinks {
            public_url: self.public_url.clone(),
            key: self.key.booking_link_mac(purpose::BOOKING_LINKS),
            sandbox: self.is_test_mode(),
        }
    }

    /// The sandbox, or a bank's test mode: pages, mails and PDFs are then marked TEST.
    fn is_test_mode(&self) -> bool {
        self.bank.mode().is_test()
    }

    #[cfg(feature = "events")]
    fn webhook_keys(&self) -> events::Keys {
        events::Keys::new(self.key.clone(), purpose::WEBHOOK_SECRETS)
    }

    fn outbound_addresses(&self) -> outbound::AddressRule {
        if self.private_webhooks { outbound::AddressRule::Any } else { outbound::AddressRule::Public }
    }

    fn booking_url(&self) -> payments::BookingUrl {
        let links = self.booking_links();
        Arc::new(move |reservation, link| match link {
            Some(link) => links.secret_link(link),
            None => links.plain_link(reservation),
        })
    }
}

fn bank_url(apis: &ApiDependencies) -> &str {
    apis.bank.base_url.trim_end_matches('/')
}
