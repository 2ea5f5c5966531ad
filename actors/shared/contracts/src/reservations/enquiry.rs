//! Enquiries: a visitor who cannot book asks the hotel for rooms. An enquiry holds none. Nobody has proven its address, so no mail goes
//! there until staff [makes an option](super::DeskTerms::enquiry) of it.

use domain::input::{Email, Language, Phone};
use domain::{Date, EnquiryId, HotelId, RoomTypeId, StayError};
use input::{Faults, Input, Int, Lines, List, Text};
use protocol::{Access, Personal, Request, Route, Slot, Timestamp};
use serde::{Deserialize, Serialize};

use super::{CHILD_AGE_MAX, ROOMS_MAX, Refusal, VisitorAddress};
use crate::privacy::{AddressHash, COLLECTORS};
use crate::reservations::problems;
use crate::{Explain, NAME_CHARS_MAX, scope};

/// The most enquiries that a hotel keeps.
pub const ENQUIRIES_MAX: usize = 200;

/// The stay that a guest asks for, and the ways to reach the guest.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Input, Personal, derive_more::Debug)]
#[input(name = "EnquiryCreate", check = Self::decode_email)]
// Without personal data, so that no log has any.
#[debug("EnquiryDetails({check_in:?})")]
pub struct EnquiryDetails {
    /// The date of arrival.
    pub check_in: Date,
    /// The date of departure.
    pub check_out: Date,
    /// The number of rooms.
    #[input(Int<1, { ROOMS_MAX as i64 }>)]
    pub rooms: u32,
    /// The number of adults in all rooms.
    #[input(Int<1, 100>)]
    pub adults: u32,
    /// The age of each child.
    #[input(List<Int<0, { CHILD_AGE_MAX as i64 }>, 0, 20>, default)]
    pub children: Vec<u8>,
    /// The room type that the guest prefers.
    pub room_type_id: Option<RoomTypeId>,
    /// The guest's full name.
    #[input(Text<1, NAME_CHARS_MAX>)]
    pub name: String,
    /// The email address for the hotel's offer.
    #[input(Email)]
    #[serde(serialize_with = "protocol::disclosure::email")]
    pub email: String,
    /// The phone number.
    #[input(Option<Phone>)]
    #[serde(serialize_with = "protocol::disclosure::phone")]
    pub phone: Option<String>,
    /// The guest's words to the hotel.
    #[input(Option<Lines<0, 1_000>>)]
    pub message: Option<String>,
    /// The guest's language (such as `de` or `pt-PT`).
    #[input(Option<Language>)]
    #[impersonal]
    pub language: Option<String>,
}

impl EnquiryDetails {
    /// The number of people, with the children.
    pub fn guests(&self) -> u32 {
        self.adults.saturating_add(self.children.len() as u32)
    }

    fn decode_email(&mut self, _: &mut Faults) {
        self.email = domain::email::readable(&self.email);
    }
}

/// An enquiry that waits for staff. It is deleted when it is answered, dismissed or expired.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Enquiry {
    pub id: EnquiryId,
    #[serde(serialize_with = "protocol::disclosure::owner")]
    pub hotel: HotelId,
    pub details: EnquiryDetails,
    /// By the hotel's clock, like `expires_at`.
    pub created_at: Timestamp,
    pub expires_at: Timestamp,
}

/// Asks a hotel for rooms.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(
    reply = SentEnquiry,
    route = Route::Slot(self.hotel.slot()),
    access = Access::scopes(&[scope::RESERVATIONS_WRITE]).or_services(&["ui"]),
)]
pub struct SendEnquiry {
    pub hotel: HotelId,
    pub details: EnquiryDetails,
    pub address: VisitorAddress,
}

/// The reply to [`SendEnquiry`]. A stored reply can outlast its enquiry, so it has no personal data.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentEnquiry {
    pub id: EnquiryId,
    pub created_at: Timestamp,
    pub expires_at: Timestamp,
}

/// Deletes enquiries without an answer. Those that are gone already are ignored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), at = self.hotel, access = crate::any_of!(DESK_WRITE))]
pub struct DismissEnquiries {
    pub hotel: HotelId,
    /// Only the first [`ENQUIRIES_MAX`] are read.
    pub enquiries: Vec<EnquiryId>,
}

/// Reads an enquiry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Enquiry, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ))]
pub struct GetEnquiry {
    pub hotel: HotelId,
    pub enquiry: EnquiryId,
}

/// Reads one page of a hotel's enquiries, the oldest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Enquiry>, at = self.hotel, access = crate::any_of!(RESERVATIONS_READ), heavy)]
pub struct ListEnquiries {
    pub hotel: HotelId,
    pub after: Option<EnquiryId>,
    pub limit: u32,
}

/// Finds the enquiries of a shard that have an address, for an export or an erasure.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<Enquiry>, route = Route::Slot(self.slot), access = COLLECTORS)]
pub struct FindEnquiries {
    /// Any slot of the shard.
    pub slot: Slot,
    pub address: AddressHash,
}

/// Deletes an enquiry, as part of an erasure.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.hotel.slot()), access = COLLECTORS)]
pub struct EraseEnquiry {
    pub hotel: HotelId,
    pub enquiry: EnquiryId,
}

/// Why a request about an enquiry is refused. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Explain)]
pub enum EnquiryRefusal {
    /// It was answered or dismissed, or has expired.
    #[refusal("refused-no-such-enquiry", problem = NOT_FOUND)]
    NoSuchEnquiry,
    #[refusal(value, field = "check_out")]
    Stay(StayError),
    /// The hotel has too many from this mailbox, address or network.
    #[refusal("refused-too-many-enquiries", problem = problems::TOO_MANY_ENQUIRIES)]
    TooMany,
}

impl Refusal {
    /// Whether a visitor whose new booking is refused in this way is offered to send an enquiry.
    pub const fn invites_enquiry(&self) -> bool {
        matches!(
            self,
            Self::SoldOut { .. }
                | Self::TooManyHolds { .. }
                | Self::UnusuallyLarge { .. }
                | Self::AddressLimitReached { .. }
                | Self::UnpaidLimitReached
                | Self::Invalid(super::InvalidField::TooManyBlockRooms { .. })
        )
    }
}
