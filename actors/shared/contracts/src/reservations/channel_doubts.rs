//! The decision of staff about a booking that was not understood.

use domain::Money;
use domain::pricing::allocate;
use protocol::codec;
use serde::Serialize;

use super::channel_booking::{
    Acceptance, ChannelAmounts, ChannelBooking, ChannelPayment, ChannelStatus, Doubt, DoubtKind,
    IncludedCharge, TOURIST_TAX_NAME,
};

impl ChannelBooking {
    /// Its amounts as they were read.
    pub fn amounts(&self) -> ChannelAmounts {
        let total = sum(self.stays.iter().map(|stay| stay.total));
        let collects_all = self.payment == ChannelPayment::AtChannel && !self.has_ended();
        ChannelAmounts {
            total,
            tourist_tax: sum(self.included.iter().filter(|one| one.is_tourist_tax).map(|one| one.amount)),
            collected: self.collected.or(total.filter(|_| collects_all)),
            paid: self.paid,
            cancellation_fee: self.cancellation_fee,
            commission: self.commission,
        }
    }

    /// Accepts its doubts, with the `entered` amounts in place of those that were read.
    pub fn acceptance(&self, entered: &ChannelAmounts) -> Acceptance {
        let doubts = self.doubts.iter().map(checksum).collect();
        Acceptance { doubts, entered: *entered, basis: self.basis() }
    }

    /// Removes its doubts if `acceptance` answers all of them. An unknown status then counts as confirmed.
    pub fn accept(&mut self, acceptance: &Acceptance) {
        let entered = &acceptance.entered;
        let is_answered = self.doubts.iter().all(|doubt| acceptance.doubts.contains(&checksum(doubt)))
            && (*entered == ChannelAmounts::default() || acceptance.basis == self.basis());
        if self.doubts.is_empty() || !is_answered {
            return;
        }
        if self.status == ChannelStatus::Requested && !self.is_request() {
            self.status = ChannelStatus::Confirmed;
        }
        self.doubts.clear();
        if let Some(total) = entered.total {
            let weights: Vec<_> = self.stays.iter().map(|stay| stay.total.amount.max(0)).collect();
            let shares = allocate(total.amount, &weights, total.currency.rounding_increment());
            for (stay, share) in self.stays.iter_mut().zip(shares) {
                stay.total = Money::new(share, total.currency);
            }
        }
        if let Some(amount) = entered.tourist_tax {
            self.included.retain(|one| !one.is_tourist_tax);
            self.included.push(IncludedCharge {
                is_tourist_tax: true,
                name: TOURIST_TAX_NAME.into(),
                amount,
            });
        }
        self.collected = entered.collected.or(self.collected);
        self.paid = entered.paid.or(self.paid);
        self.cancellation_fee = entered.cancellation_fee.or(self.cancellation_fee);
        self.commission = entered.commission.or(self.commission);
    }

    /// Doubts a fee that contradicts the reservation. The stored message lacks this doubt, so an `acceptance` of the same amounts
    /// answers it.
    pub fn doubt_fee(&mut self, acceptance: Option<&mut Acceptance>) {
        let doubt = Doubt { kind: DoubtKind::Figure, field: String::new(), value: String::new() };
        if let Some(acceptance) = acceptance.filter(|one| one.basis == self.basis()) {
            acceptance.doubts.push(checksum(&doubt));
        }
        self.doubts.push(doubt);
    }

    fn basis(&self) -> u32 {
        let dates: Vec<_> = self.stays.iter().map(|stay| (stay.check_in, stay.check_out)).collect();
        checksum(&(self.amounts(), self.status, dates))
    }
}

/// The sum in the currency of the first amount.
pub(super) fn sum(amounts: impl Iterator<Item = Money>) -> Option<Money> {
    amounts.reduce(|sum, next| Money::new(sum.amount.saturating_add(next.amount), sum.currency))
}

fn checksum<T: Serialize>(value: &T) -> u32 {
    codec::hash128(&[&codec::encode(value)]) as u32
}
