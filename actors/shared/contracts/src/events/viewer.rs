//! Who may see which event.

use std::collections::BTreeMap;
use std::slice::from_ref;

use domain::HotelId;
use protocol::{Principal, codec};
use serde::{Deserialize, Serialize};

use super::{Change, EventObject, EventType, Filter, Refusal};
use crate::{hotels_of, may_at_all_hotels, scope};

/// A caller's view of the feed, derived from the caller's token.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Viewer {
    /// The user or OAuth client.
    pub subject: String,
    /// Own reservations.
    pub reservations: bool,
    /// Own payments.
    pub payments: bool,
    /// The own account.
    pub profile: bool,
    /// The subjects that the caller reads at all hotels.
    pub all_hotels: Subjects,
    /// Those at single hotels.
    pub hotels: BTreeMap<HotelId, Subjects>,
}

/// The scopes by which a hotel's events are read. Stored by position: only appended.
const READING: [&str; 8] = [
    scope::RESERVATIONS_READ,
    scope::PAYMENTS_READ,
    scope::HOTEL_READ,
    scope::RATES_READ,
    scope::ROOMS_READ,
    scope::INVOICES_READ,
    scope::BOOKS_READ,
    scope::STAYS_READ,
];

/// A set of the scopes by which a hotel's events are read: one bit for each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Subjects(u32);

/// The objects that the same scopes read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Topic {
    Reservations,
    Stays,
    /// Folio lines, invoices and credit notes.
    Billing,
    Payments,
    Calendar,
    Hotel,
    Rooms,
    Guests,
    Companies,
    CompanyPayments,
    Account,
    Books,
}

impl Topic {
    /// `None` for the events that need no scope.
    const fn from_type(kind: EventType) -> Option<Self> {
        use EventType::*;
        Some(match kind {
            ReservationCreated
            | ReservationConfirmed
            | ReservationCancelled
            | ReservationExpired
            | ReservationCheckedIn
            | ReservationCheckedOut
            | ReservationNoShow
            | ReservationUpdated => Self::Reservations,
            StayCheckedIn | StayCheckedOut | StayNoShow | StayCancelled | StayUpdated => Self::Stays,
            FolioLinesPosted | InvoiceCreated | InvoiceUpdated => Self::Billing,
            PaymentCreated
            | PaymentRequiresAction
            | PaymentSucceeded
            | PaymentFailed
            | PaymentUpdated
            | PaymentDisputed
            | PaymentDisputeUpdated
            | PaymentDisputeWon
            | PaymentDisputeLost
            | RefundCreated
            | RefundSucceeded
            | RefundFailed => Self::Payments,
            AvailabilityUpdated | RatesUpdated => Self::Calendar,
            HotelCreated | HotelUpdated => Self::Hotel,
            RoomCreated | RoomUpdated | RoomDeleted => Self::Rooms,
            BlockCreated | BlockUpdated | BlockReleased => Self::Reservations,
            CompanyCreated | CompanyUpdated => Self::Companies,
            CompanyPaymentCreated | CompanyPaymentUpdated => Self::CompanyPayments,
            GuestCreated | GuestUpdated | GuestMerged | GuestDeleted => Self::Guests,
            UserCreated | UserUpdated | UserDeleted => Self::Account,
            BusinessDayClosed => Self::Books,
            SaleCreated | SaleReversed => Self::Payments,
            EndpointTest | FeedGap => return None,
        })
    }

    /// Each of these reads it.
    const fn scopes(self) -> &'static [&'static str] {
        match self {
            Self::Reservations | Self::Guests => &[scope::RESERVATIONS_READ],
            Self::Stays => &[scope::STAYS_READ, scope::RESERVATIONS_READ],
            Self::Billing | Self::Companies => &[scope::INVOICES_READ, scope::RESERVATIONS_READ],
            Self::CompanyPayments => &[scope::INVOICES_READ],
            Self::Payments => &[scope::PAYMENTS_READ],
            Self::Calendar => &[scope::RATES_READ],
            Self::Hotel => &[scope::HOTEL_READ],
            Self::Rooms => &[scope::ROOMS_READ],
            Self::Account => &[scope::PROFILE],
            Self::Books => &[scope::BOOKS_READ],
        }
    }
}

impl Filter {
    /// Refuses a filter that asks for events which the caller can never see. Otherwise it would wait for them in vain.
    ///
    /// # Errors
    /// [`Refusal::MissingScope`], for the first such type.
    pub fn check(&self, caller: &Principal) -> Result<(), Refusal> {
        let viewer = Viewer::of(caller);
        // A client that works for named hotels, and can neither book nor pay, has no bookings of its own.
        let may_own = caller.resources.is_empty()
            || caller.has_scope(scope::RESERVATIONS_WRITE)
            || caller.has_scope(scope::PAYMENTS_WRITE);
        let as_staff = |scope: &&str| match self.hotel {
            Some(hotel) => viewer.reads(hotel, scope),
            None => {
                READING.contains(scope)
                    && (may_at_all_hotels(caller, scope) || !hotels_of(caller, scope).is_empty())
            }
        };
        let is_visible = |topic: Topic| {
            (viewer.reads_own(topic) && (may_own || topic == Topic::Account))
                || topic.scopes().iter().any(as_staff)
        };
        let sees_hotel =
            || READING.iter().any(as_staff) || is_visible(Topic::Reservations) || is_visible(Topic::Payments);
        let hidden =
            self.types.iter().filter_map(|kind| Topic::from_type(*kind)).find(|topic| !is_visible(*topic));
        let scopes: &[&str] = match hidden {
            Some(topic) => topic.scopes(),
            None if self.hotel.is_some() && !sees_hotel() => &READING,
            None => return Ok(()),
        };
        Err(Refusal::MissingScope { scopes: scopes.iter().map(|scope| (*scope).to_owned()).collect() })
    }
}

impl Viewer {
    /// The view of `caller`.
    pub fn of(caller: &Principal) -> Self {
        let mut viewer = Self {
            subject: caller.effective_subject().to_owned(),
            reservations: caller.has_scope(scope::RESERVATIONS_READ),
            payments: caller.has_scope(scope::PAYMENTS_READ),
            profile: caller.has_scope(scope::PROFILE),
            ..Self::default()
        };
        for (bit, scope) in READING.into_iter().enumerate() {
            viewer.all_hotels.0 |= u32::from(may_at_all_hotels(caller, scope)) << bit;
            for hotel in hotels_of(caller, scope) {
                viewer.hotels.entry(hotel).or_default().0 |= 1 << bit;
            }
        }
        viewer
    }

    /// The view of what both may see.
    #[must_use]
    pub fn within(&self, other: &Self) -> Self {
        let common = |hotel: &HotelId| (*hotel, Subjects(self.at(*hotel) & other.at(*hotel)));
        let hotels = self.hotels.keys().chain(other.hotels.keys()).map(common);
        Self {
            subject: self.subject.clone(),
            reservations: self.reservations && other.reservations,
            payments: self.payments && other.payments,
            profile: self.profile && other.profile,
            all_hotels: Subjects(self.all_hotels.0 & other.all_hotels.0),
            hotels: hotels.filter(|(_, subjects)| subjects.0 != 0).collect(),
        }
    }

    /// Whether the viewer has this reading scope at the hotel.
    pub fn reads(&self, hotel: HotelId, scope: &str) -> bool {
        READING.iter().position(|known| *known == scope).is_some_and(|bit| self.at(hotel) & 1 << bit != 0)
    }

    fn at(&self, hotel: HotelId) -> u32 {
        self.all_hotels.0 | self.hotels.get(&hotel).map_or(0, |subjects| subjects.0)
    }

    /// Whether the viewer may see events of this object. The same rules as for reading the object itself.
    pub fn may_see(&self, object: &EventObject) -> bool {
        let owns = |owner: &String| !self.subject.is_empty() && *owner == self.subject;
        let (topic, is_own) = match object {
            EventObject::Reservation(reservation) => (Topic::Reservations, owns(&reservation.owner)),
            EventObject::Stay(stay) => (Topic::Stays, owns(&stay.owner)),
            EventObject::Folio(folio) => (Topic::Billing, owns(&folio.owner)),
            EventObject::Invoice(invoice) => (Topic::Billing, owns(&invoice.owner)),
            EventObject::Payment(payment) => (Topic::Payments, payment.owners.iter().any(owns)),
            EventObject::Refund(refund) => (Topic::Payments, refund.owners.iter().any(owns)),
            EventObject::User(user) => (Topic::Account, owns(&user.to_string())),
            EventObject::Availability(_) | EventObject::Rates(_) => (Topic::Calendar, false),
            EventObject::Hotel { .. } => (Topic::Hotel, false),
            EventObject::Room(_) => (Topic::Rooms, false),
            EventObject::Block(_) => (Topic::Reservations, false),
            EventObject::Company { .. } => (Topic::Companies, false),
            EventObject::CompanyPayment(_) => (Topic::CompanyPayments, false),
            EventObject::Guest { .. } => (Topic::Guests, false),
            EventObject::BusinessDay { .. } => (Topic::Books, false),
            EventObject::Sale { .. } => (Topic::Payments, false),
            EventObject::Endpoint(_) => return false,
            EventObject::Gap { .. } => return true,
        };
        let as_staff = |hotel| topic.scopes().iter().any(|scope| self.reads(hotel, scope));
        (is_own && self.reads_own(topic)) || object.hotel().is_some_and(as_staff)
    }

    fn reads_own(&self, topic: Topic) -> bool {
        match topic {
            Topic::Reservations | Topic::Stays | Topic::Billing => self.reservations,
            Topic::Payments => self.payments,
            Topic::Account => self.profile,
            Topic::Books | Topic::Companies | Topic::CompanyPayments => false,
            Topic::Calendar | Topic::Guests | Topic::Hotel | Topic::Rooms => false,
        }
    }

    /// The hashes by which the viewer is found for an event: those of an event that it may see contain one of them.
    pub fn audiences(&self) -> Vec<u64> {
        let mut hashes = vec![subject(&self.subject)];
        hashes.extend(self.hotels.keys().map(|hotel| hotel_audience(*hotel)));
        if self.all_hotels.0 != 0 {
            hashes.push(ALL_HOTELS);
        }
        hashes
    }

    /// The [`lists`] that have all events which the viewer gets with this filter. `None` if that is much of the feed anyway.
    pub fn lists(&self, filter: &Filter) -> Option<Vec<u64>> {
        let mut hashes = match filter.hotel {
            Some(hotel) if self.at(hotel) != 0 => vec![hotel_audience(hotel)],
            Some(_) => vec![subject(&self.subject)],
            None if self.all_hotels.0 == 0 => self.audiences(),
            None if filter.types.is_empty() => return None,
            None => filter.types.iter().map(|kind| of_type(*kind)).collect::<Option<Vec<_>>>()?,
        };
        hashes.extend(of_type(EventType::FeedGap));
        Some(hashes)
    }
}

/// The audience of events of any hotel.
const ALL_HOTELS: u64 = 0;

/// The hashes that identify the permitted viewers of this object's events. A gap is for all viewers, and has none.
pub fn audiences(object: &EventObject) -> Vec<u64> {
    let mut hashes = owners(object, |_| true);
    if let Some(hotel) = object.hotel() {
        hashes.extend([hotel_audience(hotel), ALL_HOTELS]);
    }
    hashes
}

/// The hashes under which the feed lists an event: its owners, its hotel and its type.
pub fn lists(change: &Change) -> Vec<u64> {
    // A browser's session and a hotel own reservations too, but have no token for the feed.
    let mut hashes = owners(&change.object, |owner| !owner.starts_with("gst_") && !owner.starts_with("htl_"));
    hashes.extend(change.object.hotel().map(hotel_audience));
    hashes.extend(of_type(change.kind));
    // A payment can name the same owner twice.
    hashes.sort_unstable();
    hashes.dedup();
    hashes
}

/// `None` for the types that every hold publishes. They are so frequent that the feed itself is their list.
fn of_type(kind: EventType) -> Option<u64> {
    use EventType::{AvailabilityUpdated, ReservationCreated, ReservationExpired};
    let is_frequent = matches!(kind, ReservationCreated | ReservationExpired | AvailabilityUpdated);
    (!is_frequent).then(|| short_hash(&[b"type", kind.as_str().as_bytes()]))
}

fn owners(object: &EventObject, is_wanted: fn(&str) -> bool) -> Vec<u64> {
    let owners = match object {
        EventObject::Reservation(reservation) => from_ref(&reservation.owner),
        EventObject::Payment(payment) => payment.owners.as_slice(),
        EventObject::Refund(refund) => refund.owners.as_slice(),
        EventObject::Stay(stay) => from_ref(&stay.owner),
        EventObject::Folio(folio) => from_ref(&folio.owner),
        EventObject::Invoice(invoice) => from_ref(&invoice.owner),
        EventObject::User(user) => return vec![subject(&user.to_string())],
        EventObject::Availability(_)
        | EventObject::Room(_)
        | EventObject::Block(_)
        | EventObject::BusinessDay { .. }
        | EventObject::Sale { .. }
        | EventObject::Company { .. }
        | EventObject::CompanyPayment(_)
        | EventObject::Guest { .. }
        | EventObject::Rates(_)
        | EventObject::Hotel { .. }
        | EventObject::Endpoint(_)
        | EventObject::Gap { .. } => return Vec::new(),
    };
    owners.iter().map(String::as_str).filter(|owner| is_wanted(owner)).map(subject).collect()
}

fn subject(subject: &str) -> u64 {
    short_hash(&[b"subject", subject.as_bytes()])
}

fn hotel_audience(hotel: HotelId) -> u64 {
    short_hash(&[b"hotel", &hotel.0.to_be_bytes()])
}

/// Stored in keys: never changes. A collision discloses nothing, because [`Viewer::may_see`] decides.
fn short_hash(parts: &[&[u8]]) -> u64 {
    (codec::hash128(parts) >> 64) as u64
}
