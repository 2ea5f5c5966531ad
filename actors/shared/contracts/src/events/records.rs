//! Folio lines, invoices and numbered rooms in events. They have no free text, which could name a guest.

use domain::{Currency, Date, HotelId, InvoiceId, Money, PaymentId, ReservationId, RoomId, RoomTypeId};
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use crate::reservations::{Block, BlockStatus, Condition, FolioItem, FolioLine, Nights, Payer, Room};

/// The lines that one change has added to a folio.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FolioChange {
    pub reservation: ReservationId,
    pub hotel: HotelId,
    /// The owner of the reservation; empty if the guests of its rooms pay the lines.
    pub owner: String,
    /// The sum of all lines of the folio that no company pays.
    pub balance: Money,
    pub lines: Vec<PostedLine>,
    pub is_test: bool,
}

/// A line of a folio without its description. Amounts are in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PostedLine {
    pub number: u32,
    pub kind: LineKind,
    pub date: Date,
    pub amount: i64,
    /// The taxes in `amount`.
    pub tax: i64,
    /// Of a payment or a refund.
    pub payment: Option<PaymentId>,
    pub reverses: Option<u32>,
    pub stay: Option<u16>,
    pub payer: Payer,
    pub moved_from: Option<u32>,
}

/// A [`FolioItem`] without its names. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum LineKind {
    RoomNight,
    Tax,
    Fee,
    Discount,
    Payment,
    Refund,
    Extra,
    Incidental,
    PaidElsewhere,
    Chargeback,
    WriteOff,
    Share,
}

impl PostedLine {
    pub fn new(number: u32, line: &FolioLine) -> Self {
        let (kind, payment) = match line.item {
            FolioItem::RoomNight { .. } => (LineKind::RoomNight, None),
            FolioItem::Tax { .. } => (LineKind::Tax, None),
            FolioItem::Fee { .. } => (LineKind::Fee, None),
            FolioItem::Discount | FolioItem::TaxWaiver => (LineKind::Discount, None),
            FolioItem::Payment { payment } => (LineKind::Payment, Some(payment)),
            FolioItem::Refund { payment, .. } => (LineKind::Refund, Some(payment)),
            FolioItem::Extra { .. } => (LineKind::Extra, None),
            FolioItem::Incidental { .. } => (LineKind::Incidental, None),
            FolioItem::PaidElsewhere
            | FolioItem::PaidAtChannel
            | FolioItem::PaidBack { .. }
            | FolioItem::Collected => (LineKind::PaidElsewhere, None),
            FolioItem::Chargeback { payment } => (LineKind::Chargeback, Some(payment)),
            FolioItem::WriteOff { .. } => (LineKind::WriteOff, None),
            FolioItem::Share { .. } => (LineKind::Share, None),
        };
        let tax = line.taxes.iter().map(|tax| tax.amount).sum();
        let FolioLine { date, amount, reverses, stay, payer, moved_from, .. } = *line;
        Self { number, kind, date, amount, tax, payment, reverses, stay, payer, moved_from }
    }
}

/// An invoice or a credit note without its buyer and its lines. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoiceChange {
    pub id: InvoiceId,
    pub hotel: HotelId,
    pub subject: crate::reservations::InvoiceSubject,
    /// The owner of the reservation; empty for a company, and for the guest of a room.
    pub owner: String,
    pub number: String,
    pub issued_on: Date,
    pub due_on: Date,
    pub currency: Currency,
    pub total: i64,
    /// The part that was paid when it was issued.
    pub paid: i64,
    pub open: i64,
    /// The numbers of its lines on the folio.
    pub folio_lines: Vec<u32>,
    /// Of a credit note: the invoice that it cancels.
    pub cancels: Option<InvoiceId>,
    /// Of an invoice: the credit note that has cancelled it.
    pub credit_note: Option<InvoiceId>,
    pub is_test: bool,
    pub updated_at: Timestamp,
}

/// A company's payment, refund or write-off, or the reversal of one, without its texts. Amounts are in minor units.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct CompanyPaymentChange {
    pub hotel: HotelId,
    pub company: domain::CompanyId,
    /// The number of its entry.
    pub entry: u32,
    pub kind: crate::reservations::EntryKind,
    /// `None` for a write-off.
    pub method: Option<crate::payments::HotelMethod>,
    pub currency: Currency,
    /// Positive.
    pub amount: i64,
    /// The part that settles no invoice.
    pub credit: i64,
    pub invoices: Vec<InvoiceId>,
    pub is_test: bool,
    pub updated_at: Timestamp,
}

/// A numbered room without the reasons and the authors of its changes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RoomChange {
    pub id: RoomId,
    pub hotel: HotelId,
    pub version: u32,
    pub number: String,
    pub room_type: RoomTypeId,
    /// As it was last set.
    pub condition: Condition,
    pub outages: Vec<Nights>,
    pub updated_at: Timestamp,
}

impl From<&Room> for RoomChange {
    fn from(room: &Room) -> Self {
        Self {
            id: room.id,
            hotel: room.hotel,
            version: room.version,
            number: room.number.clone(),
            room_type: room.room_type,
            condition: room.condition,
            outages: room.outages.iter().map(|outage| outage.nights).collect(),
            updated_at: room.updated_at,
        }
    }
}

/// A block without its name, its code and its rooms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BlockChange {
    pub id: domain::BlockId,
    pub hotel: HotelId,
    pub version: u32,
    pub status: BlockStatus,
    pub dates: domain::StayDates,
    pub cut_off: Date,
    pub updated_at: Timestamp,
}

impl From<&Block> for BlockChange {
    fn from(block: &Block) -> Self {
        Self {
            id: block.id,
            hotel: block.hotel,
            version: block.version,
            status: block.details.status,
            dates: block.dates(),
            cut_off: block.details.cut_off,
            updated_at: block.updated_at,
        }
    }
}
