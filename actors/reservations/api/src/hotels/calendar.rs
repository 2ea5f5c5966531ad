//! Operations on the calendar: rates, inventory and restrictions of single nights.

use api_types::{Bounded, RatePlanRestriction, scope};
use contracts::reservations::{
    self, CALENDAR_ROOMS_MAX, CalendarEdit, GetBlockedRooms, GetCalendar, Nights, RoomNights, SetCalendar,
};
use domain::{Days, HotelId, RatePlanId, RoomTypeId};
use edge::{ApiError, Json, MergePatch, NoContent, Page, SignedIn};
use poem_openapi::param::{Path, Query as Parameter};
use poem_openapi::types::MaybeUndefined;
use poem_openapi::{Object, OpenApi};

use crate::{Shared, Tag};

type Weekday = api_types::Schema<domain::input::Weekday>;
type StayLength = Bounded<u8, 0, { domain::StayDates::NIGHTS_MAX as usize }>;

pub(crate) struct Api(pub Shared);

/// A price of a rate plan.
#[derive(Debug, Clone, Object)]
struct NightPriceUpdate {
    /// The rate plan.
    #[oai(validator(max_length = 40))]
    rate_plan_id: String,
    /// The price of a room for a night, in minor units; null: the seasonal price again.
    #[oai(validator(minimum(value = "0"), maximum(value = "1000000000000")))]
    amount: Option<i64>,
}

/// Changes to the restrictions of one rate plan. Absent fields are unchanged.
#[derive(Debug, Object)]
struct RatePlanRestrictionUpdate {
    /// The rate plan.
    #[oai(validator(max_length = 40))]
    rate_plan_id: String,
    /// Whether the nights are closed for sale.
    closed: Option<bool>,
    /// The minimum stay of guests who arrive on these days, in nights.
    min_stay: Option<StayLength>,
    /// The maximum stay of guests who arrive on these days, in nights; 0 removes it.
    max_stay: Option<StayLength>,
    /// Whether these days are closed to arrival.
    closed_to_arrival: Option<bool>,
    /// Whether these days are closed to departure.
    closed_to_departure: Option<bool>,
}

/// Changes to each night of a range. Absent fields are unchanged.
#[derive(Debug, Object)]
struct CalendarUpdate {
    /// The first night.
    from: edge::Date,
    /// The last night, included.
    to: edge::Date,
    /// Only these days of the week; all by default.
    #[oai(validator(min_items = 1, max_items = 7))]
    weekdays: Option<Vec<Weekday>>,
    /// The number of rooms; null: the room type's own number again.
    #[oai(nullable)]
    rooms: MaybeUndefined<Bounded<u32, 0, { CALENDAR_ROOMS_MAX as usize }>>,
    /// Prices of rate plans.
    #[oai(validator(max_items = 20))]
    prices: Option<Vec<NightPriceUpdate>>,
    /// Whether the nights are closed for sale.
    stop_sell: Option<bool>,
    /// The minimum stay of guests who arrive on these days, in nights.
    min_stay: Option<StayLength>,
    /// Whether these days are closed to arrival.
    closed_to_arrival: Option<bool>,
    /// Whether these days are closed to departure.
    closed_to_departure: Option<bool>,
    /// Restrictions of single rate plans. They apply in addition to those of the room type.
    #[oai(validator(max_items = 100))]
    rate_plan_restrictions: Option<Vec<RatePlanRestrictionUpdate>>,
}

/// A price of a rate plan.
#[derive(Debug, Clone, Object)]
pub struct NightPrice {
    /// The rate plan.
    pub rate_plan_id: String,
    /// The price of a room, in minor units.
    pub amount: i64,
}

/// A night of a room type.
#[derive(Debug, Clone, Object)]
pub struct CalendarNight {
    /// The date on which the night begins.
    pub date: edge::Date,
    /// The number of rooms, if it differs from the room type's own; null: the same.
    #[oai(nullable)]
    pub rooms: Option<u32>,
    /// The number of rooms held, sold or blocked.
    pub taken: u32,
    /// The part of `taken` that definite blocks keep for their guests.
    pub blocked: u32,
    /// The number of rooms that can be sold, with the room type's `max_overbooking`; 0 while the night is closed.
    pub rooms_left: u32,
    /// The prices of the rate plans.
    pub prices: Vec<NightPrice>,
    /// The prices that are set for this night. The others follow from the rate plan and the season.
    pub own_prices: Vec<NightPrice>,
    /// Whether the night is closed for sale.
    pub stop_sell: bool,
    /// The minimum stay of guests who arrive on this day, in nights.
    pub min_stay: u32,
    /// Whether the day is closed to arrival.
    pub closed_to_arrival: bool,
    /// Whether the day is closed to departure.
    pub closed_to_departure: bool,
    /// The further restrictions that are set for single rate plans. For all that apply, see `getAri`.
    pub rate_plan_restrictions: Vec<RatePlanRestriction>,
}

/// The nights of a room type.
#[derive(Debug, Object)]
struct RoomTypeCalendar {
    /// The room type.
    room_type_id: String,
    /// One for each night.
    nights: Vec<CalendarNight>,
}

/// Changes to the calendars of a hotel: at most 5,000 updates.
#[derive(Debug, Object)]
struct HotelCalendarUpdate {
    /// The room types that change.
    #[oai(validator(min_items = 1, max_items = 50))]
    room_types: Vec<RoomTypeCalendarUpdate>,
}

/// Changes to the calendar of a room type, within 732 nights.
#[derive(Debug, Object)]
struct RoomTypeCalendarUpdate {
    /// The room type.
    #[oai(validator(max_length = 40))]
    room_type_id: String,
    /// Where they overlap, the later one applies.
    #[oai(validator(min_items = 1, max_items = 5000))]
    updates: Vec<CalendarUpdate>,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Hotels")]
impl Api {
    /// Get the calendar of a room type
    ///
    /// One item for each night: rates, inventory, restrictions, and the rooms that are held or sold. At most 732 nights.
    #[oai(
        path = "/hotels/:hotel_id/room-types/:room_type_id/calendar",
        method = "get",
        operation_id = "getCalendar"
    )]
    async fn get(
        &self,
        #[oai(scope = "scope::RATES_READ")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        /// The room type
        room_type_id: Path<String>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
    ) -> Result<Json<Page<CalendarNight>>, ApiError> {
        let (hotel, room_type) = ids(&hotel_id, &room_type_id)?;
        let nights = Nights { from: api_types::contract_date(from.0), to: api_types::contract_date(to.0) };
        let found = self.0.call(&caller.call(), GetCalendar { hotel, room_type, nights }).await?;
        let blocked = self.0.call(&caller.call(), GetBlockedRooms { hotel, nights }).await?;
        let room_types = self.0.hotel(&caller.call(), hotel).await?.room_types;
        let known = room_types.iter().find(|known| known.id == room_type);
        let known = known.ok_or_else(|| crate::problem(reservations::Refusal::NoSuchRoomType))?;
        Ok(Json(Page::single(
            found.into_iter().map(|night| CalendarNight::new(night, known, &blocked)).collect(),
        )))
    }

    /// Set rates, inventory or restrictions for a range of nights
    ///
    /// Applies to all nights or to none. An inventory below the rooms held and sold is refused; the problem names the night.
    #[oai(
        path = "/hotels/:hotel_id/room-types/:room_type_id/calendar",
        method = "put",
        operation_id = "setCalendar"
    )]
    async fn put(
        &self,
        #[oai(scope = "scope::RATES_WRITE")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        /// The room type
        room_type_id: Path<String>,
        change: MergePatch<CalendarUpdate>,
    ) -> Result<NoContent, ApiError> {
        let (hotel, room_type) = ids(&hotel_id, &room_type_id)?;
        self.0
            .call(&caller.call(), SetCalendar { hotel, edits: vec![change.0.into_edit(room_type, "")?] })
            .await?;
        Ok(NoContent)
    }

    /// Get the calendar of all room types
    ///
    /// Rates, availability and restrictions for at most 732 nights. There is one page.
    #[oai(path = "/hotels/:hotel_id/calendar", method = "get", operation_id = "getHotelCalendar")]
    async fn get_all(
        &self,
        #[oai(scope = "scope::RATES_READ")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
    ) -> Result<Json<Page<RoomTypeCalendar>>, ApiError> {
        let call = caller.call();
        let mut items = Vec::new();
        let hotel = self.0.hotel(&call, api_types::id_in_path(&hotel_id)?).await?;
        let nights = Nights { from: api_types::contract_date(from.0), to: api_types::contract_date(to.0) };
        let blocked = self.0.call(&call, GetBlockedRooms { hotel: hotel.id, nights }).await?;
        for room_type in &hotel.room_types {
            let found =
                self.0.call(&call, GetCalendar { hotel: hotel.id, room_type: room_type.id, nights }).await?;
            let nights =
                found.into_iter().map(|night| CalendarNight::new(night, room_type, &blocked)).collect();
            items.push(RoomTypeCalendar { room_type_id: room_type.id.to_string(), nights });
        }
        Ok(Json(Page::single(items)))
    }

    /// Set rates, inventory or restrictions of many nights and room types
    ///
    /// All updates apply, or none. They are one change, which can be undone. Each room type gets one `rates.updated` event if its
    /// prices or restrictions are set, and one `availability.updated` event if its inventory or its closed nights are.
    #[oai(path = "/hotels/:hotel_id/calendar", method = "put", operation_id = "setHotelCalendar")]
    async fn put_all(
        &self,
        #[oai(scope = "scope::RATES_WRITE")] caller: SignedIn,
        /// The hotel
        hotel_id: Path<String>,
        change: MergePatch<HotelCalendarUpdate>,
    ) -> Result<NoContent, ApiError> {
        let hotel = api_types::id_in_path(&hotel_id)?;
        let mut edits = Vec::new();
        for (nth, room) in change.0.room_types.into_iter().enumerate() {
            let room_type =
                api_types::id_in_body(&room.room_type_id, &format!("/room_types/{nth}/room_type_id"))?;
            for (index, update) in room.updates.into_iter().enumerate() {
                edits.push(update.into_edit(room_type, &format!("/room_types/{nth}/updates/{index}"))?);
            }
        }
        self.0.call(&caller.call(), SetCalendar { hotel, edits }).await?;
        Ok(NoContent)
    }
}

impl CalendarUpdate {
    /// `at` is its JSON pointer.
    fn into_edit(self, room_type: RoomTypeId, at: &str) -> Result<CalendarEdit, ApiError> {
        let nights =
            Nights { from: api_types::contract_date(self.from), to: api_types::contract_date(self.to) };
        let mut prices = Vec::new();
        for (index, price) in self.prices.unwrap_or_default().into_iter().enumerate() {
            let plan = api_types::id_in_body::<RatePlanId>(
                &price.rate_plan_id,
                &format!("{at}/prices/{index}/rate_plan_id"),
            )?;
            prices.push((plan, price.amount));
        }
        let mut restrictions = Vec::new();
        for (index, own) in self.rate_plan_restrictions.unwrap_or_default().into_iter().enumerate() {
            let pointer = format!("{at}/rate_plan_restrictions/{index}/rate_plan_id");
            let change = reservations::RestrictionsChange {
                closed: own.closed,
                min_stay: own.min_stay.map(|nights| nights.0),
                max_stay: own.max_stay.map(|nights| nights.0),
                closed_to_arrival: own.closed_to_arrival,
                closed_to_departure: own.closed_to_departure,
            };
            restrictions.push((api_types::id_in_body(&own.rate_plan_id, &pointer)?, change));
        }
        let rooms = match self.rooms {
            MaybeUndefined::Undefined => None,
            MaybeUndefined::Null => Some(None),
            MaybeUndefined::Value(rooms) => Some(Some(rooms.0)),
        };
        let change = reservations::CalendarChange {
            rooms,
            prices,
            stop_sell: self.stop_sell,
            min_stay: self.min_stay.map(|nights| nights.0),
            closed_to_arrival: self.closed_to_arrival,
            closed_to_departure: self.closed_to_departure,
            restrictions,
        };
        let bits = |days: Vec<Weekday>| days.into_iter().fold(0, |bits, day| bits | 1 << day.0 as u8);
        let weekdays = self.weekdays.map_or(Days::ALL.weekdays, bits);
        Ok(CalendarEdit { room_type, nights, weekdays, change })
    }
}

impl CalendarNight {
    fn new(
        (date, night, prices): contracts::reservations::CalendarNight,
        room_type: &domain::RoomType,
        blocked: &RoomNights,
    ) -> Self {
        let own = room_type.inventory();
        let price = |(plan, amount): (RatePlanId, i64)| NightPrice { rate_plan_id: plan.to_string(), amount };
        Self {
            date: api_types::date(date),
            rooms: night.rooms,
            taken: night.taken,
            blocked: blocked.get(&(room_type.id, date)).copied().unwrap_or(0),
            rooms_left: if night.stop_sell { 0 } else { own.limit(night.rooms).saturating_sub(night.taken) },
            own_prices: night.prices.iter().copied().map(price).collect(),
            prices: prices.into_iter().map(price).collect(),
            stop_sell: night.stop_sell,
            min_stay: night.min_stay.into(),
            closed_to_arrival: night.closed_to_arrival,
            closed_to_departure: night.closed_to_departure,
            rate_plan_restrictions: night.restrictions.iter().map(Into::into).collect(),
        }
    }
}

fn ids(hotel_id: &str, room_type: &str) -> Result<(HotelId, RoomTypeId), ApiError> {
    Ok((api_types::id_in_path(hotel_id)?, api_types::id_in_path(room_type)?))
}
