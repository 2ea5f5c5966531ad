//! Changes by staff: the guest's details, notes, emails, and cancelling.

use contracts::reservations::{AddNote, Cancel, DetailsChange, Guest, Modify, Reservation, SendLink, Status};
use contracts::users::{check_email, check_name};
use domain::Money;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::{GUEST_FIELDS, Opened, page};
use crate::desk::frame::Desk;
use crate::kit::format::{self, money, parse_amount};
use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::view::Form;

/// The longest special requests, in characters.
const REQUESTS_MAX: usize = 1_000;

#[handler]
pub(in crate::desk) async fn change_guest(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let (mut form, guest, requests) = read_guest(context.locale, &fields);
    let (stored, seen) = (&opened.reservation, fields.get("seen"));
    if !seen.is_empty() && seen != guest_tag(stored) {
        let theirs = [
            Some(&stored.guest.name),
            stored.guest.phone.as_ref(),
            Some(&stored.guest.email),
            stored.requests.as_ref(),
        ];
        let theirs = theirs
            .into_iter()
            .flatten()
            .filter(|text| !text.is_empty())
            .cloned()
            .collect::<Vec<_>>()
            .join(" · ");
        form.fail(
            &text!(context.locale, "desk-details-conflict"),
            &text!(context.locale, "desk-details-conflict-text", theirs = &theirs),
        );
    }
    if !form.is_valid() {
        return page(&mut context, opened, None, form).await;
    }
    let (reservation, guest, requests) = (opened.reservation.id, Some(guest), Some(requests));
    let typed = fields.get("country");
    let country = gazetteer::Cities::new().country_named(typed).map(|country| country.code.to_owned());
    if country.is_none() && !typed.is_empty() {
        context.flash("failed", text!(context.locale, "desk-country-invalid"));
        return Ok(context.redirect(&opened.href()));
    }
    let details = DetailsChange { country: Some(country), ..DetailsChange::default() };
    let request = Modify { guest, requests, details, ..Modify::new(reservation) };
    let changed = context.client().call(&opened.desk.call, request).await;
    let result = changed.map(|_| text!(context.locale, "desk-guest-details-saved"));
    opened.show_result(context, result, "")
}

/// Changes with the guest's details. The version of the reservation would also change with each payment.
pub(super) fn guest_tag(reservation: &Reservation) -> String {
    let details = protocol::codec::encode(&(&reservation.guest, &reservation.requests));
    format!("{:x}", protocol::codec::hash128(&[&details]))
}

/// Reads and checks the guest's details. Only the name is required.
fn read_guest(locale: Locale, fields: &Fields) -> (Form, Guest, Option<String>) {
    let mut form = Form::typed(&GUEST_FIELDS, fields);
    let (name, email, phone) = (fields.get("name"), fields.get("email"), fields.get("phone"));
    if let Err(why) = check_name(name) {
        form.field_error("name", crate::kit::text::invalid(locale, why));
    }
    if !email.is_empty()
        && let Err(why) = check_email(email)
    {
        form.field_error("email", crate::kit::text::invalid(locale, why));
    }
    let number = domain::phone::parse(phone);
    if !phone.is_empty() && number.is_none() {
        form.field_error("phone", text!(locale, "desk-phone-invalid"));
    }
    let requests = fields.get("requests").to_owned();
    if requests.chars().count() > REQUESTS_MAX {
        form.field_error("requests", text!(locale, "desk-text-too-long", max = REQUESTS_MAX));
    }
    let guest = Guest { name: name.to_owned(), email: domain::email::readable(email), phone: number };
    (form, guest, Some(requests).filter(|requests| !requests.is_empty()))
}

#[handler]
pub(in crate::desk) async fn add_note(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let text = fields.get("note").to_owned();
    let request = AddNote { reservation: opened.reservation.id, text, is_about_guest: false, expect: None };
    let added = context.client().call(&opened.desk.call, request).await;
    opened.show_result(context, added.map(|()| String::new()), "#notes")
}

/// Mails the confirmation again, with a new link.
#[handler]
pub(in crate::desk) async fn send_mail(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let request = SendLink { reservation: opened.reservation.id, expect: None };
    let sent = context.client().call(&opened.desk.call, request).await;
    let text = |sent: Reservation| text!(context.locale, "desk-confirmation-sent", email = &sent.guest.email);
    let result = sent.map(text);
    opened.show_result(context, result, "")
}

/// The cancellation form: the amount paid, and the fee that the policy allows. On credit, a fee can exceed the amount paid.
pub(super) fn cancel_view(context: &PageContext, desk: &Desk, reservation: &Reservation) -> Option<Value> {
    let is_open = match reservation.status() {
        Status::Held => true,
        Status::Confirmed => desk.today <= reservation.dates().check_out(),
        _ => false,
    };
    let price = |amount| money(context.locale, Money::new(amount, reservation.currency));
    let paid = reservation.refund_with(0);
    let fee = reservation.penalty_at(context.hotel_now);
    is_open.then(|| {
        json!({
            "paid": (paid > 0).then(|| price(paid)), "fee": (fee > 0).then(|| price(fee)), "fee_minor": fee,
            "version": reservation.version, "on_credit": reservation.was_confirmed() && reservation.is_on_credit(),
        })
    })
}

#[handler]
pub(in crate::desk) async fn cancel(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let currency = opened.reservation.currency;
    let kept = match fields.get("keep") {
        "fee" => fields.get("fee").parse().map_err(|_| PageError::BadRequest)?,
        "other" => match parse_amount(context.locale, fields.get("amount"), format::minor_digits(currency)) {
            Some(bounds) if bounds.at_least == bounds.at_most => bounds.at_most,
            _ => {
                context.flash("failed", text!(context.locale, "desk-cancel-fee-invalid"));
                return Ok(context.redirect(&format!("{}#cancel", opened.href())));
            }
        },
        _ => 0,
    };
    let request = Cancel {
        reservation: opened.reservation.id,
        expect: fields.get("version").parse().ok(),
        penalty: Some(Money::new(kept, currency)),
    };
    let cancelled = context.client().call(&opened.desk.call, request).await;
    let locale = context.locale;
    let text = |cancelled: Reservation| {
        let back = opened.reservation.refund_with(cancelled.penalty());
        match back {
            0 => text!(context.locale, "desk-booking-cancelled"),
            back => {
                let back = money(locale, Money::new(back, currency));
                text!(context.locale, "desk-booking-cancelled-with-refund", back = &back)
            }
        }
    };
    let result = cancelled.map(text);
    opened.show_result(context, result, "")
}
