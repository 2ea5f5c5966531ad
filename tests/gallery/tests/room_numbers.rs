//! The numbers of rooms, as an owner types and corrects them.

use contracts::reservations::{GetHotel, ListRooms};

use crate::browser::{Browser, Seen};
use crate::desk_booking::submit;
use crate::going_live::{desk, manager};
use crate::on_sale::with_selects;
use crate::site::Site;

/// Saves the form of the room types with the numbers of its first rows, and again if it asks.
async fn save(staff: &mut Browser, numbers: &[&str]) -> Seen {
    let path = format!("/desk/{}/hotel/room-types", gallery::hotel(0));
    let page = desk(staff, "/hotel/room-types").await;
    let names = |row| ["numbers", "rooms"].map(|name| format!("room_types.{row}.{name}"));
    let names: Vec<_> = (0..numbers.len()).map(names).collect();
    let typed = names.iter().zip(numbers).flat_map(|([name, count], typed)| [(&**name, *typed), (count, "")]);
    let page = submit(staff, &with_selects(&page.body, &path), &path, &typed.collect::<Vec<_>>()).await;
    if page.has("would be removed") {
        return submit(staff, &with_selects(&page.body, &path), &path, &[]).await;
    }
    page
}

/// The number of rooms that a room type sells, and its doors.
async fn stored(site: &Site, row: usize) -> (u32, String) {
    let hotel = gallery::hotel(0);
    let room_type = site.as_administrator(GetHotel { hotel }).await.room_types.remove(row);
    let rooms = site.as_administrator(ListRooms { hotel }).await.into_iter().map(|status| status.room);
    let own: Vec<_> = rooms.filter(|room| room.room_type == room_type.id).map(|room| room.number).collect();
    (room_type.rooms, own.join("|"))
}

#[tokio::test]
async fn a_slip_in_the_numbers_is_corrected_in_the_same_field() {
    let site = Site::start().await;
    let mut staff = manager(&site).await;
    save(&mut staff, &["1-7", "8, 9"]).await;
    let page = save(&mut staff, &["1-6", "8, 9"]).await;
    assert_eq!(stored(&site, 0).await, (6, "1|2|3|4|5|6".into()), "{}", page.body);

    save(&mut staff, &["1-5, 9", "6, 8"]).await;
    assert_eq!(stored(&site, 0).await, (6, "1|2|3|4|5|9".into()));
    assert_eq!(stored(&site, 1).await, (2, "6|8".into()));
    assert!(save(&mut staff, &["1-6, 9", "6, 8"]).await.has("Room 6 is listed twice"));
    assert!(save(&mut staff, &["", "6, 8"]).await.has("or how many there are"));
    assert_eq!(stored(&site, 0).await.0, 6);
}

#[tokio::test]
async fn a_room_with_a_portal_s_calendar_is_not_removed_by_a_slip() {
    let site = Site::start().await;
    let mut staff = manager(&site).await;
    save(&mut staff, &["1-7"]).await;
    let last = site.as_administrator(ListRooms { hotel: gallery::hotel(0) }).await.pop().unwrap().room;
    let (page, room) = (desk(&mut staff, "/channels/feeds").await, last.id.to_string());
    let feed = [("room_id", &*room), ("channel", "Vrbo"), ("url", "webcal://localhost:1/")];
    submit(&mut staff, &page.body, "/feeds", &feed).await;
    site.tick().await;
    assert!(save(&mut staff, &["1-6"]).await.has("Room 7 is missing"));
    assert_eq!(stored(&site, 0).await.0, 7);
}

#[tokio::test]
async fn spaces_separate_numbers_and_other_words_between_them_are_refused() {
    let site = Site::start().await;
    let mut staff = manager(&site).await;
    save(&mut staff, &["1 2 3 4", "Garden 1, 5 - 6 7a"]).await;
    assert_eq!(stored(&site, 0).await, (4, "1|2|3|4".into()));
    assert_eq!(stored(&site, 1).await, (4, "5|6|7a|Garden 1".into()));
    assert!(save(&mut staff, &["1 to 4"]).await.has("“1 to 4” may be several rooms"));

    let page = desk(&mut staff, "/rooms").await;
    let refused = submit(&mut staff, &page.body, "/rooms", &[("numbers", "11 and 12")]).await;
    assert!(refused.has("may be several rooms"), "{}", refused.body);
    submit(&mut staff, &page.body, "/rooms", &[("numbers", "11 12")]).await;
    assert_eq!(stored(&site, 0).await.1, "1|2|3|4|11|12");
}
