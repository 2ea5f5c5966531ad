//! The operator's terms, privacy policy and contact details.

use poem::{Response, handler};
use serde::Serialize;

use crate::kit::{PageContext, PageError, template, text};

#[derive(Serialize)]
struct TextPage {
    html: String,
}
template!(TextPage, "site/text.html");

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let texts = context.site.dependencies.texts.all();
    let (path, text) =
        texts.into_iter().find(|(path, _)| *path == context.path()).ok_or(PageError::NotFound)?;
    let article =
        text.and_then(|text| text.article(context.locale.language)).ok_or(PageError::NotFound)?.clone();
    let title = article.title.unwrap_or_else(|| text!(context.locale, &format!("layout-{}", &path[1..])));
    context.show(&title, &TextPage { html: article.html })
}
