//! The guest register: the people who sleep in each room. It is stored apart from the reservations, because it has its own retention
//! and holds identity documents.

use domain::input::Country;
use domain::{Date, HotelId, RegisterSettings, ReservationId, TimeOfDay};
use input::{Input, List, Text};
use protocol::{Personal, Request, Route};
use serde::{Deserialize, Serialize};

use super::{Nights, PostalAddress, Reservation, StayStatus};

/// The most people in the registration of one room.
pub const REGISTERED_MAX: usize = 50;

/// The most entries in one reply to [`ListRegister`].
pub const REGISTER_PAGE_MAX: u32 = 1_000;

/// Replaces the start of a document's number for callers who may not see it.
const MASK: &str = "***";

/// The people in one room.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input, Personal)]
#[input(name = "RegistrationForm")]
pub struct Registration {
    /// At most as many as the room is booked for. The first signs the form.
    #[input(List<RegisteredPerson, 1, REGISTERED_MAX>)]
    pub people: Vec<RegisteredPerson>,
}

/// A person in the guest register. The hotel's `guest_register` decides which details are required; the others are not stored.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input, Personal, derive_more::Debug)]
// Personal data is never logged.
#[debug("RegisteredPerson")]
pub struct RegisteredPerson {
    /// All given names. Empty for a person with one name, which is the `family_name`.
    #[input(Text<0, 120>, default, shown)]
    pub given_name: String,
    /// All family names, or the first if there is a `second_family_name`.
    #[input(Text<1, 120>)]
    pub family_name: String,
    /// The date of birth.
    pub born_on: Option<Date>,
    /// The country of the nationality, as a code of ISO 3166-1 alpha-2.
    #[input(Option<Country>)]
    pub nationality: Option<String>,
    /// The home address. Absent: that of the first person.
    pub home: Option<PostalAddress>,
    /// The identity document.
    pub identity_document: Option<IdentityDocument>,
    /// The second family name, as in Spain.
    #[input(Option<Text<1, 120>>)]
    pub second_family_name: Option<String>,
    /// The sex.
    pub sex: Option<Sex>,
    /// The town of birth, with its province or its country.
    #[input(Option<Text<1, 120>>)]
    pub birth_place: Option<String>,
}

/// A person's sex, as in their document. Passports show `unspecified` as X.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum Sex {
    Female,
    Male,
    Unspecified,
}

/// A passport or a similar document.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Input, Personal)]
pub struct IdentityDocument {
    /// Its kind.
    pub kind: IdentityDocumentKind,
    /// Its number. Without `desk:write` or `exports:read` at the hotel, or without a recent sign-in, it is read as `***` and at most
    /// its last three characters. Sending that back keeps the stored number.
    #[input(Text<1, 40>)]
    #[serde(serialize_with = "protocol::disclosure::document")]
    pub number: String,
    /// The country that has issued it (ISO 3166-1 alpha-2).
    #[input(Option<Country>)]
    pub country: Option<String>,
    /// The place where it was issued.
    #[input(Option<Text<1, 120>>)]
    pub issue_place: Option<String>,
    /// The serial number of a Spanish card (número de soporte). It is masked like `number`.
    #[input(Option<Text<1, 40>>)]
    #[serde(serialize_with = "protocol::disclosure::document")]
    pub support_number: Option<String>,
}

/// The kind of an identity document.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum IdentityDocumentKind {
    Passport,
    IdCard,
    ResidencePermit,
    DrivingLicence,
    Other,
}

impl IdentityDocument {
    /// The number as shown to callers without the scope: only its last three characters, or none if it is
    /// short.
    fn masked_number(&self) -> String {
        protocol::disclosure::Kind::Document.mask(&self.number)
    }

    fn masked_support_number(&self) -> Option<String> {
        self.support_number.as_ref().map(|number| protocol::disclosure::Kind::Document.mask(number))
    }

    /// Only Spanish cards have one. A card without a country counts as one of its holder's nationality.
    fn lacks_support_number(&self, holder: &RegisteredPerson) -> bool {
        self.support_number.is_none()
            && matches!(self.kind, IdentityDocumentKind::IdCard | IdentityDocumentKind::ResidencePermit)
            && self.country.as_deref().or(holder.nationality.as_deref()) == Some("ES")
    }
}

/// A detail of a person that a hotel can ask for. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum PersonDetail {
    BirthDate,
    Nationality,
    Address,
    Document,
    Sex,
    BirthPlace,
    IssuePlace,
    SupportNumber,
}

impl PersonDetail {
    /// The path of its first field within a person.
    pub const fn path(self) -> &'static str {
        match self {
            Self::BirthDate => "born_on",
            Self::Nationality => "nationality",
            Self::Address => "home/address",
            Self::Document => "identity_document/number",
            Self::Sex => "sex",
            Self::BirthPlace => "birth_place",
            Self::IssuePlace => "identity_document/issue_place",
            Self::SupportNumber => "identity_document/support_number",
        }
    }
}

impl RegisteredPerson {
    /// Whether the date of birth is absent or plausible.
    pub fn can_be_born_by(&self, today: Date) -> bool {
        self.born_on.is_none_or(|date| (today.plus_days(-130 * 365)..=today).contains(&date))
    }
}

impl Registration {
    /// The address of the person at an index: their own, or else that of the first.
    pub fn home_of(&self, index: usize) -> Option<&PostalAddress> {
        self.people.get(index)?.home.as_ref().or(self.people[0].home.as_ref())
    }

    /// The required details that are missing, each with the person's index.
    pub fn missing(&self, settings: RegisterSettings, check_in: Date) -> Vec<(usize, PersonDetail)> {
        let mut missing = Vec::new();
        for (index, person) in self.people.iter().enumerate() {
            // 18 years have at least four leap days.
            let is_adult = |born: Date| born.plus_days(18 * 365 + 4) <= check_in;
            let needs_document = match person.born_on {
                Some(born) if !settings.first_document_only => is_adult(born),
                _ => index == 0,
            };
            let document = person.identity_document.as_ref();
            let lacks_place = document.is_some_and(|own| own.issue_place.is_none());
            let lacks_support_number = document.is_some_and(|own| own.lacks_support_number(person));
            let details = [
                (PersonDetail::BirthDate, settings.asks_birth_date && person.born_on.is_none()),
                (PersonDetail::Nationality, settings.asks_nationality && person.nationality.is_none()),
                (PersonDetail::Address, settings.asks_address && index == 0 && person.home.is_none()),
                (PersonDetail::Document, settings.asks_document && needs_document && document.is_none()),
                (PersonDetail::Sex, settings.asks_sex && person.sex.is_none()),
                (PersonDetail::BirthPlace, settings.asks_birth_place && person.birth_place.is_none()),
                (PersonDetail::IssuePlace, settings.asks_issue_place && lacks_place),
                (PersonDetail::SupportNumber, settings.asks_support_number && lacks_support_number),
            ];
            missing
                .extend(details.into_iter().filter(|(_, lacks)| *lacks).map(|(detail, _)| (index, detail)));
        }
        missing
    }

    /// Removes the details that a hotel does not ask for.
    pub fn limit_to(&mut self, settings: RegisterSettings) {
        for (index, person) in self.people.iter_mut().enumerate() {
            person.second_family_name.take_if(|_| !settings.asks_second_family_name);
            person.sex.take_if(|_| !settings.asks_sex);
            person.birth_place.take_if(|_| !settings.asks_birth_place);
            person.born_on.take_if(|_| !settings.asks_birth_date);
            person.nationality.take_if(|_| !settings.asks_nationality);
            person.home.take_if(|_| !settings.asks_address);
            let is_exempt = settings.first_document_only && index > 0;
            person.identity_document.take_if(|_| !settings.asks_document || is_exempt);
            if let Some(document) = &mut person.identity_document {
                document.issue_place.take_if(|_| !settings.asks_issue_place);
                document.support_number.take_if(|_| !settings.asks_support_number);
            }
        }
    }

    /// Hides the numbers of the documents.
    pub fn mask(&mut self) {
        for document in self.people.iter_mut().filter_map(|person| person.identity_document.as_mut()) {
            document.number = document.masked_number();
            document.support_number = document.masked_support_number();
        }
    }

    /// Restores the numbers that [`Self::mask`] hid from the `stored` people. A masked document with no
    /// stored match is removed.
    pub fn unmask(&mut self, stored: &[RegisteredPerson]) {
        for (index, person) in self.people.iter_mut().enumerate() {
            let Some(mut document) = person.identity_document.take() else {
                continue;
            };
            // Match by name first, then by position: people can be renamed or reordered, and two numbers can
            // have the same ending.
            let namesake = stored
                .iter()
                .find(|old| (&old.given_name, &old.family_name) == (&person.given_name, &person.family_name));
            let likeliest = namesake.into_iter().chain(stored.get(index)).chain(stored);
            let mut documents = likeliest.filter_map(|old| old.identity_document.as_ref());
            if document.support_number.as_ref().is_some_and(|number| number.starts_with(MASK)) {
                let old =
                    documents.clone().find(|old| old.masked_support_number() == document.support_number);
                document.support_number = old.and_then(|old| old.support_number.clone());
            }
            if document.number.starts_with(MASK) {
                let Some(old) = documents.find(|old| old.masked_number() == document.number) else {
                    continue;
                };
                document.number.clone_from(&old.number);
            }
            person.identity_document = Some(document);
        }
    }
}

/// A stay in the guest register.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RegisterEntry {
    pub reservation: ReservationId,
    /// The number of the stay.
    pub stay: u16,
    pub check_in: Date,
    /// The day on which its guests leave, or have left.
    pub check_out: Date,
    /// The room number for its first night. Set only by [`ListRegister`].
    pub room_number: Option<String>,
    pub registration: Registration,
    #[serde(serialize_with = "protocol::disclosure::owner")]
    pub hotel: HotelId,
}

/// The place of an entry in a hotel's register: its arrival, its reservation and its stay.
pub type RegisterPosition = (Date, ReservationId, u16);

impl RegisterEntry {
    pub const fn position(&self) -> RegisterPosition {
        (self.check_in, self.reservation, self.stay)
    }
}

impl Reservation {
    /// The first expected stay for which nobody is registered.
    pub fn unregistered_stay(&self) -> Option<u16> {
        let lacks =
            |stay: &&super::Stay| stay.registered_people == 0 && self.status_of(stay) == StayStatus::Expected;
        self.stays.iter().find(lacks).map(|stay| stay.number)
    }
}

/// Stores or replaces the registration for one stay of a confirmed reservation. Guests can do so until
/// check-in, and staff afterwards too.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = Reservation, on = self.reservation, access = super::hold::OWNER_OR_STAFF)]
pub struct Register {
    pub reservation: ReservationId,
    /// The number of the stay.
    pub stay: u16,
    pub registration: Registration,
    /// `None` leaves [the time](super::GuestDetails::arrival) as it is.
    pub arrival: Option<TimeOfDay>,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
}

/// Reads the entries of a reservation, by stay. The numbers of documents are masked, unless the caller may [list](ListRegister) them.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<RegisterEntry>, route = Route::Slot(self.reservation.slot()), access = super::hold::READERS_AND_OWNERS)]
pub struct GetRegistrations {
    pub reservation: ReservationId,
}

/// Reads the entries of a reservation, by stay, with masked numbers of documents. They need no recent sign-in, and can be
/// [saved](Register) again.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = RegistrationForms, route = Route::Slot(self.reservation.slot()), access = super::hold::READERS_AND_OWNERS)]
pub struct GetRegistrationForms {
    pub reservation: ReservationId,
}

/// The reply to [`GetRegistrationForms`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RegistrationForms {
    /// The address of the first person. It is outside the sequence, so the reply is [disclosed](protocol::disclosure) as one record.
    /// As a list, the 21st check-in of an hour would need a recent sign-in.
    pub home: Option<PostalAddress>,
    pub entries: Vec<RegisterEntry>,
}

/// Reads the entries of a hotel with an arrival in a period, in the order of their positions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<RegisterEntry>, route = Route::Slot(self.hotel.slot()), access = crate::any_of!(DESK_WRITE, EXPORTS_READ), heavy)]
pub struct ListRegister {
    pub hotel: HotelId,
    pub arrivals: Nights,
    pub after: Option<RegisterPosition>,
    /// At most [`REGISTER_PAGE_MAX`] are returned.
    pub limit: u32,
}
