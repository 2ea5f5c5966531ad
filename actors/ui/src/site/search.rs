//! The search form, which the home page, the results, a hotel and the change of a booking share.

use std::collections::BTreeMap;

use contracts::reservations::{CHILD_AGE_MAX, GetOffers, Quote, check_children, check_party};
use contracts::search::{CityName, FindHotels, Sort};
use domain::{Date, HotelId, StayDates};
use input::{Faults, Input, Int, List, Text};
use protocol::Timestamp;
use serde::Serialize;

use crate::kit::format::today_in;
use crate::kit::{Fields, Locale, text};
use crate::parts::party::parameter;

/// The most guests and rooms in one search.
pub(super) const GUESTS_MAX: u16 = 20;
pub(super) const ROOMS_MAX: u16 = 9;

/// The least number of fields for the ages of children. Fields that are not needed yet are hidden by the style sheet.
const AGE_FIELDS: usize = 4;

/// How far ahead stays can be booked, in days.
const HORIZON_DAYS: i32 = 548;

type Ages = List<Int<0, { CHILD_AGE_MAX as i64 }>, 0, { GUESTS_MAX as usize }>;
pub(super) type Place = Text<0, 120>;
pub(super) type PromoCode = Text<0, 30>;

/// The parameters. The form has `adults` and an `age` for each child; links have all `guests`, and the ages as `children`.
#[derive(Input)]
struct Search {
    #[input(Place, default)]
    city: String,
    #[input(Place, default)]
    near: String,
    check_in: Option<Date>,
    check_out: Option<Date>,
    #[input(Option<Int<1, { GUESTS_MAX as i64 }>>)]
    guests: Option<u16>,
    #[input(Option<Int<0, { GUESTS_MAX as i64 }>>)]
    adults: Option<u16>,
    #[input(Ages, default)]
    age: Vec<u8>,
    #[input(Ages, default)]
    children: Vec<u8>,
    #[input(Option<Int<1, { ROOMS_MAX as i64 }>>)]
    rooms: Option<u16>,
    #[input(PromoCode, default)]
    promo_code: String,
}

/// A search as it is shown, with one error each for the place, the dates and the party.
#[derive(Debug, Clone, Serialize)]
pub(super) struct SearchForm {
    #[serde(rename = "where")]
    pub place: String,
    /// The id of that place, if it was found. The script submits it while the text is unchanged, since names can be ambiguous.
    pub place_id: String,
    pub check_in: String,
    pub check_out: String,
    /// All people, with the children.
    pub guests: u16,
    pub adults: u16,
    /// The age of each child.
    pub children: Vec<u8>,
    /// The fields for ages: one more than there are children.
    pub age_fields: Vec<Option<u8>>,
    pub age_max: u8,
    pub rooms: u16,
    /// As typed, or from the link of a campaign. Only a hotel's own page applies it.
    pub promo_code: String,
    pub first_day: Date,
    pub last_day: Date,
    pub errors: BTreeMap<&'static str, String>,
    pub stay: Option<StayDates>,
}

impl SearchForm {
    /// Without dates, a weekend in two weeks is suggested.
    pub fn from_fields(fields: &Fields, now: Timestamp, locale: Locale) -> Self {
        let (mut search, faults) = fields.read::<Search>();
        if search.check_in.or(search.check_out).is_none() && !has_fault(&faults, &["/check_"]) {
            let friday = next_friday(today_in(now, "UTC").plus_days(13));
            (search.check_in, search.check_out) = (Some(friday), Some(friday.plus_days(2)));
        }
        Self::checked(search, &faults, now, locale)
    }

    fn checked(search: Search, faults: &Faults, now: Timestamp, locale: Locale) -> Self {
        // In some time zones it is still yesterday. The services check against the hotel's local date.
        let today = today_in(now, "UTC").plus_days(-1);
        let stay = stay(&search, today, locale);
        let children = [search.age, search.children].concat();
        let rooms = search.rooms.unwrap_or(1);
        let count = children.len() as u16;
        let guests = search.adults.map(|adults| adults + count).or(search.guests).unwrap_or(2 + count);
        let has_wrong_ages = has_fault(faults, &["/age", "/children"]);
        // A booking that is changed can be larger than a search.
        let is_within_limits = (1..=GUESTS_MAX).contains(&guests) && rooms <= ROOMS_MAX;
        let party_error = if has_wrong_ages || check_children(guests.into(), &children).is_err() {
            text!(locale, "search-children-wrong")
        } else if has_fault(faults, &["/guests", "/adults", "/rooms"]) || !is_within_limits {
            text!(locale, "search-party-limits", guests = GUESTS_MAX, rooms = ROOMS_MAX)
        } else if check_party(guests.into(), rooms.into()).is_err() {
            text!(locale, "search-guests-below-rooms")
        } else {
            String::new()
        };
        let guests = guests.clamp(1, GUESTS_MAX);
        let dates_error = stay.clone().err().unwrap_or_default();
        let mut age_fields: Vec<_> = children.iter().copied().map(Some).collect();
        age_fields.resize(AGE_FIELDS.max(children.len() + 1), None);
        Self {
            adults: guests.saturating_sub(count).max(1),
            children,
            age_fields,
            age_max: CHILD_AGE_MAX,
            place: if search.city.is_empty() { search.near } else { search.city },
            place_id: String::new(),
            check_in: search.check_in.map(|date| date.to_string()).unwrap_or_default(),
            check_out: search.check_out.map(|date| date.to_string()).unwrap_or_default(),
            guests,
            rooms: rooms.clamp(1, ROOMS_MAX),
            promo_code: search.promo_code,
            // The date in the last time zone. A page about certain hotels has a later one: see `for_zones`.
            first_day: today_in(now.plus_secs(-12 * 3_600), "UTC"),
            last_day: today.plus_days(HORIZON_DAYS),
            errors: [("city", String::new()), ("dates", dates_error), ("guests", party_error)].into(),
            stay: stay.ok(),
        }
    }

    /// The form for another stay of a booking. It keeps all that the address does not name.
    pub fn of_stay(fields: &Fields, quote: &Quote, children: &[u8], now: Timestamp, locale: Locale) -> Self {
        let (mut search, faults) = fields.read::<Search>();
        // The form names the whole party, with `adults`.
        let is_named = ["adults", "age", "children"].into_iter().any(|name| fields.has(name));
        let named = is_named.then(|| [&search.age[..], &search.children[..]].concat());
        let booked = GetOffers {
            children: Some(children.to_vec()),
            ..GetOffers::new(quote.hotel, quote.stay, quote.guests, quote.rooms)
        };
        let kept = booked.with_party(search.guests.map(u32::from), search.rooms.map(u32::from), named);
        (search.guests, search.rooms) = (Some(kept.guests as u16), Some(kept.rooms as u16));
        (search.age, search.children) = (Vec::new(), kept.children.unwrap_or_default());
        let check_in = *search.check_in.get_or_insert(quote.stay.check_in());
        let check_out = *search.check_out.get_or_insert(quote.stay.check_out());
        let mut form = Self::checked(search, &faults, now, locale);
        // Of a guest who is in the hotel, the check-in date is in the past.
        if check_in == quote.stay.check_in()
            && let Ok(stay) = StayDates::new(check_in, check_out)
        {
            form.stay = Some(stay);
            form.errors.insert("dates", String::new());
            form.first_day = form.first_day.min(check_in);
        }
        form
    }

    /// Offers no date that is past in all of these time zones.
    pub fn for_zones<'a>(self, zones: impl IntoIterator<Item = &'a str>, now: Timestamp) -> Self {
        let today = zones.into_iter().map(|zone| today_in(now, zone)).min();
        Self { first_day: today.unwrap_or(self.first_day), ..self }
    }

    /// The request for a hotel's offers for this party, without the code.
    pub fn offers(&self, hotel: HotelId, stay: StayDates) -> GetOffers {
        let children = Some(self.children.clone());
        GetOffers { children, ..GetOffers::new(hotel, stay, self.guests.into(), self.rooms.into()) }
    }

    /// The search for one hotel of a place for this party, without dates and filters.
    pub fn any_hotel(&self, city: CityName, sort: Sort) -> FindHotels {
        FindHotels {
            city,
            stay: None,
            guests: self.guests,
            rooms: self.rooms,
            children: self.children.clone(),
            price_min: None,
            price_max: None,
            stars: Vec::new(),
            amenities: Vec::new(),
            free_cancellation: false,
            sort,
            limit: 1,
            after: None,
            languages: Vec::new(),
        }
    }

    /// Whether the form has no errors.
    pub fn is_valid(&self) -> bool {
        self.errors.values().all(String::is_empty)
    }

    /// Dates, guests, rooms, the ages of children and the promotion code as URL parameters.
    pub fn query(&self) -> String {
        let Self { check_in, check_out, guests, rooms, .. } = self;
        let more = [parameter(&self.children), crate::kit::parameter("promo_code", &self.promo_code)];
        format!("check_in={check_in}&check_out={check_out}&guests={guests}&rooms={rooms}{}", more.concat())
    }
}

/// Whether the path of a fault begins with one of these.
fn has_fault(faults: &Faults, paths: &[&str]) -> bool {
    faults.iter().any(|fault| paths.iter().any(|path| fault.path.starts_with(*path)))
}

fn next_friday(from: Date) -> Date {
    let days = (4 - from.weekday0() as i32).rem_euclid(7);
    from.plus_days(days)
}

fn stay(search: &Search, today: Date, locale: Locale) -> Result<StayDates, String> {
    let missing = |key: &str| text!(locale, key, example = "2027-05-14");
    let from = search.check_in.ok_or_else(|| missing("search-check-in-missing"))?;
    let to = search.check_out.ok_or_else(|| missing("search-check-out-missing"))?;
    if from < today {
        return Err(text!(locale, "search-past"));
    }
    if to > today.plus_days(HORIZON_DAYS) {
        return Err(text!(locale, "search-horizon"));
    }
    StayDates::new(from, to).map_err(|error| match error {
        domain::StayError::Backwards => text!(locale, "search-order"),
        domain::StayError::TooLong => text!(locale, "search-too-long", max = StayDates::NIGHTS_MAX),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: Timestamp = Timestamp(1_795_435_200_000); // 2026-11-23

    fn form(pairs: &[(&str, &str)]) -> SearchForm {
        let fields = pairs.iter().map(|(name, value)| ((*name).into(), (*value).into())).collect();
        SearchForm::from_fields(&Fields(fields), NOW, Locale::DEFAULT)
    }

    #[test]
    fn a_weekend_is_suggested() {
        let form = form(&[]);
        assert_eq!((form.check_in.as_str(), form.check_out.as_str()), ("2026-12-11", "2026-12-13"));
        assert!(form.is_valid());
        assert_eq!((form.guests, form.rooms), (2, 1));
    }

    #[test]
    fn invalid_input_is_reported_for_its_field() {
        let table = [
            ("2026-12-11", "2026-12-13", "2", "1", ""),
            ("2026-12-13", "2026-12-11", "2", "1", "dates"),
            ("2026-12-13", "2026-12-13", "2", "1", "dates"),
            ("2020-01-01", "2020-01-02", "2", "1", "dates"),
            ("2026-12-01", "2027-12-01", "2", "1", "dates"),
            ("2040-12-01", "2040-12-02", "2", "1", "dates"),
            ("tomorrow", "2026-12-13", "2", "1", "dates"),
            ("2026-12-11", "", "2", "1", "dates"),
            ("2026-12-11T00:00", "2026-12-13", "2", "1", "dates"),
            ("2026-12-11", "2026-12-13", "0", "1", "guests"),
            ("2026-12-11", "2026-12-13", "many", "1", "guests"),
            ("2026-12-11", "2026-12-13", "2", "99", "guests"),
            ("2026-12-11", "2026-12-13", "1", "2", "guests"),
            ("2026-12-11", "2026-12-13", "2", "2", ""),
        ];
        for (check_in, check_out, guests, rooms, wrong) in table {
            let form = form(&[
                ("check_in", check_in),
                ("check_out", check_out),
                ("guests", guests),
                ("rooms", rooms),
            ]);
            let found: Vec<_> =
                form.errors.iter().filter(|(_, why)| !why.is_empty()).map(|(name, _)| *name).collect();
            let expected: Vec<_> = Some(wrong).into_iter().filter(|name| !name.is_empty()).collect();
            assert_eq!(found, expected, "{check_in} {check_out} {guests} {rooms}");
        }
    }

    #[test]
    fn adults_and_ages_are_read_from_the_form_and_from_links() {
        let table: [(&[(&str, &str)], _); 7] = [
            (&[("adults", "2"), ("age", "4"), ("age", ""), ("age", "9")], Some((4, 2, vec![4, 9]))),
            (&[("adults", "1"), ("age", ""), ("age", "")], Some((1, 1, vec![]))),
            (&[("guests", "4"), ("children", "4,9")], Some((4, 2, vec![4, 9]))),
            (&[("children", "0")], Some((3, 2, vec![0]))),
            (&[("guests", "2"), ("children", "4,9")], None),
            (&[("adults", "2"), ("age", "18")], None),
            (&[("adults", "0"), ("age", "4")], None),
        ];
        for (pairs, expected) in table {
            let form = form(pairs);
            let found = (form.guests, form.adults, form.children.clone());
            assert_eq!(form.is_valid().then_some(found), expected, "{pairs:?}");
        }
        let form = form(&[("adults", "2"), ("age", "4"), ("age", "9")]);
        assert_eq!(form.query(), "check_in=2026-12-11&check_out=2026-12-13&guests=4&rooms=1&children=4,9");
    }
}
