//! Options and deposits by transfer, at the desk and on the guests' pages.

use contracts::reservations::{GetManagedHotel, ManagedHotel, Precondition, PutHotel, Status};
use domain::{HotelId, ReservationId};
use gallery::STAFF_EMAIL;

use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

const IBAN: &str = "DE89 3704 0044 0532 0130 00";
pub const STAY: &str = "check_in=2025-04-10&check_out=2025-04-12";

pub async fn hotel_with_transfers(site: &Site) -> HotelId {
    let id = gallery::hotel(0);
    let ManagedHotel { mut hotel, version, .. } = site.as_administrator(GetManagedHotel { hotel: id }).await;
    (hotel.invoicing.iban, hotel.transfer_days) = (Some(IBAN.replace(' ', "")), Some(5));
    site.as_administrator(PutHotel::new(hotel, Precondition::Version(version))).await;
    id
}

#[tokio::test]
async fn an_option_is_offered_extended_accepted_and_paid_by_transfer() {
    let site = Site::start().await;
    let desk = format!("/desk/{}", hotel_with_transfers(&site).await);
    let (mut staff, mut guest) = (site.browser(), site.browser());
    sign_in(&mut staff, STAFF_EMAIL, &desk).await;
    let page = open(&mut staff, &format!("{desk}/new?{STAY}")).await;
    let typed = |until| {
        [
            ("name", "Olga Option"),
            ("email", "olga@guest.example"),
            ("language", "en"),
            ("option_until", until),
        ]
    };
    let page = submit(&mut staff, &page.body, "/new", &typed("2025-04-11")).await;
    assert!(page.has("Please choose a date from today to the day of arrival."), "{}", page.body);
    let page = submit(&mut staff, &page.body, "/new", &typed("2025-03-07")).await;
    let page = submit(&mut staff, &page.body, "/option", &[("until", "2025-03-10")]).await;
    assert!(page.has("as an option until the end of Mon, 10 Mar 2025") && page.has(IBAN), "{}", page.body);

    let chart = open(&mut staff, &format!("{desk}/chart?from=2025-04-09")).await;
    assert!(chart.has("Olga Option") && chart.has("Option until Mon, 10 Mar 2025"), "{}", chart.body);
    assert!(open(&mut staff, &format!("{desk}/find?q=olga")).await.has("Olga Option"));
    let list = open(&mut staff, &format!("{desk}/options")).await;
    let at = list.body.find("rsv_").expect("the option is listed");
    let id: ReservationId = list.body[at..at + 30].parse().unwrap();
    let mails = test_support::read_mails(site.mails());
    let offer =
        mails.iter().find(|mail| mail.subject.contains("Your offer") && mail.text.contains("10 March 2025"));
    let offer = &offer.expect("the offer is mailed again").text;
    let link = format!("/bookings/{id}?key={}", site.tag(id).await);
    for part in [link.as_str(), IBAN, "by 15 Mar 2025, by bank transfer", "cancel"] {
        assert!(offer.contains(part), "{part} is missing in {offer}");
    }

    let page = open(&mut guest, &link).await;
    assert!(page.has("Accept the offer") && page.has("Decline the offer"), "{}", page.body);
    let page = open(&mut guest, &format!("/bookings/{id}/confirm")).await;
    assert!(page.has(IBAN) && !page.has("will tell you how to pay"), "{}", page.body);
    let page = submit(&mut guest, &page.body, "/confirm", &[]).await;
    assert!(page.has("is confirmed") && page.has(IBAN) && page.has("To pay by"), "{}", page.body);

    assert!(open(&mut staff, &format!("{desk}/deposits")).await.has("Olga Option"));
    let page = open(&mut staff, &format!("{desk}/bookings/{id}")).await;
    let page = submit(&mut staff, &page.body, "/option", &[("until", "2025-03-20")]).await;
    assert!(page.has("Deposit due by Thu, 20 Mar 2025"), "{}", page.body);
    let terms = page.body.split_once("id=\"terms\"").unwrap().1;
    submit(&mut staff, terms, "/payments", &[("method", "bank_transfer")]).await;
    let paid = site.reservation(id).await;
    assert_eq!((paid.status(), paid.paid()), (Status::Confirmed, paid.booked_total()));
    assert!(open(&mut staff, &format!("{desk}/deposits")).await.has("No deposit is unpaid."));
}

#[tokio::test]
async fn a_visitor_chooses_a_transfer_at_the_checkout_and_proves_the_address() {
    let site = Site::start().await;
    let (hotel, mut browser) = (hotel_with_transfers(&site).await, site.browser());
    let offer = open(&mut browser, &format!("/hotels/{hotel}?{STAY}")).await.hidden("offer");
    let page = open(&mut browser, &format!("/checkout?offer={offer}")).await;
    assert!(page.has("Book and transfer"), "{}", page.body);
    let typed = [("name", "Tom Transfer"), ("email", "tom@guest.example"), ("by_transfer", "1")];
    let page = submit(&mut browser, &page.body, "/checkout/book", &typed).await;
    assert!(page.has("six-digit code") && page.has("To pay by"), "{}", page.body);
}
