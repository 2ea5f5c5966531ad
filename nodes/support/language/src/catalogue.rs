//! Messages from Fluent files.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use fluent_syntax::ast;
use intl_memoizer::Memoizable;
use intl_memoizer::concurrent::IntlLangMemoizer;
use unic_langid::LanguageIdentifier;

use crate::{Language, Locale, number, pseudo};

/// The messages of a service in all languages. Shared between threads.
pub struct Catalogue {
    /// In the order of [`Language::ALL`].
    bundles: Vec<FluentBundle<FluentResource>>,
    /// The variables of each message by language, for [`Catalogue::differences`].
    variables: Vec<BTreeMap<String, BTreeSet<String>>>,
}

/// A Fluent file that cannot be used.
#[derive(Debug, thiserror::Error)]
#[error("the {} messages are invalid: {reason}", language.name())]
pub struct CatalogueError {
    language: Language,
    reason: String,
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

impl std::fmt::Debug for Catalogue {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Catalogue")
    }
}

impl Catalogue {
    /// Parses Fluent files. A language can have several, with different messages.
    ///
    /// # Errors
    /// The first file with a syntax error, or with a message that the language has already.
    pub fn new<S: Into<String>>(
        files: impl IntoIterator<Item = (Language, S)>,
    ) -> Result<Self, CatalogueError> {
        let mut bundles: Vec<_> = Language::ALL.into_iter().map(new_bundle).collect();
        let mut messages: Vec<_> = Language::ALL.map(|_| BTreeMap::new()).into();
        for (language, source) in files {
            let error = |reason: String| CatalogueError { language, reason };
            let resource = FluentResource::try_new(source.into()).map_err(|(resource, errors)| {
                let first = errors.first();
                let at = first.map_or(0, |first| first.pos.start);
                let line = resource.source()[..at].matches('\n').count() + 1;
                let text = resource.source().lines().nth(line - 1).unwrap_or_default();
                error(format!(
                    "{} in line {line}: {text}",
                    first.map(ToString::to_string).unwrap_or_default()
                ))
            })?;
            messages[language as usize].extend(resource.entries().filter_map(references));
            let added = bundles[language as usize].add_resource(resource);
            added.map_err(|errors| error(errors.first().map(ToString::to_string).unwrap_or_default()))?;
        }
        let variables = messages.iter().map(with_references).collect();
        Ok(Self { bundles, variables })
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
        for bundle in [&self.bundles[locale.language as usize], &self.bundles[0]] {
            if let Some(pattern) = bundle.get_message(key).and_then(|message| message.value()) {
                return bundle.format_pattern(pattern, Some(&arguments), &mut Vec::new()).into_owned();
            }
        }
        key.to_owned()
    }

    /// Whether a language has a message of its own.
    pub fn has(&self, language: Language, key: &str) -> bool {
        self.variables[language as usize].contains_key(key)
    }

    /// The messages with their variables, in English.
    pub fn messages(&self) -> &BTreeMap<String, BTreeSet<String>> {
        &self.variables[0]
    }

    /// Messages that a language lacks, has in addition to English, or has with other variables.
    pub fn differences(&self) -> Vec<String> {
        let english = self.messages();
        let mut found = Vec::new();
        for language in Language::ALL {
            let own = &self.variables[language as usize];
            let code = language.code();
            for (key, variables) in english {
                match own.get(key) {
                    None => found.push(format!("{code} lacks {key}")),
                    Some(other) if other != variables => {
                        found.push(format!(
                            "{code} has other variables in {key}: {other:?}, not {variables:?}"
                        ));
                    }
                    Some(_) => {}
                }
            }
            found.extend(
                own.keys()
                    .filter(|key| !english.contains_key(*key))
                    .map(|key| format!("only {code} has {key}")),
            );
        }
        found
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
        Language::of_tag(language.language.as_str()).map(|language| Self(language.into())).ok_or(())
    }
}

fn format_number(value: &FluentValue<'_>, memoizer: &IntlLangMemoizer) -> Option<String> {
    let FluentValue::Number(found) = value else { return None };
    memoizer.with_try_get::<NumberLocale, _, _>((), |locale| number(locale.0, found.value as i64, 0)).ok()
}

/// A message's references: its variables, and other messages.
#[derive(Debug, Default)]
struct References {
    variables: BTreeSet<String>,
    messages: BTreeSet<String>,
}

fn references(entry: &ast::Entry<&str>) -> Option<(String, References)> {
    let ast::Entry::Message(message) = entry else { return None };
    let mut found = References::default();
    if let Some(pattern) = &message.value {
        found.add_pattern(pattern);
    }
    Some((message.id.name.to_owned(), found))
}

impl References {
    fn add_pattern(&mut self, pattern: &ast::Pattern<&str>) {
        for element in &pattern.elements {
            if let ast::PatternElement::Placeable { expression } = element {
                self.add_expression(expression);
            }
        }
    }

    fn add_expression(&mut self, expression: &ast::Expression<&str>) {
        match expression {
            ast::Expression::Inline(inline) => self.add_inline(inline),
            ast::Expression::Select { selector, variants } => {
                self.add_inline(selector);
                variants.iter().for_each(|variant| self.add_pattern(&variant.value));
            }
        }
    }

    fn add_inline(&mut self, inline: &ast::InlineExpression<&str>) {
        match inline {
            ast::InlineExpression::VariableReference { id } => {
                self.variables.insert(id.name.to_owned());
            }
            ast::InlineExpression::MessageReference { id, .. } => {
                self.messages.insert(id.name.to_owned());
            }
            ast::InlineExpression::Placeable { expression } => self.add_expression(expression),
            ast::InlineExpression::StringLiteral { .. }
            | ast::InlineExpression::NumberLiteral { .. }
            | ast::InlineExpression::FunctionReference { .. }
            | ast::InlineExpression::TermReference { .. } => {}
        }
    }
}

/// The variables of each message, with those of the messages that it contains.
fn with_references(messages: &BTreeMap<String, References>) -> BTreeMap<String, BTreeSet<String>> {
    fn collect(messages: &BTreeMap<String, References>, key: &str, depth: u8, found: &mut BTreeSet<String>) {
        let Some(message) = messages.get(key).filter(|_| depth > 0) else { return };
        found.extend(message.variables.iter().cloned());
        for other in &message.messages {
            collect(messages, other, depth - 1, found);
        }
    }
    let variables = |key: &String| {
        let mut found = BTreeSet::new();
        collect(messages, key, 8, &mut found);
        (key.clone(), found)
    };
    messages.keys().map(variables).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const ENGLISH: &str = "nights = { $nights ->\n    [one] { $nights } night\n   *[other] { $nights } nights\n}\nstay = { nights } at { $hotel }\nonly = Only here\n";
    const ARABIC: &str = "nights = { $nights ->\n    [one] ليلة واحدة\n    [two] ليلتان\n    [few] { $nights } ليالٍ\n   *[other] { $nights } ليلة\n}\nstay = { nights } في { $hotel }\n";

    fn catalogue() -> Catalogue {
        Catalogue::new([(Language::English, ENGLISH), (Language::Arabic, ARABIC)]).unwrap()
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
    fn invalid_files_are_refused_with_their_line() {
        let error = Catalogue::new([(Language::German, "good = Gut\nbad = { $\n")]).unwrap_err().to_string();
        assert!(error.contains("Deutsch") && error.contains("line 2"), "{error}");
        assert!(Catalogue::new([(Language::German, "one = 1\n"), (Language::German, "one = 2\n")]).is_err());
    }
}
