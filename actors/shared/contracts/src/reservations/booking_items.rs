//! The open items that bookings have with portals and agents, and their settlement. Amounts are in minor units.
//!
//! A booking's item follows its reservation until staff settles it, as uninvoiced charges do until their invoice. A settlement is one
//! entry of the account for many bookings. If a booking changes afterwards, the difference is a new open item.

use domain::pricing::round;
use domain::{CompanyId, Date, HotelId, Percent, ReservationId};
use protocol::Request;
use serde::{Deserialize, Serialize};

use super::{AccountEntry, Reservation, RevenueKind, Status};
use crate::payments::HotelMethod;

/// The amounts between the hotel and a portal or an agent for one booking.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookingItem {
    pub company: CompanyId,
    pub reservation: ReservationId,
    /// The company owes it.
    pub collected: i64,
    /// The hotel owes it.
    pub commission: i64,
}

impl BookingItem {
    /// The company's debt; negative if the hotel owes it money.
    pub const fn net(&self) -> i64 {
        self.collected - self.commission
    }

    /// Adds it, times `sign`, to the item of its company among those of one reservation. An item without amounts is left out.
    pub fn add_to(self, items: &mut Vec<Self>, sign: i64) {
        let mut sum = Self { collected: sign * self.collected, commission: sign * self.commission, ..self };
        if let Some(index) = items.iter().position(|item| item.company == self.company) {
            let known = items.remove(index);
            sum.collected += known.collected;
            sum.commission += known.commission;
        }
        items.extend(((sum.collected, sum.commission) != (0, 0)).then_some(sum));
    }
}

impl Reservation {
    /// The commission of its portal. If the stay does not take place, it remains as far as a fee is kept.
    pub fn portal_commission(&self) -> i64 {
        let commission = self.portal_money().commission;
        if commission == 0 || self.status().takes_rooms() {
            return commission;
        }
        commission.min(self.portal_fee().max(0))
    }

    /// The commission of its company, which is earned at check-out.
    pub fn agent_commission(&self) -> i64 {
        let percent = self.billing.commission;
        if percent.millionths() == 0 || self.status() != Status::CheckedOut {
            return 0;
        }
        let charges = self.folio.lines.iter().filter(|line| line.item.is_charge());
        let parts = charges.flat_map(|line| self.folio.parts_of(line)).flat_map(|(part, _)| part.revenue());
        let revenue: i64 = parts.filter(|one| one.kind == RevenueKind::Rooms).map(|one| one.net).sum();
        round(i128::from(revenue.max(0)) * percent.millionths(), Percent::WHOLE, self.currency)
    }

    /// Its amounts that no settlement has, for each company.
    pub fn open_booking_items(&self) -> Vec<BookingItem> {
        let item = |company, collected, commission| BookingItem {
            company,
            reservation: self.id,
            collected,
            commission,
        };
        let mut items = Vec::new();
        if let Some(portal) = self.portal() {
            item(portal, self.folio.collected(), self.portal_commission()).add_to(&mut items, 1);
        }
        if let Some(agent) = self.billing.company {
            item(agent, 0, self.agent_commission()).add_to(&mut items, 1);
        }
        for settled in &self.billing.settled {
            settled.add_to(&mut items, -1);
        }
        items
    }
}

/// Posts the open items of some bookings to an account as one entry, and returns that. It is settled with the account's other open
/// items as far as they have the opposite sign, and then with `payout`. A rest stays open until it is paid or written off.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = AccountEntry, at = self.hotel, access = crate::any_of!(BILLING_WRITE))]
pub struct SettleBookings {
    pub hotel: HotelId,
    pub company: CompanyId,
    /// 1 to [`INVOICED_BOOKINGS_MAX`](super::INVOICED_BOOKINGS_MAX), each with an open item.
    pub reservations: Vec<ReservationId>,
    pub payout: Option<Payout>,
}

/// The money that has moved for some bookings. See [`RecordCompanyPayment`](super::RecordCompanyPayment).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Payout {
    /// Negative if the hotel has paid commission. The entry is then not offset against the company's debts.
    pub amount: i64,
    pub method: HotelMethod,
    pub reference: Option<String>,
    pub value_date: Option<Date>,
}
