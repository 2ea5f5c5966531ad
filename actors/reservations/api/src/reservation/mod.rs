//! A reservation as its guest or a partner sees it, from the hold to the review.

mod bodies;
pub(super) mod change;
pub(super) mod confirm;
pub(super) mod enquiries;
pub(super) mod find;
pub(super) mod folio;
pub(super) mod operations;
pub(super) mod price;
pub(super) mod response;
pub(super) mod review;
pub(super) mod stays;
pub(super) mod terms;
