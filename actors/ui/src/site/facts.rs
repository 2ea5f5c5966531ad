//! Facts about a hotel in words, for the results and for its own page: rating, distance, amenities and the price of a night.

use serde::Serialize;

use crate::kit::{Locale, text};
use crate::parts::amenities::AMENITIES;

#[derive(Serialize)]
pub(super) struct Fact {
    pub icon: &'static str,
    pub label: String,
}

#[derive(Serialize)]
pub(super) struct Rating {
    value: String,
    word: String,
}

/// The price per night, rounded half up.
pub(super) fn per_night(total: i64, nights: u32) -> i64 {
    let nights = i64::from(nights.max(1));
    (total + nights / 2).div_euclid(nights)
}

/// A rating as `8.4` and a label.
pub(super) fn rating(locale: Locale, tenths: u8) -> Option<Rating> {
    let word = match tenths {
        0 => return None,
        90.. => "rating-outstanding",
        80.. => "rating-very-good",
        70.. => "rating-good",
        60.. => "rating-pleasant",
        _ => "rating-simple",
    };
    Some(Rating { value: language::number(locale, tenths.into(), 1), word: text!(locale, word) })
}

/// `850 m from the centre of Paris`.
pub(super) fn distance(locale: Locale, metres: u32, city: &str) -> String {
    let number = |value: u32, decimals| language::number(locale, value.into(), decimals);
    let kilometres = match metres {
        0..100 => return text!(locale, "distance-centre", city = city),
        100..1_000 => {
            let distance = number(metres / 50 * 50, 0);
            return text!(locale, "distance-metres", distance = distance, city = city);
        }
        1_000..20_000 => number(metres / 100, 1),
        20_000.. => number(metres / 1_000, 0),
    };
    text!(locale, "distance-kilometres", distance = kilometres, city = city)
}

/// Amenities by popularity. Unknown amenities come last.
pub(super) fn amenities(locale: Locale, keys: &[String]) -> impl Iterator<Item = Fact> {
    let rank = |key: &str| AMENITIES.iter().position(|(known, ..)| *known == key).unwrap_or(AMENITIES.len());
    let mut sorted: Vec<_> = keys.iter().collect();
    sorted.sort_by_key(|key| rank(key));
    sorted.into_iter().map(move |key| amenity(locale, key))
}

/// An amenity with its label and icon. The label of an unknown amenity is derived from its key.
fn amenity(locale: Locale, key: &str) -> Fact {
    let normalized = key.to_lowercase().replace([' ', '_'], "-");
    let known = AMENITIES.iter().find(|(known, _)| *known == normalized);
    match known {
        Some((key, icon)) => Fact { icon, label: text!(locale, &format!("amenity-{key}")) },
        None => {
            let mut label = key.replace(['-', '_'], " ");
            if let Some(first) = label.get_mut(..1) {
                first.make_ascii_uppercase();
            }
            Fact { icon: "dot", label }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distances_ratings_and_amenities_have_labels() {
        let english = Locale::DEFAULT;
        assert_eq!(distance(english, 40, "Bern"), "In the centre of Bern");
        assert_eq!(distance(english, 849, "Bern"), "800 m from the centre of Bern");
        assert_eq!(distance(english, 1_250, "Bern"), "1.2 km from the centre of Bern");
        assert_eq!(distance(english, 31_900, "Bern"), "31 km from the centre of Bern");
        assert!(rating(english, 0).is_none());
        assert_eq!(rating(english, 84).unwrap().value, "8.4");
        assert_eq!(rating(Locale::accepted("de"), 84).unwrap().value, "8,4");
        assert_eq!(amenity(english, "pool").label, "Pool");
        assert_eq!(amenity(english, "roof_terrace").label, "Roof terrace");
        assert_eq!(amenity(english, "été").label, "été");
        assert_eq!(per_night(1_000, 3), 333);
        assert_eq!(per_night(500, 3), 167);
    }
}
