//! The inputs about cash, sales, collection and the accounts of companies that REST and the forms of the desk share.

use domain::input::{Amount, MethodCode, PositiveAmount};
use domain::{CompanyId, Currency, Date, HotelId, HotelMethod, InvoiceId, Money, ReservationId};
use input::{Input, Int, List, Text};

use super::{
    ALLOCATIONS_MAX, CASH_REASON_CHARS_MAX, CashKind, PAYMENT_REFERENCE_CHARS_MAX, Reason, RecordCash,
    WriteOffCompanyItem, WriteOffKind,
};

/// The number of an entry of a company's account.
pub type EntryNumber = Int<1, { u32::MAX as i64 }>;

/// The text of a transfer.
pub type PaymentReference = Text<1, PAYMENT_REFERENCE_CHARS_MAX>;

/// The kind of an entry that staff makes: `cash_in` is the opening float or other cash from the safe, `cash_out` goes to the safe or
/// the bank, a `payout` is an expense, and a `tip_payout` gives tips to staff. A `count` states the cash in the drawer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Input)]
pub enum ManualCashKind {
    CashIn,
    CashOut,
    Payout,
    TipPayout,
    Count,
}

/// An entry that staff makes.
#[derive(Debug, Clone, Input)]
pub struct CashEntryCreate {
    /// Its kind.
    pub kind: ManualCashKind,
    /// In minor units of the hotel's currency. For a `count`, all cash in the drawer; for others, more than 0.
    #[input(Amount)]
    pub amount: i64,
    /// Required for a `payout`. An erasure keeps it, so it must not name a guest.
    #[input(Option<Text<1, CASH_REASON_CHARS_MAX>>)]
    pub reason: Option<String>,
    /// Confirms a `tip_payout` of more than the tips that are owed.
    #[input(sparse)]
    pub allow_overdraft: bool,
}

impl CashEntryCreate {
    pub fn command(self, hotel: HotelId) -> RecordCash {
        let kind = match self.kind {
            ManualCashKind::CashIn => CashKind::CashIn,
            ManualCashKind::CashOut => CashKind::CashOut,
            ManualCashKind::Payout => CashKind::Payout,
            ManualCashKind::TipPayout => CashKind::TipPayout,
            ManualCashKind::Count => CashKind::Count,
        };
        RecordCash {
            hotel,
            kind,
            amount: self.amount,
            reason: self.reason,
            allows_overdraft: self.allow_overdraft,
        }
    }
}

/// Why a sale is reversed.
#[derive(Debug, Clone, Input)]
pub struct SaleReverse {
    /// An erasure keeps it, so it must not name a guest.
    #[input(Reason)]
    pub reason: String,
}

/// A payment link to mail.
#[derive(Clone, Input)]
pub struct PaymentLinkCreate {
    /// In minor units. By default the amount that was requested before, or the unpaid deposit, or else all that is due without `taxes_at_hotel`.
    #[input(Option<PositiveAmount>)]
    pub amount: Option<i64>,
}

/// A charge of the saved card.
#[derive(Clone, Input)]
pub struct SavedCardCharge {
    /// A part of the balance, in minor units. By default as much of `payment.now` as the guest has agreed to.
    #[input(Option<PositiveAmount>)]
    pub amount: Option<i64>,
}

/// Money that has moved between the hotel and a company.
#[derive(Debug, Clone, Input)]
pub struct CompanyTransfer {
    /// In minor units of the hotel's currency.
    #[input(PositiveAmount)]
    pub amount: i64,
    /// `bank_transfer`, `cash`, `card_terminal`, or the id of one of the hotel's `payment_methods`.
    #[input(MethodCode, default = HotelMethod::BankTransfer.as_str().to_owned())]
    pub payment_method: String,
    /// The text of the transfer.
    #[input(Option<PaymentReference>)]
    pub reference: Option<String>,
    /// The day on which the money moved, today at the latest. The entry is posted today all the same.
    pub value_date: Option<Date>,
}

/// The charges to invoice.
#[derive(Clone, Input)]
pub struct CompanyInvoiceCreate {
    /// The last date of the charges. A night has the date on which it begins, and can be invoiced in advance.
    pub until: Date,
    /// Only the charges of this reservation.
    pub reservation_id: Option<ReservationId>,
}

/// Money that a company has paid.
#[derive(Clone, Input)]
pub struct CompanyPaymentCreate {
    #[input(flatten)]
    pub transfer: CompanyTransfer,
    /// The open or written-off invoices that it settles, in this order; by default all that are open, the oldest first.
    #[input(List<InvoiceId, 0, ALLOCATIONS_MAX>, sparse)]
    pub invoice_ids: Vec<InvoiceId>,
}

/// An amount that the hotel gives up.
#[derive(Debug, Clone, Input)]
pub struct CompanyWriteOffCreate {
    /// One of the account's `open_items`: an invoice, or a payment with credit.
    #[input(EntryNumber)]
    pub entry_number: u32,
    /// At most its open amount, in minor units of the hotel's currency.
    #[input(PositiveAmount)]
    pub amount: i64,
    /// The expense. Credit can only be written off as `rounding`.
    pub kind: WriteOffKind,
    /// An erasure keeps it, so it must not name a guest.
    #[input(Option<Reason>)]
    pub reason: Option<String>,
}

impl CompanyWriteOffCreate {
    pub fn command(self, hotel: HotelId, company: CompanyId, currency: Currency) -> WriteOffCompanyItem {
        let Self { entry_number: entry, amount, kind, reason } = self;
        WriteOffCompanyItem { hotel, company, entry, amount: Money::new(amount, currency), kind, reason }
    }
}
