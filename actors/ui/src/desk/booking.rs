//! One booking for staff: stay, guest, notes, payments, emails and history.

pub(super) mod bill;
pub(super) mod card;
mod changes;
mod collection;
mod departure;
pub(super) mod guest;
mod history;
pub(super) mod invoice;
mod money;
pub(super) mod moves;
mod rooms;
pub(super) mod stay;

pub(super) use changes::{add_note, cancel, change_guest, send_mail};
pub(super) use collection::{charge_again, send_link, waive};
pub(super) use money::{give_refund, settle, take_payment};
pub(super) use rooms::{cancel_room, name_guest};

use contracts::payments::ListReservationPayments;
use contracts::reservations::{BookingNumber, GetReservation, GuestDetails, Reservation, Source, Status};
use contracts::scope;
use domain::ReservationId;
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::frame::{Desk, Section};
use super::{actions, today, words};
use crate::kit::escape;
use crate::kit::{Fields, PageContext, PageError, format, text};
use crate::parts::prose::invoice_text;
use crate::parts::view::{Form, HotelView, StaySummary};

/// The fields of the guest's details.
const GUEST_FIELDS: [&str; 4] = ["name", "email", "phone", "requests"];

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path((hotel, reservation)): Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::read(&mut context, &hotel, &reservation).await?;
    let done = today::done(&context, &opened.desk, fields.get("done")).await;
    let form = guest_form(&opened.reservation);
    page(&mut context, opened, done, form).await
}

/// A booking of the hotel in the URL.
struct Opened {
    desk: Desk,
    reservation: Reservation,
}

impl Opened {
    async fn read(context: &mut PageContext, hotel: &str, reservation: &str) -> Result<Self, PageError> {
        let desk = Desk::open(context, hotel, scope::DESK_WRITE).await?;
        let id: ReservationId = reservation.parse().map_err(|_| PageError::NotFound)?;
        let client = &context.site.dependencies.client;
        match client.call(&desk.call, GetReservation { reservation: id }).await {
            Ok(reservation) if reservation.hotel == desk.hotel.id => Ok(Self { desk, reservation }),
            Ok(_) | Err(Failure::Refused(_)) => Err(PageError::NotFound),
            Err(failure) => Err(failure.into()),
        }
    }

    /// Opens the booking to which a form was sent.
    async fn of_form(
        context: &mut PageContext,
        Path((hotel, reservation)): Path<(String, String)>,
        fields: &Fields,
    ) -> Result<Self, PageError> {
        context.check_form(fields)?;
        Self::read(context, &hotel, &reservation).await
    }

    /// Returns to the booking, which shows the result, or the reason for a refusal. `section` follows its path.
    fn show_result<R: wording::Coded + std::fmt::Debug>(
        &self,
        mut context: PageContext,
        result: Result<String, Failure<R>>,
        section: &str,
    ) -> Result<Response, PageError> {
        match result {
            Ok(done) if done.is_empty() => {}
            Ok(done) => context.flash("", done),
            Err(Failure::Refused(refusal)) => {
                let why = wording::for_staff(context.locale, &refusal);
                context.flash("failed", why);
            }
            Err(failure) => return Err(failure.into()),
        }
        Ok(context.redirect(&format!("{}{section}", self.href())))
    }

    /// The page that a form leads back to: the tape chart that `back` has the query of, or else the booking.
    fn way_back(&self, fields: &Fields) -> String {
        match fields.get("back").split_once('_') {
            Some((from, days)) => {
                self.desk.href(&format!("/chart?from={}&days={}", escape(from), escape(days)))
            }
            None => self.href(),
        }
    }

    fn href(&self) -> String {
        self.desk.href(&format!("/bookings/{}", self.reservation.id))
    }
}

/// The guest's details as they are.
fn guest_form(reservation: &Reservation) -> Form {
    let guest = &reservation.guest;
    let mut form = Form::of(&GUEST_FIELDS);
    form.values.insert("name", guest.name.clone());
    form.values.insert("email", guest.email.clone());
    form.values.insert("phone", guest.phone.clone().unwrap_or_default());
    form.values.insert("requests", reservation.requests.clone().unwrap_or_default());
    form
}

async fn page(
    context: &mut PageContext,
    opened: Opened,
    done: Option<Value>,
    form: Form,
) -> Result<Response, PageError> {
    let client = context.client().clone();
    let (href, Opened { desk, reservation }) = (opened.href(), opened);
    let id = reservation.id;
    // The page is shown without payments while their service is unavailable.
    let payments = client.call(&desk.call, ListReservationPayments { reservation: id }).await.ok();
    let names = history::names(context, &desk, &reservation, &reservation.notes).await;
    let (locale, now) = (context.locale, context.hotel_now);
    let hotel = HotelView {
        locale: context.locale,
        profile: desk.hotel.clone(),
        population: 0,
        city: desk.hotel.city.clone(),
        city_search: desk.hotel.city.clone(),
        country: desk.hotel.country.clone(),
        distance_metres: None,
        found_city: None,
        logo: None,
    };
    let stay = StaySummary::booked(&reservation, &hotel, locale, now).without_paid_taxes(&reservation);
    let (word, pill) = words::status(context.locale, reservation.status());
    let mut row = today::row(context, &desk, &reservation);
    if let (Some((name, label)), Some(actions)) =
        (rare_action(&desk, &reservation, now), row["actions"].as_array_mut())
    {
        actions.insert(0, json!({ "href": format!("{href}/{name}"), "label": text!(context.locale, label), "kind": "quiet" }));
    }
    let numbered = desk.rooms(context).await?;
    let warnings =
        warn(locale, &mut row, words::warnings(context, &reservation, &numbered), reservation.status());
    // Its notice has the check-out.
    if reservation.nights_overstayed(desk.today) > 0 {
        row["actions"] = Value::Array(Vec::new());
    }
    let is_confirmed = reservation.was_confirmed();
    let departure = departure::view(context, &desk, &reservation).await.filter(|_| !reservation.is_day_use);
    let rooms = rooms::view(context, &desk, &reservation).await;
    let view = json!({
        "done": done, "href": href, "number": id.to_string(), "booking_number": BookingNumber::from(id).to_string(), "word": word, "pill": pill, "stay": stay, "form": form,
        "guest": { "seen": changes::guest_tag(&reservation), "name": reservation.guest.name, "email": reservation.guest.email, "phone": reservation.guest.phone,
            "requests": reservation.requests, "dial": reservation.guest.phone.as_deref().map(format::dialled) },
        "details": guest_details(locale, &reservation.details),
        "reference": reservation.reference, "booked": booked(context, &reservation),
        "is_day_use": reservation.is_day_use, "invoices": invoice::view(context, &desk, &reservation).await?,
        "profile": guest::summary(context, &desk, &reservation).await?,
        "left_early": (!reservation.is_day_use && reservation.departure() < reservation.dates().check_out()).then(|| format::day(locale, reservation.dates().check_out())),
        "has_terms": matches!(reservation.status(), Status::Held | Status::Confirmed),
        "row": row, "warnings": warnings, "today": desk.today.to_string(), "bill": bill::view(context, &desk, &reservation, &names),
        "assigned": moves::view(&desk, &reservation, &numbered), "country": reservation.details.country,
        "departure": departure, "rooms": rooms, "collection": collection::view(context, &desk.hotel, &reservation),
        "money": money::view(context, &desk, &reservation, payments.as_deref()),
        "can_change": reservation.erased_at.is_none()
            && matches!(reservation.status(), Status::Held | Status::Confirmed | Status::CheckedIn),
        "is_erased": reservation.erased_at.is_some(),
        "cancel": changes::cancel_view(context, &desk, &reservation),
        "mails": history::mails(context, &reservation, payments.as_deref().unwrap_or_default()),
        "can_mail": is_confirmed && !reservation.guest.email.is_empty(),
        "files": is_confirmed.then(|| format!("/bookings/{id}/confirmation.pdf")),
        "notes": history::notes(context, &desk, &reservation.notes, &names),
        "timeline": history::timeline(context, &desk, &reservation, &names),
    });
    let title = reservation.guest.name.clone();
    desk.titled_page(context, "desk/booking.html", Section::Other, &title, view)
}

/// Returns the warnings if the row has the action that they are about. Its button then says so.
fn warn(locale: format::Locale, row: &mut Value, warnings: Vec<String>, status: Status) -> Vec<String> {
    let path = if status == Status::Confirmed { "/check-in" } else { "/check-out" };
    let mut actions = row["actions"].as_array_mut().into_iter().flatten().filter(|_| !warnings.is_empty());
    let Some(action) =
        actions.find(|action| action["href"].as_str().is_some_and(|href| href.ends_with(path)))
    else {
        return Vec::new();
    };
    action["label"] =
        text!(locale, "desk-action-anyway", action = action["label"].as_str().unwrap_or_default()).into();
    (action["kind"], action["action"]) = ("second".into(), actions::ANYWAY.into());
    warnings
}

/// Actions that are possible but not in the day's list, so that nobody presses it for a guest who is only late or goes out: a
/// no-show on the day of arrival, and a check-out before the last night's business day has ended.
fn rare_action(
    desk: &Desk,
    reservation: &Reservation,
    now: protocol::Timestamp,
) -> Option<(&'static str, &'static str)> {
    let zone = &desk.hotel.time_zone;
    let (date, arrival) = (format::today_in(now, zone), reservation.dates().check_in());
    let is_expected = (date, format::local_time(now, zone)) >= (arrival, desk.hotel.times.check_in.parts());
    match reservation.status() {
        Status::Confirmed if desk.today == arrival && is_expected => Some(("no-show", "desk-no-show")),
        // The guest arrives for the coming night, before the last one's business day has ended.
        Status::Confirmed if desk.today < arrival && date == arrival => {
            Some(("check-in", "desk-check-in-early"))
        }
        Status::CheckedIn if desk.today < reservation.departure() && date >= reservation.departure() => {
            Some(("check-out", "desk-check-out"))
        }
        _ => None,
    }
}

/// Guest details other than special requests, one per line.
fn guest_details(locale: format::Locale, details: &GuestDetails) -> Vec<String> {
    let arrival =
        details.arrival.map(|time| text!(locale, "desk-arrival-time", time = format::time(locale, time)));
    let name = language::Language::of_tag(&details.language).map(|known| words::language(locale, known));
    let language = Some(name.unwrap_or(&details.language)).filter(|language| !language.is_empty());
    let language = language.map(|language| text!(locale, "desk-guest-language", language = language));
    let invoice = details
        .invoice
        .as_ref()
        .map(|invoice| text!(locale, "desk-invoice-recipient", invoice_text = invoice_text(invoice)));
    [arrival, invoice, language].into_iter().flatten().collect()
}

/// When and how it was booked.
fn booked(context: &PageContext, reservation: &Reservation) -> String {
    let at = format::instant(context.locale, reservation.created_at, &reservation.time_zone);
    match &reservation.source {
        Source::FrontDesk => text!(context.locale, "desk-booked-at-front-desk", at = &at),
        Source::Website => text!(context.locale, "desk-booked-online", at = &at),
        Source::Partner => text!(context.locale, "desk-booked-through-partner", at = &at),
        Source::Import { .. } => text!(context.locale, "desk-imported-on", at = &at),
        Source::Channel { name, commission, .. } => {
            let commission = format::amount(context.locale, *commission, reservation.currency);
            text!(context.locale, "desk-booked-at-portal", name = name, at = &at, commission = &commission)
        }
    }
}
