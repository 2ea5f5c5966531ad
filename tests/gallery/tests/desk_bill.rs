//! The bill at the desk has a tab for each payer.

use contracts::reservations::Payer;
use gallery::STAFF_EMAIL;

use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn the_booker_pays_the_rooms_and_a_guest_the_minibar() {
    let site = Site::start().await;
    let (party, mut browser) = (site.book_party().await, site.browser());
    let booking = format!("/desk/{}/bookings/{}", party.hotel, party.id);
    let balance = async |payer| site.reservation(party.id).await.totals_of(payer).balance;
    sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    let page = open(&mut browser, &booking).await;
    assert!(page.has("<bdi>3 nights") && !page.has("class=\"payers\""), "{}", page.body);
    let page =
        submit(&mut browser, &page.body, "/routing", &[("rooms", "booker"), ("others", "guests")]).await;
    assert!(page.has("The payers have been saved."), "{}", page.body);

    // The form keeps what was typed, and the line is shown on its payer's tab.
    let typed = [("stay", "2"), ("description", "Minibar"), ("amount", "much")];
    let page = submit(&mut browser, &page.body, "/post/charge", &typed).await;
    assert!(page.has("value=\"Minibar\"") && page.has("aria-invalid"), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/post/charge", &[("stay", "2"), ("amount", "9")]).await;
    assert!(page.has("class=\"payers\"") && page.has("<bdi>Minibar</bdi>"), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/payments?payer=guest-2", &[("method", "cash")]).await;
    assert!(page.has("recorded as paid"), "{}", page.body);
    assert_eq!(balance(Payer::Guest(2)).await, 0);

    // The room names no guest, which the booker could also bring about.
    let (mut booker, key) = (site.browser(), site.tag(party.id).await);
    assert!(!open(&mut booker, &format!("/bookings/{}?key={key}", party.id)).await.has("Minibar"));

    let page = open(&mut browser, &format!("{booking}/invoice?payer=guest-2")).await;
    let address = [("street", "Kai 1"), ("city", "Hamburg"), ("country", "DE"), ("language", "de")];
    let page = submit(&mut browser, &page.body, "/invoice?payer=guest-2", &address).await;
    assert!(page.has("has been issued") && page.has(", invoiced"), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/credit-note?payer=guest-2", &[]).await;

    // A paid line moves, and its payer is refunded by staff.
    let path = "/move-lines?payer=guest-2";
    let page = submit(&mut browser, &page.body, path, &[("to", "booker")]).await;
    assert!(page.has("Please tick at least one charge."), "{}", page.body);
    let found = site.reservation(party.id).await;
    let line = found.folio.standing().find(|(_, line)| line.item.is_incidental()).unwrap().0.to_string();
    let page = submit(&mut browser, &page.body, path, &[("to", "booker"), ("lines", &line)]).await;
    assert!(page.has("Nothing is refunded until") && page.has("(moved to another payer)"), "{}", page.body);
    submit(&mut browser, &page.body, "/refunds?payer=guest-2", &[]).await;
    assert_eq!(balance(Payer::Guest(2)).await, 0);

    browser.language = "de";
    assert!(open(&mut browser, &booking).await.has("Wer zahlt"));
}
