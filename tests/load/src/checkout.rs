//! A guest books through the pages.

use std::sync::Arc;

use hyper::header::{COOKIE, HeaderValue, LOCATION, SET_COOKIE};

use super::http::{Response, encoded};
use super::journey::built;
use super::work::{Why, Worker};

const GUEST: &str = "name=Load+Guest&email=guest%40load.example&payment_method=pm_card_visa&booked=0";

impl Worker {
    /// Succeeds when the room is held and its payment has started.
    pub(super) async fn checkout(&mut self) -> Result<(), Why> {
        let shared = Arc::clone(&self.shared);
        let (site, offer) = (&shared.plan.site, &shared.plan.offers[self.below(shared.plan.offers.len())]);

        let page =
            self.send(Some("page"), built(site.get(&format!("/checkout?offer={offer}"), None))?).await?;
        let no_form = || Why::failed("no checkout form");
        let cookie = cookie(page).ok_or_else(no_form)?;
        let (csrf, once) = hidden(page, "csrf").zip(hidden(page, "once")).ok_or_else(no_form)?;

        let form = format!("{GUEST}&offer={offer}&csrf={csrf}&once={once}");
        let mut request =
            built(site.post("/checkout/book", None, "application/x-www-form-urlencoded", form))?;
        request.headers_mut().insert(COOKIE, cookie);
        match self.send(Some("submit"), request).await?.headers.get(LOCATION) {
            Some(location) if location.as_bytes().ends_with(b"/paying") => Ok(()),
            _ => Err(Why::failed("turned away: sold out, or over a limit for guests")),
        }
    }
}

/// The session that the page has started.
fn cookie(page: Response<'_>) -> Option<HeaderValue> {
    page.headers.get(SET_COOKIE)?.to_str().ok()?.split(';').next()?.parse().ok()
}

/// The value of a hidden field, encoded for a form.
fn hidden(page: Response<'_>, name: &str) -> Option<String> {
    let (_, rest) = str::from_utf8(page.body).ok()?.split_once(&format!(r#"name="{name}" value=""#))?;
    Some(encoded(rest.split_once('"')?.0))
}
