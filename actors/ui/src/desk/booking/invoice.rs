//! The invoices of one payer. An invoice can have some of the payer's charges only.

use contracts::reservations::{
    Buyer, FolioLine, GetInvoice, GetRegistrationForms, InvalidField, InvoiceStatus, IssueCreditNote,
    IssueInvoice, ListReservationInvoices, Payer, PostalAddress, Refusal, Reservation,
};
use domain::input::{Amount, PaymentDays};
use domain::{InvoiceId, Money};
use edge::{get, get_and_post, post};
use group::Failure;
use input::Input;
use language::Language;
use poem::{Response, Route, handler};
use serde::Serialize;

use super::bill::{self, Bill, Row, Ticked};
use super::{Opened, Posted, final_invoice, printed_bill};
use crate::desk::{companies, invoices, words};
use crate::kit::form::{Choice, FormState};
use crate::kit::{Form, FormView, PageError, template, text};
use crate::parts::registration::countries;

pub(super) fn add_to(routes: Route) -> Route {
    routes
        .at("/desk/:hotel/bookings/:reservation/invoice", get_and_post(show))
        .at("/desk/:hotel/bookings/:reservation/credit-note", post(cancel))
        .at("/desk/:hotel/bookings/:reservation/correction", post(correct))
        .at("/desk/:hotel/bookings/:reservation/bill.pdf", get(printed_bill::show))
        .at("/desk/:hotel/bookings/:reservation/missing-invoice", post(final_invoice::issue_missing))
}

#[derive(Clone, Input)]
struct NewInvoice {
    #[input(Ticked)]
    lines: Vec<String>,
    #[input(flatten)]
    buyer: Buyer,
    #[input(Option<Amount>)]
    paid: Option<i64>,
    #[input(Option<PaymentDays>)]
    days: Option<u8>,
    #[input(domain::input::Language)]
    language: String,
}

#[derive(Clone, Input)]
struct InvoiceToCancel {
    action: InvoiceId,
}

/// The section of a payer's tab.
#[derive(Serialize)]
pub(super) struct Invoices {
    issued: Vec<invoices::InvoiceRow>,
    can_issue: bool,
    /// Whether the payer is a guest who has left, and can be handed an invoice without a form.
    is_due: bool,
    is_outdated: bool,
    /// Whether a new invoice replaces a simplified one.
    replaces: bool,
    /// Why the automatic invoice was withheld.
    gap: Option<String>,
}

#[derive(Serialize)]
struct InvoicePage {
    href: String,
    query: String,
    payer: String,
    rows: Vec<Row>,
    /// The values of the rows that are not ticked.
    unticked: Vec<String>,
    /// The sum of the ticked rows, and the part of it that is paid.
    total: Money,
    paid: Money,
    has_tax_number: bool,
    /// Whether it is a task, which staff must be able to end for a guest who cannot be reached.
    may_omit_address: bool,
    replaces: bool,
    is_disabled: bool,
    company_days: Option<u8>,
    form: FormView,
}
template!(InvoicePage, "desk/booking/invoice.html");

/// The address of the form.
pub(super) fn href(opened: &Opened, payer: Payer) -> String {
    format!("{}/invoice{}", opened.href(), bill::query(payer))
}

/// With masked addresses.
pub(super) async fn issued(opened: &Opened) -> Result<Vec<InvoiceStatus>, PageError> {
    let Opened { context, desk, reservation, .. } = opened;
    if reservation.billing.invoices.is_empty() {
        return Ok(Vec::new());
    }
    context.find(&desk.call.masked(), ListReservationInvoices { reservation: reservation.id }).await
}

pub(super) fn list(bill: &Bill<'_>, issued: &[InvoiceStatus]) -> Invoices {
    let payer = bill.tab.payer;
    let reservation = &bill.reservation;
    let is_disabled = bill.desk.hotel.invoicing.disabled;
    let has_charges = !reservation.lines_for_new_invoice(payer).is_empty();
    let own = issued.iter().filter(|status| status.payer == payer);
    let is_withheld = has_charges && !is_disabled && reservation.withheld_invoice(payer).is_some();
    let gap = if is_withheld { reservation.invoice_gap(&bill.desk.hotel) } else { None };
    // A room that was cancelled is no longer among the stays.
    let has_left = |number| reservation.stay(number).is_none_or(|stay| stay.state.has_ended());
    let gone = reservation.stay_of_payer(payer).filter(|stay| has_left(stay.number));
    Invoices {
        issued: own.map(|status| invoices::row(&bill.context, &bill.desk, status)).collect(),
        can_issue: has_charges && !is_disabled && !bill.is_erased(),
        is_due: gone.is_some_and(|stay| final_invoice::payers(bill, &[stay]).contains_key(&payer)),
        is_outdated: reservation
            .outdated_invoices()
            .into_iter()
            .any(|one| reservation.payer_of_invoice(one) == payer),
        replaces: reservation.simplified_invoices(payer).next().is_some(),
        gap: gap.map(|gap| words::invoice_gap(bill.locale(), gap)),
    }
}

#[handler]
async fn show(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, desk, reservation, .. } = &opened;
    let locale = context.locale;
    let bill = Bill::read(&opened).await?;
    let payer = bill.tab.payer;
    // An invoice that was just cancelled is usually issued again with a correction.
    let last = issued(&opened).await?.into_iter().rfind(|status| status.payer == payer);
    let cancelled = last.filter(|last| last.invoice.content.cancels.is_some());
    let lines_to_invoice = reservation.lines_for_new_invoice(payer);
    // If its charges have changed, the new ones belong on it too.
    let is_open = |number: &u32| lines_to_invoice.iter().any(|(own, _)| own == number);
    let mut ticked =
        cancelled.as_ref().map(|note| note.folio_lines.clone()).filter(|lines| lines.iter().all(is_open));
    if let Some(ticked) = &mut ticked {
        let reduces = |line: &FolioLine| line.reduces.iter().any(|share| ticked.contains(&share.line));
        let discounts: Vec<_> =
            lines_to_invoice.iter().filter(|(_, line)| reduces(line)).map(|(number, _)| *number).collect();
        ticked.extend(discounts);
    }
    let mut earlier_buyer = None;
    if let Some(note) = cancelled {
        let whole = context.find(&desk.call, GetInvoice { invoice: note.invoice.content.id }).await?;
        earlier_buyer = whole.status.invoice.buyer().cloned();
    }
    let buyer = match earlier_buyer {
        Some(buyer) => buyer,
        None => usual_buyer(&opened, payer).await?,
    };
    let may_omit_address = buyer.address.street.is_empty()
        && reservation.missing_invoices().iter().any(|one| one.payer == payer && one.date < desk.today);
    let language =
        Language::of_tag(&reservation.booker.details.language).unwrap_or(locale.language).code().to_owned();
    let usual = NewInvoice { lines: Vec::new(), buyer, paid: None, days: None, language };
    let mut form = Form::<NewInvoice>::showing(context, usual);
    if let Some(new) = opened.submitted(&mut form)?
        && let Some(status) = issue(&bill, new, &mut form).await?
    {
        let done = words::issued(locale, &status.invoice.content);
        return Ok(opened.redirect_with(&opened.tab_href(payer), "", done));
    }
    if context.is_posted() {
        ticked = Some(bill::numbers(&form.value.lines));
    }
    form.offer("/country", countries(locale).into_iter().map(|(code, name)| Choice::new(code, name)));
    form.offer("/language", Language::ALL.map(|language| Choice::new(language.code(), language.name())));
    let rows = bill.rows(lines_to_invoice, reservation.stays.len() > 1);
    let is_unticked = |value: &String| {
        ticked.as_ref().is_some_and(|ticked| {
            bill::numbers(std::slice::from_ref(value)).iter().all(|line| !ticked.contains(line))
        })
    };
    let (unticked, chosen): (Vec<String>, Vec<String>) =
        rows.iter().map(|row| row.value.clone()).partition(is_unticked);
    let (total, paid) = sums(reservation, payer, &bill::numbers(&chosen));
    let page = InvoicePage {
        href: opened.href(),
        query: bill::query(payer),
        payer: bill.name_of(payer),
        unticked,
        rows,
        total: Money::new(total, reservation.currency),
        paid: Money::new(paid, reservation.currency),
        has_tax_number: desk.hotel.vat_id.is_some(),
        may_omit_address,
        replaces: reservation.simplified_invoices(payer).next().is_some(),
        is_disabled: desk.hotel.invoicing.disabled,
        company_days: desk.hotel.invoicing.payment_days.filter(|days| *days > 0),
        form: form.view(),
    };
    opened.show(&text!(locale, "desk-new-invoice"), &page)
}

/// The total of a new invoice with these lines, and the part that it states as paid by default.
fn sums(reservation: &Reservation, payer: Payer, numbers: &[u32]) -> (i64, i64) {
    // The simplified invoices that it replaces give their money back.
    let mut after = reservation.clone();
    for one in &mut after.billing.invoices {
        if numbers.iter().any(|number| one.lines.binary_search(number).is_ok()) {
            one.credit_note = Some(one.invoice.clone());
        }
    }
    let lines: Vec<&FolioLine> = numbers.iter().filter_map(|number| after.folio.line(*number)).collect();
    (lines.iter().map(|line| line.amount).sum(), after.paid_of_lines(payer, &lines))
}

/// The company that the booker has named, or else the payer, with the address from the guest register.
pub(super) async fn usual_buyer(
    Opened { context, desk, reservation, .. }: &Opened,
    payer: Payer,
) -> Result<Buyer, PageError> {
    let is_booker = reservation.stay_of_payer(payer).is_none_or(|stay| stay.guest_name.is_none());
    let of_booker =
        reservation.booker.details.country.clone().filter(|_| is_booker && payer.company().is_none());
    let country = of_booker.unwrap_or_else(|| desk.hotel.country.clone());
    if let (Payer::Booker, Some(company)) = (payer, &reservation.booker.details.invoice) {
        return Ok(company.to_buyer(&country));
    }
    let unknown = PostalAddress { country, ..PostalAddress::default() };
    // The booker usually sleeps in the first room.
    let stay = payer.stay().unwrap_or(reservation.stays[0].number);
    let entries =
        context.find(&desk.call, GetRegistrationForms { reservation: reservation.id }).await?.entries;
    let home =
        entries.iter().find(|entry| entry.stay == stay).and_then(|entry| entry.registration.home_of(0));
    let name = reservation.name_of_payer(payer).to_owned();
    Ok(Buyer { name, address: home.cloned().unwrap_or(unknown), vat_id: None, reference: None })
}

/// `None` if the form has the reason for a refusal.
async fn issue(
    bill: &Bill<'_>,
    new: NewInvoice,
    form: &mut FormState,
) -> Result<Option<InvoiceStatus>, PageError> {
    let NewInvoice { lines, buyer, paid, days, language } = new;
    let Opened { context, desk, .. } = bill.opened;
    let locale = context.locale;
    let request = IssueInvoice {
        reservation: bill.reservation.id,
        buyer,
        payer: Some(bill.tab.payer),
        lines: Some(bill::numbers(&lines)),
        paid,
        payment_days: days,
        language: Some(language),
        is_test: context.site.dependencies.bank.test,
        letterhead: guest_texts::brand(context.client(), &desk.call, desk.hotel.id).await.to_string(),
        expect: None,
        as_bill: false,
    };
    match bill.call_once(form, request).await {
        Err(Failure::Refused(Refusal::Invalid(InvalidField::InvoicePaid { min, max }))) => {
            let why = text!(locale, "desk-amount-range", min = bill.price(min), max = bill.price(max));
            form.reject("/paid", why);
        }
        Err(Failure::Refused(Refusal::Invalid(InvalidField::InvoiceLine { .. }))) => {
            form.fail(text!(locale, "desk-no-invoice-issued"), text!(locale, "desk-charges-conflict"));
        }
        issued => return bill.outcome(form, issued),
    }
    Ok(None)
}

#[handler]
async fn cancel(Posted(opened): Posted) -> Result<Response, PageError> {
    let InvoiceToCancel { action: invoice } = opened.button()?;
    let back = opened.tab_href(opened.tab()?.payer);
    let note = opened.call(IssueCreditNote { invoice, expect: None }).await;
    opened.report_at(note.map(|note| credit_note_issued(&opened, &note)), &back)
}

fn credit_note_issued(opened: &Opened, note: &InvoiceStatus) -> String {
    text!(opened.locale(), "desk-credit-note-issued", number = &note.invoice.content.number)
}

/// The action of the task for an outdated invoice: cancels a guest's, and leads to the new one.
#[handler]
async fn correct(Posted(opened): Posted) -> Result<Response, PageError> {
    let reservation = &opened.reservation;
    let outdated = reservation.outdated_invoices().into_iter().next();
    if outdated.is_none()
        && let Some(company) = reservation.company_with_outdated_invoice()
    {
        // It may have many other bookings, so staff chooses between a credit note and a deduction.
        let why = text!(opened.locale(), "desk-company-invoice-outdated");
        return Ok(opened.redirect_with(&companies::href(&opened.desk, company), "heed", why));
    }
    // After the first post, the invoice that has changed last is cancelled. Cancelling it again returns the same credit note.
    let latest = reservation.billing.invoices.iter().max_by_key(|one| one.updated_at);
    let Some(invoiced) = outdated.or(latest.filter(|one| one.credit_note.is_some())) else {
        return Ok(opened.redirect(&opened.href()));
    };
    let note = opened.call(IssueCreditNote { invoice: invoiced.invoice.id, expect: None }).await;
    let payer = note.as_ref().map_or_else(|_| reservation.payer_of_invoice(invoiced), |note| note.payer);
    opened.report_at(note.map(|note| credit_note_issued(&opened, &note)), &href(&opened, payer))
}
