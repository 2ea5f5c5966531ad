//! The money of a portal's booking.
//!
//! The amount that a portal collects is transferred from the guest's balance to the portal's account. The transfer is never more than
//! the charges that it covers, so it never becomes credit that the hotel would owe without having had the money.
//!
//! A discount is the hotel's own gift: the portal owes as much as before, and the guest has credit.
//!
//! For example, a portal collects 300 for three nights, and the guest leaves after one. The transfer falls to 100, and a task asks what
//! the portal will pay. If it keeps 150, staff enters a fee of 50, and the transfer rises to 150.

use domain::{CompanyId, Date};
use serde::{Deserialize, Serialize};

use super::channel_booking::{ChannelPayment, booking_key};
use super::{FeeKind, Folio, FolioItem, FolioLine, Payer, Reservation, Source, Status, Stay, StayStatus};
use crate::payments::HotelMethod;

/// The amounts of a portal's booking, in minor units.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PortalMoney {
    /// The amount that the portal collects, by its latest message. A message that repeats it leaves a correction by staff alone.
    pub stated: i64,
    /// The amount that it collects, after corrections. It includes the [settled](Self::settled) money.
    pub collected: i64,
    /// An import has listed the portal's money separately, so the rest that was paid in the former system went to the hotel.
    pub was_listed_apart: bool,
    /// As stated by the portal or an import, or as corrected by staff.
    pub commission: i64,
    /// The portal has cancelled rooms without stating a fee, and the hotel's policy would have charged one.
    pub lacks_fee: bool,
    /// The amount that was paid at the channel manager, by its latest message. The folio has it after corrections.
    pub stated_paid: i64,
    /// The amount on the virtual card, if the portal has stated one.
    pub card: Option<i64>,
    /// The first day on which that card can be charged, if the portal has stated one.
    pub card_from: Option<Date>,
}

impl PortalMoney {
    /// The money from a former system that may be the portal's, and so counts towards the amount that it collects.
    pub fn settled(&self, folio: &Folio) -> i64 {
        if self.was_listed_apart { 0 } else { folio.paid_before() }
    }
}

/// An amount of a reservation from a portal or a former system: the `fee` for the portal's rooms that were given up, the amount that it has
/// `collected`, its `commission`, the money that was `paid` at the channel manager or `paid_before` in a former system, or the part of that
/// which the hotel has paid back.
///
/// Staff can [correct](super::NewLine::External) it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, input::Input)]
#[input(name = "ExternalAmountKind")]
pub enum ExternalAmount {
    /// [`Reservation::portal_fee`]. A portal that collects the whole price owes it.
    Fee,
    /// [`Folio::collected`].
    Collected,
    /// [`PortalMoney::commission`].
    Commission,
    /// The money that was paid in a former system.
    PaidBefore,
    /// The part of that money, or of [`Self::Paid`], that staff has paid back in cash.
    PaidBackInCash,
    PaidBackByTransfer,
    /// [`Folio::paid_at_channel`].
    Paid,
}

impl ExternalAmount {
    /// The name in the paths of pages.
    pub const fn path_segment(self) -> &'static str {
        match self {
            Self::Fee => "fee",
            Self::Collected => "collected",
            Self::Commission => "commission",
            Self::PaidBefore => "paid-before",
            Self::PaidBackInCash => "paid-back-in-cash",
            Self::PaidBackByTransfer => "paid-back-by-transfer",
            Self::Paid => "paid",
        }
    }

    /// The method by which money is paid back.
    pub const fn method(self) -> Option<HotelMethod> {
        match self {
            Self::PaidBackInCash => Some(HotelMethod::Cash),
            Self::PaidBackByTransfer => Some(HotelMethod::BankTransfer),
            Self::Fee | Self::Collected | Self::Commission | Self::PaidBefore | Self::Paid => None,
        }
    }
}

impl Reservation {
    /// The company of its portal. The id follows from the hotel and the portal's name, in any of its [spellings](booking_key).
    pub fn portal(&self) -> Option<CompanyId> {
        let is_of_portal = self.has_portal_amounts() || self.portal_money().commission > 0;
        is_of_portal.then(|| {
            let key = booking_key(self.origin.source.name(), &self.hotel.to_string());
            CompanyId(self.hotel.slot().prefix(key))
        })
    }

    /// All 0 unless it comes from a portal.
    pub fn portal_money(&self) -> PortalMoney {
        self.origin.portal.as_ref().map(|record| record.money).unwrap_or_default()
    }

    /// The present value of an amount; `None` if the reservation has no such amount.
    pub fn external_amount(&self, kind: ExternalAmount) -> Option<i64> {
        let folio = &self.folio;
        let has_record = self.origin.portal.is_some();
        let is_delivered = has_record && self.has_portal_amounts();
        let was_paid = folio.lines.iter().any(|line| line.item == FolioItem::PaidElsewhere);
        let has_payment = folio.lines.iter().any(|line| line.item == FolioItem::PaidAtChannel);
        match kind {
            ExternalAmount::Paid => has_payment.then(|| folio.paid_at_channel()),
            ExternalAmount::Fee => {
                let has_fee = self.portal_fee() > 0 || self.given_up_portal_stays().next().is_some();
                (is_delivered && has_fee).then(|| self.portal_fee())
            }
            ExternalAmount::Collected => is_delivered.then(|| folio.collected()),
            ExternalAmount::Commission => has_record.then(|| self.portal_money().commission),
            ExternalAmount::PaidBefore => (was_paid || self.was_imported()).then(|| folio.paid_before()),
            ExternalAmount::PaidBackInCash | ExternalAmount::PaidBackByTransfer => {
                let item = FolioItem::PaidBack { method: kind.method()? };
                let amount = folio.sum(|own| *own == item);
                (was_paid || has_payment || self.portal_goodwill() > 0 || amount != 0).then_some(amount)
            }
        }
    }

    /// The discounts on charges that the portal has collected. The hotel pays them out.
    pub fn portal_goodwill(&self) -> i64 {
        (-self.folio.sum_of_guests(|item| *item == FolioItem::Discount)).min(self.folio.collected())
    }

    /// The portal's rooms that were cancelled, by either side.
    pub fn cancelled_portal_stays(&self) -> impl Iterator<Item = &Stay> {
        let last = self.stays.iter().filter(|_| self.status() == Status::Cancelled);
        self.cancelled_stays.iter().chain(last).filter(|stay| stay.is_external)
    }

    /// [`Self::cancelled_portal_stays`], and those whose guests have not come or have left early.
    pub fn given_up_portal_stays(&self) -> impl Iterator<Item = &Stay> {
        let ended = self.stays.iter().filter(|stay| {
            let has_ended = stay.is_shortened() || stay.state.status() == StayStatus::NoShow;
            stay.is_external && has_ended && self.status() != Status::Cancelled
        });
        self.cancelled_portal_stays().chain(ended)
    }

    /// Whether a line is the fee for a room that was given up, or its waiver, other than for a room that the desk has added.
    pub fn is_portal_fee(&self, line: &FolioLine) -> bool {
        let is_fee = matches!(
            line.item,
            FolioItem::Fee {
                kind: FeeKind::Cancellation
                    | FeeKind::RoomCancellation
                    | FeeKind::NoShow
                    | FeeKind::EarlyDeparture
            }
        );
        is_fee && !self.is_for_added_room(line)
    }

    /// The sum of the lines that [are a portal's fee](Self::is_portal_fee), in minor units.
    pub fn portal_fee(&self) -> i64 {
        self.folio.lines.iter().filter(|line| self.is_portal_fee(line)).map(|line| line.amount).sum()
    }

    /// The payer, the date and the amount of each charge that a portal's money can cover: the price of its rooms and their
    /// fees, unless a company pays them.
    pub fn covered_charges(&self) -> Vec<(Payer, Date, i64)> {
        let folio = &self.folio;
        let charges = folio.lines.iter().filter(|line| {
            line.item.is_charge() && line.item != FolioItem::Discount && line.payer.company().is_none()
        });
        let parts = charges.flat_map(|line| folio.parts_of(line)).map(|(part, _)| part);
        parts
            .filter(|part| part.item.is_in_room_price() || part.item.is_fee() || part.is_day_price())
            .filter(|part| !self.is_for_added_room(part))
            .map(|part| (part.payer, part.date, part.amount))
            .collect()
    }

    /// Whether staff has to find out what the portal will pay: it collects more than the charges, or has stated no fee.
    pub fn has_portal_question(&self) -> bool {
        let money = self.portal_money();
        money.lacks_fee
            || (money.collected > 0 && money.collected - money.settled(&self.folio) > self.folio.collected())
    }

    /// The amount that staff still has to charge to the portal's virtual card, in minor units. The guest is not asked for it.
    pub fn due_from_virtual_card(&self) -> i64 {
        let record = self.origin.portal.as_ref().filter(|one| one.payment == ChannelPayment::VirtualCard);
        let Some(record) = record else { return 0 };
        let price: i64 = record.stays.iter().flat_map(|stay| &stay.gross).sum();
        let totals = self.totals();
        // A stated amount does not include the part that the portal collects.
        let whole = record.money.card.map_or(price + self.portal_fee(), |card| card + self.folio.collected());
        let by_guest =
            record.money.card.map_or(0, |card| self.paid_beside_card(card, totals.charges - whole));
        (whole - (totals.paid - by_guest)).min(totals.due_for_stay).max(0)
    }

    /// The amount that the guest has paid of the `rest` that a virtual `card` does not cover.
    ///
    /// A payment does not say whose card it came from. With a card of 150 and a rest of 50, one of 50 is the guest's, and one of 150 or 60
    /// is the portal's. Cash and transfers are always the guest's.
    fn paid_beside_card(&self, mut card: i64, rest: i64) -> i64 {
        let elsewhere = (self.folio.paid_elsewhere() - self.folio.collected(), None);
        let here = self.accepted_payments().map(|payment| (payment.left(), payment.method));
        let mut paid = 0;
        for (amount, method) in std::iter::once(elsewhere).chain(here) {
            let may_be_card = !matches!(method, Some(HotelMethod::Cash | HotelMethod::BankTransfer));
            if may_be_card && (amount == card || amount > rest - paid) {
                card -= amount;
            } else {
                paid += amount;
            }
        }
        paid.min(rest).max(0)
    }

    /// The first day on which the portal's virtual card can be charged.
    pub fn virtual_card_from(&self) -> Date {
        self.portal_money().card_from.unwrap_or_else(|| self.dates().check_in())
    }

    /// The most that the hotel's policy can charge as a fee, in minor units. It never makes one from a portal's money, or from its
    /// virtual card.
    pub fn policy_fee_max(&self) -> i64 {
        let has_card =
            self.origin.portal.as_ref().is_some_and(|one| one.payment == ChannelPayment::VirtualCard);
        if has_card || self.folio.collected() > 0 { 0 } else { self.fee_max() }
    }

    /// Whether it is a portal's booking, or was imported with money that its portal has collected.
    fn has_portal_amounts(&self) -> bool {
        matches!(self.origin.source, Source::Channel { .. }) || self.portal_money().stated > 0
    }

    fn is_for_added_room(&self, line: &FolioLine) -> bool {
        let mut stays = self.stays.iter().chain(&self.cancelled_stays);
        stays.any(|stay| !stay.is_external && line.stay == Some(stay.number))
    }
}
