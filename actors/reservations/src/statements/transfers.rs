//! The payments that a line of a statement can be, and their indexes.

use contracts::payments::HotelMethod;
use contracts::reservations::{
    AccountEntry, AccountItem, EntryKind, FolioItem, PaymentOutcome, ReceivedPayment, Reservation,
    TransferRecord,
};
use domain::{CompanyId, Date, HotelId, ReservationId};
use group::Index;

use crate::records::{ACCOUNT_ENTRIES, RESERVATIONS};

group::trees!(
    /// A hotel's reservations by the amount and the date of each of their bank transfers.
    pub(crate) const BOOKING_TRANSFERS: Index<(HotelId, i64, Date, ReservationId)> = Index::new(
        250,
        "transfers of reservations",
        &RESERVATIONS.keys(|id, reservation| {
            let transfers = of_booking(reservation).filter(|transfer| transfer.is_by_bank);
            let keys = transfers.map(|transfer| (reservation.hotel, transfer.amount, transfer.date, *id));
            keys.collect::<std::collections::BTreeSet<_>>()
        }),
    )
    .finished();

    /// The payments of a company by their date and amount.
    pub(crate) const COMPANY_TRANSFERS: Index<(CompanyId, Date, i64, u32)> = Index::new(
        251,
        "transfers of companies",
        &ACCOUNT_ENTRIES.keys(|&(company, number), entry| {
            of_entry(entry).map(|transfer| (company, transfer.date, transfer.amount, number))
        }),
    )
    .finished();
);

/// Money that was received without the bank for cards.
#[derive(Debug, Clone, Copy)]
pub(super) struct Transfer {
    pub record: TransferRecord,
    pub amount: i64,
    /// The value date, or else the day of the posting.
    pub date: Date,
    /// Whether its method is the bank transfer. Staff may have chosen another by mistake, or one of the hotel's own.
    pub is_by_bank: bool,
    pub is_void: bool,
    pub is_refunded: bool,
}

pub(super) fn of_booking(reservation: &Reservation) -> impl Iterator<Item = Transfer> {
    let transfer = |payment: &ReceivedPayment| {
        let method = payment.method.filter(|method| *method != HotelMethod::MovedCredit)?;
        let item = FolioItem::Payment { payment: payment.id };
        let posted_on =
            || reservation.folio.lines.iter().find(|line| line.item == item).map(|line| line.date);
        Some(Transfer {
            record: TransferRecord::Payment { reservation: reservation.id, payment: payment.id },
            amount: payment.captured,
            date: payment.value_date.or_else(posted_on)?,
            is_by_bank: method == HotelMethod::BankTransfer,
            is_void: payment.outcome == PaymentOutcome::Voided,
            is_refunded: payment.refunds.refunded > 0,
        })
    };
    reservation.billing.payments.iter().filter_map(transfer)
}

pub(super) fn of_entry(entry: &AccountEntry) -> Option<Transfer> {
    let AccountItem::Payment { method, value_date, .. } = &entry.item else { return None };
    (entry.kind() == EntryKind::Payment).then(|| Transfer {
        record: TransferRecord::Entry { company: entry.company, number: entry.number, settlement: None },
        amount: -entry.amount,
        date: value_date.unwrap_or(entry.date),
        is_by_bank: *method == HotelMethod::BankTransfer,
        is_void: entry.cancelled_by.is_some(),
        is_refunded: false,
    })
}
