//! The journal in the syntax of beancount. Its directives can be in any order, so the accounts are opened at the end of the file.

use std::collections::BTreeMap;
use std::fmt::Write;

use contracts::reservations::{JournalEntry, JournalPosting};

use super::{Files, booking_number};
use render::decimal;

impl Files {
    /// The options, and one transaction with the balances before the first day.
    pub fn beancount_head(&mut self, opening: &[JournalPosting]) -> String {
        let title = quoted(&self.hotel.name);
        let currency = self.books.currency;
        let mut text = format!("option \"title\" {title}\noption \"operating_currency\" \"{currency}\"\n");
        if !opening.is_empty() {
            let _ = writeln!(text, "\n{} * \"balances brought forward\"", self.days.from.plus_days(-1));
            self.write_postings(&mut text, opening);
        }
        text
    }

    /// One transaction for each entry.
    pub fn beancount_entries(&mut self, entries: &[JournalEntry]) -> String {
        let mut text = String::new();
        for entry in entries {
            let id = entry.id(self.hotel.id);
            let _ = writeln!(text, "\n{} * \"{}\"\n  id: \"{id}\"", entry.date, entry.kind());
            if let Some((reservation, number)) = entry.origin.reservation().zip(booking_number(entry)) {
                let _ = writeln!(text, "  reservation_id: \"{reservation}\"\n  booking_number: \"{number}\"");
            }
            self.write_postings(&mut text, &entry.postings);
        }
        text
    }

    /// Opens each account, and asserts its exact balance after the last day.
    pub fn beancount_end(&mut self, closing: &[JournalPosting]) -> String {
        let mut sums = BTreeMap::<String, i64>::new();
        for balance in closing {
            let sum = sums.entry(self.account(balance).beancount_name.clone()).or_default();
            *sum = sum.wrapping_add(balance.amount);
        }
        let names: BTreeMap<_, _> =
            self.accounts.values().map(|one| (&one.beancount_name, &one.name)).collect();
        // An assertion is checked at the start of its day.
        let before = self.days.from.plus_days(-1);
        let after = self.days.to.plus_days(1);
        let mut text = String::new();
        let currency = self.books.currency;
        for (account, name) in names {
            let balance = decimal(sums.get(account).copied().unwrap_or(0), self.digits);
            let _ = writeln!(text, "\n{before} open {account} {currency}\n  name: {}", quoted(name));
            let _ = writeln!(text, "{after} balance {account} {balance} ~ 0 {currency}");
        }
        text
    }

    fn write_postings(&mut self, text: &mut String, postings: &[JournalPosting]) {
        for posting in postings {
            let account = self.account(posting);
            let amount = decimal(posting.amount, self.digits);
            let _ = writeln!(text, "  {} {amount} {}", account.beancount_name, self.books.currency);
        }
    }
}

/// `Income:Revenue:Rooms` for `revenue:rooms`.
pub(super) fn account_name(name: &str) -> String {
    let root = match name.split(':').next().unwrap_or_default() {
        "revenue" => "Income",
        "tax" | "commission" | "deposits" | "liabilities" => "Liabilities",
        "rounding" | "paid_outs" | "cash_differences" | "write_offs" => "Expenses",
        "opening" | "retained_earnings" => "Equity",
        _ => "Assets",
    };
    name.splitn(3, ':').fold(root.to_owned(), |all, part| format!("{all}:{}", component(part)))
}

/// A component begins with a capital or a digit, and has only letters, digits and hyphens. Other characters become their code points.
fn component(part: &str) -> String {
    // No name has two hyphens in a row, so this one is no other account's.
    let mut text =
        if part.starts_with(|first: char| first.is_ascii_alphanumeric()) { "" } else { "X--" }.to_owned();
    for letter in part.chars() {
        match letter {
            _ if text.is_empty() => text.push(letter.to_ascii_uppercase()),
            '-' | '_' | '.' => text.push('-'),
            // Ranges with letters only. `char::is_alphabetic` also takes marks and numerals, which beancount refuses.
            '0'..='9'
            | 'A'..='Z'
            | 'a'..='z'
            | 'ß'..='ö'
            | 'ø'..='ſ'
            | 'ά'..='ώ'
            | 'а'..='џ'
            | 'ぁ'..='ゖ'
            | 'ァ'..='ヺ'
            | 'ー'
            | '一'..='龥'
            | '가'..='힣' => text.push(letter),
            _ => text.push_str(&format!("U{:04X}", u32::from(letter))),
        }
    }
    text
}

fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}
