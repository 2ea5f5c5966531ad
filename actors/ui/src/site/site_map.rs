//! The list of pages for search engines: `robots.txt` and the sitemap, which is split if it is large.

use contracts::search::{ListSiteMap, SiteMapPart};
use poem::{Response, handler};

use crate::kit::{PageContext, PageError, download};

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
        "/enquire/",
        "/find-booking",
        "/operate",
        "/pay/",
        "/search",
    ];
    let rules = private.map(|path| format!("Disallow: {path}\n")).concat();
    let text =
        format!("User-agent: *\n{rules}\nSitemap: {}/sitemap.xml\n", context.site.dependencies.public_url);
    Response::builder().content_type("text/plain; charset=utf-8").body(text)
}

/// All pages, or the list of the parts.
#[handler]
pub(super) async fn all(context: PageContext) -> Result<Response, PageError> {
    let SiteMapPart { parts, hotels } =
        context.find(&context.anonymous(), ListSiteMap { part: 0, parts: 1 }).await?;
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
pub(super) async fn one_part(context: PageContext) -> Result<Response, PageError> {
    let (parts, part): (u32, u32) = (context.param("parts")?, context.file_param("part", ".xml")?);
    if part >= parts || parts > PARTS_MAX {
        return Err(PageError::NotFound);
    }
    let listed = context.find(&context.anonymous(), ListSiteMap { part, parts }).await?;
    let public_url = &context.site.dependencies.public_url;
    Ok(xml("urlset", "url", listed.hotels.iter().map(|hotel| format!("{public_url}/hotels/{hotel}"))))
}

/// Addresses consist of the public URL and ids.
fn xml(root: &str, item: &str, addresses: impl Iterator<Item = String>) -> Response {
    let mut text = format!("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<{root} xmlns=\"{SCHEMA}\">\n");
    for address in addresses {
        let address = address.replace('&', "&amp;").replace('<', "&lt;");
        text.push_str(&format!("<{item}><loc>{address}</loc></{item}>\n"));
    }
    text.push_str(&format!("</{root}>\n"));
    download::content("application/xml; charset=utf-8", "public, max-age=3600", text)
}
