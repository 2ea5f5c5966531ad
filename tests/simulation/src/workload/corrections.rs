//! Staff refunds payments, and puts mistakes right: by a void, a move of credit, a write-off or a reinstatement.

use contracts::payments::{CheckRefund, HotelMethod, RequestRefund, VoidPayment};
use contracts::reservations::{
    BeyondCredit, FolioItem, MoveCredit, PrepareRefund, Reinstate, Reservation, Status, WriteOff,
    WriteOffKind,
};
use domain::{Money, PaymentId};
use payments::Payments;
use reservations::Reservations;

use crate::Violation;
use crate::workload::fixtures::administrator;
use crate::world::World;

impl World {
    /// The steps of a refund by staff. The part beyond the credit is mostly goodwill.
    pub fn refund(
        &mut self,
        payment: PaymentId,
        amount: Option<i64>,
        lines: Vec<u32>,
    ) -> Result<(), Violation> {
        let check = CheckRefund { payment, amount, method: None, expect: None };
        let Ok(found) = self.call::<Payments, _>(&administrator(), check)? else { return Ok(()) };
        let choice = if self.rng.chance(15) { BeyondCredit::DueAgain } else { BeyondCredit::Discount };
        let prepare = PrepareRefund {
            reservation: found.reservation,
            payment,
            amount,
            left: found.left,
            others: found.others.clone(),
            method: None,
            beyond_credit: self.rng.chance(90).then_some(choice),
            lines,
            reason: None,
            allows_overdraft: false,
        };
        let amount = if found.is_booked {
            let Ok(prepared) = self.call::<Reservations, _>(&administrator(), prepare)? else {
                return Ok(());
            };
            Some(prepared.amount)
        } else {
            amount
        };
        let request =
            RequestRefund { payment, amount, reason: "the noise".into(), method: None, expect: Some(found) };
        self.call::<Payments, _>(&administrator(), request).map(drop)
    }

    /// Staff corrects one of the first few reservations that it looks at.
    pub fn put_right(&mut self) -> Result<(), Violation> {
        for _ in 0..3 {
            let Some((id, _)) = self.some_reservation() else { break };
            let found = self.reservation(id)?;
            let by_hand = found.accepted_payments().filter(|paid| !paid.is_at_bank()).map(|paid| paid.id);
            let by_hand: Vec<_> = by_hand.collect();
            if found.status() == Status::Cancelled && self.rng.chance(70) {
                let request = Reinstate { reservation: id, reason: None, expect: Some(found.version) };
                return self.call::<Reservations, _>(&administrator(), request).map(drop);
            }
            if let Some(&payment) =
                by_hand.last().filter(|_| found.totals().credit > 0 && self.rng.chance(50))
                && let Some((to, _)) = self.some_reservation()
            {
                let request = MoveCredit { reservation: id, payment, amount: None, to };
                return self.call::<Reservations, _>(&administrator(), request).map(drop);
            }
            if let Some(payment) = self.rng.pick(&by_hand).copied().filter(|_| self.rng.chance(70)) {
                return self.void(payment);
            }
            if found.was_confirmed() && found.balance() != 0 {
                return self.write_off(&found);
            }
        }
        Ok(())
    }

    fn void(&mut self, payment: PaymentId) -> Result<(), Violation> {
        let replace_with = self.rng.pick(&HotelMethod::BUILT_IN).copied().filter(|_| self.rng.chance(50));
        let request =
            VoidPayment { payment, reason: "The wrong button".to_owned(), replace_with, expect: None };
        self.call::<Payments, _>(&administrator(), request).map(drop)
    }

    /// A write-off changes neither the charges nor the money.
    fn write_off(&mut self, found: &Reservation) -> Result<(), Violation> {
        let request = WriteOff {
            reservation: found.id,
            amount: Money::new(self.rng.between(1, found.balance().abs().max(2)), found.currency),
            kind: WriteOffKind::ALL[self.rng.below(WriteOffKind::ALL.len())],
            reason: None,
            payer: self.some_paying_guest(found),
            expect: Some(found.version),
        };
        let Ok(posted) = self.call::<Reservations, _>(&administrator(), request)? else { return Ok(()) };
        let sums = |of: &Reservation| (of.folio.sum(FolioItem::is_charge), money_left(of));
        let (before, after) = (sums(found), sums(&posted.reservation));
        if before == after {
            Ok(())
        } else {
            Err(format!("{}: a write-off has changed {before:?} to {after:?}", found.id))
        }
    }
}

/// The part of each payment that the hotel keeps.
pub fn money_left(reservation: &Reservation) -> Vec<(PaymentId, i64)> {
    reservation.billing.payments.iter().map(|payment| (payment.id, payment.left())).collect()
}
