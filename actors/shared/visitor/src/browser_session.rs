//! The session cookie of the Booking UI, as far as others need it: a user who is signed in there need not type the password
//! again to allow an app.

use poem::Request;
use poem::http::header;
use protocol::Timestamp;
use serde::Deserialize;
use token::Seal;

/// The name of the cookie.
pub const COOKIE: &str = "auberge";

#[derive(Deserialize)]
struct Session {
    user: Option<User>,
}

#[derive(Deserialize)]
struct User {
    session: String,
}

/// The sealed value of the cookie in a `Cookie` header.
pub fn cookie_value(header: &str) -> Option<&str> {
    header.split(';').find_map(|pair| {
        let (name, value) = pair.split_once('=')?;
        (name.trim() == COOKIE).then(|| value.trim())
    })
}

/// The id of the session (`ses_…`) with which a user is signed in in this browser. The session may have ended.
pub fn session_of(request: &Request, seal: &Seal, now: Timestamp) -> Option<String> {
    let headers = request.headers().get_all(header::COOKIE).iter().filter_map(|value| value.to_str().ok());
    let sealed = headers.into_iter().find_map(cookie_value)?;
    seal.open::<Session>(sealed, now).ok()?.user.map(|user| user.session)
}
