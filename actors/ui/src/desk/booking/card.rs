//! A payment with a card whose details the guest gives over the phone.

use contracts::payments::PaymentStatus;
use contracts::reservations::{Reservation, Status};
use domain::Money;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::json;

use super::Opened;
use super::money::await_report;
use crate::desk::frame::Section;
use crate::kit::format::money;
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::card::{self, Attempt, Due};

/// The amount that the card is charged; `None` if there is none that a card can pay.
pub(super) fn payable(reservation: &Reservation) -> Option<Money> {
    let due = if reservation.status() == Status::Held {
        reservation.booked_total()
    } else {
        reservation.due_from_guest()
    };
    reservation.currency.charge_limits().contains(&due).then(|| Money::new(due, reservation.currency))
}

#[handler]
pub(in crate::desk) async fn show(
    mut context: PageContext,
    Path((hotel, id)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let opened = Opened::read(&mut context, &hotel, &id).await?;
    let Some(due) = payable(&opened.reservation) else { return Ok(context.redirect(&opened.href())) };
    let view = json!({
        "href": opened.href(), "guest": opened.reservation.guest.name, "amount": money(context.locale, due), "expected": due.amount,
        "once": token::random_secret("once_"),
        "bank": card::form(context.locale, &context.site.dependencies.bank),
    });
    opened.desk.page(&mut context, "desk/card.html", Section::Other, "desk-card-payment", view)
}

#[handler]
pub(in crate::desk) async fn pay(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let Some(amount) = payable(&opened.reservation) else { return Ok(context.redirect(&opened.href())) };
    let (tone, text, page) = match charge(&context, &opened, amount, &fields).await? {
        Ok(done) => ("", done, ""),
        Err(why) => ("failed", why, "/card"),
    };
    context.flash(tone, text);
    Ok(context.redirect(&format!("{}{page}", opened.href())))
}

/// The inner error says why the card was not charged.
async fn charge(
    context: &PageContext,
    opened: &Opened,
    amount: Money,
    fields: &Fields,
) -> Result<Result<String, String>, PageError> {
    let (locale, call, reservation) = (context.locale, &opened.desk.call, opened.reservation.id);
    if fields.get("expected") != amount.amount.to_string() {
        return Ok(Err(text!(context.locale, "desk-amount-conflict")));
    }
    let token = match card::token(locale, fields.get("payment_method")) {
        Ok(token) => token,
        Err(why) => return Ok(Err(why)),
    };
    match card::start(context, call, Due { reservation, amount }, token, fields.get("once")).await? {
        Attempt::Started => {}
        Attempt::BadCard => return Ok(Err(text!(locale, "pay-bad-card"))),
        Attempt::TooLate => return Ok(Err(text!(context.locale, "desk-nothing-due"))),
        Attempt::TooManyCards(_) => {
            return Ok(Err(text!(context.locale, "desk-too-many-cards")));
        }
    }
    let is_processing = |payment: &contracts::payments::Payment| {
        payment.status == PaymentStatus::Processing && payment.failure.is_none()
    };
    let payment =
        card::settled(context, call, reservation, is_processing).await?.ok_or(PageError::NotFound)?;
    Ok(match (payment.status, &payment.failure) {
        (_, Some(failure)) => Err(text!(locale, card::failure_text(&failure.code).0)),
        (PaymentStatus::RequiresAction, _) => {
            card::abandon(context, call, reservation).await?;
            Err(text!(context.locale, "desk-card-needs-authentication"))
        }
        (PaymentStatus::Processing, _) => Ok(text!(context.locale, "desk-slow-answer")),
        _ => {
            await_report(context, call, &opened.reservation, payment.id).await?;
            Ok(text!(context.locale, "desk-payment-recorded", amount = money(locale, amount)))
        }
    })
}
