//! The front desk at `/desk`: pages for the staff of hotels. They call the services with the signed-in user's own token, so
//! that they have exactly this user's permissions.
//!
//! Deliberately absent: business rules. The services decide, and [`words`] explains their refusals.

mod actions;
mod audit;
mod booking;
mod chart;
mod create;
mod feeds;
mod find;
mod frame;
mod housekeeping;
mod import;
mod invoices;
mod new;
mod outcome;
mod photos;
mod privacy;
mod rates;
mod reports;
mod reviews;
pub(crate) mod rooms;
mod settings;
mod staff;
mod start;
mod today;
mod words;

use edge::{get, post};
use poem::Route;

/// Adds the pages to the routes of the site.
pub(crate) fn add_to(routes: Route) -> Route {
    routes
        .at("/desk", get(start::start))
        .at("/desk/create", get(create::create).post(create::create))
        .at("/desk/join", get(staff::join).post(staff::join))
        .at("/desk/reviews", get(reviews::pending).post(reviews::pending))
        .at("/desk/:hotel", get(today::show))
        .at("/desk/:hotel/find", get(find::find))
        .at("/desk/:hotel/chart", get(chart::show))
        .at("/desk/:hotel/chart/revision", get(chart::revision))
        .at("/desk/:hotel/rooms", get(rooms::list).post(rooms::list))
        .at("/desk/:hotel/rooms/:room", get(rooms::show).post(rooms::show))
        .at("/desk/:hotel/rooms/:room/feeds", post(feeds::change))
        .at("/desk/:hotel/invoices", get(invoices::list))
        .at("/desk/:hotel/housekeeping", get(housekeeping::show).post(housekeeping::set_condition))
        .at("/desk/:hotel/audit", get(audit::show))
        .at("/desk/:hotel/reports", get(reports::show))
        .at("/desk/:hotel/import", get(import::show).post(import::upload))
        .at("/desk/:hotel/new", get(new::show).post(new::show))
        .at("/desk/:hotel/rates", get(rates::show).post(rates::show))
        .at("/desk/:hotel/rates/undo", post(rates::undo))
        .at("/desk/:hotel/hotel", get(settings::show).post(settings::show))
        .at("/desk/:hotel/hotel/:subject", get(settings::show).post(settings::show))
        .at("/desk/:hotel/hotel/:subject/:entry", get(settings::show).post(settings::show))
        .at("/desk/:hotel/reviews", get(reviews::show).post(reviews::show))
        .at("/desk/:hotel/photos", get(photos::show).post(photos::add))
        .at("/desk/:hotel/photos/change", get(photos::show).post(photos::show))
        .at("/desk/:hotel/privacy", get(privacy::show).post(privacy::show))
        .at("/desk/:hotel/staff", get(staff::show).post(staff::show))
        .at("/desk/:hotel/staff/remove", post(staff::remove))
        .at("/desk/:hotel/staff/role", post(staff::change_role))
        .at("/desk/:hotel/bookings/:reservation", get(booking::show))
        .at("/desk/:hotel/bookings/:reservation/change", get(booking::stay::show).post(booking::stay::submit))
        .at("/desk/:hotel/bookings/:reservation/move", get(booking::moves::show).post(booking::moves::assign))
        .at("/desk/:hotel/bookings/:reservation/folio", post(booking::bill::post_line))
        .at("/desk/:hotel/bookings/:reservation/folio/reverse", post(booking::bill::reverse))
        .at(
            "/desk/:hotel/bookings/:reservation/invoice",
            get(booking::invoice::show).post(booking::invoice::issue),
        )
        .at("/desk/:hotel/bookings/:reservation/credit-note", post(booking::invoice::cancel))
        .at("/desk/:hotel/bookings/:reservation/card", get(booking::card::show).post(booking::card::pay))
        .at(
            "/desk/:hotel/bookings/:reservation/profile",
            get(booking::guest::profile).post(booking::guest::change_notes),
        )
        .at(
            "/desk/:hotel/bookings/:reservation/registration",
            get(booking::guest::registration).post(booking::guest::register),
        )
        .at("/desk/:hotel/bookings/:reservation/guest", post(booking::change_guest))
        .at("/desk/:hotel/bookings/:reservation/notes", post(booking::add_note))
        .at("/desk/:hotel/bookings/:reservation/mail", post(booking::send_mail))
        .at("/desk/:hotel/bookings/:reservation/cancel", post(booking::cancel))
        .at("/desk/:hotel/bookings/:reservation/rooms/name", post(booking::name_guest))
        .at("/desk/:hotel/bookings/:reservation/rooms/cancel", post(booking::cancel_room))
        .at("/desk/:hotel/bookings/:reservation/payment-link", post(booking::send_link))
        .at("/desk/:hotel/bookings/:reservation/charge", post(booking::charge_again))
        .at("/desk/:hotel/bookings/:reservation/waive", post(booking::waive))
        .at("/desk/:hotel/bookings/:reservation/payments", post(booking::take_payment))
        .at("/desk/:hotel/bookings/:reservation/refunds", post(booking::give_refund))
        .at("/desk/:hotel/bookings/:reservation/refunds/settle", post(booking::settle))
        .at("/desk/:hotel/bookings/:reservation/check-in", post(actions::check_in))
        .at("/desk/:hotel/bookings/:reservation/check-out", post(actions::check_out))
        .at("/desk/:hotel/bookings/:reservation/no-show", post(actions::no_show))
        .at("/desk/:hotel/bookings/:reservation/undo", post(actions::undo))
}
