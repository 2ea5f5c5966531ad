//! Links from a list to the records that it names.

use contracts::reservations::{BookingNumber, Origin};
use domain::ReservationId;
use serde::Serialize;

use super::Desk;
use crate::kit::{Locale, text};

#[derive(Serialize)]
pub(in crate::desk) struct Link {
    pub href: String,
    pub text: String,
}

impl Link {
    /// Its text is the booking's number.
    pub fn to_booking(desk: &Desk, id: ReservationId) -> Self {
        Self { href: desk.href(&format!("/bookings/{id}")), text: BookingNumber::from(id).to_string() }
    }

    /// To the booking, the company or the sale that an entry of the books comes from.
    pub fn to_origin(locale: Locale, desk: &Desk, origin: Origin) -> Option<Self> {
        let (path, text) = match origin {
            Origin::Reservation(id) => return Some(Self::to_booking(desk, id)),
            Origin::CompanyPayment(id, _) => (format!("/companies/{id}"), text!(locale, "desk-company")),
            Origin::Sale(number) => (
                format!("/sales/{number}"),
                text!(locale, "desk-sale-with-number", number = number.to_string()),
            ),
            Origin::Invoice(_) | Origin::CashBook(_) => return None,
        };
        Some(Self { href: desk.href(&path), text })
    }
}
