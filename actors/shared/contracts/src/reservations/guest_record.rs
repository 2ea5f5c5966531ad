//! Guest records: contact details, staff notes, and search.

use domain::input::{Country, Email, Language, Phone};
use domain::search_words::is_same_name;
use domain::{GuestId, HotelId, ReservationId};
use input::{Faults, Input, Text};
use protocol::{Access, Personal, Request, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Guest, Position, Reservation, ReservationPage};
use crate::NAME_CHARS_MAX;

/// The most [aliases](GuestAlias) of a record.
pub const ALIASES_MAX: usize = 20;
/// The maximum number of reservations that one merge moves, and of records merged into one.
pub const MERGED_MAX: usize = 200;
/// The placeholder name for an imported reservation without one. It gets no guest record.
pub const IMPORTED_NAME: &str = "Imported booking";

const READERS: Access = crate::any_of!(RESERVATIONS_READ);
const WRITERS: Access = crate::any_of!(DESK_WRITE);

/// A guest of one hotel. Reservations refer to it, and keep the contact details with which they were made.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct GuestRecord {
    /// Contains the hotel's slot.
    pub id: GuestId,
    #[serde(serialize_with = "protocol::disclosure::owner")]
    pub hotel: HotelId,
    /// Grows when its details or notes change, and with a merge: the entity tag.
    pub version: u32,
    pub details: ContactDetails,
    /// The oldest first; at most [`super::NOTES_MAX`].
    #[personal(erased = Vec::new())]
    pub notes: Vec<GuestNote>,
    /// The number of the latest note, which may have been removed.
    pub last_note: u32,
    /// The oldest first.
    #[personal(erased = Vec::new())]
    pub aliases: Vec<GuestAlias>,
    /// The ids of the records that were merged into it.
    pub merged: Vec<GuestId>,
    /// Whether staff created or edited it. An unedited record mirrors its only reservation, and is deleted
    /// when it has none.
    pub is_edited: bool,
    pub created_at: Timestamp,
    pub updated_at: Timestamp,
}

/// The name of a guest, and the ways to reach them.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input, Personal, derive_more::Debug)]
#[input(check = Self::decode_email)]
// Personal data is never logged.
#[debug("ContactDetails")]
pub struct ContactDetails {
    /// The full name.
    #[input(Text<1, NAME_CHARS_MAX>)]
    #[personal(erased = crate::privacy::ERASED_NAME.to_owned())]
    pub name: String,
    /// The email address. Reservations with it and this name get this guest.
    #[input(Option<Email>)]
    #[serde(serialize_with = "protocol::disclosure::email")]
    pub email: Option<String>,
    /// The phone number.
    #[input(Option<Phone>)]
    #[serde(serialize_with = "protocol::disclosure::phone")]
    pub phone: Option<String>,
    /// Street and number.
    #[input(Option<Text<0, 200>>)]
    #[serde(serialize_with = "protocol::disclosure::postal_address")]
    pub address: Option<String>,
    /// The postcode.
    #[input(Option<Text<0, 20>>)]
    pub postcode: Option<String>,
    /// The city, town or village.
    #[input(Option<Text<0, 120>>)]
    pub city: Option<String>,
    /// The country of residence (ISO 3166-1 alpha-2).
    #[input(Option<Country>)]
    pub country: Option<String>,
    /// The guest's language (such as `de` or `pt-PT`).
    #[input(Option<Language>)]
    pub language: Option<String>,
}

/// Other contact details that a guest has booked with, or that came from a merged record. They are used to
/// match searches and later reservations. Anybody can enter them on the website, so they do not prove
/// identity.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct GuestAlias {
    pub guest: Guest,
    /// The latest reservation with these details. The alias is removed if that reservation is detached from
    /// the record.
    pub reservation: Option<ReservationId>,
}

/// A staff note about a guest.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Personal, derive_more::Debug)]
// Personal data is never logged.
#[debug("GuestNote")]
pub struct GuestNote {
    /// Unique within the record.
    pub number: u32,
    pub at: Timestamp,
    /// The user or client that wrote it.
    #[impersonal]
    pub by: String,
    pub text: String,
}

impl ContactDetails {
    /// The details in the form that a reservation stores.
    pub fn guest(&self) -> Guest {
        Guest { name: self.name.clone(), email: self.email.clone(), phone: self.phone.clone() }
    }

    /// Fills in missing values from `other`. Two postal addresses are never mixed.
    pub fn fill_gaps(&mut self, other: Self) {
        let is_same_country = self.country.is_none() || self.country == other.country;
        if self.address.is_none() && self.postcode.is_none() && self.city.is_none() {
            (self.address, self.postcode, self.city) = (other.address, other.postcode, other.city);
            if !is_same_country && self.city.is_some() {
                self.country = None;
            }
            self.country = self.country.take().or(other.country);
        }
        self.email = self.email.take().or(other.email);
        self.phone = self.phone.take().or(other.phone);
        self.language = self.language.take().or(other.language);
    }

    fn decode_email(&mut self, _: &mut Faults) {
        self.email = self.email.as_deref().map(domain::email::readable);
    }
}

impl Guest {
    /// Whether both have an email address, and it is the same.
    pub fn has_email_of(&self, other: &Self) -> bool {
        let both = self.email.as_deref().zip(other.email.as_deref());
        both.is_some_and(|(own, other)| domain::email::key(own) == domain::email::key(other))
    }

    /// Whether both have a phone number, and it is the same.
    pub fn has_phone_of(&self, other: &Self) -> bool {
        let both = self.phone.as_deref().zip(other.phone.as_deref());
        both.is_some_and(|(own, other)| domain::phone::key(own) == domain::phone::key(other))
    }

    /// Whether the other details add nothing to these.
    pub fn includes(&self, other: &Self) -> bool {
        (other.email.is_none() || self.has_email_of(other))
            && (other.phone.is_none() || self.has_phone_of(other))
            && is_same_name(&self.name, &other.name)
    }
}

impl GuestRecord {
    /// Its own contact details, and then its aliases.
    pub fn contacts(&self) -> impl Iterator<Item = Guest> {
        std::iter::once(self.details.guest()).chain(self.aliases.iter().map(|alias| alias.guest.clone()))
    }

    pub fn has_name(&self, name: &str) -> bool {
        self.contacts().any(|own| is_same_name(&own.name, name))
    }

    /// Adds an alias if it differs from the record's own details. At the limit, the oldest alias is dropped.
    pub fn add_alias(&mut self, alias: GuestAlias) {
        if !self.details.guest().includes(&alias.guest) {
            self.aliases.retain(|known| known.guest != alias.guest);
            self.aliases.push(alias);
            self.aliases.drain(..self.aliases.len().saturating_sub(ALIASES_MAX));
        }
    }
}

impl Reservation {
    /// Removes its references to the records of guests.
    pub fn detach_guests(&mut self) {
        self.booker.guest_id = None;
        self.stays.iter_mut().chain(&mut self.cancelled_stays).for_each(|stay| stay.guest_id = None);
    }
}

/// Adds a guest who has no reservation yet.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = GuestRecord, at = self.hotel, access = WRITERS)]
pub struct CreateGuest {
    pub hotel: HotelId,
    pub details: ContactDetails,
}

/// Replaces the details of a guest. The guest's reservations keep theirs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = GuestRecord, at = self.hotel, access = WRITERS)]
pub struct UpdateGuest {
    pub hotel: HotelId,
    pub guest: GuestId,
    pub details: ContactDetails,
    /// Refused if the record has another version.
    pub expect: Option<u32>,
}

/// Appends a note about a guest. Repeating the latest note has no effect.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal, derive_more::Debug)]
#[request(reply = GuestRecord, at = self.hotel, access = WRITERS)]
// Personal data is never logged.
#[debug("AddGuestNote")]
pub struct AddGuestNote {
    pub hotel: HotelId,
    pub guest: GuestId,
    /// 1 to [`super::NOTE_CHARS_MAX`] characters.
    pub text: String,
    /// Refused if the record has another version.
    pub expect: Option<u32>,
}

/// Removes a note about a guest, if it is still there.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = GuestRecord, at = self.hotel, access = WRITERS)]
pub struct RemoveGuestNote {
    pub hotel: HotelId,
    pub guest: GuestId,
    /// [`GuestNote::number`].
    pub number: u32,
    /// Refused if the record has another version.
    pub expect: Option<u32>,
}

/// Moves a duplicate's reservations and notes to a guest, and fills in missing details. The duplicate's id
/// then refers to the guest. Repeating it has no effect.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = GuestRecord, at = self.hotel, access = WRITERS)]
pub struct MergeGuests {
    pub hotel: HotelId,
    pub guest: GuestId,
    pub duplicate: GuestId,
    /// Refused if the record that stays has another version.
    pub expect: Option<u32>,
}

/// Reads a guest, also by the id of a record that was merged into theirs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = GuestRecord, at = self.hotel, access = READERS)]
pub struct GetGuest {
    pub hotel: HotelId,
    pub guest: GuestId,
}

/// Reads the reservations that a guest has made or has a room in, the latest check-out first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = ReservationPage, at = self.hotel, access = READERS)]
pub struct ListGuestReservations {
    pub hotel: HotelId,
    pub guest: GuestId,
    /// The `scanned_to` of the previous page.
    pub after: Option<Position>,
    /// 1 to 100.
    pub limit: u32,
}

/// Searches for guests, or lists all by name. Matches on a booking number, a reference or an occupied room
/// come first, then matches on the name, then all others.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request, derive_more::Debug)]
#[request(reply = GuestPage, at = self.hotel, access = READERS, heavy)]
// Personal data is never logged.
#[debug("ListGuests")]
pub struct ListGuests {
    pub hotel: HotelId,
    /// The search text: the start of words in a name or postal address; a phone number or its start; an email
    /// address or `@domain`; a booking number; a hotel or portal reference; or a room number. Empty lists all
    /// guests.
    pub text: String,
    /// The `next` of the previous page.
    pub after: Option<GuestPosition>,
    /// 1 to 100.
    pub limit: u32,
    /// Whether the reply has [`GuestPage::reservations`].
    pub with_reservations: bool,
}

/// Lists guests in the order of their last changes, with those whose records were removed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<ChangedGuest>, at = self.hotel, access = READERS, heavy)]
pub struct ListChangedGuests {
    pub hotel: HotelId,
    /// The time and the id of the previous page's last guest. The first page has the id 0.
    pub after: (Timestamp, GuestId),
    /// 1 to 101.
    pub limit: u32,
}

/// The last change of a guest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChangedGuest {
    pub at: Timestamp,
    pub id: GuestId,
    /// `None` if it was erased, merged, or removed with its last reservation.
    pub record: Option<GuestRecord>,
    pub merged_into: Option<GuestId>,
}

/// The reply to [`ListGuests`]. A page of a search may be short and still have a next one.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
pub struct GuestPage {
    pub items: Vec<GuestRecord>,
    pub next: Option<GuestPosition>,
    /// The reservations that match the text, continued on the next page if there are many, and each guest's
    /// next few in-house or expected reservations.
    pub reservations: Vec<Reservation>,
}

/// A position in [`ListGuests`]: an index row, and the search word being scanned.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
// Personal data is never logged.
#[debug("GuestPosition")]
pub struct GuestPosition {
    pub word: u8,
    pub kind: u8,
    pub term: String,
    pub guest: GuestId,
}
