//! The forms that invoice a company and record its payments.

use contracts::reservations::{
    ALLOCATIONS_MAX, Account, AccountEntry, Company, CompanyInvoiceCreate, CompanyPaymentCreate, GetAccount,
    INVOICED_BOOKINGS_MAX, InvoiceCompany, RecordCompanyPayment, Uninvoiced,
};
use contracts::scope;
use domain::{Date, Money};
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::{href, open};
use crate::desk::frame::Section;
use crate::desk::frame::links::Link;
use crate::desk::methods;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, template, text};

#[derive(Serialize)]
struct InvoicePage {
    href: String,
    form: FormView,
    rows: Vec<UninvoicedRow>,
    has_tax_number: bool,
    is_bill: bool,
    /// Whether the company may have more bookings without an invoice than were read.
    is_full: bool,
    /// That of the invoice that the form would issue.
    total: Money,
}

template!(InvoicePage, "desk/companies/invoice.html");

#[derive(Serialize)]
struct UninvoicedRow {
    booking: Link,
    guest: Option<String>,
    from: Date,
    to: Date,
    amount: Money,
}

#[handler]
pub(in crate::desk) async fn invoice(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let (desk, Company { hotel, id: company, details, .. }) =
        open(&mut context, scope::BILLING_WRITE).await?;
    let locale = context.locale;
    let mut form: Form<CompanyInvoiceCreate> =
        Form::showing(&context, CompanyInvoiceCreate { until: desk.today, reservation_id: None });
    // The link on a booking's page names the booking and its last day.
    if !context.is_posted() && fields.has("until") {
        form.read(&fields).ok_or(PageError::BadRequest)?;
    }
    let is_submitted = form.submitted(&context, &fields)?.is_some();
    let CompanyInvoiceCreate { until, reservation_id: reservation } = form.value;
    let letterhead = guest_texts::brand(context.client(), &context.anonymous(), hotel).await.to_string();
    let is_test = context.site.dependencies.bank.mode.is_test();
    let command = InvoiceCompany { hotel, company, until, reservation, is_test, letterhead };
    let total = context.preview(&desk.call, command.clone()).await?.ok().map(|one| one.invoice.content.total);
    form.set_version(total.unwrap_or(0));
    if is_submitted {
        // An invoice is final, so it is issued only with the total that was on the page.
        if total.zip(form.opened_with::<i64>()).is_some_and(|(total, shown)| total != shown) {
            form.conflict();
            form.fail(text!(locale, "desk-company-other-total"), "");
        } else if let Some(status) = form.send(&context, &desk.call, command).await? {
            let content = status.invoice.content;
            let (path, tone, message) = if content.has_more {
                let message = text!(locale, "desk-company-invoice-full", number = content.number);
                (format!("/invoice?until={until}"), "heed", message)
            } else {
                (String::new(), "", text!(locale, "desk-company-invoice-issued", number = content.number))
            };
            return Ok(context.redirect_with(&format!("{}{path}", href(&desk, company)), tone, message));
        }
    }
    let account = context.find(&desk.call, GetAccount { hotel, company }).await?;
    let mut listed = account.uninvoiced.clone();
    listed.retain(|one| reservation.is_none_or(|id| id == one.reservation));
    let ids: Vec<_> = listed.iter().map(|one| one.reservation).collect();
    let booked = crate::desk::named_bookings::read(&context, &desk, &ids).await;
    // A night ends on the next morning.
    let end = |one: &Uninvoiced| {
        let booking = booked.get(&one.reservation).filter(|booking| !booking.terms.is_day_use)?;
        let own = booking.lines_on_account().into_iter().filter(|(payer, ..)| *payer == company);
        own.map(|(.., line)| {
            line.date.plus_days(i32::from(line.item.is_of_night() || booking.folio.splits_night(line)))
        })
        .max()
    };
    let row = |one: &Uninvoiced| UninvoicedRow {
        guest: booked.get(&one.reservation).map(|booking| booking.booker.guest.name.clone()),
        booking: Link::to_booking(&desk, one.reservation),
        from: one.dates.0,
        to: end(one).unwrap_or(one.dates.1),
        amount: Money::new(one.amount, account.currency),
    };
    let page = InvoicePage {
        href: href(&desk, company),
        form: form.view(),
        rows: listed.iter().map(row).collect(),
        has_tax_number: desk.hotel.vat_id.is_some() || desk.hotel.invoicing.disabled,
        is_bill: desk.hotel.invoicing.disabled,
        is_full: account.uninvoiced.len() == INVOICED_BOOKINGS_MAX,
        total: Money::new(total.unwrap_or(0), account.currency),
    };
    let title = format!("{} · {}", text!(locale, "desk-new-invoice"), details.name);
    desk.show(&mut context, Section::Companies, &title, &page)
}

#[derive(Clone, Input)]
struct NewPayment {
    #[input(flatten)]
    payment: CompanyPaymentCreate,
    #[input(default)]
    keep_excess: bool,
}

#[derive(Serialize)]
struct PaymentPage {
    href: String,
    form: FormView,
    /// The company's credit, on the page that pays it out.
    credit: Option<String>,
}

template!(PaymentPage, "desk/companies/payment.html");

#[handler]
pub(in crate::desk) async fn record(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let is_refund = context.path().ends_with("/refund");
    let (desk, Company { hotel, id: company, details, .. }) =
        open(&mut context, scope::BILLING_WRITE).await?;
    let locale = context.locale;
    let account = context.find(&desk.call, GetAccount { hotel, company }).await?;
    let amount = |minor| format::amount(locale, minor, account.currency);
    let mut form = Form::<NewPayment>::new(&context);
    if is_refund {
        form.value.payment.transfer.amount = account.ages.credit;
        form = Form::showing(&context, form.value);
    }
    form.offer("/payment_method", methods::choices(locale, desk.hotel.methods()));
    form.fill("/payment_method", domain::HotelMethod::BankTransfer.as_str());
    let invoices = account.open_items.iter().filter_map(|entry| Some((entry.document()?, entry.open())));
    let choices = invoices
        .map(|(document, open)| Choice::new(document.id, format!("{} · {}", document.number, amount(open))));
    form.offer("/invoice_ids", choices);
    if let Some(NewPayment { payment: new, keep_excess }) = form.submitted(&context, &fields)? {
        let command = RecordCompanyPayment {
            hotel,
            company,
            amount: if is_refund { -new.transfer.amount } else { new.transfer.amount },
            method: desk.hotel.method(&new.transfer.payment_method).ok_or(PageError::BadRequest)?,
            reference: new.transfer.reference,
            value_date: new.transfer.value_date,
            invoices: new.invoice_ids,
            refuses_excess: !keep_excess,
        };
        if let Some(entry) = form.send(&context, &desk.call, command).await? {
            if let Some((number, rest)) = shortfall(&account, &entry) {
                let path = format!("{}/write-off?entry_number={number}", href(&desk, company));
                let message = text!(locale, "desk-company-payment-short", amount = amount(rest));
                return Ok(context.redirect_with(&path, "heed", message));
            }
            let is_full = entry.allocations.len() == ALLOCATIONS_MAX;
            let message = match -entry.open() {
                _ if is_refund => text!(locale, "desk-company-refund-recorded"),
                0 => text!(locale, "desk-company-payment-recorded"),
                credit if is_full => text!(locale, "desk-company-payment-full", amount = amount(credit)),
                credit => text!(locale, "desk-company-payment-with-credit", amount = amount(credit)),
            };
            return Ok(context.redirect_with(&href(&desk, company), "", message));
        }
    }
    let action = if is_refund { "desk-company-pay-out" } else { "desk-company-record-payment" };
    let title = format!("{} · {}", text!(locale, action), details.name);
    let credit = is_refund.then(|| amount(account.ages.credit));
    let page = PaymentPage { href: href(&desk, company), form: form.view(), credit };
    desk.show(&mut context, Section::Companies, &title, &page)
}

/// The number of the invoice's entry that a payment has settled in part, and its rest. `before` is the account without the payment.
fn shortfall(before: &Account, paid: &AccountEntry) -> Option<(u32, i64)> {
    let last = paid.allocations.last()?;
    let rest = before.open_items.iter().find(|item| item.number == last.entry)?.open() - last.amount;
    (rest > 0).then_some((last.entry, rest))
}
