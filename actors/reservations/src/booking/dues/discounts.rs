//! The checks of the discounts and waivers that staff posts.

use std::collections::BTreeSet;

use contracts::reservations::{
    DiscountKind, FolioItem, FolioLine, InvalidField, Payer, PostLine, Reservation, WAIVER_REASON_CHARS_MAX,
};
use domain::text::is_blank;

use crate::folio::Posting;
use crate::folio::discounts::{left, rank};
use crate::folio::remainders::NAMED;

/// Posts a discount on the named `lines`. Without any it is for the request's stay, or else for the whole booking.
pub(super) fn grant(
    posting: Posting,
    reservation: &mut Reservation,
    request: &PostLine,
    amount: i64,
    lines: &[u32],
) -> Result<(), InvalidField> {
    let numbers: BTreeSet<u32> = lines.iter().copied().collect();
    let of_lines = payer_of_lines(reservation, request, &numbers)?;
    let payer = of_lines.unwrap_or_else(|| payer_of_nights(reservation, request.stay));
    let stay = request.stay.filter(|_| reservation.stays.len() > 1);
    let order = |number: u32, line: &FolioLine| {
        if numbers.is_empty() {
            (stay.is_none() || line.stay == stay).then(|| rank(line, payer))
        } else {
            numbers.contains(&number).then_some(NAMED)
        }
    };
    // A discount of another system can be without its charges.
    let max = left(reservation, &order).min(reservation.folio.sum(FolioItem::is_charge)).max(0);
    let increment = reservation.currency.rounding_increment();
    if !(1..=max).contains(&amount) || amount % increment != 0 {
        return Err(InvalidField::Amount { min: increment, max, increment });
    }
    let kind = if numbers.is_empty() && stay.is_none() { DiscountKind::Spread } else { DiscountKind::Named };
    posting.discount(reservation, amount, payer, kind, &order);
    Ok(())
}

/// Exempts some guests of a stay from its tourist taxes.
pub(super) fn waive_tax(
    posting: Posting,
    reservation: &mut Reservation,
    stay: Option<u16>,
    persons: u32,
    reason: &str,
) -> Result<(), InvalidField> {
    let stay = stay.ok_or(InvalidField::WaiverStay)?;
    if is_blank(reason) || reason.chars().count() > WAIVER_REASON_CHARS_MAX {
        return Err(InvalidField::WaiverReason { chars_max: WAIVER_REASON_CHARS_MAX as u32 });
    }
    let since = reservation.folio.lines.len();
    if reservation.stay(stay).is_some_and(|own| persons <= own.guests()) {
        posting.waive_tax(reservation, stay, persons, reason);
    }
    (reservation.folio.lines.len() > since).then_some(()).ok_or(InvalidField::NothingToWaive)
}

/// The payer of the request or of its lines. These are standing charges of one payer, and of the stay that it names.
fn payer_of_lines(
    reservation: &Reservation,
    request: &PostLine,
    numbers: &BTreeSet<u32>,
) -> Result<Option<Payer>, InvalidField> {
    let remainders = reservation.folio.remainders();
    let mut payer = request.payer;
    for &number in numbers {
        let found = reservation.folio.line(number).filter(|line| {
            remainders.contains_key(&number)
                && payer.is_none_or(|payer| payer == line.payer)
                && (request.stay.is_none() || request.stay == line.stay)
        });
        payer = Some(found.ok_or(InvalidField::DiscountLine { number })?.payer);
    }
    Ok(payer)
}

/// The payer of all nights of a stay, or of the whole booking. If they have several, it is the booker.
fn payer_of_nights(reservation: &Reservation, stay: Option<u16>) -> Payer {
    let lines = reservation.folio.standing().map(|(_, line)| line);
    let nights = lines.filter(|line| line.item.is_in_room_price() && (stay.is_none() || line.stay == stay));
    let payers = nights.map(|line| line.payer);
    payers.reduce(|one, other| if one == other { one } else { Payer::Booker }).unwrap_or_default()
}
