//! Keeps spreadsheet programs from running texts as formulas. Guests and channels choose their own names.
//!
//! Quoting is not enough: a program that expects semicolons splits `"a;=1+1"` too. So an apostrophe is put wherever a cell could
//! begin with a formula, and the import removes it again.

/// Where some program begins a new cell.
const SEPARATORS: [char; 6] = [',', ';', '\t', '|', '\r', '\n'];

/// The text for a CSV file.
pub(crate) fn harmless(text: &str) -> String {
    text.split_inclusive(SEPARATORS)
        .flat_map(|cell| [if is_formula(cell) { "'" } else { "" }, cell])
        .collect()
}

/// The opposite of [`harmless`].
pub(crate) fn restored(text: &str) -> String {
    let cells = text.split_inclusive(SEPARATORS);
    cells.map(|cell| cell.strip_prefix('\'').filter(|rest| is_formula(rest)).unwrap_or(cell)).collect()
}

/// Programs skip spaces and quotes. Apostrophes count too, so that a text which has one is restored with it.
fn is_formula(cell: &str) -> bool {
    let start =
        cell.trim_start_matches(|letter: char| letter.is_whitespace() || matches!(letter, '"' | '\''));
    start.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_cell_begins_with_a_formula_whatever_the_separator() {
        for (text, written) in [
            ("=1+1", "'=1+1"),
            ("a;=1+1", "a;'=1+1"),
            ("a, @b\t-c\n+d", "a,' @b\t'-c\n'+d"),
            ("a;\"=1+1", "a;'\"=1+1"),
            ("'=1", "''=1"),
            ("'t Hooft, Anne-Marie", "'t Hooft, Anne-Marie"),
            ("ann+1@inn.example", "ann+1@inn.example"),
        ] {
            assert_eq!(harmless(text), written);
            assert_eq!(restored(written), text);
        }
    }
}
