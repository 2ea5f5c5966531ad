//! Reserving a room.

use rmcp::schemars::{self, JsonSchema};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::offer_id::OfferId;
use super::reservation::{Reservation, Stored, StoredPage};
use super::{Call, Effect, hotel};
use crate::endpoint::Visit;
use crate::problem::Failed;

/// Arguments of `reserve_room`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ReserveRoom {
    /// The offer that the guest has chosen, from list_offers.
    offer_id: String,
    /// The total of the offer, as the guest was told: `258.00 EUR`.
    #[schemars(example = &"258.00 EUR")]
    total: String,
    guest: Guest,
    /// Special requests to the hotel.
    #[schemars(length(max = 1000))]
    requests: Option<String>,
}

/// Who stays.
#[derive(Debug, Deserialize, Serialize, JsonSchema)]
#[serde(deny_unknown_fields)]
#[schemars(inline)]
struct Guest {
    /// The full name, as on the passport.
    #[schemars(length(min = 1, max = 120))]
    name: String,
    /// The confirmation and the receipt are sent there. Ask the guest for it.
    #[schemars(extend("format" = "email"))]
    email: String,
    /// With country code, for the hotel.
    #[serde(skip_serializing_if = "Option::is_none")]
    phone: Option<String>,
}

impl Call for ReserveRoom {
    const NAME: &'static str = "reserve_room";
    const TITLE: &'static str = "Reserve a room";
    const DESCRIPTION: &'static str = "Holds the room of an offer until `hold_expires_at`, a few minutes later. It is booked once it is \
        paid; nothing is charged yet. The same call again returns the same reservation while the room is held. Ask the guest \
        first.";
    const EFFECT: Effect = Effect::AddsOnce;
    type Reply = Reservation;

    async fn call(self, visit: &Visit) -> Result<Reservation, Failed> {
        const AGAIN: &str = "Call list_offers again, and tell the guest what is available now.";
        let Ok(offer) = self.offer_id.parse::<OfferId>() else {
            return Err(Failed::new(
                "This is not an `offer_id`.",
                "Copy `offer_id` from list_offers as it is.",
            ));
        };
        if let Some(held) = self.held_before(visit, &offer).await? {
            return Ok(held.shown(visit).await);
        }
        let OfferId { hotel_id, check_in, check_out, guests, rooms, .. } = offer.clone();
        let found =
            hotel::offers(visit, &hotel_id, check_in, check_out, Some(guests), Some(rooms), &offer.options)
                .await?;
        let same = |item: &hotel::OfferItem| {
            item.room_type_id == offer.room_type_id && item.rate_plan_id == offer.rate_plan_id
        };
        let Some(fresh) = found.items.into_iter().find(same) else {
            return Err(Failed::new("Nothing was reserved: this room is no longer available.", AGAIN));
        };
        let total = fresh.total.text();
        if total != self.total.trim() {
            return Err(Failed::new(
                format!("Nothing was reserved: the total of this offer is {total}."),
                "Tell the guest this total. If they agree, call the tool again with it.",
            ));
        }
        let mut body = json!({ "offer": fresh.offer, "guest": self.guest });
        if let Some(requests) = self.requests {
            body["requests"] = json!(requests);
        }
        let held: Stored = visit.api.post(&["v1", "reservations"], &body).await?;
        Ok(held.shown(visit).await)
    }
}

impl ReserveRoom {
    /// The reservation that an earlier call has made, if its room is still held: assistants repeat calls whose result was lost.
    async fn held_before(&self, visit: &Visit, offer: &OfferId) -> Result<Option<Stored>, Failed> {
        let query = [
            ("status", "held".to_owned()),
            ("check_in_from", offer.check_in.clone()),
            ("check_in_to", offer.check_in.clone()),
            ("limit", "100".to_owned()),
        ];
        let page: StoredPage = visit.api.get(&["v1", "reservations"], &query).await?;
        Ok(page.items.into_iter().find(|held| {
            (&held.hotel_id, &held.room_type_id, &held.rate_plan_id)
                == (&offer.hotel_id, &offer.room_type_id, &offer.rate_plan_id)
                && (held.check_out.as_str(), held.guests, held.rooms)
                    == (&offer.check_out, offer.guests, offer.rooms)
                && contracts::privacy::AddressHash::of(&self.guest.email).matches(&held.guest.email)
                && held.total.text() == self.total.trim()
        }))
    }
}
