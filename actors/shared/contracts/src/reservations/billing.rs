//! The payments, the invoices and the company of a reservation.

use protocol::Personal;
use serde::{Deserialize, Serialize};

use super::{Invoiced, ReceivedPayment};

/// The records that belong to the lines of a [`Folio`](super::Folio).
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize, Personal)]
pub struct Billing {
    /// Every payment that has succeeded, the oldest first.
    pub payments: Vec<ReceivedPayment>,
    /// In order of issue.
    pub invoices: Vec<Invoiced>,
    /// Whether automatic invoicing is off for it, because it ended on another server or while the hotel's
    /// invoicing was disabled.
    pub is_invoiced_by_staff: bool,
    /// The company that booked it, or whose rate it has. The [routing](super::Folio::routing) determines which charges the
    /// company pays.
    pub company: Option<domain::CompanyId>,
    /// The commission of `company`, as it was agreed.
    pub commission: domain::Percent,
    /// The company invoices that include some of its charges, in order of issue. Not shown to guests.
    pub company_invoices: Vec<super::CompanyInvoiced>,
}
