//! Registering, signing in and out, and the account page.

use contracts::reservations::Status;
use contracts::users::{AddPasskey, EnableSecondFactor, ListAccounts, NewPasskey};
use gallery::{EMAIL, PASSWORD};
use poem::http::StatusCode;

use crate::browser::{Browser, assert_well_formed, escape};
use crate::site::Site;
use crate::steps::{book, sign_in, to_checkout};

#[tokio::test]
async fn registration_and_reset_do_not_reveal_accounts() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let page = browser.get("/sign-up").await;
    let csrf = page.hidden("csrf");
    let bad = browser
        .post("/sign-up", &[("csrf", &csrf), ("name", ""), ("email", "x"), ("password", "short")])
        .await;
    assert!(
        bad.has("Please fill this in")
            && bad.has("Must be an email address")
            && bad.has("at least 10 characters")
    );
    let mut bodies = Vec::new();
    for email in [EMAIL, "unknown@analytical.example"] {
        let seen = browser.post("/password-reset", &[("csrf", &csrf), ("email", email)]).await;
        bodies.push(browser.follow(&seen).await.body);
    }
    assert_eq!(bodies[0], bodies[1]);
    let seen = browser
        .post(
            "/sign-up",
            &[("csrf", &csrf), ("name", "Ada"), ("email", EMAIL), ("password", "a long sentence")],
        )
        .await;
    assert!(browser.follow(&seen).await.has("Check your email"));
}

#[tokio::test]
async fn only_the_user_of_an_account_verifies_its_address() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let token = format!("{}.1795435200.abc.def", domain::UserId(7));
    let opened = browser.get(&format!("/verify-email?token={token}")).await;
    assert_eq!(opened.status, StatusCode::SEE_OTHER);
    let csrf = browser.get("/sign-in").await.hidden("csrf");
    let pressed = browser.post("/verify-email", &[("csrf", &csrf), ("token", &token)]).await;
    assert!(pressed.has("This link is for another account"));
}

#[tokio::test]
async fn signing_in_redirects_to_local_paths_only() {
    let site = Site::start().await;
    for (next, expected) in [
        ("/account", "/account"),
        ("", "/bookings"),
        ("//evil.example", "/bookings"),
        ("https://evil.example/", "/bookings"),
        ("/\\evil", "/bookings"),
    ] {
        let mut browser = site.browser();
        let page = browser.get(&format!("/sign-in?next={}", escape(next))).await;
        let wrong = browser
            .post(
                "/sign-in",
                &[("csrf", &page.hidden("csrf")), ("email", EMAIL), ("password", "wrong"), ("next", next)],
            )
            .await;
        assert!(
            wrong.has("The email address or password is incorrect")
                && wrong.has(EMAIL)
                && !wrong.has("value=\"wrong\"")
        );
        let right =
            [("csrf", &*page.hidden("csrf")), ("email", EMAIL), ("password", PASSWORD), ("next", next)];
        let seen = browser.post("/sign-in", &right).await;
        assert_eq!((seen.status, seen.location.as_str()), (StatusCode::SEE_OTHER, expected), "{next}");
    }
}

#[tokio::test]
async fn the_account_page_requires_sign_in() {
    let site = Site::start().await;
    let mut browser = site.browser();
    assert_eq!(browser.get("/account").await.location, "/sign-in?next=%2Faccount");
    let page = browser.get("/sign-in").await;
    let form = page.hidden("csrf");
    browser.post("/sign-in", &[("csrf", &form), ("email", EMAIL), ("password", PASSWORD)]).await;
    assert_eq!(
        browser.post("/account", &[("csrf", &form), ("name", "A")]).await.status,
        StatusCode::FORBIDDEN,
        "forms from before the sign-in are refused"
    );
    let account = browser.get("/account").await;
    assert_well_formed(&account, "/account");
    assert!(account.has("Ada Lovelace") && account.has("not verified yet") && account.has("Sign out"));
    for text in
        ["Firefox on Linux", "This browser", "Safari on iPhone", "Trip Planner", "See your reservations"]
    {
        assert!(account.has(text), "{text}: {}", account.body);
    }
    let empty = browser.post("/account", &[("csrf", &account.hidden("csrf")), ("name", " ")]).await;
    assert!(empty.has("Please fill this in"));
    let csrf = account.hidden("csrf");
    let close = async |browser: &mut Browser, password: &str| {
        browser.post("/account/close", &[("csrf", &*csrf), ("close-password", password)]).await
    };
    for (password, error) in
        [("", "Please fill this in"), ("wrong", "Incorrect password. Your account has not been closed.")]
    {
        let open = close(&mut browser, password).await;
        assert!(open.has(error), "{password}");
        assert_well_formed(&open, "/account/close");
    }
    let change = async |browser: &mut Browser, email: &str, password: &str| {
        let fields = [("csrf", &*csrf), ("new-email", email), ("email-password", password)];
        browser.post("/account/email", &fields).await
    };
    let wrong = change(&mut browser, "ada@new.example", "wrong").await;
    assert!(wrong.has("Incorrect password.") && wrong.has("ada@new.example"));
    assert!(change(&mut browser, "ada", PASSWORD).await.has("Must be an email address"));
    let asked = change(&mut browser, "ada@new.example", PASSWORD).await;
    assert_eq!((asked.status, asked.location.as_str()), (StatusCode::SEE_OTHER, "/account"));
    assert!(browser.get("/account").await.has("We have sent you an email with a link."));
    let out = browser.post("/sign-out", &[("csrf", &account.hidden("csrf"))]).await;
    assert_eq!(out.location, "/");
    assert!(browser.get("/").await.has("You have signed out."));
    assert!(!browser.get("/").await.has("You have signed out."), "shown once");
}

#[tokio::test]
async fn signing_out_forgets_the_bookings_of_the_browser() {
    for way_out in ["/sign-out", "/account/close"] {
        let site = Site::start().await;
        let mut browser = site.browser();
        // One booking made in this browser, and one opened with its link.
        let checkout = to_checkout(&mut browser).await;
        let paying = book(&mut browser, &checkout, "Ada", "a@b.example", "pm_card_visa").await;
        let made = browser.get(&paying.location).await.location;
        let opened = site.book(Status::CheckedIn).await;
        browser.get(&format!("/bookings/{opened}?key={}", site.tag(opened).await)).await;
        sign_in(&mut browser, EMAIL, "/account").await;
        let before = browser.cookie.clone();
        let list = browser.get("/bookings").await;
        for path in [&made, &format!("/bookings/{opened}")] {
            let number = path.rsplit('/').next().unwrap();
            assert!(list.has(number), "{path}");
            assert_eq!(browser.get(path).await.status, StatusCode::OK, "{path}");
        }
        let account = browser.get("/account").await;
        let fields = [("csrf", &*account.hidden("csrf")), ("close-password", PASSWORD)];
        let out = browser.post(way_out, &fields).await;
        assert_eq!(out.location, "/", "{way_out}");
        for path in [&made, &format!("/bookings/{opened}")] {
            assert_eq!(browser.get(path).await.status, StatusCode::NOT_FOUND, "{way_out}: {path}");
        }
        assert!(browser.get("/bookings").await.has("No bookings yet"), "{way_out}");
        // A copy of the earlier cookie does not open the link either: the store has forgotten it.
        let mut copy = Browser { cookie: before, ..site.browser() };
        let stale = copy.get(&format!("/bookings/{opened}")).await;
        assert_eq!(stale.status, StatusCode::NOT_FOUND, "{way_out}");
    }
}

#[tokio::test]
async fn the_password_alone_does_not_change_the_ways_into_an_account_with_a_passkey() {
    let site = Site::start().await;
    let accounts = site.as_administrator(ListAccounts { after: None, limit: 100, changed_after: None }).await;
    let manager = accounts.into_iter().find(|account| account.email == gallery::STAFF_EMAIL).unwrap();
    let passkey = NewPasskey { credential: vec![1], key: vec![1], algorithm: -7, name: String::new() };
    site.as_ui(AddPasskey { user: manager.id, passkey }).await;
    let mut browser = site.browser();
    sign_in(&mut browser, &manager.email, "/account").await;
    let csrf = browser.get("/account").await.hidden("csrf");
    let fields = [
        ("csrf", &*csrf),
        ("new-email", "thief@inn.example"),
        ("email-password", PASSWORD),
        ("passkey-password", PASSWORD),
        ("credential", "AQ"),
    ];
    for form in ["passkeys", "passkeys/remove", "email", "password", "two-step"] {
        let path = format!("/account/{form}");
        let location = browser.post(&path, &fields).await.location;
        assert!(location.starts_with("/sign-in?again=1"), "{path}: {location}");
        assert!(browser.get(&location).await.has("sign in again with your passkey"));
    }
}

#[tokio::test]
async fn a_code_for_the_machines_clock_signs_in_while_that_clock_is_in_doubt() {
    let site = Site::start().await;
    let accounts = site.as_administrator(ListAccounts { after: None, limit: 100, changed_after: None }).await;
    let user = accounts.into_iter().find(|account| account.email == gallery::STAFF_EMAIL).unwrap().id;
    let app = token::TotpSecret::generate();
    let secret = site.key().wrap_totp_secret(&app);
    site.as_ui(EnableSecondFactor { user, secret, step: 1, recovery: Vec::new() }).await;
    let mut browser = site.browser();
    let page = sign_in(&mut browser, gallery::STAFF_EMAIL, "/account").await;
    let (csrf, proof) = (page.hidden("csrf"), page.hidden("proof"));
    let code = app.code(protocol::clock::doubtful_time().unwrap());
    let fields = [("csrf", &*csrf), ("proof", &proof), ("code", &code), ("next", "/account")];
    assert_eq!(browser.post("/sign-in/code", &fields).await.location, "/account");
}

#[tokio::test]
async fn a_passkey_challenge_is_valid_only_in_the_browser_that_got_it() {
    let site = Site::start().await;
    let (mut victim, mut thief) = (site.browser(), site.browser());
    let challenge = victim.get("/sign-in").await.hidden("challenge");
    let answer = async |browser: &mut Browser| {
        let csrf = browser.get("/sign-in").await.hidden("csrf");
        let fields = [("csrf", &*csrf), ("challenge", &challenge), ("credential", "AQ")];
        browser.post("/sign-in/passkey", &fields).await
    };
    // The passkey is looked up only after the challenge was accepted.
    assert!(answer(&mut victim).await.has("Passkey not recognised"));
    assert!(
        answer(&mut thief).await.has("We could not sign you in"),
        "another browser's challenge was accepted"
    );
}

#[tokio::test]
async fn a_user_changes_the_password_with_the_current_one_and_is_signed_out_everywhere() {
    const NEW: &str = "another long sentence";
    let site = Site::start().await;
    let (mut browser, mut other) = (site.browser(), site.browser());
    sign_in(&mut browser, EMAIL, "/account").await;
    sign_in(&mut other, EMAIL, "/account").await;
    let csrf = browser.get("/account").await.hidden("csrf");
    let mut change = async |current: &str, new: &str| {
        let fields = [("csrf", &*csrf), ("current-password", current), ("new-password", new)];
        browser.post("/account/password", &fields).await
    };
    for (current, new, error) in [
        ("wrong", NEW, "Incorrect password."),
        (PASSWORD, "short", "The password must"),
        (PASSWORD, EMAIL, "The password must"),
    ] {
        let refused = change(current, new).await;
        assert!(refused.has(error) && refused.has("aria-invalid"), "{new}: {}", refused.status);
        assert_well_formed(&refused, "/account/password");
    }
    assert_eq!(change(PASSWORD, NEW).await.location, "/sign-in?next=%2Faccount");
    let page = browser.get("/sign-in").await;
    assert!(page.has("Your password has been changed."));
    assert!(other.get("/account").await.location.starts_with("/sign-in"));
    assert!(sign_in(&mut site.browser(), EMAIL, "").await.has("password is incorrect"));
    let fields = [("csrf", &*page.hidden("csrf")), ("email", EMAIL), ("password", NEW), ("next", "/account")];
    assert_eq!(browser.post("/sign-in", &fields).await.location, "/account");
}
