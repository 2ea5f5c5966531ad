//! The website: server-rendered pages, which work without JavaScript, and a service that stores browser sessions and their
//! bookings.
//!
//! - [`routes`] returns the pages: handlers that call services through their contracts and render templates;
//! - [`Ui`] is the state machine of `contracts::ui`;
//! - [`illustration`] generates the hotel illustrations.
//!
//! Invariants:
//! - a page calls services with the session's access token if the user is signed in, and otherwise with the service token
//!   on behalf of the browser's guest session; the secret link in a mail grants access to its booking;
//! - every change is a POST request with a form token of the session; redirect targets never come from requests;
//! - card numbers never reach this server: the card fields have no names, and the script sends them to the bank only;
//! - pages have no inline scripts and no inline styles, so that the content security policy needs no exception.
//!
//! Deliberately absent: computation of prices, policies and payments, which come from the services; client-side state;
//! cookies before they are needed.

mod apply;
mod assets;
mod brand;
mod choice;
mod context;
mod credentials;
mod desk;
mod download;
mod error;
mod extras;
mod folio;
mod format;
pub mod illustration;
pub mod installation;
mod map;
mod operate;
mod operator_texts;
mod pages;
mod party;
mod picture;
mod qr;
mod query;
mod recent_sign_in;
mod registration;
mod rooms;
mod schedule;
mod service;
mod session;
mod site;
mod state;
mod terms;
mod text;
mod user_agent;
mod view;

pub use map::MapTiles;
pub use operator_texts::{Article, OperatorText, OperatorTexts};
pub use pages::error_page;
pub use service::{Effect, ForgetBooking, Ui, opened_bookings_are_bounded};
pub use site::{Bank, Dependencies, Documents, File, Site};

use std::sync::Arc;

use poem::Response;
use poem::endpoint::BoxEndpoint;

/// The path of the form with a hotel's photos, whose body may be larger than others, and its maximum size in bytes.
pub const PHOTOS_FORM: (&str, usize) = ("/desk/:hotel/photos", 32 << 20);

/// All pages, for `edge::Server::pages`. Errors are rendered as pages.
pub fn routes(site: Arc<Site>) -> BoxEndpoint<'static, Response> {
    pages::routes(site, |routes| operate::add_to(desk::add_to(routes)))
}
