//! The OAuth clients of a hotel.

use contracts::auth::{ClientProfile, CreateHotelClient, NewHotelClient, Refusal, client_secret_hash};
use domain::HotelId;
use group::{Call, Client, Failure};

/// Creates a client, and returns it with its secret. Only the hash of the secret is stored.
///
/// # Errors
/// When `auth` refuses, or is unavailable.
pub async fn create(
    client: &Client,
    call: &Call,
    hotel: HotelId,
    new: NewHotelClient,
) -> Result<(ClientProfile, String), Failure<Refusal>> {
    let secret = token::random_secret("sec_");
    let request = CreateHotelClient { hotel, client: new, secret_hash: client_secret_hash(&secret) };
    Ok((client.call(call, request).await?, secret))
}
