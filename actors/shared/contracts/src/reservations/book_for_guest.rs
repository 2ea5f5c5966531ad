//! Bookings that staff make for guests, by phone or at the desk, and payments at the hotel.

use domain::RoomId;
use protocol::{Request, Route};
use serde::{Deserialize, Serialize};

use super::{Guest, GuestDetails, Quote, Reservation};
use crate::payments::{BankMode, HotelMethod};

/// Books for a guest, with the numbered room and the payment, or not at all. The reservation belongs to the hotel: its owner is the
/// hotel's id.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Reservation,
    route = Route::Slot(self.quote.hotel.slot()),
    access = crate::any_of!(DESK_WRITE),
)]
pub struct BookForGuest {
    /// Price and conditions, from an opened offer.
    pub quote: Quote,
    /// The mail address may be empty: then no mails are sent.
    pub guest: Guest,
    /// Special requests of the guest.
    pub requests: Option<String>,
    /// The hotel's own reference.
    pub reference: Option<String>,
    pub payment: DeskPayment,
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
}

/// How a booking that staff makes is paid. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeskPayment {
    /// By card, at the bank. The rooms are held until then, as they are for guests.
    Card,
    /// At the hotel, now or later. The reservation is confirmed at once; see [`crate::payments::RecordPayment`].
    AtHotel,
    /// As [`Self::AtHotel`], and the guest is mailed a link to pay the stay, as with [`super::RequestPayment`].
    Link,
    /// As [`Self::AtHotel`], and staff has taken all that is due. The payment follows: see [`crate::payments::PaidAtBooking`].
    Taken { method: HotelMethod, mode: BankMode },
}
