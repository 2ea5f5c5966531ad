//! The page between submitting a payment and its result: waits for the bank, redirects to 3-D Secure, and reloads
//! itself, with or without JavaScript.

use std::time::Duration;

use contracts::payments::{GuestReturned, Payment, PaymentStatus};
use contracts::reservations::{Awaited, GetReservation, Reservation, is_web_url};
use group::Call;
use poem::{Response, handler};
use serde::Serialize;

use super::lookup::OpenedBooking;
use super::{card, confirm, hosted};
use crate::kit::{Fields, PageContext, PageError, template, text};

/// How often the page reloads itself, in seconds.
const RELOAD_SECS: u32 = 3;

/// How often, and at which interval, the reservation is polled until it has the result of the payment.
const CONFIRMATION_POLLS: u32 = 10;
const CONFIRMATION_POLL_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Serialize)]
struct BankPage {
    href: String,
    /// The page of the guest's bank.
    url: String,
    is_back: bool,
    saves_card: bool,
}
template!(BankPage, "site/bank.html");

#[derive(Serialize)]
struct WaitingPage<'a> {
    seconds: u32,
    again_href: &'a str,
}
template!(WaitingPage<'_>, "site/waiting.html");

#[handler]
pub(super) async fn paying(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let opened = hosted::open(&mut context, &Fields::default()).await?;
    let (id, call, booking) = (opened.reservation.id, opened.call.clone(), opened.href());
    // Later payments of the booking are not those of the hosted page.
    if opened.is_hosted_and_over() {
        return Ok(context.redirect(&booking));
    }
    let is_back = fields.has("back");
    let mut payment = card::settled(&context, &call, id, is_processing).await?;
    if is_back
        && let Some(waiting) =
            payment.as_ref().filter(|payment| payment.status == PaymentStatus::RequiresAction)
    {
        context.attempt(&call, GuestReturned { payment: waiting.id }).await?.ok();
        payment = card::settled(&context, &call, id, |payment| payment.is_open()).await?;
    }
    let Some(payment) = payment else { return Ok(context.redirect(&booking)) };
    let saves_card = opened.reservation.awaited() == Some(Awaited::Card);
    let again = format!("{booking}/paying");
    match payment.status {
        // Includes a mistaken capture: it is refunded, and another attempt is allowed.
        _ if payment.failure.is_some() => Ok(context.redirect(&next_attempt(&opened, &payment))),
        PaymentStatus::Failed => Ok(context.redirect(&next_attempt(&opened, &payment))),
        PaymentStatus::PartiallyRefunded | PaymentStatus::Refunded => Ok(context.redirect(&booking)),
        // The reservation gets the result by an event shortly after.
        PaymentStatus::Succeeded => match with_result(&context, &call, &payment).await? {
            Some(_) if opened.hosted_at.is_some() => Ok(context.redirect(&booking)),
            Some(reservation) => Ok(context.redirect(&confirm::next_step(&reservation))),
            None => wait(&mut context, &again, 1, saves_card),
        },
        PaymentStatus::Processing => wait(&mut context, &again, RELOAD_SECS, saves_card),
        PaymentStatus::RequiresAction => match payment.redirect_url.filter(|url| is_web_url(url)) {
            Some(url) => {
                let title = if saves_card { "bank-card-title" } else { "bank-title" };
                context.show_form(
                    &text!(context.locale, title),
                    &BankPage { href: booking, url, is_back, saves_card },
                )
            }
            None => wait(&mut context, &format!("{again}?back=1"), RELOAD_SECS, saves_card),
        },
    }
}

/// Abandons the payment: the guest wants to use another card.
#[handler]
pub(super) async fn cancel(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = hosted::open(&mut context, &Fields::default()).await?;
    let (id, booking) = (opened.reservation.id, opened.href());
    if opened.is_hosted_and_over() {
        return Ok(context.redirect(&booking));
    }
    let payment = card::abandon(&context, &opened.call, id).await?;
    match payment {
        // The bank has not answered yet, or the card was charged before.
        Some(payment) if payment.failure.is_none() => Ok(context.redirect(&format!("{booking}/paying"))),
        Some(payment) => Ok(context.redirect(&next_attempt(&opened, &payment))),
        None => Ok(context.redirect(&format!("{booking}/pay"))),
    }
}

fn is_processing(payment: &Payment) -> bool {
    payment.status == PaymentStatus::Processing && payment.failure.is_none()
}

/// The page on which a payment that has failed is tried again.
fn next_attempt(opened: &OpenedBooking, failed: &Payment) -> String {
    let reservation = &opened.reservation;
    let is_of_change =
        reservation.pending_change().is_some() || reservation.changes.payment == Some(failed.id);
    let page = if reservation.was_confirmed() && !is_of_change { "balance?failed=1" } else { "pay" };
    format!("{}/{page}", opened.href())
}

/// Polls the reservation until the payment is no longer open there. `None` if that takes longer.
async fn with_result(
    context: &PageContext,
    call: &Call,
    payment: &Payment,
) -> Result<Option<Reservation>, PageError> {
    for _ in 0..CONFIRMATION_POLLS {
        let request = GetReservation { reservation: payment.reservation };
        let reservation = context.client().call(call, request).await?;
        if reservation.open_payment != Some(payment.id) {
            return Ok(Some(reservation));
        }
        tokio::time::sleep(CONFIRMATION_POLL_INTERVAL).await;
    }
    Ok(None)
}

fn wait(
    context: &mut PageContext,
    again: &str,
    seconds: u32,
    saves_card: bool,
) -> Result<Response, PageError> {
    let title = text!(context.locale, if saves_card { "paying-card-title" } else { "paying-title" });
    context.show(&title, &WaitingPage { seconds, again_href: again })
}
