//! The journal and the trial balance as plain tables, as the spreadsheet programs of the user's language read them.

use std::collections::BTreeMap;

use contracts::reservations::{JournalEntry, JournalPosting};
use domain::Percent;

use super::{Files, MESSAGES, account_title, booking_number, kind_title};
use crate::formula::harmless;
use render::decimal;

/// The headings of [`Files::cells`].
const ACCOUNT: [&str; 5] = ["account", "title", "number", "rate", "party"];
const IN_MEMORY: &str = "writing to memory cannot fail";

impl Files {
    /// The first line of the journal.
    pub fn csv_head(&self) -> Vec<u8> {
        self.head(&[&["date", "entry", "kind", "booking"], &ACCOUNT, &["debit", "credit", "currency"]])
    }

    /// One line for each posting.
    pub fn csv_rows(&mut self, entries: &[JournalEntry]) -> Vec<u8> {
        let mut writer = self.writer();
        let currency = self.books.currency;
        for entry in entries {
            let own = [
                entry.date.to_string(),
                entry.id(self.hotel.id),
                kind_title(self.locale, entry.kind()),
                booking_number(entry).unwrap_or_default(),
            ];
            for posting in &entry.postings {
                let account = self.account(posting);
                let size = self.amount(posting.amount.saturating_abs());
                let (debit, credit) = if posting.amount < 0 { ("", &*size) } else { (&*size, "") };
                let cells = own.iter().chain(&account.cells).map(String::as_str);
                writer.write_record(cells.chain([debit, credit, currency.code()])).expect(IN_MEMORY);
            }
        }
        writer.into_inner().unwrap_or_default()
    }

    /// The balances before the first day and after the last. Credits are negative.
    pub fn trial_balance(&mut self, opening: &[JournalPosting], closing: &[JournalPosting]) -> Vec<u8> {
        let mut rows = BTreeMap::<_, [i64; 2]>::new();
        for (column, balances) in [opening, closing].into_iter().enumerate() {
            for balance in balances {
                let sum = &mut rows.entry(self.account(balance).cells.clone()).or_default()[column];
                *sum = sum.wrapping_add(balance.amount);
            }
        }
        let mut writer = self.writer();
        for (cells, [opening, closing]) in rows {
            let amounts = [opening, closing.wrapping_sub(opening), closing].map(|amount| self.amount(amount));
            let row = cells.into_iter().chain(amounts).chain([self.books.currency.to_string()]);
            writer.write_record(row).expect(IN_MEMORY);
        }
        let head = self.head(&[&ACCOUNT, &["opening-balance", "change", "closing-balance", "currency"]]);
        [head, writer.into_inner().unwrap_or_default()].concat()
    }

    /// The cells that describe an account. Where the hotel uses DATEV, it has the same number as in its batches.
    pub(super) fn cells(&self, name: &str, rate: Option<Percent>, party: &str) -> [String; 5] {
        let settings = &self.hotel.accounting;
        let number = if self.hotel.uses_datev() {
            settings.datev_number(name, rate).0
        } else {
            settings.number(name, rate).unwrap_or_default()
        };
        [
            harmless(name),
            harmless(&account_title(self.locale, &self.hotel, name)),
            harmless(&number),
            rate.map(|rate| self.local(rate.to_f64().to_string())).unwrap_or_default(),
            harmless(party),
        ]
    }

    pub(super) fn head(&self, keys: &[&[&str]]) -> Vec<u8> {
        let mut writer = self.writer();
        let headings = keys.concat().into_iter().map(|key| MESSAGES.text(self.locale, key, &[]));
        writer.write_record(headings).expect(IN_MEMORY);
        // Without this mark, Excel reads the umlauts of the headings in another encoding.
        let mark = if self.has_decimal_comma() { "\u{feff}" } else { "" };
        [mark.into(), writer.into_inner().unwrap_or_default()].concat()
    }

    pub(super) fn line(&self, cells: &[String]) -> Vec<u8> {
        let mut writer = self.writer();
        writer.write_record(cells).expect(IN_MEMORY);
        writer.into_inner().unwrap_or_default()
    }

    fn writer(&self) -> csv::Writer<Vec<u8>> {
        let delimiter = if self.has_decimal_comma() { b';' } else { b',' };
        csv::WriterBuilder::new()
            .delimiter(delimiter)
            .terminator(csv::Terminator::CRLF)
            .from_writer(Vec::new())
    }

    pub(super) fn amount(&self, amount: i64) -> String {
        self.local(decimal(amount, self.digits))
    }

    pub(super) fn local(&self, number: String) -> String {
        if self.has_decimal_comma() { number.replace('.', ",") } else { number }
    }

    fn has_decimal_comma(&self) -> bool {
        language::decimal_separator(self.locale) == ','
    }
}
