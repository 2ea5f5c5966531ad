//! The accounts of a hotel, and their titles.

use std::collections::BTreeSet;

use contracts::reservations::{JournalPosting, LedgerAccount, RevenueKind, WriteOffKind};
use domain::{Hotel, Percent, PricePart, TaxKey, TaxKind, TaxRule, TouristTax};
use language::Locale;

use super::MESSAGES;

/// The accounts that do not depend on a hotel's settings.
const COMMON: [LedgerAccount; 18] = [
    LedgerAccount::Revenue { kind: RevenueKind::Other },
    LedgerAccount::Revenue { kind: RevenueKind::Fees },
    LedgerAccount::Deposits,
    LedgerAccount::Guests,
    LedgerAccount::Commission,
    LedgerAccount::Cash,
    LedgerAccount::Terminal,
    LedgerAccount::Bank,
    LedgerAccount::CardClearing,
    LedgerAccount::Disputes,
    LedgerAccount::Rounding,
    LedgerAccount::Opening,
    LedgerAccount::PaidOuts,
    LedgerAccount::CashInTransit,
    LedgerAccount::CashDifferences,
    LedgerAccount::WriteOff { kind: WriteOffKind::BadDebt },
    LedgerAccount::WriteOff { kind: WriteOffKind::BankFee },
    LedgerAccount::WriteOff { kind: WriteOffKind::Rounding },
];

/// An account for people, by its [name](JournalPosting::account_name).
pub fn account_title(locale: Locale, hotel: &Hotel, account: &str) -> String {
    let mut parts = account.splitn(3, ':');
    let key = parts.by_ref().take(2).collect::<Vec<_>>().join("-").replace('_', "-");
    let last = parts.next().unwrap_or_default();
    let name = if key == "tax-vat" {
        format!("{} %", last.replace('.', &language::decimal_separator(locale).to_string()))
    } else if key == "clearing-method" {
        let method = hotel.payment_methods.iter().find(|method| method.id == last);
        method.map_or_else(|| last.to_owned(), |method| method.name.clone())
    } else {
        let taxes = hotel.taxes.iter().map(|tax| (TaxKey::new(tax.kind, &tax.id, &tax.name).id, &tax.name));
        let tourist = hotel.tourist_taxes.iter().map(|tax| (tourist_key(tax).id, &tax.name));
        let articles = hotel.articles.iter().map(|article| (article.id.to_string(), &article.name));
        let extras = hotel.extras.iter().map(|extra| (extra.id.to_string(), &extra.name)).chain(articles);
        let mut named: Vec<_> =
            if key == "revenue-extras" { extras.collect() } else { taxes.chain(tourist).collect() };
        named.retain(|(id, _)| id == last);
        named.first().map_or_else(|| last.to_owned(), |(_, name)| String::clone(name))
    };
    let key = format!("account-{key}");
    if !MESSAGES.messages().contains_key(&key) {
        return account.to_owned();
    }
    MESSAGES.text(locale, &key, &[("name", name.into())])
}

/// The names of the accounts that a hotel's settings lead to, that have `balances`, or that have a number. Revenue and deposits are
/// listed for each rate of VAT. Revenue comes first, and then the taxes.
pub fn accounts_of(hotel: &Hotel, balances: &[JournalPosting]) -> Vec<(String, Option<Percent>)> {
    let mut all: Vec<_> = COMMON.into_iter().map(|account| (account, None)).collect();
    let revenue = |kind| LedgerAccount::Revenue { kind };
    let tax_account = |tax: &TaxRule| LedgerAccount::Tax { tax: TaxKey::new(tax.kind, &tax.id, &tax.name) };
    for tax in &hotel.taxes {
        all.push(match tax.kind {
            TaxKind::ServiceCharge => (revenue(RevenueKind::ServiceCharges), None),
            _ => (tax_account(tax), Some(tax.rate)),
        });
    }
    let vats = || hotel.taxes.iter().filter(|tax| tax.kind == TaxKind::Vat);
    all.extend(vats().map(|tax| (revenue(RevenueKind::Other), Some(tax.rate))));
    for (kind, part) in [(RevenueKind::Rooms, PricePart::Room), (RevenueKind::Meals, PricePart::Meals)] {
        let due = vats().filter(|tax| [PricePart::All, part].contains(&tax.applies_to));
        let mut rates: Vec<_> = due.map(|tax| Some(tax.rate)).collect();
        if rates.is_empty() {
            rates.push(None);
        }
        all.extend(rates.into_iter().map(|rate| (revenue(kind.clone()), rate)));
    }
    all.extend(hotel.tourist_taxes.iter().map(|tax| (LedgerAccount::Tax { tax: tourist_key(tax) }, None)));
    let liabilities = hotel.articles.iter().filter_map(|article| article.liability);
    all.extend(liabilities.map(|kind| (LedgerAccount::Liability { kind }, None)));
    let methods = hotel.payment_methods.iter().filter_map(domain::NamedMethod::to_method);
    all.extend(methods.map(|method| (LedgerAccount::of_method(Some(method)), None)));
    for extra in &hotel.extras {
        let vat = extra.tax.as_ref().filter(|tax| tax.kind == TaxKind::Vat);
        all.push((revenue(RevenueKind::Extra { extra: extra.id }), vat.map(|tax| tax.rate)));
    }
    let postings = all.into_iter().map(|(account, rate)| JournalPosting { account, rate, amount: 0 });
    let named = postings.chain(balances.iter().cloned()).map(|posting| {
        (
            posting.account_name(),
            posting.rate.filter(|_| !matches!(posting.account, LedgerAccount::Tax { .. })),
        )
    });
    let shared = [("companies".to_owned(), None)];
    let numbered = hotel.accounting.account_numbers.iter().map(|own| (own.account.clone(), own.rate));
    let mut accounts = Vec::from_iter(named.chain(shared).chain(numbered).collect::<BTreeSet<_>>());
    accounts.sort_by_key(|(name, _)| (!name.starts_with("revenue:"), !name.starts_with("tax:")));
    accounts
}

fn tourist_key(tax: &TouristTax) -> TaxKey {
    TaxKey::new(TaxKind::Tourist, &tax.id, &tax.name)
}
