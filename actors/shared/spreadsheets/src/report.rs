//! A report as tables. Pages, CSV files and PDF documents show the same ones.

use std::sync::LazyLock;

use contracts::payments::HotelMethod;
use contracts::reservations::{Comparison, PICK_UP_DAYS, PaymentKind, Performance, Report, ReportDay};
use domain::{Currency, Hotel, Money};
use language::{Catalogue, Language, Locale};
use serde_json::{Value, json};

use crate::formula::harmless;
use crate::{minor_digits, sheet};

/// A period with more days is shown by month.
const DAYS_SHOWN_MAX: usize = 62;

static MESSAGES: LazyLock<Catalogue> = LazyLock::new(|| {
    let files = [
        (Language::English, include_str!("../locales/en.ftl")),
        (Language::German, include_str!("../locales/de.ftl")),
    ];
    Catalogue::new(files).expect("the tests read the files")
});

fn word(locale: Locale, key: &str) -> String {
    MESSAGES.text(locale, key, &[])
}

/// A table whose first column names its rows.
#[derive(Debug, Clone)]
pub struct Table {
    pub title: String,
    pub headings: Vec<String>,
    pub rows: Vec<Row>,
}

/// The name of a row, and its figures.
pub type Row = (String, Vec<Figure>);

/// A number in a table.
#[derive(Debug, Clone, Copy)]
pub enum Figure {
    Count(i64),
    /// In minor units.
    Amount(i64),
    Permille(i64),
}

impl Figure {
    /// For people: `€1,240.50`, `82.5 %`.
    pub fn text(self, locale: Locale, currency: Currency) -> String {
        match self {
            Self::Count(count) => count.to_string(),
            Self::Amount(amount) => guest_texts::amount(locale, Money::new(amount, currency)),
            Self::Permille(permille) => format!("{}\u{a0}%", language::number(locale, permille, 1)),
        }
    }

    /// For spreadsheets: `1240.50`, `82.5`.
    fn plain(self, currency: Currency) -> String {
        match self {
            Self::Count(count) => count.to_string(),
            Self::Amount(amount) => decimal(amount, minor_digits(currency)),
            Self::Permille(permille) => decimal(permille, 1),
        }
    }
}

pub fn decimal(number: i64, digits: u32) -> String {
    let (sign, unit, width) = (if number < 0 { "-" } else { "" }, 10_u64.pow(digits), digits as usize);
    let (whole, part) = (number.unsigned_abs() / unit, number.unsigned_abs() % unit);
    if digits == 0 { number.to_string() } else { format!("{sign}{whole}.{part:0width$}") }
}

/// A figure of [`Performance`]: the key of its heading, its name in files, and its value.
type Measure = (&'static str, &'static str, fn(Performance) -> Figure);

const MEASURES: [Measure; 8] = [
    ("rooms-available", "rooms_available", |sum| Figure::Count(sum.rooms_available)),
    ("rooms-sold", "rooms_sold", |sum| Figure::Count(sum.rooms_sold)),
    ("room-revenue", "room_revenue", |sum| Figure::Amount(sum.room_revenue)),
    ("occupancy", "occupancy_percent", |sum| Figure::Permille(sum.occupancy_permille())),
    ("adr", "adr", |sum| Figure::Amount(sum.adr())),
    ("revpar", "revpar", |sum| Figure::Amount(sum.revpar())),
    ("other-revenue", "other_revenue", |sum| Figure::Amount(sum.other_revenue)),
    ("pick-up", "pick_up", |sum| Figure::Count(sum.pick_up)),
];

/// The days of a short period, or the months of a long one: `2027-06-30`, `2027-06`.
pub fn steps(days: &[ReportDay]) -> Vec<(String, Performance)> {
    let by_month = days.len() > DAYS_SHOWN_MAX;
    let name =
        |days: &[ReportDay]| days[0].0.to_string().chars().take(if by_month { 7 } else { 10 }).collect();
    let steps = days.chunk_by(|one, next| by_month && one.0.month0() == next.0.month0());
    steps.map(|days| (name(days), Performance::sum(days))).collect()
}

/// All tables of a report. The first has the sums, and the last the [`steps`].
pub fn tables(locale: Locale, Comparison { period, last_year }: &Comparison) -> Vec<Table> {
    use Figure::{Amount, Count};
    let say = |key: &str| word(locale, key);
    let sums = [period, last_year].map(|report| Performance::sum(&report.days));
    let mut overview: Vec<_> =
        MEASURES.iter().map(|(heading, _, of)| (say(heading), sums.map(of).to_vec())).collect();
    overview[MEASURES.len() - 1].0 =
        MESSAGES.text(locale, "pick-up-in-days", &[("days", PICK_UP_DAYS.into())]);
    overview.push((say("open-balances"), vec![Amount(period.open_balance), Amount(last_year.open_balance)]));
    let compared = |title, headings: &[&str], rows: &dyn Fn(&Report) -> Vec<Row>| {
        compare(locale, title, headings, rows(period), rows(last_year))
    };
    let measured = |(name, sum)| (name, MEASURES[1..].iter().map(|(.., of)| of(sum)).collect());
    vec![
        Table {
            title: say("overview"),
            headings: ["figure", "this-period", "last-year"].map(say).into(),
            rows: overview,
        },
        compared("revenue-by-source", &["source", "room-revenue", "rooms-sold", "commission"], &|report| {
            let rows = report.sources.iter();
            rows.map(|one| {
                (
                    source_name(locale, &one.name),
                    vec![Amount(one.room_revenue), Count(one.rooms_sold), Amount(one.commission)],
                )
            })
            .collect()
        }),
        compared("revenue-by-tax-rate", &["tax", "taxable-revenue", "tax-due"], &|report| {
            let name = |tax: &domain::TaxAmount| {
                format!("{} {}\u{a0}%", tax.name, tax.rate.map_or(0.0, domain::Percent::to_f64))
            };
            let untaxed = (report.untaxed_revenue != 0)
                .then(|| (say("no-tax"), vec![Amount(report.untaxed_revenue), Amount(0)]));
            report
                .taxes
                .iter()
                .map(|tax| (name(tax), vec![Amount(tax.base), Amount(tax.amount)]))
                .chain(untaxed)
                .collect()
        }),
        compared("tourist-tax", &["tax", "amount"], &|report| {
            report.tourist_taxes.iter().map(|tax| (tax.name.clone(), vec![Amount(tax.amount)])).collect()
        }),
        compared("payments-by-method", &["method", "received", "refunded"], &|report| {
            report
                .payments
                .iter()
                .map(|one| (say(method_name(one.method)), vec![Amount(one.received), Amount(one.refunded)]))
                .collect()
        }),
        compared("guests-by-country", &["country", "guest-nights", "arrivals"], &|report| {
            let name = |code: Option<&str>| {
                code.map_or_else(
                    || say("unknown"),
                    |code| language::country(locale, code).unwrap_or(code).to_owned(),
                )
            };
            report
                .countries
                .iter()
                .map(|one| (name(one.country.as_deref()), vec![Count(one.guest_nights), Count(one.arrivals)]))
                .collect()
        }),
        Table {
            title: say(if period.days.len() > DAYS_SHOWN_MAX { "by-month" } else { "by-day" }),
            headings: ["date"]
                .into_iter()
                .chain(MEASURES[1..].iter().map(|(heading, ..)| *heading))
                .map(say)
                .collect(),
            rows: steps(&period.days).into_iter().map(measured).collect(),
        },
    ]
}

/// A table with last year's first figure in a further column.
fn compare(locale: Locale, title: &str, headings: &[&str], mut rows: Vec<Row>, before: Vec<Row>) -> Table {
    let zero =
        |figure: &Figure| if let Figure::Amount(_) = figure { Figure::Amount(0) } else { Figure::Count(0) };
    for (name, figures) in &before {
        if rows.iter().all(|(known, _)| known != name) {
            rows.push((name.clone(), figures.iter().map(zero).collect()));
        }
    }
    for (name, figures) in &mut rows {
        let last = before.iter().find(|(known, _)| known == name);
        figures.push(last.map_or_else(|| zero(&figures[0]), |(_, last)| last[0]));
    }
    let last_year =
        MESSAGES.text(locale, "figure-last-year", &[("figure", word(locale, headings[1]).into())]);
    Table {
        title: word(locale, title),
        headings: headings.iter().map(|heading| word(locale, heading)).chain([last_year]).collect(),
        rows,
    }
}

/// A [source](contracts::reservations::Source::name), for people.
fn source_name(locale: Locale, name: &str) -> String {
    let key = match name {
        "website" => "website",
        "front_desk" => "front-desk",
        "partner" => "partners",
        "import" => "imported",
        channel => return channel.to_owned(),
    };
    word(locale, key)
}

const fn method_name(method: PaymentKind) -> &'static str {
    match method {
        PaymentKind::Online => "card-online",
        PaymentKind::AtHotel(HotelMethod::CardTerminal) => "card-terminal",
        PaymentKind::AtHotel(HotelMethod::Cash) => "cash",
        PaymentKind::AtHotel(HotelMethod::BankTransfer) => "bank-transfer",
        PaymentKind::Elsewhere => "paid-elsewhere",
    }
}

/// One line for each day. Amounts have decimals.
pub fn days_csv(days: &[ReportDay], currency: Currency) -> String {
    let headings = ["date"]
        .into_iter()
        .chain(MEASURES.iter().map(|(_, name, _)| *name))
        .chain(["currency"])
        .map(str::to_owned)
        .collect();
    let line = |(date, day): &ReportDay| {
        let figures = MEASURES.iter().map(|(.., of)| of(*day).plain(currency));
        [date.to_string()].into_iter().chain(figures).chain([currency.to_string()]).collect()
    };
    sheet::write([headings].into_iter().chain(days.iter().map(line)))
}

/// One line for each figure of the [`tables`], as pivot tables want it.
pub fn tables_csv(comparison: &Comparison, currency: Currency) -> String {
    let mut lines = vec![["table", "row", "column", "value"].map(str::to_owned).to_vec()];
    for Table { title, headings, rows } in tables(Locale::DEFAULT, comparison) {
        for (name, figures) in rows {
            let name = harmless(&name);
            let line = |(heading, figure): (&String, Figure)| {
                vec![title.clone(), name.clone(), heading.clone(), figure.plain(currency)]
            };
            lines.extend(headings[1..].iter().zip(figures).map(line));
        }
    }
    sheet::write(lines.into_iter())
}

/// The data of the PDF template `report`. Pages use its `tables` too.
pub fn document(locale: Locale, comparison: &Comparison, hotel: &Hotel, now: protocol::Timestamp) -> Value {
    let row = |(name, figures): (String, Vec<Figure>)| json!({ "name": name, "figures": figures.iter().map(|figure| figure.text(locale, hotel.currency)).collect::<Vec<_>>() });
    let table = |Table { title, headings, rows }| json!({ "title": title, "headings": headings, "rows": rows.into_iter().map(row).collect::<Vec<_>>() });
    let date = |day: Option<&ReportDay>| day.map(|(date, _)| date.to_string());
    json!({
        "hotel": { "name": hotel.name }, "from": date(comparison.period.days.first()), "to": date(comparison.period.days.last()),
        "tables": tables(locale, comparison).into_iter().filter(|table| !table.rows.is_empty()).map(table).collect::<Vec<_>>(),
        "time_zone": hotel.time_zone, "issued_at": jiff::Timestamp::from_second(now.seconds()).unwrap_or_default().to_string(),
    })
}

#[cfg(test)]
mod tests {
    #[test]
    fn german_has_all_messages() {
        let differences = super::MESSAGES.differences();
        assert!(
            !differences.iter().any(|one| one.starts_with("de ") || one.starts_with("only ")),
            "{differences:?}"
        );
    }
}
