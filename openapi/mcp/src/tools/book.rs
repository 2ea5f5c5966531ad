//! Reserving a room.

use rmcp::schemars::{self, JsonSchema};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::offer_id::OfferId;
use super::reservation::{Reservation, Stored};
use super::{Call, Effect, Page, hotel};
use crate::endpoint::Visit;
use crate::money::Money;
use crate::problem::Failed;

/// Arguments of `reserve_room`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ReserveRoom {
    /// The offer that the guest has chosen, from list_offers.
    offer_id: String,
    /// Further offers of the same hotel and dates, for different rooms under one booking number.
    #[serde(default)]
    #[schemars(length(max = 9))]
    more_offer_ids: Vec<String>,
    /// The total of all these offers, as the guest was told: `258.00 EUR`.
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
    const DESCRIPTION: &'static str = "Holds the room of an offer until `hold_expires_at`, a few minutes later. It is booked after its \
        `next_step`; nothing is charged yet. The same call again returns the same reservation while the room is held. Ask the guest \
        first.";
    const EFFECT: Effect = Effect::AddsOnce;
    type Reply = Reservation;

    async fn call(self, visit: &Visit) -> Result<Reservation, Failed> {
        let ids = [&self.offer_id].into_iter().chain(self.more_offer_ids.iter().take(10));
        let Ok(offers) = ids.map(|id| id.parse()).collect::<Result<Vec<OfferId>, _>>() else {
            return Err(Failed::new(
                "This is not an `offer_id`.",
                "Copy `offer_id` from list_offers as it is.",
            ));
        };
        if let Some(held) = self.held_before(visit, &offers).await? {
            return Ok(held.shown(visit).await);
        }
        let mut fresh = Vec::new();
        for offer in &offers {
            fresh.push(Self::fresh(visit, offer).await?);
        }
        let total =
            Money { amount: fresh.iter().map(|item| item.total.amount).sum(), ..fresh[0].total.clone() }
                .text();
        if total != self.total.trim() {
            return Err(Failed::new(
                format!("Nothing was reserved: the total of this offer is {total}."),
                "Tell the guest this total. If they agree, call the tool again with it.",
            ));
        }
        let stays: Vec<_> = fresh.iter().map(|item| json!({ "offer": item.offer })).collect();
        let mut body = json!({ "stays": stays, "guest": self.guest });
        if let Some(requests) = self.requests {
            body["requests"] = json!(requests);
        }
        let held: Stored = visit.api.post(&["v1", "reservations"], &body).await?;
        Ok(held.shown(visit).await)
    }
}

impl ReserveRoom {
    /// The offer as it is now.
    async fn fresh(visit: &Visit, offer: &OfferId) -> Result<hotel::OfferItem, Failed> {
        let OfferId { hotel_id, check_in, check_out, guests, rooms, options, .. } = offer.clone();
        let page =
            hotel::offers(visit, &hotel_id, check_in, check_out, Some(guests), Some(rooms), &options).await?;
        page.items.into_iter().find(|item| item.has_rooms_of(offer)).ok_or_else(|| {
            Failed::new(
                "Nothing was reserved: this room is no longer available.",
                "Call list_offers again, and tell the guest what is available now.",
            )
        })
    }

    /// The reservation that an earlier call has made, if its room is still held: assistants repeat calls whose result was lost.
    async fn held_before(&self, visit: &Visit, offers: &[OfferId]) -> Result<Option<Stored>, Failed> {
        let offer = &offers[0];
        let sum = |of: fn(&OfferId) -> u16| offers.iter().map(of).fold(0, u16::saturating_add);
        let first = [
            ("status", "held".to_owned()),
            ("check_in_from", offer.check_in.clone()),
            ("check_in_to", offer.check_in.clone()),
            ("limit", "100".to_owned()),
        ];
        let is_same = |held: &Stored| {
            (&held.hotel_id, &held.room_type_id, &held.rate_plan_id)
                == (&offer.hotel_id, &offer.room_type_id, &offer.rate_plan_id)
                && (held.check_out.as_str(), held.guests, held.rooms)
                    == (&offer.check_out, sum(|offer| offer.guests), sum(|offer| offer.rooms))
                && contracts::privacy::AddressHash::of(&self.guest.email).matches(&held.guest.email)
                && held.total.text() == self.total.trim()
        };
        let mut query = first.to_vec();
        loop {
            let page: Page<Stored> = visit.api.get(&["v1", "reservations"], &query).await?;
            match (page.items.into_iter().find(is_same), page.next_cursor) {
                (None, Some(cursor)) => query = [&first[..], &[("cursor", cursor)]].concat(),
                (held, _) => return Ok(held),
            }
        }
    }
}

/// Arguments of `confirm_reservation`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct ConfirmReservation {
    /// The held reservation: `rsv_…`.
    reservation_id: String,
    /// The six digits that the guest was emailed, if an earlier call has asked for them.
    email_code: Option<String>,
}

impl Call for ConfirmReservation {
    const NAME: &'static str = "confirm_reservation";
    const TITLE: &'static str = "Confirm without paying";
    const DESCRIPTION: &'static str = "Books a held reservation for which nothing is due now. The booking is binding, and its cancellation \
        fees apply. Ask the guest first.";
    const EFFECT: Effect = Effect::AddsOnce;
    type Reply = Reservation;

    async fn call(self, visit: &Visit) -> Result<Reservation, Failed> {
        let body = self.email_code.map_or(json!({}), |code| json!({ "email_code": code }));
        let confirmed: Stored =
            visit.api.post(&["v1", "reservations", &self.reservation_id, "confirm"], &body).await?;
        Ok(confirmed.shown(visit).await)
    }
}
