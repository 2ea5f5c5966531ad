//! Bookings that staff make for guests, by phone or at the desk, and payments at the hotel.

use domain::{Date, RoomId};
use protocol::{Personal, Request, Route};
use serde::{Deserialize, Serialize};

use super::{Guest, GuestDetails, Quote, Reservation};
use crate::payments::{BankMode, HotelMethod};

/// Books for a guest, with the numbered room and the payment, or not at all. The reservation belongs to the hotel: its owner is the
/// hotel's id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.quote.hotel.slot()),
    access = crate::any_of!(DESK_WRITE),
)]
pub struct BookForGuest {
    /// Price and conditions, from an opened offer.
    #[impersonal]
    pub quote: Quote,
    /// The mail address may be empty: then no mails are sent.
    pub guest: Guest,
    /// The record of a returning guest. Without it, the record is found by the details in `guest`, or made from them.
    pub guest_id: Option<domain::GuestId>,
    /// Special requests of the guest.
    pub requests: Option<String>,
    /// The hotel's own reference.
    pub reference: Option<String>,
    pub payment: DeskPayment,
    #[impersonal]
    pub terms: DeskTerms,
    pub details: GuestDetails,
    /// See [`super::Hold::guest_names`].
    pub guest_names: Vec<Option<String>>,
    /// The price of the rooms with all taxes, in minor units, in place of that of the quote. Extras are added to it.
    pub agreed_price: Option<i64>,
    /// Why restrictions and closed nights do not apply; it becomes a note. See [`super::GetOffers::overrides_restrictions`].
    pub override_reason: Option<String>,
    /// [`Reservation::is_day_use`]. The quote is for one night, and the guest pays at the hotel.
    pub is_day_use: bool,
    /// The numbered room for the first stay of its type, or else for the first stay, as with [`super::AssignRoom`]. A reservation
    /// that is held gets it when it is paid, if it is still free.
    pub room: Option<RoomId>,
    /// `None`: that of the quote. If it pays the rooms, the guest is asked for no payment in advance.
    pub company: Option<domain::CompanyId>,
}

/// The terms that staff chooses for a booking. By default they are those of its rate plans.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeskTerms {
    /// The name of one of the hotel's cancellation policies.
    pub cancellation_policy: Option<String>,
    /// The name of one of the hotel's payment terms. Not if the guest pays at the hotel.
    pub payment_terms: Option<String>,
    /// The last day for the [deposit](super::Deposit), from today to the day of arrival. `None`: after the hotel's days for transfers.
    pub deposit_due_on: Option<Date>,
    /// Makes it an option until the end of this day, from today to the day of arrival. A booking for 0 is confirmed all the same.
    pub option_until: Option<Date>,
}

/// How a booking that staff makes is paid. The fees of its cancellation policy are owed in each case. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeskPayment {
    /// By card, at the bank. The rooms are held until then, as they are for guests.
    Card,
    /// Nothing before the arrival, in place of the payment terms. The reservation is confirmed at once; see
    /// [`super::RecordPayment`].
    AtHotel,
    /// As [`Self::Deposit`], and the guest is mailed a link to pay the deposit, or the stay if the terms ask for none. For an option,
    /// as [`Self::Card`].
    Link,
    /// As [`Self::AtHotel`], and staff has taken all that is due. The payment follows: see [`crate::payments::PaidAtBooking`].
    Taken { method: HotelMethod, mode: BankMode },
    /// By the payment terms. The reservation is confirmed at once, and its [deposit](super::Deposit) is due by a date. For an option
    /// of a hotel without an IBAN, as [`Self::Card`].
    Deposit,
}
