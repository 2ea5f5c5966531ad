//! The rooms that are sold are the rooms that exist.

use super::*;

/// Returns the paths of two numbered rooms.
async fn with_two_doors(count: u32) -> (Desk, [String; 2]) {
    let mut hotel = inn();
    hotel["room_types"][0]["rooms"] = count.into();
    let desk = Desk::of(hotel).await;
    let room_type = desk.get(&desk.at("")).await["room_types"][0]["id"].take();
    let door = async |number: &str| {
        let room = desk.post(&desk.at("/rooms"), json!({"number": number, "room_type_id": room_type})).await;
        desk.at(&format!("/rooms/{}", text(&room["id"])))
    };
    let doors = [door("1").await, door("2").await];
    (desk, doors)
}

#[tokio::test]
async fn a_door_that_is_removed_is_not_sold() {
    let (desk, [_, second]) = with_two_doors(2).await;
    desk.staff.delete(&second).await.expect(204);
    desk.book(nights(5, 1), json!({})).await;
    assert_eq!(desk.staff.offers(&desk.hotel, &nights(5, 1)).await, [] as [Value; 0]);
    desk.end().await;
}

#[tokio::test]
async fn a_count_above_the_doors_is_a_task() {
    let (desk, _) = with_two_doors(20).await;
    assert_eq!(list(&desk.get(&desk.at("/night-audit")).await["partly_numbered_room_type_ids"]).len(), 1);
}
