//! Built-in templates.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use language::{Catalogue, Locale};
use minijinja::syntax::SyntaxConfig;
use minijinja::value::{Rest, Serde, merge_maps};
use minijinja::{AutoEscape, Environment, Error, HtmlEscape, Output, State, UndefinedBehavior, Value};
use serde::de::DeserializeOwned;
use serde::{Serialize, Serializer};

use crate::error::{RenderError, RenderErrorKind};
use crate::escape;
use crate::filters;
use crate::format::Format;
use crate::messages;

/// Maximum number of engine instructions per rendering. A page with a hundred hotels takes about ten thousand.
const FUEL: u64 = 5_000_000;

pub(crate) const TEXT: AutoEscape = AutoEscape::Custom(Cow::Borrowed("text"));
const MARKDOWN: AutoEscape = AutoEscape::Custom(Cow::Borrowed("markdown"));

/// Templates by name, compiled once. The suffix of the name, `.html`, `.svg`, `.txt` or `.md`, selects the escaping.
/// Templates may extend, include and import one another. Clones share the compiled templates.
///
/// A missing field is an error, also in `{% if … %}`: write `{% if x is defined and x %}`, or pass a null. A null
/// renders as nothing.
#[derive(Debug, Clone)]
pub struct Renderer {
    environment: Environment<'static>,
    directory: Option<PathBuf>,
}

impl Renderer {
    /// Compiles `(name, source)` pairs.
    ///
    /// # Errors
    /// The first template that cannot be compiled, or whose name has no known suffix.
    pub fn builtin(sources: &[(&'static str, &'static str)]) -> Result<Self, RenderError> {
        Self::embedded(sources.iter().map(|(name, source)| (*name, *source)))
    }

    /// As [`Renderer::builtin`], for owned or otherwise embedded names and sources.
    ///
    /// # Errors
    /// As [`Renderer::builtin`].
    pub fn embedded<N, S>(sources: impl IntoIterator<Item = (N, S)>) -> Result<Self, RenderError>
    where
        N: Into<Cow<'static, str>>,
        S: Into<Cow<'static, str>>,
    {
        let mut environment = new_environment();
        for (name, source) in sources {
            let name = name.into();
            if Format::of_name(&name).is_none() {
                let reason = "a template's name must end in .html, .svg, .txt or .md".to_owned();
                return Err(RenderError {
                    kind: RenderErrorKind::Template,
                    template: name.into_owned(),
                    line: None,
                    reason,
                });
            }
            let compiled = environment.add_template_owned(name.clone(), source.into());
            compiled.map_err(|error| RenderError::from_engine(&name, &error))?;
        }
        Ok(Self { environment, directory: None })
    }

    /// For development: reads templates from `directory` at each rendering, so that changes take effect at once.
    #[must_use]
    pub fn reloading(mut self, directory: &Path) -> Self {
        self.directory = Some(directory.to_owned());
        self
    }

    /// Adds a value that all templates can use as `name`, unless their data contains one.
    #[must_use]
    pub fn with_global(mut self, name: &str, value: impl Serialize) -> Self {
        self.environment.add_global(name.to_owned(), Value::from(Serde(value)));
        self
    }

    /// Adds a filter, or replaces one. It gets its operand and its arguments as one tuple. A null passes through it.
    #[must_use]
    pub fn with_filter<A: DeserializeOwned>(
        mut self,
        name: &'static str,
        filter: impl Fn(A) -> String + Send + Sync + 'static,
    ) -> Self {
        self.environment.add_filter(name, move |Rest(values): Rest<Value>| {
            if values.first().is_some_and(Value::is_none) {
                return Ok(Value::from(()));
            }
            A::deserialize(Value::from(values)).map(|arguments| Value::from(filter(arguments)))
        });
        self
    }

    /// Adds the function `t` for texts in the reader's language: `{{ t("checkout-pay", amount=total) }}`.
    #[must_use]
    pub fn with_messages(mut self, messages: &'static Catalogue, locale: Locale) -> Self {
        messages::add(&mut self.environment, messages, Some(locale));
        self
    }

    /// As [`Renderer::with_messages`], in the language that the data names: `"locale": "ja"`. Dates and amounts follow it too.
    #[must_use]
    pub fn with_messages_by_data(mut self, messages: &'static Catalogue) -> Self {
        messages::add(&mut self.environment, messages, None);
        self
    }

    /// The names of the templates.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.environment.templates().map(|(name, _)| name)
    }

    /// Renders the template `name`.
    ///
    /// # Errors
    /// If the template does not exist, the data lacks a field, or the rendering exceeds its limit.
    pub fn render(&self, name: &str, data: &impl Serialize) -> Result<String, RenderError> {
        self.render_value(name, Value::from(Serde(data)))
    }

    fn render_value(&self, name: &str, data: Value) -> Result<String, RenderError> {
        let Some(directory) = &self.directory else { return render(&self.environment, name, data) };
        let mut environment = self.environment.clone();
        environment.clear_templates();
        environment.set_loader(minijinja::path_loader(directory));
        render(&environment, name, data)
    }
}

/// Data for several templates, converted for the engine once.
#[derive(Debug, Clone)]
pub struct Data(Value);

impl Data {
    /// Converts data. A value that cannot be converted is an error when it is rendered.
    pub fn new(data: &impl Serialize) -> Self {
        Self(Value::from(Serde(data)))
    }

    /// Adds a variable.
    #[must_use]
    pub fn with(self, name: &'static str, value: &impl Serialize) -> Self {
        Self(merge_maps([self.0, Value::from(BTreeMap::from([(name, Self::new(value).0)]))]))
    }
}

impl Serialize for Data {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.serialize(serializer)
    }
}

fn render(environment: &Environment<'_>, name: &str, data: Value) -> Result<String, RenderError> {
    let template = environment.get_template(name);
    template
        .and_then(|template| template.render(data))
        .map_err(|error| RenderError::from_engine(name, &error))
}

/// A line that has only a statement leaves nothing in the output.
pub(crate) fn syntax() -> SyntaxConfig {
    SyntaxConfig::builder().trim_blocks(true).lstrip_blocks(true).build().expect("the default delimiters")
}

fn new_environment() -> Environment<'static> {
    let mut environment = Environment::new();
    environment.set_syntax(syntax());
    environment.set_undefined_behavior(UndefinedBehavior::Strict);
    environment.set_fuel(Some(FUEL));
    // Debug mode records the position of errors. It has no cost if there are none.
    environment.set_debug(true);
    environment.set_auto_escape_callback(|name| match Format::of_name(name) {
        Some(Format::Html) | None => AutoEscape::Html,
        Some(Format::Text) => TEXT,
        Some(Format::Markdown) => MARKDOWN,
    });
    environment.set_formatter(write_value);
    filters::install(&mut environment);
    environment
}

fn write_value(out: &mut Output<'_>, state: &mut State<'_, '_>, value: &Value) -> Result<(), Error> {
    if value.is_none() {
        return Ok(());
    }
    let escaping = state.auto_escape();
    if value.is_safe() || *escaping == AutoEscape::None {
        write!(out, "{value}")?;
    } else if *escaping == TEXT {
        escape::write_text(out, &value.to_string())?;
    } else if *escaping == MARKDOWN {
        escape::write_markdown(out, &value.to_string())?;
    } else if let Some(text) = value.as_str() {
        write!(out, "{}", HtmlEscape(text))?;
    } else if value.is_number() {
        write!(out, "{value}")?;
    } else {
        write!(out, "{}", HtmlEscape(&value.to_string()))?;
    }
    Ok(())
}
