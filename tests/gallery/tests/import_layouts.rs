//! Imports lose nothing silently: files with payments in words, without numbers, or with several rows for one stay.

use contracts::reservations::{BookingFilter, ListHotelReservations, Reservation};
use gallery::STAFF_EMAIL;

use crate::browser::Seen;
use crate::import::send_file;
use crate::site::Site;
use crate::steps::sign_in;

/// Previews a file and then imports it, with two adults in a row that has none. Returns the preview.
async fn import(site: &Site, file: &str) -> Seen {
    let (mut browser, path) = (site.browser(), format!("/desk/{}/import", gallery::hotel(0)));
    sign_in(&mut browser, STAFF_EMAIL, &path).await;
    let page = browser.get(&path).await;
    let page = send_file(&mut browser, &path, &page, file, &[], "").await;
    let preview = send_file(&mut browser, &path, &page, file, &[("defaults:adults", "2")], "").await;
    let done = send_file(&mut browser, &path, &preview, file, &[], "1").await;
    assert!(done.has(" imported."), "{}", done.body);
    preview
}

/// The reservations of a source.
async fn of_source(site: &Site, source: &str) -> Vec<Reservation> {
    let filter = BookingFilter { source: Some(source.to_owned()), ..BookingFilter::default() };
    let request = ListHotelReservations { hotel: gallery::hotel(0), filter, after: None, limit: 10 };
    site.as_administrator(request).await.items.into_iter().map(|(_, found)| found).collect()
}

#[tokio::test]
async fn money_that_was_paid_online_is_on_the_portal_s_account() {
    let site = Site::start().await;
    let file =
        "Book number,Booked by,Check-in,Check-out,Status,Price,Commission amount,Payment status,Unit type
        71,Jo Roe,2025-04-01,2025-04-03,ok,200 EUR,,Paid online,Family
        72,Al Poe,2025-04-05,2025-04-07,ok,300 EUR,,,Family";
    import(&site, file).await;
    let mut all = of_source(&site, "Booking.com").await;
    all.sort_by_key(|found| found.booker.reference.clone());
    let money = |found: &Reservation| (found.paid(), found.folio.collected(), found.folio.paid_before());
    assert_eq!(all.iter().map(money).collect::<Vec<_>>(), [(20_000, 20_000, 0), (0, 0, 0)]);
    let items = all[0].open_booking_items();
    assert_eq!(items.iter().map(|item| item.collected).collect::<Vec<_>>(), [20_000]);
}

#[tokio::test]
async fn the_preview_lists_unread_columns_and_warns_of_missing_ones() {
    let file = "Ref,Traveller,Arrival,Departure,Category,Price,Status,Pets
        1,Jo Roe,2025-04-01,2025-04-03,Family,200,ok,1 dog";
    let preview = import(&Site::start().await, file).await;
    for text in [
        "No column gives the guest’s name",
        "No column shows what was paid",
        "<q><bdi>Traveller</bdi></q>, <q><bdi>Pets</bdi></q></li>",
    ] {
        assert!(preview.has(text), "{text}: {}", preview.body);
    }
    assert!(!preview.has("No column gives the price"), "{}", preview.body);
}

#[tokio::test]
async fn a_list_without_numbers_and_with_prices_per_night_is_imported_once() {
    let site = Site::start().await;
    let head = "Guest,Arrival,Departure,Category,Price per night,Status,Source";
    let jo = "Jo Roe,2025-04-01,2025-04-04,Family,90,ok,Phone";
    import(&site, &format!("{head}\n{jo}")).await;
    let later = format!("{head}\nAl Poe,2025-04-01,2025-04-04,Family,80,ok,Phone\n{jo}");
    assert!(import(&site, &later).await.has("left as they are: 1"));
    let mut totals: Vec<_> = of_source(&site, "Phone").await.iter().map(Reservation::booked_total).collect();
    totals.sort_unstable();
    assert_eq!(totals, [24_000, 27_000]);
}

#[tokio::test]
async fn the_instalments_of_a_stay_are_one_room() {
    let site = Site::start().await;
    let file = "Date,Type,Confirmation code,Start date,Nights,Guest,Listing,Amount,Paid out,Service fee,Gross earnings
        04/15/2025,Payout,,,,,,,970.00,,
        04/15/2025,Reservation,HM1,04/14/2025,40,Jo Roe,Family,970.00,,30.00,1000.00
        05/15/2025,Reservation,HM1,04/14/2025,40,Jo Roe,Family,485.00,,15.00,500.00";
    import(&site, file).await;
    let all = of_source(&site, "Airbnb").await;
    let figures = |found: &Reservation| {
        (found.stays.len(), found.booked_total(), found.folio.collected(), found.portal_commission())
    };
    assert_eq!(all.iter().map(figures).collect::<Vec<_>>(), [(1, 150_000, 150_000, 4_500)]);
}
