//! The folio: the account of a confirmed reservation. Each line does one thing, and a payer's balance is the sum of their lines.
//!
//! | Line | Changes | Leaves alone |
//! |---|---|---|
//! | charge, discount | revenue, taxes, a balance | money |
//! | the two lines of a share | two balances | revenue, taxes, money |
//! | payment, refund, chargeback | money, a balance | revenue, taxes |
//! | transfer to a portal | a balance, the portal's account | revenue, taxes, money |
//! | write-off | an expense, a balance | revenue, taxes, money |
//! | reversal | exactly the line that it names | |

use domain::{Date, ExtraId, FeeKind, Liability, PaymentId, TaxAmount};
use protocol::{Personal, Timestamp};
use serde::{Deserialize, Serialize};

use super::{Payer, Reduction, RevenueKind, Routing, WriteOffKind};

/// Charges and payments, in the order of their posting. Lines are only appended: a correction is a reversing line.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct Folio {
    /// The first has the number 1. Empty until the reservation is confirmed. A line must have no contact details.
    #[serde(serialize_with = "protocol::disclosure::public")]
    pub lines: Vec<FolioLine>,
    pub routing: Routing,
    /// The amount that each payer had paid for charges that have moved to another one, in minor units. Only staff refunds it: a change or a
    /// cancellation does not.
    pub withheld: Vec<(Payer, i64)>,
    /// The part of the booker's balance that only staff collects, in minor units: money that was refunded beyond the credit, whose
    /// payment was voided, or whose charge has failed without a payment request. It falls with the balance.
    pub left_to_staff: i64,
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
    #[personal(erased = None)]
    pub reference: Option<Box<LineReference>>,
    /// Of the reversal and the copy by which a charge has moved to another payer: the number of the charge's first line.
    pub moved_from: Option<u32>,
    /// Of the reversal and the two parts by which a charge was split, and of their copies: the number of the charge's first line.
    pub split_from: Option<u32>,
    /// Of a night: the part of its price that is for meals, as prices are quoted.
    pub meals: i64,
    /// Its kind of revenue, if that does not follow from `item`. It outlasts the erasure of a description.
    #[impersonal]
    pub revenue_kind: Option<RevenueKind>,
    /// Of a gift voucher or a tip: the account that it goes to instead of revenue.
    #[impersonal]
    pub liability: Option<Liability>,
    /// Of a discount, a waived fee or a [`FolioItem::Share`]: its part of each line that it reduces. Its `taxes` are the sum of theirs.
    #[impersonal]
    pub reduces: Vec<Reduction>,
    /// Of the reversal and the new line by which a discount has followed its charges, or a write-off has shrunk: the number of its first
    /// line. A share follows in the same way, and its positive line always has this number.
    pub replaces: Option<u32>,
    /// Why staff has posted a discount, a waiver, a write-off or a reversal. Only staff are shown it.
    pub reason: Option<String>,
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
    RoomNight { room_name: String },
    /// A tourist tax of one night with any VAT on it, or the rounding difference of a tax after a change.
    #[impersonal]
    Tax { name: String, at_hotel: bool },
    /// It has its share of the taxes of the nights that it replaces. Negative if staff waives it.
    Fee { kind: FeeKind },
    /// Staff has lowered the charges that it [reduces](FolioLine::reduces). It is negative.
    Discount,
    /// A discount by which some guests of a stay owe no tourist tax.
    TaxWaiver,
    /// Negative. Its reversal is a void.
    Payment { payment: PaymentId },
    /// Positive while the money is on its way or has arrived, and negative if it has come back.
    Refund {
        payment: PaymentId,
        /// It is credit that has [moved](super::MoveCredit) to another booking, or back from it.
        is_move: bool,
    },
    /// One charge of an extra, with its tax.
    #[impersonal]
    Extra { name: String, quantity: u32, extra: ExtraId },
    /// A charge that staff has posted, such as the minibar. It is no part of the total, and is due at the hotel.
    Incidental {
        #[personal(erased = crate::privacy::ERASED_ITEM.to_owned())]
        name: String,
        quantity: u32,
        /// The article or extra, if it is from the price list.
        #[impersonal]
        extra: Option<ExtraId>,
    },
    /// Money that was paid in a former system. Negative, unless it corrects an earlier line.
    PaidElsewhere,
    /// Staff has paid back money that was paid in a former system or at a channel manager. Positive, unless it corrects an earlier line.
    #[impersonal]
    PaidBack { method: crate::payments::HotelMethod },
    /// A transfer to the account of the portal that collects the amount. Negative, unless it lowers an earlier one.
    Collected,
    /// The cardholder has got back money of this payment by a dispute. Negative if the hotel has won it after all.
    Chargeback { payment: PaymentId },
    /// Negative for an amount that the hotel will not get, and positive for a small credit that it keeps.
    #[impersonal]
    WriteOff { kind: WriteOffKind },
    /// Money that was paid to the hotel at its channel manager. Negative, unless it lowers an earlier line.
    PaidAtChannel,
    /// A part of one night or extra that another payer has taken over; the charge's own line stays whole. It is a pair of lines that
    /// both [name](FolioLine::reduces) the charge: a negative one for its payer, and then the opposite for `to`.
    #[impersonal]
    Share { to: Payer },
}

impl FolioItem {
    /// Tells the lines of one stay and date apart: the name of a tax, or the id of an extra. A night has neither.
    pub fn key(&self) -> (Option<&str>, Option<ExtraId>) {
        match self {
            Self::Tax { name, .. } => (Some(name), None),
            Self::Extra { extra, .. } => (None, Some(*extra)),
            _ => (None, None),
        }
    }

    pub const fn is_room_night(&self) -> bool {
        matches!(self, Self::RoomNight { .. })
    }

    pub const fn is_share(&self) -> bool {
        matches!(self, Self::Share { .. })
    }

    /// Whether it is the price or a tax of a night.
    pub const fn is_of_night(&self) -> bool {
        matches!(self, Self::RoomNight { .. } | Self::Tax { .. })
    }

    /// Whether it changes revenue or taxes: a charge or a discount.
    pub const fn is_charge(&self) -> bool {
        !self.is_money() && !self.is_write_off()
    }

    pub const fn is_money(&self) -> bool {
        matches!(self, Self::Payment { .. } | Self::Refund { .. } | Self::Chargeback { .. })
            || self.is_paid_elsewhere()
    }

    /// Whether it is about money that a portal, a channel manager or a former system has taken.
    pub const fn is_paid_elsewhere(&self) -> bool {
        matches!(self, Self::PaidElsewhere | Self::PaidBack { .. } | Self::Collected | Self::PaidAtChannel)
    }

    pub fn is_refund_of(&self, id: PaymentId) -> bool {
        matches!(self, Self::Refund { payment, .. } if *payment == id)
    }

    pub const fn is_write_off(&self) -> bool {
        matches!(self, Self::WriteOff { .. })
    }

    pub const fn is_fee(&self) -> bool {
        matches!(self, Self::Fee { .. })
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
        matches!(self, Self::Discount | Self::TaxWaiver)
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
            split_from: None,
            meals: 0,
            revenue_kind: None,
            liability: None,
            reduces: Vec::new(),
            replaces: None,
            reason: None,
        }
    }

    /// Whether staff can reverse it. Nights, extras and fees follow from the stay, and a payment is voided.
    pub fn is_reversible(&self) -> bool {
        self.reverses.is_none()
            && (self.item.is_incidental() || self.item.is_write_off() || self.is_reducing())
    }

    /// Whether it takes a charge from the payer that it has moved from. No stay has changed then.
    pub const fn is_moved_away(&self) -> bool {
        self.moved_from.is_some() && self.reverses.is_some()
    }

    /// Whether staff can split it, provided that it has not been reversed. A night or an extra is posted again whenever the stay
    /// changes, so it stays one line and gets a [`FolioItem::Share`].
    pub fn is_splittable(&self) -> bool {
        self.is_reducible() && !matches!(self.item, FolioItem::Tax { .. }) && !self.is_day_price()
    }

    /// Whether it is the line of a share for the payer who takes it over, or the reversal of that line.
    pub fn is_taken_over(&self) -> bool {
        matches!(self.item, FolioItem::Share { to } if to == self.payer)
    }

    /// Whether it reverses a charge that two parts replace.
    pub const fn is_split_away(&self) -> bool {
        self.split_from.is_some() && self.reverses.is_some()
    }

    /// The number of the line with which a charge was posted, before any move or split. `number` is its own.
    pub fn original(&self, number: u32) -> u32 {
        self.split_from.or(self.moved_from).unwrap_or(number)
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
    /// The item of a line, or that of its charge if it is a share.
    fn item_of<'a>(&'a self, line: &'a FolioLine) -> &'a FolioItem {
        let shared = line.reduces.first().filter(|_| line.item.is_share());
        &shared.and_then(|share| self.line(share.line)).unwrap_or(line).item
    }

    /// The sum of the lines whose item is `wanted`. A share counts as its charge.
    pub fn sum(&self, wanted: impl Fn(&FolioItem) -> bool) -> i64 {
        self.lines.iter().filter(|line| wanted(self.item_of(line))).map(|line| line.amount).sum()
    }

    /// [`Self::sum`] without the lines that a company pays.
    pub fn sum_of_guests(&self, wanted: impl Fn(&FolioItem) -> bool) -> i64 {
        let lines =
            self.lines.iter().filter(|line| line.payer.company().is_none() && wanted(self.item_of(line)));
        lines.map(|line| line.amount).sum()
    }

    /// [`Self::sum`] of the lines of one payer.
    pub fn sum_of(&self, payer: Payer, wanted: impl Fn(&FolioItem) -> bool) -> i64 {
        let lines = self.lines.iter().filter(|line| line.payer == payer && wanted(self.item_of(line)));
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

    /// The number of the latest copy of a charge that has moved or of a discount or write-off that was replaced, and otherwise `number`.
    pub fn latest_copy(&self, number: u32) -> u32 {
        let Some(line) = self.line(number).filter(|line| line.reverses.is_none()) else { return number };
        let is_replaced =
            self.lines.iter().any(|other| other.reverses == Some(number) && other.replaces.is_some());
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
        -self.sum(FolioItem::is_paid_elsewhere)
    }

    /// The amount that is transferred to the portal's account.
    pub fn collected(&self) -> i64 {
        -self.sum(|item| matches!(item, FolioItem::Collected))
    }

    /// The money that was paid in a former system, including any that was paid back here.
    pub fn paid_before(&self) -> i64 {
        -self.sum(|item| matches!(item, FolioItem::PaidElsewhere))
    }

    /// The money that was paid at the channel manager, including any that was paid back here.
    pub fn paid_at_channel(&self) -> i64 {
        -self.sum(|item| matches!(item, FolioItem::PaidAtChannel))
    }

    /// The sum of the room nights from `date` on: the most that an early departure can cost.
    pub fn nights_from(&self, date: Date) -> i64 {
        let is_wanted = |line: &&FolioLine| line.date >= date && line.item.is_room_night();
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
