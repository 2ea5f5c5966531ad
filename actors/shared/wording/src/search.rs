//! The codes of the refusals of `search`.

use contracts::search::{CityCandidate, InvalidReview, Refusal};
use input::Code;
use language::Locale;

use crate::Coded;
use crate::variable::code;

impl Coded for Refusal {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::NoSuchHotel => Code::new("refused-no-such-hotel"),
            Self::NoSuchCity => Code::new("refused-no-such-city"),
            Self::UncertainCity { candidates } => {
                code!(locale, "refused-uncertain-city", names = full_names(candidates))
            }
            Self::StayInThePast { today } => code!(locale, "refused-stay-in-the-past", today),
            Self::Party(why) => why.code(locale),
            Self::NoSuchReview => Code::new("refused-no-such-review"),
            Self::NotYourHotel => Code::new("refused-not-manager"),
            Self::InvalidReview(why) => why.code(locale),
            Self::NoSuchPhoto => Code::new("refused-no-such-photo"),
            Self::TooManyPhotos { max } => code!(locale, "refused-too-many-photos", max),
            Self::PhotoTooLarge => Code::new("refused-photo-too-large"),
            Self::PhotoChanged => Code::new("refused-changed"),
            Self::NoSuchRoomType => Code::new("refused-no-such-room-type"),
            Self::LogoIsNoPhoto => Code::new("refused-logo-is-no-photo"),
        }
    }

    fn member(&self) -> Option<&'static str> {
        Some(match self {
            Self::InvalidReview(why) => why.field(),
            Self::Party(why) => why.field(),
            Self::NoSuchCity | Self::UncertainCity { .. } => "city",
            Self::StayInThePast { .. } => "check_in",
            Self::TooManyPhotos { .. } | Self::PhotoTooLarge => "image",
            Self::NoSuchRoomType | Self::LogoIsNoPhoto => "room_type_id",
            _ => return None,
        })
    }

    fn is_stale(&self) -> bool {
        matches!(self, Self::PhotoChanged)
    }
}

impl Coded for InvalidReview {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::Rating { .. } => Code::new("invalid-review-rating"),
            Self::Author { chars_max: max } => code!(locale, "invalid-review-author", max),
            Self::Title { chars_max: max } | Self::Text { chars_max: max } => {
                code!(locale, "invalid-review-too-long", max)
            }
            Self::Answer { chars_max: max } | Self::Reason { chars_max: max } => {
                code!(locale, "invalid-review-reply", max)
            }
        }
    }

    fn member(&self) -> Option<&'static str> {
        Some(self.field())
    }
}

fn full_names(candidates: &[CityCandidate]) -> String {
    candidates.iter().map(|candidate| candidate.full_name.as_str()).collect::<Vec<_>>().join("; ")
}
