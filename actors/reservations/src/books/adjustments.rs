//! Lists the adjustments of reservations, of companies' accounts, of the cash book and of sales without a booking.

use std::collections::BTreeMap;

use contracts::payments::{BankMode, HotelMethod};
use contracts::reservations::{
    ADJUSTMENT_PAGE_MAX, AccountEntry, Adjustment, AdjustmentKind, AdjustmentPage, AdjustmentPosition,
    AdjustmentTotal, CashEntry, CashKind, EntryKind, FolioItem, FolioLine, ListAdjustments, ListedAdjustment,
    Nights, Origin, Refusal, Reservation,
};
use domain::{CompanyId, Currency, Date, Hotel, HotelId, ReservationId};
use group::View;
use protocol::Timestamp;
use serde::{Deserialize, Serialize};

use super::Books;
use super::state::{CASH_ENTRIES, REVERSED_SALES, SALES};
use crate::books::trees::{ADJUSTMENTS, CASH_ADJUSTMENTS};
use crate::frame::zone;
use crate::inventory::calendar::check_bounds;
use crate::records::{ACCOUNT_ENTRIES, COMPANY_PAYMENTS, HOTELS};

/// The hotel, the time of the posting, the reservation, and the number of the line.
pub(crate) type AdjustmentKey = (HotelId, Timestamp, ReservationId, u32);

/// In an [`AdjustmentKey`], agreed prices count from this number, which no line reaches.
const FIRST_PRICE: u32 = 1 << 31;

/// See [`ADJUSTMENTS`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AdjustmentRow {
    adjustment: Adjustment,
    currency: Currency,
    test_bank: Option<BankMode>,
}

#[group::handler]
fn list(view: &View<'_>, request: &ListAdjustments) -> Result<AdjustmentPage, Refusal> {
    let ListAdjustments { hotel, days, after, with_totals, .. } = *request;
    check_bounds(days)?;
    let hotel = view.get(&HOTELS, &hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let books = Books::in_view(view, &hotel);
    let limit = request.limit.clamp(1, ADJUSTMENT_PAGE_MAX) as usize;
    let rest = Nights { from: after.map_or(days.from, |after| after.date.clamp(days.from, days.to)), ..days };
    let is_wanted = |listed: &ListedAdjustment| {
        Some(listed.position) > after && request.by.as_ref().is_none_or(|by| *by == listed.adjustment.by)
    };
    let mut items = find(view, &hotel, &books, rest, &is_wanted, limit + 1);
    items.sort_by_key(|listed| listed.position);
    let next = (items.len() > limit).then(|| items[limit - 1].position);
    items.truncate(limit);

    let mut totals = BTreeMap::new();
    if with_totals {
        for listed in find(view, &hotel, &books, days, &|_| true, usize::MAX) {
            let Adjustment { kind, by, amount, .. } = listed.adjustment;
            let total =
                totals.entry((by.clone(), kind)).or_insert(AdjustmentTotal { by, kind, count: 0, amount: 0 });
            total.count += 1;
            total.amount = total.amount.saturating_add(amount);
        }
    }
    Ok(AdjustmentPage { currency: books.currency, items, next, totals: totals.into_values().collect() })
}

/// The first `limit` wanted adjustments of each source.
fn find(
    view: &View<'_>,
    hotel: &Hotel,
    books: &Books,
    days: Nights,
    is_wanted: &dyn Fn(&ListedAdjustment) -> bool,
    limit: usize,
) -> Vec<ListedAdjustment> {
    let (id, series) = (hotel.id, books.series);
    let zone = zone::named(&hotel.time_zone);
    let [start, end] = [days.from, days.to.plus_days(1)].map(|date| hotel.times.day_end.on(date, &zone));
    let of_reservations = view
        .scan_after(&ADJUSTMENTS, &(id,), &(id, start, ReservationId(0), 0), false)
        .take_while(|((_, at, ..), _)| *at < end)
        .filter(|(_, row)| books.includes(row.currency, row.test_bank))
        .map(|((_, at, reservation, number), row)| ListedAdjustment {
            position: AdjustmentPosition {
                date: hotel.times.business_date(&zone, at),
                at: Some(at),
                key: (reservation.0, number),
            },
            origin: Origin::Reservation(reservation),
            adjustment: row.adjustment,
        });
    let listed = |date: Date, origin: Origin, adjustment: Adjustment| ListedAdjustment {
        position: AdjustmentPosition { date, at: None, key: origin.key() },
        origin,
        adjustment,
    };
    let of_companies = view
        .scan_after(&COMPANY_PAYMENTS, &(id,), &(id, days.from, CompanyId(0), 0), false)
        .through(&(id, days.to))
        .filter_map(|((_, date, company, number), ())| {
            let entry = view.get(&ACCOUNT_ENTRIES, &(company, number));
            let entry = entry.filter(|entry| books.includes(entry.currency, entry.test_bank))?;
            Some(listed(date, Origin::CompanyPayment(company, number), of_account_entry(entry)?))
        });
    let of_cash = view
        .scan_after(&CASH_ADJUSTMENTS, &(id, series), &(id, series, days.from, 0), false)
        .through(&(id, series, days.to))
        .filter_map(|((.., date, number), ())| {
            let entry = view.get(&CASH_ENTRIES, &(id, series, number))?;
            Some(listed(date, Origin::CashBook(number), of_cash_entry(&entry)?))
        });
    let of_sales = view
        .scan_after(&REVERSED_SALES, &(id, series), &(id, series, days.from, 0), false)
        .through(&(id, series, days.to))
        .filter_map(|((.., date, number), ())| {
            let sale = view.get(&SALES, &(id, series, number))?;
            let paid = sale.paid();
            let reversal = sale.reversal?;
            let own = adjustment(AdjustmentKind::Reversal, reversal.by, paid, Some(reversal.reason));
            Some(listed(date, Origin::Sale(number), own))
        });
    let mut adjustments: Vec<_> = of_reservations.filter(is_wanted).take(limit).collect();
    adjustments.extend(of_companies.filter(is_wanted).take(limit));
    adjustments.extend(of_cash.filter(is_wanted).take(limit));
    adjustments.extend(of_sales.filter(is_wanted).take(limit));
    adjustments
}

/// The rows of a reservation in [`ADJUSTMENTS`]. The agreed price of a hold counts once it is confirmed.
pub(crate) fn of_reservation(reservation: &Reservation) -> Vec<(AdjustmentKey, AdjustmentRow)> {
    if reservation.folio.lines.is_empty() && !reservation.was_confirmed() {
        return Vec::new();
    }
    let lines = (1..).zip(&reservation.folio.lines);
    let lines =
        lines.filter_map(|(number, line)| Some((line.posted_at, number, of_line(reservation, line)?)));
    let prices = (FIRST_PRICE..).zip(&reservation.terms.agreed_prices).map(|(number, price)| {
        let adjustment = Adjustment {
            kind: AdjustmentKind::AgreedPrice,
            by: price.by.clone(),
            amount: price.list_total.saturating_sub(price.total),
            list_total: Some(price.list_total),
            reason: None,
        };
        (price.at, number, adjustment)
    });
    let row = |(at, number, adjustment): (Timestamp, u32, Adjustment)| {
        let row = AdjustmentRow {
            adjustment,
            currency: reservation.currency,
            test_bank: reservation.origin.test_bank,
        };
        ((reservation.hotel, at, reservation.id, number), row)
    };
    lines.chain(prices).map(row).collect()
}

/// The copies by which a line has moved, was split or was replaced change no amount, and do not count. Nor does a share.
fn of_line(reservation: &Reservation, line: &FolioLine) -> Option<Adjustment> {
    let by = line.by.as_ref().filter(|_| line.moved_from.or(line.split_from).or(line.replaces).is_none())?;
    if line.item.is_share() {
        return None;
    }
    let is_moved_credit = |id| {
        let mut payments = reservation.billing.payments.iter();
        payments.any(|one| one.id == id && one.method == Some(HotelMethod::MovedCredit))
    };
    let kind = match (&line.item, line.reverses) {
        // A move that is taken back counts once: here, where it has its reason.
        (FolioItem::Payment { payment }, Some(_)) if is_moved_credit(*payment) => AdjustmentKind::Reversal,
        (FolioItem::Payment { .. }, Some(_)) => AdjustmentKind::Void,
        (FolioItem::Refund { is_move: true, .. }, None) if line.amount > 0 => AdjustmentKind::MovedCredit,
        (FolioItem::Refund { .. } | FolioItem::PaidBack { .. }, None) if line.amount > 0 => {
            AdjustmentKind::Refund
        }
        (_, Some(_))
        | (FolioItem::PaidElsewhere | FolioItem::PaidAtChannel | FolioItem::PaidBack { .. }, None) => {
            AdjustmentKind::Reversal
        }
        (FolioItem::WriteOff { .. }, None) => AdjustmentKind::WriteOff,
        _ if line.is_reducing() => AdjustmentKind::Discount,
        _ => return None,
    };
    Some(adjustment(kind, by.clone(), line.amount, line.reason.clone()))
}

fn of_account_entry(entry: AccountEntry) -> Option<Adjustment> {
    let kind = match entry.kind() {
        EntryKind::Reversal => AdjustmentKind::Void,
        EntryKind::Refund => AdjustmentKind::Refund,
        EntryKind::WriteOff => AdjustmentKind::WriteOff,
        EntryKind::RefundReversal | EntryKind::WriteOffReversal => AdjustmentKind::Reversal,
        _ => return None,
    };
    Some(adjustment(kind, entry.by, entry.amount, entry.reason))
}

/// Payments and refunds in cash count with their reservation, company or sale.
pub(super) fn of_cash_entry(entry: &CashEntry) -> Option<Adjustment> {
    let kind = match entry.kind {
        CashKind::Payout => AdjustmentKind::Payout,
        CashKind::TipPayout => AdjustmentKind::TipPayout,
        CashKind::Reversal => AdjustmentKind::Reversal,
        _ => return None,
    };
    Some(adjustment(kind, entry.by.clone()?, entry.amount, entry.reason.clone()))
}

fn adjustment(kind: AdjustmentKind, by: String, amount: i64, reason: Option<String>) -> Adjustment {
    Adjustment { kind, by, amount: amount.saturating_abs(), list_total: None, reason }
}
