//! The bookings that a visitor has made already for the hotel and the arrival of a checkout. After Back or in a second tab, a
//! checkout shows these instead of its form, until the guest asks for another room.

use std::time::Duration;

use contracts::reservations::{Guest, ListBy, ListReservations, Quote, Reservation, Status};
use group::Call;
use poem::Response;
use serde::Serialize;

use super::booking::{StatusLabel, status_label};
use super::lookup;
use crate::kit::{PageContext, PageError, template, text};
use crate::parts::view::{HotelView, StaySummary};

/// The form is also shown while the hotel's shard has no leader.
pub(super) const WAIT: Duration = Duration::from_secs(2);
/// The most bookings that are read at a time.
const LIMIT: u32 = 100;

#[derive(Serialize)]
struct EarlierPage<'a> {
    bookings: Vec<Booking<'a>>,
    another_href: &'a str,
}

template!(EarlierPage<'_>, "site/earlier.html");

#[derive(Serialize)]
struct Booking<'a> {
    id: String,
    stay: StaySummary,
    guest: &'a str,
    status: StatusLabel,
}

/// The visitor's bookings with this hotel and check-in date, in any status.
pub(super) struct Earlier(Vec<Reservation>);

impl Earlier {
    /// Those of the account and of this browser. Without an answer there are none: the idempotency key still protects a form that
    /// is sent twice.
    pub async fn list(context: &mut PageContext, quote: &Quote) -> Result<Self, PageError> {
        if context.is_new_session {
            return Ok(Self(Vec::new()));
        }
        let mut calls = Vec::from_iter(context.as_user().await?);
        calls.push(context.on_behalf_of(&context.session.guest).await?);
        let check_in = Some(quote.stay.check_in());
        let until = tokio::time::Instant::now() + WAIT;
        let mut bookings = Vec::new();
        for call in calls {
            let mut request = ListReservations {
                by: ListBy::OwnerAt(quote.hotel),
                ..lookup::own_bookings(None, check_in, LIMIT)
            };
            let call = Call { deadline: call.deadline.min(until), ..call };
            while let Ok(page) = context.client().call(&call, request.clone()).await {
                bookings.extend(page.items.into_iter().map(|(_, booking)| booking));
                request.after = page.scanned_to;
                if request.after.is_none() {
                    break;
                }
            }
        }
        Ok(Self(bookings))
    }

    /// Their number. It only grows, so an address or a form with another number was made before the latest booking.
    pub fn count(&self) -> usize {
        self.0.len()
    }

    /// Whether the guest has to see them first. `seen` is the number in the address or the form.
    pub fn are_news(&self, seen: Option<u32>) -> bool {
        self.active().next().is_some() && seen.map(|seen| seen as usize) != Some(self.count())
    }

    /// The booking that a form with this offer and guest has made before.
    pub fn same(&self, quote: &Quote, guest: &Guest) -> Option<&Reservation> {
        let rooms = |quote: &Quote| (quote.room_type, quote.rate_plan, quote.stay, quote.rooms, quote.total);
        self.active().find(|one| one.booker.guest == *guest && rooms(&one.as_quote()) == rooms(quote))
    }

    fn active(&self) -> impl Iterator<Item = &Reservation> {
        self.0
            .iter()
            .filter(|one| matches!(one.status(), Status::Held | Status::Confirmed | Status::CheckedIn))
    }

    /// The page that lists them. `another_href` leads to the form.
    pub fn page(
        &self,
        context: &mut PageContext,
        hotel: &HotelView,
        another_href: &str,
    ) -> Result<Response, PageError> {
        let locale = context.locale;
        let now = context.hotel_now;
        let bookings = self.active().map(|one| {
            let stay = StaySummary::booked(one, hotel, locale, now);
            Booking { id: one.id.to_string(), stay, guest: &one.booker.guest.name, status: status_label(one) }
        });
        let view = EarlierPage { bookings: bookings.collect(), another_href };
        context.show(&text!(locale, "earlier-title"), &view)
    }
}
