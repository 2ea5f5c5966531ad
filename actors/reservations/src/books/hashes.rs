//! The parts that the chains of invoices and of closed days share.

use sha2::{Digest, Sha256};

pub(crate) fn sha256(text: &str) -> [u8; 32] {
    Sha256::digest(text).into()
}

pub(crate) fn hexadecimal(hash: [u8; 32]) -> String {
    hash.map(|byte| format!("{byte:02x}")).concat()
}

/// The members are in the order of their fields. The text contains neither a line break nor a tab.
pub(crate) fn json_line(value: &impl serde::Serialize) -> String {
    serde_json::to_string(value).expect("a link has no map")
}
