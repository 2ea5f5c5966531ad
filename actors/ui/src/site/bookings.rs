//! My bookings: those of the account, those made in this browser, and those opened with a secret link.

use std::collections::BTreeMap;

use contracts::reservations::{GetReservation, Position, Reservation, Status, merge_pages};
use contracts::ui::ListOpenedBookings;
use domain::{Date, HotelId, Money, ReservationId, StayDates};
use futures::future::join_all;
use group::{Call, Failure};
use poem::{Response, handler};
use serde::Serialize;

use super::{balance, booking, lookup, review};
use crate::kit::format::today_in;
use crate::kit::{Fields, PageContext, PageError, template, text};
use crate::parts::picture::{self, Picture};
use crate::parts::view::HotelView;

/// Bookings on a page.
const PAGE: u32 = 20;

#[derive(Serialize)]
struct BookingsPage {
    groups: Vec<BookingGroup>,
    incomplete: bool,
    cursor: Option<String>,
    empty_picture: Picture,
}
template!(BookingsPage, "site/bookings.html");

#[derive(Serialize)]
struct BookingGroup {
    /// The key of a message.
    title: &'static str,
    bookings: Vec<BookingRow>,
}

#[derive(Serialize)]
struct BookingRow {
    id: String,
    hotel: String,
    place: String,
    picture: Picture,
    dates: StayDates,
    nights: u32,
    status: booking::StatusLabel,
    total: Money,
    lacks_review: bool,
}

#[handler]
pub(super) async fn bookings(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let after: Option<Position> = context.unseal(&fields, "cursor");
    let call = context.as_visitor().await?;
    let missing = group::Missing::default();
    let (own, next) = list(&context, &call, after, &missing).await?;
    let mut by_id: BTreeMap<ReservationId, Reservation> = own.into_iter().map(|one| (one.id, one)).collect();
    if after.is_none() {
        if context.session.user.is_some() {
            let call = context.on_behalf_of(&context.session.guest).await?;
            by_id.extend(list(&context, &call, None, &missing).await?.0.into_iter().map(|one| (one.id, one)));
        }
        for one in opened_by_link(&context).await? {
            by_id.entry(one.id).or_insert(one);
        }
    }
    let hotels = hotels(&context, by_id.values().map(|reservation| reservation.hotel)).await;
    let today = today_in(context.now, "UTC");
    let mut groups = ["bookings-current", "bookings-upcoming", "bookings-past", "bookings-cancelled"]
        .map(|title| BookingGroup { title, bookings: Vec::new() });
    let mut sorted: Vec<_> = by_id.into_values().collect();
    sorted.sort_by_key(|one| (one.dates().check_in(), one.id));
    let with_hotels = sorted.iter().filter_map(|one| Some((one, hotels.get(&one.hotel)?)));
    let rows = with_hotels.map(async |(one, hotel)| {
        (group(one.status(), one.departure(), today), row(&context, one, hotel).await)
    });
    for (group, row) in join_all(rows).await {
        groups[group].bookings.push(row);
    }
    groups[2..].iter_mut().for_each(|group| group.bookings.reverse());
    let view = BookingsPage {
        groups: groups.into(),
        incomplete: !missing.groups().is_empty(),
        cursor: next.map(|position| context.site.dependencies.sessions.seal(&position, None)),
        empty_picture: picture::of_city(20, 46.0, 30_000),
    };
    context.show(&text!(context.locale, "my-bookings"), &view)
}

fn group(status: Status, leaves: Date, today: Date) -> usize {
    match status {
        Status::CheckedIn => 0,
        Status::Held => 1,
        Status::Confirmed => 1 + usize::from(leaves < today),
        Status::CheckedOut => 2,
        Status::Expired | Status::Cancelled | Status::NoShow => 3,
    }
}

async fn list(
    context: &PageContext,
    call: &Call,
    after: Option<Position>,
    missing: &group::Missing,
) -> Result<(Vec<Reservation>, Option<Position>), PageError> {
    match context.client().call_available_shards(call, lookup::own_bookings(after, None, PAGE)).await {
        Ok(pages) => Ok(merge_pages(missing.note(pages), PAGE as usize)),
        Err(Failure::Refused(_) | Failure::Forbidden(_)) => Ok((Vec::new(), None)),
        Err(failure) => Err(failure.into()),
    }
}

async fn opened_by_link(context: &PageContext) -> Result<Vec<Reservation>, PageError> {
    let call = context.as_ui().await?;
    let client = context.client();
    let opened = ListOpenedBookings { guest: context.session.guest.clone() };
    let links = client.call(&call, opened).await.unwrap_or_default();
    // A link that was replaced since opens nothing.
    let read = links.into_iter().map(async |link| {
        let call = context.on_behalf_of(&link.subject()).await.ok()?;
        client.call(&call, GetReservation { reservation: link.reservation }).await.ok()
    });
    Ok(join_all(read).await.into_iter().flatten().collect())
}

async fn hotels(
    context: &PageContext,
    hotels: impl Iterator<Item = HotelId>,
) -> BTreeMap<HotelId, HotelView> {
    let hotels: std::collections::BTreeSet<_> = hotels.collect();
    let asked =
        hotels.into_iter().map(|id| async move { Some((id, lookup::listed_hotel(context, id).await.ok()?)) });
    join_all(asked).await.into_iter().flatten().collect()
}

async fn row(context: &PageContext, one: &Reservation, hotel: &HotelView) -> BookingRow {
    BookingRow {
        id: one.id.to_string(),
        hotel: hotel.profile.name.clone(),
        place: hotel.place(),
        picture: hotel.picture(context.now, false),
        dates: one.dates(),
        nights: one.dates().length(),
        status: booking::status_label(one),
        total: balance::billed(one).unwrap_or_else(|| one.total()),
        lacks_review: review::is_missing(context, one, hotel).await,
    }
}
