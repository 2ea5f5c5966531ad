//! The disputes of a stored payment.

use contracts::payments::{Dispute, DisputeState, DisputeStatus, DisputeSums};

use crate::state::Record;

impl Record {
    /// The dispute sums that are reported to `reservations`.
    pub fn dispute_sums(&self) -> DisputeSums {
        let sum = |is_wanted: fn(&Dispute) -> bool| {
            let wanted = self.disputes.iter().filter(|dispute| is_wanted(dispute));
            // Exchange rates can make a dispute larger than its payment. The excess is a bank charge, like
            // the fees.
            wanted.map(|dispute| dispute.state.amount.amount.min(self.captured)).fold(0, i64::saturating_add)
        };
        let withheld = sum(|dispute| dispute.is_withdrawn && dispute.state.status.is_open());
        let lost = sum(|dispute| dispute.state.status == DisputeStatus::Lost);
        DisputeSums {
            withheld: withheld.saturating_add(self.imported_disputes.withheld),
            lost: lost.saturating_add(self.imported_disputes.lost),
            blocks_refunds: self.is_disputed(),
            current: self
                .disputes
                .iter()
                .rev()
                .map(|dispute| dispute.state)
                .min_by_key(DisputeState::urgency),
        }
    }

    /// Whether an open dispute blocks refunds.
    pub fn is_disputed(&self) -> bool {
        self.disputes.iter().any(|dispute| dispute.state.blocks_refunds())
    }

    /// The amount returned to the cardholder through lost disputes, in minor units.
    pub fn charged_back(&self) -> i64 {
        self.dispute_sums().lost
    }
}
