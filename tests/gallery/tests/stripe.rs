//! A hotel's own Stripe account at the desk, and its key in the card form.

use contracts::reservations::Status;
use gallery::STAFF_EMAIL;

use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn a_manager_enters_and_removes_an_account() {
    let site = Site::start().await;
    let held = site.reservation(site.book(Status::Held).await).await;
    let (desk, mut browser) = (format!("/desk/{}", held.hotel), site.browser());
    let (path, card) = (format!("{desk}/stripe"), format!("{desk}/bookings/{}/card", held.id));
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    let page = open(&mut browser, &path).await;

    let live = [("publishable_key", "pk_live_hotel_lake"), ("secret_key", "sk_live_hotel_lake")];
    let page = submit(&mut browser, &page.body, "/stripe", &live).await;
    assert!(page.has("This is a live key") && !page.has("sk_live_"), "{}", page.body);
    let keys = [("publishable_key", "pk_test_hotel_lake"), ("secret_key", "sk_test_hotel_lake")];
    let page = submit(&mut browser, &page.body, "/stripe", &keys).await;
    assert!(page.has("acct_lake") && page.has("Until you enter the signing secret"), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/stripe", &[("webhook_secret", "whsec_hotel_lake")]).await;
    assert!(page.has("A secret is stored") && !page.has("whsec_hotel_lake"), "{}", page.body);
    assert!(open(&mut browser, &card).await.has("pk_test_hotel_lake"));

    let page = submit(&mut browser, &page.body, "/stripe/remove", &[]).await;
    assert!(page.has("Earlier accounts") && page.has("acct_lake"), "{}", page.body);
    assert!(!open(&mut browser, &card).await.has("pk_test_hotel_lake"));
}
