//! The effect of stay changes on a reservation's payments.
//!
//! Each charge has a payment of its own: the first one that of the reservation, further ones those of changes that cost more. The
//! reservation itself shows the amount paid for its current stay. This excludes amounts that changes have returned, and
//! amounts that the hotel kept when the stay became cheaper:
//!
//! charges = paid + returned by changes + kept by changes

use contracts::reservations::{AdmissionId, PaymentState, Refund, RefundStatus, Reservation, StayChange};
use domain::{PaymentId, ReservationId};
use serde::{Deserialize, Serialize};

/// All amounts are in minor units.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Changes {
    /// In the order of their payments; empty before the first change of a paid reservation.
    pub charges: Vec<Charge>,
    /// The amount that changes have returned to the guest.
    pub returned: i64,
    /// The amount that the hotel kept when the stay became cheaper.
    pub kept: i64,
    /// The amount due at the hotel because the hotel raised the price of the stay.
    pub due_at_hotel: i64,
    /// The number of the latest change.
    pub number: u8,
    /// The change that waits for its payment.
    pub pending: Option<PendingChange>,
    /// The latest change that took effect.
    pub latest: Option<StayChange>,
    /// The latest payment of `due_at_hotel`, until it has succeeded.
    pub payment_at_hotel: Option<PaymentId>,
    /// The total before the changes that the guest has made since the hotel's last one.
    pub agreed_total: Option<i64>,
}

/// The amount of one payment.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Charge {
    pub payment: PaymentId,
    /// The id under which it was paid.
    pub paid_as: ReservationId,
    pub captured: i64,
    /// The total of this payment that the guest was promised back.
    pub promised: i64,
    /// The sums of the payment's refunds, as payments has reported them.
    pub refunded: i64,
    pub pending: i64,
    pub failed: i64,
}

impl Charge {
    /// A payment of which nothing was given back yet.
    pub fn new(payment: PaymentId, paid_as: ReservationId, captured: i64) -> Self {
        Self { payment, paid_as, captured, promised: 0, refunded: 0, pending: 0, failed: 0 }
    }

    /// The amount refunded or to be refunded. Staff can refund more than was promised.
    fn given_back(&self) -> i64 {
        self.promised.max(self.refunded + self.pending + self.failed)
    }
}

/// A change that waits for its payment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PendingChange {
    pub change: StayChange,
    /// Whether its payment has already extended the time, which happens once.
    pub extended: bool,
    /// The owner and the admission of the additional rooms.
    pub admission: Option<(String, AdmissionId)>,
}

impl Changes {
    /// Enters the payment of the reservation itself, with its first change.
    pub fn begin(&mut self, reservation: &Reservation) {
        let PaymentState::Paid { payment, amount } = reservation.payment else { return };
        if self.charges.is_empty() {
            let of = |status| reservation.refund.filter(|refund| refund.status == status);
            self.charges.push(Charge {
                payment,
                paid_as: reservation.id,
                captured: amount,
                promised: 0,
                refunded: reservation.refunded,
                pending: of(RefundStatus::Pending).map_or(0, |refund| refund.amount),
                failed: of(RefundStatus::Failed).map_or(0, |refund| refund.amount),
            });
        }
    }

    /// Promises the guest a further amount, of the latest charges first. Returns the charges whose promise has grown.
    pub fn promise(&mut self, amount: i64) -> Vec<Charge> {
        let (mut left, mut grown) = (amount, Vec::new());
        for charge in self.charges.iter_mut().rev() {
            let before = charge.given_back();
            let more = left.min(charge.captured - before);
            if more > 0 {
                charge.promised = before + more;
                left -= more;
                grown.push(*charge);
            }
        }
        grown
    }

    /// The guest's total payments, less past and pending refunds.
    pub fn balance(&self) -> i64 {
        self.charges.iter().map(|charge| charge.captured - charge.given_back()).sum()
    }

    /// The most that can still be refunded, also before the first change.
    pub fn refundable(&self, reservation: &Reservation) -> i64 {
        let mut begun = Self { charges: self.charges.clone(), ..Self::default() };
        begun.begin(reservation);
        begun.balance()
    }

    /// The amount refunded for the current stay: by staff, or because the reservation ended.
    pub fn refunded(&self) -> i64 {
        (self.charges.iter().map(Charge::given_back).sum::<i64>() - self.returned).max(0)
    }

    /// The state of all refunds: a failure first, then pending refunds, then completed ones.
    pub fn refund(&self) -> Option<Refund> {
        let sum = |of: fn(&Charge) -> i64| self.charges.iter().map(of).sum::<i64>();
        let failed = sum(|charge| charge.failed);
        let open = sum(|charge| charge.pending.max(charge.promised - charge.refunded - charge.failed));
        let (amount, status) = if failed > 0 {
            (failed, RefundStatus::Failed)
        } else if open > 0 {
            (open, RefundStatus::Pending)
        } else {
            (sum(|charge| charge.refunded), RefundStatus::Succeeded)
        };
        (amount > 0).then_some(Refund { amount, status })
    }

    /// Takes over the sums of a payment's refunds. Returns `false` if the payment is not one of the reservation's charges.
    pub fn report(&mut self, payment: PaymentId, refunded: i64, pending: i64, failed: i64) -> bool {
        let Some(charge) = self.charges.iter_mut().find(|charge| charge.payment == payment) else {
            return false;
        };
        *charge = Charge { refunded, pending, failed, ..*charge };
        true
    }

    /// Shows the sums of refunds in the reservation.
    pub fn show(&self, reservation: &mut Reservation) {
        reservation.refunded = self.refunded();
        reservation.refund = self.refund();
    }
}
