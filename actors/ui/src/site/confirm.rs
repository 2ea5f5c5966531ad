//! Confirming a hold for which nothing is due now, or whose deposit follows by transfer. Visitors enter the code that they were mailed.

use contracts::reservations::{
    Awaited, Cancel, EmailCheck, EmailCode, Guest, InvalidField, Refusal, Reservation, UpdateReservation,
};
use domain::Money;
use domain::input::Email;
use group::Call;
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;

use super::card::{Due, not_charged};
use super::lookup::{self, OpenedBooking};
use crate::kit::{Fields, Form, FormView, PageContext, PageError, or_refusal, template, text};
use crate::parts::countdown::{self, Countdown};
use crate::parts::schedule::{PaymentTerms, Schedule};
use crate::parts::view::StaySummary;

#[derive(Clone, Input)]
struct Confirmation {
    #[input(Text<0, 200>, default)]
    expected: String,
    #[input(Text<0, 20>, default)]
    code: String,
    /// The same or a corrected address, to which the code is mailed again.
    #[input(Option<Email>)]
    email: Option<String>,
    /// From the page that asks for a card.
    #[input(default)]
    by_transfer: bool,
}

#[derive(Serialize)]
struct ConfirmPage<'a> {
    href: String,
    form: FormView,
    expected: String,
    stay: StaySummary,
    payment: PaymentTerms,
    /// The account and the reference for the deposit.
    transfer: Vec<(String, String)>,
    email: &'a str,
    asks_code: bool,
    can_mail: bool,
    /// The total, once the codes are used up.
    pay_instead: Option<Money>,
    hold: Option<Countdown>,
    enquiry: Option<String>,
}
template!(ConfirmPage<'_>, "site/confirm.html");

/// The page for the step that a hold needs; for other reservations, the booking's page.
pub(super) fn next_step(reservation: &Reservation) -> String {
    let step = match reservation.awaited() {
        Some(Awaited::Payment | Awaited::Card) => "/pay",
        Some(Awaited::EmailCode | Awaited::Confirmation) => "/confirm",
        None => "",
    };
    format!("/bookings/{}{step}", reservation.id)
}

/// Confirms a hold, and returns the reservation as it is then. If the hold has ended, the next page shows that.
pub(super) async fn send(
    context: &mut PageContext,
    call: &Call,
    hold: &Reservation,
    code: Option<EmailCode>,
    by_transfer: bool,
) -> Result<Reservation, PageError> {
    let account = context.as_user().await?.unwrap_or_else(|| context.anonymous());
    let confirmed =
        use_cases::confirmation::confirm(context.client(), call, &account, hold.id, code, by_transfer, None)
            .await;
    let no_transfer = wording::for_guests(context.locale, &Refusal::Invalid(InvalidField::NoTransfer));
    match or_refusal(confirmed)? {
        Ok(reservation) => {
            if hold.terms.deposit.is_some() && reservation.terms.deposit.is_none() {
                context.flash("failed", no_transfer);
            } else if reservation.was_confirmed() {
                context.focus_head();
            }
            Ok(reservation)
        }
        // Nothing that the guest can do would confirm the hold, so its rooms are released.
        Err(refusal @ Refusal::UnpaidLimitReached) => {
            context
                .flash("failed", not_charged(context.locale, wording::for_guests(context.locale, &refusal)));
            let cancel = Cancel {
                reservation: hold.id,
                expect: Some(hold.version),
                penalty: None,
                refunds_at_day_end: false,
            };
            Ok(context.client().call(call, cancel).await.unwrap_or_else(|_| hold.clone()))
        }
        Err(Refusal::Invalid(InvalidField::NoTransfer)) => {
            context.flash("failed", no_transfer);
            Ok(hold.clone())
        }
        Err(_) => Ok(hold.clone()),
    }
}

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let mut form = Form::<Confirmation>::new(&context);
    let posted = form.submitted(&context, &fields)?;
    let opened = lookup::booking(&mut context, &fields).await?;
    let hold = &opened.reservation;
    let locale = context.locale;
    let now = context.hotel_now;
    let asks_code = hold.awaited() == Some(Awaited::EmailCode);
    let expected = Due::expected(hold);
    let by_transfer = posted.as_ref().is_some_and(|typed| typed.by_transfer);
    let is_next = if by_transfer {
        hold.awaits_card()
    } else {
        asks_code || hold.awaited() == Some(Awaited::Confirmation)
    };
    if !is_next {
        return Ok(context.redirect(&next_step(hold)));
    }
    if context.is_posted() {
        let mut after = None;
        match posted {
            None => {}
            // Each button can confirm, for example after a sign-in in another tab.
            Some(typed) if typed.expected != expected => {
                form.fail(text!(locale, "pay-changed"), text!(locale, "cancel-refund-changed-text"));
            }
            Some(_) if fields.has("do") => after = mail(&mut context, &opened, &mut form).await?,
            Some(_) if asks_code => after = check(&mut context, &opened, &mut form).await?,
            Some(_) => after = Some(send(&mut context, &opened.call, hold, None, by_transfer).await?),
        }
        let address = next_step(after.as_ref().unwrap_or(hold));
        let again = (!form.is_valid()).then(|| form.redirect(&mut context, &address)).flatten();
        return Ok(again.unwrap_or_else(|| context.redirect(&address)));
    }
    if asks_code && !context.site.delivers_codes() {
        let enquiry = super::enquiry::of_hold(&context, hold);
        return Ok(context.redirect_with(&enquiry, "heed", text!(locale, "enquiry-not-booked")));
    }
    form.restore(&context, &fields);
    if form.typed("/email").is_empty() {
        form.fill("/email", hold.booker.guest.email.as_deref().unwrap_or_default());
    }
    let hotel = lookup::hotel(&mut context, hold.hotel).await?;
    let view = ConfirmPage {
        href: opened.href(),
        form: form.view(),
        expected,
        stay: StaySummary::booked(hold, &hotel, locale, now),
        payment: Schedule::of_hold(hold, hold.deposit_due()).form(&hotel.profile.name, locale, now),
        transfer: if hold.deposit_due() > 0 { guest_texts::transfer_rows(locale, hold) } else { Vec::new() },
        email: hold.booker.guest.email.as_deref().unwrap_or_default(),
        asks_code,
        can_mail: hold.booker.email_check.mails < EmailCheck::MAILS_MAX,
        pay_instead: (asks_code && hold.booker.email_check.is_used_up()).then(|| hold.total()),
        enquiry: hold.booker.email_check.is_used_up().then(|| super::enquiry::of_hold(&context, hold)),
        hold: countdown::of_booking(&context, hold, "hold-room-expired-unpaid"),
    };
    context.show_form(&text!(locale, "confirm-title"), &view)
}

async fn check(
    context: &mut PageContext,
    opened: &OpenedBooking,
    form: &mut Form<Confirmation>,
) -> Result<Option<Reservation>, PageError> {
    let Ok(code) = form.value.code.parse() else {
        form.reject("/code", text!(context.locale, "confirm-code-digits"));
        return Ok(None);
    };
    let after = send(context, &opened.call, &opened.reservation, Some(code), false).await?;
    if after.awaited() == Some(Awaited::EmailCode) {
        form.reject("/code", text!(context.locale, "confirm-code-wrong"));
    }
    Ok(Some(after))
}

/// Mails the code to the address in the form, which becomes that of the guest.
async fn mail(
    context: &mut PageContext,
    OpenedBooking { reservation: hold, call, .. }: &OpenedBooking,
    form: &mut Form<Confirmation>,
) -> Result<Option<Reservation>, PageError> {
    let Some(email) = form.value.email.as_deref().map(domain::email::readable) else {
        form.reject("/email", text!(context.locale, "form-missing"));
        return Ok(None);
    };
    let correction = UpdateReservation {
        guest: Some(Guest { email: Some(email), ..hold.booker.guest.clone() }),
        ..UpdateReservation::new(hold.id)
    };
    let Some(hold) = form.outcome(context.client().call(call, correction).await)? else { return Ok(None) };
    let after = send(context, call, &hold, None, false).await?;
    let check = after.booker.email_check;
    if check.mails > hold.booker.email_check.mails {
        let email = after.booker.guest.email.as_deref().unwrap_or_default();
        context.flash("", text!(context.locale, "confirm-sent", email = email));
    } else if check.code.is_some() && check.mails < EmailCheck::MAILS_MAX {
        context.flash("heed", text!(context.locale, "confirm-just-sent"));
    }
    Ok(Some(after))
}
