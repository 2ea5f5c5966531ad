//! The scopes that operations name in their documents: those of their request, `#[oai(scope = "WriteOff::SCOPE")]`, or else a narrower one,
//! `#[oai(scope = "scope::PROFILE")]`.

use contracts::scope;
use edge::Scope;

pub use edge::scope::{CLUSTER_MANAGE, CLUSTER_READ};

macro_rules! operation_scopes {
    ($($name:ident),+ $(,)?) => {
        $(#[allow(missing_docs)] pub const $name: Scope = Scope(scope::$name);)+
    };
}

operation_scopes!(
    OPENID,
    PROFILE,
    RESERVATIONS_READ,
    RESERVATIONS_WRITE,
    PAYMENTS_READ,
    PAYMENTS_WRITE,
    DOCUMENTS,
    HOTEL_READ,
    HOTEL_WRITE,
    RATES_READ,
    RATES_WRITE,
    PROMOTIONS_READ,
    ROOMS_READ,
    ROOMS_WRITE,
    STAYS_READ,
    FOLIO_WRITE,
    DESK_WRITE,
    BILLING_WRITE,
    REFUNDS_WRITE,
    INVOICES_READ,
    REPORTS_READ,
    BOOKS_READ,
    CHANNEL_WRITE,
    FEEDS_READ,
    FEEDS_WRITE,
    EXPORTS_READ,
    IMPORTS_WRITE,
    PRIVACY_WRITE,
    STAFF_READ,
    STAFF_WRITE,
    BANK_DETAILS_WRITE,
    TEMPLATES_MANAGE
);

/// Gives each request the scopes that its contract declares.
pub trait Scoped: protocol::FixedAccess {
    const SCOPE: RequestScope = RequestScope(Self::ACCESS.scopes);
}

impl<M: protocol::FixedAccess> Scoped for M {}

/// The scopes of an access rule. The documents begin with the narrowest of them.
#[derive(Debug, Clone, Copy)]
pub struct RequestScope(&'static [&'static str]);

impl poem_openapi::OAuthScopes for RequestScope {
    fn meta() -> Vec<poem_openapi::registry::MetaOAuthScope> {
        Vec::new()
    }

    /// As for [`edge::AnyScope`].
    fn name(&self) -> &'static str {
        let is_wider =
            |held: &str| self.0.iter().any(|other| *other != held && scope::TABLE.covers(held, other));
        Vec::from_iter(self.0.iter().copied().filter(|held| !is_wider(held))).join(" ").leak()
    }
}
