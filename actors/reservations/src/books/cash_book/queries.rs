//! Reads a day of the cash book.

use std::collections::BTreeMap;

use contracts::reservations::{
    CASH_PAGE_MAX, CashDay, CashEntry, CashKind, CashOfPerson, Figures, GetCashDay, Measure, Nights,
    PaymentFigures, Refusal,
};
use group::View;

use super::{CASH_ENTRIES, DRAWERS};
use crate::books::state::CASH_DAYS;
use crate::books::{Books, days};
use crate::frame::{clock, zone};
use crate::inventory::calendar::check_bounds;
use crate::records::HOTELS;

#[group::handler]
fn get_day(view: &View<'_>, request: &GetCashDay) -> Result<CashDay, Refusal> {
    let hotel = view.get(&HOTELS, &request.hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let books = Books::in_view(view, &hotel);
    let prefix = (books.hotel, books.series);
    let drawer = view.get(&DRAWERS, &prefix).unwrap_or_default();
    let today = hotel.times.business_date(&zone::named(&hotel.time_zone), clock::now_in(view, hotel.id));
    let open_day = today.max(books.open_day).max(drawer.date.unwrap_or(today));
    // A list that goes on after an entry stays on the day of that entry.
    let day_of_entry = || view.get(&CASH_ENTRIES, &books.cash_key(request.after)).map(|entry| entry.date);
    let date = request.date.or_else(day_of_entry).unwrap_or(open_day);
    let period = Nights { from: date, to: date };
    check_bounds(period)?;

    let first = view.scan_after(&CASH_DAYS, &prefix, &(books.hotel, books.series, date, 0), false).next();
    let before = books.cash_key(first.map_or(drawer.last, |((.., number), ())| number - 1));
    let opening = view.get(&CASH_ENTRIES, &before).map_or(0, |entry| entry.balance);
    let mut closing = opening;
    let mut people = BTreeMap::new();
    let mut entries = Vec::new();
    let limit = (request.limit as usize).min(CASH_PAGE_MAX);
    let later = view.scan_after(&CASH_ENTRIES, &prefix, &before, false);
    for (_, entry) in later.take_while(|(_, entry)| entry.date == date) {
        let reversed = entry.reverses.and_then(|number| view.get(&CASH_ENTRIES, &books.cash_key(number)));
        add_to_person(&mut people, reversed.as_ref().unwrap_or(&entry), entry.amount);
        closing = entry.balance;
        if entry.number > request.after && entries.len() < limit {
            entries.push(entry);
        }
    }
    let figures = days::of_period(view, &hotel, period).pop().map(|(_, figures)| figures);
    Ok(CashDay {
        currency: books.currency,
        date,
        open_day,
        opening,
        closing,
        takings: takings(figures.unwrap_or_default()),
        people: people.into_values().collect(),
        entries,
    })
}

/// Adds an amount for the person and the kind of an entry.
fn add_to_person(people: &mut BTreeMap<Option<String>, CashOfPerson>, entry: &CashEntry, amount: i64) {
    let new = || CashOfPerson { by: entry.by.clone(), ..CashOfPerson::default() };
    let person = people.entry(entry.by.clone()).or_insert_with(new);
    match entry.kind {
        CashKind::Payment => person.received = person.received.wrapping_add(amount),
        CashKind::Refund => person.refunded = person.refunded.wrapping_sub(amount),
        CashKind::Payout | CashKind::TipPayout => person.paid_out = person.paid_out.wrapping_sub(amount),
        CashKind::Count => person.difference = person.difference.wrapping_add(amount),
        CashKind::CashIn | CashKind::CashOut | CashKind::Reversal => {}
    }
}

fn takings(figures: Figures) -> Vec<PaymentFigures> {
    let mut methods = BTreeMap::new();
    for (measure, amount) in figures.0 {
        let (Measure::Received { kind: method } | Measure::Refunded { kind: method }) = measure else {
            continue;
        };
        let sums = methods.entry(method).or_insert(PaymentFigures { method, received: 0, refunded: 0 });
        if matches!(measure, Measure::Received { .. }) {
            sums.received = amount;
        } else {
            sums.refunded = amount;
        }
    }
    methods.into_values().collect()
}
