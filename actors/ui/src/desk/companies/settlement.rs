//! The form that settles bookings with a portal or an agent, and records their payout.

use contracts::payments::HotelMethod;
use contracts::reservations::{
    BookingItem, BookingNumber, Company, GetAccount, INVOICED_BOOKINGS_MAX, PaymentReference, Payout,
    SettleBookings,
};
use contracts::scope;
use domain::input::{MethodCode, PositiveAmount};
use domain::{Date, ReservationId};
use input::{Input, List};
use poem::{Response, handler};
use serde::Serialize;

use super::{href, open};
use crate::desk::frame::Section;
use crate::desk::{methods, named_bookings};
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, PageContext, PageError, format, template, text};

#[derive(Clone, Input)]
struct NewSettlement {
    #[input(List<ReservationId, 0, INVOICED_BOOKINGS_MAX>, default)]
    reservation_ids: Vec<ReservationId>,
    #[input(Option<PositiveAmount>)]
    amount: Option<i64>,
    #[input(default)]
    pay_out: bool,
    #[input(MethodCode)]
    method: String,
    #[input(Option<PaymentReference>)]
    reference: Option<String>,
    value_date: Option<Date>,
}

#[derive(Serialize)]
struct SettlementPage {
    href: String,
    form: FormView,
    /// The net amount of the bookings that are ticked at first; `None` if no booking has an open item.
    due: Option<String>,
}

template!(SettlementPage, "desk/companies/settlement.html");

#[handler]
pub(in crate::desk) async fn settle(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let (desk, Company { hotel, id: company, details, .. }) =
        open(&mut context, scope::BILLING_WRITE).await?;
    let locale = context.locale;
    let account = context.find(&desk.call, GetAccount { hotel, company }).await?;
    let money = |minor| format::amount(locale, minor, account.currency);
    let over =
        || account.unsettled.iter().filter(|(last_day, _)| *last_day <= account.today).map(|(_, item)| item);
    let due: i64 = over().map(BookingItem::net).sum();
    let mut form = Form::<NewSettlement>::new(&context);
    if !context.is_posted() {
        let reservation_ids = over().map(|item| item.reservation).collect();
        form = Form::showing(&context, NewSettlement { reservation_ids, ..form.value });
    }
    let ids: Vec<_> = account.unsettled.iter().map(|(_, item)| item.reservation).collect();
    let booked = named_bookings::read(&context, &desk, &ids).await;
    let choice = |(last_day, item): &(Date, BookingItem)| {
        let booking = booked.get(&item.reservation);
        // A portal's statement has its own numbers.
        let number = booking
            .and_then(|booking| booking.origin.source.external_id())
            .map_or_else(|| BookingNumber::from(item.reservation).to_string(), |(_, id)| id.to_owned());
        let label = text!(
            locale,
            "desk-company-booking-item",
            number = number,
            date = format::day(locale, *last_day),
            collected = money(item.collected),
            commission = money(item.commission),
            net = money(item.net())
        );
        Choice::new(item.reservation, label)
    };
    form.offer("/reservation_ids", account.unsettled.iter().map(choice));
    form.offer("/method", methods::choices(locale, desk.hotel.methods()));
    form.fill("/method", HotelMethod::BankTransfer.as_str());
    if let Some(new) = form.submitted(&context, &fields)? {
        let NewSettlement { reservation_ids, amount, pay_out, method, reference, value_date } = new;
        let method = desk.hotel.method(&method).ok_or(PageError::BadRequest)?;
        let payout = amount.map(|amount| Payout {
            amount: if pay_out { -amount } else { amount },
            method,
            reference,
            value_date,
        });
        let command = SettleBookings { hotel, company, reservations: reservation_ids, payout };
        if let Some(entry) = form.send(&context, &desk.call, command).await? {
            let (tone, message) = match entry.open() {
                0 => ("", text!(locale, "desk-company-settled")),
                rest => ("heed", text!(locale, "desk-company-settled-in-part", amount = money(rest))),
            };
            return Ok(context.redirect_with(&href(&desk, company), tone, message));
        }
    }
    let title = format!("{} · {}", text!(locale, "desk-company-settle"), details.name);
    let due = (!ids.is_empty()).then(|| money(due));
    let page = SettlementPage { href: href(&desk, company), form: form.view(), due };
    desk.show(&mut context, Section::Companies, &title, &page)
}
