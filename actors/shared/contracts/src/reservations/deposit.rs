//! Deposits with a due date. The reservation is confirmed first and paid later, usually by bank transfer. If
//! the terms require full prepayment, the deposit is the total.

use domain::{Date, Hotel};
use protocol::Personal;
use serde::{Deserialize, Serialize};

use super::schedule::BOOKING;
use super::{Reservation, Status};

/// The terms on which the guest of an offer can pay its deposit by bank transfer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct TransferTerms {
    /// See [`Deposit::due_after`].
    pub days: u8,
    /// Whether a transfer is the only option, because the server cannot take cards.
    pub is_required: bool,
}

/// The deadline and the account that the guest was given. [`Reservation::deposit_due`] is the amount.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct Deposit {
    /// The last day to pay.
    pub due_on: Date,
    /// `None` if the hotel had no IBAN.
    #[impersonal]
    pub account: Option<BankAccount>,
}

impl Deposit {
    /// The default number of days to pay. A hotel can [override](Hotel::transfer_days) it.
    pub const DAYS: u8 = 7;

    /// The due date: `days` after `from`, but no later than the arrival.
    pub fn due_after(from: Date, days: u8, check_in: Date) -> Date {
        from.plus_days(days.into()).min(check_in).max(from)
    }
}

/// A hotel's account for transfers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BankAccount {
    pub holder: String,
    pub iban: String,
    pub bic: Option<String>,
}

impl BankAccount {
    pub fn of(hotel: &Hotel) -> Option<Self> {
        let settings = &hotel.invoicing;
        let holder = settings.legal_name.as_ref().unwrap_or(&hotel.name).clone();
        Some(Self { holder, iban: settings.iban.clone()?, bic: settings.bic.clone() })
    }
}

impl Reservation {
    /// The unpaid part of its [`Deposit`], in minor units. After check-in it is 0, and the amount is simply
    /// part of the balance.
    pub fn deposit_due(&self) -> i64 {
        match self.terms.deposit.as_ref().map(|_| self.status()) {
            Some(Status::Held) => self.due_in_advance(),
            Some(Status::Confirmed) => self.overdue_at(BOOKING),
            _ => 0,
        }
    }

    /// The due date of a deposit that is unpaid.
    pub fn deposit_due_on(&self) -> Option<Date> {
        self.terms.deposit.as_ref().filter(|_| self.deposit_due() > 0).map(|deposit| deposit.due_on)
    }

    /// The account that the guest was given for transfers.
    pub fn transfer_account(&self) -> Option<&BankAccount> {
        self.terms.deposit.as_ref()?.account.as_ref()
    }

    /// The terms on which the guest of a hold can choose a transfer.
    pub fn transfer_terms(&self) -> Option<TransferTerms> {
        self.parts.iter().find_map(|part| part.payment.transfer)
    }
}
