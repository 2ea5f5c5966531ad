//! The bookings and companies that the lines of a statement can be for: those that owe something, those that a line names, and those
//! with a transfer of a line's amount.

use std::collections::{BTreeMap, BTreeSet};

use contracts::payments::BankMode;
use contracts::reservations::{
    AccountEntry, BankLine, BookingItem, Company, Debtor, INVOICED_BOOKINGS_MAX, InvoiceReference, Payer,
    Reservation, TransferRecord,
};
use domain::{Date, Hotel, ReservationId};
use group::View;

use super::clues::{Clues, name_words};
use super::fingerprints::{RECORDED_LINES, RecordedLine};
use super::transfers::{self, BOOKING_TRANSFERS, COMPANY_TRANSFERS, Transfer};
use crate::booking::indexes::{BY_NUMBER, PAYMENT_REQUESTED};
use crate::companies::counts;
use crate::companies::trees::UNSETTLED;
use crate::records::indexes::DEADLINES;
use crate::records::{
    ACCOUNT_ENTRIES, BANK, COMPANIES, INVOICES, OPEN_INVOICES, OPEN_ITEMS, RESERVATIONS, period,
};

/// Staff may enter a transfer so many days before it arrives, on seeing the payer's confirmation.
pub(super) const EARLY_DAYS: i32 = 7;
/// Staff may enter a transfer so many days late, and a bank may return it.
pub(super) const LATE_DAYS: i32 = 60;

/// The dates in which transfers are looked for, by their amounts.
type Periods = BTreeMap<i64, (Date, Date)>;

/// A debtor with its debts and transfers.
pub(super) struct Account {
    pub debtor: Debtor,
    pub name: String,
    /// The [words](name_words) of its names, with those on its invoices.
    pub words: BTreeSet<String>,
    /// No earlier transfer can be for it.
    pub since: Date,
    /// The amounts that it can be expected to pay, apart from single invoices. The most urgent is the first, and the whole debt the last.
    pub debts: Vec<i64>,
    pub invoices: Vec<OpenInvoice>,
    /// The oldest bookings that a portal has not paid out.
    pub unsettled: Vec<BookingItem>,
    pub transfers: Vec<Transfer>,
    /// It is not among the transfers yet.
    pub open_payment: Option<TransferRecord>,
    /// The company that pays for a booking.
    pub paid_by: Option<Debtor>,
}

pub(super) struct OpenInvoice {
    pub reference: InvoiceReference,
    pub open: i64,
    pub payer: Option<Payer>,
}

impl Account {
    /// Its debts and the amounts of its open invoices.
    pub fn amounts(&self) -> impl Iterator<Item = i64> {
        self.debts.iter().copied().chain(self.invoices.iter().map(|invoice| invoice.open))
    }
}

/// Reads the accounts of one hotel.
pub(super) struct AccountReader<'a> {
    pub view: &'a View<'a>,
    pub hotel: &'a Hotel,
    bank: Option<BankMode>,
}

impl<'a> AccountReader<'a> {
    pub fn new(view: &'a View<'a>, hotel: &'a Hotel) -> Self {
        Self { view, hotel, bank: view.get(&BANK, &0) }
    }

    /// Also returns the fingerprints with the lines' amounts.
    pub fn read(&self, lines: &[BankLine], clues: &[Clues]) -> (Vec<Account>, Vec<RecordedLine>) {
        let (view, hotel) = (self.view, self.hotel.id);
        let mut periods = Periods::new();
        for line in lines {
            let days_before = if line.amount < 0 { LATE_DAYS } else { EARLY_DAYS };
            let own = (line.date.plus_days(-days_before), line.date.plus_days(LATE_DAYS));
            let period = periods.entry(line.amount.saturating_abs()).or_insert(own);
            *period = (period.0.min(own.0), period.1.max(own.1));
        }
        let mut ids = BTreeSet::new();
        ids.extend(view.scan(&DEADLINES, &(hotel,)).map(|((.., id), ())| id));
        ids.extend(view.scan(&PAYMENT_REQUESTED, &(hotel,)).map(|((_, id), ())| id));
        let mut buyers = BTreeMap::<ReservationId, BTreeSet<String>>::new();
        for invoice in view.scan(&OPEN_INVOICES, &(hotel,)).filter_map(|(_, id)| view.get(&INVOICES, &id)) {
            let Some(id) = invoice.content.subject.reservation() else { continue };
            let words = invoice.recipient.iter().flat_map(|recipient| name_words(&recipient.buyer.name));
            buyers.entry(id).or_default().extend(words);
        }
        ids.extend(buyers.keys());
        for number in clues.iter().flat_map(Clues::booking_numbers) {
            ids.extend(view.scan(&BY_NUMBER, &(number.0,)).map(|((_, id), ())| id));
        }
        let mut fingerprints = Vec::new();
        for (&amount, &(from, to)) in &periods {
            let rows = view.scan_after(
                &RECORDED_LINES,
                &(hotel, amount),
                &(hotel, amount, from.plus_days(-1), u32::MAX),
                false,
            );
            fingerprints.extend(rows.through(&(hotel, amount, to)).map(|(_, recorded)| recorded));
            let first = (hotel, amount, from, ReservationId(0));
            let rows = view.scan_after(&BOOKING_TRANSFERS, &(hotel, amount), &first, false);
            ids.extend(rows.through(&(hotel, amount, to)).map(|((.., id), ())| id));
        }
        for record in fingerprints.iter().flat_map(|recorded| &recorded.records) {
            if let TransferRecord::Payment { reservation, .. } = record {
                ids.insert(*reservation);
            }
        }
        let days = periods.values().copied().reduce(|one, other| (one.0.min(other.0), one.1.max(other.1)));
        let bookings = ids.into_iter().filter_map(|id| self.reservation(id));
        let mut accounts: Vec<_> =
            bookings.map(|one| of_booking(&one, buyers.remove(&one.id).unwrap_or_default())).collect();
        accounts.extend(view.scan(&COMPANIES, &(hotel,)).map(|(_, one)| self.of_company(&one, days)));
        (accounts, fingerprints)
    }

    /// `None` unless it belongs to the hotel's current books.
    pub fn reservation(&self, id: ReservationId) -> Option<Reservation> {
        self.view.get(&RESERVATIONS, &id).filter(|one| {
            (one.hotel, one.currency) == (self.hotel.id, self.hotel.currency)
                && counts(one.origin.test_bank, self.bank)
                && !one.origin.is_discarded
        })
    }

    /// With all its transfers of these days, since a line may have been entered in parts.
    fn of_company(&self, company: &Company, days: Option<(Date, Date)>) -> Account {
        let (view, id) = (self.view, company.id);
        let is_current =
            |currency, test_bank| currency == self.hotel.currency && counts(test_bank, self.bank);
        let entry = |number: u32| {
            view.get(&ACCOUNT_ENTRIES, &(id, number)).filter(|one| is_current(one.currency, one.test_bank))
        };
        let items =
            view.scan(&OPEN_ITEMS, &(company.hotel, id)).filter_map(|((.., number), _)| entry(number));
        let items: Vec<_> = items.collect();
        let invoice = |item: &AccountEntry| {
            Some(OpenInvoice { reference: item.document()?.clone(), open: item.open(), payer: None })
        };
        let unsettled = view.scan(&UNSETTLED, &(id,)).take(INVOICED_BOOKINGS_MAX);
        let unsettled = unsettled.filter(|(_, (_, currency, test_bank))| is_current(*currency, *test_bank));
        let (from, to) = days.unwrap_or((Date(0), Date(0)));
        let rows = view.scan_after(&COMPANY_TRANSFERS, &(id,), &(id, from, 0, 0), false).through(&(id, to));
        let balance: i64 = items.iter().map(AccountEntry::open).sum();
        Account {
            debtor: Debtor::Company(id),
            name: company.details.name.clone(),
            words: name_words(&company.details.name),
            since: Date(i32::MIN),
            debts: Vec::from_iter((balance > 0).then_some(balance)),
            invoices: items.iter().filter(|item| item.open() > 0).filter_map(invoice).collect(),
            unsettled: unsettled.map(|(_, (item, ..))| item).collect(),
            transfers: rows.filter_map(|((.., number), ())| transfers::of_entry(&entry(number)?)).collect(),
            open_payment: None,
            paid_by: None,
        }
    }
}

fn of_booking(reservation: &Reservation, mut words: BTreeSet<String>) -> Account {
    let name = reservation.booker.guest.name.clone();
    words.extend(name_words(&name));
    let of_option = reservation.open_option().map_or(0, |_| reservation.due_in_advance());
    let requested = reservation.payment_request().map_or(0, |request| request.amount);
    let own = reservation.booker_totals();
    let debts = [
        reservation.deposit_due(),
        of_option,
        requested,
        own.due_for_stay,
        own.due,
        reservation.totals().due,
    ];
    let invoices = reservation.open_invoices().into_iter().filter(|(_, open)| *open > 0);
    let invoices = invoices.map(|(invoiced, open)| OpenInvoice {
        reference: invoiced.invoice.clone(),
        open,
        payer: Some(reservation.payer_of_invoice(invoiced)).filter(|payer| *payer != Payer::Booker),
    });
    Account {
        debtor: Debtor::Booking(reservation.id),
        name,
        words,
        // That date is in UTC, and the bank's is local.
        since: period::day(reservation.created_at()).plus_days(-1),
        debts: debts.into_iter().filter(|amount| *amount > 0).collect(),
        invoices: invoices.collect(),
        unsettled: Vec::new(),
        transfers: transfers::of_booking(reservation).collect(),
        open_payment: reservation
            .dues
            .open_payment
            .map(|payment| TransferRecord::Payment { reservation: reservation.id, payment }),
        paid_by: reservation.billing.company.filter(|_| reservation.company_total() > 0).map(Debtor::Company),
    }
}
