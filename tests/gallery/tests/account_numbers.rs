//! The hotel's account numbers at the desk.

use contracts::reservations::{GetManagedHotel, Precondition, PutHotel};
use domain::{AccountNumber, Accounting, ChartOfAccounts, Percent};
use gallery::STAFF_EMAIL;
use poem::http::StatusCode;

use crate::browser::assert_well_formed;
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn a_manager_numbers_the_accounts_that_the_hotel_has() {
    let site = Site::start().await;
    let hotel = site.book_party().await.hotel;
    let stored = site.as_administrator(GetManagedHotel { hotel }).await.hotel;
    let german = domain::Hotel { country: "DE".into(), ..stored };
    site.as_administrator(PutHotel::new(german, Precondition::None)).await;
    let (mut manager, path) = (site.browser(), format!("/desk/{hotel}/hotel/accounting"));
    sign_in(&mut manager, STAFF_EMAIL, &path).await;
    let page = manager.get(&path).await;
    assert_well_formed(&page, &path);
    assert!(page.has("Room revenue, 10") && page.has("Card clearing") && page.has("1362"), "{}", page.body);

    let [csrf, once, version] = ["csrf", "once", "version"].map(|name| page.hidden(name));
    let mut fields = [
        ("consultant_number", "7"),
        ("csrf", &*csrf),
        ("once", &once),
        ("version", &version),
        ("chart", "skr04"),
        ("account_digits", "4"),
        ("client_number", "55003"),
        ("fiscal_year_month", "7"),
        ("accounts.0.account", "revenue:rooms"),
        ("accounts.0.rate", "10"),
        ("accounts.0.number", "4050"),
        ("accounts.0.automatic", "1"),
        ("accounts.1.account", "cash"),
    ];
    assert!(manager.post(&path, &fields).await.has("aria-invalid"));
    fields[0].1 = "29098";
    let saved = manager.post(&path, &fields).await;
    assert_eq!(saved.status, StatusCode::SEE_OTHER, "{}", saved.body);
    let rooms = AccountNumber {
        account: "revenue:rooms".to_owned(),
        rate: Some(Percent::from_basis_points(1_000)),
        number: "4050".to_owned(),
        is_automatic: true,
    };
    let expected = Accounting {
        chart: Some(ChartOfAccounts::Skr04),
        account_numbers: vec![rooms],
        consultant_number: 29_098,
        client_number: 55_003,
        fiscal_year_month: 7,
        account_digits: 4,
    };
    assert_eq!(site.as_administrator(GetManagedHotel { hotel }).await.hotel.accounting, expected);
    let page = manager.get(&path).await;
    assert!(page.has("value=\"4050\"") && page.has("1462"), "{}", page.body);
}
