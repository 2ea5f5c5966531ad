//! Values count as they were meant, whether they are typed or imported.

use contracts::reservations::{
    BookingFilter, FolioItem, GetManagedHotel, ListHotelReservations, Precondition, PutHotel,
};
use domain::{TaxDue, TouristTax};
use gallery::STAFF_EMAIL;

use crate::front_desk::{FrontDesk, assert_has};
use crate::import::send_file;
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn a_charge_in_another_currency_or_with_two_meanings_is_refused_with_the_cause() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let before = desk.bill(&desk.party).await;
    for (amount, message, added) in [
        ("50 USD", "Please enter the amount in EUR", 0),
        ("£50", "Please enter the amount in EUR", 0),
        ("12 50", "This could be two different amounts", 0),
        ("1.200", "This could be two different amounts", 0),
        ("12,-", "Minibar", 1_200),
        ("12.–\u{a0}€", "Minibar", 2_400),
    ] {
        let page = desk.open_party("").await;
        let typed =
            [("stay", "2"), ("description", "Minibar"), ("amount", amount), ("tax_percent", "0\u{a0}%")];
        assert_has(&desk.submit(&page.body, "/folio/post/charge", &typed).await.body, message);
        assert_eq!(desk.bill(&desk.party).await - before, added, "{amount}");
    }
}

/// The tourist tax on each booking of a file, at a hotel with this tax.
async fn imported_taxes(
    file: &str,
    amount: i64,
    exempt_below_age: Option<u8>,
    nights_max: Option<u16>,
) -> Vec<i64> {
    let (site, id) = (Site::start().await, gallery::hotel(0));
    let mut hotel = site.as_administrator(GetManagedHotel { hotel: id }).await.hotel;
    hotel.tourist_taxes = vec![TouristTax {
        id: "city".into(),
        name: "City tax".into(),
        amount,
        exempt_below_age,
        nights_max,
        due: TaxDue::AtHotel,
        valid_from: None,
        valid_until: None,
    }];
    site.as_administrator(PutHotel::new(hotel, Precondition::None)).await;
    // In the year of the gallery, and in its largest rooms.
    let file = file.replace("2027-", "2025-").replace("-03-0", "-03-1").replace("-05-30", "-06-09");
    let file = file.replace(",Double,", ",Family,").replace(",Suite,", ",Family,");
    let (mut browser, path) = (site.browser(), format!("/desk/{id}/import"));
    sign_in(&mut browser, STAFF_EMAIL, &path).await;
    let page = browser.get(&path).await;
    let preview = send_file(&mut browser, &path, &page, &file, &[], "").await;
    assert_has(&send_file(&mut browser, &path, &preview, &file, &[], "1").await.body, " imported.");
    let request =
        ListHotelReservations { hotel: id, filter: BookingFilter::default(), after: None, limit: 10 };
    let mut all = site.as_administrator(request).await.items;
    all.sort_by_key(|(_, one)| one.booker.reference.clone());
    all.iter().map(|(_, one)| one.folio.sum(FolioItem::is_tax_at_hotel)).collect()
}

#[tokio::test]
async fn an_imported_stay_owes_the_tourist_tax_of_its_ages_and_of_its_first_nights() {
    let long = include_str!("../../../actors/shared/spreadsheets/tests/misread/long.csv");
    assert_eq!(imported_taxes(long, 400, None, Some(30)).await, [12_000, 0]);
    let ages = include_str!("../../../actors/shared/spreadsheets/tests/misread/child-ages.csv");
    assert_eq!(imported_taxes(ages, 300, Some(14), None).await, [1_800; 6]);
}
