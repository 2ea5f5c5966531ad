//! Hotel details: profile, taxes, room types and rate plans.

mod currency;
mod discontinue;
pub(crate) mod emergency_mail;
pub(crate) mod export;
pub(crate) mod limits;
pub(crate) mod mail_limits;
pub(crate) mod mailed_texts;
pub(crate) mod put;
pub(crate) mod queries;
pub(crate) mod reindex;
pub(crate) mod trees;
