//! The steps that compare the bank's lists with this service and `reservations`. A failure on one object does
//! not stop the rest of its page from being processed.

use std::collections::BTreeMap;

use contracts::payments::{
    BankReport, BankReported, EnterIntent, EnterRecoveryRecord, EnterSavedCard, FoundRefund, IntentState,
    Pass, Payable, Recorded, RecoveryRecord,
};
use contracts::privacy::AddressHash;
use contracts::reservations::{
    self, BookingState, GetBookingStates, GetReceiptDetails, Reservations, Status,
};
use domain::{PaymentId, ReservationId};
use group::Failure;
use protocol::Timestamp;

use super::{Reconciliation, TIMEOUT, Why};
use crate::bank::{BankError, OwnIntent};

/// The shortest retention of a hold. The unknown payment of a younger intent was lost, and a pass restores those in their order.
const DELETED_AFTER_SECS_MIN: i64 = 24 * 3600;

impl Reconciliation<'_> {
    pub(super) async fn compare_intents(&self, intents: Vec<OwnIntent>) -> Result<(), Why> {
        // Oldest first, so that receipts get their numbers in the order of the payments.
        let live = intents.into_iter().rev().filter_map(|own| {
            let charged = own.snapshot.state == IntentState::Succeeded;
            let ended = matches!(own.snapshot.state, IntentState::Failed { .. } | IntentState::Canceled);
            let object =
                Recorded::Intent { payment: own.payment, intent: own.snapshot.intent.clone(), charged };
            (!ended).then_some((object, own))
        });
        let mut result = Ok(());
        for (_, own) in self.not_recorded(live.collect()).await? {
            result = self.enter(&own).await.and(result);
        }
        result
    }

    /// Restores a charge, unless its shard already has it.
    pub async fn enter(&self, own: &OwnIntent) -> Result<(), Why> {
        tracing::warn!(payment = %own.payment, reservation = %own.reservation, "the bank has a payment that may be missing here: it is entered again");
        self.call(self.fetch(own).await?).await
    }

    /// Restores a charge that no pass would find, because the bank lists by creation time: an intent that was declined on 1 March, and
    /// deleted here on the 31st, can still be charged in April.
    pub async fn find_charge(&self, payment: PaymentId, intent: &str) -> Result<(), Why> {
        let is_late_charge = |own: &OwnIntent| {
            own.payment == payment
                && own.snapshot.state == IntentState::Succeeded
                && own.created_at.plus_secs(DELETED_AFTER_SECS_MIN) <= self.now
        };
        match self.bank.retrieve_own(intent).await {
            Ok(Some(own)) if is_late_charge(&own) => self.enter(&own).await,
            Err(BankError::Unavailable { why, .. }) => Err(why),
            Ok(_) | Err(_) => Ok(()),
        }
    }

    pub(super) async fn compare_saved_cards(
        &self,
        mut intents: Vec<OwnIntent>,
        pass: &Pass,
    ) -> Result<(), Why> {
        intents.retain(|own| own.snapshot.state == IntentState::Succeeded);
        let object = |own: &OwnIntent| Recorded::SavedCard {
            payment: own.payment,
            intent: own.snapshot.intent.clone(),
        };
        let missing = self.not_recorded(intents.iter().map(|own| (object(own), ())).collect()).await?;
        let is_missing = |own: &OwnIntent| missing.contains(&(object(own), ()));
        // When catching up, check recorded cards too: `reservations` alone may have been rolled back.
        intents.retain(|own| is_missing(own) || (pass.catches_up && own.created_at <= pass.until));
        let mut result = Ok(());
        for (own, state) in self.with_states(intents, |own| (own.reservation, own.payment)).await? {
            let is_booking_lost = state.is_none_or(|state| was_maybe_confirmed(state, pass.from));
            if is_booking_lost || is_missing(&own) {
                result = self.enter_saved_card(&own, is_booking_lost).await.and(result);
            }
        }
        result
    }

    async fn enter_saved_card(&self, own: &OwnIntent, is_booking_lost: bool) -> Result<(), Why> {
        self.call(EnterSavedCard { found: self.fetch(own).await?, is_booking_lost }).await
    }

    pub(super) async fn compare_refunds(&self, refunds: Vec<(PaymentId, FoundRefund)>) -> Result<(), Why> {
        let refunds = self.of_own_payments(refunds, |refund| refund.0, |_, _| true).await?;
        let own = refunds.into_iter().rev();
        let own = own.map(|(payment, listed)| (Recorded::Refund { payment, refund: listed.refund }, listed));
        let mut lost: BTreeMap<PaymentId, Vec<FoundRefund>> = BTreeMap::new();
        for (object, refund) in self.not_recorded(own.collect()).await? {
            lost.entry(object.payment()).or_default().push(refund);
        }
        let mut result = Ok(());
        for (payment, refunds) in lost {
            tracing::warn!(%payment, "the bank has refunds that are missing here: they are entered");
            let report = BankReport::RefundsFound { refunds, instead_of: None };
            result = self.call(BankReported { payment, report }).await.and(result);
        }
        result
    }

    pub(super) async fn compare_recovery_records(&self, records: Vec<RecoveryRecord>) -> Result<(), Why> {
        let own = self.of_own_payments(
            records,
            |record| record.payment,
            |record, payment| record.reservation == payment.reservation,
        );
        let mut records = own.await?;
        records.reverse();
        let mut result = Ok(());
        for (record, state) in
            self.with_states(records, |record| (record.reservation, record.payment)).await?
        {
            if state.is_none_or(|state| state.lacks(record.kind)) {
                tracing::warn!(reservation = %record.reservation, "the bank has the recovery record of a cancellation or a change that is missing here");
                result = self.call(EnterRecoveryRecord { record }).await.and(result);
            }
        }
        result
    }

    /// Retrieves the intent again, since the list may be stale, and adds the details for its receipt.
    async fn fetch(&self, own: &OwnIntent) -> Result<EnterIntent, Why> {
        let OwnIntent { payment, reservation, created_at, .. } = *own;
        let (intent, booking) = self.bank.retrieve_with_booking(&own.snapshot.intent).await?;
        let account = self.bank.account().cloned();
        let hotel =
            account.as_ref().map(|account| account.0).or(booking.as_ref().map(|booking| booking.hotel));
        let booked = booking.as_ref().map(|booking| booking.booked.clone()).unwrap_or_default();
        let address = booking.and_then(|booking| booking.guest_email).as_deref().map(AddressHash::of);
        let payable =
            self.receipt_details(GetReceiptDetails { reservation, payment, amount: intent.amount }).await?;
        Ok(EnterIntent {
            payment,
            reservation,
            intent,
            mode: self.bank.mode(),
            payable,
            created_at,
            hotel,
            address,
            account,
            booked,
        })
    }

    async fn receipt_details(&self, request: GetReceiptDetails) -> Result<Option<Payable>, Why> {
        let call = self.context.call(TIMEOUT).await.map_err(|why| why.to_string())?;
        match self.context.client.call(&call, request).await {
            Ok(payable) => Ok(Some(payable)),
            Err(Failure::Refused(reservations::Refusal::NoSuchReservation)) => Ok(None),
            Err(failure) => Err(failure.to_string()),
        }
    }

    /// The items of one page, each with the state of its reservation.
    async fn with_states<T: Sync>(
        &self,
        items: Vec<T>,
        ids: fn(&T) -> (ReservationId, PaymentId),
    ) -> Result<Vec<(T, Option<BookingState>)>, Why> {
        let mut paired = Vec::new();
        for items in self.by_shard::<Reservations, _>(items, |item| ids(item).0.slot())? {
            let payments = items.iter().map(ids).collect();
            let states = self.call(GetBookingStates { payments }).await?;
            paired.extend(items.into_iter().zip(states));
        }
        Ok(paired)
    }
}

/// Whether an intent from the period is still processing at the bank. It may be missing here, so it must be
/// compared again once it has an outcome.
pub(super) fn is_any_processing(intents: &[OwnIntent], until: Timestamp) -> bool {
    intents.iter().any(|own| own.created_at <= until && own.snapshot.state == IntentState::Processing)
}

/// Whether a hold with a saved card may have been confirmed after `since`, with the confirmation then lost.
fn was_maybe_confirmed(state: BookingState, since: Timestamp) -> bool {
    match state.status {
        _ if state.was_confirmed || state.is_card_since_loss => false,
        Status::Held => true,
        status => status == Status::Expired && state.updated_at >= since,
    }
}
