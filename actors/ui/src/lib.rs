//! The website: server-rendered pages, which work without JavaScript, and a service that stores browser sessions and their
//! bookings.
//!
//! - [`routes`] returns the pages of four applications: `site`, `desk`, `operate` and `setup`. None imports another. They are built
//!   on `kit`, and share `parts`;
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
mod desk;
pub mod illustration;
pub mod installation;
mod kit;
mod operate;
mod parts;
mod query;
mod service;
mod setup;
mod site;
mod state;

pub use desk::problems::problem_mail;
pub use kit::dependencies::{Bank, Dependencies, Documents, File, LostGuests, Site};
pub use kit::operator_texts::{Article, OperatorText, OperatorTexts};
pub use kit::session_user;
pub use service::{Effect, ForgetBooking, Ui, opened_bookings_are_bounded};
pub use site::error_page;
pub use use_cases::books::InvoiceFiles;

use std::sync::Arc;

use poem::Response;
use poem::endpoint::BoxEndpoint;

/// The service of each [`group::handler`] in this crate.
type ThisService = service::Ui;
type Turn<'a> = group::Turn<'a, service::Ui>;

/// The path of the form with a hotel's photos, whose body may be larger than others, and its maximum size in bytes.
pub const PHOTOS_FORM: (&str, usize) = ("/desk/:hotel/photos", 32 << 20);
/// The same of the form with a bank statement. A file that is a little too large gets the reader's message.
pub const STATEMENT_FORM: (&str, usize) = ("/desk/:hotel/bank", 2 * spreadsheets::bank_statement::BYTES_MAX);

/// All pages, for `edge::Server::pages`. Errors are rendered as pages.
pub fn routes(site: Arc<Site>) -> BoxEndpoint<'static, Response> {
    site::routes(site, desk::problems::unavailable, |routes| {
        setup::add_to(operate::add_to(desk::add_to(routes)))
    })
}
