//! Steps that several tests share.

use gallery::PASSWORD;
use poem::http::StatusCode;

use crate::browser::{Browser, Seen, assert_well_formed, escape};
use crate::site::Site;

/// Goes from a hotel's page to the checkout of its first offer.
pub async fn to_checkout(browser: &mut Browser) -> Seen {
    let hotel = browser.get(&format!("/hotels/{}", gallery::hotel(0))).await;
    assert_eq!(hotel.status, StatusCode::OK);
    let offer = hotel.hidden("offer");
    let checkout = browser.get(&format!("/checkout?offer={offer}")).await;
    assert_eq!(checkout.status, StatusCode::OK, "{}", checkout.body);
    assert_well_formed(&checkout, "/checkout");
    checkout
}

/// Submits the checkout form.
pub async fn book(browser: &mut Browser, checkout: &Seen, name: &str, email: &str, card: &str) -> Seen {
    let (csrf, offer, once) = (checkout.hidden("csrf"), checkout.hidden("offer"), checkout.hidden("once"));
    let fields = [
        ("csrf", csrf.as_str()),
        ("offer", &offer),
        ("once", &once),
        ("booked", &checkout.hidden("booked")),
        ("name", name),
        ("email", email),
        ("payment_method", card),
    ];
    browser.post("/checkout/book", &fields).await
}

/// Submits the payment form of `page` to `path`.
pub async fn pay(browser: &mut Browser, path: &str, page: &Seen, card: &str) -> Seen {
    let [csrf, once, expected] = ["csrf", "once", "expected"].map(|name| page.hidden(name));
    let fields = [("csrf", &*csrf), ("once", &once), ("expected", &expected), ("payment_method", card)];
    browser.post(path, &fields).await
}

/// The six digits that were mailed to a guest.
pub fn mailed_code(site: &Site, email: &str) -> String {
    let mail =
        test_support::read_mails(site.mails()).into_iter().find(|mail| mail.to.contains(email)).unwrap();
    mail.text.split(|one: char| !one.is_ascii_digit()).find(|digits| digits.len() == 6).unwrap().to_owned()
}

/// Signs in to a sample account.
pub async fn sign_in(browser: &mut Browser, email: &str, next: &str) -> Seen {
    let page = browser.get(&format!("/sign-in?next={}", escape(next))).await;
    let csrf = page.hidden("csrf");
    let fields = [("csrf", &*csrf), ("email", email), ("password", PASSWORD), ("next", next)];
    browser.post("/sign-in", &fields).await
}
