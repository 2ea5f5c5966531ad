//! A booking: its number, price and terms, next steps, and the cancellation deadline.

use contracts::payments::{ListReservationPayments, Payment};
use contracts::reservations::{Awaited, BookingNumber, CancelledBy, RefundStatus, Reservation, Status};
use domain::Money;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::checkout::countdown;
use super::lookup::{self, OpenedBooking, Visitor};
use super::{balance, booked_rooms, change, confirm, details, links, review, timeline};
use crate::kit::format::{self, money};
use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::schedule::Schedule;
use crate::parts::terms;
use crate::parts::view::{HotelView, StaySummary};

/// A short form of the secret link.
#[handler]
pub(super) async fn short(
    mut context: PageContext,
    Path((id, tag)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &id, &tag).await?;
    context.save_session();
    Ok(context.redirect(&format!("/bookings/{}?key={tag}", opened.reservation.id)))
}

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let key = fields.get("key").to_owned();
    let opened = lookup::booking(&mut context, &id, &key).await?;
    let payments = payments(&context, &opened).await;
    let change = opened.reservation.pending_change().cloned();
    let hotel = lookup::hotel(&mut context, opened.reservation.hotel).await?;
    let review = review::card(&context, &opened, &hotel).await;
    let (link, visitor, reservation) = (opened.link(), opened.visitor, opened.reservation);
    let is_staff = visitor == Visitor::Staff;
    let (locale, now) = (context.locale, context.hotel_now);
    let state = match &change {
        _ if is_staff => staff_state(locale, &reservation),
        Some(change) => change::state(locale, &reservation, change),
        None => state(&context, &reservation, &hotel),
    };
    let title = state["title"].as_str().unwrap_or_default().to_owned();
    let stay = StaySummary::booked(&reservation, &hotel, locale, now).without_paid_taxes(&reservation);
    let is_held = reservation.status() == Status::Held;
    let until = reservation.hold_expires_at().filter(|_| is_held);
    let until = until.or_else(|| change.as_ref()?.expires_at);
    let view = json!({
        "state": state, "stay": stay, "number": BookingNumber::from(reservation.id).to_string(),
        "guest": { "name": reservation.guest.name, "requests": reservation.requests },
        "details": details::shown(locale, &reservation.details),
        "hold": until.map(|until| countdown(locale, "hold-room", until, now, "hold-room-expired")),
        "refund": refund(locale, &reservation), "next": if is_staff { Vec::new() } else { next(&context, &reservation, &hotel) },
        "timeline": timeline::view(locale, &reservation), "balance": balance::card(&context, &reservation, visitor),
        "rooms": booked_rooms::view(&context, &reservation, &hotel, visitor),
        "qr_href": link.filter(|_| reservation.status().takes_rooms() && !is_held)
            .map(|link| format!("/bookings/{}/qr.svg?key={}", reservation.id, context.site.tag(link))),
        "staff": is_staff.then(|| contact(&reservation)),
        "check_in": super::check_in::card(&reservation).filter(|_| !is_staff && review.is_none()),
        "review": review, "folio": crate::parts::folio::view(locale, &reservation, &hotel.profile.translations),
        "links": links::card(locale, &reservation, visitor),
        "change": change::card(&reservation, visitor, change.is_some(), now),
        "files": files(locale, &reservation, &payments, &key), "cancel": cancel(&reservation, &hotel, &context, &key),
    });
    context.form_page("site/booking.html", &title, view)
}

/// How staff reaches the guest.
fn contact(reservation: &Reservation) -> Value {
    let guest = &reservation.guest;
    json!({ "name": guest.name, "email": guest.email, "phone": guest.phone, "dial": guest.phone.as_deref().map(format::dialled), "reference": reservation.reference })
}

/// The label of a booking's status, and the CSS class of its pill.
pub(super) fn status_label(locale: Locale, reservation: &Reservation) -> (String, &'static str) {
    let (key, pill) = match reservation.status() {
        Status::Held if reservation.due_now() == 0 => ("booking-unconfirmed", "heed"),
        Status::Held => ("booking-held", "heed"),
        Status::Confirmed => ("booking-confirmed", "good"),
        Status::CheckedIn => ("booking-checked-in", "good"),
        Status::CheckedOut => ("booking-checked-out", ""),
        Status::Expired => ("booking-expired", ""),
        Status::Cancelled => ("booking-cancelled", "bad"),
        Status::NoShow => ("booking-no-show", "bad"),
    };
    (text!(locale, key), pill)
}

/// The first thing that the guest sees: the booking's status in words, and the next step.
fn state(context: &PageContext, reservation: &Reservation, hotel: &HotelView) -> Value {
    let locale = context.locale;
    let (word, pill) = status_label(locale, reservation);
    let booking = format!("/bookings/{}", reservation.id);
    let (city, email) = (&hotel.city, &reservation.guest.email);
    let search = || {
        let label = text!(locale, "booking-find-room");
        Some(json!({ "href": format!("/hotels/{}", reservation.hotel), "label": label }))
    };
    let due = reservation.totals().due_for_stay;
    let booked = || text!(locale, "booking-booked", city = city);
    let come_again = || text!(locale, "booking-come-again", city = city);
    let (tone, icon, title, text, primary) = match (reservation.status(), reservation.open_payment) {
        (Status::Held, Some(_)) => {
            let label = text!(locale, "booking-paying-check");
            let check = json!({ "href": format!("{booking}/paying?back=1"), "label": label });
            let text = text!(locale, "booking-paying-text");
            ("heed", "clock", text!(locale, "booking-paying"), text, Some(check))
        }
        (Status::Held, _) => {
            let (text, label) = held_texts(locale, reservation);
            let next = json!({ "href": confirm::next_step(reservation), "label": label });
            ("heed", "clock", text!(locale, "booking-unpaid"), text, Some(next))
        }
        (Status::Confirmed, _) if is_over(context, reservation, hotel) => {
            ("", "check", text!(locale, "booking-over"), come_again(), search())
        }
        (Status::Confirmed, _) if !Schedule::of_booking(reservation, context.hotel_now).is_all_at_hotel() => {
            ("", "check", booked(), text!(locale, "booking-booked-later", email = email), None)
        }
        (Status::Confirmed, _) if due > 0 => {
            let amount = money(locale, Money::new(due, reservation.currency));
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
        (Status::CheckedOut, _) if reservation.departure() < reservation.dates().check_out() => {
            let date = format::day(locale, reservation.departure());
            let text = text!(locale, "booking-left-early", date = date, city = city);
            ("", "check", text!(locale, "booking-thanks"), text, search())
        }
        (Status::CheckedOut, _) => ("", "check", text!(locale, "booking-thanks"), come_again(), search()),
        (Status::Expired, _) => {
            let key = if reservation.first_payment().is_some() {
                "booking-paid-late"
            } else if reservation.due_now() == 0 {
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
    json!({ "tone": tone, "icon": icon, "title": title, "text": text, "primary": primary, "word": word, "pill": pill })
}

/// The step that confirms a hold, and the label of its button.
fn held_texts(locale: Locale, hold: &Reservation) -> (String, String) {
    match hold.awaited() {
        Some(Awaited::Card) => (text!(locale, "booking-needs-card"), text!(locale, "pay-card-title")),
        Some(Awaited::EmailCode | Awaited::Confirmation) => {
            (text!(locale, "booking-needs-confirmation"), text!(locale, "confirm-title"))
        }
        Some(Awaited::Payment) | None => {
            let amount = money(locale, Money::new(hold.due_now(), hold.currency));
            (text!(locale, "booking-unpaid-text"), text!(locale, "pay-amount", amount = amount))
        }
    }
}

/// Whether the check-out day has begun at the hotel.
fn is_over(context: &PageContext, reservation: &Reservation, hotel: &HotelView) -> bool {
    format::today_in(context.hotel_now, &hotel.profile.time_zone) >= reservation.dates().check_out()
}

/// The text that staff see in place of the guest's.
fn staff_state(locale: Locale, reservation: &Reservation) -> Value {
    let (word, pill) = status_label(locale, reservation);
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
    let text = text!(locale, key);
    let href = format!("/desk/{}/bookings/{}", reservation.hotel, reservation.id);
    let desk = json!({ "href": href, "label": text!(locale, "staff-desk") });
    json!({ "tone": tone, "icon": icon, "title": title, "text": text, "primary": desk, "word": word, "pill": pill })
}

/// Who cancelled, and the fee that the hotel keeps.
fn cancelled_text(locale: Locale, reservation: &Reservation) -> String {
    let by_hotel = reservation.cancelled_by() == Some(CancelledBy::Hotel);
    let who = match reservation.cancelled_by() {
        Some(CancelledBy::Hotel) => Some(text!(locale, "cancelled-by-hotel")),
        Some(CancelledBy::Partner) => Some(text!(locale, "cancelled-by-partner")),
        Some(CancelledBy::Guest) | None => None,
    };
    let kept = || money(locale, Money::new(reservation.paid(), reservation.currency));
    let fee = reservation.totals().charges;
    let what = if reservation.is_on_credit() && fee > 0 {
        let fee = money(locale, Money::new(fee, reservation.currency));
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
    let sentences = reservation.refunds().map(|refund| {
        let key = match refund.status {
            RefundStatus::Pending => "refund-pending",
            RefundStatus::Succeeded => "refund-done",
            RefundStatus::DueAtHotel => "refund-owed",
            RefundStatus::Failed => "refund-failed",
        };
        text!(locale, key, amount = money(locale, Money::new(refund.amount, reservation.currency)))
    });
    locale.language.join_sentences(&sentences.collect::<Vec<_>>())
}

fn next(context: &PageContext, reservation: &Reservation, hotel: &HotelView) -> Vec<String> {
    let locale = context.locale;
    match reservation.status() {
        Status::Confirmed if !is_over(context, reservation, hotel) => {
            let has_requests = reservation.requests.is_some();
            let received = if has_requests { "booking-next-hotel-requests" } else { "booking-next-hotel" };
            let time = format::time(locale, hotel.profile.times.check_in);
            let mut next = vec![
                text!(locale, "booking-next-mail", email = &reservation.guest.email),
                text!(locale, received, hotel = &hotel.profile.name),
                text!(locale, "booking-next-arrival", time = time, place = hotel.place()),
            ];
            if let Some(phone) = &hotel.profile.phone {
                next.push(text!(locale, "booking-next-phone", phone = phone));
            }
            next
        }
        Status::Confirmed
        | Status::Held
        | Status::CheckedIn
        | Status::CheckedOut
        | Status::Expired
        | Status::Cancelled
        | Status::NoShow => Vec::new(),
    }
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

fn files(locale: Locale, reservation: &Reservation, payments: &[Payment], key: &str) -> Vec<Value> {
    let key = if key.is_empty() { String::new() } else { format!("?key={}", super::search::escape(key)) };
    let file = |name: &str, icon: &str, label: &str| json!({ "href": format!("/bookings/{}/{name}{key}", reservation.id), "icon": icon, "label": label, "download": name.ends_with("ics") });
    let mut files = Vec::new();
    if reservation.status() == Status::Cancelled && reservation.was_confirmed() {
        files.push(file("confirmation.pdf", "paper", &text!(locale, "booking-cancellation-file")));
    }
    if matches!(reservation.status(), Status::Confirmed | Status::CheckedIn | Status::CheckedOut) {
        files.push(file("confirmation.pdf", "paper", &text!(locale, "booking-confirmation-file")));
        files.push(file("calendar.ics", "calendar", &text!(locale, "booking-calendar-file")));
    }
    let (first, label) = (reservation.first_payment(), text!(locale, "booking-receipt-file"));
    if first.is_some() {
        files.insert(files.len().min(1), file("receipt.pdf", "sum", &label));
    }
    let later = payments.iter().filter(|payment| Some(payment.id) != first);
    for number in later.filter_map(|payment| payment.receipt_number.as_ref()) {
        let query = if key.is_empty() { "?" } else { "&" };
        let href = format!("/bookings/{}/receipt.pdf{key}{query}number={number}", reservation.id);
        files.push(
            json!({ "href": href, "icon": "sum", "label": format!("{label} {number}"), "download": false }),
        );
    }
    let mut credit_notes: Vec<_> =
        payments.iter().flat_map(|payment| &payment.credit_notes).map(|note| &note.number).collect();
    credit_notes.sort();
    for number in credit_notes {
        let label = text!(locale, "booking-credit-note-file", number = number);
        files.push(file(&format!("credit-notes/{number}.pdf"), "sum", &label));
    }
    for invoiced in &reservation.invoices {
        let note = invoiced.credit_note.iter().map(|note| (note, "booking-credit-note-file"));
        for (document, key) in std::iter::once((&invoiced.invoice, "booking-invoice-file")).chain(note) {
            files.push(file(
                &format!("invoices/{}.pdf", document.id),
                "sum",
                &text!(locale, key, number = &document.number),
            ));
        }
    }
    files
}

fn cancel(reservation: &Reservation, hotel: &HotelView, context: &PageContext, key: &str) -> Option<Value> {
    let can = reservation.guest_can_cancel_at(context.hotel_now);
    if !can && reservation.status() == Status::Confirmed && !is_over(context, reservation, hotel) {
        let terms = text!(context.locale, "refused-late-cancellation");
        return Some(json!({ "terms": terms, "href": null }));
    }
    let terms = match reservation.status() {
        Status::Held => text!(context.locale, "booking-release-free"),
        _ => terms::of_booking(reservation, context.locale, context.hotel_now),
    };
    let key = if key.is_empty() { String::new() } else { format!("?key={}", super::search::escape(key)) };
    can.then(|| json!({ "terms": terms, "href": format!("/bookings/{}/cancel{key}", reservation.id) }))
}
