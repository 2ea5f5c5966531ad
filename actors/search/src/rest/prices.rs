//! The lowest price of each night at a hotel, for calendars.

use api_types::id;
use contracts::reservations::default_guests;
use contracts::search::{self, GetNightPrices, PRICED_NIGHTS_MAX};
use domain::{Currency, HotelId};
use edge::{ApiError, Caller, Json, Page};
use poem_openapi::param::Query;
use poem_openapi::{Object, OpenApi};

use super::{Shared, Tag, one};

pub(super) struct Api(pub Shared);

/// A night at a hotel with its lowest price.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct HotelNight {
    /// The date on which the night begins.
    pub date: edge::Date,
    /// The lowest price of this night for the requested rooms, including mandatory taxes. Omitted if not enough rooms of one type
    /// are available.
    pub price: Option<api_types::Money>,
    /// The shortest stay of guests who arrive on this day, in nights. Omitted if no stay can begin on it.
    pub min_stay: Option<u8>,
    /// Whether a stay can end on this day.
    pub departure: bool,
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Search")]
impl Api {
    /// List the lowest prices of a hotel by night
    ///
    /// One item for each night, for a calendar. The total of a stay can be higher than the sum of its nights, because all of them are
    /// in one room type and rate plan: see `GET /v1/hotels/{hotel_id}/offers`. At most 62 nights.
    #[oai(path = "/hotels/:hotel_id/prices", method = "get", operation_id = "listNightPrices")]
    #[allow(clippy::too_many_arguments)] // One argument for each parameter.
    async fn prices(
        &self,
        caller: Caller,
        /// The id of the hotel
        #[oai(name = "hotel_id")]
        id::Path(hotel): id::Path<HotelId>,
        /// The first night
        from: Query<edge::Date>,
        /// The last night, included
        to: Query<edge::Date>,
        /// The number of guests in all rooms, with the children; at least one for each room. If omitted, two, or one for each room if
        /// there are more rooms.
        #[oai(validator(minimum(value = "1"), maximum(value = "1000")))]
        guests: Query<Option<u16>>,
        /// In place of `guests`: the number of adults, to which the `children` are added.
        #[oai(validator(minimum(value = "1"), maximum(value = "1000")))]
        adults: Query<Option<u16>>,
        /// The age of each child among the guests, separated by commas: `4,9`. Tourist taxes can depend on it.
        #[oai(validator(max_length = 200))]
        children: Query<Option<String>>,
        /// The number of rooms, all of one room type.
        #[oai(default = "one", validator(minimum(value = "1"), maximum(value = "50")))]
        rooms: Query<u16>,
    ) -> Result<Json<Page<HotelNight>>, ApiError> {
        let from = api_types::contract_date(from.0);
        let to = api_types::contract_date(to.0);
        let nights = to.0.saturating_sub(from.0).saturating_add(1);
        let nights = match u32::try_from(nights) {
            Ok(0) | Err(_) => {
                return Err(ApiError::unprocessable("/to", "ends-before-start", "before `from`"));
            }
            Ok(nights) if nights > PRICED_NIGHTS_MAX => {
                let why = format!("at most {PRICED_NIGHTS_MAX} nights, and these are {nights}");
                return Err(ApiError::unprocessable("/to", "out-of-range", why));
            }
            Ok(nights) => nights,
        };
        let children = api_types::party::children(children.0.as_deref())?.unwrap_or_default();
        let otherwise = default_guests(rooms.0.into()) as u16 + children.len() as u16;
        let guests = api_types::party::guests(guests.0, adults.0, &children)?.unwrap_or(otherwise);
        let request = GetNightPrices { hotel, from, nights, guests, rooms: rooms.0, children };
        let prices = self.0.call(&caller, request).await?;
        let items = prices.nights.into_iter().map(|night| HotelNight::new(night, prices.currency));
        Ok(Json(Page::single(items.collect())))
    }
}

impl HotelNight {
    fn new(night: search::NightPrice, currency: Currency) -> Self {
        Self {
            date: api_types::date(night.date),
            price: night.price.map(|price| api_types::Money::new(price, currency)),
            min_stay: night.min_stay,
            departure: night.departure,
        }
    }
}
