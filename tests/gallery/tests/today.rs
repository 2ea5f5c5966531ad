//! The desk's page of the day.

use contracts::reservations::{AddStays, GetOffers, Status};
use gallery::STAFF_EMAIL;

use crate::browser::assert_well_formed;
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn each_room_of_a_booking_has_its_own_button_and_one_is_for_all() {
    let site = Site::start().await;
    let reservation = site.book(Status::CheckedIn).await;
    let booked = site.reservation(reservation).await;
    let offers = site.as_administrator(GetOffers::new(booked.hotel, booked.dates(), 2, 2)).await.offers;
    let (quote, guest_names) = (offers[0].quote.clone(), vec![Some("Byron Lovelace".to_owned())]);
    site.as_administrator(AddStays { reservation, quote, guest_names, expect: None }).await;

    let (mut browser, desk) = (site.browser(), format!("/desk/{}", booked.hotel));
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    let today = browser.get(&desk).await;
    assert_well_formed(&today, &desk);
    for part in ["Byron Lovelace", "Check in · 2 rooms", r#"name="stay" value="3""#] {
        assert!(today.has(part), "{part}: {}", today.body);
    }

    let csrf = today.hidden("csrf");
    let path = format!("{desk}/bookings/{reservation}/check-in");
    let done = browser.post(&path, &[("csrf", csrf.as_str()), ("stay", "2")]).await;
    let today = browser.follow(&done).await;
    assert!(today.has("is checked in.") && !today.has("Check in · 2 rooms"), "{}", today.body);

    site.advance_hotel_clock(booked.hotel, booked.policy().guest_until.plus_secs(12 * 3_600)).await;
    let audit = browser.get(&format!("{desk}/audit")).await;
    assert!(audit.has("Overdue arrivals") && !audit.has("Byron Lovelace"), "{}", audit.body);
}
