//! The effects of leaders: requests to the bank and mails, as the services' own effects make them. A leader can fail before
//! it has proposed the outcome.
//!
//! The effects of payments mirror `payments::PaymentEffects` request by request: change both together.

use contracts::auth as keys;
use contracts::payments::{
    BankMode, BankReport, BankReported, Command, GetPayment, IntentSnapshot, IntentState, Payment,
    PaymentStatus, RefundStatus,
};
use contracts::reservations::{GetManagedHotel, GetReservation};
use domain::{PaymentId, RefundId};
use payments::Payments;
use protocol::codec;
use reservations::{Occasion, Recipient, Reservations};

use crate::Violation;
use crate::cluster::Attempted;
use crate::outside::bank::Trouble;
use crate::trace;
use crate::world::{Sabotage, World};

/// The number of attempts under one idempotency key, as in `payments`.
const ATTEMPTS_PER_KEY: u32 = 5;

/// The outcome of an attempt.
#[derive(Debug, Clone)]
enum Outcome {
    Done,
    Retry,
    Paid(Box<Command>),
    Keys(Box<keys::Command>),
}

impl World {
    /// Performs a random effect for which a leader waits. Returns false if there is none.
    pub fn perform_some(&mut self) -> Result<bool, Violation> {
        let Attempted { id, service, attempt, effect, respond } = {
            let mut attempts = self.cluster.program.attempts.lock().expect("no panic inside");
            attempts.retain(|attempted| !attempted.respond.is_closed());
            if attempts.is_empty() {
                return Ok(false);
            }
            let at = self.rng.below(attempts.len());
            attempts.swap_remove(at)
        };
        let outcome = match service {
            "payments" => self.pay_effect(&id, read(&id, &effect)?, attempt)?,
            "reservations" => self.desk_mail(&id, read(&id, &effect)?)?,
            "users" => {
                self.account_mail(&id, read(&id, &effect)?);
                Outcome::Done
            }
            "auth" => {
                let key = match read(&id, &effect)? {
                    auth::Effect::GenerateKey => self.made_up_key(),
                    auth::Effect::GenerateIdTokenKey => self.made_up_id_token_key(),
                };
                Outcome::Keys(Box::new(keys::KeyGenerated(key).into()))
            }
            _ => return Err(format!("{service} wants something done")),
        };
        trace::note(format_args!("{id} → {outcome:?}"));
        // The leader may be gone by now.
        let _ = respond.send(match outcome {
            _ if !self.is_healed && self.rng.chance(5) => {
                group::Outcome::Retry("the response was lost".to_owned())
            }
            Outcome::Done => group::Outcome::Done,
            Outcome::Retry => group::Outcome::Retry("unavailable".to_owned()),
            Outcome::Paid(command) => group::Outcome::Report(codec::encode(&command)),
            Outcome::Keys(command) => group::Outcome::Report(codec::encode(&command)),
        });
        Ok(true)
    }

    fn pay_effect(&mut self, id: &str, effect: payments::Effect, attempt: u32) -> Result<Outcome, Violation> {
        use payments::Effect;
        let tried = attempt / ATTEMPTS_PER_KEY;
        self.bank.now = crate::machine::now();
        let paid = |payment, report| Outcome::Paid(Box::new(BankReported { payment, report }.into()));
        Ok(match effect {
            Effect::CreateIntent { payment, reservation, amount, payment_method } => {
                let key = format!("{payment}-create-{attempt}");
                let of = (payment, reservation);
                match self.bank.create(of, amount, &payment_method, &key, &mut self.rng) {
                    Ok(intent) => {
                        paid(payment, BankReport::IntentCreated { intent, mode: BankMode::Sandbox })
                    }
                    Err(Trouble::Away) => Outcome::Retry,
                    Err(Trouble::Declined { code, .. }) => {
                        paid(payment, BankReport::NoIntent { code: code.into() })
                    }
                    Err(Trouble::Refused { .. }) => {
                        paid(payment, BankReport::NoIntent { code: "invalid_payment_method".into() })
                    }
                }
            }
            Effect::Confirm { payment, intent, return_url: _, not_after } => {
                let not_after = (!self.payment(payment)?.cancelling).then_some(not_after);
                let seen = self.confirm(payment, &intent, not_after, tried);
                self.reported(payment, seen)?
            }
            Effect::Check { payment, intent } => {
                let seen = self.bank.retrieve(&intent, &mut self.rng);
                self.reported(payment, seen)?
            }
            Effect::Cancel { payment, intent } => {
                let seen = self.cancel(&intent);
                self.reported(payment, seen)?
            }
            Effect::Refund { payment, refund, intent, amount } => {
                self.refund(payment, refund, &intent, Some(amount.amount), tried)?
            }
            Effect::RefundAll { payment, refund, intent } => {
                self.refund(payment, refund, &intent, None, tried)?
            }
            Effect::Reconcile { pass } => Outcome::Paid(Box::new(self.reconcile(pass)?.into())),
            Effect::MailReceipt { payment } => {
                let found = self.payment(payment)?;
                if found.receipt_number.is_none() {
                    return Err(format!("{payment}: a receipt is mailed and there is none"));
                }
                self.mail(id, format!("{payment}.receipt@auberge.example"), format!("receipt {payment}"))
            }
            Effect::MailLoss { payment, refund } => {
                let about =
                    refund.map_or(format!("{payment}.loss"), |(refund, _)| format!("{refund}.refund"));
                self.mail(id, format!("{about}@auberge.example"), about)
            }
            Effect::MailRefund { payment, refund } => {
                let found = self.payment(payment)?;
                let found = found.refunds.iter().find(|found| found.id == refund);
                match found.map(|found| found.status) {
                    None | Some(RefundStatus::Failed) => Outcome::Done,
                    Some(RefundStatus::Pending | RefundStatus::Succeeded) => {
                        self.mail(id, format!("{refund}.refund@auberge.example"), format!("refund {refund}"))
                    }
                }
            }
        })
    }

    fn confirm(
        &mut self,
        payment: PaymentId,
        intent: &str,
        not_after: Option<protocol::Timestamp>,
        tried: u32,
    ) -> Result<IntentSnapshot, Trouble> {
        let found = self.bank.retrieve(intent, &mut self.rng)?;
        if found.state != IntentState::Unconfirmed {
            return Ok(found);
        }
        if not_after.is_none_or(|not_after| crate::machine::now() > not_after) {
            return self.cancel(intent);
        }
        match self.bank.confirm(intent, &format!("{payment}-confirm-{tried}"), &mut self.rng) {
            Err(Trouble::Refused { .. }) => {
                let now = self.bank.retrieve(intent, &mut self.rng)?;
                if now.state == IntentState::Unconfirmed {
                    Err(Trouble::Declined { code: "bank_refused", seen: Some(Box::new(now)) })
                } else {
                    Ok(now)
                }
            }
            Err(Trouble::Declined { code, seen: None }) => {
                let now = self.bank.retrieve(intent, &mut self.rng)?;
                Err(Trouble::Declined { code, seen: Some(Box::new(now)) })
            }
            answer => answer,
        }
    }

    fn cancel(&mut self, intent: &str) -> Result<IntentSnapshot, Trouble> {
        match self.bank.cancel(intent, &mut self.rng) {
            Err(Trouble::Refused { .. }) => self.bank.retrieve(intent, &mut self.rng),
            answer => answer,
        }
    }

    fn refund(
        &mut self,
        payment: PaymentId,
        refund: RefundId,
        intent: &str,
        amount: Option<i64>,
        tried: u32,
    ) -> Result<Outcome, Violation> {
        let report = |status| {
            let report = BankReport::Refund { refund, status };
            Outcome::Paid(Box::new(BankReported { payment, report }.into()))
        };
        let known = self.payment(payment)?.refunds;
        let found = match self.bank.refunds_of(intent, &mut self.rng) {
            Ok(found) => found,
            Err(Trouble::Away) => return Ok(Outcome::Retry),
            Err(refused) => return Err(format!("{refund}: would be poisoned: {refused:?}")),
        };
        if let Some(found) = found.iter().find(|found| found.refund == refund) {
            return Ok(report(found.status));
        }
        let lost = found.into_iter().filter(|found| known.iter().all(|known| known.id != found.refund));
        let refunds: Vec<_> = lost.collect();
        if !refunds.is_empty() {
            let report = BankReport::RefundsFound { refunds, instead_of: Some(refund) };
            return Ok(Outcome::Paid(Box::new(BankReported { payment, report }.into())));
        }
        let reason = known.into_iter().find(|known| known.id == refund).map(|known| known.reason);
        let reason = reason.ok_or_else(|| format!("{refund} of {payment} is made and does not exist"))?;
        let key = format!("{refund}-{tried}");
        Ok(match self.bank.refund(intent, refund, amount, reason, &key, &mut self.rng) {
            Ok(status) => report(status),
            Err(Trouble::Away) => Outcome::Retry,
            Err(Trouble::Declined { .. } | Trouble::Refused { .. }) => report(RefundStatus::Failed),
        })
    }

    fn reported(
        &self,
        payment: PaymentId,
        seen: Result<IntentSnapshot, Trouble>,
    ) -> Result<Outcome, Violation> {
        let seen = match seen {
            Ok(seen) => seen,
            Err(Trouble::Away) => return Ok(Outcome::Retry),
            Err(Trouble::Declined { code, seen: Some(mut seen) }) => {
                seen.state = IntentState::Failed { code: code.to_owned() };
                *seen
            }
            Err(refused @ (Trouble::Declined { seen: None, .. } | Trouble::Refused { .. })) => {
                return Err(format!("{payment}: would be poisoned: {refused:?}"));
            }
        };
        let report = BankReport::Intent(seen);
        Ok(Outcome::Paid(Box::new(BankReported { payment, report }.into())))
    }

    /// Sends a mail under the name that `reservations::ReservationEffects` gives it.
    fn desk_mail(&mut self, id: &str, effect: reservations::Effect) -> Result<Outcome, Violation> {
        let (reservation, occasion, to) = match effect {
            reservations::Effect::Mail { reservation, occasion, to } => (reservation, occasion, to),
            reservations::Effect::FetchFeed { hotel, feed } => {
                return self.fetch_feed(hotel, feed).map(|()| Outcome::Done);
            }
        };
        let own = protocol::Principal::service("reservations");
        let found = self.call::<Reservations, _>(&own, GetReservation { reservation })?;
        let hotel = match &found {
            Ok(found) => self.call::<Reservations, _>(&own, GetManagedHotel { hotel: found.hotel })?,
            Err(refused) => Err(refused.clone()),
        };
        if let Err(refused) = hotel {
            return Err(format!("{reservation}: its mail cannot be written: {refused}"));
        }
        if let (Occasion::LinkReplaced { number }, Ok(found)) = (occasion, &found)
            && number != found.link
        {
            return Ok(Outcome::Done);
        }
        let word = match (occasion, to) {
            (Occasion::RegistrationInvited, _) => "register".to_owned(),
            (Occasion::Overbooked { version }, _) => format!("overbooked-{version}"),
            (Occasion::LinkReplaced { number }, _) => format!("link-{number}"),
            (Occasion::StayChanged { number }, Recipient::Guest) => format!("changed-{number}"),
            (Occasion::StayChanged { number }, Recipient::Hotel) => format!("changed-booking-{number}"),
            (Occasion::LinkRequested { at }, _) => format!("found-{}", at.seconds()),
            (Occasion::EmailReplaced { index }, _) => format!("email-{index}"),
            (Occasion::ReviewInvited, _) => "review".to_owned(),
            (Occasion::EmailCode { number }, _) => format!("code-{number}"),
            (Occasion::PaymentRequested { at }, _) => format!("pay-{}-{to:?}", at.millis()),
            (Occasion::Confirmed, Recipient::Guest) => "confirmed".to_owned(),
            (Occasion::Cancelled, Recipient::Guest) => "cancelled".to_owned(),
            (Occasion::Confirmed, Recipient::Hotel) => "new-booking".to_owned(),
            (Occasion::Cancelled, Recipient::Hotel) => "cancellation".to_owned(),
        };
        Ok(self.mail(id, format!("{word}.{reservation}@auberge.example"), format!("{word} {reservation}")))
    }

    /// Sends a mail, unless the mail server is unavailable.
    fn mail(&mut self, id: &str, name: String, about: String) -> Outcome {
        if !self.is_healed && self.rng.chance(10) {
            return Outcome::Retry;
        }
        if self.sabotage == Some(Sabotage::MailsVanish) && self.rng.chance(5) {
            return Outcome::Done;
        }
        *self.mails.sent.entry(name.clone()).or_default().entry(about).or_default() += 1;
        self.mails.names.entry(id.to_owned()).or_default().insert(name);
        Outcome::Done
    }

    /// Sends a mail under the name that `users::UserEffects` gives it, and stores its link for later steps.
    fn account_mail(&mut self, id: &str, effect: users::Effect) {
        let (name, link) = self.read_account_mail(effect, id);
        *self.mails.sent.entry(name.clone()).or_default().entry(name.clone()).or_default() += 1;
        self.mails.names.entry(id.to_owned()).or_default().insert(name);
        self.accounts.links.extend(link);
    }

    /// Reads a payment in the name of payments.
    ///
    /// # Errors
    /// If it does not exist.
    pub fn payment(&mut self, id: PaymentId) -> Result<Payment, Violation> {
        let own = protocol::Principal::service("payments");
        let found = self.call::<Payments, _>(&own, GetPayment { payment: id })?;
        found.map_err(|refused| format!("{id}: {refused:?}"))
    }
}

fn read<E: protocol::Message>(id: &str, effect: &[u8]) -> Result<E, Violation> {
    let effect = codec::decode(effect).map_err(|error| error.to_string())?;
    trace::note(format_args!("{id} {effect:?}"));
    Ok(effect)
}

/// Whether the payment was captured.
pub const fn succeeded(status: PaymentStatus) -> bool {
    match status {
        PaymentStatus::Succeeded | PaymentStatus::PartiallyRefunded | PaymentStatus::Refunded => true,
        PaymentStatus::Processing | PaymentStatus::RequiresAction | PaymentStatus::Failed => false,
    }
}
