//! The session cookie of the Booking UI, as far as others need it: a user who is signed in there need not type the password
//! again to allow an app.

use poem::Request;
use poem::http::header;
use protocol::Timestamp;
use serde::Deserialize;
use token::Seal;

/// The name of the cookie, without its [prefix].
pub const COOKIE: &str = "auberge";

/// On a site with `https`, it keeps sibling subdomains from setting our cookies.
pub const fn prefix(is_secure: bool) -> &'static str {
    if is_secure { "__Host-" } else { "" }
}

#[derive(Deserialize)]
struct Session {
    user: Option<User>,
}

#[derive(Deserialize)]
struct User {
    session: String,
}

/// The sealed value of the cookie in a `Cookie` header.
pub fn cookie_value(header: &str, is_secure: bool) -> Option<&str> {
    header.split(';').find_map(|pair| {
        let (name, value) = pair.split_once('=')?;
        (name.trim().strip_prefix(prefix(is_secure)) == Some(COOKIE)).then(|| value.trim())
    })
}

/// The id of the session (`ses_…`) with which a user is signed in in this browser. The session may have ended.
pub fn session_of(request: &Request, seal: &Seal, now: Timestamp, is_secure: bool) -> Option<String> {
    let headers = request.headers().get_all(header::COOKIE).iter().filter_map(|value| value.to_str().ok());
    let sealed = headers.into_iter().find_map(|header| cookie_value(header, is_secure))?;
    seal.open::<Session>(sealed, now).ok()?.user.map(|user| user.session)
}
