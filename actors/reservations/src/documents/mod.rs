//! The data for templates of mails and PDF documents about a reservation.

pub mod booking_links;
mod cancellation_text;
pub(crate) mod change;
mod dues;
pub mod ics;
pub(crate) mod rooms;

use contracts::pdf::{self, RenderDocument};
use contracts::reservations::{
    BookingNumber, CancelledBy, GetGuestContact, GetHotelTime, Reservation, State,
};
use domain::{Currency, Hotel, HotelId, ReservationId};
use group::{Call, Client, Failure, Unavailable};
use guest_texts::{Dues, GuestFile};
use protocol::Timestamp;
use serde_json::{Value, json};

use self::booking_links::BookingLinks;
use self::rooms::Reader;

/// The link to put in a reservation's documents: the secret link if the reader has the guest's rights, and
/// otherwise the plain link. `call` is made as the reader.
///
/// # Errors
/// When the service is unavailable.
pub async fn link_for(
    client: &Client,
    call: &Call,
    links: &BookingLinks,
    reservation: ReservationId,
) -> Result<String, Unavailable> {
    match client.call(call, GetGuestContact { reservation }).await {
        Ok(contact) => Ok(links.secret_link(contact.link)),
        Err(Failure::Unavailable(unavailable)) => Err(unavailable),
        Err(
            Failure::Refused(_)
            | Failure::Unauthenticated(_)
            | Failure::Forbidden(_)
            | Failure::KeyReused
            | Failure::StaleSignIn
            | Failure::TooLarge(_),
        ) => Ok(links.plain_link(reservation)),
    }
}

/// The time at a hotel. Test clocks exist only with the sandbox bank, so no query is needed otherwise.
pub async fn hotel_time(client: &Client, call: &Call, links: &BookingLinks, hotel: HotelId) -> Timestamp {
    let now = Timestamp::wall_clock();
    if links.sandbox { client.call(call, GetHotelTime { hotel }).await.unwrap_or(now) } else { now }
}

/// The name of the confirmation's file, in the guest's language.
pub fn confirmation_name(reservation: &Reservation) -> String {
    file_name(GuestFile::Confirmation, reservation)
}

/// The name of the calendar file, in the guest's language.
pub fn calendar_name(reservation: &Reservation) -> String {
    file_name(GuestFile::Calendar, reservation)
}

fn file_name(file: GuestFile, reservation: &Reservation) -> String {
    file.name(guest_texts::locale(&reservation.booker.details.language), BookingNumber::from(reservation.id))
}

/// Renders the confirmation as a PDF. `call` is made as `reservations`. The caller must have verified that
/// the recipient may see the reservation, and `link` is the result of [`link_for`] for the recipient.
///
/// # Errors
/// When `pdf` refuses the request or is unavailable.
pub async fn confirmation_pdf(
    client: &Client,
    call: &Call,
    links: &BookingLinks,
    reservation: &Reservation,
    hotel: &Hotel,
    link: &str,
) -> Result<Vec<u8>, Failure<pdf::Refusal>> {
    let now = hotel_time(client, call, links, hotel.id).await;
    let mut data = data(links, reservation, hotel, link, now);
    data["brand"] = guest_texts::brand(client, call, hotel.id).await;
    render_confirmation(client, call, &data).await
}

pub(crate) async fn render_confirmation(
    client: &Client,
    call: &Call,
    data: &Value,
) -> Result<Vec<u8>, Failure<pdf::Refusal>> {
    let request =
        RenderDocument { template: pdf::CONFIRMATION.to_owned(), data_json: data.to_string(), issued: None };
    client.call(call, request).await
}

/// Everything that a template can use, in the guest's language. `link` is the address of the booking's page.
pub fn data(
    links: &BookingLinks,
    reservation: &Reservation,
    hotel: &Hotel,
    link: &str,
    now: Timestamp,
) -> Value {
    data_for(Reader::guest(reservation, hotel), links, reservation, hotel, link, now)
}

/// [`data`] for any reader.
pub(crate) fn data_for(
    reader: Reader<'_>,
    links: &BookingLinks,
    reservation: &Reservation,
    hotel: &Hotel,
    link: &str,
    now: Timestamp,
) -> Value {
    let details = &reservation.booker.details;
    let locale = reader.locale;
    let language = locale.language.code();
    let mut quote = reservation.price();
    if let Some(hotel) = reader.translations {
        quote = quote.translated(hotel, language);
    }
    let quote = &quote;
    let dues = Dues::at(reservation, now);
    let stay = quote.stay;
    let money = |amount: i64| money(amount, quote.currency);
    // After a room move, each night's line names its rooms.
    let has_moved = stay.nights().any(|night| reservation.other_rooms_on(night).is_some());
    let with_room = |(night, amount): (domain::Date, i64)| {
        let (rooms, name) = reservation.other_rooms_on(night).unwrap_or((quote.rooms, &quote.room_name));
        let room = has_moved.then(|| contracts::payments::rooms_text(rooms, hotel.translate(language, name)));
        (night, amount, room)
    };
    let nights: Vec<_> = quote.nights_with_rooms().map(with_room).collect();
    let lines: Vec<_> = nights
        .iter()
        .map(|(night, amount, room)| json!({"date": night.to_string(), "amount": amount, "room": room}))
        .collect();
    // Group consecutive nights in the same rooms, so that the confirmation of a long stay fits on one page.
    let periods: Vec<_> = nights
        .chunk_by(|(one, _, room), (next, _, next_room)| one.plus_days(1) == *next && room == next_room)
        .map(|run| {
            let ((first, _, room), (last, ..)) = (&run[0], &run[run.len() - 1]);
            let amount: i64 = run.iter().map(|(_, amount, _)| amount).sum();
            json!({"date": first.to_string(), "last": last.to_string(), "nights": run.len(), "room": room, "amount": amount})
        })
        .collect();
    let extra = |booked| json!({"text": guest_texts::extra_text(locale, booked), "amount": booked.price(quote.currency)});
    let extras: Vec<_> = quote.extras.iter().map(extra).collect();
    let taxes: Vec<_> = quote.all_taxes().iter().map(guest_texts::tax_data).collect();
    let are_due = !reservation.was_confirmed() || guest_texts::local_dues(reservation) > 0;
    let taxes_at_hotel = quote.taxes_at_hotel.iter().filter(|_| are_due);
    let taxes_at_hotel: Vec<_> =
        taxes_at_hotel.map(|tax| json!({"name": tax.name, "amount": tax.amount})).collect();
    let ages: Vec<_> = quote.children.iter().map(u8::to_string).collect();
    // Earlier refunds were announced in earlier mails.
    let ordered = if let State::Cancelled { refund, .. } = reservation.state { refund } else { 0 };
    let settlement = guest_texts::settlement(locale, reservation, now);
    let rows = dues::rows(&dues, locale, reservation, &settlement);
    let payments = dues::company_row(locale, reservation).into_iter().chain(rows);
    json!({
        "language": locale.tag(), "public_url": links.root(),
        "hotel": {
            "name": hotel.name, "address": hotel.address, "city": hotel.city, "country": hotel.country,
            // An empty string rather than null, because stored templates concatenate them.
            "email": hotel.email.as_deref().unwrap_or_default(),
            "phone": hotel.phone.as_deref().unwrap_or_default(), "vat_id": hotel.vat_id.as_deref().unwrap_or_default(),
            "check_in": hotel.times.check_in.to_string(), "check_out": hotel.times.check_out.to_string(),
        },
        "booking": {
            "number": BookingNumber::from(reservation.id).to_string(), "url": link, "status": reservation.status().as_str(),
            "guest_name": reservation.booker.guest.name,
            "guest_phone": reservation.booker.guest.phone.as_deref().unwrap_or_default(),
            "guest_email": reservation.booker.guest.email.as_deref().unwrap_or_default(),
            "room_type": if quote.combined.is_empty() { quote.room_name.clone() } else { quote.rooms_text() },
            "rate_plan": quote.plan_name, "rooms": quote.rooms, "guests": quote.guests,
            "check_in": stay.check_in().to_string(), "check_out": reservation.departure().to_string(),
            "nights": nights.len(),
            "requests": reservation.booker.requests.as_deref().unwrap_or_default(),
            "reference": reservation.booker.reference.as_deref().unwrap_or_default(),
            "arrival_time": details.arrival.map(|time| time.to_string()).unwrap_or_default(),
            "language": language_name(locale, &details.language),
            "meals": quote.meal_plan.map(|meals| guest_texts::meals(locale, meals)).unwrap_or_default(),
            "awaits": reservation.awaited().map_or("", <&str>::from), "children": ages.join(", "),
            "promo_code": quote.promo_code.as_deref().unwrap_or_default(),
            "option_until": reservation.open_option().map(|date| date.to_string()).unwrap_or_default(),
        },
        "rooms": rooms::list(reader, reservation),
        "lines": lines,
        "periods": periods,
        "extras": extras,
        "taxes": taxes,
        "taxes_at_hotel": taxes_at_hotel,
        "total": money(quote.total),
        "payments": payments.map(|(label, text)| json!({"label": label, "text": text})).collect::<Vec<_>>(),
        // The amount payable at the hotel; null if there is none.
        "due": (dues.at_hotel > 0).then(|| money(dues.at_hotel)),
        "is_paid": reservation.booker_totals().due_for_stay == 0 && reservation.company_total() == 0,
        "penalty": money(reservation.penalty()),
        "refund": (ordered > 0).then(|| money(ordered)),
        "cancellation": {
            "text": cancellation_text::text(locale, reservation, hotel, now),
            "settlement": settlement,
            "open": reservation.guest_can_cancel_at(now),
            "by": reservation.cancelled_by().map_or("", CancelledBy::as_str),
        },
        "time_zone": hotel.time_zone,
        "test": links.is_test(hotel, reservation),
        "issued_at": instant(now),
    })
}

/// The name of the guest's language, for the hotel: in English for an English reader, and otherwise its
/// native name. An unknown language is shown as its tag.
fn language_name(reader: language::Locale, tag: &str) -> &str {
    let is_english = reader.language == language::Language::English;
    language::Language::of_tag(tag)
        .map_or(tag, |known| if is_english { known.english_name() } else { known.name() })
}

/// An amount in minor units, as the templates' filter `money` takes it.
pub(crate) fn money(amount: i64, currency: Currency) -> Value {
    json!({"amount": amount, "currency": currency.code()})
}

/// RFC 3339, in UTC.
pub(crate) fn instant(at: Timestamp) -> String {
    jiff::Timestamp::from_millisecond(at.millis()).unwrap_or(jiff::Timestamp::UNIX_EPOCH).to_string()
}
