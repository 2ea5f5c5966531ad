//! Changing a booking: other dates, rooms, guests, extras or another rate. Each offer shows its price difference from the booking.

use contracts::reservations::{
    ChangeOffer, ChangeStatus, ChangeStay, GetOffers, Offer, PreviewChange, Quote, RefundingAction, Refusal,
    Reservation, Status, StayChange, TimelineEvent, WithdrawChange,
};
use domain::Money;
use group::{Call, Failure};
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::admission::{self, Admitted, admit};
use super::hotel::refusal_text;
use super::lookup::{self, OpenedBooking, Visitor};
use super::retry;
use super::search::{SearchForm, escape};
use crate::context::{Fields, PageContext};
use crate::error::PageError;
use crate::extras;
use crate::format::{self, Locale, money};
use crate::party::taxes_at_hotel;
use crate::recent_sign_in;
use crate::text::text;
use crate::view::{Form, HotelView, Price, PriceLine, StaySummary, terms};

/// The most offers on the page.
const OFFERS_MAX: usize = 30;

/// Whether this visitor can change the stay now.
pub(super) fn can_change(reservation: &Reservation, visitor: Visitor, now: protocol::Timestamp) -> bool {
    match reservation.status() {
        Status::Held => true,
        Status::Confirmed => visitor == Visitor::Staff || now <= reservation.policy.guest_until,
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
pub(super) fn stay_to_pay(context: &PageContext, change: &StayChange, hotel: &HotelView) -> StaySummary {
    let locale = context.locale;
    let stay = StaySummary::of(&change.quote, hotel, locale, context.hotel_now);
    let price = |amount| money(locale, Money::new(amount, change.quote.currency));
    let line = |text, amount| PriceLine { text, amount, included: false };
    let mut lines = vec![
        line(text!(locale, "change-total"), price(change.quote.total)),
        line(text!(locale, "change-total-before"), price(change.total_before)),
    ];
    if change.penalty > 0 {
        let fee = guest_texts::folio_text(
            locale,
            &domain::Adjustment::Fee(domain::FeeKind::Change).into(),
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
    let client = context.site.dependencies.client.clone();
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
    let stay = ["check_in", "check_out", "guests", "rooms", "children"]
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
    let search = SearchForm::of_stay(fields, quote, &quote.children, context.now, context.locale);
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
    let extras = hotel.translated_extras(extras);
    let mut notice = None;
    let mut offers = Vec::new();
    if let Some(stay) = search.stay.filter(|_| search.is_valid()) {
        let request = GetOffers {
            hotel: reservation.hotel,
            stay,
            guests: search.guests.into(),
            rooms: search.rooms.into(),
            children: Some(search.children.clone()),
            change_of: Some(reservation.id),
            promo_code: None,
            extras: chosen,
        };
        match context.site.dependencies.client.call(&call, request).await {
            Ok(found) => {
                for offer in found.offers.into_iter().take(OFFERS_MAX) {
                    match offer_view(context, &call, &reservation, &hotel, offer, visitor).await? {
                        Ok(view) => offers.push(view),
                        Err(refusal) => notice = Some(refusal_text(context, &refusal)),
                    }
                }
            }
            Err(Failure::Refused(refusal)) => notice = Some(refusal_text(context, &refusal)),
            Err(failure) => return Err(failure.into()),
        }
    }
    let is_free = reservation.status() == Status::Held
        || visitor == Visitor::Staff
        || quote.policy.free_until.is_some_and(|until| context.hotel_now <= until);
    let rule = match (is_free, visitor) {
        (_, Visitor::Staff) => "change-rule-staff",
        (true, _) => "change-rule-free",
        (false, _) => "change-rule-late",
    };
    let view = json!({
        "stay": StaySummary::of(quote, &hotel, context.locale, context.hotel_now), "search": search, "form": form,
        "offers": offers, "extras": extras, "notice": notice, "rule": text!(context.locale, rule), "once": token::random_secret("once_"),
        "action": format!("{booking}/change"), "back_href": booking,
    });
    context.form_page("change.html", &text!(context.locale, "change-title"), view)
}

/// An offer with its difference, or why it cannot be chosen.
async fn offer_view(
    context: &PageContext,
    call: &Call,
    reservation: &Reservation,
    hotel: &HotelView,
    offer: Offer,
    visitor: Visitor,
) -> Result<Result<Value, Refusal>, PageError> {
    let quote: Quote = offer.quote;
    let preview =
        PreviewChange { reservation: reservation.id, quote: quote.clone(), penalty: None, keep_price: false };
    let locale = context.locale;
    let price = |amount| money(locale, Money::new(amount, quote.currency));
    let (note, expected) = match context.site.dependencies.client.call(call, preview).await {
        Ok(change) => {
            let difference = change.difference();
            let note = match difference {
                0 => text!(locale, "change-same"),
                more if more > 0 && change.due_at_hotel > 0 => {
                    text!(locale, "change-more-at-hotel", amount = price(more))
                }
                more if more > 0 => text!(locale, "change-more", amount = price(more)),
                less if change.refund == 0 => {
                    text!(locale, "change-less", amount = price(-less))
                }
                _ => text!(locale, "change-refund", amount = price(change.refund)),
            };
            let note = match change.penalty {
                0 => note,
                fee => text!(locale, "change-after-fee", difference = note, fee = price(fee)),
            };
            (note, Some(difference.to_string()))
        }
        Err(Failure::Refused(Refusal::NothingChanges)) => (text!(locale, "change-current"), None),
        Err(Failure::Refused(refusal)) => return Ok(Err(refusal)),
        Err(failure) => return Err(failure.into()),
    };
    let can_keep_price = visitor == Visitor::Staff
        && reservation.status() != Status::Held
        && quote.fee_base() != reservation.as_quote().fee_base();
    let sealed = ChangeOffer { change_of: reservation.id, new_stay: quote.clone() };
    let quote = hotel.translated(&quote);
    Ok(Ok(json!({
        "room": quote.room_name, "rate": quote.plan_name, "meals": quote.meal_plan.map(|meals| guest_texts::meals(locale, meals)), "total": price(quote.total), "difference": note,
        "extras": quote.extras.iter().map(|booked| guest_texts::extra_text(locale, booked)).collect::<Vec<_>>(),
        "can_keep_price": can_keep_price, "expected": expected, "offer": context.site.dependencies.offers.seal(&sealed, Some(quote.expires_at)),
        "terms": terms(quote.policy, quote.penalty(), &quote, hotel, context.locale, context.hotel_now),
        "at_hotel": taxes_at_hotel(locale, &quote.taxes_at_hotel, quote.currency),
        "dates": format!("{} – {}", format::day(context.locale, quote.stay.check_in()), format::day(context.locale, quote.stay.check_out())),
    })))
}
