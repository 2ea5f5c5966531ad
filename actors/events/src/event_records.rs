//! Stays, folio lines, invoices and numbered rooms in the JSON of events.

use api_types::{Balance, Money};
use contracts::events::{FolioChange, InvoiceChange, PostedLine, RoomChange, StayOutline, StayProgress};
use contracts::reservations::Nights;
use edge::Date;
use poem_openapi::Object;

use crate::event::EventObject;

/// A line of a folio, without its description.
#[derive(Debug, Clone, Object)]
#[oai(skip_serializing_if_is_none)]
pub struct EventFolioLine {
    /// Counts the lines of the folio, from 1.
    pub number: u32,
    /// As on the folio, such as `room_night` or `payment`.
    pub kind: String,
    /// The night that it is for, or else the hotel's business date when it was posted.
    pub date: Date,
    /// In minor units, with all taxes. Charges and refunds are positive; payments and discounts are negative.
    pub amount: i64,
    /// `amount` without its taxes.
    pub net_amount: i64,
    /// The payment, of a payment or a refund.
    pub payment_id: Option<String>,
    /// The number of the line that this one reverses.
    pub reverses: Option<u32>,
    /// The stay that it is for; absent if it is for the whole booking.
    pub stay_id: Option<String>,
    /// Who pays the charge, or for whom the payment or refund is.
    pub payer: api_types::Payer,
    /// Of the reversal and the copy by which a charge has moved to another payer: the number of the charge's first line.
    pub moved_from: Option<u32>,
}

/// A period in which a room is out of order, without its reason.
#[derive(Debug, Clone, Object)]
pub struct EventOutage {
    /// The first night.
    pub from: Date,
    /// The last night, included.
    pub to: Date,
}

/// One room of a reservation, without its guests.
#[derive(Debug, Clone, Object)]
pub struct EventStay {
    /// Unique within the reservation.
    pub id: String,
    /// Its own status.
    pub status: String,
    /// The date of its first night.
    pub check_in: Date,
    /// The day after its last night; after an early departure, the day of that.
    pub check_out: Date,
}

impl From<&StayOutline> for EventStay {
    fn from(stay: &StayOutline) -> Self {
        Self {
            id: stay.number.to_string(),
            status: stay.status.as_str().to_owned(),
            check_in: api_types::date(stay.check_in),
            check_out: api_types::date(stay.check_out),
        }
    }
}

impl From<&StayProgress> for EventObject {
    fn from(progress: &StayProgress) -> Self {
        let EventStay { id, status, check_in, check_out } = EventStay::from(&progress.stay);
        Self {
            id: Some(id),
            version: Some(progress.version.into()),
            status: Some(status),
            hotel_id: Some(progress.hotel.to_string()),
            reservation_id: Some(progress.reservation.to_string()),
            room_type_id: Some(progress.room_type.to_string()),
            check_in: Some(check_in),
            check_out: Some(check_out),
            room_id: progress.room.as_ref().map(|(id, _)| id.to_string()),
            room_number: progress.room.as_ref().map(|(_, number)| number.clone()),
            ..Self::of("stay")
        }
    }
}

impl From<&FolioChange> for EventObject {
    fn from(folio: &FolioChange) -> Self {
        let line = |line: &PostedLine| EventFolioLine {
            number: line.number,
            kind: line.kind.as_str().to_owned(),
            date: api_types::date(line.date),
            amount: line.amount,
            net_amount: line.amount - line.tax,
            payment_id: line.payment.map(|payment| payment.to_string()),
            reverses: line.reverses,
            stay_id: line.stay.map(|stay| stay.to_string()),
            payer: line.payer.into(),
            moved_from: line.moved_from,
        };
        Self {
            hotel_id: Some(folio.hotel.to_string()),
            reservation_id: Some(folio.reservation.to_string()),
            balance: Some(Balance::new(folio.balance.amount, folio.balance.currency)),
            lines: Some(folio.lines.iter().map(line).collect()),
            ..Self::of("folio")
        }
    }
}

impl From<&InvoiceChange> for EventObject {
    fn from(invoice: &InvoiceChange) -> Self {
        let money = |amount| Some(Money::new(amount, invoice.currency));
        Self {
            id: Some(invoice.id.to_string()),
            hotel_id: Some(invoice.hotel.to_string()),
            reservation_id: invoice.subject.reservation().map(|id| id.to_string()),
            company_id: invoice.subject.company().map(|id| id.to_string()),
            number: Some(invoice.number.clone()),
            kind: Some(if invoice.cancels.is_some() { "credit_note" } else { "invoice" }.to_owned()),
            issued_on: Some(api_types::date(invoice.issued_on)),
            due_on: Some(api_types::date(invoice.due_on)),
            total: money(invoice.total),
            paid: money(invoice.paid),
            open: money(invoice.open),
            folio_lines: Some(invoice.folio_lines.clone()),
            cancels_id: invoice.cancels.map(|id| id.to_string()),
            credit_note_id: invoice.credit_note.map(|id| id.to_string()),
            updated_at: Some(invoice.updated_at.into()),
            ..Self::of("invoice")
        }
    }
}

impl From<&contracts::events::CompanyPaymentChange> for EventObject {
    fn from(payment: &contracts::events::CompanyPaymentChange) -> Self {
        Self {
            hotel_id: Some(payment.hotel.to_string()),
            company_id: Some(payment.company.to_string()),
            entry_number: Some(payment.entry),
            kind: Some(payment.kind.as_str().to_owned()),
            method: payment.method.map(|method| Some(method).into()),
            amount: Some(Money::new(payment.amount, payment.currency)),
            credit: Some(Money::new(payment.credit, payment.currency)),
            invoice_ids: Some(payment.invoices.iter().map(ToString::to_string).collect()),
            updated_at: Some(payment.updated_at.into()),
            ..Self::of("company_payment")
        }
    }
}

impl From<&RoomChange> for EventObject {
    fn from(room: &RoomChange) -> Self {
        let outage = |nights: &Nights| EventOutage {
            from: api_types::date(nights.from),
            to: api_types::date(nights.to),
        };
        Self {
            id: Some(room.id.to_string()),
            version: Some(room.version.into()),
            hotel_id: Some(room.hotel.to_string()),
            room_type_id: Some(room.room_type.to_string()),
            number: Some(room.number.clone()),
            condition: Some(room.condition.as_str().to_owned()),
            outages: Some(room.outages.iter().map(outage).collect()),
            updated_at: Some(room.updated_at.into()),
            ..Self::of("room")
        }
    }
}

impl From<&contracts::events::BlockChange> for EventObject {
    fn from(block: &contracts::events::BlockChange) -> Self {
        Self {
            id: Some(block.id.to_string()),
            version: Some(block.version.into()),
            status: Some(block.status.as_str().to_owned()),
            hotel_id: Some(block.hotel.to_string()),
            check_in: Some(api_types::date(block.dates.check_in())),
            check_out: Some(api_types::date(block.dates.check_out())),
            cut_off: Some(api_types::date(block.cut_off)),
            updated_at: Some(block.updated_at.into()),
            ..Self::of("block")
        }
    }
}
