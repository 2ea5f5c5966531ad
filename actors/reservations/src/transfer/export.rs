//! Lists a hotel's records for an export.
//!
//! Test records that count under the current bank are exported as real records, because the other server's
//! bank has no record of them.

use contracts::payments::BankMode;
use contracts::reservations::{
    AccountEntry, Deadline, ExportRecords, MOVED_RECORDS_MAX, RecordPage, RecordPosition, Refusal,
    Reservation, RoomNights, Stay, TransferredEntry, TransferredRecord, TransferredReservation,
};
use domain::{BlockId, CompanyId, Date, GuestId, HotelId, ReservationId};
use group::View;

use super::journal;
use super::names::Names;
use crate::booking::indexes::BOOKING_LIST;
use crate::booking::lists::booking_index::BY_CHECK_IN;
use crate::booking::trees::REGISTER;
use crate::books::{cash_book, sales};
use crate::companies;
use crate::guests::trees::GUESTS;
use crate::records::indexes::DEADLINES;
use crate::records::{
    ACCOUNT_ENTRIES, BANK, BLOCKS, BLOCKS_BY_END, COMPANIES, COMPANY_PAYMENTS, HOTELS, INVOICES,
    RESERVATIONS, ROOMS,
};
use crate::transfer::trees::PAID_TOO_LATE;

/// The lists that follow the books, in the order of an export.
const OF_COMPANIES: u8 = 0;
const OF_GUESTS: u8 = 1;
const OF_BLOCKS: u8 = 2;
const OF_CONFIRMED: u8 = 3;
const OF_OPTIONS: u8 = 4;
const OF_PAID_TOO_LATE: u8 = 5;
const OF_ENTRIES: u8 = 6;
const OF_SALES: u8 = 7;
const OF_CASH: u8 = 8;

/// A page ends once its records have this many folio lines.
const PAGE_LINES: usize = 10_000;

#[group::handler]
fn list(view: &View<'_>, request: &ExportRecords) -> Result<RecordPage, Refusal> {
    let hotel = view.get(&HOTELS, &request.hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let limit = (request.limit as usize).clamp(1, MOVED_RECORDS_MAX);
    let rooms: Vec<_> = view.scan(&ROOMS, &(hotel.id,)).map(|(_, room)| room).collect();
    let names = Names::new(&hotel, &rooms);
    let mut page = journal::export::page(view, hotel.id, request.after, limit);
    page.items = page.items.into_iter().map(|original| names.attach(original.record)).collect();
    if page.next.is_some() {
        return Ok(page);
    }
    let limit = limit - page.items.len();
    let start = request.after.filter(|after| !journal::export::has(*after));
    let mut positions = Vec::new();
    for list in start.map_or(OF_COMPANIES, |after| after.0)..=OF_CASH {
        let after = start.filter(|after| after.0 == list).unwrap_or((list, Date(i32::MIN), 0, 0));
        positions.extend(positions_after(view, hotel.id, after, limit + 1 - positions.len()));
    }
    let mut lines = 0;
    for (index, position) in positions.iter().enumerate() {
        if index == limit || lines >= PAGE_LINES {
            page.next = Some(positions[index - 1]);
            break;
        }
        let Some(record) = read(view, hotel.id, *position) else { continue };
        lines += match &record {
            TransferredRecord::Reservation(moved) => moved.reservation.folio.lines.len(),
            TransferredRecord::CashEntry(_) => 1,
            TransferredRecord::Sale(sale) => sale.lines.len(),
            TransferredRecord::AccountEntry(moved) => moved.folio_lines.iter().map(Vec::len).sum(),
            TransferredRecord::Books(_)
            | TransferredRecord::Company(_)
            | TransferredRecord::Guest(_)
            | TransferredRecord::Block(_) => 0,
        };
        page.items.push(names.attach(record));
    }
    Ok(page)
}

/// The next positions in one list, after the given position.
fn positions_after(
    view: &View<'_>,
    hotel: HotelId,
    (list, date, id, number): RecordPosition,
    limit: usize,
) -> Vec<RecordPosition> {
    let own = (hotel,);
    let page = |rows: &mut dyn Iterator<Item = (Date, u128, u32)>| -> Vec<RecordPosition> {
        rows.take(limit).map(|(date, id, number)| (list, date, id, number)).collect()
    };
    let numbered = |last: u32| page(&mut (number..last).map(|before| (date, 0, before + 1)));
    match list {
        OF_COMPANIES => {
            let rows = view.scan_after(&COMPANIES, &own, &(hotel, CompanyId(id)), false);
            page(&mut rows.map(|((_, id), _)| (date, id.0, 0)))
        }
        OF_GUESTS => {
            let rows = view.scan_after(&GUESTS, &own, &(hotel, GuestId(id)), false);
            page(&mut rows.map(|((_, id), _)| (date, id.0, 0)))
        }
        OF_BLOCKS => {
            let rows = view.scan_after(&BLOCKS_BY_END, &own, &(hotel, date, BlockId(id)), false);
            page(&mut rows.map(|((_, date, id), _)| (date, id.0, 0)))
        }
        OF_CONFIRMED => {
            let after = (hotel, BY_CHECK_IN, i64::from(date.0), ReservationId(id));
            let rows = view.scan_after(&BOOKING_LIST, &(hotel, BY_CHECK_IN), &after, false);
            page(&mut rows.map(|((_, _, day, id), _)| (Date(day as i32), id.0, 0)))
        }
        OF_PAID_TOO_LATE => {
            let rows = view.scan_after(&PAID_TOO_LATE, &own, &(hotel, ReservationId(id)), false);
            page(&mut rows.map(|((_, id), ())| (date, id.0, 0)))
        }
        OF_SALES => numbered(sales::last_number(view, hotel)),
        OF_CASH => numbered(cash_book::transferred::last_number(view, hotel)),
        OF_OPTIONS => {
            let kind = Deadline::OfOption as u8;
            let rows =
                view.scan_after(&DEADLINES, &(hotel, kind), &(hotel, kind, date, ReservationId(id)), false);
            page(&mut rows.map(|((_, _, date, id), ())| (date, id.0, 0)))
        }
        OF_ENTRIES => {
            let mut positions = Vec::new();
            let before = (hotel, CompanyId(id.saturating_sub(1)));
            for ((_, company), _) in view.scan_after(&COMPANIES, &own, &before, false) {
                if positions.len() == limit {
                    break;
                }
                let account = (company,);
                let after = (company, if company.0 == id { number } else { 0 });
                let rows = view.scan_after(&ACCOUNT_ENTRIES, &account, &after, false);
                let rows = rows.take(limit - positions.len());
                positions.extend(rows.map(|((_, number), _)| (list, date, company.0, number)));
            }
            positions
        }
        _ => Vec::new(),
    }
}

fn read(view: &View<'_>, hotel: HotelId, (list, _, id, number): RecordPosition) -> Option<TransferredRecord> {
    Some(match list {
        OF_COMPANIES => TransferredRecord::Company(Box::new(view.get(&COMPANIES, &(hotel, CompanyId(id)))?)),
        OF_GUESTS => TransferredRecord::Guest(Box::new(view.get(&GUESTS, &(hotel, GuestId(id)))?)),
        OF_BLOCKS => {
            let mut block = view.get(&BLOCKS, &BlockId(id))?;
            // The import counts the pick-ups again.
            block.picked_up = RoomNights::new();
            TransferredRecord::Block(Box::new(block))
        }
        OF_SALES => TransferredRecord::Sale(Box::new(sales::read(view, hotel, number)?)),
        OF_CASH => TransferredRecord::CashEntry(Box::new(cash_book::transferred::read(view, hotel, number)?)),
        OF_CONFIRMED | OF_OPTIONS | OF_PAID_TOO_LATE => TransferredRecord::Reservation(Box::new(
            reservation(view, view.get(&RESERVATIONS, &ReservationId(id))?),
        )),
        _ => {
            let stored = view.get(&ACCOUNT_ENTRIES, &(CompanyId(id), number))?;
            TransferredRecord::AccountEntry(Box::new(entry(view, hotel, stored)))
        }
    })
}

fn reservation(view: &View<'_>, mut reservation: Reservation) -> TransferredReservation {
    let registration = |stay: &Stay| {
        let row = view.get(&REGISTER, &(reservation.hotel, stay.check_in(), reservation.id, stay.number))?;
        Some((stay.number, row.registration))
    };
    let register =
        reservation.stays.iter().filter(|stay| stay.registered_people > 0).filter_map(registration).collect();
    for payment in &mut reservation.billing.payments {
        *payment = super::payments::exported(payment);
    }
    super::detach(&mut reservation);
    reservation.origin.test_bank = discarded(view, reservation.origin.test_bank);
    TransferredReservation { reservation, register, review: None }
}

fn entry(view: &View<'_>, hotel: HotelId, mut entry: AccountEntry) -> TransferredEntry {
    let is_posted_on =
        |date: &Date| view.has(&COMPANY_PAYMENTS, &(hotel, *date, entry.company, entry.number));
    // The business date is the local date, or next to it.
    let posted_on = [0, -1, 1].map(|days| entry.date.plus_days(days)).into_iter().find(is_posted_on);
    let invoice = entry.document().filter(|_| entry.cancels.is_none());
    let mut folio_lines = Vec::new();
    if let Some(invoice) = invoice.and_then(|document| view.get(&INVOICES, &document.id)) {
        for booking in &invoice.content.bookings {
            let reservation = view.get(&RESERVATIONS, &booking.reservation);
            let mut marks =
                reservation.into_iter().flat_map(|reservation| reservation.billing.company_invoices);
            let own = marks.find(|one| one.invoice.id == invoice.content.id);
            folio_lines.push(own.map(|one| one.lines).unwrap_or_default());
        }
    }
    entry.test_bank = discarded(view, entry.test_bank);
    TransferredEntry { business_date: posted_on.unwrap_or(entry.date), entry, folio_lines }
}

/// The record's test bank, if that bank has since been replaced.
fn discarded(view: &View<'_>, test_bank: Option<BankMode>) -> Option<BankMode> {
    test_bank.filter(|_| !companies::counts(test_bank, view.get(&BANK, &0)))
}
