//! Postings to a folio, collection and invoices.

pub(super) mod bank_statement;
pub(super) mod bill;
pub(super) mod collection;
pub(super) mod corrections;
pub(super) mod folio_lines;
pub(super) mod invoices;
pub(super) mod missing_invoices;
pub(super) mod payers;
pub(super) mod postings;
