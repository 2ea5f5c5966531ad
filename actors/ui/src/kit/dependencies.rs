//! Dependencies and shared state of the pages.

use std::sync::Arc;

use contracts::payments::FindingDetails;
use contracts::reservations::{BookingLink, Guest};
use domain::ReservationId;
use edge::csrf::Csrf;
use futures::future::BoxFuture;
use group::{Call, Client, Credentials};
use language::Locale;
use quick_cache::sync::Cache;
use render::{RenderError, Renderer};
use serde::Serialize;
use visitor::attempts::AttemptLimits;
use visitor::limits::VisitorLimits;
use visitor::sign_in::SignIns;

use crate::kit::assets::{assets, templates};
use crate::kit::format;
use crate::kit::operator_texts::OperatorTexts;
use crate::kit::text::messages;

/// Dependencies of the pages.
pub struct Dependencies {
    /// The client for calls to services.
    pub client: Client,
    /// Issues the tokens of `svc:ui`.
    pub credentials: Arc<dyn Credentials>,
    /// Seals browser sessions and cursors: `cluster_key.seal("ui-session")`.
    pub sessions: token::Seal,
    /// Seals offers, the same as the REST API of reservations: `cluster_key.seal("offers")`.
    pub offers: token::Seal,
    /// Seals the addresses of feeds and the invite codes of channel managers: `cluster_key.stored_seal("channel-secret")`.
    pub channel_secrets: token::Seal,
    /// The addresses that calendar feeds may have.
    pub feed_addresses: outbound::AddressRule,
    /// Tags the addresses of channel managers' webhooks: `cluster_key.fixed_mac("channel-webhook")`.
    pub channel_webhooks: token::MacKey,
    /// Tags the secret links of bookings, as in the mails: `cluster_key.booking_link_mac("booking-link")`.
    pub links: token::MacKey,
    /// Verifies the links in mails about accounts. See [`visitor::mail_link`].
    pub account_links: token::MacKey,
    /// Tags form tokens: `cluster_key.mac("ui-forms")`.
    pub forms: token::MacKey,
    /// The public URL, for example `https://inn.example`. Links use it, never the `Host` header.
    pub public_url: String,
    /// The bank's settings for browsers.
    pub bank: Bank,
    /// Tries and seals the keys of hotels' own Stripe accounts.
    pub key_vault: Arc<dyn use_cases::stripe_account::KeyVault>,
    /// Finds the guests of lost bookings.
    pub lost_guests: Arc<dyn LostGuests>,
    /// Creates documents.
    pub documents: Arc<dyn Documents>,
    /// Limits failed sign-ins and requests for mails; shared with the APIs.
    pub attempts: AttemptLimits,
    /// Signs users in; shared with the pages for apps and devices.
    pub sign_ins: SignIns,
    /// Limits visitors' cards and holds; shared with the REST APIs.
    pub visitor_limits: VisitorLimits,
    /// The operator's terms, privacy policy and contact details.
    pub texts: OperatorTexts,
    /// How long personal data is kept.
    pub retention: contracts::privacy::Retention,
}

/// The bank's settings for browsers.
#[derive(Debug, Clone, Serialize)]
pub struct Bank {
    pub mode: contracts::payments::BankMode,
    /// Test mode: pages show TEST and offer test cards to browsers without JavaScript.
    pub test: bool,
    /// The sandbox bank's address for card details: the browser exchanges them for a token, with the publishable key as bearer
    /// token. Empty for any other bank, whose own card field is used.
    pub tokenise_url: String,
    /// The bank's script with its card field (Stripe.js). Empty for the sandbox bank.
    pub script_url: String,
    /// The bank's API, which its script calls. Empty for the sandbox bank.
    pub api_url: String,
    /// The publishable key for both.
    pub publishable_key: String,
}

/// A document.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct File {
    /// The file name: `confirmation-rsv_….pdf`.
    pub name: String,
    /// The content.
    pub bytes: Vec<u8>,
}

/// Finds the guest of a lost booking, whom only the bank may know.
pub trait LostGuests: Send + Sync + 'static {
    /// The guest and their language. `None` if they are unknown, or the bank does not answer.
    fn guest<'a>(&'a self, finding: &'a FindingDetails) -> BoxFuture<'a, Option<(Guest, String)>>;
}

/// Creates the documents of a reservation, as a caller who may see the reservation.
pub trait Documents: Send + Sync + 'static {
    /// The confirmation as PDF, or `None` if the caller has no such reservation.
    fn confirmation<'a>(
        &'a self,
        call: &'a Call,
        reservation: ReservationId,
    ) -> BoxFuture<'a, Result<Option<File>, group::Unavailable>>;
    /// An invoice or a credit note as PDF with its XML inside, or `None` if the caller has no such invoice.
    fn invoice<'a>(
        &'a self,
        call: &'a Call,
        invoice: domain::InvoiceId,
    ) -> BoxFuture<'a, Result<Option<File>, group::Failure<contracts::reservations::Refusal>>>;
    /// A payer's bill as PDF, for staff. `company` is the name of a payer that is one.
    fn bill<'a>(
        &'a self,
        reservation: &'a contracts::reservations::Reservation,
        hotel: &'a domain::Hotel,
        payer: domain::Payer,
        company: Option<String>,
    ) -> BoxFuture<'a, Result<Option<File>, group::Unavailable>>;
    /// The writer of the invoices in the [archive](use_cases::books::archive) for the accountant.
    fn invoice_files(&self) -> Arc<dyn use_cases::books::InvoiceFiles>;
    /// The subject and the text of a mail about an invented booking, or `None` if such a mail is not sent.
    fn mail_preview(
        &self,
        hotel: &domain::Hotel,
        mail: domain::StayMail,
        language: &str,
        check_in: domain::Date,
    ) -> Option<(String, String)>;
    /// The stay as a calendar file, or `None` if the caller has no such reservation.
    fn calendar<'a>(
        &'a self,
        call: &'a Call,
        reservation: ReservationId,
    ) -> BoxFuture<'a, Result<Option<File>, group::Unavailable>>;
}

/// The state that all page handlers share.
#[derive(derive_more::Debug)]
#[debug("Site")]
pub struct Site {
    pub(crate) dependencies: Dependencies,
    pub(crate) csrf: Csrf,
    /// Without it, there are no pages for settings.
    pub(crate) installation: Option<Arc<dyn crate::installation::Installation>>,
    /// In the order of [`Locale::index`].
    renderers: Vec<Renderer>,
    /// Cached access tokens by session, with their expiry.
    pub(crate) tokens: Cache<String, (Arc<str>, protocol::Timestamp)>,
    pub(crate) assets: edge::assets::Assets,
    pub(crate) brand: crate::kit::brand::SiteBrand,
}

/// The most sessions whose access tokens are cached.
const TOKENS_MAX: usize = 10_000;

impl Site {
    /// Compiles the templates.
    ///
    /// # Errors
    /// When a template does not compile. The tests of this crate exclude this.
    pub fn new(mut dependencies: Dependencies) -> Result<Self, RenderError> {
        dependencies.public_url.truncate(dependencies.public_url.trim_end_matches('/').len());
        let (assets, urls) = assets();
        let compiled = Renderer::embedded(templates())?.with_global("assets", &urls);
        let renderer =
            |locale| format::with_filters(compiled.clone(), locale).with_messages(messages(), locale);
        let renderers = Locale::all().map(renderer).collect();
        let csrf = Csrf::new(dependencies.forms.clone());
        Ok(Self {
            dependencies,
            csrf,
            installation: None,
            renderers,
            tokens: Cache::new(TOKENS_MAX),
            assets,
            brand: Default::default(),
        })
    }

    /// Adds the set-up, the settings and the inbox of the process.
    #[must_use]
    pub fn with_installation(self, installation: Arc<dyn crate::installation::Installation>) -> Self {
        Self { installation: Some(installation), ..self }
    }

    /// For development: templates are read from `directory` for each page.
    #[must_use]
    pub fn reloading(self, directory: &std::path::Path) -> Self {
        let renderers = self.renderers.into_iter().map(|renderer| renderer.reloading(directory)).collect();
        Self { renderers, ..self }
    }

    /// The templates in a locale.
    pub(crate) fn renderer(&self, locale: Locale) -> &Renderer {
        &self.renderers[locale.index()]
    }

    /// Without one, mails are only written to files.
    pub(crate) fn has_mail_server(&self) -> bool {
        self.installation.as_ref().is_none_or(|installation| !installation.has_inbox())
    }

    /// Whether a guest can get the code that confirms a booking. During a rehearsal, it is read in the server's inbox.
    pub(crate) fn delivers_codes(&self) -> bool {
        let mut problems = self.installation.iter().flat_map(|server| server.problems());
        self.dependencies.bank.test
            || (self.has_mail_server() && problems.all(|problem| problem.kind != "mail"))
    }

    /// Whether cards are taken online.
    pub(crate) fn has_bank(&self) -> bool {
        self.dependencies.bank.mode != contracts::payments::BankMode::None
    }

    /// Whether the public URL uses TLS.
    pub(crate) fn secure(&self) -> bool {
        self.dependencies.public_url.starts_with("https://")
    }

    /// The tag in a booking's secret link.
    pub(crate) fn tag(&self, link: BookingLink) -> String {
        self.dependencies.links.tag(&link.parts().each_ref().map(String::as_str))
    }

    /// A booking's secret link.
    pub(crate) fn secret_link(&self, link: BookingLink) -> String {
        format!("{}{}", self.dependencies.public_url, link.path(&self.tag(link)))
    }
}
