//! Sign-in with a password and a code on the consent pages, and the form tokens of these pages.

use edge::csrf::is_cross_site;
use edge::{ClientAddress, Parameters};
use group::Call;
use poem::Request;
use poem::http::header;
use visitor::browser_session::prefix;
use visitor::sign_in::{PasswordStep, SignInError, SignedIn};

use super::Context;
use super::pages::LocalPages;

/// The session cookie that binds a form to a browser: a random value.
const COOKIE: &str = "auberge_form";

/// The message on the page for a failed sign-in.
fn message(pages: &LocalPages<'_>, error: &SignInError) -> String {
    match error {
        SignInError::WrongPassword => pages.text("wrong-password"),
        SignInError::WrongCode => pages.text("wrong-code"),
        SignInError::Expired => pages.text("password-again"),
        SignInError::TooEarly(secs) => pages.text_with("too-many-attempts", &[("time", pages.wait(*secs))]),
        SignInError::Unavailable(_) => pages.text("unavailable"),
    }
}

/// The next step of a form, if the user is not signed in yet.
#[derive(Debug, Clone, Default)]
pub(super) struct Asked {
    pub message: Option<String>,
    /// With a proof of the password, the form asks for a code.
    pub proof: Option<String>,
    /// The address as typed.
    pub email: String,
}

impl Context {
    /// Signs in with the password or the code in a form. The error is the form's next step.
    pub(super) async fn sign_in(
        &self,
        request: &Request,
        call: &Call,
        form: &Parameters,
    ) -> Result<SignedIn, Asked> {
        let field = |name| form.get(name).unwrap_or_default();
        let pages = self.pages.of(request);
        let email = field("email").to_owned();
        if let Some(proof) = form.get("proof") {
            return self.sign_ins.code(call, proof, field("code")).await.map_err(|error| {
                let again = matches!(error, SignInError::Expired);
                let proof = (!again).then(|| proof.to_owned());
                Asked { message: Some(message(&pages, &error)), proof, email }
            });
        }
        let address = ClientAddress::of(request);
        match self.sign_ins.password(call, &email, field("password"), address).await {
            Ok(PasswordStep::Complete(signed_in)) => Ok(signed_in),
            Ok(PasswordStep::CodeNeeded(proof)) => Err(Asked { message: None, proof: Some(proof), email }),
            Err(error) => Err(Asked { message: Some(message(&pages, &error)), proof: None, email }),
        }
    }

    /// A form token, and the cookie to set if the browser does not have one.
    pub(super) fn form_token(&self, request: &Request) -> (String, Option<String>) {
        match form_cookie(request, self.is_secure()) {
            Some(session) => (self.csrf.token(session), None),
            None => {
                let session = ::token::random_secret("");
                // `Lax`, because the cookie must be sent when a client's site redirects the browser here; otherwise a
                // second tab would replace the cookie. The form token protects against other sites.
                let (prefix, secure) =
                    (prefix(self.is_secure()), if self.is_secure() { "; Secure" } else { "" });
                let cookie = format!("{prefix}{COOKIE}={session}; Path=/; HttpOnly; SameSite=Lax{secure}");
                (self.csrf.token(&session), Some(cookie))
            }
        }
    }

    pub(super) fn is_secure(&self) -> bool {
        self.public_url.starts_with("https:")
    }

    /// Whether a form was rendered for this browser.
    pub(super) fn is_our_form(&self, request: &Request, form: &Parameters) -> bool {
        let session = form_cookie(request, self.is_secure());
        let held =
            session.zip(form.get("csrf")).is_some_and(|(session, token)| self.csrf.verify(session, token));
        held && !is_cross_site(request, &self.public_url)
    }
}

fn form_cookie(request: &Request, is_secure: bool) -> Option<&str> {
    let cookies = request.headers().get_all(header::COOKIE).iter().filter_map(|value| value.to_str().ok());
    let mut pairs = cookies.flat_map(|line| line.split(';')).filter_map(|pair| pair.trim().split_once('='));
    pairs
        .find(|(name, value)| name.strip_prefix(prefix(is_secure)) == Some(COOKIE) && value.len() == 43)
        .map(|(_, value)| value)
}
