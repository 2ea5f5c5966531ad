//! Staff records a sale, or reverses one.

use contracts::events::{Change, EventObject, EventType, SecurityKind};
use contracts::payments::{BankMode, NotPayable};
use contracts::reservations::{
    CASH_AMOUNT_MAX, DESCRIPTION_CHARS_MAX, InvalidField, NewSaleLine, REASON_CHARS_MAX, RecordSale, Refusal,
    ReverseSale, SALE_LINES_MAX, SALE_QUANTITY_MAX, Sale, SaleLine, SaleRefusal, SaleReversal, Subject,
};
use domain::text::is_line;
use domain::{Article, BookedExtra, Date, Extra, ExtraId, ExtraTax, Hotel, Money};
use protocol::Timestamp;

use super::figures;
use crate::books::state::SALES;
use crate::books::{Books, Dated, Entering};
use crate::frame::{clock, money_log, zone};
use crate::records::HOTELS;
use crate::{Turn, events};

#[group::handler]
fn record(turn: &mut Turn<'_>, request: RecordSale) -> Result<Sale, Refusal> {
    let RecordSale { hotel, lines, method } = request;
    let hotel = turn.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    NotPayable::check_method(&hotel, method).map_err(Refusal::NotPayable)?;
    if !(1..=SALE_LINES_MAX).contains(&lines.len()) {
        return Err(SaleRefusal::LineCount.into());
    }
    let mut books = Books::current(turn, hotel.id);
    let (at, date) = now(turn, &hotel, &books);
    let priced =
        (1..).zip(lines).map(|(number, line)| price(&hotel, line, date).ok_or(SaleRefusal::Line { number }));
    let mut sale = Sale {
        hotel: hotel.id,
        number: books.last_sale + 1,
        at,
        date,
        currency: hotel.currency,
        lines: priced.collect::<Result<_, _>>()?,
        method,
        rounding: 0,
        by: turn.caller().effective_subject().to_owned(),
        is_test: books.bank.is_some_and(BankMode::is_test),
        reversal: None,
    };
    // No refusals below this line.
    if method.is_cash() {
        sale.rounding = hotel.in_cash(sale.total()) - sale.total();
    }
    books.store_sale(turn, &sale, Dated::from([(date, figures(&sale, Subject::Sale))]), Entering::Posted);
    publish(turn, EventType::SaleCreated, books.series, &sale, (at, date));
    Ok(sale)
}

#[group::handler]
fn reverse(turn: &mut Turn<'_>, request: &ReverseSale) -> Result<Sale, Refusal> {
    let hotel = turn.get(&HOTELS, &request.hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let mut books = Books::current(turn, hotel.id);
    let mut sale = turn.get(&SALES, &books.sale_key(request.number)).ok_or(SaleRefusal::NoSuchSale)?;
    // A retry, because the first reply was lost.
    if sale.reversal.is_some() {
        return Ok(sale);
    }
    if !is_line(&request.reason, REASON_CHARS_MAX) {
        return Err(Refusal::Invalid(InvalidField::Reason { chars_max: REASON_CHARS_MAX as u32 }));
    }
    // No refusals below this line.
    let (at, today) = now(turn, &hotel, &books);
    let date = today.max(sale.date);
    let by = turn.caller().effective_subject().to_owned();
    let reason = request.reason.trim_matches(domain::text::is_space).to_owned();
    sale.reversal = Some(SaleReversal { at, date, by, reason });
    let reversed = Dated::from([(date, figures(&sale, Subject::SaleReversal))]);
    books.store_sale(turn, &sale, reversed, Entering::Posted);
    publish(turn, EventType::SaleReversed, books.series, &sale, (at, date));
    let paid = Money::new(sale.paid(), sale.currency);
    money_log::audit(turn, SecurityKind::SaleReversed, hotel.id, None, paid);
    Ok(sale)
}

/// The time at the hotel, and its business date. On the day of an import, the open day is still that of the export.
fn now(turn: &Turn<'_>, hotel: &Hotel, books: &Books) -> (Timestamp, Date) {
    let at = clock::now(turn, hotel.id);
    (at, hotel.times.business_date(&zone::in_turn(turn, &hotel.time_zone), at).max(books.open_day))
}

/// A line with the price and the tax that it would have on a folio; `None` if it is invalid.
fn price(hotel: &Hotel, line: NewSaleLine, date: Date) -> Option<SaleLine> {
    let quantity =
        Some(line.quantity.unwrap_or(1)).filter(|count| (1..=SALE_QUANTITY_MAX).contains(count))?;
    let is_amount = |amount: i64| (1..=CASH_AMOUNT_MAX).contains(&amount);
    let increment = hotel.currency.rounding_increment();
    if line.unit_amount.is_some_and(|amount| !is_amount(amount) || amount % increment != 0) {
        return None;
    }
    let liability = line.extra.and_then(|id| hotel.liability_of(id));
    let item: Extra = match (line.extra, line.description, line.unit_amount, line.tax) {
        (Some(id), None, amount, None) if amount.is_none() || liability.is_some() => {
            let listed = hotel.postable_items().find(|listed| listed.id == id)?;
            Extra { amount: amount.unwrap_or(listed.amount), ..listed }
        }
        (None, Some(name), Some(amount), Some(rate)) if is_line(&name, DESCRIPTION_CHARS_MAX) => {
            let rule = if rate.millionths() == 0 { None } else { Some(hotel.tax_of_charge(rate, date)?) };
            let tax = rule.map(|rule| ExtraTax { included: true, ..ExtraTax::from(rule) });
            Article { id: ExtraId(0), name, amount, tax, liability: None }.into()
        }
        _ => return None,
    };
    let sold = BookedExtra { extra: item, quantity, from: date, charges: 1, stays: Vec::new() };
    let amount = sold.total(hotel.currency);
    let tax = sold.tax(hotel.currency);
    is_amount(amount).then_some(SaleLine {
        name: sold.extra.name,
        extra: line.extra,
        liability,
        quantity,
        amount,
        tax,
    })
}

fn publish(turn: &mut Turn<'_>, kind: EventType, series: u32, sale: &Sale, (at, date): (Timestamp, Date)) {
    let paid = Money::new(sale.paid(), sale.currency);
    let Sale { hotel, number, method, is_test, .. } = *sale;
    let object = EventObject::Sale { hotel, series, number, date, paid, method, is_test };
    events::publish(turn, sale.hotel, at, vec![Change { kind, object }]);
}
