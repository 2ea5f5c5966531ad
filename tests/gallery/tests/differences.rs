//! The desk shows the result of an action first, and reports the same afterwards.

use contracts::reservations::{Cancel, CancelRoom, CheckIn, CheckOut, NewLine, Payer, PostLine, Status};
use domain::Money;

use crate::front_desk::{FrontDesk, assert_has, chosen_offer, euros, part};

#[tokio::test]
async fn an_extension_and_another_room_show_their_tourist_tax() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let later = desk.party.dates().check_out().plus_days(1);
    for (form, ending) in
        [(format!("/change?stay=1&check_out={later}"), "/change"), ("/rooms/add?guests=4".to_owned(), "/add")]
    {
        let before = desk.bill(&desk.party).await;
        let shown = desk.open_party(&form).await;
        let page = desk.submit(&shown.body, ending, &[]).await;
        let after = desk.bill(&desk.party).await;
        assert_has(chosen_offer(&shown), &format!("+ {}", euros(after - before)));
        let due = desk.site.reservation(desk.party.id).await.due_from_guest();
        for html in [chosen_offer(&shown), &page.body] {
            assert_has(html, &format!("Bill total {}", euros(after)));
            assert_has(html, &format!("{} to pay", euros(due)));
        }
    }
}

#[tokio::test]
async fn totals_lack_the_nights_of_a_room_that_has_left() {
    let mut desk = FrontDesk::start().await;
    let (id, stay) = (desk.party.id, Some(2));
    for stay in [Some(1), stay] {
        desk.site.as_administrator(CheckIn { stay, ..CheckIn::all(id) }).await;
    }
    let penalty = Some(Money::new(0, desk.party.currency));
    desk.site.as_administrator(CheckOut { stay, penalty, ..CheckOut::all(id) }).await;

    let typed = [("agreed_price", "400")];
    let page = desk.open_party("/price?stay=1").await;
    let shown = desk.submit(&page.body, "/price", &typed).await;
    desk.submit(&shown.body, "/price", &typed).await;
    assert_has(part(&shown, "id=\"new-price\"", "</div>"), &euros(desk.bill(&desk.party).await));

    let shown = desk.open_party("/cancel?stay=3").await;
    let page = desk.submit(&shown.body, "/cancel", &[]).await;
    let total = format!("Bill total {}", euros(desk.bill(&desk.party).await));
    assert_has(chosen_offer(&shown), &total);
    assert_has(&page.body, &total);
}

#[tokio::test]
async fn cash_is_paid_out_at_the_desk_and_never_refunded_by_itself() {
    let mut desk = FrontDesk::start().await;
    let cash = [("payment", "cash")];
    let leaving = desk.book("nights=2", &cash).await;
    desk.site.as_administrator(CheckIn::all(leaving.id)).await;
    let cancelled = desk.book("nights=2", &cash).await;
    for (booking, form, ending, typed) in [
        (leaving, "/departure", "/check-out", ("fee", "0")),
        (cancelled, "/cancel", "/cancel", ("keep", "nothing")),
    ] {
        let shown = desk.open(&booking, form).await;
        let page = desk.submit(&shown.body, ending, &[typed]).await;
        for page in [shown, page] {
            assert!(!page.has("is refunded") && !page.has("will be refunded"), "{}", page.body);
            assert_has(&page.body, &format!("{} to pay out at the desk", euros(booking.paid())));
        }
    }
}

#[tokio::test]
async fn an_early_departure_divides_its_refund_as_the_end_of_the_day_does() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let page = desk.open_party("").await;
    desk.submit(&page.body, "/payments", &[("method", "cash")]).await;
    let second_day = desk.party.dates().check_in().plus_days(1);
    desk.advance(second_day, 9).await;
    let shown = desk.open_party("/departure").await;
    desk.submit(&shown.body, "/check-out", &[("fee", "0")]).await;
    desk.advance(second_day.plus_days(1), 9).await;

    let after = desk.site.reservation(desk.party.id).await;
    let choice = part(&shown, "No fee: ", "</label>");
    let to_card = after.billing.payments[0].given_back();
    assert_has(choice, &format!("{} is refunded when the day ends", euros(to_card)));
    assert_has(choice, &format!("{} to pay out at the desk", euros(after.totals().credit)));
}

#[tokio::test]
async fn an_early_departure_is_made_only_as_it_was_shown() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let shown = desk.open_party("/departure").await;
    let page = desk.open_party("").await;
    desk.submit(&page.body, "/payments", &[("method", "cash")]).await;
    desk.submit(&shown.body, "/check-out", &[]).await;
    assert_eq!(desk.site.reservation(desk.party.id).await.status(), Status::CheckedIn);
}

#[tokio::test]
async fn a_no_show_and_a_posting_say_what_the_bill_comes_to() {
    let mut desk = FrontDesk::start().await;
    let booking = desk.book("nights=2", &[]).await;
    let shown = desk.open(&booking, "").await;
    let typed = [("description", "Parking"), ("amount", "9"), ("tax_percent", "0")];
    let shown = desk.submit(&shown.body, "/post/charge", &typed).await;
    let total = format!("Posted to the folio. Bill total {}", euros(desk.bill(&booking).await));
    assert_has(&shown.body, &total);

    let previewed = desk.submit(&shown.body, "/no-show", &[("refresh", "1")]).await;
    let page = desk.submit(&shown.body, "/no-show", &[]).await;
    let total = format!("Bill total {}", euros(desk.bill(&booking).await));
    assert_has(&previewed.body, &total);
    assert_has(&page.body, &format!("The rooms are on sale again. {total}"));
}

#[tokio::test]
async fn each_change_of_a_bill_is_previewed_and_is_made_only_for_that_version() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let id = desk.party.id;
    let dinner = || NewLine::Charge { description: "Dinner".into(), amount: 900, tax: Default::default() };
    let line = desk.site.as_administrator(PostLine::new(id, dinner())).await.number.to_string();
    for (ending, typed) in [
        ("/write-off", vec![("amount", "2"), ("kind", "bad_debt"), ("reason", "Disputed")]),
        ("/post/discount", vec![("amount", "10")]),
        ("/post/waiver", vec![("stay", "3"), ("reason", "Business trip")]),
        ("/move-lines", vec![("lines", "1"), ("to", "guest-1")]),
        ("/split", vec![("line", line.as_str()), ("amount", "4"), ("to", "guest-2")]),
        ("/reverse", vec![]),
        ("/routing", vec![("rooms", "booker"), ("others", "guests")]),
    ] {
        for is_outdated in [true, false] {
            let page = desk.open_party("").await;
            let before = desk.site.reservation(id).await;
            let shown = desk.submit(&page.body, ending, &[&typed[..], &[("refresh", "1")]].concat()).await;
            assert_eq!(desk.site.reservation(id).await, before, "{ending}");
            if is_outdated {
                let dinner = PostLine { stay: Some(3), ..PostLine::new(id, dinner()) };
                desk.site.as_administrator(dinner).await;
            }
            let latest = desk.site.reservation(id).await;
            let version = before.version.to_string();
            assert_has(&shown.body, &format!("name=\"version\" value=\"{version}\""));
            desk.submit(&page.body, ending, &[&typed[..], &[("version", &version)]].concat()).await;
            let after = desk.site.reservation(id).await;
            assert_eq!(after == latest, is_outdated, "{ending}");
            if !is_outdated {
                let [old, new] = [before, after].map(|one| euros(one.folio.balances()[&Payer::Booker].abs()));
                assert_has(&shown.body.replace(['−', '-'], ""), &format!("{old} → {new}"));
                assert_has(&shown.body, &format!("Bill total {}", euros(desk.bill(&desk.party).await)));
            }
        }
    }
}

#[tokio::test]
async fn a_booking_and_a_room_are_reinstated_until_the_time_of_check_out() {
    let mut desk = FrontDesk::start().await;
    let party = desk.party.clone();
    let booking = desk.book("nights=3", &[]).await;
    let (expect, penalty, refunds_at_day_end) = (None, None, false);
    desk.site.as_administrator(Cancel { reservation: booking.id, expect, penalty, refunds_at_day_end }).await;
    for stay in [2, 3] {
        let room = CancelRoom { reservation: party.id, stay, expect, penalty, refunds_at_day_end };
        desk.site.as_administrator(room).await;
    }
    desk.advance(party.dates().check_out(), 7).await;
    for (booking, typed) in [(&booking, ("reason", "")), (&party, ("room", "2"))] {
        let shown = desk.open(booking, "").await;
        let page = desk.submit(&shown.body, "/reinstate", &[typed]).await;
        let total = format!("Bill total {}", euros(desk.bill(booking).await));
        assert_has(part(&shown, "id=\"do-reinstate", "</dialog>"), &total);
        assert_has(&page.body, &format!("has been reinstated. {total}"));
    }
    desk.site.as_administrator(Cancel { reservation: booking.id, expect, penalty, refunds_at_day_end }).await;
    desk.advance(party.dates().check_out(), 12).await;
    for booking in [&booking, &party] {
        assert!(!desk.open(booking, "").await.has("/reinstate"));
    }
}

#[tokio::test]
async fn a_discount_and_a_fee_are_saved_only_as_they_were_previewed() {
    let mut desk = FrontDesk::start().await;
    let booking = desk.book("nights=2", &[("payment", "cash")]).await;
    for (form, ending, field) in [("", "/post/discount", "percent"), ("/cancel", "/cancel", "amount")] {
        let page = desk.open(&booking, form).await;
        let before = desk.bill(&booking).await;
        let typed = |value, last| [(field, value), ("keep", "other"), last];
        let shown = desk.submit(&page.body, ending, &typed("10", ("refresh", "1"))).await;
        let digest = shown.body.split("name=\"reviewed\" value=\"").nth(1).unwrap_or_default();
        let reviewed = ("reviewed", digest.split('"').next().unwrap());
        let refused = desk.submit(&page.body, ending, &typed("50", reviewed)).await;
        assert_eq!(desk.bill(&booking).await, before, "{ending}");
        assert_has(&refused.body, "Nothing was saved");
        desk.submit(&page.body, ending, &typed("10", reviewed)).await;
        assert_has(&shown.body, &format!("Bill total {}", euros(desk.bill(&booking).await)));
    }
}

#[tokio::test]
async fn a_refund_and_a_void_show_the_balance_first_and_report_the_bill() {
    let mut desk = FrontDesk::start().await;
    for (ending, typed, discount) in [
        ("/refunds", ("beyond_credit", "due_again"), false),
        ("/refunds", ("beyond_credit", "discount"), true),
        ("/payments/void", ("reason", "Not paid"), false),
    ] {
        let booking = desk.book("nights=1", &[("payment", "cash")]).await;
        let page = desk.open(&booking, "").await;
        let typed = [typed, ("amount", "20"), ("payment_method", "cash")];
        let shown = desk.submit(&page.body, ending, &[&typed[..], &[("refresh", "1")]].concat()).await;
        let done = desk.submit(&page.body, ending, &typed).await;
        let [old, new] =
            [booking.clone(), desk.site.reservation(booking.id).await].map(|one| one.folio.balance());
        assert_has(&shown.body, &format!("{} → {}", euros(old), euros(new)));
        assert_has(&done.body, &format!(". Bill total {}", euros(desk.bill(&booking).await)));
        assert_eq!(shown.has("discount of €20.00"), discount);
    }
}

#[tokio::test]
async fn the_undo_of_a_no_show_says_what_the_bill_comes_to() {
    let mut desk = FrontDesk::start().await;
    let booking = desk.book("nights=2", &[]).await;
    let page = desk.open(&booking, "").await;
    let page = desk.submit(&page.body, "/no-show", &[]).await;
    let page = desk.submit(&page.body, "/undo", &[]).await;
    assert_has(&page.body, &format!("“Expected” again. Bill total {}", euros(desk.bill(&booking).await)));
}
