//! A receptionist at the hotel of [a party](gallery::Gallery::book_party), on the evening of its arrival.

use contracts::reservations::{CheckIn, FolioItem, ListRooms, Reservation, Room};
use domain::{Date, RoomId};
use gallery::STAFF_EMAIL;
use protocol::Timestamp;

use crate::browser::{Browser, Seen};
use crate::desk_booking::{open, submit};
use crate::site::Site;
use crate::steps::sign_in;

pub struct FrontDesk {
    pub site: Site,
    pub browser: Browser,
    /// As it was before its arrival.
    pub party: Reservation,
    /// The address of Today.
    pub today: String,
}

impl FrontDesk {
    pub async fn start() -> Self {
        let site = Site::start().await;
        let (party, mut browser) = (site.book_party().await, site.browser());
        let today = format!("/desk/{}", party.hotel);
        sign_in(&mut browser, STAFF_EMAIL, &today).await;
        Self { site, browser, party, today }
    }

    pub async fn with_party_in_house() -> Self {
        let desk = Self::start().await;
        desk.site.as_administrator(CheckIn::all(desk.party.id)).await;
        desk
    }

    /// Opens a page of a booking. `rest` follows its address.
    pub async fn open(&mut self, booking: &Reservation, rest: &str) -> Seen {
        open(&mut self.browser, &format!("{}/bookings/{}{rest}", self.today, booking.id)).await
    }

    pub async fn open_party(&mut self, rest: &str) -> Seen {
        self.open(&self.party.clone(), rest).await
    }

    pub async fn submit(&mut self, html: &str, ending: &str, typed: &[(&str, &str)]) -> Seen {
        submit(&mut self.browser, html, ending, typed).await
    }

    /// Sends the form for a new booking, which this query opens.
    pub async fn book(&mut self, query: &str, typed: &[(&str, &str)]) -> Reservation {
        let form = open(&mut self.browser, &format!("{}/new?{query}", self.today)).await;
        let usual = [("name", "Bea Booker"), ("language", "en"), ("payment", "later")];
        let page = self.submit(&form.body, "/new", &[typed, &usual].concat()).await;
        let at = page.body.find("rsv_").unwrap_or_else(|| panic!("{}", page.body));
        self.site.reservation(page.body[at..at + 30].parse().unwrap()).await
    }

    /// The sum of all charges of a booking.
    pub async fn bill(&self, booking: &Reservation) -> i64 {
        self.site.reservation(booking.id).await.folio.sum(FolioItem::is_charge)
    }

    pub async fn door(&self, room: Option<RoomId>) -> Room {
        let doors = self.site.as_administrator(ListRooms { hotel: self.party.hotel }).await;
        doors.into_iter().map(|door| door.room).find(|door| Some(door.id) == room).expect("a door")
    }

    /// Advances to an hour of a day, in UTC.
    pub async fn advance(&self, date: Date, hour: i64) {
        let time = Timestamp((i64::from(date.0) * 24 + hour) * 3_600_000);
        self.site.advance_hotel_clock(self.party.hotel, time).await;
    }
}

/// An amount as English pages write it.
pub fn euros(cents: i64) -> String {
    match cents / 100_000 {
        0 => format!("€{}.{:02}", cents / 100, cents % 100),
        thousands => format!("€{thousands},{:03}.{:02}", cents / 100 % 1_000, cents % 100),
    }
}

/// The part of a page from `start` to the next `end`.
pub fn part<'a>(page: &'a Seen, start: &str, end: &str) -> &'a str {
    let rest = page.body.split_once(start).unwrap_or_else(|| panic!("no {start} in {}", page.body)).1;
    rest.split(end).next().unwrap()
}

/// The offer of a change that is chosen.
pub fn chosen_offer(page: &Seen) -> &str {
    part(page, "\" checked>", "</label>")
}

#[track_caller]
pub fn assert_has(html: &str, text: &str) {
    assert!(html.contains(text), "no “{text}” in {html}");
}
