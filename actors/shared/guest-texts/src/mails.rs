//! The templates of mails.

use language::Locale;
use render::{Data, RenderError, Renderer};
use serde::ser::{Serialize, SerializeMap, Serializer};
use serde_json::Value;

use crate::texts::messages;

/// The common parts of mails: the layout and the parts of mails with formatting, the greeting and the sender of those without.
const SHARED: [(&str, &str); 4] = [
    ("end.txt", include_str!("../templates/end.txt")),
    ("layout.html", include_str!("../templates/layout.html")),
    ("parts.html", include_str!("../templates/parts.html")),
    ("start.txt", include_str!("../templates/start.txt")),
];

/// The templates of a service's mails. They extend `layout.html`.
#[derive(Debug)]
pub struct MailTemplates(Renderer);

impl MailTemplates {
    /// Compiles `(name, source)` pairs.
    ///
    /// # Errors
    /// The first template that does not compile.
    pub fn new(sources: &[(&'static str, &'static str)]) -> Result<Self, RenderError> {
        let renderer = Renderer::embedded(SHARED.iter().chain(sources).copied())?;
        Ok(Self(renderer.with_messages_by_data(messages())))
    }

    /// The templates with the data of a mail, whose parts are rendered from it. Texts, dates and amounts are those of the locale.
    pub fn of_mail(&self, locale: Locale, data: &Value) -> MailParts<'_> {
        MailParts { renderer: &self.0, data: Data::new(&Localized { locale, data }) }
    }
}

/// The parts of one mail: its text, and its HTML.
#[derive(Debug)]
pub struct MailParts<'a> {
    renderer: &'a Renderer,
    data: Data,
}

impl MailParts<'_> {
    /// Renders a template.
    ///
    /// # Errors
    /// A field that the data lacks.
    pub fn render(&self, name: &str) -> Result<String, RenderError> {
        self.renderer.render(name, &self.data)
    }
}

/// An object with the members `locale`, `direction`, `colour` and `logo` in addition.
struct Localized<'a> {
    locale: Locale,
    data: &'a Value,
}

impl Serialize for Localized<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let members = self.data.as_object().into_iter().flatten();
        let mut map = serializer.serialize_map(None)?;
        for (name, value) in members.filter(|(name, _)| !["locale", "direction"].contains(&name.as_str())) {
            map.serialize_entry(name, value)?;
        }
        map.serialize_entry("locale", self.locale.tag())?;
        map.serialize_entry("direction", self.locale.language.direction())?;
        let brand = &self.data["brand"];
        map.serialize_entry("colour", brand["colour"].as_str().unwrap_or(crate::brand::USUAL_COLOUR))?;
        map.serialize_entry("logo", &brand["logo"])?;
        map.end()
    }
}
