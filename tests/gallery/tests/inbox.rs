//! The inbox of the portals' bookings at the desk.

use contracts::channels::{
    AwaitBooking, ChannelBooking, ChannelMessage, ChannelPayment, ChannelStay, ChannelTouristTax,
    DeliverBooking, Doubt, DoubtKind,
};
use contracts::reservations::{GetHotel, Guest};
use domain::{Hotel, Money};
use gallery::STAFF_EMAIL;

use crate::desk_booking::{open, submit};
use crate::site::{Site, TODAY};
use crate::steps::sign_in;

/// A first revision, without rooms.
pub fn booking(id: &str) -> ChannelBooking {
    ChannelBooking {
        channel: "booking.com".to_owned(),
        id: id.to_owned(),
        revision: 1,
        guest: Guest { name: "Jo Roe".to_owned(), email: None, phone: None },
        tourist_tax: ChannelTouristTax::InTotal,
        ..ChannelBooking::default()
    }
}

/// In a month, for 200.00.
fn two_nights(hotel: &Hotel) -> ChannelStay {
    ChannelStay {
        key: None,
        room: "DBL".to_owned(),
        room_type: Some(hotel.room_types[0].id),
        rate_plan: None,
        check_in: TODAY.plus_days(30),
        check_out: TODAY.plus_days(32),
        adults: 2,
        children: Vec::new(),
        total: Money::new(20_000, hotel.currency),
        nights: Vec::new(),
        guest_name: None,
    }
}

pub async fn deliver(site: &Site, booking: ChannelBooking) -> ChannelMessage {
    let (hotel, channel, id) = (gallery::hotel(0), booking.channel.clone(), booking.id.clone());
    site.as_administrator(DeliverBooking { hotel, booking, expect: None }).await;
    site.as_administrator(AwaitBooking { hotel, channel, id, waits: true }).await
}

#[tokio::test]
async fn staff_maps_a_room_sets_a_rate_picks_a_side_and_dismisses() {
    let site = Site::start().await;
    let hotel = site.as_administrator(GetHotel { hotel: gallery::hotel(0) }).await;
    let (browser, path) = (&mut site.browser(), &format!("/desk/{}/channels", hotel.id));
    sign_in(browser, STAFF_EMAIL, path).await;
    assert!(open(browser, path).await.has("No messages yet."));
    let revision = |revision: u64, nights: i32| {
        let stay = ChannelStay {
            key: None,
            room: "DBL".to_owned(),
            room_type: None,
            rate_plan: None,
            check_in: TODAY.plus_days(30),
            check_out: TODAY.plus_days(30 + nights),
            adults: 2,
            children: Vec::new(),
            total: Money::new(10_000 * i64::from(nights), "GBP".parse().unwrap()),
            nights: Vec::new(),
            guest_name: None,
        };
        ChannelBooking { revision, stays: vec![stay], ..booking("71") }
    };
    deliver(&site, revision(1, 2)).await;
    let (first, room_type) = (open(browser, path).await.body, hotel.room_types[0].id.to_string());
    let mut page = first.clone();
    for (label, typed, answer) in [
        ("Room type for “DBL”", ("room_type", ""), "aria-invalid"),
        ("Room type for “DBL”", ("room_type", room_type.as_str()), "needs another decision"),
        ("1 GBP in EUR", ("rate", "1,200"), "Enter a rate such as"),
        ("1 GBP in EUR", ("rate", "1.2"), "The booking is up to date."),
    ] {
        let form =
            page[..page.find(label).unwrap_or_else(|| panic!("{label}: {page}"))].rfind("<form").unwrap();
        page = submit(browser, &page[form..], "/channels", &[typed]).await.body;
        assert!(page.contains(answer), "{answer}: {page}");
    }
    assert!(submit(browser, &first, "/channels", &[("dismiss", "1")]).await.has("settled or replaced"));
    let id = deliver(&site, revision(1, 2)).await.outcome.reservation.unwrap();
    assert_eq!(site.reservation(id).await.booked_total(), 24_000);

    let change = open(browser, &format!("/desk/{}/bookings/{id}/change?stay=1", hotel.id)).await;
    let change =
        submit(browser, &change.body, "/change", &[("check_out", &TODAY.plus_days(33).to_string())]).await;
    assert!(submit(browser, &change.body, "/change", &[]).await.has("The stay has been changed."));
    browser.language = "de";
    for (nth, at_portal, button, nights) in [(2, 4, "keep", 3), (3, 5, "take", 5)] {
        deliver(&site, revision(nth, at_portal)).await;
        let page = open(browser, path).await;
        assert!(page.has("unterschiedlich geändert"), "{}", page.body);
        assert!(submit(browser, &page.body, "/channels", &[(button, "1")]).await.has("Keine Buchung wartet"));
        assert_eq!(site.reservation(id).await.dates().length(), nights);
    }

    deliver(&site, booking("72")).await;
    let page = open(browser, path).await;
    assert!(page.has("keine oder zu viele Zimmer"), "{}", page.body);
    assert!(submit(browser, &page.body, "/channels", &[("dismiss", "1")]).await.has("ist verworfen"));
}

#[tokio::test]
async fn staff_sees_what_was_not_understood_and_enters_the_right_amounts() {
    let site = Site::start().await;
    let hotel = site.as_administrator(GetHotel { hotel: gallery::hotel(0) }).await;
    let doubt =
        Doubt { kind: DoubtKind::Item, field: "invoiceItems".to_owned(), value: "Boat trip".to_owned() };
    let commission = Some(Money::new(3_000, hotel.currency));
    let odd =
        ChannelBooking { stays: vec![two_nights(&hotel)], commission, doubts: vec![doubt], ..booking("74") };
    let id = deliver(&site, odd).await.outcome.reservation.unwrap();
    let figures = async || {
        let found = site.reservation(id).await;
        (found.booked_total(), found.folio.paid_at_channel(), found.portal_money().commission)
    };
    assert_eq!(figures().await, (0, 0, 0));
    let (browser, path) = (&mut site.browser(), &format!("/desk/{}/channels", hotel.id));
    sign_in(browser, STAFF_EMAIL, path).await;
    let page = open(browser, path).await;
    assert!(page.has("Boat trip") && page.has("Read as €200.00"), "{}", page.body);
    let page = submit(browser, &page.body, "/channels", &[("total", "210"), ("paid", "50")]).await;
    assert!(page.has("The booking is up to date."), "{}", page.body);
    assert_eq!(figures().await, (21_000, 5_000, 3_000));
}

#[tokio::test]
async fn staff_cancels_a_booking_that_is_paid_at_its_portal_and_corrects_the_fee() {
    let site = Site::start().await;
    let hotel = site.as_administrator(GetHotel { hotel: gallery::hotel(0) }).await;
    let stay = two_nights(&hotel);
    let paid = ChannelBooking { stays: vec![stay], payment: ChannelPayment::AtChannel, ..booking("73") };
    let id = deliver(&site, paid).await.outcome.reservation.unwrap();
    let (browser, path) = (&mut site.browser(), &format!("/desk/{}/bookings/{id}", hotel.id));
    sign_in(browser, STAFF_EMAIL, path).await;
    let page = open(browser, path).await;
    assert!(page.has("Paid at Booking.com") && !page.has("Correct the cancellation fee"), "{}", page.body);
    assert!(page.has("Paid to the portal"), "{}", page.body);
    let form = open(browser, &format!("{path}/cancel")).await;
    let mut page = submit(browser, &form.body, "/cancel", &[]).await;
    assert!(page.has("Cancel in its extranet too."), "{}", page.body);
    for (typed, fee) in [("80", 8_000), ("0", 0)] {
        page = submit(browser, &page.body, "/folio/post/fee", &[("amount", typed)]).await;
        let found = site.reservation(id).await;
        assert_eq!((found.penalty(), found.folio.paid_elsewhere(), found.folio.balance()), (fee, fee, 0));
    }
}
