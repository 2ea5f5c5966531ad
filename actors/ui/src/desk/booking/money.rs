//! The payments of one payer: payments at the hotel, refunds, and refunds that staff pays out.

use contracts::payments::{
    Dispute, HotelMethod, Payment, PaymentStatus, Refund, RefundReason, RefundStatus, RequestRefund,
    SettleRefund,
};
use contracts::reservations::{Payer, RecordPayment};
use domain::{InvoiceId, Money, PaymentId, RefundId};
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;
use use_cases::payments::{RefundFailure, StartFailure, pay_at_hotel};

use super::Opened;
use super::bill::{Bill, MayBeTicked, Tab, numbers};
use crate::desk::outcome::redirect;
use crate::kit::form::FormState;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, text};
use crate::parts::card;

pub(super) type PositiveAmount = input::Money<1, 1_000_000_000_000>;

#[derive(Clone, Input)]
struct NewPayment {
    #[input(PositiveAmount)]
    amount: i64,
    #[input(Text<1, 20>)]
    method: String,
    invoice: Option<InvoiceId>,
}

#[derive(Clone, Input)]
struct NewRefund {
    payment: PaymentId,
    #[input(PositiveAmount)]
    amount: i64,
    #[input(Text<0, 200>, default)]
    reason: String,
    #[input(default)]
    is_correction: bool,
    #[input(MayBeTicked, default)]
    lines: Vec<String>,
}

#[derive(Clone, Input)]
struct Payout {
    payment: PaymentId,
    refund: RefundId,
    #[input(Text<0, 20>, default)]
    method: String,
    #[input(Text<0, 200>, default)]
    note: String,
}

#[derive(Serialize)]
pub(super) struct MoneyView {
    is_missing: bool,
    due: Option<String>,
    on_account: Option<String>,
    /// The guest's part and the invoices that can be paid separately: the id, the label and the typed amount of each.
    subjects: Vec<(String, String, String)>,
    form: FormView,
    takes_card: bool,
    payments: Vec<PaymentRow>,
}

#[derive(Serialize)]
struct PaymentRow {
    id: String,
    amount: String,
    method: String,
    at: String,
    status: (String, &'static str),
    /// The address of the booking's files.
    files: String,
    receipt: Option<String>,
    credit_notes: Vec<String>,
    refunds: Vec<RefundRow>,
    disputes: Vec<DisputeRow>,
    /// The method that a payout has by default.
    payout_method: &'static str,
    is_at_hotel: bool,
    /// The amount that can be refunded, and the form for it.
    left: String,
    refund: Option<FormView>,
}

#[derive(Serialize)]
struct RefundRow {
    id: String,
    amount: String,
    status: String,
    how: Option<String>,
    is_to_pay_out: bool,
}

#[derive(Serialize)]
struct DisputeRow {
    amount: String,
    status: String,
    /// The bank's id, and its code for the claim.
    reference: String,
    is_open: bool,
}

pub(super) fn view(bill: &Bill<'_>, payments: Option<Vec<Payment>>) -> MoneyView {
    let reservation = bill.reservation;
    let payer = bill.tab.payer;
    let locale = bill.context.locale;
    let due = reservation.totals_of(payer).due;
    let own = reservation.due_from(payer);
    let typed = |minor| format::amount_field(locale, minor, reservation.currency);
    let whole = if due > own { "desk-guest-part" } else { "desk-whole-balance" };
    let mut subjects = Vec::from_iter((own > 0).then(|| (String::new(), text!(locale, whole), typed(own))));
    for (one, open) in reservation
        .open_invoices_of(payer)
        .into_iter()
        .filter(|(one, open)| *open > 0 && (one.is_on_account || *open < own))
    {
        subjects.push((
            one.invoice.id.to_string(),
            format!("{} ({})", one.invoice.number, bill.price(open)),
            typed(open),
        ));
    }
    let mut form = Form::<NewPayment>::new(bill.context);
    form.fill("/amount", subjects.first().map_or("", |first| first.2.as_str()));
    bill.tab.restore(bill.context, "payment", &mut form);
    // A payment of 0 only saves a card.
    let is_shown = |payment: &&Payment| {
        payment.payer.unwrap_or_default() == payer && payment.amount.is_some_and(|amount| amount.amount > 0)
    };
    MoneyView {
        is_missing: payments.is_none(),
        due: (due > 0).then(|| bill.price(due)),
        on_account: (due > own).then(|| bill.price(due - own)),
        subjects,
        form: form.view_for("payment"),
        takes_card: payer == Payer::Booker && super::card::payable(reservation).is_some(),
        payments: payments
            .iter()
            .flatten()
            .filter(is_shown)
            .map(|payment| payment_row(bill, payment))
            .collect(),
    }
}

fn payment_row(bill: &Bill<'_>, payment: &Payment) -> PaymentRow {
    let context = bill.context;
    let reservation = bill.reservation;
    let locale = bill.context.locale;
    let (word, pill) = match payment.status {
        PaymentStatus::Processing => ("desk-in-progress", "heed"),
        PaymentStatus::RequiresAction => ("desk-waiting-for-guest-bank", "heed"),
        PaymentStatus::Succeeded => ("desk-paid", "good"),
        PaymentStatus::Failed => ("desk-failed", ""),
        PaymentStatus::PartiallyRefunded => ("desk-partly-refunded", ""),
        PaymentStatus::Refunded => ("desk-refunded", ""),
    };
    let method_name = |method: HotelMethod| text!(locale, &format!("desk-method-{}", method.as_str()));
    let received = reservation.payments.iter().find(|received| received.id == payment.id);
    let disputes = received.map(|received| received.refunds.disputes).unwrap_or_default();
    let id = payment.id.to_string();
    let amount = payment.amount.map_or(0, |amount| amount.amount);
    let refunds = payment.refunds.iter().filter(|refund| refund.status != RefundStatus::Failed);
    let left = amount - refunds.map(|refund| refund.amount.amount).sum::<i64>() - disputes.lost;
    let refund_row = |refund: &Refund| {
        let is_unpaid = refund.status == RefundStatus::Failed && refund.retried_as.is_none();
        let is_to_pay_out = is_unpaid && !disputes.blocks_refunds && (left > 0 || disputes.lost == 0);
        let word = match refund.status {
            RefundStatus::Succeeded if refund.reason == RefundReason::AtBank => "desk-refund-done-at-bank",
            RefundStatus::Pending => "desk-refund-pending",
            RefundStatus::Succeeded => "desk-refund-done",
            RefundStatus::Failed if is_to_pay_out => "desk-payout-due",
            RefundStatus::Failed if is_unpaid => "desk-refund-disputed",
            RefundStatus::Failed => "desk-replaced-by-another-refund",
        };
        let how =
            refund.settled_otherwise.clone().map(|how| HotelMethod::named(&how).map_or(how, method_name));
        let id = refund.id.to_string();
        let amount = format::money(locale, refund.amount);
        RefundRow { id, amount, status: text!(locale, word), how, is_to_pay_out }
    };
    let dispute_row = |dispute: &Dispute| DisputeRow {
        amount: format::money(locale, dispute.state.amount),
        status: crate::desk::disputes::describe(context, dispute.state, &reservation.time_zone),
        reference: format!("{} · {}", dispute.reference, dispute.reason),
        is_open: dispute.state.status.is_open(),
    };
    let is_paid = matches!(payment.status, PaymentStatus::Succeeded | PaymentStatus::PartiallyRefunded);
    let owed = Some(reservation.totals_of(bill.tab.payer).overpaid).filter(|owed| (1..left).contains(owed));
    let new = NewRefund {
        payment: payment.id,
        amount: owed.unwrap_or(left),
        reason: String::new(),
        is_correction: false,
        lines: Vec::new(),
    };
    let mut form = Form::<NewRefund>::showing(context, new);
    form.offer("/lines", bill.reducible());
    bill.tab.restore(context, &id, &mut form);
    let method = payment.hotel_method.map(method_name).or_else(|| payment.method.clone());
    let at = payment.succeeded_at.unwrap_or(payment.created_at);
    PaymentRow {
        refund: (is_paid && left > 0 && !disputes.blocks_refunds).then(|| form.view_for(&id)),
        id,
        amount: bill.price(amount),
        method: method.unwrap_or_else(|| text!(locale, "desk-card")),
        at: format::deadline(locale, at, &reservation.time_zone, context.hotel_now),
        status: (text!(locale, word), pill),
        files: format!("/bookings/{}", reservation.id),
        receipt: payment.receipt_number.clone(),
        credit_notes: payment.credit_notes.iter().map(|note| note.number.clone()).collect(),
        refunds: payment.refunds.iter().map(refund_row).collect(),
        disputes: payment.disputes.iter().map(dispute_row).collect(),
        payout_method: payment.hotel_method.unwrap_or(HotelMethod::BankTransfer).as_str(),
        is_at_hotel: payment.hotel_method.is_some(),
        left: bill.price(left),
    }
}

/// Records a payment at the hotel.
#[handler]
pub(in crate::desk) async fn take_payment(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let tab = Tab::of(&context)?;
    let mut form = Form::<NewPayment>::new(&context);
    if let Some(new) = form.submitted(&context, &fields)?
        && let Some(done) = record(&context, &opened, tab.payer, new, &mut form).await?
    {
        return Ok(context.redirect_with(&opened.tab_href(tab.payer), "", done));
    }
    Ok(tab.again(&mut context, &opened, "payment", &form))
}

/// Waits until the payment has a receipt, and returns the notice. Otherwise the form has the reason.
async fn record(
    context: &PageContext,
    Opened { desk, reservation: found }: &Opened,
    payer: Payer,
    NewPayment { amount, method, invoice }: NewPayment,
    form: &mut FormState,
) -> Result<Option<String>, PageError> {
    let locale = context.locale;
    let client = context.client();
    let call = form.keyed(context, &desk.call);
    let reservation = found.id;
    let paid = Money::new(amount, found.currency);
    let step = found.currency.rounding_increment();
    if amount % step != 0 && amount != found.totals_of(payer).due {
        form.reject(
            "/amount",
            text!(locale, "desk-amount-step-invalid", step = format::amount(locale, step, found.currency)),
        );
        return Ok(None);
    }
    if method == HotelMethod::Cash.as_str() && !desk.hotel.takes_cash() {
        form.reject("/amount", text!(locale, "refused-cash-turned-off"));
        return Ok(None);
    }
    // The booker can pay for the other guests too.
    let amount = Some(paid);
    let payer = Some(payer).filter(|payer| *payer != Payer::Booker || invoice.is_some());
    let method = HotelMethod::named(&method).ok_or(PageError::BadRequest)?;
    let mode = context.site.dependencies.bank.mode;
    let request = RecordPayment { reservation, method, amount, mode, invoice, payer };
    let payment = match pay_at_hotel(client, &call, request).await {
        Ok(payment) => payment,
        Err(StartFailure::Reservations(failure)) => return form.outcome(Err(failure)),
        Err(StartFailure::Payments(failure)) => return form.outcome(Err(failure)),
    };
    Ok(match card::outcome(context, &desk.call, payment).await.map(|payment| payment.status) {
        Some(PaymentStatus::Failed) => {
            form.reject("/amount", text!(locale, "desk-amount-not-due"));
            None
        }
        None => Some(text!(locale, "desk-slow-answer")),
        Some(_) => Some(text!(locale, "desk-payment-recorded", amount = format::money(locale, paid))),
    })
}

/// Refunds a part or all of a payment.
#[handler]
pub(in crate::desk) async fn give_refund(
    mut context: PageContext,
    fields: Fields,
) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let tab = Tab::of(&context)?;
    let locale = context.locale;
    let mut form = Form::<NewRefund>::new(&context);
    if let Some(NewRefund { payment, amount, reason, is_correction, lines }) =
        form.submitted(&context, &fields)?
    {
        // A correction is no discount.
        let lines = if is_correction { Vec::new() } else { numbers(&lines) };
        let request =
            RequestRefund { payment, amount: Some(amount), reason, is_correction, lines, expect: None };
        let call = form.keyed(&context, &opened.desk.call);
        let started = match use_cases::payments::refund(context.client(), &call, request).await {
            Ok(refund) => Some(refund),
            Err(RefundFailure::Reservations(failure)) => super::outcome(&context, &mut form, Err(failure))?,
            Err(RefundFailure::Payments(failure)) => form.outcome(Err(failure))?,
        };
        if started.is_some() {
            let amount = format::amount(locale, amount, opened.reservation.currency);
            let done = text!(locale, "desk-amount-refunded", amount = amount);
            return Ok(context.redirect_with(&opened.tab_href(tab.payer), "", done));
        }
    }
    Ok(tab.again(&mut context, &opened, &form.value.payment.to_string(), &form))
}

/// Staff has paid out a refund that the bank could not make, or that was never the bank's.
#[handler]
pub(in crate::desk) async fn settle(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let Payout { payment, refund, method, mut note } = Form::of_button(&context, &fields)?;
    let tab = Tab::of(&context)?;
    let method = HotelMethod::named(&method);
    if let Some(method) = method.filter(|_| note.trim().is_empty()) {
        note = text!(context.locale, &format!("desk-method-{}", method.as_str()));
    }
    let checked =
        use_cases::payments::check_payout(context.client(), &opened.desk.call, payment, method).await;
    if let Err(failure) = checked {
        return redirect(&mut context, Err(failure), &opened.tab_href(tab.payer));
    }
    let request = SettleRefund { payment, refund, note, method, expect: None };
    let settled = context.client().call(&opened.desk.call, request).await;
    let done = settled.map(|()| text!(context.locale, "desk-payout-recorded"));
    redirect(&mut context, done, &opened.tab_href(tab.payer))
}
