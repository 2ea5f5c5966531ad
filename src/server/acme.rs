//! The certificate of `[http] domain`, by ACME (RFC 8555) with the HTTP-01 challenge.
//!
//! The node that leads `auth` orders it. The account, the open challenge and the certificate are sealed values, so every edge answers the
//! challenge and gets the certificate, and a restored store has it at once.

use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};

use anyhow::{Context, bail};
use edge::Tls;
use instant_acme::{
    Account, AccountBuilder, AuthorizationStatus, ChallengeType, Identifier, NewAccount, NewOrder,
    OrderStatus, RetryPolicy,
};
use local_files::write_private;
use protocol::Timestamp;
use replica::{HealthCheck, Node};
use serde::{Deserialize, Serialize};

use crate::sealed::{self, SealedValues};
use crate::settings::Acme;

const CERTIFICATE: &str = "certificate";
const ACCOUNT: &str = "acme-account";
const CHALLENGE: &str = "acme-challenge";
const LEASE: &str = "acme-lease";
const POLL: Duration = Duration::from_secs(2);
const ORDER_MAX: Duration = Duration::from_secs(180);
/// Pauses after failed orders, in seconds. Let's Encrypt allows five failed validations an hour.
const BACKOFF_SECS: [u64; 5] = [10, 60, 300, 1800, 3600];

#[derive(Clone, Default, Serialize, Deserialize)]
struct Certificate {
    domain: String,
    directory: String,
    /// The private key, then the chain.
    pem: String,
}

/// The token, and its key authorization.
type Challenge = (String, String);

/// The node that is ordering a certificate, and the time by which it has ended.
type Lease = (String, Timestamp);

/// The file that the edge reads.
pub fn files(data: &Path) -> Tls {
    Tls { certificate: data.join("site.pem"), key: data.join("site.pem") }
}

/// Lets the edge start before there is a certificate, with one that has expired.
pub(crate) fn write_placeholder(data: &Path, domain: &str) -> anyhow::Result<()> {
    if files(data).validity().is_ok() {
        return Ok(());
    }
    let key = rcgen::KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256)?;
    let mut parameters = rcgen::CertificateParams::new([domain.to_owned()])?;
    parameters.not_after = parameters.not_before;
    write_private(
        &files(data).certificate,
        (key.serialize_pem() + &parameters.self_signed(&key)?.pem()).as_bytes(),
    )
}

/// The response to a challenge.
pub(crate) async fn key_authorization(sealed: SealedValues, token: String) -> Option<String> {
    let (_, (open, authorization)) = sealed.get::<Challenge>(CHALLENGE).await.ok()?;
    (open == token && !open.is_empty()).then_some(authorization)
}

pub(crate) struct Renewal {
    pub node: Arc<Node>,
    pub sealed: SealedValues,
    pub domain: String,
    pub settings: Acme,
}

impl Renewal {
    /// Keeps this node's file current, and orders certificates while it is in charge. Never returns.
    pub async fn run(self) {
        let mut known = None;
        let mut is_installed = false;
        let mut failure = None;
        let mut backoff = BACKOFF_SECS.into_iter();
        let mut next_order = Instant::now();
        // Kept until it is stored: authorities limit the certificates of a name.
        let mut ordered = None;
        let mut rounds = self.node.rounds();
        loop {
            let is_current = self.install(&mut known, &mut is_installed).await.is_ok();
            let is_valid = is_installed && !self.is_due();
            rounds.stay_awake(!is_valid);
            if is_valid {
                (failure, backoff, ordered) = (None, BACKOFF_SECS.into_iter(), None);
            } else if !self.node.leads(crate::IN_CHARGE) {
                (failure, backoff) = (None, BACKOFF_SECS.into_iter());
            } else if is_current
                && ordered.is_none()
                && Instant::now() >= next_order
                && self.lease(ORDER_MAX).await
            {
                match tokio::time::timeout(ORDER_MAX, self.order())
                    .await
                    .unwrap_or_else(|_| bail!("no response in time"))
                {
                    Ok(certificate) => ordered = Some(certificate),
                    Err(error) => {
                        failure = Some(format!("{error:#}"));
                        self.lease(Duration::ZERO).await;
                    }
                }
                next_order = Instant::now() + Duration::from_secs(backoff.next().unwrap_or(3600));
            }
            if let Some(certificate) = &ordered
                && self.sealed.put(CERTIFICATE, known.unwrap_or_default(), certificate).await.is_ok()
            {
                tracing::info!(domain = self.domain, "obtained a certificate");
                (ordered, failure) = (None, None);
                continue;
            }
            if known.is_some() {
                self.node.report_health(HealthCheck::Certificate, self.health(failure.as_deref()));
            }
            rounds.next(POLL).await;
        }
    }

    /// Reserves ordering for this node, unless another has. The leader may change during an order, and must not order again.
    async fn lease(&self, duration: Duration) -> bool {
        let own = self.sealed.data.node_name();
        let now = Timestamp::wall_clock();
        let Ok((version, (holder, until))) = self.sealed.get::<Lease>(LEASE).await else { return false };
        let is_free = holder == own || until <= now;
        let lease: Lease = (own, now.plus_secs(duration.as_secs().cast_signed()));
        is_free && self.sealed.put(LEASE, version, &lease).await.unwrap_or(false)
    }

    /// Writes the stored certificate to the file, if it is new and for this domain.
    async fn install(&self, known: &mut Option<u64>, is_installed: &mut bool) -> anyhow::Result<()> {
        let Some(value) = self.sealed.newer(CERTIFICATE, *known).await? else { return Ok(()) };
        let stored: Certificate = sealed::open(&self.sealed.data.key, CERTIFICATE, &value)?;
        if stored.domain == self.domain {
            write_private(&self.files().certificate, stored.pem.as_bytes())?;
        }
        (*known, *is_installed) = (
            Some(value.version),
            stored.domain == self.domain && stored.directory == self.settings.directory,
        );
        Ok(())
    }

    fn files(&self) -> Tls {
        files(&self.sealed.data.path)
    }

    /// Whether two thirds of the certificate's lifetime have passed.
    fn is_due(&self) -> bool {
        let Ok((from, until)) = self.files().validity() else { return true };
        Timestamp::wall_clock().seconds() >= until.as_second() - (until.as_second() - from.as_second()) / 3
    }

    fn health(&self, failure: Option<&str>) -> Result<(), String> {
        let domain = &self.domain;
        let advice = format!(
            "check that the DNS records of {domain} point here, and that port 80 is open; it is tried again by itself"
        );
        match (self.files().check(), failure) {
            (Ok(_), None) => Ok(()),
            (Ok(expiry), Some(why)) => Err(format!(
                "the certificate of {domain} was not renewed ({why}), and is valid until {}: {advice}",
                expiry.strftime("%Y-%m-%d")
            )),
            (Err(_), Some(why)) => Err(format!("there is no certificate for {domain} ({why}): {advice}")),
            (Err(_), None) => Err(format!("there is no certificate for {domain} yet")),
        }
    }

    async fn order(&self) -> anyhow::Result<Certificate> {
        let names = [Identifier::Dns(self.domain.clone())];
        let ordered = self.account().await?.new_order(&NewOrder::new(&names)).await;
        let mut order = match ordered {
            Err(instant_acme::Error::Api(problem))
                if problem.r#type.as_ref().is_some_and(|kind| kind.ends_with(":accountDoesNotExist")) =>
            {
                self.new_account().await?.new_order(&NewOrder::new(&names)).await?
            }
            ordered => ordered?,
        };
        let mut authorizations = order.authorizations();
        while let Some(authorization) = authorizations.next().await {
            let mut authorization = authorization?;
            if authorization.status == AuthorizationStatus::Pending {
                let mut challenge = authorization
                    .challenge(ChallengeType::Http01)
                    .context("the authority offers no HTTP challenge")?;
                let open = (challenge.token.clone(), challenge.key_authorization().as_str().to_owned());
                self.sealed.update(CHALLENGE, |stored: &mut Challenge| stored.clone_from(&open)).await?;
                challenge.set_ready().await?;
            }
        }
        let patience = RetryPolicy::new().timeout(ORDER_MAX / 2);
        let status = order.poll_ready(&patience).await;
        if !matches!(status, Ok(OrderStatus::Ready)) {
            // The challenge has the better reason.
            if let Some(Ok(mut authorization)) = order.authorizations().next().await
                && let Some(problem) = authorization
                    .refresh()
                    .await?
                    .challenges
                    .iter()
                    .find_map(|challenge| challenge.error.as_ref())
            {
                bail!("{problem}");
            }
            bail!("the order is {:?}", status?);
        }
        let pem = order.finalize().await? + &order.poll_certificate(&patience).await?;
        let trial = tempfile::NamedTempFile::new_in(&self.sealed.data.path)?;
        std::fs::write(&trial, &pem)?;
        Tls { certificate: trial.path().to_owned(), key: trial.path().to_owned() }
            .validity()
            .context("the new certificate")?;
        Ok(Certificate { domain: self.domain.clone(), directory: self.settings.directory.clone(), pem })
    }

    async fn account(&self) -> anyhow::Result<Account> {
        let (_, (directory, credentials)) = self.sealed.get::<(String, serde_json::Value)>(ACCOUNT).await?;
        if directory != self.settings.directory {
            return self.new_account().await;
        }
        self.client()?
            .from_credentials(serde_json::from_str(&credentials.to_string())?)
            .await
            .context(directory)
    }

    async fn new_account(&self) -> anyhow::Result<Account> {
        let directory = &self.settings.directory;
        let contact = self.settings.email.as_ref().map(|email| format!("mailto:{email}"));
        let contact: Vec<&str> = contact.iter().map(String::as_str).collect();
        let new =
            NewAccount { contact: &contact, terms_of_service_agreed: true, only_return_existing: false };
        let (account, credentials) =
            self.client()?.create(&new, directory.clone(), None).await.context(directory.clone())?;
        let stored = (directory.clone(), serde_json::to_value(credentials)?);
        self.sealed
            .update(ACCOUNT, |account: &mut (String, serde_json::Value)| account.clone_from(&stored))
            .await?;
        Ok(account)
    }

    fn client(&self) -> anyhow::Result<AccountBuilder> {
        Ok(match &self.settings.root_ca {
            Some(root) => Account::builder_with_root(root).context("[acme] `root_ca`")?,
            None => Account::builder()?,
        })
    }
}
