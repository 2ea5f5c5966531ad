//! The cancellation and payment terms of offers and reservations in responses.

use api_types::{Money, PaymentDue, Schema};
use contracts::reservations::{self, Awaited, BookingNumber, Quote, RequestReason, Reservation, Status};
use domain::Currency;
use poem_openapi::{Enum, Object};
use protocol::Timestamp;

/// The cancellation terms.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct CancellationTerms {
    /// Cancellation is free until this instant; null: never free.
    #[oai(nullable)]
    pub free_until: Option<edge::Instant>,
    /// The cancellation fee after that.
    pub fee: Money,
    /// Higher fees that begin later, the earliest first. Omitted if there are none.
    #[oai(skip_serializing_if_is_none)]
    pub steps: Option<Vec<CancellationStep>>,
    /// Guests and partners can cancel until this instant, the end of the check-in day at the hotel.
    pub cancellable_until: edge::Instant,
}

/// A later cancellation fee.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct CancellationStep {
    /// The fee applies after this instant.
    pub begins_at: edge::Instant,
    /// The fee for all rooms.
    pub fee: Money,
}

impl From<&Quote> for CancellationTerms {
    fn from(quote: &Quote) -> Self {
        let fees = quote.fee_steps();
        let money = |amount| Money::new(amount, quote.currency);
        let later = fees.iter().skip(1).filter_map(|fee| {
            Some(CancellationStep { begins_at: fee.after?.into(), fee: money(fee.amount) })
        });
        Self {
            free_until: fees.first().map_or(quote.policy.free_until, |fee| fee.after).map(Into::into),
            fee: money(fees.first().map_or(0, |fee| fee.amount)),
            steps: (fees.len() > 1).then(|| later.collect()),
            cancellable_until: quote.policy.guest_until.into(),
        }
    }
}

/// When an offer is paid. Whatever is charged neither now nor later is paid at the hotel.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct OfferPayment {
    /// The payment or guarantee that confirms the booking; for different rooms, the most that one of them asks for.
    pub due: PaymentDue,
    /// The amount that confirms the booking.
    pub due_now: Money,
    /// The later charges of the saved card. Omitted if there are none.
    pub later: Option<Vec<ScheduledCharge>>,
    /// Present if `due_now` can be paid by bank transfer instead, within so many days and before the arrival: confirm the hold with
    /// `by_transfer`.
    pub transfer_days: Option<u8>,
    /// Present and true if no cards are taken. The hold then has a `payment.deposit`, and only awaits its confirmation.
    pub by_transfer: Option<bool>,
}

/// A later charge of the saved card. Without a card, the guest is mailed a payment link then.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct ScheduledCharge {
    /// When it is due.
    pub at: edge::Instant,
    /// The amount, in minor units.
    pub amount: i64,
    /// The currency code (ISO 4217).
    pub currency: String,
}

fn later(charges: &[reservations::ScheduledCharge], currency: Currency) -> Option<Vec<ScheduledCharge>> {
    crate::non_empty(charges.iter().map(|charge| ScheduledCharge {
        at: charge.at.into(),
        amount: charge.amount,
        currency: currency.to_string(),
    }))
}

impl From<&Quote> for OfferPayment {
    fn from(quote: &Quote) -> Self {
        Self {
            due: quote.payment.due.into(),
            due_now: Money::new(quote.due_now(), quote.currency),
            later: later(&quote.scheduled_charges(), quote.currency),
            transfer_days: quote.payment.transfer.map(|transfer| transfer.days),
            by_transfer: quote.payment.needs_transfer().then_some(true),
        }
    }
}

/// When a reservation is paid. Whatever is charged neither now nor later is paid at the hotel.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct ReservationPayment {
    /// The terms of its rate plan, or those that staff has chosen; for different rooms, the most that one of them asks for.
    pub due: PaymentDue,
    /// The amount that confirms a hold. Afterwards, the amount that is due by now and not paid.
    pub due_now: Money,
    /// The later charges of the saved card. Omitted if there are none.
    pub later: Option<Vec<ScheduledCharge>>,
    /// The next step of a hold. `payment` and `card`: create a payment, which is for 0 if it only saves the card. `confirmation` and
    /// `email_code`: confirm the reservation, the latter with the code that the guest was mailed.
    pub awaits: Option<HoldStep>,
    /// The page on which the guest pays for the hold or gives a card, without an account. Present while the hold awaits `payment` or
    /// `card`, for its owner with `reservations:write` or `payments:write`. Give it to the guest only.
    pub url: Option<String>,
    /// The saved card, masked: `Visa •••• 4242`.
    pub card: Option<String>,
    /// Present while a payment link that the guest was mailed is unpaid.
    pub open_request: Option<PaymentRequest>,
    /// Present while a deposit that is due by a date is unpaid, until the arrival. After the confirmation it is a part of `due_now`.
    pub deposit: Option<UnpaidDeposit>,
}

/// A deposit that is due by a date.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct UnpaidDeposit {
    /// The part that is still unpaid, in minor units.
    pub amount: i64,
    /// The currency code (ISO 4217).
    pub currency: String,
    /// The last day to pay.
    pub due_on: edge::Date,
    /// The reference for the transfer: the booking number.
    pub reference: String,
    /// The holder of the hotel's account. Absent, like `iban`, if the hotel had not entered one.
    pub account_holder: Option<String>,
    /// The account.
    pub iban: Option<String>,
    /// Its bank.
    pub bic: Option<String>,
}

impl UnpaidDeposit {
    fn new(reservation: &Reservation) -> Option<Self> {
        let due_on = reservation.deposit_due_on()?;
        let account = reservation.transfer_account();
        Some(Self {
            amount: reservation.deposit_due(),
            currency: reservation.currency.to_string(),
            due_on: api_types::date(due_on),
            reference: BookingNumber::from(reservation.id).to_string(),
            account_holder: account.map(|account| account.holder.clone()),
            iban: account.map(|account| account.iban.clone()),
            bic: account.and_then(|account| account.bic.clone()),
        })
    }
}

/// The next step of a hold.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case", remote = "Awaited")]
pub enum HoldStep {
    Payment,
    Card,
    EmailCode,
    Confirmation,
}

/// An amount that the guest was asked to pay.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct PaymentRequest {
    /// The part that is still unpaid, in minor units.
    pub amount: i64,
    /// The currency code (ISO 4217).
    pub currency: String,
    /// When the link was mailed.
    pub at: edge::Instant,
    /// Why it was mailed.
    pub reason: Schema<RequestReason>,
}

impl ReservationPayment {
    pub(crate) fn new(reservation: &Reservation, now: Timestamp) -> Self {
        let money = |amount| Money::new(amount, reservation.currency);
        let is_held = reservation.status() == Status::Held;
        Self {
            due: reservation.parts.iter().map(|part| part.payment.due).min().unwrap_or_default().into(),
            due_now: money(if is_held { reservation.due_now() } else { reservation.overdue_at(now) }),
            later: later(&reservation.scheduled_charges(now), reservation.currency),
            awaits: reservation.awaited().map(HoldStep::from),
            url: None,
            deposit: UnpaidDeposit::new(reservation),
            card: reservation.dues.card.as_ref().map(|card| card.label.clone()),
            open_request: reservation.payment_request().map(|request| PaymentRequest {
                amount: request.amount,
                currency: reservation.currency.to_string(),
                at: request.at.into(),
                reason: request.reason.into(),
            }),
        }
    }
}
