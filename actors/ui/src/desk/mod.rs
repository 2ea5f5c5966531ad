//! The front desk at `/desk`: pages for the staff of hotels. They call the services with the signed-in user's own token, so
//! that they have exactly this user's permissions.
//!
//! Deliberately absent: business rules. The services decide, and [`words`] explains their refusals.

mod actions;
mod blocks;
mod booking;
mod bookings;
mod books;
mod breakfast;
mod cash;
mod channels;
mod chart;
mod chart_cells;
mod clients;
mod clock;
mod closures;
mod companies;
mod create;
mod day_rows;
mod deadlines;
mod disputes;
mod emergency_list;
mod enquiries;
mod find;
mod findings;
mod frame;
mod guests;
mod housekeeping;
mod import;
mod invoices;
mod join;
mod lost_period;
mod menus;
mod methods;
mod missing_invoices;
mod named_bookings;
mod new;
mod outcome;
mod overview;
mod photos;
mod privacy;
pub(crate) mod problems;
mod rates;
mod register;
mod reports;
mod reviews;
pub(crate) mod rooms;
mod sales;
mod security;
mod settings;
mod staff;
mod start;
mod stripe;
mod surge;
mod tasks;
mod today;
mod words;

use edge::{get, post};
use poem::Route;

/// Adds the pages to the routes of the site.
pub(crate) fn add_to(routes: Route) -> Route {
    channels::add_to(routes)
        .at("/desk", get(start::start))
        .at("/desk/create", get(create::create).post(create::create))
        .at("/desk/join", get(join::page).post(join::page))
        .at("/desk/reviews", get(reviews::pending).post(reviews::pending))
        .at("/desk/:hotel", get(today::show))
        .at("/desk/:hotel/find", get(find::find))
        .at("/desk/:hotel/guests", get(find::find))
        .at("/desk/:hotel/guests/new", get(guests::create).post(guests::create))
        .at("/desk/:hotel/guests/:guest", get(guests::show).post(guests::show))
        .at("/desk/:hotel/guests/:guest/notes", post(guests::change_notes))
        .at("/desk/:hotel/guests/:guest/merge", get(guests::merge::show).post(guests::merge::show))
        .at("/desk/:hotel/bookings", get(bookings::show))
        .at("/desk/:hotel/closures/:feed", get(closures::book).post(closures::book))
        .at("/desk/:hotel/closures/:feed/dismiss", post(closures::dismiss))
        .at("/desk/:hotel/clock", post(clock::confirm))
        .at("/desk/:hotel/chart", get(chart::show))
        .at("/desk/:hotel/chart/changes", get(chart::update))
        .at("/desk/:hotel/rooms", get(rooms::list).post(rooms::list))
        .at("/desk/:hotel/rooms/:room", get(rooms::show).post(rooms::show))
        .at("/desk/:hotel/invoices", get(invoices::list))
        .at("/desk/:hotel/invoices/:document", get(companies::account::invoice_pdf))
        .at("/desk/:hotel/missing-invoices", get(missing_invoices::list))
        .at("/desk/:hotel/receivables", get(companies::receivables))
        .at("/desk/:hotel/companies", get(companies::list))
        .at("/desk/:hotel/companies/new", get(companies::create).post(companies::create))
        .at("/desk/:hotel/companies/:company", get(companies::account::show))
        .at("/desk/:hotel/companies/:company/edit", get(companies::edit).post(companies::edit))
        .at("/desk/:hotel/companies/:company/entries", post(companies::account::act))
        .at(
            "/desk/:hotel/companies/:company/invoice",
            get(companies::billing::invoice).post(companies::billing::invoice),
        )
        .at(
            "/desk/:hotel/companies/:company/refund",
            get(companies::billing::refund).post(companies::billing::refund),
        )
        .at(
            "/desk/:hotel/companies/:company/payment",
            get(companies::billing::payment).post(companies::billing::payment),
        )
        .at(
            "/desk/:hotel/companies/:company/write-off",
            get(companies::write_off::write_off).post(companies::write_off::write_off),
        )
        .at(
            "/desk/:hotel/companies/:company/settlement",
            get(companies::settlement::settle).post(companies::settlement::settle),
        )
        .at("/desk/:hotel/companies/:company/statement", get(companies::statement::statement))
        .at("/desk/:hotel/companies/:company/commission", get(companies::statement::commission))
        .at(
            "/desk/:hotel/bookings/:reservation/company",
            get(booking::company::choose).post(booking::company::choose),
        )
        .at("/desk/:hotel/housekeeping", get(housekeeping::show).post(housekeeping::set_condition))
        .at("/desk/:hotel/housekeeping/:room", get(housekeeping::room::show).post(housekeeping::room::show))
        .at("/desk/:hotel/faults/close", post(housekeeping::room::close_fault))
        .at("/desk/:hotel/register", get(register::show))
        .at("/desk/:hotel/cash", get(cash::show).post(cash::show))
        .at("/desk/:hotel/cash/reverse", post(cash::reverse))
        .at("/desk/:hotel/sales", get(sales::show).post(sales::show))
        .at("/desk/:hotel/sales/:sale", get(sales::receipt).post(sales::receipt))
        .at("/desk/:hotel/breakfast", get(breakfast::show))
        .at("/desk/:hotel/emergency-list.pdf", get(emergency_list::download))
        .at("/desk/:hotel/findings/resolve", post(findings::resolve))
        .at("/desk/:hotel/findings/refund", post(findings::refund))
        .at("/desk/:hotel/surge", get(surge::show).post(surge::decide))
        .at("/desk/:hotel/lost-period", post(lost_period::close))
        .at("/desk/:hotel/enquiries", get(enquiries::show))
        .at("/desk/:hotel/enquiries/dismiss", post(enquiries::dismiss))
        .at("/desk/:hotel/options", get(deadlines::options))
        .at("/desk/:hotel/deposits", get(deadlines::deposits))
        .at("/desk/:hotel/blocks", get(blocks::list))
        .at("/desk/:hotel/blocks/new", get(blocks::edit::create).post(blocks::edit::create))
        .at("/desk/:hotel/blocks/:block", get(blocks::show))
        .at("/desk/:hotel/blocks/:block/change", get(blocks::edit::change).post(blocks::edit::change))
        .at("/desk/:hotel/blocks/:block/link", post(blocks::guest_link::act))
        .at("/desk/:hotel/blocks/:block/release", post(blocks::release))
        .at("/desk/:hotel/blocks/:block/rooming-list", post(blocks::rooming_list::send))
        .at("/desk/:hotel/reports", get(reports::show))
        .at("/desk/:hotel/books", get(books::journal::show))
        .at("/desk/:hotel/books/accountant", get(books::accountant::show))
        .at("/desk/:hotel/books/adjustments", get(books::adjustments::show))
        .at("/desk/:hotel/books/:sheet", get(books::balances::show))
        .at("/desk/:hotel/import", get(import::show).post(import::upload))
        .at("/desk/:hotel/new", get(new::show).post(new::show))
        .at("/desk/:hotel/new/guests", post(new::returning::suggest))
        .at("/desk/:hotel/rates", get(rates::show).post(rates::show))
        .at("/desk/:hotel/rates/undo", post(rates::undo))
        .at("/desk/:hotel/rates/clear", post(settings::rate_plans::clear))
        .at("/desk/:hotel/hotel", get(settings::show).post(settings::show))
        .at("/desk/:hotel/hotel/:subject", get(settings::show).post(settings::show))
        .at("/desk/:hotel/hotel/:subject/:entry", get(settings::show).post(settings::show))
        .at("/desk/:hotel/reviews", get(reviews::show).post(reviews::show))
        .at("/desk/:hotel/photos", get(photos::show).post(photos::add))
        .at("/desk/:hotel/photos/change", get(photos::show).post(photos::show))
        .at("/desk/:hotel/stripe", get(stripe::show).post(stripe::show))
        .at("/desk/:hotel/stripe/remove", post(stripe::remove))
        .at("/desk/:hotel/privacy", get(privacy::show).post(privacy::show))
        .at("/desk/:hotel/clients", get(clients::show).post(clients::show))
        .at("/desk/:hotel/clients/revoke", post(clients::revoke))
        .at("/desk/:hotel/clients/take-over", post(clients::take_over))
        .at("/desk/:hotel/security", get(security::show))
        .at("/desk/:hotel/staff", get(staff::show).post(staff::show))
        .at("/desk/:hotel/staff/remove", post(staff::remove))
        .at("/desk/:hotel/staff/role", post(staff::change_role))
        .at("/desk/:hotel/staff/name", post(staff::rename))
        .at("/desk/:hotel/bookings/:reservation", get(booking::show))
        .at(
            "/desk/:hotel/bookings/:reservation/change",
            get(booking::stay::change_stay).post(booking::stay::change_stay),
        )
        .at("/desk/:hotel/bookings/:reservation/move", get(booking::moves::show).post(booking::moves::show))
        .at("/desk/:hotel/bookings/:reservation/folio/post/:kind", post(booking::postings::post_line))
        .at("/desk/:hotel/bookings/:reservation/folio/reverse", post(booking::corrections::reverse))
        .at("/desk/:hotel/bookings/:reservation/folio/split", post(booking::corrections::split))
        .at("/desk/:hotel/bookings/:reservation/folio/write-off", post(booking::corrections::write_off))
        .at("/desk/:hotel/bookings/:reservation/reinstate", post(booking::corrections::reinstate))
        .at(
            "/desk/:hotel/bookings/:reservation/portal",
            get(booking::portal::edit).post(booking::portal::edit),
        )
        .at("/desk/:hotel/bookings/:reservation/folio/move-lines", post(booking::postings::move_lines))
        .at("/desk/:hotel/bookings/:reservation/folio/routing", post(booking::postings::set_routing))
        .at(
            "/desk/:hotel/bookings/:reservation/invoice",
            get(booking::invoice::show).post(booking::invoice::show),
        )
        .at("/desk/:hotel/bookings/:reservation/credit-note", post(booking::invoice::cancel))
        .at("/desk/:hotel/bookings/:reservation/correction", post(booking::invoice::correct))
        .at("/desk/:hotel/bookings/:reservation/bill.pdf", get(booking::printed_bill::show))
        .at("/desk/:hotel/bookings/:reservation/missing-invoice", post(booking::final_invoice::issue_missing))
        .at("/desk/:hotel/bookings/:reservation/card", get(booking::card::show).post(booking::card::show))
        .at(
            "/desk/:hotel/bookings/:reservation/registration",
            get(booking::registration::show).post(booking::registration::show),
        )
        .at(
            "/desk/:hotel/bookings/:reservation/guest",
            get(booking::changes::change_guest).post(booking::changes::change_guest),
        )
        .at(
            "/desk/:hotel/bookings/:reservation/message",
            get(booking::mails::write_message).post(booking::mails::write_message),
        )
        .at("/desk/:hotel/bookings/:reservation/language", post(booking::mails::change_language))
        .at("/desk/:hotel/bookings/:reservation/keys", post(booking::mails::send_keys))
        .at("/desk/:hotel/bookings/:reservation/notes", post(booking::changes::add_note))
        .at("/desk/:hotel/bookings/:reservation/mail", post(booking::changes::send_mail))
        .at(
            "/desk/:hotel/bookings/:reservation/cancel",
            get(booking::cancel::show).post(booking::cancel::show),
        )
        .at("/desk/:hotel/bookings/:reservation/departure", get(booking::departure::show))
        .at(
            "/desk/:hotel/bookings/:reservation/rooms/name",
            get(booking::rooms::name_guest).post(booking::rooms::name_guest),
        )
        .at(
            "/desk/:hotel/bookings/:reservation/rooms/add",
            get(booking::stay::add_room).post(booking::stay::add_room),
        )
        .at("/desk/:hotel/bookings/:reservation/price", get(booking::price::show).post(booking::price::show))
        .at("/desk/:hotel/bookings/:reservation/payment-link", post(booking::send_link))
        .at("/desk/:hotel/bookings/:reservation/charge", post(booking::charge_again))
        .at("/desk/:hotel/bookings/:reservation/option", post(booking::change_deadline))
        .at("/desk/:hotel/bookings/:reservation/waive", post(booking::waive))
        .at("/desk/:hotel/bookings/:reservation/payments", post(booking::take_payment))
        .at("/desk/:hotel/bookings/:reservation/payments/method", post(booking::void::send))
        .at("/desk/:hotel/bookings/:reservation/payments/move", post(booking::credit::send))
        .at("/desk/:hotel/bookings/:reservation/payments/void", post(booking::void::send))
        .at("/desk/:hotel/bookings/:reservation/refunds", post(booking::refunds::give_refund))
        .at("/desk/:hotel/bookings/:reservation/refunds/explain", post(booking::refunds::explain))
        .at("/desk/:hotel/bookings/:reservation/refunds/settle", post(booking::refunds::settle))
        .at("/desk/:hotel/bookings/:reservation/check-in", post(actions::check_in))
        .at("/desk/:hotel/bookings/:reservation/check-out", post(actions::check_out))
        .at("/desk/:hotel/bookings/:reservation/no-show", post(actions::no_show))
        .at("/desk/:hotel/bookings/:reservation/undo", post(actions::undo))
}
