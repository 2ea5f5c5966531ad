//! A dispute at the desk.

use contracts::payments::{BankReport, BankReported, Dispute, DisputeState, DisputeStatus};
use contracts::reservations::Status;
use gallery::STAFF_EMAIL;

use crate::desk_booking::open;
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn a_dispute_is_a_task_with_its_deadline_until_it_is_lost() {
    let site = Site::start().await;
    let booked = site.reservation(site.book(Status::Confirmed).await).await;
    let report = async |status: DisputeStatus| {
        let respond_by = status.is_open().then(|| booked.created_at().plus_secs(9 * 86_400));
        let dispute = Dispute {
            reference: "du_1".into(),
            reason: "fraudulent".into(),
            state: DisputeState { amount: booked.total(), status, is_inquiry: false, respond_by },
            is_withdrawn: true,
            created_at: booked.created_at(),
        };
        let report = BankReport::Disputes(vec![dispute]);
        site.as_payments(BankReported { payment: booked.billing.payments[0].id, report }).await;
    };
    let (mut browser, desk) = (site.browser(), format!("/desk/{}", booked.hotel));
    let booking = format!("{desk}/bookings/{}", booked.id);
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;

    report(DisputeStatus::NeedsResponse).await;
    for path in [desk.clone(), booking.clone()] {
        let page = open(&mut browser, &path).await;
        assert!(page.has("Chargeback: respond by") && !page.has("Refund to"), "{path}: {}", page.body);
    }

    report(DisputeStatus::Lost).await;
    assert!(!open(&mut browser, &desk).await.has("Card disputes"));
    browser.language = "de";
    let page = open(&mut browser, &booking).await;
    assert!(page.has("Rückbuchung: verloren") && page.has("du_1"), "{}", page.body);
}
