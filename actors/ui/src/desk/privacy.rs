//! Managers answer a guest's request for a copy of their data, or for its erasure.

use std::time::Duration;

use contracts::reservations::{
    BookingNumber, ErasureObstacle, GuestRecord, GuestReservation, KeepReply, Payer,
};
use contracts::scope;
use contracts::users::PrivacyRequest;
use domain::{Date, Money, ReservationId};
use group::{Call, Replayed};
use input::Input;
use personal_data::{Kept, KeptKind, Obstacle, Records};
use poem::{Response, handler};
use protocol::Slot;
use serde::{Deserialize, Serialize};

use super::frame::{Desk, Section};
use crate::kit::download::export_file;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, format, template, text};

/// How long the page waits to store the result of an erasure.
const KEEP_TIMEOUT: Duration = Duration::from_secs(3);

#[derive(Clone, Input)]
struct PrivacyForm {
    #[input(flatten)]
    request: PrivacyRequest,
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
    /// The names to choose from, if several people use the address.
    people: Vec<String>,
    is_for_all: bool,
    found: Option<FoundData>,
    /// After an erasure.
    kept: Vec<KeptData>,
}
template!(PrivacyPage, "desk/privacy.html");

#[derive(Serialize)]
struct FoundData {
    is_empty: bool,
    /// The person's name, if the request is not for a whole address.
    name: Option<String>,
    has_account: bool,
    /// The page and the name of each guest record.
    guests: Vec<(String, String)>,
    bookings: Vec<FoundBooking>,
    /// The name in each enquiry.
    enquiries: Vec<String>,
    obstacles: Vec<String>,
}

#[derive(Serialize)]
struct FoundBooking {
    href: String,
    hotel: String,
    number: String,
    name: String,
    arrival: Date,
    departure: Date,
    has_invoice: bool,
    /// The amount that this person still has to pay.
    due: Money,
}

#[derive(Serialize, Deserialize)]
struct KeptData {
    text: String,
    /// The page of a guest record that stays.
    href: Option<String>,
    until: Option<String>,
}

/// Looks an address or a guest record up, and exports or erases its data. Always by POST, so that the address is in no URL.
#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::PRIVACY_WRITE).await?;
    let data = context.personal_data();
    let locale = context.locale;
    let mut form = Form::<PrivacyForm>::new(&context);
    let mut found = None;
    let mut kept = Vec::new();
    let mut people = Vec::new();
    let mut is_for_all = false;
    if let Some(PrivacyForm { request, action, confirmed }) = form.submitted(&context, &fields)? {
        let person = request.person();
        let PrivacyRequest { guest_id, name, all, .. } = request;
        is_for_all = all;
        let records =
            form.outcome_beside("/email", data.find_named(&desk.call, person, name.as_deref()).await)?;
        if let Some(records) = records.as_ref().filter(|_| name.is_none() && !all) {
            people = Some(records.people()).filter(|people| people.len() > 1).unwrap_or_default();
        }
        if let Some(records) = records.filter(|_| people.is_empty()) {
            match action {
                Some(Action::Export) => {
                    return Ok(export_file(context.locale, &data.export(&desk.call, records).await?));
                }
                Some(Action::Erase) if confirmed => {
                    kept = erase(&context, &context.keyed(&desk.call, &fields), &records).await?;
                }
                Some(Action::Erase) => form.reject("/confirmed", text!(locale, "desk-erasure-unconfirmed")),
                None => {}
            }
            let name = name.or_else(|| guest_id.and_then(|_| name_of(&records)));
            found = kept.is_empty().then(|| found_data(locale, &records, name));
        }
    } else if context.is_posted() && !fields.has("guest_id") && form.typed("/email").is_empty() {
        // The type's own words name `guest_id`, for which the page has no field.
        form.explain("/email", text!(locale, "form-missing"));
    }
    let form = if kept.is_empty() { form } else { Form::new(&context) };
    let page = PrivacyPage { form: form.view(), people, is_for_all, found, kept };
    desk.show(&mut context, Section::Privacy, &text!(locale, "desk-privacy-requests"), &page)
}

/// Erases the records, and returns the data that stays: nothing if there are obstacles, or no records. A second post finds no records,
/// so the list is stored under the form's key. It has booking numbers and ids, and no personal data.
async fn erase(context: &PageContext, call: &Call, records: &Records) -> Result<Vec<KeptData>, PageError> {
    let call = Call { replayed: Some(Replayed::default()), ..call.clone() };
    let Ok(erased) = context.personal_data().erase(&call, records).await? else { return Ok(Vec::new()) };
    let kept: Vec<_> = erased.kept.into_iter().map(|one| kept_data(context.locale, records, one)).collect();
    let (Some(_), Ok(json)) = (call.key, serde_json::to_string(&kept)) else { return Ok(kept) };
    // The erasure may have used up the call's time, and it is done even if the list cannot be stored.
    let call = Call { deadline: tokio::time::Instant::now() + KEEP_TIMEOUT, ..call };
    let first = context.client().call(&call, KeepReply { slot: Slot::default(), json }).await;
    Ok(first.ok().and_then(|json| serde_json::from_str(&json).ok()).unwrap_or(kept))
}

/// The name of the guest record, or of the person in the register.
fn name_of(records: &Records) -> Option<String> {
    let registered = || Some(records.rooms().next()?.register.first()?.registration.people.first()?.name());
    records.guests().next().map(|one| one.record.details.name.clone()).or_else(registered)
}

fn found_data(locale: Locale, records: &Records, name: Option<String>) -> FoundData {
    FoundData {
        name,
        is_empty: records.is_empty(),
        has_account: records.has_account(),
        guests: records
            .guests()
            .map(|one| (guest_href(&one.record), one.record.details.name.clone()))
            .collect(),
        bookings: records.reservations().chain(records.rooms()).map(booking).collect(),
        enquiries: records.enquiries().iter().map(|one| one.details.name.clone()).collect(),
        obstacles: records.obstacles().into_iter().map(|one| obstacle(locale, one)).collect(),
    }
}

fn guest_href(record: &GuestRecord) -> String {
    format!("/desk/{}/guests/{}", record.hotel, record.id)
}

fn booking(GuestReservation { reservation, hotel_name, rooms, .. }: &GuestReservation) -> FoundBooking {
    let payer = rooms.first().map_or(Payer::Booker, |stay| Payer::Guest(*stay));
    FoundBooking {
        href: format!("/desk/{}/bookings/{}", reservation.hotel, reservation.id),
        hotel: hotel_name.clone(),
        number: BookingNumber::from(reservation.id).to_string(),
        name: reservation.name_of_payer(payer).to_owned(),
        arrival: reservation.dates().check_in(),
        departure: reservation.departure(),
        has_invoice: reservation.has_invoice(),
        due: Money::new(reservation.totals_of(payer).due, reservation.currency),
    }
}

fn kept_data(locale: Locale, records: &Records, kept: Kept) -> KeptData {
    let id = kept.reservation_id.and_then(|id| id.parse::<ReservationId>().ok());
    let number = id.map(|id| BookingNumber::from(id).to_string()).unwrap_or_default();
    let text = match kept.kind {
        KeptKind::Documents => text!(locale, "desk-kept-invoices", number = number),
        KeptKind::Register => text!(locale, "desk-kept-register", number = number),
        KeptKind::OtherBooking => text!(locale, "desk-kept-other-booking", number = number),
        KeptKind::Company => text!(locale, "desk-kept-company", number = number),
        KeptKind::GuestRecord => text!(locale, "desk-kept-guest"),
        KeptKind::References => text!(locale, "desk-kept-references"),
        KeptKind::Amounts => text!(locale, "desk-kept-amounts"),
        KeptKind::Backups => text!(locale, "desk-kept-backups"),
    };
    let guest = records.guests().find(|one| kept.guest_id == Some(one.record.id.to_string()));
    KeptData {
        text,
        href: guest.map(|one| guest_href(&one.record)),
        until: kept.until.map(|date| format::day(locale, date.0.into())),
    }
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
