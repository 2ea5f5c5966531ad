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
