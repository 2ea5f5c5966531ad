//! Slows the guessing of promotion codes. REST and the pages ask for offers with a typed code through here.

use contracts::reservations::{GetOffers, InvalidField, Offers, Refusal};
use edge::ClientAddress;
use group::{Call, Client, Failure};

use crate::attempts::{AttemptLimits, AttemptRefused};

/// Sends [`GetOffers`], and counts its code as a guess unless the reply shows that the code exists.
///
/// # Errors
/// When the address has tried too many wrong codes.
pub async fn offers(
    client: &Client,
    call: &Call,
    limits: &AttemptLimits,
    address: ClientAddress,
    request: GetOffers,
) -> Result<Result<Offers, Failure<Refusal>>, AttemptRefused> {
    let attempt = match request.promo_code.as_deref().map(str::trim) {
        None | Some("") => None,
        Some(code) => Some(limits.promo_code(request.hotel, code, address).await?),
    };
    let offers = client.call(call, request).await;
    let exists = matches!(
        offers,
        Ok(_)
            | Err(Failure::Refused(Refusal::Invalid(
                InvalidField::PromoCodeForOtherStays | InvalidField::BlockClosed
            )))
    );
    if let Some(attempt) = attempt.filter(|_| exists) {
        limits.succeeded(attempt).await;
    }
    Ok(offers)
}
