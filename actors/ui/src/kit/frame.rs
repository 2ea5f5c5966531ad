//! The variable `page`, which all templates have beside their view.

use serde::Serialize;

use super::brand::Brand;
use super::operator_texts::TextLinks;
use super::session::Flash;

/// The head, the header and the footer of a page.
#[derive(Default, Serialize)]
pub(crate) struct PageFrame<'a> {
    pub title: &'a str,
    pub lang: &'a str,
    pub direction: &'a str,
    pub languages: Vec<LanguageLink>,
    /// The first segment of the path.
    pub here: &'a str,
    /// The page answers a form.
    pub posted: bool,
    pub csrf: &'a str,
    /// Tells the forms of this page from those of others: see [`PageContext::keyed`](super::PageContext::keyed).
    pub once: String,
    pub flash: Option<Flash>,
    pub signed_in: bool,
    /// The user may open `/operate`.
    pub operates: bool,
    /// The bank is in test mode.
    pub test: bool,
    /// Search engines may list the page.
    pub indexed: bool,
    pub url: String,
    pub canonical: String,
    pub texts: TextLinks<'a>,
    pub brand: Option<Brand>,
}

/// The same page in a language.
#[derive(Serialize)]
pub(crate) struct LanguageLink {
    pub code: &'static str,
    pub name: &'static str,
    pub href: String,
}

impl PageFrame<'_> {
    /// All variables of a template: those of its view, and `page`.
    pub fn around(&self, view: impl Serialize) -> serde_json::Result<serde_json::Value> {
        self.around_json(serde_json::to_value(view)?)
    }

    /// As [`Self::around`], for a view that is converted already.
    pub(super) fn around_json(&self, mut whole: serde_json::Value) -> serde_json::Result<serde_json::Value> {
        if let Some(members) = whole.as_object_mut() {
            members.insert("page".to_owned(), serde_json::to_value(self)?);
        }
        Ok(whole)
    }
}
