//! The visitor's language: guest pages and OAuth pages use the same one.

use language::{Language, Locale};

/// The name of the cookie. It exists only after a visitor has selected a language.
pub const COOKIE: &str = "auberge-language";

/// The locale of a request: the language that its link names, else that of its cookies, else the browser's preference
/// (`Accept-Language`).
pub fn locale(by_link: Option<Language>, cookies: Option<&str>, accepted: Option<&str>) -> Locale {
    let preferred = accepted.map_or(Locale::DEFAULT, Locale::accepted);
    let by_cookie = || {
        let pairs = cookies?.split(';').map(str::trim);
        pairs
            .filter_map(|pair| pair.split_once('='))
            .find_map(|(name, value)| if name == COOKIE { Language::of_tag(value) } else { None })
    };
    let chosen = by_link.or_else(by_cookie).unwrap_or(preferred.language);
    // The browser also says whether its English is American.
    if chosen == preferred.language { preferred } else { chosen.into() }
}
