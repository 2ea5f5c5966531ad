//! Operations on the calendar: rates, inventory and restrictions of single nights.

use api_types::{Body, Id, RatePlanRestriction, Scoped, id, scope};
use contracts::reservations::{
    self, GetBlockedRooms, GetCalendar, GetCalendarVersion, RoomNights, SetCalendar,
};
use domain::{HotelId, RatePlanId, RoomTypeId};
use edge::{ApiError, ETag, Expected, Page, SignedIn, WithETag};
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Object, OpenApi};

use super::calendar_update::{CalendarUpdate, Changes, HotelCalendarUpdate, RoomTypeCalendarUpdate};
use crate::{Shared, Tag};

pub(crate) struct Api(pub Shared);

/// A price of a rate plan.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct NightPrice {
    /// The rate plan.
    pub rate_plan_id: Id<RatePlanId>,
    /// The price of a room, in minor units.
    pub amount: i64,
}

/// A night of a room type.
#[derive(Debug, Clone, Object, edge::WriteJson)]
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
#[derive(Debug, Object, edge::WriteJson)]
struct RoomTypeCalendar {
    /// The room type.
    room_type_id: Id<RoomTypeId>,
    /// One for each night.
    nights: Vec<CalendarNight>,
}

/// How much an update of calendars changes. Nights that have its values already do not count.
#[derive(Debug, Object, edge::WriteJson)]
struct CalendarUpdateResult {
    /// The number of dates on which any value changes.
    night_count: u32,
    /// The number of room types of which any value changes.
    room_type_count: u32,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Hotels")]
impl Api {
    /// Get the calendar of a room type
    ///
    /// One item for each night: rates, inventory, restrictions, and the rooms that are held or sold. At most 732 nights. For `If-Match`, the
    /// `ETag` holds until any of the hotel's prices, inventory or restrictions are set: a booking does not end it.
    #[oai(
        path = "/hotels/:hotel_id/room-types/:room_type_id/calendar",
        method = "get",
        operation_id = "getCalendar"
    )]
    async fn get(
        &self,
        #[oai(scope = "GetBlockedRooms::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_type_id")] id::Path(room_type): id::Path<RoomTypeId>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
    ) -> Result<WithETag<Page<CalendarNight>>, ApiError> {
        let nights = crate::nights(from.0, to.0);
        // It is read first, so that it is never newer than the nights.
        let version = self.0.call(&caller.call(), GetCalendarVersion { hotel }).await?;
        let calendar = self.0.call(&caller.call(), GetCalendar { hotel, room_type, nights }).await?;
        let blocked = self.0.call(&caller.call(), GetBlockedRooms { hotel, nights }).await?;
        let room_types = self.0.hotel(&caller.call(), hotel).await?.room_types;
        let known = room_types.iter().find(|known| known.id == room_type);
        let known = known.ok_or_else(|| crate::problem(reservations::Refusal::NoSuchRoomType))?;
        let nights: Vec<_> =
            calendar.into_iter().map(|night| CalendarNight::new(night, known, &blocked)).collect();
        Ok(WithETag { etag: etag(version, nights.iter()), value: Page::single(nights) })
    }

    /// Set rates, inventory or restrictions for a range of nights
    ///
    /// Applies to all nights or to none. An inventory below the rooms held and sold is refused; the problem names the night.
    /// `If-Match` takes the `ETag` of `getCalendar`.
    #[oai(
        path = "/hotels/:hotel_id/room-types/:room_type_id/calendar",
        method = "put",
        operation_id = "setCalendar"
    )]
    async fn put(
        &self,
        #[oai(scope = "scope::RATES_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        #[oai(name = "room_type_id")] id::Path(room_type): id::Path<RoomTypeId>,
        /// If true, nothing changes: the response is the result that the update would have
        #[oai(default)]
        dry_run: Parameter<bool>,
        change: Body<Changes<CalendarUpdate>>,
    ) -> Result<WithETag<CalendarUpdateResult>, ApiError> {
        let room_types = [RoomTypeCalendarUpdate { room_type_id: room_type, updates: vec![change.0] }];
        self.set(&caller, hotel, &room_types, expect, dry_run.0).await
    }

    /// Get the calendar of all room types
    ///
    /// Rates, availability and restrictions for at most 732 nights. There is one page. The `ETag` works like that of `getCalendar`.
    #[oai(path = "/hotels/:hotel_id/calendar", method = "get", operation_id = "getHotelCalendar")]
    async fn get_all(
        &self,
        #[oai(scope = "GetCalendar::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// The first night
        from: Parameter<edge::Date>,
        /// The last night, included
        to: Parameter<edge::Date>,
    ) -> Result<WithETag<Page<RoomTypeCalendar>>, ApiError> {
        let call = caller.call();
        let mut items = Vec::new();
        let version = self.0.call(&call, GetCalendarVersion { hotel }).await?;
        let hotel = self.0.hotel(&call, hotel).await?;
        let nights = crate::nights(from.0, to.0);
        let blocked = self.0.call(&call, GetBlockedRooms { hotel: hotel.id, nights }).await?;
        for room_type in &hotel.room_types {
            let calendar =
                self.0.call(&call, GetCalendar { hotel: hotel.id, room_type: room_type.id, nights }).await?;
            let nights =
                calendar.into_iter().map(|night| CalendarNight::new(night, room_type, &blocked)).collect();
            items.push(RoomTypeCalendar { room_type_id: Id(room_type.id), nights });
        }
        let etag = etag(version, items.iter().flat_map(|item| &item.nights));
        Ok(WithETag { etag, value: Page::single(items) })
    }

    /// Set rates, inventory or restrictions of many nights and room types
    ///
    /// All updates apply, or none. They are one change, which can be undone. Each room type gets one `rates.updated` event if its
    /// prices or restrictions are set, and one `availability.updated` event if its inventory or its closed nights are.
    #[oai(path = "/hotels/:hotel_id/calendar", method = "put", operation_id = "setHotelCalendar")]
    async fn put_all(
        &self,
        #[oai(scope = "scope::RATES_WRITE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// If true, nothing changes: the response is the result that the update would have
        #[oai(default)]
        dry_run: Parameter<bool>,
        change: Body<HotelCalendarUpdate>,
    ) -> Result<WithETag<CalendarUpdateResult>, ApiError> {
        self.set(&caller, hotel, &change.0.room_types, expect, dry_run.0).await
    }
}

impl Api {
    async fn set(
        &self,
        caller: &SignedIn,
        hotel: HotelId,
        room_types: &[RoomTypeCalendarUpdate],
        expect: Option<u32>,
        is_dry_run: bool,
    ) -> Result<WithETag<CalendarUpdateResult>, ApiError> {
        let edits =
            room_types.iter().flat_map(|one| one.updates.iter().map(|update| update.edit(one.room_type_id)));
        let allows_zero_price =
            room_types.iter().flat_map(|one| &one.updates).any(Changes::allows_zero_price);
        let request = SetCalendar { hotel, edits: edits.collect(), expect, allows_zero_price, is_dry_run };
        let outcome = self.0.call(&caller.call(), request).await?;
        let result =
            CalendarUpdateResult { night_count: outcome.nights, room_type_count: outcome.room_types };
        Ok(WithETag::new(outcome.version.into(), result))
    }
}

impl CalendarNight {
    fn new(
        (date, night, prices): contracts::reservations::CalendarNight,
        room_type: &domain::RoomType,
        blocked: &RoomNights,
    ) -> Self {
        let own = room_type.inventory();
        let price = |(plan, amount): (RatePlanId, i64)| NightPrice { rate_plan_id: Id(plan), amount };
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

/// Bookings change the nights without changing the version.
fn etag<'a>(version: u32, nights: impl Iterator<Item = &'a CalendarNight>) -> ETag {
    let sold: Vec<_> =
        nights.flat_map(|night| [night.taken, night.blocked]).flat_map(u32::to_le_bytes).collect();
    ETag::version_with(version.into(), &sold)
}
