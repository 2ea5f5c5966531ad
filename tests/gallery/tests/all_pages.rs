//! Properties of the whole site: markup, languages, the footer, pictures, and data for search engines.

use language::Language;
use poem::http::{StatusCode, header};

use crate::browser::{Browser, Seen, assert_well_formed};
use crate::site::{Site, URL};
use crate::steps::to_checkout;

#[tokio::test]
async fn every_page_is_well_formed_in_every_language() {
    let site = Site::start().await;
    let urls = site.urls().await;
    for language in Language::ALL {
        let mut browser = Browser { language: language.code(), ..site.browser() };
        let root = format!("<html lang=\"{}\" dir=\"{}\">", language.code(), language.direction());
        for (name, path) in &urls {
            let seen = browser.get(path).await;
            if seen.status == StatusCode::SEE_OTHER {
                continue;
            }
            let expected = if path == "/nowhere" { StatusCode::NOT_FOUND } else { StatusCode::OK };
            assert_eq!(seen.status, expected, "{name}");
            assert_well_formed(&seen, path);
            assert!(seen.has(&root), "{name} is not in {}", language.name());
        }
    }
}

#[tokio::test]
async fn search_engines_read_a_hotel_and_find_all_pages() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let path = format!("/hotels/{}", gallery::hotel(0));
    let address = format!("{URL}{path}");
    let hotel = browser.get(&path).await;
    assert!(unescaped(&hotel).contains(&format!("rel=\"canonical\" href=\"{address}\">")), "{}", hotel.body);
    assert!(hotel.has("<meta name=\"description\" content=\"") && hotel.has("href=\"tel:+33450123456\""));
    let start = "<script type=\"application/ld+json\">";
    let data = hotel.body.split(start).nth(1).unwrap().split("</script>").next().unwrap();
    let data: serde_json::Value = serde_json::from_str(data).unwrap();
    assert_eq!((&data["@type"], &data["url"]), (&"Hotel".into(), &address.as_str().into()));
    assert_eq!((&data["checkinTime"], &data["checkoutTime"]), (&"14:00:00".into(), &"11:00:00".into()));
    assert_eq!(data["telephone"], "+33 4 50 12 34 56");
    let german = browser.get(&format!("{path}?lang=de")).await;
    assert!(unescaped(&german).contains(&format!("rel=\"canonical\" href=\"{address}?lang=de\">")));

    let robots = browser.get("/robots.txt").await;
    assert!(robots.has("Disallow: /search\n") && robots.has("\nSitemap: https://inn.example/sitemap.xml\n"));
    let site_map = browser.get("/sitemap.xml").await;
    for page in [address.as_str(), "https://inn.example/", "https://inn.example/terms"] {
        assert!(site_map.has(&format!("<url><loc>{page}</loc></url>")), "{page} in {}", site_map.body);
    }
    // Without a text there is no page, and a text on another site is linked only.
    assert!(!site_map.has("/privacy") && !site_map.has("/contact"));
    for path in ["/privacy", "/contact", "/sitemaps/4/4.xml", "/sitemaps/4/x.xml"] {
        assert_eq!(browser.get(path).await.status, StatusCode::NOT_FOUND, "{path}");
    }
}

#[tokio::test]
async fn the_footer_links_the_texts_that_the_operator_has() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let terms = browser.get("/terms").await;
    assert!(terms.has("<h1>Terms and conditions</h1>") && terms.has("<h2>Bookings</h2>"), "{}", terms.body);
    let links = unescaped(&terms);
    assert!(
        links.contains("<a href=\"/terms\">") && links.contains("<a href=\"https://inn.example/contact\">")
    );
    assert!(!links.contains("href=\"/privacy\""), "{links}");
    assert!(browser.get("/terms?lang=de").await.has("<h1>Geschäftsbedingungen</h1>"));
}

#[tokio::test]
async fn a_language_is_selected_with_a_link_and_kept() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let home = browser.get("/").await;
    assert!(home.has("Popular cities") && home.has("rel=\"alternate\" hreflang=\"ar\""));
    assert!(browser.cookie.is_none(), "no cookie before it is needed");
    assert!(browser.get("/?lang=de").await.has("Beliebte Städte"));
    let results = browser.get("/search?city=Paris&guests=1").await;
    assert!(results.has("Hotels in Paris") && results.has("1 Gast, 1 Zimmer"), "{}", results.body);
    // The links to the other languages keep the search.
    assert!(results.has("search?city=Paris&amp;guests=1&amp;lang=ja"), "{}", results.body);
    let arabic = browser.get("/?lang=ar").await;
    assert!(arabic.has("dir=\"rtl\"") && arabic.has("مدن رائجة"), "{}", arabic.body);
    // The checkout has an address, so its language can be changed too.
    let checkout = to_checkout(&mut browser).await;
    assert!(checkout.has("lang=\"ar\"") && checkout.has("lang=ja"), "{}", checkout.body);
}

#[tokio::test]
async fn numbers_are_formatted_for_the_browsers_language() {
    let site = Site::start().await;
    for (language, price) in
        [("en-GB", "€411.00"), ("de", "411,00\u{a0}€"), ("fr-FR, en;q=0.1", "411,00\u{a0}€")]
    {
        let mut browser = Browser { language, ..site.browser() };
        let page = browser
            .get(&format!("/hotels/{}?check_in=2025-05-09&check_out=2025-05-11", gallery::hotel(0)))
            .await;
        assert!(page.has(price), "{language}");
    }
}

#[tokio::test]
async fn pictures_depend_on_their_url_only() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let hotel = gallery::hotel(0);
    let good = [
        format!("/pictures/hotels/{hotel}.svg?stars=3&latitude=48&size=6&hour=21&v=1"),
        "/pictures/cities/5.svg?latitude=-12&size=4&hour=9&v=1".to_owned(),
        "/pictures/skyline.svg?hour=10".to_owned(),
    ];
    for path in good {
        let seen = browser.get(&path).await;
        assert_eq!(seen.status, StatusCode::OK, "{path}");
        assert!(seen.headers[header::CACHE_CONTROL].to_str().unwrap().contains("immutable"));
    }
    for path in [
        "/pictures/hotels/x.svg?stars=3&latitude=48&size=6&hour=21".to_owned(),
        format!("/pictures/hotels/{hotel}.svg"),
        format!("/pictures/hotels/{hotel}.svg?stars=3&latitude=91&size=6&hour=21"),
        format!("/pictures/hotels/{hotel}.svg?stars=3&latitude=48&size=6&hour=24"),
        format!("/pictures/hotels/{hotel}.svg?stars=3&latitude=NaN&size=6&hour=1"),
        "/pictures/skyline.svg".to_owned(),
    ] {
        assert_eq!(browser.get(&path).await.status, StatusCode::NOT_FOUND, "{path}");
    }
    assert_eq!(browser.cookie, None);
}

/// Templates escape slashes in addresses.
fn unescaped(seen: &Seen) -> String {
    seen.body.replace("&#x2f;", "/")
}
