//! Checks the settings of a server: HTTP, mail, the bank, holds, limits and services.

use ::mail::Encryption;

use super::Findings;
use crate::mail;
use crate::settings::{Bank, Duration, SHARDS_MAX, Settings};

const BRAND_CHARS_MAX: usize = 120;
const DAY_SECS: u32 = 24 * 60 * 60;
const RECONCILE_SECS_MAX: u32 = 3600;
const HOLD_SECS_MAX: u32 = 7 * DAY_SECS;
const REQUEST_TIMEOUT_SECS_MAX: u32 = 60 * 60;
const HEADER_TIMEOUT_SECS_MAX: u32 = 5 * 60;
const HORIZON_DAYS_MAX: u32 = 1100;
/// The host whose webhook secrets have a known form.
const STRIPE_HOST: &str = "api.stripe.com";

pub(super) const NOT_ON_LOOPBACK: &str =
    "is not on loopback: set `domain`, or `certificate` and `certificate_key`, or `behind_proxy`";

pub(super) fn check(settings: &Settings, findings: &mut Findings<'_>) {
    check_http(settings, findings);
    check_mail(settings, findings);
    check_payments(settings, findings);
    check_backups(settings, findings);
    check_reservations(settings, findings);
    check_limits(settings, findings);
    check_traces(settings, findings);
    check_alerts(settings, findings);
    check_channels(settings, findings);
}

pub(super) fn check_services(settings: &Settings, findings: &mut Findings<'_>) {
    for (name, service) in &settings.services {
        let table = format!("services.{name}");
        if name == directory::SERVICE {
            if service.shards.is_some_and(|shards| shards != 1) {
                findings.add(&table, "shards", "must be 1: the directory has one shard");
            }
            continue;
        }
        if !services::NAMES.contains(&name.as_str()) {
            let message = format!("is not a service; the services are {}", services::NAMES.join(", "));
            findings.add_table(&table, &message);
        }
        if service.shards.is_some_and(|shards| !(1..=SHARDS_MAX).contains(&shards)) {
            findings.add(&table, "shards", &format!("must be 1 to {SHARDS_MAX}"));
        }
    }
}

/// Checks that nodes have a bank that all of them reach.
pub(super) fn check_shared_bank(settings: &Settings, findings: &mut Findings<'_>) {
    let payments = &settings.payments;
    let lacks_address = payments.base_url.is_none() && payments.shared_sandbox.is_none();
    if !settings.nodes.is_empty() && payments.bank == Some(Bank::Sandbox) && lacks_address {
        let message = "is sandbox, which the nodes share: start it with `auberge bank`, and copy the settings that it \
                         prints (`base_url` and its secrets)";
        findings.add("payments", "bank", message);
    }
}

pub(super) fn is_plain_http(settings: &Settings) -> bool {
    settings.http.scheme() == "http" && !settings.http.behind_proxy
}

fn check_http(settings: &Settings, findings: &mut Findings<'_>) {
    let http = &settings.http;
    let brand = settings.brand.name.trim();
    if brand.is_empty() || brand.chars().count() > BRAND_CHARS_MAX {
        let message = format!("must have 1 to {BRAND_CHARS_MAX} characters");
        findings.add("brand", "name", &message);
    }
    findings.check_url("http", "public_url", http.public_url.as_deref());
    for origin in &http.cors_origins {
        let host = origin.split_once("://").map(|(_, host)| host);
        if host.is_none_or(|host| host.contains('/')) || check_url(origin).is_err() {
            findings.add(
                "http",
                "cors_origins",
                &format!("has `{origin}`; an origin is scheme://host[:port]"),
            );
        }
    }
    if http.certificate.is_some() != http.certificate_key.is_some() {
        let set = if http.certificate.is_some() { "certificate" } else { "certificate_key" };
        findings.add("http", set, "is set alone: `certificate` and `certificate_key` must both be set");
    }
    if let Some(Err(why)) = http.domain.as_deref().map(crate::settings::check_domain) {
        findings.add("http", "domain", why);
    }
    if http.domain.is_some() && (http.certificate.is_some() || http.behind_proxy) {
        findings.add(
            "http",
            "domain",
            "gets its own certificates: with `certificate` or `behind_proxy`, set `public_url` instead",
        );
    }
    if http.behind_proxy && http.public_url.is_none() && http.domain.is_none() {
        findings.add(
            "http",
            "behind_proxy",
            "needs `public_url`: the address at which guests reach the proxy",
        );
    }
    if !settings.acme.directory.starts_with("https://") {
        findings.add("acme", "directory", "must begin with https://");
    }
    if is_plain_http(settings) && !http.address.ip().is_loopback() {
        findings.add("http", "address", NOT_ON_LOOPBACK);
    }
    if http.metrics_listen == Some(http.address) {
        findings.add("http", "metrics_listen", "is in use by `address`: set another port");
    }
}

/// Checks the prefix of links.
fn check_url(url: &str) -> Result<(), &'static str> {
    let rest = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"));
    let rest = rest.ok_or("must begin with https:// (or http:// on loopback)")?;
    if rest.split(['/', ':', '?', '#']).next().unwrap_or_default().is_empty() {
        return Err("has no host");
    }
    if rest.contains(['?', '#', '@']) || rest.contains(char::is_whitespace) {
        return Err("must have no query, fragment, user name or space: it is the prefix of links");
    }
    Ok(())
}

impl Findings<'_> {
    fn check_url(&mut self, table: &str, key: &str, url: Option<&str>) {
        if let Some(Err(why)) = url.map(check_url) {
            self.add(table, key, why);
        }
    }
}

fn check_mail(settings: &Settings, findings: &mut Findings<'_>) {
    let mail = &settings.mail;
    if !mail.is_in_files() && mail.host.is_none() {
        findings.add("mail", "transport", "is smtp: set the server with `host`");
    }
    if mail::address(&mail.from).is_err() {
        let message =
            format!("is not a valid sender: `{}`. Write `Name <address>`, or an address alone", mail.from);
        findings.add("mail", "from", &message);
    }
    if mail.host.as_deref().is_some_and(|host| host.is_empty() || host.contains(['/', ' ', '@'])) {
        findings.add("mail", "host", "must be a host name or an IP address; the port has its own setting");
    }
    if crate::settings::check_domain(&mail.dkim_selector).is_err() {
        findings.add("mail", "dkim_selector", "must consist of a-z, 0-9 and -");
    }
    if mail::address(&mail.from).is_ok() && mail::dkim(settings).is_err() {
        findings.add(
            "mail",
            "dkim_key",
            "is not a private RSA key in PEM: make one with `auberge keys dkim`",
        );
    }
    if mail.port == Some(0) {
        findings.add("mail", "port", "must be 1 to 65535");
    }
    match (&mail.user, &mail.password) {
        (Some(_), None) => {
            let message = "needs a password: name a file with AUBERGE_MAIL__PASSWORD_FILE";
            findings.add("mail", "user", message);
        }
        (None, Some(_)) => findings.add("mail", "password", "needs `user`"),
        (Some(_), Some(_)) if mail.encryption == Encryption::None => {
            let message = "would send its password unencrypted: set `encryption` to starttls or tls";
            findings.add("mail", "user", message);
        }
        (Some(_), Some(_)) | (None, None) => {}
    }
}

fn check_payments(settings: &Settings, findings: &mut Findings<'_>) {
    let payments = &settings.payments;
    if !is_within(payments.reconcile_every, 1, RECONCILE_SECS_MAX) {
        findings.add(
            "payments",
            "reconcile_every",
            "must be 1s to 1h: reconciliation finds charges without a booking",
        );
    }
    let is_bank = |bank: &str| ["none", "sandbox", "test"].contains(&bank) || bank.starts_with("acct_");
    if !payments.replaces.as_deref().is_none_or(is_bank) {
        findings.add("payments", "replaces", "must be none, sandbox, test or a Stripe account's acct_…");
    }
    let name = match payments.bank {
        Some(Bank::Stripe) => "stripe",
        // Without `base_url`, `serve` runs its own sandbox.
        Some(Bank::Sandbox) if payments.base_url.is_some() => "sandbox",
        Some(Bank::Sandbox | Bank::None) | None => return,
    };
    for (key, value) in [
        ("base_url", &payments.base_url),
        ("secret_key", &payments.secret_key),
        ("publishable_key", &payments.publishable_key),
        ("webhook_secret", &payments.webhook_secret),
    ] {
        if value.as_deref().is_none_or(|value| value.trim().is_empty()) {
            let message = format!("is {name}: set `{key}`{}", from_file(key));
            findings.add("payments", "bank", &message);
        }
    }
    let set = |value: &'_ Option<String>| value.clone().filter(|value| !value.trim().is_empty());
    let url = set(&payments.base_url);
    let secret = set(&payments.secret_key);
    let publishable = set(&payments.publishable_key);
    let mode = |key: &Option<String>| key.as_deref().and_then(mode);
    if let Some(url) = &url {
        let host = url.split_once("://").map(|(_, rest)| rest.split(['/', ':']).next().unwrap_or_default());
        if let Err(why) = check_url(url) {
            findings.add("payments", "base_url", why);
        } else if url.starts_with("http://")
            && mode(&secret) == Some("live")
            && !host.is_some_and(is_loopback)
        {
            findings.add(
                "payments",
                "base_url",
                "would send the live key unencrypted: it must begin with https://",
            );
        }
        if host == Some(STRIPE_HOST)
            && let Some(secret) = set(&payments.webhook_secret)
            && !secret.starts_with("whsec_")
        {
            findings.add(
                "payments",
                "webhook_secret",
                "must begin with whsec_: it is the endpoint's signing secret",
            );
        }
    }
    findings.check_url("payments", "script_url", payments.script_url.as_deref());
    if secret.as_deref().is_some_and(|key| !key.starts_with("sk_") && !key.starts_with("rk_")) {
        findings.add("payments", "secret_key", "must begin with sk_ or rk_: it is the account's secret key");
    }
    if publishable.as_deref().is_some_and(|key| !key.starts_with("pk_")) {
        findings.add("payments", "publishable_key", "must begin with pk_: pages show it to everyone");
    } else if let (Some(secret), Some(publishable)) = (mode(&secret), mode(&publishable))
        && secret != publishable
    {
        let message = format!(
            "is a {publishable} key, and `secret_key` is a {secret} key: both must be of the same mode"
        );
        findings.add("payments", "publishable_key", &message);
    }
}

fn from_file(key: &str) -> String {
    match key {
        "secret_key" | "webhook_secret" => {
            format!(" (prefer a file, named by AUBERGE_PAYMENTS__{}_FILE)", key.to_uppercase())
        }
        _ => String::new(),
    }
}

/// The mode in a key: `test` in `sk_test_…`.
fn mode(key: &str) -> Option<&'static str> {
    match key.split('_').nth(1) {
        Some("test") => Some("test"),
        Some("live") => Some("live"),
        _ => None,
    }
}

fn is_loopback(host: &str) -> bool {
    host == "localhost" || host.parse::<std::net::IpAddr>().is_ok_and(|address| address.is_loopback())
}

fn check_backups(settings: &Settings, findings: &mut Findings<'_>) {
    let backups = &settings.backups;
    let is_bucket = |target: &str| {
        target.strip_prefix("s3://").is_some_and(|rest| rest.starts_with(char::is_alphanumeric))
    };
    if backups.target.as_deref().is_some_and(|target| !is_bucket(target) && !target.starts_with('/')) {
        findings.add("backups", "target", "must be s3://BUCKET/PREFIX, or the absolute path of a folder");
    }
    findings.check_url("backups", "endpoint", backups.endpoint.as_deref());
    if backups.access_key_id.is_some() != backups.secret_access_key.is_some() {
        findings.add("backups", "access_key_id", "and the secret access key must both be set");
    }
    for (key, every, secs_max, range) in [
        ("ship_every", backups.ship_every, 600, "must be 1s to 10m"),
        ("full_every", backups.full_every, 7 * DAY_SECS, "must be 1s to 168h"),
        ("drill_every", backups.drill_every, 31 * DAY_SECS, "must be 1s to 744h"),
        ("witness_wait", backups.witness_wait, 3600, "must be 1s to 1h"),
    ] {
        if !is_within(every, 1, secs_max) {
            findings.add("backups", key, range);
        }
    }
    if !(1..=3650).contains(&backups.keep_days) {
        findings.add("backups", "keep_days", "must be 1 to 3650");
    }
}

fn check_reservations(settings: &Settings, findings: &mut Findings<'_>) {
    let reservations = &settings.reservations;
    if reservations.hold.secs() == 0 {
        findings.add("reservations", "hold", "must be at least 1s: a hold must last until it is paid");
    }
    for (key, duration) in [("hold", reservations.hold), ("hold_extension", reservations.hold_extension)] {
        if duration.secs() > HOLD_SECS_MAX {
            findings.add("reservations", key, "must be at most 7 days: unpaid holds take rooms");
        }
    }
    if !(1..=HORIZON_DAYS_MAX).contains(&reservations.horizon_days) {
        findings.add("reservations", "horizon_days", &format!("must be 1 to {HORIZON_DAYS_MAX}"));
    }
    for (key, max) in [
        ("unpaid_holds_max", reservations.unpaid_holds_max),
        ("client_unpaid_holds_default", reservations.client_unpaid_holds_default),
        ("address_hotel_rooms_max", reservations.address_hotel_rooms_max),
        ("address_hotel_room_nights_max", reservations.address_hotel_room_nights_max),
    ] {
        if max == 0 {
            findings.add("reservations", key, "must be at least 1: without a hold nothing is booked");
        }
    }
    if reservations.unguaranteed_rooms_percent > 100 {
        findings.add("reservations", "unguaranteed_rooms_percent", "must be 0 to 100");
    }
}

fn check_channels(settings: &Settings, findings: &mut Findings<'_>) {
    let url = &settings.channels.beds24_url;
    if let Err(why) = check_url(url) {
        findings.add("channels", "beds24_url", why);
    } else if url.starts_with("http://") && !crate::settings::is_on_loopback(url) {
        findings.add(
            "channels",
            "beds24_url",
            "must begin with https://, because it gets the hotels' tokens",
        );
    }
}

fn check_alerts(settings: &Settings, findings: &mut Findings<'_>) {
    let alerts = &settings.alerts;
    for (key, value) in [("after", alerts.after), ("heartbeat_every", alerts.heartbeat_every)] {
        if !is_within(value, 1, DAY_SECS) {
            findings.add("alerts", key, "must be 1s to 24h");
        }
    }
    let is_valid =
        |url: &str| reqwest::Url::parse(url).is_ok_and(|url| matches!(url.scheme(), "http" | "https"));
    if alerts.heartbeat_url.as_deref().is_some_and(|url| !is_valid(url)) {
        findings.add("alerts", "heartbeat_url", "must begin with https:// or http://");
    }
}

fn check_traces(settings: &Settings, findings: &mut Findings<'_>) {
    findings.check_url("traces", "endpoint", settings.traces.endpoint.as_deref());
    if !(0.0..=1.0).contains(&settings.traces.share) {
        findings.add("traces", "share", "must be 0 to 1");
    }
}

fn check_limits(settings: &Settings, findings: &mut Findings<'_>) {
    let limits = &settings.limits;
    let mut bounded = |key: &str, value: u64, min: u64, max: u64| {
        if !(min..=max).contains(&value) {
            findings.add("limits", key, &format!("must be {min} to {max}"));
        }
    };
    bounded("calls_max", limits.calls_max as u64, 1, 1_000_000);
    bounded("requests_per_second", limits.requests_per_second.into(), 1, 1_000_000);
    bounded("work_ms_per_second", limits.work_ms_per_second.into(), 1, 1_000_000);
    bounded("client_requests_per_second", limits.client_requests_per_second.into(), 1, 1_000_000);
    bounded("connections_max", limits.connections_max as u64, 16, 1_000_000);
    bounded("connections_per_address_max", limits.connections_per_address_max as u64, 1, 1_000_000);
    bounded("headers_max", limits.headers_max as u64, 20, 1000);
    bounded("header_bytes_max", limits.header_bytes_max as u64, 4096, 1 << 20);
    bounded("body_bytes_max", limits.body_bytes_max as u64, 1024, 1 << 30);
    bounded("card_attempts_max", limits.card_attempts_max.into(), 1, 1_000_000);
    bounded("address_card_attempts_max", limits.address_card_attempts_max.into(), 1, 1_000_000);
    bounded("address_rooms_per_hour", limits.address_rooms_per_hour.into(), 1, 1_000_000);
    bounded("node_cache_mib", limits.node_cache_mib, 16, 1 << 20);
    bounded("cache_mib", limits.cache_mib.unwrap_or(1), 1, 65_536);
    for (key, duration, secs_min, secs_max, range) in [
        ("request_timeout", limits.request_timeout, 1, REQUEST_TIMEOUT_SECS_MAX, "must be 1s to 1h"),
        ("clock_offset_max", limits.clock_offset_max, 1, 60, "must be 1s to 1m"),
        ("header_timeout", limits.header_timeout, 1, HEADER_TIMEOUT_SECS_MAX, "must be 1s to 5m"),
        ("idle_timeout", limits.idle_timeout, 1, REQUEST_TIMEOUT_SECS_MAX, "must be 1s to 1h"),
        ("check_every", limits.check_every, 60, 31 * DAY_SECS, "must be 1m to 744h"),
        ("log_failure_max", limits.log_failure_max, 1, DAY_SECS, "must be 1s to 24h"),
    ] {
        if !is_within(duration, secs_min, secs_max) {
            findings.add("limits", key, range);
        }
    }
}

fn is_within(duration: Duration, min_secs: u32, max_secs: u32) -> bool {
    (min_secs..=max_secs).contains(&duration.secs())
}
