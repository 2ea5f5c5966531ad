//! Enter, a blank choice and a form that arrives twice move no money and change nothing else.

use contracts::reservations::{
    BlockDetails, BlockRooms, BlockStatus, Cancel, GetManagedHotel, NewLine, Payer, PostLine, Precondition,
    PutBlock, PutHotel, Status,
};

use crate::browser::Seen;
use crate::desk_booking::open;
use crate::front_desk::{FrontDesk, assert_has, part};

/// The party's page after its tourist tax was paid in cash.
async fn paid_in_cash(desk: &mut FrontDesk) -> Seen {
    let page = desk.open_party("").await;
    desk.submit(&page.body, "/payments", &[("method", "cash")]).await
}

/// Enter in a field presses the first button of its form, and does nothing if that is disabled.
#[tokio::test]
async fn enter_in_an_amount_presses_no_button() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let page = paid_in_cash(&mut desk).await;
    for action in ["/payments\"", "/refunds\""] {
        let html = page.body.replace("&#x2f;", "/");
        let form = html.split_once(action).unwrap().1;
        let first = form.split_once("<button").unwrap().1.split('>').next().unwrap();
        assert!(first.contains(" disabled"), "{action}: {first}");
    }
}

#[tokio::test]
async fn a_blank_method_neither_voids_nor_refunds() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let page = paid_in_cash(&mut desk).await;
    let blank = [("payment_method", ""), ("amount", "5"), ("beyond_credit", "due_again")];
    let latest = &page.body[page.body.find("/payments/method").unwrap() - 200..];
    for ending in ["/payments/method", "/refunds"] {
        let answer = desk.submit(latest, ending, &blank).await;
        assert_eq!(desk.site.reservation(desk.party.id).await.balance(), 0, "{ending}");
        assert_has(&answer.body, "aria-invalid");
    }
    assert!(!part(&page, "Actually paid by", "</select>").contains("value=\"\""), "{}", page.body);
}

#[tokio::test]
async fn the_cash_book_names_a_void() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let page = paid_in_cash(&mut desk).await;
    desk.submit(&page.body, "/payments/void", &[("reason", "Entered by mistake")]).await;
    let book = open(&mut desk.browser, &format!("{}/cash", desk.today)).await;
    assert_has(part(&book, "<th scope=\"row\">1</th>", "</tr>"), ">Payment ·");
    assert_has(part(&book, "<th scope=\"row\">2</th>", "</tr>"), ">Payment voided ·");
}

/// A colleague changes the same thing between the two posts of a form.
#[tokio::test]
async fn a_form_that_arrives_again_does_not_undo_a_later_change() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let id = desk.party.id;
    let dinner = NewLine::Charge { description: "Dinner".into(), amount: 900, tax: Default::default() };
    let line = desk.site.as_administrator(PostLine::new(id, dinner)).await.number.to_string();
    let routing = |others| vec![("rooms", "booker"), ("others", others)];
    let moved = |to| vec![("lines", line.as_str()), ("to", to)];
    for (form, ending, first, second) in [
        ("/rooms/name?stay=1", "/name", vec![("guest_name", "Ann")], vec![("guest_name", "Anne")]),
        ("", "/move-lines", moved("guest-1"), moved("guest-2")),
        ("", "/routing", routing("guests"), routing("booker")),
    ] {
        let old = desk.open_party(form).await;
        desk.submit(&old.body, ending, &first).await;
        let new = desk.open_party(form).await;
        desk.submit(&new.body, ending, &second).await;
        let version = desk.site.reservation(id).await.version;
        desk.submit(&old.body, ending, &first).await;
        assert_eq!(desk.site.reservation(id).await.version, version, "{ending}");
    }
}

#[tokio::test]
async fn a_reinstatement_that_arrives_again_does_not_undo_a_later_cancellation() {
    let mut desk = FrontDesk::start().await;
    let cancel = Cancel { reservation: desk.party.id, expect: None, penalty: None, refunds_at_day_end: true };
    desk.site.as_administrator(cancel.clone()).await;
    let page = desk.open_party("").await;
    desk.submit(&page.body, "/reinstate", &[]).await;
    desk.site.as_administrator(cancel).await;
    desk.submit(&page.body, "/reinstate", &[]).await;
    assert_eq!(desk.site.reservation(desk.party.id).await.status(), Status::Cancelled);
}

#[tokio::test]
async fn a_price_that_arrives_again_gets_its_first_answer() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let mut forms = Vec::new();
    for price in ["200", "210"] {
        let page = desk.open_party("/price").await;
        let shown = desk.submit(&page.body, "/price", &[("agreed_price", price)]).await;
        desk.submit(&shown.body, "/price", &[]).await;
        forms.push(shown);
    }
    assert_has(&desk.submit(&forms[0].body, "/price", &[]).await.body, "The price has been changed.");
    assert_eq!(desk.site.reservation(desk.party.id).await.total().amount, 9 * 21_000);
}

#[tokio::test]
async fn a_double_click_that_moves_a_paid_night_names_the_credit_both_times() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let page = paid_in_cash(&mut desk).await;
    let to = Payer::Guest(1).to_string();
    for _ in 0..2 {
        let answer = desk.submit(&page.body, "/move-lines", &[("lines", "1"), ("to", &to)]).await;
        assert_has(&answer.body, "Nothing is refunded until");
    }
}

#[tokio::test]
async fn a_block_of_singles_and_its_bookings_offer_a_room_for_one() {
    let mut desk = FrontDesk::start().await;
    let managed = desk.site.as_administrator(GetManagedHotel { hotel: desk.party.hotel }).await;
    let (mut hotel, expect) = (managed.hotel, Precondition::Version(managed.version));
    hotel.room_types[1].sleeps = 1;
    let single = hotel.room_types[1].clone();
    desk.site.as_administrator(PutHotel::new(hotel, expect)).await;
    let check_in = desk.party.dates().check_out();
    let rooms = BlockRooms {
        rate_plan: single.rate_plans[0].id,
        room_type: single.id,
        check_in,
        check_out: check_in.plus_days(2),
        count: 2,
        amount: None,
    };
    let details = BlockDetails {
        name: "Choir".to_owned(),
        status: BlockStatus::Definite,
        cut_off: check_in,
        company: None,
        company_pays: None,
        guest_rooms_max: 3,
        is_link_closed: false,
        rooms: vec![rooms],
    };
    let put = PutBlock { hotel: desk.party.hotel, block: None, expect: None, details, new_company: None };
    let block = desk.site.as_administrator(put).await;

    let page = open(&mut desk.browser, &format!("{}/blocks/{}", desk.today, block.id)).await;
    let query = format!("promo_code={}", part(&page, "new?promo_code=", "\"").replace("&amp;", "&"));
    let booked = desk.book(&query, &[]).await;
    assert_eq!((booked.origin.block, booked.guests()), (Some(block.id), 1));
    assert_has(&desk.open(&booked, "/rooms/add").await.body, "at the block’s price");
}
