//! The list of pages for search engines: `robots.txt` and the sitemap, which is split if it is large.

use contracts::search::{ListSiteMap, SiteMapPart};
use group::Failure;
use poem::http::header;
use poem::web::Path;
use poem::{Response, handler};

use crate::kit::{PageContext, PageError};

/// The most parts, so that an address cannot ask for any number.
const PARTS_MAX: u32 = 10_000;

const SCHEMA: &str = "http://www.sitemaps.org/schemas/sitemap/0.9";

#[handler]
pub(super) async fn robots(context: PageContext) -> Response {
    let private = [
        "/account",
        "/b/",
        "/bookings",
        "/checkout",
        "/desk",
        "/find-booking",
        "/operate",
        "/pay/",
        "/search",
    ];
    let mut text = "User-agent: *\n".to_owned();
    for path in private {
        text.push_str(&format!("Disallow: {path}\n"));
    }
    text.push_str(&format!("\nSitemap: {}/sitemap.xml\n", context.site.dependencies.public_url));
    Response::builder().content_type("text/plain; charset=utf-8").body(text)
}

/// All pages, or the list of the parts.
#[handler]
pub(super) async fn all(context: PageContext) -> Result<Response, PageError> {
    let SiteMapPart { parts, hotels } = read(&context, 0, 1).await?;
    let public_url = &context.site.dependencies.public_url;
    if parts == 1 {
        let texts = context.site.dependencies.texts.paths();
        let others = std::iter::once("/").chain(texts).map(|path| format!("{public_url}{path}"));
        let hotels = hotels.iter().map(|hotel| format!("{public_url}/hotels/{hotel}"));
        return Ok(xml("urlset", "url", others.chain(hotels)));
    }
    let addresses = (0..parts).map(|part| format!("{public_url}/sitemaps/{parts}/{part}.xml"));
    Ok(xml("sitemapindex", "sitemap", addresses))
}

/// One of the parts.
#[handler]
pub(super) async fn one_part(
    context: PageContext,
    Path((parts, part)): Path<(u32, String)>,
) -> Result<Response, PageError> {
    let part = part.strip_suffix(".xml").and_then(|part| part.parse::<u32>().ok());
    let part = part.filter(|part| *part < parts && parts <= PARTS_MAX).ok_or(PageError::NotFound)?;
    let found = read(&context, part, parts).await?;
    let public_url = &context.site.dependencies.public_url;
    Ok(xml("urlset", "url", found.hotels.iter().map(|hotel| format!("{public_url}/hotels/{hotel}"))))
}

async fn read(context: &PageContext, part: u32, parts: u32) -> Result<SiteMapPart, PageError> {
    match context.client().call(&context.anonymous(), ListSiteMap { part, parts }).await {
        Ok(found) => Ok(found),
        Err(Failure::Refused(_)) => Err(PageError::NotFound),
        Err(failure) => Err(failure.into()),
    }
}

/// Addresses consist of the public URL and ids.
fn xml(root: &str, item: &str, addresses: impl Iterator<Item = String>) -> Response {
    let mut text = format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<{root} xmlns=\"{SCHEMA}\">\n");
    for address in addresses {
        let address = address.replace('&', "&amp;").replace('<', "&lt;");
        text.push_str(&format!("<{item}><loc>{address}</loc></{item}>\n"));
    }
    text.push_str(&format!("</{root}>\n"));
    Response::builder()
        .content_type("application/xml; charset=utf-8")
        .header(header::CACHE_CONTROL, "public, max-age=3600")
        .body(text)
}
