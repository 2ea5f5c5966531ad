//! The terms of a booking, and the money that follows from them: its option, its deposit, the saved card, payment links and unpaid fees.

use std::collections::BTreeSet;

use contracts::channels::ChannelPayment;
use contracts::payments::BankMode;
use contracts::reservations::{
    Collection, Confirm, Deadline, ExtendDeadline, FolioItem, Payer, PaymentLinkCreate, PaymentRequest,
    RequestPayment, RequestReason, RetryCharge, SavedCardCharge, Source, Status, WaiveFees,
};
use domain::{Date, Money};
use edge::post;
use input::Input;
use poem::{Response, Route, handler};
use serde::Serialize;

use super::{Opened, Posted};
use crate::desk::words;
use crate::kit::format::{self, amount};
use crate::kit::{Form, PageError, text};
use crate::parts::terms;

pub(super) fn add_to(routes: Route) -> Route {
    routes
        .at("/desk/:hotel/bookings/:reservation/payment-link", post(send_link))
        .at("/desk/:hotel/bookings/:reservation/charge", post(charge_again))
        .at("/desk/:hotel/bookings/:reservation/option", post(change_deadline))
        .at("/desk/:hotel/bookings/:reservation/waive", post(waive))
}

/// The variable `terms` of `desk/booking/terms.html`.
#[derive(Serialize)]
pub(super) struct TermsView {
    /// The names of the payment terms.
    payment: Vec<String>,
    /// As the guest reads them, until the arrival.
    cancellation: Option<String>,
    option: Option<LastDay>,
    /// The due date of the deposit, if staff can change it.
    deposit_day: Option<LastDay>,
    deposit: Option<UnpaidDeposit>,
    request: Option<Request>,
    card: Option<String>,
    /// The amount that the card is being charged.
    charging: Option<String>,
    next: Option<NextCharge>,
    can_charge: bool,
    /// The limit of the card, if more is due.
    chargeable: Option<String>,
    can_link: bool,
    /// The amount of a charge that has failed.
    overdue: Option<String>,
    fees: Option<String>,

    version: u32,
}

#[derive(Serialize)]
struct LastDay {
    until: String,
    /// The value and the limits of the date's field.
    value: String,
    min: String,
    max: String,
}

#[derive(Serialize)]
struct UnpaidDeposit {
    rows: Vec<(String, String)>,
    is_overdue: bool,
    amount: String,
    /// The amount as it is typed.
    field: String,
}

#[derive(Serialize)]
struct Request {
    title: String,
    amount: String,
    /// When the link was mailed, if the guest has an address.
    at: Option<String>,
}

#[derive(Serialize)]
struct NextCharge {
    amount: String,
    at: String,
}

pub(super) fn view(opened: &Opened) -> TermsView {
    let Opened { context, desk, reservation, .. } = opened;
    let locale = context.locale;
    let now = context.hotel_now;
    let status = reservation.status();
    let price = |minor| amount(locale, minor, reservation.currency);
    let time = |at| format::deadline(locale, at, &reservation.time_zone, now);
    let has_email = reservation.booker.guest.email.is_some();
    let request = |request: PaymentRequest| Request {
        title: text!(locale, request_title(request.reason)),
        amount: price(request.amount),
        at: has_email.then(|| time(request.at)),
    };
    let today = format::today_in(now, &reservation.time_zone);
    let last_day = |until: Date| LastDay {
        until: format::day(locale, until),
        value: until.to_string(),
        min: today.to_string(),
        max: reservation.dates().check_in().max(today).to_string(),
    };
    let deposit = |due_on: Date| UnpaidDeposit {
        rows: guest_texts::deposit_rows(locale, reservation),
        is_overdue: due_on < desk.today,
        amount: price(reservation.deposit_due()),
        field: format::amount_field(locale, reservation.deposit_due(), reservation.currency),
    };
    let charging = match reservation.dues.collection {
        Some(Collection::Charging { amount, .. }) => Some(price(amount)),
        Some(Collection::Requested(_)) | None => None,
    };
    let is_idle = opened.can_bill() && charging.is_none();
    let has_card = is_idle && reservation.dues.card.is_some();
    let chargeable = reservation.chargeable(&desk.hotel);
    let overdue = reservation.overdue_at(now).min(chargeable);
    let fees = reservation.unpaid_fees();
    let has_arrived = matches!(status, Status::CheckedIn | Status::CheckedOut);
    let is_owed =
        reservation.totals().due_for_stay > 0 || (has_arrived && reservation.due_from(Payer::Booker) > 0);
    let is_billed = reservation.folio.routing.rooms.company().is_some()
        && reservation.folio.sum_of_guests(FolioItem::is_in_room_price) == 0;
    let names: BTreeSet<String> = if is_billed {
        BTreeSet::from([text!(locale, "schedule-company")])
    } else if let Some(portal) = &reservation.origin.portal
        && (matches!(reservation.origin.source, Source::Channel { .. })
            || portal.payment != ChannelPayment::AtHotel)
    {
        let name = reservation.origin.source.name();
        let terms = match portal.payment {
            ChannelPayment::AtChannel => "desk-paid-at-portal",
            ChannelPayment::VirtualCard => "desk-paid-by-virtual-card",
            ChannelPayment::AtHotel => "desk-portal-paid-at-hotel",
        };
        BTreeSet::from([text!(locale, terms, name = words::portal(name))])
    } else {
        reservation.parts.iter().map(|part| words::payment_terms(locale, part.payment)).collect()
    };
    let has_terms = matches!(status, Status::Held | Status::Confirmed) && !reservation.terms.is_day_use;
    let next = reservation.scheduled_charges(now).into_iter().next();
    TermsView {
        payment: names.into_iter().collect(),
        cancellation: has_terms.then(|| terms::of_booking(reservation, locale, now)),
        option: reservation.open_option().map(last_day),
        deposit_day: reservation.deadline(Deadline::OfDeposit).map(last_day),
        deposit: reservation.deposit_due_on().map(deposit),
        request: reservation.payment_request().map(request),
        card: reservation.dues.card.as_ref().map(|card| card.label.clone()),
        charging,
        next: next.map(|charge| NextCharge { amount: price(charge.amount), at: time(charge.at) }),
        can_charge: is_idle && chargeable > 0,
        chargeable: (has_card && chargeable < reservation.booker_totals().due).then(|| price(chargeable)),
        can_link: is_idle && is_owed && has_email && context.site.dependencies.bank.mode != BankMode::None,
        overdue: (has_card && reservation.payment_request().is_some() && overdue > 0).then(|| price(overdue)),
        fees: (fees > 0).then(|| price(fees)),

        version: reservation.version,
    }
}

const fn request_title(reason: RequestReason) -> &'static str {
    match reason {
        RequestReason::Staff => "desk-payment-requested",
        RequestReason::NoCard => "desk-due-without-card",
        RequestReason::ChargeFailed => "desk-charge-failed",
        RequestReason::AuthenticationRequired => "desk-authentication-required",
        RequestReason::NotAgreed => "desk-due-beyond-mandate",
        RequestReason::Outage => "desk-due-after-outage",
    }
}

#[handler]
async fn send_link(Posted(opened): Posted) -> Result<Response, PageError> {
    let Opened { context, reservation, .. } = &opened;
    let locale = context.locale;
    let Some(link) = opened.submitted(&mut Form::<PaymentLinkCreate>::new(context))? else {
        return Ok(opened.back("failed", text!(locale, "desk-link-amount-invalid")));
    };
    let amount = link.amount.map(|amount| Money::new(amount, reservation.currency));
    let sent = opened.call(RequestPayment { reservation: reservation.id, amount, expect: None }).await;
    let card = reservation.due_from_virtual_card();
    if sent.is_err() && amount.is_none() && card > 0 && card == reservation.totals().due_for_stay {
        return Ok(opened.back("failed", text!(locale, "desk-virtual-card")));
    }
    if sent.as_ref().is_ok_and(|sent| sent.correspondence.has_unsent_mail) {
        return Ok(opened.back("heed", text!(locale, "desk-mail-held-back")));
    }
    opened
        .report_mail(sent.map(|sent| text!(locale, "desk-payment-link-sent-to", email = words::email(&sent))))
}

#[handler]
async fn charge_again(opened: Opened) -> Result<Response, PageError> {
    let mut form = Form::<SavedCardCharge>::new(&opened.context);
    let Some(SavedCardCharge { amount }) = opened.submitted(&mut form)? else {
        return Ok(opened.back("failed", text!(opened.locale(), "desk-charge-amount-invalid")));
    };
    let amount = amount.map(|amount| Money::new(amount, opened.reservation.currency));
    let request = RetryCharge { reservation: opened.reservation.id, amount, expect: None };
    let started = opened.call_once(&form, request).await;
    opened.report(started.map(|_| text!(opened.locale(), "desk-charge-pending")))
}

#[handler]
async fn waive(Posted(opened): Posted) -> Result<Response, PageError> {
    let waived = opened.call(WaiveFees { reservation: opened.reservation.id, expect: None }).await;
    opened.report(waived.map(|_| text!(opened.locale(), "desk-fee-waived")))
}

#[derive(Clone, Input)]
struct DeadlineChange {
    until: Date,
    /// The button that accepts the option for the guest.
    #[input(default)]
    confirm: bool,
    /// Whether the date is that of the deposit.
    #[input(default)]
    deposit: bool,
}

/// Extends or confirms an option, or extends the time to pay a deposit. An option is released like any other hold.
#[handler]
async fn change_deadline(Posted(opened): Posted) -> Result<Response, PageError> {
    let locale = opened.locale();
    let mut form = Form::<DeadlineChange>::new(&opened.context);
    let Some(DeadlineChange { until, confirm, deposit }) = opened.submitted(&mut form)? else {
        return Ok(opened.back("failed", text!(locale, "invalid-deadline")));
    };
    let reservation = opened.reservation.id;
    let expect = form.opened_with::<u32>();
    let result = if confirm {
        let command =
            Confirm { reservation, code: None, has_verified_account: false, by_transfer: false, expect };
        opened
            .call(command)
            .await
            .map(|booked| text!(locale, "desk-booking-made", name = &booked.booker.guest.name))
    } else {
        let date = format::day(locale, until);
        let (deadline, done) = if deposit {
            (Deadline::OfDeposit, text!(locale, "desk-deposit-due-by", date = date))
        } else {
            (Deadline::OfOption, text!(locale, "desk-option-until", date = date))
        };
        opened.call(ExtendDeadline { reservation, deadline, until, expect }).await.map(|_| done)
    };
    opened.report(result)
}
