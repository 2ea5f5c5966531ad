//! The files of a report: a CSV file for each table, and the data of the PDF.

use contracts::reservations::{Comparison, ReportDay};
use domain::{Currency, Hotel};
use language::Locale;
use serde_json::{Value, json};

use super::{COLUMNS, Figure, Row, Subject, Table};
use super::{figures, keys, status, table, tables, word};
use crate::formula::harmless;
use crate::minor_digits;
use render::decimal;

/// So many columns of figures fit on a page beside the names, without breaking a word or a date.
const PAGE_FIGURES_MAX: usize = 4;

/// One table, with a row of headings. That of the days has every day and every figure.
///
/// The file of a `reader` is for a spreadsheet program in that language: it has a byte order mark, and semicolons if the language has
/// a decimal comma. Without one it is for a script, and the columns of the days are named as in REST responses.
pub fn csv(reader: Option<Locale>, comparison: &Comparison, subject: Subject) -> String {
    let locale = reader.map_or(Locale::DEFAULT, |reader| reader.among(&language::Language::STAFF));
    let has_comma = reader.is_some_and(|reader| language::decimal_separator(reader) == ',');
    let currency = comparison.books.currency;
    let is_for_script = reader.is_none() && subject == Subject::Days;
    let say = |key: &str| if is_for_script { key.to_owned() } else { word(locale, key) };
    let (mut headings, rows): (Vec<String>, Vec<Row>) = if subject == Subject::Days {
        let row = |&(date, day): &ReportDay| {
            let status = Figure::Word(status(comparison, date));
            (date.to_string(), [figures(&COLUMNS, day), vec![status]].concat())
        };
        let headings = keys("date", &COLUMNS).into_iter().chain(["status"]).map(say);
        (headings.collect(), comparison.period.days.iter().map(row).collect())
    } else {
        let Table { headings, rows, .. } = table(locale, comparison, subject);
        (headings, rows)
    };
    let has_amounts = subject != Subject::Countries;
    headings.extend(has_amounts.then(|| say("currency")));
    let cell = |figure: Figure| match figure {
        Figure::Word(key) => say(key),
        _ if has_comma => number(figure, currency).replace('.', ","),
        _ => number(figure, currency),
    };
    let line = |(name, figures): Row| -> Vec<String> {
        let cells = [harmless(&name)].into_iter().chain(figures.into_iter().map(cell));
        cells.chain(has_amounts.then(|| currency.to_string())).collect()
    };
    let mut writer = csv::WriterBuilder::new()
        .delimiter(if has_comma { b';' } else { b',' })
        .terminator(csv::Terminator::CRLF)
        .from_writer(Vec::new());
    for line in [headings].into_iter().chain(rows.into_iter().map(line)) {
        writer.write_record(line).expect("each row has a cell for each heading");
    }
    let mark = reader.map_or("", |_| "\u{feff}");
    let bytes = writer.into_inner().unwrap_or_default();
    format!("{mark}{}", String::from_utf8_lossy(&bytes))
}

/// Without a unit, and without groups of digits: `1240.50`, `82.5`.
fn number(figure: Figure, currency: Currency) -> String {
    match figure {
        Figure::Count(count) => count.to_string(),
        Figure::Amount(amount) => decimal(amount, minor_digits(currency)),
        Figure::Permille(permille) => decimal(permille, 1),
        Figure::Rate(Some(rate)) => rate.to_f64().to_string(),
        Figure::Rate(None) | Figure::Word(_) | Figure::Empty => String::new(),
    }
}

/// A table in parts that fit the width of a page. Each has the names of the rows.
fn narrow(whole: &Table) -> Vec<Table> {
    let count = whole.headings.len() - 1;
    let size = count.div_ceil(count.div_ceil(PAGE_FIGURES_MAX));
    let part = |first: usize| {
        let end = count.min(first + size);
        let rows = whole.rows.iter().map(|(name, cells)| (name.clone(), cells[first..end].to_vec()));
        Table {
            subject: whole.subject,
            title: whole.title.clone(),
            headings: [&whole.headings[..1], &whole.headings[1..][first..end]].concat(),
            rows: rows.collect(),
        }
    };
    (0..count).step_by(size).map(part).collect()
}

/// The data of the PDF template `report`.
pub fn document(locale: Locale, comparison: &Comparison, hotel: &Hotel, now: protocol::Timestamp) -> Value {
    let locale = locale.among(&language::Language::STAFF);
    let days = &comparison.period.days;
    let row = |(name, figures): Row| {
        let texts = figures.iter().map(|figure| figure.text(locale, comparison.books.currency));
        json!({"name": name, "figures": texts.collect::<Vec<_>>()})
    };
    let table = |Table { title, headings, rows, .. }| {
        let rows: Vec<_> = rows.into_iter().map(row).collect();
        json!({"title": title, "headings": headings, "rows": rows})
    };
    let date = |day: Option<&ReportDay>| day.map(|(date, _)| date.to_string());
    json!({
        "language": locale.tag(),
        "title": word(locale, "report"),
        "note": word(locale, "note"),
        "hotel": {"name": hotel.name},
        "from": date(days.first()),
        "to": date(days.last()),
        "tables": tables(locale, comparison).iter().flat_map(narrow).map(table).collect::<Vec<_>>(),
        "time_zone": hotel.time_zone,
        "issued_at": jiff::Timestamp::from_second(now.seconds()).unwrap_or_default().to_string(),
    })
}
