//! The search form: parsing and validation.

use std::collections::BTreeMap;

use contracts::reservations::{CHILD_AGE_MAX, GetOffers, Quote, check_children, check_party};
use contracts::search::{CityName, FindHotels, Sort};
use domain::{Date, StayDates};
use protocol::Timestamp;
use serde::Serialize;

use crate::kit::format::today_in;
use crate::kit::{Fields, Locale, escape, text};
use crate::parts::party::parameter;

/// The most guests and rooms in one search.
pub(super) const GUESTS_MAX: u16 = 20;
pub(super) const ROOMS_MAX: u16 = 9;

/// The least number of fields for the ages of children. Fields that are not needed yet are hidden by the style sheet.
const AGE_FIELDS: usize = 4;

/// How far ahead stays can be booked, in days.
const HORIZON_DAYS: i32 = 548;

/// The search form as typed, and the parsed stay.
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
    /// The words for the ages from 0 on.
    pub ages: Vec<String>,
    pub rooms: u16,
    /// As typed, or from the link of a campaign. Only a hotel's own page applies it.
    pub promo_code: String,
    pub first_day: String,
    pub last_day: String,
    pub errors: BTreeMap<&'static str, String>,
    #[serde(skip)]
    pub stay: Option<StayDates>,
}

impl SearchForm {
    /// Parses URL parameters. Without dates, a weekend in two weeks is suggested.
    pub fn of(fields: &Fields, now: Timestamp, locale: Locale) -> Self {
        // In some time zones it is still yesterday. The services check against the hotel's local date.
        let today = today_in(now, "UTC").plus_days(-1);
        let (check_in, check_out) = match (fields.get("check_in"), fields.get("check_out")) {
            ("", "") => {
                let friday = next_friday(today.plus_days(14));
                (friday.to_string(), friday.plus_days(2).to_string())
            }
            (check_in, check_out) => (check_in.to_owned(), check_out.to_owned()),
        };
        let stay = stay(&check_in, &check_out, today, locale);
        let (guests, children) = party(fields);
        let rooms = number(fields.get("rooms"), 1);
        let party_error = if check_children(guests.into(), &children).is_err() {
            text!(locale, "search-children-wrong")
        } else if guests == 0 || guests > GUESTS_MAX || rooms == 0 || rooms > ROOMS_MAX {
            text!(locale, "search-party-limits", guests = GUESTS_MAX, rooms = ROOMS_MAX)
        } else if check_party(guests.into(), rooms.into()).is_err() {
            text!(locale, "search-guests-below-rooms")
        } else {
            String::new()
        };
        let dates_error = stay.clone().err().unwrap_or_default();
        let guests = guests.clamp(1, GUESTS_MAX);
        let children: Vec<u8> = children.into_iter().filter(|age| *age <= CHILD_AGE_MAX).collect();
        let mut age_fields: Vec<_> = children.iter().copied().map(Some).collect();
        age_fields.resize(AGE_FIELDS.max(children.len() + 1), None);
        let place = [fields.get("city"), fields.get("near")].into_iter().find(|text| !text.is_empty());
        let ages = (0..=CHILD_AGE_MAX).map(|age| text!(locale, "search-age", age = age));
        Self {
            adults: guests.saturating_sub(children.len() as u16).max(1),
            children,
            age_fields,
            ages: ages.collect(),
            place: place.unwrap_or_default().chars().take(120).collect(),
            place_id: String::new(),
            check_in,
            check_out,
            guests,
            rooms: rooms.clamp(1, ROOMS_MAX),
            promo_code: fields.get("promo_code").chars().take(30).collect(),
            first_day: today.to_string(),
            last_day: today.plus_days(HORIZON_DAYS).to_string(),
            errors: [("city", String::new()), ("dates", dates_error), ("guests", party_error)].into(),
            stay: stay.ok(),
        }
    }

    /// Parses the form for another stay of a booking. Without dates, it has those of the booking.
    pub fn of_stay(fields: &Fields, quote: &Quote, children: &[u8], now: Timestamp, locale: Locale) -> Self {
        let mut fields = fields.clone();
        // A change keeps all that the address does not name. The form names the whole party, with `adults`.
        let is_named = |name: &str| fields.0.iter().any(|(key, _)| key == name);
        let named_children =
            ["adults", "age", "children"].into_iter().any(is_named).then(|| party(&fields).1);
        let booked = GetOffers {
            children: Some(children.to_vec()),
            ..GetOffers::new(quote.hotel, quote.stay, quote.guests, quote.rooms)
        };
        let kept = booked.with_party(fields.get("guests").parse().ok(), None, named_children.clone());
        let ages = if named_children.is_some() { Vec::new() } else { kept.children.unwrap_or_default() };
        for (name, value) in [
            ("check_in", quote.stay.check_in().to_string()),
            ("check_out", quote.stay.check_out().to_string()),
            ("guests", kept.guests.to_string()),
            ("rooms", kept.rooms.to_string()),
            ("children", joined(&ages)),
        ] {
            if fields.get(name).is_empty() {
                fields.0.insert(0, (name.to_owned(), value));
            }
        }
        let mut form = Self::of(&fields, now, locale);
        // Of a guest who is in the hotel, the check-in date is in the past.
        if form.check_in == quote.stay.check_in().to_string()
            && let Ok(check_out) = form.check_out.parse::<Date>()
            && let Ok(stay) = StayDates::new(quote.stay.check_in(), check_out)
        {
            form.stay = Some(stay);
            form.errors.insert("dates", String::new());
            form.first_day = form.first_day.min(form.check_in.clone());
        }
        form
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

    /// Dates, guests and rooms as URL parameters.
    pub fn query(&self) -> String {
        format!("check_in={}&check_out={}&{}", escape(&self.check_in), escape(&self.check_out), self.party())
    }

    /// Guests, rooms, the ages of children and the promotion code as URL parameters.
    pub fn party(&self) -> String {
        let code = crate::kit::parameter("promo_code", &self.promo_code);
        format!("guests={}&rooms={}{}{code}", self.guests, self.rooms, parameter(&self.children))
    }
}

/// The number of all guests and the ages of children. The form has a number of adults and a field for each age, links have the
/// number of all guests and a list of ages.
fn party(fields: &Fields) -> (u16, Vec<u8>) {
    // A value that is not an age is not a child's age either.
    let age = |text: &str| text.trim().parse().unwrap_or(u8::MAX);
    let listed = fields.get("children").split(',');
    let ages = fields.all("age").chain(listed).filter(|text| !text.trim().is_empty());
    let children: Vec<u8> = ages.take(usize::from(GUESTS_MAX)).map(age).collect();
    let count = children.len() as u16;
    let guests = match fields.get("adults") {
        "" => number(fields.get("guests"), 2 + count),
        adults => match number(adults, 0) {
            0 => 0,
            adults => adults.saturating_add(count),
        },
    };
    (guests, children)
}

fn joined(ages: &[u8]) -> String {
    ages.iter().map(u8::to_string).collect::<Vec<_>>().join(",")
}

fn number(text: &str, otherwise: u16) -> u16 {
    if text.is_empty() { otherwise } else { text.parse().unwrap_or(0) }
}

fn next_friday(from: Date) -> Date {
    let days = (4 - from.weekday0() as i32).rem_euclid(7);
    from.plus_days(days)
}

fn stay(check_in: &str, check_out: &str, today: Date, locale: Locale) -> Result<StayDates, String> {
    let date = |text: &str, missing: &str| {
        input::read::<Date>(&text.into()).map_err(|_| text!(locale, missing, example = "2027-05-14"))
    };
    let (from, to) =
        (date(check_in, "search-check-in-missing")?, date(check_out, "search-check-out-missing")?);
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
        SearchForm::of(&Fields(fields), NOW, Locale::DEFAULT)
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
        assert_eq!(form.party(), "guests=4&rooms=1&children=4,9");
    }
}
