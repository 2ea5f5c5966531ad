//! One hotel: picture, facts, policies, and a table of its rooms with total prices.

use contracts::reservations::{GetOffers, Offer, Quote, Refusal};
use contracts::search::ListPhotos;
use domain::{Date, Hotel, HotelId, Money, PaymentDue, PricePart, RoomTypeId, StayDates, TaxDue, TaxRule};
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::refusals::refusal_text;
use super::results::{amenity, by_popularity, distance, per_night, rating};
use super::search::{ROOMS_MAX, SearchForm, escape};
use super::{choose_rooms, hotel_map, hotel_reviews, lookup, price_calendar, sealed_offer, structured_data};

use crate::kit::format::{self, money};
use crate::kit::{Fields, Locale, PageContext, PageError, text};
use crate::parts::party::taxes_at_hotel;
use crate::parts::picture::{self, Photo, is_shown};
use crate::parts::rooms::RoomLine;
use crate::parts::schedule::Schedule;
use crate::parts::terms;
use crate::parts::view::HotelView;

/// Photos in addition to the first.
const PHOTOS: usize = 11;

/// Up to this number, the page shows how many rooms are left.
const FEW: u32 = 3;

#[handler]
pub(super) async fn show(
    mut context: PageContext,
    Path(id): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    let id: HotelId = id.parse().map_err(|_| PageError::NotFound)?;
    let hotel = lookup::hotel(&mut context, id).await?;
    page(context, hotel, fields).await
}

pub(super) async fn page(
    mut context: PageContext,
    hotel: HotelView,
    fields: Fields,
) -> Result<Response, PageError> {
    let id = hotel.profile.id;
    lookup::set_time(&mut context, id).await;
    let search = SearchForm::of(&fields, context.hotel_now, context.locale);
    let (offers, notice) = match search.stay.filter(|_| search.is_valid()) {
        Some(stay) => offers(&context, id, stay, &search).await?,
        None => (Vec::new(), None),
    };
    let (calendar, reviews, map) = futures::join!(
        price_calendar::of_hotel(&context, id, &fields, &search, &hotel.profile.time_zone),
        hotel_reviews::of_hotel(&context, id, &fields, &search),
        async {
            let place = hotel.found_city.as_ref()?;
            hotel_map::of_hotel(&context, &search, &hotel.profile, place).await
        },
    );
    let nights = search.stay.map_or(1, |stay| stay.length());
    let (locale, guests, rooms_wanted) = (context.locale, search.guests, search.rooms);
    let summary = text!(locale, "stay-and-party", nights = nights, guests = guests, rooms = rooms_wanted);
    let profile = &hotel.profile;
    let uploads =
        context.client().call(&context.anonymous(), ListPhotos { hotel: id }).await.unwrap_or_default();
    let photos = photos(profile, &uploads);
    let mut picture = hotel.picture(context.now, true);
    picture.photo = photos.first().cloned();
    let gallery = photos.get(1..).unwrap_or_default();
    let time = format::time(locale, hotel.profile.times.check_in);
    let city = locale.language.join([hotel.city.as_str(), hotel.country.as_str()]);
    let description = text!(locale, "hotel-description", hotel = &profile.name, place = city, time = time);
    let combination = offers.iter().map(|offer| &offer.quote).find(|quote| !quote.combined.is_empty());
    let can_choose =
        domain::combination::is_searched(guests.into(), rooms_wanted.into()) && !offers.is_empty();
    let choose_href = can_choose.then(|| choose_rooms::address(id, &search.query(), combination));
    let view = json!({
        "meta_description": description, "structured_data": structured_data::hotel(&context.site, &hotel),
        "search": search,
        "back_href": (!context.is_only_hotel(id)).then(|| format!("/search?city={}&{}", escape(&hotel.city_search), search.query())),
        "hotel": {
            "name": profile.name, "stars": profile.stars, "rating": rating(locale, profile.rating_tenths), "demo": profile.demo,
            "city": hotel.city, "lang": hotel.language_of(&profile.description), "where": location(locale, &hotel), "picture": picture,
            "photos": gallery,
            "paragraphs": crate::parts::prose::paragraphs(hotel.text(&profile.description)),
            "amenities": by_popularity(&profile.amenities).into_iter().map(|key| amenity(locale, key)).collect::<Vec<_>>(),
            "policies": policies(locale, &hotel, context.hotel_now),
        },
        "calendar": calendar.filter(|_| profile.active),
        "reviews": reviews,
        "map": map,
        "map_href": format!(
            "https://www.openstreetmap.org/?mlat={0:.5}&mlon={1:.5}#map=16/{0:.5}/{1:.5}",
            profile.latitude, profile.longitude
        ),
        "rooms": rooms(&context, &hotel, &offers, &uploads),
        "combination": combination.map(|quote| {
            let mut rate = rate(&context, &hotel, quote);
            rate["rooms"] = json!(RoomLine::all(quote, &quote.stays(&[], &[]), &hotel, locale, context.hotel_now));
            rate
        }),
        "choose_href": choose_href,
        "summary": summary, "notice": notice,
        "lowest": offers.iter().map(|offer| &offer.quote).min_by_key(|quote| quote.total)
            .map(|quote| money(locale, Money::new(quote.total, quote.currency))),
        "price_note": text!(locale, "hotel-price-note", nights = nights, guests = guests, rooms = rooms_wanted),
        "price_extra": offers.iter().any(|offer| !offer.quote.taxes_at_hotel.is_empty()).then(|| text!(locale, "hotel-price-extra")),
        "empty": no_rooms_text(locale, &hotel, &search),
    });
    context.page("site/hotel.html", &profile.name, view)
}

/// The photos of the hotel, with descriptions for its own uploads.
fn photos(profile: &Hotel, uploads: &[contracts::search::Photo]) -> Vec<Photo> {
    let photo = |(index, address): (usize, &String)| {
        let sizes = if index == 0 { picture::WIDE } else { picture::CARD };
        Photo::described(address, sizes, uploads, &profile.name)
    };
    let shown = profile.photos.iter().filter(|photo| is_shown(photo));
    shown.take(1 + PHOTOS).enumerate().map(photo).collect()
}

/// The offers for a search, and the reason if there are none or its code is left out.
pub(super) async fn offers(
    context: &PageContext,
    hotel: HotelId,
    stay: StayDates,
    search: &SearchForm,
) -> Result<(Vec<Offer>, Option<String>), PageError> {
    let request = GetOffers {
        children: Some(search.children.clone()),
        promo_code: Some(search.promo_code.clone()),
        ..GetOffers::new(hotel, stay, search.guests.into(), search.rooms.into())
    };
    let (client, call) = (&context.site.dependencies.client, context.anonymous());
    let attempts = &context.site.dependencies.attempts;
    let found =
        visitor::promo_codes::offers(client, &call, attempts, context.address, request.clone()).await?;
    let (found, notice) = match found {
        Err(Failure::Refused(refusal @ Refusal::Invalid(why))) if why.field() == "promo_code" => (
            client.call(&call, GetOffers { promo_code: None, ..request }).await,
            Some(refusal_text(context, &refusal)),
        ),
        found => (found, None),
    };
    match found {
        Ok(found) => Ok((found.offers, notice)),
        Err(Failure::Refused(Refusal::NoSuchHotel)) => Err(PageError::NotFound),
        Err(Failure::Refused(refusal)) => Ok((Vec::new(), Some(refusal_text(context, &refusal)))),
        Err(failure) => Err(failure.into()),
    }
}

fn location(locale: Locale, hotel: &HotelView) -> String {
    let far = hotel.distance_metres.map(|metres| distance(locale, metres, &hotel.city));
    [Some(hotel.place()), far].into_iter().flatten().collect::<Vec<_>>().join(" · ")
}

/// The price and the terms of an offer, and the offer as its button sends it.
fn rate(context: &PageContext, hotel: &HotelView, quote: &Quote) -> Value {
    let mut rate = conditions(context, hotel, quote);
    rate["offer"] = sealed_offer::seal(context, quote).into();
    rate
}

/// The price and the terms of an offer.
pub(super) fn conditions(context: &PageContext, hotel: &HotelView, quote: &Quote) -> Value {
    let (locale, now, nights) = (context.locale, context.hotel_now, quote.stay.length());
    let price = |amount| money(locale, Money::new(amount, quote.currency));
    json!({
        "name": hotel.text(&quote.plan_name), "lang": hotel.language_of(&quote.plan_name),
        "meals": quote.meal_plan.map(|meals| guest_texts::meals(locale, meals)),
        "terms": terms::of_offer(quote, locale, now), "free": quote.penalty_at(now) == 0,
        "payment": Schedule::of_offer(quote).summary(locale, now),
        "total": price(quote.total), "savings": crate::parts::view::savings(locale, quote),
        "per_night": if nights > 1 { text!(locale, "per-night", price = price(per_night(quote.total, nights))) } else { String::new() },
        "at_hotel": taxes_at_hotel(locale, &quote.taxes_at_hotel, quote.currency),
    })
}

/// One row for each room type, in the hotel's order, with its rates.
fn rooms(
    context: &PageContext,
    hotel: &HotelView,
    offers: &[Offer],
    uploads: &[contracts::search::Photo],
) -> Vec<Value> {
    let mut rooms: Vec<(RoomTypeId, Value, Vec<Value>)> = Vec::new();
    for offer in offers.iter().filter(|offer| offer.quote.combined.is_empty()) {
        let quote = &offer.quote;
        let rate = rate(context, hotel, quote);
        match rooms.iter_mut().find(|(id, ..)| *id == quote.room_type) {
            Some((.., rates)) => rates.push(rate),
            None => {
                let left = (offer.rooms_left <= FEW)
                    .then(|| text!(context.locale, "hotel-left", rooms = offer.rooms_left));
                let known = hotel.profile.room_types.iter().find(|room| room.id == quote.room_type);
                let room = json!({
                    "name": hotel.text(&quote.room_name), "lang": hotel.language_of(&quote.room_name), "sleeps": offer.sleeps,
                    "cot": known.is_some_and(|room| room.cots > 0), "left": left,
                    "details": known.map(|room| super::room_details::view(hotel, room, uploads)),
                });
                rooms.push((quote.room_type, room, vec![rate]));
            }
        }
    }
    let with_rates = |(_, mut room, rates): (RoomTypeId, Value, Vec<Value>)| {
        room["rates"] = Value::Array(rates);
        room
    };
    rooms.into_iter().map(with_rates).collect()
}

/// A percentage tax in words: `VAT 19 %, included in all prices, on meals only`.
fn tax_policy(locale: Locale, tax: &TaxRule, today: Date) -> String {
    let key = if tax.included { "policy-tax-in-prices" } else { "policy-tax-in-totals" };
    let parts = [
        Some(text!(locale, key, tax = &tax.name, percent = language::percentage(locale, tax.rate.to_f64()))),
        match tax.applies_to {
            PricePart::All => None,
            PricePart::Room => Some(text!(locale, "policy-tax-room")),
            PricePart::Meals => Some(text!(locale, "policy-tax-meals")),
        },
        tax.valid_from
            .filter(|first| *first > today)
            .map(|first| text!(locale, "policy-tax-from", date = format::day(locale, first))),
        tax.valid_until.map(|last| text!(locale, "policy-tax-until", date = format::day(locale, last))),
    ];
    locale.language.join(parts.iter().flatten().map(String::as_str))
}

fn policies(locale: Locale, hotel: &HotelView, now: protocol::Timestamp) -> Vec<Value> {
    let profile = &hotel.profile;
    let today = format::today_in(now, &profile.time_zone);
    let current = profile.taxes.iter().filter(|tax| tax.valid_until.is_none_or(|last| last >= today));
    let taxes = current.map(|tax| tax_policy(locale, tax, today));
    let per_person = hotel
        .profile
        .tourist_taxes
        .iter()
        .map(|tax| crate::parts::party::policy(locale, tax, profile.currency));
    let taxes: Vec<_> = taxes.chain(per_person).collect();
    let (from, until) = (
        format::time(locale, hotel.profile.times.check_in),
        format::time(locale, hotel.profile.times.check_out),
    );
    let policy = |name: &str, text: String| json!({ "name": text!(locale, name), "text": text });
    let at_hotel = hotel.profile.tourist_taxes.iter().any(|tax| tax.due == TaxDue::AtHotel);
    let mut plans = profile.room_types.iter().filter(|room| room.active).flat_map(|room| &room.rate_plans);
    let payment = match plans.any(|plan| plan.active && plan.payment.due != PaymentDue::Now) {
        true => "policy-payment-by-rate",
        false if at_hotel => "policy-payment-taxes",
        false => "policy-payment-text",
    };
    let mut policies = vec![
        policy("check-in", text!(locale, "policy-check-in", time = from)),
        policy("check-out", text!(locale, "policy-check-out", time = until)),
        policy("policy-cancellation", text!(locale, "policy-cancellation-text")),
        policy("policy-payment", text!(locale, payment, currency = profile.currency.to_string())),
    ];
    if !taxes.is_empty() {
        policies.push(policy("policy-taxes", taxes.join(" · ")));
    }
    let extra = |extra: &domain::Extra| {
        format!(
            "{}: {}",
            hotel.text(&extra.name),
            crate::parts::extras::price(locale, extra, profile.currency)
        )
    };
    if !profile.extras.is_empty() {
        policies
            .push(policy("extras-title", profile.extras.iter().map(extra).collect::<Vec<_>>().join(" · ")));
    }
    if let Some(phone) = &hotel.profile.phone {
        let mut phone_number = policy("policy-phone", phone.clone());
        phone_number["dial"] = json!(format::dialled(phone));
        policies.push(phone_number);
    }
    if let Some(vat_id) = &hotel.profile.vat_id {
        policies.push(policy("policy-vat-id", vat_id.clone()));
    }
    policies
}

fn no_rooms_text(locale: Locale, hotel: &HotelView, search: &SearchForm) -> Value {
    let on_sale = || hotel.profile.room_types.iter().filter(|room| room.active);
    let sleeps = on_sale().map(|room| u32::from(room.sleeps)).max().unwrap_or(0);
    let fits =
        |rooms: u16| on_sale().any(|room| room.fits(search.guests.into(), &search.children, rooms.into()));
    if !hotel.profile.active {
        json!({ "title": text!(locale, "hotel-inactive"), "text": text!(locale, "hotel-inactive-text") })
    } else if sleeps > 0 && !fits(search.rooms) {
        let more = (search.rooms..=search.guests.min(ROOMS_MAX)).find(|rooms| fits(*rooms)).map(|rooms| {
            let query = SearchForm { rooms, ..search.clone() }.query();
            let href = format!("/hotels/{}?{query}#rooms", hotel.profile.id);
            json!({ "href": href, "label": text!(locale, "hotel-more-rooms", rooms = rooms) })
        });
        json!({
            "more": more,
            "title": text!(locale, "hotel-too-small"),
            "text": text!(locale, "hotel-too-small-text", sleeps = sleeps),
        })
    } else {
        json!({ "title": text!(locale, "hotel-full"), "text": text!(locale, "hotel-full-text") })
    }
}
