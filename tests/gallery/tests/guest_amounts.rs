//! The amounts and the next step that a guest sees first: for a rate, before confirming, and on a booking.

use contracts::reservations::Status;
use domain::ReservationId;

use crate::browser::Seen;
use crate::desk_booking::{open, submit};
use crate::site::Site;

/// The text from the first `start` to the next `end`, with a space in place of tags.
pub fn text_between(page: &Seen, start: &str, end: &str) -> String {
    let (_, rest) = page.body.split_once(start).unwrap_or_else(|| panic!("no {start} in {}", page.body));
    let html = rest.split_once(end).unwrap().0;
    let texts = html.split('<').filter_map(|tag| Some(tag.split_once('>')?.1));
    texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
}

async fn booking(site: &Site, id: ReservationId) -> Seen {
    open(&mut site.browser(), &format!("/bookings/{id}?key={}", site.tag(id).await)).await
}

fn first_card(page: &Seen) -> String {
    text_between(page, " glance\"", "booked-rooms")
}

#[tokio::test]
async fn a_rate_has_two_lines_and_its_fees_unfold() {
    let site = Site::start().await;
    let path = format!("/hotels/{}?check_in=2025-05-09&check_out=2025-05-11", gallery::hotel(0));
    let page = open(&mut site.browser(), &path).await;
    assert_eq!(
        text_between(&page, "rate-row", "</summary>"),
        "Flexible · Breakfast included Free cancellation until Wed 7 May, 14:00 Pay when you book"
    );
    assert!(
        text_between(&page, "rate-row", "</details>").contains("Wed 7 May, 14:00 (local time). After that")
    );
    let room = text_between(&page, "room-card", "</article>");
    assert!(room.contains("Saver · Breakfast included Non-refundable"), "{room}");
    assert_eq!(room.matches("City tax, to pay at the hotel: €12.40").count(), 1, "{room}");
}

#[tokio::test]
async fn the_amount_to_pay_at_the_hotel_includes_the_tourist_tax() {
    let site = Site::start().await;
    let (hotel, mut browser) = (site.mailing_hotel().await, site.browser());
    let page =
        open(&mut browser, &format!("/hotels/{}?check_in=2025-04-12&check_out=2025-04-15", hotel.id)).await;
    let before = page.body.split_once("\" aria-label=\"Book Double, Pay at the hotel\"").unwrap().0;
    let offer = before.rsplit('"').next().unwrap();
    let checkout = open(&mut browser, &format!("/checkout?offer={offer}")).await;
    let typed = [("name", "Tom Later"), ("email", "tom@guest.example")];
    let code = submit(&mut browser, &checkout.body, "/checkout/book", &typed).await;
    assert!(code.has("six-digit code"), "{}", code.body);
    let same = hotel.unpaid("en").await;
    let due = same.total().amount + 1_860;
    let expected = format!("To pay at the hotel €{}.{:02} of which City tax €18.60", due / 100, due % 100);
    for page in [checkout, code, booking(&site, same.id).await] {
        let text = text_between(&page, "<main", "</main>");
        assert!(text.contains(&expected), "{expected} is not in {text}");
    }
}

#[tokio::test]
async fn a_booking_begins_with_the_amount_due_and_the_next_step() {
    let site = Site::start().await;
    for (status, parts) in [
        (Status::Held, ["To pay now €", "€18.60 Pay €"]),
        (Status::Confirmed, ["You paid €", "City tax, to pay at the hotel €18.60 Check in online"]),
        (Status::Cancelled, ["Cancelled", "Find another room"]),
    ] {
        let card = first_card(&booking(&site, site.book(status).await).await);
        assert!(parts.iter().all(|part| card.contains(part)), "{card}");
    }
}

#[tokio::test]
async fn a_departed_guest_sees_the_bill_in_place_of_the_booked_total() {
    let site = Site::start().await;
    let (id, mut browser) = (site.book(Status::CheckedOut).await, site.browser());
    let with_tax = site.reservation(id).await.total().amount + 1_860;
    let billed = format!("€{}.{:02}", with_tax / 100, with_tax % 100);
    let page = open(&mut browser, &format!("/bookings/{id}?key={}", site.tag(id).await)).await;
    let card = first_card(&page);
    assert!(card.contains(&format!("Your bill {billed}")) && card.contains("Write a review"), "{card}");
    assert!(!page.has("Price details"), "{}", page.body);
    assert!(open(&mut browser, "/bookings").await.has(&billed));
}
