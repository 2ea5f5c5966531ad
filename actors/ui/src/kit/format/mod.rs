//! Formatting of money, dates and instants by the guest's locale.

mod date;
mod filters;
mod money;

pub(crate) use date::{
    business_date, day, day_month, deadline, instant, local_time, month, near_day, time, today_in, weekday,
};
pub(crate) use domain::phone::dialled;
pub(crate) use filters::with_filters;
pub(crate) use language::Locale;
pub(crate) use money::{
    Bounds, amount, amount_example, amount_field, amount_rounded, amount_short, minor_digits, money,
    money_rounded, parse_amount,
};
