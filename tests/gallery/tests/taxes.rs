//! Taxes are entered once, and chosen for extras and posted charges.

use contracts::reservations::GetManagedHotel;
use domain::{Percent, TaxKind};
use gallery::STAFF_EMAIL;
use poem::http::StatusCode;

use crate::browser::{Browser, Seen};
use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

/// Posts a form of the settings with only these fields, given as `name=value&…`, and again if it shows bookings whose taxes change.
pub async fn save(browser: &mut Browser, path: &str, typed: &str) -> Seen {
    let csrf = open(browser, path).await.hidden("csrf");
    let mut fields: Vec<_> = typed.split('&').filter_map(|field| field.split_once('=')).collect();
    fields.push(("csrf", csrf.as_str()));
    let page = browser.post(path, &fields).await;
    if !page.has("name=\"reviewed\"") {
        return page;
    }
    let reviewed = page.hidden("reviewed");
    fields.push(("reviewed", reviewed.as_str()));
    browser.post(path, &fields).await
}

#[tokio::test]
async fn a_manager_lists_the_taxes_and_staff_chooses_them() {
    let site = Site::start().await;
    let (party, mut browser) = (site.book_party().await, site.browser());
    let [taxes, extras] = ["taxes", "extras"].map(|subject| format!("/desk/{}/hotel/{subject}", party.hotel));
    let stored = async || site.as_administrator(GetManagedHotel { hotel: party.hotel }).await.hotel;
    sign_in(&mut browser, STAFF_EMAIL, &taxes).await;
    assert!(open(&mut browser, &taxes).await.has("type=\"hidden\" name=\"taxes.0.id\" value=\"vat\""));
    let csrf = open(&mut browser, &taxes).await.hidden("csrf");
    assert!(save(&mut browser, &taxes, "").await.has("A VAT is missing from"));
    let preview =
        browser.post(&taxes, &[("csrf", csrf.as_str()), ("reviewed", "1"), ("without_vat", "1")]).await;
    assert!(preview.has("would get other taxes") && preview.has(&party.id.to_string()), "{}", preview.body);
    assert!(!stored().await.taxes.is_empty());
    assert_eq!(save(&mut browser, &taxes, "without_vat=1").await.status, StatusCode::SEE_OTHER);
    assert!(!open(&mut browser, &taxes).await.has("suggestions for your country"));
    assert!(!stored().await.vat_on_fees);

    let rooms = "taxes.0.name=TVA&taxes.0.percent=10&taxes.0.included=1";
    let second = format!("{rooms}&taxes.1.name=Standard&taxes.1.percent=20&taxes.1.included=1");
    assert!(save(&mut browser, &taxes, &second).await.has("only one VAT"));
    let other = format!("{second}&taxes.1.applies_to=other");
    assert_eq!(save(&mut browser, &taxes, &other).await.status, StatusCode::SEE_OTHER);
    let form = save(&mut browser, &taxes, &format!("{other}&refresh=f-taxes")).await.body;
    let included = form.split_once("name=\"taxes.2.included\"").unwrap().1.split_once('>').unwrap().0;
    assert!(included.ends_with(" checked"), "a new row is included like the VAT: {included}");

    let dog = "extras.0.name=Dog&extras.0.amount=20&extras.0.per=stay&extras.0.tax.id=standard";
    assert_eq!(save(&mut browser, &extras, dog).await.status, StatusCode::SEE_OTHER);
    assert!(open(&mut browser, &extras).await.has("<option value=\"standard\" selected>"));
    assert!(save(&mut browser, &taxes, rooms).await.has("Choose another one for it under Extras"));
    let (articles, beer) =
        (extras.replace("extras", "articles"), "articles.0.amount=4&articles.0.tax.id=standard");
    let namesake = save(&mut browser, &articles, &format!("{beer}&articles.0.name=Dog")).await;
    assert!(namesake.has("aria-invalid"), "{}", namesake.body);
    save(&mut browser, &articles, &format!("{beer}&articles.0.name=Beer")).await;
    let raised = format!("{}&taxes.1.id=standard", other.replace("=20", "=21"));
    assert_eq!(save(&mut browser, &taxes, &raised).await.status, StatusCode::SEE_OTHER);
    let rate = Percent::from_basis_points(2_100);
    assert_eq!(stored().await.extras[0].tax.as_ref().map(|tax| tax.rate), Some(rate));
    assert_eq!(stored().await.articles[0].tax.as_ref().map(|tax| tax.rate), Some(rate));

    let page = open(&mut browser, &format!("/desk/{}/bookings/{}", party.hotel, party.id)).await;
    assert!(page.has("<option value=\"21\" selected>"), "{}", page.body);
    let typed = [("description", "Minibar"), ("amount", "121"), ("tax_percent", "21")];
    submit(&mut browser, &page.body, "/post/charge", &typed).await;
    let tax = site.reservation(party.id).await.folio.lines.pop().unwrap().taxes.remove(0);
    assert_eq!((tax.name.as_str(), tax.kind, tax.rate), ("Standard", TaxKind::Vat, Some(rate)));
}
