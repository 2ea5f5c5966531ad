//! Invoices, and the credit notes that cancel them. Amounts are in minor units. The terms are those of EN 16931.

use domain::{
    CompanyId, Currency, Date, DocumentNumber, HotelId, InvoiceId, Invoicing, Percent, ReservationId, TaxKind,
};
use input::{Input, Text};
use protocol::{Access, Personal, Request, Route, Timestamp, codec};
use serde::{Deserialize, Serialize};

use super::{BooksFilter, FolioItem, PaymentKind, PostalAddress};

/// The maximum number of lines on an invoice. Identical charges share a line.
pub const INVOICE_LINES_MAX: usize = 150;
/// The maximum number of invoices per reservation, not counting credit notes.
pub const INVOICES_MAX: usize = 100;

/// Staff, and whoever has the guest's rights.
const READERS: Access = crate::any_of!(INVOICES_READ, RESERVATIONS_READ).or_services(&["ui"]);

/// An issued invoice or credit note. It never changes, except that personal data is removed after the
/// retention period.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct Invoice {
    pub content: InvoiceContent,
    #[personal(erased = None)]
    pub recipient: Option<Recipient>,
    /// SHA-256 of its [link](IssuedInvoice::link), which an erasure does not change.
    pub hash: [u8; 32],
}

/// The bytes of an invoice or credit note, as the issuing turn wrote them. No release writes them again.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct IssuedInvoice {
    /// Its link in the hotel's chain, as one line of JSON: the amounts, the hash of the previous link, and the hash of the
    /// [personal part](IssuedFiles::personal).
    pub link: String,
    /// `None` once its personal data is erased.
    pub files: Option<IssuedFiles>,
}

/// The parts of an [`IssuedInvoice`] that can contain personal data.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, derive_more::Debug)]
#[debug("IssuedFiles")]
pub struct IssuedFiles {
    /// One line of JSON: the buyer, the hashes of `text` and `xml`, and a salt.
    pub personal: String,
    /// The Markdown from which the PDF is drawn.
    pub text: String,
    /// See [`InvoiceContent::has_xml`].
    pub xml: Option<String>,
}

/// An invoice without its recipient. Its only personal texts are the descriptions of incidentals.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct InvoiceContent {
    /// Contains the hotel's slot.
    pub id: InvoiceId,
    #[serde(serialize_with = "protocol::disclosure::owner")]
    pub hotel: HotelId,
    pub subject: InvoiceSubject,
    /// A running number from 1 over all of the hotel's invoices and credit notes, in all series.
    pub sequence: u64,
    pub position: DocumentNumber,
    /// `position` with the hotel's prefix. Test documents are numbered separately, and begin with `TEST-`.
    #[impersonal]
    pub number: String,
    /// For a credit note, the invoice that it cancels. The amounts are the same as on that invoice, and are
    /// not negated.
    pub cancels: Option<InvoiceReference>,
    pub issued_at: Timestamp,
    /// The local date at the hotel.
    pub issued_on: Date,
    pub due_on: Date,
    /// The user or client that issued it; empty if it was issued automatically.
    #[impersonal]
    pub by: String,
    #[impersonal]
    pub seller: Seller,
    /// A tag of BCP 47; empty for English.
    #[impersonal]
    pub language: String,
    /// The days of arrival and departure; for a company, the first and the last date of its lines.
    pub stay: (Date, Date),
    pub currency: Currency,
    pub lines: Vec<InvoiceLine>,
    /// One for each rate of the lines.
    #[impersonal]
    pub vat: Vec<VatAmount>,
    /// The gross total: the sum of the folio lines, which equals the net amounts plus VAT.
    pub total: i64,
    /// The part of the total that was paid when it was issued.
    pub paid: i64,
    /// The part of the total that was written off by then, and is not asked for.
    pub written_off: i64,
    /// The payments that make up `paid`, by date; at most [`ALLOCATIONS_MAX`](super::ALLOCATIONS_MAX).
    #[impersonal]
    pub payments: Vec<InvoicePayment>,
    /// Whether it was issued with the sandbox bank, or by a demo hotel.
    pub is_test: bool,
    /// The hash of the hotel's logo and colour at the time.
    pub letterhead: u128,
    /// [`Invoice::hash`] of the hotel's previous document; zeros for the first.
    pub previous_hash: [u8; 32],
    /// For a company: its reservations, in the order of their lines.
    pub bookings: Vec<InvoicedBooking>,
    /// For a company: whether some charges in the requested period did not fit, and need another invoice.
    pub has_more: bool,
    /// A credit note has the same form as its invoice.
    #[impersonal]
    pub form: InvoiceForm,
    /// Whether it is a plain bill and no tax document: it has a series of its own, and states no VAT. A credit note is like its document.
    pub is_bill: bool,
}

/// How an invoice was issued, which determines its addressee. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvoiceForm {
    /// Staff entered the buyer.
    #[default]
    Written,
    /// Issued at the end of a day, to the guest's [invoice address](super::GuestDetails::invoice), or else to
    /// the buyer of the corrected invoice that it replaces, or to the address in the register.
    Automatic,
    /// Issued at the end of a day without an addressee, so the recipient's fields are empty. Erasing the
    /// guest removes the descriptions of its incidentals.
    Simplified,
}

/// The source of an invoice's charges. Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum InvoiceSubject {
    Reservation(ReservationId),
    /// The account of a company, with charges of any number of reservations.
    Company(CompanyId),
}

impl InvoiceSubject {
    pub const fn reservation(self) -> Option<ReservationId> {
        if let Self::Reservation(reservation) = self { Some(reservation) } else { None }
    }

    pub const fn company(self) -> Option<CompanyId> {
        if let Self::Company(company) = self { Some(company) } else { None }
    }
}

/// A reservation on the invoice of a company.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoicedBooking {
    pub reservation: ReservationId,
    /// The number of consecutive invoice lines that belong to it.
    pub lines: u32,
}

/// The personal data of an [`InvoicedBooking`].
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct InvoicedGuests {
    /// The guests of its rooms.
    pub names: Vec<String>,
    /// The booker's reference, such as the number of an agent's voucher.
    pub reference: Option<String>,
}

/// The id, the number and the date of an invoice.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct InvoiceReference {
    pub id: InvoiceId,
    #[impersonal]
    pub number: String,
    pub issued_on: Date,
}

/// The hotel, as it was when an invoice was issued.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Seller {
    /// The hotel's own name.
    pub trading_name: String,
    #[serde(serialize_with = "protocol::disclosure::public")]
    pub address: PostalAddress,
    /// The VAT id or another tax number. If it is empty, the document is a plain bill.
    pub vat_id: String,
    pub email: Option<String>,
    pub phone: Option<String>,
    pub invoicing: Invoicing,
}

/// The company or person that an invoice is addressed to.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, Input, Personal, derive_more::Debug)]
// Personal data is never logged.
#[debug("Buyer")]
pub struct Buyer {
    /// The company or person.
    #[input(Text<1, { super::INVOICE_NAME_CHARS_MAX }>)]
    pub name: String,
    #[input(flatten)]
    pub address: PostalAddress,
    /// The VAT id with its country prefix, or another tax number.
    #[input(Option<Text<0, { super::VAT_ID_CHARS_MAX }>>)]
    pub vat_id: Option<String>,
    /// The buyer's order number or cost centre.
    #[input(Option<Text<0, 100>>)]
    pub reference: Option<String>,
}

/// The personal data on an invoice.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize, Personal, derive_more::Debug)]
#[debug("Recipient")]
pub struct Recipient {
    pub buyer: Buyer,
    /// Empty for a company.
    pub guest_name: String,
    /// One for each of [`InvoiceContent::bookings`].
    pub guests: Vec<InvoicedGuests>,
    /// The text of each line as it was issued. Its personal parts are copies of `guests` and of the lines' items.
    #[impersonal]
    pub descriptions: Vec<String>,
}

/// Identical charges at one VAT rate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Personal)]
pub struct InvoiceLine {
    /// With a quantity of 1.
    pub item: FolioItem,
    /// Whether it is for the meals in the price of nights.
    pub is_meals: bool,
    /// The dates of the first and last charge. For nights, the end date is the following morning.
    pub dates: (Date, Date),
    pub quantity: u32,
    /// Negative for a discount or a reversal.
    pub net: i64,
    /// With the VAT of its charges. It is stored because `net` is rounded: 18.00 at 23% is 14.63 net, which gives 17.99 again.
    pub gross: i64,
    /// `None`: not subject to VAT, like a tourist tax.
    pub rate: Option<Percent>,
    /// Whether the line is the discount on `item`.
    pub is_discount: bool,
    /// Set for a service charge or a tax other than VAT, whose name is in `item`.
    #[impersonal]
    pub tax: Option<LineTax>,
    /// Whether it is a tourist tax that staff has waived.
    pub is_exemption: bool,
}

/// The tax that an [`InvoiceLine`] is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct LineTax {
    pub kind: TaxKind,
    /// `None` for a per-person tax. The line's quantity is then the number of person-nights.
    pub rate: Option<Percent>,
}

impl InvoiceLine {
    /// Whether the hotel owes its amount to an authority.
    pub fn is_tax(&self) -> bool {
        self.tax.is_some_and(|tax| tax.kind != TaxKind::ServiceCharge)
    }
}

/// A payment, or part of one, that is applied to an invoice.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoicePayment {
    pub date: Date,
    pub method: PaymentKind,
    /// Positive.
    pub amount: i64,
}

/// The VAT at one rate.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct VatAmount {
    /// As in [`InvoiceLine`].
    pub rate: Option<Percent>,
    pub net: i64,
    /// Calculated from the gross amount at this rate, and rounded once.
    pub amount: i64,
    /// The hotel's name for it; empty without a rate.
    pub name: String,
    /// `amount` less the VAT on the individual charges, which was rounded for each. The journal has an entry
    /// for it. For example, three charges of 10.00 at 7% each contain 0.65, but 30.00 contains 1.96, so the
    /// difference is 0.01.
    pub difference: i64,
}

impl Invoice {
    /// `None` for a simplified invoice, and after the retention period.
    pub fn buyer(&self) -> Option<&Buyer> {
        let recipient = self.recipient.as_ref().filter(|_| self.content.form != InvoiceForm::Simplified);
        recipient.map(|recipient| &recipient.buyer)
    }
}

impl InvoiceContent {
    /// Whether it has a buyer and the seller's tax number, which EN 16931 requires.
    pub fn has_xml(&self) -> bool {
        self.form != InvoiceForm::Simplified && !self.seller.vat_id.is_empty() && !self.is_bill
    }

    /// The sum of the lines.
    pub fn net(&self) -> i64 {
        self.vat.iter().map(|vat| vat.net).sum()
    }

    pub fn vat_total(&self) -> i64 {
        self.vat.iter().map(|vat| vat.amount).sum()
    }

    /// The amount that it asks for.
    pub const fn due(&self) -> i64 {
        self.total - self.paid - self.written_off
    }

    /// The part of the total that is too small to be charged, such as 5 fils. It is 0 for any total that can be paid.
    pub fn rounding(&self) -> i64 {
        self.total - self.net() - self.vat_total()
    }

    pub fn reference(&self) -> InvoiceReference {
        InvoiceReference { id: self.id, number: self.number.clone(), issued_on: self.issued_on }
    }
}

/// An invoice with its present state.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoiceStatus {
    pub invoice: Invoice,
    /// The numbers of its lines on the folio; empty for a company.
    pub folio_lines: Vec<u32>,
    /// The amount that is still to be paid.
    pub open: i64,
    /// The credit note that has cancelled it.
    pub credit_note: Option<InvoiceReference>,
    /// See [`Invoiced::updated_at`](super::Invoiced::updated_at).
    pub updated_at: Timestamp,
    /// The payer of its lines.
    pub payer: super::Payer,
}

impl InvoiceStatus {
    /// A hash of the parts that can change after issue. No counter is stored, because the open amount is
    /// derived from the reservation.
    pub fn version(&self) -> u64 {
        let credit_note = self.credit_note.as_ref().map(|note| note.id);
        let parts = (self.invoice.content.id, self.open, credit_note, self.invoice.recipient.is_some());
        codec::hash128(&[b"invoice", &codec::encode(&parts)]) as u64
    }
}

/// Issues an invoice for one payer's uninvoiced charges. Any of the payer's
/// [simplified](InvoiceForm::Simplified) invoices that include these charges are cancelled first. A company
/// is [invoiced on its account](super::InvoiceCompany) instead.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request, Personal)]
#[request(reply = InvoiceStatus, on = self.reservation, access = crate::any_of!(BILLING_WRITE))]
pub struct IssueInvoice {
    pub reservation: ReservationId,
    /// An empty buyer, the default, gives a simplified invoice.
    pub buyer: Buyer,
    /// Defaults to the payer of `lines`, or else the booker.
    pub payer: Option<super::Payer>,
    /// The numbers of lines of the folio; `None` for [all](super::Reservation::lines_to_invoice) of the payer.
    pub lines: Option<Vec<u32>>,
    /// [`InvoiceContent::paid`]; `None` for [the usual share](super::Reservation::paid_of_lines).
    pub paid: Option<i64>,
    /// The days until payment is due. Defaults to the hotel's setting for a buyer with a VAT id, and
    /// otherwise 0. With 0, the guest pays the open amount at check-out.
    pub payment_days: Option<u8>,
    /// Defaults to the guest's language.
    #[impersonal]
    pub language: Option<String>,
    pub is_test: bool,
    /// The `brand` field of the document's data, as JSON.
    #[impersonal]
    pub letterhead: String,
    /// Refused if the reservation has another version.
    pub expect: Option<u32>,
    /// Issues a [bill](InvoiceContent::is_bill), because the buyer's address is needed and cannot be had.
    pub as_bill: bool,
}

/// Cancels an invoice in full, so that its charges can be invoiced again. The folio does not change. Repeating it returns the same
/// credit note.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = InvoiceStatus, route = Route::Slot(self.invoice.slot()), access = crate::any_of!(BILLING_WRITE))]
pub struct IssueCreditNote {
    pub invoice: InvoiceId,
    /// Refused if the invoice has another version.
    pub expect: Option<u64>,
}

/// A document as issued, with everything needed to reproduce its PDF and its hash.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoiceOriginal {
    pub invoice: Invoice,
    pub issued: IssuedInvoice,
    /// [`IssueInvoice::letterhead`]; `None` if an earlier document has the same.
    pub letterhead: Option<String>,
}

/// Reads a hotel's documents from one [`InvoiceContent::sequence`] to another. The reply can end early, but has at least the first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(
    reply = Vec<InvoiceOriginal>,
    route = Route::Slot(self.hotel.slot()),
    access = crate::any_of!(INVOICES_READ).or_services(&["reservations"]), heavy)]
pub struct ListInvoiceOriginals {
    pub hotel: HotelId,
    pub first: u64,
    pub last: u64,
}

/// Appends documents issued by another server to a hotel's hash chain, all or none. Their reservations must
/// already be imported. Existing documents are skipped.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = (), at = self.hotel, access = crate::any_of!(IMPORTS_WRITE))]
pub struct ImportInvoices {
    pub hotel: HotelId,
    /// In order of issue.
    pub originals: Vec<InvoiceOriginal>,
}

/// Reads an invoice or a credit note.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = InvoiceDocument, route = Route::Slot(self.invoice.slot()), access = READERS)]
pub struct GetInvoice {
    pub invoice: InvoiceId,
}

/// The reply to [`GetInvoice`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvoiceDocument {
    pub status: InvoiceStatus,
    pub issued: IssuedInvoice,
    /// [`IssueInvoice::letterhead`].
    pub letterhead: String,
}

/// Reads the invoices and credit notes of a reservation, in the order of their issue.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<InvoiceStatus>, route = Route::Slot(self.reservation.slot()), access = READERS)]
pub struct ListReservationInvoices {
    pub reservation: ReservationId,
}

/// Reads the invoices and credit notes of a hotel, the newest first.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Request)]
#[request(reply = Vec<InvoiceStatus>, at = self.hotel, access = crate::any_of!(INVOICES_READ), heavy)]
pub struct ListInvoices {
    pub hotel: HotelId,
    /// Only those before this [`InvoiceContent::sequence`].
    pub before: Option<u64>,
    /// Only those with an open amount.
    pub only_open: bool,
    /// 1 to 101.
    pub limit: u32,
    /// Filters by date of issue. With `updated_since`, the most recently changed come first.
    pub filter: BooksFilter,
    /// When paging with `updated_since`: the [`InvoiceStatus::updated_at`] that the document `before` had
    /// when it was listed.
    pub before_updated_at: Option<Timestamp>,
}
