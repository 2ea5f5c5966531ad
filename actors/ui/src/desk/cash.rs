//! The cash book of a day, with the takings by method and the cash of each person.

use std::collections::BTreeSet;

use contracts::reservations::{
    CashDay, CashEntry, CashEntryCreate, CashKind, GetCashDay, PaymentFigures, PaymentKind, ReverseCashEntry,
};
use contracts::scope;
use contracts::users::GetStaffNames;
use domain::{Date, UserId};
use input::{Input, Int};
use poem::{Response, handler};
use serde::Serialize;

use super::frame::links::Link;
use super::frame::{Desk, Section};
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, format, template, text};

/// The entries of a page.
const ROWS_MAX: usize = 500;

#[derive(Clone, Input)]
struct Shown {
    date: Option<Date>,
    /// The number of the last entry of the page before.
    #[input(Int<0, 2_000_000_000>, default)]
    after: u32,
}

#[derive(Clone, Input)]
struct Chosen {
    #[input(Int<1, 2_000_000_000>)]
    entry: u32,
}

#[derive(Serialize)]
struct CashPage {
    /// Without its entries, which are the `rows`.
    day: CashDay,
    /// The dates of its neighbours, for links.
    before: Date,
    later: Option<Date>,
    /// On the open day.
    form: Option<FormView>,
    /// For each method its name, the payments, the refunds and their difference. The last row has the totals.
    takings: Vec<(String, [i64; 3])>,
    /// The name of each of the day's `people`.
    names: Vec<String>,
    rows: Vec<EntryRow>,
    next: Option<u32>,
}

template!(CashPage, "desk/cash.html");

#[derive(Serialize)]
struct EntryRow {
    entry: CashEntry,
    time: String,
    kind: String,
    link: Option<Link>,
    notes: Vec<String>,
    by: String,
    is_reversible: bool,
}

#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BILLING_WRITE).await?;
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let mut form = Form::<CashEntryCreate>::new(&context);
    let kinds =
        CashKind::BY_HAND.into_iter().filter(|kind| desk.hotel.takes_cash() || *kind != CashKind::CashIn);
    form.offer("/kind", kinds.map(|kind| Choice::new(kind.as_str(), kind_name(locale, kind))));
    if let Some(new) = form.submitted(&context, &fields)? {
        let command = new.command(hotel);
        let kind = command.kind;
        if let Some(entry) = form.send(&context, &desk.call, command).await? {
            let amount = format::amount(locale, entry.amount.saturating_abs(), entry.currency);
            let (tone, message) = match entry.amount {
                _ if kind != CashKind::Count => ("", text!(locale, "desk-cash-recorded")),
                0 => ("", text!(locale, "desk-cash-count-right")),
                1.. => ("heed", text!(locale, "desk-cash-count-over", amount = amount)),
                _ => ("heed", text!(locale, "desk-cash-count-short", amount = amount)),
            };
            return Ok(context.redirect_with(&desk.href("/cash"), tone, message));
        }
    }
    let (Shown { date, after }, _) = fields.read::<Shown>();
    let request = GetCashDay { hotel, date, after, limit: ROWS_MAX as u32 + 1 };
    let day = context.find(&desk.call, request).await?;
    let subjects = day.people.iter().map(|one| &one.by).chain(day.entries.iter().map(|one| &one.by));
    let users: BTreeSet<UserId> = subjects.filter_map(|by| by.as_ref()?.parse().ok()).collect();
    let request = GetStaffNames { hotel, users: users.into_iter().collect() };
    let staff = context.client().call(&desk.call, request).await.unwrap_or_default();
    let name = |by: Option<&str>| {
        let user: Option<UserId> = by.and_then(|by| by.parse().ok());
        match staff.iter().find(|(known, _)| Some(*known) == user) {
            Some((_, name)) => name.clone(),
            None if user.is_some() => text!(locale, "desk-former-colleague"),
            None if by.is_some() => text!(locale, "desk-app-or-partner"),
            None => text!(locale, "desk-cash-nobody"),
        }
    };
    let page = view(locale, &desk, day, form.view(), &name);
    desk.show(&mut context, Section::Cash, &text!(locale, "desk-cash-book"), &page)
}

#[handler]
pub(super) async fn reverse(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BILLING_WRITE).await?;
    let Chosen { entry } = Form::of_button(&context, &fields)?;
    let command = ReverseCashEntry { hotel: desk.hotel.id, entry };
    desk.act(&mut context, command, "desk-cash-reversed", &desk.href("/cash")).await
}

fn view(
    locale: Locale,
    desk: &Desk,
    mut day: CashDay,
    form: FormView,
    name: &dyn Fn(Option<&str>) -> String,
) -> CashPage {
    let sums = |label: String, received: i64, refunded: i64| {
        (label, [received, refunded, received.saturating_sub(refunded)])
    };
    let method = |one: &PaymentFigures| {
        let label = match one.method {
            PaymentKind::AtHotel(method) => super::methods::method_name(locale, method),
            PaymentKind::Online => text!(locale, "desk-cash-online"),
            PaymentKind::Elsewhere => text!(locale, "desk-cash-elsewhere"),
        };
        sums(label, one.received, one.refunded)
    };
    let total =
        |figure: fn(&PaymentFigures) -> i64| day.takings.iter().map(figure).fold(0, i64::saturating_add);
    let totals = sums(text!(locale, "desk-total"), total(|one| one.received), total(|one| one.refunded));
    let mut entries = std::mem::take(&mut day.entries);
    let next = (entries.len() > ROWS_MAX).then(|| entries[ROWS_MAX - 1].number);
    entries.truncate(ROWS_MAX);
    CashPage {
        before: day.date.plus_days(-1),
        later: (day.date < day.open_day).then(|| day.date.plus_days(1)),
        form: (day.date == day.open_day).then_some(form),
        takings: day.takings.iter().map(method).chain([totals]).collect(),
        names: day.people.iter().map(|one| name(one.by.as_deref())).collect(),
        rows: entries.into_iter().map(|entry| row(locale, desk, name(entry.by.as_deref()), entry)).collect(),
        next,
        day,
    }
}

fn row(locale: Locale, desk: &Desk, by: String, entry: CashEntry) -> EntryRow {
    let amount = |minor: i64| format::amount(locale, minor, entry.currency);
    let notes = [
        entry.reason.clone(),
        entry.expected().map(|minor| text!(locale, "desk-cash-expected", amount = amount(minor))),
        entry.reverses.map(|other| text!(locale, "desk-cash-reverses", number = other.to_string())),
        entry.reversed_by.map(|other| text!(locale, "desk-cash-reversed-by", number = other.to_string())),
    ];
    let (hour, minute) = format::local_time(entry.at, &desk.hotel.time_zone);
    EntryRow {
        time: format!("{hour:02}:{minute:02}"),
        kind: match (entry.kind, entry.amount) {
            (CashKind::Payment, ..0) => text!(locale, "desk-cash-payment-voided"),
            (CashKind::Refund, 1..) => kind_name(locale, CashKind::Reversal),
            (kind, _) => kind_name(locale, kind),
        },
        link: entry.origin.and_then(|origin| Link::to_origin(locale, desk, origin)),
        notes: notes.into_iter().flatten().collect(),
        by,
        is_reversible: entry.is_reversible(),
        entry,
    }
}

fn kind_name(locale: Locale, kind: CashKind) -> String {
    let key = match kind {
        CashKind::CashIn => "desk-cash-in",
        CashKind::CashOut => "desk-cash-out",
        CashKind::Payout => "desk-cash-payout",
        CashKind::TipPayout => "desk-cash-tip-payout",
        CashKind::Count => "desk-cash-count",
        CashKind::Reversal => "desk-cash-reversal",
        CashKind::Payment => "desk-cash-payment",
        CashKind::Refund => "desk-cash-refund",
    };
    text!(locale, key)
}
