//! The person for whom a reservation is made.

use domain::input::{Email, Phone};
use input::{Input, Lines, Text};
use protocol::{Personal, Timestamp};
use serde::{Deserialize, Serialize};

use super::{EmailCheck, GuestDetails, Owner};
use crate::privacy::AddressHash;

/// The owner and the main guest of a reservation.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Personal)]
pub struct Booker {
    #[impersonal]
    pub owner: Owner,
    pub guest: Guest,
    /// The guest's [record](super::GuestRecord), from confirmation until an erasure. A hold has one only if
    /// staff selected it. It reveals that the guest is known to the hotel, so only staff may see it.
    pub guest_id: Option<domain::GuestId>,
    /// The guest's earlier email addresses since confirmation, oldest first. `None` for one that is erased, or if there was none.
    #[serde(serialize_with = "protocol::disclosure::email")]
    pub former_emails: Vec<Option<String>>,
    pub email_check: EmailCheck,
    pub details: GuestDetails,
    /// Special requests of the guest.
    pub requests: Option<String>,
    /// The booker's own reference. It can contain a name.
    pub reference: Option<String>,
    /// The booker's URL that the hosted payment page returns to.
    pub return_url: Option<String>,
    /// When the guest's personal data was erased.
    pub erased_at: Option<Timestamp>,
    /// If a partner has booked: the details that the guest or staff have entered or changed since. The partner does not read them.
    #[impersonal]
    pub withheld: Vec<GuestDetail>,
    /// A keyed hash of the visitor's network, different at each hotel. It is kept only while the booking is held, or is expected
    /// with neither a payment nor a card.
    pub network: Option<u64>,
}

/// See [`Booker::withheld`]. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum GuestDetail {
    Name,
    Email,
    Phone,
    Requests,
    Arrival,
    InvoiceAddress,
    Country,
    /// The guest's name of the stay with this number.
    RoomGuest(u16),
    /// The entry in the guest register of the stay with this number.
    Registration(u16),
}

/// The name of a guest.
pub type GuestName = Text<1, { crate::NAME_CHARS_MAX }>;
/// The special requests of a guest.
pub type Requests = Lines<0, 1_000>;

/// The guest who stays.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input, Personal, derive_more::Debug)]
// Personal data is never logged.
#[debug("Guest")]
pub struct Guest {
    /// The full name.
    #[input(GuestName)]
    #[personal(erased = crate::privacy::ERASED_NAME.to_owned())]
    pub name: String,
    /// The email address, which receives the confirmation. Without one, no mails are sent.
    #[input(Option<Email>)]
    #[serde(serialize_with = "protocol::disclosure::email")]
    pub email: Option<String>,
    /// The phone number, with country code.
    #[input(Option<Phone>)]
    #[serde(serialize_with = "protocol::disclosure::phone")]
    pub phone: Option<String>,
}

impl Booker {
    /// The address with which the reservation was confirmed.
    pub fn first_email(&self) -> Option<&str> {
        self.former_emails.first().unwrap_or(&self.guest.email).as_deref()
    }
}

impl Guest {
    /// The hash of the email address.
    pub fn address(&self) -> Option<AddressHash> {
        self.email.as_deref().map(AddressHash::of)
    }
}
