//! Managers answer a guest's request for a copy of their data, or for its erasure.

use contracts::reservations::{BookingNumber, ErasureObstacle, GuestReservation};
use contracts::scope;
use domain::ReservationId;
use domain::input::Email;
use input::Input;
use personal_data::{Kept, Obstacle};
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use crate::kit::download::export_file;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, format, template, text};

#[derive(Clone, Input)]
struct PrivacyRequest {
    #[input(Email)]
    email: String,
    /// Without one, the data is only looked up.
    action: Option<Action>,
    #[input(default)]
    confirmed: bool,
}

#[derive(Clone, Copy, Input)]
enum Action {
    Export,
    Erase,
}

#[derive(Serialize)]
struct PrivacyPage {
    form: FormView,
    found: Option<FoundData>,
    erased: Option<ErasedData>,
}
template!(PrivacyPage, "desk/privacy.html");

#[derive(Serialize)]
struct FoundData {
    is_empty: bool,
    has_account: bool,
    bookings: Vec<FoundBooking>,
    obstacles: Vec<String>,
}

#[derive(Serialize)]
struct FoundBooking {
    href: String,
    hotel: String,
    number: String,
    name: String,
    arrival: String,
    departure: String,
    has_invoice: bool,
}

#[derive(Serialize)]
struct ErasedData {
    had_bookings: bool,
    invoices: Vec<KeptInvoice>,
}

#[derive(Serialize)]
struct KeptInvoice {
    booking: String,
    until: Option<String>,
}

/// Looks an address up, and exports or erases its data. Always by POST, so that the address is in no URL.
#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::PRIVACY_WRITE).await?;
    let (data, locale, mut form) = (context.personal_data(), context.locale, Form::new(&context));
    let (mut found, mut erased) = (None, None);
    if let Some(PrivacyRequest { email, action, confirmed }) = form.submitted(&context, &fields)?
        && let Some(records) = form.outcome_beside("/email", data.find(&desk.call, Some(email)).await)?
    {
        match action {
            Some(Action::Export) => return Ok(export_file(&data.export(&desk.call, records).await?)),
            Some(Action::Erase) if confirmed => erased = data.erase(&desk.call, &records).await?.ok(),
            Some(Action::Erase) => form.reject("/confirmed", text!(locale, "desk-erasure-unconfirmed")),
            None => {}
        }
        found = erased.is_none().then(|| FoundData {
            is_empty: records.is_empty(),
            has_account: records.has_account(),
            bookings: records.reservations().map(|one| booking(locale, one)).collect(),
            obstacles: records.obstacles().into_iter().map(|one| obstacle(locale, one)).collect(),
        });
    }
    let form = if erased.is_some() { Form::new(&context) } else { form };
    let erased = erased.map(|erased| ErasedData {
        had_bookings: erased.reservations + erased.payments > 0,
        invoices: erased.kept.into_iter().filter_map(kept_invoice).collect(),
    });
    let page = PrivacyPage { form: form.view(), found, erased };
    desk.show(&mut context, Section::Privacy, &text!(locale, "desk-privacy-requests"), &page)
}

fn booking(
    locale: Locale,
    GuestReservation { reservation, hotel_name, .. }: &GuestReservation,
) -> FoundBooking {
    FoundBooking {
        href: format!("/desk/{}/bookings/{}", reservation.hotel, reservation.id),
        hotel: hotel_name.clone(),
        number: BookingNumber::from(reservation.id).to_string(),
        name: reservation.guest.name.clone(),
        arrival: format::day(locale, reservation.dates().check_in()),
        departure: format::day(locale, reservation.departure()),
        has_invoice: reservation.has_invoice(),
    }
}

fn kept_invoice(kept: Kept) -> Option<KeptInvoice> {
    let booking = BookingNumber::from(kept.reservation_id?.parse::<ReservationId>().ok()?).to_string();
    Some(KeptInvoice { booking, until: kept.until.map(|date| date.to_string()) })
}

fn obstacle(locale: Locale, obstacle: Obstacle) -> String {
    let Obstacle::Booking(id, obstacle) = obstacle else { return text!(locale, "desk-obstacle-role") };
    let number = BookingNumber::from(id).to_string();
    match obstacle {
        ErasureObstacle::Stay { check_out } => {
            text!(locale, "desk-obstacle-stay", number = number, date = format::day(locale, check_out))
        }
        ErasureObstacle::PaymentInProgress => text!(locale, "desk-obstacle-payment", number = number),
        ErasureObstacle::RefundOwed => text!(locale, "desk-obstacle-refund", number = number),
    }
}
