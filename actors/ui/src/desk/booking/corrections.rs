//! Staff puts a bill right: writes off a balance, splits a charge, reverses a line, or takes a cancellation back.

use contracts::reservations::{
    LineNumber, Payer, ReasonInput, Reinstate, ReverseLine, SplitLine, Status, WriteOff, WriteOffInput,
    WriteOffKind,
};
use domain::Money;
use domain::input::PositiveAmount;
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::bill::{Bill, Tab};
use super::postings::with_credit;
use super::{Opened, outcome};
use crate::desk::outcome::redirect;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, text};

#[derive(Clone, Input)]
struct Split {
    #[input(LineNumber)]
    line: u32,
    #[input(PositiveAmount)]
    amount: i64,
    to: Payer,
}

#[derive(Clone, Input)]
struct Reversal {
    #[input(LineNumber)]
    line: u32,
    #[input(flatten)]
    why: ReasonInput,
}

#[derive(Serialize)]
pub(super) struct WriteOffView {
    form: FormView,
    /// The name of the payer whose tab is shown.
    payer: String,
    is_credit: bool,
}

/// `None` if the payer's balance is settled. A company's debts are written off on its account.
pub(super) fn write_off_form(bill: &Bill<'_>) -> Option<WriteOffView> {
    let reservation = bill.reservation;
    let locale = bill.context.locale;
    let totals = reservation.totals_of(bill.tab.payer);
    let amount = totals.due.max(totals.credit);
    if amount == 0 || reservation.folio.lines.is_empty() || !bill.may_refund() {
        return None;
    }
    let is_credit = totals.credit > 0;
    let choice = |kind: WriteOffKind| {
        let key = match kind {
            WriteOffKind::BadDebt => "desk-bill-bad-debt",
            WriteOffKind::BankFee => "desk-bill-bank-fee",
            WriteOffKind::Rounding => "desk-bill-small-difference",
        };
        Choice::new(kind.as_str(), text!(locale, key))
    };
    let mut form = Form::<WriteOffInput>::new(bill.context);
    form.fill("/amount", format::amount_field(locale, amount, reservation.currency));
    if is_credit {
        form.offer("/kind", [choice(WriteOffKind::Rounding)]);
        form.fill("/kind", WriteOffKind::Rounding.as_str());
    } else {
        form.offer("/kind", WriteOffKind::ALL.map(choice));
    }
    bill.tab.restore(bill.context, "write-off", &mut form);
    Some(WriteOffView { form: form.view_for("write-off"), payer: bill.name_of(bill.tab.payer), is_credit })
}

#[derive(Serialize)]
pub(super) struct SplitView {
    form: FormView,
}

/// `None` if the payer has no charge that can be split. One part can go to any of the `payers`.
pub(super) fn split_form(bill: &Bill<'_>, payers: Vec<Choice>) -> Option<SplitView> {
    let own = bill.reservation.movable_lines().filter(|(_, line)| line.payer == bill.tab.payer);
    let lines: Vec<_> = own.filter(|(_, line)| line.is_splittable()).collect();
    if lines.is_empty() {
        return None;
    }
    let mut form = Form::<Split>::new(bill.context);
    form.offer("/line", bill.choices(lines, false));
    form.offer("/to", payers);
    form.fill("/to", bill.tab.payer.to_string());
    bill.tab.restore(bill.context, "split", &mut form);
    Some(SplitView { form: form.view_for("split") })
}

pub(super) fn reversal_form(context: &PageContext, line: u32) -> FormView {
    Form::showing(context, Reversal { line, why: ReasonInput { reason: None } })
        .view_for(format!("reverse-{line}"))
}

pub(super) fn reinstate_form(
    context: &PageContext,
    Opened { desk, reservation }: &Opened,
) -> Option<FormView> {
    let is_possible = reservation.status() == Status::Cancelled
        && reservation.was_confirmed()
        && reservation.booker.erased_at.is_none()
        && desk.today < reservation.departure();
    is_possible.then(|| Form::<ReasonInput>::new(context).view_for("reinstate"))
}

#[handler]
pub(in crate::desk) async fn write_off(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let tab = Tab::of(&context)?;
    let mut form = Form::<WriteOffInput>::new(&context);
    if let Some(WriteOffInput { amount, kind, why: ReasonInput { reason } }) =
        form.submitted(&context, &fields)?
    {
        let amount = Money::new(amount, opened.reservation.currency);
        let reservation = opened.reservation.id;
        let request = WriteOff { reservation, amount, kind, reason, payer: Some(tab.payer), expect: None };
        let posted = context.client().call(&form.keyed(&context, &opened.desk.call), request).await;
        if outcome(&context, &mut form, posted)?.is_some() {
            let amount = format::money(context.locale, amount);
            let done = text!(context.locale, "desk-bill-written-off", amount = amount);
            return Ok(context.redirect_with(&opened.tab_href(tab.payer), "", done));
        }
    }
    Ok(tab.again(&mut context, &opened, "write-off", &form))
}

#[handler]
pub(in crate::desk) async fn split(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let tab = Tab::of(&context)?;
    let mut form = Form::<Split>::new(&context);
    if let Some(Split { line, amount, to }) = form.submitted(&context, &fields)? {
        let payer = Some(to).filter(|to| *to != tab.payer);
        let request = SplitLine { reservation: opened.reservation.id, line, amount, payer, expect: None };
        let sent = context.client().call(&form.keyed(&context, &opened.desk.call), request).await;
        if let Some(after) = outcome(&context, &mut form, sent)? {
            let done = with_credit(&context, &opened, &after, "desk-bill-split-done");
            return Ok(context.redirect_with(&opened.tab_href(tab.payer), "", done));
        }
    }
    Ok(tab.again(&mut context, &opened, "split", &form))
}

#[handler]
pub(in crate::desk) async fn reverse(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let Reversal { line, why: ReasonInput { reason } } = Form::of_button(&context, &fields)?;
    let back = opened.tab_href(Tab::of(&context)?.payer);
    let request = ReverseLine { reservation: opened.reservation.id, line, reason, expect: None };
    let reversed = context.client().call(&opened.desk.call, request).await;
    let done = reversed.map(|_| text!(context.locale, "desk-line-reversed"));
    redirect(&mut context, done, &back)
}

/// The number and the description of each room that can be reinstated alone.
pub(super) fn cancelled_rooms(Opened { desk, reservation }: &Opened) -> Vec<(u16, String)> {
    let goes_on = matches!(reservation.status(), Status::Confirmed | Status::CheckedIn);
    let is_kept = |number| reservation.changes.cancelled_rooms.iter().any(|room| room.stay == number);
    let stays = reservation
        .cancelled_stays
        .iter()
        .filter(|stay| goes_on && is_kept(stay.number) && desk.today < stay.check_out());
    let name = |stay: &contracts::reservations::Stay| {
        [&stay.room_name].into_iter().chain(&stay.guest_name).cloned().collect::<Vec<_>>().join(" · ")
    };
    stays.map(|stay| (stay.number, name(stay))).collect()
}

#[handler]
pub(in crate::desk) async fn reinstate(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let (reservation, call) = (opened.reservation.id, &opened.desk.call);
    let reinstated = if let Some(stay) = fields.one::<input::Int<1, 65_535>, u16>("room") {
        context.check_form(&fields)?;
        context
            .client()
            .call(call, contracts::reservations::ReinstateRoom { reservation, stay, expect: None })
            .await
    } else {
        let ReasonInput { reason } = Form::of_button(&context, &fields)?;
        context.client().call(call, Reinstate { reservation, reason, expect: None }).await
    };
    let done = reinstated.map(|_| text!(context.locale, "desk-booking-reinstated"));
    opened.show_result(context, done, "")
}
