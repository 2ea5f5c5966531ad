//! The words for the faults of inputs and for the refusals of services, from the Fluent files in `locales`. REST takes the English ones.
//!
//! Messages in `common.ftl` can be shown to guests, and are in all languages. The others are in English and German.

use std::sync::LazyLock;

use input::Code;
use language::{Catalogue, Language, Locale, Value};

macro_rules! files {
    ($($Language:ident $folder:literal $($file:literal)+),+) => {
        [$($((Language::$Language, include_str!(concat!("../locales/", $folder, "/", $file, ".ftl"))),)+)+]
    };
}

static MESSAGES: LazyLock<Catalogue> = LazyLock::new(|| {
    let files = files!(
        English "en" "common" "staff" "hotel", German "de" "common" "staff" "hotel", French "fr" "common", Spanish "es" "common",
        Portuguese "pt" "common", Japanese "ja" "common", Arabic "ar" "common"
    );
    Catalogue::new(files).expect("the tests read the files")
});

/// All messages. Their keys are the names of codes.
pub fn messages() -> &'static Catalogue {
    &MESSAGES
}

/// The words for a code.
pub fn words(locale: Locale, code: &Code) -> String {
    let value = |value: &input::Value| match value.as_i64() {
        Some(number) => Value::Number(number),
        None => value.as_str().unwrap_or_default().to_owned().into(),
    };
    let values: Vec<_> = code.values.iter().map(|(name, given)| (*name, value(given))).collect();
    MESSAGES.text(locale, code.name, &values)
}

/// The refusal of a service.
pub trait Worded {
    /// Why the request was refused, as one or more sentences.
    fn words(&self, locale: Locale) -> String;

    /// The JSON pointer of the value in the request that caused it, if one did.
    fn path(&self) -> Option<String> {
        None
    }

    /// Whether the request was for an earlier version of what it changes.
    fn is_conflict(&self) -> bool {
        false
    }
}

macro_rules! by_display {
    ($($module:ident),+) => {$(
        impl Worded for contracts::$module::Refusal {
            fn words(&self, _: Locale) -> String {
                self.to_string()
            }
        }
    )+};
}

by_display!(auth, payments, reservations, search, users);
