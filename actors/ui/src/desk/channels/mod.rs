//! Selling on portals: the inbox of their bookings, their calendar feeds, and the connection to a channel manager.

mod doubts;
mod feeds;
mod inbox;
mod manager;

use edge::{get, get_and_post};
use poem::Route;

/// Adds the pages to the routes of the desk.
pub(super) fn add_to(routes: Route) -> Route {
    routes
        .at("/desk/:hotel/channels", get_and_post(inbox::show))
        .at("/desk/:hotel/channels/feeds", get_and_post(feeds::show))
        .at("/desk/:hotel/channels/manager", get(manager::status::show).post(manager::status::act))
        .at("/desk/:hotel/channels/manager/code", get_and_post(manager::code::show))
        .at("/desk/:hotel/channels/manager/mapping", get_and_post(manager::mapping::show))
        .at("/desk/:hotel/channels/manager/preview", get(manager::preview::show))
}
