//! The head of a booking's page: its status in words, and the guest's next step.

use contracts::reservations::{Awaited, CancelledBy, Reservation, Status, StayChange};
use domain::Money;
use serde::Serialize;

use super::balance::Balance;
use super::lookup::{OpenedBooking, Visitor};
use super::review::ReviewCard;
use super::{check_in, confirm};
use crate::kit::{Locale, PageContext, format, text};
use crate::parts::card::pay_label;
use crate::parts::schedule::Schedule;
use crate::parts::view::HotelView;

/// The first thing that the visitor sees: the booking's status in words, and the next step.
#[derive(Serialize)]
pub(super) struct State {
    tone: &'static str,
    icon: &'static str,
    pub title: String,
    text: String,
    primary: Option<NextStep>,
}

#[derive(Serialize)]
struct NextStep {
    href: String,
    label: String,
}

impl State {
    pub fn new(
        context: &PageContext,
        opened: &OpenedBooking,
        hotel: &HotelView,
        balance: Option<&Balance>,
        review: Option<&ReviewCard>,
    ) -> Self {
        let locale = context.locale;
        let booking = &opened.reservation;
        if opened.visitor == Visitor::Staff {
            return staff_state(locale, booking);
        }
        if let Some(change) = booking.pending_change() {
            return change_state(locale, booking, change);
        }
        let step = |page: &str, label| NextStep { href: format!("{}/{page}", opened.href()), label };
        let is_due = booking.deposit_due() > 0 || booking.status() == Status::CheckedOut;
        let pay =
            balance.filter(|balance| is_due || balance.reason.is_some()).and_then(|balance| balance.pay);
        let pay = pay.map(|amount| step("balance", pay_label(locale, amount)));
        let review = review
            .filter(|review| review.status.is_none())
            .map(|_| step("review", text!(locale, "review-write")));
        let register = (check_in::is_open(booking) && booking.unregistered_stay().is_some())
            .then(|| step("check-in", text!(locale, "register-start")));
        let state = state(context, booking, hotel);
        Self { primary: pay.or(review).or(state.primary).or(register), ..state }
    }
}

/// The state while a change waits for its payment.
fn change_state(locale: Locale, reservation: &Reservation, change: &StayChange) -> State {
    let stay = change.quote.stay;
    let day = |date| format::day(locale, date);
    let text = text!(locale, "change-unpaid-text", from = day(stay.check_in()), to = day(stay.check_out()));
    let label = pay_label(locale, Money::new(change.payable, change.quote.currency));
    let pay = NextStep { href: format!("/bookings/{}/pay", reservation.id), label };
    State { tone: "heed", icon: "clock", title: text!(locale, "change-unpaid"), text, primary: Some(pay) }
}

fn state(context: &PageContext, reservation: &Reservation, hotel: &HotelView) -> State {
    let locale = context.locale;
    let booking = format!("/bookings/{}", reservation.id);
    let city = &hotel.city;
    let email = reservation.booker.guest.email.as_deref().unwrap_or_default();
    let search = || {
        let label = text!(locale, "booking-find-room");
        Some(NextStep { href: format!("/hotels/{}", reservation.hotel), label })
    };
    let due = reservation.totals().due_for_stay;
    let booked = || text!(locale, "booking-booked", city = city);
    let is_all_at_hotel = || Schedule::of_booking(reservation, context.hotel_now).is_all_at_hotel();
    let come_again = || text!(locale, "booking-come-again", city = city);
    let (tone, icon, title, text, primary) = match (reservation.status(), reservation.dues.open_payment) {
        (Status::Held, Some(_)) => {
            let label = text!(locale, "booking-paying-check");
            let check = NextStep { href: format!("{booking}/paying?back=1"), label };
            let text = text!(locale, "booking-paying-text");
            ("heed", "clock", text!(locale, "booking-paying"), text, Some(check))
        }
        (Status::Held, _) => {
            let (text, label) = held_texts(locale, reservation);
            let title =
                if reservation.terms.option_until.is_some() { "offer-title" } else { "booking-unpaid" };
            let next = NextStep { href: confirm::next_step(reservation), label };
            ("heed", "clock", text!(locale, title), text, Some(next))
        }
        (Status::Confirmed, _) if is_over(context, reservation, hotel) => {
            ("", "check", text!(locale, "booking-over"), come_again(), search())
        }
        (Status::Confirmed, _) if !is_all_at_hotel() || reservation.company_total() > 0 => {
            ("", "check", booked(), text!(locale, "booking-booked-later", email = email), None)
        }
        (Status::Confirmed, _) if due > 0 => {
            let amount = format::amount(locale, reservation.booker_totals().due, reservation.currency);
            ("", "check", booked(), text!(locale, "booking-booked-due", amount = amount), None)
        }
        (Status::Confirmed, _) => {
            let is_free = reservation.booked_total() == 0;
            let key = if is_free { "booking-booked-free" } else { "booking-booked-paid" };
            ("", "check", booked(), text!(locale, key, email = email), None)
        }
        (Status::CheckedIn, _) => {
            let title = text!(locale, "booking-welcome", hotel = &hotel.profile.name);
            ("", "key", title, text!(locale, "booking-welcome-text"), None)
        }
        (Status::CheckedOut, _)
            if reservation.departure() < reservation.standing_quote().stay.check_out() =>
        {
            let date = format::day(locale, reservation.departure());
            let text = text!(locale, "booking-left-early", date = date, city = city);
            ("", "check", text!(locale, "booking-thanks"), text, search())
        }
        (Status::CheckedOut, _) => ("", "check", text!(locale, "booking-thanks"), come_again(), search()),
        (Status::Expired, _) => {
            let key = expiry_message(reservation);
            ("heed", "clock", text!(locale, "booking-hold-expired"), text!(locale, key), search())
        }
        (Status::Cancelled, _) => {
            let text = match reservation.cancelled_by() {
                Some(CancelledBy::Hotel) => text!(locale, "cancelled-by-hotel"),
                Some(CancelledBy::Partner) => text!(locale, "cancelled-by-partner"),
                Some(CancelledBy::Guest) | None => String::new(),
            };
            ("bad", "cross", text!(locale, "booking-is-cancelled"), text, search())
        }
        (Status::NoShow, _) => {
            ("bad", "cross", text!(locale, "booking-missed"), text!(locale, "booking-missed-text"), None)
        }
    };
    State { tone, icon, title, text, primary }
}

/// The key of the message that says what an expired hold has cost.
pub(super) fn expiry_message(hold: &Reservation) -> &'static str {
    match (hold.first_payment(), hold.dues.open_payment) {
        (Some(_), _) => "booking-paid-late",
        (None, Some(_)) if hold.due_now() > 0 => "booking-hold-expired-text",
        (None, _) => "booking-hold-unconfirmed-text",
    }
}

/// The step that confirms a hold, and the label of its button.
fn held_texts(locale: Locale, hold: &Reservation) -> (String, String) {
    if let Some(until) = hold.terms.option_until {
        return (
            text!(locale, "offer-text", date = format::day(locale, until)),
            text!(locale, "offer-accept"),
        );
    }
    match hold.awaited() {
        Some(Awaited::Card) => (text!(locale, "booking-needs-card"), text!(locale, "pay-card-title")),
        Some(Awaited::EmailCode | Awaited::Confirmation) => {
            (text!(locale, "booking-needs-confirmation"), text!(locale, "confirm-title"))
        }
        Some(Awaited::Payment) | None => (
            text!(locale, "booking-unpaid-text"),
            pay_label(locale, Money::new(hold.due_now(), hold.currency)),
        ),
    }
}

/// Whether the check-out day has begun at the hotel.
pub(super) fn is_over(context: &PageContext, reservation: &Reservation, hotel: &HotelView) -> bool {
    format::today_in(context.hotel_now, &hotel.profile.time_zone) >= reservation.departure()
}

/// The text that staff see in place of the guest's.
fn staff_state(locale: Locale, reservation: &Reservation) -> State {
    let (tone, icon, key) = match reservation.status() {
        Status::Held => ("heed", "clock", "staff-held"),
        Status::Confirmed if reservation.totals().due_for_stay > 0 => (
            "",
            "check",
            if reservation.is_on_credit() { "staff-confirmed-later" } else { "staff-confirmed-due" },
        ),
        Status::Confirmed => ("", "check", "staff-confirmed"),
        Status::CheckedIn => ("", "key", "staff-checked-in"),
        Status::CheckedOut => ("", "check", "staff-checked-out"),
        Status::Expired => ("heed", "clock", "staff-expired"),
        Status::Cancelled => ("bad", "cross", "staff-cancelled"),
        Status::NoShow => ("bad", "cross", "staff-no-show"),
    };
    let title = text!(locale, "staff-title", guest = &reservation.booker.guest.name);
    let href = format!("/desk/{}/bookings/{}", reservation.hotel, reservation.id);
    let primary = Some(NextStep { href, label: text!(locale, "staff-desk") });
    State { tone, icon, title, text: text!(locale, key), primary }
}
