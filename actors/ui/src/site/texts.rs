//! The operator's terms, privacy policy and contact details.

use poem::{Response, handler};
use serde_json::{Value, json};

use crate::kit::operator_texts::{OperatorText, OperatorTexts};
use crate::kit::{PageContext, PageError, text};

const TERMS: &str = "/terms";
const PRIVACY: &str = "/privacy";
const CONTACT: &str = "/contact";

#[handler]
pub(super) async fn terms(context: PageContext) -> Result<Response, PageError> {
    let title = text!(context.locale, "layout-terms");
    let text = context.site.dependencies.texts.terms.clone();
    show(context, text, &title)
}

#[handler]
pub(super) async fn privacy(context: PageContext) -> Result<Response, PageError> {
    let title = text!(context.locale, "layout-privacy");
    let text = context.site.dependencies.texts.privacy.clone();
    show(context, text, &title)
}

#[handler]
pub(super) async fn contact(context: PageContext) -> Result<Response, PageError> {
    let title = text!(context.locale, "layout-contact");
    let text = context.site.dependencies.texts.contact.clone();
    show(context, text, &title)
}

fn show(mut context: PageContext, text: Option<OperatorText>, title: &str) -> Result<Response, PageError> {
    let text = text.ok_or(PageError::NotFound)?;
    let article = text.article(context.locale.language).ok_or(PageError::NotFound)?;
    let title = article.title.as_deref().unwrap_or(title);
    context.page("site/text.html", title, json!({ "html": article.html }))
}

/// The links of the footer.
pub(crate) fn links(texts: &OperatorTexts) -> Value {
    let href = |text: &Option<OperatorText>, path: &str| match text {
        Some(OperatorText::Address(address)) => Some(address.clone()),
        Some(OperatorText::Page { .. }) => Some(path.to_owned()),
        None => None,
    };
    json!({
        "terms": href(&texts.terms, TERMS), "privacy": href(&texts.privacy, PRIVACY),
        "contact": href(&texts.contact, CONTACT),
    })
}

/// The paths of the pages that exist.
pub(crate) fn paths(texts: &OperatorTexts) -> impl Iterator<Item = &'static str> {
    let all = [(&texts.terms, TERMS), (&texts.privacy, PRIVACY), (&texts.contact, CONTACT)];
    let is_page = |text: &Option<OperatorText>| matches!(text, Some(OperatorText::Page { .. }));
    all.into_iter().filter(move |(text, _)| is_page(text)).map(|(_, path)| path)
}
