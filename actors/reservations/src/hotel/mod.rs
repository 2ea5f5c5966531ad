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

use contracts::events::{RecordSecurityEntry, SecurityKind};
use domain::HotelId;

use crate::Turn;

/// The security log's entry for an action of the caller at a hotel.
fn security_entry(turn: &Turn<'_>, kind: SecurityKind, hotel: HotelId) -> RecordSecurityEntry {
    RecordSecurityEntry { hotel: Some(hotel), ..RecordSecurityEntry::new(kind, turn.caller(), turn.now()) }
}
