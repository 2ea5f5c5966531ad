//! Credit moves to another booking of the hotel.

use contracts::payments::PaymentStatus;
use contracts::reservations::{BookingNumber, ListGuests, MoveCredit, ReceivedPayment};
use domain::input::PositiveAmount;
use domain::{PaymentId, ReservationId};
use input::{Input, Text};
use poem::{Response, handler};
use serde::Serialize;
use use_cases::payments::{StartFailure, move_credit};

use super::Opened;
use super::bill::{Bill, Tab};
use crate::kit::form::FormState;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, text};
use crate::parts::card;

#[derive(Clone, Input)]
struct CreditMove {
    payment: PaymentId,
    #[input(PositiveAmount)]
    amount: i64,
    /// The number or the id of the other booking.
    #[input(Text<1, 64>)]
    booking: String,
}

#[derive(Serialize)]
pub(super) struct CreditMoveView {
    form: FormView,
}

/// `None` unless the payer has credit, and a part of the payment is left.
pub(super) fn form(bill: &Bill<'_>, payment: &ReceivedPayment) -> Option<CreditMoveView> {
    let amount = bill.reservation.totals_of(payment.payer).credit.min(payment.left());
    (payment.is_accepted() && amount > 0 && !payment.refunds.disputes.blocks_refunds).then(|| {
        let name = format!("move-{}", payment.id);
        let mut form = Form::<CreditMove>::new(bill.context);
        form.fill("/payment", payment.id.to_string());
        form.fill("/amount", format::amount_field(bill.context.locale, amount, bill.reservation.currency));
        bill.tab.restore(bill.context, &name, &mut form);
        CreditMoveView { form: form.view_for(name) }
    })
}

#[handler]
pub(in crate::desk) async fn send(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let opened = Opened::of(&mut context).await?;
    let tab = Tab::of(&context)?;
    let mut form = Form::<CreditMove>::new(&context);
    if let Some(new) = form.submitted(&context, &fields)?
        && let Some(done) = record(&context, &opened, new, &mut form).await?
    {
        return Ok(context.redirect_with(&opened.tab_href(tab.payer), "", done));
    }
    Ok(tab.again(&mut context, &opened, &format!("move-{}", form.value.payment), &form))
}

/// Returns the notice. Otherwise the form has the reason.
async fn record(
    context: &PageContext,
    opened: &Opened,
    CreditMove { payment, amount, booking }: CreditMove,
    form: &mut FormState,
) -> Result<Option<String>, PageError> {
    let locale = context.locale;
    let Some(to) = find(context, opened, booking).await? else {
        form.reject("/booking", text!(locale, "desk-credit-no-booking"));
        return Ok(None);
    };
    let call = form.keyed(context, &opened.desk.call);
    let request = MoveCredit { reservation: opened.reservation.id, payment, amount: Some(amount), to };
    let new = match move_credit(context.client(), &call, request).await {
        Ok(new) => new,
        Err(StartFailure::Reservations(failure)) => return form.outcome(Err(failure)),
        Err(StartFailure::Payments(failure)) => return form.outcome(Err(failure)),
    };
    let amount = format::amount(locale, amount, opened.reservation.currency);
    let number = BookingNumber::from(to).to_string();
    Ok(match card::outcome(context, &opened.desk.call, new).await.map(|new| new.status) {
        Some(PaymentStatus::Failed) => {
            form.reject("/amount", text!(locale, "desk-credit-not-moved"));
            None
        }
        None => Some(text!(locale, "desk-slow-answer")),
        Some(_) => Some(text!(locale, "desk-credit-moved", amount = amount, number = number)),
    })
}

async fn find(
    context: &PageContext,
    opened: &Opened,
    text: String,
) -> Result<Option<ReservationId>, PageError> {
    let Ok(number) = text.parse::<BookingNumber>() else { return Ok(text.parse().ok()) };
    let hotel = opened.desk.hotel.id;
    let request = ListGuests { hotel, text, after: None, limit: 10, with_reservations: true };
    let found = context.find(&opened.desk.call.masked(), request).await?;
    Ok(found.reservations.iter().map(|one| one.id).find(|id| BookingNumber::from(*id) == number))
}
