//! Availability, rates and inventory, for channel managers.

use std::collections::BTreeMap;
use std::fmt::{self, Write as _};
use std::{io, iter};

use api_types::{Id, Schema, Scoped, id};
use contracts::reservations::{self, GetAri, InvalidField, Refusal};
use domain::{Currency, DayRestrictions, HotelId, RatePlanId, RoomType, RoomTypeId};
use edge::{ApiError, Json, SignedIn};
use poem::{Body, IntoResponse, Response};
use poem_openapi::param::Query as Parameter;
use poem_openapi::registry::{MetaResponses, Registry};
use poem_openapi::types::ToJSON;
use poem_openapi::{ApiResponse, Object, OpenApi};

use crate::{Shared, Tag};

/// The most amounts of one response. They stay in memory until it is sent.
const AMOUNTS_MAX: usize = 2_000_000;

pub(crate) struct Api(pub Shared);

/// The availability, rates and restrictions of a hotel.
#[derive(Debug, Object, edge::WriteJson)]
struct Ari {
    /// The currency of all amounts.
    currency: String,
    /// The rules by which the total of an offer differs from the sum of its amounts. Set them up at the channel too.
    inexpressible_rules: Vec<InexpressibleRule>,
    /// By room type, then by rate plan, then by date.
    items: Vec<AriNight>,
}

/// A night of a rate plan.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct AriNight {
    /// The date on which the night begins.
    date: edge::Date,
    /// The room type.
    room_type_id: Id<RoomTypeId>,
    /// The rate plan.
    rate_plan_id: Id<RatePlanId>,
    /// The number of rooms that can be sold. All rate plans of the room type share them.
    available: u32,
    /// Whether no stay at this rate plan can contain the night.
    closed: bool,
    /// The minimum stay of guests who arrive on this day, in nights.
    min_stay: u32,
    /// The maximum stay of guests who arrive on this day, in nights. Absent: 60.
    max_stay: Option<u32>,
    /// Whether the day is closed to arrival.
    closed_to_arrival: bool,
    /// Whether the day is closed to departure.
    closed_to_departure: bool,
    /// The price of a room by the number of adults, in minor units, with included taxes only. It is not sold to other numbers.
    #[oai(validator(minimum(value = "0"), maximum(value = "9007199254740991")))]
    amounts: BTreeMap<String, i64>,
}

/// A rule of a rate plan that amounts by night cannot express.
#[derive(Debug, Object, edge::WriteJson)]
struct InexpressibleRule {
    /// The room type.
    room_type_id: Id<RoomTypeId>,
    /// The rate plan.
    rate_plan_id: Id<RatePlanId>,
    /// The rule that the amounts are without.
    kind: Schema<reservations::InexpressibleRule>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Hotels")]
impl Api {
    /// Get availability, rates and restrictions for a channel
    ///
    /// One item for each night of each public rate plan that is on sale, with all restrictions of the calendar and of the rate plan.
    /// A stay is offered to guests exactly if these allow it. At most 732 nights and 2,000,000 amounts; there is one page. Read it
    /// again after midnight at the hotel, when advance-purchase windows move.
    #[oai(path = "/hotels/:hotel_id/ari", method = "get", operation_id = "getAri")]
    async fn get(
        &self,
        #[oai(scope = "GetAri::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
    ) -> Result<StreamedAri, ApiError> {
        let hotel = self.0.hotel(&caller.call(), hotel).await?.public();
        let nights = crate::nights(from.0, to.0);
        let on_sale = || hotel.room_types.iter().filter(|room_type| room_type.active);
        let amounts = |room_type: &RoomType| {
            room_type.rate_plans.iter().filter(|plan| plan.active).count() * usize::from(room_type.sleeps)
        };
        let nights_max = AMOUNTS_MAX / on_sale().map(amounts).sum::<usize>().max(1);
        let max = reservations::CALENDAR_NIGHTS_MAX.min(nights_max as i32);
        if nights.to >= nights.from.plus_days(max) {
            let why = InvalidField::TooManyNights { max: max.unsigned_abs() };
            return Err(crate::problem(Refusal::Invalid(why)).into());
        }
        let ids = on_sale().map(|room_type| room_type.id).collect::<Vec<_>>();
        let mut room_types = Vec::new();
        for room_type in ids {
            let ari = self.0.call(&caller.call(), GetAri { hotel: hotel.id, room_type, nights }).await?;
            if ari.is_paused {
                return Err(crate::problem(Refusal::SalesPaused).into());
            }
            room_types.push((room_type, ari));
        }
        Ok(StreamedAri { currency: hotel.currency, room_types })
    }
}

/// An [`Ari`] that is written one rate plan at a time. As a tree of JSON values, 90,000 items would take over 100 MB.
struct StreamedAri {
    currency: Currency,
    room_types: Vec<(RoomTypeId, reservations::Ari)>,
}

impl ApiResponse for StreamedAri {
    fn meta() -> MetaResponses {
        <Json<Ari> as ApiResponse>::meta()
    }

    fn register(registry: &mut Registry) {
        <Json<Ari> as ApiResponse>::register(registry);
    }
}

impl IntoResponse for StreamedAri {
    fn into_response(self) -> Response {
        let Self { currency, room_types } = self;
        let mut rules = Vec::new();
        let mut plans = Vec::new();
        for (room, (room_type, ari)) in room_types.iter().enumerate() {
            for (index, plan) in ari.plans.iter().enumerate() {
                plans.push((room, index));
                rules.extend(plan.inexpressible.iter().map(|rule| InexpressibleRule {
                    room_type_id: Id(*room_type),
                    rate_plan_id: Id(plan.id),
                    kind: (*rule).into(),
                }));
            }
        }
        let rules = rules.to_json_string();
        let head = format!(r#"{{"currency":"{currency}","inexpressible_rules":{rules},"items":["#);
        let items = plans.into_iter().enumerate().map(move |(nth, (room, plan))| {
            let (room_type, ari) = &room_types[room];
            nights_json(*room_type, ari, &ari.plans[plan], nth == 0).map_err(io::Error::other)
        });
        let parts = iter::once(Ok(head)).chain(items).chain([Ok("]}".to_owned())]);
        Response::builder()
            .content_type("application/json")
            .body(Body::from_bytes_stream(futures::stream::iter(parts)))
    }
}

/// The [`AriNight`]s of a rate plan, each after a comma unless it is the first of all. No value needs escaping.
fn nights_json(
    room_type: RoomTypeId,
    ari: &reservations::Ari,
    plan: &reservations::AriPlan,
    is_first: bool,
) -> Result<String, fmt::Error> {
    let ids = format!(r#""room_type_id":"{room_type}","rate_plan_id":"{}""#, plan.id);
    let mut json = String::new();
    for (day, (night, rate)) in (0..).zip(ari.nights.iter().zip(&plan.nights)) {
        let DayRestrictions { closed, min_stay, max_stay, closed_to_arrival, closed_to_departure } =
            rate.restrictions;
        let comma = if is_first && day == 0 { "" } else { "," };
        write!(
            json,
            r#"{comma}{{"date":"{}",{ids},"available":{},"#,
            ari.from.plus_days(day),
            night.available
        )?;
        write!(json, r#""closed":{closed},"min_stay":{min_stay},"#)?;
        if let Some(max_stay) = max_stay {
            write!(json, r#""max_stay":{max_stay},"#)?;
        }
        write!(
            json,
            r#""closed_to_arrival":{closed_to_arrival},"closed_to_departure":{closed_to_departure},"#
        )?;
        json.push_str(r#""amounts":{"#);
        for (adults, amount) in (1..).zip(&rate.amounts) {
            if let Some(amount) = amount {
                let comma = if json.ends_with('{') { "" } else { "," };
                write!(json, r#"{comma}"{adults}":{amount}"#)?;
            }
        }
        json.push_str("}}");
    }
    Ok(json)
}
