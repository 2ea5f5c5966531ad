//! Staff cancels a booking or one of its rooms, and chooses the fee.

use contracts::reservations::{Cancel, CancelRoom, Status};
use domain::input::Amount;
use domain::{Currency, Money};
use input::Input;
use poem::{Response, handler};
use serde::Serialize;

use super::{Link, MinorUnits, Opened};
use crate::desk::words;
use crate::kit::{Form, FormView, PageError, format, template, text};

#[derive(Clone, Input)]
struct Cancellation {
    #[input(default)]
    keep: Keep,
    /// The fee of the policy, as the page has shown it.
    #[input(MinorUnits, default)]
    fee: i64,
    #[input(Option<Amount>)]
    amount: Option<i64>,
    #[input(default)]
    refund_now: bool,
}

#[derive(Clone, Copy, Input)]
enum Keep {
    Nothing,
    Fee,
    Other,
}

#[derive(Serialize)]
struct CancelPage {
    link: Link,
    form: FormView,
    /// The total without the room, if only one is cancelled.
    total: Option<i64>,
    /// The refund without a fee.
    refund: i64,
    fee: i64,
    currency: Currency,
    takes_fee: bool,
    /// The fee can exceed the amount paid.
    is_on_credit: bool,
    has_card: bool,
    /// Whether a refund would go to a card.
    was_paid_by_card: bool,
}

template!(CancelPage, "desk/booking/cancel.html");

#[handler]
pub(super) async fn show(opened: Opened) -> Result<Response, PageError> {
    let Opened { context, desk, reservation, .. } = &opened;
    let link = opened.link()?;
    let now = context.hotel_now;
    let mut form = Form::<Cancellation>::new(context);
    form.set_version(reservation.version);
    if opened.submitted(&mut form)?.is_some()
        && let Some(done) = send(&opened, &mut form, link.stay).await?
    {
        return Ok(opened.back("", done));
    }
    let (total, refund, fee) = if let Some(stay) = link.stay {
        let cancel = CancelRoom {
            reservation: reservation.id,
            expect: None,
            stay,
            penalty: None,
            refunds_at_day_end: false,
        };
        let change = match context.preview(&desk.call, cancel).await? {
            Ok(cancelled) => cancelled.change,
            Err(refusal) => return Ok(opened.back("failed", words::refusal(context, &refusal))),
        };
        let mut others = reservation.clone();
        others.stays.retain(|other| other.number != stay);
        let fee_of_all = reservation.discounted(reservation.as_quote()).penalty_at(now);
        let fee = fee_of_all - others.discounted(change.quote.clone()).penalty_at(now);
        (Some(change.quote.total), change.refund, fee.clamp(0, reservation.fee_max().max(0)))
    } else {
        (None, reservation.refund_with(0), reservation.penalty_at(now))
    };
    form.fill("/fee", fee.to_string());
    let action = if link.stay.is_some() { "desk-cancel-room" } else { "desk-cancel-booking" };
    let title = opened.title(action, link.stay).await?;
    let page = CancelPage {
        link,
        form: form.view(),
        total,
        refund,
        fee,
        currency: reservation.currency,
        takes_fee: reservation.status() != Status::Held && (refund > 0 || reservation.fee_max() > 0),
        is_on_credit: reservation.owes_fees_in_full(),
        has_card: reservation.dues.card.is_some(),
        was_paid_by_card: reservation.accepted_payments().any(|payment| payment.is_at_bank()),
    };
    opened.show(&title, &page)
}

/// Returns the notice of the cancellation. `None` after a refusal, which the form then shows.
async fn send(
    opened: &Opened,
    form: &mut Form<Cancellation>,
    stay: Option<u16>,
) -> Result<Option<String>, PageError> {
    let Opened { desk, reservation: before, .. } = opened;
    let locale = opened.locale();
    let Cancellation { keep, fee, amount, refund_now } = form.value.clone();
    let refunds_at_day_end = !refund_now;
    let kept = match (keep, amount) {
        (Keep::Nothing, None) => 0,
        (Keep::Fee, None) => fee,
        (Keep::Other, Some(amount)) => amount,
        _ => {
            form.reject("/amount", text!(locale, "desk-other-amount-unclear"));
            return Ok(None);
        }
    };
    let reservation = before.id;
    let penalty = Some(Money::new(kept, before.currency));
    let expect = form.opened_with::<u32>();
    let refund = if let Some(stay) = stay {
        let cancelled =
            opened.send(form, CancelRoom { reservation, expect, stay, penalty, refunds_at_day_end }).await?;
        cancelled.map(|cancelled| (cancelled.change.refund, cancelled.reservation.billing.refund_due_at))
    } else {
        let cancelled =
            opened.send(form, Cancel { reservation, expect, penalty, refunds_at_day_end }).await?;
        cancelled.map(|cancelled| (before.refund_with(cancelled.penalty()), cancelled.billing.refund_due_at))
    };
    let notice = |refund: i64| match (stay, refund, opened.price(refund)) {
        (None, 0, _) => text!(locale, "desk-booking-cancelled"),
        (None, _, back) => text!(locale, "desk-booking-cancelled-with-refund", back = back),
        (Some(_), 0, _) => text!(locale, "desk-room-cancelled"),
        (Some(_), _, back) => text!(locale, "desk-room-cancelled-with-refund", refund = back),
    };
    let with_date = |(refund, due_at): (i64, Option<protocol::Timestamp>)| {
        let at = due_at.filter(|_| refund > 0).map(|at| format::instant(locale, at, &desk.hotel.time_zone));
        let later = at.map(|at| text!(locale, "desk-refund-sent-at", at = at));
        locale.language.join_sentences(&[notice(refund)].into_iter().chain(later).collect::<Vec<_>>())
    };
    Ok(refund.map(with_date))
}
