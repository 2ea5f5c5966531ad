//! Deposits with a due date: which offers allow one, and the deadline and bank account that a hold gets.

use contracts::reservations::{BankAccount, Deposit, PaymentSchedule, Reservation, TransferTerms};
use domain::{Date, Hotel, PaymentDue, PaymentTerms, WayToPay};
use protocol::Timestamp;

use crate::Turn;
use crate::frame::zone;
use crate::records::HOTELS;

/// The details of a stay that are needed to turn payment terms into a schedule.
#[derive(Clone, Copy)]
pub(in crate::booking) struct Booking<'a> {
    pub hotel: &'a Hotel,
    pub has_bank: bool,
    /// Staff has chosen the terms, so they hold however soon the guest arrives.
    pub is_agreed: bool,
    pub check_in: zone::CheckIn,
    /// The number of days until arrival.
    pub days_ahead: i32,
    pub now: Timestamp,
}

impl Booking<'_> {
    /// The payment schedule for these terms.
    pub fn schedule(self, terms: PaymentTerms) -> PaymentSchedule {
        let hotel = self.hotel;
        let schedule = self.check_in.payment(terms, self.now);
        let days_to_pay = hotel.transfer_days.unwrap_or(Deposit::DAYS);
        let is_too_late = !self.is_agreed && self.days_ahead < i32::from(days_to_pay);
        let days = match terms.way_to_pay(&hotel.invoicing, self.has_bank) {
            WayToPay::Card => {
                let is_offered = hotel.invoicing.iban.is_some()
                    && matches!(schedule.due, PaymentDue::Now | PaymentDue::Deposit);
                hotel.transfer_days.filter(|days| is_offered && i32::from(*days) <= self.days_ahead)
            }
            WayToPay::Transfer if is_too_late => return PaymentSchedule::AT_HOTEL,
            WayToPay::Transfer | WayToPay::ByArrangement => Some(days_to_pay),
            WayToPay::AtHotel => return PaymentSchedule::AT_HOTEL,
        };
        PaymentSchedule {
            // The same rule as in `PaymentSchedule::without_card`.
            charge_at: schedule.charge_at.filter(|_| self.has_bank || terms.charge_days() != Some(0)),
            transfer: days.map(|days| TransferTerms { days, is_required: !self.has_bank }),
            ..schedule
        }
    }
}

/// Gives a hold's deposit a due date, so that the hold can be confirmed without a card.
pub(in crate::booking) fn defer(turn: &Turn<'_>, hold: &mut Reservation, now: Timestamp) {
    let Some(row) = turn.get(&HOTELS, &hold.hotel) else { return };
    let today = zone::date_at(turn, &hold.time_zone, now);
    let deposit =
        Deposit { due_on: due_after(&row.hotel, hold, today), account: BankAccount::of(&row.hotel) };
    (hold.terms.deposit, hold.terms.unpaid_limit) = (Some(Box::new(deposit)), None);
    hold.parts.iter_mut().for_each(|part| part.payment = part.payment.without_card(&part.policy));
}

/// Leaves the card as the only way to pay a hold's deposit.
pub(super) fn withdraw_transfer(hold: &mut Reservation) {
    hold.terms.deposit = None;
    hold.parts.iter_mut().for_each(|part| part.payment.transfer = None);
}

/// Calls [`defer`] for a new or changed hold that cannot be paid by card.
pub(in crate::booking) fn defer_if_required(turn: &Turn<'_>, hold: &mut Reservation, now: Timestamp) {
    if hold.terms.deposit.is_none() && hold.parts.iter().any(|part| part.payment.needs_transfer()) {
        defer(turn, hold, now);
    }
}

/// The due date of a deposit agreed on `from`.
pub(super) fn due_after(hotel: &Hotel, hold: &Reservation, from: Date) -> Date {
    let days = hold.transfer_terms().map(|terms| terms.days).or(hotel.transfer_days);
    Deposit::due_after(from, days.unwrap_or(Deposit::DAYS), hold.dates().check_in())
}
