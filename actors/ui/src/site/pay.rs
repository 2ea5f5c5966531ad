//! Paying for a held booking or giving a card for it, for example after a card was declined, or paying for the change of a booking.

use contracts::payments::Payment;
use contracts::reservations::{Awaited, Reservation, StartPayment, Status, TimelineEvent, UnpaidLimit};
use poem::{Response, handler};
use serde::Serialize;

use super::card::{self, Attempt, CardFields, Due};
use super::expected::{self, Acceptance};
use super::hosted::{self, WayBack};
use super::lookup::{self, OpenedBooking, Visitor};
use super::{change, confirm};
use crate::kit::form::redirect_with_failure;
use crate::kit::format::money;
use crate::kit::{Fields, FormView, PageContext, PageError, template, text};
use crate::parts::countdown::{self, Countdown};
use crate::parts::schedule::{PaymentTerms, Schedule};
use crate::parts::view::StaySummary;

#[derive(Serialize)]
struct PayPage<'a> {
    href: String,
    form: FormView,
    expected: String,
    stay: StaySummary,
    payment: PaymentTerms,
    /// The key of the message that explains why the hold has to be paid.
    limit: Option<&'static str>,
    name: &'a str,
    email: &'a str,
    is_change: bool,
    is_hosted: bool,
    back: Option<WayBack>,
    bank: CardFields,
    /// The label and the value of the button that pays a change with the saved card.
    saved_card: Option<(String, &'static str)>,
    hold: Option<Countdown>,
    enquiry: Option<String>,
}
template!(PayPage<'_>, "site/pay.html");

#[handler]
pub(super) async fn page(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let posted = expected::posted(&context, &fields)?;
    let opened = hosted::open(&mut context, &fields).await?;
    let reservation = &opened.reservation;
    let href = opened.href();
    let locale = context.locale;
    if opened.is_hosted_and_over() {
        return match posted {
            Some(_) => Ok(context.redirect(&href)),
            None => hosted::result(&mut context, reservation).await,
        };
    }
    // A form that is sent again must not pay the balance of the folio. The booking's page says what has happened meanwhile.
    if !takes_card(reservation) {
        if reservation.status() == Status::Expired {
            context.focus_head();
        }
        if posted.is_some_and(|form| form.expected.starts_with(card::EXPECTED_CHANGE))
            && !change::was_made(reservation)
        {
            // A payment that came too late is refunded, which the booking's page shows.
            let latest = card::latest(&context, &opened.call, reservation.id).await?;
            let was_paid = latest
                .is_some_and(|payment| payment.failure.is_none() && is_of_change(reservation, &payment));
            let ended = text!(locale, "change-ended");
            context.flash("heed", if was_paid { ended } else { card::not_charged(locale, ended) });
        }
        return Ok(context.redirect(&confirm::next_step(reservation)));
    }
    let change = reservation.pending_change();
    let due = Due::new(reservation, change);
    let expected = Due::expected(reservation);
    if let Some(form) = posted {
        return submit(&mut context, &opened, due, &expected, form).await;
    }
    let latest = card::latest(&context, &opened.call, reservation.id).await?;
    // Payments decides whether one is open: the event that it has failed may be on its way to reservations.
    if latest.as_ref().is_some_and(Payment::is_open) {
        return Ok(context.redirect(&format!("{href}/paying")));
    }
    let failed = latest.filter(|payment| change.is_none() || is_of_change(reservation, payment));
    let failure = failed.and_then(|payment| payment.failure);
    let hotel = lookup::hotel(&mut context, reservation.hotel).await?;
    let bank = card::form(&context, reservation.hotel).await;
    let due = due.amount;
    let now = context.hotel_now;
    let (stay, schedule) = match change {
        Some(change) => (
            change::stay_to_pay(&context, reservation, change, &hotel),
            Schedule::after(change, reservation, now),
        ),
        None => (
            StaySummary::booked(reservation, &hotel, locale, now),
            Schedule::of_hold(reservation, due.amount),
        ),
    };
    let mut payment = schedule.form(&hotel.profile.name, locale, now);
    if change.is_some() || schedule.is_all_now() {
        (payment.button, payment.agreement) = (card::pay_label(locale, due), None);
    }
    let limit = limit_message(reservation).filter(|_| change.is_none());
    let form = expected::view(&context, &fields, failure.as_ref().map(|failure| &*failure.code));
    let is_own_hold = change.is_none() && opened.hosted_at.is_none() && reservation.open_option().is_none();
    let is_stuck = is_own_hold && (limit.is_some() || form.failure.is_some());
    let saved = reservation.card_for_change(opened.visitor == Visitor::Owner);
    let saved_card = saved.filter(|_| opened.visitor != Visitor::Staff).map(|saved| {
        let label = text!(locale, "pay-with-saved-card", amount = money(locale, due), card = &saved.label);
        (label, StartPayment::SAVED_CARD)
    });
    let view = PayPage {
        href,
        form,
        enquiry: is_stuck.then(|| super::enquiry::of_hold(&context, reservation)),
        expected,
        stay,
        payment,
        limit,
        name: &reservation.booker.guest.name,
        email: reservation.booker.guest.email.as_deref().unwrap_or_default(),
        is_change: change.is_some(),
        is_hosted: opened.hosted_at.is_some(),
        back: opened.hosted_at.as_ref().and_then(|_| hosted::way_back(reservation)),
        bank,
        saved_card,
        hold: countdown::of_booking(&context, reservation, "hold-room-expired-unpaid"),
    };
    context.show_form(&text!(locale, if due.amount == 0 { "pay-card-title" } else { "pay-title" }), &view)
}

/// Starts the payment of a posted form, if its page has shown the `expected` amounts.
pub(super) async fn submit(
    context: &mut PageContext,
    opened: &OpenedBooking,
    due: Due,
    expected: &str,
    form: Acceptance,
) -> Result<Response, PageError> {
    if form.expected != expected {
        return Ok(expected::retry(context, "pay-changed", "pay-changed-text"));
    }
    let address = context.path().to_owned();
    let locale = context.locale;
    let card = match card::token(locale, &form.payment_method) {
        Ok(card) => card,
        Err(why) => return Ok(redirect_with_failure(context, &address, &why, "")),
    };
    Ok(match card::start(context, &opened.call, &opened.href(), due, card, &form.once).await? {
        Attempt::AmountChanged => card::amount_changed(context, &address),
        Attempt::Started(_) | Attempt::OtherOpen => context.redirect(&format!("{}/paying", opened.href())),
        Attempt::BadCard => card::refused(context, &address),
        Attempt::TooManyCards(advice) if takes_card(&opened.reservation) => {
            redirect_with_failure(context, &address, &text!(locale, "pay-many-cards"), &advice)
        }
        Attempt::TooManyCards(_) => expected::retry(context, "pay-many-cards", "balance-many-cards"),
        Attempt::TooLate => context.redirect(&opened.href()),
    })
}

/// The key of the message that explains why a hold needs more than the terms of its rate.
pub(super) fn limit_message(hold: &Reservation) -> Option<&'static str> {
    hold.terms.unpaid_limit.map(|limit| match limit {
        UnpaidLimit::OfHotel => "pay-limit-of-hotel",
        UnpaidLimit::OfGuest => "pay-limit-of-guest",
    })
}

/// Whether a card is the next step. A hold whose codes are used up can still be paid.
fn takes_card(reservation: &Reservation) -> bool {
    let is_locked_out =
        reservation.awaited() == Some(Awaited::EmailCode) && reservation.booker.email_check.is_used_up();
    reservation.awaits_card() || is_locked_out || reservation.pending_change().is_some()
}

/// Whether a payment was started since the change was requested. An earlier one that failed does not concern it.
fn is_of_change(reservation: &Reservation, payment: &Payment) -> bool {
    reservation.time_of(TimelineEvent::ChangeHeld).is_some_and(|at| payment.created_at >= at)
}
