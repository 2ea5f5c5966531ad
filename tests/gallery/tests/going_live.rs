//! An inn without a bank for cards: its check agrees with its site, and its desk shows the features in use.

use std::sync::Arc;

use contracts::reservations::{GetManagedHotel, ManagedHotel, Precondition, PutHotel};
use contracts::users::{Roles, SetRoles};
use domain::{Hotel, PaymentDue, PaymentTerms};
use gallery::{STAFF_EMAIL, Unconfigured};

use crate::browser::{Browser, Seen};
use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

pub const ONLINE: &str = "Your hotel is online";
pub const NOT_READY: &str = "not ready for online bookings";

pub async fn change(site: &Site, edit: impl FnOnce(&mut Hotel)) {
    let ManagedHotel { mut hotel, version, .. } =
        site.as_administrator(GetManagedHotel { hotel: gallery::hotel(0) }).await;
    edit(&mut hotel);
    site.as_administrator(PutHotel::new(hotel, Precondition::Version(version))).await;
}

pub fn set_terms(hotel: &mut Hotel, due: PaymentDue, percent: u8) {
    for plan in hotel.room_types.iter_mut().flat_map(|room| &mut room.rate_plans) {
        plan.payment = PaymentTerms { due, percent, charge_days_before: None };
    }
}

pub async fn manager(site: &Site) -> Browser {
    let mut staff = site.browser();
    sign_in(&mut staff, STAFF_EMAIL, "/desk").await;
    staff
}

/// The manager as an administrator too.
pub async fn owner(site: &Site) -> Browser {
    let roles = Roles { administrator: true, ..Roles::default() };
    let kept_hotels = vec![gallery::hotel(0)];
    site.as_administrator(SetRoles { email: STAFF_EMAIL.into(), roles, kept_hotels, expect: None }).await;
    site.tick().await;
    manager(site).await
}

pub async fn desk(staff: &mut Browser, path: &str) -> Seen {
    open(staff, &format!("/desk/{}{path}", gallery::hotel(0))).await
}

/// For a stay that leaves time for a transfer.
async fn rates(guest: &mut Browser) -> Seen {
    guest.get(&format!("/hotels/{}?check_in=2025-04-10&check_out=2025-04-12", gallery::hotel(0))).await
}

async fn assert_takes_enquiries_only(site: &Site) {
    let mut guest = site.browser();
    let hotel = guest.get(&format!("/hotels/{}", gallery::hotel(0))).await;
    let checkout = guest.get(&format!("/checkout?offer={}", hotel.hidden("offer"))).await;
    assert!(checkout.location.starts_with("/enquire/"), "{}", checkout.body);
    assert!(guest.follow(&checkout).await.has("cannot be booked online"));
}

#[tokio::test]
async fn a_hotel_is_online_only_while_a_guest_can_book() {
    let site = Site::start().await.without_bank().await;
    let mut staff = manager(&site).await;
    change(&site, |hotel| set_terms(hotel, PaymentDue::Now, 0)).await;
    let page = site.browser().get(&format!("/hotels/{}", gallery::hotel(0))).await;
    assert!(page.has("At the hotel, in EUR") && !page.has("By card when you book"), "{}", page.body);

    change(&site, |hotel| hotel.vat_id = None).await;
    let check = desk(&mut staff, "/hotel/going-live").await;
    assert!(check.has("Guests can book, but") && check.has("tax number is missing"), "{}", check.body);
    assert!(desk(&mut staff, "").await.has("Guests can book, but"));
    change(&site, |hotel| hotel.vat_id = Some("FR40303265045".into())).await;
    assert!(desk(&mut staff, "/hotel/going-live").await.has(ONLINE));
    assert!(!desk(&mut staff, "").await.has(NOT_READY));

    change(&site, |hotel| set_terms(hotel, PaymentDue::Deposit, 30)).await;
    for path in ["", "/hotel/terms", "/hotel/going-live"] {
        let page = desk(&mut staff, path).await;
        assert!(page.has(NOT_READY) && page.has("Enter your IBAN"), "{}", page.body);
    }
    assert_takes_enquiries_only(&site).await;
    assert!(rates(&mut site.browser()).await.has(">Enquire</button>"));
    change(&site, |hotel| hotel.invoicing.iban = Some("DE89370400440532013000".into())).await;
    assert!(desk(&mut staff, "/hotel/going-live").await.has(ONLINE));
    let mut guest = site.browser();
    let page = rates(&mut guest).await;
    assert!(page.has("Deposit in advance") && !page.has(">Enquire</button>"), "{}", page.body);
    let checkout = guest.get(&format!("/checkout?offer={}", page.hidden("offer"))).await;
    assert!(checkout.has("You pay by bank transfer"));

    let failing = Arc::new(Unconfigured { read_token: site.token_reader(), mail_fails: true });
    let site = site.with(failing, "en");
    assert_takes_enquiries_only(&site).await;

    let without_mail = Arc::new(Unconfigured::new(site.token_reader()));
    let site = site.with(without_mail, "en");
    let check = desk(&mut manager(&site).await, "/hotel/going-live").await;
    assert!(check.has(NOT_READY) && check.has("No mail server"), "{}", check.body);
    assert_takes_enquiries_only(&site).await;
}

#[tokio::test]
async fn an_inn_s_pages_offer_only_what_it_has() {
    let site = Site::start().await.without_bank().await;
    change(&site, |hotel| {
        hotel.phone = Some("+33 1 23 45 67 89".into());
        hotel.cash_payments = domain::CashPayments::Off;
    })
    .await;
    let mut staff = manager(&site).await;
    let form = desk(&mut staff, "/new?check_in=2025-04-10&check_out=2025-04-12").await;
    let booked = submit(&mut staff, &form.body, "/new", &[("name", "Olga Owing"), ("language", "en")]).await;
    assert!(booked.has("Print the bill") && !booked.has("Enter card details"), "{}", booked.body);
    assert!(!booked.has("Cash book"));
    assert!(!desk(&mut staff, "/hotel/front-desk").await.has("for=\"f-card"));
    assert!(rates(&mut site.browser()).await.has("without the taxes that you pay at the hotel"));
    let thanks = site.browser().get(&format!("/enquire/{}/sent", gallery::hotel(0))).await;
    assert!(thanks.has("+33 1 23 45 67 89"), "{}", thanks.body);
}

#[tokio::test]
async fn a_feature_is_folded_away_until_its_first_use() {
    let site = Site::start().await;
    let mut staff = manager(&site).await;
    let is_folded = |page: &Seen| {
        let mut folds = page.body.split("<details class=\"unused\">").skip(1);
        folds.any(|fold| fold.split("</details>").next().unwrap().contains("/options\""))
    };
    let form = desk(&mut staff, "/new?check_in=2025-04-10&check_out=2025-04-12").await;
    assert!(is_folded(&form), "{}", form.body);
    let typed = [
        ("name", "Olga Option"),
        ("email", "olga@guest.example"),
        ("language", "en"),
        ("option_until", "2025-03-07"),
    ];
    let booked = submit(&mut staff, &form.body, "/new", &typed).await;
    assert!(booked.has("/options\"") && !is_folded(&booked), "{}", booked.body);
}
