//! Companies and their accounts. `booking` links reservations to them, and `invoices` bills them.
//!
//! An account is an append-only list of [entries](contracts::reservations::AccountEntry). Its balance is the
//! sum of its open items.

pub(crate) mod edit;
pub(crate) mod invariants;
pub(crate) mod ledger;
pub(crate) mod payments;
pub(crate) mod queries;
pub(crate) mod settlements;
pub(crate) mod statement;
pub(crate) mod trees;
pub(crate) mod write_offs;

use contracts::payments::BankMode;
use contracts::reservations::{Company, CompanyRefusal, Refusal};
use domain::{CompanyId, HotelId};

use crate::Turn;
use crate::records::COMPANIES;

pub(crate) fn find(turn: &Turn<'_>, hotel: HotelId, id: CompanyId) -> Result<Company, Refusal> {
    turn.get(&COMPANIES, &(hotel, id)).ok_or(Refusal::Company(CompanyRefusal::NotFound))
}

/// The company named by a booking, if it is active.
pub(crate) fn bookable(company: Option<Company>) -> Result<Company, Refusal> {
    match company {
        Some(company) if company.details.active => Ok(company),
        Some(_) => Err(CompanyRefusal::Inactive.into()),
        None => Err(CompanyRefusal::Unknown.into()),
    }
}

/// Whether a record counts under the current `bank`. Test records count only until their bank is replaced, so
/// going live empties the accounts.
pub(crate) fn counts(test_bank: Option<BankMode>, bank: Option<BankMode>) -> bool {
    test_bank.is_none() || test_bank == bank
}
