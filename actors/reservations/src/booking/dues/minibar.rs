//! Housekeeping posts articles to the guests of a room, without the right to read or change their reservation.

use contracts::reservations::{
    FolioItem, FolioLine, GetMinibar, InvalidField, MINIBAR_QUANTITY_MAX, MinibarLine, MinibarStay,
    PostMinibar, Refusal, Reservation, Signature, StayStatus, UndoMinibar,
};
use domain::{Date, Hotel, HotelId, RoomId};
use group::View;
use protocol::Principal;

use super::collect::require_idle;
use super::postings::{once, open, sign};
use crate::chart::segments;
use crate::chart::segments::Row;
use crate::folio::Posting;
use crate::hotel::queries::{business_date, hotel};
use crate::records::{RESERVATIONS, ROOMS};
use crate::rooms::assignment::stays_in;
use crate::rooms::queries::PAST_DAYS;
use crate::{Turn, folio, frame, rooms};

#[group::handler]
fn get(view: &View<'_>, caller: &Principal, request: &GetMinibar) -> Result<Vec<MinibarStay>, Refusal> {
    let hotel = hotel(view, request.hotel)?.hotel;
    let room = view.get(&ROOMS, &(hotel.id, request.room)).ok_or(Refusal::NoSuchRoom)?;
    let today = business_date(view, &hotel);
    let rows = segments::in_room_of_view(view, &room, today.plus_days(-PAST_DAYS), today.plus_days(1));
    let shown = |row: Row| {
        let ((.., id, stay), segment) = row;
        let lines = lines_on(today, &hotel, &view.get(&RESERVATIONS, &id)?, stay, caller);
        Some(MinibarStay { first_night: segment.from, has_left: !is_in_room(&row, today), lines })
    };
    Ok(rows.into_iter().filter(|row| is_chargeable(row, today)).filter_map(shown).collect())
}

#[group::handler]
fn post(turn: &mut Turn<'_>, request: &PostMinibar) -> Result<(), Refusal> {
    let (hotel, mut reservation, stay, posting) =
        open_stay(turn, request.hotel, request.room, request.first_night)?;
    let since = reservation.folio.lines.len();
    for &(id, quantity) in &request.articles {
        let listed =
            hotel.minibar_articles().find(|one| one.id == id && hotel.currency == reservation.currency);
        let article = listed.ok_or(Refusal::Invalid(InvalidField::UnknownExtra))?.clone();
        if !(1..=MINIBAR_QUANTITY_MAX).contains(&quantity) {
            return Err(Refusal::Invalid(InvalidField::Quantity { max: MINIBAR_QUANTITY_MAX }));
        }
        if folio::takes_no_charges(&reservation) {
            return Err(Refusal::Invalid(InvalidField::FolioFull));
        }
        posting.incidental(&mut reservation, &once(article.into(), quantity, posting.today), Some(stay));
    }
    // No writes above this line, no refusals below it.
    if reservation.folio.lines.len() > since {
        sign(turn, reservation, since, None, posting);
    }
    Ok(())
}

#[group::handler]
fn undo(turn: &mut Turn<'_>, request: &UndoMinibar) -> Result<(), Refusal> {
    let (hotel, mut reservation, stay, posting) =
        open_stay(turn, request.hotel, request.room, request.first_night)?;
    let lines = lines_on(posting.today, &hotel, &reservation, stay, turn.caller());
    if !lines.iter().any(|line| line.number == request.line && line.can_undo) {
        return Err(Refusal::NotReversible);
    }
    require_idle(&reservation)?;
    // No writes above this line, no refusals below it.
    let since = reservation.folio.lines.len();
    posting.reverse_posted(&mut reservation, request.line);
    sign(turn, reservation, since, None, posting);
    Ok(())
}

/// Opens the folio of the stay that has had a room since `first_night`. Returns its hotel, its reservation and its number.
fn open_stay(
    turn: &Turn<'_>,
    hotel: HotelId,
    room: RoomId,
    first_night: Date,
) -> Result<(Hotel, Reservation, u16, Posting), Refusal> {
    let room = rooms::find(turn, hotel, room)?;
    let Signature { at: now, date: today, .. } = rooms::signature(turn, hotel)?;
    let rows = stays_in(turn, &room, today.plus_days(-PAST_DAYS), today.plus_days(1));
    let row = rows.into_iter().find(|row| row.1.from == first_night && is_chargeable(row, today));
    let ((.., id, stay), _) = row.ok_or(Refusal::NoSuchStay)?;
    let reservation = turn.get(&RESERVATIONS, &id).ok_or(Refusal::NoSuchStay)?;
    let posting = open(turn, &reservation, now)?;
    Ok((frame::hotel(turn, hotel)?, reservation, stay, posting))
}

fn is_in_room(&((_, until, ..), segment): &Row, today: Date) -> bool {
    segment.status == StayStatus::InHouse && (until > today || segment.is_last)
}

/// A minibar is usually checked after the guests have left, so they can be charged for the rest of that day.
fn is_chargeable(row: &Row, today: Date) -> bool {
    let ((_, until, ..), segment) = *row;
    is_in_room(row, today)
        || (matches!(segment.status, StayStatus::InHouse | StayStatus::Departed) && until >= today)
}

fn lines_on(
    date: Date,
    hotel: &Hotel,
    reservation: &Reservation,
    stay: u16,
    caller: &Principal,
) -> Vec<MinibarLine> {
    let folio = &reservation.folio;
    let shown = |(number, line): (u32, &FolioLine)| {
        let FolioItem::Incidental { extra: Some(id), quantity, .. } = line.item else { return None };
        let name = hotel.minibar_articles().find(|one| one.id == id)?.name.clone();
        // A refund or a credit note is for the front desk to decide.
        let can_undo = line.by.as_deref() == Some(caller.effective_subject())
            && line.moved_from.or(line.split_from).is_none()
            && folio.sum_of(line.payer, |_| true) >= line.amount
            && reservation.invoice_of_line(number).is_none();
        Some(MinibarLine { number, name, quantity, can_undo })
    };
    folio
        .standing()
        .filter(|(_, line)| line.date == date && line.stay == Some(stay))
        .filter_map(shown)
        .collect()
}
