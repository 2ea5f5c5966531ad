//! A company's statement and commission for a period.

use contracts::reservations::{
    AccountEntry, BookingCommission, Commission, CompanyRefusal, GetCommission, GetStatement, Nights,
    Refusal, Reservation, RevenueKind, STATEMENT_ROWS_MAX, Statement, StayStatus,
};
use domain::pricing::round;
use domain::{Percent, ReservationId, StayDates};
use group::View;

use super::counts;
use super::queries::{hotel_of, open_items};
use crate::companies::trees::BY_COMPANY;
use crate::hotel::queries::business_date;
use crate::inventory::calendar::check_bounds;
use crate::records::{ACCOUNT_ENTRIES, BANK, RESERVATIONS};

const TOO_LONG: Refusal =
    Refusal::Company(CompanyRefusal::PeriodTooLong { rows_max: STATEMENT_ROWS_MAX as u32 });

/// Works backwards from the current balance, so that entries before the period need not be read.
#[group::handler]
fn get_statement(view: &View<'_>, request: &GetStatement) -> Result<Statement, Refusal> {
    let GetStatement { hotel, company, period } = *request;
    let hotel = hotel_of(view, hotel, company)?;
    check_bounds(period)?;
    let prefix = (company,);
    let bank = view.get(&BANK, &0);
    let mut opening_balance: i64 = open_items(view, hotel.id, company).iter().map(AccountEntry::open).sum();
    let mut entries = Vec::new();
    for (_, entry) in
        view.scan_back(&ACCOUNT_ENTRIES, &prefix).take_while(|(_, entry)| entry.date >= period.from)
    {
        // Entries in a previous currency add up to 0, or the currency could not have been changed.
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

#[group::handler]
fn get_commission(view: &View<'_>, request: &GetCommission) -> Result<Commission, Refusal> {
    let GetCommission { hotel, company, period } = *request;
    let hotel = hotel_of(view, hotel, company)?;
    check_bounds(period)?;
    let over = Nights { to: period.to.min(business_date(view, &hotel).plus_days(-1)), ..period };
    let prefix = (company,);
    let after = (company, over.from, ReservationId(u128::MAX));
    let bank = view.get(&BANK, &0);
    let last = over.to.plus_days(StayDates::NIGHTS_MAX);
    let rows = view.scan_after(&BY_COMPANY, &prefix, &after, false);
    let mut bookings = Vec::new();
    for ((.., id), check_in) in rows.through(&(company, last)) {
        let reservation = (check_in <= over.to).then(|| view.get(&RESERVATIONS, &id)).flatten();
        let reservation = reservation.filter(|reservation| {
            reservation.currency == hotel.currency && counts(reservation.origin.test_bank, bank)
        });
        bookings.extend(reservation.and_then(|reservation| commission(&reservation, over)));
        if bookings.len() > STATEMENT_ROWS_MAX {
            return Err(TOO_LONG);
        }
    }
    Ok(Commission { currency: hotel.currency, bookings })
}

/// A reservation's commission for these nights, or `None` if none of them was stayed. It is the difference
/// between the rounded commissions up to the end and up to the start of the period. After check-out, all
/// periods therefore add up exactly to the commission in the journal.
fn commission(reservation: &Reservation, nights: Nights) -> Option<BookingCommission> {
    let has_arrived = |status: StayStatus| matches!(status, StayStatus::InHouse | StayStatus::Departed);
    let stays = || reservation.stays.iter().filter(|stay| has_arrived(stay.state.status()));
    stays().next()?;
    let kept = stays().flat_map(|stay| stay.kept_nights()).filter(|night| nights.contains(night.date));
    let room_nights = kept.count() as u32;
    let expected = reservation.stays.iter().filter(|stay| stay.state.status() == StayStatus::Expected);
    let expected: Vec<_> = expected.map(|stay| stay.number).collect();
    let folio = &reservation.folio;
    let stay = (reservation.dates().check_in(), reservation.last_day());
    let mut earlier = 0;
    let mut room_revenue = 0;
    let charges = folio.lines.iter().filter(|line| line.item.is_charge());
    for (part, reduction) in charges.flat_map(|line| folio.parts_of(line)) {
        // A discount counts on the night that it reduces, however late it was granted.
        let date = reduction.and_then(|one| folio.line(one.line)).map_or(part.date, |line| line.date);
        let night = date.min(stay.1.plus_days(-1)).max(stay.0);
        if night <= nights.to && !part.is_for(&expected) {
            let rooms = part.revenue().into_iter().filter(|revenue| revenue.kind == RevenueKind::Rooms);
            let sum: &mut i64 = if night < nights.from { &mut earlier } else { &mut room_revenue };
            *sum += rooms.map(|revenue| revenue.net).sum::<i64>();
        }
    }
    let percent = reservation.billing.commission;
    let share = |revenue: i64| {
        round(i128::from(revenue.max(0)) * percent.millionths(), Percent::WHOLE, reservation.currency)
    };
    (room_nights > 0 || room_revenue != 0).then(|| BookingCommission {
        reservation: reservation.id,
        stay,
        room_nights,
        room_revenue,
        percent,
        amount: share(earlier + room_revenue) - share(earlier),
    })
}
