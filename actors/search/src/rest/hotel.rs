//! The response for a hotel with its room types and rate plans.

use api_types::{Members, Schema};
use contracts::search::HotelDetails;
use domain::input::{CancellationRule, PaymentRule};
use poem_openapi::Object;

use super::list::{kilometres, rating};

/// A hotel with its room types and rate plans.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct HotelProfile {
    /// The id.
    pub id: String,
    /// The name.
    pub name: String,
    /// The number of stars, from 0 (unrated) to 5.
    pub stars: u8,
    /// The guests' rating, from 0.1 to 10. Omitted if there is none.
    pub rating: Option<f64>,
    /// The name of the city.
    pub city: String,
    /// The id of the city.
    pub city_id: String,
    /// The postcode.
    pub postcode: Option<String>,
    /// The region or island that the hotel names.
    pub region: Option<String>,
    /// The country code (ISO 3166-1 alpha-2).
    pub country: String,
    /// The street and number.
    pub address: String,
    /// The distance from the centre of the city, in kilometres.
    pub distance_km: f64,
    /// The latitude, in degrees north.
    pub latitude: f64,
    /// The longitude, in degrees east.
    pub longitude: f64,
    /// Whether the coordinates and the distance are only those of a town nearby. If so, show neither a pin nor a distance.
    pub approximate_position: bool,
    /// The time zone (IANA name) of all dates and deadlines of this hotel.
    pub time_zone: String,
    /// The description, as plain text.
    pub description: String,
    /// The amenities, such as `wifi`, in alphabetical order.
    pub amenities: Vec<String>,
    /// The photos: paths on this server, and URLs of other servers. In place of its width, a path can have another one.
    pub photos: Vec<String>,
    /// When check-in begins, in local time.
    pub check_in_time: String,
    /// When check-out ends, in local time.
    pub check_out_time: String,
    /// The phone number for guests.
    pub phone: Option<String>,
    /// The VAT id, or another tax number.
    pub vat_id: Option<String>,
    /// The currency code (ISO 4217) of all prices of this hotel.
    pub currency: String,
    /// The mandatory taxes and fees on nights.
    pub taxes: Vec<Schema<domain::TaxRule>>,
    /// The taxes with an amount for each person and night.
    pub tourist_taxes: Vec<Schema<domain::TouristTax>>,
    /// The room types that can be booked.
    pub room_types: Vec<RoomType>,
    /// The services that guests can add to a stay, and the compulsory charges.
    pub extras: Vec<Schema<domain::Extra>>,
    /// The language of its own texts (such as `de` or `pt-PT`).
    pub language: Option<String>,
    /// Its texts in other languages.
    pub translations: Vec<Schema<domain::Translation>>,
    /// The colour of its pages, mails and documents.
    pub colour: Option<String>,
    /// The path of its logo on this server.
    pub logo_path: Option<String>,
    /// Whether the hotel can be booked.
    pub active: bool,
    /// Whether this is a fictional hotel for demonstrations.
    pub demo: bool,
}

/// A room type: rooms that are sold as equal.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson)]
pub struct RoomType {
    /// The id.
    pub id: String,
    /// The name.
    pub name: String,
    /// The greatest number of guests in one room.
    pub sleeps: u8,
    /// So many children under 2 in a room do not count towards `sleeps`.
    pub cots: u8,
    #[oai(flatten)]
    pub details: Members<domain::RoomDetails>,
    /// The rate plans that can be booked.
    pub rate_plans: Vec<RatePlan>,
}

/// A rate plan: the conditions of a stay.
#[derive(Debug, Clone, PartialEq, Object, edge::WriteJson)]
pub struct RatePlan {
    /// The id.
    pub id: String,
    /// The name.
    pub name: String,
    /// The cancellation policy.
    pub cancellation: Schema<CancellationRule>,
    /// The payment terms.
    pub payment: Schema<PaymentRule>,
    /// The meals in the price. Omitted if the hotel does not state them.
    #[oai(skip_serializing_if_is_none)]
    pub meal_plan: Option<api_types::MealPlan>,
}

impl From<HotelDetails> for HotelProfile {
    fn from(details: HotelDetails) -> Self {
        let profile = details.profile;
        Self {
            id: profile.id.to_string(),
            name: profile.name,
            stars: profile.stars,
            rating: rating(profile.rating_tenths),
            city_id: details.city.api_id(),
            city: (*details.city.name).to_owned(),
            postcode: profile.postcode,
            region: profile.region,
            country: profile.country,
            address: profile.address,
            distance_km: kilometres(details.distance_metres),
            latitude: profile.latitude,
            longitude: profile.longitude,
            approximate_position: profile.approximate_position,
            time_zone: profile.time_zone,
            description: profile.description,
            amenities: profile.amenities,
            photos: profile.photos,
            check_in_time: profile.times.check_in.to_string(),
            check_out_time: profile.times.check_out.to_string(),
            phone: profile.phone,
            vat_id: profile.vat_id,
            currency: profile.currency.to_string(),
            taxes: profile.taxes.into_iter().filter(domain::TaxRule::is_for_nights).map(Into::into).collect(),
            tourist_taxes: profile.tourist_taxes.into_iter().map(Into::into).collect(),
            room_types: profile
                .room_types
                .into_iter()
                .filter(|room| room.active)
                .map(RoomType::from)
                .collect(),
            extras: profile.extras.into_iter().map(Into::into).collect(),
            language: profile.language,
            translations: profile.translations.into_iter().map(Into::into).collect(),
            colour: profile.colour.map(|colour| colour.to_string()),
            logo_path: details.logo.map(|logo| logo.path(logo.width())),
            active: profile.active,
            demo: profile.demo,
        }
    }
}

impl From<domain::RoomType> for RoomType {
    fn from(room: domain::RoomType) -> Self {
        let sold = room.rate_plans.into_iter().filter(|plan| plan.active);
        Self {
            id: room.id.to_string(),
            name: room.name,
            sleeps: room.sleeps,
            cots: room.cots,
            details: room.details.into(),
            rate_plans: sold.map(RatePlan::from).collect(),
        }
    }
}

impl From<domain::RatePlan> for RatePlan {
    fn from(plan: domain::RatePlan) -> Self {
        Self {
            id: plan.id.to_string(),
            name: plan.name,
            cancellation: Schema(plan.cancellation.into()),
            payment: Schema(plan.payment.into()),
            meal_plan: plan.meal_plan.map(Into::into),
        }
    }
}
