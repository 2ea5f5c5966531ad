//! Guest search at the front desk. It reads the index rows of the rarest word, and the records of the guests who may have the others.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use contracts::privacy::AddressHash;
use contracts::reservations::{
    BookingNumber, GuestPage, GuestPosition, GuestRecord, ListGuests, Owner, ROOM_NUMBER_CHARS_MAX, Refusal,
    Reservation,
};
use domain::text::lower_case;
use domain::{Date, GuestId, HotelId, ReservationId, phone, search_words};
use group::View;

use super::of_guest;
use crate::booking::indexes::{BY_NUMBER, BY_REFERENCE};
use crate::booking::visible::find_in_view;
use crate::guests::search_terms;
use crate::guests::search_terms::{Beginnings, DETAIL, NAME, SORTED, Term};
use crate::guests::trees::{GUEST_TERMS, GUESTS, OPTION_TERMS};
use crate::hotel::queries::{business_date, hotel};
use crate::records::{RESERVATIONS, short_hash};
use crate::rooms::chart::OPTIONS_MAX;
use crate::rooms::trees::{OCCUPIED_ROOMS, ROOM_NUMBERS};

/// The most index rows of each word that are read to find the rarest. After as many, a page ends as soon as it has a guest.
const ROWS_MAX: usize = 2_000;
/// The maximum number of words looked up in the index. Any others only filter their rows.
const WORDS_MAX: usize = 3;
/// After this many records, a page ends as soon as it has a guest.
const READS_MAX: usize = 250;
/// The maximum number of reservations with the same reference read per page.
const NAMED_MAX: usize = 25;
/// Shorter numbers are treated as room numbers. As search words they would match house numbers.
const DIGITS_MIN: usize = 4;
/// The row kind for guests found by reservation or room number. These rows come before the index rows. Their
/// term is the position after which to continue reading reservations with the same reference.
const NAMED: u8 = 0;

type Row = (HotelId, u8, String, GuestId);

/// A search word, as a set of term prefixes of which a guest must match one. They are sorted, and none is a
/// prefix of another.
struct Word {
    terms: Vec<Term>,
    /// Those of each term.
    beginnings: Vec<Beginnings>,
}

#[group::handler]
fn list_guests(view: &View<'_>, request: &ListGuests) -> Result<GuestPage, Refusal> {
    let own = request.hotel;
    let text = request.text.trim();
    let today = business_date(view, &hotel(view, own)?.hotel);
    let at = request.after.as_ref().filter(|at| at.kind == NAMED);
    let start = at.map_or("", |at| at.term.as_str());
    let (named, rest) =
        if text.is_empty() { (Vec::new(), None) } else { named_reservations(view, own, text, today, start) };
    // The index is searched only after the last reservation with this reference.
    let rest = rest.filter(|_| request.after.is_none() || at.is_some());
    let words = if rest.is_some() { Vec::new() } else { words_of(text) };
    let guests: BTreeSet<GuestId> = named.iter().filter_map(|(_, guest)| *guest).collect();
    let (items, next) = search(view, request, &words, &guests, start);
    let next = next.or(rest.map(|term| GuestPosition { word: 0, kind: NAMED, term, guest: GuestId(0) }));
    let mut reservations = Vec::new();
    if request.with_reservations {
        let are_new = request.after.is_none() || at.is_some_and(|at| at.guest == GuestId(0));
        let named = named.into_iter().map(|(reservation, _)| reservation).filter(|_| are_new);
        let current = items.iter().flat_map(|record| of_guest::current(view, record.id, today));
        let options =
            if request.after.is_none() { options_with(view, own, &words_of(text)) } else { Vec::new() };
        let mut seen = BTreeSet::new();
        reservations
            .extend(named.chain(options).chain(current).filter(|reservation| seen.insert(reservation.id)));
    }
    Ok(GuestPage { items, next, reservations })
}

/// The open options whose guests match all words.
fn options_with(view: &View<'_>, hotel: HotelId, words: &[Word]) -> Vec<Reservation> {
    if words.is_empty() {
        return Vec::new();
    }
    let rows = view.scan(&OPTION_TERMS, &(hotel,)).filter(|(_, all)| may_match(words, *all));
    let options = rows.filter_map(|((.., id), _)| view.get(&RESERVATIONS, &id));
    options.filter(|option| matches(words, &search_terms::of_hold(option))).take(OPTIONS_MAX).collect()
}

fn matches(words: &[Word], terms: &BTreeSet<Term>) -> bool {
    words.iter().all(|word| terms.iter().any(|term| word.matches(term)))
}

/// False only if a guest with these beginnings lacks one of the words.
fn may_match(words: &[Word], all: Beginnings) -> bool {
    words.iter().all(|word| word.may_be_in(all))
}

/// The position of the word whose rows give a page the soonest.
///
/// It reads a row of each word in turn, until one has no more, or has more than `limit` guests who may match. All words lead to the
/// same guests, so that one is the rarest. The cost follows from the share of the guests who match, and not from their number.
///
/// If no word gets that far, the rows serve as a sample. For `m s a`, one in 23 of the guests with `m` or `s` may have `a`, and one in
/// six of those with `a` or `s` have `m`. So `a` has the fewest rows.
fn rarest(view: &View<'_>, hotel: HotelId, words: &[Word], limit: usize) -> usize {
    if words.len() < 2 {
        return 0;
    }
    let compared = &words[..words.len().min(WORDS_MAX)];
    let mut scans: Vec<_> = compared.iter().map(|word| word.rows(view, hotel, None)).collect();
    let (mut found, mut seen) = ([0_usize; WORDS_MAX], [0_usize; WORDS_MAX]);
    for _ in 0..ROWS_MAX {
        for (nth, rows) in scans.iter_mut().enumerate() {
            let Some((_, all)) = rows.next() else { return nth };
            found[nth] += usize::from(may_match(words, all));
            if found[nth] > limit {
                return nth;
            }
            for (seen, word) in seen.iter_mut().zip(compared) {
                *seen += usize::from(word.may_be_in(all));
            }
        }
    }
    (0..compared.len()).min_by_key(|nth| seen[*nth]).unwrap_or(0)
}

/// One page of results: first the `named` guests, then guests who match all words. The scan follows the index
/// rows of the rarest word.
fn search(
    view: &View<'_>,
    request: &ListGuests,
    words: &[Word],
    named: &BTreeSet<GuestId>,
    start: &str,
) -> (Vec<GuestRecord>, Option<GuestPosition>) {
    let own = request.hotel;
    let limit = request.limit.clamp(1, 100) as usize;
    let lead =
        request.after.as_ref().map_or_else(|| rarest(view, own, words, limit), |at| usize::from(at.word));
    let after: Option<Row> = request.after.as_ref().map(|at| (own, at.kind, at.term.clone(), at.guest));
    let mut rows: Vec<Row> = named.iter().map(|guest| (own, NAMED, start.to_owned(), *guest)).collect();
    rows.retain(|row| after.as_ref().is_none_or(|after| row > after));
    let indexed = words.get(lead).into_iter().flat_map(|word| word.rows(view, own, after.as_ref()));

    // A guest with several matching terms is listed only at the first.
    let is_listed_at = |record: &GuestRecord, row: &Row| {
        let all = search_terms::of_record(record);
        matches(words, &all)
            && all
                .iter()
                .find(|term| words[lead].matches(term))
                .is_some_and(|first| first.0 == row.1 && first.1 == row.2)
    };
    let mut items: Vec<GuestRecord> = Vec::new();
    let mut reads = 0;
    let mut last = None;
    let mut is_cut = false;
    let rows = rows.into_iter().map(|row| (row, Beginnings::default())).chain(indexed);
    for (scanned, (row, all)) in rows.enumerate() {
        if scanned >= ROWS_MAX && !items.is_empty() {
            is_cut = true;
            break;
        }
        let is_named = row.1 == NAMED;
        let guest = row.3;
        if is_named || (may_match(words, all) && !named.contains(&guest)) {
            let record =
                view.get(&GUESTS, &(own, guest)).filter(|record| is_named || is_listed_at(record, &row));
            if (reads >= READS_MAX && !items.is_empty()) || (record.is_some() && items.len() == limit) {
                is_cut = true;
                break;
            }
            reads += 1;
            items.extend(record);
        }
        last = Some(row);
    }
    let position = |(_, kind, term, guest): Row| GuestPosition { word: lead as u8, kind, term, guest };
    (items, last.filter(|_| is_cut).map(position))
}

/// Splits a search text into words, longest first, because those tend to be the rarest.
fn words_of(mut text: &str) -> Vec<Word> {
    if text.is_empty() {
        return vec![Word::new([(SORTED, String::new())])];
    }
    match text.rsplit_once('@') {
        Some(("", domain)) => return vec![Word::new([search_terms::of_domain(domain)])],
        Some((_, domain)) if domain.contains('.') => {
            return vec![Word::new([search_terms::of_email(AddressHash::of(text))])];
        }
        Some((mailbox, _)) => text = mailbox,
        None => {}
    }
    if let Some(number) = phone::parse(text) {
        return vec![Word::new(number_terms(&number))];
    }
    let is_number = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if is_number(text) && text.len() < DIGITS_MIN {
        return Vec::new();
    }
    let mut typed = search_words::typed(text);
    typed.sort_by_key(|spellings| Reverse(spellings[0].len()));
    let word = |spellings: [String; 3]| {
        let is_phone = is_number(&spellings[0]) && spellings[0].len() >= DIGITS_MIN;
        let numbers = if is_phone { number_terms(&spellings[0]) } else { Vec::new() };
        Word::new(
            spellings.into_iter().flat_map(|text| [(NAME, text.clone()), (DETAIL, text)]).chain(numbers),
        )
    };
    typed.into_iter().map(word).collect()
}

/// The terms for digits, which may be a postcode or the start of a national or international phone number.
fn number_terms(number: &str) -> Vec<Term> {
    let digits: String = number.chars().filter(char::is_ascii_digit).collect();
    let mut all = vec![(DETAIL, digits), (DETAIL, phone::national(number)), search_terms::of_phone(number)];
    // One digit fewer is allowed, because `0664` has only three without its leading zero.
    all.retain(|(_, digits)| digits.len() + 1 >= DIGITS_MIN);
    all
}

impl Word {
    fn new(terms: impl IntoIterator<Item = Term>) -> Self {
        let mut terms: Vec<_> = terms.into_iter().collect();
        terms.sort();
        terms.dedup_by(|next, kept| next.0 == kept.0 && next.1.starts_with(kept.1.as_str()));
        let beginnings = terms.iter().map(|term| Beginnings::of([term])).collect();
        Self { terms, beginnings }
    }

    fn matches(&self, term: &Term) -> bool {
        self.terms.iter().any(|(kind, start)| *kind == term.0 && term.1.starts_with(start.as_str()))
    }

    fn may_be_in(&self, all: Beginnings) -> bool {
        self.beginnings.iter().any(|own| all.contains(*own))
    }

    /// The word's index rows after a position, in index order.
    fn rows(
        &self,
        view: &View<'_>,
        hotel: HotelId,
        after: Option<&Row>,
    ) -> impl Iterator<Item = (Row, Beginnings)> {
        self.terms.iter().flat_map(move |(kind, start)| {
            let first = (hotel, *kind, start.clone(), GuestId(0));
            let from = after.filter(|after| **after > first).unwrap_or(&first);
            let end = (hotel, *kind, format!("{start}{}", char::MAX));
            view.scan_after(&GUEST_TERMS, &(hotel,), from, false).until(&end)
        })
    }
}

/// The reservations whose id, booking number or reference is `text`, or that are in house in the room with
/// that number, each with the relevant guest. Continues after the position `start`, and returns the next
/// position if more reservations have this reference.
fn named_reservations(
    view: &View<'_>,
    own: HotelId,
    text: &str,
    today: Date,
    start: &str,
) -> (Vec<(Reservation, Option<GuestId>)>, Option<String>) {
    let parse = |(rank, id): (&str, &str)| rank.parse::<u64>().ok().zip(id.parse::<ReservationId>().ok());
    let after = start.split_once('-').and_then(parse);
    let mut ids: Vec<(ReservationId, Option<u16>)> = Vec::new();
    if after.is_none() {
        ids.extend(in_room(view, own, text, today));
        ids.extend(text.to_ascii_lowercase().parse::<ReservationId>().ok().map(|id| (id, None)));
        if let Ok(number) = text.parse::<BookingNumber>() {
            let prefix = (number.0,);
            ids.extend(view.scan(&BY_NUMBER, &prefix).map(|((_, id), ())| (id, None)));
        }
    }
    // The hotel owns the reservations from its front desk, portals and imports.
    let owner = short_hash(&Owner::Hotel(own).subject());
    let (rank, last) = after.unwrap_or((0, ReservationId(0)));
    let mut rows = BTreeSet::new();
    for reference in BTreeSet::from([text.to_owned(), text.to_ascii_uppercase()]) {
        let prefix = (owner, short_hash(&reference));
        let from = (owner, prefix.1, rank, last);
        let referenced = view.scan_after(&BY_REFERENCE, &prefix, &from, false).take(NAMED_MAX + 1);
        rows.extend(referenced.map(|((_, _, rank, id), ())| (rank, id)));
    }
    ids.extend(rows.iter().take(NAMED_MAX).map(|(_, id)| (*id, None)));
    let end = rows.iter().nth(NAMED_MAX - 1).filter(|_| rows.len() > NAMED_MAX);
    let read = |(id, stay): (ReservationId, Option<u16>)| {
        let reservation = find_in_view(view, id).filter(|reservation| reservation.hotel == own)?;
        let guest = stay.and_then(|stay| reservation.stay(stay)?.guest_id).or(reservation.booker.guest_id);
        Some((reservation, guest))
    };
    (ids.into_iter().filter_map(read).collect(), end.map(|(rank, id)| format!("{rank}-{id}")))
}

/// The stays that are in house in the room with this number.
fn in_room(view: &View<'_>, own: HotelId, text: &str, today: Date) -> Vec<(ReservationId, Option<u16>)> {
    if text.chars().count() > ROOM_NUMBER_CHARS_MAX {
        return Vec::new();
    }
    let Some(room) = view.get(&ROOM_NUMBERS, &(own, lower_case(text))) else { return Vec::new() };
    let stays: BTreeSet<_> =
        view.scan(&OCCUPIED_ROOMS, &(room,)).map(|((_, id, stay, _), ())| (id, stay)).collect();
    // A stay with a room move has a row for each of its rooms.
    let is_there = |(id, stay): &(ReservationId, u16)| {
        find_in_view(view, *id).and_then(|reservation| reservation.stay(*stay)?.room_on(today)) == Some(room)
    };
    stays.into_iter().filter(is_there).map(|(id, stay)| (id, Some(stay))).collect()
}
