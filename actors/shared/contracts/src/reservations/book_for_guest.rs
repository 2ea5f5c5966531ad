//! Bookings that staff make for guests, by phone or at the desk, and payments at the hotel.

use domain::{Date, RoomId};
use protocol::{Personal, Request, Route, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Guest, GuestDetails, PortalEntry, Quote, Reservation, Source};
use crate::payments::{BankMode, HotelMethod};

/// The number of days by which a booking that staff makes can begin before the business date.
pub const LATE_ENTRY_DAYS: i32 = 7;

/// Books for a guest, assigns the room and records the payment, all atomically. The hotel owns the
/// reservation.
///
/// The stay may have begun up to [`LATE_ENTRY_DAYS`] ago, and may be over. The calendar's restrictions then do not apply, and only the
/// nights that are not over need a free room.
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
    /// The record of a returning guest. If `None`, a record is looked up or created from `guest`.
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
    /// Overrides the quote's price for the rooms, including all taxes, in minor units. Extras are added on
    /// top.
    pub agreed_price: Option<i64>,
    /// The reason for overriding restrictions and closed nights, saved as a note. See
    /// [`super::GetOffers::overrides_restrictions`].
    pub override_reason: Option<String>,
    /// [`BookingTerms::is_day_use`](super::BookingTerms::is_day_use). The quote is for one night, and the guest pays at the hotel.
    pub is_day_use: bool,
    /// The room to assign, as with [`super::AssignRoom`]: to the first stay of its type, or else to the first
    /// stay. A held reservation gets it on payment, if it is still free.
    pub room: Option<RoomId>,
    /// `None` uses the quote's company. If the company pays for the rooms, the guest pays nothing in advance.
    pub company: Option<domain::CompanyId>,
}

/// The terms that staff choose for a booking. They default to those of its rate plans.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DeskTerms {
    /// The name of one of the hotel's cancellation policies.
    pub cancellation_policy: Option<String>,
    /// The name of one of the hotel's payment terms. Not allowed if the guest pays at the hotel.
    pub payment_terms: Option<String>,
    /// The due date of the [deposit](super::Deposit), between today and the day of arrival. `None` uses the
    /// hotel's usual period for transfers.
    pub deposit_due_on: Option<Date>,
    /// Makes the booking an option until the end of this day, between today and the day of arrival. A booking
    /// with a total of 0 is confirmed regardless.
    pub option_until: Option<Date>,
    /// The portal that has sold the stay. The booking then has no compulsory charges, no deposit and no confirmation by mail, like one
    /// from a message, and it can overbook. Only with [`DeskPayment::AtHotel`] or [`DeskPayment::Deposit`], and not for an option, a day use or a block.
    pub portal: Option<PortalEntry>,
    /// The lost booking that this one replaces. It gets the [held rooms](super::HoldLostRooms) and the payments, and restrictions do
    /// not apply. [`DeskPayment::Deposit`] counts as [`DeskPayment::AtHotel`].
    pub replaces: Option<domain::ReservationId>,
    /// The enquiry that this booking answers, usually as an option. It is deleted.
    pub enquiry: Option<domain::EnquiryId>,
    /// If a company pays only the rooms, the guest of each room pays the rest instead of the booker, who may never come. A single room
    /// without a guest's name is the booker's own.
    pub guests_pay_incidentals: bool,
}

/// How a booking made by staff is paid. The cancellation policy's fees apply in every case. Stored: variants
/// are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum DeskPayment {
    /// By card, at the bank. The rooms are held until then, as they are for guests.
    Card,
    /// Nothing is due before arrival, whatever the payment terms. The reservation is confirmed immediately;
    /// see [`super::RecordPayment`].
    AtHotel,
    /// Like [`Self::Deposit`], and the guest is emailed a link to pay the deposit, or the whole stay if the
    /// terms need no deposit. For an option, like [`Self::Card`].
    Link,
    /// Like [`Self::AtHotel`], but staff have already taken the full amount due, which is then recorded as a
    /// payment.
    Taken { method: HotelMethod, mode: BankMode },
    /// According to the payment terms. The reservation is confirmed immediately, and its
    /// [deposit](super::Deposit) gets a due date. For an option at a hotel without an IBAN, like
    /// [`Self::Card`].
    Deposit,
}

impl Reservation {
    /// If staff has entered it after it began, the time until which it can be cancelled even if it is over. `booked_on` is the business
    /// date of its creation.
    pub fn late_entry_cancellable_until(&self, booked_on: Date) -> Option<Timestamp> {
        let is_of_staff = matches!(self.origin.source, Source::FrontDesk) || self.is_entered_by_hand();
        let is_late = is_of_staff && self.dates().check_in() < booked_on;
        is_late.then(|| self.created_at().plus_secs(i64::from(LATE_ENTRY_DAYS) * 86_400))
    }
}
