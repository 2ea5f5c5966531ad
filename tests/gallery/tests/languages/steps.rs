//! The pages that only a filled-in form leads to.

use beds24_stand_in::Server;
use contracts::channels::{ChannelBooking, ChannelStay, ListFeeds};
use contracts::reservations::{AddRooms, GetHotel, Status};
use domain::{Currency, Money};
use serde_json::json;

use super::crawler::Crawler;
use crate::browser::Browser;
use crate::desk_booking::{open, submit};
use crate::inbox::{booking, deliver};
use crate::site::{Site, TODAY};
use crate::steps::{book, pay, to_checkout};

/// The bank asks the owner of this card to confirm.
const CARD: &str = "pm_card_threeDSecure2Required";

/// Pays at the checkout and on a hosted page. Returns further addresses.
pub async fn start_payments(site: &Site, crawler: &mut Crawler, guest: &mut Browser) -> [String; 2] {
    let checkout = to_checkout(guest).await;
    crawler.read("/checkout", &checkout);
    let refused = book(guest, &checkout, "", "", "").await;
    crawler.read("/checkout/book", &guest.follow(&refused).await);
    let own = book(guest, &checkout, "Rico", super::OWNER, CARD).await;
    let hosted = site.payment_page(&site.reservation(site.book(Status::Held).await).await);
    let (page, action) = (guest.get(&hosted).await, hosted.replace('?', "/pay?"));
    crawler.read(&hosted, &page);
    crawler.read(&action, &guest.get(&action).await);
    let action = page.body.split("<form").find_map(|form| {
        super::reader::attribute(form, "action").filter(|action| action.starts_with("/pay/"))
    });
    [own.location, pay(guest, &action.unwrap(), &page, CARD).await.location]
}

/// Gives the first hotel a portal's booking that needs a decision, a calendar feed and a channel manager. Returns their addresses.
pub async fn connect_portals(site: &Site, beds24: &Server, owner: &mut Browser) -> [String; 6] {
    let stay = ChannelStay {
        key: None,
        room: "DBL".to_owned(),
        room_type: None,
        rate_plan: None,
        check_in: TODAY.plus_days(30),
        check_out: TODAY.plus_days(32),
        adults: 2,
        children: Vec::new(),
        total: Money::new(20_000, Currency::EUR),
        nights: Vec::new(),
        guest_name: None,
    };
    deliver(site, ChannelBooking { stays: vec![stay], ..booking("71") }).await;

    let hotel = gallery::hotel(0);
    let path = |page: &str| format!("/desk/{hotel}/channels{page}");
    let room_type = site.as_administrator(GetHotel { hotel }).await.room_types.remove(0);
    let rooms = site.as_administrator(AddRooms { hotel, rooms: vec![("77".into(), room_type.id)] }).await;
    let (page, room) = (open(owner, &path("/feeds")).await, rooms[0].id.to_string());
    let feed = [("room_id", &*room), ("channel", "Vrbo"), ("url", "webcal://localhost:1/")];
    submit(owner, &page.body, "/feeds", &feed).await;
    let feed = site.as_administrator(ListFeeds { hotel }).await[0].id;

    let rates = json!([{"id": 1, "name": "Saver", "priceFor": {"type": "maxCapacity"}}]);
    let rooms = json!([{"name": room_type.name, "qty": 6, "maxPeople": 2, "priceRules": rates}]);
    beds24.control("property", json!({"name": "Auberge", "currency": "EUR", "roomTypes": rooms})).unwrap();
    let invite = beds24.control("invite", json!({})).unwrap();
    let page = open(owner, &path("/manager/code")).await;
    let page = submit(owner, &page.body, "/code", &[("invite_code", invite["code"].as_str().unwrap())]).await;
    let chosen = room_type.id.to_string();
    submit(owner, &page.body, "/mapping", &[("rooms.0.room_type", &chosen)]).await;
    let closure = format!("/desk/{hotel}/closures/{feed}");
    [path(""), path("/feeds"), path("/manager"), path("/manager/mapping"), path("/manager/preview"), closure]
}
