//! The folio: the account of a confirmed reservation. Everything that states an amount reads [`Reservation::totals`].

use domain::{Date, FeeKind, PaymentId, TaxAmount};
use protocol::{Personal, Timestamp};
use serde::{Deserialize, Serialize};

use super::{DiscountKind, Payer, Reduction, Reservation, RevenueKind, Routing};
use crate::payments::{DisputeState, HotelMethod, RefundSums};

/// Charges and payments, in the order of their posting. Lines are only appended: a correction is a reversing line.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct Folio {
    /// The first has the number 1. Empty until the reservation is confirmed.
    pub lines: Vec<FolioLine>,
    pub routing: Routing,
    /// The amount that each payer had paid for charges that have moved to another one, in minor units. Only staff refunds it: a change or a
    /// cancellation does not.
    pub withheld: Vec<(Payer, i64)>,
}

/// A line of a folio.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct FolioLine {
    pub posted_at: Timestamp,
    /// The night that it is for, or else the business date of its posting.
    pub date: Date,
    pub item: FolioItem,
    /// In minor units, with all taxes. Positive amounts raise the balance.
    pub amount: i64,
    /// The taxes in `amount`.
    #[impersonal]
    pub taxes: Vec<TaxAmount>,
    /// The number of the line that this one reverses.
    pub reverses: Option<u32>,
    /// The number of the stay that it is for; `None` if it is for the whole booking.
    pub stay: Option<u16>,
    pub payer: Payer,
    /// The user or client that posted it by hand. Only staff are shown it.
    #[impersonal]
    pub by: Option<String>,
    #[serde(default)]
    #[personal(erased = None)]
    pub reference: Option<Box<LineReference>>,
    /// Of the reversal and the copy by which a charge has moved to another payer: the number of the charge's first line.
    pub moved_from: Option<u32>,
    /// Of a night: the part of its price that is for meals, as prices are quoted.
    pub meals: i64,
    /// Its kind of revenue, if that does not follow from `item`. It outlasts the erasure of a description.
    #[impersonal]
    pub revenue_kind: Option<RevenueKind>,
    /// Of a discount or a waived fee: its share of each line that it reduces. Its `taxes` are the sum of theirs.
    #[impersonal]
    pub reduces: Vec<Reduction>,
    /// Of such a line: how it has come by these.
    pub discount: DiscountKind,
    /// Of the reversal and the new line by which it has followed its charges: the number of its first line.
    pub replaces: Option<u32>,
}

/// The poster's own name for a line, such as the number of a till's check. It prevents a second posting.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct LineReference {
    pub text: String,
    /// The line was posted on another server, where its poster had another id. So the reference applies to all callers.
    pub is_imported: bool,
}

/// The subject of a line. Stored: variants are only appended.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub enum FolioItem {
    /// One night in one room, with its taxes other than tourist taxes.
    #[impersonal]
    RoomNight {
        room_name: String,
    },
    /// A tourist tax of one night with any VAT on it, or the rounding difference of a tax after a change.
    #[impersonal]
    Tax {
        name: String,
        at_hotel: bool,
    },
    /// It has its share of the taxes of the nights that it replaces. Negative if staff waives it.
    Fee(FeeKind),
    /// Staff has lowered some charges, waived a tourist tax, or refunded money that was not owed. It is negative.
    Discount,
    Payment(PaymentId),
    /// Positive while the money is on its way or has arrived, and negative if it has come back.
    Refund(PaymentId),
    /// One charge of an extra, with its tax.
    #[impersonal]
    Extra {
        name: String,
        quantity: u32,
    },
    /// A charge that staff has posted, such as the minibar. It is no part of the total, and is due at the hotel.
    Incidental {
        #[personal(erased = crate::privacy::ERASED_ITEM.to_owned())]
        name: String,
        quantity: u32,
    },
    /// Money that a portal has collected, or that was paid in a former system. Negative, unless it was refunded there. It cannot be
    /// refunded here.
    PaidElsewhere,
    /// The cardholder has got back money of this payment by a dispute. Negative if the hotel has won it after all.
    Chargeback(PaymentId),
}

/// A payment that has succeeded, with its refunds. Amounts are in minor units.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReceivedPayment {
    pub id: PaymentId,
    /// `false` if it came too late or was not due. Then it is refunded in full, and is not on the folio.
    pub is_accepted: bool,
    pub captured: i64,
    /// The part that paid charges which [are due at the hotel](FolioItem::is_due_at_hotel).
    pub for_due_at_hotel: i64,
    /// The total of its refunds that the reservation has ordered. Disputes that were lost count towards it.
    pub promised: i64,
    pub refunds: RefundSums,
    /// `None`: by card, at the bank.
    pub method: Option<HotelMethod>,
    /// The invoice that it settles, if staff has named one.
    pub invoice: Option<domain::InvoiceId>,
    /// Its refunds have this payer, and so have its lines, except the [shares](Reservation::shares_of_payment) for other guests.
    pub payer: Payer,
}

/// The status of a reservation's refunds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum RefundStatus {
    Pending,
    Succeeded,
    /// The bank could not refund the money, possibly after the refund had succeeded. Staff has to resolve it.
    Failed,
    /// The hotel has taken the payment itself or has imported it, and has not paid the refund out yet.
    DueAtHotel,
}

impl RefundStatus {
    /// The name in REST responses and on pages.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Succeeded => "succeeded",
            Self::Failed => "failed",
            Self::DueAtHotel => "due_at_hotel",
        }
    }
}

/// The refunds of a reservation that have one status.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refund {
    /// In minor units.
    pub amount: i64,
    pub status: RefundStatus,
}

impl FolioItem {
    /// Whether it is the price or a tax of a night.
    pub const fn is_of_night(&self) -> bool {
        matches!(self, Self::RoomNight { .. } | Self::Tax { .. })
    }

    /// Whether it is not a payment, a refund or a chargeback.
    pub const fn is_charge(&self) -> bool {
        !matches!(self, Self::Payment(_) | Self::Refund(_) | Self::PaidElsewhere | Self::Chargeback(_))
    }

    pub const fn is_extra(&self) -> bool {
        matches!(self, Self::Extra { .. })
    }

    /// Whether it is owed only if the guests stay: a night, a tax or an extra.
    pub const fn is_of_stay(&self) -> bool {
        self.is_of_night() || self.is_extra()
    }

    /// Whether it is a night, or a tax that is not paid at the hotel.
    pub const fn is_in_room_price(&self) -> bool {
        self.is_of_night() && !self.is_tax_at_hotel()
    }

    /// Whether it is part of the reservation's total.
    pub const fn is_in_total(&self) -> bool {
        self.is_in_room_price() || self.is_extra()
    }

    pub const fn is_discount(&self) -> bool {
        matches!(self, Self::Discount)
    }

    pub const fn is_tax_at_hotel(&self) -> bool {
        matches!(self, Self::Tax { at_hotel: true, .. })
    }

    pub const fn is_incidental(&self) -> bool {
        matches!(self, Self::Incidental { .. })
    }

    /// Whether the desk collects it. No payment schedule includes it, and payments cover it last.
    pub const fn is_due_at_hotel(&self) -> bool {
        self.is_tax_at_hotel() || self.is_incidental()
    }
}

impl FolioLine {
    /// Whether it has the form of a day use's price: an incidental that is room revenue.
    pub fn is_day_price(&self) -> bool {
        self.item.is_incidental() && self.revenue_kind == Some(RevenueKind::Rooms)
    }

    /// A line of the booker for the whole booking, without taxes.
    pub const fn new(posted_at: Timestamp, date: Date, item: FolioItem, amount: i64) -> Self {
        Self {
            posted_at,
            date,
            item,
            amount,
            taxes: Vec::new(),
            reverses: None,
            stay: None,
            payer: Payer::Booker,
            by: None,
            reference: None,
            moved_from: None,
            meals: 0,
            revenue_kind: None,
            reduces: Vec::new(),
            discount: DiscountKind::Spread,
            replaces: None,
        }
    }

    /// Whether it takes a charge from the payer that it has moved from. No stay has changed then.
    pub const fn is_moved_away(&self) -> bool {
        self.moved_from.is_some() && self.reverses.is_some()
    }

    /// Whether it is for one of the stays with these numbers.
    pub fn is_for(&self, stays: &[u16]) -> bool {
        self.stay.is_some_and(|stay| stays.contains(&stay))
    }
}

impl FromIterator<FolioLine> for Folio {
    fn from_iter<T: IntoIterator<Item = FolioLine>>(lines: T) -> Self {
        Self { lines: lines.into_iter().collect(), ..Self::default() }
    }
}

impl Folio {
    /// The sum of the lines whose item is `wanted`.
    pub fn sum(&self, wanted: impl Fn(&FolioItem) -> bool) -> i64 {
        self.lines.iter().filter(|line| wanted(&line.item)).map(|line| line.amount).sum()
    }

    /// [`Self::sum`] without the lines that a company pays.
    pub fn sum_of_guests(&self, wanted: impl Fn(&FolioItem) -> bool) -> i64 {
        let lines = self.lines.iter().filter(|line| line.payer.company().is_none() && wanted(&line.item));
        lines.map(|line| line.amount).sum()
    }

    /// [`Self::sum`] of the lines of one payer.
    pub fn sum_of(&self, payer: Payer, wanted: impl Fn(&FolioItem) -> bool) -> i64 {
        let lines = self.lines.iter().filter(|line| line.payer == payer && wanted(&line.item));
        lines.map(|line| line.amount).sum()
    }

    /// The sum of the lines of each payer. The booker is always among them.
    pub fn balances(&self) -> std::collections::BTreeMap<Payer, i64> {
        let mut balances = std::collections::BTreeMap::from([(Payer::Booker, 0)]);
        self.lines.iter().for_each(|line| *balances.entry(line.payer).or_default() += line.amount);
        balances
    }

    /// The line with this number.
    pub fn line(&self, number: u32) -> Option<&FolioLine> {
        self.lines.get((number as usize).checked_sub(1)?)
    }

    /// The number of the latest copy of a charge that has moved or of a discount that was replaced, and otherwise `number`.
    pub fn latest_copy(&self, number: u32) -> u32 {
        let Some(line) = self.line(number).filter(|line| line.reverses.is_none()) else { return number };
        let is_replaced = line.is_reducing()
            && self.lines.iter().any(|other| other.reverses == Some(number) && other.replaces.is_some());
        let first_of = |line: &FolioLine| if is_replaced { line.replaces } else { line.moved_from };
        let first = first_of(line).or(Some(number));
        let copy = self.lines.iter().rposition(|line| first_of(line) == first && line.reverses.is_none());
        copy.map_or(number, |index| index as u32 + 1)
    }

    /// The standing lines for the nights of the stays with these numbers.
    #[must_use]
    pub fn nights_of(&self, stays: &[u16]) -> Self {
        let lines = self.standing().map(|(_, line)| line);
        lines.filter(|line| line.item.is_of_night() && line.is_for(stays)).cloned().collect()
    }

    /// The sum of all lines that no company pays.
    pub fn balance(&self) -> i64 {
        self.sum_of_guests(|_| true)
    }

    /// The discounts that are left, as a positive amount.
    pub fn discount(&self) -> i64 {
        -self.sum(FolioItem::is_discount)
    }

    /// The money that others have collected, as a positive amount.
    pub fn paid_elsewhere(&self) -> i64 {
        -self.sum(|item| matches!(item, FolioItem::PaidElsewhere))
    }

    /// The sum of the room nights from `date` on: the most that an early departure can cost.
    pub fn nights_from(&self, date: Date) -> i64 {
        let is_wanted =
            |line: &&FolioLine| line.date >= date && matches!(line.item, FolioItem::RoomNight { .. });
        self.lines.iter().filter(is_wanted).map(|line| line.amount).sum()
    }

    /// The lines that neither are reversed nor reverse another, with their numbers.
    pub fn standing(&self) -> impl Iterator<Item = (u32, &FolioLine)> {
        let reversed: std::collections::BTreeSet<u32> =
            self.lines.iter().filter_map(|line| line.reverses).collect();
        (1..)
            .zip(&self.lines)
            .filter(move |(number, line)| line.reverses.is_none() && !reversed.contains(number))
    }

    /// The taxes in the lines whose item is `wanted`, added up by tax and rate.
    pub fn taxes(&self, wanted: impl Fn(&FolioItem) -> bool) -> Vec<TaxAmount> {
        self.taxes_on(|_| true, wanted)
    }

    /// [`Self::taxes`] of the lines with some `dates`.
    pub fn taxes_on(
        &self,
        dates: impl Fn(Date) -> bool,
        wanted: impl Fn(&FolioItem) -> bool,
    ) -> Vec<TaxAmount> {
        let mut sums = Vec::new();
        for line in self.lines.iter().filter(|line| dates(line.date) && wanted(&line.item)) {
            line.taxes.iter().for_each(|tax| tax.clone().add_to(&mut sums, 1));
        }
        sums.retain(|tax| (tax.amount, tax.base) != (0, 0));
        sums
    }
}

impl ReceivedPayment {
    /// The amount that is refunded or is to be. Staff can refund more than was promised. With chargebacks it can exceed the payment.
    pub fn given_back(&self) -> i64 {
        self.promised.max(self.refunds.returned())
    }

    /// The part that the hotel keeps.
    pub fn left(&self) -> i64 {
        (self.captured - self.given_back()).max(0)
    }
}

impl Reservation {
    /// The money that is owed to guests and not on its way, in minor units: negative balances, and failed refunds of payments
    /// that are not on the folio.
    pub fn owed_to_guest(&self) -> i64 {
        let rejected = self.payments.iter().filter(|payment| !payment.is_accepted);
        let of_guests = self.folio.balances().into_iter().filter(|(payer, _)| payer.company().is_none());
        of_guests
            .map(|(_, balance)| (-balance).max(0))
            .chain(rejected.map(|payment| payment.refunds.failed))
            .sum()
    }

    /// The sum of [`ReceivedPayment::for_due_at_hotel`].
    pub fn paid_for_due_at_hotel(&self) -> i64 {
        self.accepted_payments().map(|payment| payment.for_due_at_hotel).sum()
    }

    /// The payments on the folio, the oldest first.
    pub fn accepted_payments(&self) -> impl DoubleEndedIterator<Item = &ReceivedPayment> {
        self.payments.iter().filter(|payment| payment.is_accepted)
    }

    /// Whether a payment was ever accepted, even if it is refunded by now.
    pub fn was_paid(&self) -> bool {
        self.accepted_payments().next().is_some()
    }

    /// The accepted payments. A reservation that has ended without one shows those that came too late.
    fn shown_payments(&self) -> impl Iterator<Item = &ReceivedPayment> {
        let shows_all = !self.was_paid() && !self.status().takes_rooms();
        self.payments.iter().filter(move |payment| payment.is_accepted || shows_all)
    }

    /// The most urgent dispute of its payments that is open.
    pub fn open_dispute(&self) -> Option<DisputeState> {
        let disputes = self.payments.iter().filter_map(|payment| payment.refunds.disputes.current);
        disputes.filter(|dispute| dispute.status.is_open()).min_by_key(DisputeState::urgency)
    }

    /// The money that the booker has got back by disputes, in minor units. A saved card is never charged for it.
    pub fn charged_back(&self) -> i64 {
        self.folio.sum_of(Payer::Booker, |item| matches!(item, FolioItem::Chargeback(_)))
    }

    /// The first payment that has succeeded.
    pub fn first_payment(&self) -> Option<PaymentId> {
        self.shown_payments().next().map(|payment| payment.id)
    }

    /// The fee of its cancellation, no-show or early departure, in minor units.
    pub fn penalty(&self) -> i64 {
        self.folio.sum(|item| {
            matches!(item, FolioItem::Fee(FeeKind::Cancellation | FeeKind::NoShow | FeeKind::EarlyDeparture))
        })
    }

    /// The sum of the refunds that have succeeded, in minor units. A refund that fails later lowers it.
    pub fn refunded(&self) -> i64 {
        self.shown_payments().map(|payment| payment.refunds.refunded).sum()
    }

    /// The refunds by status, the most urgent first. A refund that waits for the end of the hotel's day, or of a dispute, is pending.
    pub fn refunds(&self) -> impl Iterator<Item = Refund> {
        let mut failed = 0;
        let mut at_hotel = 0;
        let mut pending = self.deferred_refund();
        for payment in self.shown_payments() {
            let sums = payment.refunds;
            let unpaid = if sums.disputes.blocks_refunds { 0 } else { sums.failed };
            *(if sums.at_hotel > 0 { &mut at_hotel } else { &mut failed }) += unpaid;
            pending += payment.given_back() - sums.disputes.lost - sums.refunded - unpaid;
        }
        let states = [
            (failed, RefundStatus::Failed),
            (at_hotel, RefundStatus::DueAtHotel),
            (pending, RefundStatus::Pending),
            (self.refunded(), RefundStatus::Succeeded),
        ];
        states.into_iter().filter(|(amount, _)| *amount > 0).map(|(amount, status)| Refund { amount, status })
    }

    /// The first of [`Self::refunds`].
    pub fn refund(&self) -> Option<Refund> {
        self.refunds().next()
    }
}
