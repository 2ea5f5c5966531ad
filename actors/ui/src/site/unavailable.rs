//! In place of a hotel's offers: the reason why there are none, and the nearest searches that have some.

use contracts::reservations::{GetOffers, OtherDates, TryOtherDates, Unavailable};
use domain::{Hotel, StayDates};
use serde::Serialize;

use super::search::ROOMS_MAX;
use crate::kit::PageContext;

#[derive(Serialize)]
pub(super) struct NoOffers {
    /// The key of its message.
    title: &'static str,
    reason: String,
    /// The least number of rooms that the party fits into.
    rooms: Option<u32>,
    /// The id of the visitor's hold on the last rooms.
    own_hold: Option<String>,
    /// Each with its number of nights.
    nearest: Vec<(StayDates, u32)>,
}

/// `reason` is the one that anybody gets for this search.
pub(super) async fn explain(
    context: &mut PageContext,
    hotel: &Hotel,
    search: GetOffers,
    reason: Unavailable,
    is_of_block: bool,
) -> NoOffers {
    let reason = own_hold(context, &search).await.unwrap_or(reason);
    let title = match reason {
        Unavailable::TooManyGuests { .. } => "hotel-too-small",
        Unavailable::OwnHold { .. } => "earlier-title",
        Unavailable::SoldOut | Unavailable::TooFewRooms if is_of_block => "hotel-group-full",
        Unavailable::SoldOut | Unavailable::TooFewRooms => "hotel-full",
        _ => "hotel-not-bookable",
    };
    let text = wording::for_guests(context.locale, &reason);
    let mut view = NoOffers { title, reason: text, rooms: None, own_hold: None, nearest: Vec::new() };
    match reason {
        Unavailable::TooManyGuests { .. } => view.rooms = rooms_needed(hotel, &search),
        Unavailable::OwnHold { reservation } => view.own_hold = Some(reservation.to_string()),
        _ => {
            let request = TryOtherDates { search, dates: OtherDates::Nearest };
            let nearest = context.client().call(&context.anonymous(), request).await.unwrap_or_default();
            view.nearest = nearest.iter().map(|found| (found.stay, found.stay.length())).collect();
        }
    }
    view
}

/// Offers are read without a token, which saves a call to `auth`. Only a search without any is repeated as the visitor.
async fn own_hold(context: &mut PageContext, search: &GetOffers) -> Option<Unavailable> {
    if context.is_new_session {
        return None;
    }
    let call = context.as_visitor().await.ok()?;
    let reason = context.client().call(&call, search.clone()).await.ok()?.unavailable;
    reason.filter(|reason| matches!(reason, Unavailable::OwnHold { .. }))
}

fn rooms_needed(hotel: &Hotel, search: &GetOffers) -> Option<u32> {
    let children = search.children.as_deref().unwrap_or_default();
    let fits = |rooms: &u32| {
        hotel.room_types.iter().any(|room| room.active && room.fits(search.guests, children, *rooms))
    };
    (search.rooms..=search.guests.min(ROOMS_MAX.into())).find(fits)
}
