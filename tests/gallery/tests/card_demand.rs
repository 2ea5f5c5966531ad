//! A limit of unpaid rooms, which asks for a card or a payment, is known before the guest fills in the checkout.

use contracts::reservations::{Configure, GetManagedHotel, Precondition, PutHotel, Settings};
use domain::{PaymentDue, PaymentTerms};
use protocol::Slot;

use crate::browser::{Browser, Seen};
use crate::desk_booking::{open, submit};
use crate::going_live::{change, set_terms};
use crate::site::Site;
use crate::steps::{book, mailed_code};

const GUEST: [(&str, &str); 3] =
    [("name", "Ada"), ("email", "ada@guest.example"), ("payment_method", "pm_card_visa")];

async fn configure(site: &Site, settings: Settings) {
    site.as_administrator(Configure { slot: Slot::default(), settings }).await;
}

fn all_need_a_card() -> Settings {
    Settings { unguaranteed_rooms_percent: 0, ..Settings::default() }
}

/// The checkout of a rate that is paid at the hotel.
async fn checkout(site: &Site, browser: &mut Browser) -> Seen {
    let managed = site.as_administrator(GetManagedHotel { hotel: gallery::hotel(0) }).await;
    let (mut hotel, expect) = (managed.hotel, Precondition::Version(managed.version));
    hotel.room_types[0].rate_plans[0].payment =
        PaymentTerms { due: PaymentDue::AtHotel, ..PaymentTerms::default() };
    site.as_administrator(PutHotel::new(hotel, expect)).await;
    let page = open(browser, &format!("/hotels/{}", gallery::hotel(0))).await;
    assert!(!page.has("no card"), "only the checkout knows the guest's own limit: {}", page.body);
    open(browser, &format!("/checkout?offer={}", page.hidden("offer"))).await
}

#[tokio::test]
async fn the_checkout_asks_for_the_card_or_the_payment_that_a_limit_needs() {
    let of_guest = Settings { guest_unpaid_room_nights_max: 1, ..Settings::default() };
    for (settings, demand, button, next) in [
        (all_need_a_card(), "the hotel needs a card", "Book now, pay later", "We have sent a six-digit code"),
        (of_guest, "Please pay for this booking now", "Book and pay €", "is confirmed"),
    ] {
        let site = Site::start().await;
        configure(&site, settings).await;
        let mut browser = site.browser();
        let page = checkout(&site, &mut browser).await;
        assert!(page.has(demand) && page.has(button) && !page.has("No card is needed"), "{}", page.body);
        assert_eq!(site.bookings_made().await, 0);
        let shown = ["csrf", "once", "offer", "booked", "limit"].map(|name| (name, page.hidden(name)));
        let fields: Vec<_> = shown.iter().map(|(name, value)| (*name, &**value)).chain(GUEST).collect();
        let paying = browser.post("/checkout/book", &fields).await;
        let paid = browser.follow(&paying).await;
        let after = browser.follow(&paid).await;
        assert!(after.has(next), "{}", after.body);
    }
}

#[tokio::test]
async fn a_limit_that_is_reached_during_the_checkout_is_explained_before_the_code() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let page = checkout(&site, &mut browser).await;
    assert!(page.has("No card is needed"), "{}", page.body);
    configure(&site, all_need_a_card()).await;
    let after = submit(&mut browser, &page.body, "/checkout/book", &GUEST[..2]).await;
    assert!(after.has("the hotel needs a card"), "{}", after.body);
}

#[tokio::test]
async fn the_hotels_page_asks_for_the_card_on_the_nights_that_have_reached_the_share() {
    let site = Site::start().await;
    // One of nine rooms.
    configure(&site, Settings { unguaranteed_rooms_percent: 12, ..Settings::default() }).await;
    let mut browser = site.browser();
    let page = checkout(&site, &mut browser).await;
    let path = format!("/hotels/{}", gallery::hotel(0));
    assert!(open(&mut site.browser(), &path).await.has("Pay at the hotel"));
    let page = submit(&mut browser, &page.body, "/checkout/book", &GUEST[..2]).await;
    submit(&mut browser, &page.body, "/confirm", &[("code", &mailed_code(&site, GUEST[1].1))]).await;
    let page = open(&mut site.browser(), &path).await;
    assert!(page.has("card as guarantee") && !page.has("Pay at the hotel"), "{}", page.body);
    // From the day of her departure.
    let later = format!("{path}?check_in=2025-03-23&check_out=2025-03-25");
    assert!(open(&mut site.browser(), &later).await.has("Pay at the hotel"));
}

/// The checkout of a rate of which a part is paid in advance, at a hotel that takes transfers.
async fn checkout_with_transfer(site: &Site, browser: &mut Browser, due: PaymentDue, percent: u8) -> Seen {
    change(site, |hotel| {
        (hotel.invoicing.iban, hotel.transfer_days) = (Some("DE89370400440532013000".into()), Some(5));
        set_terms(hotel, due, percent);
    })
    .await;
    let page = open(browser, &format!("/hotels/{}", gallery::hotel(0))).await;
    open(browser, &format!("/checkout?offer={}", page.hidden("offer"))).await
}

#[tokio::test]
async fn the_checkout_offers_no_transfer_that_a_limit_would_refuse() {
    for (due, percent) in [(PaymentDue::Deposit, 30), (PaymentDue::Now, 0)] {
        let site = Site::start().await;
        let mut browser = site.browser();
        assert!(checkout_with_transfer(&site, &mut browser, due, percent).await.has("Book and transfer"));
        configure(&site, all_need_a_card()).await;
        let page = checkout_with_transfer(&site, &mut browser, due, percent).await;
        assert!(!page.has("Book and transfer"), "{due:?}: {}", page.body);
        let paying = book(&mut browser, &page, "Ada", "ada@guest.example", "pm_card_visa").await;
        let paid = browser.follow(&paying).await;
        assert!(browser.follow(&paid).await.has("is confirmed"), "{due:?}");
    }
}

#[tokio::test]
async fn without_a_bank_a_stay_beyond_the_share_is_only_offered_on_enquiry() {
    const REASON: &str = "takes no more bookings online";
    for (due, percent) in [(PaymentDue::AtHotel, 0), (PaymentDue::Deposit, 30), (PaymentDue::Now, 0)] {
        let site = Site::start().await.without_bank().await;
        let mut browser = site.browser();
        let checkout = checkout_with_transfer(&site, &mut browser, due, percent).await;
        configure(&site, all_need_a_card()).await;
        let page = open(&mut browser, &format!("/hotels/{}", gallery::hotel(0))).await;
        assert!(page.has(REASON) && page.has(">Enquire<") && !page.has(">Book<"), "{due:?}: {}", page.body);
        let chosen = browser.get(&format!("/checkout?offer={}", page.hidden("offer"))).await;
        assert!(chosen.location.starts_with("/enquire/"), "{due:?}: {}", chosen.body);
        assert!(browser.follow(&chosen).await.has(REASON), "{due:?}");

        // The share was reached while she filled in the form.
        let mut page = book(&mut browser, &checkout, "Ada", "ada@guest.example", "").await;
        while !page.location.is_empty() {
            page = browser.follow(&page).await;
        }
        assert!(page.has(REASON) && page.has("Nothing was charged."), "{due:?}: {}", page.body);
        assert!(page.has("value=\"ada@guest.example\"") && !page.has("This price is held"), "{}", page.body);
    }
}

#[tokio::test]
async fn a_transfer_that_a_limit_ends_after_the_code_is_explained_and_not_offered_again() {
    let site = Site::start().await;
    let mut browser = site.browser();
    let page = checkout_with_transfer(&site, &mut browser, PaymentDue::Deposit, 30).await;
    let page =
        submit(&mut browser, &page.body, "/checkout/book", &[GUEST[0], GUEST[1], ("by_transfer", "1")]).await;
    configure(&site, all_need_a_card()).await;
    let page =
        submit(&mut browser, &page.body, "/confirm", &[("code", &mailed_code(&site, "ada@guest.example"))])
            .await;
    assert!(page.has("cannot be paid by bank transfer") && !page.has("Book and transfer"), "{}", page.body);
}
