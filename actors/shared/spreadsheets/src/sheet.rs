//! A table as spreadsheet programs write it in CSV.

use std::collections::BTreeSet;

use group::work::Deadline;
use language::Locale;

use crate::words::{one_line, words};
use crate::{COLUMNS, values, vocabulary, worksheets};

/// The desk offers every heading for each of the [`COLUMNS`]. Other programs export fewer than 200.
pub(crate) const HEADINGS_MAX: usize = 500;
pub(crate) const HEADING_CHARS_MAX: usize = 200;
/// The headings are in one of so many first rows.
pub(crate) const TOP_ROWS: usize = 30;

/// Begins a text that a workbook shows as a title.
pub(crate) const TITLE_MARK: &str = "# ";
/// Begins a cell that is merged with the one above.
pub(crate) const MERGED_MARK: char = '⇡';
/// Begins a cell that is struck through.
pub(crate) const STRUCK_MARK: char = '⊘';

/// The expected shape of a table.
#[derive(Clone, Copy)]
pub(crate) struct Shape {
    /// A row with fewer known headings can be a title, or a booking.
    pub known_min: usize,
    /// Only one more row is read.
    pub rows_max: usize,
    /// Whether a heading means one of its columns.
    pub is_known: fn(&str) -> bool,
}

impl Shape {
    pub const BOOKINGS: Self = Self {
        known_min: 3,
        rows_max: usize::MAX,
        is_known: |heading| !vocabulary::columns(heading).is_empty(),
    };
}

/// The line in the file, from 1, and the values.
pub type Row = (u64, Vec<String>);

/// A file with a line of headings.
#[derive(Debug, Clone, Default)]
pub struct Sheet {
    /// None is empty, and no two are equal.
    pub headings: Vec<String>,
    /// The line of the headings.
    pub line: u64,
    /// The lines above them that are not empty. A [layout](crate::import::Layout) moves the totals here too.
    pub titles: Vec<u64>,
    /// Those that the titles name.
    pub(crate) currencies: BTreeSet<String>,
    /// Without empty lines. A row can end early.
    pub rows: Vec<Row>,
    /// Lines count on through the worksheets. Each has the number of lines above it, and its name.
    pub(crate) worksheets: Vec<(u64, String)>,
    /// Those that are hidden, or have other headings.
    pub(crate) unread_worksheets: Vec<String>,
}

/// A reason why a file cannot be imported.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LineError {
    /// From 1.
    pub line: u64,
    /// One of [`COLUMNS`]; empty if it is about the whole line.
    pub column: &'static str,
    pub detail: String,
    /// The choice that settles it, without a change of the file.
    pub question: Option<Question>,
}

/// A choice that the file leaves open.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Question {
    /// The heading of the column.
    Column,
    /// The value of its empty cells.
    Default,
    /// The meaning of this value in the column.
    Value(String),
    DateOrder,
    DecimalMark,
    RepeatedRows,
}

impl Question {
    /// Its name in the REST API.
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Column => "columns",
            Self::Default => "defaults",
            Self::Value(_) => "values",
            Self::DateOrder => "date_order",
            Self::DecimalMark => "decimal_mark",
            Self::RepeatedRows => "repeated_rows",
        }
    }
}

impl LineError {
    pub(crate) fn new(line: u64, column: &'static str, detail: impl Into<String>) -> Self {
        Self { line, column, detail: detail.into(), question: None }
    }

    pub(crate) fn asking(self, question: Question) -> Self {
        Self { question: Some(question), ..self }
    }
}

impl std::fmt::Display for LineError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { line, column, detail, .. } = self;
        if column.is_empty() {
            write!(f, "line {line}: {detail}")
        } else {
            write!(f, "line {line}, {column}: {detail}")
        }
    }
}

impl Sheet {
    /// Reads values that are separated by commas, semicolons, tabs or bars.
    ///
    /// # Errors
    /// If the file is empty or too wide, or the values of a line do not fit the headings.
    pub fn read(text: &str, locale: Locale) -> Result<Self, LineError> {
        worksheets::stacked(text, Shape::BOOKINGS, locale, &Deadline::unlimited())
    }

    /// Reads one worksheet. After the deadline, the result is incomplete.
    pub(crate) fn under(
        top: &Top,
        text: &str,
        shape: Shape,
        locale: Locale,
        deadline: &Deadline,
    ) -> Result<Self, LineError> {
        let rows = records(text, top.delimiter, deadline).take(shape.rows_max.saturating_add(top.titles + 2));
        let mut rows = rows.collect::<Result<Vec<_>, _>>().map_err(|flaw| flaw.in_words(locale))?.into_iter();
        let titles: Vec<_> = rows.by_ref().take(top.titles).collect();
        let (line, mut headings) =
            rows.next().ok_or_else(|| LineError::new(1, "", words(locale, "empty", &[])))?;
        let mut seen = BTreeSet::new();
        for (nth, heading) in (1..).zip(&mut headings) {
            *heading = one_line(heading.trim_start_matches(MERGED_MARK));
            while heading.is_empty() || !seen.insert(heading.clone()) {
                *heading = one_line(&format!("{heading} #{nth}"));
            }
            if heading.chars().count() > HEADING_CHARS_MAX {
                return Err(LineError::new(
                    line,
                    "",
                    words(locale, "long-heading", &[("max", &HEADING_CHARS_MAX.to_string())]),
                ));
            }
        }
        let mut sheet = Self { headings, line, rows: rows.collect(), ..Self::default() };
        sheet.add_titles(&titles);
        let width = sheet.headings.len();
        let is_own = sheet.is_own();
        // Other programs leave out empty cells at the end, or add some.
        let is_shifted = |values: &[String]| {
            values.iter().skip(width).any(|value| !value.is_empty()) || (is_own && values.len() != width)
        };
        if let Some((line, values)) = sheet.rows.iter().find(|(_, values)| is_shifted(values)) {
            let why = words(
                locale,
                "shifted",
                &[("values", &values.len().to_string()), ("headings", &width.to_string())],
            );
            return Err(LineError::new(*line, "", why));
        }
        Ok(sheet)
    }

    pub(crate) fn add_titles(&mut self, rows: &[Row]) {
        self.currencies.extend(rows.iter().filter_map(values::currency_of_title));
        self.titles.extend(rows.iter().map(|(line, _)| line));
        self.titles.sort_unstable();
    }

    /// The position of a heading, in any case of letters.
    pub fn position(&self, heading: &str) -> Option<usize> {
        let similar =
            || self.headings.iter().position(|known| known.to_lowercase() == heading.to_lowercase());
        self.headings.iter().position(|known| known == heading).or_else(similar)
    }

    /// Whether it was written for Auberge. Such a file is taken literally.
    pub(crate) fn is_own(&self) -> bool {
        let has = |heading: &str| self.position(heading).is_some();
        // Our list of bookings is read alike in all its languages.
        COLUMNS.iter().all(|column| !column.is_required || has(column.name)) && !has("each_room")
    }

    /// Some of its rows as a file of their own, in which row `n` is on line `n + 2`.
    pub fn part(&self, rows: &[&Row]) -> String {
        let lines = [&self.headings].into_iter().chain(rows.iter().map(|(_, values)| values));
        write(lines.map(|values| values.iter().map(|value| value.replace(['\r', '\n'], " ")).collect()))
    }
}

/// The first rows of a text, read with one delimiter.
#[derive(Default)]
pub(crate) struct Top {
    /// The number of headings that are recognised.
    known: usize,
    /// The number of values in these rows, without the first of each.
    values: usize,
    /// The number of rows above the headings.
    titles: usize,
    delimiter: u8,
}

impl Top {
    pub fn of(text: &str, shape: Shape, deadline: &Deadline) -> Self {
        let readings = b"|\t;,".map(|delimiter| Self::with(text, delimiter, shape, deadline));
        readings.into_iter().max_by_key(|top| (top.known, top.values)).unwrap_or_default()
    }

    /// How much the text looks like a list of bookings.
    pub fn score(&self) -> (usize, usize) {
        (self.known, if self.known == 0 { self.values } else { 0 })
    }

    fn with(text: &str, delimiter: u8, shape: Shape, deadline: &Deadline) -> Self {
        let is_known = |value: &&String| value.len() <= HEADING_CHARS_MAX && (shape.is_known)(value);
        let counts = |row: Result<Row, Flaw>| match row {
            Ok((_, values)) => (
                values.iter().filter(is_known).count(),
                values.iter().filter(|value| !value.is_empty()).count(),
            ),
            Err(Flaw::Wide(_)) => (0, HEADINGS_MAX),
            Err(Flaw::OpenQuote(_)) => (0, 1),
        };
        let (known, widths): (Vec<_>, Vec<_>) =
            records(text, delimiter, deadline).take(TOP_ROWS).map(counts).unzip();
        let most = known.iter().copied().max().filter(|most| *most >= shape.known_min);
        let widest = widths.iter().copied().max().unwrap_or(0);
        let titles = match most {
            Some(most) => known.iter().position(|known| *known == most),
            None => widths.iter().position(|width| 3 * width >= 2 * widest),
        };
        Self {
            known: most.unwrap_or(0),
            values: widths.iter().map(|width| width - 1).sum(),
            titles: titles.unwrap_or(0),
            delimiter,
        }
    }
}

/// Why the record on a line is no row.
#[derive(Debug)]
pub(crate) enum Flaw {
    Wide(u64),
    OpenQuote(u64),
}

impl Flaw {
    pub fn in_words(self, locale: Locale) -> LineError {
        let (line, key) = match self {
            Self::Wide(line) => (line, "wide"),
            Self::OpenQuote(line) => (line, "open-quote"),
        };
        LineError::new(line, "", words(locale, key, &[("max", &HEADINGS_MAX.to_string())]))
    }
}

/// The lines that have any value, until the deadline.
pub(crate) fn records(
    text: &str,
    delimiter: u8,
    deadline: &Deadline,
) -> impl Iterator<Item = Result<Row, Flaw>> {
    let text = text.trim_start_matches('\u{feff}');
    let mut reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes());
    let mut record = csv::StringRecord::new();
    let (mut next_line, mut start) = (1, 0);
    let breaks = |text: &str| text.matches('\n').count() as u64;
    let rows = std::iter::from_fn(move || {
        // The text is in memory and valid, so reading cannot fail.
        if deadline.has_passed() || !reader.read_record(&mut record).ok()? {
            return None;
        }
        // It begins with the line breaks that precede the record.
        let written = text.get(start..reader.position().byte() as usize)?;
        let line = next_line + breaks(written) - breaks(written.trim_start_matches(['\r', '\n']));
        (next_line, start) = (next_line + breaks(written), start + written.len());
        if record.len() > HEADINGS_MAX {
            return Some(Err(Flaw::Wide(line)));
        }
        let values: Vec<_> = record.iter().map(|value| value.trim().to_owned()).collect();
        let is_open = has_swallowed_rows(&Vec::from_iter(&record), written, delimiter.into());
        Some(if is_open { Err(Flaw::OpenQuote(line)) } else { Ok((line, values)) })
    });
    rows.filter(|row| !row.as_ref().is_ok_and(|(_, values)| values.iter().all(String::is_empty)))
}

/// Whether a value of several lines is no note: its quotation mark is not closed, or a later one has closed it by chance, and it has
/// dates in the row's columns of dates. Two ditto marks enclose a line break and the next row up to its cell.
fn has_swallowed_rows(row: &[&str], written: &str, delimiter: char) -> bool {
    let mut rest = written;
    row.iter().enumerate().filter(|(_, value)| value.contains('\n')).any(|(column, value)| {
        rest = rest.split_once(value.replace('"', "\"\"").as_str()).map_or("", |(_, after)| after);
        let is_row = |(nth, line): (usize, &str)| {
            let mut pairs = line.split(delimiter).zip(&row[if nth == 0 { column } else { 0 }..]);
            pairs.any(|(inner, outer)| {
                !outer.contains('\n') && outer.len() < 40 && values::is_date(inner) && values::is_date(outer)
            })
        };
        !rest.trim_start().starts_with('"')
            || (value.starts_with(['\r', '\n']) && value.ends_with(delimiter))
            || (2 * value.matches(delimiter).count() >= row.len() && value.lines().enumerate().any(is_row))
    })
}

/// RFC 4180.
pub(crate) fn write(lines: impl Iterator<Item = Vec<String>>) -> String {
    write_with(b',', lines)
}

pub(crate) fn write_with(delimiter: u8, lines: impl Iterator<Item = Vec<String>>) -> String {
    let mut writer = csv::WriterBuilder::new()
        .delimiter(delimiter)
        .flexible(true)
        .terminator(csv::Terminator::CRLF)
        .from_writer(Vec::new());
    for line in lines {
        writer.write_record(line).expect("writing to memory cannot fail");
    }
    String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> Result<Sheet, LineError> {
        Sheet::read(text, Locale::DEFAULT)
    }

    #[test]
    fn rows_keep_the_numbers_of_their_lines() {
        let sheet = read("\u{feff}Reference;Check-in\r\n\r\n1;\"a\r\nb\"\r\n;\r\n2; 1,5 \r\n").unwrap();
        let rows: Vec<_> = sheet.rows.iter().map(|(line, values)| (*line, values[1].as_str())).collect();
        assert_eq!(rows, [(3, "a\r\nb"), (6, "1,5")]);
        assert_eq!(sheet.position("check-in"), Some(1));
        assert_eq!(read(&sheet.part(&Vec::from_iter(&sheet.rows))).unwrap().rows[1].0, 3);
        assert_eq!(read("a,b\n1,2\n3,4,5\n").unwrap_err().line, 3);
        assert_eq!(
            read("reference,check_in,check_out,room_type,adults,total,status\n1\n").unwrap_err().line,
            2
        );
    }

    #[test]
    fn a_file_that_is_too_wide_to_show_is_refused() {
        let refused = |text: String| read(&text).map(drop).unwrap_err().to_string();
        assert!(refused("a,".repeat(400_000)).starts_with("line 1: more than 500 columns"));
        assert!(refused("a".repeat(400_000)).starts_with("line 1: a heading has more than 200 characters"));
    }
}
