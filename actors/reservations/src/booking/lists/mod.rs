//! Lists of reservations, and their indices.

pub(crate) mod audit_indices;
pub(crate) mod day_list;
pub(crate) mod folio_lines;
pub(crate) mod lookup;
pub(crate) mod pages;
pub(crate) mod profile;
