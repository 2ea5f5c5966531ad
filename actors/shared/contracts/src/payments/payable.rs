//! The amount due for a reservation.

use domain::{Date, HotelId, Money};
use protocol::Personal;
use serde::{Deserialize, Serialize};

use crate::Explain;
use crate::invoice_address::InvoiceAddress;

/// The amount that is owed for a reservation, and the details that the receipt needs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Personal)]
pub struct Payable {
    /// Calculated by `reservations`. It never comes from a client.
    pub amount: Money,
    #[serde(serialize_with = "protocol::disclosure::owner")]
    pub hotel: HotelId,
    #[impersonal]
    pub hotel_name: String,
    #[impersonal]
    pub hotel_address: String,
    #[impersonal]
    pub hotel_city: String,
    /// ISO 3166-1: `DE`.
    #[impersonal]
    pub hotel_country: String,
    /// The hotel's time zone, for dates on the receipt.
    #[impersonal]
    pub time_zone: String,
    #[personal(kept, erased = crate::privacy::ERASED_NAME.to_owned())]
    pub guest_name: String,
    /// Receives the receipt.
    #[serde(serialize_with = "protocol::disclosure::email")]
    pub guest_email: Option<String>,
    /// The language of mails, as a tag of BCP 47; empty if it is not known.
    #[personal(kept)]
    pub guest_language: String,
    pub rooms: u32,
    /// The name of the room type. Mixed rooms are combined into one text, such as `Double, 2 × Twin`, and
    /// `rooms` is then 1.
    #[impersonal]
    pub room_name: String,
    /// The name of the rate plan.
    #[impersonal]
    pub plan_name: String,
    pub check_in: Date,
    pub check_out: Date,
    /// The owner of the reservation, who also sees payments that others make for it.
    #[impersonal]
    pub owner: String,
    /// The VAT id, or another tax number, of the hotel.
    #[impersonal]
    pub hotel_vat_id: Option<String>,
    /// Whether the bank saves the card for later charges. The amount can be 0 only in that case.
    pub saves_card: bool,
    /// The balance of the payer's bill after this payment, in minor units. It is 0 if the payment covers the
    /// full price of a hold or a change.
    pub remaining: i64,
    /// The booker's, for the receipt.
    #[personal(kept, erased = None)]
    pub invoice_address: Option<InvoiceAddress>,
    /// All rooms of the booking. They are held if the booking is lost.
    #[impersonal]
    pub booked: Vec<super::BookedRooms>,
}

impl Payable {
    /// The rooms in documents and mails.
    pub fn rooms_text(&self) -> String {
        rooms_text(self.rooms, &self.room_name)
    }
}

/// `Double room`, or `2 × Double room`.
pub fn rooms_text(rooms: u32, name: &str) -> String {
    if rooms == 1 { name.to_owned() } else { format!("{rooms} × {name}") }
}

/// Why a reservation cannot be paid.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Explain)]
pub enum NotPayable {
    #[refusal("refused-no-such-reservation", problem = NOT_FOUND)]
    NoSuchReservation,
    /// It has expired or was cancelled.
    #[refusal("refused-not-held")]
    NotHeld,
    /// Another payment is open.
    #[refusal("refused-payment-open")]
    PaymentOpen,
    /// The total is 0, so it was confirmed without a payment.
    #[refusal("refused-nothing-due")]
    NothingDue,
    /// Nothing is left to pay.
    #[refusal("refused-already-paid")]
    Paid,
    /// The amount is not positive, or not in the reservation's currency.
    #[refusal("refused-invalid-amount", currency, field = "amount", problem = UNPROCESSABLE)]
    InvalidAmount { currency: domain::Currency },
    /// The amount is not chargeable in its currency, exceeds `due`, or is a part payment when `in_full` is set.
    #[refusal(if *in_full, "refused-part-payment", amount = due, field = "amount", problem = UNPROCESSABLE)]
    #[refusal("refused-wrong-amount", amount = due, field = "amount", problem = UNPROCESSABLE)]
    WrongAmount { due: Money, in_full: bool },
    /// The amount is outside the bank's limits for cards: see [`domain::Currency::charge_limits`]. It can be
    /// paid at the hotel.
    #[refusal("refused-beyond-bank-limits", amount, field = "amount", problem = UNPROCESSABLE)]
    BeyondBankLimits { amount: Money },
    /// See [`domain::Hotel::cash_payments`].
    #[refusal("refused-cash-turned-off")]
    CashTurnedOff,
    /// See [`domain::Hotel::has_method`].
    #[refusal("refused-no-such-method")]
    NoSuchMethod,
    /// Credit cannot [move](crate::reservations::MoveCredit) to this booking.
    #[refusal("refused-not-for-credit")]
    NotForCredit,
}

impl NotPayable {
    /// Checks that staff can choose a method.
    ///
    /// # Errors
    /// [`Self::NoSuchMethod`] or [`Self::CashTurnedOff`].
    pub fn check_method(hotel: &domain::Hotel, method: domain::HotelMethod) -> Result<(), Self> {
        if !hotel.has_method(method) {
            return Err(Self::NoSuchMethod);
        }
        if method.is_cash() && !hotel.takes_cash() { Err(Self::CashTurnedOff) } else { Ok(()) }
    }
}
