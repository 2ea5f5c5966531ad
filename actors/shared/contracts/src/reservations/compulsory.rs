//! Extras that are tied to particular stays: compulsory charges such as final cleaning, and extras bought
//! with a room's offer.

use domain::{BookedExtra, Date};

use super::{Quote, Reservation, Stay};

impl Quote {
    /// The quote for a stay that a portal has sold, whose price includes everything that the guest must pay for.
    #[must_use]
    pub fn without_compulsory_charges(self) -> Self {
        let extras = self.extras.iter().filter(|one| !one.is_compulsory()).cloned().collect();
        self.with_extras(extras)
    }

    /// The extras of an offer for a new booking, with their stay numbers raised by `offset`. Chosen extras
    /// are tied to these stays too, so that no other room gets them.
    ///
    /// For example, if an offer for one room joins a booking of two, `offset` is 2 and its extras move from
    /// stay 1 to stay 3.
    pub fn extras_after(&self, offset: u16) -> Vec<BookedExtra> {
        let mut extras =
            if self.extras.is_empty() { Vec::new() } else { of_stays(&self.extras, &self.stays(&[], 0)) };
        for (number, _) in extras.iter_mut().flat_map(|one| &mut one.stays) {
            *number = number.saturating_add(offset);
        }
        extras
    }
}

impl Reservation {
    /// Its extras, each tied to the current stays so that rooms added later do not share them.
    pub fn extras_of_stays(&self) -> Vec<BookedExtra> {
        of_stays(&self.extras, &self.stays)
    }
}

fn of_stays(extras: &[BookedExtra], stays: &[Stay]) -> Vec<BookedExtra> {
    let given = |one: &BookedExtra| if one.is_of_stays() { vec![one.clone()] } else { given_to(stays, one) };
    extras.iter().flat_map(given).collect()
}

/// Divides an extra among the stays on each of its dates, in order: one item per room, or one per person. The
/// first stay gets any remainder. For example, three items priced per room are split 2 and 1 between two
/// rooms.
fn given_to(stays: &[Stay], booked: &BookedExtra) -> Vec<BookedExtra> {
    let mut periods: Vec<BookedExtra> = Vec::new();
    for from in (booked.from.0..booked.end().0).map(Date) {
        let mut shares = Vec::new();
        let mut left = booked.quantity;
        // Guests who left early keep their share, which has lapsed, so it does not pass to another room.
        let has_share = |stay: &&Stay| {
            stay.night(from).is_some() && (booked.extra.per.is_per_person() || from < stay.departure())
        };
        for stay in stays.iter().filter(has_share) {
            let share = left.min(booked.extra.quantity_in_room(stay.party().persons()));
            shares.push((stay.number, share));
            left -= share;
        }
        if let Some((_, first)) = shares.first_mut() {
            *first += left;
        }
        shares.retain(|(_, share)| *share > 0);
        match periods.last_mut() {
            Some(last) if last.stays == shares => last.charges += 1,
            _ => periods.push(BookedExtra { from, charges: 1, stays: shares, ..booked.clone() }),
        }
    }
    periods
}

/// Puts extras in canonical form: each with one rate of tax, sorted by date and name, with identical extras of several stays merged.
pub(super) fn in_order(extras: Vec<BookedExtra>) -> Vec<BookedExtra> {
    let mut all: Vec<BookedExtra> = Vec::with_capacity(extras.len());
    for one in extras.into_iter().flat_map(|one| one.by_rate().collect::<Vec<_>>()) {
        let is_equal = |known: &&mut BookedExtra| {
            one.is_of_stays()
                && known.is_of_stays()
                && (&known.extra, known.from, known.charges) == (&one.extra, one.from, one.charges)
        };
        match all.iter_mut().find(is_equal) {
            Some(known) => {
                known.quantity = known.quantity.saturating_add(one.quantity);
                known.stays.extend(one.stays);
                known.stays.sort_unstable();
            }
            None => all.push(one),
        }
    }
    all.sort_by(|one, other| {
        (one.from, &one.extra.name, &one.stays).cmp(&(other.from, &other.extra.name, &other.stays))
    });
    all
}
