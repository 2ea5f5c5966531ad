//! Events in JSON: the same in the feed, in streams and in deliveries.

use api_types::Money;
use contracts::events::{
    self, AvailabilityChange, PaymentChange, RatesChange, RefundChange, ReservationChange,
};
use contracts::payments::PaymentStatus;
use edge::{Date, Instant};
use poem_openapi::Object;
use poem_openapi::types::ToJSON;

use crate::event_records::{EventFolioLine, EventOutage, EventStay};

/// An event.
#[derive(Debug, Clone, Object)]
pub struct Event {
    /// `evt_…`. An event may be delivered more than once, always with the same id. Ids grow with time.
    pub id: String,
    /// The event type, such as `reservation.confirmed`. More types will be added: ignore any that you do not recognise.
    #[oai(rename = "type")]
    pub kind: String,
    /// When it happened.
    pub created_at: Instant,
    /// The object.
    pub data: EventData,
}

/// The data of an event.
#[derive(Debug, Clone, Object)]
pub struct EventData {
    /// The object after the event.
    pub object: EventObject,
}

/// The object of an event. Its members are those of the resource in the API, as far as the event has them: it contains no
/// personal data of guests. Which members are present depends on `object`.
#[derive(Debug, Clone, Default, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct EventObject {
    /// The kind of object: `reservation`, `stay`, `folio`, `invoice`, `payment`, `refund`, `guest`, `room`, `block`, `availability`, `rates`, `hotel`, `user`,
    /// `company`, `company_payment`, `sale`, `business_day`, `webhook_endpoint` or `feed`.
    pub object: String,
    /// The id of the resource; absent for `folio`, `company_payment`, `sale`, `business_day`, `availability`, `rates` and `feed`.
    pub id: Option<String>,
    /// The version of the resource, as in its `ETag`; for a stay, that of its reservation.
    pub version: Option<u64>,
    /// The status of a reservation, stay, block, payment or refund.
    pub status: Option<String>,
    /// The hotel.
    pub hotel_id: Option<String>,
    /// The room type.
    pub room_type_id: Option<String>,
    /// The rate plan of a reservation.
    pub rate_plan_id: Option<String>,
    /// The reservation of a stay, folio, invoice, payment or refund.
    pub reservation_id: Option<String>,
    /// The payment of a refund; of a reservation the open payment, or the one that succeeded.
    pub payment_id: Option<String>,
    /// The check-in date of a reservation or a stay, or the first of a block.
    pub check_in: Option<Date>,
    /// The check-out date of a reservation or a stay, or the last of a block.
    pub check_out: Option<Date>,
    /// The number of rooms of a reservation.
    pub rooms: Option<u32>,
    /// The number of guests of a reservation.
    pub guests: Option<u32>,
    /// The total price of a reservation, or the total of an invoice.
    pub total: Option<Money>,
    /// The amount paid for a reservation, or for an invoice when it was issued.
    pub paid: Option<Money>,
    /// The balance of a reservation or a folio.
    pub balance: Option<api_types::Balance>,
    /// The amount of a reservation that the guest was mailed a payment link for, while it is unpaid.
    pub payment_requested: Option<Money>,
    /// The type of each room of a reservation; absent if all are of `room_type_id`.
    pub room_type_ids: Option<Vec<String>>,
    /// The amount of a payment, a refund or a sale.
    pub amount: Option<Money>,
    /// The refunded amount of a payment; absent if nothing was refunded.
    pub refunded: Option<Money>,
    /// Why a payment failed: the `code` of its `failure`.
    pub failure_code: Option<String>,
    /// The owner's reference of a hotel, or the booker's of a reservation.
    pub reference: Option<String>,
    /// Whether a hotel can be booked, or a company can get new reservations.
    pub active: Option<bool>,
    /// When the hold of a reservation ends; only while held.
    pub hold_expires_at: Option<Instant>,
    /// The currency of the prices of `rates`.
    pub currency: Option<String>,
    /// The nights of `availability` and `rates`.
    pub nights: Option<Vec<EventNight>>,
    /// When the resource was created.
    pub created_at: Option<Instant>,
    /// When a reservation, an invoice or a room was last changed.
    pub updated_at: Option<Instant>,
    /// Of `feed`: events between this time and this event may be missing. If it is absent, any earlier event may be.
    pub missing_since: Option<Instant>,
    /// How a payment is made.
    pub method: Option<api_types::PaymentMethodCode>,
    /// The invoice that a payment was recorded for.
    pub invoice_id: Option<String>,
    /// The bank's id of a payment by card.
    pub bank_reference: Option<String>,
    /// The new lines of a folio, in the currency of its `balance`.
    pub lines: Option<Vec<EventFolioLine>>,
    /// The number of an invoice or a room.
    pub number: Option<String>,
    /// Of an invoice: `invoice` or `credit_note`. Of a `company_payment`: `payment`, `reversal`, `refund`, `refund_reversal`,
    /// `write_off`, `write_off_reversal`, `settlement` or `settlement_reversal`.
    pub kind: Option<String>,
    /// The date of an invoice.
    pub issued_on: Option<Date>,
    /// The date by which an invoice is to be paid.
    pub due_on: Option<Date>,
    /// The part of an invoice that is still to be paid.
    pub open: Option<Money>,
    /// The numbers of an invoice's charges on the folio.
    pub folio_lines: Option<Vec<u32>>,
    /// Of a credit note: the invoice that it cancels.
    pub cancels_id: Option<String>,
    /// Of an invoice: the credit note that has cancelled it.
    pub credit_note_id: Option<String>,
    /// The condition of a room, as it was last set: `dirty`, `clean` or `inspected`.
    pub condition: Option<String>,
    /// The periods in which a room is out of order.
    pub outages: Option<Vec<EventOutage>>,
    /// Of a guest who was a duplicate: the guest who stays.
    pub merged_into_id: Option<String>,
    /// The last day on which a block keeps its rooms.
    pub cut_off: Option<Date>,
    /// The company of an invoice or of a `company_payment`.
    pub company_id: Option<String>,
    /// The number of a `company_payment` in the company's account.
    pub entry_number: Option<u32>,
    /// The number of a `sale`.
    pub sale_number: Option<u32>,
    /// The part of a `company_payment` that settles no invoice.
    pub credit: Option<Money>,
    /// The invoices that a `company_payment` settles.
    pub invoice_ids: Option<Vec<String>>,
    /// The rooms of a reservation.
    pub stays: Option<Vec<EventStay>>,
    /// Of a stay: the numbered room that its guests are in, or have just left.
    pub room_id: Option<String>,
    /// The number of that room.
    pub room_number: Option<String>,
    /// The date of a `business_day`.
    pub date: Option<Date>,
    /// The number of its entries in the journal.
    pub entry_count: Option<u32>,
    /// SHA-256 of its entries, its statistics and the hash of the day before, in hexadecimal.
    pub hash: Option<String>,
}

/// A night of `availability` or `rates`.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct EventNight {
    /// The date on which the night begins.
    pub date: Date,
    /// The number of rooms that can be sold; 0 while the night is not sold. Only of `availability`.
    pub rooms_left: Option<u32>,
    /// The prices of a room by rate plan. Only of `rates`.
    pub prices: Option<Vec<EventPrice>>,
    /// The minimum stay of guests who arrive on this day, in nights. Only of `rates`.
    pub min_stay: Option<u32>,
    /// No arrival on this day. Only of `rates`.
    pub closed_to_arrival: Option<bool>,
    /// No departure on this day. Only of `rates`.
    pub closed_to_departure: Option<bool>,
    /// The further restrictions of single rate plans. Only of `rates`, and absent if there are none.
    pub rate_plan_restrictions: Option<Vec<api_types::RatePlanRestriction>>,
}

/// The price of a room for a night.
#[derive(Debug, Clone, Object)]
pub struct EventPrice {
    /// The rate plan.
    pub rate_plan_id: String,
    /// The price in minor units, with included taxes only.
    pub amount: i64,
}

/// The event as bytes of JSON.
pub(crate) fn event_json(event: &events::Event) -> Vec<u8> {
    Event::from(event).to_json_string().into_bytes()
}

impl From<&events::Event> for Event {
    fn from(event: &events::Event) -> Self {
        Self {
            id: event.id.to_string(),
            kind: event.change.kind.as_str().to_owned(),
            created_at: event.at.into(),
            data: EventData { object: (&event.change.object).into() },
        }
    }
}

impl From<&events::EventObject> for EventObject {
    fn from(object: &events::EventObject) -> Self {
        match object {
            events::EventObject::Reservation(reservation) => Self::from(&**reservation),
            events::EventObject::Payment(payment) => Self::from(&**payment),
            events::EventObject::Refund(refund) => Self::from(&**refund),
            events::EventObject::Availability(availability) => Self::from(availability),
            events::EventObject::Rates(rates) => Self::from(&**rates),
            events::EventObject::Folio(folio) => Self::from(&**folio),
            events::EventObject::Invoice(invoice) => Self::from(&**invoice),
            events::EventObject::Room(room) => Self::from(&**room),
            events::EventObject::Block(block) => Self::from(&**block),
            events::EventObject::Stay(stay) => Self::from(&**stay),
            events::EventObject::CompanyPayment(payment) => Self::from(&**payment),
            events::EventObject::Company { hotel, company, version, active } => Self {
                id: Some(company.to_string()),
                hotel_id: Some(hotel.to_string()),
                version: Some((*version).into()),
                active: Some(*active),
                ..Self::of("company")
            },
            events::EventObject::Hotel { hotel, version, reference, active } => Self {
                id: Some(hotel.to_string()),
                version: Some((*version).into()),
                reference: Some(reference.clone()),
                active: Some(*active),
                ..Self::of("hotel")
            },
            events::EventObject::Guest { guest, hotel, version, merged_into } => Self {
                id: Some(guest.to_string()),
                version: Some((*version).into()),
                hotel_id: Some(hotel.to_string()),
                merged_into_id: merged_into.map(|id| id.to_string()),
                ..Self::of("guest")
            },
            events::EventObject::BusinessDay { hotel, seal } => Self {
                hotel_id: Some(hotel.to_string()),
                date: Some(api_types::date(seal.date)),
                entry_count: Some(seal.entries),
                hash: Some(data_encoding::HEXLOWER.encode(&seal.hash)),
                ..Self::of("business_day")
            },
            events::EventObject::Sale { hotel, number, date, paid, method } => Self {
                hotel_id: Some(hotel.to_string()),
                sale_number: Some(*number),
                date: Some(api_types::date(*date)),
                amount: Some(Money::new(paid.amount, paid.currency)),
                method: Some(Some(*method).into()),
                ..Self::of("sale")
            },
            events::EventObject::User(user) => Self { id: Some(user.to_string()), ..Self::of("user") },
            events::EventObject::Endpoint(endpoint) => {
                Self { id: Some(endpoint.to_string()), ..Self::of("webhook_endpoint") }
            }
            events::EventObject::Gap { since } => {
                Self { missing_since: since.map(Into::into), ..Self::of("feed") }
            }
        }
    }
}

impl EventObject {
    pub(crate) fn of(object: &str) -> Self {
        Self { object: object.to_owned(), ..Self::default() }
    }
}

impl From<&ReservationChange> for EventObject {
    fn from(reservation: &ReservationChange) -> Self {
        Self {
            id: Some(reservation.id.to_string()),
            version: Some(reservation.version.into()),
            status: Some(reservation.status.as_str().to_owned()),
            hotel_id: Some(reservation.hotel.to_string()),
            room_type_id: Some(reservation.room_type.to_string()),
            rate_plan_id: Some(reservation.rate_plan.to_string()),
            payment_id: reservation.payment.map(|payment| payment.to_string()),
            check_in: Some(api_types::date(reservation.stay.check_in())),
            check_out: Some(api_types::date(reservation.stay.check_out())),
            rooms: Some(reservation.rooms),
            guests: Some(reservation.guests),
            total: Some(reservation.total.into()),
            paid: Some(Money::new(reservation.paid, reservation.total.currency)),
            balance: Some(api_types::Balance::new(reservation.balance, reservation.total.currency)),
            payment_requested: reservation
                .payment_requested
                .map(|amount| Money::new(amount, reservation.total.currency)),
            room_type_ids: (!reservation.room_types.is_empty())
                .then(|| reservation.room_types.iter().map(ToString::to_string).collect()),
            reference: reservation.reference.clone(),
            hold_expires_at: reservation.hold_expires_at.map(Into::into),
            created_at: Some(reservation.created_at.into()),
            updated_at: Some(reservation.updated_at.into()),
            stays: Some(reservation.stays.iter().map(EventStay::from).collect()),
            ..Self::of("reservation")
        }
    }
}

impl From<&PaymentChange> for EventObject {
    fn from(payment: &PaymentChange) -> Self {
        let status = match payment.status {
            PaymentStatus::Processing => "processing",
            PaymentStatus::RequiresAction => "requires_action",
            PaymentStatus::Succeeded => "succeeded",
            PaymentStatus::Failed => "failed",
            PaymentStatus::PartiallyRefunded => "partially_refunded",
            PaymentStatus::Refunded => "refunded",
            PaymentStatus::Voided => "voided",
        };
        let refunded = payment.amount.map(|amount| Money::new(payment.refunded, amount.currency));
        Self {
            id: Some(payment.id.to_string()),
            version: Some(payment.version),
            status: Some(status.to_owned()),
            hotel_id: payment.hotel.map(|hotel| hotel.to_string()),
            reservation_id: Some(payment.reservation.to_string()),
            amount: payment.amount.map(Into::into),
            refunded: refunded.filter(|refunded| refunded.amount > 0),
            failure_code: payment.failure.clone(),
            method: Some(payment.hotel_method.into()),
            invoice_id: payment.invoice.map(|invoice| invoice.to_string()),
            bank_reference: payment.bank_reference.clone(),
            created_at: Some(payment.created_at.into()),
            ..Self::of("payment")
        }
    }
}

impl From<&RefundChange> for EventObject {
    fn from(refund: &RefundChange) -> Self {
        let status = match refund.status {
            contracts::payments::RefundStatus::Pending => "pending",
            contracts::payments::RefundStatus::Succeeded => "succeeded",
            contracts::payments::RefundStatus::Failed => "failed",
        };
        Self {
            id: Some(refund.id.to_string()),
            status: Some(status.to_owned()),
            hotel_id: refund.hotel.map(|hotel| hotel.to_string()),
            reservation_id: Some(refund.reservation.to_string()),
            payment_id: Some(refund.payment.to_string()),
            amount: Some(refund.amount.into()),
            created_at: Some(refund.created_at.into()),
            ..Self::of("refund")
        }
    }
}

impl From<&AvailabilityChange> for EventObject {
    fn from(availability: &AvailabilityChange) -> Self {
        let nights = availability.rooms_left.iter().zip(0..).map(|(left, night)| EventNight {
            rooms_left: Some(*left),
            ..EventNight::on(availability.from.plus_days(night))
        });
        Self {
            hotel_id: Some(availability.hotel.to_string()),
            room_type_id: Some(availability.room_type.to_string()),
            nights: Some(nights.collect()),
            ..Self::of("availability")
        }
    }
}

impl From<&RatesChange> for EventObject {
    fn from(rates: &RatesChange) -> Self {
        let nights = rates.nights.iter().enumerate().map(|(index, night)| {
            let price = |(plan, prices): &(domain::RatePlanId, Vec<i64>)| {
                prices.get(index).map(|amount| EventPrice { rate_plan_id: plan.to_string(), amount: *amount })
            };
            EventNight {
                prices: Some(rates.prices.iter().filter_map(price).collect()),
                min_stay: Some(night.min_stay.max(1).into()),
                closed_to_arrival: Some(night.closed_to_arrival),
                closed_to_departure: Some(night.closed_to_departure),
                rate_plan_restrictions: (!night.restrictions.is_empty())
                    .then(|| night.restrictions.iter().map(Into::into).collect()),
                ..EventNight::on(rates.from.plus_days(index as i32))
            }
        });
        Self {
            hotel_id: Some(rates.hotel.to_string()),
            room_type_id: Some(rates.room_type.to_string()),
            currency: Some(rates.currency.to_string()),
            nights: Some(nights.collect()),
            ..Self::of("rates")
        }
    }
}

impl EventNight {
    fn on(date: domain::Date) -> Self {
        Self {
            date: api_types::date(date),
            rooms_left: None,
            prices: None,
            min_stay: None,
            closed_to_arrival: None,
            closed_to_departure: None,
            rate_plan_restrictions: None,
        }
    }
}
