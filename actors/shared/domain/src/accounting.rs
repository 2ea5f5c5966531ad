//! A hotel's numbers for the accounts of its journal, and its details for DATEV.

use input::{Input, Int, List, Text};
use serde::{Deserialize, Serialize};

use crate::{Date, Percent};

/// The usual numbers in SKR 03 and SKR 04, by account and rate of VAT in percent. A name that ends with a colon stands for all that
/// begin with it. The first match counts.
const STANDARD: [(&str, Option<u16>, [u32; 2]); 29] = [
    ("revenue:", Some(7), [8300, 4300]),
    ("revenue:", Some(19), [8400, 4400]),
    ("revenue:", None, [8000, 4000]),
    ("tax:vat:7", None, [1771, 3801]),
    ("tax:vat:19", None, [1776, 3806]),
    ("tax:vat:", None, [1770, 3800]),
    ("tax:", None, [1736, 3700]),
    ("deposits", Some(7), [1711, 3260]),
    ("deposits", Some(19), [1718, 3272]),
    ("deposits", None, [1710, 3250]),
    // DATEV takes no postings to 1400 and 1200, which sum up the accounts of single debtors.
    ("guests", None, [1410, 1210]),
    ("companies", None, [1411, 1211]),
    ("commission", None, [1792, 3630]),
    ("cash", None, [1000, 1600]),
    ("transfers", None, [1363, 1463]),
    ("cash_in_transit", None, [1360, 1460]),
    ("terminal", None, [1361, 1461]),
    ("card_clearing", None, [1362, 1462]),
    ("clearing:", None, [1365, 1465]),
    ("moved_credit", None, [1366, 1466]),
    ("disputes", None, [1500, 1300]),
    ("liabilities:vouchers", None, [1796, 3786]),
    ("liabilities:tips", None, [1590, 1370]),
    ("paid_outs", None, [4980, 6850]),
    ("cash_differences", None, [4900, 6300]),
    ("write_offs:bad_debt", None, [2400, 6930]),
    ("write_offs:bank_fee", None, [4970, 6855]),
    ("opening", None, [9000, 9000]),
    ("retained_earnings", None, [860, 2970]),
];

/// Other operating expenses: the numbers of any further account, such as `rounding`.
const OTHER: [u32; 2] = [4900, 6300];

/// The settings of the files for the accountant. They change no entry.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct Accounting {
    /// The chart whose usual numbers the accounts without one of their own have. Absent: they have none, except in DATEV batches and
    /// in the CSV files of German hotels, which then use SKR 03. With a chart, a hotel outside Germany is offered DATEV too.
    pub chart: Option<ChartOfAccounts>,
    /// The hotel's own numbers.
    #[input(List<AccountNumber, 0, { Accounting::NUMBERS_MAX }>, default)]
    pub account_numbers: Vec<AccountNumber>,
    /// The number of the tax adviser at DATEV (Beraternummer).
    #[input(Int<1_001, 9_999_999>, default = 1_001)]
    pub consultant_number: u32,
    /// The number of the hotel at the tax adviser (Mandantennummer).
    #[input(Int<1, 99_999>, default = 1)]
    pub client_number: u32,
    /// The month with which the fiscal year begins; 1 is January.
    #[input(Int<1, 12>, default = 1)]
    pub fiscal_year_month: u8,
    /// The length of the numbers of general ledger accounts at DATEV (Sachkontenlänge).
    #[input(Int<4, 8>, default = 4)]
    pub account_digits: u8,
}

/// A standard chart of accounts of DATEV.
///
/// Stored: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Input)]
pub enum ChartOfAccounts {
    #[input(name = "skr03")]
    Skr03,
    #[input(name = "skr04")]
    Skr04,
}

/// The number of an account of the journal.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Input)]
pub struct AccountNumber {
    /// Its name in the journal, such as `revenue:rooms`.
    #[input(Text<1, 120>)]
    pub account: String,
    /// Only for the postings with this rate. Absent: for those whose rate has no number of its own.
    #[input(name = "tax_percent")]
    pub rate: Option<Percent>,
    /// DATEV takes only digits.
    #[input(Text<1, 20>)]
    pub number: String,
    /// Whether DATEV would add VAT to its postings (Automatikkonto). The usual ones of the chart are known without this.
    #[input(name = "automatic", sparse)]
    pub is_automatic: bool,
}

/// How DATEV treats the VAT of a posting.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DatevVat {
    /// It calculates none on this account.
    None,
    /// It takes the VAT out of the gross amount, and reports both in the VAT return (Automatikkonto).
    Automatic,
    /// The account is automatic, but the posting has another rate or none. So the calculation must be turned off.
    Suppressed,
}

impl Default for Accounting {
    fn default() -> Self {
        Self::blank()
    }
}

impl Accounting {
    pub const NUMBERS_MAX: usize = 300;

    /// The number of an account in the journal, if it has one.
    pub fn number(&self, account: &str, rate: Option<Percent>) -> Option<String> {
        let own = self.own(account, rate).map(|own| own.number.clone());
        own.or_else(|| self.chart.map(|_| self.standard_number(account, rate)))
    }

    /// The number of an account in DATEV batches, and the treatment of VAT at this rate.
    pub fn datev_number(&self, account: &str, rate: Option<Percent>) -> (String, DatevVat) {
        let own = self.own(account, rate);
        let number = own.map_or_else(|| self.standard_number(account, rate), |own| own.number.clone());
        let in_chart = number.parse::<u64>().unwrap_or(0) / self.scale();
        // Revenue, deposits and bad debts.
        let basis_points = match (self.is_skr04(), in_chart) {
            (false, 8300..=8314 | 1711 | 2401) | (true, 4300..=4314 | 3260 | 6931) => Some(700),
            (false, 8315..=8319 | 8400..=8410 | 1718 | 2406)
            | (true, 4315..=4319 | 4400..=4410 | 3272 | 6936) => Some(1_900),
            _ => None,
        };
        let vat = match basis_points.map(Percent::from_basis_points) {
            None if !own.is_some_and(|own| own.is_automatic) => DatevVat::None,
            known if rate.is_some() && (known.is_none() || known == rate) => DatevVat::Automatic,
            _ => DatevVat::Suppressed,
        };
        (number, vat)
    }

    /// The number of a debtor in DATEV batches, where it has one digit more than a general ledger account. Zeros fill it up.
    pub fn datev_debtor(&self, number: u32) -> String {
        format!("{number:0<digits$}", digits = usize::from(self.account_digits) + 1)
    }

    /// The first day of the fiscal year that has a date.
    pub fn fiscal_year_start(&self, date: Date) -> Date {
        let date = date.civil();
        let month = self.fiscal_year_month.clamp(1, 12) as i8;
        let year = date.year() - i16::from(date.month() < month);
        jiff::civil::Date::new(year, month, 1).unwrap_or(date).into()
    }

    /// The usual number of an account, in the length of the hotel's numbers.
    pub fn standard_number(&self, account: &str, rate: Option<Percent>) -> String {
        let entry = STANDARD.iter().find(|(name, percent, _)| {
            (if name.ends_with(':') { account.starts_with(name) } else { account == *name })
                && percent.is_none_or(|percent| rate == Some(Percent::from_basis_points(percent * 100)))
        });
        let numbers = entry.map_or(OTHER, |(.., numbers)| *numbers);
        (u64::from(numbers[usize::from(self.is_skr04())]) * self.scale()).to_string()
    }

    pub fn is_skr04(&self) -> bool {
        self.chart == Some(ChartOfAccounts::Skr04)
    }

    fn own(&self, account: &str, rate: Option<Percent>) -> Option<&AccountNumber> {
        let with = |rate| self.account_numbers.iter().find(|own| own.account == account && own.rate == rate);
        with(rate).or_else(|| with(None))
    }

    /// Longer numbers are those of the chart with zeros after them.
    fn scale(&self) -> u64 {
        10_u64.pow(u32::from(self.account_digits.clamp(4, 8)) - 4)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_account_has_the_number_for_its_rate_or_its_own_or_that_of_the_chart() {
        let percent = |percent: u16| Some(Percent::from_basis_points(percent * 100));
        let own = |rate, number: &str, is_automatic| AccountNumber {
            account: "revenue:meals".to_owned(),
            rate,
            number: number.to_owned(),
            is_automatic,
        };
        let settings = Accounting {
            chart: Some(ChartOfAccounts::Skr04),
            account_numbers: vec![own(None, "40010", true), own(percent(19), "44010", false)],
            account_digits: 5,
            ..Accounting::default()
        };
        for (account, rate, number, vat) in [
            ("revenue:meals", percent(19), "44010", DatevVat::Automatic),
            ("revenue:meals", percent(7), "40010", DatevVat::Automatic),
            ("revenue:meals", None, "40010", DatevVat::Suppressed),
            ("revenue:rooms", percent(7), "43000", DatevVat::Automatic),
            ("deposits", percent(19), "32720", DatevVat::Automatic),
            ("revenue:rooms", None, "40000", DatevVat::None),
            ("tax:vat:7", percent(7), "38010", DatevVat::None),
            ("tax:vat:7.7", None, "38000", DatevVat::None),
            ("cash_in_transit", None, "14600", DatevVat::None),
            ("write_offs:bad_debt", percent(7), "69300", DatevVat::None),
        ] {
            assert_eq!(settings.datev_number(account, rate), (number.to_owned(), vat), "{account}");
            assert_eq!(settings.number(account, rate).as_deref(), Some(number));
        }
        assert_eq!(Accounting::default().number("cash", None), None);
        assert_eq!(Accounting::default().datev_number("cash", None), ("1000".to_owned(), DatevVat::None));
        assert_eq!([10_001, 123_456].map(|number| settings.datev_debtor(number)), ["100010", "123456"]);
    }
}
