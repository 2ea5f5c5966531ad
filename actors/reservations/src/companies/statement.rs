//! The figures of a period: a company's statement and its commission, and the payments of all companies.

use contracts::payments::HotelMethod;
use contracts::reservations::{
    AccountEntry, AccountItem, BookingCommission, Commission, CompanyRefusal, EntryKind, FolioItem,
    GetCommission, GetStatement, Nights, Refusal, Reservation, STATEMENT_ROWS_MAX, Statement, StayStatus,
};
use domain::pricing::round;
use domain::{CompanyId, Hotel, Percent, ReservationId, StayDates};
use group::View;
use protocol::Principal;

use super::counts;
use super::queries::{hotel_of, open_items};
use crate::hotel::queries::business_date;
use crate::inventory::calendar::check_bounds;
use crate::state::{ACCOUNT_ENTRIES, BANK, BY_COMPANY, COMPANY_PAYMENTS, RESERVATIONS};

const TOO_LONG: Refusal =
    Refusal::Company(CompanyRefusal::PeriodTooLong { rows_max: STATEMENT_ROWS_MAX as u32 });

/// Counts back from the present balance, so that the entries before the period are not read.
pub(crate) fn get_statement(
    view: &View<'_>,
    caller: &Principal,
    request: &GetStatement,
) -> Result<Statement, Refusal> {
    let GetStatement { hotel, company, period } = *request;
    let hotel = hotel_of(view, caller, hotel, company)?;
    check_bounds(period)?;
    let (prefix, bank) = ((company,), view.get(&BANK, &0));
    let mut opening_balance: i64 = open_items(view, hotel.id, company).iter().map(AccountEntry::open).sum();
    let mut entries = Vec::new();
    for (_, entry) in
        view.scan_back(&ACCOUNT_ENTRIES, &prefix).take_while(|(_, entry)| entry.date >= period.from)
    {
        // The entries in an earlier currency add up to 0, or it could not have changed.
        if entry.currency == hotel.currency && counts(entry.test_bank, bank) {
            opening_balance -= entry.amount;
            entries.extend(period.contains(entry.date).then_some(entry));
        }
        if entries.len() > STATEMENT_ROWS_MAX {
            return Err(TOO_LONG);
        }
    }
    entries.reverse();
    Ok(Statement { currency: hotel.currency, opening_balance, entries })
}

pub(crate) fn get_commission(
    view: &View<'_>,
    caller: &Principal,
    request: &GetCommission,
) -> Result<Commission, Refusal> {
    let GetCommission { hotel, company, period } = *request;
    let hotel = hotel_of(view, caller, hotel, company)?;
    check_bounds(period)?;
    let over = Nights { to: period.to.min(business_date(view, &hotel).plus_days(-1)), ..period };
    let (prefix, after, bank) =
        ((company,), (company, over.from, ReservationId(u128::MAX)), view.get(&BANK, &0));
    let last = over.to.plus_days(StayDates::NIGHTS_MAX);
    let rows = view.scan_after(&BY_COMPANY, &prefix, &after, false);
    let mut bookings = Vec::new();
    for ((.., id), check_in) in rows.take_while(|((_, check_out, _), _)| *check_out <= last) {
        let found = (check_in <= over.to).then(|| view.get(&RESERVATIONS, &id)).flatten();
        let found = found.filter(|found| found.currency == hotel.currency && counts(found.test_bank, bank));
        bookings.extend(found.and_then(|found| commission(&found, over)));
        if bookings.len() > STATEMENT_ROWS_MAX {
            return Err(TOO_LONG);
        }
    }
    Ok(Commission { currency: hotel.currency, bookings })
}

/// `None` if none of these nights was stayed.
fn commission(reservation: &Reservation, nights: Nights) -> Option<BookingCommission> {
    let has_arrived = |status: StayStatus| matches!(status, StayStatus::InHouse | StayStatus::Departed);
    let stays = || reservation.stays.iter().filter(|stay| has_arrived(stay.state.status()));
    let kept = stays().flat_map(|stay| stay.kept_nights()).filter(|night| nights.contains(night.date));
    let (room_nights, numbers) = (kept.count() as u32, stays().map(|stay| stay.number).collect::<Vec<_>>());
    let mut room_revenue = 0;
    for line in
        reservation.folio.lines.iter().filter(|line| line.is_for(&numbers) && nights.contains(line.date))
    {
        if matches!(line.item, FolioItem::RoomNight { .. }) {
            room_revenue += line.amount - line.taxes.iter().map(|tax| tax.amount).sum::<i64>();
        }
    }
    let percent = reservation.commission;
    (room_nights > 0).then(|| BookingCommission {
        reservation: reservation.id,
        stay: (reservation.dates().check_in(), reservation.last_day()),
        room_nights,
        room_revenue,
        percent,
        amount: round(i128::from(room_revenue) * percent.millionths(), Percent::WHOLE, reservation.currency),
    })
}

/// The payments of companies on some business dates, each as the amounts received and refunded. Reversals are negative.
pub(crate) fn payments(view: &View<'_>, hotel: &Hotel, dates: Nights) -> Vec<(HotelMethod, i64, i64)> {
    let (prefix, bank) = ((hotel.id,), view.get(&BANK, &0));
    let after = (hotel.id, dates.from.plus_days(-1), CompanyId(u128::MAX), u32::MAX);
    let rows = view.scan_after(&COMPANY_PAYMENTS, &prefix, &after, false);
    let mut payments = Vec::new();
    for ((.., company, number), ()) in rows.take_while(|((_, date, ..), ())| *date <= dates.to) {
        if let Some(entry) = view.get(&ACCOUNT_ENTRIES, &(company, number))
            && let AccountItem::Payment { method, .. } = entry.item
            && entry.currency == hotel.currency
            && counts(entry.test_bank, bank)
        {
            let is_refund = matches!(entry.kind(), EntryKind::Refund | EntryKind::RefundReversal);
            payments.push(if is_refund { (method, 0, entry.amount) } else { (method, -entry.amount, 0) });
        }
    }
    payments
}
