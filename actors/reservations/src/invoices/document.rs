//! The text of an invoice, and its PDF/A-3 file with the XML inside (Factur-X, ZUGFeRD). The file is drawn from the stored text.

use contracts::pdf::{self, RenderDocument};
use contracts::privacy::ERASED_NAME;
use contracts::reservations::{
    BookingNumber, Buyer, Invoice, InvoiceContent, InvoiceForm, InvoiceLine, InvoicePayment, InvoicedBooking,
    IssuedInvoice, PaymentKind, PostalAddress, VatAmount,
};
use domain::{Colour, Percent, ReservationId};
use group::{Call, Client, Failure};
use guest_texts::{Locale, guest_name, tax_name, text};
use serde_json::{Value, json};

use crate::documents::instant;

/// Renders the file. `call` is made as `reservations`.
///
/// # Errors
/// When `pdf` refuses the request or is unavailable.
pub async fn invoice_pdf(
    client: &Client,
    call: &Call,
    invoice: &Invoice,
    issued: &IssuedInvoice,
    letterhead: &str,
) -> Result<Vec<u8>, Failure<pdf::Refusal>> {
    let stored = issued.files.as_ref().map(|files| files.text.clone()).filter(|text| !text.is_empty());
    // An anonymised copy is worded now.
    let mut data = if stored.is_some() { json!({}) } else { data(invoice) };
    data["brand"] = brand(letterhead);
    data["factur_x"] = invoice_xml(invoice, issued).into();
    let request =
        RenderDocument { template: pdf::INVOICE.to_owned(), data_json: data.to_string(), issued: stored };
    client.call(call, request).await
}

/// The XML as it was issued, or an anonymised copy after an erasure; `None` for a document without XML.
pub fn invoice_xml(invoice: &Invoice, issued: &IssuedInvoice) -> Option<String> {
    match &issued.files {
        Some(files) => files.xml.clone(),
        None => invoice.content.has_xml().then(|| super::xml::file(invoice)),
    }
}

/// The text in the words of this release.
pub(super) fn text(invoice: &Invoice) -> String {
    guest_texts::issued::text(guest_texts::issued::INVOICE, &data(invoice))
}

/// The name under which the files of an invoice are saved, without the extension.
pub fn invoice_file_name(invoice: &Invoice) -> String {
    invoice.content.number.replace(|letter: char| !letter.is_ascii_alphanumeric(), "-")
}

/// The kind of a document, in its language.
pub(crate) fn title(content: &InvoiceContent) -> String {
    let locale = guest_texts::locale(&content.language);
    match content.form {
        _ if content.cancels.is_some() => text!(locale, "invoice-credit-note"),
        _ if content.is_bill || content.seller.vat_id.is_empty() => text!(locale, "invoice-bill"),
        InvoiceForm::Simplified => text!(locale, "invoice-simplified"),
        InvoiceForm::Written | InvoiceForm::Automatic => text!(locale, "invoice"),
    }
}

/// The data for the template.
fn data(invoice: &Invoice) -> Value {
    let Invoice { content, recipient, .. } = invoice;
    let seller = &content.seller;
    let buyer = buyer(invoice);
    let address = |address: &PostalAddress| json!({ "street": address.street, "town": address.town(), "country": address.country });
    let line = |Described { line, text, .. }: Described<'_>| {
        json!({
            "text": text, "from": line.dates.0.to_string(), "to": line.dates.1.to_string(),
            "quantity": line.quantity, "net": if content.is_bill { line.gross } else { line.net }, "gross": line.gross, "percent": line.rate.map(Percent::to_f64),
        })
    };
    let locale = guest_texts::locale(&content.language);
    let vat =
        |vat: &VatAmount| json!({ "text": vat_text(content, vat), "net": vat.net, "amount": vat.amount });
    let payment = |one: &InvoicePayment| json!({ "date": one.date.to_string(), "method": method_text(locale, one.method), "amount": one.amount });
    let terms = &seller.invoicing;
    // The label agrees with the XML inside the file.
    let is_vat_id = |number: &str| super::xml::vat_id(number).is_some();
    json!({
        "language": content.language, "number": content.number, "test": content.is_test,
        "cancels": content.cancels.as_ref().map(|one| json!({ "number": one.number, "issued_on": one.issued_on.to_string() })),
        "issued_at": instant(content.issued_at), "issued_on": content.issued_on.to_string(),
        "due_on": content.due_on.to_string(),
        "seller": {
            "name": terms.legal_name.as_ref().unwrap_or(&seller.trading_name), "trading_name": seller.trading_name,
            "address": address(&seller.address), "vat_id": seller.vat_id, "email": seller.email, "phone": seller.phone,
            "iban": terms.iban.as_deref().map(domain::iban_in_groups), "bic": terms.bic, "footer": terms.footer,
            "is_vat_id": is_vat_id(&seller.vat_id),
        },
        "buyer": {
            "name": buyer.name, "address": address(&buyer.address), "vat_id": buyer.vat_id, "reference": buyer.reference,
            "is_vat_id": buyer.vat_id.as_deref().is_some_and(is_vat_id),
        },
        "guest_name": guest_name(locale, recipient.as_ref().map_or(ERASED_NAME, |recipient| &recipient.guest_name)),
        "booking": {
            "number": content.subject.reservation().map(|id| BookingNumber::from(id).to_string()),
            "check_in": content.stay.0.to_string(), "check_out": content.stay.1.to_string(),
        },
        "currency": content.currency.code(), "lines": described(invoice).into_iter().map(line).collect::<Vec<_>>(),
        "vat": content.vat.iter().map(vat).collect::<Vec<_>>(), "net": content.net(), "rounding": content.rounding(),
        "vat_name": (!content.is_bill && content.vat.iter().any(|vat| vat.rate.is_some())).then(|| vat_name(locale, &content.vat)),
        "subtotal": subtotal(content), "payments": content.payments.iter().map(payment).collect::<Vec<_>>(),
        "total": content.total, "paid": content.paid, "written_off": content.written_off, "due": content.due(),
        "title": title(content), "is_bill": content.is_bill,
        // Private guests know the prices with VAT. The net amounts stay, as in the XML.
        "gross": (buyer.vat_id.is_none() && content.subject.company().is_none()).then(|| content.net() + content.vat_total()),
        "is_simplified": content.form == InvoiceForm::Simplified,
        // For an address entered by the guest, the country is only a guess.
        "is_typed": content.form == InvoiceForm::Automatic,
    })
}

/// Makes the letterhead's colour readable on white. An automatic invoice stores the colour as entered,
/// because a turn does not compute contrast.
fn brand(letterhead: &str) -> Value {
    let mut brand = serde_json::from_str::<Value>(letterhead).unwrap_or_default();
    if let Some(colour) = brand["colour"].as_str().and_then(|text| text.parse::<Colour>().ok()) {
        brand["colour"] = colour.readable_on(Colour::WHITE).to_string().into();
    }
    brand
}

/// The count and sum of the lines before the taxes. A company's invoice has a subtotal after each reservation
/// instead.
fn subtotal(content: &InvoiceContent) -> Option<Value> {
    let count = content.lines.iter().position(InvoiceLine::is_tax);
    let count = count.filter(|count| *count > 0 && content.bookings.len() <= 1)?;
    let net: i64 = content.lines[..count].iter().map(|line| line.net).sum();
    let gross: i64 = content.lines[..count].iter().map(|line| line.gross).sum();
    Some(json!({ "lines": count, "net": if content.is_bill { gross } else { net }, "gross": gross }))
}

/// The hotel's name for VAT. A name that contains a digit is skipped, because it refers to one rate.
pub(super) fn vat_name(locale: Locale, rates: &[VatAmount]) -> String {
    let is_plain =
        |name: &&String| !name.is_empty() && !name.contains(|letter: char| letter.is_ascii_digit());
    let own = rates.iter().map(|vat| &vat.name).find(is_plain);
    own.cloned().unwrap_or_else(|| text!(locale, "invoice-vat"))
}

/// The label of a VAT rate, or of the amounts without VAT.
pub(super) fn vat_text(content: &InvoiceContent, vat: &VatAmount) -> String {
    let locale = guest_texts::locale(&content.language);
    match vat.rate {
        Some(_) => tax_name(locale, &vat.name, vat.rate),
        None => text!(locale, "invoice-no-vat", tax = vat_name(locale, &content.vat)),
    }
}

pub(super) fn method_text(locale: Locale, method: PaymentKind) -> String {
    match method {
        PaymentKind::Online => text!(locale, "method-card"),
        PaymentKind::AtHotel(method) => {
            method.message().map_or_else(|| method.label().to_owned(), |key| text!(locale, key))
        }
        PaymentKind::Elsewhere => text!(locale, "folio-paid-elsewhere"),
    }
}

/// The buyer, or a placeholder once the invoice is anonymised.
pub(super) fn buyer(invoice: &Invoice) -> Buyer {
    let erased = || Buyer {
        name: guest_name(guest_texts::locale(&invoice.content.language), ERASED_NAME),
        address: PostalAddress {
            country: invoice.content.seller.address.country.clone(),
            ..PostalAddress::default()
        },
        vat_id: None,
        reference: None,
    };
    invoice.recipient.as_ref().map_or_else(erased, |recipient| recipient.buyer.clone())
}

/// A line with its text.
pub struct Described<'a> {
    pub line: &'a InvoiceLine,
    pub text: String,
    /// Only on the invoice of a company.
    pub reservation: Option<ReservationId>,
}

/// An invoice's lines with their texts, as they were issued until an erasure. On a company's invoice, each names its guests, booking number and
/// reference.
pub fn described(invoice: &Invoice) -> Vec<Described<'_>> {
    let content = &invoice.content;
    let locale = guest_texts::locale(&invoice.content.language);
    let mut bookings = content
        .bookings
        .iter()
        .enumerate()
        .flat_map(|(index, booking)| (0..booking.lines).map(move |nth| (index, booking, nth)));
    let worded = |line: &InvoiceLine, booking: Option<(usize, &InvoicedBooking, u32)>| {
        let mut parts = Vec::new();
        if let Some((index, booking, nth)) = booking {
            let guests = invoice.recipient.as_ref().and_then(|recipient| recipient.guests.get(index));
            let named =
                guests.filter(|guests| nth == 0 || guests.names.len() <= super::account::REPEATED_NAMES_MAX);
            parts.extend(named.map(|guests| guests.names.join(", ")));
            parts.push(BookingNumber::from(booking.reservation).to_string());
            parts.extend(guests.and_then(|guests| guests.reference.clone()));
        }
        parts.push(description(locale, line));
        parts.join(" · ")
    };
    let mut stored = invoice.recipient.iter().flat_map(|recipient| &recipient.descriptions);
    let mut all = Vec::new();
    for line in &content.lines {
        let booking = bookings.next();
        all.push(Described {
            line,
            text: stored.next().cloned().unwrap_or_else(|| worded(line, booking)),
            reservation: booking.map(|(_, one, _)| one.reservation),
        });
    }
    all
}

fn description(locale: Locale, line: &InvoiceLine) -> String {
    let item = guest_texts::folio_text(locale, &line.item, line.net);
    let item = match line.tax {
        Some(tax) => tax_name(locale, &item, tax.rate),
        None if line.is_meals => text!(locale, "line", label = item, value = text!(locale, "meals")),
        None => item,
    };
    if line.is_exemption {
        format!("{} ({item})", text!(locale, "invoice-exemption"))
    } else if line.is_discount {
        format!("{} ({item})", text!(locale, "folio-discount"))
    } else {
        item
    }
}
