//! Finds people in the guest register by name.

use std::collections::BTreeSet;

use contracts::reservations::{FindRegistered, FoundPerson, Refusal, RegisteredPage};
use domain::{GuestId, HotelId, ReservationId, search_words};
use group::View;

use crate::booking::trees::{REGISTER, REGISTERED_NAMES, REGISTERED_STAYS};

/// The maximum number of index rows read per word.
const ROWS_MAX: usize = 2_000;
/// The maximum number of words looked up in the index. Any others are compared with the entries.
const WORDS_MAX: usize = 3;
/// After this many people were read, a page ends as soon as it has one.
const READS_MAX: usize = 250;

#[group::handler]
fn find(view: &View<'_>, request: &FindRegistered) -> Result<RegisteredPage, Refusal> {
    let hotel = request.hotel;
    let words = search_words::typed(&request.text);
    let has_all_words = |person: &FoundPerson| {
        let own = search_words::indexed(&person.name);
        let begins = |start: &String| own.iter().any(|word| word.starts_with(start.as_str()));
        words.iter().all(|spellings| spellings.iter().any(begins))
    };
    let limit = request.limit.clamp(1, 100) as usize;
    let mut ids = candidates(view, hotel, &words);
    ids.retain(|id| Some(*id) > request.after);
    let mut page = RegisteredPage::default();
    for (reads, id) in (1..).zip(&ids) {
        page.items.extend(latest(view, hotel, *id).filter(has_all_words));
        if page.items.len() == limit || (reads >= READS_MAX && !page.items.is_empty()) {
            page.next = (reads < ids.len()).then_some(*id);
            break;
        }
    }
    Ok(page)
}

/// The people who have each word whose rows were all read. If `maria` has more than 2,000 rows and `ng` has 40, those are the people
/// with `ng`. If no word is that rare, they are the first people with the first word.
fn candidates(view: &View<'_>, hotel: HotelId, words: &[[String; 3]]) -> BTreeSet<GuestId> {
    let mut partial = None;
    let mut common: Option<BTreeSet<GuestId>> = None;
    for spellings in words.iter().take(WORDS_MAX) {
        let mut ids: Vec<GuestId> = Vec::new();
        for start in spellings.iter().collect::<BTreeSet<_>>() {
            let first = (hotel, start.clone(), GuestId(0), ReservationId(0), 0);
            let end = (hotel, format!("{start}{}", char::MAX));
            let rows = view.scan_after(&REGISTERED_NAMES, &(hotel,), &first, false).until(&end);
            ids.extend(rows.take(ROWS_MAX - ids.len()).map(|((_, _, id, ..), ())| id));
        }
        if ids.len() < ROWS_MAX {
            ids.retain(|id| common.as_ref().is_none_or(|common| common.contains(id)));
            common = Some(ids.into_iter().collect());
        } else if partial.is_none() {
            partial = Some(BTreeSet::from_iter(ids));
        }
    }
    common.or(partial).unwrap_or_default()
}

fn latest(view: &View<'_>, hotel: HotelId, id: GuestId) -> Option<FoundPerson> {
    let ((_, check_in, reservation, stay), _) = view.scan_back(&REGISTERED_STAYS, &(id,)).next()?;
    let people = view.get(&REGISTER, &(hotel, check_in, reservation, stay))?.registration.people;
    let person = people.into_iter().find(|person| person.id(hotel, reservation) == id)?;
    Some(FoundPerson { id, name: person.name(), born_on: person.born_on, reservation, check_in })
}
