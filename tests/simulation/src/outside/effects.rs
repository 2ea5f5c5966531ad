//! The effects of leaders. Mails are recorded under the names that the services' own effects give them. A leader can fail before it
//! has proposed the outcome.
//!
//! Requests to the bank and the reconciliation are the product's own code, and run on the leader. The world only decides when.

use contracts::auth as keys;
use contracts::payments::{
    Command, GetPayment, PassAdvanced, Payment, PaymentStatus, RefundStatus, StartReconciliation,
};
use contracts::reservations::{GetManagedHotel, GetReservation};
use domain::PaymentId;
use payments::Payments;
use protocol::codec;
use reservations::{Occasion, Recipient, Reservations};
use tokio::sync::oneshot;

use crate::Violation;
use crate::trace;
use crate::world::{Sabotage, World};

/// An attempt at an effect, for which a leader waits.
pub struct Attempted {
    /// [`EffectContext::id`].
    pub id: String,
    pub service: &'static str,
    pub effect: Vec<u8>,
    /// A report is an encoded command.
    pub respond: oneshot::Sender<group::Outcome<Vec<u8>>>,
}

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
        let Attempted { id, service, effect, respond } = {
            let mut attempts = self.cluster.program.attempts.lock().expect("no panic inside");
            attempts.retain(|attempted| !attempted.respond.is_closed());
            if attempts.is_empty() {
                return Ok(false);
            }
            let at = self.rng.below(attempts.len());
            attempts.swap_remove(at)
        };
        let outcome = match service {
            "payments" => self.pay_effect(&id, read(&id, &effect)?)?,
            "reservations" => self.desk_mail(&id, read(&id, &effect)?)?,
            "channels" => match read(&id, &effect)? {
                channels::Effect::FetchFeed { hotel, feed } => {
                    self.fetch_feed(hotel, feed).map(|()| Outcome::Done)?
                }
                effect => return Err(format!("{effect:?} is for the leader to perform")),
            },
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

    /// Begins the first pass, as each server does.
    pub fn start_reconciliation(&mut self) -> Result<(), Violation> {
        let started =
            self.call::<Payments, _>(&protocol::Principal::service("payments"), StartReconciliation)?;
        started.map_err(|refused| format!("refused: {refused:?}"))
    }

    fn pay_effect(&mut self, id: &str, effect: payments::Effect) -> Result<Outcome, Violation> {
        use payments::Effect;
        Ok(match effect {
            Effect::Reconcile { .. } if self.sabotage == Some(Sabotage::NothingIsReconciled) => {
                Outcome::Paid(Box::new(PassAdvanced { pass: None, pause_secs: 86_400, end: None }.into()))
            }
            // The leader goes ahead.
            Effect::CreateIntent { .. }
            | Effect::Confirm { .. }
            | Effect::Check { .. }
            | Effect::Cancel { .. }
            | Effect::Refund { .. }
            | Effect::RefundAll { .. }
            | Effect::WriteRecoveryRecord { .. }
            | Effect::FindRefunds { .. }
            | Effect::FindDisputes { .. }
            | Effect::FindCharge { .. }
            | Effect::ReconcileAccount { .. }
            | Effect::Reconcile { .. } => Outcome::Done,
            Effect::MailReceipt { payment } => {
                let found = self.payment(payment)?;
                if found.receipt_number.is_none() {
                    return Err(format!("{payment}: a receipt is mailed and there is none"));
                }
                self.mail(id, format!("{payment}.receipt@auberge.example"), format!("receipt {payment}"))
            }
            Effect::MailVoid { payment } => {
                self.mail(id, format!("{payment}.void@auberge.example"), format!("void {payment}"))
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

    /// Sends a mail under the name that `reservations::ReservationEffects` gives it.
    fn desk_mail(&mut self, id: &str, effect: reservations::Effect) -> Result<Outcome, Violation> {
        let (reservation, occasion, to) = match effect {
            reservations::Effect::Mail { reservation, occasion, to } => (reservation, occasion, to),
            reservations::Effect::MailMessage { reservation, index, .. } => {
                let about = format!("message-{index}.{reservation}");
                return Ok(self.mail(id, format!("{about}@auberge.example"), about));
            }
            reservations::Effect::MailSurge { hotel, since } => {
                let about = format!("surge.{}.{hotel}", since.millis());
                return Ok(self.mail(id, format!("{about}@auberge.example"), about));
            }
            reservations::Effect::MailEmergencyList { hotel, ordered_at } => {
                let about = format!("emergency-list.{}.{hotel}", ordered_at.millis());
                return Ok(self.mail(id, format!("{about}@auberge.example"), about));
            }
            reservations::Effect::MailEnquiries { hotel, ordered_at } => {
                let about = format!("enquiries.{}.{hotel}", ordered_at.millis());
                return Ok(self.mail(id, format!("{about}@auberge.example"), about));
            }
            reservations::Effect::MailInvoice { invoice } => {
                return Ok(self.mail(
                    id,
                    format!("invoice.{invoice}@auberge.example"),
                    format!("invoice {invoice}"),
                ));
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
            && number != found.correspondence.link
        {
            return Ok(Outcome::Done);
        }
        let word = match (occasion, to) {
            (Occasion::RegistrationInvited, _) => "register".to_owned(),
            (Occasion::Overbooked { version }, _) => format!("overbooked-{version}"),
            (Occasion::Dispute { version, .. }, _) => format!("dispute-{version}"),
            (Occasion::RefundAtBank { refund, .. }, _) => format!("bank-refund-{refund}"),
            (Occasion::RefundFailed { refund, .. }, _) => format!("refund-failed-{refund}-{to:?}"),
            (Occasion::Offered { version }, _) => format!("offer-{version}"),
            (Occasion::Reinstated { number }, _) => format!("reinstated-{number}"),
            (Occasion::LinkReplaced { number }, _) => format!("link-{number}"),
            (Occasion::StayChanged { number }, Recipient::Guest) => format!("changed-{number}"),
            (Occasion::StayChanged { number }, Recipient::Hotel) => format!("changed-booking-{number}"),
            (Occasion::LinkRequested { at }, _) => format!("found-{}", at.seconds()),
            (Occasion::EmailReplaced { index }, _) => format!("email-{index}"),
            (Occasion::Keys { at }, _) => format!("keys-{}", at.millis()),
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
        self.begun_payment(id)?.ok_or_else(|| format!("{id} does not exist"))
    }

    /// `None` while the payment is on its way from reservations.
    pub fn begun_payment(&mut self, id: PaymentId) -> Result<Option<Payment>, Violation> {
        let own = protocol::Principal::service("payments");
        Ok(self.call::<Payments, _>(&own, GetPayment { payment: id })?.ok())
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
        PaymentStatus::Processing
        | PaymentStatus::RequiresAction
        | PaymentStatus::Failed
        | PaymentStatus::Voided => false,
    }
}
