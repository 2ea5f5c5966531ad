//! Export, erasure and retention of personal data. `users` decides who may ask, and makes an erasure durable.

use domain::{GuestId, HotelId, UserId};
use input::{Faults, Input, Text};
use protocol::{Request, Route, Slot, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Account, Invitation};
use crate::payments::ErasePayer;
use crate::privacy::{AddressHash, COLLECTORS, Retention, Scanned};
use crate::reservations::{EraseGuest, EraseGuestRecord};

/// Determines whose data a request concerns, and how much of it the caller may see. Managers reach the bookings of their hotels, and
/// administrators everything.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Box<DataSubject>, route = Route::SINGLE, access = crate::any_of!(PROFILE, EXPORTS_READ, PRIVACY_WRITE, CLUSTER_MANAGE))]
pub struct FindDataSubject {
    pub person: Person,
}

/// The person whose data is meant: either `email` or `guest_id`.
#[derive(Clone, Input)]
#[input(check = Self::check_person)]
pub struct PrivacyRequest {
    /// The email address, regardless of case
    #[input(Option<super::AccountEmail>)]
    pub email: Option<String>,
    /// The guest's record at one hotel. It reaches the reservations that the guest has made there, and the guest's rooms in those of
    /// others, but no account. Or the id of a person in the guest register, from `listGuests` with `in_register`
    pub guest_id: Option<GuestId>,
    /// With `email`: only the person with this name, among several who use the address. It reaches no account
    #[input(Option<Text<1, 120>>)]
    pub name: Option<String>,
    /// With `email`: all people who use the address
    #[input(default)]
    pub all: bool,
}

impl PrivacyRequest {
    fn check_person(&self, faults: &mut Faults) {
        let (guest, name) = (("guest_id", self.guest_id.is_some()), ("name", self.name.is_some()));
        faults.require_one_of(&[("email", self.email.is_some()), guest]);
        faults.forbid_with(name, guest);
        faults.forbid_with(name, ("all", self.all));
    }

    /// The address or the guest that it names.
    pub fn person(&self) -> Person {
        self.guest_id.map_or_else(|| Person::Address(self.email.clone().unwrap_or_default()), Person::Guest)
    }
}

/// How a request names the person whose data it concerns.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Person {
    Caller,
    Address(String),
    /// By their record at one hotel, or their id in its guest register.
    Guest(GuestId),
}

/// The person whose data is exported or erased.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct DataSubject {
    /// `None` for a guest record, and for a user who has not shown that the address is theirs.
    pub address: Option<AddressHash>,
    /// The request is limited to the bookings of these hotels.
    pub hotels: Option<Vec<HotelId>>,
    pub account: Option<Account>,
    pub has_second_factor: bool,
    /// The names of the account's passkeys.
    pub passkeys: Vec<String>,
    pub invitations: Vec<(HotelId, Invitation)>,
    /// Whether an account has requested the address as its new one.
    pub is_pending_address: bool,
    /// The names that hotels keep for it as the author of postings.
    pub staff_names: Vec<String>,
    /// The name that the account had with a verified address, if it has taken another since.
    pub former_name: Option<String>,
}

/// Writes an export to the security log, before its data is read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = crate::any_of!(PROFILE, EXPORTS_READ, CLUSTER_MANAGE).sensitive())]
pub struct RecordExport {
    pub account: Option<UserId>,
    /// The hotels whose data staff exports, each with the person's latest reservation there.
    pub hotels: Vec<(domain::HotelId, Option<domain::ReservationId>)>,
}

/// Erases an account, and sends the commands that erase the rest through the outbox, so that a crash loses none of them. The pages send
/// it in their own name for a user whose password they have verified.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = (),
    route = Route::SINGLE,
    access = crate::any_of!(PRIVACY_WRITE, CLUSTER_MANAGE).or_services(&["ui"]).sensitive(),
)]
pub struct Erase {
    pub address: Option<AddressHash>,
    pub account: Option<UserId>,
    pub reservations: Vec<EraseGuest>,
    pub guests: Vec<EraseGuestRecord>,
    /// The payments that erasing those reservations does not reach.
    pub payments: Vec<ErasePayer>,
    /// See [`Erasure::objects`].
    pub objects: Vec<String>,
    /// A slot of each shard of `reservations`.
    pub shards: Vec<Slot>,
    /// The same for `payments`.
    pub payment_shards: Vec<Slot>,
    /// `None` in a cluster without `channels`.
    pub messages: Option<crate::channels::EraseMessages>,
    pub enquiries: Vec<crate::reservations::EraseEnquiry>,
}

/// Lists the erasures of the last [`Erasure::KEPT_DAYS`], by which each node deletes its mail files.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Erasure>, route = Route::SINGLE, access = COLLECTORS, heavy)]
pub struct ListErasures;

/// An erasure that has happened.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Erasure {
    pub at: Timestamp,
    /// Earlier mails to this address are deleted. `None` if only an account or the bookings of some hotels were erased.
    pub address: Option<AddressHash>,
    /// The ids of the account, and of reservations, invoices, payments and refunds. The Message-ID of each mail about one contains its id.
    /// `emergency-list.` and a hotel's id stand for that hotel's earlier emergency lists.
    pub objects: Vec<String>,
}

impl Erasure {
    /// How long the record of an erasure is kept, for nodes that are down.
    pub const KEPT_DAYS: u16 = 30;
}

/// Lists the unverified accounts whose retention period is over.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Scanned<UserId>, route = Route::SINGLE, access = COLLECTORS, heavy)]
pub struct ListUnverified {
    pub retention: Retention,
    pub after: Option<u128>,
}

/// Closes those of the accounts whose retention period is over, and removes expired invitations, expired requests for a new address
/// and old records of erasures.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::SINGLE, access = COLLECTORS)]
pub struct ApplyRetention {
    pub retention: Retention,
    pub accounts: Vec<UserId>,
}
