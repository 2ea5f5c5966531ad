//! Sales without a booking: the form with the latest sales, and the receipt of one.

use contracts::reservations::{
    GetSale, ListSales, NewSaleLine, RecordSale, ReverseSale, SALE_LINES_MAX, Sale, SaleLine, SaleReversal,
    SaleReverse,
};
use contracts::scope;
use domain::input::MethodCode;
use domain::{Extra, Hotel, TaxAmount};
use input::{Input, Int, List};
use poem::{Response, handler};
use serde::Serialize;
use use_cases::authors::Authors;

use super::frame::{Desk, Section};
use super::methods;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, format, template, text};

/// The sales of a page.
const ROWS_MAX: usize = 50;
/// The lines that the form has at least, beside a spare one.
const LINES_SHOWN: usize = 2;

#[derive(Clone, Input)]
struct NewSale {
    #[input(List<NewSaleLine, 0, SALE_LINES_MAX>, default)]
    lines: Vec<NewSaleLine>,
    #[input(MethodCode)]
    method: String,
}

#[derive(Serialize)]
struct SalesPage {
    form: FormView,
    has_articles: bool,
    /// Each sale with the name of its method and the amount paid.
    rows: Vec<(Sale, String, i64)>,
    next: Option<u32>,
}

template!(SalesPage, "desk/sales.html");

#[derive(Serialize)]
struct SalePage<'a> {
    sale: &'a Sale,
    seller: Vec<String>,
    tax_number: Option<&'a str>,
    /// The name of the tax of each line.
    line_taxes: Vec<String>,
    /// The total, its taxes, the rounding and the payment, each with its amount.
    sums: Vec<(String, i64)>,
    /// For staff: its author, and the author and the reason of its reversal.
    notes: Vec<String>,
    form: Option<FormView>,
}

template!(SalePage<'_>, "desk/sale.html");

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BILLING_WRITE).await?;
    let hotel = &desk.hotel;
    let locale = context.locale;
    let mut form = Form::<NewSale>::new(&context);
    let items: Vec<_> = hotel.postable_items().map(|item| item_choice(locale, hotel, &item)).collect();
    let has_articles = !items.is_empty();
    form.offer("/lines/extra_id", items);
    form.offer("/lines/tax_percent", tax_choices(locale, &desk));
    form.offer("/method", methods::choices(locale, hotel.methods()));
    if let Some(NewSale { lines, method }) = form.submitted(&context, &fields)? {
        let method = hotel.method(&method).ok_or(PageError::BadRequest)?;
        if let Some(sale) =
            form.send(&context, &desk.call, RecordSale { hotel: hotel.id, lines, method }).await?
        {
            let amount = format::amount(locale, sale.paid(), sale.currency);
            let done = text!(locale, "desk-sale-recorded", amount = amount);
            return Ok(context.redirect_with(&desk.href(&format!("/sales/{}", sale.number)), "", done));
        }
    }
    form.pad("/lines", LINES_SHOWN);
    // The number of the last sale of the page before.
    let before = fields.one::<Int<1, 2_000_000_000>, u32>("before");
    let request = ListSales { hotel: hotel.id, before, limit: ROWS_MAX as u32 + 1 };
    let sales = context.find(&desk.call, request).await?;
    let row = |sale: &Sale| (sale.clone(), methods::method_name(locale, sale.method), sale.paid());
    let page = SalesPage {
        form: form.view(),
        has_articles,
        rows: sales.iter().take(ROWS_MAX).map(row).collect(),
        next: sales.get(ROWS_MAX).map(|later| later.number + 1),
    };
    desk.show(&mut context, Section::Sales, &text!(locale, "desk-sales"), &page)
}

/// Shows the receipt, and reverses the sale.
#[handler]
pub(super) async fn receipt(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BILLING_WRITE).await?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let number: u32 = context.param("sale")?;
    let mut form = Form::<SaleReverse>::new(&context);
    if let Some(SaleReverse { reason }) = form.submitted(&context, &fields)?
        && form.send(&context, &desk.call, ReverseSale { hotel, number, reason }).await?.is_some()
    {
        let done = text!(locale, "desk-sale-reversal-recorded");
        return Ok(context.redirect_with(&desk.href(&format!("/sales/{number}")), "", done));
    }
    let sale = context.find(&desk.call, GetSale { hotel, number }).await?;
    let subjects = sale.reversal.iter().map(|one| one.by.as_str()).chain([sale.by.as_str()]).collect();
    let authors = Authors::read(context.client(), &desk.call, hotel, subjects).await.unwrap_or_default();
    let may_reverse = sale.reversal.is_none() && desk.role.may(scope::REFUNDS_WRITE);
    let page = view(locale, &desk.hotel, &sale, &authors, may_reverse.then(|| form.view()));
    let title = text!(locale, "desk-sale-receipt", number = number.to_string());
    desk.show(&mut context, Section::Sales, &title, &page)
}

fn view<'a>(
    locale: Locale,
    hotel: &'a Hotel,
    sale: &'a Sale,
    authors: &Authors,
    form: Option<FormView>,
) -> SalePage<'a> {
    let tax_name = |tax: &TaxAmount| guest_texts::tax_name(locale, &tax.name, tax.rate);
    let line_tax =
        |line: &SaleLine| line.tax.as_ref().map_or_else(|| text!(locale, "settings-no-tax"), tax_name);
    let mut sums = vec![(text!(locale, "desk-total"), sale.total())];
    for tax in sale.taxes() {
        let net = format::amount(locale, tax.base, sale.currency);
        sums.push((text!(locale, "desk-sale-tax", tax = tax_name(&tax), net = net), tax.amount));
    }
    if sale.rounding != 0 {
        sums.push((text!(locale, "desk-sale-rounding"), sale.rounding));
    }
    let paid = text!(locale, "desk-sale-paid", method = methods::method_name(locale, sale.method));
    sums.push((paid, sale.paid()));
    let name = |by: &str| authors.name(by).unwrap_or_else(|| text!(locale, "desk-app-or-partner"));
    let mut notes = vec![text!(locale, "desk-sale-sold-by", name = name(&sale.by))];
    if let Some(SaleReversal { by, reason, .. }) = &sale.reversal {
        notes.push(text!(locale, "desk-sale-reversed-by", name = name(by), reason = reason));
    }
    let legal_name = hotel.invoicing.legal_name.clone().unwrap_or_else(|| hotel.name.clone());
    SalePage {
        sale,
        seller: vec![legal_name, hotel.address.clone(), hotel.with_postcode(&hotel.city)],
        tax_number: hotel.vat_id.as_deref(),
        line_taxes: sale.lines.iter().map(line_tax).collect(),
        sums,
        notes,
        form,
    }
}

/// An item without a price is a tip or a voucher, whose amount staff enters.
fn item_choice(locale: Locale, hotel: &Hotel, item: &Extra) -> Choice {
    let price = format::amount(locale, item.amount, hotel.currency);
    Choice::new(item.id, if item.amount == 0 { item.name.clone() } else { format!("{}, {price}", item.name) })
}

/// The rates of today. None is chosen at first, because a line from the price list has its own.
fn tax_choices(locale: Locale, desk: &Desk) -> Vec<Choice> {
    let current = desk.hotel.taxes.iter().filter(|tax| tax.is_valid(desk.today) && tax.rate.millionths() > 0);
    let mut taxes: Vec<_> =
        current.filter_map(|tax| desk.hotel.tax_of_charge(tax.rate, desk.today)).collect();
    taxes.sort_by_key(|tax| std::cmp::Reverse(tax.rate));
    taxes.dedup();
    let label = crate::parts::hotel::taxes::label;
    let rates = taxes.into_iter().map(|tax| Choice::new(tax.rate.to_f64(), label(locale, tax)));
    rates.chain([Choice::new(0, text!(locale, "settings-no-tax"))]).collect()
}
