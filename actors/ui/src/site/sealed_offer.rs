//! The offer in the address of a checkout. It is the same as in the REST API.

use contracts::reservations::Quote;
use use_cases::offers;

use crate::kit::PageContext;

pub(super) fn seal(context: &PageContext, quote: &Quote) -> String {
    context.site.dependencies.offers.pack(&offers::NEW, quote)
}

/// The quote, and whether it has expired. `None` if this server has not sealed it.
pub(super) fn open(context: &PageContext, sealed: &str) -> Option<(Quote, bool)> {
    let quote = context.site.dependencies.offers.unpack(&offers::NEW, sealed)?;
    let is_expired = quote.expires_at <= context.now;
    Some((quote, is_expired))
}
