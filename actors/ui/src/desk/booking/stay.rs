//! Staff changes a stay, or adds rooms to a booking. Each offer shows its difference in price first.
//!
//! It is one form, which acts only on the values that it shows. For that, an offer is sealed with the request that it answers.

use contracts::reservations::{
    AddStays, AgreedPrice, AgreedPriceUnit, AssignRoom, CHANGE_OFFER_CHARS_MAX, ChangeStay, GetOffers, Offer,
    PreviewPrice, Quote, ROOMS_MAX, Refusal, Status,
};
use domain::input::Amount;
use domain::{Date, RatePlanId, RoomId, RoomTypeId, StayDates};
use edge::{get, get_and_post};
use futures::future::join_all;
use group::Failure;
use input::{Input, Int, Lines, Text};
use poem::{Response, Route, handler};
use serde::{Deserialize, Serialize};

use super::cost::{self, Cost};
use super::{Link, Opened, cancel, departure, moves, price, rooms};
use crate::desk::words;
use crate::kit::form::FormState;
use crate::kit::{Fields, Form, FormView, PageError, format, template, text};
use crate::parts::extras::{self, ExtraField};

/// An offer, with the request that it answers.
#[derive(Serialize, Deserialize)]
struct Sealed {
    quote: Quote,
    request: GetOffers,
    /// That of the reservation for which it was priced.
    version: u32,
    pricing: Pricing,
    /// The [digest](Cost::digest) of the cost that was shown.
    cost: u128,
}

const SEALED: token::Packed<Sealed> = token::Packed::named("desk-change-offer");

pub(super) fn add_to(routes: Route) -> Route {
    routes
        .at("/desk/:hotel/bookings/:reservation/change", get_and_post(change_stay))
        .at("/desk/:hotel/bookings/:reservation/move", get_and_post(moves::show))
        .at("/desk/:hotel/bookings/:reservation/cancel", get_and_post(cancel::show))
        .at("/desk/:hotel/bookings/:reservation/departure", get(departure::show))
        .at("/desk/:hotel/bookings/:reservation/rooms/name", get_and_post(rooms::name_guest))
        .at("/desk/:hotel/bookings/:reservation/rooms/add", get_and_post(add_room))
        .at("/desk/:hotel/bookings/:reservation/price", get_and_post(price::show))
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Pricing {
    Offered,
    Kept,
    Agreed(AgreedPrice),
}

#[derive(Clone, Input)]
struct Wanted {
    check_in: Date,
    check_out: Date,
    #[input(Int<1, 1_000>)]
    guests: u32,
    /// `4, 9`
    #[input(Text<0, 400>, default)]
    children: String,
    #[input(Int<1, { ROOMS_MAX as i64 }>)]
    rooms: u32,
    #[input(Text<0, CHANGE_OFFER_CHARS_MAX>, default)]
    offer: String,
    #[input(default)]
    keep_price: bool,
    #[input(Option<Amount>)]
    agreed_price: Option<i64>,
    agreed_per: Option<AgreedPriceUnit>,
    /// A line for each new room.
    #[input(Lines<0, 6_000>, default)]
    guest_names: String,
    /// The door to which the bar of the tape chart was dragged.
    room: Option<RoomId>,
}

impl Wanted {
    fn pricing(&self) -> Pricing {
        match price::agreed(self.agreed_price, self.agreed_per) {
            Some(price) => Pricing::Agreed(price),
            None if self.keep_price => Pricing::Kept,
            None => Pricing::Offered,
        }
    }
}

#[derive(Serialize)]
struct ChangePage {
    link: Link,
    form: FormView,
    adds: bool,
    booked: String,
    /// The number of the room that the stay moves to.
    door: Option<String>,
    is_one_room: bool,
    /// Different rooms change their guests one by one.
    is_combined: bool,
    can_keep_price: bool,
    extras: Vec<ExtraField>,
    offers: Vec<OfferRow>,
    /// Why all offers would be refused.
    obstacle: Option<String>,
}

template!(ChangePage, "desk/booking/change.html");

#[derive(Serialize)]
struct OfferRow {
    sealed: String,
    room: String,
    plan: String,
    cost: Cost,
    is_booked_rate: bool,
    is_of_block: bool,
    is_chosen: bool,
    #[serde(skip)]
    rate_plan: RatePlanId,
    #[serde(skip)]
    room_type: RoomTypeId,
}

#[handler]
async fn change_stay(opened: Opened) -> Result<Response, PageError> {
    page(&opened, false).await
}

#[handler]
async fn add_room(opened: Opened) -> Result<Response, PageError> {
    page(&opened, true).await
}

async fn page(opened: &Opened, adds: bool) -> Result<Response, PageError> {
    let Opened { context, desk, reservation, .. } = opened;
    let link = opened.link()?;
    let own = opened.stay(&link)?.filter(|_| reservation.stays.len() > 1);
    let locale = context.locale;
    let booked = reservation.as_quote();
    let start =
        if adds { new_room(opened)? } else { GetOffers::as_booked(reservation, own.map(|stay| stay.number)) };
    let price_list = (&desk.hotel.extras[..], desk.hotel.currency);
    let current = booked.current_extras();
    let mut extra_fields =
        if adds { Vec::new() } else { extras::fields(locale, price_list, &current, None, booked.guests) };
    let fields = with_defaults(&opened.fields, &start, &extra_fields);
    let mut form = Form::<Wanted>::new(context);
    let is_submitted = form.submitted(context, &fields)?.is_some();
    let mut request = form.read(&fields).and_then(|wanted| {
        let dates = StayDates::new(wanted.check_in, wanted.check_out);
        let stay = dates.map_err(|why| form.reject("/check_out", wording::for_staff(locale, &why))).ok()?;
        let children = Some(words::read_ages(&wanted.children));
        Some(GetOffers { stay, guests: wanted.guests, rooms: wanted.rooms, children, ..start.clone() })
    });
    if let Some(request) = request.as_mut().filter(|_| !adds) {
        let guests = if own.is_some() { booked.guests } else { request.guests };
        request.extras = extras::chosen(&fields, price_list.0, &current, guests);
        extra_fields = extras::fields(locale, price_list, &current, request.extras.as_deref(), guests);
    }
    let shown = context.site.dependencies.offers.unpack(&SEALED, &form.value.offer);
    let plan = own.map_or(booked.rate_plan, |stay| stay.last_night().rate_plan);
    let chosen = shown.as_ref().map_or(plan, |shown| shown.quote.rate_plan);
    let mut offers: Vec<OfferRow> = Vec::new();
    let pricing = form.value.pricing();
    let mut obstacle = None;
    if let Some(request) = request {
        match shown.filter(|_| is_submitted) {
            Some(sealed) if sealed.request == request && sealed.pricing == pricing => {
                if let Some((tone, done)) = send(opened, &mut form, sealed).await? {
                    return Ok(opened.back(tone, done));
                }
            }
            None if !is_submitted => {}
            None if (request.stay, request.guests, pricing)
                == (start.stay, start.guests, Pricing::Offered) =>
            {
                form.fail(text!(locale, "form-failed"), text!(locale, "desk-rate-required"));
            }
            _ => form.fail(text!(locale, "desk-nothing-saved"), text!(locale, "desk-check-new-offers")),
        }
        let available = find_offers(opened, &mut form, &request).await?;
        let rows = available.iter().map(|offer| row(opened, &request, offer.quote.clone(), pricing));
        for row in join_all(rows).await {
            match row {
                Ok(row) => offers.push(row),
                Err(Failure::Refused(Refusal::NothingChanges)) if !matches!(pricing, Pricing::Agreed(_)) => {}
                Err(Failure::Refused(refusal)) => {
                    obstacle = Some(price::obstacle(context, &refusal));
                }
                Err(_) => {}
            }
        }
    }
    for offer in &mut offers {
        (offer.is_booked_rate, offer.is_chosen) =
            (!adds && offer.rate_plan == plan, offer.rate_plan == chosen);
    }
    offers.sort_by_key(|offer| !offer.is_booked_rate);
    let door = desk.room(context, form.value.room).await?;
    if let Some(door) = door.as_ref().filter(|_| offers.iter().all(|offer| !offer.is_chosen))
        && let Some(offer) = offers.iter_mut().find(|offer| offer.room_type == door.room_type)
    {
        offer.is_chosen = true;
    }
    let action = if adds { "desk-add-room" } else { "desk-change-stay" };
    let title = opened.title(action, own.map(|stay| stay.number)).await?;
    let rooms = own.map_or_else(|| booked.rooms_text(), |stay| stay.room_name.clone());
    let [from, to] = [start.stay.check_in(), start.stay.check_out()].map(|date| format::day(locale, date));
    let guests = text!(locale, "guests", guests = start.guests);
    let page = ChangePage {
        link,
        form: form.view(),
        adds,
        booked: format!("{rooms}, {}, {guests}", text!(locale, "desk-date-range", from = from, to = to)),
        door: door.map(|door| door.number),
        is_one_room: own.is_some(),
        is_combined: !adds && own.is_none() && !booked.combined.is_empty(),
        can_keep_price: !adds && reservation.status() != Status::Held,
        extras: extra_fields,
        offers,
        obstacle,
    };
    opened.show(&title, &page)
}

/// One room for as many guests as the booked ones usually have, on the nights of the booking that are not over, also at the rates of its company.
fn new_room(Opened { desk, reservation, .. }: &Opened) -> Result<GetOffers, PageError> {
    let first = reservation.dates().check_in().max(desk.today);
    let dates = StayDates::new(first, reservation.departure().max(first.plus_days(1)));
    let guests =
        desk.usual_guests(|room_type| reservation.nights().any(|night| night.room_type == room_type));
    let request = GetOffers::new(desk.hotel.id, dates.map_err(|_| PageError::BadRequest)?, guests, 1);
    Ok(GetOffers { company: reservation.billing.company, ..request })
}

/// A room for a pick-up is offered at the rates of its block first, in place of the usual prices of these rate plans.
async fn find_offers(
    opened: &Opened,
    form: &mut FormState,
    request: &GetOffers,
) -> Result<Vec<Offer>, PageError> {
    let Opened { context, desk, reservation, .. } = opened;
    let mut request = request.clone();
    let mut usual = opened.call(request.clone()).await;
    // The company is not active any more.
    if matches!(usual, Err(Failure::Refused(Refusal::Company(_)))) {
        request.company = None;
        usual = opened.call(request.clone()).await;
    }
    let Some(usual) = opened.outcome(form, usual)? else { return Ok(Vec::new()) };
    if request.change_of.is_some() || reservation.origin.block.is_none() {
        return Ok(usual.offers);
    }
    // Refused if the block has none of these nights.
    let of_block =
        context.attempt(&desk.call, GetOffers { block: reservation.origin.block, ..request }).await?;
    let mut offers = of_block.map(|of_block| of_block.offers).unwrap_or_default();
    let plans: Vec<_> = offers.iter().map(|offer| offer.quote.rate_plan).collect();
    let is_other =
        |offer: &Offer| !offer.quote.combined.is_empty() || !plans.contains(&offer.quote.rate_plan);
    offers.extend(usual.offers.into_iter().filter(is_other));
    Ok(offers)
}

/// A link names only the values that change, and the form lacks the fields that cannot.
fn with_defaults(fields: &Fields, start: &GetOffers, extras: &[ExtraField]) -> Fields {
    let ages: Vec<_> = start.children.iter().flatten().map(u8::to_string).collect();
    let defaults = [
        ("check_in", start.stay.check_in().to_string()),
        ("check_out", start.stay.check_out().to_string()),
        ("guests", start.guests.to_string()),
        ("children", ages.join(", ")),
        ("rooms", start.rooms.to_string()),
    ];
    let defaults = defaults.map(|(name, value)| (name.to_owned(), value));
    let extras = extras.iter().map(|extra| (extra.name.clone(), extra.quantity.to_string()));
    Fields(fields.0.iter().cloned().chain(defaults).chain(extras).collect())
}

/// Fails for a change that would be refused.
async fn row(
    opened: &Opened,
    request: &GetOffers,
    mut quote: Quote,
    pricing: Pricing,
) -> Result<OfferRow, Failure<Refusal>> {
    let Opened { context, reservation, .. } = opened;
    if let (Some(reservation), Pricing::Agreed(price)) = (request.change_of, pricing) {
        let agreed = PreviewPrice { reservation, stay: quote.changed_room, quote: Some(quote), price };
        quote = opened.call(agreed).await?.quote;
    }
    let cost = preview(opened, request, quote.clone(), pricing).await?;
    let changed = quote.changed_room.and(quote.changed_parts().next()).unwrap_or(&quote);
    let version = reservation.version;
    let sealed =
        Sealed { quote: quote.clone(), request: request.clone(), version, pricing, cost: cost.digest() };
    Ok(OfferRow {
        sealed: context.site.dependencies.offers.pack(&SEALED, &sealed),
        room: changed.rooms_text(),
        plan: changed.plan_name.clone(),
        cost,
        is_booked_rate: false,
        is_of_block: request.change_of.is_none() && quote.block.is_some(),
        is_chosen: false,
        rate_plan: quote.rate_plan,
        room_type: changed.room_type,
    })
}

async fn preview(
    opened: &Opened,
    request: &GetOffers,
    quote: Quote,
    pricing: Pricing,
) -> Result<Cost, Failure<Refusal>> {
    let Some(reservation) = request.change_of else { return Cost::of_new_rooms(opened, quote).await };
    let keep_price = pricing == Pricing::Kept;
    Cost::of_change(opened, ChangeStay { keep_price, ..ChangeStay::new(reservation, quote) }).await
}

/// Returns the tone and the text of the notice. `None` after a refusal, which the form then shows.
async fn send(
    opened: &Opened,
    form: &mut Form<Wanted>,
    Sealed { quote, request, version, pricing, cost }: Sealed,
) -> Result<Option<(&'static str, String)>, PageError> {
    let Opened { context, desk, reservation: before, .. } = opened;
    let locale = context.locale;
    // Another booking can take the guest's room without a new version of this one.
    if version == before.version
        && preview(opened, &request, quote.clone(), pricing).await.is_ok_and(|now| now.digest() != cost)
    {
        form.fail(text!(locale, "desk-nothing-saved"), text!(locale, "desk-result-differs"));
        return Ok(None);
    }
    let reservation = before.id;
    let expect = Some(version);
    if request.change_of.is_none() {
        let guest_names = words::read_names(&form.value.guest_names);
        let command = AddStays { reservation, quote, guest_names, expect };
        let Some(after) = opened.send(form, command).await? else { return Ok(None) };
        return Ok(Some(cost::report(opened, "desk-room-added", &after).await));
    }
    let stay = quote.changed_room.unwrap_or(before.lead_stay().number);
    let keep_price = pricing == Pricing::Kept;
    let command = ChangeStay { expect, keep_price, ..ChangeStay::new(reservation, quote) };
    let Some(changed) = opened.send(form, command).await? else { return Ok(None) };
    let mut after = changed.reservation;
    // The bar was dragged to other dates and to another room at once.
    if let room @ Some(_) = form.value.room {
        match context
            .attempt(&desk.call, AssignRoom { reservation, expect: None, stay, room, from: None })
            .await?
        {
            Ok(moved) => after.stays = moved.stays,
            Err(refusal) => {
                let why = words::refusal(context, &refusal);
                return Ok(Some(("heed", text!(locale, "desk-stay-changed-unmoved", why = why))));
            }
        }
    }
    Ok(Some(cost::report(opened, "desk-stay-change-done", &after).await))
}
