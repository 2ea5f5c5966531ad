//! Export, erasure and retention of the guest's data in reservations.

use domain::{Date, GuestId, HotelId, ReservationId, UserId};
use protocol::{Request, Route, Slot, Urgency};
use serde::{Deserialize, Serialize};

use super::{GuestRecord, Reservation};
use crate::privacy::{AddressHash, COLLECTORS, Retention, Scanned};

/// Finds the reservations of a shard that have or had an address, or that an account owns.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Scanned<GuestReservation>, route = Route::Slot(self.slot), access = COLLECTORS, heavy)]
pub struct FindGuestReservations {
    /// Any slot of the shard.
    pub slot: Slot,
    pub address: Option<AddressHash>,
    pub account: Option<UserId>,
    /// Instead of `address` and `account`: finds the reservations that this guest made or has a room in, and
    /// the hotel's holds with the guest's name and address. The [id of a person in the register](super::RegisteredPerson::id)
    /// finds the reservations with that person's entries.
    pub guest: Option<GuestId>,
    pub after: Option<u128>,
}

/// A reservation that contains personal data of the guest being searched for.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct GuestReservation {
    pub reservation: Reservation,
    pub hotel_name: String,
    /// The address has since been replaced, so the rest of the data may be another person's.
    pub is_former: bool,
    pub obstacle: Option<ErasureObstacle>,
    /// Credit notes are omitted, because they have the same recipients.
    pub invoices: Vec<super::Invoice>,
    /// The guest's entries in the guest register, with the full numbers of documents.
    pub register: Vec<super::RegisterEntry>,
    /// The last day of retention for those entries, if the hotel keeps them after an erasure.
    pub register_kept_until: Option<Date>,
    /// If it is another person's reservation, the numbers of the guest's stays.
    pub rooms: Vec<u16>,
    /// The cause to send in order to erase the guest's data.
    pub cause: ErasureCause,
}

impl GuestReservation {
    /// Whether the guest is the booker, so that all of its personal data is erased.
    pub fn is_own(&self) -> bool {
        !self.is_former && self.rooms.is_empty() && !self.is_only_registered()
    }

    /// Whether the request is for one person in the register, so that `register` has all of its data.
    pub const fn is_only_registered(&self) -> bool {
        matches!(self.cause, ErasureCause::Registered { .. })
    }
}

/// Finds a shard's guest records by email address or id. The id of a merged record finds the record that it
/// was merged into.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<FoundGuest>, route = Route::Slot(self.slot), access = COLLECTORS)]
pub struct FindGuestRecords {
    /// Any slot of the shard.
    pub slot: Slot,
    pub address: Option<AddressHash>,
    pub account: Option<UserId>,
    pub guest: Option<GuestId>,
}

/// A record that contains personal data of the guest being searched for.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FoundGuest {
    pub record: GuestRecord,
    pub part: RecordPart,
    /// The cause to send in order to erase that part.
    pub cause: ErasureCause,
}

/// How much of a record a request covers. Anybody can book with another person's name and phone number, so an
/// email address does not give access to the record's other reservations.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RecordPart {
    Whole,
    /// It is the record's main address, but the record also has reservations without it. Only the address is
    /// erased.
    Address,
    /// The address belongs only to an alias, which is erased.
    Alias,
}

/// Why a guest's data is still needed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ErasureObstacle {
    /// The stay is held, upcoming or in progress.
    Stay {
        check_out: Date,
    },
    PaymentInProgress,
    /// Staff have to contact the guest to pay a refund.
    RefundOwed,
}

/// Lists the reservations and guest records of a shard with personal data whose retention period is over.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = PastRetention, route = Route::Slot(self.slot), access = COLLECTORS, heavy)]
pub struct ListPastRetention {
    /// Any slot of the shard.
    pub slot: Slot,
    pub retention: Retention,
    /// The `next` of the previous page.
    pub after: Option<RetentionPosition>,
}

/// A row in the retention index: the kind of period, the day on which it starts, and the record's id.
pub type RetentionPosition = (u8, Date, u128);

/// The reply to [`ListPastRetention`]. A page can be empty and still have a next one.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PastRetention {
    pub reservations: Vec<ReservationId>,
    pub guests: Vec<(HotelId, GuestId)>,
    pub next: Option<RetentionPosition>,
}

/// Deletes a guest record, unless it still has a reservation; erasing that reservation then deletes it. A
/// request by address always removes at least that address. Does nothing if the cause does not apply.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = COLLECTORS)]
pub struct EraseGuestRecord {
    pub hotel: HotelId,
    pub guest: GuestId,
    pub cause: ErasureCause,
}

/// Anonymises a reservation, with its payments and its review. Retention deletes an abandoned hold instead. Does nothing if the cause
/// does not apply to it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = COLLECTORS)]
pub struct EraseGuest {
    pub reservation: ReservationId,
    pub cause: ErasureCause,
}

/// Why personal data is erased.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum ErasureCause {
    /// The guest or the owner requested it.
    Request {
        hotel: HotelId,
        address: Option<AddressHash>,
        account: Option<UserId>,
    },
    Retention(Retention),
    /// The guest with this record requested it.
    Record {
        hotel: HotelId,
        guest: GuestId,
        /// The record's own address. It is used only to find holds, which have no record yet.
        address: Option<AddressHash>,
    },
    /// The person in the guest register with this [id](super::RegisteredPerson::id) requested it.
    Registered {
        hotel: HotelId,
        person: GuestId,
    },
}

impl ErasureCause {
    /// The hotel to which a request is limited.
    pub const fn hotel(self) -> Option<HotelId> {
        match self {
            Self::Request { hotel, .. } | Self::Record { hotel, .. } | Self::Registered { hotel, .. } => {
                Some(hotel)
            }
            Self::Retention(_) => None,
        }
    }

    /// How soon the old bytes must leave the disks.
    pub const fn urgency(self) -> Urgency {
        if matches!(self, Self::Retention(_)) { Urgency::Routine } else { Urgency::Request }
    }
}

/// Vacuums a shard after an erasure, even if it has no reservation for that guest: its log may contain
/// refused holds and details that were since replaced.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.slot), access = COLLECTORS)]
pub struct RequestVacuum {
    /// Any slot of the shard.
    pub slot: Slot,
}

/// A colleague may no longer read the hotel's bookings. If its mails go to that person's address, it loses the address and the
/// emergency list.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = protocol::Access::services(&["users"]))]
pub struct StopHotelMails {
    pub hotel: HotelId,
    pub address: AddressHash,
}

/// Records a hotel's export in the security log before its first byte is read. An export is sensitive as a whole, also if it has
/// few people.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = crate::any_of!(EXPORTS_READ, BOOKS_READ).sensitive())]
pub struct BeginExport {
    pub hotel: HotelId,
    /// Whether it is the accountant's archive, which has another scope.
    pub is_books: bool,
}

impl Reservation {
    /// Whether it has documents with a buyer's address, which tax law requires to be kept unchanged.
    pub fn has_invoice(&self) -> bool {
        self.has_buyer_on_receipts()
            || self
                .billing
                .invoices
                .iter()
                .any(|one| !one.is_anonymised && one.form != super::InvoiceForm::Simplified)
            || self.billing.company_invoices.iter().any(|invoiced| !invoiced.is_anonymised)
    }

    pub fn has_buyer_on_receipts(&self) -> bool {
        self.billing.keeps_receipts || (self.booker.details.invoice.is_some() && self.was_paid())
    }

    /// The date of its last invoice or posting. Each receipt has a posting.
    pub fn last_document_date(&self) -> Date {
        let posted = self.folio.lines.iter().map(|line| line.posted_at).max().unwrap_or(self.created_at());
        let issued = self
            .billing
            .invoices
            .iter()
            .map(|one| one.credit_note.as_ref().unwrap_or(&one.invoice).issued_on);
        let to_companies = self
            .billing
            .company_invoices
            .iter()
            .map(|one| one.credit_note.as_ref().unwrap_or(&one.invoice).issued_on);
        issued
            .chain(to_companies)
            .fold(Date(i32::try_from(posted.seconds() / 86_400).unwrap_or(i32::MAX)), Date::max)
    }
}

protocol::without_text!(
    super::VisitorAddress,
    super::ChangeStatus,
    super::Collection,
    super::DeskPayment,
    super::EmailCheck,
    super::FeeStep,
    super::IdentityDocumentKind,
    super::Sex,
    super::InvoiceSubject,
    super::InvoicedBooking,
    super::Night,
    super::PaymentSchedule,
    super::ReceivedPayment,
    super::Routing,
    super::State,
    super::StayState,
    super::TimelineEvent,
    super::UnpaidLimit,
);
