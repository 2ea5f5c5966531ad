//! Who may read payments.

use contracts::reservations::{BookingLink, Owner};
use contracts::{hotels_of, may_at_all_hotels, scope, staff_may};
use domain::HotelId;
use protocol::{Personal, Principal};

use crate::state::Record;

/// Whether the caller has `scope` at `hotel`, or at all hotels if `hotel` is `None`.
pub(crate) fn may(caller: &Principal, hotel: Option<HotelId>, scope: &str) -> bool {
    hotel.map_or_else(|| may_at_all_hotels(caller, scope), |hotel| staff_may(caller, hotel, scope))
}

/// Whether the caller may read the payments of at least one hotel.
pub(crate) fn reads_a_hotel(caller: &Principal) -> bool {
    may(caller, None, scope::PAYMENTS_READ) || !hotels_of(caller, scope::PAYMENTS_READ).is_empty()
}

/// Whether the caller is staff without permission to read this hotel's payments. False for guests and
/// partners, who are shown their own payments instead.
pub(crate) fn is_other_hotel(caller: &Principal, hotel: HotelId) -> bool {
    let books = caller.has_scope(scope::PAYMENTS_WRITE) || caller.has_scope(scope::RESERVATIONS_WRITE);
    let is_staff = contracts::role_at(caller, hotel).is_some() || (!books && !caller.resources.is_empty());
    is_staff && !may(caller, Some(hotel), scope::PAYMENTS_READ)
}

impl Record {
    /// Whether `caller` may see the payment. It is visible to whoever started it, to callers with [full
    /// access](Self::is_read_in_full_by), and to the booker unless another guest paid.
    ///
    /// The booker is the reservation's owner or the bearer of its secret link, which the pages have already
    /// validated.
    pub fn is_visible_to(&self, caller: &Principal) -> bool {
        let is = |subject: &str| !caller.is_anonymous() && subject == caller.effective_subject();
        let is_booker = self.reservation_owner().is_some_and(is)
            || BookingLink::of_caller(caller).is_some_and(|link| link.reservation == self.reservation);
        is(&self.owner) || (is_booker && !self.is_of_other_guest()) || self.is_read_in_full_by(caller)
    }

    /// Whether `caller` may read its receipt and refund receipts. Another guest's documents reveal that guest's
    /// payments, so the booker cannot read them even after starting the payment.
    pub fn shows_documents_to(&self, caller: &Principal) -> bool {
        let is_private = self.is_of_other_guest() || self.is_withheld_from(caller);
        if is_private { self.is_read_in_full_by(caller) } else { self.is_visible_to(caller) }
    }

    /// Whether `caller` is a partner, and somebody else has paid. It then reads the state and the amounts, but neither the card nor
    /// the documents, which name the guest and the buyer. A charge of a saved card belongs to whoever has saved it.
    fn is_withheld_from(&self, caller: &Principal) -> bool {
        self.is_partner(caller) && self.owner != caller.effective_subject()
    }

    pub fn is_partner(&self, caller: &Principal) -> bool {
        matches!(Owner::of_subject(caller.effective_subject()), Some(Owner::Client(_)))
            && !self.is_read_in_full_by(caller)
    }

    /// Without the reason for a void, unless `caller` is staff, and without a card that is withheld. A partner gets none of staff's words.
    pub fn shown_to(mut self, caller: &Principal) -> Self {
        if self.is_voided() && !self.is_read_in_full_by(caller) {
            self.void_reason = Some(String::new());
        }
        if self.is_withheld_from(caller) {
            self.method = None;
        }
        if self.is_partner(caller) {
            self.refunds.erase();
        }
        self
    }

    /// Whether `caller` has full access: hotel staff, administrators, and the services `payments` and
    /// `reservations` acting for themselves, which do their own access checks.
    fn is_read_in_full_by(&self, caller: &Principal) -> bool {
        let trusted =
            caller.on_behalf_of.is_none() && matches!(caller.as_service(), Some("payments" | "reservations"));
        trusted || may(caller, self.place(), scope::PAYMENTS_READ)
    }

    /// The payment's hotel. For a payment owned by the hotel, it is known even before `reservations` has
    /// returned it.
    fn place(&self) -> Option<HotelId> {
        self.hotel().or(self.owner.parse().ok())
    }
}
