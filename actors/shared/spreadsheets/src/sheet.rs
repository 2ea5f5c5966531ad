//! A CSV file as spreadsheet programs write it, and the meaning of its columns.

use std::collections::{BTreeMap, BTreeSet};

use crate::row::COLUMNS;

/// The desk offers every heading for each of the [`COLUMNS`]. Other programs export fewer than 200.
const HEADINGS_MAX: usize = 500;
const HEADING_CHARS_MAX: usize = 200;

/// A file with a line of headings.
#[derive(Debug, Clone)]
pub struct Sheet {
    pub headings: Vec<String>,
    /// Each with its line in the file, from 1. Empty lines are left out.
    pub rows: Vec<(u64, Vec<String>)>,
}

/// The headings of the [`COLUMNS`] that a file names differently. An empty heading leaves a column out.
pub type Mapping = BTreeMap<String, String>;

/// A reason why a file cannot be imported.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LineError {
    /// From 1.
    pub line: u64,
    /// One of [`COLUMNS`]; empty if it is about the whole line.
    pub column: &'static str,
    pub detail: String,
}

impl LineError {
    pub(crate) fn new(line: u64, column: &'static str, detail: impl Into<String>) -> Self {
        Self { line, column, detail: detail.into() }
    }

    /// Whether it makes it pointless to check the rows.
    pub fn is_of_file(&self) -> bool {
        self.line == 1 || self.column.is_empty()
    }
}

impl std::fmt::Display for LineError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { line, column, detail } = self;
        if column.is_empty() {
            write!(f, "line {line}: {detail}")
        } else {
            write!(f, "line {line}, {column}: {detail}")
        }
    }
}

impl Sheet {
    /// Reads values that are separated by commas, semicolons or tabs.
    ///
    /// # Errors
    /// If the file is empty or too wide, or a line has another number of values than there are headings.
    pub fn read(text: &str) -> Result<Self, LineError> {
        let mut rows = records(text)?;
        if rows.is_empty() {
            return Err(LineError::new(1, "", "the file is empty"));
        }
        let (line, headings) = rows.remove(0);
        if headings.iter().any(|heading| heading.chars().count() > HEADING_CHARS_MAX) {
            let why = format!("a heading has more than {HEADING_CHARS_MAX} characters");
            return Err(LineError::new(line, "", why));
        }
        match rows.iter().find(|(_, values)| values.len() != headings.len()) {
            Some((line, values)) => Err(LineError::new(
                *line,
                "",
                format!("{} values under {} headings", values.len(), headings.len()),
            )),
            None => Ok(Self { headings, rows }),
        }
    }

    /// The position of one of the [`COLUMNS`]. Without a mapping, `Check-in` is taken for `check_in`.
    pub fn position(&self, column: &str, mapping: &Mapping) -> Option<usize> {
        match mapping.get(column) {
            Some(heading) => self.headings.iter().position(|known| known == heading && !heading.is_empty()),
            None => self.headings.iter().position(|known| plain(known) == plain(column)),
        }
    }

    /// The errors of the file as a whole: missing columns, and references that occur twice.
    pub fn check(&self, mapping: &Mapping) -> Vec<LineError> {
        let unknown = mapping.keys().filter(|name| COLUMNS.iter().all(|column| column.name != *name));
        let mut errors: Vec<_> = unknown
            .map(|name| LineError::new(1, "", format!("`{name}` is not a column that can be imported")))
            .collect();
        for column in COLUMNS.iter().filter(|column| self.position(column.name, mapping).is_none()) {
            match mapping.get(column.name).filter(|heading| !heading.is_empty()) {
                Some(heading) => errors.push(LineError::new(
                    1,
                    column.name,
                    format!("no column has the heading `{heading}`"),
                )),
                None if column.is_required => {
                    errors.push(LineError::new(1, column.name, "this column is missing"));
                }
                None => {}
            }
        }
        if let Some(position) = self.position("reference", mapping) {
            let mut seen = BTreeSet::new();
            let repeated = self
                .rows
                .iter()
                .filter(|(_, values)| !values[position].is_empty() && !seen.insert(&values[position]));
            errors.extend(repeated.map(|(line, _)| {
                LineError::new(*line, "reference", "an earlier line has the same reference")
            }));
        }
        errors
    }

    /// Some of its rows as a file of their own, in which row `n` is on line `n + 2`.
    pub fn part(&self, rows: &[(u64, Vec<String>)]) -> String {
        let lines = [&self.headings].into_iter().chain(rows.iter().map(|(_, values)| values));
        write(lines.map(|values| values.iter().map(|value| value.replace(['\r', '\n'], " ")).collect()))
    }
}

/// The values of each line that has any, with its number. The first line decides between commas, semicolons and tabs.
pub(crate) fn records(text: &str) -> Result<Vec<(u64, Vec<String>)>, LineError> {
    let text = text.trim_start_matches('\u{feff}');
    let first = text.lines().find(|line| !line.is_empty()).unwrap_or_default();
    let count = |delimiter: &u8| first.bytes().filter(|byte| byte == delimiter).count();
    let delimiter = [b'\t', b';', b','].into_iter().max_by_key(count).unwrap_or(b',');
    let reader = csv::ReaderBuilder::new()
        .delimiter(delimiter)
        .has_headers(false)
        .flexible(true)
        .from_reader(text.as_bytes());
    let (mut rows, mut line, mut counted) = (Vec::new(), 1, 0);
    for record in reader.into_records() {
        let record = record.map_err(|error| LineError::new(line, "", error.to_string()))?;
        // The reader's own position is before the line breaks that precede a record.
        let start = record.position().map_or(counted, |position| position.byte() as usize);
        let start =
            start + text.as_bytes()[start..].iter().take_while(|byte| matches!(byte, b'\r' | b'\n')).count();
        line += text[counted..start].matches('\n').count() as u64;
        counted = start;
        if record.len() > HEADINGS_MAX {
            let why = format!("more than {HEADINGS_MAX} columns: delete those that are not needed");
            return Err(LineError::new(line, "", why));
        }
        if record.iter().any(|value| !value.trim().is_empty()) {
            rows.push((line, record.iter().map(|value| value.trim().to_owned()).collect::<Vec<_>>()));
        }
    }
    Ok(rows)
}

/// A heading without case, spaces and punctuation.
pub(crate) fn plain(heading: &str) -> String {
    heading.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// RFC 4180.
pub(crate) fn write(lines: impl Iterator<Item = Vec<String>>) -> String {
    let mut writer =
        csv::WriterBuilder::new().flexible(true).terminator(csv::Terminator::CRLF).from_writer(Vec::new());
    for line in lines {
        writer.write_record(line).expect("writing to memory cannot fail");
    }
    String::from_utf8_lossy(&writer.into_inner().unwrap_or_default()).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_keep_the_numbers_of_their_lines() {
        let sheet =
            Sheet::read("\u{feff}Reference;Check-in\r\n\r\n1;\"a\r\nb\"\r\n;\r\n2; 1,5 \r\n").unwrap();
        let rows: Vec<_> = sheet.rows.iter().map(|(line, values)| (*line, values[1].as_str())).collect();
        assert_eq!(rows, [(3, "a\r\nb"), (6, "1,5")]);
        assert_eq!(sheet.position("check_in", &Mapping::new()), Some(1));
        assert_eq!(Sheet::read(&sheet.part(&sheet.rows)).unwrap().rows[1].0, 3);
        assert_eq!(Sheet::read("a,b\n1,2\n3\n").unwrap_err().line, 3);
    }

    #[test]
    fn a_file_that_is_too_wide_to_show_is_refused() {
        let refused = |text: String| Sheet::read(&text).map(drop).unwrap_err().to_string();
        assert!(refused("a,".repeat(400_000)).starts_with("line 1: more than 500 columns"));
        assert!(refused("a".repeat(400_000)).starts_with("line 1: a heading has more than 200 characters"));
    }

    #[test]
    fn deep_and_wide_files_are_read_or_refused() {
        let syntax = hostile_input::Syntax {
            frames: &[("", ""), ("reference,b\n", "\n")],
            pieces: &[
                ("a,", ""),
                (";", "\t"),
                ("\"", "\""),
                ("ż,ż\r\n", ""),
                ("\r", "\n"),
                ("\u{feff}", " "),
            ],
            core: "a",
            bytes_max: 256 << 10,
        };
        syntax.fuzz(|text| {
            if let Ok(sheet) = Sheet::read(text) {
                assert!(sheet.headings.len() <= HEADINGS_MAX);
                sheet.check(&Mapping::new());
            }
        });
    }
}
