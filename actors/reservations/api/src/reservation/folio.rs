//! Folios in responses.

use api_types::{Balance, Id, Payer, RoutingPayer, Schema, Tax};
use contracts::reservations::{self, FolioItem, Reservation, WriteOffKind};
use domain::{InvoiceId, PaymentId, ReservationId, StayId};
use edge::WithETag;
use guest_texts::Locale;
use poem_openapi::{Enum, Object};

/// The account of a reservation.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct Folio {
    /// In the order of their posting. Lines are only appended: a correction is a line that reverses another.
    pub lines: Vec<FolioLine>,
    /// The sum of the lines that no company pays.
    pub balance: Balance,
    /// The part of the balance that the buyers of invoices pay later. The guest owes the rest.
    pub due_on_account: Balance,
    /// The booker, and each other payer who has a line.
    pub payers: Vec<FolioPayer>,
    /// The payers of new charges.
    pub routing: FolioRouting,
}

/// One payer's part of a folio.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct FolioPayer {
    /// The payer.
    pub payer: Schema<Payer>,
    /// The sum of the payer's lines; negative if the payer is owed money. A company's payments are on its account, not here.
    pub balance: Balance,
}

/// The payers of new charges. A `guest` is the guest of the charge's stay; the booker then pays the charges without a stay.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct FolioRouting {
    /// Nights with the taxes in their price. Fees and discounts go to the payer of the nights that they concern.
    pub room_charges: Schema<RoutingPayer>,
    /// Extras, incidentals, and taxes that are paid at the hotel.
    pub other_charges: Schema<RoutingPayer>,
}

/// The subject of a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
#[oai(rename_all = "snake_case")]
pub enum FolioLineKind {
    RoomNight,
    Extra,
    Tax,
    Fee,
    Discount,
    Payment,
    Refund,
    Incidental,
    PaidElsewhere,
    Chargeback,
    WriteOff,
    Share,
}

/// A line of a folio.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct FolioLine {
    /// Counts the lines, from 1.
    pub line_number: u32,
    /// A `room_night` has its taxes; tourist taxes have lines of the kind `tax`. Staff posts an `incidental`. A portal or a
    /// former system has collected `paid_elsewhere`. A `chargeback` is a dispute that the hotel has lost. A `write_off`
    /// changes the balance, but no revenue or tax. Two lines of the kind `share` pass a part of a night or an extra to another payer.
    pub kind: FolioLineKind,
    /// The night that it is for, or else the hotel's business date when it was posted.
    pub date: edge::Date,
    /// The name of the room type, the extra or the tax, or a text in English.
    pub description: String,
    /// In minor units, with all taxes. Charges and refunds are positive; payments and discounts are negative.
    pub amount: i64,
    /// `amount` without its taxes.
    pub net_amount: i64,
    /// The taxes in `amount`.
    pub taxes: Vec<FolioTax>,
    /// The stay that it is for; absent if it is for the whole booking.
    pub stay_id: Option<Id<StayId>>,
    /// Who pays the charge, or for whom the payment or refund is.
    pub payer: Schema<Payer>,
    /// Of the reversal and the copy by which a charge has moved to another payer: the number of the charge's first line.
    pub moved_from_line_number: Option<u32>,
    /// Of the reversal and the two parts by which a charge was split: the number of the charge's first line.
    pub split_from_line_number: Option<u32>,
    /// The expense of a write-off. Only for staff.
    pub write_off_kind: Option<Schema<WriteOffKind>>,
    /// Of a tax: whether it is paid at the hotel, outside the reservation's `total`.
    pub paid_at_hotel: Option<bool>,
    /// The payment, of a payment, a refund or a chargeback.
    pub payment_id: Option<Id<PaymentId>>,
    /// The number of the line that this one reverses.
    pub reverses_line_number: Option<u32>,
    /// Of a discount, a waived fee or a share: its part of each line that it is for. Its `taxes` are those of these parts.
    pub reduces: Option<Vec<FolioReduction>>,
    /// Of the reversal and the new line by which a discount has followed a change of its charges, or a write-off has shrunk: the number
    /// of its first line. A share follows in the same way, and its positive line always has this number.
    pub replaces_line_number: Option<u32>,
    /// Why staff has posted a discount, a waiver, a write-off or a reversal. Only for staff, and not in the list of a hotel's lines.
    pub reason: Option<String>,
    /// The reference with which it was posted.
    pub reference: Option<String>,
    /// The valid invoice that it is on.
    pub invoice_id: Option<Id<InvoiceId>>,
    /// When it was posted.
    pub posted_at: edge::Instant,
    /// The reservation. Only in the list of a hotel's lines, and from `getFolioLine`.
    pub reservation_id: Option<Id<ReservationId>>,
    /// The currency of its amounts. Only in the list of a hotel's lines, and from `getFolioLine`.
    pub currency: Option<String>,
    /// Of a gift voucher or a tip, which is no revenue.
    pub liability: Option<api_types::Schema<domain::Liability>>,
}

/// The share of one charge in a discount.
#[derive(Debug, Clone, Object, edge::WriteJson)]
pub struct FolioReduction {
    /// The number of the charge's line.
    pub line_number: u32,
    /// In minor units, with its taxes and with the sign of the discount.
    pub amount: i64,
}

impl Folio {
    /// The folio for staff, with the version of its reservation.
    pub(crate) fn with_etag(reservation: Reservation) -> WithETag<Self> {
        WithETag::new(reservation.version.into(), Self::new(&reservation, true))
    }

    /// Only staff reads the lines that the guests of the rooms pay.
    pub(crate) fn new(reservation: &Reservation, is_staff: bool) -> Self {
        let shows = |payer: reservations::Payer| is_staff || payer.stay().is_none();
        let balance = Balance::new(reservation.folio.balance(), reservation.currency);
        let payer = |(payer, sum): (reservations::Payer, i64)| FolioPayer {
            payer: Payer::shown(reservation.id, payer),
            balance: Balance::new(sum, reservation.currency),
        };
        let routing = reservation.folio.routing;
        let on_account = reservation.totals().due - reservation.due_from_guest();
        let lines = (1_u32..).zip(&reservation.folio.lines).filter(|(_, own)| shows(own.payer));
        let payers = reservation.folio.balances().into_iter().filter(|(own, _)| shows(*own));
        Self {
            lines: lines.map(|(number, _)| FolioLine::of(reservation, number, is_staff)).collect(),
            balance,
            due_on_account: Balance::new(on_account, reservation.currency),
            payers: payers.map(payer).collect(),
            routing: FolioRouting {
                room_charges: Schema(routing.rooms.into()),
                other_charges: Schema(routing.others.into()),
            },
        }
    }
}

impl FolioLine {
    /// The line with a number that the folio has.
    pub(crate) fn of(reservation: &Reservation, number: u32, is_staff: bool) -> Self {
        let line = &reservation.folio.lines[number as usize - 1];
        let shown = Self::new(reservation.id, number, line.clone(), reservation.invoice_of_line(number));
        if is_staff {
            Self { reason: line.reason.clone(), ..shown }
        } else {
            Self { write_off_kind: None, ..shown }
        }
    }

    fn new(
        reservation: ReservationId,
        number: u32,
        line: reservations::FolioLine,
        invoice: Option<InvoiceId>,
    ) -> Self {
        let kind = match &line.item {
            FolioItem::RoomNight { .. } => FolioLineKind::RoomNight,
            FolioItem::Extra { .. } => FolioLineKind::Extra,
            FolioItem::Tax { .. } => FolioLineKind::Tax,
            FolioItem::Fee { .. } => FolioLineKind::Fee,
            FolioItem::Discount | FolioItem::TaxWaiver => FolioLineKind::Discount,
            FolioItem::WriteOff { .. } => FolioLineKind::WriteOff,
            FolioItem::Share { .. } => FolioLineKind::Share,
            FolioItem::Payment { .. } => FolioLineKind::Payment,
            FolioItem::Refund { .. } => FolioLineKind::Refund,
            FolioItem::Incidental { .. } => FolioLineKind::Incidental,
            FolioItem::PaidElsewhere
            | FolioItem::PaidAtChannel
            | FolioItem::PaidBack { .. }
            | FolioItem::Collected => FolioLineKind::PaidElsewhere,
            FolioItem::Chargeback { .. } => FolioLineKind::Chargeback,
        };
        let share = |share: &reservations::Reduction| FolioReduction {
            line_number: share.line,
            amount: share.amount,
        };
        Self {
            line_number: number,
            kind,
            reduces: crate::non_empty(line.reduces.iter().map(share)),
            replaces_line_number: line.replaces,
            reason: None,
            date: api_types::date(line.date),
            description: guest_texts::folio_text(Locale::DEFAULT, &line.item, line.amount),
            amount: line.amount,
            net_amount: line.amount - line.taxes.iter().map(|tax| tax.amount).sum::<i64>(),
            paid_at_hotel: (kind == FolioLineKind::Tax).then(|| line.item.is_tax_at_hotel()),
            payment_id: match line.item {
                FolioItem::Payment { payment }
                | FolioItem::Refund { payment, .. }
                | FolioItem::Chargeback { payment } => Some(Id(payment)),
                _ => None,
            },
            taxes: line.taxes.into_iter().map(FolioTax::from).collect(),
            stay_id: line.stay.map(|stay| Id(StayId::new(reservation, stay))),
            payer: Payer::shown(reservation, line.payer),
            moved_from_line_number: line.moved_from,
            split_from_line_number: line.split_from,
            liability: line.liability.map(api_types::Schema),
            write_off_kind: match line.item {
                FolioItem::WriteOff { kind } => Some(kind.into()),
                _ => None,
            },
            reverses_line_number: line.reverses,
            reference: line.reference.map(|reference| reference.text),
            invoice_id: invoice.map(Id),
            posted_at: line.posted_at.into(),
            reservation_id: None,
            currency: None,
        }
    }
}

impl From<reservations::ListedLine> for FolioLine {
    fn from(listed: reservations::ListedLine) -> Self {
        Self {
            reservation_id: Some(Id(listed.reservation)),
            currency: Some(listed.currency.to_string()),
            ..Self::new(listed.reservation, listed.number, listed.line, listed.invoice)
        }
    }
}

/// A tax in a line of a folio.
#[derive(Debug, Clone, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub struct FolioTax {
    /// The name, as shown to guests.
    pub name: String,
    /// Its kind.
    pub kind: api_types::Schema<domain::TaxKind>,
    /// In minor units, with the sign of the line.
    pub amount: i64,
    /// The rate. Absent for a tax with an amount for each person.
    pub percent: Option<f64>,
    /// The amount on which `percent` is due, in minor units.
    pub taxable_amount: Option<i64>,
}

impl From<domain::TaxAmount> for FolioTax {
    fn from(tax: domain::TaxAmount) -> Self {
        let Tax { name, kind, amount, percent, taxable_amount, .. } = tax.into();
        Self { name, kind, amount, percent, taxable_amount }
    }
}
