//! Output that commands share: JSON and tables.

use std::io::{ErrorKind, Write};

use clap::builder::styling::{AnsiColor, Styles};
use console::{Color, Style, Term};
use serde::Serialize;

/// The colours of `--help`.
pub const HELP: Styles = Styles::styled()
    .header(AnsiColor::Green.on_default().bold())
    .usage(AnsiColor::Green.on_default().bold())
    .literal(AnsiColor::Cyan.on_default());

/// States that tables colour on a terminal, with the spaces around their cell.
const STATES: [(&str, Color); 9] = [
    (" up ", Color::Green),
    (" healthy ", Color::Green),
    (" draining ", Color::Yellow),
    (" drained ", Color::Yellow),
    (" degraded ", Color::Yellow),
    (" unavailable in part ", Color::Red),
    (" DOWN ", Color::Red),
    (" NO LEADER ", Color::Red),
    (" QUARANTINED ", Color::Red),
];

/// Prints `text` as it is.
///
/// # Errors
/// When standard output fails. A reader that stops early, such as `head` or a pager, is no error.
pub fn print(text: impl AsRef<[u8]>) -> anyhow::Result<()> {
    match std::io::stdout().write_all(text.as_ref()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.into()),
        Ok(()) | Err(_) => Ok(()),
    }
}

/// Prints `value` as JSON.
///
/// # Errors
/// As [`print()`].
pub fn print_json<T: Serialize>(value: &T) -> anyhow::Result<()> {
    print(serde_json::to_string_pretty(value)? + "\n")
}

/// Prints `value` with `--json`, and otherwise `text`.
///
/// # Errors
/// As [`print()`].
pub fn print_either<T: Serialize>(json: bool, value: &T, text: &str) -> anyhow::Result<()> {
    if json { print_json(value) } else { print(format!("{text}\n")) }
}

/// Prints a table.
///
/// # Errors
/// As [`print()`].
pub fn print_table(head: &[&str], rows: Vec<Vec<String>>) -> anyhow::Result<()> {
    print(table(head, rows) + "\n")
}

/// Formats a table. On a terminal that is too narrow, long texts are wrapped, and the last columns are left out.
pub fn table(head: &[&str], mut rows: Vec<Vec<String>>) -> String {
    let mut table = comfy_table::Table::new();
    // One line for each row, without separators.
    table
        .load_style(comfy_table::presets::UTF8_HORIZONTAL_ONLY.row_separator(comfy_table::LineStyle::none()));
    let mut shown = head;
    let mut left_out = &head[..0];
    let terminal = Term::stdout();
    if terminal.is_term() {
        let width = terminal.size().1;
        (shown, left_out) = head.split_at(fitting(head, &rows, width.into()));
        rows.iter_mut().for_each(|row| row.truncate(shown.len()));
        table.set_content_arrangement(comfy_table::ContentArrangement::Dynamic).set_width(width);
    }
    table.set_header(shown.to_vec()).add_rows(rows);
    match left_out {
        [] => table.to_string(),
        columns => format!("{table}\nA wider terminal shows more: {}.", columns.join(", ")),
    }
}

/// The number of columns that fit into a width, at least one.
fn fitting(head: &[&str], rows: &[Vec<String>], width: usize) -> usize {
    /// Texts are wrapped from this width on.
    const TEXT: usize = 24;
    let least = |cell: &str| match console::measure_text_width(cell) {
        long if long > TEXT && cell.contains(' ') => TEXT,
        width => width,
    };
    let mut left = width;
    let fits = |(column, name): &(usize, &&str)| {
        let cells = rows.iter().filter_map(|row| row.get(*column)).map(|cell| least(cell));
        // With the spaces between columns.
        let needed = cells.max().unwrap_or_default().max(name.len()) + 3;
        left.checked_sub(needed).map(|rest| left = rest).is_some()
    };
    head.iter().enumerate().take_while(fits).count().max(1)
}

/// Colours the states of nodes and groups, if the output is a terminal that shows colours.
pub fn with_colours(text: &str) -> String {
    STATES.iter().fold(text.to_owned(), |text, (state, colour)| {
        text.replace(state, &Style::new().fg(*colour).apply_to(state).to_string())
    })
}

#[cfg(test)]
mod tests {
    use super::fitting;

    #[test]
    fn narrow_terminals_show_the_first_columns_and_wrap_texts() {
        let head = ["node", "state", "reason"];
        let rows = [vec!["n1".to_owned(), "up".to_owned(), "moved by an operator, to make room".to_owned()]];
        for (width, columns) in [(0, 1), (14, 1), (15, 2), (41, 2), (42, 3), (200, 3)] {
            assert_eq!(fitting(&head, &rows, width), columns, "{width}");
        }
    }
}
