//! The variable `page`, which all templates have beside their view.

use protocol::Timestamp;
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
    /// The time at the hotel that the page is about.
    pub now: Timestamp,
    /// The first segment of the path.
    pub here: &'a str,
    /// The page answers a form.
    pub posted: bool,
    pub csrf: &'a str,
    /// Tells the forms of this page from those of others: see [`PageContext::keyed`](super::PageContext::keyed).
    pub once: String,
    pub flash: Option<Flash>,
    pub signed_in: bool,
    /// The address of the sign-in. During a search or a booking, it leads back to this page.
    pub sign_in: String,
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
    pub inline_styles: Option<InlineStyles<'a>>,
}

/// The first page of a visit contains its style sheets, which saves a round trip before the first paint.
#[derive(Serialize)]
pub(crate) struct InlineStyles<'a> {
    /// The content security policy allows only styles with this value.
    pub nonce: &'a str,
    /// The style sheet of the brand's colour, or nothing.
    pub colours: String,
}

/// The same page in a language.
#[derive(Serialize)]
pub(crate) struct LanguageLink {
    pub code: &'static str,
    pub name: &'static str,
    pub href: String,
}
