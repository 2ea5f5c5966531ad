//! Counting the cards that a guest tries, which REST and the pages do before they start a payment.

use contracts::payments::{CardCounter, CountCardAttempt, Refusal};
use edge::ClientAddress;
use edge::rate_limit::CardLimits;
use group::{Call, Client, Failure};

/// Counts an attempt for the guest and then for the address. As with [`crate::admission`], a counter whose shard is down is left out.
///
/// # Errors
/// When either has tried too many cards.
pub async fn count(
    client: &Client,
    call: &Call,
    limits: &CardLimits,
    address: ClientAddress,
) -> Result<(), Failure<Refusal>> {
    // The token is verified when the payment is started.
    let guest = call.token.as_deref().and_then(token::unverified_subject);
    if guest.as_deref().is_some_and(|subject| !CountCardAttempt::concerns(subject)) {
        return Ok(());
    }
    let of_guest = CountCardAttempt {
        counter: CardCounter::of_guest(&guest.unwrap_or_default()),
        max: limits.visitor_max,
    };
    let of_address = |hash| CountCardAttempt { counter: CardCounter::Address(hash), max: limits.address_max };
    for request in [of_guest].into_iter().chain(limits.hash(address).map(of_address)) {
        match client.call(&call.preliminary(), request).await {
            Err(failure) if !failure.is_outage() => return Err(failure),
            Ok(()) | Err(_) => {}
        }
    }
    Ok(())
}
