//! The two forms of a list's CSV file.

use language::Locale;

use crate::report::word;
use crate::sheet;
use render::decimal;

/// With a locale, the file is for a spreadsheet program in that language: it has a byte order mark, and semicolons if the language has a
/// decimal comma. Without one it is for a script, and has the names of the REST API.
#[derive(Clone, Copy)]
pub(crate) struct Dialect(pub Option<Locale>);

impl Dialect {
    /// The beginning of the file.
    pub fn headings(self, keys: &[&str]) -> String {
        let headings = keys.iter().map(|key| self.word(key)).collect();
        self.0.map_or("", |_| "\u{feff}").to_owned() + &self.rows(std::iter::once(headings))
    }

    pub fn rows(self, rows: impl Iterator<Item = Vec<String>>) -> String {
        sheet::write_with(if self.has_comma() { b';' } else { b',' }, rows)
    }

    /// A heading or a keyword.
    pub fn word(self, key: &str) -> String {
        self.0.map_or_else(|| key.to_owned(), |reader| word(reader, &format!("list-{key}")))
    }

    /// The beginning of the file's name.
    pub fn file_word(self, english: &str) -> String {
        crate::file_word(self.0.unwrap_or(Locale::DEFAULT), english)
    }

    pub fn amount(self, amount: i64, digits: u32) -> String {
        decimal(amount, digits).replace('.', if self.has_comma() { "," } else { "." })
    }

    fn has_comma(self) -> bool {
        self.0.is_some_and(|reader| language::decimal_separator(reader) == ',')
    }
}
