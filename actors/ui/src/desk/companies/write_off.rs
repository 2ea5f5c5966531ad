//! The form that writes off an open item of a company.

use contracts::reservations::{
    AccountEntry, Company, CompanyWriteOffCreate, EntryNumber, GetAccount, WriteOffKind,
};
use contracts::scope;
use poem::{Response, handler};
use serde::Serialize;

use super::account::entry_name;
use super::{href, open};
use crate::desk::frame::Section;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, format, template, text};

#[derive(Serialize)]
struct WriteOffPage {
    href: String,
    form: FormView,
    has_items: bool,
}

template!(WriteOffPage, "desk/companies/write-off.html");

#[handler]
pub(in crate::desk) async fn write_off(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let (desk, Company { hotel, id: company, details, .. }) =
        open(&mut context, scope::REFUNDS_WRITE).await?;
    let locale = context.locale;
    let account = context.find(&desk.call, GetAccount { hotel, company }).await?;
    let items = &account.open_items;
    let linked = fields.one::<EntryNumber, u32>("entry_number");
    let mut form = Form::<CompanyWriteOffCreate>::new(&context);
    if let Some(item) = items.iter().find(|item| Some(item.number) == linked).or(items.first()) {
        form = Form::showing(&context, rest_of(item));
    }
    let choice = |item: &AccountEntry| {
        let name = entry_name(locale, item);
        Choice::new(item.number, format!("{name} · {}", format::amount(locale, item.open(), item.currency)))
    };
    form.offer("/entry_number", items.iter().map(choice));
    form.offer("/kind", WriteOffKind::ALL.map(|kind| Choice::new(kind.as_str(), kind_name(locale, kind))));
    if let Some(new) = form.submitted(&context, &fields)? {
        let command = new.command(hotel, company, account.currency);
        if form.send(&context, &desk.call, command).await?.is_some() {
            let message = text!(locale, "desk-company-written-off");
            return Ok(context.redirect_with(&href(&desk, company), "", message));
        }
    }
    let title = format!("{} · {}", text!(locale, "desk-company-write-off"), details.name);
    let page = WriteOffPage { href: href(&desk, company), form: form.view(), has_items: !items.is_empty() };
    desk.show(&mut context, Section::Companies, &title, &page)
}

pub(super) fn kind_name(locale: Locale, kind: WriteOffKind) -> String {
    match kind {
        WriteOffKind::BadDebt => text!(locale, "desk-company-bad-debt"),
        WriteOffKind::BankFee => text!(locale, "desk-company-bank-fee"),
        WriteOffKind::Rounding => text!(locale, "desk-company-small-difference"),
    }
}

/// The form's first values: all that is open.
fn rest_of(item: &AccountEntry) -> CompanyWriteOffCreate {
    let kind = if item.open() < 0 { WriteOffKind::Rounding } else { WriteOffKind::BadDebt };
    CompanyWriteOffCreate { entry_number: item.number, amount: item.open().abs(), kind, reason: None }
}
