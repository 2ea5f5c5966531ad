//! A report as tables. Pages, CSV files and PDF documents show the same ones.

mod files;

use std::sync::LazyLock;

use contracts::payments::HotelMethod;
use contracts::reservations::{
    Comparison, GroupFigures, PICK_UP_DAYS, PaymentKind, Performance, Report, ReportDay,
};
use domain::{Currency, Date, Money, Percent, TaxKind};
use language::{Catalogue, DateStyle, Locale};

pub use self::files::{csv, document};

/// A period with more days is shown by month.
const DAYS_SHOWN_MAX: usize = 62;

static MESSAGES: LazyLock<Catalogue> =
    LazyLock::new(|| Catalogue::new(language::files!(staff, "../locales/", ".ftl")));

pub(crate) fn word(locale: Locale, key: &str) -> String {
    MESSAGES.text(locale, key, &[])
}

/// The subject of a table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::IntoStaticStr)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Subject {
    Overview,
    #[strum(serialize = "room-types")]
    RoomTypes,
    Sources,
    Taxes,
    #[strum(serialize = "tourist-taxes")]
    TouristTaxes,
    Payments,
    Countries,
    Days,
}

impl Subject {
    /// In the order of a report.
    pub const ALL: [Self; 8] = [
        Self::Overview,
        Self::RoomTypes,
        Self::Sources,
        Self::Taxes,
        Self::TouristTaxes,
        Self::Payments,
        Self::Countries,
        Self::Days,
    ];
}

/// A table whose first column names its rows.
#[derive(Debug, Clone)]
pub struct Table {
    pub subject: Subject,
    pub title: String,
    pub headings: Vec<String>,
    pub rows: Vec<Row>,
}

/// The name of a row, and its figures.
pub type Row = (String, Vec<Figure>);

/// A cell of a table.
#[derive(Debug, Clone, Copy)]
pub enum Figure {
    Count(i64),
    /// In minor units.
    Amount(i64),
    /// Shown in percent. Its heading has the unit.
    Permille(i64),
    Rate(Option<Percent>),
    /// The key of a message.
    Word(&'static str),
    /// The column does not apply to the row.
    Empty,
}

impl Figure {
    /// For people: `€1,240.50`, `82.5`.
    pub fn text(self, locale: Locale, currency: Currency) -> String {
        match self {
            Self::Count(count) => language::number(locale, count, 0),
            Self::Amount(amount) => guest_texts::amount(locale, Money::new(amount, currency)),
            Self::Permille(permille) => language::number(locale, permille, 1),
            Self::Rate(rate) => {
                rate.map(|rate| language::percentage(locale, rate.to_f64())).unwrap_or_default()
            }
            Self::Word(key) => word(locale, key),
            Self::Empty => String::new(),
        }
    }
}

/// A figure of [`Performance`]: its name in REST responses, which is the key of its heading too, and its value.
type Column = (&'static str, fn(Performance) -> Figure);

const AVAILABLE: Column = ("rooms_available", |sum| Figure::Count(sum.rooms_available));
const SOLD: Column = ("rooms_sold", |sum| Figure::Count(sum.rooms_sold));
const REVENUE: Column = ("room_revenue", |sum| Figure::Amount(sum.room_revenue));
const OCCUPANCY: Column = ("occupancy_percent", |sum| Figure::Permille(sum.occupancy_permille()));
const ADR: Column = ("adr", |sum| Figure::Amount(sum.adr()));
const REVPAR: Column = ("revpar", |sum| Figure::Amount(sum.revpar()));
const GUESTS: Column = ("guest_nights", |sum| Figure::Count(sum.guest_nights));
const COMMISSION: Column = ("commission", |sum| Figure::Amount(sum.commission));
const PICK_UP: Column = ("pick_up", |sum| Figure::Count(sum.pick_up));

const COLUMNS: [Column; 16] = [
    AVAILABLE,
    SOLD,
    REVENUE,
    OCCUPANCY,
    ADR,
    REVPAR,
    ("meal_revenue", |sum| Figure::Amount(sum.meal_revenue)),
    ("other_revenue", |sum| Figure::Amount(sum.other_revenue)),
    ("fee_revenue", |sum| Figure::Amount(sum.fee_revenue)),
    ("service_charges", |sum| Figure::Amount(sum.service_charges)),
    ("total_revenue", |sum| Figure::Amount(sum.total_revenue())),
    COMMISSION,
    GUESTS,
    ("unpriced_rooms", |sum| Figure::Count(sum.unpriced_rooms)),
    ("rooms_closed", |sum| Figure::Count(sum.rooms_closed)),
    PICK_UP,
];

fn figures(columns: &[Column], sums: Performance) -> Vec<Figure> {
    columns.iter().map(|(_, of)| of(sums)).collect()
}

/// The keys of the headings of a table with these columns.
fn keys(first: &'static str, columns: &[Column]) -> Vec<&'static str> {
    [first].into_iter().chain(columns.iter().map(|(key, _)| *key)).collect()
}

/// Whether the [`steps`] of a period are months.
pub const fn is_by_month(days: &[ReportDay]) -> bool {
    days.len() > DAYS_SHOWN_MAX
}

/// The days of a short period, or the months of a long one, each with its last date.
pub fn steps(days: &[ReportDay], by_month: bool) -> Vec<ReportDay> {
    let steps = days.chunk_by(|one, next| by_month && one.0.month0() == next.0.month0());
    steps.map(|days| (days[days.len() - 1].0, Performance::sum(days))).collect()
}

/// The name of one of the [`steps`].
pub fn step_name(locale: Locale, date: Date, by_month: bool) -> String {
    if by_month {
        language::month(locale, date.civil())
    } else {
        language::date(locale, date.civil(), DateStyle::Full)
    }
}

/// The tables of a report that have rows.
pub fn tables(locale: Locale, comparison: &Comparison) -> Vec<Table> {
    let tables = Subject::ALL.into_iter().map(|subject| table(locale, comparison, subject));
    tables.filter(|table| !table.rows.is_empty()).collect()
}

fn table(locale: Locale, comparison: &Comparison, subject: Subject) -> Table {
    use Figure::{Amount, Count};
    let Comparison { period, last_year, .. } = comparison;
    let say = |key: &str| word(locale, key);
    let plain = |keys: &[&str], rows: Vec<Row>| Table {
        subject,
        title: say(&format!("table-{}", subject.into_str())),
        headings: keys.iter().map(|key| say(key)).collect(),
        rows,
    };
    let compared = |keys: &[&str], rows: &dyn Fn(&Report) -> Vec<Row>| {
        compare(locale, plain(keys, rows(period)), &rows(last_year))
    };
    match subject {
        Subject::Overview => plain(&["figure", "this-period", "last-year"], overview(locale, comparison)),
        Subject::RoomTypes => {
            let columns = [REVENUE, AVAILABLE, SOLD, OCCUPANCY, ADR];
            let row = |one: &GroupFigures| (one.name.clone(), figures(&columns, one.sums));
            compared(&keys("room-type", &columns), &|report| report.room_types.iter().map(row).collect())
        }
        Subject::Sources => {
            let columns = [REVENUE, SOLD, ADR, COMMISSION];
            let row = |one: &GroupFigures| (source_name(locale, &one.name), figures(&columns, one.sums));
            compared(&keys("source", &columns), &|report| report.sources.iter().map(row).collect())
        }
        Subject::Taxes => plain(&["tax", "kind", "rate", "tax-base", "tax-due"], taxes(locale, period)),
        Subject::TouristTaxes => {
            let keys = ["tax", "tax-due", "taxable-nights", "exempt-nights", "waived-nights", "tax-base"];
            compared(&keys, &|report| {
                let rows = report.tourist_taxes.iter().map(|tax| {
                    let [taxable, exempt, waived] =
                        [tax.taxable_nights, tax.exempt_nights, tax.waived_nights].map(Count);
                    // A tax per person has no base.
                    let base = if tax.base == 0 { Figure::Empty } else { Amount(tax.base) };
                    (tax.name.clone(), vec![Amount(tax.amount), taxable, exempt, waived, base])
                });
                rows.collect()
            })
        }
        Subject::Payments => compared(&["method", "received", "refunded"], &|report| {
            let rows = report.payments.iter();
            rows.map(|one| {
                (method_name(locale, one.method), vec![Amount(one.received), Amount(one.refunded)])
            })
            .collect()
        }),
        Subject::Countries => compared(&["country", "guest_nights", "arrivals"], &|report| {
            let rows = report.countries.iter().map(|one| {
                let name = one.country.as_deref().map(|code| language::country(locale, code).unwrap_or(code));
                let name = name.map_or_else(|| say("unknown"), str::to_owned);
                (name, vec![Count(one.guest_nights), Count(one.arrivals)])
            });
            rows.collect()
        }),
        Subject::Days => {
            let columns = [SOLD, OCCUPANCY, REVENUE, ADR, REVPAR, PICK_UP];
            let by_month = is_by_month(&period.days);
            let row = |(date, sums): ReportDay| {
                let status = Figure::Word(status(comparison, date));
                (step_name(locale, date, by_month), [figures(&columns, sums), vec![status]].concat())
            };
            let keys = [keys("date", &columns), vec!["status"]].concat();
            let table = plain(&keys, steps(&period.days, by_month).into_iter().map(row).collect());
            if by_month { Table { title: say("by-month"), ..table } } else { table }
        }
    }
}

fn overview(locale: Locale, comparison: &Comparison) -> Vec<Row> {
    let sums = [&comparison.period, &comparison.last_year].map(|report| Performance::sum(&report.days));
    let row = |(key, of): Column| {
        let name = if key == PICK_UP.0 {
            MESSAGES.text(locale, "pick-up-in-days", &[("days", PICK_UP_DAYS.into())])
        } else {
            word(locale, key)
        };
        (name, sums.map(of).to_vec())
    };
    COLUMNS.into_iter().map(row).collect()
}

fn taxes(locale: Locale, report: &Report) -> Vec<Row> {
    use Figure::{Amount, Rate, Word};
    let mut rows = Vec::new();
    for tax in &report.taxes {
        let kind = Word(if tax.kind == TaxKind::Vat { "vat" } else { "sales-tax" });
        rows.push((tax.name.clone(), vec![kind, Rate(tax.rate), Amount(tax.base), Amount(tax.amount)]));
    }
    if report.untaxed_revenue != 0 {
        let figures = vec![Word("vat"), Rate(None), Amount(report.untaxed_revenue), Amount(0)];
        rows.push((word(locale, "no-vat"), figures));
    }
    rows
}

/// The key of the message that says whether a date is closed.
fn status(comparison: &Comparison, date: Date) -> &'static str {
    match (comparison.is_closed(date), date < comparison.books.first_day) {
        (true, _) => "closed",
        (false, true) => "before-books",
        (false, false) => "open",
    }
}

/// Adds last year's first figure in a further column.
fn compare(locale: Locale, mut table: Table, before: &[Row]) -> Table {
    let zero = |figure: &Figure| match figure {
        Figure::Amount(_) => Figure::Amount(0),
        Figure::Empty => Figure::Empty,
        _ => Figure::Count(0),
    };
    for (name, figures) in before {
        if table.rows.iter().all(|(known, _)| known != name) {
            table.rows.push((name.clone(), figures.iter().map(zero).collect()));
        }
    }
    for (name, figures) in &mut table.rows {
        let last = before.iter().find(|(known, _)| known == name);
        figures.push(last.map_or_else(|| zero(&figures[0]), |(_, last)| last[0]));
    }
    let heading = MESSAGES.text(locale, "figure-last-year", &[("figure", table.headings[1].clone().into())]);
    table.headings.push(heading);
    table
}

/// A [source](contracts::reservations::Source::name), for people.
pub(crate) fn source_name(locale: Locale, name: &str) -> String {
    let key = match name {
        "website" => "website",
        "front_desk" => "front-desk",
        "partner" => "partners",
        "import" => "imported",
        channel => return channel.to_owned(),
    };
    word(locale, key)
}

fn method_name(locale: Locale, method: PaymentKind) -> String {
    let key = match method {
        PaymentKind::AtHotel(HotelMethod::Named { name, .. }) => return name.into(),
        PaymentKind::AtHotel(HotelMethod::MovedCredit) => "moved-credit",
        PaymentKind::Online => "card-online",
        PaymentKind::AtHotel(HotelMethod::CardTerminal) => "card-terminal",
        PaymentKind::AtHotel(HotelMethod::Cash) => "cash",
        PaymentKind::AtHotel(HotelMethod::BankTransfer) => "bank-transfer",
        PaymentKind::Elsewhere => "paid-elsewhere",
    };
    word(locale, key)
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_languages_of_staff_have_all_messages() {
        assert_eq!(super::MESSAGES.differences_in(|_| &language::Language::STAFF), [""; 0]);
    }
}
