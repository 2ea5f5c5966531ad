//! Extras that are tied to particular stays: compulsory charges such as final cleaning, and extras bought
//! with a room's offer.

use domain::{BookedExtra, Date, Extra, Hotel};

use super::{Quote, Reservation, Stay};

impl Quote {
    /// Adds its room type's compulsory charges to each room in a quote for a new booking, and updates the
    /// total.
    #[must_use]
    pub fn with_compulsory_charges(self, hotel: &Hotel) -> Self {
        self.with_charges_after(&[], 0, &[], hotel)
    }

    /// The quote for a stay that a portal has sold, whose price includes everything that the guest must pay for.
    #[must_use]
    pub fn without_compulsory_charges(self) -> Self {
        let extras = self.extras.iter().filter(|one| !one.is_compulsory()).cloned().collect();
        self.with_extras(extras)
    }

    /// [`Self::with_compulsory_charges`] for a change to `booked`. Existing rooms keep their extras at the agreed prices, and get new
    /// compulsory charges only if they move to a room type that has others. Added rooms get the current
    /// charges.
    #[must_use]
    pub fn with_charges_of(self, booked: &Reservation, hotel: &Hotel) -> Self {
        self.with_charges_after(&booked.stays, booked.last_stay_number(), &booked.extras, hotel)
    }

    /// Whether its extras refer only to stays that `booked` will have after the change. An offer for a new
    /// booking numbers its rooms from 1, so its extras may refer to the wrong stays.
    pub fn has_charges_for(&self, booked: &Reservation) -> bool {
        if !self.extras.iter().any(BookedExtra::is_of_stays) {
            return true;
        }
        let stays = self.stays(&booked.stays, booked.last_stay_number());
        let is_known = |(number, _): &(u16, u32)| stays.iter().any(|stay| stay.number == *number);
        self.extras.iter().flat_map(|one| &one.stays).all(is_known)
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

    fn with_charges_after(self, before: &[Stay], last: u16, booked: &[BookedExtra], hotel: &Hotel) -> Self {
        if !hotel.extras.iter().any(|extra| extra.is_compulsory)
            && !booked.iter().any(BookedExtra::is_of_stays)
        {
            return self;
        }
        let booked: Vec<_> = booked.iter().flat_map(BookedExtra::each_stay).collect();
        let open_from = if self.nights_over > 0 { self.first_open_night() } else { Date(i32::MIN) };
        let mut extras: Vec<_> = self.extras.iter().filter(|one| !one.is_of_stays()).cloned().collect();
        for stay in self.stays(before, last) {
            let is_own = |one: &&BookedExtra| one.stays.iter().any(|(number, _)| *number == stay.number);
            let own: Vec<_> = booked.iter().filter(is_own).collect();
            let old = before.iter().find(|old| old.number == stay.number);
            extras.extend(charges_of(&stay, old, &own, open_from, hotel));
        }
        self.with_extras(extras)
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

/// The extras of `stay` after a change, given its `old` version and the extras `booked` for it. Charges
/// before `open_from` are in the past, and do not change.
fn charges_of(
    stay: &Stay,
    old: Option<&Stay>,
    booked: &[&BookedExtra],
    open_from: Date,
    hotel: &Hotel,
) -> Vec<BookedExtra> {
    let basis = |stay: &Stay| {
        (stay.check_in(), stay.check_out(), stay.party().persons(), stay.last_night().room_type)
    };
    if old.is_some_and(|old| basis(old) == basis(stay)) {
        return booked.iter().copied().cloned().collect();
    }
    let mut charges: Vec<_> = booked.iter().filter_map(|one| one.before(open_from)).collect();
    let from = stay.check_in().max(open_from);
    let Ok(nights @ 1..) = u8::try_from(stay.check_out().0 - from.0) else { return charges };
    for extra in terms(stay, old, booked, hotel) {
        let mut quantity = match old {
            Some(old) if !extra.is_compulsory => chosen_quantity(extra, stay, old, booked),
            _ => extra.quantity_in_room(stay.party().persons()),
        };
        let is_nightly = extra.per.is_nightly();
        if !is_nightly {
            let charged = charges.iter().filter(|one| one.extra.id == extra.id).map(|one| one.quantity);
            quantity = quantity.saturating_sub(charged.sum());
        }
        let continues = |one: &&mut BookedExtra| {
            is_nightly && (&one.extra, one.quantity, one.end()) == (extra, quantity, from)
        };
        match charges.iter_mut().find(continues) {
            Some(one) => one.charges = one.charges.saturating_add(nights),
            None if quantity > 0 => charges.push(BookedExtra {
                extra: extra.clone(),
                quantity,
                from,
                charges: if is_nightly { nights } else { 1 },
                stays: vec![(stay.number, quantity)],
            }),
            None => {}
        }
    }
    charges
}

/// The new quantity of an extra bought for a stay. If it was bought for every person, it follows the size of
/// the party.
fn chosen_quantity(extra: &Extra, stay: &Stay, old: &Stay, booked: &[&BookedExtra]) -> u32 {
    let own = booked.iter().filter(|one| one.extra.id == extra.id && lasts(one, old));
    let agreed: u32 = own.map(|one| one.quantity).sum();
    match extra.per.is_per_person() {
        true if agreed == old.party().persons() => stay.party().persons(),
        true => agreed.min(stay.guests()),
        false => agreed,
    }
}

/// Whether the extra runs until the stay's check-out.
fn lasts(booked: &BookedExtra, stay: &Stay) -> bool {
    !booked.extra.per.is_nightly() || booked.end() == stay.check_out()
}

/// The extras that apply to a stay from now on, each at its agreed or current price.
fn terms<'a>(
    stay: &'a Stay,
    old: Option<&'a Stay>,
    booked: &[&'a BookedExtra],
    hotel: &'a Hotel,
) -> Vec<&'a Extra> {
    // A stay keeps the room type's name from when it was booked, so look up the current one.
    let type_name = |stay: &'a Stay| {
        let known = hotel.room_types.iter().find(|known| known.id == stay.last_night().room_type);
        known.map_or(stay.room_name.as_str(), |known| known.name.as_str())
    };
    let name = type_name(stay);
    let Some(old) = old else { return hotel.compulsory_charges(name).collect() };
    let has_moved = old.last_night().room_type != stay.last_night().room_type;
    let applies = |agreed: &&Extra| {
        let listed = hotel.extras.iter().find(|listed| listed.id == agreed.id);
        !has_moved
            || !agreed.is_compulsory
            || listed.map_or_else(|| agreed.is_for(name), |listed| listed.is_for(name))
    };
    let agreed = booked.iter().copied().filter(|one| lasts(one, old)).map(|one| &one.extra).filter(applies);
    let of_new_type = hotel.compulsory_charges(name).filter(|listed| !listed.is_for(type_name(old)));
    let mut terms: Vec<&Extra> = Vec::new();
    for extra in agreed.chain(of_new_type) {
        if terms.iter().all(|known| known.id != extra.id) {
            terms.push(extra);
        }
    }
    terms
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
