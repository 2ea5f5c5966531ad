//! The list of all bookings with its filters, as a page and as a file.

use std::collections::BTreeSet;

use contracts::reservations::{
    BookingFilter, ListBlocks, ListCompanies, ListHotelReservations, Nights, ReservationPage, Source, Status,
};
use contracts::scope;
use edge::Csv;
use poem::{IntoResponse, Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::guests::rows::{self, BookingRow};
use super::words;
use crate::kit::form::{Choice, FormState};
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, escape, template, text};

/// The bookings on a page.
const LISTED_MAX: u32 = 50;
const FILTERS: [&str; 7] = ["date_type", "from", "to", "status", "source", "company", "block"];

#[derive(Serialize)]
struct BookingsPage {
    form: FormView,
    bookings: Vec<BookingRow>,
    /// The query of the next page.
    next: Option<String>,
}

template!(BookingsPage, "desk/bookings.html");

/// Without filters, the arrivals from today on.
#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let coming = BookingFilter { from: Some(desk.today), ..BookingFilter::default() };
    let mut form: Form<BookingFilter> = Form::showing(&context, coming.clone());
    let filter = if FILTERS.iter().any(|name| fields.has(name)) { form.read(&fields) } else { Some(coming) };
    let mut listed = ReservationPage { items: Vec::new(), scanned_to: None };
    if let Some(filter) = filter {
        if fields.has("csv") {
            let file =
                spreadsheets::bookings::csv(context.client(), &desk.call, hotel, &filter, Some(locale));
            let (name, text) = file.await?;
            return Ok(context.with_session(Csv { name, bytes: text.into() }.into_response()));
        }
        let request =
            ListHotelReservations { hotel, filter, after: rows::start(&context), limit: LISTED_MAX };
        listed = context.find(&desk.call.masked(), request).await?;
    }
    // Blocks that have ended are offered too. If there are too many, the oldest are left out.
    let from = form.value.from.unwrap_or(desk.today);
    let nights =
        Nights { from: from.min(desk.today.plus_days(-365)), to: from.max(desk.today).plus_days(730) };
    let (companies, blocks) = futures::join!(
        context.find(&desk.call, ListCompanies { hotel }),
        context.find(&desk.call, ListBlocks { is_reversed: true, ..ListBlocks::on(hotel, nights) }),
    );
    let companies = companies?.into_iter().map(|company| Choice::new(company.id, company.details.name));
    form.offer("/company", [all(locale)].into_iter().chain(companies));
    let blocks = blocks?.into_iter().map(|block| Choice::new(block.id, block.details.name));
    form.offer("/block", [all(locale)].into_iter().chain(blocks));
    offer_choices(&mut form, locale, &listed);
    let query = FILTERS.map(|name| format!("{name}={}", escape(form.typed(&format!("/{name}"))))).join("&");
    let page = BookingsPage {
        form: form.view(),
        bookings: listed.items.iter().map(|(_, one)| BookingRow::new(&context, &desk, one)).collect(),
        next: listed.scanned_to.map(|last| format!("?{query}&{}", rows::after(last))),
    };
    desk.show(&mut context, Section::Bookings, &text!(locale, "desk-bookings"), &page)
}

fn all(locale: Locale) -> Choice {
    Choice::new("", text!(locale, "desk-filter-all"))
}

/// The sources include the portals of the bookings that are shown.
fn offer_choices(form: &mut FormState, locale: Locale, shown: &ReservationPage) {
    let choice = |(value, key): (&str, &str)| Choice::new(value, text!(locale, key));
    let dates =
        [("arrival", "desk-arrival"), ("stay", "desk-filter-nights"), ("booking", "desk-filter-booked-on")];
    form.offer("/date_type", dates.map(choice));
    let statuses =
        [Status::Confirmed, Status::CheckedIn, Status::CheckedOut, Status::Cancelled, Status::NoShow];
    let statuses = statuses.map(|status| Choice::new(status.as_str(), words::status(locale, status).0));
    form.offer("/status", [all(locale)].into_iter().chain(statuses));
    let kinds = [
        ("website", "desk-source-website"),
        ("front_desk", "desk-source-front-desk"),
        ("partner", "desk-source-partner"),
        ("import", "desk-source-import"),
        ("channel", "desk-source-portals"),
    ];
    let sources = shown.items.iter().map(|(_, one)| &one.origin.source);
    let portals: BTreeSet<_> =
        sources.filter(|source| matches!(source, Source::Channel { .. })).map(Source::name).collect();
    let portals = portals.into_iter().map(|name| Choice::new(name, name));
    form.offer("/source", [all(locale)].into_iter().chain(kinds.map(choice)).chain(portals));
}
