//! A bank statement: its upload records the certain matches, and each other line has a button.
//!
//! Nothing of it is stored, so the page carries the lines in a field.

use contracts::reservations::{
    BANK_LINES_MAX, BankLine, BookingNumber, Debtor, MatchReason, MatchStatus, RecordedTransfer,
    SuggestedShare,
};
use contracts::scope;
use domain::{Date, Money};
use group::Call;
use input::{Input, Int, Text};
use poem::web::Multipart;
use poem::{Response, handler};
use serde::Serialize;
use spreadsheets::{Upload, bank_statement};
use use_cases::bank_statement::{Decisions, LineRefusal, MatchedLine, Reconciliation, reconcile};
use use_cases::payments::PaymentError;

use super::frame::{Desk, Section};
use crate::kit::{Form, FormView, Locale, PageContext, PageError, download, template, text};

/// Each line of a first statement can be a payment.
const TIMEOUT: std::time::Duration = std::time::Duration::from_secs(240);
/// The most rows of each table.
const ROWS_MAX: usize = 300;

#[derive(Clone, Input)]
struct Choice {
    /// The button that was pressed, with the id of its match.
    #[input(Option<Text<0, 32>>)]
    accept: Option<String>,
    #[input(Option<Text<0, 32>>)]
    undo: Option<String>,
    /// A line, and the reference that it should have had.
    #[input(Option<Int<1, 1_000_000>>)]
    line: Option<u32>,
    #[input(Option<Text<0, 100>>)]
    reference: Option<String>,
}

#[derive(Serialize, Default)]
struct StatementPage {
    form: Option<FormView>,
    lines_max: usize,
    has_iban: bool,
    may_undo: bool,
    error: Option<String>,
    /// The lines as JSON.
    carried: Option<String>,
    messages: Vec<String>,
    tone: &'static str,
    open: Rows,
    unmatched: Rows,
    settled: Rows,
    /// The number of debits that concern no payment.
    debits: usize,
}

template!(StatementPage, "desk/bank-statement.html");

#[derive(Serialize, Default)]
struct Rows {
    shown: Vec<Row>,
    total: usize,
}

#[derive(Serialize)]
struct Row {
    number: u32,
    date: Date,
    amount: Money,
    name: String,
    text: String,
    /// The message for its status.
    status: &'static str,
    id: String,
    can_be_undone: bool,
    transfers: Vec<Share>,
    suggestions: Vec<Share>,
    refusal: Option<String>,
}

#[derive(Serialize)]
struct Share {
    href: String,
    name: String,
    /// Those of the booking and the invoices.
    numbers: String,
    amount: Money,
    date: Option<Date>,
    /// The number of a portal's bookings.
    bookings: usize,
    short: Option<Money>,
    excess: Option<Money>,
}

#[handler]
pub(super) async fn show(mut context: PageContext) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BILLING_WRITE).await?;
    page(&mut context, &desk, StatementPage::default())
}

#[handler]
pub(super) async fn send(mut context: PageContext, parts: Multipart) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::BILLING_WRITE).await?;
    let (fields, mut files) = download::uploads(parts).await?;
    let choice = Form::<Choice>::of_button(&context, &fields)?;
    let locale = context.locale;
    let (file_name, file) = files.pop().unwrap_or_default();
    let mut upload = Upload::new(file.len(), locale, desk.hotel.id, desk.call.meter.as_ref());
    let carried = file_name.is_empty().then(|| serde_json::from_slice::<Vec<BankLine>>(&file).ok()).flatten();
    let read = match carried {
        Some(lines) => Ok(lines),
        None => bank_statement::read(file, &desk.hotel, &mut upload).await,
    };
    let lines = match read {
        Ok(lines) => lines,
        Err(error) => {
            let error = match error.line {
                1 => error.detail,
                line => text!(locale, "desk-import-error", place = line.to_string(), why = &error.detail),
            };
            return page(
                &mut context,
                &desk,
                StatementPage { error: Some(error), ..StatementPage::default() },
            );
        }
    };
    let decisions = Decisions {
        is_dry_run: false,
        accept: choice.accept.into_iter().collect(),
        undo: choice.undo.into_iter().collect(),
        undo_reason: text!(locale, "desk-bank-statement"),
    };
    let call = Call { deadline: tokio::time::Instant::now() + TIMEOUT, ..desk.call.clone() };
    let run = async |lines, decisions| {
        reconcile(context.client(), &call, desk.hotel.id, lines, decisions).await.map_err(|error| match error
        {
            PaymentError::Reservations(failure) => PageError::from(failure),
            PaymentError::Payments(failure) => PageError::from(failure),
        })
    };
    let mut corrected = lines.clone();
    if let Some(line) = corrected.iter_mut().find(|line| Some(line.number) == choice.line) {
        line.correction = choice.reference;
    }
    let mut result = run(corrected, decisions).await?;
    let is_assigned = |number: u32| {
        let mut own = result.lines.iter().filter(|one| one.line.number == number);
        own.any(|one| match one.found.status {
            MatchStatus::Recorded => result.recorded > 0,
            _ => matches!(one.found.reason, Some(MatchReason::BookingNumber | MatchReason::InvoiceNumber)),
        })
    };
    let unassigned = choice.line.filter(|number| !is_assigned(*number));
    if unassigned.is_some() {
        // Otherwise a later click would record the line with the refused numbers.
        result = run(lines, Decisions::default()).await?;
    }
    let carried = serde_json::to_string(&result.lines.iter().map(|one| &one.line).collect::<Vec<_>>()).ok();
    let mut shown = StatementPage { carried, ..present(locale, &desk, result) };
    if let Some(line) = unassigned {
        (shown.messages, shown.tone) = (vec![text!(locale, "desk-bank-not-assigned", line = line)], "failed");
    }
    page(&mut context, &desk, shown)
}

fn page(context: &mut PageContext, desk: &Desk, shown: StatementPage) -> Result<Response, PageError> {
    let shown = StatementPage {
        form: Some(Form::<Choice>::new(context).view()),
        lines_max: BANK_LINES_MAX,
        has_iban: desk.hotel.invoicing.iban.is_some(),
        may_undo: desk.role.may(scope::REFUNDS_WRITE),
        ..shown
    };
    let title = text!(context.locale, "desk-bank-statement");
    desk.show(context, Section::Bank, &title, &shown)
}

fn present(locale: Locale, desk: &Desk, result: Reconciliation) -> StatementPage {
    let Reconciliation { lines, recorded, undone } = result;
    let mut page = StatementPage::default();
    for one in lines {
        let rows = match one.found.status {
            MatchStatus::Unmatched if one.line.amount <= 0 && !one.line.is_return => {
                page.debits += 1;
                continue;
            }
            MatchStatus::Unmatched => &mut page.unmatched,
            MatchStatus::Recorded | MatchStatus::Undone if one.refusal.is_none() => &mut page.settled,
            _ => &mut page.open,
        };
        rows.total += 1;
        if one.refusal.is_some() {
            page.tone = "heed";
        }
        if rows.shown.len() < ROWS_MAX {
            rows.shown.push(row(locale, desk, one));
        }
    }
    page.messages.push(match undone {
        0 => text!(locale, "desk-bank-recorded", count = recorded),
        _ => text!(locale, "desk-bank-undone"),
    });
    page.messages.push(text!(locale, "desk-bank-left", count = page.open.total as i64));
    let unmatched = page.unmatched.total as i64;
    page.messages
        .extend((unmatched > 0).then(|| text!(locale, "desk-bank-without-match", count = unmatched)));
    page
}

fn row(locale: Locale, desk: &Desk, one: MatchedLine) -> Row {
    let (id, can_be_undone) = (one.id(), one.can_be_undone());
    let MatchedLine { line, found, refusal } = one;
    let money = |amount: i64| Money::new(amount, desk.hotel.currency);
    let share = |debtor: Debtor, name: String, amount: i64, invoices: Vec<String>| {
        let (path, number) = match debtor {
            Debtor::Booking(id) => (format!("/bookings/{id}"), Some(BookingNumber::from(id).to_string())),
            Debtor::Company(id) => (format!("/companies/{id}"), None),
        };
        let numbers = number.into_iter().chain(invoices).collect::<Vec<_>>().join(", ");
        let (href, amount) = (desk.href(&path), money(amount));
        Share { href, name, numbers, amount, date: None, bookings: 0, short: None, excess: None }
    };
    let transfer = |RecordedTransfer { record, name, amount, date }| Share {
        date: Some(date),
        ..share(record.debtor(), name, amount, Vec::new())
    };
    let suggestion = |SuggestedShare { share: part, name, open, invoice_numbers }| Share {
        bookings: part.bookings.len(),
        short: (open > part.amount).then(|| money(open - part.amount)),
        excess: (open < part.amount).then(|| money(part.amount - open)),
        ..share(part.debtor, name, part.amount, invoice_numbers)
    };
    let status = match (found.status, found.reason) {
        (MatchStatus::Recorded, _) => "desk-bank-is-recorded",
        (MatchStatus::Undone, _) => "desk-bank-is-undone",
        (MatchStatus::Returned, _) => "desk-bank-is-returned",
        (MatchStatus::PossibleDuplicate, _) => "desk-bank-is-duplicate",
        (_, Some(MatchReason::BookingNumber | MatchReason::InvoiceNumber)) => "desk-bank-by-number",
        (_, Some(MatchReason::SimilarNumber)) => "desk-bank-by-similar-number",
        (_, Some(MatchReason::Name)) => "desk-bank-by-name",
        (_, Some(MatchReason::Amount)) => "desk-bank-by-amount",
        (_, None) => "desk-bank-unmatched",
    };
    Row {
        number: line.number,
        date: line.date,
        amount: money(line.amount),
        name: line.name,
        text: [line.text].into_iter().chain(line.correction).collect::<Vec<_>>().join(" → "),
        status,
        id,
        can_be_undone,
        transfers: found.transfers.into_iter().map(transfer).collect(),
        suggestions: found.suggestions.into_iter().map(suggestion).collect(),
        refusal: refusal.map(|refusal| match refusal {
            LineRefusal::Reservations(why) => wording::for_staff(locale, &why),
            LineRefusal::Payments(why) => wording::for_staff(locale, &why),
        }),
    }
}
