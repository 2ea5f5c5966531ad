//! The fast path of `listOffers`, for guests without children and without a reservation that changes.

use contracts::reservations::{GetPartyOffers, default_guests};
use domain::HotelId;
use edge::{Caller, FastAnswer, PlainRequest};
use group::Client;
use token::Seal;

use super::offers;

/// The path of `listOffers`.
pub const LIST_OFFERS: &str = "/v1/hotels/{hotel_id}/offers";

/// The fast path of [`LIST_OFFERS`], for `src/services/lib.rs`. `offers` is `cluster_key.seal("offers")`.
pub fn fast_path(client: Client, offers: Seal) -> impl edge::FastPath {
    FastOffers { client, seal: offers }
}

struct FastOffers {
    client: Client,
    seal: Seal,
}

impl edge::FastPath for FastOffers {
    fn answer<'a>(&'a self, request: &PlainRequest<'_>, caller: Caller) -> Option<FastAnswer<'a>> {
        let hotel: HotelId = request.segment.parse().ok()?;
        let (mut check_in, mut check_out, mut guests, mut rooms) = (None, None, None, None);
        for (name, value) in request.parameters() {
            match &*name {
                "check_in" => edge::set_once(&mut check_in, value.parse::<edge::Date>().ok())?,
                "check_out" => edge::set_once(&mut check_out, value.parse::<edge::Date>().ok())?,
                "guests" => edge::set_once(&mut guests, number(&value, 1000))?,
                "rooms" => edge::set_once(&mut rooms, number(&value, 50))?,
                _ => return None,
            }
        }
        let stay = api_types::stay(check_in?, check_out?).ok()?;
        let rooms = rooms.unwrap_or(1);
        let guests = guests.unwrap_or_else(|| default_guests(rooms));
        let request = GetPartyOffers { hotel, stay, guests, rooms, children: None, change_of: None };
        Some(Box::pin(async move {
            let page = offers::list(&self.client, &self.seal, &caller.call(), request).await?;
            Ok(edge::json_bytes(&page))
        }))
    }
}

fn number(text: &str, most: u32) -> Option<u32> {
    text.parse().ok().filter(|number| (1..=most).contains(number))
}
