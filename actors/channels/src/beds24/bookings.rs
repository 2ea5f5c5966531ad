//! Bookings. Beds24 has one for each room of a portal's booking, all with the portal's number.

use contracts::channels::{
    BookingFilter, ChannelBooking, ChannelStatus, ChannelStay, Doubt, DoubtKind, FailureKind, RemoteProperty,
};
use contracts::reservations::Guest;
use domain::{Currency, Money};
use serde_json::Value;

use super::money::Figures;
use super::texts::{child_ages, lower};
use super::values::{Query, date, flags, id, integer, items, positive, text, time};
use crate::sync::adapter::{Fault, Part};

/// With all of them, no change takes a booking out of a list while its pages are read.
const STATUSES: [&str; 6] = ["confirmed", "request", "new", "cancelled", "black", "inquiry"];
/// The age of a child for whom the comments give none.
const CHILD_AGE: u8 = 8;
/// The beginning of the id that a row without one gets here.
pub(super) const NO_ID: char = '?';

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
    Ok(rows.iter().map(|row| part(row, currency)).collect())
}

fn part(row: &Value, currency: Currency) -> Part {
    let room = id(&row["roomId"]).unwrap_or_default();
    let own = id(&row["id"])
        .unwrap_or_else(|| format!("{NO_ID}{room}-{}", text(&row["arrival"]).unwrap_or_default()));
    let portal = text(&row["channel"]).filter(|name| name != "direct" && name != "bookingpage");
    let name = portal.as_deref().map(|name| if name == "booking" { "booking.com" } else { name });
    let identity = name.map(str::to_owned).zip(text(&row["apiReference"]));
    let group = items(&row["bookingGroup"]["ids"]).iter().chain([&row["masterId"]]);
    let group: Vec<_> = group.filter_map(id).collect();
    // Staff can regroup bookings, so a group is no identity: each booking without a portal's number stands alone.
    let siblings = if identity.is_some() { group } else { Vec::new() };
    let (channel, number) = identity.unwrap_or_else(|| ("beds24".to_owned(), own.clone()));
    let is_sale = !["black", "inquiry"].contains(&lower(&row["status"]).as_str());
    let figures = Figures::new(row, portal.as_deref(), siblings.iter().all(|id| *id == own), currency);
    let names: Vec<_> = [&row["firstName"], &row["lastName"]].into_iter().filter_map(text).collect();
    let mut booking = ChannelBooking {
        channel,
        id: number,
        status: ChannelStatus::Cancelled,
        guest: Guest {
            name: names.join(" "),
            email: text(&row["email"]),
            phone: text(&row["mobile"]).or_else(|| text(&row["phone"])),
        },
        country: text(&row["country2"]).or_else(|| text(&row["country"])),
        requests: text(&row["comments"]),
        stays: stays(row, &own, &figures).unwrap_or_default(),
        ..ChannelBooking::default()
    };
    if is_sale {
        // Without an id, a later version of the row could not be told from another room.
        let status = if own.starts_with(NO_ID) { Err("id") } else { status(row) };
        booking.status = status.unwrap_or(ChannelStatus::Requested);
        if let Err(field) = status {
            let value =
                format!("id: {}, status: {}, subStatus: {}", row["id"], row["status"], row["subStatus"]);
            booking.doubts.push(Doubt { kind: DoubtKind::Status, field: field.to_owned(), value });
        }
        figures.apply(&mut booking);
    }
    Part {
        id: own,
        siblings,
        room,
        offer: id(&row["offerId"]),
        modified_at: time(&row["modifiedTime"]).or_else(|| time(&row["bookingTime"])).unwrap_or_default(),
        is_sale,
        is_block: lower(&row["status"]) == "black",
        booking,
    }
}

/// The error is the field that is not understood.
fn status(row: &Value) -> Result<ChannelStatus, &'static str> {
    let status = match lower(&row["status"]).as_str() {
        "confirmed" | "new" => ChannelStatus::Confirmed,
        "request" => ChannelStatus::Requested,
        "cancelled" => ChannelStatus::Cancelled,
        _ => return Err("status"),
    };
    match (status, lower(&row["subStatus"]).as_str()) {
        (_, "" | "none" | "actionrequired" | "nonpayment" | "walkin")
        | (ChannelStatus::Cancelled, "cancelledbyguest" | "cancelledbyhost" | "waitlist" | "allotment") => {
            Ok(status)
        }
        (ChannelStatus::Confirmed | ChannelStatus::Cancelled, "noshow") => Ok(ChannelStatus::NoShow),
        (_, "waitlist") => Ok(ChannelStatus::Requested),
        _ => Err("subStatus"),
    }
}

/// The rooms of one row share its guests and its price.
fn stays(row: &Value, own: &str, figures: &Figures<'_>) -> Option<Vec<ChannelStay>> {
    let check_in = date(&row["arrival"])?;
    let check_out = date(&row["departure"])?;
    let rooms = i64::from(positive::<u8>(&row["roomQty"]).unwrap_or(1));
    let count = |field: &str| i64::from(integer::<u8>(&row[field]).unwrap_or(0));
    let mut ages = child_ages(row).into_iter();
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
            children: (0..share(count("numChild"))).map(|_| ages.next().unwrap_or(CHILD_AGE)).collect(),
            total: Money::new(share(figures.price), figures.currency),
            nights: figures.nights.clone(),
            guest_name: None,
        }
    };
    Some((0..rooms).map(stay).collect())
}
