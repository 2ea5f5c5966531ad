//! The function `t`: texts in the reader's language, from a catalogue.

use language::{Catalogue, Locale};
use minijinja::value::Kwargs;
use minijinja::{Environment, Error, ErrorKind, State, Value};

use crate::builtin::TEXT;
use crate::{escape, filters};

/// Adds `t` for one locale, or for the one that the variable `locale` names; English without it.
pub(crate) fn add(environment: &mut Environment<'_>, messages: &'static Catalogue, locale: Option<Locale>) {
    environment.add_function("t", move |state: &State<'_, '_>, key: &str, values: Kwargs| {
        let locale = locale.or_else(|| filters::locale(state)).unwrap_or(Locale::DEFAULT);
        // Values are escaped before they are inserted, so that the marks that isolate them from text in the other direction stay.
        let is_text = *state.auto_escape() == TEXT;
        let mut given: Vec<(&str, language::Value<'static>)> = Vec::new();
        for name in values.args() {
            let value: Value = values.get(name)?;
            let value = match value.as_i64().filter(|_| value.is_integer()) {
                Some(number) => number.into(),
                None => {
                    let text = value.as_str().ok_or_else(|| no_text(name))?;
                    if is_text && !value.is_safe() { escape::text(text) } else { text.to_owned() }.into()
                }
            };
            given.push((name, value));
        }
        let text = messages.text(locale, key, &given);
        Ok::<_, Error>(if is_text { Value::from_safe_string(text) } else { text.into() })
    });
}

fn no_text(name: &str) -> Error {
    Error::new(ErrorKind::InvalidOperation, format!("t: {name} must be a text or a whole number"))
}
