//! The books: the journal, its closed days, balances, and the files for the accountant.

pub(crate) mod adjustments;
pub(crate) mod balances;
mod files;
pub(crate) mod journal;

use api_types::Id;
use contracts::reservations::{self, LedgerAccount};
use domain::{Accounting, CompanyId, Percent};
use poem_openapi::Object;

pub use self::files::InvoiceWriter;

/// An amount on an account: one side of an entry, or a balance.
#[derive(Debug, Object, edge::WriteJson)]
#[oai(skip_serializing_if_is_none)]
struct JournalPosting {
    /// Such as `revenue:rooms`, `tax:vat:7`, `deposits`, `guests` or `cash`. The guide Books lists them.
    account: String,
    /// In minor units. Debits are positive, and credits negative.
    amount: i64,
    /// The rate of a tax. For revenue and deposits, that of their VAT.
    tax_percent: Option<f64>,
    /// With the account `companies`, which includes portals and agents.
    company_id: Option<Id<CompanyId>>,
    /// By the hotel's present `accounting`.
    account_number: Option<String>,
}

impl JournalPosting {
    fn new(posting: &reservations::JournalPosting, settings: &Accounting) -> Self {
        let company_id = match &posting.account {
            LedgerAccount::Company { company: id } => Some(Id(*id)),
            _ => None,
        };
        let account = posting.account_name();
        Self {
            account_number: settings.number(&account, posting.rate),
            account,
            amount: posting.amount,
            tax_percent: posting.rate.map(Percent::to_f64),
            company_id,
        }
    }

    fn all(postings: &[reservations::JournalPosting], settings: &Accounting) -> Vec<Self> {
        postings.iter().map(|posting| Self::new(posting, settings)).collect()
    }
}
