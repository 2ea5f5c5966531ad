//! The cash book at the desk.

use gallery::STAFF_EMAIL;

use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn a_float_is_put_in_counted_and_reversed() {
    let site = Site::start().await;
    let (mut browser, desk) = (site.browser(), format!("/desk/{}", gallery::hotel(0)));
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    let mut page = open(&mut browser, &format!("{desk}/cash")).await;
    assert!(page.has("No entries on this day."), "{}", page.body);
    for (kind, amount, reason, answer) in [
        ("cash_in", "200", "", "The entry is recorded."),
        ("payout", "15", "", "A payout needs one."),
        ("payout", "500", "Flowers", "The cash book has only"),
        ("count", "205", "", "over."),
    ] {
        let typed = [("kind", kind), ("amount", amount), ("reason", reason)];
        page = submit(&mut browser, &page.body, "/cash", &typed).await;
        assert!(page.has(answer), "{answer}: {}", page.body);
    }
    let page = submit(&mut browser, &page.body, "/cash/reverse", &[]).await;
    assert!(page.has("The entry is reversed.") && page.has("reversed by no."), "{}", page.body);
    let past = open(&mut browser, &format!("{desk}/cash?date=2020-01-01")).await;
    assert!(past.has("Closing balance") && !past.has("New entry"), "{}", past.body);
}

#[tokio::test]
async fn a_sale_gets_a_receipt_and_is_reversed() {
    let site = Site::start().await;
    let (mut browser, desk) = (site.browser(), format!("/desk/{}", gallery::hotel(0)));
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    let page = open(&mut browser, &format!("{desk}/sales")).await;
    let typed = [("lines.0.description", "Postcard"), ("lines.0.unit_amount", "2"), ("method", "cash")];
    let page = submit(&mut browser, &page.body, "/sales", &typed).await;
    assert!(page.has("needs either an item from the price list"), "{}", page.body);
    let typed = [&typed[..], &[("lines.0.tax_percent", "0")]].concat();
    let page = submit(&mut browser, &page.body, "/sales", &typed).await;
    assert!(page.has("The sale is recorded.") && page.has("Postcard"), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/sales/1", &[("reason", "Entered twice")]).await;
    assert!(page.has("This sale was reversed") && !page.has("Reverse the sale"), "{}", page.body);
}
