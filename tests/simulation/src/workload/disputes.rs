//! Refunds in the bank's dashboard, and disputes. They come at the end of a run, because the other invariants about money assume that
//! only the services move it.

use std::collections::BTreeMap;

use contracts::payments::RefundStatus;
use contracts::reservations::{GetBalances, LedgerAccount};
use domain::HotelId;
use payments::Payments;
use protocol::Principal;
use reservations::Reservations;

use super::fixtures::administrator;
use crate::Violation;
use crate::outside::bank::Intent;
use crate::world::World;

impl World {
    /// Refunds and disputes some charges, and then decides the disputes.
    pub(crate) fn act_at_bank(&mut self) -> Result<(), Violation> {
        let mut disputes = Vec::new();
        for intent in self.bank.succeeded().iter().filter(|intent| intent.received > 0) {
            let id = ("payment_intent", intent.id.clone());
            // Refunds that staff has paid out count too.
            let refunds = self.payment(intent.payment)?.refunds;
            let made = refunds.iter().filter(|refund| refund.status != RefundStatus::Failed);
            let half = (intent.received - made.map(|refund| refund.amount.amount).sum::<i64>()) / 2;
            if self.rng.chance(40) && half > 0 {
                self.bank.act("/v1/refunds", &[id.clone(), ("amount", half.to_string())]);
            }
            if self.rng.chance(40) && intent.received == intent.amount {
                let is_inquiry = ("inquiry", self.rng.chance(25).to_string());
                let dispute = self.bank.act("/_sandbox/disputes", &[id, is_inquiry]);
                disputes.extend(dispute["id"].as_str().map(str::to_owned));
            }
        }
        self.follow_bank()?;
        for dispute in disputes {
            let evidence = if self.rng.chance(50) { "winning_evidence" } else { "losing_evidence" };
            let form = [("evidence[uncategorized_text]", evidence.to_owned())];
            self.bank.act(&format!("/v1/disputes/{dispute}"), &form);
        }
        self.follow_bank()
    }

    /// Delivers all events, in any order and some twice, and compares the books with the bank.
    fn follow_bank(&mut self) -> Result<(), Violation> {
        while let Some(event) = self.bank.some_event(&mut self.rng) {
            self.call::<Payments, _>(&Principal::service("payments"), event).map(drop)?;
        }
        // The outboxes are read one after the other, so a message can be between two of them.
        self.settle()?;
        self.settle()?;
        self.check()?;
        self.card_clearing_equals_the_bank()
    }

    /// For the payments that reservations have, card clearing equals the bank's charges less its refunds and disputes.
    fn card_clearing_equals_the_bank(&mut self) -> Result<(), Violation> {
        let mut of_hotels: BTreeMap<HotelId, Vec<Intent>> = BTreeMap::new();
        for intent in self.bank.succeeded() {
            let found = self.reservation(intent.reservation)?;
            if found.billing.payments.iter().any(|payment| payment.id == intent.payment) {
                of_hotels.entry(found.hotel).or_default().push(intent);
            }
        }
        for (hotel, intents) in of_hotels {
            let request =
                GetBalances { hotel, date: domain::Date(100_000), ledger: None, after: None, limit: 1 };
            let balances = self.call::<Reservations, _>(&administrator(), request)?;
            let balances = balances.map_err(|refused| format!("{hotel}: {refused:?}"))?;
            let clearing = balances.accounts.iter().filter(|one| one.account == LedgerAccount::CardClearing);
            let clearing: i64 = clearing.map(|one| one.amount).sum();
            let mut at_bank = 0;
            for intent in intents.iter().filter(|intent| intent.currency == balances.books.currency.code()) {
                let made = intent.refunds.iter().filter(|refund| refund.status != RefundStatus::Failed);
                let refunded: i64 = made.map(|refund| refund.amount).sum();
                at_bank += intent.received - refunded - self.bank.withdrawn(intent);
            }
            if clearing != at_bank {
                return Err(format!(
                    "{hotel}: card clearing is {clearing}, and the bank has {at_bank}: {intents:?}"
                ));
            }
        }
        Ok(())
    }
}
