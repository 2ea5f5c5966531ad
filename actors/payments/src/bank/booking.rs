//! Booking details in an intent's metadata. After a data loss, they are the only record of a charge's
//! purpose.
//!
//! The guest's name and email address are sealed, because an erasure does not reach the bank.

use std::collections::BTreeMap;

use contracts::payments::Payable;
use domain::{Date, HotelId};
use protocol::Timestamp;
use token::Seal;

/// The longest value of metadata that the bank accepts, in characters.
const VALUE_CHARS_MAX: usize = 500;

/// The stay that a payment is for, and its guest. Names and a language that are not known are empty.
pub(crate) struct Booking {
    pub hotel: HotelId,
    pub hotel_name: String,
    pub check_in: Date,
    pub check_out: Date,
    pub guest_name: String,
    pub guest_email: Option<String>,
    pub guest_language: String,
}

impl From<Payable> for Booking {
    fn from(payable: Payable) -> Self {
        let Payable {
            hotel, hotel_name, check_in, check_out, guest_name, guest_email, guest_language, ..
        } = payable;
        Self { hotel, hotel_name, check_in, check_out, guest_name, guest_email, guest_language }
    }
}

impl Booking {
    /// The parameters of a request. A value that is too long is left out, so that it cannot prevent the payment.
    pub(super) fn to_metadata(&self, seal: Option<&Seal>) -> Vec<(&'static str, String)> {
        let sealed = |text: &str| seal.map(|seal| seal.seal(text, None)).unwrap_or_default();
        let mut form = vec![
            ("metadata[hotel]", self.hotel.to_string()),
            ("metadata[hotel_name]", self.hotel_name.clone()),
            ("metadata[check_in]", self.check_in.to_string()),
            ("metadata[check_out]", self.check_out.to_string()),
            ("metadata[guest_name]", sealed(&self.guest_name)),
            ("metadata[guest_email]", self.guest_email.as_deref().map(sealed).unwrap_or_default()),
            ("metadata[guest_language]", self.guest_language.clone()),
        ];
        form.retain(|(_, value)| (1..=VALUE_CHARS_MAX).contains(&value.chars().count()));
        form
    }

    pub(super) fn from_metadata(metadata: &BTreeMap<String, String>, seal: Option<&Seal>) -> Option<Self> {
        let plain = |name: &str| metadata.get(name).cloned().unwrap_or_default();
        // Sealed values do not expire, so any time will do.
        let opened =
            |name: &str| seal.and_then(|seal| seal.open::<String>(&plain(name), Timestamp::default()).ok());
        Some(Self {
            hotel: plain("hotel").parse().ok()?,
            hotel_name: plain("hotel_name"),
            check_in: plain("check_in").parse().ok()?,
            check_out: plain("check_out").parse().ok()?,
            guest_name: opened("guest_name").unwrap_or_default(),
            guest_email: opened("guest_email"),
            guest_language: plain("guest_language"),
        })
    }
}
