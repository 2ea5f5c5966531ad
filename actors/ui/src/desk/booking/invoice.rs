//! The invoices of a booking. An invoice for some of its charges splits the bill.

use contracts::reservations::{
    Buyer, FolioLine, InvalidField, InvoiceStatus, IssueCreditNote, IssueInvoice, ListReservationInvoices,
    PostalAddress, Refusal, Reservation,
};
use group::Failure;
use language::Language;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::Opened;
use crate::desk::frame::{Desk, Section};
use crate::desk::{invoices, words};
use crate::kit::format::{self, amount, parse_amount};
use crate::kit::{Fields, PageContext, PageError, text};
use crate::parts::registration::countries;
use crate::parts::view::Form;

const FIELDS: [&str; 10] =
    ["name", "street", "postcode", "city", "country", "vat_id", "reference", "paid", "days", "language"];

async fn issued(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
) -> Result<Vec<InvoiceStatus>, PageError> {
    if reservation.invoices.is_empty() {
        return Ok(Vec::new());
    }
    Ok(context.client().call(&desk.call, ListReservationInvoices { reservation: reservation.id }).await?)
}

/// The section on the booking's page.
pub(super) async fn view(
    context: &PageContext,
    desk: &Desk,
    reservation: &Reservation,
) -> Result<Value, PageError> {
    let (open, on_account) = (reservation.lines_to_invoice(), reservation.due_on_account());
    Ok(json!({
        "issued": issued(context, desk, reservation).await?.iter().map(|status| invoices::row(context, desk, status)).collect::<Vec<_>>(),
        "can_issue": !open.is_empty() && reservation.erased_at.is_none(), "is_outdated": open.iter().any(|(_, line)| line.reverses.is_some()),
        "on_account": (on_account > 0).then(|| amount(context.locale, on_account, reservation.currency)),
    }))
}

#[handler]
pub(in crate::desk) async fn show(
    mut context: PageContext,
    Path((hotel, id)): Path<(String, String)>,
) -> Result<Response, PageError> {
    let opened = Opened::read(&mut context, &hotel, &id).await?;
    let (desk, reservation) = (&opened.desk, &opened.reservation);
    // An invoice that was just cancelled is usually issued again with a correction.
    let cancelled = issued(&context, desk, reservation)
        .await?
        .pop()
        .filter(|last| last.invoice.content.cancels.is_some());
    let lines = cancelled.as_ref().map(|note| note.folio_lines.clone());
    let buyer = cancelled
        .and_then(|note| note.invoice.recipient)
        .map_or_else(|| usual_buyer(desk, reservation), |to| to.buyer);
    let PostalAddress { street, postcode, city, country } = buyer.address;
    let language =
        Language::of_tag(&reservation.details.language).unwrap_or(context.locale.language).code().to_owned();
    let (vat_id, reference) = (buyer.vat_id.unwrap_or_default(), buyer.reference.unwrap_or_default());
    let mut form = Form::of(&FIELDS);
    form.values.extend(FIELDS.into_iter().zip([
        buyer.name,
        street,
        postcode,
        city,
        country,
        vat_id,
        reference,
        String::new(),
        String::new(),
        language,
    ]));
    page(&mut context, &opened, form, lines.as_deref())
}

/// The company that the guest has named, or else the guest.
fn usual_buyer(desk: &Desk, reservation: &Reservation) -> Buyer {
    let country = reservation.details.country.clone().unwrap_or_else(|| desk.hotel.country.clone());
    let unknown = PostalAddress { country, ..PostalAddress::default() };
    match reservation.details.invoice.clone() {
        Some(company) => {
            let street = company.address.lines().collect::<Vec<_>>().join(", ");
            Buyer {
                name: company.name,
                address: PostalAddress { street, ..unknown },
                vat_id: company.vat_id,
                reference: None,
            }
        }
        None => {
            let address = reservation.registration.as_ref().map_or(unknown, |form| form.address.clone());
            Buyer { name: reservation.guest.name.clone(), address, vat_id: None, reference: None }
        }
    }
}

/// `chosen`: the lines that are ticked; `None` for all.
fn page(
    context: &mut PageContext,
    opened: &Opened,
    form: Form,
    chosen: Option<&[u32]>,
) -> Result<Response, PageError> {
    let (locale, reservation) = (context.locale, &opened.reservation);
    let line = |(number, line): (u32, &FolioLine)| {
        json!({
            "number": number, "date": format::day_month(locale, line.date), "text": guest_texts::folio_text(locale, &line.item, line.amount),
            "amount": amount(locale, line.amount, reservation.currency), "checked": chosen.is_none_or(|chosen| chosen.contains(&number)),
        })
    };
    let view = json!({
        "href": opened.href(), "guest": reservation.guest.name, "form": form, "countries": countries(locale),
        "lines": reservation.lines_to_invoice().into_iter().map(line).collect::<Vec<_>>(),
        "paid": amount(locale, reservation.paid(), reservation.currency), "has_tax_number": opened.desk.hotel.vat_id.is_some(),
        "company_days": opened.desk.hotel.invoicing.payment_days.filter(|days| *days > 0),
        "languages": Language::ALL.map(|language| (language.code(), language.name())),
    });
    opened.desk.page(context, "desk/invoice.html", Section::Other, "desk-new-invoice", view)
}

#[handler]
pub(in crate::desk) async fn issue(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let (mut form, currency) = (Form::typed(&FIELDS, &fields), opened.reservation.currency);
    let lines: Vec<u32> = fields.all("line").filter_map(|number| number.parse().ok()).collect();
    for name in ["name", "street", "city", "country"].into_iter().filter(|name| fields.get(name).is_empty()) {
        form.field_error(name, text!(context.locale, "desk-required-for-invoice"));
    }
    let [name, street, postcode, city, country, vat_id, reference, paid, days, language] =
        FIELDS.map(|name| fields.get(name).to_owned());
    let typed = parse_amount(context.locale, &paid, format::minor_digits(currency))
        .filter(|typed| typed.at_least == typed.at_most);
    if typed.is_none() && !paid.is_empty() {
        form.field_error("paid", text!(context.locale, "desk-optional-amount-invalid"));
    }
    let payment_days = days.parse().ok().filter(|days| *days <= 180);
    if payment_days.is_none() && !days.is_empty() {
        form.field_error("days", text!(context.locale, "desk-days-to-pay-invalid"));
    }
    if !form.is_valid() {
        return page(&mut context, &opened, form, Some(&lines));
    }
    let (dependencies, filled) =
        (&context.site.dependencies, |text: String| Some(text).filter(|text| !text.is_empty()));
    let request = IssueInvoice {
        reservation: opened.reservation.id,
        buyer: Buyer {
            name,
            address: PostalAddress { street, postcode, city, country },
            vat_id: filled(vat_id),
            reference: filled(reference),
        },
        lines: Some(lines.clone()),
        paid: typed.map(|typed| typed.at_most),
        payment_days,
        language: filled(language),
        is_test: dependencies.bank.test,
        letterhead: guest_texts::brand(&dependencies.client, &opened.desk.call, opened.desk.hotel.id)
            .await
            .to_string(),
        expect: None,
    };
    match dependencies.client.call(&opened.desk.call, request).await {
        Err(Failure::Refused(Refusal::Invalid(InvalidField::InvoicePaid { min, max }))) => {
            let [min, max] = [min, max].map(|minor| amount(context.locale, minor, currency));
            form.field_error("paid", text!(context.locale, "desk-amount-range", min = &min, max = &max));
        }
        Err(Failure::Refused(Refusal::Invalid(InvalidField::InvoiceLine { .. }))) => {
            form.fail(
                &text!(context.locale, "desk-no-invoice-issued"),
                &text!(context.locale, "desk-charges-conflict"),
            );
        }
        Err(Failure::Refused(refusal)) => {
            form.fail(&text!(context.locale, "desk-no-invoice-issued"), &words::refusal(&context, &refusal));
        }
        issued => {
            let done = issued.map(|status| {
                text!(context.locale, "desk-invoice-issued", number = &status.invoice.content.number)
            });
            return opened.show_result(context, done, "");
        }
    }
    page(&mut context, &opened, form, Some(&lines))
}

#[handler]
pub(in crate::desk) async fn cancel(
    mut context: PageContext,
    path: Path<(String, String)>,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of_form(&mut context, path, &fields).await?;
    let request = IssueCreditNote {
        invoice: fields.get("action").parse().map_err(|_| PageError::BadRequest)?,
        expect: None,
    };
    let issued = context.client().call(&opened.desk.call, request).await;
    let text = |note: InvoiceStatus| {
        text!(context.locale, "desk-credit-note-issued", number = &note.invoice.content.number)
    };
    let result = issued.map(text);
    opened.show_result(context, result, "")
}
