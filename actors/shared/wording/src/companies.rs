//! The codes of the refusals about companies and their accounts.

use contracts::reservations::CompanyRefusal;
use input::Code;
use language::Locale;

use crate::Coded;
use crate::variable::code;

impl Coded for CompanyRefusal {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::NotFound | Self::Unknown => Code::new("refused-no-such-company"),
            Self::Inactive => Code::new("refused-company-inactive"),
            Self::TooMany { max } => code!(locale, "refused-too-many-companies", max),
            Self::CodeTaken => Code::new("refused-company-code-taken"),
            Self::UnknownRatePlan => Code::new("refused-no-such-rate-plan"),
            Self::MixedOffers => Code::new("refused-offers-of-several-companies"),
            Self::CreditCoversCharges => Code::new("refused-credit-covers-charges"),
            Self::OnlyReversals => Code::new("refused-only-reversals"),
            Self::NoAddress => Code::new("refused-company-without-address"),
            Self::HasInvoice => Code::new("refused-company-has-invoice"),
            Self::TooManyAllocations { max } => code!(locale, "refused-too-many-allocations", max),
            Self::RefundExceedsCredit => Code::new("refused-refund-exceeds-credit"),
            Self::RefundNamesInvoices => Code::new("refused-refund-names-invoices"),
            Self::ValueDate { years_max: max } => code!(locale, "invalid-value-date", max),
            Self::Excess => Code::new("refused-company-payment-excess"),
            Self::WriteOffAmount => Code::new("refused-company-write-off-amount"),
            Self::WriteOffOfCredit => Code::new("refused-company-write-off-of-credit"),
            Self::NoSuchEntry => Code::new("refused-no-such-account-entry"),
            Self::NotAPayment => Code::new("refused-entry-is-no-payment"),
            Self::PaymentReference { chars_max: max } => code!(locale, "invalid-line", max),
            Self::InvoiceNotOpen => Code::new("refused-company-invoice-not-open"),
            Self::NothingToAllocate => Code::new("refused-nothing-to-allocate"),
            Self::NothingToSettle { max } => code!(locale, "refused-nothing-to-settle", max),
            Self::EntryClosed => Code::new("refused-entry-closed"),
            Self::PeriodTooLong { rows_max: max } => code!(locale, "refused-statement-too-long", max),
        }
    }
}
