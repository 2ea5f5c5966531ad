//! One booking for staff, on one screen: its rooms, its bill, and its history. Its actions are dialogs, of which the larger ones are pages too.

mod bill;
mod cancel;
mod card;
mod changes;
mod collection;
mod company;
mod corrections;
mod cost;
mod credit;
pub(super) mod departure;
pub(super) mod final_invoice;
mod guest;
mod history;
mod invoice;
mod mails;
mod money;
mod moves;
pub(super) mod next;
mod opened;
pub(super) mod portal;
mod postings;
pub(super) mod preview;
mod price;
mod printed_bill;
mod refunds;
mod registration;
mod rooms;
mod stay;
mod summary;
mod void;

pub(super) use opened::{Opened, Posted};

use contracts::channels::{ChannelPayment, ChannelTouristTax};
use contracts::payments::ListReservationPayments;
use contracts::reservations::{BookingNumber, Payer, Reservation, Source, Status, Stay, booking_path};
use domain::{Currency, Date};
use edge::{get, get_and_post};
use input::Int;
use poem::{Response, Route, handler};
use serde::Serialize;

use self::bill::Bill;
use self::opened::Link;
use super::words;
use crate::kit::{Locale, PageError, format, template, text};
use crate::parts::prose::invoice_text;
use crate::parts::view::{HotelView, StaySummary};

/// The number of a stay in a form. Pages never show it: see [`words::room_name`].
pub(super) type StayNumber = Int<1, 65_535>;
/// An amount that a page has shown, and that its form passes on without formatting.
pub(super) type MinorUnits = Int<0, { i64::MAX }>;
/// The version of a booking in a form.
pub(super) type Version = Int<1, { u32::MAX as i64 }>;

/// Adds the pages and the buttons of a booking to the routes of the desk.
pub(super) fn add_to(routes: Route) -> Route {
    let subjects = [
        changes::add_to,
        collection::add_to,
        corrections::add_to,
        invoice::add_to,
        mails::add_to,
        money::add_to,
        postings::add_to,
        refunds::add_to,
        stay::add_to,
    ];
    subjects
        .into_iter()
        .fold(routes, |routes, add_to| add_to(routes))
        .at("/desk/:hotel/bookings/:reservation", get(show))
        .at("/desk/:hotel/bookings/:reservation/company", get_and_post(company::choose))
        .at("/desk/:hotel/bookings/:reservation/portal", get_and_post(portal::edit))
        .at("/desk/:hotel/bookings/:reservation/registration", get_and_post(registration::show))
}

#[derive(Serialize)]
struct BookingPage<'a> {
    href: String,
    /// The address below which its files are.
    files: String,
    currency: Currency,
    zone: &'a str,
    authors: &'a history::Names,
    head: Head,
    /// The name and the page of its block.
    of_block: Option<(String, String)>,
    next: next::NextActions,
    reinstate: corrections::Reinstatement,
    invoice_notes: final_invoice::InvoiceNotes,
    rooms: Vec<rooms::RoomRow<'a>>,
    requests: Option<&'a str>,
    /// Who collects the price and the tourist tax, if that is not the guest at the desk, and a cancellation that the portal lacks.
    portal_notes: Vec<String>,
    missing: Option<super::closures::MissingDetails>,
    details: Details<'a>,
    history: history::History<'a>,
    mails: mails::Mails<'a>,
    bill: bill::BillView<'a>,
    terms: collection::TermsView,
    guest: guest::GuestView<'a>,
    company: company::CompanyView,
}

template!(BookingPage<'_>, "desk/booking.html");

#[derive(Serialize)]
struct Head {
    status: (String, &'static str),
    arrival: Date,
    departure: Date,
    /// `None` for a day use.
    nights: Option<i32>,
    party: String,
    number: String,
    source: String,
    portal_number: Option<String>,
    /// The key of the label of the action that sets the portal.
    set_portal: Option<&'static str>,
    balance_label: &'static str,
    balance: i64,
    can_change: bool,
    can_change_stay: bool,
    can_change_price: bool,
    can_add: bool,
    can_leave_early: bool,
    can_cancel: bool,
}

/// The tab with the price, the cancellation terms and the origin.
#[derive(Serialize)]
struct Details<'a> {
    /// A day use has no price of nights.
    stay: Option<StaySummary>,
    has_terms: bool,
    lines: Vec<String>,
    reference: Option<&'a str>,
}

#[handler]
async fn show(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, fields, desk, reservation } = &opened;
    // The lists of Today know that something is due, but not from whom.
    let owes = |payer: &Payer| reservation.due_from(*payer) > 0;
    if fields.has("owing")
        && !owes(&Payer::Booker)
        && let Some(payer) = reservation.totals_by_payer().into_keys().find(owes)
    {
        return Ok(opened.redirect(&opened.tab_href(payer)));
    }
    let (bill, payments, issued, guest) = futures::join!(
        Bill::read(&opened),
        opened.call(ListReservationPayments { reservation: reservation.id }),
        invoice::issued(&opened),
        guest::view(&opened),
    );
    // The page is shown without payments, and without the mails about them, while their service is unavailable.
    let payments = payments.ok();
    let (bill, issued) = (bill?, issued?);
    let actions = next::Actions { opened: &opened, doors: &bill.doors };
    let page = BookingPage {
        href: opened.href(),
        files: booking_path(reservation.id),
        currency: reservation.currency,
        zone: &reservation.time_zone,
        authors: &bill.names,
        head: head(&opened),
        of_block: super::blocks::link(context, desk, reservation).await?,
        next: actions.of_booking(fields.has("done").then_some(opened.link()?.stay)),
        reinstate: corrections::reinstatement(&opened).await,
        invoice_notes: final_invoice::notes(&opened).await?,
        rooms: rooms::rows(&actions),
        requests: reservation.booker.requests.as_deref(),
        portal_notes: portal_notes(&opened),
        missing: super::closures::missing(reservation).filter(|_| opened.can_change()),
        details: details(&opened),
        history: history::view(&bill),
        mails: mails::view(&opened, payments.as_deref().unwrap_or_default()),
        bill: bill::view(&bill, payments.as_deref(), &issued).await,
        terms: collection::view(&opened),
        guest: guest?,
        company: company::view(&bill),
    };
    let title = guest_texts::guest_name(context.locale, &reservation.booker.guest.name);
    opened.show(&title, &page)
}

fn head(opened: &Opened) -> Head {
    let Opened { context, desk, reservation, .. } = opened;
    let locale = context.locale;
    let status = reservation.status();
    let (arrival, departure) = (reservation.dates().check_in(), reservation.departure());
    let (balance_label, balance) = match (reservation.due_from_guest(), reservation.owed_to_guest()) {
        (0, 0) => ("desk-balance", 0),
        (0, owed) => ("desk-owed-to-guest", owed),
        (due, _) => ("desk-balance-due", due),
    };
    let can_change_stay = opened.can_change() && !reservation.terms.is_day_use;
    let booked_on = format::business_date(&desk.hotel, reservation.created_at());
    let is_cancellable = desk.today <= reservation.dates().check_out()
        || reservation
            .late_entry_cancellable_until(booked_on)
            .is_some_and(|until| context.hotel_now <= until);
    let source = &reservation.origin.source;
    let at_portal = words::portal_of(source).and(portal::number(source));
    let set_portal = if at_portal.is_some() { "desk-portal-correct" } else { "desk-portal-enter" };
    Head {
        source: words::source(locale, source),
        portal_number: at_portal.map(str::to_owned),
        set_portal: (reservation.may_set_portal() && opened.can_bill()).then_some(set_portal),
        status: words::status_of(locale, reservation),
        arrival,
        departure,
        nights: (!reservation.terms.is_day_use).then_some(departure.0 - arrival.0),
        party: text!(locale, "party", guests = reservation.guests(), rooms = reservation.rooms()),
        number: BookingNumber::from(reservation.id).to_string(),
        balance_label,
        balance,
        can_change: opened.can_change(),
        can_change_stay,
        can_change_price: can_change_stay && desk.today < departure,
        can_add: can_change_stay && status != Status::Held,
        can_leave_early: departure::is_early(opened, None),
        can_cancel: status == Status::Held || (status == Status::Confirmed && is_cancellable),
    }
}

fn details(Opened { context, desk, reservation, .. }: &Opened) -> Details<'_> {
    let locale = context.locale;
    let details = &reservation.booker.details;
    let hotel = HotelView {
        locale,
        profile: desk.hotel.clone(),
        population: 0,
        city: desk.hotel.city.clone(),
        city_search: desk.hotel.city.clone(),
        country: desk.hotel.country.clone(),
        distance_metres: None,
        logo: None,
    };
    let stay = StaySummary::booked(reservation, &hotel, locale, context.hotel_now);
    let arrival =
        details.arrival.map(|time| text!(locale, "desk-arrival-time", time = format::time(locale, time)));
    let name = language::Language::of_tag(&details.language).map(|known| words::language(locale, known));
    let language = Some(name.unwrap_or(&details.language)).filter(|language| !language.is_empty());
    let language = language.map(|language| text!(locale, "desk-guest-language", language = language));
    let invoice = details.invoice.as_ref().map(invoice_text);
    let invoice = invoice.map(|invoice| text!(locale, "desk-invoice-recipient", invoice_text = invoice));
    Details {
        stay: (!reservation.terms.is_day_use).then(|| stay.without_paid_taxes(reservation)),
        has_terms: matches!(reservation.status(), Status::Held | Status::Confirmed),
        lines: [arrival, invoice, language, Some(booked(locale, reservation))]
            .into_iter()
            .flatten()
            .collect(),
        reference: reservation.booker.reference.as_deref(),
    }
}

fn portal_notes(opened: &Opened) -> Vec<String> {
    let (locale, reservation) = (opened.locale(), &opened.reservation);
    let Some(portal) = &reservation.origin.portal else { return Vec::new() };
    let is_still_sold = |stay: &Stay| portal.stays.iter().any(|sold| sold.number == stay.number);
    let notes = [
        (reservation.cancelled_portal_stays().any(is_still_sold), "desk-cancel-at-portal-too"),
        (portal.payment == ChannelPayment::VirtualCard, "desk-virtual-card"),
        (portal.tourist_tax == ChannelTouristTax::RemittedByChannel, "desk-tourist-tax-remitted"),
    ];
    let mut notes: Vec<String> =
        notes.into_iter().filter(|(applies, _)| *applies).map(|(_, note)| text!(locale, note)).collect();
    let due = reservation.due_from_virtual_card();
    if due > 0 {
        let day = format::day(locale, reservation.virtual_card_from());
        notes.push(text!(locale, "desk-virtual-card-due", amount = opened.price(due), day = day));
    }
    for charge in &portal.included {
        let amount = format::money(locale, charge.amount);
        notes.push(text!(locale, "desk-portal-price-includes", amount = amount, name = &charge.name));
    }
    notes
}

/// When and how it was booked.
fn booked(locale: Locale, reservation: &Reservation) -> String {
    let at = format::instant(locale, reservation.created_at(), &reservation.time_zone);
    match &reservation.origin.source {
        Source::FrontDesk => text!(locale, "desk-booked-at-front-desk", at = &at),
        Source::Website => text!(locale, "desk-booked-online", at = &at),
        Source::Partner => text!(locale, "desk-booked-through-partner", at = &at),
        Source::Import { .. } => text!(locale, "desk-imported-on", at = &at),
        Source::Channel { name, .. } => {
            let commission =
                format::amount(locale, reservation.portal_money().commission, reservation.currency);
            text!(locale, "desk-booked-at-portal", name = name, at = &at, commission = &commission)
        }
    }
}
