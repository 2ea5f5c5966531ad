//! The forms behind the tape chart, without its script.

use contracts::reservations::AddRooms;
use gallery::STAFF_EMAIL;

use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn a_taken_room_is_swapped_only_as_it_was_shown() {
    let site = Site::start().await;
    let (party, mut browser) = (site.book_party().await, site.browser());
    let booking = format!("/desk/{}/bookings/{}", party.hotel, party.id);
    let rooms = async || {
        let stays = site.reservation(party.id).await.stays;
        [0, 1, 2].map(|stay| stays[stay].last_night().room.unwrap().to_string())
    };
    let before = rooms().await;
    let [first, second, third] = before.each_ref().map(String::as_str);
    sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    let page = open(&mut browser, &format!("{booking}/move?stay=1")).await;
    let page = submit(&mut browser, &page.body, "/move", &[("room", second), ("dropped", "1")]).await;
    let key = page.body.split_once("name=\"swap\" value=\"").expect("a swap is offered").1;
    let key = key.split('"').next().unwrap();
    let other = submit(&mut browser, &page.body, "/move", &[("room", third), ("swap", key)]).await;
    assert!(other.has("Please check them again."), "{}", other.body);
    assert_eq!(rooms().await, before);
    for _ in 0..2 {
        submit(&mut browser, &page.body, "/move", &[("room", second), ("swap", key)]).await;
        assert_eq!(rooms().await, [second, first, third]);
    }
}

#[tokio::test]
async fn an_agreed_price_is_for_each_room_and_night_or_for_the_stay() {
    let site = Site::start().await;
    let (desk, mut browser) = (format!("/desk/{}", gallery::hotel(0)), site.browser());
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    for (month, per, sum, total) in
        [(4, "night", "6 × €130.00 = €780.00", 78_000), (5, "stay", "€130.00", 13_000)]
    {
        let page =
            open(&mut browser, &format!("{desk}/new?check_in=2025-0{month}-10&nights=3&rooms=2")).await;
        let typed = [
            ("refresh", "1"),
            ("name", "Ada"),
            ("language", "en"),
            ("payment", "later"),
            ("agreed_price", "130"),
            ("agreed_per", per),
        ];
        let page = submit(&mut browser, &page.body, "/new", &typed).await;
        assert!(page.has(&format!(">{sum} instead of")), "{}", page.body);
        let page = submit(&mut browser, &page.body, "/new", &typed[1..]).await;
        let at = page.body.find("rsv_").expect("it is booked");
        assert_eq!(site.reservation(page.body[at..at + 30].parse().unwrap()).await.booked_total(), total);
    }
}

#[tokio::test]
async fn a_price_is_saved_only_as_it_was_shown() {
    let site = Site::start().await;
    let (party, mut browser) = (site.book_party().await, site.browser());
    let booking = format!("/desk/{}/bookings/{}", party.hotel, party.id);
    let total = async || {
        let quote = site.reservation(party.id).await.as_quote();
        quote.total - quote.extras_total()
    };
    sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    let longer = |days| format!("{booking}/change?check_out={}", party.dates().check_out().plus_days(days));
    let page = open(&mut browser, &longer(1)).await;
    let page = submit(&mut browser, &page.body, "/change", &[("keep_price", "1")]).await;
    assert!(page.has("prices for your new entries") && page.has("is free of charge."), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/change", &[]).await;
    assert!(page.has("The stay has been changed.") && page.has("is free of charge."), "{}", page.body);

    let (before, typed) = (total().await, [("agreed_price", "2000"), ("agreed_per", "stay")]);
    let page = open(&mut browser, &format!("{booking}/price")).await;
    let page = submit(&mut browser, &page.body, "/price", &typed).await;
    assert_eq!(total().await, before);
    let page = submit(&mut browser, &page.body, "/price", &typed).await;
    assert!(page.has("The price has been changed.") && !page.has("is free of charge."), "{}", page.body);
    assert_eq!(total().await, 200_000);

    let page = open(&mut browser, &longer(2)).await;
    let page = submit(&mut browser, &page.body, "/change", &[("agreed_price", "295")]).await;
    assert_eq!(total().await, 200_000);
    submit(&mut browser, &page.body, "/change", &[]).await;
    assert_eq!(total().await, 3 * 29_500 * i64::from(party.dates().length() + 2));
}

#[tokio::test]
async fn a_swap_into_a_room_that_is_too_small_warns_and_is_no_upgrade() {
    let site = Site::start().await;
    let (party, mut browser) = (site.book_party().await, site.browser());
    let booking = format!("/desk/{}/bookings/{}", party.hotel, party.id);
    sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    let page = open(&mut browser, &format!("{booking}/rooms/add?guests=4")).await;
    submit(&mut browser, &page.body, "/add", &[]).await;
    let family = site.reservation(party.id).await.stays[3].last_night().room_type;
    let rooms = vec![("40".to_owned(), family)];
    site.as_administrator(AddRooms { hotel: party.hotel, rooms }).await;
    let door = site.reservation(party.id).await.stays[3].last_night().room.unwrap().to_string();

    let page = open(&mut browser, &format!("{booking}/move?stay=1&room={door}")).await;
    assert!(page.has("Family room → ") && page.has("is too small for 4 guests"), "{}", page.body);
    let key = page.body.split_once("name=\"swap\" value=\"").unwrap().1.split('"').next().unwrap();
    let page = submit(&mut browser, &page.body, "/move", &[("room", &door), ("swap", key)]).await;
    assert!(page.has("is too small for 4 guests") && page.has("upgraded to Family room"), "{}", page.body);
    assert_eq!(page.body.matches("upgraded to").count(), 1);
}
