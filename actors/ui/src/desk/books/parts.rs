//! The parts that the pages of the books share: rows with a debit or a credit.

use contracts::reservations::{BooksStatus, JournalPosting, LedgerAccount};
use domain::{Hotel, Money};
use serde::Serialize;
use spreadsheets::journal::account_title;

use crate::kit::{Locale, text};

/// A posting or a balance.
#[derive(Serialize)]
pub(super) struct AmountRow {
    /// The number of its account.
    pub number: Option<String>,
    pub name: String,
    pub href: Option<String>,
    pub debit: Option<Money>,
    pub credit: Option<Money>,
}

/// Words the rows of a hotel's books.
#[derive(Clone, Copy)]
pub(super) struct Rows<'a> {
    pub locale: Locale,
    pub hotel: &'a Hotel,
    pub books: BooksStatus,
}

impl Rows<'_> {
    pub fn money(self, amount: i64) -> Money {
        Money::new(amount, self.books.currency)
    }

    /// Debits are positive.
    pub fn named(self, name: String, href: Option<String>, amount: i64) -> AmountRow {
        let shown = Some(self.money(amount.saturating_abs()));
        let (debit, credit) = if amount < 0 { (None, shown) } else { (shown, None) };
        AmountRow { number: None, name, href, debit, credit }
    }

    /// With the title and the number that its account has in the files for the accountant.
    pub fn of_account(self, posting: &JournalPosting) -> AmountRow {
        let account = posting.account_name();
        let mut name = account_title(self.locale, self.hotel, &account);
        // The title of a VAT has its rate already.
        if let Some(rate) = posting.rate.filter(|_| !account.starts_with("tax:vat:")) {
            let percent = language::percentage(self.locale, rate.to_f64());
            name = if matches!(posting.account, LedgerAccount::Tax { .. }) {
                format!("{name} {percent}\u{a0}%")
            } else {
                text!(self.locale, "desk-books-with-vat", account = name, percent = percent)
            };
        }
        let number = self.hotel.accounting.number(&account, posting.rate);
        AmountRow { number, ..self.named(name, None, posting.amount) }
    }
}

/// The name of the company, the agent or the portal of an account.
pub(super) fn party(account: &LedgerAccount, companies: &[(domain::CompanyId, String)]) -> Option<String> {
    let LedgerAccount::Company { company: id } = account else { return None };
    let known = companies.iter().find(|(known, _)| known == id);
    Some(known.map_or_else(|| id.to_string(), |(_, name)| name.clone()))
}
