//! Companies and their accounts.

pub(super) mod accounts;
pub(super) mod operations;
mod shapes;

use contracts::reservations::CompanyRefusal;
use edge::{ProblemType, problem_types};

use super::problems;

pub(super) fn problem_type(refusal: CompanyRefusal) -> &'static ProblemType {
    match refusal {
        CompanyRefusal::NotFound | CompanyRefusal::NoSuchEntry => &problem_types::NOT_FOUND,
        CompanyRefusal::OnlyReversals | CompanyRefusal::CreditCoversCharges | CompanyRefusal::NoAddress => {
            &problems::NOT_INVOICEABLE
        }
        CompanyRefusal::NotAPayment
        | CompanyRefusal::NothingToAllocate
        | CompanyRefusal::EntryClosed
        | CompanyRefusal::HasInvoice => &problem_types::CONFLICT,
        CompanyRefusal::Unknown
        | CompanyRefusal::Inactive
        | CompanyRefusal::TooMany { .. }
        | CompanyRefusal::CodeTaken
        | CompanyRefusal::UnknownRatePlan
        | CompanyRefusal::MixedOffers
        | CompanyRefusal::PaymentReference { .. }
        | CompanyRefusal::InvoiceNotOpen
        | CompanyRefusal::TooManyAllocations { .. }
        | CompanyRefusal::RefundExceedsCredit
        | CompanyRefusal::RefundNamesInvoices
        | CompanyRefusal::ValueDate { .. }
        | CompanyRefusal::Excess
        | CompanyRefusal::WriteOffAmount
        | CompanyRefusal::WriteOffOfCredit
        | CompanyRefusal::NothingToSettle { .. }
        | CompanyRefusal::PeriodTooLong { .. } => &problem_types::UNPROCESSABLE,
    }
}
