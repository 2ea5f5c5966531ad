//! The worksheets of a workbook as one text, which a page can carry from request to request, and then as one [`Sheet`].

use std::cmp::Reverse;
use std::collections::BTreeSet;

use group::work::Deadline;
use language::Locale;

use crate::sheet::{Flaw, HEADINGS_MAX, Shape, Top};
use crate::words::one_line;
use crate::{LineError, Sheet};

/// Begins the line above a worksheet, which has its name.
pub(crate) const MARK: &str = "▤ ";
/// Hidden ones count. It allows one for each day of a year.
pub(crate) const WORKSHEETS_MAX: usize = 400;

/// One text for the names and texts of worksheets.
pub(crate) fn joined(mut sheets: Vec<(String, String)>) -> String {
    sheets.retain(|(_, text)| !text.is_empty());
    // Of worksheets that look alike the first is read, which must not be a hidden one.
    sheets.sort_by_key(|(_, text)| text.trim().is_empty());
    match &mut sheets[..] {
        [(_, only)] => std::mem::take(only),
        all => all.iter().map(|(name, text)| format!("{MARK}{}\n{text}\n", one_line(name))).collect(),
    }
}

/// Reads the worksheet with the most known headings, and all that have the same.
pub(crate) fn stacked(
    text: &str,
    shape: Shape,
    locale: Locale,
    deadline: &Deadline,
) -> Result<Sheet, LineError> {
    let Some(text) = text.strip_prefix(MARK) else {
        return Sheet::under(&Top::of(text, shape, deadline), text, shape, locale, deadline);
    };
    let separator = format!("\n{MARK}");
    let parts = text
        .splitn(WORKSHEETS_MAX, separator.as_str())
        .map(|part| part.split_once('\n').unwrap_or((part, "")));
    let parts: Vec<_> =
        parts.map(|(name, text)| (name.trim(), text, Top::of(text, shape, deadline))).collect();
    let best = (0..parts.len()).min_by_key(|at| Reverse(parts[*at].2.score())).unwrap_or(0);
    let read = |(name, text, top): &(&str, &str, Top)| {
        let named = |error: LineError| LineError { detail: format!("{name}: {}", error.detail), ..error };
        Sheet::under(top, text, shape, locale, deadline).map_err(named)
    };
    let mut all = read(&parts[best])?;
    let wanted = known_headings(&all, shape);
    all.worksheets.push((0, parts[best].0.to_owned()));
    for (_, part) in parts.iter().enumerate().filter(|(at, _)| *at != best) {
        match read(part) {
            Ok(sheet) if known_headings(&sheet, shape) == wanted => all.append(part.0, sheet),
            _ => all.unread_worksheets.push(part.0.to_owned()),
        }
        if all.headings.len() > HEADINGS_MAX {
            return Err(Flaw::Wide(all.line).in_words(locale));
        }
        all.rows.truncate(shape.rows_max.saturating_add(1));
    }
    Ok(all)
}

/// All headings if none is known. A column for private remarks makes no other table.
fn known_headings(sheet: &Sheet, shape: Shape) -> BTreeSet<String> {
    let is_known = |heading: &String| (shape.is_known)(heading);
    let has_known = sheet.headings.iter().any(is_known);
    sheet.headings.iter().filter(|one| !has_known || is_known(one)).map(|one| one.to_lowercase()).collect()
}

impl Sheet {
    /// A line as the user finds it in the file: `3`, or `3 (Q2)` if several worksheets are read.
    pub fn place(&self, line: u64) -> String {
        match self.worksheets.iter().rfind(|(above, _)| *above < line) {
            Some((above, name)) if self.worksheets.len() > 1 => format!("{} ({name})", line - above),
            _ => line.to_string(),
        }
    }

    /// The first few places of a note.
    pub fn places(&self, lines: &[u64]) -> String {
        const SHOWN: usize = 8;
        let more = (lines.len() > SHOWN).then(|| format!("… ({})", lines.len()));
        lines.iter().take(SHOWN).map(|line| self.place(*line)).chain(more).collect::<Vec<_>>().join(", ")
    }

    fn append(&mut self, name: &str, other: Self) {
        let above = self.rows.last().map_or(self.line, |(line, _)| *line);
        if other.rows.is_empty() {
            return;
        }
        let mut positions = Vec::new();
        for heading in other.headings {
            let position = self.position(&heading).unwrap_or(self.headings.len());
            self.headings.extend((position == self.headings.len()).then_some(heading));
            positions.push(position);
        }
        self.worksheets.push((above, name.to_owned()));
        self.currencies.extend(other.currencies);
        self.titles.extend(other.titles.iter().map(|line| above + line));
        for (line, values) in other.rows {
            let mut moved = vec![String::new(); self.headings.len()];
            positions.iter().zip(values).for_each(|(position, value)| moved[*position] = value);
            self.rows.push((above + line, moved));
        }
        for (_, values) in &mut self.rows {
            values.resize(self.headings.len(), String::new());
        }
    }
}
