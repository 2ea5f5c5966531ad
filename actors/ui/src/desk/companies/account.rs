//! The account of a company: its terms, its open items, and the buttons of its entries.

use contracts::reservations::{
    Account, AccountEntry, AccountItem, AllocateCompanyPayment, BookingNumber, Company, EntryKind,
    EntryNumber, GetAccount, IssueCreditNote, Reason, ReverseCompanyPayment, STATEMENT_ROWS_MAX,
};
use contracts::scope;
use domain::{Date, InvoiceId, Money};
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::write_off::kind_name;
use super::{age_headings, ages, href, kind, open};
use crate::desk::frame::{Desk, Section};
use crate::desk::outcome;
use crate::kit::{Fields, Form, Locale, PageContext, PageError, format, template, text};

#[derive(Serialize)]
struct AccountPage<'a> {
    href: String,
    /// The query of a new booking, unless the company is not active.
    booking: Option<String>,
    address: String,
    email: Option<&'a str>,
    terms: Vec<String>,
    headings: Vec<String>,
    ages: Vec<Money>,
    /// Without its open items, which are the `entries`.
    account: Account,
    entries: Vec<EntryRow>,
    /// Whether there may be more open items than `entries`.
    is_full: bool,
}

template!(AccountPage<'_>, "desk/companies/account.html");

/// An entry, for `desk/companies/entries.html`.
#[derive(Serialize)]
pub(super) struct EntryRow {
    entry: AccountEntry,
    text: String,
    /// The invoices that a payment settles, or the day by which an invoice is due.
    detail: String,
    open: i64,
    is_overdue: bool,
    /// The id of its document.
    invoice: Option<String>,
    can_cancel: bool,
    can_allocate: bool,
}

impl EntryRow {
    /// `has_debt`: an invoice of the account is open.
    pub fn new(locale: Locale, entry: AccountEntry, today: Date, has_debt: bool) -> Self {
        let settled = || {
            let invoices = entry.allocations.iter().filter_map(|one| one.invoice.as_ref());
            invoices.map(|invoice| invoice.number.as_str()).collect::<Vec<_>>().join(", ")
        };
        let joined = |parts: &[Option<String>]| {
            let parts = parts.iter().chain([&entry.reason]).flatten().filter(|part| !part.is_empty());
            parts.map(String::as_str).collect::<Vec<_>>().join(" · ")
        };
        let detail = match (&entry.item, entry.kind()) {
            (AccountItem::Document { due_on, .. }, EntryKind::Invoice) => match entry.credit_note() {
                Some(note) => text!(locale, "desk-cancelled-by-number", number = &note.number),
                None => text!(locale, "desk-company-due-on", date = format::day(locale, *due_on)),
            },
            (AccountItem::Document { counterpart, .. }, _) => counterpart
                .iter()
                .map(|one| text!(locale, "desk-cancels-number", number = &one.number))
                .collect(),
            (AccountItem::Payment { method, reference, value_date }, _) => {
                let method = crate::desk::methods::method_name(locale, *method);
                let paid_on = value_date.map(|date| format::day(locale, date));
                joined(&[Some(method), paid_on, reference.clone(), Some(settled())])
            }
            (AccountItem::Settlement { bookings }, _) => {
                let numbers = bookings.iter().map(|item| BookingNumber::from(item.reservation).to_string());
                joined(&[Some(numbers.collect::<Vec<_>>().join(", ")), Some(settled())])
            }
            (AccountItem::WriteOff { kind, .. }, _) => {
                joined(&[Some(kind_name(locale, *kind)), Some(settled())])
            }
        };
        let open = entry.open();
        Self {
            text: entry_name(locale, &entry),
            detail,
            open,
            is_overdue: open > 0 && entry.due_on().unwrap_or(entry.date) < today,
            invoice: entry.document().map(|document| document.id.to_string()),
            can_cancel: entry.cancels.or(entry.cancelled_by).is_none(),
            can_allocate: open < 0 && has_debt,
            entry,
        }
    }
}

pub(super) fn entry_name(locale: Locale, entry: &AccountEntry) -> String {
    let number = entry.document().map_or("", |document| document.number.as_str());
    match entry.kind() {
        EntryKind::Invoice => text!(locale, "desk-company-entry-invoice", number = number),
        EntryKind::CreditNote => text!(locale, "desk-company-entry-credit-note", number = number),
        EntryKind::Payment => text!(locale, "desk-payment"),
        EntryKind::Reversal => text!(locale, "desk-company-entry-reversal"),
        EntryKind::Refund => text!(locale, "desk-refund"),
        EntryKind::RefundReversal => text!(locale, "desk-company-entry-refund-reversal"),
        EntryKind::WriteOff => text!(locale, "desk-company-entry-write-off"),
        EntryKind::WriteOffReversal => text!(locale, "desk-company-entry-write-off-reversal"),
        EntryKind::Settlement => text!(locale, "desk-company-entry-settlement"),
        EntryKind::SettlementReversal => text!(locale, "desk-company-entry-settlement-reversal"),
    }
}

#[handler]
pub(in crate::desk) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let (desk, Company { hotel, id: company, details, .. }) =
        open(&mut context, scope::INVOICES_READ).await?;
    let mut account = context.find(&desk.call, GetAccount { hotel, company }).await?;
    let locale = context.locale;
    let address = details.buyer().address;
    let pays = format!("settings-company-choice-pays-{}", details.pays.as_str());
    let percent = details.commission_percent;
    let terms = [
        Some(kind(locale, details.kind)),
        Some(text!(locale, "desk-company-pays", charges = text!(locale, &pays))),
        Some(text!(locale, "desk-company-days-to-pay", days = details.payment_days)),
        (percent.millionths() > 0).then(|| commission_rate(locale, percent)),
        details.code.as_ref().map(|code| text!(locale, "desk-company-code", code = code)),
    ];
    let items = std::mem::take(&mut account.open_items);
    let has_debt = items.iter().any(|entry| entry.open() > 0);
    let page = AccountPage {
        href: href(&desk, company),
        booking: details.active.then(|| format!("?company={company}")),
        address: format!("{}, {}", address.street, address.town()),
        email: details.email.as_deref(),
        terms: terms.into_iter().flatten().collect(),
        headings: age_headings(locale),
        ages: ages(account.ages, account.currency),
        is_full: items.len() == STATEMENT_ROWS_MAX,
        entries: items
            .into_iter()
            .map(|entry| EntryRow::new(locale, entry, account.today, has_debt))
            .collect(),
        account,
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
    let (desk, Company { hotel, id: company, .. }) = open(&mut context, scope::BILLING_WRITE).await?;
    let EntryButton { entry, invoice, allocate, reason } = Form::<EntryButton>::of_button(&context, &fields)?;
    let locale = context.locale;
    let result = if let Some(invoice) = invoice {
        let note = context.client().call(&desk.call, IssueCreditNote { invoice, expect: None }).await;
        note.map(|note| text!(locale, "desk-company-invoice-cancelled", number = note.invoice.content.number))
    } else if allocate {
        let command = AllocateCompanyPayment { hotel, company, entry, invoices: Vec::new() };
        context.client().call(&desk.call, command).await.map(|_| text!(locale, "desk-company-credit-used"))
    } else {
        let command = ReverseCompanyPayment { hotel, company, entry, reason };
        context.client().call(&desk.call, command).await.map(|entry| match entry.kind() {
            EntryKind::RefundReversal => text!(locale, "desk-company-refund-reversed"),
            EntryKind::SettlementReversal => text!(locale, "desk-company-settlement-reversed"),
            EntryKind::WriteOffReversal => text!(locale, "desk-company-write-off-reversed"),
            _ => text!(locale, "desk-company-payment-reversed"),
        })
    };
    outcome::redirect(&mut context, result, &href(&desk, company))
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
