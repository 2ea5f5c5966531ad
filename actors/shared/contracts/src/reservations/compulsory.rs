//! The compulsory charges of a quote, such as final cleaning. They are extras that belong to stays, and that nobody chooses.

use domain::{BookedExtra, Date, Extra, Hotel};

use super::{Quote, Reservation, Stay};

impl Quote {
    /// Gives each room of a quote for a new booking the compulsory charges of its type, and updates the total.
    #[must_use]
    pub fn with_compulsory_charges(self, hotel: &Hotel) -> Self {
        self.with_charges_after(&[], 0, &[], hotel)
    }

    /// The same for a change of `booked`. Its rooms keep their charges at the agreed prices, and get no others unless they move to a
    /// room type that has its own. Rooms that are added have the current ones.
    #[must_use]
    pub fn with_charges_of(self, booked: &Reservation, hotel: &Hotel) -> Self {
        self.with_charges_after(&booked.stays, booked.last_stay_number(), &booked.extras, hotel)
    }

    /// Whether its compulsory charges are for the stays that `booked` has after a change to it. An offer for a new booking numbers
    /// its rooms from 1, so its charges may not be.
    pub fn has_charges_for(&self, booked: &Reservation) -> bool {
        if !self.extras.iter().any(BookedExtra::is_compulsory) {
            return true;
        }
        let stays = self.stays(&booked.stays, booked.last_stay_number());
        let is_known = |(number, _): &(u16, u32)| stays.iter().any(|stay| stay.number == *number);
        self.extras.iter().flat_map(|one| &one.stays).all(is_known)
    }

    /// Its extras, for a reservation in which the numbers of its stays are higher by `offset`.
    pub fn extras_after(&self, offset: u16) -> Vec<BookedExtra> {
        let mut extras = self.extras.clone();
        for (number, _) in extras.iter_mut().flat_map(|one| &mut one.stays) {
            *number = number.saturating_add(offset);
        }
        extras
    }

    fn with_charges_after(self, before: &[Stay], last: u16, booked: &[BookedExtra], hotel: &Hotel) -> Self {
        if !hotel.extras.iter().any(|extra| extra.is_compulsory)
            && !booked.iter().any(BookedExtra::is_compulsory)
        {
            return self;
        }
        let booked: Vec<_> = booked.iter().flat_map(BookedExtra::each_stay).collect();
        let open_from = if self.nights_over > 0 { self.first_open_night() } else { Date(i32::MIN) };
        let mut extras: Vec<_> = self.extras.iter().filter(|one| !one.is_compulsory()).cloned().collect();
        for stay in self.stays(before, last) {
            let is_own = |one: &&BookedExtra| one.stays.iter().any(|(number, _)| *number == stay.number);
            let own: Vec<_> = booked.iter().filter(is_own).collect();
            let old = before.iter().find(|old| old.number == stay.number);
            extras.extend(charges_of(&stay, old, &own, open_from, hotel));
        }
        self.with_extras(extras)
    }
}

/// The charges of a stay that was `old` with the `booked` ones. Those before `open_from` are over, and stay as they are.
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
        let mut quantity = extra.quantity_in_room(stay.party().persons());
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

/// The compulsory extras of a stay from now on, each with the price that applies.
fn terms<'a>(
    stay: &'a Stay,
    old: Option<&'a Stay>,
    booked: &[&'a BookedExtra],
    hotel: &'a Hotel,
) -> Vec<&'a Extra> {
    // The name on a stay is that of the day on which it was booked.
    let type_name = |stay: &'a Stay| {
        let known = hotel.room_types.iter().find(|known| known.id == stay.last_night().room_type);
        known.map_or(stay.room_name.as_str(), |known| known.name.as_str())
    };
    let name = type_name(stay);
    let Some(old) = old else { return hotel.compulsory_charges(name).collect() };
    let has_moved = old.last_night().room_type != stay.last_night().room_type;
    let lasts = |one: &&BookedExtra| !one.extra.per.is_nightly() || one.end() == old.check_out();
    let applies = |agreed: &&Extra| {
        let listed = hotel.extras.iter().find(|listed| listed.id == agreed.id);
        !has_moved || listed.map_or_else(|| agreed.is_for(name), |listed| listed.is_for(name))
    };
    let agreed = booked.iter().copied().filter(lasts).map(|one| &one.extra).filter(applies);
    let of_new_type = hotel.compulsory_charges(name).filter(|listed| !listed.is_for(type_name(old)));
    let mut terms: Vec<&Extra> = Vec::new();
    for extra in agreed.chain(of_new_type) {
        if terms.iter().all(|known| known.id != extra.id) {
            terms.push(extra);
        }
    }
    terms
}

/// Extras in their one form: by date and name, and with equal compulsory charges of several stays as one.
pub(super) fn in_order(extras: Vec<BookedExtra>) -> Vec<BookedExtra> {
    let mut all: Vec<BookedExtra> = Vec::with_capacity(extras.len());
    for one in extras {
        let is_equal = |known: &&mut BookedExtra| {
            one.is_compulsory()
                && known.is_compulsory()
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
