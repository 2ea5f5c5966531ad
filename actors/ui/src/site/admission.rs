//! The words for a hold that is not admitted.

use crate::kit::{Locale, text};

/// A visitor's alternatives to waiting.
pub(super) fn later_text(locale: Locale, seconds: u32, signed_in: bool) -> String {
    let key = if signed_in { "checkout-busy-network-account" } else { "checkout-busy-network-guest" };
    text!(locale, key, minutes = seconds.div_ceil(60))
}
