//! How the unpaid part of a reservation is settled: as a deposit by a date, by the saved card, by a payment link, or at the hotel.

use contracts::reservations::{Collection, RefundStatus, Reservation, ScheduledCharge, Status};
use protocol::Timestamp;

/// The parts of [`Totals::due_for_stay`](contracts::reservations::Totals::due_for_stay), in minor units.
#[derive(Default)]
pub struct Dues {
    /// The amount being charged to the saved card, now or after a delay.
    pub charging: i64,
    /// The amount requested by a payment link, or owed after the booking has ended.
    pub owed: i64,
    /// [`Reservation::deposit_due`].
    pub deposit: i64,
    pub scheduled: Vec<ScheduledCharge>,
    pub at_hotel: i64,
}

impl Dues {
    /// The dues at `now`, the time at the hotel.
    pub fn at(reservation: &Reservation, now: Timestamp) -> Self {
        let mut dues = Self::default();
        if !reservation.was_confirmed() {
            let is_option = reservation.open_option().is_some();
            return if is_option { Self::of_option(reservation, now) } else { dues };
        }
        let due = reservation.totals().due_for_stay;
        let overdue = reservation.automatic_at(now).collectable;
        let is_delayed = reservation.is_called_off()
            || reservation.dues.open_payment.is_some()
            || reservation.pending_change().is_some();
        let is_chargeable = reservation.is_on_credit()
            && reservation.dues.card.is_some()
            && reservation.status() != Status::CheckedOut
            && reservation.currency.charge_limits().contains(&overdue);
        match reservation.dues.collection {
            Some(Collection::Charging { amount, .. }) => dues.charging = amount.min(due),
            Some(Collection::Requested(request)) => dues.owed = request.amount.min(due),
            None if is_delayed && is_chargeable => dues.charging = overdue,
            None => {}
        }
        dues.deposit = reservation.deposit_due().min(due - dues.charging);
        // The payment link's amount includes the deposit.
        dues.owed = (dues.owed - dues.deposit).max(0);
        let mut rest = due - dues.charging - dues.owed - dues.deposit;
        if reservation.is_called_off() {
            dues.owed += rest;
            return dues;
        }
        // A scheduled charge also collects anything overdue, and is reduced by any payment made through a
        // link.
        let mut carried = overdue - dues.charging - dues.owed - dues.deposit;
        for charge in reservation.scheduled_charges(now) {
            let amount = (charge.amount + carried).min(rest);
            carried = amount.min(0);
            if amount > 0 {
                dues.scheduled.push(ScheduledCharge { amount, ..charge });
                rest -= amount;
            }
        }
        Self { at_hotel: rest, ..dues }
    }

    /// The amounts that will be due once an option is accepted. `owed` is the payment that accepts it.
    fn of_option(option: &Reservation, now: Timestamp) -> Self {
        let owed = option.due_now();
        let deposit = option.deposit_due();
        let scheduled = option.scheduled_charges(now);
        let rest = option.booked_total()
            - owed
            - deposit
            - scheduled.iter().map(|charge| charge.amount).sum::<i64>();
        let at_hotel = (rest - option.company_total()).max(0);
        Self { charging: 0, owed, deposit, scheduled, at_hotel }
    }
}

/// The booker's unpaid charges outside the total, such as the tourist tax. Until check-out, a refund that is owed does not pay them.
pub fn local_dues(reservation: &Reservation) -> i64 {
    let totals = reservation.booker_totals();
    let owed = reservation.refunds().filter(|refund| refund.status != RefundStatus::Succeeded);
    let set_off = (totals.overpaid - totals.credit).clamp(0, owed.map(|refund| refund.amount).sum());
    totals.due - totals.due_for_stay + set_off
}
