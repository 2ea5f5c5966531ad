//! The payments, the invoices and the company of a reservation.

use protocol::Personal;
use serde::{Deserialize, Serialize};

use super::{Invoiced, ReceivedPayment};
use crate::payments::PaidOut;

/// The records that belong to the lines of a [`Folio`](super::Folio).
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, Personal)]
pub struct Billing {
    /// Every payment that has succeeded, the oldest first.
    pub payments: Vec<ReceivedPayment>,
    /// The refunds that went out in another way than their payments came in: one sum for each payment and method.
    #[impersonal]
    pub paid_out: Vec<(domain::PaymentId, PaidOut)>,
    /// In order of issue.
    pub invoices: Vec<Invoiced>,
    #[impersonal]
    pub invoiced_by: InvoicedBy,
    /// At most one for each payer, until that payer's next invoice.
    #[impersonal]
    pub withheld_invoices: Vec<super::WithheldInvoice>,
    /// The company that booked it, or whose rate it has. The [routing](super::Folio::routing) determines which charges the
    /// company pays.
    pub company: Option<domain::CompanyId>,
    /// The commission of `company`, as it was agreed.
    pub commission: domain::Percent,
    /// The company invoices that include some of its charges, in order of issue. Not shown to guests.
    pub company_invoices: Vec<super::CompanyInvoiced>,
    /// Its amounts that [settlements](super::SettleBookings) have posted, for each portal and agent.
    #[impersonal]
    pub settled: Vec<super::BookingItem>,
    /// When the refund of a cancellation is sent, if it waits for the end of the day.
    pub refund_due_at: Option<protocol::Timestamp>,
    /// Whether the guest is erased, and `payments` still has receipts with the buyer's address.
    pub keeps_receipts: bool,
}

impl Billing {
    /// The part of [`Self::paid_out`] that belongs to one payment.
    pub fn paid_out_of(&self, payment: domain::PaymentId) -> Vec<PaidOut> {
        self.paid_out.iter().filter(|(id, _)| *id == payment).map(|(_, one)| *one).collect()
    }
}

/// Who issues the invoices of a reservation's guests.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvoicedBy {
    /// The server, as far as it [can](super::Reservation::has_automatic_invoices).
    #[default]
    Server,
    /// Staff, because it ended on another server, or an automatic invoice was refused.
    Staff,
    /// Another system, because it ended before its import, or while the hotel's invoices were off.
    OtherSystem,
}
