//! Guests at the desk: the search, a guest's page, merging, a returning guest in a new booking, and the list of bookings.

use contracts::reservations::{BookingNumber, Status};
use gallery::STAFF_EMAIL;

use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn a_guest_is_found_merged_and_booked_again() {
    let site = Site::start().await;
    let first = site.reservation(site.book(Status::Confirmed).await).await;
    let (desk, id) = (format!("/desk/{}", first.hotel), first.booker.guest_id.unwrap().to_string());
    let (guest, mut browser) = (format!("{desk}/guests/{id}"), site.browser());
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    let page = open(&mut browser, &format!("{desk}/find?q=lovel")).await;
    assert!(page.has(&id) && page.has(&first.id.to_string()), "{}", page.body);
    assert!(open(&mut browser, &format!("{desk}/find?q=nobody")).await.has("Nothing was found."));
    let numbered = browser.get(&format!("{desk}/find?q={}", BookingNumber::from(first.id))).await;
    assert_eq!(numbered.location, format!("{desk}/bookings/{}", first.id));

    let page = open(&mut browser, &format!("{desk}/guests/new")).await;
    let page =
        submit(&mut browser, &page.body, "/guests/new", &[("name", "Ada Lovelace"), ("phone", "none")]).await;
    assert!(page.has("aria-invalid"), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/guests/new", &[("phone", "+44 20 7946 0000")]).await;
    let page = submit(&mut browser, &page.body, "/notes", &[("note", "Likes the garden")]).await;
    assert!(page.has("Likes the garden") && page.has("Possibly the same guest"), "{}", page.body);

    let page = open(&mut browser, &format!("{guest}/merge")).await;
    let duplicate = &page.body.split_once("duplicate=").unwrap().1[..30];
    let page = open(&mut browser, &format!("{guest}/merge?duplicate={duplicate}")).await;
    let page = submit(&mut browser, &page.body, "/merge", &[]).await;
    assert!(page.has("have been merged") && page.has("7946 0000") && !page.has("Possibly"), "{}", page.body);
    let page = submit(&mut browser, &page.body, &id, &[("city", "London")]).await;
    assert!(page.has("have been saved"), "{}", page.body);
    let page = open(&mut browser, &numbered.location).await;
    assert!(page.has("Likes the garden") && page.has("London"), "{}", page.body);

    let page = open(&mut browser, &format!("{desk}/new?check_in={}", first.dates().check_out())).await;
    let csrf = page.hidden("csrf");
    assert!(
        browser.post(&format!("{desk}/new/guests"), &[("csrf", &csrf), ("name", "lovel")]).await.has(&id)
    );
    let page = submit(&mut browser, &page.body, "/new", &[("name", "lovel"), ("refresh", "guests")]).await;
    assert!(page.has(&id), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/new", &[("refresh", &id)]).await;
    assert!(page.has("Returning guest") && page.has("value=\"Ada Lovelace\""), "{}", page.body);
    let page =
        submit(&mut browser, &page.body, "/new", &[("email", ""), ("phone", ""), ("language", "en")]).await;
    assert!(page.has("is confirmed") && page.has("Likes the garden"), "{}", page.body);

    let list = format!("{desk}/bookings");
    assert_eq!(open(&mut browser, &list).await.body.matches("Ada Lovelace").count(), 2);
    assert!(open(&mut browser, &format!("{list}?status=no_show")).await.has("No booking matches"));
    assert!(open(&mut browser, &format!("{list}?from=2025-04-02&to=2025-04-01")).await.has("aria-invalid"));
    let file = browser.get(&format!("{list}?source=front_desk&csv=1")).await;
    assert_eq!(file.body.lines().filter(|row| row.contains("Ada Lovelace")).count(), 1, "{}", file.body);

    let page = open(&mut browser, &guest).await;
    let notes = page.body.split_once("class=\"plain entries\"").unwrap().1;
    assert!(!submit(&mut browser, notes, "/notes", &[]).await.has("Likes the garden"));
    let page = submit(&mut browser, &page.body, "/privacy", &[]).await;
    assert!(page.has("Guest record, with its notes") && page.has("cannot be erased yet"), "{}", page.body);
    let page = open(&mut browser, &format!("{desk}/guests/new")).await;
    let page = submit(&mut browser, &page.body, "/guests/new", &[("name", "Walter Walkin")]).await;
    let page = submit(&mut browser, &page.body, "/privacy", &[]).await;
    let fields = [("csrf", page.hidden("csrf")), ("guest_id", page.hidden("guest_id"))];
    let mut fields: Vec<(&str, &str)> = fields.iter().map(|(name, value)| (*name, value.as_str())).collect();
    fields.extend([("action", "erase"), ("confirmed", "1")]);
    let page = browser.post(&format!("{desk}/privacy"), &fields).await;
    assert!(page.has("The data has been erased") && page.has("earlier backups"), "{}", page.body);
    assert!(!open(&mut browser, &format!("{desk}/guests")).await.has("Walkin"));
    browser.language = "de";
    assert!(open(&mut browser, &format!("{desk}/guests")).await.has("Gast anlegen"));
}
