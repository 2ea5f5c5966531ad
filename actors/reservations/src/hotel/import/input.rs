//! The description of a hotel as its staff submits it: as an import line, or as a request of the REST API.

use api_types::{CancellationRule, PaymentRule, TaxRule};
use poem_openapi::Object;

use super::price_input::{ExtraCreate, PriceRules, Promotion};

/// Seasonal price factors, in thousandths of the rate plan's amount.
#[derive(Debug, Clone, Object)]
pub(crate) struct SeasonFactors {
    /// Twelve, January first.
    #[oai(validator(min_items = 12, max_items = 12))]
    pub months: Vec<u16>,
    /// Seven, Monday first.
    #[oai(validator(min_items = 7, max_items = 7))]
    pub weekdays: Vec<u16>,
}

/// A rate plan to create, or to update by its reference, else by its name.
#[derive(Debug, Clone, Object)]
pub(crate) struct PropertyRatePlanCreate {
    /// Your own reference, unique within the room type. With it, the rate plan can be renamed.
    #[oai(validator(min_length = 1, max_length = 100))]
    pub reference: Option<String>,
    /// The name that guests see; unique within the room type.
    #[oai(validator(min_length = 1, max_length = 80))]
    pub name: String,
    /// The price of a room for a night, in minor units. Required without `derived_from`, and ignored with it.
    #[oai(validator(minimum(value = "0"), maximum(value = "1000000000000")))]
    pub amount: Option<i64>,
    #[oai(flatten)]
    pub rules: PriceRules,
    /// The cancellation terms.
    pub cancellation: CancellationRule,
    /// The payment terms. Without them, the total is paid at once; an import keeps the stored ones.
    pub payment: Option<PaymentRule>,
    /// The meals in the price. If it is absent, the stored value is kept.
    pub meal_plan: Option<api_types::MealPlan>,
    /// The part of a night's price that is for the meals of each guest, in minor units. Only taxes depend on it. Absent: 0.
    #[oai(validator(minimum(value = "0"), maximum(value = "1000000000000")))]
    pub meal_amount: Option<i64>,
    /// Whether it is on sale.
    #[oai(default = "yes")]
    pub active: bool,
}

/// A room type to create, or for an import, to update by its reference, else by its name.
#[derive(Debug, Clone, Object)]
pub(crate) struct PropertyRoomTypeCreate {
    /// Your own reference, unique within the property. With it, imports can rename the room type.
    #[oai(validator(min_length = 1, max_length = 100))]
    pub reference: Option<String>,
    /// The name that guests see; unique within the property.
    #[oai(validator(min_length = 1, max_length = 80))]
    pub name: String,
    /// The most guests in one room.
    #[oai(validator(minimum(value = "1"), maximum(value = "20")))]
    pub sleeps: u8,
    /// So many children under 2 in a room do not count towards `sleeps`. Without it, 0; an import keeps the stored value.
    #[oai(validator(maximum(value = "4")))]
    pub cots: Option<u8>,
    #[oai(flatten)]
    pub details: api_types::RoomDetails,
    /// The number of rooms.
    #[oai(validator(maximum(value = "100000")))]
    pub rooms: u32,
    /// The rate plans.
    #[oai(validator(min_items = 1, max_items = 20))]
    pub rate_plans: Vec<PropertyRatePlanCreate>,
    /// Seasonal price factors. Without them there are none; an import keeps the stored ones.
    pub season: Option<SeasonFactors>,
    /// Whether it is on sale.
    #[oai(default = "yes")]
    pub active: bool,
}

/// A property to create: the fields of an import line.
#[derive(Debug, Clone, Object)]
pub(crate) struct PropertyCreate {
    /// Your own reference of the property. It cannot be changed.
    #[oai(validator(min_length = 1, max_length = 100))]
    pub reference: String,
    /// The name that guests see.
    #[oai(validator(min_length = 1, max_length = 120))]
    pub name: String,
    /// The name of the city, town or village. Any place is accepted.
    #[oai(validator(min_length = 1, max_length = 120))]
    pub city: String,
    /// The postcode. An import keeps the stored value if it is absent and the city is the same, and removes it if it is empty.
    #[oai(validator(max_length = 20))]
    pub postcode: Option<String>,
    /// The region or island, by which guests can search. An import keeps the stored value if it is absent and the city is the
    /// same, and removes it if it is empty.
    #[oai(validator(max_length = 120))]
    pub region: Option<String>,
    /// ISO 3166-1 alpha-2.
    #[oai(validator(pattern = "^[A-Z]{2}$", max_length = 2))]
    pub country: String,
    /// Street and number.
    #[oai(default, validator(max_length = 200))]
    pub address: String,
    /// Degrees north.
    #[oai(validator(minimum(value = "-90"), maximum(value = "90")))]
    pub latitude: f64,
    /// Degrees east.
    #[oai(validator(minimum(value = "-180"), maximum(value = "180")))]
    pub longitude: f64,
    /// IANA name.
    #[oai(validator(max_length = 64))]
    pub time_zone: String,
    /// 0 (none) to 5.
    #[oai(default, validator(maximum(value = "5")))]
    pub stars: u8,
    /// The rating by guests, 0 to 10. Import lines only.
    #[oai(skip)]
    pub rating: f64,
    /// Plain text.
    #[oai(default, validator(max_length = 4000))]
    pub description: String,
    /// Short names, such as `wifi`.
    #[oai(default, validator(max_items = 60, min_length = 1, max_length = 40))]
    pub amenities: Vec<String>,
    /// ISO 4217.
    #[oai(validator(pattern = "^[A-Z]{3}$", max_length = 3))]
    pub currency: String,
    /// Mandatory taxes and fees.
    #[oai(default, validator(max_items = 10))]
    pub taxes: Vec<TaxRule>,
    /// Per-person, per-night taxes. If absent, an import keeps the stored taxes.
    #[oai(validator(max_items = 5))]
    pub tourist_taxes: Option<Vec<api_types::TouristTax>>,
    /// The mail address of the hotel.
    #[oai(validator(max_length = 254))]
    pub email: Option<String>,
    /// When check-in begins, in local time. Without it, `15:00`; an import keeps the stored value.
    #[oai(validator(max_length = 5))]
    pub check_in_time: Option<String>,
    /// When check-out ends, in local time. Without it, `11:00`; an import keeps the stored value.
    #[oai(validator(max_length = 5))]
    pub check_out_time: Option<String>,
    /// When the business day ends, in local time, before noon. Until then staff can sell the running night, and undo the day's
    /// check-ins, check-outs and no-shows. Without it, `05:00`; an import keeps the stored value.
    #[oai(validator(max_length = 5))]
    pub day_end_time: Option<String>,
    /// The phone number for guests, with country code. An import keeps the stored value if it is absent, and removes it if it is
    /// empty.
    #[oai(validator(max_length = 32))]
    pub phone: Option<String>,
    /// The VAT id, or another tax number, for receipts. An import keeps the stored value if it is absent, and removes it if it is
    /// empty.
    #[oai(validator(max_length = 30))]
    pub vat_id: Option<String>,
    /// HTTPS URLs of photos.
    #[oai(default, validator(max_items = 20, max_length = 500))]
    pub photos: Vec<String>,
    /// The services that guests can add to a stay. If absent, an import keeps the stored ones.
    #[oai(validator(max_items = 20))]
    pub extras: Option<Vec<ExtraCreate>>,
    /// The promotion codes. If absent, an import keeps the stored ones.
    #[oai(validator(max_items = 100))]
    pub promotions: Option<Vec<Promotion>>,
    /// The language of the property's own texts (ISO 639-1). An import keeps the stored value if it is absent.
    #[oai(validator(pattern = "^[a-z]{2}$", max_length = 2))]
    pub language: Option<String>,
    /// Its texts in other languages, with at most 100,000 characters together. If absent, an import keeps the stored ones.
    #[oai(validator(max_items = 1000))]
    pub translations: Option<Vec<api_types::Translation>>,
    /// The colour of its pages, mails and documents. An import keeps the stored value if it is absent.
    #[oai(validator(pattern = "^#[0-9a-fA-F]{6}$", max_length = 7))]
    pub colour: Option<String>,
    /// The settings for invoices. An import keeps the stored ones if they are absent.
    pub invoicing: Option<super::invoicing::Invoicing>,
    /// The most incidentals of a stay that its saved card is charged, in minor units. By default the price of one of its nights. An
    /// import keeps the stored value if it is absent.
    #[oai(validator(minimum(value = "0"), maximum(value = "1000000000000")))]
    pub card_incidentals_max: Option<i64>,
    /// The room types.
    #[oai(validator(min_items = 1, max_items = 50))]
    pub room_types: Vec<PropertyRoomTypeCreate>,
    /// Whether it can be booked.
    #[oai(default = "yes")]
    pub active: bool,
}

fn yes() -> bool {
    true
}

impl From<&domain::Season> for SeasonFactors {
    fn from(season: &domain::Season) -> Self {
        Self { months: season.months.to_vec(), weekdays: season.weekdays.to_vec() }
    }
}

/// The description of a stored hotel, to be changed and validated like a new one.
impl From<&domain::Hotel> for PropertyCreate {
    fn from(hotel: &domain::Hotel) -> Self {
        Self {
            reference: hotel.reference.clone(),
            name: hotel.name.clone(),
            city: hotel.city.clone(),
            postcode: hotel.postcode.clone(),
            region: hotel.region.clone(),
            country: hotel.country.clone(),
            address: hotel.address.clone(),
            latitude: hotel.latitude,
            longitude: hotel.longitude,
            time_zone: hotel.time_zone.clone(),
            stars: hotel.stars,
            rating: f64::from(hotel.rating_tenths) / 10.0,
            description: hotel.description.clone(),
            amenities: hotel.amenities.clone(),
            currency: hotel.currency.to_string(),
            taxes: hotel.taxes.iter().map(TaxRule::from).collect(),
            email: hotel.email.clone(),
            check_in_time: Some(hotel.times.check_in.to_string()),
            check_out_time: Some(hotel.times.check_out.to_string()),
            day_end_time: Some(hotel.times.day_end.to_string()),
            phone: hotel.phone.clone(),
            vat_id: hotel.vat_id.clone(),
            tourist_taxes: Some(hotel.tourist_taxes.iter().cloned().map(Into::into).collect()),
            photos: hotel.photos.clone(),
            extras: Some(hotel.extras.iter().map(Into::into).collect()),
            promotions: Some(hotel.promotions.iter().map(Into::into).collect()),
            language: hotel.language.clone(),
            translations: Some(hotel.translations.iter().cloned().map(Into::into).collect()),
            colour: hotel.colour.map(|colour| colour.to_string()),
            invoicing: Some(hotel.invoicing.clone().into()),
            card_incidentals_max: hotel.card_incidentals_max,
            room_types: hotel.room_types.iter().map(PropertyRoomTypeCreate::from).collect(),
            active: hotel.active,
        }
    }
}

impl From<&domain::RoomType> for PropertyRoomTypeCreate {
    fn from(room_type: &domain::RoomType) -> Self {
        Self {
            reference: room_type.reference.clone(),
            name: room_type.name.clone(),
            sleeps: room_type.sleeps,
            cots: Some(room_type.cots),
            details: room_type.details.clone().into(),
            rooms: room_type.rooms,
            rate_plans: room_type
                .rate_plans
                .iter()
                .map(|plan| PropertyRatePlanCreate::of(plan, room_type))
                .collect(),
            season: Some((&room_type.season).into()),
            active: room_type.active,
        }
    }
}

impl PropertyRatePlanCreate {
    fn of(plan: &domain::RatePlan, room_type: &domain::RoomType) -> Self {
        Self {
            reference: plan.reference.clone(),
            name: plan.name.clone(),
            amount: Some(plan.amount),
            rules: PriceRules::of(&plan.rules, room_type),
            cancellation: (&plan.cancellation).into(),
            payment: Some((&plan.payment).into()),
            meal_plan: plan.meal_plan.map(Into::into),
            meal_amount: Some(plan.meal_amount),
            active: plan.active,
        }
    }
}
