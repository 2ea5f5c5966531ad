//! Formatting of money, dates and instants by the guest's locale.

mod date;
mod filters;
mod money;

pub(crate) use date::*;
pub(crate) use domain::phone::dialled;
pub(crate) use filters::with_filters;
pub(crate) use language::Locale;
pub(crate) use money::*;
