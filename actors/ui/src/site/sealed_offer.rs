//! The offer in the address of a checkout.
//!
//! Equal rooms are sealed as in the REST API. For four different rooms that would be over 6 kB, more than reverse proxies allow in a
//! redirect. So only the parts and extras of such an offer are sealed, in binary form.

use contracts::reservations::Quote;
use data_encoding::BASE64URL_NOPAD;
use domain::BookedExtra;
use protocol::codec;
use token::SealError;

use crate::kit::PageContext;

pub(super) fn seal(context: &PageContext, quote: &Quote) -> String {
    let (offers, expires) = (&context.site.dependencies.offers, Some(quote.expires_at));
    if quote.combined.is_empty() {
        return offers.seal(quote, expires);
    }
    offers.seal(&BASE64URL_NOPAD.encode(&codec::encode(&(&quote.combined, &quote.extras))), expires)
}

/// The quote, and whether it has expired. `None` if this server has not sealed it.
pub(super) fn open(context: &PageContext, sealed: &str) -> Option<(Quote, bool)> {
    let offers = &context.site.dependencies.offers;
    opened(offers.open(sealed, context.now)).or_else(|| {
        let (packed, is_expired): (String, _) = opened(offers.open(sealed, context.now))?;
        let (parts, extras): (Vec<Quote>, Vec<BookedExtra>) =
            codec::decode(&BASE64URL_NOPAD.decode(packed.as_bytes()).ok()?).ok()?;
        Some((Quote::of_parts(parts).ok()?.with_extras(extras), is_expired))
    })
}

fn opened<T>(result: Result<T, SealError<T>>) -> Option<(T, bool)> {
    match result {
        Ok(value) => Some((value, false)),
        Err(SealError::Expired(value)) => Some((value, true)),
        Err(SealError::Invalid) => None,
    }
}
