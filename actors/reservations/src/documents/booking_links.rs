//! Links to a guest's booking, and whether documents about it are marked as a test.

use contracts::reservations::{BookingLink, booking_path};
use domain::{Hotel, HotelId, ReservationId};
use token::MacKey;

/// Builds the links in mails and documents.
#[derive(Debug, Clone)]
pub struct BookingLinks {
    /// The configured public address, such as `https://auberge.example`. It never comes from a request.
    pub public_url: String,
    /// `cluster_key.booking_link_mac("booking-link")`.
    pub key: MacKey,
    /// Whether the bank is the sandbox bank. If so, every page, mail and document is marked TEST.
    pub sandbox: bool,
}

impl BookingLinks {
    /// A reservation's secret link. Its bearer can view and cancel the reservation, so it is given only to
    /// callers who already may: see [`contracts::reservations::GetGuestContact`].
    pub fn secret_link(&self, link: BookingLink) -> String {
        format!("{}{}", self.root(), link.path(&tag(&self.key, link)))
    }

    /// The secret link to the page where the guest reviews the stay.
    pub fn review_link(&self, link: BookingLink) -> String {
        format!("{}{}", self.root(), link.review_path(&tag(&self.key, link)))
    }

    /// The secret link to the online check-in.
    pub fn registration_link(&self, link: BookingLink) -> String {
        format!("{}{}/check-in?key={}", self.root(), booking_path(link.reservation), tag(&self.key, link))
    }

    /// The hosted payment page of a hold. Its bearer can pay for the hold, and do nothing else.
    pub fn payment_page(&self, link: BookingLink) -> String {
        let tag = self.key.tag(&link.payment_parts().each_ref().map(String::as_str));
        format!("{}{}", self.root(), link.payment_path(&tag))
    }

    /// [`Self::secret_link`] without the secret, for callers who sign in.
    pub fn plain_link(&self, reservation: ReservationId) -> String {
        format!("{}{}", self.root(), booking_path(reservation))
    }

    /// The reservation at the front desk.
    pub fn staff_link(&self, hotel: HotelId, reservation: ReservationId) -> String {
        format!("{}/desk/{hotel}{}", self.root(), booking_path(reservation))
    }

    /// Whether documents about this hotel are marked TEST.
    pub fn is_test(&self, hotel: &Hotel, reservation: &contracts::reservations::Reservation) -> bool {
        self.sandbox || hotel.demo || reservation.origin.test_bank.is_some()
    }

    /// The host of the public address, for message ids and calendar UIDs.
    pub fn host(&self) -> &str {
        let host = self.root().split_once("://").map_or(self.root(), |(_, rest)| rest);
        let host = host.split(['/', ':']).next().unwrap_or_default();
        if host.is_empty() { "localhost" } else { host }
    }

    pub fn root(&self) -> &str {
        self.public_url.trim_end_matches('/')
    }
}

/// The tag in the URL of a link.
fn tag(key: &MacKey, link: BookingLink) -> String {
    key.tag(&link.parts().each_ref().map(String::as_str))
}

/// Whether `tag` is valid for this link.
pub(crate) fn verify(key: &MacKey, link: BookingLink, tag: &str) -> bool {
    key.verify(&link.parts().each_ref().map(String::as_str), tag)
}
