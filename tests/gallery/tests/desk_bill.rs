//! The bill at the desk has a tab for each payer.

use contracts::reservations::{
    CheckIn, GetManagedHotel, InvoiceForm, IssueCreditNote, NewLine, Payer, PostLine, Precondition, PutHotel,
    Status,
};
use gallery::STAFF_EMAIL;

use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;
use crate::taxes::save;

#[tokio::test]
async fn the_booker_pays_the_rooms_and_a_guest_the_minibar() {
    let site = Site::start().await;
    let (party, mut browser) = (site.book_party().await, site.browser());
    let booking = format!("/desk/{}/bookings/{}", party.hotel, party.id);
    let balance = async |payer| site.reservation(party.id).await.totals_of(payer).balance;
    sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    let page = open(&mut browser, &booking).await;
    assert!(page.has("<bdi>3 nights including ") && !page.has("class=\"payers\""), "{}", page.body);
    let page =
        submit(&mut browser, &page.body, "/routing", &[("rooms", "booker"), ("others", "guests")]).await;
    assert!(page.has("The payers have been saved."), "{}", page.body);

    // The form keeps what was typed, and the line is shown on its payer's tab.
    let typed = [("stay", "2"), ("description", "Minibar"), ("amount", "much")];
    let page = submit(&mut browser, &page.body, "/post/charge", &typed).await;
    assert!(page.has("value=\"Minibar\"") && page.has("aria-invalid"), "{}", page.body);
    let typed = [("stay", "2"), ("amount", "9"), ("tax_percent", "0")];
    let page = submit(&mut browser, &page.body, "/post/charge", &typed).await;
    assert!(page.has("class=\"payers\"") && page.has("<bdi>Minibar</bdi>"), "{}", page.body);
    let found = site.reservation(party.id).await;
    let (minibar, before) = (found.folio.lines.len().to_string(), balance(Payer::Guest(2)).await);
    let page = submit(
        &mut browser,
        &page.body,
        "/post/discount?payer=guest-2",
        &[("amount", "2"), ("lines", &minibar)],
    )
    .await;
    assert!(page.has("Minibar, ") && page.has("name=\"lines\""), "{}", page.body);
    assert_eq!(balance(Payer::Guest(2)).await, before - 200);
    let page = submit(&mut browser, &page.body, "/payments?payer=guest-2", &[("method", "cash")]).await;
    assert!(page.has("recorded as paid"), "{}", page.body);
    assert_eq!(balance(Payer::Guest(2)).await, 0);

    assert!(page.has("bill.pdf?payer=guest-2"), "{}", page.body);
    assert!(browser.get(&format!("{booking}/bill.pdf?payer=guest-2")).await.body.starts_with("%PDF"));

    // The room names no guest, which the booker could also bring about.
    let (mut booker, key) = (site.browser(), site.tag(party.id).await);
    assert!(!open(&mut booker, &format!("/bookings/{}?key={key}", party.id)).await.has("Minibar"));

    let page = open(&mut browser, &format!("{booking}/invoice?payer=guest-2")).await;
    let address = [("address", "Kai 1"), ("city", "Hamburg"), ("country", "DE"), ("language", "de")];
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

    // A refund names the first night, and a guest of the third room is exempt from the tourist tax.
    let page = open(&mut browser, &booking).await;
    let refused = submit(&mut browser, &page.body, "/refunds", &[("amount", "5"), ("lines", "999")]).await;
    assert!(refused.has("of the folio is not a charge"), "{}", refused.body);
    let page = open(&mut browser, &booking).await;
    let page = submit(&mut browser, &page.body, "/refunds", &[("amount", "5"), ("lines", "1")]).await;
    assert!(page.has("Only for certain charges"), "{}", page.body);
    let typed = [("stay", "3"), ("reason", "Business trip")];
    let page = submit(&mut browser, &page.body, "/post/waiver", &typed).await;
    assert!(page.has("tourist tax waived for") && page.has("Business trip"), "{}", page.body);
    let folio = site.reservation(party.id).await.folio;
    assert_eq!(folio.remainders()[&1], folio.lines[0].amount - 500);

    browser.language = "de";
    assert!(open(&mut browser, &booking).await.has("Wer zahlt"));
}

#[tokio::test]
async fn a_simplified_invoice_gets_an_address_and_is_corrected() {
    let site = Site::start().await;
    let (stay, mut guest, mut desk) = (site.invoiced_stay().await, site.browser(), site.browser());
    let page = open(&mut guest, &format!("/bookings/{}?key={}", stay.id, site.tag(stay.id).await)).await;
    assert!(page.has("000001") && page.has("Invoice with your address"), "{}", page.body);
    let page = open(&mut guest, &format!("/bookings/{}/invoice-address", stay.id)).await;
    let address = [("name", "Nordwind AG"), ("address", "Kai 1, 20457 Hamburg")];
    let page = submit(&mut guest, &page.body, "/invoice-address", &address).await;
    assert!(page.has("will be here by tomorrow"), "{}", page.body);

    let booking = format!("/desk/{}/bookings/{}", stay.hotel, stay.id);
    sign_in(&mut desk, STAFF_EMAIL, &booking).await;
    assert!(open(&mut desk, &booking).await.has("Replace with a full invoice"));
    let page = open(&mut desk, &format!("{booking}/invoice")).await;
    submit(&mut desk, &page.body, "/invoice", &[("city", "Hamburg"), ("country", "DE"), ("language", "de")])
        .await;
    let forms: Vec<_> = site.reservation(stay.id).await.valid_invoices().map(|one| one.form).collect();
    assert_eq!(forms, [InvoiceForm::Written]);

    site.as_administrator(PostLine::new(stay.id, NewLine::discount(1_000, &[]))).await;
    let page = open(&mut desk, &format!("/desk/{}", stay.hotel)).await;
    let page = submit(&mut desk, &page.body, "/correction", &[]).await;
    assert!(page.has("value=\"Nordwind AG\""), "{}", page.body);
    assert!(!site.reservation(stay.id).await.has_outdated_invoice());
}

#[tokio::test]
async fn an_article_is_posted_and_the_check_out_invoices_each_payer() {
    let site = Site::start().await;
    let (party, mut browser) = (site.book_party().await, site.browser());
    let booking = format!("/desk/{}/bookings/{}", party.hotel, party.id);
    let hotel = async || site.as_administrator(GetManagedHotel { hotel: party.hotel }).await.hotel;
    sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    let tax = hotel().await.with_listed_taxes().taxes.remove(0);
    let settings = format!("/desk/{}/hotel/articles", party.hotel);
    save(&mut browser, &settings, "articles.0.name=Lemonade&articles.0.amount=3.50&articles.0.tax.id=vat")
        .await;
    let article = hotel().await.articles[0].id.to_string();
    assert!(!open(&mut site.browser(), &format!("/hotels/{}", party.hotel)).await.has("Lemonade"));

    // A form that is sent twice posts once.
    site.as_administrator(CheckIn::all(party.id)).await;
    let page = open(&mut browser, &format!("{booking}?payer=guest-2")).await;
    assert!(page.has(&format!("<button name=\"extra_id\" value=\"{article}\">")), "{}", page.body);
    for _ in 0..2 {
        submit(
            &mut browser,
            &page.body,
            "/post/extra?payer=guest-2",
            &[("extra_id", &article), ("stay", "2")],
        )
        .await;
    }
    let folio = site.reservation(party.id).await.folio;
    let posted = folio.lines.iter().filter(|line| line.item.is_incidental());
    assert_eq!(posted.map(|line| line.taxes[0].rate).collect::<Vec<_>>(), [Some(tax.rate)]);

    let laundry = NewLine::Charge { description: "Laundry".into(), amount: 900, tax: tax.rate };
    site.as_administrator(PostLine::new(party.id, laundry)).await;
    let morning = i64::from(party.dates().check_out().0) * 86_400 + 9 * 3_600;
    site.advance_hotel_clock(party.hotel, protocol::Timestamp(morning * 1_000)).await;
    for query in ["?payer=guest-2", ""] {
        let page = open(&mut browser, &format!("{booking}{query}")).await;
        // The row of a guest who has paid offers it for that room.
        let offered = page.body.matches("Invoice and check out").count();
        assert_eq!(offered, usize::from(query.is_empty()), "something is still to pay");
        assert!(!page.has("Invoice and check out</button>"), "the header offers it for all rooms");
        submit(&mut browser, &page.body, &format!("/payments{query}"), &[("method", "cash")]).await;
    }
    let page = open(&mut browser, &booking).await;
    assert!(page.has("Invoice and check out"), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/check-out", &[("action", "with-invoice")]).await;
    assert_eq!(page.body.matches("has been issued").count(), 2, "{}", page.body);
    let found = site.reservation(party.id).await;
    let forms: Vec<_> = found.valid_invoices().map(|one| (one.form, one.due)).collect();
    assert_eq!(
        forms,
        [(InvoiceForm::Written, 0), (InvoiceForm::Simplified, 0)],
        "only the booker has an address"
    );
    assert_eq!((found.status(), found.lines_to_invoice().len()), (Status::CheckedOut, 0));
}

#[tokio::test]
async fn the_desk_says_what_an_invoice_lacks_and_which_one_is_paid() {
    let site = Site::start().await;
    let (party, mut browser) = (site.book_party().await, site.browser());
    let desk = format!("/desk/{}", party.hotel);
    let booking = format!("{desk}/bookings/{}", party.id);
    let managed = site.as_administrator(GetManagedHotel { hotel: party.hotel }).await;
    let hotel = domain::Hotel { vat_id: None, country: "DE".into(), ..managed.hotel };
    site.as_administrator(PutHotel::new(hotel, Precondition::Version(managed.version))).await;
    site.as_administrator(CheckIn::all(party.id)).await;
    let charge = |amount| NewLine::Charge { description: "Dinner".into(), amount, tax: Default::default() };
    site.as_administrator(PostLine::new(party.id, charge(900))).await;
    let mut last = String::new();
    for amount in [30_000, 1_850] {
        // Unlike the booker, this guest has no address.
        let line = PostLine {
            stay: Some(2),
            payer: Some(Payer::Guest(2)),
            ..PostLine::new(party.id, charge(amount))
        };
        last = site.as_administrator(line).await.number.to_string();
    }
    sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    let page = open(&mut browser, &format!("{booking}?post_to=2")).await;
    assert!(page.has("<option value=\"2\" selected") && !page.has("invoice-notes"), "{}", page.body);

    let morning = i64::from(party.dates().check_out().0) * 86_400 + 9 * 3_600;
    site.advance_hotel_clock(party.hotel, protocol::Timestamp(morning * 1_000)).await;
    let page = open(&mut browser, &desk).await;
    assert!(page.has("Pay and check out") && page.has("?post_to=2"), "{}", page.body);
    assert!(page.has("?owing=1#bill"), "{}", page.body);

    let page = open(&mut browser, &booking).await;
    submit(&mut browser, &page.body, "/payments", &[("method", "cash")]).await;
    let page = browser.get(&format!("{booking}?owing=1")).await;
    assert_eq!(page.location, format!("{booking}?payer=guest-2"), "the booker has paid");
    let form =
        open(&mut browser, &format!("{booking}/invoice?payer=guest-2")).await.body.replace(" checked", "");
    let page =
        submit(&mut browser, &form, "/invoice?payer=guest-2", &[("lines", &last), ("refresh", "1")]).await;
    assert!(page.has(">€18.50</b>") && page.has("already paid: €0.00"), "{}", page.body);
    let address = [("address", "Kai 1"), ("city", "Hamburg"), ("country", "DE"), ("language", "de")];
    let page = submit(&mut browser, &page.body, "/invoice?payer=guest-2", &address).await;
    assert!(page.has("Payment for") && page.has("€18.50 due by"), "{}", page.body);
    let page = submit(
        &mut browser,
        &page.body,
        "/payments?payer=guest-2",
        &[("method", "cash"), ("amount", "18.50")],
    )
    .await;
    assert!(!page.has("Payment for") && !page.has("€18.50 due by"), "{}", page.body);

    let page = submit(&mut browser, &page.body, "/payments?payer=guest-2", &[("method", "cash")]).await;
    for part in ["Invoice and check out", "Enter the tax number", "€250.00", "Enter the address"] {
        assert!(page.has(part), "{part}: {}", page.body);
    }
    let page = submit(&mut browser, &page.body, "/check-out", &[("action", "with-invoice")]).await;
    assert!(page.has("tax number is missing") && !page.has("has been issued"), "{}", page.body);

    // With the tax number, the close invoices the booker. The guest's invoice waits for an address.
    let managed = site.as_administrator(GetManagedHotel { hotel: party.hotel }).await;
    let hotel = domain::Hotel { vat_id: Some("DE123456789".into()), ..managed.hotel };
    let expect = Precondition::Version(managed.version);
    site.as_administrator(PutHotel::new(hotel, expect)).await;
    site.advance_hotel_clock(party.hotel, protocol::Timestamp((morning + 86_400) * 1_000)).await;
    let gap = "address is required above €250.00";
    assert!(open(&mut browser, &format!("{desk}/missing-invoices")).await.has(gap));
    assert!(open(&mut browser, &format!("{booking}?payer=guest-2")).await.has(gap));
    assert!(!open(&mut browser, &booking).await.has(gap));
    let page = open(&mut browser, &desk).await;
    assert!(page.has(gap), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/missing-invoice", &[]).await;
    assert!(page.has(gap) && !page.has("has been issued"), "{}", page.body);
    submit(&mut browser, &page.body, "/missing-invoice?payer=guest-2", &[("anyway", "1")]).await;
    assert_eq!(site.reservation(party.id).await.missing_invoices(), []);
    let page = open(&mut browser, &format!("{desk}/invoices")).await;
    let named = format!("{}</a> <small class=\"soft\">Simplified invoice", party.booker.guest.name);
    assert!(page.has(&named), "{}", page.body);
    let invoice = site.reservation(party.id).await.billing.invoices.last().unwrap().invoice.id;
    site.as_administrator(IssueCreditNote { invoice, expect: None }).await;
    assert!(open(&mut browser, &format!("{desk}/invoices")).await.has("\"soft\">Credit note"));
}

#[tokio::test]
async fn last_night_s_walk_in_is_entered_and_checked_out_in_the_afternoon() {
    let site = Site::start().await;
    let (party, mut browser) = (site.book_party().await, site.browser());
    let (desk, night) = (format!("/desk/{}", party.hotel), party.dates().check_in());
    site.advance_hotel_clock(party.hotel, party.policy().guest_until.plus_secs(15 * 3_600)).await;
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    let page = open(&mut browser, &format!("{desk}/new?check_in={}", night.plus_days(-7))).await;
    assert!(page.has("The arrival is more than 7 days ago."), "{}", page.body);
    let page = open(&mut browser, &format!("{desk}/new?check_in={night}")).await;
    assert!(page.has("The arrival is in the past."), "{}", page.body);
    assert!(!page.has(" left</span>"), "{}", page.body);
    let typed =
        [("name", "Walt Walker"), ("email", "walt@guest.example"), ("language", "en"), ("payment", "later")];
    let page = submit(&mut browser, &page.body, "/new", &typed).await;
    assert!(page.has("Cancel the booking"), "{}", page.body);
    submit(&mut browser, &page.body, "/check-out", &[]).await;
    let id = page.body[page.body.find("rsv_").unwrap()..][..30].parse().unwrap();
    let left = site.reservation(id).await;
    assert_eq!((left.status(), left.departed_on()), (Status::CheckedOut, Some(night.plus_days(1))));
}
