//! Operations on invoices and credit notes.

use api_types::{Balance, Body, Id, Money, Payer, Schema, Scoped, id, scope};
use contracts::reservations::{
    self, Buyer, GetInvoice, GetReservation, InvoiceDocument, InvoiceStatus, IssueCreditNote, IssueInvoice,
    LineNumbers, ListInvoices, ListReservationInvoices,
};
use data_encoding::HEXLOWER;
use domain::input::{Amount, Language, PaymentDays};
use domain::{CompanyId, HotelId, InvoiceId, Percent, ReservationId};
use edge::{
    ApiError, Created, Cursor, Expected, Json, Limit, OptionalLimit, Page, Paging, Pdf, SignedIn, WithETag,
    Xml,
};
use input::Input;
use poem_openapi::param::Query as Parameter;
use poem_openapi::{Enum, Object, OpenApi};
use protocol::Timestamp;

use super::folio_lines::books_filter;
use crate::{Shared, Tag};
use ::reservations::{Described, described, invoice_file_name, invoice_pdf, invoice_xml};

pub(crate) struct Api(pub Shared);

/// An invoice to issue.
#[derive(Input)]
struct InvoiceCreate {
    /// The company or person that it is addressed to. Without one it is `simplified`, up to the limit of the hotel's country.
    buyer: Option<Buyer>,
    /// The booker or a guest, whose charges it has; by default the payer of the `line_numbers`, or else the booker. The charges of a company
    /// are invoiced on its account.
    payer: Option<Payer>,
    /// The numbers of charges on the folio; by default all of the payer that are on no valid invoice.
    #[input(Option<LineNumbers>)]
    line_numbers: Option<Vec<u32>>,
    /// The part of its total that is paid already, in minor units. By default its nights are paid as far as the stay is.
    #[input(Option<Amount>)]
    prepaid_amount: Option<i64>,
    /// The days until the rest is due; by default 0, or the hotel's `payment_days` for a buyer with a `vat_id`. With 0, it
    /// stays the guest's balance: the saved card is charged on schedule, and check-out warns of it.
    #[input(Option<PaymentDays>)]
    payment_days: Option<u8>,
    /// The language of the document, such as `de` or `pt-PT`; by default the guest's.
    #[input(Option<Language>)]
    language: Option<String>,
    /// Issues a plain bill, which is no tax document and needs no buyer.
    #[input(sparse)]
    plain_bill: bool,
}

/// The kind of a document.
#[derive(Debug, Clone, Copy, Enum)]
#[oai(rename_all = "snake_case")]
enum InvoiceKind {
    Invoice,
    CreditNote,
}

/// An invoice, or the credit note that cancels one. Only `open` and `credit_note_id` ever change.
#[derive(Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
pub(crate) struct Invoice {
    /// `inv_…`
    id: Id<InvoiceId>,
    /// Consecutive for each hotel, with its prefix. After a restore, a new series begins. Tests have a series of their own, which
    /// begins with `TEST-`.
    number: String,
    /// A `credit_note` has the amounts of the invoice that it cancels, with the same sign.
    kind: InvoiceKind,
    /// The reservation; absent on the invoice of a company.
    reservation_id: Option<Id<ReservationId>>,
    /// The company whose account it is on.
    company_id: Option<Id<CompanyId>>,
    /// Of a company's invoice: whether charges of the requested dates were left for another invoice, because this one was full.
    incomplete: Option<bool>,
    /// The local date of its issue.
    issued_on: edge::Date,
    /// The date by which it is to be paid.
    due_on: edge::Date,
    /// The user or client that issued it; absent if it was issued automatically.
    by: Option<String>,
    /// Whether it names no buyer. Issue an invoice for its charges to replace it with a full one.
    simplified: bool,
    /// Whether it is available as XML: it is not `simplified`, and the hotel had a `vat_id`.
    has_xml: bool,
    /// Absent if it is `simplified`, and once its retention period is over.
    buyer: Option<Schema<Buyer>>,
    /// The payer of its charges.
    payer: Schema<Payer>,
    /// Equal charges share a line.
    lines: Vec<InvoiceLine>,
    /// The numbers of its charges on the folio. For a company it is empty: each folio line names its invoice.
    folio_line_numbers: Vec<u32>,
    /// One for each rate.
    vat: Vec<InvoiceVat>,
    /// The part of `total` that is too small to be charged, such as 5 fils. Otherwise the net amounts and the VAT add up to `total`.
    rounding: Balance,
    /// The sum of its charges on the folio.
    total: Money,
    /// The part that was paid when it was issued.
    paid: Money,
    /// The payments that make up `paid`, by date.
    payments: Vec<InvoicePayment>,
    /// The part that was written off when it was issued.
    written_off: Money,
    /// The part that is still to be paid.
    open: Money,
    /// Of a credit note: the invoice that it cancels.
    cancels_id: Option<Id<InvoiceId>>,
    /// Of an invoice: the credit note that has cancelled it.
    credit_note_id: Option<Id<InvoiceId>>,
    /// SHA-256 of its content with `previous_hash`, in hexadecimal.
    hash: String,
    /// The `hash` of the hotel's previous document; zeros for the first.
    previous_hash: String,
    /// Whether it is marked as a test. Tests have their own series of numbers.
    test: bool,
    /// `false` for a plain bill, whose PDF states no VAT, and whose number is of a series of its own.
    tax_document: bool,
    /// When it was issued or imported, or last changed.
    updated_at: edge::Instant,
}

/// Equal charges at one rate of VAT.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct InvoiceLine {
    /// As on the document.
    description: String,
    /// The reservation, on the invoice of a company.
    reservation_id: Option<Id<ReservationId>>,
    /// The date of the first charge.
    from: edge::Date,
    /// The date of the last charge; for nights, the morning after the last.
    to: edge::Date,
    /// The number of nights or items.
    quantity: u32,
    /// In minor units; negative for a discount or a reversal.
    net_amount: i64,
    /// The rate of VAT; absent if it is not subject to VAT.
    vat_percent: Option<f64>,
    /// If the line itself is a service charge or a tax other than VAT: its name.
    levy_name: Option<String>,
    /// With `levy_name`: `sales`, `service_charge` or `tourist`.
    levy_kind: Option<String>,
    /// With `levy_name`: its rate. Absent for a tax with an amount for each person and night.
    levy_percent: Option<f64>,
}

/// A payment, or the part of one, that an invoice settles.
#[derive(Debug, Object, edge::WriteJson)]
struct InvoicePayment {
    /// The date of its posting.
    date: edge::Date,
    /// `card`, `cash`, `card_terminal`, `bank_transfer` or `paid_elsewhere`.
    payment_method: String,
    /// In minor units, less its refunds.
    amount: i64,
}

/// The VAT at one rate.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct InvoiceVat {
    /// The hotel's name for it; absent without a rate.
    tax_name: Option<String>,
    /// The rate; absent for amounts that are not subject to VAT.
    percent: Option<f64>,
    /// The sum of the lines, in minor units.
    net_amount: i64,
    /// The tax, in minor units.
    amount: i64,
}

impl From<InvoiceStatus> for Invoice {
    fn from(
        InvoiceStatus { invoice, folio_lines, open, credit_note, updated_at, payer }: InvoiceStatus,
    ) -> Self {
        let content = &invoice.content;
        let line = |Described { line, text, reservation }: Described<'_>| InvoiceLine {
            description: text,
            reservation_id: reservation.map(Id),
            from: api_types::date(line.dates.0),
            to: api_types::date(line.dates.1),
            quantity: line.quantity,
            net_amount: line.net,
            vat_percent: line.rate.map(Percent::to_f64),
            levy_name: match &line.item {
                reservations::FolioItem::Tax { name, .. } => line.tax.map(|_| name.clone()),
                _ => None,
            },
            levy_kind: line.tax.map(|tax| tax.kind.as_str().to_owned()),
            levy_percent: line.tax.and_then(|tax| tax.rate).map(Percent::to_f64),
        };
        let payment = |one: &reservations::InvoicePayment| InvoicePayment {
            date: api_types::date(one.date),
            payment_method: one.method.as_str().to_owned(),
            amount: one.amount,
        };
        let vat = |vat: &reservations::VatAmount| InvoiceVat {
            tax_name: vat.rate.map(|_| vat.name.clone()),
            percent: vat.rate.map(Percent::to_f64),
            net_amount: vat.net,
            amount: vat.amount,
        };
        Self {
            id: Id(content.id),
            number: content.number.clone(),
            kind: if content.cancels.is_some() { InvoiceKind::CreditNote } else { InvoiceKind::Invoice },
            reservation_id: content.subject.reservation().map(Id),
            company_id: content.subject.company().map(Id),
            incomplete: content.subject.company().map(|_| content.has_more),
            issued_on: api_types::date(content.issued_on),
            due_on: api_types::date(content.due_on),
            by: Some(content.by.clone()).filter(|by| !by.is_empty()),
            simplified: content.form == reservations::InvoiceForm::Simplified,
            has_xml: content.has_xml(),
            lines: described(&invoice).into_iter().map(line).collect(),
            folio_line_numbers: folio_lines,
            // A company's invoice has no reservation, and its payer has no stay.
            payer: Payer::shown(content.subject.reservation().unwrap_or(domain::ReservationId(0)), payer),
            vat: content.vat.iter().map(vat).collect(),
            rounding: Balance::new(content.rounding(), content.currency),
            total: Money::new(content.total, content.currency),
            paid: Money::new(content.paid, content.currency),
            payments: content.payments.iter().map(payment).collect(),
            written_off: Money::new(content.written_off, content.currency),
            open: Money::new(open, content.currency),
            cancels_id: content.cancels.as_ref().map(|invoice| Id(invoice.id)),
            credit_note_id: credit_note.map(|note| Id(note.id)),
            hash: HEXLOWER.encode(&invoice.hash),
            test: content.is_test,
            tax_document: !content.is_bill && !content.seller.vat_id.is_empty(),
            previous_hash: HEXLOWER.encode(&content.previous_hash),
            updated_at: updated_at.into(),
            buyer: invoice.buyer().cloned().map(Into::into),
        }
    }
}

#[OpenApi(prefix_path = "/v1", tag = "Tag::Invoices")]
impl Api {
    /// Issue an invoice
    ///
    /// It has the charges of one `payer`, or some of them. With days to pay, its open amount is neither asked of the guest nor charged to the saved
    /// card; record its `bank_transfer` with `POST /v1/payments`. It replaces the `simplified` invoices of these charges, which get
    /// credit notes, and is mailed to its payer. Without a `vat_id` of the hotel it is a plain bill.
    #[oai(path = "/reservations/:reservation_id/invoices", method = "post", operation_id = "createInvoice")]
    async fn create(
        &self,
        #[oai(scope = "IssueInvoice::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        new: Body<InvoiceCreate>,
    ) -> Result<Created<Invoice>, ApiError> {
        let InvoiceCreate { buyer, payer, line_numbers, prepaid_amount, payment_days, language, plain_bill } =
            new.0;
        let hotel = self.0.call(&caller.call(), GetReservation { reservation }).await?.hotel;
        let letterhead = guest_texts::brand(&self.0.client, &caller.call(), hotel).await.to_string();
        let request = IssueInvoice {
            reservation,
            buyer: buyer.unwrap_or_default(),
            payer: payer.map(|payer| payer.into_contract(reservation)).transpose()?,
            lines: line_numbers,
            paid: prepaid_amount,
            payment_days,
            language,
            is_test: self.0.links.sandbox,
            letterhead,
            expect,
            as_bill: plain_bill,
        };
        Ok(created(self.0.call(&caller.call(), request).await?))
    }

    /// List the invoices of a reservation
    ///
    /// With their credit notes, in the order of their issue.
    #[oai(
        path = "/reservations/:reservation_id/invoices",
        method = "get",
        operation_id = "listReservationInvoices"
    )]
    async fn of_reservation(
        &self,
        #[oai(scope = "scope::INVOICES_READ", scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "reservation_id")] id::Path(reservation): id::Path<ReservationId>,
        limit: Parameter<OptionalLimit>,
        #[oai(name = "cursor")] paging: Paging,
    ) -> Result<Json<Page<Invoice>>, ApiError> {
        let invoices = self.0.call(&caller.call(), ListReservationInvoices { reservation }).await?;
        let page = paging.page(&self.0.cursors, limit.0, invoices, |status| status.invoice.content.id)?;
        Ok(Json(page.map(Invoice::from)))
    }

    /// List the invoices of a hotel
    ///
    /// With their credit notes, the newest first; with `updated_since`, the latest change first.
    #[oai(path = "/hotels/:hotel_id/invoices", method = "get", operation_id = "listInvoices")]
    #[allow(clippy::too_many_arguments)] // One argument for each parameter.
    async fn list(
        &self,
        #[oai(scope = "ListInvoices::SCOPE")] caller: SignedIn,
        #[oai(name = "hotel_id")] id::Path(hotel): id::Path<HotelId>,
        /// Only those with an open amount
        #[oai(default)]
        only_open: Parameter<bool>,
        /// Only if issued on or after this date
        from: Parameter<Option<edge::Date>>,
        /// Only if issued on or before this date
        to: Parameter<Option<edge::Date>>,
        /// Only if issued, imported, paid, cancelled or otherwise changed at or after this instant
        updated_since: Parameter<Option<edge::Instant>>,
        limit: Parameter<Limit>,
        cursor: Parameter<Option<Cursor>>,
    ) -> Result<Json<Page<Invoice>>, ApiError> {
        let only_open = only_open.0;
        let filter = books_filter(from.0, to.0, updated_since.0)?;
        let list = self.0.cursors.list_for(&caller, &("listInvoices", hotel, only_open, filter));
        let (before, before_updated_at) = list.decode::<(u64, Timestamp)>(cursor.0)?.unzip();
        let size = limit.0.with_next();
        let request = ListInvoices { hotel, before, only_open, limit: size, filter, before_updated_at };
        let invoices = self.0.call(&caller.call(), request).await?;
        let position = |status: &InvoiceStatus| (status.invoice.content.sequence, status.updated_at);
        Ok(Json(list.page(invoices, limit.0, position).map(Invoice::from)))
    }

    /// Get an invoice or a credit note
    ///
    /// Returns it as data. It is also available as PDF and as XML.
    #[oai(path = "/invoices/:invoice_id", method = "get", operation_id = "getInvoice")]
    async fn get(
        &self,
        #[oai(scope = "scope::INVOICES_READ", scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "invoice_id")] id::Path(invoice): id::Path<InvoiceId>,
    ) -> Result<WithETag<Invoice>, ApiError> {
        let status = self.0.call(&caller.call(), GetInvoice { invoice }).await?.status;
        Ok(WithETag::new(status.version(), status.into()))
    }

    /// Get an invoice as PDF
    ///
    /// A PDF/A-3 with the XML inside (Factur-X, ZUGFeRD; profile EN 16931).
    #[oai(path = "/invoices/:invoice_id/invoice.pdf", method = "get", operation_id = "getInvoiceDocument")]
    async fn document(
        &self,
        #[oai(scope = "scope::INVOICES_READ", scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "invoice_id")] id::Path(invoice): id::Path<InvoiceId>,
    ) -> Result<Pdf, ApiError> {
        let InvoiceDocument { status, issued, letterhead } =
            self.0.call(&caller.call(), GetInvoice { invoice }).await?;
        let call = self.0.service_call(&caller.call()).await?;
        let rendered = invoice_pdf(&self.0.client, &call, &status.invoice, &issued, &letterhead).await;
        let bytes = rendered.map_err(crate::rendering_error)?;
        Ok(Pdf { name: invoice_file_name(&status.invoice) + ".pdf", bytes })
    }

    /// Get an invoice as XML
    ///
    /// EN 16931, in the syntax UN/CEFACT Cross Industry Invoice. It is not found unless the invoice `has_xml`.
    #[oai(path = "/invoices/:invoice_id/invoice.xml", method = "get", operation_id = "getInvoiceXml")]
    async fn xml(
        &self,
        #[oai(scope = "scope::INVOICES_READ", scope = "scope::RESERVATIONS_READ")] caller: SignedIn,
        #[oai(name = "invoice_id")] id::Path(invoice): id::Path<InvoiceId>,
    ) -> Result<Xml, ApiError> {
        let InvoiceDocument { status, issued, .. } =
            self.0.call(&caller.call(), GetInvoice { invoice }).await?;
        let Some(xml) = invoice_xml(&status.invoice, &issued) else {
            let why = "This document has no XML, because it names no buyer or the hotel had no `vat_id`. Get its PDF, or issue a full \
                       invoice.";
            return Err(ApiError::not_found(why));
        };
        Ok(Xml { name: invoice_file_name(&status.invoice) + ".xml", bytes: xml.into_bytes() })
    }

    /// Cancel an invoice with a credit note
    ///
    /// Its charges can then be invoiced again, for example with another address. No money is refunded, and the folio does not change.
    /// Repeating it returns the same credit note.
    #[oai(path = "/invoices/:invoice_id/credit-note", method = "post", operation_id = "cancelInvoice")]
    async fn cancel(
        &self,
        #[oai(scope = "IssueCreditNote::SCOPE")] caller: SignedIn,
        #[oai(name = "If-Match")] Expected(expect): Expected<u64>,
        #[oai(name = "invoice_id")] id::Path(invoice): id::Path<InvoiceId>,
    ) -> Result<Created<Invoice>, ApiError> {
        Ok(created(self.0.call(&caller.call(), IssueCreditNote { invoice, expect }).await?))
    }
}

pub(crate) fn created(status: InvoiceStatus) -> Created<Invoice> {
    Created::new(format!("/v1/invoices/{}", status.invoice.content.id), status.version(), status.into())
}
