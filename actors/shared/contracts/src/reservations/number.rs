//! Booking numbers: short enough to be said over the phone. With the guest's mail address, a number finds the booking.

use domain::ReservationId;
use protocol::{Access, Request, Route, codec};
use serde::{Deserialize, Serialize};

/// Digits and capital letters without 0, O, 1 and I, which are mistaken for one another.
const ALPHABET: &[u8; 32] = b"23456789ABCDEFGHJKLMNPQRSTUVWXYZ";

/// The number of characters without the check character.
const LENGTH: u32 = 7;

/// A [`BookingNumber`] as it is typed, with any spaces and dashes.
pub type TypedBookingNumber = input::Text<8, 20>;

/// A booking number: `K7QM-X3RN`. It is derived from the id, and the last character is a check character that
/// detects typing errors. Two bookings can have the same number, so it is always used with the guest's email
/// address.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct BookingNumber(pub u64);

/// The text is not a booking number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("not a booking number: it has 8 letters and digits, like K7QM-X3RN")]
pub struct NotABookingNumber;

impl From<ReservationId> for BookingNumber {
    fn from(id: ReservationId) -> Self {
        let hash = codec::hash128(&[b"booking number", &id.0.to_be_bytes()]);
        Self((hash >> (128 - 5 * LENGTH)) as u64)
    }
}

impl BookingNumber {
    /// The values of the characters, without the check character.
    fn digits(self) -> impl Iterator<Item = u8> {
        (0..LENGTH).rev().map(move |place| (self.0 >> (5 * place) & 31) as u8)
    }

    /// The sum of the characters, each multiplied by a different power of 2 in GF(32). It detects any single
    /// wrong character, and any swap of two characters.
    fn check_digit(self) -> u8 {
        self.digits().fold(0, |sum, digit| double(sum ^ digit))
    }
}

/// Multiplies by 2 in GF(32), modulo x⁵ + x² + 1.
const fn double(value: u8) -> u8 {
    let doubled = value << 1;
    if doubled & 32 == 0 { doubled } else { doubled ^ 0b10_0101 }
}

impl std::fmt::Display for BookingNumber {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        for (place, digit) in self.digits().chain([self.check_digit()]).enumerate() {
            let dash = if place == 4 { "-" } else { "" };
            write!(f, "{dash}{}", char::from(ALPHABET[usize::from(digit)]))?;
        }
        Ok(())
    }
}

impl std::str::FromStr for BookingNumber {
    type Err = NotABookingNumber;

    /// Spaces, dashes and small letters are accepted.
    fn from_str(text: &str) -> Result<Self, NotABookingNumber> {
        let typed = text.bytes().filter(|byte| !matches!(byte, b' ' | b'-'));
        let digits =
            typed.map(|byte| ALPHABET.iter().position(|letter| *letter == byte.to_ascii_uppercase()));
        let digits: Vec<usize> = digits.collect::<Option<_>>().ok_or(NotABookingNumber)?;
        let (check, digits) = digits.split_last().ok_or(NotABookingNumber)?;
        if digits.len() != LENGTH as usize {
            return Err(NotABookingNumber);
        }
        let number = Self(digits.iter().fold(0, |number, digit| number << 5 | *digit as u64));
        if usize::from(number.check_digit()) == *check { Ok(number) } else { Err(NotABookingNumber) }
    }
}

/// Finds the booking with this number whose guest has this mail address. Each shard looks for it.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Request, derive_more::Debug)]
#[request(reply = Option<ReservationId>, route = Route::AllShards, access = PAGES_AND_API)]
// Personal data is never logged.
#[debug("FindBooking")]
pub struct FindBooking {
    pub number: BookingNumber,
    pub email: String,
}

/// Mails the guest the valid link once more, at most once a minute.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), route = Route::Slot(self.reservation.slot()), access = PAGES_AND_API)]
pub struct MailLink {
    pub reservation: ReservationId,
}

/// These requests reveal nothing to the visitor who makes them: the only result is an email to the guest.
const PAGES_AND_API: Access = Access::services(&["ui", "reservations"]);
