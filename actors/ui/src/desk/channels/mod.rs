//! Selling on portals: the inbox of their bookings, their calendar feeds, and the connection to a channel manager.

mod doubts;
mod feeds;
mod inbox;
mod manager;

use edge::get;
use poem::Route;

/// Adds the pages to the routes of the desk.
pub(super) fn add_to(routes: Route) -> Route {
    routes
        .at("/desk/:hotel/channels", get(inbox::show).post(inbox::show))
        .at("/desk/:hotel/channels/feeds", get(feeds::show).post(feeds::show))
        .at("/desk/:hotel/channels/manager", get(manager::status::show).post(manager::status::act))
        .at("/desk/:hotel/channels/manager/code", get(manager::code::show).post(manager::code::show))
        .at("/desk/:hotel/channels/manager/mapping", get(manager::mapping::show).post(manager::mapping::show))
        .at("/desk/:hotel/channels/manager/preview", get(manager::preview::show))
}
