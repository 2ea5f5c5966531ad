//! The bytes of an invoice, which the issuing turn writes once, and their verification.
//!
//! ```text
//! hash = SHA-256(link)
//! link = {"sequence": 7, "total": 21400, …, "previous_hash": …, "personal_hash": SHA-256(personal)}
//! personal = {"salt": …, "buyer": "Acme", …, "text_hash": SHA-256(text), "xml_hash": SHA-256(xml)}
//! ```
//!
//! An erasure removes `personal`, the text and the XML. The link stays, so the chain can still be verified. Everything in an erased
//! text except a name or two follows from the link, so without the salt `personal_hash` would confirm a guessed name.
//!
//! The accountant's archive has these bytes, and `openapi/guides/books.md` has a script that verifies them. Stored links are read
//! for ever: a member that is added must be optional.

use contracts::reservations::{
    Invoice, InvoiceContent, InvoiceForm, InvoiceLine, IssuedFiles, IssuedInvoice, Recipient, VatAmount,
};
use domain::Percent;
use protocol::Personal as _;
use serde::{Deserialize, Serialize};

use super::{document, xml};
use crate::books::hashes::{hexadecimal, json_line, sha256};

#[derive(Serialize, Deserialize)]
struct Link {
    #[serde(flatten)]
    lasting: Lasting,
    personal_hash: String,
}

/// Copies of stored fields, with no rule applied to them. Amounts are in minor units.
#[derive(PartialEq, Serialize, Deserialize)]
struct Lasting {
    sequence: u64,
    id: String,
    number: String,
    cancels: Option<String>,
    test: bool,
    issued_on: String,
    due_on: String,
    seller: String,
    seller_vat_id: String,
    reservation_id: Option<String>,
    company_id: Option<String>,
    currency: String,
    lines: Vec<Line>,
    vat: Vec<Vat>,
    total: i64,
    paid: i64,
    previous_hash: String,
}

#[derive(PartialEq, Serialize, Deserialize)]
struct Line {
    from: String,
    to: String,
    quantity: u32,
    net: i64,
    percent: Option<String>,
}

#[derive(PartialEq, Serialize, Deserialize)]
struct Vat {
    percent: Option<String>,
    net: i64,
    amount: i64,
}

#[derive(Serialize, Deserialize)]
struct Personal {
    salt: String,
    buyer: String,
    buyer_vat_id: Option<String>,
    text_hash: String,
    xml_hash: Option<String>,
}

/// Words a document that has its number and the previous hash. A credit note keeps the descriptions of its invoice.
pub(super) fn compose(content: InvoiceContent, recipient: Recipient, salt: u128) -> (Invoice, IssuedInvoice) {
    let mut invoice = Invoice { content, recipient: Some(recipient.clone()), hash: [0; 32] };
    let descriptions = document::described(&invoice).into_iter().map(|line| line.text).collect();
    let text = document::text(&invoice);
    let xml = invoice.content.has_xml().then(|| xml::file(&invoice));
    let personal = json_line(&Personal {
        salt: format!("{salt:032x}"),
        buyer: recipient.buyer.name.clone(),
        buyer_vat_id: recipient.buyer.vat_id.clone(),
        text_hash: hash(&text),
        xml_hash: xml.as_deref().map(hash),
    });
    let link = json_line(&Link { lasting: lasting(&invoice.content), personal_hash: hash(&personal) });
    invoice.recipient = Some(Recipient { descriptions, ..recipient });
    invoice.hash = sha256(&link);
    (invoice, IssuedInvoice { link, files: Some(IssuedFiles { personal, text, xml }) })
}

/// Whether the stored bytes match their hashes, and the record matches them. Nothing is worded or calculated again.
pub(super) fn is_unchanged(invoice: &Invoice, issued: &IssuedInvoice) -> bool {
    let Ok(link) = serde_json::from_str::<Link>(&issued.link) else { return false };
    let Invoice { content, recipient, .. } = invoice;
    let is_anonymous = || {
        let mut erased = content.clone();
        erased.erase();
        erased == *content
    };
    let has_its_files = match (&issued.files, recipient) {
        (Some(files), Some(recipient)) => are_unchanged(files, &link, recipient),
        (Some(files), None) => {
            content.form == InvoiceForm::Simplified
                && is_anonymous()
                && are_unchanged(files, &link, &Recipient::default())
        }
        (None, Some(_)) => false,
        (None, None) => is_anonymous(),
    };
    sha256(&issued.link) == invoice.hash && link.lasting == lasting(content) && has_its_files
}

fn are_unchanged(files: &IssuedFiles, link: &Link, Recipient { buyer, .. }: &Recipient) -> bool {
    let Ok(personal) = serde_json::from_str::<Personal>(&files.personal) else { return false };
    hash(&files.personal) == link.personal_hash
        && hash(&files.text) == personal.text_hash
        && files.xml.as_deref().map(hash) == personal.xml_hash
        && (&buyer.name, &buyer.vat_id) == (&personal.buyer, &personal.buyer_vat_id)
}

fn lasting(content: &InvoiceContent) -> Lasting {
    let percent = |rate: Option<Percent>| rate.map(|rate| rate.to_f64().to_string());
    let line = |line: &InvoiceLine| Line {
        from: line.dates.0.to_string(),
        to: line.dates.1.to_string(),
        quantity: line.quantity,
        net: line.net,
        percent: percent(line.rate),
    };
    let vat = |vat: &VatAmount| Vat { percent: percent(vat.rate), net: vat.net, amount: vat.amount };
    Lasting {
        sequence: content.sequence,
        id: content.id.to_string(),
        number: content.number.clone(),
        cancels: content.cancels.as_ref().map(|cancelled| cancelled.number.clone()),
        test: content.is_test,
        issued_on: content.issued_on.to_string(),
        due_on: content.due_on.to_string(),
        seller: content.seller.trading_name.clone(),
        seller_vat_id: content.seller.vat_id.clone(),
        reservation_id: content.subject.reservation().map(|id| id.to_string()),
        company_id: content.subject.company().map(|id| id.to_string()),
        currency: content.currency.code().to_owned(),
        lines: content.lines.iter().map(line).collect(),
        vat: content.vat.iter().map(vat).collect(),
        total: content.total,
        paid: content.paid,
        previous_hash: hexadecimal(content.previous_hash),
    }
}

fn hash(text: &str) -> String {
    hexadecimal(sha256(text))
}
