//! The context of one request: session, locale, form checks and responses.

use std::collections::BTreeMap;
use std::str::FromStr;
use std::sync::Arc;
use std::time::Duration;

use contracts::search::{ListFewHotels, Photo};
use domain::{Currency, Hotel, HotelId};
use edge::{Caller, ClientAddress};
use group::{Call, Client};
use language::Language;
use poem::http::{HeaderMap, HeaderValue, Method, StatusCode, Uri, header};
use poem::{FromRequest, Request, RequestBody, Response};
use protocol::Timestamp;
use render::Data;
use serde::de::DeserializeOwned;

use crate::kit::brand::{self, Brand};
use crate::kit::choice::{self, Choice};
use crate::kit::dependencies::Site;
use crate::kit::error::PageError;
use crate::kit::format::Locale;
use crate::kit::frame::{InlineStyles, LanguageLink, PageFrame};
use crate::kit::session::{Flash, Session};
use crate::kit::{Fields, View, text};

/// How long a page waits for a service.
const CALL_TIMEOUT: Duration = Duration::from_secs(8);
/// How long it waits for the brand of the server.
const BRAND_TIMEOUT: Duration = Duration::from_millis(300);

/// The longest target of a redirect, in bytes. The address of a checkout contains its offer.
const PATH_BYTES_MAX: usize = 8_000;

/// The context of one request.
#[derive(Clone)]
pub(crate) struct PageContext {
    pub site: Arc<Site>,
    pub session: Session,
    /// The request had no session cookie.
    pub is_new_session: bool,
    pub locale: Locale,
    /// The languages of the visitor (ISO 639-1): that of the page, then those of the browser.
    pub languages: Vec<String>,
    pub address: ClientAddress,
    /// Browser and system, as in `Firefox on Linux`.
    pub browser: String,
    pub now: Timestamp,
    /// The time at the hotel that the page is about. It differs from `now` if the hotel has a test clock.
    pub hotel_now: Timestamp,
    /// The currency of the amounts in forms: that of the hotel that the page is about.
    pub currency: Currency,
    /// The brand of the hotel that the page is about.
    brand: Option<Brand>,
    caller: Caller,
    uri: Uri,
    /// The parameters of the route, such as `hotel` for `/desk/:hotel`.
    params: BTreeMap<String, String>,
    /// The address of the page that led here.
    referrer: Option<Uri>,
    /// The page can be opened again in another language. A page that answers a form cannot.
    is_link: bool,
    is_posted: bool,
    /// The language was selected with this request, so the response sets its cookie.
    new_language: Option<Choice>,
    /// Whether this page for staff is offered in the languages of guests too.
    pub has_all_languages: bool,
    /// The request comes from another site.
    cross_site: bool,
    /// The response sets the session cookie.
    set_cookie: bool,
    /// Set if the browser comes from elsewhere, and so is unlikely to have the style sheet.
    style_nonce: Option<String>,
}

/// For `edge::Server::session_user`: the id of the user who is signed in according to the request's cookie.
pub fn session_user(site: &Site, request: &Request) -> Option<String> {
    Some(open_session(site, &cookies(request.headers()), Timestamp::wall_clock())?.user?.user)
}

fn open_session(site: &Site, cookies: &str, now: Timestamp) -> Option<Session> {
    Session::of_header(&site.dependencies.sessions, cookies, now, site.secure())
}

/// HTTP/2 sends each cookie in a header of its own (RFC 9113, 8.2.3).
pub(crate) fn cookies(headers: &HeaderMap) -> String {
    let cookies = headers.get_all(header::COOKIE).iter().filter_map(|one| one.to_str().ok());
    cookies.collect::<Vec<_>>().join("; ")
}

impl PageContext {
    /// The context of a request.
    pub fn new(site: &Arc<Site>, request: &Request) -> Self {
        let now = Timestamp::wall_clock();
        let text =
            |name: header::HeaderName| request.headers().get(name).and_then(|value| value.to_str().ok());
        let cookies = cookies(request.headers());
        let session = open_session(site, &cookies, now);
        let choice = Choice::from_request(request.uri(), Some(&cookies), text(header::ACCEPT_LANGUAGE));
        let mut languages = text(header::ACCEPT_LANGUAGE).map(edge::accepted_languages).unwrap_or_default();
        let own = choice.locale.language.base_code();
        languages.retain(|language| language != own);
        languages.insert(0, own.to_owned());
        Self {
            site: Arc::clone(site),
            set_cookie: false,
            is_new_session: session.is_none(),
            session: session.unwrap_or_else(Session::new),
            locale: choice.locale,
            languages,
            address: ClientAddress::of(request),
            browser: text(header::USER_AGENT).map(super::user_agent::describe).unwrap_or_default(),
            now,
            hotel_now: now,
            currency: Currency::EUR,
            brand: None,
            caller: Caller::with_token(request, None),
            uri: request.uri().clone(),
            params: request.path_params().unwrap_or_default(),
            referrer: text(header::REFERER).and_then(|address| address.parse().ok()),
            is_link: request.method() == Method::GET,
            is_posted: request.method() == Method::POST,
            new_language: Some(choice).filter(|choice| choice.is_new),
            has_all_languages: false,
            cross_site: edge::csrf::is_cross_site(request, &site.dependencies.public_url),
            style_nonce: (request.headers().get("sec-fetch-site"))
                .filter(|origin| *origin != "same-origin")
                .map(|_| token::random_secret("")),
        }
    }

    /// Sets the session cookie with the response.
    pub fn save_session(&mut self) {
        self.set_cookie = true;
    }

    /// Shows a message on the next page. `tone` is a CSS class.
    pub fn flash(&mut self, tone: &str, text: impl Into<String>) {
        self.session.flash = Some(Flash { tone: tone.to_owned(), text: text.into() });
        self.save_session();
    }

    /// Gives the focus to the head of the next page, which reports the action by itself. A message would repeat it.
    pub fn focus_head(&mut self) {
        self.flash("", "");
    }

    /// Renews the cached brand of the server if it is due. While `search` is unavailable, the last one stays.
    pub async fn renew_brand(&self) {
        if self.site.brand.begin_renewal(self.now) {
            let call = Call { deadline: tokio::time::Instant::now() + BRAND_TIMEOUT, ..self.anonymous() };
            if let Ok(hotels) = self.site.dependencies.client.call(&call, ListFewHotels { limit: 1 }).await {
                self.site.brand.set(&hotels);
            }
        }
    }

    /// Whether the server has no other hotel than this one.
    pub fn is_only_hotel(&self, hotel: HotelId) -> bool {
        self.site.brand.get().is_some_and(|brand| brand.hotel == hotel)
    }

    /// Gives the page the brand of the hotel that it is about.
    pub fn set_brand(&mut self, hotel: &Hotel, logo: Option<&Photo>) {
        if logo.is_some() || hotel.colour.is_some() {
            let href =
                if self.is_only_hotel(hotel.id) { "/".to_owned() } else { format!("/hotels/{}", hotel.id) };
            self.brand = Some(Brand::new(hotel, logo, href));
        }
    }

    /// The client for calls to services.
    pub fn client(&self) -> &Client {
        &self.site.dependencies.client
    }

    /// Whether the request submits a form.
    pub fn is_posted(&self) -> bool {
        self.is_posted
    }

    /// The id of the request.
    pub fn request_id(&self) -> &str {
        self.caller.request_id()
    }

    /// The path of the request.
    pub fn path(&self) -> &str {
        self.uri.path()
    }

    /// The parameters in the address, also of a POST. They are not decoded, so this is for ids and keywords.
    pub fn query(&self) -> Fields {
        let pairs = self.uri.query().unwrap_or_default().split('&').filter_map(|pair| pair.split_once('='));
        Fields(pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect())
    }

    /// A parameter of the route. There is no page for one that cannot be parsed.
    pub fn param<T: FromStr>(&self, name: &str) -> Result<T, PageError> {
        self.file_param(name, "")
    }

    /// The same for the name of a file, without its extension.
    pub fn file_param<T: FromStr>(&self, name: &str, extension: &str) -> Result<T, PageError> {
        let text = self.params.get(name).and_then(|text| text.strip_suffix(extension));
        text.and_then(|text| text.parse().ok()).ok_or(PageError::NotFound)
    }

    /// A parameter that the seal of sessions has made, such as a cursor. `None` if it is absent, forged or expired.
    pub fn unseal<T: DeserializeOwned>(&self, fields: &Fields, name: &str) -> Option<T> {
        self.site.dependencies.sessions.open(fields.get(name), self.now).ok()
    }

    /// The address to return to after signing in: this page, or the one whose form it answers.
    pub fn way_back(&self) -> &str {
        let own = self.uri.path_and_query().map_or("", |own| own.as_str());
        if self.is_link { own } else { self.referrer.as_ref().map_or("", Uri::path) }
    }

    fn sign_in_address(&self) -> String {
        let is_booking = ["/search?", "/hotels/", "/checkout", "/enquire/", "/bookings/"];
        let back = self.way_back();
        match self.is_link && is_booking.iter().any(|start| back.starts_with(start)) {
            true => format!("/sign-in?next={}", super::escape(back)),
            false => "/sign-in".to_owned(),
        }
    }

    /// A call without a token.
    pub fn anonymous(&self) -> Call {
        let call = self.caller.call();
        Call { deadline: call.deadline.min(tokio::time::Instant::now() + CALL_TIMEOUT), ..call }
    }

    /// A call with this token.
    pub fn with_token(&self, token: Arc<str>) -> Call {
        Call { token: Some(token), ..self.anonymous() }
    }

    /// Checks the form token of a submitted form.
    ///
    /// # Errors
    /// [`PageError::InvalidForm`] when the token belongs to another session or the request comes from another site.
    pub fn check_form(&self, fields: &Fields) -> Result<(), PageError> {
        let token_is_valid = self.site.csrf.verify(&self.session.form_subject(), fields.get("csrf"));
        if token_is_valid && !self.cross_site { Ok(()) } else { Err(PageError::InvalidForm) }
    }

    /// A token for the forms of a page. It is bound to the session, so the cookie is set.
    fn form_token(&mut self) -> String {
        self.save_session();
        self.site.csrf.token(&self.session.form_subject())
    }

    /// A page without forms that change state.
    pub fn show<V: View>(&mut self, title: &str, view: &V) -> Result<Response, PageError> {
        // Every page of a signed-in user contains the sign-out form.
        let token = if self.session.user.is_some() { self.form_token() } else { String::new() };
        self.render(V::TEMPLATE, title, &token, Data::new(view))
    }

    /// A page with forms that change state.
    pub fn show_form<V: View>(&mut self, title: &str, view: &V) -> Result<Response, PageError> {
        let token = self.form_token();
        self.render(V::TEMPLATE, title, &token, Data::new(view))
    }

    /// A part that a script inserts into an open page. It leaves the session's notice for the next page.
    pub fn show_part<V: View>(&self, view: &V) -> Result<Response, PageError> {
        let csrf = self.site.csrf.token(&self.session.form_subject());
        let frame = PageFrame { csrf: &csrf, now: self.hotel_now, ..PageFrame::default() };
        Ok(self.html(
            self.site.renderer(self.locale).render(V::TEMPLATE, &Data::new(view).with("page", &frame))?,
        ))
    }

    /// Takes the view as `Data`, so that it is compiled once and not for each view.
    fn render(&mut self, template: &str, title: &str, csrf: &str, view: Data) -> Result<Response, PageError> {
        let flash = self.session.flash.take();
        if flash.is_some() {
            self.save_session();
        }
        let languages = if self.has_all_languages { &Language::ALL[..] } else { languages_of(template) };
        let locale = self.locale.among(languages);
        let path = self.uri.path();
        let texts = &self.site.dependencies.texts;
        let url = format!("{}{path}", self.site.dependencies.public_url);
        // Each language has an address of its own; that without a language is in the browser's.
        let canonical = match self.new_language {
            Some(choice) => format!("{url}?lang={}", choice.locale.language.code()),
            None => url.clone(),
        };
        let link = |&language: &Language| LanguageLink {
            code: language.code(),
            name: language.name(),
            href: choice::link(&self.uri, language),
        };
        let brand = self.brand.clone().or_else(|| self.site.brand.get());
        let colour = brand.as_ref().and_then(|brand| brand.colour);
        let inline_styles = self
            .style_nonce
            .as_deref()
            .map(|nonce| InlineStyles { nonce, colours: colour.map(brand::style_sheet).unwrap_or_default() });
        let frame = PageFrame {
            title,
            lang: locale.language.code(),
            direction: locale.language.direction(),
            languages: languages.iter().filter(|_| self.is_link).map(link).collect(),
            now: self.hotel_now,
            here: path.split('/').nth(1).unwrap_or_default(),
            posted: !self.is_link,
            csrf,
            once: if csrf.is_empty() { String::new() } else { token::random_secret("once_") },
            flash,
            signed_in: self.session.user.is_some(),
            sign_in: self.sign_in_address(),
            operates: self.session.user.as_ref().is_some_and(|user| user.operates),
            test: self.site.dependencies.bank.test,
            indexed: path == "/" || path.starts_with("/hotels/") || texts.paths().any(|text| text == path),
            url,
            canonical,
            texts: texts.links(),
            brand,
            inline_styles,
        };
        Ok(self.html(self.site.renderer(locale).render(template, &view.with("page", &frame))?))
    }

    fn html(&self, html: String) -> Response {
        let response = Response::builder()
            .content_type("text/html; charset=utf-8")
            .header(header::CACHE_CONTROL, "private, no-store")
            .header(header::CONTENT_SECURITY_POLICY, self.content_security_policy())
            .header(header::REFERRER_POLICY, "same-origin")
            .body(html);
        self.with_session(response)
    }

    /// The content security policy: no inline code, no inline styles without the nonce, photos over TLS, card details to the bank
    /// only. Only pages with forms have the bank's script.
    fn content_security_policy(&self) -> String {
        let bank = &self.site.dependencies.bank;
        let source = |url: &str| format!(" {}", origin(url));
        let (scripts, connections) = match (&*bank.script_url, &*bank.tokenise_url) {
            ("", "") => (String::new(), String::new()),
            ("", tokenise) => (String::new(), source(tokenise)),
            (script, _) => (source(script), source(&bank.api_url)),
        };
        // Stripe.js shows its card field and 3-D Secure in frames of these hosts.
        let frames = match scripts.as_str() {
            // The inbox shows a mail in a frame.
            _ if self.path().starts_with("/operate/inbox/") => "'self'".to_owned(),
            "" => "'none'".to_owned(),
            own => format!("{own} https://hooks.stripe.com").trim_start().to_owned(),
        };
        let styles = self.style_nonce.as_ref().map(|nonce| format!(" style-src 'self' 'nonce-{nonce}';"));
        let styles = styles.unwrap_or_default();
        format!(
            "default-src 'self';{styles} script-src 'self'{scripts}; frame-src {frames}; img-src 'self' data: https:; \
             connect-src 'self'{connections}; object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"
        )
    }

    /// Redirects to a local path (303). With a message for that page, the fragment is left out: the browser would go there instead.
    pub fn redirect(&mut self, path: &str) -> Response {
        let path = local_path(path).unwrap_or("/");
        let path =
            path.split_once('#').filter(|_| self.session.flash.is_some()).map_or(path, |(page, _)| page);
        let location = HeaderValue::from_str(path).unwrap_or(HeaderValue::from_static("/"));
        let response = Response::builder().status(StatusCode::SEE_OTHER).header(header::LOCATION, location);
        self.with_session(response.header(header::CACHE_CONTROL, "no-store").finish())
    }

    /// Redirects to a page that shows a message. See [`Self::flash`].
    pub fn redirect_with(&mut self, path: &str, tone: &str, text: impl Into<String>) -> Response {
        self.flash(tone, text);
        self.redirect(path)
    }

    /// Redirects to a page that says why nothing was done. `key` is that of a message without values.
    pub fn redirect_failed(&mut self, path: &str, key: &str) -> Response {
        self.redirect_with(path, "failed", text!(self.locale, key))
    }

    /// Adds the cookies that have changed to a response.
    pub fn with_session(&self, mut response: Response) -> Response {
        if self.set_cookie {
            let cookie =
                self.session.to_header(&self.site.dependencies.sessions, self.now, self.site.secure());
            response.headers_mut().append(header::SET_COOKIE, cookie);
        }
        if let Some(choice) = self.new_language {
            response.headers_mut().append(header::SET_COOKIE, choice.to_header(self.site.secure()));
        }
        response
    }
}

/// The languages that a page is available in.
fn languages_of(template: &str) -> &'static [Language] {
    match template {
        _ if template.starts_with("operate/console") => &[],
        _ if ["desk/", "operate/", "setup/"].iter().any(|folder| template.starts_with(folder)) => {
            &Language::STAFF
        }
        _ => &Language::ALL,
    }
}

/// The origin of a URL.
fn origin(url: &str) -> &str {
    let host = url.find("://").map_or(0, |at| at + 3);
    url[host..].find('/').map_or(url, |end| &url[..host + end])
}

/// The path, if it is local: it starts with exactly one slash and contains nothing that browsers parse as a host.
pub(crate) fn local_path(path: &str) -> Option<&str> {
    let plain = path.bytes().all(|byte| byte.is_ascii_graphic() && byte != b'\\');
    (plain && path.starts_with('/') && !path.starts_with("//") && path.len() <= PATH_BYTES_MAX)
        .then_some(path)
}

impl<'a> FromRequest<'a> for PageContext {
    async fn from_request(request: &'a Request, _body: &mut RequestBody) -> poem::Result<Self> {
        let site = request.data::<Arc<Site>>().ok_or_else(|| PageError::Internal("no site".into()))?;
        let context = Self::new(site, request);
        context.renew_brand().await;
        Ok(context)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_local_paths_are_redirect_targets() {
        for good in ["/", "/bookings", "/search?city=Z%C3%BCrich&x=1"] {
            assert_eq!(local_path(good), Some(good));
        }
        for bad in
            ["", "bookings", "//evil.example", "/\\evil.example", "https://evil.example", "/a b", "/\n", "/é"]
        {
            assert_eq!(local_path(bad), None, "{bad}");
        }
    }
}
