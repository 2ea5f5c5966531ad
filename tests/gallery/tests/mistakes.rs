//! The desk puts mistakes right.

use contracts::reservations::{CashKind, CheckIn, NewLine, Payer, PostLine, RecordCash, Reservation, Status};
use domain::Percent;
use gallery::STAFF_EMAIL;

use crate::browser::{Browser, Seen};
use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

const GUEST: Payer = Payer::Guest(2);

/// A party whose second room owes 100 for a dinner, its staff, the address of the booking, and the number of that line.
async fn dinner(site: &Site) -> (Reservation, Browser, String, String) {
    let party = site.book_party().await;
    site.as_administrator(CheckIn::all(party.id)).await;
    let charge = NewLine::Charge { description: "Dinner".into(), amount: 10_000, tax: Percent::default() };
    let line = PostLine { stay: Some(2), payer: Some(GUEST), ..PostLine::new(party.id, charge) };
    let number = site.as_administrator(line).await.number.to_string();
    let booking = format!("/desk/{}/bookings/{}", party.hotel, party.id);
    let mut browser = site.browser();
    sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    (party, browser, booking, number)
}

/// The page from the menu of the last line of its bill on.
fn last_line(page: &Seen) -> &str {
    page.body.rsplit_once("popovertarget=\"line-").unwrap().1
}

#[tokio::test]
async fn a_wrong_payment_is_voided_and_an_excess_is_paid_out() {
    let site = Site::start().await;
    let (party, mut browser, booking, _) = dinner(&site).await;
    let balance = async || site.reservation(party.id).await.totals_of(GUEST).balance;
    let tab = format!("{booking}?payer=guest-2");
    let [pay, method, void, refund] = ["/payments", "/payments/method", "/payments/void", "/refunds"]
        .map(|path| format!("{path}?payer=guest-2"));

    // It was not paid in cash, so the count is 100 short.
    let page = open(&mut browser, &tab).await;
    let page = submit(&mut browser, &page.body, &pay, &[("method", "cash")]).await;
    site.as_administrator(RecordCash {
        hotel: party.hotel,
        kind: CashKind::Count,
        amount: 0,
        reason: None,
        allows_overdraft: false,
    })
    .await;
    let page = submit(&mut browser, &page.body, &method, &[("payment_method", "card_terminal")]).await;
    assert!(page.has(">Voided<") && page.has("Wrong payment method"), "{}", page.body);
    assert_eq!(balance().await, 0);
    assert!(submit(&mut browser, &page.body, "/cash/reverse", &[]).await.has("The entry is reversed."));
    let page = open(&mut browser, &tab).await;
    assert!(!page.has("Reverse the difference"), "{}", page.body);

    let page = submit(&mut browser, &page.body, &void, &[]).await;
    assert!(page.has("Please fill this in"), "{}", page.body);
    let page = submit(&mut browser, &page.body, &void, &[("reason", "Declined")]).await;
    assert_eq!(balance().await, 10_000);

    let typed = [("method", "bank_transfer"), ("amount", "106"), ("value_date", "2025-03-01")];
    let page = submit(&mut browser, &page.body, &pay, &typed).await;
    assert!(page.has("€6.00 more than is due"), "{}", page.body);
    assert_eq!(balance().await, 10_000);
    let page = submit(&mut browser, &page.body, &pay, &[]).await;
    assert!(page.has("Pay out €6.00") && page.has("Received on Sat, 1 Mar 2025"), "{}", page.body);
    let page = submit(&mut browser, &page.body, &refund, &[]).await;
    assert_eq!(balance().await, 0);

    // Beyond the credit, nothing is refunded without a choice.
    let page = submit(&mut browser, &page.body, &refund, &[("amount", "10")]).await;
    assert!(page.has("notice failed") && !page.has("€10.00 refunded."), "{}", page.body);
    submit(&mut browser, &page.body, &refund, &[("beyond_credit", "due_again")]).await;
    assert_eq!(balance().await, 1_000);
}

#[tokio::test]
async fn a_credit_is_paid_out_at_once_if_any_payment_covers_it() {
    let site = Site::start().await;
    let (_, mut browser, booking, _) = dinner(&site).await;
    let pay = "/payments?payer=guest-2";
    let mut page = open(&mut browser, &format!("{booking}?payer=guest-2")).await;
    for (method, amount) in [("bank_transfer", "880"), ("cash", "12")] {
        page = submit(&mut browser, &page.body, pay, &[("method", method), ("amount", amount)]).await;
        // Staff confirms the excess.
        page = submit(&mut browser, &page.body, pay, &[]).await;
    }
    assert!(page.has("Pay out €792.00"), "{}", page.body);
}

#[tokio::test]
async fn a_write_off_a_discount_and_a_split_are_taken_back() {
    let site = Site::start().await;
    let (party, mut browser, booking, line) = dinner(&site).await;
    let balance = async || site.reservation(party.id).await.totals_of(GUEST).balance;
    let [write_off, discount, reverse, split] = ["/write-off", "/post/discount", "/reverse", "/split"]
        .map(|path| format!("/folio{path}?payer=guest-2"));

    let page = open(&mut browser, &format!("{booking}?payer=guest-2")).await;
    let typed = [("kind", "bad_debt"), ("reason", "Left without paying")];
    let page = submit(&mut browser, &page.body, &write_off, &typed).await;
    assert!(page.has("<bdi>Left without paying</bdi>, by you"), "{}", page.body);
    assert_eq!(balance().await, 0);
    let page = submit(&mut browser, last_line(&page), &reverse, &[("reason", "Came back")]).await;
    assert!(page.has("Came back"), "{}", page.body);
    assert_eq!(balance().await, 10_000);

    let page = submit(&mut browser, &page.body, &discount, &[("amount", "5"), ("percent", "10")]).await;
    assert!(page.has("Either an amount or a percentage"), "{}", page.body);
    let page = submit(&mut browser, &page.body, &discount, &[("amount", ""), ("lines", &line)]).await;
    assert_eq!(balance().await, 9_000);
    let page = submit(&mut browser, last_line(&page), &reverse, &[]).await;

    submit(&mut browser, &page.body, &split, &[("line", &line), ("amount", "40"), ("to", "booker")]).await;
    assert_eq!(balance().await, 6_000);
    let page = open(&mut browser, &booking).await;
    assert!(page.has("Move back"), "{}", page.body);
    submit(&mut browser, page.body.split_once("Move back").unwrap().1, "/move-lines", &[]).await;
    assert_eq!(balance().await, 10_000);

    let cancelled = site.reservation(site.book(Status::Cancelled).await).await;
    let page = open(&mut browser, &format!("/desk/{}/bookings/{}", cancelled.hotel, cancelled.id)).await;
    let page = submit(&mut browser, &page.body, "/reinstate", &[("reason", "Wrong booking")]).await;
    assert!(page.has("has been reinstated.") && !page.has("Reinstate the booking"), "{}", page.body);
    assert_eq!(site.reservation(cancelled.id).await.status(), Status::Confirmed);
}
