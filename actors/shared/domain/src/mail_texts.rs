//! A hotel's own words in the mails to its guests.

use input::{Input, Lines};
use serde::{Deserialize, Serialize};

use crate::Hotel;
use crate::input::BaseLanguage;
use crate::text::{base_language, is_blank};

/// The hotel's own texts for emails to guests, in one language. Without a text in their language, guests get the English one, else
/// the one in the hotel's language.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct MailTexts {
    /// The language of the texts (ISO 639-1).
    #[input(BaseLanguage)]
    pub language: String,
    /// Plain text for the confirmation.
    #[input(Lines<0, { MailTexts::CHARS_MAX }>, default)]
    pub on_confirmation: String,
    /// Plain text for the email before arrival. Guests who book too late for that email get it with their confirmation. Everybody who
    /// books gets it, so it must have no secrets: see `keys`.
    #[input(Lines<0, { MailTexts::CHARS_MAX }>, default)]
    pub before_arrival: String,
    /// Plain text for the email on the day after departure.
    #[input(Lines<0, { MailTexts::CHARS_MAX }>, default)]
    pub after_departure: String,
    /// Plain text on keys and door codes. It is an email of its own, from two days before arrival, once the stay is paid or guaranteed,
    /// or when staff sends it.
    #[input(Lines<0, { MailTexts::CHARS_MAX }>, default)]
    pub keys: String,
}

/// A mail that can have a text of the hotel.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StayMail {
    Confirmation,
    BeforeArrival,
    Keys,
    AfterDeparture,
}

impl StayMail {
    pub const ALL: [Self; 4] = [Self::Confirmation, Self::BeforeArrival, Self::Keys, Self::AfterDeparture];
}

impl MailTexts {
    /// The longest text.
    pub const CHARS_MAX: usize = 2_000;

    /// The text for a mail, unless it is blank.
    pub fn of(&self, mail: StayMail) -> Option<&str> {
        let text = match mail {
            StayMail::Confirmation => &self.on_confirmation,
            StayMail::BeforeArrival => &self.before_arrival,
            StayMail::Keys => &self.keys,
            StayMail::AfterDeparture => &self.after_departure,
        };
        (!is_blank(text)).then_some(text.as_str())
    }
}

impl Hotel {
    /// Its text for a guest with a language (BCP 47). Directions in another language are better than none.
    pub fn mail_text(&self, mail: StayMail, language: &str) -> Option<&str> {
        let mut wanted =
            [Some(language), Some("en"), self.language.as_deref()].into_iter().flatten().map(base_language);
        wanted.find_map(|code| {
            self.mail_texts.iter().find(|texts| texts.language.eq_ignore_ascii_case(code))?.of(mail)
        })
    }
}
