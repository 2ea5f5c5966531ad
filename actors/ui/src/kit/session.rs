//! The browser session: one sealed cookie, which is set only when it is needed.

use poem::http::HeaderValue;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};
use token::Seal;
use visitor::browser_session::{COOKIE, cookie_value, prefix};

/// Lifetime of the cookie, in seconds.
const COOKIE_SECS: i64 = 180 * 24 * 3600;

/// A browser's session.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
// The session contains a refresh token, which must not be logged.
#[debug("Session")]
pub(crate) struct Session {
    /// The owner of bookings without an account: `gst_…`.
    pub guest: String,
    /// The signed-in user.
    pub user: Option<SignedIn>,
    /// A message for the next page.
    pub flash: Option<Flash>,
}

/// A signed-in user.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SignedIn {
    /// `usr_…`.
    pub user: String,
    /// The id of the session in `auth`, `ses_…`.
    pub session: String,
    /// The refresh token.
    pub refresh: String,
    /// When the refresh token was issued.
    pub made: Timestamp,
    /// Whether the menu has a link to the operator console. The role may have been taken away since the sign-in.
    #[serde(default)]
    pub operates: bool,
    /// When the user presented a code or a passkey.
    pub factor_at: Option<Timestamp>,
}

/// A message that is shown once.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Flash {
    /// The CSS class: empty, `heed` or `failed`.
    pub tone: String,
    pub text: String,
}

impl Session {
    /// A session for a new browser.
    pub fn new() -> Self {
        Self { guest: token::random_secret("gst_"), user: None, flash: None }
    }

    /// Opens the session in a `Cookie` header, if its seal is valid and has not expired.
    pub fn of_header(seal: &Seal, header: &str, now: Timestamp, secure: bool) -> Option<Self> {
        seal.open(cookie_value(header, secure)?, now).ok()
    }

    /// The value of `Set-Cookie`.
    pub fn to_header(&self, seal: &Seal, now: Timestamp, secure: bool) -> HeaderValue {
        let sealed = seal.seal(self, Some(now.plus_secs(COOKIE_SECS)));
        let (prefix, secure) = (prefix(secure), if secure { "; Secure" } else { "" });
        let text = format!(
            "{prefix}{COOKIE}={sealed}; Path=/; Max-Age={COOKIE_SECS}; HttpOnly; SameSite=Lax{secure}"
        );
        HeaderValue::from_str(&text).expect("a sealed value is base64url")
    }

    /// The value that form tokens are bound to. It changes with each sign-in and sign-out.
    pub fn form_subject(&self) -> String {
        format!("{}/{}", self.guest, self.user.as_ref().map_or("", |user| &user.session))
    }
}

#[cfg(test)]
mod tests {
    use token::ClusterKey;

    use super::*;

    #[test]
    fn only_cookies_with_a_valid_seal_are_accepted() {
        let seal = ClusterKey::random().seal("ui-session");
        let now = Timestamp(1_000);
        let session = Session::new();
        let header = session.to_header(&seal, now, true);
        let header = header.to_str().unwrap();
        for part in ["HttpOnly", "SameSite=Lax", "Secure", "Path=/"] {
            assert!(header.contains(part), "{part}");
        }
        assert!(!session.to_header(&seal, now, false).to_str().unwrap().contains("Secure"));
        let value = header.split(';').next().unwrap();
        assert_eq!(Session::of_header(&seal, &format!("a=b; {value}; c=d"), now, true), Some(session));
        assert_eq!(
            Session::of_header(&seal, &value.replace("__Host-", ""), now, true),
            None,
            "a subdomain can set it"
        );
        assert_eq!(Session::of_header(&seal, value, now.plus_secs(COOKIE_SECS), true), None);
        for forged in ["", "auberge=", "auberge=x", "auberge=v4.local.AAAA", "other=1"] {
            assert_eq!(Session::of_header(&seal, forged, now, false), None, "{forged}");
        }
        let other = ClusterKey::random().seal("ui-session");
        assert_eq!(Session::of_header(&other, value, now, true), None);
    }
}
