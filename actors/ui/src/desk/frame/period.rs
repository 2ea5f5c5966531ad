//! The period in the address of a report, links to other periods, and the nights of a period as columns.

use contracts::reservations::Nights;
use domain::Date;
use input::{Input, Record, Text};
use serde::Serialize;

use crate::kit::{Fields, Form, Locale, PageContext, format};

#[derive(Clone, Input)]
pub(in crate::desk) struct Period {
    pub from: Date,
    pub to: Date,
}

/// The period of a page that also offers files.
#[derive(Clone, Input)]
pub(in crate::desk) struct PeriodAndFile {
    pub from: Date,
    pub to: Date,
    #[input(Option<Text<0, 20>>)]
    pub file: Option<String>,
}

#[derive(Serialize)]
pub(in crate::desk) struct PeriodLink {
    name: String,
    href: String,
    is_shown: bool,
}

impl PeriodLink {
    pub fn new(name: String, period: Nights, shown: Option<Nights>) -> Self {
        Self { name, href: query(period), is_shown: Some(period) == shown }
    }
}

/// The head of a column in a table of nights.
#[derive(Serialize)]
pub(in crate::desk) struct NightColumn {
    date: Date,
    day: i8,
    /// Its name in the first column, and where it begins.
    month: Option<String>,
    weekend: bool,
    today: bool,
}

pub(in crate::desk) fn columns(locale: Locale, nights: Nights, today: Date) -> Vec<NightColumn> {
    let column = |date: Date| {
        let day = date.civil().day();
        let month = (date == nights.from || day == 1).then(|| format::month(locale, date));
        NightColumn { date, day, month, weekend: date.weekday0() >= 5, today: date == today }
    };
    nights.each().map(column).collect()
}

/// The form and its value: `usual` if the address has no period, and `None` if that is invalid.
pub(in crate::desk) fn read<T: Record + Clone>(
    context: &PageContext,
    fields: &Fields,
    usual: T,
) -> (Form<T>, Option<T>) {
    let mut form = Form::showing(context, usual.clone());
    let period = if fields.has("from") { form.read(fields) } else { Some(usual) };
    (form, period)
}

pub(in crate::desk) fn query(Nights { from, to }: Nights) -> String {
    format!("?from={from}&to={to}")
}

/// The calendar month with this date.
pub(in crate::desk) fn month(date: Date) -> Nights {
    Nights { from: date.civil().first_of_month().into(), to: date.civil().last_of_month().into() }
}

pub(in crate::desk) fn month_before(date: Date) -> Nights {
    month(month(date).from.plus_days(-1))
}
