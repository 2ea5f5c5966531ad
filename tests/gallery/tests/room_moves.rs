//! Guests in the house keep their room if it is free. Staff learns of any move before it is made, and on its day.

use contracts::reservations::{AddRooms, AssignRoom, GetHotel, ListRooms};

use crate::desk_booking::open;
use crate::front_desk::{FrontDesk, assert_has, chosen_offer, part};

#[tokio::test]
async fn an_upgraded_guest_keeps_her_room_for_another_night() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let (hotel, reservation) = (desk.party.hotel, desk.party.id);
    let better = desk.site.as_administrator(GetHotel { hotel }).await.room_types[1].id;
    desk.site.as_administrator(AddRooms { hotel, rooms: vec![("20".to_owned(), better)] }).await;
    let doors = desk.site.as_administrator(ListRooms { hotel }).await;
    let room = doors.iter().find(|door| door.room.number == "20").map(|door| door.room.id);
    desk.site.as_administrator(AssignRoom { reservation, expect: None, stay: 1, room, from: None }).await;

    let later = desk.party.dates().check_out().plus_days(1);
    let shown = desk.open_party(&format!("/change?stay=1&check_out={later}")).await;
    desk.submit(&shown.body, "/change", &[]).await;
    let stay = desk.site.reservation(reservation).await.stays.remove(0);
    assert_eq!(stay.nights.iter().map(|night| night.room).collect::<Vec<_>>(), [room; 4]);
    assert!(!chosen_offer(&shown).contains("moves"), "{}", shown.body);
}

#[tokio::test]
async fn a_move_is_shown_first_also_if_the_room_was_taken_meanwhile_and_today_lists_it() {
    let mut desk = FrontDesk::with_party_in_house().await;
    let end = desk.party.dates().check_out();
    let old = desk.door(desk.party.stays[0].last_night().room).await;
    let shown = desk.open_party(&format!("/change?stay=1&check_out={}", end.plus_days(1))).await;
    desk.book(&format!("room={}&check_in={end}", old.id), &[]).await;

    let asked = desk.submit(&shown.body, "/change", &[]).await;
    assert_eq!(desk.site.reservation(desk.party.id).await.dates().check_out(), end);
    let done = desk.submit(&asked.body, "/change", &[]).await;
    let new = desk.door(desk.site.reservation(desk.party.id).await.stays[0].last_night().room).await;
    for html in [chosen_offer(&asked), &done.body] {
        assert_has(html, &format!("moves from room {} to room {}", old.number, new.number));
    }

    assert!(!open(&mut desk.browser, &desk.today).await.has("Room moves"));
    desk.advance(end, 7).await;
    let today = open(&mut desk.browser, &desk.today).await;
    let moves = part(&today, "id=\"moves\"", "</section>");
    assert_eq!(moves.matches("<li").count(), 1, "{moves}");
    assert_has(moves, &format!("</span>{}</b>", new.number));
    assert_has(moves, &format!("Moves from room {}", old.number));
}
