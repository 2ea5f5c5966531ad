//! The trees and indexes of `booking`: key, value and meaning.

use contracts::payments::Reconciled;
use contracts::privacy::AddressHash;
use domain::{Date, GuestId, HotelId, PaymentId, ReservationId, RoomTypeId};
use group::{Index, Tree};
use protocol::{Slot, Timestamp};
use serde::{Deserialize, Serialize};

use crate::records::ENQUIRIES;

group::trees!(
    /// The counts that a reservation's hold and pending changes add to [`HOLD_COUNTERS`].
    pub(crate) const COUNTED_HOLDS: Tree<ReservationId, Vec<HoldCount>> =
        Tree::new(40, "counted holds").by_slot(|id| id.slot());

    /// The counters that limit unpaid holds, by the hash of a hotel and an owner, address or network. The key has the hotel's slot. An absent
    /// row means that nothing is counted.
    /// Not an index, because a row has the time of the latest hold beside the sum.
    pub(crate) const HOLD_COUNTERS: Tree<u128, HoldCounter> =
        Tree::new(41, "hold counters").by_slot(|key| Slot::of(*key));

    /// The hotels with a [surge](crate::booking::sale::surge), and the time at the hotel from which bookings belong to it.
    /// Not an index, because a surge lasts until staff have reviewed all its bookings.
    pub(crate) const SURGES: Tree<HotelId, Timestamp> =
        Tree::new(165, "surges").by_slot(|hotel| hotel.slot());

    /// Under key 0: how far this shard has been reconciled with `payments`.
    pub(crate) const RECONCILED: Tree<u8, Reconciled> =
        Tree::new(43, "reconciled").in_every_shard(|one, other| one.common(other));

    /// The reservations whose collection waits until the reconciliation has caught up with the bank. Not an index,
    /// because that depends on the reconciliation, not on the reservation.
    pub(crate) const POSTPONED: Tree<ReservationId, ()> =
        Tree::new(70, "postponed collections").by_slot(|reservation| reservation.slot());

    /// Lost bookings that the bank or `payments` knows, until staff decides about them.
    pub(crate) const LOST_BOOKINGS: Tree<(HotelId, ReservationId), LostBooking> =
        Tree::new(217, "lost bookings").by_slot(|(hotel, _)| hotel.slot());

    /// For each payment that only saves a card, the [generation](group::Turn::generation) in which it was opened.
    pub(crate) const CARD_GENERATIONS: Tree<(ReservationId, PaymentId), u32> =
        Tree::new(71, "card generations").by_slot(|(reservation, _)| reservation.slot());

    /// Portal bookings whose messages are waiting for staff in `channels`. The keys are those of
    /// [`BY_EXTERNAL_ID`](crate::booking::indexes::BY_EXTERNAL_ID).
    pub(crate) const WAITING_MESSAGES: Tree<(HotelId, u128), Vec<Claim>> =
        Tree::new(215, "waiting messages").by_slot(|(hotel, _)| hotel.slot());

    /// How far each hotel with portals has caught up with them since the last loss of turns.
    pub(crate) const PORTAL_PAUSES: Tree<HotelId, PortalPause> =
        Tree::new(216, "portal pauses").by_slot(|hotel| hotel.slot());

    /// The guest register. Cancelled stays and no-shows have no entry.
    pub(crate) const REGISTER: Tree<RegisterKey, RegisterRow> =
        Tree::new(135, "guest register").by_slot(|(hotel, ..)| hotel.slot()).finished();

    /// The people in the register by each word of their names, with the reservation and the stay of each entry.
    pub(crate) const REGISTERED_NAMES: Index<(HotelId, String, GuestId, ReservationId, u16)> = Index::new(
        137,
        "registered people by name",
        &REGISTER.keys(|&(hotel, _, id, stay), row| {
            let mut keys = Vec::new();
            for person in &row.registration.people {
                let (own, words) = (person.id(hotel, id), domain::search_words::indexed(&person.name()));
                keys.extend(words.into_iter().map(|word| (hotel, word, own, id, stay)));
            }
            keys
        }),
    )
    .finished();

    /// The entries of each person in the register, by date of arrival.
    pub(crate) const REGISTERED_STAYS: Index<(GuestId, Date, ReservationId, u16), HotelId> = Index::new(
        138,
        "stays of registered people",
        &REGISTER.entries(|&(hotel, check_in, id, stay), row| {
            let people = row.registration.people.iter();
            people.map(|person| ((person.id(hotel, id), check_in, id, stay), hotel)).collect::<Vec<_>>()
        }),
    )
    .finished();

    /// Hotels with a scheduled [`Timer::ExpireRegister`]. During a pass, the value is the last entry read.
    pub(crate) const REGISTER_PASSES: Tree<HotelId, Option<RegisterKey>> =
        Tree::new(136, "passes over guest registers").by_slot(|hotel| hotel.slot());

    /// Enquiries by the key of their email address.
    pub(crate) const ENQUIRIES_BY_PERSON: Index<(u64, HotelId, domain::EnquiryId)> = Index::new(
        241,
        "enquiries by person",
        &ENQUIRIES.keys(|&(hotel, id), row| [(AddressHash::of(&row.enquiry.details.email).key(), hotel, id)]),
    );

    /// Hotels with a scheduled [`Timer::WatchEnquiries`].
    pub(crate) const ENQUIRY_WATCHES: Tree<HotelId, EnquiryWatch> =
        Tree::new(242, "watches of enquiries").by_slot(|hotel| hotel.slot());
);

/// The extra nights of one room that the portal's side of a clash needs. They stay taken until staff decide.
pub(crate) type Claim = Vec<(RoomTypeId, Date)>;

/// See [`ENQUIRY_WATCHES`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct EnquiryWatch {
    /// The server's time of the last mail to the hotel.
    pub mailed_at: Timestamp,
    /// Whether an enquiry has come since.
    pub has_news: bool,
}

/// See [`LOST_BOOKINGS`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct LostBooking {
    pub booked: Vec<contracts::payments::BookedRooms>,
    /// The part of them that it takes in the calendar.
    pub taken: contracts::reservations::RoomNights,
}

/// The hotel, the date of arrival, the reservation, and the number of the stay.
pub(crate) type RegisterKey = (HotelId, Date, ReservationId, u16);

/// See [`REGISTER`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RegisterRow {
    /// The retention period counts from this day.
    pub check_out: Date,
    pub registration: contracts::reservations::Registration,
}

/// See [`UNPAID`](crate::booking::indexes::UNPAID).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct UnpaidRow {
    pub check_in: Date,
    pub rooms: u32,
    /// How many of `rooms` have no card guarantee.
    pub unguaranteed_rooms: u32,
    /// Hashes of the mailbox, the owner and the card. Bookings that share any of them count as one guest's.
    pub guest: Vec<u64>,
    pub room_nights: u32,
    /// [`Booker::network`](contracts::reservations::Booker::network).
    pub network: Option<u64>,
    pub created_at: Timestamp,
}

/// See [`COUNTED_HOLDS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HoldCount {
    /// The key in [`HOLD_COUNTERS`].
    pub counter: u128,
    pub amount: u32,
    pub unit: Counted,
    /// When it stops counting if the hold ends unpaid, by the server's clock.
    pub until: Timestamp,
    /// The hold has ended, and [`Timer::ForgetHold`] removes the count.
    pub has_ended: bool,
}

/// The unit of a [`HoldCount`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Counted {
    /// Of an owner.
    Holds,
    /// Of an address or a network.
    Rooms,
    /// Of an address or a network.
    RoomNights,
    /// Of a network.
    DeclinedCards,
    /// Of a network, only while the hold lasts.
    HeldRooms,
}

/// See [`HOLD_COUNTERS`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub(crate) struct HoldCounter {
    /// The sum of its [`HoldCount`]s.
    pub amount: u32,
    /// [`HoldCount::until`] of the latest hold.
    pub until: Timestamp,
}

/// A row of [`PORTAL_PAUSES`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PortalPause {
    pub progress: contracts::reservations::PortalProgress,
    /// The end of the pause, unless another report comes. By the server's clock.
    pub until: Timestamp,
    /// The request to `channels`, until a report repeats it.
    pub unanswered: Option<contracts::channels::CatchUpPortals>,
}
