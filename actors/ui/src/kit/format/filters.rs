//! The formats as filters of the templates, so that a view passes amounts and dates as they are stored.

use domain::{Date, Money};
use protocol::Timestamp;
use render::Renderer;

use super::Locale;

/// Each filter has the name and the arguments of its function: `{{ entry.at|instant(time_zone) }}`. The test of views lists the type
/// that each one takes.
pub(crate) fn with_filters(renderer: Renderer, locale: Locale) -> Renderer {
    renderer
        .with_filter("money", move |(money,): (Money,)| super::money(locale, money))
        .with_filter("amount", move |(minor, currency)| super::amount(locale, minor, currency))
        .with_filter("amount_field", move |(minor, currency)| super::amount_field(locale, minor, currency))
        .with_filter("day", move |(date,)| super::day(locale, date))
        .with_filter("day_month", move |(date,)| super::day_month(locale, date))
        .with_filter("weekday", move |(date,)| super::weekday(locale, date))
        .with_filter("near_day", move |(date, now)| super::near_day(locale, date, now))
        .with_filter("iso", |(date,): (Date,)| date.to_string())
        .with_filter("time", move |(time,)| super::time(locale, time))
        .with_filter("instant", move |(at, zone): (Timestamp, String)| super::instant(locale, at, &zone))
        .with_filter("deadline", move |(at, zone, now): (Timestamp, String, Timestamp)| {
            super::deadline(locale, at, &zone, now)
        })
}
