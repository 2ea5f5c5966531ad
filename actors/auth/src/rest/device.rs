//! `/oauth/device`: a user enters a user code, signs in, and decides (RFC 8628 §3.3).

use std::sync::Arc;

use contracts::auth::{Auth, DecideDeviceAuthorization, GetDeviceAuthorization, PendingDevice, Refusal};
use contracts::users::Grants;
use edge::{ClientAddress, Form, Parameters};
use group::{Call, Failure};
use poem::Request;
use poem::http::StatusCode;
use poem_openapi::{Object, OpenApi};
use protocol::Variant;
use visitor::attempts::AttemptRefused;

use super::pages::FormData;
use super::redirect::BrowserResponse;
use super::sign_in::{Asked, Visit};
use super::{Context, Tag};

/// Without vowels, to avoid words, and without letters that are easily confused (RFC 8628 §6.1).
const LETTERS: &[u8; 20] = b"BCDFGHJKLMNPQRSTVWXZ";

pub(super) struct Device {
    pub context: Arc<Context>,
}

/// The form of the page.
#[derive(Debug, Object, edge::WriteJson)]
#[allow(dead_code)]
struct DeviceDecision {
    /// The user code
    user_code: String,
    /// The form token
    csrf: String,
    /// `show`, `allow`, `deny`, or `switch` to use another account
    decision: String,
    /// The signed-in user whom the page named
    account: Option<String>,
    /// The user's email address
    email: Option<String>,
    /// The user's password
    password: Option<String>,
    /// The proof of the password, on the page that asks for a code
    proof: Option<String>,
    /// The code of the user's authenticator app
    code: Option<String>,
}

#[OpenApi(prefix_path = "/oauth", tag = "Tag::OAuth")]
impl Device {
    /// Show the page for a user code
    ///
    /// RFC 8628 §3.3. The query string can contain `user_code`.
    #[oai(path = "/device", method = "get", operation_id = "showDevice")]
    async fn show(&self, request: &Request) -> BrowserResponse {
        let parameters = Parameters::of_query(request);
        Visit::new(&self.context, request).code_page(parameters.get("user_code").unwrap_or_default(), None)
    }

    /// Decide on the device page
    ///
    /// Only the page of the `GET` operation sends this request.
    #[oai(path = "/device", method = "post", operation_id = "decideDevice")]
    async fn decide(&self, request: &Request, form: Form<DeviceDecision>) -> BrowserResponse {
        let visit = Visit::new(&self.context, request);
        let Ok(form) = form.checked() else { return visit.malformed("malformed") };
        if !visit.is_our_form(&form) {
            return visit.malformed("not-our-form");
        }
        let Ok(call) = self.context.call(request).await else { return visit.unavailable() };
        match form.get("decision") {
            Some("allow") => visit.allow_device(&call, &form).await,
            Some("deny") => visit.settle(&call, &form, None).await,
            _ => visit.device_page(&call, &form, None).await,
        }
    }
}

impl Visit<'_> {
    async fn allow_device(&self, call: &Call, form: &Parameters) -> BrowserResponse {
        let grants = match form.get("account") {
            None => match self.sign_in(call, form).await {
                Ok(signed_in) if signed_in.limited => return self.needs_second_factor(),
                Ok(signed_in) => signed_in.grants,
                Err(asked) => return self.device_page(call, form, Some(asked)).await,
            },
            // The user may have signed out, or signed in as somebody else, since the page was shown.
            Some(account) => match self.browser_user(call).await {
                Ok(Some(user)) if user.grants.user.to_string() == account => user.grants,
                Ok(_) => return self.device_page(call, form, Some(self.signed_out())).await,
                Err(_) => return self.unavailable(),
            },
        };
        self.settle(call, form, Some(grants)).await
    }

    async fn settle(&self, call: &Call, form: &Parameters, approved: Option<Grants>) -> BrowserResponse {
        let message = if approved.is_some() { "device-done" } else { "device-denied" };
        let decision = |user_code_tag| DecideDeviceAuthorization { user_code_tag, approved };
        match self.try_code(call, form, decision).await {
            Ok(()) => self.pages.notice(StatusCode::OK, "done", message),
            Err(page) => page,
        }
    }

    async fn device_page(&self, call: &Call, form: &Parameters, asked: Option<Asked>) -> BrowserResponse {
        let pending =
            self.try_code(call, form, |user_code_tag| GetDeviceAuthorization { user_code_tag }).await;
        let PendingDevice { client_name, scopes } = match pending {
            Ok(pending) => pending,
            Err(page) => return page,
        };
        let asks_for_password = form.get("decision") == Some("switch") || asked.is_some();
        let user = if asks_for_password { Ok(None) } else { self.browser_user(call).await };
        let Ok(user) = user else { return self.unavailable() };
        let Asked { message, proof, email } = asked.unwrap_or_default();
        let form = FormData {
            action: self.action("/oauth/device"),
            client: Some(self.pages.client(client_name, &scopes, None)),
            user_code: Some(grouped(&normalize(form.get("user_code").unwrap_or_default()))),
            user: user.as_ref().map(|user| user.grants.user.to_string()),
            account: user.map(|user| user.email),
            proof,
            email,
            ..FormData::default()
        };
        self.form_page("title-device", message, form, false)
    }

    /// Sends a request with the tag of the form's user code. The error is the page to show.
    async fn try_code<M: Variant<Contract = Auth>>(
        &self,
        call: &Call,
        form: &Parameters,
        with_tag: impl FnOnce(String) -> M,
    ) -> Result<M::Reply, BrowserResponse> {
        let Context { attempts, user_codes, client, .. } = self.context;
        // User codes are short, so guesses are limited like password guesses, with a counter of their own.
        let attempt = attempts.user_code(ClientAddress::of(self.request)).await;
        let attempt = attempt.map_err(|refused| self.refused(&refused))?;
        let tag = user_codes.tag(&[&normalize(form.get("user_code").unwrap_or_default())]);
        let reply = client.call(call, with_tag(tag)).await.map_err(|failure| match failure {
            Failure::Refused(Refusal::InvalidScope) => {
                self.pages.notice(StatusCode::OK, "device-not-signed-in", "device-permissions")
            }
            Failure::Refused(_) => self.code_page("", Some(self.pages.text("no-such-code"))),
            _ => self.unavailable(),
        })?;
        attempts.succeeded(attempt).await;
        Ok(reply)
    }

    fn refused(&self, refused: &AttemptRefused) -> BrowserResponse {
        match refused {
            AttemptRefused::TooEarly(secs) => {
                let message = self.pages.text_with("too-many-codes", &[("time", self.pages.wait(*secs))]);
                self.code_page("", Some(message))
            }
            AttemptRefused::Unavailable(_) => self.unavailable(),
        }
    }

    /// The page for a request that is no form of ours. `why` is the key of a text.
    fn malformed(&self, why: &str) -> BrowserResponse {
        let mut response = self.code_page("", Some(self.pages.text(why)));
        if let BrowserResponse::Page { status, .. } = &mut response {
            *status = StatusCode::BAD_REQUEST;
        }
        response
    }

    fn code_page(&self, typed: &str, message: Option<String>) -> BrowserResponse {
        let user_code = Some(typed.chars().take(20).collect());
        let form = FormData { action: self.action("/oauth/device"), user_code, ..FormData::default() };
        self.form_page("title-device", message, form, false)
    }
}

/// Generates a user code: eight letters in two groups, 34 bits. This is sufficient for 10 minutes with a rate limit and a
/// sign-in.
pub(super) fn generate_user_code(random: &[u8; 32]) -> String {
    let mut letters =
        random.iter().filter(|byte| **byte < 240).map(|byte| char::from(LETTERS[usize::from(byte % 20)]));
    // Skips 16 of 256 byte values, so that all letters have the same probability. `B` replaces missing letters.
    let mut group = || (0..4).map(|_| letters.next().unwrap_or('B')).collect::<String>();
    let one = group();
    let two = group();
    format!("{one}-{two}")
}

/// A normalized user code as devices show it.
fn grouped(code: &str) -> String {
    match code.split_at_checked(4) {
        Some((one, two)) if !two.is_empty() => format!("{one}-{two}"),
        _ => code.to_owned(),
    }
}

/// A user code without separators, in upper case.
pub(super) fn normalize(typed: &str) -> String {
    typed
        .chars()
        .take(64)
        .filter(char::is_ascii_alphabetic)
        .map(|letter| letter.to_ascii_uppercase())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn user_codes_are_normalized() {
        let code = generate_user_code(&::token::random_bytes());
        assert_eq!(code.len(), 9);
        for typed in [
            code.clone(),
            code.to_lowercase(),
            code.replace('-', " "),
            format!(" {} ", code.replace('-', "")),
        ] {
            assert_eq!(normalize(&typed), normalize(&code));
            assert_eq!(grouped(&normalize(&typed)), code);
        }
        assert_eq!(generate_user_code(&[0; 32]), "BBBB-BBBB");
        assert_eq!(normalize("ab<c>1"), "ABC");
    }
}
