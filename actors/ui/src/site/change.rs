//! Changing a booking: other dates, rooms, guests, extras or another rate. Each offer shows its price difference from the booking.
//!
//! With `room` in its address, the page changes only the room with that number.

use contracts::reservations::{
    ChangeOffer, ChangeStatus, ChangeStay, GetOffers, PreviewChange, Quote, RefundingAction, Refusal,
    Reservation, Status, Stay, StayChange, TimelineEvent, WithdrawChange,
};
use domain::{Money, StayDates};
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::admission::{self, Admitted, admit};
use super::lookup::{self, OpenedBooking, Visitor};
use super::refusals::refusal_text;
use super::search::{SearchForm, escape};
use super::{change_offers, retry};
use crate::kit::format::{self, money};
use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::rooms::RoomLine;
use crate::parts::view::{Form, HotelView, Price, PriceLine, StaySummary};
use crate::parts::{extras, recent_sign_in};

/// Whether this visitor can change the stay now.
pub(super) fn can_change(reservation: &Reservation, visitor: Visitor, now: protocol::Timestamp) -> bool {
    match reservation.status() {
        Status::Held => true,
        Status::Confirmed => visitor == Visitor::Staff || now <= reservation.policy().guest_until,
        Status::CheckedIn => visitor == Visitor::Staff,
        Status::CheckedOut | Status::Expired | Status::Cancelled | Status::NoShow => false,
    }
}

/// Whether the latest change took effect, and did not end unpaid.
pub(super) fn was_made(reservation: &Reservation) -> bool {
    let mut events = reservation.timeline.iter().rev().map(|entry| entry.event);
    events.find(|event| matches!(event, TimelineEvent::StayChanged | TimelineEvent::ChangeEnded))
        == Some(TimelineEvent::StayChanged)
}

/// The new stay, with the difference as its price.
pub(super) fn stay_to_pay(
    context: &PageContext,
    booking: &Reservation,
    change: &StayChange,
    hotel: &HotelView,
) -> StaySummary {
    let locale = context.locale;
    let mut stay = StaySummary::of(&change.quote, hotel, locale, context.hotel_now);
    if change.quote.rooms > 1 {
        let stays = change.quote.stays(&booking.stays, &booking.cancelled_stays);
        stay.rooms = RoomLine::all(&change.quote, &stays, hotel, locale, context.hotel_now);
    }
    let price = |amount| money(locale, Money::new(amount, change.quote.currency));
    let line = |text, amount| PriceLine { text, amount, included: false };
    let mut lines = vec![
        line(text!(locale, "change-total"), price(change.quote.total)),
        line(text!(locale, "change-total-before"), price(change.total_before)),
    ];
    if change.penalty > 0 {
        let fee = guest_texts::folio_text(
            locale,
            &domain::Adjustment::Fee(change.fee_kind()).into(),
            change.penalty,
        );
        lines.push(line(fee, price(change.penalty)));
    }
    let (total, total_label) = (price(change.payable), text!(locale, "change-pay-now"));
    StaySummary {
        price: Price { lines, taxes: Vec::new(), total, total_label, at_hotel: Vec::new() },
        ..stay
    }
}

/// The notice at the top of the booking's page while a change waits for its payment.
pub(super) fn state(locale: Locale, reservation: &Reservation, change: &StayChange) -> Value {
    let price = money(locale, Money::new(change.payable, change.quote.currency));
    let day = |date| format::day(locale, date);
    let (from, to) = (day(change.quote.stay.check_in()), day(change.quote.stay.check_out()));
    json!({
        "tone": "heed", "icon": "clock", "title": text!(locale, "change-unpaid"), "word": text!(locale, "booking-confirmed"), "pill": "good",
        "text": text!(locale, "change-unpaid-text", from = from, to = to),
        "primary": { "href": format!("/bookings/{}/pay", reservation.id), "label": text!(locale, "pay-amount", amount = price) },
    })
}

/// The card on the booking's page.
pub(super) fn card(
    reservation: &Reservation,
    visitor: Visitor,
    waits: bool,
    now: protocol::Timestamp,
) -> Option<Value> {
    let href = format!("/bookings/{}/change", reservation.id);
    can_change(reservation, visitor, now).then(|| json!({ "href": href, "waits": waits }))
}

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = lookup::booking(&mut context, &id, fields.get("key")).await?;
    let form = retry::form(&context, &fields, &[]);
    page(&mut context, opened, &fields, form).await
}

/// Changes the booking to the offer of the button, or gives up a change that is not paid.
#[handler]
pub(super) async fn submit(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let opened = lookup::booking(&mut context, &id, "").await?;
    let reservation = opened.reservation.id;
    let booking = format!("/bookings/{reservation}");
    let client = context.client().clone();
    if fields.get("do") == "withdraw" {
        return match client.call(&opened.call, WithdrawChange { reservation }).await {
            Ok(left) if !left.status().takes_rooms() => Ok(context.redirect(&booking)),
            Ok(left) => {
                // Another tab may have paid for it.
                let key = if was_made(&left) { "change-done" } else { "change-withdrawn" };
                context.flash("", text!(context.locale, key));
                Ok(context.redirect(&booking))
            }
            Err(failure) => Err(failure.into()),
        };
    }
    let stay = ["check_in", "check_out", "guests", "rooms", "children", "room"]
        .map(|name| format!("{name}={}", escape(fields.get(name))));
    let address = format!("{booking}/change?{}", stay.join("&"));
    let sealed = context.site.dependencies.offers.open::<ChangeOffer>(fields.get("offer"), context.hotel_now);
    let offer = sealed.ok().filter(|offer| offer.change_of == reservation);
    let Some(ChangeOffer { new_stay: quote, .. }) = offer else {
        return Ok(failed(&mut context, &address, "change-price-expired", "change-price-expired-text"));
    };
    let preview = PreviewChange { reservation, quote: quote.clone(), penalty: None, keep_price: false };
    // The booking is changed only if the difference matches the amount shown on the page.
    match client.call(&opened.call, preview).await {
        Ok(change) if change.difference().to_string() == fields.get("expected") => {}
        Ok(_) => {
            return Ok(failed(
                &mut context,
                &address,
                "change-difference-changed",
                "change-difference-changed-text",
            ));
        }
        // Another tab, or the first of two clicks, has made this change.
        Err(Failure::Refused(Refusal::NothingChanges)) => return Ok(context.redirect(&booking)),
        Err(Failure::Refused(refusal)) => return Ok(refused(&mut context, &address, &refusal)),
        Err(failure) => return Err(failure.into()),
    }
    let keep_price = !fields.get("keep_price").is_empty();
    let change = Box::new(PreviewChange { reservation, quote: quote.clone(), penalty: None, keep_price });
    recent_sign_in::require(&context, &opened.call, reservation, RefundingAction::ChangeStay(change)).await?;
    let call = opened.call.with_key("ui change", &reservation.to_string(), fields.get("once"));
    let admission = match admit(&context, &call, &quote).await {
        Ok(Admitted::Yes(admission)) => admission,
        Ok(Admitted::Later(seconds)) => {
            let text = admission::later_text(context.locale, seconds, context.session.user.is_some());
            let title = text!(context.locale, "checkout-busy-network");
            return Ok(retry::fail(&mut context, &address, &title, &text));
        }
        Err(Failure::Refused(refusal)) => return Ok(refused(&mut context, &address, &refusal)),
        Err(failure) => return Err(failure.into()),
    };
    let change = ChangeStay { reservation, expect: None, quote, penalty: None, admission, keep_price };
    match client.call(&call, change).await {
        Ok(changed) if changed.change.status == ChangeStatus::AwaitingPayment => {
            Ok(context.redirect(&format!("{booking}/pay")))
        }
        Ok(_) => {
            context.flash("", text!(context.locale, "change-done"));
            Ok(context.redirect(&booking))
        }
        Err(Failure::KeyReused) => Ok(context.redirect(&booking)),
        Err(Failure::Refused(refusal)) => {
            admission::give_back(&context, &call, admission).await;
            Ok(refused(&mut context, &address, &refusal))
        }
        Err(failure) => Err(failure.into()),
    }
}

fn failed(context: &mut PageContext, address: &str, title: &str, text: &str) -> Response {
    let locale = context.locale;
    retry::fail(context, address, &text!(locale, title), &text!(locale, text))
}

fn refused(context: &mut PageContext, address: &str, refusal: &Refusal) -> Response {
    let (title, text) = (text!(context.locale, "change-failed"), refusal_text(context, refusal));
    retry::fail(context, address, &title, &text)
}

async fn page(
    context: &mut PageContext,
    opened: OpenedBooking,
    fields: &Fields,
    form: Form,
) -> Result<Response, PageError> {
    let OpenedBooking { reservation, call, visitor } = opened;
    let booking = format!("/bookings/{}", reservation.id);
    if !can_change(&reservation, visitor, context.hotel_now) {
        context.flash("heed", text!(context.locale, "refused-late-change"));
        return Ok(context.redirect(&booking));
    }
    let hotel = lookup::hotel(context, reservation.hotel).await?;
    let quote = &reservation.as_quote();
    let room = reservation.current_stays().find(|stay| fields.get("room").parse() == Ok(stay.number));
    // Another tab has cancelled it.
    if room.is_none() && !fields.get("room").is_empty() {
        return Ok(context.redirect(&booking));
    }
    let search = match room {
        Some(room) => room_form(context, fields, quote, room),
        None => SearchForm::of_stay(fields, quote, &quote.children, context.hotel_now, context.locale),
    };
    let (price_list, booked, guests) = (&hotel.profile.extras, quote.current_extras(), search.guests.into());
    // Extras that the guest has not touched follow the party.
    let chosen = extras::chosen(fields, price_list, &booked, guests)
        .filter(|_| !extras::are_as_booked(fields, price_list, &booked));
    let extras = extras::fields(
        context.locale,
        (price_list, quote.currency),
        &booked,
        chosen.as_deref(),
        guests.max(quote.guests),
    );
    // They belong to the whole booking.
    let extras = if room.is_some() { Vec::new() } else { hotel.translated_extras(extras) };
    let mut notice = None;
    let mut offers = Vec::new();
    if let Some(stay) = search.stay.filter(|_| search.is_valid()) {
        let request = GetOffers {
            children: Some(search.children.clone()),
            change_of: Some(reservation.id),
            extras: chosen.filter(|_| room.is_none()),
            changed_room: room.map(|room| room.number),
            ..GetOffers::new(reservation.hotel, stay, guests, search.rooms.into())
        };
        match context.client().call(&call, request).await {
            Ok(found) => {
                for offer in found.offers {
                    match change_offers::view(context, &call, &reservation, &hotel, offer.quote, visitor)
                        .await?
                    {
                        Ok(view) => offers.push(view),
                        Err(refusal) => notice = Some(refusal_text(context, &refusal)),
                    }
                }
            }
            Err(Failure::Refused(refusal)) => notice = Some(refusal_text(context, &refusal)),
            Err(failure) => return Err(failure.into()),
        }
    }
    let (locale, now) = (context.locale, context.hotel_now);
    let stay = StaySummary::booked(&reservation, &hotel, locale, now);
    let view = json!({
        "room": stay.rooms.iter().find(|line| Some(line.number) == room.map(|room| room.number)),
        "keeps_rooms": room.is_none() && reservation.groups.len() > 1, "stay": stay, "search": search, "form": form,
        "offers": offers, "extras": extras, "notice": notice, "rule": text!(locale, rule(&reservation, room, visitor, now)), "once": token::random_secret("once_"),
        "action": format!("{booking}/change"), "back_href": booking,
    });
    let title = if room.is_some() { "room-change" } else { "change-title" };
    context.form_page("site/change.html", &text!(locale, title), view)
}

/// The form for one room of a booking. Unlike a booking, a room may have children only.
fn room_form(context: &PageContext, fields: &Fields, booked: &Quote, room: &Stay) -> SearchForm {
    let stay = StayDates::new(room.check_in(), room.check_out()).unwrap_or(booked.stay);
    let own = Quote { stay, guests: room.guests(), rooms: 1, ..booked.clone() };
    let mut form = SearchForm::of_stay(fields, &own, &room.children, context.hotel_now, context.locale);
    let children = form.children.len() as u16;
    if children > 0 && (fields.get("adults") == "0" || form.guests == children) {
        (form.adults, form.guests) = (0, children);
        form.errors.insert("guests", String::new());
    }
    form
}

/// The rules of a change by this visitor, as the key of a message.
fn rule(
    booking: &Reservation,
    room: Option<&Stay>,
    visitor: Visitor,
    now: protocol::Timestamp,
) -> &'static str {
    let mut changed =
        booking.groups.iter().filter(|group| room.is_none_or(|room| room.group == group.number));
    let is_free = booking.status() == Status::Held || changed.all(|group| group.policy.is_free_at(now));
    match visitor {
        Visitor::Staff if booking.is_on_credit() => "change-rule-staff-later",
        Visitor::Staff => "change-rule-staff",
        Visitor::Owner | Visitor::Bearer if !is_free => "change-rule-late",
        Visitor::Owner | Visitor::Bearer if booking.is_on_credit() => "change-rule-later",
        Visitor::Owner | Visitor::Bearer => "change-rule-free",
    }
}
