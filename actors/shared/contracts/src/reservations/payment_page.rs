//! The hosted payment page for a hold. A partner sends its guest there, and so needs no card form of its own.
//!
//! The page's key is derived from the hold's valid [`BookingLink`] when a response is built, so it is never
//! stored, and expires with that link. Its tag differs from the link's, so it does not open the booking.

use super::{Awaited, BookingLink, Reservation};

/// The prefix of the page's paths.
pub const PAYMENT_PAGE: &str = "/pay/";

/// The maximum length of the return URL, in bytes.
const RETURN_URL_BYTES_MAX: usize = 2_048;

impl BookingLink {
    /// The data that the tag of the payment page authenticates.
    pub fn payment_parts(self) -> [String; 3] {
        let [reservation, number] = self.parts();
        ["pay".to_owned(), reservation, number]
    }

    /// The path of the payment page.
    pub fn payment_path(self, tag: &str) -> String {
        format!("{PAYMENT_PAGE}{}?key={}.{tag}", self.reservation, self.number)
    }
}

impl Reservation {
    /// Whether it is a hold that is waiting for a card, as payment or as a guarantee.
    pub fn awaits_card(&self) -> bool {
        matches!(self.awaited(), Some(Awaited::Payment | Awaited::Card))
    }
}

/// Whether a page may send a browser to this address: `http` or `https`, never a script.
pub fn is_web_url(url: &str) -> bool {
    (url.starts_with("https://") || url.starts_with("http://"))
        && url.len() <= RETURN_URL_BYTES_MAX
        && url.bytes().all(|byte| byte.is_ascii_graphic())
}
