//! The fast path of `listOffers`, for guests without children and without a reservation that changes. It returns all offers, and leaves
//! requests with `limit` or `cursor` to the operation.

use contracts::reservations::{GetOffers, default_guests};
use domain::HotelId;
use edge::{Caller, FastAnswer, PlainRequest};
use group::Client;
use token::Seal;

use super::operations;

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
        let request = GetOffers::new(hotel, stay, guests, rooms);
        Some(Box::pin(async move {
            let page = operations::page(self.client.call(&caller.call(), request).await, &self.seal, None)?;
            Ok(serde_json::to_vec(&page).expect("offers serialise"))
        }))
    }
}

fn number(text: &str, most: u32) -> Option<u32> {
    text.parse().ok().filter(|number| (1..=most).contains(number))
}

#[cfg(test)]
mod tests {
    use api_types::{BookedExtra, MealPlan, Money, Nightly, Tax, TaxAtHotel};
    use poem_openapi::types::ToJSON;

    use crate::reservation::response::OfferItem;
    use crate::reservation::stays::OfferPart;
    use crate::reservation::terms::{CancellationStep, CancellationTerms, OfferPayment, ScheduledCharge};

    #[test]
    fn serde_writes_an_offer_as_its_schema_describes_it() {
        let date: edge::Date = "2026-12-24".parse().unwrap();
        let instant = edge::Instant(protocol::Timestamp(1_795_435_200_123));
        let money = Money { amount: 21_000, currency: "EUR".into() };
        for optional in [true, false] {
            let offer = OfferItem {
                room_type_id: "rmt_1".into(),
                rate_plan_id: "rpl_1".into(),
                name: "Double, Flexible".into(),
                room_type_name: "Double".into(),
                rate_plan_name: "Flexible".into(),
                sleeps: 3,
                rooms_left: 4,
                check_in: date,
                check_out: date,
                rooms: 1,
                guests: 2,
                children: optional.then(|| vec![4]),
                nightly: vec![Nightly {
                    date,
                    amount: 20_000,
                    room_type_id: optional.then(|| "rt_1".into()),
                }],
                savings: optional.then(|| money.clone()),
                promo_code: optional.then(|| "SPRING".into()),
                company_total: optional.then(|| money.clone()),
                extras: optional.then(|| {
                    let (extra_id, name) = ("ext_1".into(), "Parking".into());
                    vec![BookedExtra {
                        extra_id,
                        name,
                        quantity: 1,
                        date,
                        night_count: Some(2),
                        amount: 1_800,
                        compulsory: Some(true),
                    }]
                }),
                taxes: vec![Tax {
                    name: "VAT".into(),
                    kind: domain::TaxKind::ServiceCharge.into(),
                    amount: 1_000,
                    included: false,
                    percent: optional.then_some(9.975),
                    taxable_amount: optional.then_some(10_025),
                }],
                total: money.clone(),
                taxes_at_hotel: optional.then(|| vec![TaxAtHotel { name: "City tax".into(), amount: 300 }]),
                cancellation: CancellationTerms {
                    free_until: optional.then_some(instant),
                    penalty: money.clone(),
                    steps: optional
                        .then(|| vec![CancellationStep { begins_at: instant, penalty: money.clone() }]),
                    cancellable_until: instant,
                },
                payment: OfferPayment {
                    due: api_types::PaymentDue::AtHotel,
                    transfer_days: Some(7),
                    by_transfer: None,
                    now: money.clone(),
                    later: optional.then(|| vec![ScheduledCharge { at: instant, amount: money.clone() }]),
                },
                parts: optional.then(|| {
                    vec![OfferPart {
                        room_type_id: "rmt_1".into(),
                        rate_plan_id: "rpl_1".into(),
                        room_type_name: "Double".into(),
                        rate_plan_name: "Flexible".into(),
                        rooms: 1,
                        guests: 2,
                        children: vec![4],
                        total: money.clone(),
                    }]
                }),
                meal_plan: optional.then_some(MealPlan::HalfBoard),
                time_zone: "Europe/Berlin".into(),
                offer: "v4.local.x".into(),
                offer_expires_at: instant,
            };
            let page = edge::Page::single(vec![offer]);
            assert_eq!(serde_json::to_value(&page).ok(), page.to_json());
        }
    }
}
