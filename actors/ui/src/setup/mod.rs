//! The guided set-up at `/setup`.

use poem::Route;

/// Adds the pages to the routes of the site.
pub(crate) fn add_to(routes: Route) -> Route {
    routes
}
