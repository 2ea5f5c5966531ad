//! The guest register of a period, as a page and as a file.

use contracts::reservations::{
    BookingNumber, FoundStays, ListRegister, ListStays, ListedStay, Nights, RegisterEntry, RegisterPosition,
    Registration, StayStatus,
};
use contracts::scope;
use domain::{Date, RegisterSettings, ReservationId};
use edge::Csv;
use input::{Input, Int};
use poem::{IntoResponse, Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section, period};
use crate::kit::{Fields, FormView, Locale, PageContext, PageError, template, text};
use crate::parts::registration::{document_name, sex_name};

/// The stays on one page.
const PAGE: usize = 50;

#[derive(Clone, Input)]
struct Period {
    from: Date,
    to: Date,
    /// The position of the last stay on the page before.
    after: Option<Date>,
    reservation: Option<ReservationId>,
    #[input(Int<0, 65_535>, default)]
    stay: u16,
    #[input(default)]
    csv: bool,
}

#[derive(Serialize)]
struct RegisterPage {
    form: FormView,
    headings: Vec<String>,
    stays: Vec<ListedEntry>,
    /// The name of each guest who is missing from this page, and the address of their form.
    missing: Vec<(String, String)>,
    /// The query of the file.
    file: String,
    /// The query of the next page.
    next: Option<String>,
    months: u8,
}

template!(RegisterPage, "desk/register.html");

#[derive(Serialize)]
struct ListedEntry {
    href: String,
    number: String,
    room: Option<String>,
    arrival: Date,
    departure: Date,
    people: Vec<Vec<String>>,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::DESK_WRITE).await?;
    let hotel = desk.hotel.id;
    let settings = desk.hotel.guest_register;
    let locale = context.locale;
    let month = Period { from: period::month(desk.today).from, to: desk.today, ..Period::blank() };
    let (mut form, period) = period::read(&context, &fields, month);
    let mut entries = Vec::new();
    let mut missing = Vec::new();
    let mut query = String::new();
    if let Some(Period { from, to, after, reservation, stay, csv }) = period {
        let arrivals = Nights { from, to };
        query = period::query(arrivals);
        if csv {
            let file =
                spreadsheets::register::csv(context.client(), &desk.call, hotel, arrivals, Some(locale))
                    .await;
            if let Some((name, text)) = form.outcome(file)? {
                return Ok(context.with_session(Csv { name, bytes: text.into() }.into_response()));
            }
        } else {
            let after = after.zip(reservation).map(|(date, reservation)| (date, reservation, stay));
            let request = ListRegister { hotel, arrivals, after, limit: PAGE as u32 + 1 };
            entries = form.outcome(context.client().call(&desk.call, request).await)?.unwrap_or_default();
            missing = unregistered(&context, &desk, arrivals, after, &entries).await?;
        }
    }
    let next = |(date, reservation, stay): RegisterPosition| {
        format!("{query}&after={date}&reservation={reservation}&stay={stay}")
    };
    let listed = |entry: &RegisterEntry| ListedEntry {
        href: form_href(&desk, entry.reservation, entry.stay),
        number: BookingNumber::from(entry.reservation).to_string(),
        room: entry.room_number.clone(),
        arrival: entry.check_in,
        departure: entry.check_out,
        people: rows(locale, settings, &entry.registration),
    };
    let page = RegisterPage {
        form: form.view(),
        headings: headings(locale, settings),
        stays: entries.iter().take(PAGE).map(listed).collect(),
        missing,
        file: format!("{query}&csv=1"),
        next: (entries.len() > PAGE).then(|| next(entries[PAGE - 1].position())),
        months: settings.retention_months,
    };
    let title = text!(locale, "desk-register");
    desk.show(&mut context, Section::Register, &title, &page)
}

fn form_href(desk: &Desk, reservation: ReservationId, stay: u16) -> String {
    desk.href(&format!("/bookings/{reservation}/registration?stay={stay}"))
}

/// The guests in the house who would be on the page of these `entries` if they were registered.
async fn unregistered(
    context: &PageContext,
    desk: &Desk,
    arrivals: Nights,
    after: Option<RegisterPosition>,
    entries: &[RegisterEntry],
) -> Result<Vec<(String, String)>, PageError> {
    let request =
        ListStays { hotel: desk.hotel.id, status: StayStatus::InHouse, date: None, room_number: None };
    let FoundStays::ForDesk(stays) = context.client().call(&desk.call, request).await? else {
        return Ok(Vec::new());
    };
    let is_missing = |stay: &ListedStay| {
        let position = (stay.check_in, stay.occupant.reservation, stay.occupant.stay);
        arrivals.contains(stay.check_in)
            && after < Some(position)
            && entries.get(PAGE).is_none_or(|next| position < next.position())
            && entries.iter().all(|entry| entry.position() != position)
    };
    let guests = stays.into_iter().filter(is_missing).map(|stay| stay.occupant);
    Ok(guests.map(|guest| (guest.guest_name, form_href(desk, guest.reservation, guest.stay))).collect())
}

/// The headings of the details that a hotel asks for.
pub(super) fn headings(locale: Locale, settings: RegisterSettings) -> Vec<String> {
    let keys = [
        "desk-name",
        "register-sex",
        "register-born",
        "register-birth-place",
        "register-nationality",
        "register-address",
        "register-document",
        "register-issue-place",
        "register-support-number",
    ];
    asked(settings, keys.map(|key| text!(locale, key)))
}

/// The cells of each person under the [`headings`].
pub(super) fn rows(
    locale: Locale,
    settings: RegisterSettings,
    registration: &Registration,
) -> Vec<Vec<String>> {
    let country = |code: &String| language::country(locale, code).unwrap_or(code).to_owned();
    let mut rows = Vec::new();
    for (index, person) in registration.people.iter().enumerate() {
        let home = registration.home_of(index);
        let document = person.identity_document.as_ref().map(|own| {
            let issuer = own.country.as_ref().map(|code| format!(", {}", country(code))).unwrap_or_default();
            format!("{} {}{issuer}", document_name(locale, own.kind), own.number)
        });
        let cells = [
            Some(person.name()),
            person.sex.map(|sex| sex_name(locale, sex)),
            person.born_on.map(|date| language::date(locale, date.civil(), language::DateStyle::Short)),
            person.birth_place.clone(),
            person.nationality.as_ref().map(country),
            home.map(|home| [home.street.clone(), home.town(), country(&home.country)].join(", ")),
            document,
            person.identity_document.as_ref().and_then(|own| own.issue_place.clone()),
            person.identity_document.as_ref().and_then(|own| own.support_number.clone()),
        ];
        rows.push(asked(settings, cells.map(Option::unwrap_or_default)));
    }
    rows
}

/// The cells of the columns that a hotel asks for.
fn asked(settings: RegisterSettings, cells: [String; 9]) -> Vec<String> {
    let asks = [
        true,
        settings.asks_sex,
        settings.asks_birth_date,
        settings.asks_birth_place,
        settings.asks_nationality,
        settings.asks_address,
        settings.asks_document,
        settings.asks_document && settings.asks_issue_place,
        settings.asks_document && settings.asks_support_number,
    ];
    cells.into_iter().zip(asks).filter(|(_, asks)| *asks).map(|(cell, _)| cell).collect()
}
