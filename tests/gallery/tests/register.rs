//! The guest register: online check-in, the desk's form and sheets, and the list of a period.

use contracts::reservations::{CheckIn, GetManagedHotel, Precondition, PutHotel, Status};
use gallery::STAFF_EMAIL;
use poem::http::StatusCode;

use crate::browser::{Browser, Seen, assert_well_formed};
use crate::site::Site;
use crate::steps::sign_in;

async fn open(browser: &mut Browser, path: &str) -> Seen {
    let page = browser.get(path).await;
    assert_eq!(page.status, StatusCode::OK, "{path}: {}", page.body);
    assert_well_formed(&page, path);
    page
}

/// Posts one person in the form of `page`.
async fn enter(browser: &mut Browser, path: &str, page: &Seen, nationality: &str, number: &str) -> Seen {
    let (csrf, stay) = (page.hidden("csrf"), page.hidden("stay"));
    let fields = [
        ("csrf", &*csrf),
        ("stay", &stay),
        ("people.0.given_name", "Aoife"),
        ("people.0.family_name", "Kelly"),
        ("people.0.born_on", "1980-05-01"),
        ("people.0.nationality", nationality),
        ("people.0.home.address", "1 Quay St"),
        ("people.0.home.city", "Galway"),
        ("people.0.home.country", "IE"),
        ("people.0.identity_document.kind", "passport"),
        ("people.0.identity_document.number", number),
    ];
    browser.post(path, &fields).await
}

#[tokio::test]
async fn a_guest_and_the_desk_register_the_rooms_of_a_party() {
    let site = Site::start().await;
    let party = site.book_party().await;
    let mut hotel = site.as_administrator(GetManagedHotel { hotel: party.hotel }).await.hotel;
    hotel.guest_register.asks_document = true;
    site.as_administrator(PutHotel::new(hotel, Precondition::None)).await;

    let (mut guest, check_in) = (site.browser(), format!("/bookings/{}/check-in", party.id));
    let page = open(&mut guest, &format!("{check_in}?key={}", site.tag(party.id).await)).await;
    assert!(
        page.has("<option value=\"IE\">Ireland</option>") && page.has("Document number"),
        "{}",
        page.body
    );
    assert!(enter(&mut guest, &check_in, &page, "", "PA7654321").await.has("aria-invalid"));
    let saved = enter(&mut guest, &check_in, &page, "IE", "PA7654321").await;
    assert_eq!(saved.location, format!("{check_in}?stay=2"));
    let again = open(&mut guest, &format!("{check_in}?stay=1")).await;
    assert!(again.has("***321") && !again.has("PA7654321"), "{}", again.body);

    let (mut clerk, desk) = (site.browser(), format!("/desk/{}", party.hotel));
    let booking = format!("{desk}/bookings/{}", party.id);
    sign_in(&mut clerk, STAFF_EMAIL, &booking).await;
    assert_eq!(open(&mut clerk, &booking).await.body.matches("Not registered").count(), 2);
    let form = format!("{booking}/registration");
    let page = open(&mut clerk, &format!("{form}?stay=2")).await;
    assert_eq!(enter(&mut clerk, &form, &page, "IE", "=PB1111111").await.status, StatusCode::SEE_OTHER);
    let sheets = open(&mut clerk, &form).await;
    assert!(sheets.has("Passport PA7654321") && sheets.body.matches("Date and signature").count() == 3);

    let day = party.dates().check_in();
    let period = format!("{desk}/register?from={day}&to={day}");
    assert_eq!(open(&mut clerk, &period).await.body.matches("Aoife Kelly").count(), 2);
    assert!(!open(&mut clerk, &period).await.has("not registered yet"));
    site.as_administrator(CheckIn::all(party.id)).await;
    let page = open(&mut clerk, &period).await;
    let missing = page.body.split_once("not registered yet").unwrap().1.split_once("</p>").unwrap().0;
    assert!(missing.contains("?stay=3") && missing.matches("<a ").count() == 1, "{missing}");
    assert!(clerk.get(&format!("{period}&csv=1")).await.has(",Passport,'=PB1111111,"));
    clerk.language = "de";
    let file = clerk.get(&format!("{period}&csv=1")).await;
    assert!(file.body.starts_with("\u{feff}Anreise;Abreise;") && file.has(";Reisepass;"), "{}", file.body);
    clerk.language = "en";
    let before = format!("{desk}/register?from=2020-01-01&to=2020-01-31");
    assert!(open(&mut clerk, &before).await.has("Nobody is registered"));
    assert!(open(&mut clerk, &format!("{desk}/hotel/register")).await.has("Months to keep entries"));
}

#[tokio::test]
async fn a_registration_of_some_guests_says_how_many_are_missing() {
    let site = Site::start().await;
    let id = site.book(Status::Confirmed).await;
    let (mut guest, check_in) = (site.browser(), format!("/bookings/{id}/check-in"));
    let page = open(&mut guest, &format!("{check_in}?key={}", site.tag(id).await)).await;
    let saved = enter(&mut guest, &check_in, &page, "IE", "PA7654321").await;
    // With the message, and without it.
    for _ in 0..2 {
        let page = guest.follow(&saved).await;
        assert!(page.has("1 of 2 guests") && !page.has("The hotel has your details"), "{}", page.body);
    }
}

#[tokio::test]
async fn a_registration_after_check_in_says_that_it_was_not_saved() {
    let site = Site::start().await;
    let id = site.book_party().await.id;
    let (mut guest, check_in) = (site.browser(), format!("/bookings/{id}/check-in"));
    let page = open(&mut guest, &format!("{check_in}?key={}", site.tag(id).await)).await;
    site.as_administrator(CheckIn { stay: Some(1), ..CheckIn::all(id) }).await;
    let late = enter(&mut guest, &check_in, &page, "IE", "PA7654321").await;
    let page = guest.follow(&late).await;
    assert!(page.has("Your entries have not been saved"), "{}", page.body);
}
