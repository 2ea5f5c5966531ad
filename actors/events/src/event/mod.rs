//! Events in JSON: the same in the feed, in streams and in deliveries. Objects have the members of their resources in the API,
//! as far as the event has them, and no personal data of guests.

mod bookings;
mod hotels;
mod money;
mod schema;

use std::fmt::Display;

use contracts::events::{self, EventObject};
use edge::Instant;
use poem_openapi::Object;
use poem_openapi::types::ToJSON;
use serde_json::{Value, json};

pub(crate) use bookings::EventStay;
use bookings::{EventBlock, EventGuest, EventReservation};
use hotels::{EventAvailability, EventHotel, EventRates, EventRoom};
use money::{
    EventBusinessDay, EventCompany, EventCompanyPayment, EventFolio, EventInvoice, EventPayment, EventRefund,
    EventSale,
};

/// An event. Its [`schema`] depends on its type.
#[derive(Debug, Clone)]
pub struct Event(Value);

/// The members of all objects.
#[derive(Debug, Clone, Object)]
pub(crate) struct Head {
    /// Unique among all objects of this server, and the same in each event of the object.
    pub id: String,
    /// The kind of object.
    object: String,
    /// Whether it is a test: as the event's `test`.
    test: bool,
}

impl Head {
    fn new(object: &str, id: impl Display, test: bool) -> Self {
        Self { id: id.to_string(), object: object.to_owned(), test }
    }
}

/// An account.
#[derive(Object)]
struct EventUser {
    #[oai(flatten)]
    head: Head,
}

/// A webhook endpoint.
#[derive(Object)]
struct EventWebhookEndpoint {
    #[oai(flatten)]
    head: Head,
}

/// A gap in the feed.
#[derive(Object)]
#[oai(skip_serializing_if_is_none)]
struct EventFeed {
    #[oai(flatten)]
    head: Head,
    /// Events between this time and this event may be missing. If it is absent, any earlier event may be.
    missing_since: Option<Instant>,
}

/// The event as bytes of JSON.
pub(crate) fn event_json(event: &events::Event) -> Vec<u8> {
    Event::from(event).0.to_string().into_bytes()
}

impl From<&events::Event> for Event {
    fn from(event: &events::Event) -> Self {
        Self(json!({
            "id": event.id.to_string(),
            "type": event.change.kind.as_str(),
            "created_at": Instant::from(event.at).to_json(),
            "test": event.is_test,
            "data": { "object": object(event) },
        }))
    }
}

fn object(event: &events::Event) -> Option<Value> {
    let test = event.is_test;
    match &event.change.object {
        EventObject::Reservation(reservation) => EventReservation::from(&**reservation).to_json(),
        EventObject::Stay(stay) => EventStay::from(&**stay).to_json(),
        EventObject::Block(block) => EventBlock::new(block, test).to_json(),
        EventObject::Folio(folio) => EventFolio::from(&**folio).to_json(),
        EventObject::Invoice(invoice) => EventInvoice::from(&**invoice).to_json(),
        EventObject::Payment(payment) => EventPayment::new(payment, test).to_json(),
        EventObject::Refund(refund) => EventRefund::new(refund, test).to_json(),
        EventObject::CompanyPayment(payment) => EventCompanyPayment::from(&**payment).to_json(),
        EventObject::Availability(availability) => EventAvailability::new(availability, test).to_json(),
        EventObject::Rates(rates) => EventRates::new(rates, test).to_json(),
        EventObject::Room(room) => EventRoom::new(room, test).to_json(),
        EventObject::Company { hotel, company, version, active } => EventCompany {
            head: Head::new("company", company, test),
            version: *version,
            hotel_id: hotel.to_string(),
            active: *active,
        }
        .to_json(),
        EventObject::Hotel { hotel, version, reference, active } => EventHotel {
            head: Head::new("hotel", hotel, test),
            version: *version,
            reference: reference.clone(),
            active: *active,
        }
        .to_json(),
        EventObject::Guest { guest, hotel, version, merged_into } => EventGuest {
            head: Head::new("guest", guest, test),
            version: *version,
            hotel_id: hotel.to_string(),
            merged_into_id: text(*merged_into),
        }
        .to_json(),
        EventObject::BusinessDay { hotel, series, seal } => EventBusinessDay {
            head: Head::new(
                "business_day",
                format!("{}_{series}_{}", derived("day", hotel), seal.date.0),
                test,
            ),
            hotel_id: hotel.to_string(),
            date: api_types::date(seal.date),
            entry_count: seal.entries,
            hash: data_encoding::HEXLOWER.encode(&seal.hash),
        }
        .to_json(),
        EventObject::Sale { hotel, series, number, date, paid, method, .. } => EventSale {
            head: Head::new("sale", format!("{}_{series}_{number}", derived("sal", hotel)), test),
            hotel_id: hotel.to_string(),
            sale_number: *number,
            date: api_types::date(*date),
            amount: paid.amount,
            currency: paid.currency.to_string(),
            payment_method: Some(*method).into(),
        }
        .to_json(),
        EventObject::User(user) => EventUser { head: Head::new("user", user, test) }.to_json(),
        EventObject::Endpoint(endpoint) => {
            EventWebhookEndpoint { head: Head::new("webhook_endpoint", endpoint, test) }.to_json()
        }
        EventObject::Gap { since } => EventFeed {
            head: Head::new("feed", derived("gap", event.id), test),
            missing_since: since.map(Into::into),
        }
        .to_json(),
    }
}

/// The id of an object that has none in its service: the id of its owner, with another prefix.
fn derived(prefix: &str, owner: impl Display) -> String {
    let owner = owner.to_string();
    format!("{prefix}_{}", owner.split_once('_').map_or("", |(_, digits)| digits))
}

fn text(id: Option<impl Display>) -> Option<String> {
    id.map(|id| id.to_string())
}
