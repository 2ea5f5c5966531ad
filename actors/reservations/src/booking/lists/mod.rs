//! Lists of reservations.

pub(crate) mod booking_index;
pub(crate) mod day_list;
pub(crate) mod deadlines;
pub(crate) mod filtered;
pub(crate) mod folio_lines;
pub(crate) mod invoices_due;
pub(crate) mod lookup;
pub(crate) mod missing_invoices;
pub(crate) mod of_address;
pub(crate) mod of_guest;
pub(crate) mod pages;
