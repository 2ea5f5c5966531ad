//! Booking and paying.

use contracts::reservations::{CalendarChange, Configure, GetHotel, Nights, SetCalendar, Settings};
use domain::RoomType;
use edge::ClientAddress;
use poem::EndpointExt;
use poem::http::{StatusCode, header};
use protocol::Slot;

use crate::browser::{Seen, assert_well_formed};
use crate::site::{Site, TODAY};
use crate::steps::{book, pay, to_checkout};

#[tokio::test]
async fn a_guest_books_pays_and_cancels_without_an_account() {
    let site = Site::start().await;
    let mut browser = site.browser();
    assert!(browser.get("/").await.has("Popular cities"));
    assert_eq!(browser.cookie, None, "no cookie before it is needed");
    let checkout = to_checkout(&mut browser).await;
    let paying =
        book(&mut browser, &checkout, "Ada Lovelace", "ada@analytical.example", "pm_card_visa").await;
    assert_eq!(paying.status, StatusCode::SEE_OTHER, "{}", paying.body);
    let done = browser.get(&paying.location).await;
    let booking = browser.get(&done.location).await;
    assert_well_formed(&booking, &done.location);
    for text in [
        "Your stay in Paris is confirmed",
        "Confirmation (PDF)",
        "Receipt (PDF)",
        "Calendar file",
        "Cancel free of charge until",
        "rsv_",
    ] {
        assert!(booking.has(text), "{text}");
    }
    for (file, media_type) in [
        ("confirmation.pdf", "application/pdf"),
        ("receipt.pdf", "application/pdf"),
        ("calendar.ics", "text/calendar"),
    ] {
        let made = browser.get(&format!("{}/{file}", done.location)).await;
        assert_eq!(made.status, StatusCode::OK, "{file}");
        assert!(made.headers[header::CONTENT_TYPE].to_str().unwrap().starts_with(media_type));
    }
    let list = browser.get("/bookings").await;
    assert!(list.has("Upcoming") && list.has("Hôtel du Passage"));
    let cancel = browser.get(&format!("{}/cancel", done.location)).await;
    assert!(cancel.has("Your refund"));
    assert_well_formed(&cancel, "cancel");
    let stale = browser
        .post(&format!("{}/cancel", done.location), &[("csrf", &cancel.hidden("csrf")), ("expected", "1")])
        .await;
    assert!(
        browser.follow(&stale).await.has("The refund has changed"),
        "the booking is not cancelled for another refund than shown"
    );
    let gone = browser
        .post(
            &format!("{}/cancel", done.location),
            &[("csrf", &cancel.hidden("csrf")), ("expected", &cancel.hidden("expected"))],
        )
        .await;
    assert_eq!(gone.status, StatusCode::SEE_OTHER);
    assert!(browser.get(&done.location).await.has("This booking is cancelled"));
    // Other browsers cannot see the booking.
    let mut stranger = site.browser();
    for path in [
        done.location.clone(),
        format!("{}/cancel", done.location),
        format!("{}/confirmation.pdf", done.location),
    ] {
        assert_eq!(stranger.get(&path).await.status, StatusCode::NOT_FOUND, "{path}");
    }
    assert!(stranger.get("/bookings").await.has("No bookings yet"));
}

#[tokio::test]
async fn submitted_values_are_kept_and_errors_are_shown_with_their_fields() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let checkout = to_checkout(&mut browser).await;
    let again = book(&mut browser, &checkout, "<b>Ada</b> \"L\"", "nonsense", "4242424242424242").await;
    assert!(!site.browser().follow(&again).await.has("nonsense"), "other browsers get an empty form");
    let again = browser.follow(&again).await;
    assert_eq!(again.status, StatusCode::OK);
    assert_well_formed(&again, "checkout with errors");
    assert!(
        again.has("aria-invalid=\"true\"")
            && again.has("Must be an email address")
            && again.has("Your card could not be checked with the bank")
    );
    assert!(
        again.has("&lt;b&gt;Ada&lt;/b&gt;") || again.has("&lt;b&gt;Ada&lt;&#x2f;b&gt;"),
        "submitted values are kept and escaped"
    );
    assert!(!again.has("4242424242424242"), "a card number is never shown");
    assert_eq!(site.bookings_made().await, 0, "nothing was booked");
}

#[tokio::test]
async fn an_invoice_has_a_name_and_an_address() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let checkout = to_checkout(&mut browser).await;
    let hidden = ["csrf", "offer", "once"].map(|name| (name, checkout.hidden(name)));
    let mut fields = vec![("name", "Ada"), ("email", "a@b.example"), ("phone", "call me"), ("vat_id", "DE1")];
    fields.extend(hidden.iter().map(|(name, value)| (*name, value.as_str())));
    let again = browser.post("/checkout/book", &fields).await;
    let again = browser.follow(&again).await;
    for field in ["phone", "invoice_name", "invoice_address"] {
        assert!(again.has(&format!("class=\"wrong\" id=\"f-{field}-note\"")), "{field}: {}", again.body);
    }
    assert!(again.has("<details class=\"more\" open>") && again.has("value=\"DE1\""));
}

#[tokio::test]
async fn a_visitor_whose_network_holds_too_many_rooms_waits_and_keeps_what_was_typed() {
    let site = Site::start().await;
    let settings = Settings { address_hotel_rooms_max: 1, ..Settings::default() };
    site.as_administrator(Configure { slot: Slot::default(), settings }).await;
    // Another visitor at the same address holds a room and has not paid.
    let (mut browser, mut neighbour) = (site.browser(), site.browser());
    let checkout = to_checkout(&mut neighbour).await;
    let unpaid = book(&mut neighbour, &checkout, "Bea", "b@b.example", "pm_card_visa_chargeDeclined").await;
    let unpaid = neighbour.get(&unpaid.location).await.location;
    let checkout = to_checkout(&mut browser).await;
    let refused = book(&mut browser, &checkout, "Ada Lovelace", "ada@guest.example", "pm_card_visa").await;
    let refused = browser.follow(&refused).await;
    assert_well_formed(&refused, "checkout of a visitor who waits");
    assert!(
        refused.has("Too many rooms were recently held from your network") && refused.has("in 25 minutes.")
    );
    assert!(!refused.has("release"), "a hold that has ended unpaid goes on counting");
    assert!(refused.has("Ada Lovelace") && refused.has("ada@guest.example"));
    assert_eq!(site.bookings_made().await, 1, "nothing more was booked");
    // Once that room is paid for, the same form can be sent again.
    let form = neighbour.get(&unpaid).await;
    pay(&mut neighbour, &unpaid, &form, "pm_card_visa").await;
    let paying = book(&mut browser, &refused, "Ada Lovelace", "ada@guest.example", "pm_card_visa").await;
    assert!(paying.location.ends_with("/paying"), "{} {}", paying.status, paying.location);
}

#[tokio::test]
async fn an_address_holds_a_limited_number_of_rooms_across_hotels() {
    let site = Site::start().await;
    // Each time with a new session, and within the limit of the hotel.
    let hold_four = async |hotel: usize, ip: [u8; 4]| {
        let mut browser = site.browser();
        browser.pages = browser.pages.data(ClientAddress { ip: Some(ip.into()), local: false }).boxed();
        let rooms = browser.get(&format!("/hotels/{}?guests=4&rooms=4", gallery::hotel(hotel))).await;
        let checkout = browser.get(&format!("/checkout?offer={}", rooms.hidden("offer"))).await;
        let sent = book(&mut browser, &checkout, "Bea", "b@b.example", "pm_card_visa_chargeDeclined").await;
        browser.follow(&sent).await
    };
    for hotel in 0..15 {
        hold_four(hotel, [192, 0, 2, 1]).await;
    }
    assert!(hold_four(15, [192, 0, 2, 1]).await.has("Too many rooms were recently held from your network"));
    assert_eq!(site.bookings_made().await, 15);
    hold_four(15, [192, 0, 2, 2]).await;
    assert_eq!(site.bookings_made().await, 16);
}

#[tokio::test]
async fn declined_cards_sold_out_rooms_and_3d_secure_are_handled() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let checkout = to_checkout(&mut browser).await;
    change_first_room_type(&site, |_| CalendarChange { rooms: Some(Some(0)), ..CalendarChange::default() })
        .await;
    let sold_out = book(&mut browser, &checkout, "Ada", "a@b.example", "pm_card_visa").await;
    assert!(sold_out.location.starts_with("/hotels/") && !sold_out.location.contains('#'));
    assert!(browser.follow(&sold_out).await.has("These rooms are sold out for the night of"));

    let checkout = to_checkout(&mut browser).await;
    let paying = book(&mut browser, &checkout, "Ada", "a@b.example", "pm_card_visa_chargeDeclined").await;
    let back = browser.get(&paying.location).await;
    assert!(back.location.ends_with("/pay"), "{}", back.location);
    let form = browser.get(&back.location).await;
    assert_well_formed(&form, "pay");
    assert!(form.has("Your bank declined the card") && form.has("Your room is held"));
    // The payments of a reservation are ordered by their time.
    site.tick().await;
    let asked = pay(&mut browser, &back.location, &form, "pm_card_threeDSecure2Required").await;
    let bank = browser.get(&asked.location).await;
    assert_well_formed(&bank, "bank");
    assert!(bank.has("Confirm the payment at your bank") && bank.has("http-equiv=\"refresh\""));
    // The guest abandons the confirmation, and uses another card.
    let cancel = format!("{}/cancel", asked.location);
    assert!(bank.has("Use another card"));
    let forged = browser.post(&cancel, &[("csrf", "x")]).await;
    assert_ne!(forged.status, StatusCode::SEE_OTHER, "a form of another site abandons nothing");
    let left = browser.post(&cancel, &[("csrf", &bank.hidden("csrf"))]).await;
    let form = browser.get(&left.location).await;
    assert_well_formed(&form, "pay after another card");
    assert!(form.has("Please choose another card") && form.has("nothing was charged"), "{}", form.body);
    site.tick().await;
    let again = pay(&mut browser, &left.location, &form, "pm_card_threeDSecure2Required").await;
    assert_eq!(again.location, asked.location);
    confirm_at_bank(&browser.get(&again.location).await).await;
    let returned = browser.get(&format!("{}?back=1", asked.location)).await;
    let booking = browser.get(&returned.location).await;
    assert!(booking.has("Your stay in Paris is confirmed"));
}

#[tokio::test]
async fn a_family_sees_what_it_pays_at_the_hotel_until_it_books() {
    let site = Site::start().await;
    let mut browser = site.browser();
    // The form has fields that are left empty. Two nights are suggested, and the child is exempt.
    let results = browser.get("/search?city=Paris&adults=2&age=4&age=&age=&rooms=1").await;
    let at_hotel = "City tax, to pay at the hotel: €12.40";
    assert!(results.has(at_hotel) && results.has("guests=3&amp;rooms=1&amp;children=4"), "{}", results.body);
    let adults = browser.get("/search?city=Paris&guests=3").await;
    assert!(adults.has("City tax, to pay at the hotel: €18.60"), "{}", adults.body);
    let path = format!("/hotels/{}?guests=3&children=4", gallery::hotel(0));
    let hotel = browser.get(&path).await;
    assert!(hotel.has(at_hotel) && hotel.has("free for children under 18"), "{}", hotel.body);
    let checkout = browser.get(&format!("/checkout?offer={}", hotel.hidden("offer"))).await;
    assert_well_formed(&checkout, "/checkout");
    assert!(checkout.has("City tax, to pay at the hotel") && checkout.has("12.40"), "{}", checkout.body);
    assert!(checkout.has("Child’s age: 4"), "{}", checkout.body);
    let booked = book(&mut browser, &checkout, "Ada Lovelace", "ada@inn.example", "pm_card_visa").await;
    assert_eq!(booked.status, StatusCode::SEE_OTHER, "{}", booked.body);
    let wrong = browser.get("/search?city=Paris&adults=2&age=18").await;
    assert!(wrong.has("Please choose an age from 0 to 17 for each child"), "{}", wrong.body);
}

#[tokio::test]
async fn a_stay_for_nothing_is_booked_without_a_card() {
    let site = Site::start().await;
    change_first_room_type(&site, |room| {
        let prices = room.rate_plans.iter().map(|plan| (plan.id, Some(0))).collect();
        CalendarChange { prices, ..CalendarChange::default() }
    })
    .await;
    let mut browser = site.browser();
    let checkout = to_checkout(&mut browser).await;
    assert!(!checkout.has("payment_method"), "{}", checkout.body);
    assert!(
        checkout.has("City tax, to pay at the hotel") && !checkout.has("nothing to pay"),
        "{}",
        checkout.body
    );
    let booked = book(&mut browser, &checkout, "Ada Lovelace", "ada@inn.example", "").await;
    assert_eq!(booked.status, StatusCode::SEE_OTHER, "{}", booked.body);
    // No payment proves the guest, so the code from a mail has to.
    let asked = browser.follow(&booked).await;
    assert!(asked.has("We have sent a six-digit code"), "{}", asked.body);
    let id = booked.location.split(['/', '?']).nth(2).unwrap();
    let code = site.reservation(id.parse().unwrap()).await.booker.email_check.code.unwrap().to_string();
    let (place, csrf, expected) = (format!("/bookings/{id}"), asked.hidden("csrf"), asked.hidden("expected"));
    let fields = [("csrf", &*csrf), ("expected", &expected), ("code", &code)];
    let confirmed = browser.post(&format!("{place}/confirm"), &fields).await;
    assert_eq!((confirmed.status, confirmed.location.contains("paying")), (StatusCode::SEE_OTHER, false));
    let page = browser.get(&place).await;
    assert!(page.has("there is nothing to pay") && !page.has("is paid"), "{}", page.body);
    let cancel = browser.get(&format!("{place}/cancel")).await;
    assert!(cancel.has("Nothing was charged, so there is nothing to refund."), "{}", cancel.body);
}

/// Changes the calendar of the first hotel's first room type, for the next two months.
async fn change_first_room_type(site: &Site, change: impl FnOnce(&RoomType) -> CalendarChange) {
    let hotel = site.as_administrator(GetHotel { hotel: gallery::hotel(0) }).await;
    let room = &hotel.room_types[0];
    let nights = Nights { from: TODAY, to: TODAY.plus_days(60) };
    let request = SetCalendar::one(hotel.id, room.id, nights, change(room));
    site.as_administrator(SetCalendar { allows_zero_price: true, ..request }).await;
}

/// Follows the page's link to the sandbox bank, and completes 3-D Secure there.
async fn confirm_at_bank(page: &Seen) {
    let link = page.body.split("<a class=\"button\" href=\"").nth(1).expect("a link to the bank");
    let url = link.split('"').next().unwrap().replace("&#x2f;", "/");
    let client = reqwest::Client::builder().no_proxy().redirect(reqwest::redirect::Policy::none());
    let confirmed = client.build().unwrap().post(url).form(&[("outcome", "complete")]).send().await.unwrap();
    assert_eq!(confirmed.status(), StatusCode::SEE_OTHER);
}
