//! The pages, one file each, and their routes.

mod account;
mod balance;
mod booked_rooms;
mod booking;
mod booking_state;
mod bookings;
mod cancel;
mod cancel_room;
mod change;
mod change_offers;
mod check_in;
mod checkout;
mod choose_rooms;
mod confirm;
mod destinations;
mod details;
mod earlier;
mod email_address;
mod enquiry;
mod error_page;
mod expected;
mod facts;
mod files;
mod find_booking;
mod guest_form;
mod home;
mod hosted;
mod hotel;
mod hotel_policies;
mod hotel_reviews;
mod invitation;
mod invoice_address;
mod links;
mod lookup;
mod passkeys;
mod pay;
mod paying;
mod personal_data;
mod pictures;
mod places;
mod price_calendar;
mod reset;
mod results;
mod review;
mod room_details;
mod sealed_offer;
mod search;
mod sessions;
mod sign_in;
mod sign_up;
mod site_map;
mod structured_data;
mod texts;
mod timeline;
mod two_step;
mod unavailable;
mod verify;
mod widget;

use std::sync::Arc;

use edge::{get, get_and_post, post};
use poem::endpoint::BoxEndpoint;
use poem::http::{Method, StatusCode};
use poem::middleware::AddData;
use poem::{Endpoint, EndpointExt, IntoResponse, Request, Response, Route};

use crate::kit::PageContext;
use crate::kit::dependencies::Site;
use crate::parts::card;

pub use error_page::error_page;

/// The pages for guests, plus any that `add` adds.
pub(crate) fn routes(
    site: Arc<Site>,
    unavailable_page: error_page::UnavailablePage,
    add: impl FnOnce(Route) -> Route,
) -> BoxEndpoint<'static, Response> {
    let assets = site.assets.clone().endpoint();
    let route = Route::new()
        .at("/", get(home::home))
        .at("/complete", get(destinations::complete))
        .at("/search", get(results::page))
        .at("/hotels/:hotel", get(hotel::show))
        .at("/hotels/:hotel/widget.js", get(widget::script))
        .at("/colours/:file", get(widget::colour))
        .at("/checkout", get(checkout::show))
        .at("/checkout/rooms", get(choose_rooms::show))
        .at("/checkout/book", get(checkout::without_offer).post(checkout::book))
        .at("/enquire/:hotel", get_and_post(enquiry::page))
        .at("/enquire/:hotel/sent", get(enquiry::sent))
        .at("/bookings", get(bookings::bookings))
        .at("/find-booking", get_and_post(find_booking::page))
        .at("/bookings/:reservation", get(booking::show))
        .at("/bookings/:reservation/pay", get_and_post(pay::page))
        .at("/bookings/:reservation/confirm", get_and_post(confirm::page))
        .at("/bookings/:reservation/balance", get_and_post(balance::page))
        .at("/bookings/:reservation/paying", get(paying::paying))
        .at("/bookings/:reservation/paying/cancel", post(paying::cancel))
        .at("/bookings/:reservation/cancel", get_and_post(cancel::page))
        .at("/bookings/:reservation/cancel/:room", get_and_post(cancel_room::page))
        .at("/bookings/:reservation/guests", post(booked_rooms::name_guests))
        .at("/bookings/:reservation/change", get_and_post(change::page))
        .at("/bookings/:reservation/review", get_and_post(review::page))
        .at("/bookings/:reservation/email", get_and_post(email_address::page))
        .at("/bookings/:reservation/links", post(links::change))
        .at("/bookings/:reservation/confirmation.pdf", get(files::confirmation))
        .at("/bookings/:reservation/receipt.pdf", get(files::receipt))
        .at("/bookings/:reservation/invoices/:document", get(files::invoice))
        .at("/bookings/:reservation/invoice-address", get_and_post(invoice_address::page))
        .at("/bookings/:reservation/check-in", get_and_post(check_in::page))
        .at("/bookings/:reservation/refund-receipts/:document", get(files::refund_receipt))
        .at("/bookings/:reservation/calendar.ics", get(files::calendar))
        .at("/bookings/:reservation/qr.svg", get(files::qr))
        .at("/b/:reservation/:tag", get(booking::short))
        .at("/pay/:reservation", get(pay::page))
        .at("/pay/:reservation/pay", get_and_post(pay::page))
        .at("/pay/:reservation/paying", get(paying::paying))
        .at("/pay/:reservation/paying/cancel", post(paying::cancel))
        .at("/sign-in", get_and_post(sign_in::sign_in))
        .at("/sign-in/code", post(sign_in::code))
        .at("/sign-in/passkey", post(passkeys::sign_in))
        .at("/sign-out", post(sign_in::sign_out))
        .at("/check-email/:about", get(sign_up::check_email))
        .at("/sign-up", get_and_post(sign_up::sign_up))
        .at("/verify-email", get_and_post(verify::verify))
        .at("/verify-email/resend", post(verify::resend))
        .at("/password-reset", get_and_post(reset::send_link))
        .at("/reset-password", get_and_post(reset::reset))
        .at("/account", get_and_post(account::profile))
        .at("/account/email", post(account::change_email))
        .at("/account/password", post(account::change_password))
        .at("/account/close", post(account::close))
        .at("/account/export", post(personal_data::export))
        .at("/account/erase", get_and_post(personal_data::erase))
        .at("/account/sessions", post(sessions::end))
        .at("/account/passkeys", post(passkeys::add))
        .at("/account/passkeys/remove", post(passkeys::remove))
        .at("/account/two-step", get_and_post(two_step::enable))
        .at("/account/two-step/off", post(two_step::disable))
        .at("/pictures/skyline.svg", get(pictures::skyline))
        .at("/pictures/hotels/:hotel", get(pictures::hotel))
        .at("/pictures/cities/:city", get(pictures::city))
        .at("/favicon.ico", get(pictures::icon))
        .at("/photos/:photo/:file", get(pictures::photo))
        .at("/terms", get(texts::show))
        .at("/privacy", get(texts::show))
        .at("/contact", get(texts::show))
        .at("/robots.txt", get(site_map::robots))
        .at("/sitemap.xml", get(site_map::all))
        .at("/sitemaps/:parts/:part", get(site_map::one_part))
        .nest("/assets", assets);
    let route = add(route).with(AddData::new(Arc::clone(&site)));
    let with_error_pages = route.around(move |route, mut request: Request| {
        let site = Arc::clone(&site);
        async move {
            let mut context = PageContext::new(&site, &request);
            let posted = crate::kit::kept::Posted::watch(&mut request);
            let is_get = request.method() == Method::GET;
            match route.call(request).await.map(IntoResponse::into_response) {
                // The address of a form's action, from the history or a restored tab: the form is on the page above it.
                Ok(response) if is_get && response.status() == StatusCode::METHOD_NOT_ALLOWED => {
                    let above = context.path().rsplit_once('/').unwrap_or_default().0.to_owned();
                    Ok(context.redirect(&above))
                }
                Ok(response) => Ok::<_, poem::Error>(response),
                Err(error) => Ok(error_page::page(context, error, &posted, unavailable_page).await),
            }
        }
    });
    with_error_pages.map_to_response().boxed()
}
