//! A hotel's own texts in other languages.

use poem_openapi::Object;

/// One of the hotel's texts in another language. It applies wherever the original occurs as a description, or as the name of a room
/// type, a rate plan or an extra.
#[derive(Debug, Clone, PartialEq, Eq, Object)]
pub struct Translation {
    /// The language of `text` (ISO 639-1).
    #[oai(validator(pattern = "^[a-z]{2}$", max_length = 2))]
    pub language: String,
    /// The whole text as the hotel has written it.
    #[oai(validator(min_length = 1, max_length = 4000))]
    pub original: String,
    /// The translated text.
    #[oai(validator(min_length = 1, max_length = 5000))]
    pub text: String,
}

impl From<domain::Translation> for Translation {
    fn from(domain::Translation { language, original, text }: domain::Translation) -> Self {
        Self { language, original, text }
    }
}
