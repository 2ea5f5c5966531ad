//! The front desk's start page: the hotel of the signed-in user, or an overview of several.

use contracts::reservations::{ListManagedHotels, ManagedHotel};
use domain::Hotel;
use group::{Call, Failure};
use poem::{Response, handler};
use serde::Serialize;

use super::create;
use super::frame::staff;
use super::overview::{self, HotelOverview};
use super::problems::{self, ShownProblem};
use super::reviews;
use crate::kit::{Fields, PageContext, PageError, template, text};

/// The most hotels on the page.
const SHOWN_MAX: usize = 60;
/// The most hotels in one reply of a shard.
const REPLY_MAX: u32 = 101;

#[derive(Serialize)]
struct StartPage {
    hotels: Vec<HotelOverview>,
    problems: Vec<ShownProblem>,
    more: bool,
    incomplete: bool,
    q: String,
    creates: bool,
    reviews: Option<String>,
    /// The layout has no hotel.
    desk: Option<bool>,
}

template!(StartPage, "desk/start.html");

#[handler]
pub(super) async fn start(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let call = staff(&mut context).await?;
    let wanted = fields.one::<input::Text<1, 200>, String>("q").unwrap_or_default();
    let missing = group::Missing::default();
    let hotels = match hotels(&context, &call, &wanted, &missing).await {
        Ok(hotels) => hotels,
        // The scope is missing: the account has no role, or not yet because of two-step verification.
        Err(Failure::Forbidden(_)) => Vec::new(),
        Err(failure) => return problems::explain(&mut context, failure.into()).await,
    };
    let incomplete = !missing.groups().is_empty();
    if let [only] = hotels.as_slice()
        && wanted.is_empty()
        && !fields.has("all")
        && !incomplete
    {
        return Ok(context.redirect(&format!("/desk/{}", only.id)));
    }
    let creates = create::may_create(&context, &call).await;
    let reviews = reviews::waiting(&context, &call).await;
    let more = hotels.len() > SHOWN_MAX;
    let hotels = overview::read_all(&context, &call, &hotels[..hotels.len().min(SHOWN_MAX)]).await;
    let problems = problems::view(&context, &call, None);
    let page = StartPage { hotels, problems, more, incomplete, q: wanted, creates, reviews, desk: None };
    context.show_form(&text!(context.locale, "desk-front-desk"), &page)
}

/// The hotels that the user manages and whose name contains `wanted`, by name; one more than are shown.
async fn hotels(
    context: &PageContext,
    call: &Call,
    wanted: &str,
    missing: &group::Missing,
) -> Result<Vec<Hotel>, Failure<contracts::reservations::Refusal>> {
    let wanted = language::folded(wanted);
    let is_wanted = |managed: &ManagedHotel| {
        let hotel = &managed.hotel;
        wanted.is_empty()
            || [&hotel.name, &hotel.city].iter().any(|text| language::folded(text).contains(&wanted))
    };
    let mut hotels = Vec::new();
    let mut after = None;
    while hotels.len() <= SHOWN_MAX {
        let request = ListManagedHotels { after, limit: REPLY_MAX };
        let replies = use_cases::hotels::list_for_staff(context.client(), call, request);
        let replies = missing.note(replies.await?);
        // After the earliest hotel at which a full reply ends, that shard may have others.
        let full = replies.iter().filter(|reply| reply.len() >= REPLY_MAX as usize);
        let known = full.filter_map(|reply| reply.last()).map(|last| last.hotel.id).min();
        let page =
            replies.into_iter().flatten().filter(|one| known.is_none_or(|known| one.hotel.id <= known));
        hotels.extend(page.filter(is_wanted).map(|managed| managed.hotel));
        after = known;
        if after.is_none() {
            break;
        }
    }
    hotels.sort_by_cached_key(|hotel: &Hotel| (hotel.name.to_lowercase(), hotel.id));
    Ok(hotels)
}
