//! `/oauth/device`: a user enters a user code, signs in, and decides (RFC 8628 §3.3).

use std::sync::Arc;

use contracts::auth::{DecideDeviceAuthorization, GetDeviceAuthorization, PendingDevice, Refusal};
use edge::{ClientAddress, Form, Parameters};
use group::{Call, Failure};
use poem::Request;
use poem::http::StatusCode;
use poem_openapi::{Object, OpenApi};
use visitor::attempts::AttemptRefused;

use super::pages::{FormData, Page};
use super::redirect::BrowserResponse;
use super::sign_in::Asked;
use super::{Context, Tag};

/// Without vowels, to avoid words, and without letters that are easily confused (RFC 8628 §6.1).
const LETTERS: &[u8; 20] = b"BCDFGHJKLMNPQRSTVWXZ";

pub(super) struct Device {
    pub context: Arc<Context>,
}

/// The form of the page.
#[derive(Debug, Object)]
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
        self.code_page(request, parameters.get("user_code").unwrap_or_default(), None)
    }

    /// Decide on the device page
    ///
    /// Only the page of the `GET` operation sends this request.
    #[oai(path = "/device", method = "post", operation_id = "decideDevice")]
    async fn decide(&self, request: &Request, form: Form<DeviceDecision>) -> BrowserResponse {
        let Ok(form) = form.checked() else {
            return self.malformed(request, "malformed");
        };
        if !self.context.is_our_form(request, &form) {
            return self.malformed(request, "not-our-form");
        }
        let Ok(call) = self.context.call(request).await else { return self.unavailable(request) };
        match form.get("decision") {
            Some("allow") => self.allow(request, &call, &form).await,
            Some("deny") => self.settle(request, &call, &form, None).await,
            _ => self.consent_page(request, &call, &form, None).await,
        }
    }
}

impl Device {
    async fn allow(&self, request: &Request, call: &Call, form: &Parameters) -> BrowserResponse {
        let Some(account) = form.get("account") else {
            return match self.context.sign_in(request, call, form).await {
                Ok(signed_in) if signed_in.limited => {
                    self.notice(request, "second-factor", "second-factor-text")
                }
                Ok(signed_in) => self.settle(request, call, form, Some(signed_in.grants)).await,
                Err(asked) => self.consent_page(request, call, form, Some(asked)).await,
            };
        };
        // The user may have signed out, or signed in as somebody else, since the page was shown.
        let user = match self.context.browser_user(request, call).await {
            Ok(user) => user.filter(|user| user.grants.user.to_string() == account),
            Err(_) => return self.unavailable(request),
        };
        let Some(user) = user else {
            let message = Some(self.context.pages.of(request).text("signed-out"));
            let asked = Asked { message, ..Asked::default() };
            return self.consent_page(request, call, form, Some(asked)).await;
        };
        self.settle(request, call, form, Some(user.grants)).await
    }

    async fn settle(
        &self,
        request: &Request,
        call: &Call,
        form: &Parameters,
        approved: Option<contracts::users::Grants>,
    ) -> BrowserResponse {
        let is_approved = approved.is_some();
        let attempt = match self.context.attempts.user_code(ClientAddress::of(request)).await {
            Ok(attempt) => attempt,
            Err(refused) => return self.refused(request, &refused),
        };
        let user_code_tag = self.tag(form.get("user_code").unwrap_or_default());
        let decision = DecideDeviceAuthorization { user_code_tag, approved };
        match self.context.client.call(call, decision).await {
            Ok(_) => {
                self.context.attempts.succeeded(attempt).await;
                self.notice(request, "done", if is_approved { "device-done" } else { "device-denied" })
            }
            Err(Failure::Refused(Refusal::InvalidScope)) => {
                self.notice(request, "device-not-signed-in", "device-permissions")
            }
            Err(Failure::Refused(_)) => self.no_such_code(request),
            Err(_) => self.unavailable(request),
        }
    }

    async fn consent_page(
        &self,
        request: &Request,
        call: &Call,
        form: &Parameters,
        asked: Option<Asked>,
    ) -> BrowserResponse {
        // User codes are short, so guesses are limited like password guesses, with a counter of their own.
        let attempt = match self.context.attempts.user_code(ClientAddress::of(request)).await {
            Ok(attempt) => attempt,
            Err(refused) => return self.refused(request, &refused),
        };
        let typed = form.get("user_code").unwrap_or_default();
        let pending = GetDeviceAuthorization { user_code_tag: self.tag(typed) };
        match self.context.client.call(call, pending).await {
            Ok(PendingDevice { client_name, scopes }) => {
                self.context.attempts.succeeded(attempt).await;
                let switch = form.get("decision") == Some("switch");
                let user = match switch || asked.is_some() {
                    true => None,
                    false => match self.context.browser_user(request, call).await {
                        Ok(user) => user,
                        Err(_) => return self.unavailable(request),
                    },
                };
                let asked = asked.unwrap_or_default();
                let (csrf, cookie) = self.context.form_token(request);
                let pages = self.context.pages.of(request);
                let form = FormData {
                    action: self.action(request),
                    client: Some(pages.client(client_name, &scopes, None)),
                    request: None,
                    user_code: Some(grouped(&normalize(typed))),
                    user: user.as_ref().map(|user| user.grants.user.to_string()),
                    account: user.map(|user| user.email),
                    csrf,
                    proof: asked.proof,
                    email: asked.email,
                };
                let page = Page {
                    title: pages.text("title-device"),
                    is_error: asked.message.is_some(),
                    message: asked.message,
                    form: Some(form),
                };
                pages.render(StatusCode::OK, &page, None, cookie)
            }
            Err(Failure::Refused(_)) => self.no_such_code(request),
            Err(_) => self.unavailable(request),
        }
    }

    fn no_such_code(&self, request: &Request) -> BrowserResponse {
        self.code_page(request, "", Some(self.context.pages.of(request).text("no-such-code")))
    }

    fn refused(&self, request: &Request, refused: &AttemptRefused) -> BrowserResponse {
        match refused {
            AttemptRefused::TooEarly(secs) => {
                let pages = self.context.pages.of(request);
                let message = pages.text_with("too-many-codes", &[("time", pages.wait(*secs))]);
                self.code_page(request, "", Some(message))
            }
            AttemptRefused::Unavailable(_) => self.unavailable(request),
        }
    }

    /// The page for a request that is no form of ours. `why` is the key of a text.
    fn malformed(&self, request: &Request, why: &str) -> BrowserResponse {
        let mut response = self.code_page(request, "", Some(self.context.pages.of(request).text(why)));
        if let BrowserResponse::Page { status, .. } = &mut response {
            *status = StatusCode::BAD_REQUEST;
        }
        response
    }

    fn code_page(&self, request: &Request, typed: &str, message: Option<String>) -> BrowserResponse {
        let (csrf, cookie) = self.context.form_token(request);
        let pages = self.context.pages.of(request);
        let short: String = typed.chars().take(20).collect();
        let form =
            FormData { action: self.action(request), user_code: Some(short), csrf, ..FormData::default() };
        let page = Page {
            title: pages.text("title-device"),
            is_error: message.is_some(),
            message,
            form: Some(form),
        };
        pages.render(StatusCode::OK, &page, None, cookie)
    }

    /// A page without a form. `title` and `message` are keys of texts.
    fn notice(&self, request: &Request, title: &str, message: &str) -> BrowserResponse {
        self.context.pages.of(request).notice(StatusCode::OK, title, message)
    }

    fn unavailable(&self, request: &Request) -> BrowserResponse {
        let pages = self.context.pages.of(request);
        pages.notice(StatusCode::SERVICE_UNAVAILABLE, "try-again", "unavailable")
    }

    fn action(&self, request: &Request) -> String {
        self.context.pages.of(request).action(format!("{}/oauth/device", self.context.public_url))
    }

    fn tag(&self, typed: &str) -> String {
        self.context.user_codes.tag(&[&normalize(typed)])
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
