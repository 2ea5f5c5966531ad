//! The account of a company: its terms, its open items, and the buttons of its entries.

use contracts::reservations::{
    AccountEntry, AccountItem, AllocateCompanyPayment, BookingNumber, EntryKind, EntryNumber, GetAccount,
    IssueCreditNote, Reason, ReverseCompanyPayment, STATEMENT_ROWS_MAX,
};
use contracts::scope;
use domain::{Date, InvoiceId};
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::write_off::kind_name;
use super::{age_headings, ages, href, kind, open};
use crate::desk::frame::{Desk, Section};
use crate::kit::{Fields, Form, Locale, PageContext, PageError, format, template, text};

#[derive(Serialize)]
struct AccountPage {
    href: String,
    /// The query of a new booking, unless the company is not active.
    booking: Option<String>,
    address: String,
    email: Option<String>,
    terms: Vec<String>,
    headings: Vec<String>,
    ages: Vec<String>,
    entries: Vec<EntryRow>,
    /// Whether there may be more open items than `entries`.
    is_full: bool,
    has_credit: bool,
    /// The sum of the charges that are on no invoice, if there are any.
    uninvoiced: Option<String>,
    /// The net amount of the bookings that are not settled, if there are any.
    unsettled: Option<String>,
}

template!(AccountPage, "desk/companies/account.html");

/// An entry, for `desk/companies/entries.html`.
#[derive(Serialize)]
pub(super) struct EntryRow {
    number: u32,
    date: String,
    pub text: String,
    /// The invoices that a payment settles, or the day by which an invoice is due.
    detail: String,
    amount: String,
    open: Option<String>,
    is_overdue: bool,
    /// The id of its document.
    invoice: Option<String>,
    can_cancel: bool,
    can_allocate: bool,
}

impl EntryRow {
    /// `has_debt`: an invoice of the account is open.
    pub fn new(locale: Locale, entry: &AccountEntry, today: Date, has_debt: bool) -> Self {
        let number = entry.document().map_or("", |document| document.number.as_str());
        let settled = || {
            let invoices = entry.allocations.iter().filter_map(|one| one.invoice.as_ref());
            invoices.map(|invoice| invoice.number.as_str()).collect::<Vec<_>>().join(", ")
        };
        let joined = |parts: &[Option<String>]| {
            let parts = parts.iter().chain([&entry.reason]).flatten().filter(|part| !part.is_empty());
            parts.map(String::as_str).collect::<Vec<_>>().join(" · ")
        };
        let (text, detail) = match (&entry.item, entry.kind()) {
            (AccountItem::Document { due_on, .. }, EntryKind::Invoice) => (
                text!(locale, "desk-company-entry-invoice", number = number),
                match entry.credit_note() {
                    Some(note) => text!(locale, "desk-cancelled-by-number", number = &note.number),
                    None => text!(locale, "desk-company-due-on", date = format::day(locale, *due_on)),
                },
            ),
            (AccountItem::Document { counterpart, .. }, _) => (
                text!(locale, "desk-company-entry-credit-note", number = number),
                counterpart
                    .iter()
                    .map(|one| text!(locale, "desk-cancels-number", number = &one.number))
                    .collect(),
            ),
            (AccountItem::Payment { method, reference, value_date }, kind) => {
                let method = crate::desk::methods::method_name(locale, *method);
                let paid_on = value_date.map(|date| format::day(locale, date));
                let parts = [Some(method), paid_on, reference.clone(), Some(settled())];
                let name = match kind {
                    EntryKind::Payment => "desk-payment",
                    EntryKind::Refund => "desk-refund",
                    EntryKind::RefundReversal => "desk-company-entry-refund-reversal",
                    _ => "desk-company-entry-reversal",
                };
                (text!(locale, name), joined(&parts))
            }
            (AccountItem::Settlement { bookings }, kind) => {
                let name = if kind == EntryKind::Settlement {
                    text!(locale, "desk-company-entry-settlement")
                } else {
                    text!(locale, "desk-company-entry-settlement-reversal")
                };
                let numbers = bookings.iter().map(|item| BookingNumber::from(item.reservation).to_string());
                (name, joined(&[Some(numbers.collect::<Vec<_>>().join(", ")), Some(settled())]))
            }
            (AccountItem::WriteOff { kind, .. }, entry_kind) => {
                let name = if entry_kind == EntryKind::WriteOff {
                    text!(locale, "desk-company-entry-write-off")
                } else {
                    text!(locale, "desk-company-entry-write-off-reversal")
                };
                (name, joined(&[Some(kind_name(locale, *kind)), Some(settled())]))
            }
        };
        let open = entry.open();
        let amount = |minor| format::amount(locale, minor, entry.currency);
        Self {
            number: entry.number,
            date: format::day(locale, entry.date),
            text,
            detail,
            amount: amount(entry.amount),
            open: (open != 0).then(|| amount(open)),
            is_overdue: open > 0 && entry.due_on().unwrap_or(entry.date) < today,
            invoice: entry.document().map(|document| document.id.to_string()),
            can_cancel: entry.cancels.or(entry.cancelled_by).is_none(),
            can_allocate: open < 0 && has_debt,
        }
    }
}

#[handler]
pub(in crate::desk) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let (desk, company) = open(&mut context, scope::INVOICES_READ).await?;
    let account = context.find(&desk.call, GetAccount { hotel: company.hotel, company: company.id }).await?;
    let locale = context.locale;
    let details = &company.details;
    let address = company.details.buyer().address;
    let pays = format!("settings-company-choice-pays-{}", details.pays.as_str());
    let percent = details.commission_percent;
    let terms = [
        Some(kind(locale, details.kind)),
        Some(text!(locale, "desk-company-pays", charges = text!(locale, &pays))),
        Some(text!(locale, "desk-company-days-to-pay", days = details.payment_days)),
        (percent.millionths() > 0).then(|| commission_rate(locale, percent)),
        details.code.as_ref().map(|code| text!(locale, "desk-company-code", code = code)),
    ];
    let has_debt = account.open_items.iter().any(|entry| entry.open() > 0);
    let page = AccountPage {
        href: href(&desk, company.id),
        booking: details.active.then(|| format!("?company={}", company.id)),
        address: format!("{}, {}", address.street, address.town()),
        email: details.email.clone(),
        terms: terms.into_iter().flatten().collect(),
        headings: age_headings(locale),
        ages: ages(locale, account.ages, account.currency),
        entries: account
            .open_items
            .iter()
            .map(|entry| EntryRow::new(locale, entry, account.today, has_debt))
            .collect(),
        is_full: account.open_items.len() == STATEMENT_ROWS_MAX,
        has_credit: account.ages.credit > 0,
        uninvoiced: (!account.uninvoiced.is_empty())
            .then(|| format::amount(locale, account.uninvoiced_total, account.currency)),
        unsettled: (!account.unsettled.is_empty())
            .then(|| format::amount(locale, account.unsettled_total, account.currency)),
    };
    desk.show(&mut context, Section::Companies, &details.name, &page)
}

/// `Commission: 12.5 %`
pub(in crate::desk) fn commission_rate(locale: Locale, rate: domain::Percent) -> String {
    text!(locale, "desk-company-commission-rate", percent = percent(locale, rate))
}

pub(super) fn percent(locale: Locale, rate: domain::Percent) -> String {
    rate.to_f64().to_string().replace('.', &language::decimal_separator(locale).to_string())
}

#[derive(Clone, Input)]
struct EntryButton {
    #[input(EntryNumber)]
    entry: u32,
    /// Cancels this invoice, in place of a payment.
    invoice: Option<InvoiceId>,
    /// Settles invoices with the payment, in place of reversing it.
    #[input(default)]
    allocate: bool,
    /// Of a reversal.
    #[input(Reason, default)]
    reason: String,
}

/// Each of these commands can be repeated without harm.
#[handler]
pub(in crate::desk) async fn act(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let (desk, found) = open(&mut context, scope::BILLING_WRITE).await?;
    let EntryButton { entry, invoice, allocate, reason } = Form::<EntryButton>::of_button(&context, &fields)?;
    let hotel = found.hotel;
    let company = found.id;
    let locale = context.locale;
    let result = if let Some(invoice) = invoice {
        let note = context.attempt(&desk.call, IssueCreditNote { invoice, expect: None }).await?;
        note.map(|note| text!(locale, "desk-company-invoice-cancelled", number = note.invoice.content.number))
    } else if allocate {
        let command = AllocateCompanyPayment { hotel, company, entry, invoices: Vec::new() };
        context.attempt(&desk.call, command).await?.map(|_| text!(locale, "desk-company-credit-used"))
    } else {
        let command = ReverseCompanyPayment { hotel, company, entry, reason };
        context.attempt(&desk.call, command).await?.map(|entry| match entry.kind() {
            EntryKind::RefundReversal => text!(locale, "desk-company-refund-reversed"),
            EntryKind::SettlementReversal => text!(locale, "desk-company-settlement-reversed"),
            EntryKind::WriteOffReversal => text!(locale, "desk-company-write-off-reversed"),
            _ => text!(locale, "desk-company-payment-reversed"),
        })
    };
    let (tone, message) = match result {
        Ok(done) => ("", done),
        Err(refusal) => ("failed", wording::for_staff(locale, &refusal)),
    };
    Ok(context.redirect_with(&href(&desk, company), tone, message))
}

/// The PDF of an invoice that belongs to no single booking.
#[handler]
pub(in crate::desk) async fn invoice_pdf(mut context: PageContext) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::INVOICES_READ).await?;
    let wanted = context.file_param("document", ".pdf")?;
    let file =
        context.site.dependencies.documents.invoice(&desk.call, wanted).await?.ok_or(PageError::NotFound)?;
    Ok(context.with_session(crate::kit::download::named("application/pdf", "inline", &file.name, file.bytes)))
}
