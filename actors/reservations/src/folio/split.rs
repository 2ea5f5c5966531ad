//! Makes some of several equal rooms a part of their own, so that they can change or end alone. No line and no total changes.

use contracts::reservations::{BookedPart, FolioItem, Refusal, Reservation, Stay};

use super::Posting;

/// The reservation with the stay that has this number, if one is given, in a part of its own.
pub(crate) fn for_change(mut reservation: Reservation, number: Option<u16>) -> Result<Reservation, Refusal> {
    let Some(number) = number else { return Ok(reservation) };
    let stay = reservation.current_stays().find(|stay| stay.number == number).ok_or(Refusal::NoSuchStay)?;
    if stay.state.has_ended() {
        return Err(Refusal::WrongStayStatus { status: stay.state.status() });
    }
    // A single room stays in its part, so that a change can add back the rooms that the part has given up.
    if reservation.parts.len() > 1 || reservation.rooms() > 1 {
        split_parts(&mut reservation, &[number], |_| true);
    }
    Ok(reservation)
}

/// Separates the stays with these numbers from all others that go on.
pub(crate) fn before_ending(reservation: &mut Reservation, stays: &[u16]) {
    split_parts(reservation, stays, |other| !other.state.has_ended());
}

/// Separates the stays with these numbers from all others.
pub(crate) fn separate_stays(reservation: &mut Reservation, stays: &[u16]) {
    split_parts(reservation, stays, |_| true);
}

/// Splits each part that has some of these stays, and another one that `counts`.
fn split_parts(reservation: &mut Reservation, stays: &[u16], counts: fn(&Stay) -> bool) {
    for index in 0..reservation.parts.len() {
        let (own, others): (Vec<_>, Vec<_>) =
            reservation.stays_of(&reservation.parts[index]).partition(|stay| stays.contains(&stay.number));
        if !own.is_empty() && others.into_iter().any(counts) {
            let own: Vec<_> = own.iter().map(|stay| stay.number).collect();
            split(reservation, index, &own);
        }
    }
}

/// The stays take their lines' share of the taxes along.
fn split(reservation: &mut Reservation, index: usize, stays: &[u16]) {
    let lines = if reservation.was_confirmed() {
        reservation.folio.nights_of(stays)
    } else {
        let mut opened = reservation.clone();
        Posting::on(opened.updated_at, opened.dates().check_in()).open(&mut opened);
        opened.folio.nights_of(stays)
    };
    let taxes = lines.taxes(FolioItem::is_in_room_price);
    let taxes_at_hotel = lines.taxes(FolioItem::is_tax_at_hotel);
    let rest = &mut reservation.parts[index];
    for (sums, taken) in [(&mut rest.taxes, &taxes), (&mut rest.taxes_at_hotel, &taxes_at_hotel)] {
        taken.iter().for_each(|tax| tax.clone().add_to(sums, -1));
        sums.retain(|tax| (tax.amount, tax.base) != (0, 0));
    }
    let number = reservation.next_part_number();
    reservation.parts.push(BookedPart { number, taxes, taxes_at_hotel, ..reservation.parts[index].clone() });
    for stay in reservation.stays.iter_mut().filter(|stay| stays.contains(&stay.number)) {
        stay.part_number = number;
    }
}
