//! A booking at the desk: each room has its own life, and is called by its door.

use contracts::reservations::{ListRooms, Status, StayStatus};
use gallery::STAFF_EMAIL;
use poem::http::StatusCode;

use crate::browser::{Browser, Seen, assert_well_formed};
use crate::site::Site;
use crate::steps::sign_in;

#[tokio::test]
async fn one_room_stays_one_leaves_and_one_does_not_come() {
    let site = Site::start().await;
    let (party, mut browser) = (site.book_party().await, site.browser());
    let booking = format!("/desk/{}/bookings/{}", party.hotel, party.id);
    let doors = site.as_administrator(ListRooms { hotel: party.hotel }).await;
    let door = |stay: usize| doors.iter().find(|door| Some(door.room.id) == party.stays[stay].nights[0].room);
    let [first, second, third] = [0, 1, 2].map(|stay| format!("Room {}", door(stay).unwrap().room.number));
    let statuses = async || -> Vec<StayStatus> {
        site.reservation(party.id).await.all_stays().map(|(_, status)| status).collect()
    };
    sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    let page = open(&mut browser, &booking).await;
    assert!(page.has("· 3 rooms</button>") && row(&page, 2).contains(&second), "{}", page.body);
    assert!(!page.has("Room 2") && !page.has("room 2"), "{}", page.body);

    // One room, then its undo, and then the others with one click.
    let page = submit(&mut browser, row(&page, 3), "/no-show", &[]).await;
    assert!(page.has(&format!("{third} is recorded as a no-show.")), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/undo", &[]).await;
    assert_eq!(statuses().await, [StayStatus::Expected; 3]);
    let page = submit(&mut browser, row(&page, 3), "/no-show", &[]).await;
    let page = submit(&mut browser, &page.body, "/check-in", &[]).await;
    assert_eq!(statuses().await, [StayStatus::InHouse, StayStatus::InHouse, StayStatus::NoShow]);
    let mut guest = site.browser();
    guest.get(&format!("/bookings/{}?key={}", party.id, site.tag(party.id).await)).await;
    let list = guest.get("/bookings").await;
    assert!(list.has("Current stay") && !list.has("Upcoming"), "{}", list.body);

    // Nobody leaves early without a choice of the fee.
    let csrf = page.hidden("csrf");
    let unasked = browser.post(&format!("{booking}/check-out"), &[("csrf", &csrf), ("stay", "2")]).await;
    assert_eq!(unasked.location, format!("{booking}/departure?stay=2"));
    let page = open(&mut browser, &unasked.location).await;
    assert!(page.has(&format!("Early departure · {second}")) && page.has("No fee: "), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/check-out", &[("fee", "0")]).await;
    assert!(page.has(&format!("{second} is checked out early.")), "{}", page.body);
    assert_eq!(statuses().await, [StayStatus::InHouse, StayStatus::Departed, StayStatus::NoShow]);
    assert!(page.has(&format!("{first}: Checked in")) && page.has(&format!("{third}: No-show undone")));

    let page = open(&mut browser, &format!("{booking}/rooms/name?stay=1")).await;
    let page = submit(&mut browser, &page.body, "/name", &[("guest_name", "Byron Lovelace")]).await;
    assert!(row(&page, 1).contains("Byron Lovelace") && !row(&page, 2).contains("Byron"), "{}", page.body);

    // A change is made only for the dates whose price was shown.
    let later = party.dates().check_out().plus_days(1);
    let page = open(&mut browser, &format!("{booking}/change?stay=1")).await;
    assert!(page.has(&format!("Change the stay · {first}")), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/change", &[("check_out", &later.to_string())]).await;
    assert!(page.has("prices for your new entries"), "{}", page.body);
    assert!(submit(&mut browser, &page.body, "/change", &[]).await.has("The stay has been changed."));
    let ends: Vec<_> =
        site.reservation(party.id).await.stays.iter().map(|stay| stay.check_out() == later).collect();
    assert_eq!(ends, [true, false, false]);

    let free = &door(2).unwrap().room;
    let page = open(&mut browser, &format!("{booking}/move?stay=1")).await;
    let page = submit(&mut browser, &page.body, "/move", &[("room", &free.id.to_string())]).await;
    assert!(page.has(&format!("Byron Lovelace has room {}.", free.number)), "{}", page.body);

    // The family room has no door.
    let page = open(&mut browser, &format!("{booking}/rooms/add?guests=4")).await;
    let page = submit(&mut browser, &page.body, "/add", &[("guest_names", "Mary Somerville")]).await;
    assert!(row(&page, 4).contains("Family room for Mary Somerville"), "{}", page.body);
    let page = open(&mut browser, &format!("{booking}/cancel?stay=4")).await;
    assert!(submit(&mut browser, &page.body, "/cancel", &[]).await.has("The room has been cancelled."));
    assert_eq!(statuses().await[3], StayStatus::Cancelled);

    browser.language = "de";
    assert!(open(&mut browser, &booking).await.has("Zimmer hinzufügen"));
}

#[tokio::test]
async fn staff_edits_the_guest_adds_a_note_and_cancels_for_a_fee() {
    let site = Site::start().await;
    let (id, mut browser) = (site.book(Status::Confirmed).await, site.browser());
    let booking = format!("/desk/{}/bookings/{id}", site.reservation(id).await.hotel);
    sign_in(&mut browser, STAFF_EMAIL, &booking).await;
    let opened = open(&mut browser, &format!("{booking}/guest")).await;
    let page = submit(&mut browser, &opened.body, "/guest", &[("name", "Ada King"), ("country", "GB")]).await;
    let stale = submit(&mut browser, &opened.body, "/guest", &[("name", "Ada Byron")]).await;
    assert!(stale.has("Saved meanwhile: “Ada King”"), "{}", stale.body);
    let tabs = page.body.split_once("anchor-tabs").unwrap().1;
    assert!(submit(&mut browser, tabs, "/notes", &[("note", "Wants a kettle")]).await.has("Wants a kettle"));

    let page = open(&mut browser, &format!("{booking}/cancel")).await;
    let page = submit(&mut browser, &page.body, "/cancel", &[("amount", "25")]).await;
    assert!(page.has("or leave this field empty"), "{}", page.body);
    let page = submit(&mut browser, &page.body, "/cancel", &[("keep", "other")]).await;
    assert!(page.has("The booking has been cancelled."), "{}", page.body);
    assert_eq!(site.reservation(id).await.penalty(), 2_500);
}

pub async fn open(browser: &mut Browser, path: &str) -> Seen {
    let page = browser.get(path).await;
    assert_eq!(page.status, StatusCode::OK, "{path}: {} {}", page.location, page.body);
    assert_well_formed(&page, path);
    page
}

fn row(page: &Seen, stay: u16) -> &str {
    page.body.split_once(&format!("<tr id=\"stay-{stay}\">")).unwrap().1.split_once("</tr>").unwrap().0
}

/// Sends the first form whose action has this ending, with the values of its inputs unless others are `typed`. Follows a redirect.
pub async fn submit(browser: &mut Browser, html: &str, ending: &str, typed: &[(&str, &str)]) -> Seen {
    fn attribute<'a>(tag: &'a str, name: &str) -> Option<&'a str> {
        tag.split_once(&format!(" {name}=\""))?.1.split('"').next()
    }
    let html = html.replace("&#x2f;", "/");
    let mut forms = html.split("<form").skip(1).map(|form| form.split("</form>").next().unwrap());
    let form = forms.find(|form| attribute(form, "action").is_some_and(|action| action.ends_with(ending)));
    let form = form.unwrap_or_else(|| panic!("no form for {ending} in {html}"));
    let inputs = form.split("<input").skip(1).map(|input| input.split('>').next().unwrap());
    let is_sent = |tag: &&str| {
        tag.contains(" checked") || !matches!(attribute(tag, "type"), Some("radio" | "checkbox"))
    };
    let mut fields = typed.to_vec();
    fields
        .extend(inputs.filter(is_sent).filter_map(|tag| attribute(tag, "name").zip(attribute(tag, "value"))));
    let action = attribute(form, "action").unwrap();
    let answer = browser.post(action, &fields).await;
    if answer.status == StatusCode::SEE_OTHER {
        return open(browser, &answer.location).await;
    }
    assert_well_formed(&answer, action);
    answer
}
