//! Admission of holds: unpaid rooms are counted by visitor and by address before a hold is made.

use contracts::reservations::{AdmissionId, Quote, Refusal};
use group::{Call, Failure};
pub(super) use visitor::admission::Admitted;

use crate::kit::{Locale, PageContext, text};

/// Asks for the admission of a hold that will be sent with `call`.
pub(super) async fn admit(
    context: &PageContext,
    call: &Call,
    quote: &Quote,
) -> Result<Admitted, Failure<Refusal>> {
    let dependencies = &context.site.dependencies;
    let address = context.address.hashed(&dependencies.addresses);
    visitor::admission::admit(&dependencies.client, call, address, quote).await
}

/// The hold was refused: its admission does not count.
pub(super) async fn give_back(context: &PageContext, call: &Call, admission: Option<AdmissionId>) {
    visitor::admission::give_back(&context.site.dependencies.client, call, admission).await;
}

/// A visitor's alternatives to waiting.
pub(super) fn later_text(locale: Locale, seconds: u32, signed_in: bool) -> String {
    let key = if signed_in { "checkout-busy-network-account" } else { "checkout-busy-network-guest" };
    text!(locale, key, minutes = seconds.div_ceil(60))
}
