//! A booking: its number, price and terms, next steps, and the cancellation deadline.

use contracts::payments::{ListReservationPayments, Payment};
use contracts::reservations::{
    Awaited, BookingNumber, CancelledBy, Guest, Payer, RefundStatus, Reservation, Status, StayChange,
};
use poem::{Response, handler};
use serde::Serialize;

use super::lookup::{self, OpenedBooking, Visitor};
use super::{balance, booked_rooms, change, check_in, confirm, review, timeline};
use crate::kit::{Fields, Locale, PageContext, PageError, format, template, text};
use crate::parts::countdown::{self, Countdown};
use crate::parts::schedule::Schedule;
use crate::parts::view::{HotelView, StaySummary};
use crate::parts::{folio, prose, terms};

#[derive(Serialize)]
struct BookingPage<'a> {
    href: String,
    /// `?key=…` if the page was opened with the secret link, for links that work without cookies.
    query: String,
    state: State,
    status: StatusLabel,
    stay: StaySummary,
    number: String,
    guest: &'a Guest,
    dial: Option<String>,
    reference: Option<&'a str>,
    requests: Option<&'a str>,
    arrival: Option<String>,
    invoice: Option<String>,
    hold: Option<Countdown>,
    refund: String,
    next: Vec<String>,
    timeline: Vec<timeline::EventLine>,
    balance: Option<balance::Balance>,
    rooms: booked_rooms::BookedRooms,
    review: Option<review::ReviewCard>,
    folio: Option<folio::FolioView>,
    files: Vec<FileLink>,
    qr_key: Option<String>,
    cancellation_terms: Option<String>,
    visitor: Visitor,
    can_add_address: bool,
    can_register: bool,
    is_registered: bool,
    was_confirmed: bool,
    can_change: bool,
    change_waits: bool,
    can_cancel: bool,
    is_option: bool,
}
template!(BookingPage<'_>, "site/booking.html");

/// The first thing that the visitor sees: the booking's status in words, and the next step.
#[derive(Serialize)]
struct State {
    tone: &'static str,
    icon: &'static str,
    title: String,
    text: String,
    primary: Option<NextStep>,
}

#[derive(Serialize)]
struct NextStep {
    href: String,
    label: String,
}

/// The key of the message for a booking's status, and the CSS class of its pill.
#[derive(Serialize)]
pub(super) struct StatusLabel {
    pub key: &'static str,
    pub pill: &'static str,
}

#[derive(Serialize)]
struct FileLink {
    /// Below the booking's path.
    path: String,
    icon: &'static str,
    label: String,
}

/// A short form of the secret link.
#[handler]
pub(super) async fn short(mut context: PageContext) -> Result<Response, PageError> {
    let tag: String = context.param("tag")?;
    let opened = lookup::open(&mut context, &tag).await?;
    context.save_session();
    Ok(context.redirect(&format!("/bookings/{}?key={tag}", opened.reservation.id)))
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let (key, opened) = (lookup::key(&fields), lookup::booking(&mut context, &fields).await?);
    let query = if key.is_empty() { String::new() } else { format!("?key={}", crate::kit::escape(&key)) };
    let (booking, visitor, locale, now) =
        (&opened.reservation, opened.visitor, context.locale, context.hotel_now);
    let hotel = lookup::hotel(&mut context, booking.hotel).await?;
    let (change, guest) = (booking.pending_change(), &booking.guest);
    let (is_staff, is_held) = (visitor == Visitor::Staff, booking.status() == Status::Held);
    let link = opened.link().filter(|_| booking.status().takes_rooms() && !is_held);
    let view = BookingPage {
        href: opened.href(),
        state: match change {
            _ if is_staff => staff_state(locale, booking),
            Some(change) => change_state(locale, booking, change),
            None => state(&context, booking, &hotel),
        },
        status: status_label(booking),
        stay: StaySummary::booked(booking, &hotel, locale, now).without_paid_taxes(booking),
        number: BookingNumber::from(booking.id).to_string(),
        guest,
        dial: guest.phone.as_deref().map(format::dialled),
        reference: booking.reference.as_deref(),
        requests: booking.requests.as_deref(),
        arrival: booking.details.arrival.map(|time| format::time(locale, time)),
        invoice: booking.details.invoice.as_ref().map(prose::invoice_text),
        hold: countdown::of_booking(&context, booking, "hold-room-expired"),
        refund: refund(locale, booking),
        next: if is_staff { Vec::new() } else { next(&context, booking, &hotel) },
        timeline: timeline::view(locale, booking),
        balance: balance::card(&context, booking, visitor),
        rooms: booked_rooms::view(&context, booking, &hotel, visitor),
        review: review::card(&context, &opened, &hotel).await,
        folio: folio::view(locale, booking, &hotel.profile.translations),
        files: files(locale, booking, &payments(&context, &opened).await, &query),
        query,
        qr_key: link.map(|link| context.site.tag(link)),
        cancellation_terms: cancellation_terms(&context, booking, &hotel),
        visitor,
        can_add_address: super::invoice_address::is_open(booking) && !is_staff,
        can_register: check_in::is_open(booking) && !is_staff,
        is_registered: booking.unregistered_stay().is_none(),
        was_confirmed: booking.was_confirmed(),
        can_change: change::can_change(booking, visitor, now),
        change_waits: change.is_some(),
        can_cancel: booking.guest_can_cancel_at(now),
        is_option: booking.open_option().is_some(),
    };
    context.show_form(&view.state.title, &view)
}

pub(super) fn status_label(reservation: &Reservation) -> StatusLabel {
    let (key, pill) = match reservation.status() {
        Status::Held if reservation.due_now() == 0 || reservation.option_until.is_some() => {
            ("booking-unconfirmed", "heed")
        }
        Status::Held => ("booking-held", "heed"),
        Status::Confirmed => ("booking-confirmed", "good"),
        Status::CheckedIn => ("booking-checked-in", "good"),
        Status::CheckedOut => ("booking-checked-out", ""),
        Status::Expired => ("booking-expired", ""),
        Status::Cancelled => ("booking-cancelled", "bad"),
        Status::NoShow => ("booking-no-show", "bad"),
    };
    StatusLabel { key, pill }
}

/// The state while a change waits for its payment.
fn change_state(locale: Locale, reservation: &Reservation, change: &StayChange) -> State {
    let (stay, day) = (change.quote.stay, |date| format::day(locale, date));
    let text = text!(locale, "change-unpaid-text", from = day(stay.check_in()), to = day(stay.check_out()));
    let amount = format::amount(locale, change.payable, change.quote.currency);
    let pay = NextStep {
        href: format!("/bookings/{}/pay", reservation.id),
        label: text!(locale, "pay-amount", amount = amount),
    };
    State { tone: "heed", icon: "clock", title: text!(locale, "change-unpaid"), text, primary: Some(pay) }
}

fn state(context: &PageContext, reservation: &Reservation, hotel: &HotelView) -> State {
    let locale = context.locale;
    let booking = format!("/bookings/{}", reservation.id);
    let (city, email) = (&hotel.city, &reservation.guest.email);
    let search = || {
        let label = text!(locale, "booking-find-room");
        Some(NextStep { href: format!("/hotels/{}", reservation.hotel), label })
    };
    let due = reservation.totals().due_for_stay;
    let booked = || text!(locale, "booking-booked", city = city);
    let is_all_at_hotel = || Schedule::of_booking(reservation, context.hotel_now).is_all_at_hotel();
    let come_again = || text!(locale, "booking-come-again", city = city);
    let (tone, icon, title, text, primary) = match (reservation.status(), reservation.open_payment) {
        (Status::Held, Some(_)) => {
            let label = text!(locale, "booking-paying-check");
            let check = NextStep { href: format!("{booking}/paying?back=1"), label };
            let text = text!(locale, "booking-paying-text");
            ("heed", "clock", text!(locale, "booking-paying"), text, Some(check))
        }
        (Status::Held, _) => {
            let (text, label) = held_texts(locale, reservation);
            let title = if reservation.option_until.is_some() { "offer-title" } else { "booking-unpaid" };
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
            let amount = format::amount(locale, due, reservation.currency);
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
            let key = if reservation.first_payment().is_some() {
                "booking-paid-late"
            } else if reservation.due_now() == 0 || reservation.option_until.is_some() {
                "booking-hold-unconfirmed-text"
            } else {
                "booking-hold-expired-text"
            };
            ("heed", "clock", text!(locale, "booking-hold-expired"), text!(locale, key), search())
        }
        (Status::Cancelled, _) => {
            let text = cancelled_text(locale, reservation);
            ("bad", "cross", text!(locale, "booking-is-cancelled"), text, search())
        }
        (Status::NoShow, _) => {
            ("bad", "cross", text!(locale, "booking-missed"), text!(locale, "booking-missed-text"), None)
        }
    };
    State { tone, icon, title, text, primary }
}

/// The step that confirms a hold, and the label of its button.
fn held_texts(locale: Locale, hold: &Reservation) -> (String, String) {
    if let Some(until) = hold.option_until {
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
        Some(Awaited::Payment) | None => {
            let amount = format::amount(locale, hold.due_now(), hold.currency);
            (text!(locale, "booking-unpaid-text"), text!(locale, "pay-amount", amount = amount))
        }
    }
}

/// Whether the check-out day has begun at the hotel.
fn is_over(context: &PageContext, reservation: &Reservation, hotel: &HotelView) -> bool {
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
    let title = text!(locale, "staff-title", guest = &reservation.guest.name);
    let href = format!("/desk/{}/bookings/{}", reservation.hotel, reservation.id);
    let primary = Some(NextStep { href, label: text!(locale, "staff-desk") });
    State { tone, icon, title, text: text!(locale, key), primary }
}

/// Who cancelled, and the fee that the hotel keeps.
fn cancelled_text(locale: Locale, reservation: &Reservation) -> String {
    let by_hotel = reservation.cancelled_by() == Some(CancelledBy::Hotel);
    let who = match reservation.cancelled_by() {
        Some(CancelledBy::Hotel) => Some(text!(locale, "cancelled-by-hotel")),
        Some(CancelledBy::Partner) => Some(text!(locale, "cancelled-by-partner")),
        Some(CancelledBy::Guest) | None => None,
    };
    let kept = || format::amount(locale, reservation.paid(), reservation.currency);
    let fee = reservation.booker_totals().charges;
    let what = if reservation.is_on_credit() && fee > 0 {
        let fee = format::amount(locale, fee, reservation.currency);
        text!(locale, "cancelled-fee", fee = fee)
    } else if reservation.first_payment().is_none() {
        text!(locale, "cancelled-not-charged")
    } else if reservation.paid() == 0 {
        text!(locale, "cancelled-refunded")
    } else if by_hotel {
        text!(locale, "cancelled-kept-by-hotel", kept = kept())
    } else {
        text!(locale, "cancelled-kept", kept = kept())
    };
    who.into_iter().chain([what]).collect::<Vec<_>>().join(" ")
}

fn refund(locale: Locale, reservation: &Reservation) -> String {
    let own = reservation.without_paying_guests();
    let deferred = own.deferred_refund();
    let refunds = own.refunds().map(|refund| match refund.status {
        RefundStatus::Pending => ("refund-pending", refund.amount - deferred),
        RefundStatus::Succeeded => ("refund-done", refund.amount),
        RefundStatus::DueAtHotel => ("refund-owed", refund.amount),
        RefundStatus::Failed => ("refund-failed", refund.amount),
    });
    let refunds = refunds.chain([("refund-at-day-end", deferred)]).filter(|(_, sum)| *sum > 0);
    let sentences =
        refunds.map(|(key, sum)| text!(locale, key, amount = format::amount(locale, sum, own.currency)));
    locale.language.join_sentences(&sentences.collect::<Vec<_>>())
}

fn next(context: &PageContext, reservation: &Reservation, hotel: &HotelView) -> Vec<String> {
    let locale = context.locale;
    if reservation.status() != Status::Confirmed || is_over(context, reservation, hotel) {
        return Vec::new();
    }
    let received =
        if reservation.requests.is_some() { "booking-next-hotel-requests" } else { "booking-next-hotel" };
    let time = format::time(locale, hotel.profile.times.check_in);
    let mut next = vec![
        text!(locale, "booking-next-mail", email = &reservation.guest.email),
        text!(locale, received, hotel = &hotel.profile.name),
        text!(locale, "booking-next-arrival", time = time, place = hotel.place()),
    ];
    next.extend(hotel.profile.phone.as_ref().map(|phone| text!(locale, "booking-next-phone", phone = phone)));
    next
}

/// The payments, the oldest first. The page is shown without them while `payments` is unavailable.
async fn payments(context: &PageContext, opened: &OpenedBooking) -> Vec<Payment> {
    if opened.reservation.payments.is_empty() {
        return Vec::new();
    }
    let request = ListReservationPayments { reservation: opened.reservation.id };
    let mut payments = context.client().call(&opened.call, request).await.unwrap_or_default();
    payments.reverse();
    payments
}

fn files(locale: Locale, reservation: &Reservation, payments: &[Payment], query: &str) -> Vec<FileLink> {
    let file = |name: &str, icon, label: String| FileLink { path: format!("{name}{query}"), icon, label };
    let mut files = Vec::new();
    if reservation.status() == Status::Cancelled && reservation.was_confirmed() {
        files.push(file("confirmation.pdf", "paper", text!(locale, "booking-cancellation-file")));
    }
    if matches!(reservation.status(), Status::Confirmed | Status::CheckedIn | Status::CheckedOut) {
        files.push(file("confirmation.pdf", "paper", text!(locale, "booking-confirmation-file")));
        files.push(file("calendar.ics", "calendar", text!(locale, "booking-calendar-file")));
    }
    // The documents of other guests are theirs.
    let is_own = |id| reservation.payments.iter().all(|known| known.id != id || known.payer == Payer::Booker);
    let payments: Vec<_> = payments.iter().filter(|payment| is_own(payment.id)).collect();
    // The receipt of an imported payment is on the other server.
    let has_receipt = |id| payments.iter().all(|known| known.id != id || known.receipt_number.is_some());
    let first = reservation.first_payment().filter(|id| is_own(*id) && has_receipt(*id));
    let label = text!(locale, "booking-receipt-file");
    if first.is_some() {
        files.insert(files.len().min(1), file("receipt.pdf", "sum", label.clone()));
    }
    let later = payments.iter().filter(|payment| Some(payment.id) != first);
    for number in later.filter_map(|payment| payment.receipt_number.as_ref()) {
        let path = format!("receipt.pdf{query}{}number={number}", if query.is_empty() { '?' } else { '&' });
        files.push(FileLink { path, icon: "sum", label: format!("{label} {number}") });
    }
    let mut credit_notes: Vec<_> =
        payments.iter().flat_map(|payment| &payment.credit_notes).map(|note| &note.number).collect();
    credit_notes.sort();
    for number in credit_notes {
        let label = text!(locale, "booking-refund-receipt-file", number = number);
        files.push(file(&format!("credit-notes/{number}.pdf"), "sum", label));
    }
    for invoiced in
        reservation.invoices.iter().filter(|one| reservation.payer_of_invoice(one) == Payer::Booker)
    {
        let note = invoiced.credit_note.iter().map(|note| (note, "booking-credit-note-file"));
        for (document, key) in std::iter::once((&invoiced.invoice, "booking-invoice-file")).chain(note) {
            let label = text!(locale, key, number = &document.number);
            files.push(file(&format!("invoices/{}.pdf", document.id), "sum", label));
        }
    }
    files
}

fn cancellation_terms(context: &PageContext, booking: &Reservation, hotel: &HotelView) -> Option<String> {
    let locale = context.locale;
    match (booking.guest_can_cancel_at(context.hotel_now), booking.status()) {
        (true, Status::Held) if booking.option_until.is_none() => Some(text!(locale, "booking-release-free")),
        (true, _) => Some(terms::of_booking(booking, locale, context.hotel_now)),
        (false, Status::Confirmed) if !is_over(context, booking, hotel) => {
            Some(text!(locale, "refused-late-cancellation"))
        }
        (false, _) => None,
    }
}
