//! A new booking by phone or for a guest at the desk: one page, made for the keyboard.

mod chosen_rooms;

use contracts::HotelTask;
use contracts::payments::HotelMethod;
use contracts::reservations::{
    AssignRoom, BookForGuest, DeskPayment, GetOffers, GuestDetails, Offer, Quote, Refusal, RequestPayment,
    Status, check_children, check_party,
};
use domain::{Date, StayDates};
use group::Failure;
use language::Language;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::booking::{read_guest, record};
use super::frame::{Desk, Section};
use super::words;
use crate::desk::words::read_ages;
use crate::kit::format::{self, amount};
use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::extras;
use crate::parts::party::taxes_at_hotel;
use crate::parts::view::Form;

/// The fields of the guest's details, as [`read_guest`] reads them.
const GUEST_FIELDS: [&str; 4] = ["name", "email", "phone", "requests"];

/// The ways to pay: name, label, explanation.
const PAYMENTS: [(&str, &str, &str); 5] = [
    ("later", "desk-later-at-hotel", "desk-the-booking-is-confirmed-now"),
    ("link", "desk-send-a-payment-link", "desk-booking-confirmed-now"),
    ("cash", "desk-now-in-cash", "desk-with-receipt"),
    ("card_terminal", "desk-now-with-card-terminal", "desk-with-receipt"),
    ("card", "desk-now-by-card-over", "desk-enter-card-details-on-next"),
];

/// The stay that is wanted.
struct Wanted {
    stay: Result<StayDates, String>,
    check_in: Date,
    check_out: Date,
    guests: u32,
    rooms: u32,
    /// The ages of children as typed: `4, 9`.
    ages: String,
    children: Vec<u8>,
}

impl Wanted {
    /// Without dates: tonight.
    fn of(locale: Locale, fields: &Fields, today: Date) -> Self {
        let check_in: Date = fields.get("check_in").parse().unwrap_or(today);
        let nights = |text: &str| {
            text.parse::<i32>().ok().filter(|nights| (1..=StayDates::NIGHTS_MAX).contains(nights))
        };
        let check_out = match nights(fields.get("nights")) {
            Some(nights) => check_in.plus_days(nights),
            None => fields.get("check_out").parse().unwrap_or(check_in.plus_days(1)),
        };
        let number = |name: &str, otherwise| fields.get(name).parse().unwrap_or(otherwise);
        let rooms = number("rooms", 1);
        let guests = number("guests", 2.max(rooms));
        let ages = fields.get("children").to_owned();
        let children = read_ages(&ages);
        let check = || check_party(guests, rooms).and_then(|()| check_children(guests, &children));
        let stay = match StayDates::new(check_in, check_out) {
            Err(why) => Err(wording::Worded::words(&why, locale)),
            Ok(_) if check_in < today => Err(text!(locale, "desk-arrival-in-past")),
            Ok(stay) => match check() {
                Ok(()) => Ok(stay),
                Err(why) => Err(wording::Worded::words(&why, locale)),
            },
        };
        Self { stay, check_in, check_out, guests, rooms, ages, children }
    }
}

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Bookings).await?;
    page(&mut context, &desk, &fields, Form::of(&GUEST_FIELDS)).await
}

async fn page(
    context: &mut PageContext,
    desk: &Desk,
    fields: &Fields,
    mut form: Form,
) -> Result<Response, PageError> {
    let wanted = Wanted::of(context.locale, fields, desk.today);
    let choices = wanted.stay.as_ref().map(|stay| chosen_rooms::read(fields, &desk.hotel, *stay));
    let choices = choices.unwrap_or_default();
    let guests =
        choices.iter().map(|choice| choice.guests).reduce(u32::saturating_add).unwrap_or(wanted.guests);
    let extras = extras::chosen(fields, &desk.hotel.extras, &[], guests);
    let offers = match &wanted.stay {
        Ok(stay) => {
            let request = GetOffers {
                hotel: desk.hotel.id,
                stay: *stay,
                guests: wanted.guests,
                rooms: wanted.rooms,
                children: Some(wanted.children.clone()),
                change_of: None,
                promo_code: Some(fields.get("promo_code").to_owned()),
                extras: extras.clone(),
                chosen_rooms: choices,
                changed_room: None,
                overrides_restrictions: !fields.get("override").is_empty(),
            };
            let (client, attempts) = (&context.site.dependencies.client, &context.site.dependencies.attempts);
            match visitor::promo_codes::offers(client, &desk.call, attempts, context.address, request).await?
            {
                Ok(found) => found.offers,
                Err(Failure::Refused(refusal)) => {
                    let why = words::refusal(context, &refusal);
                    form.fail(&text!(context.locale, "desk-no-rooms-for-stay"), &why);
                    Vec::new()
                }
                Err(failure) => return Err(failure.into()),
            }
        }
        Err(why) => {
            form.fail(&text!(context.locale, "desk-check-stay"), why);
            Vec::new()
        }
    };
    let numbered = if fields.get("room").is_empty() { Vec::new() } else { desk.rooms(context).await? };
    let room =
        numbered.iter().map(|status| &status.room).find(|room| fields.get("room").parse() == Ok(room.id));
    let in_room =
        offers.iter().find(|offer| room.is_some_and(|room| room.room_type == offer.quote.room_type));
    let in_room = in_room.map(|offer| plans(&offer.quote)).filter(|_| fields.get("plan").is_empty());
    let chosen = in_room.as_deref().unwrap_or(fields.get("plan"));
    // They are the same for all offers.
    let taxes = offers.first().map(|offer| offer.quote.taxes_at_hotel.clone()).unwrap_or_default();
    let rooms = offers.first().map_or(0, |offer| offer.quote.rooms);
    let guest_names: Vec<_> = (1..=rooms).map(|room| fields.get(&format!("guest-{room}"))).collect();
    let offers: Vec<_> = offers.iter().map(|offer| offer_view(context, offer, chosen)).collect();
    let payment = fields.get("payment");
    let payments = PAYMENTS.map(|(name, label, hint)| {
        json!({ "name": name, "label": text!(context.locale, label), "hint": text!(context.locale, hint), "checked": name == payment || (payment.is_empty() && name == "later") })
    });
    let languages = Language::ALL.map(|language| {
        json!({ "tag": language.code(), "name": words::language(context.locale, language), "selected": language.code() == fields.get("language") })
    });
    let view = json!({
        "room": room.map(|room| json!({ "id": room.id.to_string(), "number": room.number })),
        "is_one_night": wanted.check_out == wanted.check_in.plus_days(1), "day_use": fields.get("day_use"),
        "override": fields.get("override"), "agreed_price": fields.get("agreed_price"),
        "guest_names": guest_names, "chosen": chosen_rooms::view(fields, &desk.hotel),
        "form": form, "languages": languages, "offers": offers, "payments": payments, "any_chosen": offers.iter().any(|offer| offer["checked"] == true),
        "check_in": wanted.check_in.to_string(), "check_out": wanted.check_out.to_string(), "first_day": desk.today.to_string(),
        "guests": wanted.guests, "rooms": wanted.rooms, "children": wanted.ages, "promo_code": fields.get("promo_code"),
        "extras": extras::fields(context.locale, (&desk.hotel.extras, desk.hotel.currency), &[], extras.as_deref(), guests),
        "at_hotel": taxes_at_hotel(context.locale, &taxes, desk.hotel.currency), "once": token::random_secret("once_"),
        "stay": wanted.stay.ok().map(|stay| text!(context.locale, "desk-from-to-to-nights", from = format::day(context.locale, stay.check_in()), to = format::day(context.locale, stay.check_out()), nights = text!(context.locale, "nights", nights = stay.length()))),
    });
    desk.page(context, "desk/new.html", Section::New, "desk-new-booking", view)
}

/// Identifies an offer among those for a stay.
fn plans(quote: &Quote) -> String {
    quote.parts().iter().map(|part| part.rate_plan.to_string()).collect::<Vec<_>>().join(",")
}

fn offer_view(context: &PageContext, offer: &Offer, chosen: &str) -> Value {
    let quote = &offer.quote;
    let per_night = quote.total / i64::from(quote.stay.length());
    let plan = plans(quote);
    let part = |part: &Quote| {
        text!(
            context.locale,
            "desk-rooms-text-for-guests",
            rooms_text = part.rooms_text(),
            guests = text!(context.locale, "guests", guests = part.guests)
        )
    };
    json!({
        "room": quote.rooms_text(), "parts": quote.combined.iter().map(part).collect::<Vec<_>>(), "plan": quote.plan_name, "meals": quote.meal_plan.map(|meals| guest_texts::meals(context.locale, meals)),
        "sleeps": offer.sleeps, "left": offer.rooms_left,
        "total": amount(context.locale, quote.total, quote.currency),
        "per_night": (quote.stay.length() > 1).then(|| amount(context.locale, per_night, quote.currency)),
        "checked": plan == chosen, "id": plan,
        "offer": context.site.dependencies.offers.seal(quote, None),
        "free_until": quote.policy.free_until.filter(|until| *until > context.hotel_now)
            .map(|until| format::deadline(context.locale, until, &quote.time_zone, context.hotel_now)),
    })
}

#[handler]
pub(super) async fn book(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Bookings).await?;
    let offer = context.site.dependencies.offers.open::<Quote>(fields.get("offer"), context.now);
    let (mut form, guest, requests) = read_guest(context.locale, &fields);
    let sends_link = fields.get("payment") == "link";
    if sends_link && guest.email.is_empty() {
        form.field_error("email", text!(context.locale, "desk-payment-link-needs-email"));
    }
    let quote = match offer {
        Ok(offer) | Err(token::SealError::Expired(offer)) if offer.hotel == desk.hotel.id => offer,
        _ => {
            form.fail(&text!(context.locale, "desk-choose-room"), "");
            return page(&mut context, &desk, &fields, form).await;
        }
    };
    let typed = format::parse_amount(
        context.locale,
        fields.get("agreed_price"),
        format::minor_digits(quote.currency),
    );
    let agreed_price = typed.filter(|typed| typed.at_least == typed.at_most).map(|typed| typed.at_most);
    if agreed_price.is_none() && !fields.get("agreed_price").is_empty() {
        form.fail(
            &text!(context.locale, "desk-room-not-booked"),
            &text!(context.locale, "desk-enter-agreed-price"),
        );
    }
    if !form.is_valid() {
        return page(&mut context, &desk, &with_plan(fields, &quote), form).await;
    }
    let payment = if fields.get("payment") == "card" { DeskPayment::Card } else { DeskPayment::AtHotel };
    let reference = None;
    let details = GuestDetails { language: fields.get("language").to_owned(), ..GuestDetails::default() };
    let name = |room| Some(fields.get(&format!("guest-{room}")).to_owned()).filter(|name| !name.is_empty());
    let guest_names = (1..=quote.rooms).map(name).collect();
    let override_reason = Some(fields.get("override").to_owned()).filter(|reason| !reason.is_empty());
    let request = BookForGuest {
        quote: quote.clone(),
        guest,
        requests,
        reference,
        payment,
        details,
        guest_names,
        agreed_price,
        override_reason,
        is_day_use: !fields.get("day_use").is_empty(),
    };
    let keyed = desk.call.with_key("desk book", &context.session.form_subject(), fields.get("once"));
    let booked = match context.client().call(&keyed, request).await {
        Ok(booked) => booked,
        Err(failure) => {
            match failure {
                Failure::KeyReused => {
                    form.fail(
                        &text!(context.locale, "desk-send-form-again"),
                        &text!(context.locale, "desk-changed-after-had-sent"),
                    );
                }
                Failure::Refused(Refusal::OfferExpired) => {
                    form.fail(
                        &text!(context.locale, "desk-price-changed"),
                        &text!(context.locale, "desk-more-than-half-hour"),
                    );
                }
                Failure::Refused(refusal) => {
                    form.fail(
                        &text!(context.locale, "desk-room-not-booked"),
                        &words::refusal(&context, &refusal),
                    );
                }
                failure => return Err(failure.into()),
            }
            return page(&mut context, &desk, &with_plan(fields, &quote), form).await;
        }
    };
    let href = desk.href(&format!("/bookings/{}", booked.id));
    if payment == DeskPayment::Card && booked.status() == Status::Held {
        return Ok(context.redirect(&format!("{href}/card")));
    }
    let mut text = text!(context.locale, "desk-booking-for-name-confirmed", name = &booked.guest.name);
    if let Ok(room) = fields.get("room").parse() {
        let request = AssignRoom {
            reservation: booked.id,
            expect: None,
            stay: booked.stays[0].number,
            room: Some(room),
            from: None,
        };
        if context.client().call(&desk.call, request).await.is_err() {
            text = format!("{text} {}", text!(context.locale, "desk-chosen-room-not-free"));
        }
    }
    let due = domain::Money::new(booked.totals().due, booked.currency);
    if let Some(method) = HotelMethod::named(fields.get("payment")).filter(|_| due.amount > 0) {
        match record(&context, &desk.call, &booked, method, due, &fields).await? {
            Ok(_) => text = format!("{text} {}", text!(context.locale, "desk-paid-and-receipt-below")),
            Err(why) => {
                context.flash("heed", format!("{text} {why}"));
                return Ok(context.redirect(&href));
            }
        }
    }
    if sends_link && booked.totals().due_for_stay > 0 {
        let request = RequestPayment { reservation: booked.id, amount: None };
        match context.client().call(&desk.call, request).await {
            // The form was sent twice.
            Ok(_) | Err(Failure::Refused(Refusal::LinkJustSent { .. })) => {
                text = format!("{text} {}", text!(context.locale, "desk-the-payment-link-is-on-its-way"));
            }
            Err(Failure::Refused(refusal)) => {
                let why = words::refusal(&context, &refusal);
                context.flash(
                    "heed",
                    text!(context.locale, "desk-text-no-payment-link", text = &text, why = &why),
                );
                return Ok(context.redirect(&href));
            }
            Err(failure) => return Err(failure.into()),
        }
    }
    context.flash("", text);
    Ok(context.redirect(&href))
}

/// The fields, so that the page shows the same stay and room again.
fn with_plan(Fields(mut fields): Fields, quote: &Quote) -> Fields {
    let stay = quote.stay;
    for (name, value) in [
        ("plan", plans(quote)),
        ("check_in", stay.check_in().to_string()),
        ("check_out", stay.check_out().to_string()),
        ("guests", quote.guests.to_string()),
        ("rooms", quote.rooms.to_string()),
    ] {
        fields.retain(|(key, _)| key != name);
        fields.push((name.to_owned(), value));
    }
    Fields(fields)
}
