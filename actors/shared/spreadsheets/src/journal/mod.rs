//! The journal as files for the accountant: CSV, beancount and DATEV. Each is written in parts, so that a long period needs little memory.

mod accounts;
mod beancount;
mod datev;
mod records;
mod table;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};

use contracts::reservations::{
    BookingNumber, BooksStatus, JournalEntry, JournalPosting, LedgerAccount, Nights,
};
use domain::{CompanyId, Currency, Date, Hotel, Percent};
use language::{Catalogue, Language, Locale};

pub use self::accounts::{account_title, accounts_of};
pub use self::datev::Batch;

static MESSAGES: LazyLock<Catalogue> =
    LazyLock::new(|| Catalogue::new(language::files!(staff, "../../locales/journal/", ".ftl")));

/// A [kind](JournalEntry::kind) of entries, for people.
pub fn kind_title(locale: Locale, kind: &str) -> String {
    MESSAGES.text(locale, &format!("kind-{}", kind.replace('_', "-")), &[])
}

/// Why a file cannot be written.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unfit {
    /// The period goes beyond the fiscal year that ends on this day.
    FiscalYears(Date),
    /// A DATEV batch would have too many rows.
    Rows,
    /// A DATEV batch names its days, so it needs one.
    NoClosedDay,
    Currency(Currency),
    /// An account number, and the most digits that DATEV takes.
    Number(String, u8),
    /// An archive would have more invoices than this.
    Invoices(u64),
}

impl Unfit {
    /// The reason, and the way out.
    pub fn words(&self, locale: Locale) -> String {
        let (key, values) = match self {
            Self::FiscalYears(last) => ("unfit-fiscal-years", vec![("last", last.to_string())]),
            Self::Rows => ("unfit-rows", vec![("max", Batch::ROWS_MAX.to_string())]),
            Self::NoClosedDay => ("unfit-no-closed-day", Vec::new()),
            Self::Currency(currency) => ("unfit-currency", vec![("currency", currency.to_string())]),
            Self::Number(number, digits) => {
                ("unfit-number", vec![("number", number.clone()), ("digits", digits.to_string())])
            }
            Self::Invoices(max) => ("unfit-invoices", vec![("max", max.to_string())]),
        };
        let values: Vec<_> = values.into_iter().map(|(name, value)| (name, value.into())).collect();
        MESSAGES.text(locale, key, &values)
    }
}

/// Writes the files of a period.
pub struct Files {
    /// The closed days of the period. If it has none, `to` is the day before `from`.
    pub days: Nights,
    pub books: BooksStatus,
    /// The debtor's number of each company.
    pub debtors: BTreeMap<CompanyId, u32>,
    hotel: Hotel,
    locale: Locale,
    /// The decimals of the currency.
    digits: u32,
    companies: BTreeMap<CompanyId, String>,
    /// Those that were written so far.
    accounts: BTreeMap<(LedgerAccount, Option<Percent>), Arc<Account>>,
}

/// An account at one rate, as each file has it.
struct Account {
    cells: [String; 5],
    name: String,
    beancount_name: String,
    datev: datev::Account,
}

impl Files {
    /// `companies` has their names.
    pub fn new(
        hotel: Hotel,
        books: BooksStatus,
        period: Nights,
        companies: BTreeMap<CompanyId, String>,
        locale: Locale,
    ) -> Self {
        let from = period.from.max(books.first_day).min(books.open_day);
        let to = period.to.min(books.open_day.plus_days(-1)).max(from.plus_days(-1));
        Self {
            days: Nights { from, to },
            books,
            debtors: BTreeMap::new(),
            hotel,
            locale: locale.among(&Language::STAFF),
            digits: crate::minor_digits(books.currency),
            companies,
            accounts: BTreeMap::new(),
        }
    }

    /// The name of a file, with the days that it has: `journal-2027-06-01-2027-06-30.csv`.
    pub fn name(&self, stem: &str, extension: &str) -> String {
        self.name_for(self.days, stem, extension)
    }

    /// The name of a file with other days than the journal's.
    pub fn name_for(&self, Nights { from, to }: Nights, stem: &str, extension: &str) -> String {
        let stem = crate::file_word(self.locale, stem);
        let test = if self.books.is_test { "test-" } else { "" };
        if to < from {
            format!("{test}{stem}-{}.{extension}", crate::file_word(self.locale, "empty"))
        } else {
            format!("{test}{stem}-{from}-{to}.{extension}")
        }
    }

    fn account(&mut self, posting: &JournalPosting) -> Arc<Account> {
        let key = (posting.account.clone(), posting.rate);
        if let Some(known) = self.accounts.get(&key) {
            return Arc::clone(known);
        }
        let name = posting.account_name();
        let party = match &posting.account {
            LedgerAccount::Company { company: id } => {
                self.companies.get(id).cloned().unwrap_or_else(|| id.to_string())
            }
            _ => String::new(),
        };
        let account = Arc::new(Account {
            cells: self.cells(&name, posting.rate, &party),
            beancount_name: beancount::account_name(&name),
            datev: datev::Account::new(&self.hotel, &name, posting.rate, &party),
            name,
        });
        self.accounts.insert(key, Arc::clone(&account));
        account
    }
}

fn booking_number(entry: &JournalEntry) -> Option<String> {
    entry.origin.reservation().map(|id| BookingNumber::from(id).to_string())
}
