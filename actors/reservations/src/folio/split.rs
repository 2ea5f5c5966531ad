//! Makes one of several equal rooms a part of its own, so that it can change alone. No total changes.

use contracts::reservations::{
    BookedPart, FolioItem, FolioLine, InvalidField, PARTS_MAX, Refusal, Reservation, Stay,
};
use domain::pricing::allocate;
use domain::tourist_tax::Occupancy;
use domain::{Date, Hotel, TaxAmount};

use super::Posting;

/// The reservation with the stay that has this number, if one is given, in a part of its own.
pub(crate) fn for_change(
    mut reservation: Reservation,
    number: Option<u16>,
    hotel: &Hotel,
) -> Result<Reservation, Refusal> {
    let Some(number) = number else { return Ok(reservation) };
    let stay =
        reservation.current_stays().find(|stay| stay.number == number).ok_or(Refusal::NoSuchStay)?.clone();
    let is_other = |other: &Stay| other.part_number == stay.part_number && other.number != number;
    if !reservation.stays.iter().any(is_other) {
        return Ok(reservation);
    }
    // The rooms that are left would be those that were given up.
    if !reservation.current_stays().any(is_other) {
        return if reservation.parts.len() == 1 { Ok(reservation) } else { Err(Refusal::NoSuchStay) };
    }
    if reservation.parts.len() >= PARTS_MAX {
        return Err(Refusal::Invalid(InvalidField::TooManyParts { max: PARTS_MAX as u32 }));
    }
    let posting = Posting { now: reservation.updated_at, today: stay.check_in() };
    let is_hold = !reservation.was_confirmed();
    if is_hold {
        posting.open(&mut reservation);
    }
    posting.split(&mut reservation, &stay, hotel);
    if is_hold {
        reservation.folio.lines.clear();
    }
    Ok(reservation)
}

impl Posting {
    fn split(self, reservation: &mut Reservation, stay: &Stay, hotel: &Hotel) {
        let used = reservation.stays.iter().chain(&reservation.cancelled_stays).map(|stay| stay.part_number);
        let new = used.max().unwrap_or(0).wrapping_add(1);
        let is_shared = |line: &FolioLine| {
            line.item.is_of_night() && line.part_number == stay.part_number && stay.night(line.date).is_some()
        };
        let shared: Vec<_> = reservation
            .folio
            .standing()
            .map(|(_, line)| line)
            .filter(|line| is_shared(line))
            .cloned()
            .collect();
        self.reverse(&mut reservation.folio, |_, line| is_shared(line));
        for mut rest in shared {
            rest.posted_at = self.now;
            let mut own = FolioLine { part_number: new, amount: 0, taxes: Vec::new(), ..rest.clone() };
            if let (FolioItem::RoomNight { rooms: one, .. }, FolioItem::RoomNight { rooms, .. }) =
                (&mut own.item, &mut rest.item)
            {
                (*one, *rooms) = (1, *rooms - 1);
                own.amount = stay.night(own.date).map_or(0, |night| night.price);
            }
            for tax in &mut rest.taxes {
                let part = share(tax, rest.date, stay, reservation, hotel);
                (tax.amount, tax.base) = (tax.amount - part.amount, tax.base - part.base);
                own.amount += if part.included { 0 } else { part.amount };
                own.taxes.push(part);
            }
            rest.amount -= own.amount;
            let is_left = |line: &FolioLine| {
                line.amount != 0 || matches!(line.item, FolioItem::RoomNight { rooms: 1.., .. })
            };
            reservation.folio.lines.extend([rest, own].into_iter().filter(is_left));
        }
        let own = reservation.folio.of_part(new);
        let (taxes, taxes_at_hotel) =
            (own.taxes(FolioItem::is_in_room_price), own.taxes(FolioItem::is_tax_at_hotel));
        let rest = reservation
            .parts
            .iter_mut()
            .find(|booked_part| booked_part.number == stay.part_number)
            .expect("a stay has a part");
        for (sums, taken) in [(&mut rest.taxes, &taxes), (&mut rest.taxes_at_hotel, &taxes_at_hotel)] {
            taken.iter().for_each(|tax| tax.clone().add_to(sums, -1));
            sums.retain(|tax| (tax.amount, tax.base) != (0, 0));
        }
        let booked_part = BookedPart { number: new, taxes, taxes_at_hotel, ..rest.clone() };
        reservation.parts.push(booked_part);
        reservation
            .stays
            .iter_mut()
            .filter(|own| own.number == stay.number)
            .for_each(|own| own.part_number = new);
    }
}

/// The part of a night's tax that is for one stay: by price for a percentage, and otherwise by the guests who owe it.
fn share(tax: &TaxAmount, date: Date, stay: &Stay, reservation: &Reservation, hotel: &Hotel) -> TaxAmount {
    let rule = hotel.tourist_taxes.iter().find(|rule| rule.name == tax.name);
    let weight = |stay: &Stay| match (stay.night(date), rule) {
        (None, _) => 0,
        (Some(night), _) if tax.rate.is_some() => night.price,
        (_, Some(rule)) => rule.amount_for(
            Occupancy { nights: 1, guests: stay.guests(), children: &stay.children },
            reservation.currency,
        ),
        (_, None) => stay.guests().into(),
    };
    let all: i64 =
        reservation.stays.iter().filter(|other| other.part_number == stay.part_number).map(weight).sum();
    let weights = [weight(stay), all - weight(stay)];
    let increment = if tax.included { 1 } else { reservation.currency.rounding_increment() };
    TaxAmount {
        amount: allocate(tax.amount, &weights, increment)[0],
        base: allocate(tax.base, &weights, 1)[0],
        ..tax.clone()
    }
}
