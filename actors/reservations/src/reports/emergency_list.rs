//! The data of the emergency list. It lies about on paper and in mailboxes, so it has no identity documents, requests, notes,
//! door codes or secret links.

use contracts::reservations::{
    BookingNumber, Condition, DayList, EmergencyList, GetEmergencyList, ListedStay, Refusal, RoomStatus,
    StayStatus,
};
use domain::{Date, Hotel};
use group::View;
use guest_texts::{Locale, text};
use serde_json::{Value, json};

use crate::booking::lists::day_list::Reader;
use crate::frame::{clock, zone};
use crate::guests::trees::GUESTS;
use crate::hotel::queries::{business_date, hotel};
use crate::rooms::queries::statuses;

/// The days after today whose arrivals are listed: enough for a weekend without the server.
const DAYS_AHEAD: i32 = 3;

#[group::handler]
fn get(view: &View<'_>, request: &GetEmergencyList) -> Result<EmergencyList, Refusal> {
    let hotel = hotel(view, request.hotel)?.hotel;
    let locale =
        request.language.as_deref().map_or_else(|| guest_texts::hotel_locale(&hotel), guest_texts::locale);
    Ok(read(view, &hotel, locale))
}

pub(crate) fn read(view: &View<'_>, hotel: &Hotel, locale: Locale) -> EmergencyList {
    let now = clock::now_in(view, hotel.id);
    let local = zone::local(&zone::named(&hotel.time_zone), now);
    // After midnight, the business date is still the day before `today`.
    let today = Date::from(local.date());
    let business_date = business_date(view, hotel);
    let last_arrival = today.plus_days(DAYS_AHEAD);
    let rooms = statuses(view, hotel);
    let mut reader = Reader::new(view, hotel);

    let mut in_house = reader.list(business_date, DayList::InHouse);
    in_house.sort_by_cached_key(|stay| {
        rooms.iter().position(|status| Some(status.room.id) == stay.room).unwrap_or(usize::MAX)
    });
    let mut departures = in_house.clone();
    departures.retain(|stay| stay.last_day <= today.plus_days(1));
    departures.sort_by_key(|stay| stay.last_day);
    let mut arrivals = reader.list(business_date, DayList::Overdue);
    for day in business_date.0..=last_arrival.0 {
        arrivals.extend(reader.list(Date(day), DayList::Arrivals));
    }
    arrivals.retain(|stay| stay.occupant.status == StayStatus::Expected && stay.last_day >= business_date);
    arrivals.sort_by_cached_key(|stay| (stay.check_in, language::folded(&stay.occupant.guest_name)));

    let lists = [
        (text!(locale, "emergency-in-house"), in_house),
        (text!(locale, "emergency-departures"), departures),
        (text!(locale, "emergency-arrivals"), arrivals),
    ];
    let mut phones = Vec::new();
    let lists = lists.map(|(title, stays)| {
        let row = |stay: &ListedStay| {
            let number = phone(view, &mut reader, hotel, stay);
            phones.extend(number.clone());
            stay_row(locale, stay, number.as_deref(), card_charge(&mut reader, stay, hotel, now))
        };
        // `json!` would copy the rows.
        Value::from_iter([("title", title.into()), ("stays", stays.iter().map(row).collect::<Value>())])
    });
    let mut data = json!({
        "language": locale.tag(), "hotel": {"name": hotel.name}, "last_arrival": last_arrival.to_string(),
        "time_zone": hotel.time_zone,
        "issued_at": jiff::Timestamp::from_second(now.seconds()).unwrap_or_default().to_string(),
    });
    data["lists"] = lists.into();
    data["rooms"] = rooms.iter().map(|status| room_row(locale, hotel, status, business_date)).collect();
    let file_name = format!("emergency-list-{today}-{:02}{:02}.pdf", local.hour(), local.minute());
    EmergencyList { file_name, data_json: data.to_string(), phones, hotel: hotel.id }
}

/// The number of the room's own guest, or else the booker's.
fn phone(view: &View<'_>, reader: &mut Reader<'_>, hotel: &Hotel, stay: &ListedStay) -> Option<String> {
    let booker = &reader.reservation(stay.occupant.reservation)?.booker;
    let recorded = || view.get(&GUESTS, &(hotel.id, stay.guest_id?))?.details.phone;
    if stay.guest_id == booker.guest_id {
        booker.guest.phone.clone().or_else(recorded)
    } else {
        recorded().or_else(|| booker.guest.phone.clone())
    }
}

/// The next amount that the server will take from the saved card. It does so also while the hotel cannot reach it.
fn card_charge(
    reader: &mut Reader<'_>,
    stay: &ListedStay,
    hotel: &Hotel,
    now: protocol::Timestamp,
) -> Option<Value> {
    let reservation = reader.reservation(stay.occupant.reservation)?;
    reservation.dues.card.as_ref()?;
    // It is overdue while it waits for the answer about an outage.
    let overdue = reservation.automatic_at(now).chargeable;
    let overdue = (overdue > 0 && reservation.payment_request().is_none()).then_some((now, overdue));
    let (at, amount) =
        overdue.or_else(|| reservation.scheduled_charges(now).first().map(|one| (one.at, one.amount)))?;
    let date = zone::today(&zone::named(&hotel.time_zone), at);
    Some(json!({"amount": amount, "currency": reservation.currency.code(), "date": date.to_string()}))
}

fn stay_row(locale: Locale, stay: &ListedStay, phone: Option<&str>, card_charge: Option<Value>) -> Value {
    let booking = &stay.booking;
    let money = |amount: i64| crate::documents::money(amount, booking.currency);
    // They differ if a company or a portal pays a part.
    let guest_pays = (booking.due != booking.balance.max(0)).then(|| money(booking.due));
    json!({
        "room": stay.occupant.room_number.as_ref().unwrap_or(&stay.room_name),
        "guest_name": guest_texts::guest_name(locale, &stay.occupant.guest_name), "phone": phone.unwrap_or_default(),
        "check_in": stay.check_in.to_string(), "check_out": stay.last_day.to_string(), "guests": stay.guests,
        "number": BookingNumber::from(stay.occupant.reservation).to_string(),
        "balance": money(booking.balance), "guest_pays": guest_pays, "card_charge": card_charge,
    })
}

fn room_row(locale: Locale, hotel: &Hotel, status: &RoomStatus, night: Date) -> Value {
    let room_type = hotel.room_types.iter().find(|one| one.id == status.room.room_type);
    let occupancy = if status.is_occupied {
        text!(locale, "emergency-occupied")
    } else if status.is_out_of_order {
        text!(locale, "emergency-out-of-order")
    } else if status.room.closed.contains(night) {
        text!(locale, "emergency-closed")
    } else if status.has_arrival {
        text!(locale, "emergency-reserved")
    } else {
        text!(locale, "emergency-vacant")
    };
    let condition = match status.condition {
        Condition::Dirty => text!(locale, "emergency-dirty"),
        Condition::Clean => text!(locale, "emergency-clean"),
        Condition::Inspected => text!(locale, "emergency-inspected"),
    };
    json!({
        "number": status.room.number, "room_type": room_type.map_or("", |one| one.name.as_str()),
        "occupancy": occupancy, "condition": condition,
    })
}
