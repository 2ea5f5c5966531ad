//! The payments of one payer, and the form that records another.

use contracts::payments::{Dispute, HotelMethod, Payment, PaymentStatus, Refund, RefundReason, RefundStatus};
use contracts::reservations::{FolioItem, Payer, RecordPayment, Reservation};
use domain::input::{MethodCode, PositiveAmount};
use domain::{Date, InvoiceId, Money};
use edge::{get_and_post, post};
use group::{Call, Failure};
use input::Input;
use poem::{Response, Route, handler};
use protocol::Timestamp;
use serde::Serialize;
use use_cases::payments::{PaymentError, pay_at_hotel};

use super::bill::Bill;
use super::{MinorUnits, Opened, Posted, credit, refunds, void};
use crate::desk::methods::{self, method_name};
use crate::kit::{Form, FormView, PageError, format, text};
use crate::parts::card;

pub(super) fn add_to(routes: Route) -> Route {
    routes
        .at("/desk/:hotel/bookings/:reservation/card", get_and_post(super::card::show))
        .at("/desk/:hotel/bookings/:reservation/payments", post(take_payment))
        .at("/desk/:hotel/bookings/:reservation/payments/method", post(void::change_method))
        .at("/desk/:hotel/bookings/:reservation/payments/move", post(credit::send))
        .at("/desk/:hotel/bookings/:reservation/payments/void", post(void::void_payment))
}

#[derive(Clone, Input)]
struct NewPayment {
    #[input(PositiveAmount)]
    amount: i64,
    #[input(MethodCode)]
    method: String,
    invoice: Option<InvoiceId>,
    value_date: Option<Date>,
    /// The part beyond the balance that staff was asked about.
    #[input(MinorUnits, default)]
    excess: i64,
}

#[derive(Serialize)]
pub(super) struct MoneyView<'a> {
    is_missing: bool,
    due: Option<i64>,
    credit: i64,
    on_account: Option<i64>,
    /// The guest's part and the invoices that can be paid separately: the id, the label and the typed amount of each.
    subjects: Vec<(String, String, String)>,
    form: FormView,
    /// Staff is asked about it before a payment that exceeds the balance is recorded.
    excess: Option<i64>,
    /// The name of the method that the question is about.
    asked_method: Option<String>,
    takes_card: bool,
    /// The code and the name of each method that the hotel has named.
    methods: Vec<(String, String)>,
    /// The balance in cash, if it is rounded.
    in_cash: Option<i64>,
    /// The credit that goes to cards when the day ends.
    to_cards: i64,
    payout: Option<refunds::Task>,
    counts: Vec<void::Count>,
    payments: Vec<PaymentRow<'a>>,
}

#[derive(Serialize)]
struct PaymentRow<'a> {
    id: String,
    record: &'a Payment,
    amount: i64,
    method: String,
    at: Timestamp,
    /// The key of its label, and the CSS class of its pill.
    status: (&'static str, &'static str),
    refunds: Vec<RefundRow>,
    disputes: Vec<DisputeRow>,
    is_at_hotel: bool,
    /// The amount that can be refunded.
    left: i64,
    refund: Option<refunds::RefundView>,
    void: Option<void::VoidForms>,
    move_credit: Option<credit::CreditMoveView>,
    unexplained: Option<refunds::Task>,
}

#[derive(Serialize)]
struct RefundRow {
    id: String,
    amount: Money,
    status: &'static str,
    how: Option<String>,
    is_to_pay_out: bool,
}

#[derive(Serialize)]
struct DisputeRow {
    amount: Money,
    status: String,
    /// The bank's id, and its code for the claim.
    reference: String,
    is_open: bool,
}

pub(super) async fn view<'a>(bill: &Bill<'_>, payments: Option<&'a [Payment]>) -> MoneyView<'a> {
    let reservation = &bill.reservation;
    let payer = bill.tab.payer;
    let locale = bill.locale();
    let totals = reservation.totals_of(payer);
    let (due, back) = (totals.due, reservation.credit_return(payer, &totals));
    let own = reservation.due_from(payer);
    let whole = if due > own { "desk-guest-part" } else { "desk-whole-balance" };
    let mut subjects =
        Vec::from_iter((own > 0).then(|| (String::new(), text!(locale, whole), bill.typed(own))));
    for (one, open) in reservation.open_invoices_of(payer) {
        if open > 0 && (one.is_on_account || open < own) {
            let label = format!("{} ({})", one.invoice.number, bill.price(open));
            subjects.push((one.invoice.id.to_string(), label, bill.typed(open)));
        }
    }
    let mut form = Form::<NewPayment>::new(&bill.context);
    form.fill("/amount", subjects.first().map_or("", |first| first.2.as_str()));
    let view = bill.restored("payment", &mut form);
    let excess = form.typed("/excess").parse::<i64>().ok().filter(|excess| *excess > 0 && form.is_valid());
    let asked = bill.desk.hotel.methods().find(|method| method.as_str() == form.typed("/method"));
    let counts = void::counts(bill, payments.unwrap_or_default()).await;
    // A payment of 0 only saves a card.
    let is_shown = |payment: &&Payment| {
        payment.payer.unwrap_or_default() == payer && payment.amount.is_some_and(|amount| amount.amount > 0)
    };
    let shown = payments.into_iter().flatten().filter(is_shown);
    let named = bill.desk.hotel.methods().filter(|method| matches!(method, HotelMethod::Named { .. }));
    MoneyView {
        is_missing: payments.is_none(),
        due: (due > 0).then_some(due),
        credit: totals.credit,
        on_account: (due > own).then_some(due - own),
        subjects,
        form: view,
        excess,
        asked_method: asked.map(|method| method_name(locale, method)),
        to_cards: back.to_cards,
        payout: refunds::payout(bill, back.by_staff).filter(|_| back.by_staff > 0 && bill.may_refund()),
        counts,
        methods: named.map(|method| (method.as_str().to_owned(), method.label().to_owned())).collect(),
        in_cash: methods::rounded(&bill.desk.hotel, due),
        takes_card: bill.context.site.has_bank()
            && payer == Payer::Booker
            && super::card::payable(reservation).is_some(),
        payments: shown.map(|payment| payment_row(bill, payment)).collect(),
    }
}

fn payment_row<'a>(bill: &Bill<'_>, payment: &'a Payment) -> PaymentRow<'a> {
    let Opened { context, reservation, .. } = bill.opened;
    let locale = bill.locale();
    let status = match payment.status {
        PaymentStatus::Processing => ("desk-in-progress", "heed"),
        PaymentStatus::RequiresAction => ("desk-waiting-for-guest-bank", "heed"),
        PaymentStatus::Succeeded => ("desk-paid", "good"),
        PaymentStatus::Failed => ("desk-failed", ""),
        PaymentStatus::PartiallyRefunded => ("desk-partly-refunded", ""),
        PaymentStatus::Refunded => ("desk-refunded", ""),
        PaymentStatus::Voided => ("desk-voided", ""),
    };
    let name = |method: HotelMethod| method_name(locale, method);
    let received = reservation.billing.payments.iter().find(|received| received.id == payment.id);
    let disputes = received.map(|received| received.refunds.disputes).unwrap_or_default();
    let amount = payment.amount.map_or(0, |amount| amount.amount);
    let sent = payment.refunds.iter().filter(|refund| refund.status != RefundStatus::Failed);
    let left = amount - sent.map(|refund| refund.amount.amount).sum::<i64>() - disputes.lost;
    let refund_row = |refund: &Refund| {
        let is_unpaid = refund.is_unresolved();
        let is_moved = refund.settled_with == Some(HotelMethod::MovedCredit);
        let is_to_pay_out = is_unpaid && !disputes.blocks_refunds && (left > 0 || disputes.lost == 0);
        let status = match refund.status {
            RefundStatus::Succeeded if is_moved => "desk-credit-moved-away",
            RefundStatus::Failed if is_moved => "desk-credit-taken-back",
            RefundStatus::Succeeded if refund.reason == RefundReason::AtBank => "desk-refund-done-at-bank",
            RefundStatus::Pending => "desk-refund-pending",
            RefundStatus::Succeeded => "desk-refund-done",
            RefundStatus::Failed if is_to_pay_out => "desk-payout-due",
            RefundStatus::Failed if is_unpaid => "desk-refund-disputed",
            RefundStatus::Failed if refund.is_withdrawn => "desk-refund-withdrawn",
            RefundStatus::Failed => "desk-replaced-by-another-refund",
        };
        let method = refund.settled_with.or(payment.hotel_method);
        let how = match (&refund.reason, &refund.settled_otherwise) {
            (RefundReason::Requested(booking), _) if is_moved => Some(booking.clone()),
            (_, Some(how)) => Some(method.filter(|one| one.label() == how).map_or_else(|| how.clone(), name)),
            (_, None) => None,
        };
        RefundRow { id: refund.id.to_string(), amount: refund.amount, status, how, is_to_pay_out }
    };
    let dispute_row = |dispute: &Dispute| DisputeRow {
        amount: dispute.state.amount,
        status: crate::desk::disputes::describe(context, dispute.state, &reservation.time_zone),
        reference: format!("{} · {}", dispute.reference, dispute.reason),
        is_open: dispute.state.status.is_open(),
    };
    let is_paid = matches!(payment.status, PaymentStatus::Succeeded | PaymentStatus::PartiallyRefunded);
    let method = payment.hotel_method.map(name).or_else(|| payment.method.clone());
    PaymentRow {
        refund: (is_paid && left > 0 && !disputes.blocks_refunds && bill.may_refund())
            .then(|| refunds::form(bill, payment, left)),
        void: void::forms(bill, payment).filter(|_| bill.may_refund()),
        move_credit: received.and_then(|own| credit::form(bill, own)).filter(|_| bill.may_refund()),
        unexplained: received.and_then(|own| refunds::unexplained(bill, own)).filter(|_| bill.may_refund()),
        id: payment.id.to_string(),
        record: payment,
        amount,
        method: method.unwrap_or_else(|| text!(locale, "desk-card")),
        at: payment.succeeded_at.unwrap_or(payment.created_at),
        status,
        refunds: payment.refunds.iter().map(refund_row).collect(),
        disputes: payment.disputes.iter().map(dispute_row).collect(),
        is_at_hotel: payment.hotel_method.is_some(),
        left,
    }
}

/// Records a payment at the hotel.
#[handler]
async fn take_payment(Posted(opened): Posted) -> Result<Response, PageError> {
    let tab = opened.tab()?;
    let mut form = Form::<NewPayment>::new(&opened.context);
    let done = record(&opened, tab.payer, &mut form).await?;
    Ok(opened.back_to_tab(&tab, done, "payment", &form))
}

/// Waits until the payment has a receipt, and returns the notice. Otherwise the form has the reason, or the excess to ask about.
async fn record(
    opened: &Opened,
    payer: Payer,
    form: &mut Form<NewPayment>,
) -> Result<Option<String>, PageError> {
    let Some(NewPayment { amount, method, invoice, value_date, excess }) = opened.submitted(form)? else {
        return Ok(None);
    };
    let Opened { context, desk, reservation: before, .. } = opened;
    let locale = context.locale;
    // Other values under the form's key are refused: after Back, they would be a second payment and not a correction.
    let call = Call { keyed: desk.call.keyed.clone(), ..form.keyed(context, &desk.call) };
    let reservation = before.id;
    let method = desk.hotel.method(&method).ok_or(PageError::BadRequest)?;
    let owed = owed_by(before, payer);
    let in_cash = |exact| methods::rounded(&desk.hotel, exact).filter(|_| method.is_cash()).unwrap_or(exact);
    let due = before.totals_of(payer).due;
    let amount = if amount == due || amount == owed { in_cash(amount) } else { amount };
    let paid = Money::new(amount, before.currency);
    form.fill("/excess", "");
    let step = before.currency.rounding_increment();
    if amount % step != 0 && amount != due {
        form.reject("/amount", text!(locale, "desk-amount-step-invalid", step = opened.price(step)));
        return Ok(None);
    }
    if method.is_cash() && !desk.hotel.takes_cash() {
        form.reject("/amount", text!(locale, "refused-cash-turned-off"));
        return Ok(None);
    }
    let beyond = if amount == in_cash(owed) { 0 } else { amount - owed };
    // The excess may be this form's own first post, which only its key tells. So the command is sent, with an amount that is refused.
    let must_ask = beyond > excess;
    let amount = Some(if must_ask { Money::new(0, before.currency) } else { paid });
    // The booker can pay for the other guests too.
    let payer = Some(payer).filter(|payer| *payer != Payer::Booker || invoice.is_some());
    let mode = context.site.dependencies.bank.mode;
    let request = RecordPayment { reservation, method, amount, value_date, mode, invoice, payer };
    let payment = match pay_at_hotel(context.client(), &call, request).await {
        Ok(payment) => payment,
        Err(PaymentError::Payments(Failure::Refused(_))) if must_ask => {
            form.fill("/excess", beyond.to_string());
            return Ok(None);
        }
        Err(PaymentError::Reservations(failure)) => return form.outcome(Err(failure)),
        Err(PaymentError::Payments(failure)) => return form.outcome(Err(failure)),
    };
    Ok(match card::outcome(context, &desk.call, payment).await {
        Some(payment) if payment.status == PaymentStatus::Failed => {
            form.reject("/amount", text!(locale, "desk-payment-not-recorded"));
            None
        }
        None => Some(text!(locale, "desk-slow-answer")),
        Some(payment) => {
            let amount = format::money(locale, payment.amount.unwrap_or(paid));
            Some(text!(locale, "desk-payment-recorded", amount = amount))
        }
    })
}

/// The most that a payment settles. The booker can pay for the other guests too, and money that arrives takes a write-off back.
fn owed_by(reservation: &Reservation, payer: Payer) -> i64 {
    let folio = &reservation.folio;
    let (due, written_off) = if payer == Payer::Booker {
        (reservation.totals().due, folio.sum_of_guests(FolioItem::is_write_off))
    } else {
        (reservation.totals_of(payer).due, folio.sum_of(payer, FolioItem::is_write_off))
    };
    due - written_off.min(0)
}
