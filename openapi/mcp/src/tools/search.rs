//! Finding cities and hotels.

use rmcp::schemars::{self, JsonSchema};
use serde::{Deserialize, Serialize};

use super::{Call, Effect, Page};
use crate::endpoint::Visit;
use crate::money::{Money, minor_units};
use crate::problem::Failed;

/// Arguments of `search_cities`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct SearchCities {
    /// A name or its beginning in any language, the code of an airport, or a name with its region or country, such as
    /// `Paris, Texas`.
    #[schemars(length(max = 120), example = &"Munich")]
    query: String,
}

#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct Cities {
    /// The most likely city first.
    cities: Vec<City>,
}

#[derive(Debug, Deserialize, Serialize, JsonSchema)]
struct City {
    /// For the `city` of search_hotels: `cty_…`.
    id: String,
    /// The name with region and country.
    #[serde(rename(deserialize = "full_name"))]
    name: String,
    /// How many hotels can be booked there.
    hotel_count: u32,
}

impl Call for SearchCities {
    const NAME: &'static str = "search_cities";
    const TITLE: &'static str = "Search cities";
    const DESCRIPTION: &'static str = "Finds cities by name. Use it when a city is ambiguous or search_hotels does not know it; \
        otherwise pass the name to search_hotels.";
    const EFFECT: Effect = Effect::Reads;
    type Reply = Cities;

    async fn call(self, visit: &Visit) -> Result<Cities, Failed> {
        let query = [("q", self.query), ("limit", "5".to_owned())];
        let page: Page<City> = visit.api.get(&["v1", "cities"], &query).await?;
        Ok(Cities { cities: page.items })
    }
}

/// Arguments of `search_destinations`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct SearchDestinations {
    /// The name of a hotel, optionally followed by its town; or of a town, a region or an island; or the beginning of a name.
    #[schemars(length(max = 250), example = &"Tuscany")]
    query: String,
}

#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct Destinations {
    /// The most likely destination first.
    destinations: Vec<Destination>,
}

#[derive(Debug, Deserialize, Serialize, JsonSchema)]
struct Destination {
    /// `city`, `region` or `hotel`.
    kind: String,
    /// Of a city or a region, for the `city` of search_hotels. Of a hotel, for get_hotel and list_offers.
    id: String,
    /// The name with the place that contains it.
    #[serde(rename(deserialize = "full_name"))]
    name: String,
    /// How many hotels can be booked in a city or a region.
    #[serde(skip_serializing_if = "Option::is_none")]
    hotel_count: Option<u32>,
}

impl Call for SearchDestinations {
    const NAME: &'static str = "search_destinations";
    const TITLE: &'static str = "Search destinations";
    const DESCRIPTION: &'static str = "Finds hotels, towns, regions and islands by name. The results include similar names: \
        check that one is what the guest means.";
    const EFFECT: Effect = Effect::Reads;
    type Reply = Destinations;

    async fn call(self, visit: &Visit) -> Result<Destinations, Failed> {
        let query = [("q", self.query), ("limit", "8".to_owned())];
        let page: Page<Destination> = visit.api.get(&["v1", "destinations"], &query).await?;
        Ok(Destinations { destinations: page.items })
    }
}

/// Arguments of `search_hotels`.
#[derive(Debug, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(super) struct SearchHotels {
    /// The whole name of a city, a town or a region, or its id (`cty_…`, `rgn_…`). Either `city` or `near` is required.
    #[schemars(length(min = 1, max = 120), example = &"Munich")]
    city: Option<String>,
    /// A point to search around, as latitude and longitude: `46.02,7.75`.
    #[schemars(length(max = 60))]
    near: Option<String>,
    /// The radius around `near`, in kilometres. 25 by default.
    #[schemars(range(min = 0.1, max = 500))]
    radius_km: Option<f64>,
    /// The check-in date, `YYYY-MM-DD`. Without dates, hotels are listed whether or not they have rooms.
    #[schemars(extend("format" = "date"))]
    check_in: Option<String>,
    /// The check-out date, `YYYY-MM-DD`, at most 60 nights later. Required with `check_in`.
    #[schemars(extend("format" = "date"))]
    check_out: Option<String>,
    /// The number of guests in all rooms together, with the children. Two by default.
    #[schemars(range(min = 1, max = 1000))]
    guests: Option<u16>,
    /// In place of `guests`: the number of adults, without the children.
    #[schemars(range(min = 1, max = 1000))]
    adults: Option<u16>,
    /// The age of each child at check-in, such as `[1, 14]`.
    #[serde(default)]
    #[schemars(inner(range(max = 17)))]
    children: Vec<u8>,
    /// The number of rooms. One by default.
    #[schemars(range(min = 1, max = 50))]
    rooms: Option<u16>,
    /// The highest total for the stay in the hotels' currency, such as `350.50`. Without dates, the highest price of a night.
    #[schemars(range(min = 0))]
    max_price: Option<f64>,
    /// Accepted numbers of stars, such as `[4, 5]`.
    #[serde(default)]
    #[schemars(inner(range(max = 5)))]
    stars: Vec<u8>,
    /// Required amenities, such as `["wifi", "pool", "breakfast"]`.
    #[serde(default)]
    amenities: Vec<String>,
    /// The order. `recommended` by default.
    sort: Option<Sort>,
    /// The number of hotels. 5 by default.
    #[schemars(range(min = 1, max = 20))]
    limit: Option<u8>,
    /// The `next_cursor` of the previous result, with otherwise equal arguments, for more hotels.
    cursor: Option<String>,
}

#[derive(Debug, Clone, Copy, Deserialize, Serialize, JsonSchema, strum::Display)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
#[schemars(inline)]
enum Sort {
    Recommended,
    Price,
    Rating,
    Distance,
}

#[derive(Debug, Serialize, JsonSchema)]
pub(super) struct Hotels {
    /// The city or region that was searched. Absent with `near`.
    #[serde(skip_serializing_if = "Option::is_none")]
    city: Option<String>,
    hotels: Vec<HotelFound>,
    /// If the place has no hotels, the nearest ones. Tell the guest that they are elsewhere.
    #[serde(skip_serializing_if = "Option::is_none")]
    nearby: Option<Vec<HotelFound>>,
    /// For the next call, if there are more hotels.
    #[serde(skip_serializing_if = "Option::is_none")]
    next_cursor: Option<String>,
}

#[derive(Debug, Serialize, JsonSchema)]
struct HotelFound {
    /// For get_hotel and list_offers: `htl_…`.
    hotel_id: String,
    name: String,
    /// From 0 (unrated) to 5.
    stars: u8,
    /// The guests' rating, up to 10.
    #[serde(skip_serializing_if = "Option::is_none")]
    rating: Option<f64>,
    /// The hotel's own city or town.
    city: String,
    /// From the centre of its city. With `near` and in `nearby`, from the place that was searched. Absent if unknown.
    #[serde(skip_serializing_if = "Option::is_none")]
    distance_km: Option<f64>,
    amenities: Vec<String>,
    /// With dates: the cheapest total for the stay and all rooms, taxes included, such as `258.00 EUR`.
    #[serde(skip_serializing_if = "Option::is_none")]
    total: Option<String>,
    /// Without dates: the lowest price of a night.
    #[serde(skip_serializing_if = "Option::is_none")]
    night_from: Option<String>,
    /// The room of this price.
    #[serde(skip_serializing_if = "Option::is_none")]
    room: Option<String>,
    /// The end of free cancellation for this price. Absent if cancelling costs a fee at once.
    #[serde(skip_serializing_if = "Option::is_none")]
    free_cancellation_until: Option<String>,
}

#[derive(Deserialize)]
struct HotelList {
    searched_city: Option<City>,
    searched_region: Option<City>,
    items: Vec<HotelItem>,
    nearby: Option<Vec<HotelItem>>,
    next_cursor: Option<String>,
}

#[derive(Deserialize)]
struct HotelItem {
    id: String,
    name: String,
    stars: u8,
    rating: Option<f64>,
    city: String,
    distance_km: f64,
    approximate_position: bool,
    amenities: Vec<String>,
    from_price: Money,
    total: Option<Money>,
    cheapest_offer: Option<CheapestOffer>,
}

#[derive(Deserialize)]
struct CheapestOffer {
    room_type_name: String,
    free_cancellation_until: Option<String>,
}

impl Call for SearchHotels {
    const NAME: &'static str = "search_hotels";
    const TITLE: &'static str = "Search hotels";
    const DESCRIPTION: &'static str = "Finds hotels of a city or a region, or around a point. With dates, only those with free rooms, each with its cheapest total \
        for the stay. Continue with list_offers to see all rooms of a hotel.";
    const EFFECT: Effect = Effect::Reads;
    type Reply = Hotels;

    async fn call(self, visit: &Visit) -> Result<Hotels, Failed> {
        let mut query = self.query();
        if let Some(max_price) = self.max_price {
            // Prices are compared in minor units of the hotels' currency, which their city decides.
            let mut any = vec![("limit", "1".to_owned())];
            let kept = ["city", "near", "radius_km", "check_in", "check_out"];
            any.extend(query.iter().filter(|(name, _)| kept.contains(name)).cloned());
            let first: HotelList = visit.api.get(&["v1", "search", "hotels"], &any).await?;
            if let Some(hotel) = first.items.iter().chain(first.nearby.iter().flatten()).next() {
                query.push(("max_price", minor_units(max_price, &hotel.from_price.currency).to_string()));
            }
        }
        let page: HotelList = visit.api.get(&["v1", "search", "hotels"], &query).await?;
        Ok(Hotels {
            city: page.searched_city.or(page.searched_region).map(|place| place.name),
            nearby: page.nearby.map(|items| items.into_iter().map(HotelFound::from).collect()),
            hotels: page.items.into_iter().map(HotelFound::from).collect(),
            next_cursor: page.next_cursor,
        })
    }
}

impl SearchHotels {
    /// The query without the price.
    fn query(&self) -> Vec<(&'static str, String)> {
        let joined = |list: Vec<String>| (!list.is_empty()).then(|| list.join(","));
        let parameters = [
            ("city", self.city.clone()),
            ("near", self.near.clone()),
            ("radius_km", self.radius_km.map(|radius| radius.to_string())),
            ("check_in", self.check_in.clone()),
            ("check_out", self.check_out.clone()),
            ("guests", self.guests.map(|guests| guests.to_string())),
            ("adults", self.adults.map(|adults| adults.to_string())),
            ("children", joined(self.children.iter().map(u8::to_string).collect())),
            ("rooms", self.rooms.map(|rooms| rooms.to_string())),
            ("stars", joined(self.stars.iter().map(u8::to_string).collect())),
            ("amenities", joined(self.amenities.clone())),
            ("sort", self.sort.map(|sort| sort.to_string())),
            ("limit", Some(self.limit.unwrap_or(5).min(20).to_string())),
            ("cursor", self.cursor.clone()),
        ];
        parameters.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }
}

impl From<HotelItem> for HotelFound {
    fn from(item: HotelItem) -> Self {
        let night_from = item.total.is_none().then(|| item.from_price.text());
        let (room, free_cancellation_until) = item
            .cheapest_offer
            .map_or((None, None), |offer| (Some(offer.room_type_name), offer.free_cancellation_until));
        Self {
            hotel_id: item.id,
            name: item.name,
            stars: item.stars,
            rating: item.rating,
            city: item.city,
            distance_km: (!item.approximate_position).then_some(item.distance_km),
            amenities: item.amenities,
            total: item.total.map(|total| total.text()),
            night_from,
            room,
            free_cancellation_until,
        }
    }
}
