//! Hotels with their room types and calendars, for staff.

pub(super) mod ari;
pub(super) mod calendar;
mod calendar_update;
mod entries;
pub(super) mod import;
pub(super) mod import_items;
pub(super) mod operations;
pub(super) mod price_list;
mod summary;
mod tax_change;
pub(super) mod warnings;
