//! Hotels in responses and changes. The API calls them properties.

use api_types::{CancellationRule, PaymentRule, TaxRule, TouristTax};
use contracts::reservations::ManagedHotel;
use domain::{Hotel, RatePlan, RoomType};
use edge::ApiError;
use poem_openapi::Object;
use poem_openapi::types::MaybeUndefined;

use super::warnings::{self, PropertyWarning};
use crate::hotel::identity;
use crate::hotel::import::invoicing::Invoicing;
use crate::hotel::import::{
    ExtraCreate, Fault, PriceRules, Promotion, PropertyCreate, PropertyRatePlanCreate,
    PropertyRoomTypeCreate, SeasonFactors, validate_details, validate_room_type, validate_room_type_details,
};

/// Changes to a room type. Absent fields are unchanged.
#[derive(Debug, Clone, Object)]
pub(super) struct PropertyRoomTypeUpdate {
    /// Your own reference, unique within the property. Imports find the room type by it. Null removes it.
    #[oai(nullable, validator(min_length = 1, max_length = 100))]
    pub reference: MaybeUndefined<String>,
    /// The name that guests see.
    #[oai(validator(min_length = 1, max_length = 80))]
    pub name: Option<String>,
    /// The most guests in one room.
    #[oai(validator(minimum(value = "1"), maximum(value = "20")))]
    pub sleeps: Option<u8>,
    /// So many children under 2 in a room do not count towards `sleeps`.
    #[oai(validator(maximum(value = "4")))]
    pub cots: Option<u8>,
    #[oai(flatten)]
    pub details: api_types::RoomDetails,
    /// The number of rooms.
    #[oai(validator(maximum(value = "100000")))]
    pub rooms: Option<u32>,
    /// All rate plans on sale, by reference, else by name; any that are missing go off sale.
    #[oai(validator(min_items = 1, max_items = 20))]
    pub rate_plans: Option<Vec<PropertyRatePlanCreate>>,
    /// Seasonal price factors; null removes them.
    #[oai(nullable)]
    pub season: MaybeUndefined<SeasonFactors>,
    /// Whether it is on sale.
    pub active: Option<bool>,
}

/// Changes to a property. Absent fields are unchanged.
#[derive(Debug, Clone, Object)]
pub(super) struct PropertyUpdate {
    /// The name that guests see.
    #[oai(validator(min_length = 1, max_length = 120))]
    pub name: Option<String>,
    /// Street and number.
    #[oai(validator(max_length = 200))]
    pub address: Option<String>,
    /// The name of the city, town or village.
    #[oai(validator(min_length = 1, max_length = 120))]
    pub city: Option<String>,
    /// The postcode; null removes it.
    #[oai(nullable, validator(max_length = 20))]
    pub postcode: MaybeUndefined<String>,
    /// The region or island; null removes it.
    #[oai(nullable, validator(max_length = 120))]
    pub region: MaybeUndefined<String>,
    /// ISO 3166-1 alpha-2.
    #[oai(validator(pattern = "^[A-Z]{2}$", max_length = 2))]
    pub country: Option<String>,
    /// Degrees north.
    #[oai(validator(minimum(value = "-90"), maximum(value = "90")))]
    pub latitude: Option<f64>,
    /// Degrees east.
    #[oai(validator(minimum(value = "-180"), maximum(value = "180")))]
    pub longitude: Option<f64>,
    /// IANA name. Existing reservations keep their cancellation deadlines.
    #[oai(validator(max_length = 64))]
    pub time_zone: Option<String>,
    /// 0 (none) to 5.
    #[oai(validator(maximum(value = "5")))]
    pub stars: Option<u8>,
    /// Plain text.
    #[oai(validator(max_length = 4000))]
    pub description: Option<String>,
    /// Short names, such as `wifi`.
    #[oai(validator(max_items = 60, min_length = 1, max_length = 40))]
    pub amenities: Option<Vec<String>>,
    /// Mandatory taxes and fees.
    #[oai(validator(max_items = 10))]
    pub taxes: Option<Vec<TaxRule>>,
    /// All taxes with an amount for each person and night.
    #[oai(validator(max_items = 5))]
    pub tourist_taxes: Option<Vec<TouristTax>>,
    /// The mail address of the hotel; null removes it.
    #[oai(nullable, validator(max_length = 254))]
    pub email: MaybeUndefined<String>,
    /// When check-in begins, in local time, such as `15:00`.
    #[oai(validator(max_length = 5))]
    pub check_in_time: Option<String>,
    /// When check-out ends, in local time, such as `11:00`.
    #[oai(validator(max_length = 5))]
    pub check_out_time: Option<String>,
    /// When the business day ends, in local time, before noon, such as `05:00`.
    #[oai(validator(max_length = 5))]
    pub day_end_time: Option<String>,
    /// The phone number for guests, with country code; null removes it.
    #[oai(nullable, validator(max_length = 32))]
    pub phone: MaybeUndefined<String>,
    /// The VAT id, or another tax number, for receipts; null removes it.
    #[oai(nullable, validator(max_length = 30))]
    pub vat_id: MaybeUndefined<String>,
    /// HTTPS URLs of photos.
    #[oai(validator(max_items = 20, max_length = 500))]
    pub photos: Option<Vec<String>>,
    /// All services that guests can add to a stay. Reservations keep those that they have.
    #[oai(validator(max_items = 20))]
    pub extras: Option<Vec<ExtraCreate>>,
    /// All promotion codes.
    #[oai(validator(max_items = 100))]
    pub promotions: Option<Vec<Promotion>>,
    /// The language of the property's own texts (ISO 639-1); null removes it.
    #[oai(nullable, validator(pattern = "^[a-z]{2}$", max_length = 2))]
    pub language: MaybeUndefined<String>,
    /// All its texts in other languages, with at most 100,000 characters together.
    #[oai(validator(max_items = 1000))]
    pub translations: Option<Vec<api_types::Translation>>,
    /// The colour of its pages, mails and documents; null removes it.
    #[oai(nullable, validator(pattern = "^#[0-9a-fA-F]{6}$", max_length = 7))]
    pub colour: MaybeUndefined<String>,
    /// All settings for invoices. Issued invoices do not change.
    pub invoicing: Option<Invoicing>,
    /// The most incidentals of a stay that its saved card is charged, in minor units. Null: the price of one of its nights.
    #[oai(nullable, validator(minimum(value = "0"), maximum(value = "1000000000000")))]
    pub card_incidentals_max: MaybeUndefined<i64>,
    /// Whether it can be booked.
    pub active: Option<bool>,
}

/// A rate plan.
#[derive(Debug, Clone, Object)]
#[oai(rename = "PropertyRatePlan")]
pub(super) struct RatePlanResponse {
    /// Its id.
    pub id: String,
    /// Your own reference.
    #[oai(skip_serializing_if_is_none)]
    pub reference: Option<String>,
    /// The name that guests see.
    pub name: String,
    /// The price of a room for a night, in minor units. That of a derived rate plan follows from its base.
    pub amount: i64,
    #[oai(flatten)]
    pub rules: PriceRules,
    /// The cancellation terms.
    pub cancellation: CancellationRule,
    /// The payment terms.
    pub payment: PaymentRule,
    /// The meals in the price, if the hotel states them.
    #[oai(skip_serializing_if_is_none)]
    pub meal_plan: Option<api_types::MealPlan>,
    /// The part of a night's price that is for the meals of each guest, in minor units. Absent: 0.
    #[oai(skip_serializing_if_is_none)]
    pub meal_amount: Option<i64>,
    /// Whether it is on sale.
    pub active: bool,
}

/// A room type.
#[derive(Debug, Clone, Object)]
#[oai(rename = "PropertyRoomType")]
pub(super) struct RoomTypeResponse {
    /// Its id.
    pub id: String,
    /// Your own reference.
    #[oai(skip_serializing_if_is_none)]
    pub reference: Option<String>,
    /// The name that guests see.
    pub name: String,
    /// The most guests in one room.
    pub sleeps: u32,
    /// So many children under 2 in a room do not count towards `sleeps`.
    pub cots: u32,
    #[oai(flatten)]
    pub details: api_types::RoomDetails,
    /// The number of rooms.
    pub rooms: u32,
    /// The rate plans.
    pub rate_plans: Vec<RatePlanResponse>,
    /// Seasonal price factors.
    pub season: SeasonFactors,
    /// Whether it is on sale.
    pub active: bool,
}

/// A property.
#[derive(Debug, Clone, Object)]
#[oai(rename = "Property")]
pub(super) struct HotelResponse {
    /// Its id.
    pub id: String,
    /// Your own reference.
    pub reference: String,
    /// The name that guests see.
    pub name: String,
    /// The name of the city, town or village.
    pub city: String,
    /// The postcode.
    #[oai(skip_serializing_if_is_none)]
    pub postcode: Option<String>,
    /// The region or island.
    #[oai(skip_serializing_if_is_none)]
    pub region: Option<String>,
    /// The country code (ISO 3166-1 alpha-2), such as `PL`.
    pub country: String,
    /// The street and number, if known.
    pub address: String,
    /// The latitude, in degrees north.
    pub latitude: f64,
    /// The longitude, in degrees east.
    pub longitude: f64,
    /// IANA name.
    pub time_zone: String,
    /// 0 (none) to 5.
    pub stars: u32,
    /// The rating by guests, 0 to 10.
    pub rating: f64,
    /// Plain text.
    pub description: String,
    /// Short names, such as `wifi`.
    pub amenities: Vec<String>,
    /// ISO 4217.
    pub currency: String,
    /// Mandatory taxes and fees.
    pub taxes: Vec<TaxRule>,
    /// Taxes with an amount for each person and night.
    pub tourist_taxes: Vec<TouristTax>,
    /// The mail address of the hotel.
    #[oai(skip_serializing_if_is_none)]
    pub email: Option<String>,
    /// When check-in begins, in local time.
    pub check_in_time: String,
    /// When check-out ends, in local time.
    pub check_out_time: String,
    /// When the business day ends, in local time. Until then staff can sell the running night, and undo the day's actions.
    pub day_end_time: String,
    /// The phone number for guests.
    #[oai(skip_serializing_if_is_none)]
    pub phone: Option<String>,
    /// The VAT id, or another tax number, for receipts.
    #[oai(skip_serializing_if_is_none)]
    pub vat_id: Option<String>,
    /// HTTPS URLs of photos.
    pub photos: Vec<String>,
    /// The services that guests can add to a stay.
    pub extras: Vec<api_types::Extra>,
    /// The promotion codes. Empty unless the caller is a manager or a revenue manager.
    pub promotions: Vec<Promotion>,
    /// The language of its own texts (ISO 639-1).
    #[oai(skip_serializing_if_is_none)]
    pub language: Option<String>,
    /// Its texts in other languages.
    pub translations: Vec<api_types::Translation>,
    /// The colour of its pages, mails and documents.
    #[oai(skip_serializing_if_is_none)]
    pub colour: Option<String>,
    /// The settings for invoices.
    pub invoicing: Invoicing,
    /// The most incidentals of a stay that its saved card is charged, in minor units. Absent: the price of one of its nights.
    #[oai(skip_serializing_if_is_none)]
    pub card_incidentals_max: Option<i64>,
    /// The room types.
    pub room_types: Vec<RoomTypeResponse>,
    /// Whether it can be booked.
    pub active: bool,
    /// When it was last changed.
    pub updated_at: edge::Instant,
    /// Values of the location that do not fit the coordinates. Omitted if there are none.
    #[oai(skip_serializing_if_is_none)]
    pub warnings: Option<Vec<PropertyWarning>>,
}

impl From<ManagedHotel> for HotelResponse {
    fn from(managed: ManagedHotel) -> Self {
        let hotel = managed.hotel;
        Self {
            warnings: warnings::of(&hotel),
            id: hotel.id.to_string(),
            reference: hotel.reference,
            name: hotel.name,
            city: hotel.city,
            postcode: hotel.postcode,
            region: hotel.region,
            country: hotel.country,
            address: hotel.address,
            latitude: hotel.latitude,
            longitude: hotel.longitude,
            time_zone: hotel.time_zone,
            stars: hotel.stars.into(),
            rating: f64::from(hotel.rating_tenths) / 10.0,
            description: hotel.description,
            amenities: hotel.amenities,
            currency: hotel.currency.to_string(),
            taxes: hotel.taxes.iter().map(TaxRule::from).collect(),
            tourist_taxes: hotel.tourist_taxes.into_iter().map(TouristTax::from).collect(),
            email: hotel.email,
            check_in_time: hotel.times.check_in.to_string(),
            check_out_time: hotel.times.check_out.to_string(),
            day_end_time: hotel.times.day_end.to_string(),
            phone: hotel.phone,
            vat_id: hotel.vat_id,
            photos: hotel.photos,
            extras: hotel.extras.into_iter().map(Into::into).collect(),
            promotions: hotel.promotions.iter().map(Into::into).collect(),
            language: hotel.language,
            translations: hotel.translations.into_iter().map(Into::into).collect(),
            colour: hotel.colour.map(|colour| colour.to_string()),
            invoicing: hotel.invoicing.into(),
            card_incidentals_max: hotel.card_incidentals_max,
            room_types: hotel.room_types.into_iter().map(Into::into).collect(),
            active: hotel.active,
            updated_at: managed.updated_at.into(),
        }
    }
}

impl From<RoomType> for RoomTypeResponse {
    fn from(room_type: RoomType) -> Self {
        let rate_plans =
            room_type.rate_plans.iter().map(|plan| RatePlanResponse::of(plan.clone(), &room_type)).collect();
        Self {
            id: room_type.id.to_string(),
            reference: room_type.reference,
            name: room_type.name,
            sleeps: room_type.sleeps.into(),
            rooms: room_type.rooms,
            cots: room_type.cots.into(),
            details: room_type.details.into(),
            rate_plans,
            season: (&room_type.season).into(),
            active: room_type.active,
        }
    }
}

impl RatePlanResponse {
    fn of(plan: RatePlan, room_type: &RoomType) -> Self {
        Self {
            id: plan.id.to_string(),
            reference: plan.reference,
            name: plan.name,
            amount: plan.amount,
            rules: PriceRules::of(&plan.rules, room_type),
            cancellation: (&plan.cancellation).into(),
            payment: (&plan.payment).into(),
            meal_plan: plan.meal_plan.map(Into::into),
            meal_amount: Some(plan.meal_amount).filter(|amount| *amount > 0),
            active: plan.active,
        }
    }
}

/// The new value of a member that may be absent: unchanged, cleared or replaced.
fn changed<T>(change: MaybeUndefined<T>, old: Option<T>) -> Option<T> {
    match change {
        MaybeUndefined::Undefined => old,
        MaybeUndefined::Null => None,
        MaybeUndefined::Value(new) => Some(new),
    }
}

/// All faults of a description as one problem.
pub(super) fn invalid(faults: Vec<Fault>) -> ApiError {
    let problem = edge::Problem::new(&edge::problem_types::INVALID);
    let field =
        |fault: Fault| edge::FieldError { pointer: fault.pointer, code: "invalid", detail: fault.why };
    problem.fields(faults.into_iter().map(field)).into()
}

impl PropertyUpdate {
    /// Applies the changes and validates the result like a new hotel. Room types are unchanged, whatever their number.
    pub fn apply(self, hotel: &Hotel) -> Result<Hotel, ApiError> {
        let old = PropertyCreate::from(hotel);
        let new = PropertyCreate {
            name: self.name.unwrap_or(old.name),
            address: self.address.unwrap_or(old.address),
            city: self.city.unwrap_or(old.city),
            postcode: changed(self.postcode, old.postcode),
            region: changed(self.region, old.region),
            country: self.country.unwrap_or(old.country),
            latitude: self.latitude.unwrap_or(old.latitude),
            longitude: self.longitude.unwrap_or(old.longitude),
            time_zone: self.time_zone.unwrap_or(old.time_zone),
            stars: self.stars.unwrap_or(old.stars),
            description: self.description.unwrap_or(old.description),
            amenities: self.amenities.unwrap_or(old.amenities),
            taxes: self.taxes.unwrap_or(old.taxes),
            tourist_taxes: self.tourist_taxes.or(old.tourist_taxes),
            email: changed(self.email, old.email),
            check_in_time: self.check_in_time.or(old.check_in_time),
            check_out_time: self.check_out_time.or(old.check_out_time),
            day_end_time: self.day_end_time.or(old.day_end_time),
            phone: changed(self.phone, old.phone),
            vat_id: changed(self.vat_id, old.vat_id),
            photos: self.photos.unwrap_or(old.photos),
            extras: self.extras.or(old.extras),
            promotions: self.promotions.or(old.promotions),
            language: changed(self.language, old.language),
            translations: self.translations.or(old.translations),
            colour: changed(self.colour, old.colour),
            invoicing: self.invoicing.or(old.invoicing),
            card_incidentals_max: changed(self.card_incidentals_max, old.card_incidentals_max),
            active: self.active.unwrap_or(old.active),
            ..old
        };
        let validated = validate_details(&new).map_err(invalid)?;
        Ok(Hotel { room_types: hotel.room_types.clone(), demo: hotel.demo, ..validated })
    }
}

impl PropertyRoomTypeUpdate {
    /// Applies the changes and validates the result like a new room type. The room type keeps its id, and so do rate plans
    /// that keep their reference or their name.
    pub fn apply(self, hotel: &Hotel, room_type: &RoomType) -> Result<RoomType, ApiError> {
        let old = PropertyRoomTypeCreate::from(room_type);
        let replaces_plans = self.rate_plans.is_some();
        let new = PropertyRoomTypeCreate {
            reference: changed(self.reference, old.reference),
            name: self.name.unwrap_or(old.name),
            sleeps: self.sleeps.unwrap_or(old.sleeps),
            cots: self.cots.or(old.cots),
            details: self.details.or(old.details),
            rooms: self.rooms.unwrap_or(old.rooms),
            rate_plans: self.rate_plans.unwrap_or(old.rate_plans),
            season: changed(self.season, old.season),
            active: self.active.unwrap_or(old.active),
        };
        let mut changed = if replaces_plans {
            let validated = validate_room_type(hotel.id, &new).map_err(invalid)?;
            let mut changed = RoomType { id: room_type.id, ..validated };
            identity::adopt_rate_plans(&mut changed, &room_type.rate_plans);
            changed
        } else {
            validate_room_type_details(hotel.id, &new, room_type.rate_plans.clone()).map_err(invalid)?
        };
        changed.id = room_type.id;
        let others = hotel.room_types.iter().filter(|other| other.id != room_type.id);
        identity::check_unique(&changed, others).map_err(super::problem)?;
        Ok(changed)
    }
}
