//! Bank statements: CAMT.053, also several in a ZIP archive, or a bank's table.
//!
//! Invariant: a statement is read whole or not at all. Movements that the bank has not booked yet are left out.

mod camt;
mod table;
#[cfg(test)]
mod tests;

use contracts::reservations::{BANK_LINES_MAX, BANK_TEXT_CHARS_MAX, BankLine};
use domain::{Currency, Date, Hotel, written};
use group::work::Deadline;
use language::Locale;

use crate::file::{self, READERS};
use crate::values::{DecimalMark, Unread};
use crate::words::{one_line, words};
use crate::{LineError, Upload};

/// The largest file, in bytes. An entry of CAMT has about 1.5 kB.
pub const BYTES_MAX: usize = 16 << 20;
/// Shorter numbers are not compared with the end of an IBAN.
const ACCOUNT_DIGITS_MIN: usize = 5;

/// The hotel's account, to which a statement must belong.
struct OwnAccount {
    iban: String,
    currency: Currency,
    /// That of the errors.
    locale: Locale,
}

/// Reads a statement of the hotel's account in its turn, and charges the sender.
///
/// # Errors
/// If the hotel has no IBAN, or the file is of another account or currency, is too large, or has a line that cannot be read.
pub async fn read(bytes: Vec<u8>, hotel: &Hotel, upload: &mut Upload) -> Result<Vec<BankLine>, LineError> {
    let iban = hotel.invoicing.iban.as_deref().map(plain).unwrap_or_default();
    let own = OwnAccount { iban, currency: hotel.currency, locale: upload.locale };
    upload.parse(&READERS, move |deadline: &Deadline| own.read(&bytes, deadline)).await
}

impl OwnAccount {
    fn read(&self, bytes: &[u8], deadline: &Deadline) -> Result<Vec<BankLine>, LineError> {
        if self.iban.is_empty() {
            return Err(self.error(1, "statement-no-iban", ""));
        }
        let fault = |fault: file::Fault| self.error(1, fault.into(), "");
        if bytes.len() > BYTES_MAX {
            return Err(fault(file::Fault::TooLarge));
        }
        let documents = camt::documents(bytes, deadline).map_err(fault)?;
        let lines = if documents.is_empty() {
            table::read(&file::table(bytes, self.locale, deadline).map_err(fault)?.text, self, deadline)?
        } else {
            camt::read(&documents, self, deadline)?
        };
        if lines.len() > BANK_LINES_MAX {
            return Err(self.error(1, "statement-too-long", &BANK_LINES_MAX.to_string()));
        }
        Ok(lines)
    }

    /// Whether this is its IBAN, or the national number in it.
    fn is(&self, account: &str) -> bool {
        let account = plain(account);
        // Some banks append the currency.
        let number = account.trim_end_matches(self.currency.code()).trim_start_matches('0');
        number.len() >= ACCOUNT_DIGITS_MIN && self.iban.contains(number)
    }

    fn other_account(&self, line: u64, account: &str) -> LineError {
        let values = [("value", account), ("own", self.iban.as_str())];
        LineError::new(line, "", words(self.locale, "statement-other-account", &values))
    }

    fn require_currency(&self, line: u64, code: &str) -> Result<(), LineError> {
        let is_own = code.is_empty() || written::is_unit(code, self.currency);
        is_own.ok_or_else(|| self.error(line, "statement-other-currency", code))
    }

    /// An amount without a sign.
    fn amount(&self, line: u64, text: &str, mark: Option<DecimalMark>) -> Result<i64, LineError> {
        let amount = written::amount(text, Some(self.currency), mark);
        amount.and_then(|amount| amount.exact().ok_or(Unread::Invalid)).map_err(|why| match why {
            Unread::OtherCurrency => self.error(line, "statement-other-currency", text),
            Unread::Invalid | Unread::Ambiguous => self.error(line, "invalid-amount", text),
        })
    }

    fn error(&self, line: u64, key: &str, value: &str) -> LineError {
        let values = [("value", value), ("currency", self.currency.code())];
        LineError::new(line, "", words(self.locale, key, &values))
    }
}

fn plain(account: &str) -> String {
    account.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_ascii_uppercase()
}

fn bank_line(number: u64, date: Date, amount: i64, [name, text]: [&str; 2], is_return: bool) -> BankLine {
    let [name, text] = [name, text].map(|text| one_line(text).chars().take(BANK_TEXT_CHARS_MAX).collect());
    BankLine {
        number: u32::try_from(number).unwrap_or(u32::MAX),
        date,
        amount,
        name,
        text,
        is_return,
        correction: None,
    }
}
