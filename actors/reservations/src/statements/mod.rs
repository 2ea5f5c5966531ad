//! Bank statements: finds the booking or the company of each line, and records its transfer.
//!
//! Invariant: a match is certain only if a reference and the amount agree, and no payment of the hotel can be the same transfer.
//!
//! Deliberately absent: the names and texts of lines, and lines that concern no payment.

mod accounts;
mod clues;
pub(crate) mod fingerprints;
mod guess;
mod matching;
mod payments;
mod record;
mod shares;
pub(crate) mod transfers;
