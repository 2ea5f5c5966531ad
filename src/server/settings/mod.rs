//! Settings: defaults, then those that were stored in the browser, then a file, then `AUBERGE_*` variables, then flags. Later values override earlier ones.

mod alerts;
mod backups;
mod check;
mod cluster;
mod duration;
mod load;
mod mail;
mod payments;
mod retention;
pub mod stored;
mod tls;

pub use alerts::Alerts;
pub use backups::Backups;
pub use check::{Place, Scope, check_files, errors_in, warnings};
pub use cluster::{Cluster, Node, Seed};
pub use duration::Duration;
pub use load::{load, load_cluster, settings_of};
pub use mail::{Mail, MailTransport};
pub use payments::{Bank, Payments, SharedSandbox};
pub use retention::Retention;
pub use tls::{Acme, check_domain};

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// Shards of a service, at most.
pub const SHARDS_MAX: u16 = 1_024;

/// All settings. `cluster.toml` is the commented sample.
#[derive(Debug, Clone, Serialize, Deserialize, Default)]
#[serde(deny_unknown_fields, default)]
pub struct Settings {
    pub brand: Brand,
    pub site: Site,
    pub documents: Documents,
    pub http: Http,
    pub acme: Acme,
    pub mail: Mail,
    pub payments: Payments,
    pub backups: Backups,
    pub reservations: Reservations,
    pub channels: Channels,
    pub webhooks: Webhooks,
    pub traces: Traces,
    pub alerts: Alerts,
    pub accounts: Accounts,
    pub retention: Retention,
    pub limits: Limits,
    /// The services, by name.
    pub services: BTreeMap<String, ServiceSettings>,
    pub cluster: Cluster,
    /// The nodes of the cluster, by name.
    pub nodes: BTreeMap<String, Node>,
}

/// `[brand]`: the hotel group.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Brand {
    /// The hotel group's name, as shown in emails.
    pub name: String,
}

impl Default for Brand {
    fn default() -> Self {
        Self { name: "Auberge".to_owned() }
    }
}

/// `[site]`: the operator's texts on the pages for guests. Each is a Markdown file, or the `https` address of a page elsewhere.
/// Beside `terms.md`, a file `terms.de.md` is for readers of German. Files are read when the server starts.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Site {
    /// The terms and conditions, at `/terms`.
    pub terms: Option<String>,
    /// The privacy policy, at `/privacy`.
    pub privacy: Option<String>,
    /// How guests reach the operator, at `/contact`.
    pub contact: Option<String>,
    /// The texts that were written in the browser, by the same names: Markdown, or an address.
    #[serde(skip)]
    pub written: stored::Values,
}

/// `[documents]`: confirmations, receipts and other PDF files.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Documents {
    /// A folder with fonts for characters that the built-in fonts lack. It is read when the server starts.
    pub fonts: Option<PathBuf>,
}

/// `[http]`: the HTTP server.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Http {
    /// The address to listen on.
    pub address: SocketAddr,
    /// The address that guests use: the prefix of links in emails and QR codes. `http://ADDRESS` by default.
    pub public_url: Option<String>,
    /// The name for which certificates are obtained by ACME.
    pub domain: Option<String>,
    /// With `domain`: the address that answers ACME's challenges and redirects to HTTPS. Port 80 of `address` by default.
    pub redirect_address: Option<SocketAddr>,
    /// Whether a reverse proxy terminates TLS.
    pub behind_proxy: bool,
    /// Origins whose pages may call the whole API (CORS). Search and guests' bookings need no entry.
    pub cors_origins: Vec<String>,
    /// A PEM file with the certificate chain, for TLS.
    pub certificate: Option<PathBuf>,
    /// A PEM file with its key.
    pub certificate_key: Option<PathBuf>,
    /// An address that serves `/metrics` only, in plain HTTP and without a token. At `address`, other machines need a token.
    pub metrics_listen: Option<SocketAddr>,
}

impl Default for Http {
    fn default() -> Self {
        Self {
            address: ([127, 0, 0, 1], 8080).into(),
            public_url: None,
            domain: None,
            redirect_address: None,
            behind_proxy: false,
            cors_origins: Vec::new(),
            certificate: None,
            certificate_key: None,
            metrics_listen: None,
        }
    }
}

/// `[reservations]`: room holds, and invitations to review.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Reservations {
    /// Maximum number of unpaid holds of an account or a guest's session at one property.
    pub unpaid_holds_max: u32,
    /// The same for OAuth clients, by client id. Users of these clients are not limited by address.
    pub client_unpaid_holds_max: BTreeMap<String, u32>,
    /// How long a hold lasts.
    pub hold: Duration,
    /// How much a payment extends a hold, once, when the bank has accepted its card.
    pub hold_extension: Duration,
    /// How many days ahead nights can be booked.
    pub horizon_days: u32,
    /// Maximum number of unpaid holds of an OAuth client that is not named. Clients that manage a hotel have no limit there.
    pub client_unpaid_holds_default: u32,
    /// Maximum number of rooms of a property that visitors of one address hold unpaid. Those with an account are counted apart. All
    /// addresses of an IPv4 /24 or an IPv6 /48 have four times as many.
    pub address_hotel_rooms_max: u32,
    /// Maximum number of room nights of one hold. In a day, an address holds one and a half times as many unpaid, and its network twice.
    pub address_hotel_room_nights_max: u32,
    /// Maximum number of rooms of a property that one email address, account or card has booked without paying anything.
    pub guest_unpaid_rooms_max: u32,
    /// The same for the nights of these rooms together.
    pub guest_unpaid_room_nights_max: u32,
    /// The share of a property's rooms that visitors may book for a night with neither a payment nor a card, in percent, unless
    /// the property has a share of its own.
    pub unguaranteed_rooms_percent: u8,
    /// Guests get one mail, a day after departure, that invites them to review their stay.
    pub review_invitations: bool,
}

impl Default for Reservations {
    fn default() -> Self {
        let default = contracts::reservations::Settings::default();
        Self {
            unpaid_holds_max: default.unpaid_holds_max,
            client_unpaid_holds_max: default.client_unpaid_holds_max,
            hold: Duration::from_secs(default.hold_secs.into()),
            hold_extension: Duration::from_secs(default.hold_extension_secs.into()),
            horizon_days: default.horizon_days,
            client_unpaid_holds_default: default.client_unpaid_holds_default,
            address_hotel_rooms_max: default.address_hotel_rooms_max,
            address_hotel_room_nights_max: default.address_hotel_room_nights_max,
            guest_unpaid_rooms_max: default.guest_unpaid_rooms_max,
            guest_unpaid_room_nights_max: default.guest_unpaid_room_nights_max,
            unguaranteed_rooms_percent: default.unguaranteed_rooms_percent,
            review_invitations: true,
        }
    }
}

impl From<Reservations> for contracts::reservations::Settings {
    fn from(settings: Reservations) -> Self {
        Self {
            unpaid_holds_max: settings.unpaid_holds_max,
            client_unpaid_holds_max: settings.client_unpaid_holds_max,
            hold_secs: settings.hold.secs(),
            hold_extension_secs: settings.hold_extension.secs(),
            horizon_days: settings.horizon_days,
            client_unpaid_holds_default: settings.client_unpaid_holds_default,
            address_hotel_rooms_max: settings.address_hotel_rooms_max,
            address_hotel_room_nights_max: settings.address_hotel_room_nights_max,
            guest_unpaid_rooms_max: settings.guest_unpaid_rooms_max,
            guest_unpaid_room_nights_max: settings.guest_unpaid_room_nights_max,
            unguaranteed_rooms_percent: settings.unguaranteed_rooms_percent,
        }
    }
}

/// `[channels]`: channel managers.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Channels {
    /// The address of Beds24's API V2.
    pub beds24_url: String,
}

impl Default for Channels {
    fn default() -> Self {
        Self { beds24_url: "https://beds24.com/api/v2".to_owned() }
    }
}

/// `[webhooks]`: deliveries to integrators.
#[derive(Debug, Clone, Serialize, Deserialize, Default)]
#[serde(deny_unknown_fields, default)]
pub struct Webhooks {
    /// Endpoints may be at private addresses, and use plain HTTP. By default only if `public_url` is on loopback, so if nobody
    /// else can use this server.
    pub allow_private: Option<bool>,
}

/// Whether only this machine reaches an address.
pub fn is_on_loopback(url: &str) -> bool {
    let host = url.split_once("://").map_or(url, |(_, rest)| rest);
    ["127.0.0.1", "localhost", "[::1]"].iter().any(|loopback| {
        host.strip_prefix(loopback).is_some_and(|rest| rest.is_empty() || rest.starts_with([':', '/']))
    })
}

/// `[traces]`: spans for a collector.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Traces {
    /// The address of a collector that takes OTLP over HTTP. Without it, no spans are recorded.
    pub endpoint: Option<String>,
    /// The share of the traces that begin here which is recorded, from 0 to 1.
    pub share: f64,
}

impl Default for Traces {
    fn default() -> Self {
        Self { endpoint: None, share: 0.01 }
    }
}

/// `[accounts]`: how users sign in.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Accounts {
    /// Staff and operators sign in as guests until they have turned on two-step verification.
    pub staff_needs_second_factor: bool,
}

/// `[limits]`.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Limits {
    /// Maximum number of concurrent calls of a group.
    pub calls_max: usize,
    /// Maximum rate of requests from one address, except loopback, and of one user.
    pub requests_per_second: u32,
    /// Maximum rate of requests of an OAuth client with an access token of its own, from all addresses except loopback.
    pub client_requests_per_second: u32,
    /// Maximum processing time for one address, except loopback, in milliseconds per second. A user or client gets four times as much.
    pub work_ms_per_second: u32,
    /// Maximum number of HTTP connections, and at most half of the process's file descriptors: the log and the stores need
    /// the others. At the maximum, a new connection takes the place of one that has no request in progress.
    pub connections_max: usize,
    /// The same for the connections of one address, except loopback and proxies.
    pub connections_per_address_max: usize,
    /// Maximum time from a connection to the end of its first request's headers, TLS included.
    pub header_timeout: Duration,
    /// Connections without a complete request for this long are closed, and those whose client does not read its response.
    pub idle_timeout: Duration,
    /// Maximum number of headers of a request.
    pub headers_max: usize,
    /// Maximum size of the headers of a request, in bytes.
    pub header_bytes_max: usize,
    /// Maximum size of a request body, in bytes.
    pub body_bytes_max: usize,
    /// Maximum duration of a request.
    pub request_timeout: Duration,
    /// The cache that the stores of a node share, in MiB.
    pub node_cache_mib: u64,
    /// The cache of each group's store instead of its share, in MiB.
    pub cache_mib: Option<u64>,
    /// Maximum number of cards that an account or a guest's session tries in an hour. OAuth clients have no such limit.
    pub card_attempts_max: u32,
    /// The same of all guests of an address, or of an IPv6 /64, except loopback.
    pub address_card_attempts_max: u32,
    /// Maximum number of rooms that visitors of an address hold in an hour at all properties, except loopback.
    pub address_rooms_per_hour: u32,
    /// How often each group is checked as `auberge check` does.
    pub check_every: Duration,
    /// How long a process that cannot write its log keeps retrying before it exits, so that its supervisor restarts it. It does
    /// not exit while the disk is full.
    pub log_failure_max: Duration,
    /// How far the clock of a node may be off those of most nodes. Beyond, the node follows these and leads no group.
    pub clock_offset_max: Duration,
}

impl Limits {
    /// The cache of each store, in bytes. sled fixes it when the store opens, so each of the `groups` that a node may come to host has
    /// its share from the start.
    #[must_use]
    pub fn store_cache_bytes(&self, groups: usize) -> u64 {
        self.cache_mib.map_or_else(|| (self.node_cache_mib << 20) / groups.max(1) as u64, |mib| mib << 20)
    }
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            calls_max: 4096,
            requests_per_second: 50,
            client_requests_per_second: 500,
            work_ms_per_second: 250,
            connections_max: 10_000,
            connections_per_address_max: 200,
            header_timeout: Duration::from_secs(10),
            idle_timeout: Duration::from_secs(75),
            headers_max: 100,
            header_bytes_max: 32 << 10,
            body_bytes_max: 1 << 20,
            request_timeout: Duration::from_secs(30),
            node_cache_mib: 256,
            cache_mib: None,
            card_attempts_max: 20,
            address_card_attempts_max: 60,
            address_rooms_per_hour: 60,
            check_every: Duration::from_secs(24 * 60 * 60),
            log_failure_max: Duration::from_secs(60),
            clock_offset_max: Duration(protocol::clock::OFFSET_MAX),
        }
    }
}

/// `[services.NAME]`: a service.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ServiceSettings {
    /// The number of shards, which is fixed when the store is created or restored. See [`Settings::cluster_shards`] for the default.
    pub shards: Option<u16>,
    /// Replicas of each of its groups, if not `replicas` of `[cluster]`.
    pub replicas: Option<u16>,
    /// Replicas are placed only on nodes with one of these labels.
    pub only_on: Vec<String>,
    /// Replicas are never placed on a node that has one of these services.
    pub never_with: Vec<String>,
}

impl Settings {
    /// The prefix of links, without a slash at its end.
    pub fn public_url(&self) -> String {
        let own = || match (&self.http.domain, self.http.address.port()) {
            (Some(domain), 443) => format!("https://{domain}"),
            (Some(domain), port) => format!("https://{domain}:{port}"),
            (None, _) => format!("{}://{}", self.http.scheme(), self.http.address),
        };
        self.http.public_url.clone().unwrap_or_else(own).trim_end_matches('/').to_owned()
    }

    /// The limits of visitors across hotels.
    pub fn hourly_limits(&self) -> use_cases::HourlyLimits {
        use_cases::HourlyLimits {
            guest_cards: self.limits.card_attempts_max,
            address_cards: self.limits.address_card_attempts_max,
            address_rooms: self.limits.address_rooms_per_hour,
            exempt_clients: self.reservations.client_unpaid_holds_max.keys().cloned().collect(),
        }
    }

    /// Whether webhooks and calendar feeds may have private addresses: by default, only if the site is for this machine alone.
    pub fn allows_private_addresses(&self) -> bool {
        let is_local = || !self.http.behind_proxy && is_on_loopback(&self.public_url());
        self.webhooks.allow_private.unwrap_or_else(is_local)
    }

    /// The number of shards that the new store of one machine gets, by service.
    pub fn shards(&self) -> BTreeMap<String, u16> {
        self.shards_or(|_| 1)
    }

    /// The number of shards that a new cluster gets, by service. Those that grow with the bookings get enough for four times the
    /// nodes of the settings to lead one each.
    pub fn cluster_shards(&self) -> BTreeMap<String, u16> {
        let nodes = u16::try_from(self.nodes.len().max(self.seeds().len())).unwrap_or(u16::MAX);
        let many = nodes.saturating_mul(4).clamp(1, SHARDS_MAX);
        self.shards_or(|name| if matches!(name, "reservations" | "payments") { many } else { 1 })
    }

    fn shards_or(&self, default: impl Fn(&str) -> u16) -> BTreeMap<String, u16> {
        let count =
            |name| self.services.get(name).and_then(|service| service.shards).unwrap_or(default(name));
        services::NAMES.iter().map(|name| ((*name).to_owned(), count(*name))).collect()
    }

    /// The numbers of shards that the settings name, by service.
    pub fn named_shards(&self) -> impl Iterator<Item = (&String, u16)> {
        self.services.iter().filter_map(|(name, service)| Some((name, service.shards?)))
    }

    /// The addresses of the nodes' edges for other machines: `host:port`.
    pub fn edges(&self) -> Vec<String> {
        cluster::edges(self.http.address, &self.nodes)
    }

    /// Where a node looks for other nodes before it has the directory's records.
    pub fn seeds(&self) -> Vec<Seed> {
        if !self.cluster.seeds.is_empty() {
            return self.cluster.seeds.clone();
        }
        self.nodes
            .iter()
            .map(|(name, node)| Seed { name: name.clone(), address: node.advertised() })
            .collect()
    }
}
