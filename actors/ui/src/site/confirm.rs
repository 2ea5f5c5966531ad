//! Confirming a hold for which nothing is due now. Visitors enter the code that they were mailed.

use contracts::reservations::{
    Awaited, Cancel, Confirm, EmailCheck, EmailCode, Guest, Modify, Refusal, Reservation,
};
use group::{Call, Failure};
use poem::web::Path;
use poem::{Response, handler};
use serde_json::json;

use super::card::Due;
use super::checkout::countdown;
use super::lookup::{self, OpenedBooking};
use super::refusals::refusal_text;
use super::{guest_form, retry};
use crate::kit::format::money;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::schedule::Schedule;
use crate::parts::view::{Form, StaySummary};

const FIELDS: [&str; 2] = ["code", "email"];

/// The page for the step that a hold needs; for other reservations, the booking's page.
pub(super) fn next_step(reservation: &Reservation) -> String {
    let page = match reservation.awaited() {
        Some(Awaited::Payment | Awaited::Card) => "/pay",
        Some(Awaited::EmailCode | Awaited::Confirmation) => "/confirm",
        None => "",
    };
    format!("/bookings/{}{page}", reservation.id)
}

/// Sends [`Confirm`], and returns the reservation as it is then. If the hold has ended, the next page shows that.
pub(super) async fn send(
    context: &mut PageContext,
    call: &Call,
    hold: &Reservation,
    code: Option<EmailCode>,
) -> Result<Reservation, PageError> {
    let has_verified_account = lookup::is_verified(context).await?;
    let confirm = Confirm { reservation: hold.id, code, has_verified_account };
    match context.client().call(call, confirm).await {
        Ok(reservation) => Ok(reservation),
        // Nothing that the guest can do would confirm the hold, so its rooms are released.
        Err(Failure::Refused(refusal @ Refusal::UnpaidLimitReached)) => {
            context.flash("failed", super::refusals::refusal_text(context, &refusal));
            let cancel = Cancel { reservation: hold.id, expect: Some(hold.version), penalty: None };
            Ok(context.client().call(call, cancel).await.unwrap_or_else(|_| hold.clone()))
        }
        Err(Failure::Refused(_)) => Ok(hold.clone()),
        Err(failure) => Err(failure.into()),
    }
}

fn is_next(reservation: &Reservation) -> bool {
    matches!(reservation.awaited(), Some(Awaited::EmailCode | Awaited::Confirmation))
}

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let hold = lookup::booking(&mut context, &id, fields.get("key")).await?.reservation;
    if !is_next(&hold) {
        return Ok(context.redirect(&next_step(&hold)));
    }
    let hotel = lookup::hotel(&mut context, hold.hotel).await?;
    let (locale, now, check) = (context.locale, context.hotel_now, hold.email_check);
    let mut form = retry::form(&context, &fields, &FIELDS);
    if form.errors["email"].is_empty() {
        form.values.insert("email", hold.guest.email.clone());
    }
    let (booking, asks_code) = (format!("/bookings/{}", hold.id), hold.awaited() == Some(Awaited::EmailCode));
    let view = json!({
        "stay": StaySummary::booked(&hold, &hotel, locale, now), "form": form, "email": hold.guest.email,
        "payment": Schedule::of_hold(&hold, 0).form(&hotel.profile.name, locale, now),
        "asks_code": asks_code, "can_mail": check.mails < EmailCheck::MAILS_MAX,
        "pay_instead": (asks_code && check.is_used_up()).then(|| text!(locale, "pay-amount", amount = money(locale, hold.total()))),
        "booking_href": booking, "expected": Due::expected(&hold),
        "hold": countdown(locale, "hold-room", hold.hold_expires_at().unwrap_or(now), now, "hold-room-expired-unpaid"),
    });
    context.form_page("site/confirm.html", &text!(locale, "confirm-title"), view)
}

/// Confirms, or mails the code again to the same or a corrected address, by the name of the button.
#[handler]
pub(super) async fn submit(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = lookup::booking(&mut context, &id, "").await?;
    let (hold, locale) = (&opened.reservation, context.locale);
    let address = next_step(hold);
    if !is_next(hold) {
        return Ok(context.redirect(&address));
    }
    // Each button can confirm, for example after a sign-in in another tab.
    if fields.get("expected") != Due::expected(hold) {
        let (title, text) = (text!(locale, "pay-changed"), text!(locale, "cancel-refund-changed-text"));
        return Ok(retry::fail(&mut context, &address, &title, &text));
    }
    let mut form = Form::of(&FIELDS);
    let after = match fields.get("do") {
        "correct" => correct(&mut context, &opened, fields.get("email"), &mut form).await?,
        _ if hold.awaited() == Some(Awaited::Confirmation) => {
            send(&mut context, &opened.call, hold, None).await?
        }
        _ => check(&mut context, &opened, fields.get("code"), &mut form).await?,
    };
    let address = next_step(&after);
    let again = (!form.is_valid()).then(|| retry::redirect(&mut context, &address, &form)).flatten();
    Ok(again.unwrap_or_else(|| context.redirect(&address)))
}

async fn check(
    context: &mut PageContext,
    OpenedBooking { reservation: hold, call, .. }: &OpenedBooking,
    code: &str,
    form: &mut Form,
) -> Result<Reservation, PageError> {
    let Ok(code) = code.parse() else {
        form.field_error("code", text!(context.locale, "confirm-code-digits"));
        return Ok(hold.clone());
    };
    let after = send(context, call, hold, Some(code)).await?;
    if after.awaited() == Some(Awaited::EmailCode) {
        form.field_error("code", text!(context.locale, "confirm-code-wrong"));
    }
    Ok(after)
}

async fn mail(context: &mut PageContext, call: &Call, hold: &Reservation) -> Result<Reservation, PageError> {
    let after = send(context, call, hold, None).await?;
    let check = after.email_check;
    if check.mails > hold.email_check.mails {
        context.flash("", text!(context.locale, "confirm-sent", email = &after.guest.email));
    } else if check.code.is_some() && check.mails < EmailCheck::MAILS_MAX {
        context.flash("heed", text!(context.locale, "confirm-just-sent"));
    }
    Ok(after)
}

async fn correct(
    context: &mut PageContext,
    OpenedBooking { reservation: hold, call, .. }: &OpenedBooking,
    email: &str,
    form: &mut Form,
) -> Result<Reservation, PageError> {
    let why = match guest_form::email_error(context.locale, email) {
        Some(why) => why,
        None => {
            let guest = Some(Guest { email: domain::email::readable(email), ..hold.guest.clone() });
            match context.client().call(call, Modify { guest, ..Modify::new(hold.id) }).await {
                Ok(corrected) => return mail(context, call, &corrected).await,
                Err(Failure::Refused(refusal)) => refusal_text(context, &refusal),
                Err(failure) => return Err(failure.into()),
            }
        }
    };
    form.values.insert("email", email.to_owned());
    form.field_error("email", why);
    Ok(hold.clone())
}
