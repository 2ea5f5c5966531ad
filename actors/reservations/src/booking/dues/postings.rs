//! Staff posts incidentals and discounts to a folio, and reverses them.

use contracts::reservations::{
    DESCRIPTION_CHARS_MAX, FolioItem, InvalidField, NewLine, PostLine, Refusal, Reservation, ReverseLine,
};
use contracts::scope;
use domain::text::is_blank;
use domain::{BookedExtra, Date, Extra, ExtraId, ExtraTax, ExtraUnit, Hotel, Percent, ReservationId};
use group::Turn;

use super::collect::require_idle;
use crate::booking::guest::erase;
use crate::booking::{author, find_with_scope, save};
use crate::folio::{LINES_MAX, Posting};
use crate::hotel::limits::{AMOUNT_MAX, QUANTITY_MAX};
use crate::state::HOTELS;
use crate::{Reservations, access, clock};

/// The name of a tax at a rate that the hotel has no other tax with.
const TAX_NAME: &str = "VAT";

pub(crate) fn post_line(
    turn: &mut Turn<'_, Reservations>,
    request: PostLine,
) -> Result<Reservation, Refusal> {
    let (mut reservation, posting) = find_open(turn, request.reservation)?;
    let hotel = turn.get(&HOTELS, &reservation.hotel).ok_or(Refusal::NoSuchHotel)?.hotel;
    let (currency, since) = (reservation.currency, reservation.folio.lines.len());
    let check_amount = |amount: i64, max| {
        let increment = currency.rounding_increment();
        let is_valid = (1..=max).contains(&amount) && amount % increment == 0;
        is_valid.then_some(amount).ok_or(Refusal::Invalid(InvalidField::Amount {
            min: increment,
            max,
            increment,
        }))
    };
    match request.line {
        NewLine::Charge { description, amount, tax } => {
            if is_blank(&description) || description.chars().count() > DESCRIPTION_CHARS_MAX {
                return Err(Refusal::Invalid(InvalidField::Description {
                    chars_max: DESCRIPTION_CHARS_MAX as u32,
                }));
            }
            let (amount, tax) = (check_amount(amount, AMOUNT_MAX)?, included_tax(&hotel, tax));
            let extra = Extra {
                id: ExtraId(0),
                name: description,
                amount,
                per: ExtraUnit::Stay,
                quantity_max: None,
                tax,
            };
            posting.incidental(&mut reservation, &once(extra, 1, posting.today));
        }
        NewLine::Extra { extra, quantity } => {
            let listed =
                hotel.extras.into_iter().find(|listed| listed.id == extra && hotel.currency == currency);
            let extra = listed.ok_or(Refusal::Invalid(InvalidField::UnknownExtra))?;
            if !(1..=QUANTITY_MAX).contains(&quantity) {
                return Err(Refusal::Invalid(InvalidField::Quantity { max: QUANTITY_MAX }));
            }
            posting.incidental(&mut reservation, &once(extra, quantity, posting.today));
        }
        NewLine::Discount { amount } => {
            access::require(turn.caller(), reservation.hotel, scope::REFUNDS_WRITE)?;
            require_idle(&reservation)?;
            let max = reservation.folio.sum(|item| item.is_in_total() || item.is_discount());
            posting.discount(&mut reservation.folio, check_amount(amount, max)?);
        }
    }
    Ok(sign(turn, reservation, since, posting))
}

pub(crate) fn reverse_line(
    turn: &mut Turn<'_, Reservations>,
    request: &ReverseLine,
) -> Result<Reservation, Refusal> {
    let (mut reservation, posting) = find_open(turn, request.reservation)?;
    let (folio, since) = (&reservation.folio, reservation.folio.lines.len());
    let line =
        (1..).zip(&folio.lines).find(|(number, _)| *number == request.line).ok_or(Refusal::NoSuchLine)?.1;
    // A till corrects its own charges only.
    if line.by != author(turn) {
        access::require(turn.caller(), reservation.hotel, scope::DESK_WRITE)?;
    }
    let is_posted = line.reverses.is_none() && line.by.is_some() && line.item.is_charge();
    // A retry, because the first reply was lost.
    if is_posted && folio.lines.iter().any(|other| other.reverses == Some(request.line)) {
        return Ok(reservation);
    }
    if !is_posted || (line.item == FolioItem::Discount && folio.discount() < -line.amount) {
        return Err(Refusal::NotReversible);
    }
    require_idle(&reservation)?;
    posting.reverse(&mut reservation.folio, |number, _| number == request.line);
    Ok(sign(turn, reservation, since, posting))
}

/// For staff: a reservation whose folio takes further lines.
fn find_open(turn: &Turn<'_, Reservations>, id: ReservationId) -> Result<(Reservation, Posting), Refusal> {
    let reservation = find_with_scope(turn, id, scope::FOLIO_WRITE)?;
    erase::require_guest(&reservation)?;
    if !reservation.was_confirmed() {
        return Err(Refusal::WrongStatus { status: reservation.status() });
    }
    if reservation.folio.lines.len() >= LINES_MAX {
        return Err(Refusal::Invalid(InvalidField::FolioFull));
    }
    let posting = Posting::at(turn, &reservation, clock::now(turn, reservation.hotel));
    Ok((reservation, posting))
}

/// Saves a reservation with the caller as the author of the lines after the first `since`.
fn sign(
    turn: &mut Turn<'_, Reservations>,
    mut reservation: Reservation,
    since: usize,
    posting: Posting,
) -> Reservation {
    reservation.folio.lines[since..].iter_mut().for_each(|line| line.by = author(turn));
    save(turn, reservation, posting.now)
}

const fn once(extra: Extra, quantity: u32, from: Date) -> BookedExtra {
    BookedExtra { extra, quantity, from, charges: 1 }
}

/// The tax in a gross amount. It has the name of the hotel's tax with this rate, so that reports add them up.
fn included_tax(hotel: &Hotel, rate: Percent) -> Option<ExtraTax> {
    let of_extras =
        hotel.extras.iter().filter_map(|extra| extra.tax.as_ref()).map(|tax| (&tax.name, tax.rate));
    let mut known = of_extras.chain(hotel.taxes.iter().map(|tax| (&tax.name, tax.rate)));
    let name = known.find(|(_, known)| *known == rate).map_or(TAX_NAME, |(name, _)| name);
    (rate.millionths() > 0).then(|| ExtraTax { name: name.to_owned(), rate, included: true })
}
