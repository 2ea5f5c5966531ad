//! The language of a visitor: that of a link with `?lang=`, which a cookie remembers, or the browser's preference.

use language::{Language, Locale};
use poem::http::{HeaderValue, Uri};
use visitor::language_choice::{self, COOKIE};

/// Lifetime of the cookie, in seconds.
const COOKIE_SECS: u32 = 365 * 24 * 3600;

/// The parameter of links that select a language.
const PARAMETER: &str = "lang";

/// The language of a visitor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Choice {
    pub locale: Locale,
    /// The link selected it, so the cookie has to be set.
    pub is_new: bool,
}

impl Choice {
    /// The choice of a request, by its URL, its cookies and its `Accept-Language`.
    pub fn from_request(uri: &Uri, cookies: Option<&str>, accepted: Option<&str>) -> Self {
        let by_link = parameters(uri).find_map(|pair| Language::of_tag(pair.strip_prefix("lang=")?));
        let locale = language_choice::locale(by_link, cookies, accepted);
        Self { locale, is_new: by_link.is_some() }
    }

    /// The value of `Set-Cookie` that remembers the choice.
    pub fn to_header(self, secure: bool) -> HeaderValue {
        let secure = if secure { "; Secure" } else { "" };
        let code = self.locale.language.code();
        let text = format!("{COOKIE}={code}; Path=/; Max-Age={COOKIE_SECS}; HttpOnly; SameSite=Lax{secure}");
        HeaderValue::from_str(&text).expect("a code consists of letters")
    }
}

/// The same address in another language.
pub(crate) fn link(uri: &Uri, language: Language) -> String {
    let mut link = format!("{}?", uri.path());
    for pair in parameters(uri).filter(|pair| !pair.starts_with("lang=")) {
        link.push_str(pair);
        link.push('&');
    }
    format!("{link}{PARAMETER}={}", language.code())
}

fn parameters(uri: &Uri) -> impl Iterator<Item = &str> {
    uri.query().unwrap_or_default().split('&').filter(|pair| !pair.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_come_before_cookies_and_those_before_the_browser() {
        let table = [
            ("/", None, None, "en", false),
            ("/", None, Some("de-AT, en;q=0.5"), "de", false),
            ("/", Some("a=b; auberge-language=ja"), Some("de"), "ja", false),
            ("/?x=1&lang=fr", Some("auberge-language=ja"), Some("de"), "fr", true),
            ("/?lang=xx", Some("auberge-language=?"), Some("de"), "de", false),
        ];
        for (uri, cookies, accepted, code, is_new) in table {
            let found = Choice::from_request(&uri.parse().unwrap(), cookies, accepted);
            assert_eq!((found.locale.language.code(), found.is_new), (code, is_new), "{uri}");
        }
        assert!(Choice::from_request(&"/?lang=en".parse().unwrap(), None, Some("en-US")).locale.american);
    }

    #[test]
    fn links_keep_the_other_parameters() {
        let uri = "/search?city=K%C3%B6ln&lang=en&guests=2".parse().unwrap();
        assert_eq!(link(&uri, Language::Arabic), "/search?city=K%C3%B6ln&guests=2&lang=ar");
        assert_eq!(link(&"/".parse().unwrap(), Language::German), "/?lang=de");
    }
}
