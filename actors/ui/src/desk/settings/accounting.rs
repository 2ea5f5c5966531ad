//! The numbers of the hotel's accounts, and its details for DATEV.

use contracts::reservations::GetBalances;
use domain::{AccountNumber, Accounting, Date, Percent};
use input::{Input, List, Text};
use poem::Response;
use serde::Serialize;
use spreadsheets::journal::{account_title, accounts_of};

use super::Settings;
use crate::kit::form::Choice;
use crate::kit::{Form, PageError, template, text};
use crate::parts::hotel::Sheet;

/// The members of the form. Its `accounts` stand in for the stored `account_numbers`.
const MEMBERS: [&str; 6] =
    ["chart", "account_digits", "consultant_number", "client_number", "fiscal_year_month", "accounts"];

#[derive(Clone, Input)]
struct Numbers {
    #[input(flatten)]
    accounting: Accounting,
    #[input(List<Row, 0, { Accounting::NUMBERS_MAX }>, default)]
    accounts: Vec<Row>,
}

/// An account, with or without a number of its own.
#[derive(Clone, Input)]
struct Row {
    #[input(Text<1, 120>)]
    account: String,
    rate: Option<Percent>,
    #[input(Option<Text<1, 20>>)]
    number: Option<String>,
    #[input(default)]
    automatic: bool,
}

#[derive(Serialize)]
struct AccountingPage {
    sheet: Sheet,
    /// The title of each row, and the number that it has without one of its own.
    accounts: Vec<(String, String)>,
    has_datev: bool,
}

template!(AccountingPage, "desk/accounting.html");

pub(super) async fn edit(settings: Settings) -> Result<Response, PageError> {
    let hotel = &settings.stored.hotel;
    let locale = settings.context.locale;
    let request = GetBalances { hotel: hotel.id, date: Date(i32::MAX), ledger: None, after: None, limit: 1 };
    let balances = settings.context.client().call(&settings.desk.call, request).await?;
    let stored = &hotel.accounting;
    let mut listed = accounts_of(hotel, &balances.accounts);
    let own = |account: &str, rate: Option<Percent>| {
        stored.account_numbers.iter().find(|own| own.account == account && own.rate == rate)
    };
    // The form has a limit, and saving it must not lose a number.
    let mut room = Accounting::NUMBERS_MAX.saturating_sub(stored.account_numbers.len());
    listed.retain(|(account, rate)| {
        own(account, *rate).is_some() || room.checked_sub(1).inspect(|left| room = *left).is_some()
    });
    let mut accounts = Vec::new();
    let mut rows = Vec::new();
    for (account, rate) in listed {
        let mut title = account_title(locale, hotel, &account);
        if let Some(rate) = rate {
            title = format!("{title}, {}\u{a0}%", language::percentage(locale, rate.to_f64()));
        }
        let general = rate.and(own(&account, None)).map(|own| own.number.clone());
        accounts.push((title, general.unwrap_or_else(|| stored.standard_number(&account, rate))));
        let numbered = own(&account, rate);
        let number = numbered.map(|own| own.number.clone());
        let automatic = numbered.is_some_and(|own| own.is_automatic);
        rows.push(Row { account, rate, number, automatic });
    }
    let value = Numbers { accounting: stored.clone(), accounts: rows };
    let has_datev = hotel.uses_datev();
    let members: &[&str] = if has_datev { &MEMBERS } else { &["fiscal_year_month", "accounts"] };
    let mut form = Form::showing_only(&settings.context, value, members);
    let none = text!(locale, "settings-no-chart");
    form.offer(
        "/chart",
        [Choice::new("", none), Choice::new("skr03", "SKR 03"), Choice::new("skr04", "SKR 04")],
    );
    let months = (1..=12).map(|month| Choice::new(month, text!(locale, &format!("desk-month-{month}"))));
    form.offer("/fiscal_year_month", months);
    let saved = settings.editor().submit("accounting", form, |Numbers { accounting, accounts }, _, edit| {
        let numbered = |Row { account, rate, number, automatic }| {
            Some(AccountNumber { account, rate, number: number?, is_automatic: automatic })
        };
        let account_numbers = accounts.into_iter().filter_map(numbered).collect();
        edit.input.hotel.accounting = Accounting { account_numbers, ..accounting };
    });
    let outcome = saved.await?;
    settings.finish(outcome, "/accounting", None, |sheet| AccountingPage { sheet, accounts, has_datev })
}
