//! A new booking by a guest or a partner.

use contracts::privacy::AddressHash;
use contracts::reservations::{Guest, GuestDetails, Hold, Quote, Refusal, Reservation};
use contracts::users::HasVerifiedAddress;
use edge::ClientAddress;
use group::{Call, Client, Failure};
use visitor::limits::VisitorLimits;

use crate::congestion::{Channel, InProgress};

/// The members of a [`Hold`] that the booker provides.
#[derive(Debug)]
pub struct NewBooking<'a> {
    pub quote: &'a Quote,
    pub guest: Guest,
    pub requests: Option<String>,
    pub reference: Option<String>,
    pub details: GuestDetails,
    pub guest_names: Vec<Option<String>>,
    pub return_url: Option<String>,
}

/// Holds the rooms of an offer. The booking counts towards the congestion of its channel while it is made, and towards the limits of
/// its owner and its address unless it is refused.
///
/// # Errors
/// Those of [`VisitorLimits::hold_rooms`] and [`Hold`].
pub async fn hold(
    client: &Client,
    call: &Call,
    channel: Channel,
    (limits, address): (&VisitorLimits, ClientAddress),
    booking: NewBooking<'_>,
) -> Result<Reservation, Failure<Refusal>> {
    let NewBooking { quote, guest, requests, reference, details, guest_names, return_url } = booking;
    let shards = client.shards_of("reservations").unwrap_or(1);
    let mut in_progress = InProgress::begin(channel, quote.hotel.slot(), shards);
    let has_verified_account = match &guest.email {
        Some(email) if quote.due_now() == 0 => has_verified_account(client, call, email).await,
        _ => false,
    };
    let rooms = (quote.hotel, quote.rooms);
    let quote = quote.clone();
    let hold = Hold {
        quote,
        guest,
        requests,
        reference,
        address: Some(limits.hashed(address)),
        details,
        guest_names,
        has_verified_account,
        return_url,
    };
    let held = limits.hold_rooms(call, address, rooms, client.call(call, hold)).await;
    in_progress.is_answered = !matches!(held, Err(Failure::Unavailable(_)));
    held
}

/// Whether the caller is an account that has verified this address. `false` while that cannot be read.
pub(crate) async fn has_verified_account(client: &Client, call: &Call, email: &str) -> bool {
    let request = HasVerifiedAddress { address: AddressHash::of(email) };
    is_user(call) && client.call(&call.preliminary(), request).await.unwrap_or(false)
}

pub(crate) fn is_user(call: &Call) -> bool {
    let subject = call.token.as_deref().and_then(token::unverified_subject);
    subject.is_some_and(|subject| subject.starts_with("usr_"))
}
