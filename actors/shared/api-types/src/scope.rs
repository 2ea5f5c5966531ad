//! The scopes that operations name in their documents: `#[oai(scope = "api_types::scope::PROFILE")]`.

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
    CONNECTIONS_WRITE,
    EXPORTS_READ,
    IMPORTS_WRITE,
    PRIVACY_WRITE,
    STAFF_READ,
    STAFF_WRITE,
    BANK_DETAILS_WRITE,
    TEMPLATES_MANAGE
);
