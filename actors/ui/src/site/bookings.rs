//! My bookings: those of the account and of its verified address, those made in this browser, and those opened with a secret link.

use std::collections::BTreeMap;

use contracts::reservations::{
    GetReservation, ListReservationsByAddress, Position, Reservation, ReservationPage, Status, merge_pages,
};
use contracts::ui::ListOpenedBookings;
use domain::{Date, HotelId, Money, ReservationId, StayDates};
use futures::future::join_all;
use group::Failure;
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
    is_unverified: bool,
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
    let account = lookup::account(&mut context).await;
    let missing = group::Missing::default();
    let mut pages = owned(&mut context, after, &missing).await?;
    if let Some(address) = account.as_ref().and_then(lookup::verified_address) {
        let request = ListReservationsByAddress { address, after, limit: PAGE };
        let call = context.as_ui().await?;
        pages.extend(missing.note(context.client().call_available_shards(&call, request).await?));
    }
    let (own, next) = merge_pages(pages, PAGE as usize);
    let mut by_id: BTreeMap<ReservationId, Reservation> = own.into_iter().map(|one| (one.id, one)).collect();
    if after.is_none() {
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
        incomplete: !missing.groups().is_empty() || (account.is_none() && context.session.user.is_some()),
        is_unverified: account.is_some_and(|account| !account.verified),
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

/// The pages of all shards for the account, and for this browser.
async fn owned(
    context: &mut PageContext,
    after: Option<Position>,
    missing: &group::Missing,
) -> Result<Vec<ReservationPage>, PageError> {
    let mut calls = Vec::from_iter(context.as_user().await?);
    calls.push(context.on_behalf_of(&context.session.guest).await?);
    let mut pages = Vec::new();
    for call in calls {
        match context.client().call_available_shards(&call, lookup::own_bookings(after, None, PAGE)).await {
            Ok(of_shards) => pages.extend(missing.note(of_shards)),
            Err(Failure::Refused(_) | Failure::Forbidden(_)) => {}
            Err(failure) => return Err(failure.into()),
        }
    }
    Ok(pages)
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
