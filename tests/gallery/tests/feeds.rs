//! Calendar feeds and their closures at the desk.

use contracts::channels::{FeedFetched, ListFeeds};
use contracts::reservations::{AddRooms, FeedReading, GetManagedHotel, GetNightAudit};
use gallery::STAFF_EMAIL;

use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn a_feed_is_added_and_its_closure_becomes_a_stay() {
    let (site, hotel) = (Site::start().await, gallery::hotel(0));
    let room_type = site.as_administrator(GetManagedHotel { hotel }).await.hotel.room_types[0].id;
    let room = site.as_administrator(AddRooms { hotel, rooms: vec![("7".into(), room_type)] }).await[0]
        .id
        .to_string();
    let (mut browser, desk) = (site.browser(), format!("/desk/{hotel}"));
    sign_in(&mut browser, STAFF_EMAIL, &desk).await;
    let mut feeds = open(&mut browser, &format!("{desk}/channels/feeds")).await;
    for (url, answer) in
        [("ftp://localhost/", "Enter a public address"), ("webcal://localhost:1/secret", "feed_id=")]
    {
        feeds = submit(
            &mut browser,
            &feeds.body,
            "/feeds",
            &[("room_id", &room), ("channel", "Vrbo"), ("url", url)],
        )
        .await;
        assert!(feeds.has(answer), "{answer}: {}", feeds.body);
    }
    let feed = site.as_administrator(ListFeeds { hotel }).await.remove(0);
    assert!(!format!("{feed:?}").contains("/secret"));
    let today = site.as_administrator(GetNightAudit { hotel }).await.today;
    let result =
        Ok(FeedReading { closed: (2..5).map(|days| today.plus_days(days)).collect(), unreadable: 1 });
    site.as_channels(FeedFetched { hotel, feed: feed.id, result }).await;

    let audit = open(&mut browser, &desk).await;
    assert!(
        audit.has("Some entries")
            && !submit(&mut browser, &audit.body, "/dismiss", &[]).await.has("Some entries")
    );
    let chart = open(&mut browser, &format!("{desk}/chart")).await;
    assert!(chart.has("Vrbo"), "{}", chart.body);
    for answer in ["The stay was created.", "notice failed"] {
        let page = submit(&mut browser, &chart.body, &feed.id.to_string(), &[]).await;
        assert!(page.has(answer), "{answer}: {}", page.body);
    }
    assert!(submit(&mut browser, &feeds.body, "/feeds", &[("remove", "1")]).await.has("no longer read"));
}
