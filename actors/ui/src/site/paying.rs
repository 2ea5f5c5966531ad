//! The page between submitting a payment and its result: waits for the bank, redirects to 3-D Secure, and reloads
//! itself, with or without JavaScript.

use contracts::payments::{GuestReturned, Payment, PaymentStatus};
use contracts::reservations::{Awaited, GetReservation, TimelineEvent, is_web_url};
use poem::{Response, handler};
use serde::Serialize;

use super::lookup::OpenedBooking;
use super::{card, confirm, hosted};
use crate::kit::{Fields, PageContext, PageError, format, template, text};

/// How often the page reloads itself, in seconds.
const RELOAD_SECS: u32 = 3;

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
    let (id, call) = (opened.reservation.id, &opened.call);
    let booking = opened.href();
    // Later payments of the booking are not those of the hosted page.
    if opened.is_hosted_and_over() {
        return Ok(context.redirect(&booking));
    }
    let is_back = fields.has("back");
    let mut payment = card::latest(&context, call, id).await?;
    if is_back
        && let Some(waiting) =
            payment.as_ref().filter(|payment| payment.status == PaymentStatus::RequiresAction)
    {
        context.attempt(call, GuestReturned { payment: waiting.id }).await?.ok();
        payment = card::settled(&context, call, id).await?;
    }
    let saves_card = opened.reservation.awaited() == Some(Awaited::Card);
    let again = format!("{booking}/paying");
    let mut reservation = opened.reservation.clone();
    if let Some(ended) =
        payment.as_ref().filter(|one| !one.is_open() && reservation.dues.open_payment == Some(one.id))
    {
        card::await_applied(&context, call, ended).await;
        reservation = context.client().call(call, GetReservation { reservation: id }).await?;
    }
    // A new payment is on its way to payments, or a result to reservations.
    if reservation.dues.open_payment.is_some() && !payment.as_ref().is_some_and(Payment::is_open) {
        return wait(&mut context, &again, 1, saves_card);
    }
    let Some(payment) = payment else { return Ok(context.redirect(&booking)) };
    let next = match payment.status {
        // Includes a mistaken capture: it is refunded, and another attempt is allowed.
        _ if payment.failure.is_some() => next_attempt(&opened, &payment),
        PaymentStatus::Failed => next_attempt(&opened, &payment),
        PaymentStatus::PartiallyRefunded | PaymentStatus::Refunded | PaymentStatus::Voided => booking,
        PaymentStatus::Succeeded if opened.hosted_at.is_some() => booking,
        PaymentStatus::Succeeded => {
            let locale = context.locale;
            let is_change =
                reservation.changes.latest.as_ref().is_some_and(|made| made.payment == Some(payment.id));
            // The head of the booking's page reports only the payment that has confirmed it, and an empty message gives it the focus.
            let is_later =
                reservation.time_of(TimelineEvent::Confirmed).is_some_and(|at| at < payment.created_at);
            let paid = payment.amount.filter(|paid| (is_change || is_later) && paid.amount > 0);
            let received =
                paid.map(|paid| text!(locale, "paying-received", amount = format::money(locale, paid)));
            let sentences: Vec<_> =
                is_change.then(|| text!(locale, "change-done")).into_iter().chain(received).collect();
            context.flash("", locale.language.join_sentences(&sentences));
            confirm::next_step(&reservation)
        }
        PaymentStatus::Processing => return wait(&mut context, &again, RELOAD_SECS, saves_card),
        PaymentStatus::RequiresAction => {
            let Some(url) = payment.redirect_url.filter(|url| is_web_url(url)) else {
                return wait(&mut context, &format!("{again}?back=1"), RELOAD_SECS, saves_card);
            };
            let title = text!(context.locale, if saves_card { "bank-card-title" } else { "bank-title" });
            return context.show_form(&title, &BankPage { href: booking, url, is_back, saves_card });
        }
    };
    Ok(context.redirect(&next))
}

/// Abandons the payment: the guest wants to use another card.
#[handler]
pub(super) async fn cancel(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = hosted::open(&mut context, &Fields::default()).await?;
    let id = opened.reservation.id;
    let booking = opened.href();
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

/// The page on which a payment that has failed is tried again.
fn next_attempt(opened: &OpenedBooking, failed: &Payment) -> String {
    let reservation = &opened.reservation;
    let is_of_change =
        reservation.pending_change().is_some() || reservation.changes.payment == Some(failed.id);
    let page = if reservation.was_confirmed() && !is_of_change { "balance?failed=1" } else { "pay" };
    format!("{}/{page}", opened.href())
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
