//! An invoice rounds the VAT of each rate once, whereas each charge rounded its own. The difference is posted
//! to the journal, so that the journal's VAT matches the valid invoices.

use contracts::reservations::{Figures, InvoiceContent, LedgerAccount, Measure, Origin, Subject};
use domain::{TaxKey, TaxKind};

use crate::Turn;
use crate::books::{Books, Dated, Entering};
use crate::records::RESERVATIONS;

/// Posts a new invoice's rounding differences, or reverses them for a credit note.
pub(super) fn enter(turn: &mut Turn<'_>, content: &InvoiceContent, entering: Entering) {
    let mut figures = Figures::default();
    let sign = if content.cancels.is_some() { -1 } else { 1 };
    let posting = |account, rate| Measure::Posting { subject: Subject::Rounding, account, rate };
    for vat in &content.vat {
        let tax = LedgerAccount::Tax { tax: TaxKey::new(TaxKind::Vat, "", &vat.name) };
        figures.add(posting(LedgerAccount::Rounding, None), sign * vat.difference);
        figures.add(posting(tax, vat.rate), -sign * vat.difference);
    }
    if figures.is_empty() {
        return;
    }
    // All reservations on a company's invoice belong to the same books.
    let first = content.subject.reservation().or_else(|| content.bookings.first().map(|one| one.reservation));
    let test_bank = first.and_then(|id| turn.get(&RESERVATIONS, &id)?.origin.test_bank);
    let mut books = Books::current(turn, content.hotel);
    // The exported books did not include documents from before their first day either.
    let is_earlier =
        entering == Entering::Transferred && books.is_restored && content.issued_on < books.first_day;
    if books.includes(content.currency, test_bank) && !is_earlier {
        // After midnight, the open business day can still be the day before the date of issue.
        let date = content.issued_on.min(books.open_day);
        books.enter(turn, Origin::Invoice(content.id), Dated::from([(date, figures)]), entering);
    }
}
