//! Staff changes a stay: dates, guests, rooms, rate and extras. Each offer shows its difference in price first.

use contracts::reservations::{
    AssignRoom, ChangeOffer, ChangeStay, GetOffers, Offer, PreviewChange, Quote, Refusal, Reservation,
    Status, StayChange,
};
use domain::{Date, StayDates, StayError};
use futures::future::join_all;
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::Opened;
use crate::desk::frame::Section;
use crate::desk::words::{self, read_ages};
use crate::kit::format::{self, amount};
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::extras;

#[handler]
pub(in crate::desk) async fn show(
    mut context: PageContext,
    Path((hotel, id)): Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::read(&mut context, &hotel, &id).await?;
    page(&mut context, &opened, &fields, None).await
}

/// The request for the stay that the form describes, and why its dates are impossible. Empty fields keep the booked values.
fn wanted(opened: &Opened, booked: &Quote, fields: &Fields) -> (GetOffers, Option<StayError>) {
    let Opened { desk, reservation } = opened;
    let one = reservation
        .stays
        .iter()
        .find(|stay| reservation.stays.len() > 1 && fields.get("stay").parse() == Ok(stay.number));
    let children =
        fields.0.iter().any(|(name, _)| name == "children").then(|| read_ages(fields.get("children")));
    let request = GetOffers::as_booked(reservation, one.map(|stay| stay.number)).with_party(
        fields.get("guests").parse().ok(),
        fields.get("rooms").parse().ok(),
        children,
    );
    let (dates, guests) = (request.stay, if one.is_some() { booked.guests } else { request.guests });
    let extras = extras::chosen(fields, &desk.hotel.extras, &booked.current_extras(), guests);
    let request = GetOffers { extras, ..request };
    let date = |name, otherwise: Date| fields.get(name).parse().unwrap_or(otherwise);
    match StayDates::new(date("check_in", dates.check_in()), date("check_out", dates.check_out())) {
        Ok(stay) => (GetOffers { stay, ..request }, None),
        Err(why) => (request, Some(why)),
    }
}

async fn page(
    context: &mut PageContext,
    opened: &Opened,
    fields: &Fields,
    failure: Option<String>,
) -> Result<Response, PageError> {
    let (Opened { desk, reservation }, client) = (opened, context.client().clone());
    let booked = reservation.as_quote();
    let (request, found) = match wanted(opened, &booked, fields) {
        (request, None) => match client.call(&desk.call, request.clone()).await {
            Ok(found) => (request, Ok(found.offers)),
            Err(Failure::Refused(refusal)) => (request, Err(words::refusal(context, &refusal))),
            Err(failure) => return Err(failure.into()),
        },
        (request, Some(why)) => (request, Err(wording::for_staff(context.locale, &why))),
    };
    let preview = async |Offer { quote, .. }: &Offer| {
        let request = PreviewChange {
            reservation: reservation.id,
            quote: quote.clone(),
            penalty: None,
            keep_price: false,
        };
        Some((quote.clone(), client.call(&desk.call, request).await.ok()?))
    };
    let changes: Vec<_> = join_all(found.iter().flatten().map(preview)).await.into_iter().flatten().collect();
    let own = reservation.stays.iter().find(|stay| Some(stay.number) == request.changed_room);
    let plan = own.map_or(booked.rate_plan, |stay| stay.last_night().rate_plan);
    let mut offers: Vec<_> = changes
        .iter()
        .map(|(quote, change)| offer_view(context, reservation, quote, change, quote.rate_plan == plan))
        .collect();
    offers.sort_by_key(|offer| offer["is_booked_rate"] != true);
    let ages: Vec<_> = request.children.iter().flatten().map(u8::to_string).collect();
    let current = booked.current_extras();
    let view = json!({
        "failure": failure.or(found.err()), "href": opened.href(), "way_back": opened.way_back(fields), "back": fields.get("back"),
        "booked": summary(context, &booked), "stay": request.changed_room, "room": fields.get("room"), "version": reservation.version,
        "check_in": request.stay.check_in().to_string(), "check_out": request.stay.check_out().to_string(),
        "guests": request.guests, "rooms": request.rooms, "children": ages.join(", "), "offers": offers,
        "is_combined": request.changed_room.is_none() && !booked.combined.is_empty(), "can_keep_price": reservation.status() != Status::Held,
        "extras": extras::fields(context.locale, (&desk.hotel.extras, desk.hotel.currency), &current, request.extras.as_deref(), booked.guests),
        "has_extras": request.extras.is_some(), "once": token::random_secret("once_"),
    });
    desk.titled_page(
        context,
        "desk/change.html",
        Section::Other,
        &text!(context.locale, "desk-change-stay-title", name = &reservation.guest.name),
        view,
    )
}

/// `Double, Thu 3 Jun to Sat 5 Jun, 2 guests, €210.00`
fn summary(context: &PageContext, quote: &Quote) -> String {
    let [from, to] =
        [quote.stay.check_in(), quote.stay.check_out()].map(|date| format::day(context.locale, date));
    text!(
        context.locale,
        "desk-booking-summary",
        rooms_text = quote.rooms_text(),
        from = &from,
        to = &to,
        guests = text!(context.locale, "guests", guests = quote.guests),
        amount = amount(context.locale, quote.total, quote.currency)
    )
}

fn offer_view(
    context: &PageContext,
    reservation: &Reservation,
    quote: &Quote,
    change: &StayChange,
    is_booked_rate: bool,
) -> Value {
    let price = |minor: i64| amount(context.locale, minor.abs(), quote.currency);
    let difference = match change.difference() {
        0 => text!(context.locale, "desk-same-price"),
        more @ 1.. => format!("+ {}", price(more)),
        less => format!("− {}", price(less)),
    };
    let offer = ChangeOffer { change_of: reservation.id, new_stay: quote.clone() };
    json!({
        "room": quote.rooms_text(), "plan": quote.plan_name, "total": price(change.quote.total), "difference": difference,
        "refund": (change.refund > 0).then(|| price(change.refund)), "is_booked_rate": is_booked_rate,
        "offer": context.site.dependencies.offers.seal(&offer, None),
    })
}

#[handler]
pub(in crate::desk) async fn submit(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let (reservation, client, call) = (opened.reservation.id, context.client().clone(), &opened.desk.call);
    let sealed = context.site.dependencies.offers.open::<ChangeOffer>(fields.get("offer"), context.hotel_now);
    let Some(ChangeOffer { new_stay: quote, .. }) =
        sealed.ok().filter(|offer| offer.change_of == reservation)
    else {
        let why = text!(context.locale, "desk-rate-required");
        return page(&mut context, &opened, &fields, Some(why)).await;
    };
    let (keep_price, yours) = (!fields.get("keep_price").is_empty(), summary(&context, &quote));
    let stay = quote.changed_room.unwrap_or(opened.reservation.lead_stay().number);
    let request = ChangeStay {
        reservation,
        expect: fields.get("version").parse().ok(),
        quote,
        penalty: None,
        admission: None,
        keep_price,
    };
    let failure = match client
        .call(&call.with_key("desk change", &reservation.to_string(), fields.get("once")), request)
        .await
    {
        Ok(_) => None,
        Err(Failure::KeyReused) => Some(text!(context.locale, "desk-form-repeated")),
        Err(Failure::Refused(Refusal::Changed)) => Some(text!(
            context.locale,
            "desk-stay-conflict",
            summary = summary(&context, &opened.reservation.as_quote()),
            yours = &yours
        )),
        Err(Failure::Refused(refusal)) => Some(words::refusal(&context, &refusal)),
        Err(failure) => return Err(failure.into()),
    };
    if failure.is_some() {
        return page(&mut context, &opened, &fields, failure).await;
    }
    context.flash("", text!(context.locale, "desk-stay-change-done"));
    // The bar was dragged to other dates and to another room at once.
    if let Ok(room) = fields.get("room").parse() {
        match client
            .call(call, AssignRoom { reservation, expect: None, stay, room: Some(room), from: None })
            .await
        {
            Ok(_) => {}
            Err(Failure::Refused(refusal)) => {
                let why = words::refusal(&context, &refusal);
                context.flash("heed", text!(context.locale, "desk-stay-changed-unmoved", why = &why));
            }
            Err(failure) => return Err(failure.into()),
        }
    }
    Ok(context.redirect(&opened.way_back(&fields)))
}
