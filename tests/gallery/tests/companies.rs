//! Companies and their accounts at the desk.

use gallery::STAFF_EMAIL;
use poem::http::StatusCode;

use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn a_company_is_added_booked_invoiced_and_paid() {
    let site = Site::start().await;
    let (mut browser, desk) = (site.browser(), format!("/desk/{}", gallery::hotel(0)));
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    assert!(open(&mut browser, &format!("{desk}/companies")).await.has("No companies yet."));
    let new = format!("{desk}/companies/new");
    let csrf = open(&mut browser, &new).await.hidden("csrf");
    let mut fields = vec![
        ("csrf", &*csrf),
        ("name", "Nordwind AG"),
        ("kind", "agent"),
        ("country", "DE"),
        ("active", "1"),
    ];
    fields.extend([
        ("address", "Kai 1"),
        ("pays", "room"),
        ("payment_days", "14"),
        ("commission_percent", "10"),
    ]);
    assert!(browser.post(&new, &fields).await.has("aria-invalid"));
    fields.push(("city", "Hamburg"));
    let account = browser.post(&new, &fields).await.location;
    let id = account.rsplit('/').next().unwrap();
    assert!(open(&mut browser, &account).await.has("The company is saved."));

    let page =
        open(&mut browser, &format!("{desk}/new?company={id}&check_in=2025-04-10&check_out=2025-04-12"))
            .await;
    assert!(page.has("billed to the company"), "{}", page.body);
    let page = submit(
        &mut browser,
        &page.body,
        "/new",
        &[("company", id), ("name", "Ada Lovelace"), ("language", "en")],
    )
    .await;
    assert!(page.has("Nordwind AG") && page.has("Pays: The room"), "{}", page.body);
    let at = page.body.find("rsv_").expect("the page links to its booking");
    let page = open(&mut browser, &format!("{desk}/bookings/{}/company", &page.body[at..at + 30])).await;
    let page = submit(&mut browser, &page.body, "/company", &[("company_id", id), ("pays", "all")]).await;
    assert!(page.has("Pays: Everything"), "{}", page.body);

    let page = open(&mut browser, &format!("{account}/invoice")).await;
    let page = submit(&mut browser, &page.body, "/invoice", &[("until", "2025-04-30")]).await;
    assert!(page.has("has another total"), "the later date adds nights: {}", page.body);
    let shown = page.body.split("Total of this invoice: <b class=\"num\">").nth(1).unwrap();
    let total = shown.split('<').next().unwrap().to_owned();
    let page = submit(&mut browser, &page.body, "/invoice", &[]).await;
    assert!(page.has("is issued."), "{}", page.body);
    assert!(page.body.contains(&total), "the invoice is not for {total}");
    let links = page.body.replace("&#x2f;", "/");
    let file = links.split('"').find(|link| link.contains("/invoices/")).expect("the invoice is listed");
    assert_eq!(browser.get(file).await.status, StatusCode::OK);

    let page = open(&mut browser, &format!("{account}/payment")).await;
    let short = [("amount", "10"), ("payment_method", "bank_transfer")];
    let page = submit(&mut browser, &page.body, "/payment", &short).await;
    assert!(page.has("is still open"), "{}", page.body);
    let lost = [("entry_number", "1"), ("kind", "bad_debt"), ("reason", "Insolvent")];
    let page = submit(&mut browser, &page.body, "/write-off", &lost).await;
    assert!(page.has("is written off") && page.has("Nothing is open."), "{}", page.body);

    let page = open(&mut browser, &format!("{account}/payment")).await;
    let mut excess = vec![("amount", "5000"), ("payment_method", "bank_transfer")];
    let page = submit(&mut browser, &page.body, "/payment", &excess).await;
    assert!(page.has("This is more than is open."), "{}", page.body);
    excess.push(("keep_excess", "1"));
    let page = submit(&mut browser, &page.body, "/payment", &excess).await;
    assert!(page.has("stays as credit"), "{}", page.body);
    let page = open(&mut browser, &format!("{account}/refund")).await;
    let page = submit(
        &mut browser,
        &page.body,
        "/refund",
        &[("amount", "100"), ("payment_method", "bank_transfer")],
    )
    .await;
    assert!(page.has("The refund is recorded.") && page.has("Pay out credit"), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/entries", &[("reason", "Wrong company")]).await;
    assert!(page.has("The payment is reversed"), "{}", page.body);
    let page = open(&mut browser, &format!("{account}/statement")).await;
    for text in ["Insolvent", "Write-off reversed", "Payment reversed", "Wrong company"] {
        assert!(page.has(text), "{text}: {}", page.body);
    }

    browser.language = "de";
    let of_company = ["", "/edit", "/refund", "/write-off", "/statement", "/commission"]
        .map(|page| format!("{account}{page}"));
    for path in of_company
        .into_iter()
        .chain(["companies", "receivables", "invoices"].map(|page| format!("{desk}/{page}")))
    {
        assert!(open(&mut browser, &path).await.has("Nordwind AG"), "{path}");
    }
}
