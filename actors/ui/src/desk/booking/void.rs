//! A payment that staff has entered by mistake is voided, or replaced by one with the right method.

use contracts::payments::{HotelMethod, Payment, PaymentStatus, VoidPayment};
use contracts::reservations::{CASH_PAGE_MAX, CashEntry, CashKind, FolioItem, GetCashDay, Reason};
use domain::input::MethodCode;
use domain::{Date, Money, PaymentId};
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::bill::Bill;
use super::{Opened, preview, refunds};
use crate::desk::methods;
use crate::kit::form::FormState;
use crate::kit::{Form, FormView, PageError, format, text};

/// The number of business days, from that of a payment on, in which the next cash count is looked for.
const COUNT_DAYS_MAX: i32 = 7;

#[derive(Clone, Input)]
struct Void {
    payment: PaymentId,
    #[input(Reason)]
    reason: String,
}

#[derive(Clone, Input)]
struct NewMethod {
    payment: PaymentId,
    #[input(Reason)]
    reason: String,
    #[input(MethodCode)]
    payment_method: String,
}

#[derive(Serialize)]
pub(super) struct VoidForms {
    /// `None` for moved credit.
    method: Option<FormView>,
    void: FormView,
}

/// A cash count whose difference a voided payment explains.
#[derive(Serialize)]
pub(super) struct Count {
    entry: u32,
    date: Date,
    difference: Money,
}

/// `None` unless staff has entered the payment, and nothing of it has gone back.
pub(super) fn forms(bill: &Bill<'_>, payment: &Payment) -> Option<VoidForms> {
    let entered = payment.hotel_method.filter(|_| payment.status == PaymentStatus::Succeeded)?;
    let context = &bill.context;
    let mut method = Form::<NewMethod>::new(context);
    let mut void = Form::<Void>::new(context);
    method.fill("/payment", payment.id.to_string());
    void.fill("/payment", payment.id.to_string());
    let others = methods::choices(
        context.locale,
        bill.desk.hotel.methods().filter(|one| one.as_str() != entered.as_str()),
    );
    method.fill("/payment_method", others.first()?.value.clone());
    method.offer("/payment_method", others);
    method.fill("/reason", text!(context.locale, "desk-wrong-method"));
    let method = (entered != HotelMethod::MovedCredit)
        .then(|| bill.restored(&format!("method-{}", payment.id), &mut method));
    Some(VoidForms { method, void: bill.restored(&format!("void-{}", payment.id), &mut void) })
}

/// The counts that have absorbed the errors of voided payments, and are not reversed.
///
/// For example, 645 was entered as cash but paid by card, and the evening's count was 645 short. The void takes the 645 out of the
/// cash book a second time, until that difference is reversed.
pub(super) async fn counts(bill: &Bill<'_>, payments: &[Payment]) -> Vec<Count> {
    let is_cash = |payment: &Payment| payment.hotel_method.is_some_and(HotelMethod::is_cash);
    let mut counts: Vec<Count> = Vec::new();
    for voided in payments {
        if voided.status != PaymentStatus::Voided {
            continue;
        }
        let amount = voided.amount.map_or(0, |amount| amount.amount);
        let replaces = |new: &Payment| {
            is_cash(new) && new.amount == voided.amount && new.created_at >= voided.created_at
        };
        let error = if is_cash(voided) {
            -amount
        } else if payments.iter().any(replaces) {
            amount
        } else {
            continue;
        };
        // The count may have had a small difference of its own.
        let explains = |count: &CashEntry| count.amount.abs_diff(error) < count.amount.unsigned_abs();
        let Some(count) = next_count(bill, voided).await.filter(explains) else { continue };
        if counts.iter().all(|known| known.entry != count.number) {
            let difference = Money::new(count.amount, count.currency);
            counts.push(Count { entry: count.number, date: count.date, difference });
        }
    }
    counts
}

/// The first count between a payment and its void, unless it is reversed.
async fn next_count(bill: &Bill<'_>, voided: &Payment) -> Option<CashEntry> {
    let hotel = &bill.desk.hotel;
    let own = FolioItem::Payment { payment: voided.id };
    let lines = &bill.reservation.folio.lines;
    let from = lines.iter().find(|line| line.item == own)?.posted_at;
    let until = lines.iter().rfind(|line| line.item == own)?.posted_at;
    let first = format::business_date(hotel, from);
    let last = format::business_date(hotel, until);
    for days in 0..COUNT_DAYS_MAX.min(last.0 - first.0 + 1) {
        let date = Some(first.plus_days(days));
        let request = GetCashDay { hotel: hotel.id, date, after: 0, limit: CASH_PAGE_MAX as u32 };
        let day = bill.call(request).await.ok()?;
        let is_between =
            |entry: &CashEntry| entry.kind == CashKind::Count && (from..=until).contains(&entry.at);
        if let Some(count) = day.entries.into_iter().find(is_between) {
            return count.is_reversible().then_some(count);
        }
    }
    None
}

#[handler]
pub(super) async fn void_payment(opened: Opened) -> Result<Response, PageError> {
    let mut form = Form::<Void>::new(&opened.context);
    let submitted = opened.submitted(&mut form)?;
    if opened.is_refresh() {
        let payment = opened.reservation.accepted_payments().find(|one| one.id == form.value.payment);
        return preview::of_return(&opened, payment.map(|payment| (payment.captured, 0)));
    }
    let Some(Void { payment, reason }) = submitted else {
        return Ok(opened.back_to_tab(&opened.tab()?, None, &format!("void-{}", form.value.payment), &form));
    };
    send(&opened, &form, VoidPayment { payment, reason, replace_with: None, expect: None }).await
}

#[handler]
pub(super) async fn change_method(opened: Opened) -> Result<Response, PageError> {
    let mut form = Form::<NewMethod>::new(&opened.context);
    let Some(NewMethod { payment, reason, payment_method }) = opened.submitted(&mut form)? else {
        return Ok(opened.back_to_tab(
            &opened.tab()?,
            None,
            &format!("method-{}", form.value.payment),
            &form,
        ));
    };
    let replace_with = methods::chosen(&opened.desk.hotel, Some(&payment_method))?;
    send(&opened, &form, VoidPayment { payment, reason, replace_with, expect: None }).await
}

async fn send(opened: &Opened, form: &FormState, request: VoidPayment) -> Result<Response, PageError> {
    let tab = opened.tab()?;
    let done = if request.replace_with.is_some() { "desk-payment-replaced" } else { "desk-payment-voided" };
    let call = form.keyed(&opened.context, &opened.desk.call);
    let voided = use_cases::payments::void(opened.context.client(), &call, request).await;
    refunds::report(opened, &tab, voided, done).await
}
