//! The cash book of a day, with the takings by method and the cash of each person.

use std::collections::BTreeSet;

use contracts::reservations::{
    BookingNumber, CashDay, CashEntry, CashEntryCreate, CashKind, CashOfPerson, GetCashDay, Origin,
    PaymentFigures, PaymentKind, ReverseCashEntry,
};
use contracts::scope;
use contracts::users::GetStaffNames;
use domain::{Date, UserId};
use input::{Input, Int};
use poem::{Response, handler};
use serde::Serialize;

use super::frame::{Desk, Section};
use super::words;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, template, text};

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
    day: String,
    /// The dates of this page and of its neighbours, for links.
    date: String,
    before: String,
    later: Option<String>,
    opening: String,
    closing: String,
    is_negative: bool,
    /// On the open day.
    form: Option<FormView>,
    /// For each method its name, the payments, the refunds and their difference. The last row has the totals.
    takings: Vec<[String; 4]>,
    /// For each person the name, the payments, the refunds, the payouts and the differences of counts.
    people: Vec<[String; 5]>,
    rows: Vec<EntryRow>,
    next: Option<u32>,
}

template!(CashPage, "desk/cash.html");

#[derive(Serialize)]
struct EntryRow {
    number: u32,
    time: String,
    kind: String,
    /// The address and the name of its booking or company.
    link: Option<(String, String)>,
    notes: Vec<String>,
    by: String,
    amount: String,
    balance: String,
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
    form.offer("/kind", kinds.map(|kind| Choice::new(kind.as_str(), kind_name(&context, kind))));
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
    let page = view(&context, &desk, &day, form.view(), &name);
    desk.show(&mut context, Section::Cash, &text!(locale, "desk-cash-book"), &page)
}

#[handler]
pub(super) async fn reverse(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BILLING_WRITE).await?;
    let Chosen { entry } = Form::of_button(&context, &fields)?;
    let (tone, message) =
        match context.attempt(&desk.call, ReverseCashEntry { hotel: desk.hotel.id, entry }).await? {
            Ok(_) => ("", text!(context.locale, "desk-cash-reversed")),
            Err(refusal) => ("failed", words::refusal(&context, &refusal)),
        };
    Ok(context.redirect_with(&desk.href("/cash"), tone, message))
}

fn view(
    context: &PageContext,
    desk: &Desk,
    day: &CashDay,
    form: FormView,
    name: &dyn Fn(Option<&str>) -> String,
) -> CashPage {
    let locale = context.locale;
    let amount = |minor: i64| format::amount(locale, minor, day.currency);
    let sums = |label: String, received: i64, refunded: i64| {
        [label, amount(received), amount(refunded), amount(received.saturating_sub(refunded))]
    };
    let method = |one: &PaymentFigures| {
        let label = match one.method {
            PaymentKind::AtHotel(method) => super::methods::method_name(locale, method),
            PaymentKind::Online => text!(locale, "desk-cash-online"),
            PaymentKind::Elsewhere => text!(locale, "desk-cash-elsewhere"),
        };
        sums(label, one.received, one.refunded)
    };
    let total = |of: fn(&PaymentFigures) -> i64| day.takings.iter().map(of).fold(0, i64::saturating_add);
    let totals = sums(text!(locale, "desk-total"), total(|one| one.received), total(|one| one.refunded));
    let person = |one: &CashOfPerson| {
        let [received, refunded, paid_out, difference] =
            [one.received, one.refunded, one.paid_out, one.difference].map(amount);
        [name(one.by.as_deref()), received, refunded, paid_out, difference]
    };
    let entries = &day.entries[..day.entries.len().min(ROWS_MAX)];
    CashPage {
        day: format::day(locale, day.date),
        date: day.date.to_string(),
        before: day.date.plus_days(-1).to_string(),
        later: (day.date < day.open_day).then(|| day.date.plus_days(1).to_string()),
        opening: amount(day.opening),
        closing: amount(day.closing),
        is_negative: day.closing < 0,
        form: (day.date == day.open_day).then_some(form),
        takings: day.takings.iter().map(method).chain([totals]).collect(),
        people: day.people.iter().map(person).collect(),
        rows: entries.iter().map(|entry| row(context, desk, entry, name(entry.by.as_deref()))).collect(),
        next: entries.last().filter(|_| day.entries.len() > ROWS_MAX).map(|last| last.number),
    }
}

fn row(context: &PageContext, desk: &Desk, entry: &CashEntry, by: String) -> EntryRow {
    let locale = context.locale;
    let amount = |minor: i64| format::amount(locale, minor, entry.currency);
    let notes = [
        entry.reason.clone(),
        entry.expected().map(|minor| text!(locale, "desk-cash-expected", amount = amount(minor))),
        entry.reverses.map(|other| text!(locale, "desk-cash-reverses", number = other.to_string())),
        entry.reversed_by.map(|other| text!(locale, "desk-cash-reversed-by", number = other.to_string())),
    ];
    let (hour, minute) = format::local_time(entry.at, &desk.hotel.time_zone);
    EntryRow {
        number: entry.number,
        time: format!("{hour:02}:{minute:02}"),
        kind: kind_name(context, entry.kind),
        link: match entry.origin {
            Some(Origin::Reservation(id)) => {
                Some((desk.href(&format!("/bookings/{id}")), BookingNumber::from(id).to_string()))
            }
            Some(Origin::CompanyPayment(id, _)) => {
                Some((desk.href(&format!("/companies/{id}")), text!(locale, "desk-company")))
            }
            Some(Origin::Sale(number)) => Some((
                desk.href(&format!("/sales/{number}")),
                text!(locale, "desk-sale-with-number", number = number.to_string()),
            )),
            _ => None,
        },
        notes: notes.into_iter().flatten().collect(),
        by,
        amount: amount(entry.amount),
        balance: amount(entry.balance),
        is_reversible: entry.is_reversible(),
    }
}

fn kind_name(context: &PageContext, kind: CashKind) -> String {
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
    text!(context.locale, key)
}
