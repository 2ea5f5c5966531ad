//! Posts entries to a company's account, and allocates payments to invoices. Both entries record the
//! allocation, so that cancelling either one can reopen the other.

use contracts::events::{Change, CompanyPaymentChange, EventObject, EventType, InvoiceChange};
use contracts::payments::{BankMode, HotelMethod};
use contracts::reservations::{
    ALLOCATIONS_MAX, AccountEntry, AccountItem, Allocation, CompanyRefusal, EntryKind, InvoiceSubject,
    Refusal, STATEMENT_ROWS_MAX,
};
use domain::{CompanyId, Currency, Date, Hotel, HotelId, InvoiceId};
use protocol::Timestamp;

use super::counts;
use crate::books::{Books, Entering};
use crate::companies::trees::{ENTRIES_BY_INVOICE, LAST_ACCOUNT_ENTRY};
use crate::events::versions::index_open_amount;
use crate::frame::{clock, zone};
use crate::records::{
    ACCOUNT_ENTRIES, BANK, COMPANY_PAYMENTS, HOTELS, INVOICES, INVOICES_BY_CHANGE, OPEN_ITEMS,
};
use crate::{Turn, events};

/// The account of a company during a turn.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Ledger {
    hotel: HotelId,
    company: CompanyId,
    currency: Currency,
    bank: Option<BankMode>,
    business_date: Date,
    entering: Entering,
    /// The time at the hotel.
    pub now: Timestamp,
    /// The local date.
    pub today: Date,
}

impl Ledger {
    pub fn new(turn: &Turn<'_>, hotel: &Hotel, company: CompanyId) -> Self {
        let now = clock::now(turn, hotel.id);
        let time_zone = zone::in_turn(turn, &hotel.time_zone);
        Self {
            hotel: hotel.id,
            company,
            currency: hotel.currency,
            bank: turn.get(&BANK, &0),
            business_date: hotel.times.business_date(&time_zone, now),
            entering: Entering::Posted,
            now,
            today: zone::today(&time_zone, now),
        }
    }

    /// The same account, set to import a payment. Reports count it on its original `business_date`.
    pub const fn on(self, business_date: Date) -> Self {
        Self { business_date, entering: Entering::Transferred, ..self }
    }

    /// Whether a record belongs to the current books, by its currency and bank.
    pub fn includes(self, currency: Currency, test_bank: Option<BankMode>) -> bool {
        currency == self.currency && counts(test_bank, self.bank)
    }

    /// The bank mode, if it is a test mode.
    pub fn test_bank(self) -> Option<BankMode> {
        self.bank.filter(|bank| bank.is_test())
    }

    /// An entry that can still be changed.
    pub fn entry(self, turn: &Turn<'_>, number: u32) -> Result<AccountEntry, Refusal> {
        let entry = turn.get(&ACCOUNT_ENTRIES, &(self.company, number)).ok_or(CompanyRefusal::NoSuchEntry)?;
        if self.includes(entry.currency, entry.test_bank) {
            Ok(entry)
        } else {
            Err(CompanyRefusal::EntryClosed.into())
        }
    }

    /// The oldest open items: invoices and refunds if `sign` is 1, or payments with unallocated credit if it
    /// is -1.
    pub fn open_items(self, turn: &Turn<'_>, sign: i64) -> Vec<AccountEntry> {
        let rows = turn.scan(&OPEN_ITEMS, &(self.hotel, self.company), STATEMENT_ROWS_MAX);
        let entries = rows.into_iter().filter_map(|((.., number), _)| self.entry(turn, number).ok());
        entries.filter(|entry| entry.amount.signum() == sign).take(ALLOCATIONS_MAX).collect()
    }

    /// The next entry. [Store](Self::store) it before making another, which would have the same number.
    pub fn next(self, turn: &Turn<'_>, item: AccountItem, amount: i64) -> AccountEntry {
        let (last, date) = last_entry(turn, self.company).unwrap_or((0, self.today));
        AccountEntry {
            company: self.company,
            number: last + 1,
            // A clock can be set back, and statements rely on the order.
            date: date.max(self.today),
            item,
            amount,
            currency: self.currency,
            allocations: Vec::new(),
            cancels: None,
            cancelled_by: None,
            by: turn.caller().effective_subject().to_owned(),
            updated_at: self.now,
            test_bank: self.test_bank(),
            reason: None,
        }
    }

    /// The write-offs that settle an entry, the latest first.
    pub fn write_offs(self, turn: &Turn<'_>, entry: &AccountEntry) -> Vec<AccountEntry> {
        let others = entry.allocations.iter().rev().filter_map(|one| self.entry(turn, one.entry).ok());
        others.filter(|other| other.kind() == EntryKind::WriteOff).collect()
    }

    /// Offsets an entry against `others` of the opposite sign, in order, and stores them all. For example, a
    /// payment of 500 against invoices of 300 and 400 settles the first and leaves 200 open on the second.
    pub fn settle(self, turn: &mut Turn<'_>, entry: &mut AccountEntry, others: Vec<AccountEntry>) {
        let mut changed = Vec::new();
        for mut other in others {
            let amount = entry.open().abs().min(other.open().abs());
            if amount == 0 {
                continue;
            }
            let invoice = entry.document().or(other.document()).cloned();
            entry.allocations.push(Allocation { entry: other.number, invoice: invoice.clone(), amount });
            other.allocations.push(Allocation { entry: entry.number, invoice, amount });
            changed.push(other);
        }
        self.store(turn, entry);
        for other in &mut changed {
            self.store(turn, other);
        }
    }

    /// Posts and returns the entry that reverses `entry`. Any entries that it had settled become open again, except
    /// for its write-offs, which are reversed first.
    pub fn cancel(
        self,
        turn: &mut Turn<'_>,
        mut entry: AccountEntry,
        item: AccountItem,
        reason: Option<String>,
    ) -> AccountEntry {
        for write_off in self.write_offs(turn, &entry) {
            entry.allocations.retain(|own| own.entry != write_off.number);
            let next = self.next(turn, write_off.item.clone(), -write_off.amount);
            self.cancel_by(turn, write_off, next);
        }
        let next = AccountEntry { reason, ..self.next(turn, item, -entry.amount) };
        self.cancel_by(turn, entry, next)
    }

    /// [`Self::cancel`], using the prepared entry `next`, which has the opposite amount.
    pub fn cancel_by(self, turn: &mut Turn<'_>, mut entry: AccountEntry, next: AccountEntry) -> AccountEntry {
        let mut cancelling = AccountEntry { cancels: Some(entry.number), test_bank: entry.test_bank, ..next };
        self.store(turn, &mut cancelling);
        if let AccountItem::Document { counterpart, .. } = &mut entry.item {
            *counterpart = cancelling.document().cloned();
        }
        entry.cancelled_by = Some(cancelling.number);
        let allocations = std::mem::take(&mut entry.allocations);
        self.store(turn, &mut entry);
        for allocation in allocations {
            if let Some(mut other) = turn.get(&ACCOUNT_ENTRIES, &(self.company, allocation.entry)) {
                other.allocations.retain(|own| own.entry != entry.number);
                self.store(turn, &mut other);
            }
        }
        cancelling
    }

    /// Writes an entry with its indexes, and publishes it.
    pub fn store(self, turn: &mut Turn<'_>, entry: &mut AccountEntry) {
        let Self { hotel, company, .. } = self;
        let key = (company, entry.number);
        let open_key = (hotel, company, entry.number);
        let changed_at = turn.get(&ACCOUNT_ENTRIES, &key).map(|before| before.updated_at);
        entry.updated_at = self.now;
        turn.put(&ACCOUNT_ENTRIES, &key, &*entry);
        if entry.open() == 0 {
            turn.remove(&OPEN_ITEMS, &open_key);
        } else {
            turn.put(&OPEN_ITEMS, &open_key, &entry.test_bank);
        }
        match (&entry.item, changed_at) {
            (AccountItem::Document { document, sequence, .. }, changed_at) => {
                if let Some(at) = changed_at {
                    turn.remove(&INVOICES_BY_CHANGE, &(hotel, at, *sequence));
                }
                turn.put(&INVOICES_BY_CHANGE, &(hotel, self.now, *sequence), &document.id);
                index_open_amount(turn, (hotel, *sequence), document.id, entry.open());
            }
            (_, None) => {
                let mut books = Books::current(turn, hotel);
                books.enter_company_payment(turn, entry, self.business_date, self.entering);
                turn.put(&COMPANY_PAYMENTS, &(hotel, self.business_date, company, entry.number), &());
            }
            (_, Some(_)) => {}
        }
        let change = event(turn, hotel, entry, changed_at.is_none());
        events::publish(turn, hotel, self.now, vec![change]);
    }
}

/// The number and the date of the last entry of an account.
pub(crate) fn last_entry(turn: &Turn<'_>, company: CompanyId) -> Option<(u32, Date)> {
    let number = turn.get(&LAST_ACCOUNT_ENTRY, &company)? as u32;
    turn.get(&ACCOUNT_ENTRIES, &(company, number)).map(|entry| (number, entry.date))
}

/// The account entry for a company's invoice or credit note. A document from another server has none until
/// its entry is imported.
pub(crate) fn entry_of(turn: &Turn<'_>, invoice: InvoiceId) -> Option<AccountEntry> {
    turn.get(&ACCOUNT_ENTRIES, &turn.get(&ENTRIES_BY_INVOICE, &invoice)?)
}

/// Removes the recipient of a company's document, with the names of all its guests and the descriptions of incidentals.
pub(crate) fn anonymise(turn: &mut Turn<'_>, id: InvoiceId) {
    let Some(invoice) = turn.get(&INVOICES, &id).filter(|invoice| invoice.recipient.is_some()) else {
        return;
    };
    let hotel = turn.get(&HOTELS, &invoice.content.hotel);
    crate::guests::invoice_erasure::anonymise(turn, id);
    if let Some((row, mut entry)) = hotel.zip(entry_of(turn, id)) {
        let ledger = Ledger::new(turn, &row.hotel, entry.company);
        ledger.store(turn, &mut entry);
    }
}

fn event(turn: &Turn<'_>, hotel: HotelId, entry: &AccountEntry, is_new: bool) -> Change {
    let AccountEntry { company, currency, updated_at, .. } = *entry;
    match &entry.item {
        AccountItem::Document { document, due_on, paid, counterpart, .. } => {
            let other = counterpart.as_ref().map(|other| other.id);
            let stored = turn.get(&INVOICES, &document.id);
            let is_test = stored.map_or(entry.test_bank.is_some(), |invoice| invoice.content.is_test);
            let invoice = InvoiceChange {
                id: document.id,
                hotel,
                subject: InvoiceSubject::Company(company),
                owner: String::new(),
                number: document.number.clone(),
                issued_on: document.issued_on,
                due_on: *due_on,
                currency,
                total: entry.amount.abs(),
                paid: *paid,
                open: entry.open(),
                folio_lines: Vec::new(),
                cancels: entry.cancels.and(other),
                credit_note: entry.cancelled_by.and(other),
                is_test,
                updated_at,
            };
            let kind = if is_new { EventType::InvoiceCreated } else { EventType::InvoiceUpdated };
            Change { kind, object: EventObject::Invoice(Box::new(invoice)) }
        }
        AccountItem::Payment { method, .. } => payment_event(hotel, entry, Some(*method), is_new),
        AccountItem::WriteOff { .. } | AccountItem::Settlement { .. } => {
            payment_event(hotel, entry, None, is_new)
        }
    }
}

fn payment_event(hotel: HotelId, entry: &AccountEntry, method: Option<HotelMethod>, is_new: bool) -> Change {
    let payment = CompanyPaymentChange {
        hotel,
        company: entry.company,
        entry: entry.number,
        kind: entry.kind(),
        method,
        currency: entry.currency,
        amount: entry.amount.abs(),
        credit: (-entry.open()).max(0),
        invoices: entry.allocations.iter().filter_map(|one| Some(one.invoice.as_ref()?.id)).collect(),
        is_test: entry.test_bank.is_some(),
        updated_at: entry.updated_at,
    };
    let kind = if is_new { EventType::CompanyPaymentCreated } else { EventType::CompanyPaymentUpdated };
    Change { kind, object: EventObject::CompanyPayment(Box::new(payment)) }
}
