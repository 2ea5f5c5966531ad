//! Events: changes to objects. They contain no personal data of guests, because they are kept for weeks and sent to
//! other systems: whoever may see the event can read the object.

use domain::{
    Currency, Date, EndpointId, EventId, HotelId, InvoiceId, Money, PaymentId, RatePlanId, RefundId,
    ReservationId, RoomTypeId, StayDates, UserId,
};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use super::{EventType, FolioChange, InvoiceChange, RoomChange, StayOutline, StayProgress};
use crate::payments::{self, HotelMethod, PaymentStatus};
use crate::reservations::{Reservation, Status};

/// An event of the feed.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Event {
    pub id: EventId,
    /// The time of the change, by the clock of the service that reported it.
    pub at: Timestamp,
    /// [`EventObject::is_test`], or else [`Publish::is_test`](super::Publish::is_test).
    pub is_test: bool,
    pub change: Change,
}

/// The change, and the object after it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct Change {
    pub kind: EventType,
    pub object: EventObject,
}

/// The object of an event, as far as its service knows it without further requests.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub enum EventObject {
    Reservation(Box<ReservationChange>),
    Payment(Box<PaymentChange>),
    Refund(Box<RefundChange>),
    Availability(AvailabilityChange),
    Rates(Box<RatesChange>),
    Hotel {
        hotel: HotelId,
        version: u32,
        /// The owner's identifier of the hotel.
        reference: String,
        /// Whether it can be booked.
        active: bool,
    },
    User(UserId),
    Endpoint(EndpointId),
    /// See [`Publish::gap`](super::Publish::gap).
    Gap {
        /// Changes since then may be lost, or their events missing. `None` if it is not known.
        since: Option<Timestamp>,
    },
    Folio(Box<FolioChange>),
    Invoice(Box<InvoiceChange>),
    Room(Box<RoomChange>),
    Guest {
        guest: domain::GuestId,
        hotel: HotelId,
        version: u32,
        merged_into: Option<domain::GuestId>,
    },
    Block(Box<super::BlockChange>),
    Company {
        hotel: HotelId,
        company: domain::CompanyId,
        version: u32,
        active: bool,
    },
    CompanyPayment(Box<super::CompanyPaymentChange>),
    Stay(Box<StayProgress>),
    BusinessDay {
        hotel: HotelId,
        /// The series of the books. A new one can close the same date again.
        series: u32,
        seal: crate::reservations::DaySeal,
    },
    Sale {
        hotel: HotelId,
        /// The series of the books. Each numbers its sales from 1.
        series: u32,
        number: u32,
        date: Date,
        paid: Money,
        method: HotelMethod,
        is_test: bool,
    },
}

impl EventObject {
    /// The hotel that it belongs to.
    pub fn hotel(&self) -> Option<HotelId> {
        match self {
            Self::Reservation(reservation) => Some(reservation.hotel),
            Self::Payment(payment) => payment.hotel,
            Self::Refund(refund) => refund.hotel,
            Self::Availability(availability) => Some(availability.hotel),
            Self::Rates(rates) => Some(rates.hotel),
            Self::Hotel { hotel, .. } | Self::Guest { hotel, .. } => Some(*hotel),
            Self::Folio(folio) => Some(folio.hotel),
            Self::Invoice(invoice) => Some(invoice.hotel),
            Self::Room(room) => Some(room.hotel),
            Self::Block(block) => Some(block.hotel),
            Self::Stay(stay) => Some(stay.hotel),
            Self::Company { hotel, .. } | Self::BusinessDay { hotel, .. } => Some(*hotel),
            Self::CompanyPayment(payment) => Some(payment.hotel),
            Self::Sale { hotel, .. } => Some(*hotel),
            Self::User(_) | Self::Endpoint(_) | Self::Gap { .. } => None,
        }
    }

    /// Whether it is a test, if its record has stored that.
    pub fn is_test(&self) -> Option<bool> {
        match self {
            Self::Reservation(reservation) => Some(reservation.is_test),
            Self::Stay(stay) => Some(stay.is_test),
            Self::Folio(folio) => Some(folio.is_test),
            Self::Invoice(invoice) => Some(invoice.is_test),
            Self::CompanyPayment(payment) => Some(payment.is_test),
            Self::Sale { is_test, .. } => Some(*is_test),
            _ => None,
        }
    }

    /// Events with the same key are delivered in order. Refunds are ordered with their payment, and stays, folio lines and invoices
    /// with their reservation or their company.
    pub fn order_key(&self) -> u128 {
        match self {
            Self::Reservation(reservation) => reservation.id.0,
            Self::Payment(payment) => payment.id.0,
            Self::Refund(refund) => refund.payment.0,
            Self::Availability(availability) => availability.room_type.0,
            Self::Rates(rates) => rates.room_type.0,
            Self::Hotel { hotel, .. } | Self::BusinessDay { hotel, .. } | Self::Sale { hotel, .. } => hotel.0,
            Self::User(user) => user.0,
            Self::Endpoint(endpoint) => endpoint.0,
            Self::Gap { .. } => 0,
            Self::Folio(folio) => folio.reservation.0,
            Self::Invoice(invoice) => match invoice.subject {
                crate::reservations::InvoiceSubject::Reservation(reservation) => reservation.0,
                crate::reservations::InvoiceSubject::Company(company) => company.0,
            },
            Self::Company { company, .. } => company.0,
            Self::CompanyPayment(payment) => payment.company.0,
            Self::Room(room) => room.id.0,
            Self::Guest { guest, .. } => guest.0,
            Self::Block(block) => block.id.0,
            Self::Stay(stay) => stay.reservation.0,
        }
    }
}

/// A reservation without the guest.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct ReservationChange {
    pub id: ReservationId,
    pub version: u32,
    pub status: Status,
    pub hotel: HotelId,
    pub room_type: RoomTypeId,
    pub rate_plan: RatePlanId,
    pub stay: StayDates,
    pub rooms: u32,
    pub guests: u32,
    pub total: Money,
    /// Payments less refunds, in minor units.
    pub paid: i64,
    /// The open payment, or the first that succeeded.
    pub payment: Option<PaymentId>,
    /// The user, guest session or OAuth client that made it.
    pub owner: String,
    /// The booker's own reference.
    pub reference: Option<String>,
    pub hold_expires_at: Option<Timestamp>,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
    /// [`Totals::balance`](crate::reservations::Totals::balance), in minor units.
    pub balance: i64,
    /// The unpaid part of a payment link, in minor units.
    pub payment_requested: Option<i64>,
    /// The type of each room, if they differ.
    pub room_types: Vec<RoomTypeId>,
    /// With those that were cancelled alone.
    pub stays: Vec<StayOutline>,
    pub is_test: bool,
}

impl From<&Reservation> for ReservationChange {
    fn from(reservation: &Reservation) -> Self {
        let totals = reservation.totals();
        let mut room_types: Vec<_> =
            reservation.current_stays().map(|stay| stay.last_night().room_type).collect();
        if room_types.iter().all(|room_type| *room_type == room_types[0]) {
            room_types.clear();
        }
        Self {
            id: reservation.id,
            version: reservation.version,
            status: reservation.status(),
            hotel: reservation.hotel,
            room_type: reservation.room_type(),
            rate_plan: reservation.rate_plan(),
            stay: reservation.dates(),
            rooms: reservation.rooms(),
            guests: reservation.guests(),
            total: reservation.total(),
            paid: totals.paid,
            payment: reservation.dues.open_payment.or(reservation.first_payment()),
            owner: reservation.booker.owner.subject().into_owned(),
            reference: reservation.booker.reference.clone(),
            hold_expires_at: reservation.hold_expires_at(),
            created_at: reservation.created_at(),
            updated_at: reservation.updated_at,
            balance: totals.balance,
            payment_requested: reservation.payment_request().map(|request| request.amount),
            room_types,
            stays: reservation.all_stays().map(StayOutline::from).collect(),
            is_test: reservation.origin.is_test(),
        }
    }
}

/// A payment.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct PaymentChange {
    pub id: PaymentId,
    pub version: u64,
    pub status: PaymentStatus,
    pub reservation: ReservationId,
    /// `None` until `reservations` has returned the amount.
    pub hotel: Option<HotelId>,
    pub amount: Option<Money>,
    /// The sum of the refunds that succeeded, in minor units.
    pub refunded: i64,
    /// The code of the failure: see [`payments::Failure`].
    pub failure: Option<String>,
    /// Who started it, and who made the reservation.
    pub owners: Vec<String>,
    pub created_at: Timestamp,
    /// `None`: by card, at the bank.
    #[serde(default)]
    pub hotel_method: Option<HotelMethod>,
    /// See [`payments::Payment::invoice`].
    #[serde(default)]
    pub invoice: Option<InvoiceId>,
    /// See [`payments::Payment::bank_reference`].
    #[serde(default)]
    pub bank_reference: Option<String>,
}

/// A refund.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct RefundChange {
    pub id: RefundId,
    pub status: payments::RefundStatus,
    pub amount: Money,
    pub payment: PaymentId,
    pub reservation: ReservationId,
    pub hotel: Option<HotelId>,
    /// See [`PaymentChange::owners`].
    pub owners: Vec<String>,
    pub created_at: Timestamp,
}

/// How many rooms can be sold on consecutive nights.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AvailabilityChange {
    pub hotel: HotelId,
    pub room_type: RoomTypeId,
    /// The first night.
    pub from: Date,
    /// For each night; 0 while the night is not sold.
    pub rooms_left: Vec<u32>,
}

/// Prices and restrictions of consecutive nights.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RatesChange {
    pub hotel: HotelId,
    pub room_type: RoomTypeId,
    pub currency: Currency,
    /// The first night.
    pub from: Date,
    /// The price of a room for each night, in minor units, by rate plan. Only plans that are on sale.
    pub prices: Vec<(RatePlanId, Vec<i64>)>,
    /// The restrictions of each night.
    pub nights: Vec<RatesNight>,
}

/// The restrictions of a night.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RatesNight {
    /// The minimum stay of guests who arrive on this day, in nights; 0 and 1 are no restriction.
    pub min_stay: u8,
    pub closed_to_arrival: bool,
    pub closed_to_departure: bool,
    /// The further restrictions of those rate plans that have some.
    pub restrictions: Vec<(RatePlanId, domain::DayRestrictions)>,
}
