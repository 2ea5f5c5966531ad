//! The texts of the pages, from the Fluent files in `locales`: one folder for each language, one file for each page.

use std::sync::LazyLock;

use contracts::users::InvalidField;
use language::{Catalogue, Language, Locale, Value};

use crate::kit::assets::locales;

/// The languages of the front desk. Each has all messages of `locales/en/desk`.
pub(crate) const DESK_LANGUAGES: [Language; 2] = [Language::English, Language::German];

static MESSAGES: LazyLock<Catalogue> = LazyLock::new(|| {
    let files = locales().into_iter();
    let known = files.filter_map(|(path, source)| Some((Language::of_tag(path.split('/').next()?)?, source)));
    Catalogue::new(known).expect("the tests read the files")
});

/// All messages.
pub(crate) fn messages() -> &'static Catalogue {
    &MESSAGES
}

/// The text of a message. [`text!`] is shorter.
pub(crate) fn message(locale: Locale, key: &str, values: &[(&str, Value<'_>)]) -> String {
    MESSAGES.text(locale, key, values)
}

/// The text of a message in a locale: `text!(context.locale, "results-heading", city = city.name)`.
macro_rules! text {
    ($locale:expr, $key:expr $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::kit::text::message($locale, $key, &[$((stringify!($name), language::Value::from($value))),*])
    };
}

pub(crate) use text;

/// Why a field of an account is invalid.
pub(crate) fn invalid(locale: Locale, why: InvalidField) -> String {
    match why {
        InvalidField::EmailTooLong { bytes_max } => text!(locale, "invalid-email-long", max = bytes_max),
        InvalidField::Email => text!(locale, "invalid-email"),
        InvalidField::SameEmail => text!(locale, "invalid-email-same"),
        InvalidField::NoName => text!(locale, "invalid-name-missing"),
        InvalidField::NameTooLong { chars_max } => text!(locale, "invalid-name-long", max = chars_max),
        InvalidField::NameWithControls => text!(locale, "invalid-name-controls"),
        InvalidField::PasswordTooShort { chars_min } => {
            text!(locale, "invalid-password-short", min = chars_min)
        }
        InvalidField::PasswordTooLong { chars_max } => {
            text!(locale, "invalid-password-long", max = chars_max)
        }
        InvalidField::PasswordIsEmail => text!(locale, "invalid-password-email"),
        InvalidField::PasswordIsCommon => text!(locale, "invalid-password-common"),
        InvalidField::PasswordRepeats => text!(locale, "invalid-password-repeats"),
        InvalidField::Passkey => text!(locale, "invalid-passkey"),
        InvalidField::PasswordNotHashed
        | InvalidField::TooManyHotels { .. }
        | InvalidField::NoRole
        | InvalidField::SecondFactor
        | InvalidField::Language => {
            text!(locale, "invalid-other")
        }
    }
}
