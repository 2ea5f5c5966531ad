//! The invariants of companies and their accounts.

use std::collections::{BTreeMap, BTreeSet};

use contracts::reservations::{AccountEntry, AccountItem, Reservation};
use domain::{CompanyId, HotelId, InvoiceId, TaxKind};
use group::View;

use crate::records::{
    ACCOUNT_ENTRIES, COMPANIES, COMPANY_PAYMENTS, HOTELS, INVOICES, INVOICES_BY_CHANGE, OPEN_INVOICES,
    OPEN_ITEMS,
};

/// Collects totals from all reservations, which are read only once for all invariants.
#[derive(Default)]
pub(crate) struct Accounts {
    violations: Vec<String>,
    /// The sum of the charges on each invoice, and their VAT.
    invoiced: BTreeMap<InvoiceId, (i64, i64)>,
    /// The net amount that the reservations of each portal and agent have as settled.
    settled: BTreeMap<CompanyId, i64>,
}

impl Accounts {
    /// None of a reservation's charges is on two valid invoices.
    pub fn add(&mut self, reservation: &Reservation) {
        let mut seen: BTreeSet<u32> =
            reservation.valid_invoices().flat_map(|one| one.lines.clone()).collect();
        if !reservation.valid_company_invoices().flat_map(|one| &one.lines).all(|line| seen.insert(*line)) {
            self.violations.push(format!("{}: a charge is on two valid invoices", reservation.id));
        }
        for item in &reservation.billing.settled {
            *self.settled.entry(item.company).or_default() += item.net();
        }
        if let Some(portal) = reservation.portal() {
            self.settled.entry(portal).or_default();
        }
        for invoiced in &reservation.billing.company_invoices {
            let lines = (1..).zip(&reservation.folio.lines).filter(|(number, line)| {
                invoiced.lines.contains(number) && line.payer.company() == Some(invoiced.company)
            });
            let (total, vat) = self.invoiced.entry(invoiced.invoice.id).or_default();
            for (_, line) in lines {
                let taxes = line.taxes.iter().filter(|tax| tax.kind == TaxKind::Vat && tax.rate.is_some());
                *total += line.amount;
                *vat += taxes.map(|tax| tax.amount).sum::<i64>();
            }
        }
    }

    /// Each account is numbered without gaps, adds up to its open items, and has the same invoices as its
    /// reservations.
    pub fn violations(mut self, view: &View<'_>) -> Vec<String> {
        let mut open = 0;
        let mut payments = 0;
        for ((hotel, id), company) in view.all(&COMPANIES) {
            if let Some(code) = company.details.code {
                let promotions =
                    view.get(&HOTELS, &hotel).map(|row| row.hotel.promotions).unwrap_or_default();
                if promotions.iter().any(|promotion| promotion.code == code) {
                    self.violations.push(format!("{id}: its code is also a promotion code"));
                }
            }
            let entries: Vec<_> = view.scan(&ACCOUNT_ENTRIES, &(id,)).map(|(_, entry)| entry).collect();
            open += entries.iter().filter(|entry| entry.open() != 0).count();
            payments += entries.iter().filter(|entry| entry.document().is_none()).count();
            let settlements =
                entries.iter().filter(|entry| matches!(entry.item, AccountItem::Settlement { .. }));
            if self.settled.remove(&id).unwrap_or(0) != settlements.map(|entry| entry.amount).sum::<i64>() {
                self.violations.push(format!("{id}: its settlements differ from those of its reservations"));
            }
            if !is_consistent(&entries) {
                self.violations.push(format!("{id}: its entries do not add up"));
            }
            for entry in &entries {
                if !self.is_indexed(view, hotel, entry) {
                    self.violations.push(format!(
                        "{id}: entry {} does not match its invoice or its indexes",
                        entry.number
                    ));
                }
            }
        }
        let counts = [
            (view.all(&OPEN_ITEMS).count(), open),
            (view.all(&COMPANY_PAYMENTS).count(), payments),
            (self.invoiced.len(), 0),
            (self.settled.len(), 0),
        ];
        if counts.iter().any(|(rows, expected)| rows != expected) {
            self.violations.push(format!("the indexes of companies have rows without a record: {counts:?}"));
        }
        self.violations
    }

    /// Whether an entry matches its invoice and its index rows. Removes the invoice from [`Self::invoiced`].
    fn is_indexed(&mut self, view: &View<'_>, hotel: HotelId, entry: &AccountEntry) -> bool {
        let open = view.get(&OPEN_ITEMS, &(hotel, entry.company, entry.number));
        let is_open_item = open == (entry.open() != 0).then_some(entry.test_bank);
        let AccountItem::Document { document, sequence, .. } = &entry.item else { return is_open_item };
        let charges = self.invoiced.remove(&document.id);
        let Some(invoice) = view.get(&INVOICES, &document.id) else { return false };
        let vat: i64 = invoice.content.vat.iter().map(|one| one.amount - one.difference).sum();
        is_open_item
            && (entry.cancels.is_some() || charges == Some((entry.amount, vat)))
            && invoice.content.total == entry.amount.abs()
            && view.has(&INVOICES_BY_CHANGE, &(hotel, entry.updated_at, *sequence))
            && view.has(&OPEN_INVOICES, &(hotel, *sequence)) == (entry.open() > 0)
    }
}

/// Whether the parts of a write-off are positive, and add up to it.
pub(crate) fn has_its_parts(entry: &AccountEntry) -> bool {
    let AccountItem::WriteOff { parts, .. } = &entry.item else { return true };
    parts.iter().all(|(_, part)| *part > 0)
        && parts.iter().map(|(_, part)| i128::from(*part)).sum::<i128>() == i128::from(entry.amount).abs()
}

fn is_consistent(entries: &[AccountEntry]) -> bool {
    let allocated = |from: u32, to: u32| -> i64 {
        let allocations = entries.get(from as usize - 1).into_iter().flat_map(|entry| &entry.allocations);
        allocations.filter(|one| one.entry == to).map(|one| one.amount).sum()
    };
    let is_valid = |(number, entry): (u32, &AccountEntry)| {
        entry.number == number
            && entry.open() * entry.amount.signum() >= 0
            && has_its_parts(entry)
            && super::settlements::adds_up(entry)
            && entry
                .allocations
                .iter()
                .all(|one| allocated(one.entry, number) == allocated(number, one.entry))
    };
    (1..).zip(entries).all(is_valid)
        && entries.is_sorted_by_key(|entry| entry.date)
        && entries.iter().map(|entry| entry.amount - entry.open()).sum::<i64>() == 0
}
