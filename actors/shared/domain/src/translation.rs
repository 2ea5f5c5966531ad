//! A hotel's own texts in other languages.
//!
//! As in gettext, the original text is the key. So a name that several room types share is translated once, names that bookings
//! have recorded are translated too, and a translation is not shown after its original has changed.

use input::{Input, Lines};
use serde::{Deserialize, Serialize};

use crate::Hotel;
use crate::input::BaseLanguage;

/// One of the hotel's texts in another language. It applies wherever the original occurs as a description, or as the name of a room
/// type, a rate plan or an extra.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct Translation {
    /// The language of `text` (ISO 639-1).
    #[input(BaseLanguage)]
    pub language: String,
    /// The whole text as the hotel has written it.
    #[input(Lines<1, 4_000>)]
    pub original: String,
    /// The translated text.
    #[input(Lines<1, { Translation::CHARS_MAX }>)]
    pub text: String,
}

impl Translation {
    /// The longest translated text.
    pub const CHARS_MAX: usize = 5_000;
}

/// A text in a language (BCP 47); the original if it has no translation.
pub fn translate<'a>(translations: &'a [Translation], language: &str, original: &'a str) -> &'a str {
    let language = crate::text::base_language(language);
    let translation =
        translations.iter().find(|known| known.language == language && known.original == original);
    translation.map_or(original, |translation| &translation.text)
}

impl Hotel {
    /// One of its texts in a language (BCP 47); the original if it has no translation.
    pub fn translate<'a>(&'a self, language: &str, original: &'a str) -> &'a str {
        translate(&self.translations, language, original)
    }

    /// The translations of the names of its room types and rate plans.
    pub fn translated_names(&self) -> impl Iterator<Item = &Translation> {
        self.translations.iter().filter(|Translation { original, .. }| {
            let has_name = |room: &crate::RoomType| {
                room.name == *original || room.rate_plans.iter().any(|plan| plan.name == *original)
            };
            self.room_types.iter().any(has_name)
        })
    }

    /// The texts that are shown in translation: descriptions, and the names of everything on sale. Each occurs once.
    pub fn translatable_texts(&self) -> Vec<&str> {
        let rooms = || self.room_types.iter().filter(|room| room.active);
        let plans = rooms().flat_map(|room| &room.rate_plans).filter(|plan| plan.active);
        let all = std::iter::once(&self.description)
            .chain(rooms().flat_map(|room| [&room.name, &room.details.description]))
            .chain(plans.map(|plan| &plan.name))
            .chain(self.extras.iter().map(|extra| &extra.name));
        let mut seen = std::collections::BTreeSet::new();
        all.map(String::as_str).filter(|text| !text.is_empty() && seen.insert(*text)).collect()
    }
}
