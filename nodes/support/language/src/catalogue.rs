//! Messages from Fluent files.

use std::borrow::Cow;
use std::sync::OnceLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use intl_memoizer::Memoizable;
use intl_memoizer::concurrent::IntlLangMemoizer;
use unic_langid::LanguageIdentifier;

use crate::completeness::Variables;
use crate::{Language, Locale, italian, number, pseudo};

/// The messages of a service in all languages. Shared between threads.
#[derive(derive_more::Debug)]
#[debug("Catalogue")]
pub struct Catalogue {
    files: Vec<(Language, Cow<'static, str>)>,
    /// In the order of [`Language::ALL`]. A language is parsed for its first reader, since most processes need only one or two.
    bundles: [OnceLock<FluentBundle<FluentResource>>; Language::ALL.len()],
    pub(crate) english: OnceLock<Variables>,
}

/// Embeds the Fluent files of [all languages](Language::ALL) or of [those of staff](Language::STAFF), for [`Catalogue::new`]. A
/// language's code goes between the two parts of the path: `files!(staff, "../locales/", "/desk.ftl")`.
#[macro_export]
macro_rules! files {
    (all, $($path:tt)+) => {
        $crate::files!(["en" "de" "fr" "es" "it" "nl" "pt-PT" "pt" "ja" "ar"], $($path)+)
    };
    (staff, $($path:tt)+) => {
        $crate::files!(["en" "de" "fr" "es" "it" "pt-PT"], $($path)+)
    };
    ([$($code:literal)+], $before:literal, $after:literal) => {
        vec![$((
            $crate::Language::of_tag($code).expect("a supported language"),
            include_str!(concat!($before, $code, $after)),
        )),+]
    };
}

/// A value that is inserted into a message. Numbers select plural forms.
#[derive(Debug, Clone)]
pub enum Value<'a> {
    Text(Cow<'a, str>),
    Number(i64),
}

impl<'a> From<&'a str> for Value<'a> {
    fn from(text: &'a str) -> Self {
        Self::Text(text.into())
    }
}

impl<'a> From<&'a String> for Value<'a> {
    fn from(text: &'a String) -> Self {
        Self::Text(text.into())
    }
}

impl From<String> for Value<'_> {
    fn from(text: String) -> Self {
        Self::Text(text.into())
    }
}

macro_rules! numbers {
    ($($integer:ty),+) => {
        $(impl From<$integer> for Value<'_> {
            fn from(number: $integer) -> Self {
                Self::Number(number.into())
            }
        })+
    };
}

numbers!(u8, u16, u32, i32, i64);

impl From<usize> for Value<'_> {
    fn from(number: usize) -> Self {
        Self::Number(i64::try_from(number).unwrap_or(i64::MAX))
    }
}

impl Catalogue {
    /// A language can have several files, with different messages. A message with a syntax error counts as missing, and
    /// [`Self::differences`] lists it.
    pub fn new<S: Into<Cow<'static, str>>>(files: impl IntoIterator<Item = (Language, S)>) -> Self {
        let files = files.into_iter().map(|(language, source)| (language, source.into())).collect();
        Self { files, bundles: Default::default(), english: OnceLock::new() }
    }

    /// The text of a message. If the language lacks it, it is in English; an unknown message is its own key.
    pub fn text(&self, locale: Locale, key: &str, values: &[(&str, Value<'_>)]) -> String {
        let mut arguments = FluentArgs::with_capacity(values.len());
        for (name, value) in values {
            let value = match value {
                Value::Text(text) => FluentValue::String(text.clone()),
                Value::Number(number) => FluentValue::from(*number),
            };
            arguments.set(*name, value);
        }
        for bundle in [locale.language, Language::English].into_iter().map(|language| self.bundle(language)) {
            if let Some(pattern) = bundle.get_message(key).and_then(|message| message.value()) {
                let text = bundle.format_pattern(pattern, Some(&arguments), &mut Vec::new()).into_owned();
                return values.iter().fold(text, |text, (_, value)| match value {
                    Value::Text(value) if locale.language == Language::Italian => {
                        italian::without_article(text, value)
                    }
                    _ => text,
                });
            }
        }
        key.to_owned()
    }

    /// Whether a language has a message of its own.
    pub fn has(&self, language: Language, key: &str) -> bool {
        self.bundle(language).has_message(key)
    }

    pub(crate) fn sources(&self, language: Language) -> impl Iterator<Item = &str> {
        self.files.iter().filter(move |file| file.0 == language).map(|file| &*file.1)
    }

    fn bundle(&self, language: Language) -> &FluentBundle<FluentResource> {
        self.bundles[language as usize].get_or_init(|| {
            let mut bundle = new_bundle(language);
            for source in self.sources(language) {
                let parsed = FluentResource::try_new(source.to_owned());
                bundle.add_resource_overriding(parsed.unwrap_or_else(|(valid_part, _)| valid_part));
            }
            bundle
        })
    }
}

fn new_bundle(language: Language) -> FluentBundle<FluentResource> {
    let tag: LanguageIdentifier = language.code().parse().expect("a valid tag");
    let mut bundle = FluentBundle::new_concurrent(vec![tag]);
    bundle.set_use_isolating(language.direction() == "rtl");
    bundle.set_formatter(Some(format_number));
    if pseudo::replaces(language) {
        bundle.set_transform(Some(pseudo::accented));
    }
    bundle
}

/// The locale in which numbers are formatted. Fluent gives formatters nothing but the language of their messages.
struct NumberLocale(Locale);

impl Memoizable for NumberLocale {
    type Args = ();
    type Error = ();

    fn construct(language: LanguageIdentifier, (): ()) -> Result<Self, ()> {
        Language::of_tag(&language.to_string()).map(|language| Self(language.into())).ok_or(())
    }
}

fn format_number(value: &FluentValue<'_>, memoizer: &IntlLangMemoizer) -> Option<String> {
    let FluentValue::Number(found) = value else { return None };
    memoizer.with_try_get::<NumberLocale, _, _>((), |locale| number(locale.0, found.value as i64, 0)).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENGLISH: &str = "nights = { $nights ->\n    [one] { $nights } night\n   *[other] { $nights } nights\n}\nstay = { nights } at { $hotel }\nonly = Only here\n";
    const ARABIC: &str = "nights = { $nights ->\n    [one] ليلة واحدة\n    [two] ليلتان\n    [few] { $nights } ليالٍ\n   *[other] { $nights } ليلة\n}\nstay = { nights } في { $hotel }\n";

    fn catalogue() -> Catalogue {
        Catalogue::new([(Language::English, ENGLISH), (Language::Arabic, ARABIC)])
    }

    #[test]
    fn numbers_select_plurals_and_are_formatted() {
        let catalogue = catalogue();
        let english = Locale::DEFAULT;
        for (nights, expected) in
            [(1, "1 night at Inn"), (2, "2 nights at Inn"), (1_200, "1,200 nights at Inn")]
        {
            assert_eq!(
                catalogue.text(english, "stay", &[("nights", nights.into()), ("hotel", "Inn".into())]),
                expected
            );
        }
        let arabic = Locale::from(Language::Arabic);
        assert_eq!(catalogue.text(arabic, "nights", &[("nights", 2.into())]), "ليلتان");
    }

    #[test]
    fn inserted_text_is_isolated_in_languages_from_right_to_left() {
        let text = catalogue().text(
            Locale::from(Language::Arabic),
            "stay",
            &[("nights", 1.into()), ("hotel", "Inn".into())],
        );
        assert!(text.contains("\u{2068}Inn\u{2069}"), "{text:?}");
    }

    #[test]
    fn missing_messages_are_in_english_and_are_listed() {
        let catalogue = catalogue();
        assert_eq!(catalogue.text(Locale::from(Language::Arabic), "only", &[]), "Only here");
        assert_eq!(catalogue.text(Locale::DEFAULT, "unknown", &[]), "unknown");
        let differences = catalogue.differences();
        assert!(differences.contains(&"ar lacks only".to_owned()), "{differences:?}");
        assert!(!differences.iter().any(|one| one.starts_with("ar has")), "{differences:?}");
    }

    #[test]
    fn invalid_and_repeated_messages_are_listed() {
        let catalogue = Catalogue::new([
            (Language::English, "good = Good\nbad = Bad\n"),
            (Language::German, "good = Gut\nbad = { $\n"),
            (Language::German, "good = Gut\n"),
        ]);
        assert_eq!(catalogue.text(Language::German.into(), "bad", &[]), "Bad");
        assert_eq!(
            catalogue.differences_in(|_| &[Language::German]),
            ["de has a syntax error in: bad = { $", "de has good twice", "de lacks bad"]
        );
    }
}
