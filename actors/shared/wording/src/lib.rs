//! The words for the faults of inputs, for the refusals of services and for scopes, from the Fluent files in `locales`. REST takes the English ones.
//!
//! Messages in `common.ftl` and `refusals.ftl` can be shown to guests, and are in all languages. Those in `hints.ftl` are for
//! developers, in English. The others are in the languages of staff.

mod variable;

use std::sync::LazyLock;

use contracts::{Explain, Explanation};
use input::Code;
use language::{Catalogue, Language, Locale, Value, files};

static MESSAGES: LazyLock<Catalogue> = LazyLock::new(|| {
    let files = [
        files!(all, "../locales/", "/common.ftl"),
        files!(all, "../locales/", "/permissions.ftl"),
        files!(all, "../locales/", "/refusals.ftl"),
        files!(staff, "../locales/", "/hotel.ftl"),
        files!(staff, "../locales/", "/staff.ftl"),
        files!(staff, "../locales/", "/staff-refusals.ftl"),
        files!(["en"], "../locales/", "/hints.ftl"),
    ];
    Catalogue::new(files.concat())
});

/// All messages. Their keys are the names of codes.
pub fn messages() -> &'static Catalogue {
    &MESSAGES
}

/// The words for a code.
pub fn words(locale: Locale, code: &Code) -> String {
    message(locale, code.name, code)
}

/// The words for a scope, for the user who grants it to an app. The narrow scopes of hotels fall back to English.
pub fn permission(locale: Locale, scope: &str) -> String {
    let key = format!("permission-{}", scope.replace([':', '_'], "-"));
    MESSAGES.text(
        locale,
        if MESSAGES.has(Language::English, &key) { &key } else { "permission-unknown" },
        &[],
    )
}

/// The message `key` with the variables of a code.
fn message(locale: Locale, key: &str, code: &Code) -> String {
    let value = |value: &input::Value| match value.as_i64() {
        Some(number) => Value::Number(number),
        None => value.as_str().unwrap_or_default().to_owned().into(),
    };
    let values: Vec<_> = code.values.iter().map(|(name, given)| (*name, value(given))).collect();
    MESSAGES.text(locale, key, &values)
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

/// The code of a refusal, with dates and amounts formatted for the locale.
pub fn code(locale: Locale, refusal: &impl Explain) -> Code {
    let Explanation { code: name, variables, .. } = refusal.explain();
    Code {
        name,
        values: variables.into_iter().map(|(name, value)| (name, variable::shown(value, locale))).collect(),
    }
}

impl<T: Explain> Worded for T {
    fn words(&self, locale: Locale) -> String {
        let code = code(locale, self);
        let is_worded =
            Language::STAFF.contains(&locale.language) || MESSAGES.has(locale.language, code.name);
        if is_worded { words(locale, &code) } else { for_guests(locale, self) }
    }

    fn path(&self) -> Option<String> {
        self.explain().field.map(|member| format!("/{member}"))
    }

    fn is_conflict(&self) -> bool {
        self.explain().problem == Some(&protocol::problem_types::PRECONDITION_FAILED)
    }
}

/// The words for a refusal on a guest's page. They are the same in all languages: a refusal that is worded for staff gets a general sentence.
pub fn for_guests(locale: Locale, refusal: &impl Explain) -> String {
    let code = code(locale, refusal);
    let variant = format!("guest-{}", code.name);
    let is_for_guests = |key: &&str| Language::ALL.into_iter().all(|language| MESSAGES.has(language, key));
    message(locale, [&variant, code.name].into_iter().find(is_for_guests).unwrap_or("refused-other"), &code)
}

/// The words for a refusal at the desk, which can name a remedy that only staff have.
pub fn for_staff(locale: Locale, refusal: &impl Explain) -> String {
    let code = code(locale, refusal);
    let variant = format!("staff-{}", code.name);
    message(locale, if MESSAGES.has(Language::English, &variant) { &variant } else { code.name }, &code)
}

/// The English words for a refusal, and its hint for developers if it has one.
pub fn for_developers(refusal: &impl Explain) -> String {
    let locale = Locale::DEFAULT;
    let code = code(locale, refusal);
    let text = words(locale, &code);
    let hint = format!("hint-{}", code.name);
    if MESSAGES.has(locale.language, &hint) {
        format!("{text} {}", message(locale, &hint, &code))
    } else {
        text
    }
}
