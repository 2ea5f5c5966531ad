//! Bookings. Beds24 has one for each room of a portal's booking, all with the portal's number.

use contracts::channels::{
    BookingFilter, ChannelBooking, ChannelPayment, ChannelStay, ChannelTouristTax, FailureKind,
    RemoteProperty,
};
use contracts::reservations::Guest;
use domain::{Currency, Date, Money};
use serde_json::Value;

use super::client::unreadable;
use super::values::{Query, Scale, date, flags, id, integer, items, positive, text, time};
use crate::sync::adapter::{Fault, Part};

/// With all of them, no change takes a booking out of a list while its pages are read.
const STATUSES: [&str; 6] = ["confirmed", "request", "new", "cancelled", "black", "inquiry"];
/// Beds24 has only the number of children.
const CHILD_AGE: u8 = 8;
/// Subtypes of invoice items.
const CHANNEL_COLLECT: i64 = 202;
const VIRTUAL_CARD: i64 = 206;

pub(super) fn query(property: &RemoteProperty, filter: Option<BookingFilter>) -> Query {
    let mut query = flags(&["includeInvoiceItems", "includeInfoItems", "includeBookingGroup"]);
    query.push(("propertyId", property.id.clone()));
    query.extend(STATUSES.map(|status| ("status", status.to_owned())));
    if let Some(BookingFilter::ModifiedAfter(at)) = filter {
        let at = jiff::Timestamp::from_second(at.seconds()).unwrap_or_default();
        query.push(("modifiedFrom", at.strftime("%Y-%m-%dT%H:%M:%S").to_string()));
    }
    query.push(match filter {
        Some(BookingFilter::DepartingAfter(date)) => ("departureFrom", date.to_string()),
        // By default, only upcoming bookings are listed.
        Some(BookingFilter::ModifiedAfter(_)) | None => ("departureFrom", "2000-01-01".to_owned()),
    });
    query
}

pub(super) fn read(property: &RemoteProperty, rows: &[Value]) -> Result<Vec<Part>, Fault> {
    let currency = property
        .currency
        .ok_or_else(|| (FailureKind::Rejected, "the property has no currency".to_owned()))?;
    rows.iter().map(|row| part(row, currency).ok_or_else(unreadable)).collect()
}

fn part(row: &Value, currency: Currency) -> Option<Part> {
    let own = id(&row["id"])?;
    let portal = text(&row["channel"]).filter(|name| name != "direct" && name != "bookingpage");
    let portal = portal.map(|name| if name == "booking" { "booking.com".to_owned() } else { name });
    let identity = portal.zip(text(&row["apiReference"]));
    // Staff can regroup bookings, so a group is no identity: each booking without a portal's number stands alone.
    let group = items(&row["bookingGroup"]["ids"]).iter().chain([&row["masterId"]]);
    let siblings = group.filter(|_| identity.is_some()).filter_map(id).collect();
    let (channel, number) = identity.unwrap_or_else(|| ("beds24".to_owned(), own.clone()));
    let is_sale = row["status"] != "black" && row["status"] != "inquiry";
    let names: Vec<_> = [&row["firstName"], &row["lastName"]].into_iter().filter_map(text).collect();
    let booking = ChannelBooking {
        channel,
        id: number,
        revision: 0,
        is_cancelled: !is_sale || row["status"] == "cancelled",
        guest: Guest {
            name: names.join(" "),
            email: text(&row["email"]),
            phone: text(&row["mobile"]).or_else(|| text(&row["phone"])),
        },
        country: text(&row["country2"]).or_else(|| text(&row["country"])),
        requests: text(&row["comments"]),
        stays: stays(row, &own, currency).unwrap_or_default(),
        cancellation_fee: None,
        collected: None,
        commission: Scale::of(Some(currency))
            .read(&row["commission"])
            .map(|amount| Money::new(amount, currency)),
        payment: payment(row),
        tourist_tax: ChannelTouristTax::AsConfigured,
    };
    Some(Part {
        id: own,
        siblings,
        room: id(&row["roomId"]).unwrap_or_default(),
        offer: id(&row["offerId"]),
        modified_at: time(&row["modifiedTime"]).or_else(|| time(&row["bookingTime"])).unwrap_or_default(),
        is_sale,
        booking,
    })
}

/// The rooms of one row share its guests and its price.
fn stays(row: &Value, own: &str, currency: Currency) -> Option<Vec<ChannelStay>> {
    let check_in = date(&row["arrival"])?;
    let check_out = date(&row["departure"])?;
    let scale = Scale::of(Some(currency));
    let rooms = i64::from(positive::<u8>(&row["roomQty"]).unwrap_or(1));
    let count = |field: &str| i64::from(integer::<u8>(&row[field]).unwrap_or(0));
    let stay = |at: i64| {
        let share = |total: i64| total / rooms + i64::from(at < total % rooms);
        ChannelStay {
            key: Some(if at == 0 { own.to_owned() } else { format!("{own}/{at}") }),
            room: id(&row["roomId"]).unwrap_or_default(),
            room_type: None,
            rate_plan: None,
            check_in,
            check_out,
            adults: share(count("numAdult")) as u32,
            children: vec![CHILD_AGE; share(count("numChild")) as usize],
            total: Money::new(share(scale.read(&row["price"]).unwrap_or(0)), currency),
            nights: nightly(row, check_in, check_out, scale).unwrap_or_default(),
            guest_name: None,
        }
    };
    Some((0..rooms).map(stay).collect())
}

/// No field has the prices of the nights. The free text about the rate counts if each night has a line from its date to an amount.
fn nightly(row: &Value, check_in: Date, check_out: Date, scale: Scale) -> Option<Vec<i64>> {
    let description = row["rateDescription"].as_str()?;
    let amount = |day| {
        let date = Date(day).to_string();
        let line = description.lines().find_map(|line| line.trim().strip_prefix(&date))?;
        scale.read(&line.split_whitespace().next_back()?.into())
    };
    (check_in.0..check_out.0).map(amount).collect()
}

fn payment(row: &Value) -> ChannelPayment {
    let has_code = |code: &str| items(&row["infoItems"]).iter().any(|item| item["code"] == code);
    let has_item = |subtype: i64| items(&row["invoiceItems"]).iter().any(|item| item["subType"] == subtype);
    if has_item(VIRTUAL_CARD) || has_code("BOOKINGCOMVIRTCARD") {
        ChannelPayment::VirtualCard
    } else if has_item(CHANNEL_COLLECT)
        || has_code("BOOKINGCOMBANKTRANS")
        || has_code("EXPEDIACOLLECT")
        || row["channel"] == "airbnb"
    {
        ChannelPayment::AtChannel
    } else {
        ChannelPayment::AtHotel
    }
}
