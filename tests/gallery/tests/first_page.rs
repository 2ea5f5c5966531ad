//! The first page of a visit contains its styles. Later pages only link to them.

use poem::Request;
use poem::http::header;

use crate::site::Site;

#[tokio::test]
async fn only_a_page_that_is_opened_from_elsewhere_contains_its_styles() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let mut nonces = Vec::new();
    for (origin, is_first) in [("none", true), ("cross-site", true), ("same-origin", false)] {
        let request = Request::builder().uri_str("/sign-in").header("sec-fetch-site", origin);
        let page = browser.send(request, String::new()).await;
        let policy = page.headers[header::CONTENT_SECURITY_POLICY].to_str().unwrap();
        assert!(!policy.contains("unsafe"), "{policy}");
        assert_eq!(page.body.contains("rel=\"stylesheet\""), !is_first, "{origin}");
        assert_eq!(page.body.contains("@font-face"), is_first, "{origin}");
        assert_eq!(policy.contains("nonce"), is_first, "{policy}");
        if let Some((_, rest)) = page.body.split_once("<style nonce=\"") {
            let nonce = rest.split('"').next().unwrap();
            assert!(policy.contains(&format!("style-src 'self' 'nonce-{nonce}';")), "{policy}");
            nonces.push(nonce.to_owned());
        }
    }
    assert_ne!(nonces[0], nonces[1]);
}
