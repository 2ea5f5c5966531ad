//! A bank's table. `vocabulary.txt` has the headings, with the kind `bank`.

use contracts::reservations::{BANK_LINES_MAX, BankLine};
use domain::Date;
use group::work::Deadline;

use super::{OwnAccount, bank_line, plain};
use crate::sheet::Shape;
use crate::values::{DateOrder, DecimalMark, date_in};
use crate::vocabulary::{self, meaning};
use crate::{LineError, Row, Sheet, worksheets};

const SHAPE: Shape =
    Shape { known_min: 2, rows_max: BANK_LINES_MAX, is_known: |heading| column(heading).is_some() };

/// The column that a heading means, with its rank: the lowest is the best. It can end with a remark, as in `Amount (EUR)`.
fn column(heading: &str) -> Option<(&'static str, usize)> {
    let without_remark = heading.split(['(', '[']).next().unwrap_or(heading);
    let without_unit = heading.rsplit_once(' ').filter(|(_, unit)| domain::written::is_any_unit(unit));
    let names = [heading, without_remark]
        .into_iter()
        .chain(without_unit.map(|(name, _)| name.trim_end_matches(" in")));
    // Rabobank numbers the parts of its text.
    let names = names.map(|name| name.trim_end_matches(|letter: char| letter.is_ascii_digit()));
    names.flat_map(|name| vocabulary::meanings("bank", name)).copied().next()
}

/// The rows of a sheet by their columns.
struct Table {
    sheet: Sheet,
    /// The meaning and the position of each known heading, the best first.
    columns: Vec<(&'static str, usize)>,
}

pub(super) fn read(text: &str, own: &OwnAccount, deadline: &Deadline) -> Result<Vec<BankLine>, LineError> {
    let sheet = worksheets::stacked(text, SHAPE, own.locale, deadline)?;
    let known = sheet.headings.iter().enumerate().filter_map(|(at, heading)| Some((column(heading)?, at)));
    let mut known: Vec<_> = known.collect();
    known.sort_by_key(|((_, rank), at)| (*rank, *at));
    let table = Table { columns: known.into_iter().map(|((name, _), at)| (name, at)).collect(), sheet };
    let has = |name: &str| table.positions(name).next().is_some();
    if !has("date") || !(has("amount") || has("credit")) || !(has("text") || has("name")) {
        return Err(own.error(table.sheet.line, "statement-columns", ""));
    }
    table.check_head(text, own)?;
    let order = table.date_order();
    let (mut lines, mut other_account) = (Vec::new(), None);
    for row in &table.sheet.rows {
        let account = table.cell(row, "account");
        if account.contains(|letter: char| letter.is_ascii_digit()) && !own.is(account) {
            other_account.get_or_insert_with(|| own.other_account(row.0, account));
        } else {
            lines.extend(table.line(row, order, own)?);
        }
    }
    // One file can have several accounts. Rows beyond the limit were not read.
    match other_account {
        Some(error) if lines.is_empty() => Err(error),
        _ if table.sheet.rows.len() > BANK_LINES_MAX => {
            Err(own.error(1, "statement-too-long", &BANK_LINES_MAX.to_string()))
        }
        _ => Ok(lines),
    }
}

impl Table {
    fn positions(&self, name: &str) -> impl Iterator<Item = usize> {
        self.columns.iter().filter(move |(own, _)| *own == name).map(|(_, at)| *at)
    }

    fn cells<'a>(&self, (_, values): &'a Row, name: &str) -> impl Iterator<Item = &'a str> {
        self.positions(name)
            .filter_map(|at| values.get(at))
            .map(String::as_str)
            .filter(|text| !text.is_empty())
    }

    fn cell<'a>(&self, row: &'a Row, name: &str) -> &'a str {
        self.cells(row, name).next().unwrap_or_default()
    }

    /// Some banks name the account above the headings, and the currency in the heading of the amount.
    fn check_head(&self, text: &str, own: &OwnAccount) -> Result<(), LineError> {
        let titles = text.lines().take(self.sheet.line as usize - 1);
        let is_iban = |cell: &String| {
            let bytes = cell.as_bytes();
            (15..=34).contains(&bytes.len())
                && bytes[..2].iter().all(u8::is_ascii_alphabetic)
                && bytes[2..4].iter().chain(&bytes[bytes.len() - 3..]).all(u8::is_ascii_digit)
        };
        let ibans: Vec<_> = titles
            .flat_map(|line| line.split([';', ',', '\t', ':', '/', '|']))
            .map(plain)
            .filter(is_iban)
            .collect();
        if let Some(other) = ibans.first().filter(|_| !ibans.iter().any(|iban| own.is(iban))) {
            return Err(own.other_account(1, other));
        }
        let headings = ["amount", "credit"].into_iter().flat_map(|name| self.positions(name));
        let units = headings.flat_map(|at| self.sheet.headings[at].split([' ', '(', ')', '[', ']']).skip(1));
        let mut units =
            units.filter(|unit| *unit == unit.to_uppercase() && domain::written::is_any_unit(unit));
        units.try_for_each(|unit| own.require_currency(self.sheet.line, unit))
    }

    /// The order in which most dates can be read, and in which they are the closest together. Countries with IBANs write the day first.
    fn date_order(&self) -> DateOrder {
        let doubt = |order: &DateOrder| {
            let dates = self.sheet.rows.iter().filter_map(|row| date_in(self.cell(row, "date"), *order));
            let days: Vec<i32> = dates.map(|date: Date| date.0).collect();
            let span = days.iter().max().zip(days.iter().min()).map(|(last, first)| last - first);
            (std::cmp::Reverse(days.len()), span)
        };
        let is_dotted = self.sheet.rows.iter().any(|row| self.cell(row, "date").matches('.').count() >= 2);
        if is_dotted {
            DateOrder::DayFirst
        } else {
            std::cmp::min_by_key(DateOrder::DayFirst, DateOrder::MonthFirst, doubt)
        }
    }

    /// `None` for a balance, a total, or a movement that is not booked.
    fn line(&self, row: &Row, order: DateOrder, own: &OwnAccount) -> Result<Option<BankLine>, LineError> {
        let (number, cell) = (row.0, |name: &str| self.cell(row, name));
        let says = |text: &str, wanted: &str| meaning("movement", text) == Some(wanted);
        let joined = |name: &str| self.cells(row, name).collect::<Vec<_>>().join(" ");
        let (name, text, written) = (cell("name"), joined("text"), cell("date"));
        let is_pending = self.cells(row, "status").chain([written]).any(|text| says(text, "pending"));
        let has_amount = ["amount", "credit", "debit"].iter().any(|name| !cell(name).is_empty());
        // A guest's reference can be `Saldo` too, so a row with a date is always a line.
        let is_balance = row.1.iter().any(|text| says(text, "balance"));
        let is_filler = written.is_empty() && (!has_amount || (name.is_empty() && text.is_empty()));
        let date = match date_in(written, order) {
            _ if is_pending => return Ok(None),
            None if is_balance || is_filler => return Ok(None),
            date => date.ok_or_else(|| own.error(number, "invalid-date", written))?,
        };
        has_amount.ok_or_else(|| own.error(number, "invalid-amount", ""))?;
        own.require_currency(number, cell("currency"))?;
        let signed = |text: &str| -> Result<i64, LineError> {
            // `12,-` has no cents, and `12,00-` is a debit.
            let text = text.trim_end_matches(",-").trim_end_matches(".-");
            let is_negative = text.contains(['-', '−', '(']);
            let digits = text.replace(['-', '−', '+', '(', ')'], "");
            // No bank writes more decimals than the currency has, so `1.200` has none.
            let mark = if digits.contains('.') { DecimalMark::Comma } else { DecimalMark::Point };
            let mark = (crate::minor_digits(own.currency) < 3).then_some(mark);
            let amount = if digits.trim().is_empty() { 0 } else { own.amount(number, &digits, mark)? };
            Ok(if is_negative { -amount } else { amount })
        };
        let amount = match cell("amount") {
            "" => signed(cell("credit"))? - signed(cell("debit"))?.abs(),
            amount if self.cells(row, "direction").any(|text| says(text, "debit")) => -signed(amount)?.abs(),
            amount => signed(amount)?,
        };
        let words = vocabulary::split(&format!("{text} {}", joined("kind")));
        let is_return = !cell("return").is_empty() || words.iter().any(|word| says(word, "return"));
        Ok(Some(bank_line(number, date, amount, [name, &text], is_return)))
    }
}
