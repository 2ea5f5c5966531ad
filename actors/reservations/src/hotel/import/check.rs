//! Validation of a hotel's description: every invalid field is reported with a JSON pointer.

use std::collections::BTreeSet;

use domain::{
    Currency, Hotel, HotelId, HotelTimes, Percent, RatePlan, RatePlanId, RoomType, RoomTypeId, Season,
    TaxRule, TimeOfDay,
};

use super::input::{PropertyCreate, PropertyRatePlanCreate, PropertyRoomTypeCreate, SeasonFactors};
use super::{Fault, tourist_taxes};
use crate::hotel::limits::{RATE_PLANS_MAX, ROOM_TYPES_MAX};
use crate::zone;

const TAXES_MAX: usize = 10;
const AMENITIES_MAX: usize = 60;
const PHOTOS_MAX: usize = 20;
const VAT_ID_CHARS_MAX: usize = 30;
const ROOMS_PER_TYPE_MAX: u32 = 100_000;

/// Validates the description of a new or imported hotel.
///
/// # Errors
/// Every invalid field.
pub(crate) fn validate(new: &PropertyCreate) -> Result<Hotel, Vec<Fault>> {
    let mut check = Check::default();
    let details = check.details(new);
    let room_types = check.room_types(HotelId::of_reference(&new.reference), &new.room_types);
    let details = check.result(details)?;
    Ok(Hotel { room_types, ..details })
}

/// Validates the description of a hotel after a change, without its room types.
///
/// # Errors
/// Every invalid field.
pub(crate) fn validate_details(new: &PropertyCreate) -> Result<Hotel, Vec<Fault>> {
    let mut check = Check::default();
    let details = check.details(new);
    check.result(details)
}

/// Validates the description of a room type.
///
/// # Errors
/// Every invalid field.
pub(crate) fn validate_room_type(
    hotel: HotelId,
    new: &PropertyRoomTypeCreate,
) -> Result<RoomType, Vec<Fault>> {
    let mut check = Check::default();
    let room_type = check.room_type("", hotel, new);
    check.result(Some(room_type))
}

/// Validates the description of a room type that keeps its stored `rate_plans`.
///
/// # Errors
/// Every invalid field.
pub(crate) fn validate_room_type_details(
    hotel: HotelId,
    new: &PropertyRoomTypeCreate,
    rate_plans: Vec<RatePlan>,
) -> Result<RoomType, Vec<Fault>> {
    let mut check = Check::default();
    let room_type = RoomType { rate_plans, ..check.room_type_details("", hotel, new) };
    check.no_negative_prices("", &room_type);
    check.result(Some(room_type))
}

#[derive(Default)]
pub(super) struct Check {
    faults: Vec<Fault>,
}

impl Check {
    /// The value, if there are no faults.
    fn result<T>(self, value: Option<T>) -> Result<T, Vec<Fault>> {
        value.filter(|_| self.faults.is_empty()).ok_or(self.faults)
    }

    fn details(&mut self, new: &PropertyCreate) -> Option<Hotel> {
        let check = self;
        check.text("/reference", &new.reference, 1, 100);
        check.text("/name", &new.name, 1, 120);
        check.text("/city", &new.city, 1, 120);
        let is_named = new.city.trim().is_empty() || !gazetteer::normalize(&new.city).is_empty();
        check.that("/city", is_named, "the name of a city, town or village");
        check.text("/postcode", new.postcode.as_deref().unwrap_or_default(), 0, 20);
        check.text("/region", new.region.as_deref().unwrap_or_default(), 0, 120);
        let is_country = gazetteer::country(&new.country).is_some();
        check.that("/country", is_country, "a country code of ISO 3166-1 in capital letters, such as DE");
        check.text("/address", &new.address, 0, 200);
        check.that("/latitude", (-90.0..=90.0).contains(&new.latitude), "-90 to 90");
        check.that("/longitude", (-180.0..=180.0).contains(&new.longitude), "-180 to 180");
        check.that("/time_zone", zone::exists(&new.time_zone), "an IANA time zone, such as Europe/Berlin");
        check.that("/stars", new.stars <= 5, "0 to 5");
        check.that("/rating", (0.0..=10.0).contains(&new.rating), "0 to 10");
        let description = check.prose("/description", &new.description, 4_000);
        check.amenities("", &new.amenities, AMENITIES_MAX);
        let currency = new
            .currency
            .parse::<Currency>()
            .ok()
            .filter(|code| iso_currency::Currency::from_code(code.code()).is_some());
        check.that("/currency", currency.is_some(), "an ISO 4217 currency, such as EUR");
        if let Some(email) = &new.email {
            check.that("/email", is_email(email), "a mail address");
        }
        check.photos("", &new.photos, PHOTOS_MAX);
        if let Some(language) = &new.language {
            check.language("/language", language);
        }
        let translations = check.translations(new.translations.as_deref().unwrap_or_default());
        let colour = new.colour.as_deref().map(str::parse).transpose();
        check.that("/colour", colour.is_ok(), &domain::ColourError.to_string());
        let taxes = check.taxes(&new.taxes);
        let usual = HotelTimes::default();
        let times = HotelTimes {
            check_in: check.time("/check_in_time", new.check_in_time.as_deref(), usual.check_in),
            check_out: check.time("/check_out_time", new.check_out_time.as_deref(), usual.check_out),
            day_end: check.time("/day_end_time", new.day_end_time.as_deref(), usual.day_end),
        };
        check.that(
            "/day_end_time",
            times.day_end < TimeOfDay::hour(12),
            "a time from 00:00 to 11:59, such as 05:00",
        );
        let (phone, vat_id) = (unless_blank(new.phone.as_deref()), unless_blank(new.vat_id.as_deref()));
        let why = "a phone number with country code, such as +33 4 50 12 34 56";
        let phone = phone.map(domain::phone::parse);
        check.that("/phone", phone != Some(None), why);
        let why = "at most 30 letters, digits, spaces and - . /, such as FR12345678901";
        check.that("/vat_id", vat_id.is_none_or(is_vat_id), why);
        let tourist_taxes =
            tourist_taxes::check(new.tourist_taxes.clone().unwrap_or_default(), &mut check.faults);
        let extras = check.extras(HotelId::of_reference(&new.reference), &new.extras);
        let invoicing = check.invoicing(new.invoicing.clone().unwrap_or_default());
        let promotions = check.promotions(&new.promotions);
        let card_incidentals_max =
            new.card_incidentals_max.map(|max| check.amount("/card_incidentals_max", max));
        let amenities: BTreeSet<_> =
            new.amenities.iter().map(|amenity| amenity.trim().to_lowercase()).collect();
        Some(Hotel {
            id: HotelId::of_reference(&new.reference),
            reference: new.reference.clone(),
            name: new.name.trim().to_owned(),
            city: new.city.trim().to_owned(),
            postcode: unless_blank(new.postcode.as_deref()).map(str::to_owned),
            region: unless_blank(new.region.as_deref()).map(str::to_owned),
            country: new.country.clone(),
            address: new.address.trim().to_owned(),
            latitude: new.latitude,
            longitude: new.longitude,
            time_zone: new.time_zone.clone(),
            stars: new.stars,
            rating_tenths: (new.rating * 10.0).round() as u8,
            description,
            amenities: amenities.into_iter().collect(),
            currency: currency?,
            taxes,
            email: new.email.clone(),
            photos: new.photos.clone(),
            room_types: Vec::new(),
            active: new.active,
            demo: false,
            times,
            phone: phone.flatten(),
            vat_id: vat_id.map(str::to_owned),
            tourist_taxes,
            extras,
            promotions,
            language: new.language.clone(),
            translations,
            colour: colour.ok()?,
            invoicing,
            card_incidentals_max,
        })
    }

    pub fn that(&mut self, pointer: &str, valid: bool, why: &str) {
        if !valid {
            self.faults.push(Fault { pointer: pointer.to_owned(), why: why.to_owned() });
        }
    }

    pub fn text(&mut self, pointer: &str, text: &str, least: usize, most: usize) {
        let length = text.trim().chars().count();
        self.that(pointer, (least..=most).contains(&length), &format!("{least} to {most} characters"));
        self.that(pointer, !text.contains(char::is_control), "no control characters");
    }

    fn time(&mut self, pointer: &str, text: Option<&str>, usual: TimeOfDay) -> TimeOfDay {
        text.map_or(Ok(usual), |text| text.trim().parse()).unwrap_or_else(|error: domain::TimeOfDayError| {
            self.that(pointer, false, &error.to_string());
            usual
        })
    }

    /// Returns the text as it is stored.
    pub fn prose(&mut self, pointer: &str, text: &str, most: usize) -> String {
        let text = api_types::details::with_line_feeds(text);
        self.that(pointer, text.chars().count() <= most, &format!("at most {most} characters"));
        let control = |letter: char| letter.is_control() && letter != '\n';
        self.that(pointer, !text.contains(control), "no control characters except line breaks");
        text
    }

    pub fn unique_names<'a>(&mut self, pointer: &str, names: impl Iterator<Item = &'a str>) {
        let mut seen = BTreeSet::new();
        for (index, name) in names.enumerate() {
            self.that(
                &format!("{pointer}/{index}/name"),
                seen.insert(name.trim()),
                "this name is used above",
            );
        }
    }

    fn unique_references<'a>(&mut self, pointer: &str, references: impl Iterator<Item = &'a Option<String>>) {
        let mut seen = BTreeSet::new();
        for (index, reference) in references.enumerate() {
            let Some(reference) = reference else { continue };
            let at = format!("{pointer}/{index}/reference");
            self.that(&at, seen.insert(reference.trim()), "this reference is used above");
        }
    }

    fn taxes(&mut self, taxes: &[api_types::TaxRule]) -> Vec<TaxRule> {
        self.that("/taxes", taxes.len() <= TAXES_MAX, "at most 10");
        let mut rules: Vec<TaxRule> = Vec::new();
        for (index, tax) in taxes.iter().enumerate().take(TAXES_MAX) {
            let at = |field: &str| format!("/taxes/{index}/{field}");
            self.text(&at("name"), &tax.name, 1, 60);
            let rate = Percent::from_f64(tax.percent);
            self.that(&at("percent"), rate.is_some(), "0 to 100, with at most four decimals");
            let rule = tax.to_rule(rate.unwrap_or_default());
            let has_nights = rule.valid_from.is_none_or(|first| rule.is_valid(first));
            self.that(&at("valid_until"), has_nights, "not before the first night");
            let is_repeated = rules.iter().any(|above| above.name == rule.name && above.overlaps(&rule));
            self.that(&at("name"), !is_repeated, "this name is used above for some of the same nights");
            rules.push(rule);
        }
        rules
    }

    fn room_types(&mut self, hotel: HotelId, room_types: &[PropertyRoomTypeCreate]) -> Vec<RoomType> {
        self.that("/room_types", (1..=ROOM_TYPES_MAX).contains(&room_types.len()), "1 to 50");
        self.unique_names("/room_types", room_types.iter().map(|room_type| room_type.name.as_str()));
        self.unique_references("/room_types", room_types.iter().map(|room_type| &room_type.reference));
        let numbered = room_types.iter().enumerate();
        numbered
            .map(|(index, room_type)| self.room_type(&format!("/room_types/{index}"), hotel, room_type))
            .collect()
    }

    fn room_type(&mut self, pointer: &str, hotel: HotelId, room_type: &PropertyRoomTypeCreate) -> RoomType {
        let details = self.room_type_details(pointer, hotel, room_type);
        let plans = &room_type.rate_plans;
        self.that(&format!("{pointer}/rate_plans"), (1..=RATE_PLANS_MAX).contains(&plans.len()), "1 to 20");
        self.unique_names(&format!("{pointer}/rate_plans"), plans.iter().map(|plan| plan.name.as_str()));
        self.unique_references(&format!("{pointer}/rate_plans"), plans.iter().map(|plan| &plan.reference));
        let numbered = plans.iter().enumerate();
        let plan = |(index, plan)| self.plan(&format!("{pointer}/rate_plans/{index}"), details.id, plan);
        let mut checked = RoomType { rate_plans: numbered.map(plan).collect(), ..details };
        self.derivations(pointer, &mut checked, plans);
        // Prices cannot be calculated from rules that are invalid.
        if self.faults.is_empty() {
            self.no_negative_prices(pointer, &checked);
        }
        checked
    }

    fn room_type_details(
        &mut self,
        pointer: &str,
        hotel: HotelId,
        room_type: &PropertyRoomTypeCreate,
    ) -> RoomType {
        self.text(&format!("{pointer}/name"), &room_type.name, 1, 80);
        self.that(&format!("{pointer}/sleeps"), (1..=20).contains(&room_type.sleeps), "1 to 20");
        self.that(&format!("{pointer}/rooms"), room_type.rooms <= ROOMS_PER_TYPE_MAX, "0 to 100000");
        let cots = room_type.cots.unwrap_or_default();
        self.that(&format!("{pointer}/cots"), cots <= 4, "0 to 4");
        let season = self.season(&format!("{pointer}/season"), room_type.season.as_ref());
        if let Some(reference) = &room_type.reference {
            self.text(&format!("{pointer}/reference"), reference, 1, 100);
        }
        let name = room_type.name.trim().to_owned();
        let reference = room_type.reference.as_ref().map(|reference| reference.trim().to_owned());
        RoomType {
            id: match &reference {
                Some(reference) => RoomTypeId::of_reference(hotel, reference),
                None => RoomTypeId::of_name(hotel, &name),
            },
            name,
            sleeps: room_type.sleeps,
            rooms: room_type.rooms,
            rate_plans: Vec::new(),
            season,
            active: room_type.active,
            reference,
            cots,
            details: self.room_details(pointer, &room_type.details),
        }
    }

    fn season(&mut self, pointer: &str, factors: Option<&SeasonFactors>) -> Season {
        let Some(factors) = factors else { return Season::FLAT };
        let months = <[u16; 12]>::try_from(factors.months.as_slice());
        let weekdays = <[u16; 7]>::try_from(factors.weekdays.as_slice());
        let in_bounds =
            factors.months.iter().chain(&factors.weekdays).all(|factor| (100..=10_000).contains(factor));
        let valid = in_bounds && months.is_ok() && weekdays.is_ok();
        self.that(pointer, valid, "factors of 100 to 10000");
        Season {
            months: months.unwrap_or(Season::FLAT.months),
            weekdays: weekdays.unwrap_or(Season::FLAT.weekdays),
        }
    }

    fn plan(&mut self, pointer: &str, room_type: RoomTypeId, plan: &PropertyRatePlanCreate) -> RatePlan {
        self.text(&format!("{pointer}/name"), &plan.name, 1, 80);
        if let Some(reference) = &plan.reference {
            self.text(&format!("{pointer}/reference"), reference, 1, 100);
        }
        let has_price = plan.amount.is_some() || plan.rules.derived_from.is_some();
        self.that(&format!("{pointer}/amount"), has_price, "missing");
        let amount = self.amount(&format!("{pointer}/amount"), plan.amount.unwrap_or_default());
        let meal_amount =
            self.amount(&format!("{pointer}/meal_amount"), plan.meal_amount.unwrap_or_default());
        let rules = self.price_rules(pointer, &plan.rules);
        let cancellation = self.cancellation(&format!("{pointer}/cancellation"), &plan.cancellation);
        let payment = self.payment(&format!("{pointer}/payment"), plan.payment);
        let name = plan.name.trim().to_owned();
        let reference = plan.reference.as_ref().map(|reference| reference.trim().to_owned());
        RatePlan {
            id: match &reference {
                Some(reference) => RatePlanId::of_reference(room_type, reference),
                None => RatePlanId::of_name(room_type, &name),
            },
            name,
            amount,
            cancellation,
            active: plan.active,
            reference,
            meal_plan: plan.meal_plan.map(Into::into),
            meal_amount,
            rules,
            payment,
        }
    }
}

fn unless_blank(text: Option<&str>) -> Option<&str> {
    text.map(str::trim).filter(|text| !text.is_empty())
}

fn is_vat_id(text: &str) -> bool {
    let known = |letter: char| letter.is_alphanumeric() || " -./".contains(letter);
    text.chars().count() <= VAT_ID_CHARS_MAX && text.chars().all(known)
}

/// Exactly one `@`, text on both sides, and no characters that could inject mail headers. The mail server checks the rest.
fn is_email(text: &str) -> bool {
    let forbidden = |letter: char| letter.is_whitespace() || letter.is_control() || "<>,;\"".contains(letter);
    let parts = text.split_once('@');
    text.len() <= 254
        && !text.contains(forbidden)
        && parts.is_some_and(|(name, host)| {
            !name.is_empty() && host.contains('.') && !host.contains('@') && !host.ends_with('.')
        })
}
