//! Access: secret links, staff, operators, and forged forms.

use contracts::reservations::Status;
use gallery::{EMAIL, STAFF_EMAIL};
use poem::Request;
use poem::http::StatusCode;

use crate::browser::{assert_well_formed, escape};
use crate::site::Site;
use crate::steps::{pay, sign_in, to_checkout};

#[tokio::test]
async fn the_secret_link_opens_a_booking_and_the_session_remembers_it() {
    let site = Site::start().await;
    let id = site.book(Status::Confirmed).await;
    let tag = site.tag(id).await;
    let other = site.book(Status::CheckedIn).await;
    let mut browser = site.browser();
    assert_eq!(browser.get(&format!("/bookings/{id}")).await.status, StatusCode::NOT_FOUND);
    for key in ["x".to_owned(), tag.to_uppercase() + "a", site.tag(other).await] {
        assert_eq!(
            browser.get(&format!("/bookings/{id}?key={key}")).await.status,
            StatusCode::NOT_FOUND,
            "{key}"
        );
        assert_eq!(
            browser.get(&format!("/bookings/{id}/qr.svg?key={key}")).await.status,
            StatusCode::NOT_FOUND,
            "{key}"
        );
    }
    // The sample bookings were made by an OAuth client.
    assert!(browser.get(&format!("/bookings/{id}?key={tag}")).await.has("Your stay in Paris is confirmed"));
    for file in ["confirmation.pdf", "receipt.pdf", "calendar.ics"] {
        let mut scanner = site.browser();
        let seen = scanner.get(&format!("/bookings/{id}/{file}?key={tag}")).await;
        assert_eq!(seen.status, StatusCode::OK, "{file}");
    }
    assert!(
        browser.get(&format!("/bookings/{id}")).await.has("Your stay in Paris is confirmed"),
        "the session remembers the booking"
    );
    assert!(browser.get("/bookings").await.has("Grand Hôtel Mirabeau"));
    assert_eq!(browser.get(&format!("/bookings/{id}/qr.svg?key={tag}")).await.status, StatusCode::OK);
    let short = site.browser().get(&format!("/b/{id}/{tag}")).await;
    assert_eq!(short.location, format!("/bookings/{id}?key={tag}"));
}

#[tokio::test]
async fn the_bearer_of_a_link_cancels_the_booking_and_pays_for_a_hold() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let (held, confirmed) = (site.book(Status::Held).await, site.book(Status::Confirmed).await);
    let form = browser.get(&format!("/bookings/{held}/pay?key={}", site.tag(held).await)).await;
    let paying = pay(&mut browser, &format!("/bookings/{held}/pay"), &form, "pm_card_visa").await;
    let done = browser.get(&paying.location).await;
    assert_eq!(done.location, format!("/bookings/{held}"), "{}", done.body);
    assert!(browser.get(&done.location).await.has("is paid and confirmed"));

    let cancel =
        browser.get(&format!("/bookings/{confirmed}/cancel?key={}", site.tag(confirmed).await)).await;
    let fields = [("csrf", &*cancel.hidden("csrf")), ("expected", &cancel.hidden("expected"))];
    let gone = browser.post(&format!("/bookings/{confirmed}/cancel"), &fields).await;
    assert!(browser.get(&gone.location).await.has("This booking is cancelled"));
}

#[tokio::test]
async fn a_new_link_closes_the_booking_for_those_who_have_an_earlier_one() {
    let site = Site::start().await;
    let id = site.book(Status::Confirmed).await;
    let first = site.tag(id).await;
    let (mut guest, mut other) = (site.browser(), site.browser());
    let page = guest.get(&format!("/bookings/{id}?key={first}")).await;
    assert_well_formed(&page, "booking");
    assert!(page.has("Send a new link") && !page.has("Deactivate old links"), "{}", page.body);
    assert_eq!(other.get(&format!("/bookings/{id}?key={first}")).await.status, StatusCode::OK);
    let links = format!("/bookings/{id}/links");
    let send = [("csrf", &*page.hidden("csrf")), ("do", "send")];
    assert_eq!(guest.post(&links, &[("do", "send")]).await.status, StatusCode::FORBIDDEN);
    assert_eq!(guest.post(&links, &[send[0], ("do", "x")]).await.status, StatusCode::BAD_REQUEST);
    let sent = guest.post(&links, &send).await;
    let sent = guest.follow(&sent).await;
    assert_well_formed(&sent, "link sent");
    assert!(sent.has("We have emailed you a new link"), "{}", sent.body);
    assert_ne!(site.tag(id).await, first);
    for browser in [&mut guest, &mut other] {
        for path in [format!("/bookings/{id}"), format!("/bookings/{id}?key={first}")] {
            let closed = browser.get(&path).await;
            assert_eq!(closed.status, StatusCode::GONE, "{path}");
            assert!(closed.has("This link no longer works"), "{}", closed.body);
        }
        let qr = browser.get(&format!("/bookings/{id}/qr.svg?key={first}")).await;
        assert_eq!(qr.status, StatusCode::NOT_FOUND);
        assert!(browser.get("/bookings").await.has("No bookings yet"));
    }
    let page = guest.get(&format!("/bookings/{id}?key={}", site.tag(id).await)).await;
    assert!(page.has("Your stay in Paris is confirmed"));
    // A second one within a minute: the page says so, and the link stays.
    let again = guest.post(&links, &[("csrf", &*page.hidden("csrf")), ("do", "send")]).await;
    let page = guest.get(&again.location).await;
    assert!(
        page.has("less than a minute ago") && page.has("Your stay in Paris is confirmed"),
        "{}",
        page.body
    );
}

#[tokio::test]
async fn staff_signs_in_to_the_booking_and_never_gets_the_guests_link() {
    let site = Site::start().await;
    let id = site.book(Status::Confirmed).await;
    let mut browser = site.browser();
    let booking = format!("/bookings/{id}");
    let closed = browser.get(&booking).await;
    assert_eq!(closed.status, StatusCode::NOT_FOUND);
    assert_well_formed(&closed, "a booking without access");
    let sign_in_link = format!("/sign-in?next={}", escape(&booking));
    assert!(closed.has("Booking not found") && closed.has("sign-in?next="), "{}", closed.body);
    // The link in the hotel's mail.
    let seen = sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    assert_eq!(seen.location, booking);
    assert_eq!(browser.get(&sign_in_link).await.location, booking, "a signed-in user goes straight there");
    let page = browser.get(&booking).await;
    assert_well_formed(&page, "booking for staff");
    for text in ["Booking for Ada Lovelace", "mailto:ada@analytical.example", "Send the guest a new link"] {
        assert!(page.has(text), "{text}: {}", page.body);
    }
    for text in ["key=", site.tag(id).await.as_str(), "qr.svg", "Your booking is paid"] {
        assert!(!page.has(text), "{text}: {}", page.body);
    }
    let cancel = browser.get(&format!("{booking}/cancel")).await;
    assert_well_formed(&cancel, "cancelling by staff");
    assert!(cancel.has("the guest gets a full refund"), "{}", cancel.body);
    let before = site.tag(id).await;
    let off =
        browser.post(&format!("{booking}/links"), &[("csrf", &*page.hidden("csrf")), ("do", "revoke")]).await;
    assert!(browser.get(&off.location).await.has("no longer work"));
    assert_ne!(site.tag(id).await, before);
    // Somebody else's account does not see it.
    let mut other = site.browser();
    assert_eq!(sign_in(&mut other, EMAIL, &booking).await.location, booking);
    let closed = other.get(&booking).await;
    assert_eq!(closed.status, StatusCode::NOT_FOUND);
    assert!(!closed.has("sign-in?next="), "a signed-in user is not asked to sign in");
}

#[tokio::test]
async fn the_operators_page_opens_for_everybody_and_only_operators_get_a_token() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let page = browser.get("/operate").await;
    assert_well_formed(&page, "the operator console");
    assert!(page.has("type=\"module\"") && !page.has("data-csrf"), "{}", page.body);
    let refused = browser.post("/operate/token", &[]).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN, "without a form token");

    // Staff of a hotel, who may not operate the cluster.
    sign_in(&mut browser, STAFF_EMAIL, "/operate").await;
    let page = browser.get("/operate").await;
    assert!(page.has("data-csrf"), "{}", page.body);
    assert!(!browser.get("/account").await.has("href=\"/operate\""));
    let refused = browser.post("/operate/token", &[("csrf", &*page.hidden("csrf"))]).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN);
    assert!(refused.has("no role for operating the system"), "{}", refused.body);
}

#[tokio::test]
async fn forms_of_other_sites_and_sessions_are_refused() {
    let site = Site::start().await;
    let (mut browser, mut other) = (site.browser(), site.browser());
    let checkout = to_checkout(&mut browser).await;
    let stolen = to_checkout(&mut other).await;
    let offer = checkout.hidden("offer");
    let (good, foreign) = (checkout.hidden("csrf"), stolen.hidden("csrf"));
    for csrf in ["", "x", foreign.as_str()] {
        let fields = [
            ("csrf", csrf),
            ("offer", offer.as_str()),
            ("once", "once_0123456789abcdefghij"),
            ("name", "A"),
            ("email", "a@b.example"),
            ("payment_method", "pm_card_visa"),
        ];
        let seen = browser.post("/checkout/book", &fields).await;
        assert_eq!(seen.status, StatusCode::FORBIDDEN);
        assert_well_formed(&seen, "forged");
    }
    for path in [
        "/sign-in",
        "/sign-up",
        "/sign-out",
        "/password-reset",
        "/reset-password",
        "/verify-email",
        "/account",
        "/account/email",
        "/account/close",
        "/account/sessions",
        "/account/passkeys",
        "/account/passkeys/remove",
        "/sign-in/passkey",
        "/account/two-step",
        "/account/two-step/off",
        "/sign-in/code",
    ] {
        assert_eq!(
            browser.post(path, &[("email", "a@b.example")]).await.status,
            StatusCode::FORBIDDEN,
            "{path}"
        );
    }
    let request = Request::builder()
        .method(poem::http::Method::POST)
        .uri_str("/sign-in")
        .content_type("application/x-www-form-urlencoded");
    let seen = browser
        .send(request.header("sec-fetch-site", "cross-site"), format!("csrf={good}&email=a&password=b"))
        .await;
    assert_eq!(seen.status, StatusCode::FORBIDDEN);
    assert_eq!(site.bookings_made().await, 0);
    for forged in ["v4.local.AAAA", "nonsense"] {
        assert_eq!(browser.get(&format!("/checkout?offer={forged}")).await.status, StatusCode::BAD_REQUEST);
    }
}
