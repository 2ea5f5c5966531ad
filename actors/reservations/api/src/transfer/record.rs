//! A reservation in the export of a hotel, for people and other programs. An import reads the original records instead.

mod write;

use api_types::{Money, Schema};
use contracts::reservations::Registration;
use poem_openapi::{Enum, Object};

use crate::ReservationStatus;
use crate::reservation::stays::StayStatus;

/// A reservation in an export. All amounts are in the hotel's currency; those of nights and lines are minor units.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(crate) struct ReservationRecord {
    /// `rsv_…`.
    #[oai(validator(max_length = 40))]
    id: Option<String>,
    /// The booking number, or the id in the system that it came from.
    #[oai(validator(min_length = 1, max_length = 100))]
    reference: String,
    /// Where it was booked.
    #[oai(validator(min_length = 1, max_length = 100))]
    source: String,
    /// Present if `source` is a portal, which can go on to change it.
    #[oai(validator(minimum(value = "0"), maximum(value = "9007199254740991")))]
    revision: Option<u64>,
    /// The portal's commission.
    commission: Option<Money>,
    /// Present for a portal's booking.
    portal: Option<RecordPortal>,
    /// Neither `held` nor `expired`.
    status: ReservationStatus,
    /// When it was made.
    created_at: edge::Instant,
    /// The guest.
    guest: RecordGuest,
    /// The name of the company that has booked.
    #[oai(validator(min_length = 1, max_length = 200))]
    company_name: Option<String>,
    /// Special requests of the guest.
    #[oai(validator(max_length = 1000))]
    requests: Option<String>,
    /// The planned time of arrival.
    #[oai(validator(max_length = 5))]
    arrival_time: Option<String>,
    /// One for each room. Those that were cancelled alone come last.
    #[oai(validator(min_items = 1, max_items = 500))]
    stays: Vec<RecordStay>,
    /// The charges besides the nights, with discounts and write-offs.
    #[oai(validator(max_items = 1000))]
    charges: Vec<RecordCharge>,
    /// The extras that were booked with the stay. Their charges are among `charges`.
    #[oai(validator(max_items = 100))]
    extras: Option<Vec<RecordExtra>>,
    /// Payments and refunds.
    #[oai(validator(max_items = 2000))]
    payments: Vec<RecordPayment>,
    /// Its valid invoices, without those of companies.
    #[oai(validator(max_items = 100))]
    invoices: Option<Vec<RecordInvoice>>,
    /// The notes of staff.
    #[oai(validator(max_items = 100))]
    notes: Vec<RecordNote>,
    /// The guest's review, unless it was rejected.
    review: Option<RecordReview>,
}

/// The money of a booking in an export that is not yet settled with its portal.
#[derive(Clone, Object, edge::WriteJson)]
struct RecordPortal {
    /// The part of the payments that the portal has collected and still owes.
    collected: Money,
    /// The commission that the hotel still owes.
    commission: Money,
    /// Whether the portal's virtual card is still to be charged.
    has_virtual_card: bool,
}

/// A booked extra in an export.
#[derive(Clone, Object, edge::WriteJson)]
struct RecordExtra {
    /// Its name on the price list.
    #[oai(validator(max_length = 100))]
    name: String,
    /// The price of one item and charge, as it was booked.
    #[oai(validator(minimum(value = "0"), maximum(value = "1000000000000")))]
    amount: i64,
    /// The number of items or persons.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000")))]
    quantity: u32,
    /// The date of the first charge.
    from: edge::Date,
    /// The number of daily charges.
    #[oai(validator(minimum(value = "1"), maximum(value = "60")))]
    charge_count: u8,
    /// For an extra of one room: the position of that room in `stays`, from 0.
    #[oai(validator(maximum(value = "499")), skip_serializing_if_is_none)]
    stay_index: Option<u16>,
}

/// A review in an export.
#[derive(Clone, Object, edge::WriteJson)]
struct RecordReview {
    /// From 1 to 10.
    #[oai(validator(minimum(value = "1"), maximum(value = "10")))]
    score: u8,
    /// Empty if there is none.
    #[oai(validator(max_length = 100))]
    title: String,
    /// Empty if the guest only rated the stay.
    #[oai(validator(max_length = 3000))]
    text: String,
    /// The name under which it is published.
    #[oai(validator(min_length = 1, max_length = 60))]
    author: String,
    /// When it was written.
    written_at: edge::Instant,
}

/// The guest of a reservation in an export.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct RecordGuest {
    /// The full name.
    #[oai(validator(min_length = 1, max_length = 120))]
    name: String,
    /// The email address.
    #[oai(validator(min_length = 3, max_length = 254))]
    email: Option<String>,
    /// The phone number.
    #[oai(validator(max_length = 32))]
    phone: Option<String>,
    /// The language of mails and documents.
    #[oai(validator(min_length = 2, max_length = 35))]
    language: Option<String>,
    /// The country of residence.
    #[oai(validator(max_length = 2, pattern = "^[A-Z]{2}$"))]
    country: Option<String>,
}

/// One room of a reservation in an export.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct RecordStay {
    /// Its own status.
    status: StayStatus,
    /// The name of the room type that is booked.
    #[oai(validator(max_length = 80))]
    room_type_name: String,
    /// The name of the rate plan; by default the first.
    #[oai(validator(max_length = 80))]
    rate_plan_name: Option<String>,
    /// The number of the room of its last night.
    #[oai(validator(max_length = 20))]
    room_number: Option<String>,
    /// The number of its room on each night, if it has changed rooms.
    #[oai(validator(max_items = 60, max_length = 20))]
    night_room_numbers: Option<Vec<String>>,
    /// The name of the room type of each night, if any night is in another than the booked one.
    #[oai(validator(max_items = 60, max_length = 80))]
    night_room_type_names: Option<Vec<String>>,
    /// The date of arrival.
    check_in: edge::Date,
    /// The date of departure: as booked, unless the guests have left early. That of the arrival for a day use.
    check_out: edge::Date,
    /// The number of adults.
    #[oai(validator(minimum(value = "0"), maximum(value = "1000")))]
    adults: u32,
    /// The age of each child.
    #[oai(validator(max_items = 100))]
    children: Vec<u8>,
    /// The name of its guest, if that is not the guest who has booked.
    #[oai(validator(min_length = 1, max_length = 120))]
    guest_name: Option<String>,
    /// The price of each night, without the taxes that are added.
    #[oai(validator(max_items = 60, minimum(value = "0"), maximum(value = "1000000000000")))]
    night_amounts: Vec<i64>,
    /// The price of all nights, with all taxes other than those that are paid at the hotel. A room that was cancelled alone has no added taxes.
    total: Money,
    /// Its entry in the guest register.
    registration: Option<Schema<Registration>>,
}

/// The subject of a charge in an export.
#[derive(Debug, Clone, Copy, Enum)]
#[oai(rename_all = "snake_case")]
enum RecordChargeKind {
    Item,
    Extra,
    Discount,
    ChangeFee,
    CancellationFee,
    NoShowFee,
    EarlyDepartureFee,
    TaxWaiver,
    WriteOff,
}

/// A charge in an export.
#[derive(Clone, Object, edge::WriteJson)]
struct RecordCharge {
    /// The business date.
    date: edge::Date,
    /// Its subject.
    kind: RecordChargeKind,
    /// The name of an item or an extra; otherwise a text in English.
    #[oai(validator(max_length = 100))]
    description: String,
    /// The number of items.
    #[oai(validator(minimum(value = "1"), maximum(value = "1000")))]
    quantity: u32,
    /// With its taxes.
    #[oai(validator(minimum(value = "-1000000000000"), maximum(value = "1000000000000")))]
    amount: i64,
    /// The taxes in `amount`.
    #[oai(validator(max_items = 15))]
    taxes: Vec<RecordTax>,
    /// The `reference` with which it was posted.
    #[oai(skip_serializing_if_is_none, validator(min_length = 1, max_length = 100))]
    reference: Option<String>,
    /// Why staff has posted a discount, a waiver or a write-off.
    #[oai(skip_serializing_if_is_none, validator(max_length = 200))]
    reason: Option<String>,
}

/// A tax in a charge of an export.
#[derive(Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct RecordTax {
    /// Its name.
    #[oai(validator(max_length = 100))]
    name: String,
    /// The rate; absent for an amount for each person.
    #[oai(validator(minimum(value = "0"), maximum(value = "100")))]
    percent: Option<f64>,
    /// The amount on which it is due.
    #[oai(validator(minimum(value = "-1000000000000"), maximum(value = "1000000000000")))]
    taxable_amount: i64,
    /// The tax.
    #[oai(validator(minimum(value = "-1000000000000"), maximum(value = "1000000000000")))]
    amount: i64,
    /// Whether prices include it.
    included: bool,
}

/// A payment in an export.
#[derive(Clone, Object, edge::WriteJson)]
struct RecordPayment {
    /// The business date.
    date: edge::Date,
    /// As in reports.
    #[oai(validator(max_length = 40))]
    payment_method: String,
    /// Negative for a refund.
    #[oai(validator(minimum(value = "-1000000000000"), maximum(value = "1000000000000")))]
    amount: i64,
}

/// An invoice of a reservation in an export.
#[derive(Clone, Object, edge::WriteJson)]
struct RecordInvoice {
    /// Its number.
    #[oai(validator(min_length = 1, max_length = 100))]
    number: String,
    /// Its date.
    issued_on: edge::Date,
    /// The nights whose rooms are on it.
    #[oai(validator(max_items = 60))]
    room_nights: Vec<edge::Date>,
    /// The nights whose tourist taxes are on it.
    #[oai(validator(max_items = 60))]
    tax_nights: Vec<edge::Date>,
    /// The positions of its other charges in `charges`, from 0.
    #[oai(validator(max_items = 1000))]
    charge_indexes: Vec<u32>,
    /// The amount that is not paid.
    open: Money,
    /// Whether its buyer has time to pay.
    on_account: bool,
}

/// A note in an export.
#[derive(Clone, Object, edge::WriteJson)]
struct RecordNote {
    /// When it was written.
    at: edge::Instant,
    /// The user or client that wrote it.
    #[oai(validator(max_length = 100))]
    by: String,
    /// The note.
    #[oai(validator(min_length = 1, max_length = 1000))]
    text: String,
}
