//! The indices by which export, erasure and retention find reservations.

use std::collections::BTreeSet;

use contracts::privacy::AddressHash;
use contracts::reservations::{Reservation, RetentionPosition, Status};
use domain::ReservationId;
use group::{Turn, View};
use protocol::Personal;

use crate::state::{BY_PERSON, GUESTS, GUESTS_BY_PERSON, RETENTION, guest_key, period};
use crate::{Reservations, guests};

/// Updates [`BY_PERSON`] and [`RETENTION`] when a reservation is written.
pub(in crate::booking) fn update(
    turn: &mut Turn<'_, Reservations>,
    before: Option<&Reservation>,
    after: &Reservation,
) {
    let old = before.map(person_rows).unwrap_or_default();
    let new = person_rows(after);
    old.difference(&new).for_each(|key| turn.remove(&BY_PERSON, key));
    new.difference(&old).for_each(|key| turn.put(&BY_PERSON, key, &()));
    let old = before.and_then(retention_row);
    let new = retention_row(after);
    if old != new {
        old.iter().for_each(|key| turn.remove(&RETENTION, key));
        new.iter().for_each(|key| turn.put(&RETENTION, key, &after.hotel));
    }
}

fn person_rows(reservation: &Reservation) -> BTreeSet<(u64, ReservationId)> {
    let emails = reservation.former_emails.iter().chain([&reservation.guest.email]);
    let addresses = emails.filter(|email| !email.is_empty()).map(|email| AddressHash::of(email).key());
    let picked = reservation.guest_id.filter(|_| !reservation.was_confirmed()).map(guest_key);
    addresses.chain(picked).map(|key| (key, reservation.id)).collect()
}

fn retention_row(reservation: &Reservation) -> Option<RetentionPosition> {
    let (kind, since) = if reservation.erased_at.is_some() {
        reservation.has_invoice().then(|| (period::DOCUMENTS, reservation.last_document_date()))?
    } else if reservation.was_confirmed() {
        (period::STAY, reservation.dates().check_out())
    } else if reservation.status() == Status::Held {
        return None;
    } else {
        (period::HOLD, period::day(reservation.updated_at))
    };
    Some((kind, since, reservation.id.0))
}

/// Checks that the indices match the reservations and guest records exactly, and that erased reservations
/// contain no personal text.
#[derive(Default)]
pub(crate) struct Check {
    people: usize,
    periods: usize,
}

impl Check {
    pub fn add(&mut self, view: &View<'_>, found: &Reservation) -> Option<String> {
        let people = person_rows(found);
        let row = retention_row(found);
        self.people += people.len();
        self.periods += usize::from(row.is_some());
        if !people.iter().all(|key| view.has(&BY_PERSON, key))
            || row.is_some_and(|key| !view.has(&RETENTION, &key))
        {
            return Some(format!("{} is missing in an index of personal data", found.id));
        }
        let has_text = found.erased_at.is_some() && {
            let mut own = found.clone();
            let texts = own.texts();
            own.erase_keeping(true);
            own.texts() != texts
        };
        has_text.then(|| format!("{} is erased, and has personal text", found.id))
    }

    /// Reports missing rows of guest records, and surplus rows. Call it after adding all reservations.
    pub fn finish(mut self, view: &View<'_>) -> Vec<String> {
        let mut violations = Vec::new();
        let mut of_guests = 0;
        for ((_, id), record) in view.all(&GUESTS) {
            let people = guests::erase::person_rows(&record);
            let row = guests::erase::retention_row(&record);
            of_guests += people.len();
            self.periods += usize::from(row.is_some());
            if !people.iter().all(|key| view.has(&GUESTS_BY_PERSON, key))
                || row.is_some_and(|key| !view.has(&RETENTION, &key))
            {
                violations.push(format!("{id} is missing in an index of personal data"));
            }
        }
        let rows =
            [view.all(&BY_PERSON).count(), view.all(&GUESTS_BY_PERSON).count(), view.all(&RETENTION).count()];
        let expected = [self.people, of_guests, self.periods];
        if rows != expected {
            violations
                .push(format!("the indices of personal data have {rows:?} rows instead of {expected:?}"));
        }
        violations
    }
}
