//! Sales without a booking. Like the cash book, they belong to the present books: those of a test end with them.

pub(crate) mod till;

use contracts::reservations::{
    Figures, GetSale, InvalidField, LedgerAccount, ListChangedSales, ListSales, Measure, Origin, PaymentKind,
    Refusal, RevenueKind, SALE_PAGE_MAX, Sale, SaleLine, SaleRefusal, Subject, WriteOffKind,
};
use domain::{HotelId, TaxKind};
use group::View;

use super::state::{BOOKS, SALES, SALES_BY_CHANGE};
use super::{Books, Dated, Entering};
use crate::Turn;

#[group::handler]
fn get(view: &View<'_>, request: &GetSale) -> Result<Sale, Refusal> {
    Ok(read(view, request.hotel, request.number).ok_or(SaleRefusal::NoSuchSale)?)
}

#[group::handler]
fn list(view: &View<'_>, request: &ListSales) -> Result<Vec<Sale>, Refusal> {
    let Some(books) = view.get(&BOOKS, &request.hotel) else { return Ok(Vec::new()) };
    let before = books.sale_key(request.before.unwrap_or(u32::MAX));
    let earlier = view.scan_after(&SALES, &(books.hotel, books.series), &before, true);
    Ok(earlier.take((request.limit as usize).min(SALE_PAGE_MAX)).map(|(_, sale)| sale).collect())
}

#[group::handler]
fn list_changed(view: &View<'_>, request: &ListChangedSales) -> Result<Vec<Sale>, Refusal> {
    let Some(books) = view.get(&BOOKS, &request.hotel) else { return Ok(Vec::new()) };
    let after = (books.hotel, books.series, request.after.0, request.after.1);
    let later = view.scan_after(&SALES_BY_CHANGE, &(books.hotel, books.series), &after, false);
    let page = later.take((request.limit as usize).min(SALE_PAGE_MAX));
    Ok(page.filter_map(|((.., number), ())| view.get(&SALES, &books.sale_key(number))).collect())
}

pub(crate) fn read(view: &View<'_>, hotel: HotelId, number: u32) -> Option<Sale> {
    view.get(&SALES, &view.get(&BOOKS, &hotel)?.sale_key(number))
}

/// The number of a hotel's last sale; 0 without any.
pub(crate) fn last_number(view: &View<'_>, hotel: HotelId) -> u32 {
    view.get(&BOOKS, &hotel).map_or(0, |books| books.last_sale)
}

/// Adds a sale of another server, and returns whether it is new. The caller has checked the bounds of its values.
pub(crate) fn import(turn: &mut Turn<'_>, sale: &Sale) -> Result<bool, InvalidField> {
    let mut books = Books::current(turn, sale.hotel);
    if let Some(known) = turn.get(&SALES, &books.sale_key(sale.number)) {
        // If they differ, staff has sold something here before the import.
        let is_same = (known.at, &known.lines) == (sale.at, &sale.lines);
        return if is_same { Ok(false) } else { Err(InvalidField::RecordConflict) };
    }
    if sale.number != books.last_sale + 1 {
        return Err(InvalidField::RecordOutOfOrder);
    }
    if sale.currency != books.currency {
        return Err(InvalidField::RecordChanged);
    }
    let mut dated = Dated::from([(sale.date, figures(sale, Subject::Sale))]);
    if let Some(reversal) = &sale.reversal {
        dated.entry(reversal.date).or_default().add_all(figures(sale, Subject::SaleReversal));
    }
    books.store_sale(turn, sale, dated, Entering::Transferred);
    Ok(true)
}

impl Books {
    const fn sale_key(&self, number: u32) -> (HotelId, u32, u32) {
        (self.hotel, self.series, number)
    }

    /// Writes a sale, and enters the figures that it has gained.
    fn store_sale(&mut self, turn: &mut Turn<'_>, sale: &Sale, gained: Dated, entering: Entering) {
        turn.put(&SALES, &self.sale_key(sale.number), sale);
        self.last_sale = self.last_sale.max(sale.number);
        self.store(turn);
        let by = sale.reversal.as_ref().map_or(&sale.by, |reversal| &reversal.by);
        self.enter_by(turn, Origin::Sale(sale.number), gained, entering, &|_| Some(by.clone()));
    }
}

/// The figures of a sale, or with [`Subject::SaleReversal`] their opposite. Like a void, a reversal lowers the takings and is no refund.
///
/// For example, a coffee of 3.57 with 19 % VAT is paid with 3.55 in cash. That debits 3.55 to cash and 0.02 to the write-offs, and
/// credits 3.00 of revenue and 0.57 of VAT.
fn figures(sale: &Sale, subject: Subject) -> Figures {
    let sign = if subject == Subject::SaleReversal { -1 } else { 1 };
    let mut figures = Figures::default();
    let mut add = |measure, amount: i64| figures.add(measure, sign * amount);
    let posting = |account, rate| Measure::Posting { subject, account, rate };
    add(posting(LedgerAccount::of_method(Some(sale.method)), None), sale.paid());
    add(Measure::Received { kind: PaymentKind::AtHotel(sale.method) }, sale.paid());
    add(posting(LedgerAccount::WriteOff { kind: WriteOffKind::Rounding }, None), -sale.rounding);
    for line in &sale.lines {
        let vat = line.tax.as_ref().filter(|tax| tax.kind == TaxKind::Vat).and_then(|tax| tax.rate);
        let net = line.amount - line.tax.as_ref().map_or(0, |tax| tax.amount);
        add(posting(LedgerAccount::of_charge(revenue_kind(line), line.liability), vat), -net);
        let Some(tax) = &line.tax else { continue };
        if tax.kind == TaxKind::ServiceCharge {
            add(posting(LedgerAccount::Revenue { kind: RevenueKind::ServiceCharges }, None), -tax.amount);
        } else {
            add(posting(LedgerAccount::Tax { tax: tax.key() }, tax.rate), -tax.amount);
            add(Measure::TaxBase { tax: tax.key(), rate: tax.rate }, tax.base);
        }
    }
    figures
}

fn revenue_kind(line: &SaleLine) -> RevenueKind {
    line.extra.map_or(RevenueKind::Other, |extra| RevenueKind::Extra { extra })
}
