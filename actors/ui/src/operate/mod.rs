//! The pages for operators: the console at `/operate` in English, and the settings and the inbox in the languages of the desk. The
//! member `here` of each view is the page's entry in the navigation.

mod console;
mod inbox;
mod recovery;
mod settings;

use edge::{get, get_and_post, post};
use poem::Route;

/// Adds the pages to the routes of the site.
pub(crate) fn add_to(routes: Route) -> Route {
    routes
        .at("/operate", get(console::show))
        .at("/operate/nodes/:node", get(console::show))
        .at("/operate/groups/:service/:shard", get(console::show))
        .at("/operate/token", post(console::token))
        .at("/operate/settings/:table", get_and_post(settings::page))
        .at("/operate/recovery-file", post(recovery::download))
        .at("/operate/take-over", post(recovery::take_over))
        .at("/operate/inbox", get(inbox::list))
        .at("/operate/inbox/:mail", get(inbox::show))
}
