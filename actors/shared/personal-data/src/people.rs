//! Tells apart the people who share an address, such as a couple, or the travellers of an agency.
//!
//! A person is a name. The names of one guest record are one person, because staff has merged or chosen them. So if "A. Müller" was
//! merged into "Anna Müller", and "Bo Berg" has booked with the same address, there are two people, and either spelling picks Anna.

use std::collections::BTreeSet;

use contracts::reservations::{GuestRecord, GuestReservation, RegisterEntry, Registration};
use domain::search_words::{indexed, is_same_name, name_keys, typed};
use domain::{GuestId, ReservationId};

use crate::Records;

impl Records {
    /// A name of each person at the address. Empty if the request has no address. A booking whose address was replaced does not
    /// count, because only the address is erased from it.
    pub fn people(&self) -> Vec<String> {
        if self.subject.address.is_none() {
            return Vec::new();
        }
        let mut seen = BTreeSet::new();
        let mut people = Vec::new();
        let of_records =
            self.guests.iter().map(|one| (one.record.details.name.as_str(), keys_of(&one.record)));
        for (name, keys) in
            of_records.chain(self.other_names().into_iter().map(|name| (name, name_keys(name))))
        {
            if keys.is_disjoint(&seen) {
                people.push(name.to_owned());
            }
            seen.extend(keys);
        }
        people
    }

    /// The names on holds, messages and enquiries, which have no record.
    fn other_names(&self) -> Vec<&str> {
        let (records, bookings) = (self.record_ids(), self.reservation_ids());
        let holds = self.reservations().map(|booking| &booking.reservation.booker);
        let holds = holds.filter(|booker| booker.guest_id.is_none_or(|id| !records.contains(&id)));
        let messages = self.messages.iter();
        let messages =
            messages.filter(|one| one.outcome.reservation.is_none_or(|id| !bookings.contains(&id)));
        let guests = holds.map(|booker| &booker.guest).chain(messages.map(|one| &one.booking.guest));
        let enquiries = self.enquiries.iter().map(|one| one.details.name.as_str());
        guests.map(|guest| guest.name.as_str()).chain(enquiries).collect()
    }

    /// For a manager's request that names one of the people. An account and invitations belong to the address, so they stay.
    pub(crate) fn pick(&mut self, name: &str) {
        self.subject.account = None;
        self.subject.invitations.clear();
        self.subject.is_pending_address = false;
        self.keep_only(name_keys(name));
    }

    /// For a user's own request: leaves out everybody who does not have the account's name. If several people use the address, a name
    /// that was changed afterwards proves nothing.
    pub(crate) fn pick_owner(&mut self) {
        let Some(mut account) = self.subject.account.clone() else { return };
        if let Some(former) = self.subject.former_name.clone().filter(|_| self.people().len() > 1) {
            account.name = former;
        }
        let user = account.id.to_string();
        let count = |all: &Self| {
            let Self { guests, reservations, stray_payments, messages, enquiries, .. } = all;
            guests.len() + reservations.len() + stray_payments.len() + messages.len() + enquiries.len()
        };
        let before = count(self);
        let mut made: Vec<_> = self
            .reservations()
            .filter(|booking| booking.reservation.booker.owner.is(&user))
            .cloned()
            .collect();
        // Whoever books while signed in may give more of the name than the account has, or less.
        let spellings = made.iter().map(|booking| &booking.reservation.booker.guest.name);
        let spellings =
            spellings.filter(|name| has_words(name, &account.name) || has_words(&account.name, name));
        let keys = spellings
            .chain([&account.name])
            .chain(&self.subject.former_name)
            .flat_map(|name| name_keys(name))
            .collect();
        self.keep_only(keys);
        self.leaves_others = count(self) < before;
        let kept = self.reservation_ids();
        made.retain(|booking| !kept.contains(&booking.reservation.id));
        self.made_for_others = made;
    }

    fn keep_only(&mut self, mut keys: BTreeSet<String>) {
        let (all_records, all_bookings) = (self.record_ids(), self.reservation_ids());
        self.guests.retain(|guest| !keys_of(&guest.record).is_disjoint(&keys));
        keys.extend(self.guests.iter().flat_map(|guest| keys_of(&guest.record)));
        let has_name = |name: &str| !name_keys(name).is_disjoint(&keys);
        let records = self.record_ids();
        self.reservations.retain(|booking| {
            let booker = &booking.reservation.booker;
            let record = booker.guest_id.filter(|id| all_records.contains(id));
            let is_named = record.map_or_else(|| has_name(&booker.guest.name), |id| records.contains(&id));
            // Only the address is erased from a booking in which it was replaced.
            is_named || (booking.is_former && self.is_own)
        });
        let bookings = self.reservation_ids();
        // A payment or a message goes with its booking, and by its own name only if that was not found.
        let is_theirs = |booking: Option<ReservationId>, name: &str| {
            let known = booking.filter(|id| all_bookings.contains(id));
            known.map_or_else(|| has_name(name), |id| bookings.contains(&id))
        };
        self.payments.retain(|one| is_theirs(Some(one.payment.reservation), &one.name));
        self.stray_payments.retain(|one| is_theirs(Some(one.payment.reservation), &one.name));
        self.messages.retain(|one| is_theirs(one.outcome.reservation, &one.booking.guest.name));
        self.enquiries.retain(|one| has_name(&one.details.name));
        self.leaves_others = true;
    }

    fn record_ids(&self) -> BTreeSet<GuestId> {
        self.guests.iter().map(|guest| guest.record.id).collect()
    }

    fn reservation_ids(&self) -> BTreeSet<ReservationId> {
        self.reservations.iter().map(|booking| booking.reservation.id).collect()
    }
}

fn keys_of(record: &GuestRecord) -> BTreeSet<String> {
    record.contacts().flat_map(|guest| name_keys(&guest.name)).collect()
}

/// The person's entries in the register, without companions, whose details are their own. The register has names as in a passport,
/// so if "Anna Nowak" finds nobody, she is the first person in her room if that is, say, "Anna Maria Nowak". Anybody else may be her
/// husband or her boss, for whom she has booked.
pub(crate) fn own_registrations(booking: &GuestReservation) -> Vec<Registration> {
    if booking.is_only_registered() {
        return booking.register.iter().map(|entry| entry.registration.clone()).collect();
    }
    let reservation = &booking.reservation;
    let on_room = |stay: u16| reservation.stay(stay).and_then(|stay| stay.guest_name.as_deref());
    let name = booking.rooms.iter().find_map(|stay| on_room(*stay)).unwrap_or(&reservation.booker.guest.name);
    let with_name = |name: &str| {
        let mut all: Vec<_> = booking.register.iter().map(|entry| entry.registration.clone()).collect();
        all.iter_mut().for_each(|one| one.retain(|person| is_same_name(&person.name(), name)));
        all.retain(|one| !one.people.is_empty());
        all
    };
    let own = with_name(name);
    let is_own_room = |entry: &&RegisterEntry| on_room(entry.stay).is_none_or(|on| is_same_name(on, name));
    match booking.register.iter().find(is_own_room).and_then(|entry| entry.registration.people.first()) {
        Some(first) if own.is_empty() && is_part_of(name, &first.name()) => with_name(&first.name()),
        _ => own,
    }
}

/// Whether `full` has all words of `name`. One word is not enough, because a family shares it.
fn is_part_of(name: &str, full: &str) -> bool {
    typed(name).len() > 1 && has_words(full, name)
}

fn has_words(full: &str, name: &str) -> bool {
    let (words, all) = (typed(name), indexed(full));
    !words.is_empty() && words.iter().all(|spellings| spellings.iter().any(|word| all.contains(word)))
}
