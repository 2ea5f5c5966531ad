//! Payment schedules: how much of a stay is paid at booking, charged to a saved card later, or paid at the
//! hotel.

use domain::PaymentDue;
use domain::pricing::share;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use super::{FolioItem, Policy, Quote, Reservation, Status, TransferTerms, UnpaidLimit};

/// The [payment terms](domain::PaymentTerms) for identical rooms, applied to the dates of their stay.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PaymentSchedule {
    pub due: PaymentDue,
    /// The deposit, in percent of the total.
    pub percent: u8,
    /// When the balance is charged to the saved card. `None`: any balance is paid at the hotel.
    pub charge_at: Option<Timestamp>,
    /// `None`: the guest cannot choose to pay the deposit by transfer.
    pub transfer: Option<TransferTerms>,
}

/// An amount that the saved card will be charged.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ScheduledCharge {
    pub at: Timestamp,
    /// In minor units.
    pub amount: i64,
}

/// Stands for the time of booking, which is earlier than every scheduled charge.
pub(super) const BOOKING: Timestamp = Timestamp(i64::MIN);

impl PaymentSchedule {
    pub const AT_HOTEL: Self = Self { due: PaymentDue::AtHotel, percent: 0, charge_at: None, transfer: None };

    /// The schedule if no card is saved: a balance due on the day of arrival is then paid at the hotel.
    #[must_use]
    pub fn without_card(self, policy: &Policy) -> Self {
        let day_before = policy.guest_until.plus_secs(-86_400);
        Self { charge_at: self.charge_at.filter(|at| *at <= day_before), ..self }
    }

    /// Whether the deposit must be paid by transfer, because the server cannot take cards.
    pub fn needs_transfer(self) -> bool {
        self.transfer.is_some_and(|transfer| transfer.is_required)
    }

    fn percent_by(self, at: Timestamp) -> u8 {
        let is_whole = self.due == PaymentDue::Now || self.charge_at.is_some_and(|charge_at| charge_at <= at);
        if is_whole { 100 } else { self.percent.min(100) }
    }
}

impl Quote {
    /// The payment needed to confirm a booking, in minor units.
    ///
    /// A deposit is raised to the bank's minimum charge, or to the total if the balance would be below that
    /// minimum. A total below the minimum is paid at the hotel. For example, with a minimum of 0.50, a 10%
    /// deposit on 3.00 is 0.50, on 0.80 it is 0.80, and on 0.40 nothing is due now.
    pub fn due_now(&self) -> i64 {
        let (min, max) = self.currency.charge_limits().into_inner();
        let due = match self.due_by(BOOKING) {
            due if due == 0 || self.total < min => 0,
            due if self.total - due.max(min) < min => self.total,
            due => due.max(min),
        };
        due.min(max)
    }

    /// The amount due in advance, ignoring the bank's limits for cards, in minor units.
    pub fn deposit(&self) -> i64 {
        self.due_by(BOOKING)
    }

    /// The later charges to the saved card, earliest first. The rest of the total is paid at the hotel.
    pub fn scheduled_charges(&self) -> Vec<ScheduledCharge> {
        self.charges_after(self.due_now(), BOOKING)
    }

    /// Whether the card is saved, unless the total is paid at once.
    pub fn saves_card(&self) -> bool {
        self.parts().iter().any(|part| part.payment.due.saves_card() && !part.payment.needs_transfer())
    }

    fn charges_after(&self, mut paid: i64, now: Timestamp) -> Vec<ScheduledCharge> {
        let times = self.parts().iter().filter_map(|part| part.payment.charge_at).filter(|at| *at > now);
        let mut charges = Vec::new();
        for at in times.collect::<std::collections::BTreeSet<_>>() {
            let amount = self.due_by(at) - paid;
            if amount >= *self.currency.charge_limits().start() {
                charges.push(ScheduledCharge { at, amount });
                paid += amount;
            }
        }
        charges
    }

    /// The part of the total that is due by `at`. With mixed rooms, extras are due at the lowest percentage
    /// of any room.
    fn due_by(&self, at: Timestamp) -> i64 {
        let of_rooms = |part: &Self| share(part.total, part.payment.percent_by(at), self.currency);
        if self.combined.is_empty() {
            return of_rooms(self);
        }
        let least = self.combined.iter().map(|part| part.payment.percent_by(at)).min().unwrap_or(100);
        self.combined
            .iter()
            .map(of_rooms)
            .fold(share(self.extras_total(), least, self.currency), i64::saturating_add)
    }
}

impl Reservation {
    /// The payment needed to confirm a hold, in minor units. The guest may always pay the total instead.
    pub fn due_now(&self) -> i64 {
        if self.terms.deposit.is_some() { 0 } else { self.due_in_advance() }
    }

    /// The first payment of a hold, in minor units: [`Self::due_now`], or the deposit that is due by a date.
    pub fn due_in_advance(&self) -> i64 {
        match self.as_quote() {
            _ if self.is_billed_to_company() => 0,
            quote if self.terms.deposit.is_some() => quote.deposit(),
            quote if self.terms.unpaid_limit == Some(UnpaidLimit::OfGuest) => quote.total,
            quote => quote.due_now(),
        }
    }

    /// Whether a company pays its new nights and fees. The guest is then asked for neither a deposit nor a card.
    pub const fn is_billed_to_company(&self) -> bool {
        self.folio.routing.bills_rooms()
    }

    /// Whether its terms allow, or once allowed, the guest to pay later. Fees are then owed in full instead
    /// of being capped at the amount paid. False for portal and imported bookings, whose terms are unknown
    /// here.
    pub fn is_on_credit(&self) -> bool {
        let pays_later = self.parts.iter().any(|part| part.payment.due != PaymentDue::Now);
        (pays_later || self.terms.was_on_credit || self.terms.deposit.is_some())
            && self.origin.source.external_id().is_none()
    }

    /// Whether fees can exceed the payments: it is [on credit](Self::is_on_credit), or a company pays for nights.
    pub fn owes_fees_in_full(&self) -> bool {
        let of_nights = FolioItem::is_in_room_price;
        self.is_on_credit() || self.folio.sum(of_nights) != self.folio.sum_of_guests(of_nights)
    }

    /// The maximum fee for a cancellation or change, in minor units.
    pub fn fee_max(&self) -> i64 {
        let paid = self.totals().fee_max;
        if self.owes_fees_in_full() { paid.max(self.fee_quote().fee_base()) } else { paid }
    }

    /// The unpaid amount that is due by `now` under the schedule, including fees, in minor units.
    pub fn overdue_at(&self, now: Timestamp) -> i64 {
        let due = (self.totals().due_for_stay - self.due_on_account()).max(0);
        match self.status() {
            Status::Held | Status::Expired => 0,
            Status::CheckedOut | Status::Cancelled | Status::NoShow => due,
            Status::Confirmed | Status::CheckedIn => {
                (self.standing_quote().due_by(now) - self.paid_for_total()).clamp(0, due)
            }
        }
    }

    /// The charges of the saved card after `now`. Without a card, the guest gets a payment link at these times.
    pub fn scheduled_charges(&self, now: Timestamp) -> Vec<ScheduledCharge> {
        match self.status() {
            Status::Held if !self.is_billed_to_company() => {
                self.as_quote().charges_after(self.due_in_advance(), BOOKING)
            }
            Status::Confirmed | Status::CheckedIn if self.is_on_credit() => {
                let mut charges =
                    self.standing_quote().charges_after(self.paid_for_total() + self.overdue_at(now), now);
                let not_scheduled = self.overdue_at(now).max(self.folio.left_to_staff);
                let mut left = self.totals().due_for_stay - self.due_on_account() - not_scheduled;
                charges.retain_mut(|charge| {
                    charge.amount = charge.amount.min(left);
                    left -= charge.amount;
                    charge.amount > 0
                });
                charges
            }
            _ => Vec::new(),
        }
    }

    /// The paid part of the total. Payments cover fees first, so this is negative while a fee is unpaid.
    fn paid_for_total(&self) -> i64 {
        self.folio.sum(FolioItem::is_in_total) - self.totals().due_for_stay
    }
}
