//! Applies a change of a hotel's taxes to its reservations, each of which is [`retaxed`].
//!
//! A timer goes through them by check-in date, a few in each turn, so that holds go on in between. Its position is stored with each
//! batch. Offers from before the change still have the former taxes, so a reservation is checked again whenever it gets new nights.

use contracts::reservations::{
    FolioItem, GetTaxProgress, OFFER_SECS, PreviewTaxes, RETAXED_SHOWN, Refusal, Reservation,
    RetaxedReservation, Status, TaxPreview, TaxProgress,
};
use contracts::{scope, staff_may};
use domain::{Date, HotelId, ReservationId};
use group::View;
use protocol::{Principal, Timestamp};

use super::lists::booking_index::{BY_CHECK_IN, BookingListRow};
use super::retax::retaxed;
use super::{find, save};
use crate::Turn;
use crate::booking::indexes::BOOKING_LIST;
use crate::folio::Posting;
use crate::frame::{clock, zone};
use crate::hotel::queries;
use crate::records::timer::Timer;
use crate::records::{HOTELS, RESERVATIONS, TAX_CHANGES, TaxChange};

/// The rows of the index that one turn reads.
const ROWS_MAX: usize = 100;
/// The folio lines after which a turn ends: about 20 usual reservations, or one large one.
const LINES_MAX: usize = 200;
/// The lines that a reservation counts for beside its own.
const LINES_OF_RESERVATION: usize = 6;

/// Checks the next batch, unless the taxes have changed again since this version of the hotel.
pub(crate) fn retax_next(turn: &mut Turn<'_>, id: HotelId, version: u32) {
    let Some(mut change) = turn.get(&TAX_CHANGES, &id).filter(|change| change.version == version) else {
        return;
    };
    let Some(((day, last), row)) = change.after.zip(turn.get(&HOTELS, &id)) else { return };
    let hotel = row.hotel;
    let now = clock::now(turn, id);
    let today = zone::business_date(turn, &hotel, now);
    let rows = turn.scan_after(&BOOKING_LIST, &(id, BY_CHECK_IN), &(id, BY_CHECK_IN, day, last), ROWS_MAX);
    let mut has_more = rows.len() == ROWS_MAX;
    let mut lines = 0;
    for ((.., day, reservation), listed) in rows {
        if lines >= LINES_MAX {
            has_more = true;
            break;
        }
        change.after = Some((day, reservation));
        let Some(before) = is_open(listed, today).then(|| find(turn, reservation)).flatten() else {
            continue;
        };
        lines += LINES_OF_RESERVATION + before.folio.lines.len();
        if let Some(after) = retaxed(&before, &hotel, Posting::on(now, today)) {
            save(turn, after, now);
            change.changed += 1;
        }
    }
    if has_more {
        turn.schedule(turn.now(), Timer::Retax(id, version));
    } else {
        change.after = None;
    }
    turn.put(&TAX_CHANGES, &id, &change);
}

/// Gives a reservation that is being saved the present taxes, if the timer may have missed it: it was a hold or cancelled, had a pending
/// change, or has just got nights at the price of an earlier offer.
pub(super) fn catch_up(
    turn: &Turn<'_>,
    before: Option<&Reservation>,
    reservation: &mut Reservation,
    now: Timestamp,
) {
    let mut new = reservation.folio.lines.iter().skip(before.map_or(0, |before| before.folio.lines.len()));
    let has_new_nights =
        new.any(|line| line.reverses.is_none() && (line.item.is_of_stay() || line.is_day_price()));
    let was_pending = before.is_some_and(|before| before.changes.pending.is_some());
    let is_retaxed = before.is_some_and(|before| before.terms.retaxed_at != reservation.terms.retaxed_at);
    if is_retaxed || !(has_new_nights || was_pending) {
        return;
    }
    let first_offer = reservation.created_at().plus_secs(-OFFER_SECS);
    if turn.get(&TAX_CHANGES, &reservation.hotel).is_some_and(|change| change.saved_at >= first_offer)
        && let Some(row) = turn.get(&HOTELS, &reservation.hotel)
        && let Some(after) = retaxed(reservation, &row.hotel, Posting::at(turn, reservation, now))
    {
        *reservation = after;
    }
}

/// Makes [`catch_up`] check the reservations that another server has made until `now`, because its changes of taxes are not transferred.
pub(super) fn expect_former_taxes(turn: &mut Turn<'_>, hotel: HotelId, now: Timestamp) {
    let complete = TaxChange { version: 0, saved_at: now, after: None, changed: 0 };
    let change = turn.get(&TAX_CHANGES, &hotel).unwrap_or(complete);
    turn.put(&TAX_CHANGES, &hotel, &TaxChange { saved_at: now.max(change.saved_at), ..change });
}

#[group::handler]
fn preview(
    view: &View<'_>,
    caller: &Principal,
    PreviewTaxes { hotel, .. }: &PreviewTaxes,
) -> Result<TaxPreview, Refusal> {
    let today = queries::business_date(view, &queries::hotel(view, hotel.id)?.hotel);
    let posting = Posting::on(clock::now_in(view, hotel.id), today);
    let shown_max = if staff_may(caller, hotel.id, scope::RESERVATIONS_READ) { RETAXED_SHOWN } else { 0 };
    let taxes = |one: &Reservation| -> i64 {
        one.folio.taxes(FolioItem::is_charge).iter().map(|tax| tax.amount).sum()
    };
    let mut preview = TaxPreview::default();
    for id in open_after(view, hotel.id, TaxChange::start(today), today) {
        let Some(before) = view.get(&RESERVATIONS, &id) else { continue };
        let Some(after) = retaxed(&before, hotel, posting) else { continue };
        let difference = after.folio.sum(FolioItem::is_charge) - before.folio.sum(FolioItem::is_charge);
        preview.count += 1;
        preview.difference = preview.difference.saturating_add(difference);
        preview.tax_difference = preview.tax_difference.saturating_add(taxes(&after) - taxes(&before));
        if preview.shown.len() < shown_max {
            let check_in = before.dates().check_in();
            preview.shown.push(RetaxedReservation { reservation: id, check_in, difference });
        }
    }
    Ok(preview)
}

#[group::handler]
fn progress(view: &View<'_>, GetTaxProgress { hotel, .. }: GetTaxProgress) -> Result<TaxProgress, Refusal> {
    let today = queries::business_date(view, &queries::hotel(view, hotel)?.hotel);
    let Some(change) = view.get(&TAX_CHANGES, &hotel) else { return Ok(TaxProgress::default()) };
    let remaining = change.after.map_or(0, |after| open_after(view, hotel, after, today).len());
    Ok(TaxProgress { changed: change.changed, remaining: remaining as u32 })
}

/// The reservations with open nights, after a [position](TaxChange::after).
fn open_after(
    view: &View<'_>,
    hotel: HotelId,
    (day, last): (i64, ReservationId),
    today: Date,
) -> Vec<ReservationId> {
    let rows = view.scan_after(&BOOKING_LIST, &(hotel, BY_CHECK_IN), &(hotel, BY_CHECK_IN, day, last), false);
    rows.filter(|(_, listed)| is_open(*listed, today)).map(|((.., id), _)| id).collect()
}

/// A day use departs on the day of its charge.
fn is_open(listed: BookingListRow, today: Date) -> bool {
    matches!(listed.status, Status::Confirmed | Status::CheckedIn) && listed.departure >= today
}
