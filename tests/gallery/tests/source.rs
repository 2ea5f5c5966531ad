//! Staff enters a portal's booking by hand, and the desk shows where each booking comes from.

use contracts::channels::{ChannelBooking, ChannelPayment, ChannelStay, ChannelTouristTax};
use contracts::reservations::{AddRooms, BookingNumber, GetHotel, Reservation};
use domain::{Money, RoomTypeId};
use gallery::STAFF_EMAIL;

use crate::browser::{Browser, Seen};
use crate::desk_booking::{open, submit};
use crate::inbox::{booking, deliver};
use crate::site::{Site, TODAY};
use crate::steps::sign_in;

/// The first hotel with a door for each room type, its staff, and the address of its desk.
async fn start() -> (Site, Browser, String) {
    let site = Site::start().await;
    let hotel = site.as_administrator(GetHotel { hotel: gallery::hotel(0) }).await;
    let rooms =
        (901..).zip(&hotel.room_types).map(|(door, of): (u32, _)| (door.to_string(), of.id)).collect();
    site.as_administrator(AddRooms { hotel: hotel.id, rooms }).await;
    let (mut browser, desk) = (site.browser(), format!("/desk/{}", hotel.id));
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    (site, browser, desk)
}

/// Sends the form for a new booking: tonight, for 200.00.
async fn book(browser: &mut Browser, desk: &str, typed: &[(&str, &str)]) -> Seen {
    let usual = [("name", "Jo Roe"), ("language", "en"), ("agreed_price", "200")];
    let page = open(browser, &format!("{desk}/new")).await;
    submit(browser, &page.body, "/new", &[typed, &usual[..]].concat()).await
}

async fn shown(site: &Site, page: &Seen) -> Reservation {
    let at = page.body.find("rsv_").unwrap_or_else(|| panic!("{}", page.body));
    site.reservation(page.body[at..at + 30].parse().unwrap()).await
}

/// Booking.com's message about such a booking, which the guest has paid there.
fn message(id: &str, of: &Reservation, room_type: RoomTypeId) -> ChannelBooking {
    let stay = ChannelStay {
        key: Some("1".to_owned()),
        room: "DBL".to_owned(),
        room_type: Some(room_type),
        rate_plan: None,
        check_in: TODAY,
        check_out: TODAY.plus_days(1),
        adults: 2,
        children: Vec::new(),
        total: Money::new(20_000, of.currency),
        nights: Vec::new(),
        guest_name: None,
    };
    ChannelBooking {
        stays: vec![stay],
        commission: Some(Money::new(3_000, of.currency)),
        payment: ChannelPayment::AtChannel,
        tourist_tax: ChannelTouristTax::AsConfigured,
        ..booking(id)
    }
}

/// The number of rooms, the amount that the portal collects, and its commission.
fn figures(of: &Reservation) -> (usize, i64, i64) {
    (of.stays.len(), of.folio.collected(), of.portal_money().commission)
}

#[tokio::test]
async fn a_message_finds_the_booking_that_staff_has_typed_in() {
    let (site, mut browser, desk) = start().await;
    let typed =
        [("portal", "Booking.com"), ("portal_number", "4001"), ("commission", "30"), ("collected", "200")];
    let page = book(&mut browser, &desk, &typed[..1]).await;
    assert!(page.has("Enter both the portal and its number."), "{}", page.body);
    let page = book(&mut browser, &desk, &typed).await;
    let entered = shown(&site, &page).await;
    assert_eq!(figures(&entered), (1, 20_000, 3_000));
    let page = book(&mut browser, &desk, &typed).await;
    assert!(page.has(&BookingNumber::from(entered.id).to_string()), "{}", page.body);
    assert!(page.has("already has this number"), "{}", page.body);

    deliver(&site, message("4001", &entered, entered.room_type())).await;
    let revised = site.reservation(entered.id).await;
    assert!(revised.version > entered.version);
    assert_eq!((figures(&revised), revised.folio.balance()), (figures(&entered), entered.folio.balance()));
    let chart = open(&mut browser, &format!("{desk}/chart")).await;
    assert_eq!(chart.body.matches("data-stay-number").count(), 1);
}

#[tokio::test]
async fn a_desk_booking_gets_its_portal_and_a_mistyped_number_is_corrected() {
    let (site, mut browser, desk) = start().await;
    let booked = shown(&site, &book(&mut browser, &desk, &[]).await).await;
    let path = format!("{desk}/bookings/{}/portal", booked.id);
    for (portal, number) in [("Bokking", "4010"), ("Booking.com", "4001")] {
        let page = open(&mut browser, &path).await;
        let page =
            submit(&mut browser, &page.body, "/portal", &[("portal", portal), ("portal_number", number)])
                .await;
        assert!(page.has(&format!("{portal} {number}")), "{}", page.body);
    }
    deliver(&site, message("4001", &booked, booked.room_type())).await;
    assert_eq!(figures(&site.reservation(booked.id).await), (1, 20_000, 3_000));
}

#[tokio::test]
async fn today_the_chart_and_the_head_of_a_booking_name_the_portal() {
    let (site, mut browser, desk) = start().await;
    let own = shown(&site, &book(&mut browser, &desk, &[]).await).await;
    let hotel = site.as_administrator(GetHotel { hotel: own.hotel }).await;
    let other = hotel.room_types.iter().rfind(|of| of.id != own.room_type()).unwrap();
    deliver(&site, message("4001", &own, other.id)).await;
    let today = open(&mut browser, &desk).await;
    let row = today.body.split("<li").find(|row| row.contains("Booking.com") && row.contains("rsv_"));
    let row = row.unwrap_or_else(|| panic!("{}", today.body));
    assert!(today.has("<bdi>Front desk</bdi>"), "{}", today.body);
    let chart = open(&mut browser, &format!("{desk}/chart")).await;
    assert!(chart.has("· Booking.com</small></a>"), "{}", chart.body);
    let id = &row[row.find("rsv_").unwrap()..][..30];
    let page = open(&mut browser, &format!("{desk}/bookings/{id}")).await;
    let head = page.body.split("booking-top").nth(1).unwrap().split("</header>").next().unwrap();
    assert!(head.contains("Booking.com 4001"), "{head}");
}
