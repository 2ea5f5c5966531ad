//! Validation of the content that guests read: room details, amenities, photos and translations.

use std::collections::BTreeSet;

use domain::{RoomDetails, Translation};

use super::check::Check;

const TRANSLATIONS_MAX: usize = 1_000;
/// Originals count too. Each offer reads the hotel's record with its translations.
const TRANSLATED_CHARS_MAX: usize = 100_000;

impl Check {
    pub fn room_details(&mut self, pointer: &str, details: &api_types::RoomDetails) -> RoomDetails {
        self.amenities(pointer, details.amenities.as_deref().unwrap_or_default(), 20);
        let mut details = RoomDetails::from(details.clone());
        details.description = self.prose(&format!("{pointer}/description"), &details.description, 1_000);
        self.that(&format!("{pointer}/beds"), details.beds.len() <= 20, "at most 20");
        self.that(&format!("{pointer}/size_m2"), details.size_m2 <= Some(2_000), "0 to 2000");
        self.photos(pointer, &details.photos, 12);
        details
    }

    pub fn amenities(&mut self, pointer: &str, amenities: &[String], most: usize) {
        self.that(&format!("{pointer}/amenities"), amenities.len() <= most, &format!("at most {most}"));
        for (index, amenity) in amenities.iter().enumerate() {
            self.text(&format!("{pointer}/amenities/{index}"), amenity, 1, 40);
        }
    }

    pub fn photos(&mut self, pointer: &str, photos: &[String], most: usize) {
        self.that(&format!("{pointer}/photos"), photos.len() <= most, &format!("at most {most}"));
        for (index, photo) in photos.iter().enumerate() {
            let valid =
                photo.len() <= 500 && photo.starts_with("https://") && !photo.contains(char::is_whitespace);
            self.that(
                &format!("{pointer}/photos/{index}"),
                valid,
                "an https address of at most 500 characters",
            );
        }
    }

    pub fn language(&mut self, pointer: &str, code: &str) {
        let valid = code.len() == 2 && code.bytes().all(|letter| letter.is_ascii_lowercase());
        self.that(pointer, valid, "a language code of ISO 639-1 in small letters, such as de");
    }

    pub fn translations(&mut self, translations: &[api_types::Translation]) -> Vec<Translation> {
        self.that("/translations", translations.len() <= TRANSLATIONS_MAX, "at most 1000");
        let texts = translations.iter().flat_map(|translation| [&translation.original, &translation.text]);
        let length: usize = texts.map(|text| text.chars().count()).sum();
        self.that(
            "/translations",
            length <= TRANSLATED_CHARS_MAX,
            "at most 100000 characters together, with their originals",
        );
        let (mut seen, mut checked) = (BTreeSet::new(), Vec::new());
        for (index, translation) in translations.iter().enumerate() {
            let at = |field: &str| format!("/translations/{index}/{field}");
            let language = &translation.language;
            self.language(&at("language"), language);
            let fields = [("original", &translation.original, 4_000), ("text", &translation.text, 5_000)];
            let [original, text] = fields.map(|(field, text, most)| {
                self.that(&at(field), !text.trim().is_empty(), "not empty");
                self.prose(&at(field), text, most)
            });
            let is_new = seen.insert((language, original.clone()));
            self.that(&at("original"), is_new, "this text is translated above");
            checked.push(Translation { language: language.clone(), original, text });
        }
        checked
    }
}
