//! Asking for the admission of a hold, which REST and the pages do before they send it.
//!
//! Owners and addresses are counted in shards that have nothing to do with the hotel. If such a shard is down, the hold goes uncounted:
//! the limits are against abuse, and must not close hotels whose own shard works.

use std::sync::LazyLock;

use contracts::reservations::{
    Admission, AdmissionEnd, AdmissionId, AdmitHold, AdmitRooms, EndAdmission, Quote, Refusal, VisitorAddress,
};
use edge::HashedAddress;
use group::{Call, Client, Failure};
use quick_cache::sync::Cache;

/// The most callers and hotels that are remembered as exempt.
const EXEMPT_MAX: usize = 10_000;

/// Tokens and hotels whose holds need no admission, as a hash. The reply is the same for the whole life of a token, and the hold
/// itself is checked again.
static EXEMPT: LazyLock<Cache<u128, ()>> = LazyLock::new(|| Cache::new(EXEMPT_MAX));

/// The reply of [`admit`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Admitted {
    /// The hold may be made: with this admission, or without one by the hotel's staff.
    Yes(Option<AdmissionId>),
    /// Too many rooms are held from this address. The number of seconds to wait.
    Later(u32),
}

/// Asks for the admission of a hold that will be sent with `call`.
///
/// # Errors
/// When the owner has too many holds, or the hold has too many rooms.
pub async fn admit(
    client: &Client,
    call: &Call,
    address: HashedAddress,
    quote: &Quote,
) -> Result<Admitted, Failure<Refusal>> {
    let (hotel, rooms) = (quote.hotel, quote.rooms);
    let caller =
        protocol::codec::hash128(&[call.token.as_deref().unwrap_or("").as_bytes(), &hotel.0.to_be_bytes()]);
    if EXEMPT.get(&caller).is_some() {
        return Ok(Admitted::Yes(None));
    }
    let address = VisitorAddress { address: address.address, network: address.network };
    // It only chooses the shard, which verifies the token.
    let owner = call.token.as_deref().and_then(token::unverified_subject).unwrap_or_default();
    // Without a key each call is another admission.
    let command = call.key.unwrap_or_else(|| protocol::codec::hash128(&[&token::random_bytes()]));
    let admission = AdmissionId::new(command, &owner, hotel, rooms);
    let hold = AdmitHold { admission, hotel, rooms, address };
    let mut reply = client.call(&call.preliminary(), hold.clone()).await;
    if matches!(reply, Ok(Admission::AskAddress)) {
        reply = client.call(&call.preliminary(), AdmitRooms { hold }).await;
    }
    match reply {
        Ok(Admission::Counted | Admission::AskAddress) => Ok(Admitted::Yes(Some(admission))),
        Ok(Admission::Exempt) => {
            EXEMPT.insert(caller, ());
            Ok(Admitted::Yes(None))
        }
        Ok(Admission::Later { retry_after_secs }) => {
            end(client, call, admission, AdmissionEnd::Withdrawn).await;
            Ok(Admitted::Later(retry_after_secs))
        }
        Err(failure) if failure.is_outage() => Ok(Admitted::Yes(Some(admission))),
        Err(failure) => Err(failure),
    }
}

/// The hold was refused: its admission does not count. If this does not succeed, it counts for the lifetime of a hold.
pub async fn give_back(client: &Client, call: &Call, admission: Option<AdmissionId>) {
    if let Some(admission) = admission {
        end(client, call, admission, AdmissionEnd::Refused).await;
    }
}

async fn end(client: &Client, call: &Call, admission: AdmissionId, end: AdmissionEnd) {
    if let Err(failure) = client.call(&call.preliminary(), EndAdmission { owner: None, admission, end }).await
    {
        tracing::debug!(?failure, "the admission of a refused hold was not given back");
    }
}
