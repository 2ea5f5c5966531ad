//! Export, erasure and retention of the guest's data in reservations.

use domain::{Date, HotelId, ReservationId, UserId};
use protocol::{Request, Route, Slot};
use serde::{Deserialize, Serialize};

use super::Reservation;
use crate::privacy::{AddressHash, COLLECTORS, Retention, Scanned};

/// Finds the reservations of a shard that have or had an address, or that an account owns. There is no index: it would slow down holds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Scanned<GuestReservation>, route = Route::Slot(self.slot), access = COLLECTORS)]
pub struct FindGuestReservations {
    /// Any slot of the shard.
    pub slot: Slot,
    pub address: Option<AddressHash>,
    pub account: Option<UserId>,
    pub after: Option<u128>,
}

/// A reservation with personal data of the guest in question.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct GuestReservation {
    pub reservation: Reservation,
    pub hotel_name: String,
    /// The address was replaced by another one, so the rest may be another person's.
    pub is_former: bool,
    pub obstacle: Option<ErasureObstacle>,
    /// Without their credit notes, which have the same recipients.
    pub invoices: Vec<super::Invoice>,
    /// Its entries in the guest register, with the numbers of documents masked.
    pub register: Vec<super::RegisterEntry>,
}

/// Why a guest's data is still needed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ErasureObstacle {
    /// The stay is held, to come, or in progress.
    Stay {
        check_out: Date,
    },
    PaymentInProgress,
    /// Staff has to reach the guest to pay a refund.
    RefundOwed,
}

/// Lists the reservations of a shard with personal data whose retention period is over.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Scanned<ReservationId>, route = Route::Slot(self.slot), access = COLLECTORS)]
pub struct ListPastRetention {
    /// Any slot of the shard.
    pub slot: Slot,
    pub retention: Retention,
    pub after: Option<u128>,
}

/// Anonymises a reservation, with its payments and its review. Does nothing if the cause does not apply to it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = COLLECTORS)]
pub struct EraseGuest {
    pub reservation: ReservationId,
    pub cause: ErasureCause,
}

/// Why a reservation is anonymised.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ErasureCause {
    /// Its guest or its owner has asked for it.
    Request {
        hotel: HotelId,
        address: Option<AddressHash>,
        account: Option<UserId>,
    },
    Retention(Retention),
}

/// Has a shard vacuumed after an erasure, even if it has no reservation of that guest: its log has refused holds, and replaced details.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = COLLECTORS)]
pub struct RequestVacuum {
    /// Any slot of the shard.
    pub slot: Slot,
}

/// Writes an export of a hotel to the security log, before its first page is read. The cursor then stands for the permission, so that
/// a long export outlasts the recent sign-in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = crate::any_of!(EXPORTS_READ).sensitive())]
pub struct BeginExport {
    pub hotel: HotelId,
}

impl Reservation {
    /// Whether it has documents with a buyer's address. Tax law has them kept unchanged.
    pub fn has_invoice(&self) -> bool {
        self.has_buyer_on_receipts()
            || self.invoices.iter().any(|invoiced| !invoiced.is_anonymised)
            || self.company_invoices.iter().any(|invoiced| !invoiced.is_anonymised)
    }

    pub fn has_buyer_on_receipts(&self) -> bool {
        self.details.invoice.is_some() && self.was_paid()
    }

    /// The date of its last invoice or posting. Each receipt has a posting.
    pub fn last_document_date(&self) -> Date {
        let posted = self.folio.lines.iter().map(|line| line.posted_at).max().unwrap_or(self.created_at);
        let issued =
            self.invoices.iter().map(|one| one.credit_note.as_ref().unwrap_or(&one.invoice).issued_on);
        let to_companies = self
            .company_invoices
            .iter()
            .map(|one| one.credit_note.as_ref().unwrap_or(&one.invoice).issued_on);
        issued
            .chain(to_companies)
            .fold(Date(i32::try_from(posted.seconds() / 86_400).unwrap_or(i32::MAX)), Date::max)
    }
}
