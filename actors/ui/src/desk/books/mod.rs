//! A hotel's books: the journal, the trial balance, the ledgers, and the files for the accountant.

pub(super) mod accountant;
pub(super) mod adjustments;
pub(super) mod balances;
pub(super) mod journal;
mod parts;
