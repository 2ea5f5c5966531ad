//! Confirms a hold that has nothing to pay now. Visitors must first verify their email address, and can have
//! only a limited number of unpaid rooms.

use domain::ReservationId;
use protocol::{Request, Timestamp};
use serde::{Deserialize, Serialize};

use super::hold::OWNER_OR_STAFF;
use super::{Reservation, Status};

/// Confirms a hold if nothing else is outstanding. Otherwise the reservation in the reply is still held, and
/// [`Reservation::awaited`] gives the reason. A wrong code is not a refusal either, because the attempt has
/// to be counted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Reservation, on = self.reservation, access = OWNER_OR_STAFF)]
pub struct Confirm {
    pub reservation: ReservationId,
    /// The code from the guest's email. If a code is needed and this is `None`, one is emailed, at most once
    /// a minute.
    pub code: Option<EmailCode>,
    /// See [`super::Hold::has_verified_account`]. It is ignored if the hold's email address has changed.
    pub has_verified_account: bool,
    /// The deposit will be paid by bank transfer: see [`super::Deposit`]. Staff can allow this for any hold,
    /// and do so when they confirm an option.
    pub by_transfer: bool,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
}

/// A six-digit code that proves access to the guest's mailbox. It is valid for one hold, and grants no other
/// access.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize, derive_more::Display, derive_more::Debug)]
#[display("{_0:06}")]
#[debug("EmailCode")]
pub struct EmailCode(pub u32);

/// The text is not an [`EmailCode`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the code has six digits")]
pub struct NotAnEmailCode;

impl std::str::FromStr for EmailCode {
    type Err = NotAnEmailCode;

    /// Ignores spaces and hyphens, and reads the full-width digits of Japanese and the digits of Arabic keyboards.
    fn from_str(text: &str) -> Result<Self, NotAnEmailCode> {
        let digit = |letter: char| {
            ['0', '０', '٠', '۰']
                .into_iter()
                .find_map(|zero| u32::from(letter).checked_sub(zero.into()).filter(|digit| *digit < 10))
        };
        let digits: Option<Vec<_>> =
            text.chars().filter(|letter| !" \t\n\u{a0}\u{3000}-".contains(*letter)).map(digit).collect();
        let digits = digits.filter(|digits| digits.len() == 6).ok_or(NotAnEmailCode)?;
        Ok(Self(digits.into_iter().fold(0, |code, digit| code * 10 + digit)))
    }
}

/// The progress of a visitor's email verification.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EmailCheck {
    pub is_confirmed: bool,
    /// The code that was mailed to the present address. No response or page may show it.
    pub code: Option<EmailCode>,
    /// The number of wrong codes.
    pub failures: u8,
    /// The number of mails with a code.
    pub mails: u8,
    pub mailed_at: Option<Timestamp>,
}

impl EmailCheck {
    /// The maximum number of wrong codes per hold.
    pub const FAILURES_MAX: u8 = 5;
    /// The maximum number of code emails per hold.
    pub const MAILS_MAX: u8 = 3;

    /// Whether the hold can no longer be confirmed with a code. It can still be paid.
    pub const fn is_used_up(self) -> bool {
        self.failures >= Self::FAILURES_MAX || (self.code.is_none() && self.mails >= Self::MAILS_MAX)
    }
}

/// The limit of unpaid rooms that a hold has exceeded: see [`super::Settings`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum UnpaidLimit {
    /// Too many of the hotel's rooms are booked without a card, in all or from this network. This booking needs one as a guarantee.
    OfHotel,
    /// The guest has too many unpaid rooms or room nights at the hotel. This booking must be paid now.
    OfGuest,
}

/// The next step that a hold needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Awaited {
    /// A payment of [`Reservation::due_now`].
    Payment,
    /// A payment of 0, which saves the card.
    Card,
    /// [`Confirm`] with the code that was mailed.
    EmailCode,
    /// [`Confirm`].
    Confirmation,
}

impl Reservation {
    /// `None` unless it is held.
    pub fn awaited(&self) -> Option<Awaited> {
        (self.status() == Status::Held).then(|| {
            if self.due_now() > 0 {
                Awaited::Payment
            } else if self.dues.card.is_none() && self.needs_card() {
                Awaited::Card
            } else if self.booker.email_check.code.is_some()
                || (self.booker.email_check.is_used_up() && !self.booker.email_check.is_confirmed)
            {
                Awaited::EmailCode
            } else {
                Awaited::Confirmation
            }
        })
    }

    /// Whether a hold needs a saved card, unless it is paid in full.
    pub fn needs_card(&self) -> bool {
        let is_asked = self.terms.unpaid_limit == Some(UnpaidLimit::OfHotel)
            || self.parts.iter().any(|part| part.payment.due.saves_card());
        is_asked && self.booked_total() > 0 && self.terms.deposit.is_none() && !self.is_billed_to_company()
    }
}
