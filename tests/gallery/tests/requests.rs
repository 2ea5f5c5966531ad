//! The commands and queries that pages cause, with those of their events and effects. They are the same with 1 and 12 shards, and reach
//! no shard but the hotel's, so no other shard can delay a page. The lists are golden files: each line costs a cluster a round trip,
//! except for queries that a nearby replica answers.

use std::fmt::Write as _;

use contracts::HotelRole;
use contracts::users::{Roles, SetRoles};
use domain::HotelId;
use gallery::STAFF_EMAIL;
use group::testing::{Handled, RequestKind};
use poem::http::StatusCode;
use protocol::{ReadConsistency, Route};

use crate::browser::Seen;
use crate::site::Site;
use crate::steps::{book, sign_in};

/// The requests of some pages, as text.
struct Listing<'a> {
    site: &'a Site,
    shards: u16,
    text: String,
}

impl Listing<'_> {
    /// Loads a page of a hotel, and lists its requests under a title.
    async fn page(&mut self, title: &str, hotel: HotelId, page: impl Future<Output = Seen>) -> Seen {
        let (seen, mut requests) = self.site.record(self.shards, page).await;
        assert!(matches!(seen.status, StatusCode::OK | StatusCode::SEE_OTHER), "{title}: {}", seen.status);
        // The brand of the server is renewed by the clock, during any page.
        requests.retain(|request| request.name != "ListFewHotels");
        let is_read =
            |request: &&Handled| matches!(request.kind, RequestKind::Query(_) | RequestKind::Preview);
        let queries = requests.iter().filter(is_read).count();
        writeln!(self.text, "{title} (commands: {}, queries: {queries})", requests.len() - queries).unwrap();
        for Handled { kind, service, name, route } in requests {
            assert!(
                route.is_none_or(|route| route == Route::Slot(hotel.slot())),
                "{title}: {name} goes to {route:?}"
            );
            let kind = match kind {
                RequestKind::Command => "command",
                RequestKind::Preview => "preview",
                RequestKind::Event => "event",
                RequestKind::Report => "effect result",
                RequestKind::Query(ReadConsistency::Leader) => "query",
                RequestKind::Query(ReadConsistency::BoundedStaleness) => "nearby query",
            };
            writeln!(self.text, "    {kind:14}{service}.{name}").unwrap();
        }
        seen
    }

    fn assert_golden(&self, name: &str) {
        let file = format!("{}/../goldens/{name}", env!("CARGO_MANIFEST_DIR"));
        let Self { shards, text, .. } = self;
        if *shards == 1 && std::env::var_os("REWRITE_GOLDENS").is_some() {
            std::fs::write(&file, text).unwrap();
        }
        let golden = std::fs::read_to_string(&file).unwrap_or_default();
        assert!(
            golden == *text,
            "{name} differs with {shards} shards (REWRITE_GOLDENS=1 rewrites it):\n{text}"
        );
    }
}

#[tokio::test]
async fn a_checkout_sends_the_same_requests_with_1_and_12_shards() {
    for shards in [1, 12] {
        let (site, hotel) = (Site::start().await, gallery::hotel(0));
        let (mut guest, mut list) = (site.browser(), Listing { site: &site, shards, text: String::new() });
        let rooms = list.page("The hotel", hotel, guest.get(&format!("/hotels/{hotel}"))).await;
        let path = format!("/checkout?offer={}", rooms.hidden("offer"));
        let form = list.page("The checkout form", hotel, guest.get(&path)).await;
        let submit = book(&mut guest, &form, "Ada Lovelace", "ada@guest.example", "pm_card_visa");
        let sent = list.page("Booking and paying, with the emails", hotel, submit).await;
        let paid = list.page("The result of the payment", hotel, guest.follow(&sent)).await;
        assert!(list.page("The confirmation", hotel, guest.follow(&paid)).await.has("is confirmed"));
        list.assert_golden("requests-of-checkout.txt");
    }
}

#[tokio::test]
async fn the_desk_sends_the_same_requests_with_1_and_12_shards() {
    let site = Site::start().await;
    let mut paths: Vec<String> = site.urls().await.into_iter().map(|(_, path)| path).collect();
    let booking = paths.iter().find_map(|path| path.strip_prefix("/desk/")?.split_once("/bookings/"));
    let desk = format!("/desk/{}", booking.unwrap().0);
    let others =
        ["", "/chart", "/new", "/rates", "/rooms", "/invoices", "/register", "/reviews", "/hotel", "/staff"];
    paths.splice(..0, others.map(|page| format!("{desk}{page}")));
    let mut staff = site.browser();
    sign_in(&mut staff, STAFF_EMAIL, "/desk").await;
    // The first page also gets the session's token.
    staff.get(&desk).await;
    for shards in [1, 12] {
        let mut list = Listing { site: &site, shards, text: String::new() };
        for path in &paths {
            let hotel = path.strip_prefix("/desk/").and_then(|rest| rest.split('/').next()?.parse().ok());
            let Some(hotel) = hotel else { continue };
            list.page(&without_ids(path), hotel, staff.get(path)).await;
        }
        list.assert_golden("requests-of-desk.txt");
    }
}

#[tokio::test]
async fn the_list_of_hotels_is_read_from_their_shards_only() {
    let (site, hotel) = (Site::start().await, gallery::hotel(0));
    let roles = Roles { hotels: [(hotel, HotelRole::Manager)].into(), ..Roles::default() };
    site.as_administrator(SetRoles {
        email: STAFF_EMAIL.into(),
        roles,
        kept_hotels: Vec::new(),
        expect: None,
    })
    .await;
    let mut staff = site.browser();
    sign_in(&mut staff, STAFF_EMAIL, "/desk").await;
    let (start, requests) = site.record(12, staff.get("/desk")).await;
    assert_eq!(start.location, format!("/desk/{hotel}"));
    assert_eq!(requests.iter().filter(|request| request.route.is_some()).count(), 1, "{requests:?}");
}

fn without_ids(path: &str) -> String {
    let steps = path.split_inclusive(['/', '?']).map(|step| match step.split_once('_') {
        Some((_, id)) => format!(":id{}", id.trim_start_matches(char::is_alphanumeric)),
        None => step.to_owned(),
    });
    steps.collect()
}
