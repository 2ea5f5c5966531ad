//! A hotel: one record with one version, as its staff describe it, and as search and the pages show it.

use jiff::tz::TimeZone;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::party::beds_needed;
use crate::{
    Cancellation, Colour, Currency, Date, Extra, HotelId, Invoicing, MealPlan, PaymentTerms, PriceRules,
    Promotion, RatePlanId, RoomDetails, RoomTypeId, TaxRule, TimeOfDay, TouristTax, Translation,
};

/// A hotel with its room types and rate plans.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Hotel {
    /// See [`HotelId::of_reference`].
    pub id: HotelId,
    /// The owner's identifier of the hotel, used by imports.
    pub reference: String,
    pub name: String,
    /// The name of the city, town or village, as the hotel writes it. Search resolves it to a place.
    pub city: String,
    pub postcode: Option<String>,
    /// The region or island, as the hotel writes it.
    pub region: Option<String>,
    /// ISO 3166-1 alpha-2.
    pub country: String,
    /// Street and number, as far as known.
    pub address: String,
    /// Degrees north.
    pub latitude: f64,
    /// Degrees east.
    pub longitude: f64,
    /// IANA name. All local dates and deadlines of the hotel are in this time zone.
    pub time_zone: String,
    /// 0 (none) to 5.
    pub stars: u8,
    /// The rating by guests in tenths, 0 to 100; 0 without a rating.
    pub rating_tenths: u8,
    /// Plain text.
    pub description: String,
    /// Identifiers such as `wifi` and `pool`, sorted.
    pub amenities: Vec<String>,
    /// The currency of all its prices.
    pub currency: Currency,
    /// Mandatory taxes and fees.
    pub taxes: Vec<TaxRule>,
    /// The address for mails to the hotel.
    pub email: Option<String>,
    /// URLs of photos. Without photos, pages show a generated picture.
    pub photos: Vec<String>,
    pub room_types: Vec<RoomType>,
    /// Whether the hotel can be booked.
    pub active: bool,
    /// Whether it is a demo hotel.
    pub demo: bool,
    pub times: HotelTimes,
    /// The phone number for guests.
    pub phone: Option<String>,
    /// The VAT id, or another tax number, for receipts.
    pub vat_id: Option<String>,
    /// Taxes with an amount for each person and night.
    pub tourist_taxes: Vec<TouristTax>,
    /// The services that guests can add to a stay.
    pub extras: Vec<Extra>,
    /// Secret: only staff who set prices can read them.
    pub promotions: Vec<Promotion>,
    /// The language of its own texts (ISO 639-1), if it is known.
    pub language: Option<String>,
    /// Its texts in other languages.
    pub translations: Vec<Translation>,
    /// The colour of its pages, mails and documents.
    pub colour: Option<Colour>,
    pub invoicing: Invoicing,
    /// The most incidentals of a stay that its saved card is charged, in minor units. `None`: the price of one of its nights.
    pub card_incidentals_max: Option<i64>,
}

impl Hotel {
    /// A name of the hotel's town, [with its postcode](with_postcode).
    pub fn with_postcode(&self, town: &str) -> String {
        with_postcode(town, self.postcode.as_deref(), &self.country)
    }
}

/// A town with its postcode, in the order of its country: `3920 Zermatt`, `Oban PA34 4LS`.
pub fn with_postcode(town: &str, postcode: Option<&str>, country: &str) -> String {
    const POSTCODE_LAST: [&str; 18] = [
        "AU", "BD", "CA", "GB", "GG", "ID", "IE", "IM", "IN", "JE", "JP", "KR", "MT", "NZ", "SG", "TH", "US",
        "ZA",
    ];
    match postcode {
        None => town.to_owned(),
        Some(postcode) if POSTCODE_LAST.contains(&country) => format!("{town} {postcode}"),
        Some(postcode) => format!("{postcode} {town}"),
    }
}

/// The local times of a hotel's day.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct HotelTimes {
    /// When check-in begins. The cancellation deadlines of new offers are counted back from it, and no-shows are recorded from it on.
    pub check_in: TimeOfDay,
    /// When check-out ends.
    pub check_out: TimeOfDay,
    /// When the business day ends, on the morning after its date. Before noon.
    pub day_end: TimeOfDay,
}

impl HotelTimes {
    /// The business date: after midnight it is still yesterday's, until the day ends. Until then staff can sell the running
    /// night, and undo the day's check-ins, check-outs and no-shows.
    pub fn business_date(self, zone: &TimeZone, at: Timestamp) -> Date {
        let instant = jiff::Timestamp::from_millisecond(at.millis()).unwrap_or(jiff::Timestamp::UNIX_EPOCH);
        let today = Date::from(zone.to_datetime(instant).date());
        if at < self.day_end.on(today, zone) { today.plus_days(-1) } else { today }
    }

    /// The end of the business day that `at` belongs to.
    pub fn end_of_day(self, zone: &TimeZone, at: Timestamp) -> Timestamp {
        self.day_end.on(self.business_date(zone, at).plus_days(1), zone)
    }
}

impl Default for HotelTimes {
    fn default() -> Self {
        Self { check_in: TimeOfDay::hour(15), check_out: TimeOfDay::hour(11), day_end: TimeOfDay::hour(5) }
    }
}

/// A room type.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct RoomType {
    /// Derived at creation from the reference or the name. It does not change with them.
    pub id: RoomTypeId,
    pub name: String,
    /// The maximum number of guests in one room.
    pub sleeps: u8,
    /// The number of rooms on nights without a calendar entry.
    pub rooms: u32,
    pub rate_plans: Vec<RatePlan>,
    /// Price factors by month and weekday.
    pub season: Season,
    /// Whether it is sold.
    pub active: bool,
    /// The owner's identifier of the room type, unique in the hotel. Imports find it by its reference, else by its name.
    pub reference: Option<String>,
    /// So many infants in a room do not count towards `sleeps`.
    pub cots: u8,
    pub details: RoomDetails,
}

impl RoomType {
    /// Whether so many rooms have beds and cots for a party. `guests` includes the children.
    pub fn fits(&self, guests: u32, children: &[u8], rooms: u32) -> bool {
        beds_needed(guests, children, self.cots, rooms) <= u32::from(self.sleeps).saturating_mul(rooms)
    }

    /// The number of guests that a standard price is for.
    pub fn usual_persons(&self) -> u32 {
        self.sleeps.min(2).into()
    }

    /// One of its rate plans, on sale or not.
    pub fn rate_plan(&self, id: RatePlanId) -> Option<&RatePlan> {
        self.rate_plans.iter().find(|plan| plan.id == id)
    }
}

/// A rate plan: price and conditions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RatePlan {
    /// Derived at creation from the reference or the name. It does not change with them.
    pub id: RatePlanId,
    pub name: String,
    /// The price of a room for a night before [`Season`] and `rules`, in minor units. A derived rate plan does not use it.
    pub amount: i64,
    /// The cancellation policy.
    pub cancellation: Cancellation,
    /// Whether it is sold.
    pub active: bool,
    /// The owner's identifier of the rate plan, unique in the room type. Imports find it by its reference, else by its name.
    pub reference: Option<String>,
    /// The meals in the price, if the hotel states them.
    pub meal_plan: Option<MealPlan>,
    /// The part of a night's price that is for the meals of each guest, in minor units. Only taxes depend on it.
    pub meal_amount: i64,
    pub rules: PriceRules,
    pub payment: PaymentTerms,
}

/// Price factors in thousandths, by month and by weekday. The price of a night is the product of both with the rate plan's
/// amount, rounded half up to a minor unit. Prices in the calendar override it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Season {
    /// From January.
    pub months: [u16; 12],
    /// From Monday.
    pub weekdays: [u16; 7],
}

impl Season {
    /// The same price for all nights.
    pub const FLAT: Self = Self { months: [1000; 12], weekdays: [1000; 7] };

    /// The factor of a night, in millionths.
    pub fn factor(&self, night: Date) -> u64 {
        u64::from(self.months[night.month0()]) * u64::from(self.weekdays[night.weekday0()])
    }

    /// The factor of the cheapest weekday in the cheapest month, in millionths.
    pub fn lowest_factor(&self) -> u64 {
        let least = |factors: &[u16]| u64::from(factors.iter().min().copied().unwrap_or(0));
        least(&self.months) * least(&self.weekdays)
    }
}

impl Default for Season {
    fn default() -> Self {
        Self::FLAT
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_business_day_ends_at_the_hotel_s_own_time() {
        let at = |text: &str| Timestamp(text.parse::<jiff::Timestamp>().unwrap().as_millisecond());
        let zone = TimeZone::get("Europe/Berlin").unwrap();
        for (day_end, now, date, end) in [
            ("05:00", "2026-11-24T23:30+01:00", "2026-11-24", "2026-11-25T05:00+01:00"),
            ("05:00", "2026-11-25T04:59:59+01:00", "2026-11-24", "2026-11-25T05:00+01:00"),
            ("05:00", "2026-11-25T05:00+01:00", "2026-11-25", "2026-11-26T05:00+01:00"),
            ("00:00", "2026-11-25T00:00+01:00", "2026-11-25", "2026-11-26T00:00+01:00"),
            // Daylight saving time skips 02:30, so the day ends an hour later by the clock.
            ("02:30", "2027-03-28T03:15+02:00", "2027-03-27", "2027-03-28T03:30+02:00"),
            // It repeats 02:30: the day ends once, and does not come back.
            ("02:30", "2026-10-25T02:15+02:00", "2026-10-24", "2026-10-25T02:30+02:00"),
            ("02:30", "2026-10-25T02:15+01:00", "2026-10-25", "2026-10-26T02:30+01:00"),
        ] {
            let times = HotelTimes { day_end: day_end.parse().unwrap(), ..HotelTimes::default() };
            assert_eq!(times.business_date(&zone, at(now)).to_string(), date, "{day_end} {now}");
            assert_eq!(times.end_of_day(&zone, at(now)), at(end), "{day_end} {now}");
        }
    }
}
