//! Money that goes back to a guest: payouts of credit, refunds, and refunds that have failed or were made at the bank.

use contracts::payment_input::RefundTerms;
use contracts::payments::{HotelMethod, Payment, RequestRefund, SettleRefund};
use contracts::reservations::{BeyondCredit, ExplainRefund, Reason, ReceivedPayment, RefundExplain};
use domain::input::{MethodCode, PositiveAmount};
use domain::{PaymentId, RefundId};
use edge::post;
use input::Input;
use poem::{Response, Route, handler};
use serde::Serialize;
use use_cases::payments::{PaymentError, RefundChoice};

use super::bill::{Bill, MayBeTicked, Tab, numbers};
use super::{Opened, Posted, preview};
use crate::desk::methods::{self, method_name};
use crate::kit::{Form, FormView, PageError, text};

pub(super) fn add_to(routes: Route) -> Route {
    routes
        .at("/desk/:hotel/bookings/:reservation/refunds", post(give_refund))
        .at("/desk/:hotel/bookings/:reservation/refunds/explain", post(explain))
        .at("/desk/:hotel/bookings/:reservation/refunds/settle", post(settle))
}

#[derive(Clone, Input)]
struct NewRefund {
    payment: PaymentId,
    #[input(PositiveAmount)]
    amount: i64,
    #[input(flatten)]
    terms: RefundTerms,
    #[input(MayBeTicked, default)]
    lines: Vec<String>,
}

#[derive(Clone, Input)]
struct Settlement {
    payment: PaymentId,
    refund: RefundId,
    #[input(Option<MethodCode>)]
    payment_method: Option<String>,
    /// By default the name of the method.
    #[input(Reason, default)]
    note: String,
}

/// An amount that waits for staff, and the form that deals with it.
#[derive(Serialize)]
pub(super) struct Task {
    amount: i64,
    /// The amount in cash, if it is rounded.
    in_cash: Option<i64>,
    form: FormView,
}

#[derive(Serialize)]
pub(super) struct RefundView {
    form: FormView,
}

/// The form that refunds a payment, of which `left` can still be refunded. It proposes the payer's credit, and no more.
pub(super) fn form(bill: &Bill<'_>, payment: &Payment, left: i64) -> RefundView {
    let credit = bill.reservation.totals_of(bill.tab.payer).credit;
    let mut form = refund_of(bill, payment.id, credit.min(left), payment.hotel_method);
    form.offer("/lines", bill.reducible());
    RefundView { form: bill.restored(&payment.id.to_string(), &mut form) }
}

/// The form for the part of the payer's credit that staff returns. It goes against the latest payment, as far as that reaches.
pub(super) fn payout(bill: &Bill<'_>, credit: i64) -> Option<Task> {
    let payer = bill.tab.payer;
    let payments = bill.reservation.accepted_payments();
    let payments = payments.filter(|one| one.payer == payer && !one.is_at_bank() && one.left() > 0);
    // A refund belongs to one payment: the latest of those that cover the most.
    let payment = payments.max_by_key(|one| credit.min(one.left()))?;
    let amount = credit.min(payment.left());
    let method = payment.method.unwrap_or(HotelMethod::BankTransfer);
    let form = refund_of(bill, payment.id, amount, Some(method)).view_for("payout");
    let is_whole = amount == bill.reservation.totals_of(payer).credit;
    let in_cash =
        methods::rounded(&bill.desk.hotel, amount).filter(|cash| is_whole && *cash <= payment.left());
    Some(Task { amount, in_cash, form })
}

fn refund_of(
    bill: &Bill<'_>,
    payment: PaymentId,
    amount: i64,
    method: Option<HotelMethod>,
) -> Form<NewRefund> {
    let mut form = Form::<NewRefund>::new(&bill.context);
    form.fill("/payment", payment.to_string());
    if amount > 0 {
        form.fill("/amount", bill.typed(amount));
    }
    if let Some(method) = method {
        // Money goes back the way it came, even if the hotel no longer takes it that way.
        let method = if method == HotelMethod::MovedCredit { HotelMethod::BankTransfer } else { method };
        let hotel = &bill.desk.hotel;
        let former = hotel.methods().all(|one| one.as_str() != method.as_str()).then_some(method);
        form.fill("/payment_method", method.as_str());
        form.offer(
            "/payment_method",
            methods::choices(bill.locale(), former.into_iter().chain(hotel.methods())),
        );
    }
    form
}

/// The choice for a refund in the bank's dashboard that has exceeded the payer's credit.
pub(super) fn unexplained(bill: &Bill<'_>, payment: &ReceivedPayment) -> Option<Task> {
    (payment.unexplained > 0).then(|| {
        let mut form = Form::<RefundExplain>::new(&bill.context);
        form.fill("/payment_id", payment.id.to_string());
        let form = bill.restored(&format!("explain-{}", payment.id), &mut form);
        Task { amount: payment.unexplained, in_cash: None, form }
    })
}

/// Refunds a part or all of a payment.
#[handler]
async fn give_refund(opened: Opened) -> Result<Response, PageError> {
    let context = &opened.context;
    let tab = opened.tab()?;
    let mut form = Form::<NewRefund>::new(context);
    let mut done = None;
    let submitted = opened.entered(&mut form)?;
    if opened.is_refresh() {
        return preview::of_return(&opened, submitted.and_then(|refund| with_discount(&opened, &refund)));
    }
    // Only the form of a card's refund has no method to choose.
    if opened.fields.has("payment_method") && form.typed("/payment_method").is_empty() {
        form.reject("/payment_method", text!(context.locale, "desk-choose-refund-method"));
    } else if let Some(NewRefund { payment, amount, terms, lines }) = submitted {
        let RefundTerms { reason, beyond_credit, payment_method, allow_overdraft } = terms;
        let (method, amount) = payout_of(&opened, payment, payment_method.as_deref(), amount)?;
        let request = RequestRefund { payment, amount: Some(amount), reason, method, expect: None };
        let choice = RefundChoice {
            beyond_credit,
            lines: numbers(&lines),
            expect: None,
            allows_overdraft: allow_overdraft,
        };
        let call = form.keyed(context, &opened.desk.call);
        let started = match use_cases::payments::refund(context.client(), &call, request, choice).await {
            Ok(refund) => Some(refund),
            Err(PaymentError::Reservations(failure)) => opened.outcome(&mut form, Err(failure))?,
            Err(PaymentError::Payments(failure)) => form.outcome(Err(failure))?,
        };
        if started.is_some() {
            let refunded = text!(context.locale, "desk-amount-refunded", amount = opened.price(amount));
            done = Some(opened.with_new_bill(refunded).await);
        }
    }
    Ok(opened.back_to_tab(&tab, done, &form.value.payment.to_string(), &form))
}

/// The amount of a refund, and its part that is goodwill. `None` if it is too much, or if the choice for that part is missing.
fn with_discount(Opened { reservation, .. }: &Opened, refund: &NewRefund) -> Option<(i64, i64)> {
    let payment = reservation
        .accepted_payments()
        .find(|one| one.id == refund.payment && refund.amount <= one.left())?;
    let beyond = (refund.amount - reservation.totals_of(payment.payer).credit).max(0);
    let implied = (beyond == 0 || !refund.lines.is_empty()).then_some(BeyondCredit::Discount);
    let is_goodwill = refund.terms.beyond_credit.or(implied)? == BeyondCredit::Discount;
    Some((refund.amount, if is_goodwill { beyond } else { 0 }))
}

/// The method and the amount of a refund. The whole credit is rounded if it is paid out in cash.
fn payout_of(
    Opened { desk, reservation, .. }: &Opened,
    payment: PaymentId,
    code: Option<&str>,
    amount: i64,
) -> Result<(Option<HotelMethod>, i64), PageError> {
    let payment = reservation.accepted_payments().find(|one| one.id == payment);
    let own = payment.and_then(|one| one.method).filter(|own| Some(own.as_str()) == code);
    let method = if own.is_some() { own } else { methods::chosen(&desk.hotel, code)? };
    let settles = |one: &&ReceivedPayment| {
        method.is_some_and(HotelMethod::is_cash) && amount == reservation.totals_of(one.payer).credit
    };
    let left = payment.filter(settles).map_or(0, ReceivedPayment::left);
    Ok((method, methods::rounded(&desk.hotel, amount).filter(|rounded| *rounded <= left).unwrap_or(amount)))
}

#[handler]
async fn explain(Posted(opened): Posted) -> Result<Response, PageError> {
    let tab = opened.tab()?;
    let mut form = Form::<RefundExplain>::new(&opened.context);
    let Some(RefundExplain { payment_id: payment, beyond_credit, why }) = opened.submitted(&mut form)? else {
        return Ok(opened.back_to_tab(&tab, None, &format!("explain-{}", form.value.payment_id), &form));
    };
    let reservation = opened.reservation.id;
    let request = ExplainRefund { reservation, payment, beyond_credit, reason: why.reason, expect: None };
    let done = opened.call(request).await.map(|_| text!(opened.locale(), "desk-saved"));
    opened.report_at(done, &opened.tab_href(tab.payer))
}

/// Staff has paid out a refund that the bank could not make.
#[handler]
async fn settle(Posted(opened): Posted) -> Result<Response, PageError> {
    let Settlement { payment, refund, payment_method, mut note } = opened.button()?;
    let context = &opened.context;
    let tab = opened.tab()?;
    let method = methods::chosen(&opened.desk.hotel, payment_method.as_deref())?;
    if let Some(method) = method.filter(|_| note.is_empty()) {
        note = method_name(context.locale, method);
    }
    let request = SettleRefund { payment, refund, note, method, expect: None, checked: None };
    let settled = use_cases::payments::settle_refund(context.client(), &opened.desk.call, request).await;
    report(&opened, &tab, settled, "desk-payout-recorded").await
}

/// Returns to a tab, which shows the message `done` or the words of a refusal.
pub(super) async fn report(
    opened: &Opened,
    tab: &Tab,
    result: Result<(), PaymentError>,
    done: &str,
) -> Result<Response, PageError> {
    let back = &opened.tab_href(tab.payer);
    match result {
        Ok(()) => {
            Ok(opened.redirect_with(back, "", opened.with_new_bill(text!(opened.locale(), done)).await))
        }
        Err(PaymentError::Reservations(failure)) => opened.report_at(Err(failure), back),
        Err(PaymentError::Payments(failure)) => opened.report_at(Err(failure), back),
    }
}
