//! The inputs of postings and corrections, for the forms of the desk and for REST.

use domain::input::PositiveAmount;
use domain::{ExtraId, PaymentId, Percent};
use input::{Code, Faults, Input, Int, List, Text};

use super::{
    BeyondCredit, DESCRIPTION_CHARS_MAX, DiscountSize, NAMED_LINES_MAX, NewLine, REASON_CHARS_MAX,
    WriteOffKind,
};

/// The number of a line of a folio.
pub type LineNumber = Int<1, 1_000_000>;

/// Some lines of one folio.
pub type LineNumbers = List<LineNumber, 1, NAMED_LINES_MAX>;

/// The reason for an action of staff.
pub type Reason = Text<1, REASON_CHARS_MAX>;

/// A charge that is not on the price list.
#[derive(Clone, Input)]
pub struct ChargeInput {
    /// The text on the folio and on receipts.
    #[input(Text<1, DESCRIPTION_CHARS_MAX>)]
    pub description: String,
    /// With its tax, in minor units.
    #[input(PositiveAmount)]
    pub amount: i64,
    /// The rate of the tax in `amount`; 0 for none. Otherwise it must be that of a VAT or sales tax in the hotel's `taxes`; one
    /// that is due on no night has `"applies_to": "other"`.
    pub tax_percent: Percent,
}

/// An item of the price list.
#[derive(Clone, Input)]
pub struct ListedItemInput {
    /// One of the hotel's extras or articles, at its present price and with its tax.
    pub extra_id: ExtraId,
    /// How many of it.
    #[input(Int<1, 1_000>, default = 1)]
    pub quantity: u32,
    /// In place of a `quantity`, for an article that is a `liability`, such as a tip: its amount in minor units.
    #[input(Option<PositiveAmount>)]
    pub amount: Option<i64>,
}

/// The size and the reason of a discount.
#[derive(Clone, Input)]
#[input(check = Self::check_size)]
pub struct DiscountInput {
    /// In minor units, and at most the rest of its lines.
    #[input(Option<PositiveAmount>)]
    pub amount: Option<i64>,
    /// In place of `amount`: a percentage of its lines after earlier discounts.
    pub percent: Option<Percent>,
    #[input(flatten)]
    pub why: ReasonInput,
}

/// An exemption from tourist tax.
#[derive(Clone, Input)]
pub struct TaxWaiverInput {
    /// So many guests of the stay owe no tourist tax, with those of earlier waivers.
    #[input(Int<1, 1_000>, default = 1)]
    pub exempt_persons: u32,
    /// Why they are exempt. Only staff reads it, and it is erased with the guest.
    #[input(Reason)]
    pub reason: String,
}

/// A part of a balance that the hotel gives up.
#[derive(Clone, Input)]
pub struct WriteOffInput {
    /// In minor units, and at most the amount that the payer owes. For `rounding` it can be a part of their credit instead.
    #[input(PositiveAmount)]
    pub amount: i64,
    /// The expense.
    pub kind: WriteOffKind,
    #[input(flatten)]
    pub why: ReasonInput,
}

/// The meaning of a refund that was made in the bank's dashboard.
#[derive(Clone, Input)]
pub struct RefundExplain {
    /// One of the reservation's `unexplained_refunds`.
    pub payment_id: PaymentId,
    /// `discount` lowers the charges by the refund. With `due_again`, the payer owes it.
    pub beyond_credit: BeyondCredit,
    #[input(flatten)]
    pub why: ReasonInput,
}

/// The reason for a correction.
#[derive(Clone, Input)]
#[input(name = "CorrectionReason")]
pub struct ReasonInput {
    /// Only staff reads it, and it is erased with the guest.
    #[input(Option<Text<0, REASON_CHARS_MAX>>)]
    pub reason: Option<String>,
}

impl From<ChargeInput> for NewLine {
    fn from(ChargeInput { description, amount, tax_percent }: ChargeInput) -> Self {
        Self::Charge { description, amount, tax: tax_percent }
    }
}

impl From<ListedItemInput> for NewLine {
    fn from(ListedItemInput { extra_id, quantity, amount }: ListedItemInput) -> Self {
        match amount {
            Some(amount) => Self::Liability { article: extra_id, amount },
            None => Self::Extra { extra: extra_id, quantity },
        }
    }
}

impl From<TaxWaiverInput> for NewLine {
    fn from(TaxWaiverInput { exempt_persons, reason }: TaxWaiverInput) -> Self {
        Self::TaxWaiver { persons: exempt_persons, reason }
    }
}

impl DiscountInput {
    /// The discount on these lines.
    pub fn on(self, lines: Vec<u32>) -> NewLine {
        let size = match self.amount {
            Some(amount) => DiscountSize::Amount { amount },
            None => DiscountSize::Percent { percent: self.percent.unwrap_or_default() },
        };
        NewLine::Discount { size, lines, reason: self.why.reason }
    }

    fn check_size(&self, faults: &mut Faults) {
        let has_one = self.amount.is_some() != self.percent.is_some();
        faults.require("amount", has_one, Code::new("amount-or-percent"));
        let is_positive = self.percent.is_none_or(|percent| percent.millionths() > 0);
        faults.require("percent", is_positive, Code::new("percent-zero"));
    }
}
