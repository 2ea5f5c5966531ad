//! The search terms under which a guest is indexed in [`GUEST_TERMS`](crate::guests::trees::GUEST_TERMS).

use std::collections::BTreeSet;

use contracts::privacy::AddressHash;
use contracts::reservations::{ContactDetails, Guest, GuestRecord, Reservation};
use domain::search_words::{indexed, name_keys, sort_key};
use domain::{email, phone};
use protocol::codec;
use serde::{Deserialize, Serialize};

use crate::records::short_hash;

/// A kind and a text. Search results are ordered by kind.
pub(crate) type Term = (u8, String);

/// A word of a name.
pub(crate) const NAME: u8 = 1;
/// A word of the postal or email address, the email domain, or the digits of a phone number.
pub(crate) const DETAIL: u8 = 2;
/// The hash of an email address, followed by that of the name which it was given with.
const EMAIL: u8 = 3;
/// The whole name, for the list of all guests.
pub(crate) const SORTED: u8 = 4;

/// Longer domains are truncated, because key length is limited.
const DOMAIN_CHARS_MAX: usize = 60;

/// A Bloom filter of the beginnings of a guest's words. With it, a search for several words skips most guests who lack one of them,
/// without reading their records.
///
/// Each letter from a to z has a bit of its own as an initial, because such words match the most guests. All other beginnings of up to
/// [`Self::CHARS_MAX`] characters share the remaining bits.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Beginnings(u128);

impl Beginnings {
    const CHARS_MAX: usize = 4;
    const LETTERS: u64 = 26;

    pub fn of<'a>(terms: impl IntoIterator<Item = &'a Term>) -> Self {
        let mut bits = 0;
        for (_, text) in terms.into_iter().filter(|term| is_word(term)) {
            for (at, last) in text.char_indices().take(Self::CHARS_MAX) {
                let bit = if at == 0 && last.is_ascii_lowercase() {
                    u64::from(last) - u64::from('a')
                } else {
                    Self::LETTERS + short_hash(&text[..at + last.len_utf8()]) % (128 - Self::LETTERS)
                };
                bits |= 1 << bit;
            }
        }
        Self(bits)
    }

    pub const fn contains(self, other: Self) -> bool {
        self.0 & other.0 == other.0
    }
}

/// Whether a search can combine it with other terms.
pub(crate) const fn is_word(term: &Term) -> bool {
    matches!(term.0, NAME | DETAIL)
}

pub(crate) fn of_record(record: &GuestRecord) -> BTreeSet<Term> {
    let ContactDetails { name, address, postcode, city, .. } = &record.details;
    let mut terms = BTreeSet::from([(SORTED, sort_key(name))]);
    // A postcode such as `1100-148` looks like a phone number, so it is searched as one word.
    let joined = postcode.as_ref().map(|postcode| postcode.replace([' ', '-'], ""));
    for text in [address, postcode, &joined, city].into_iter().flatten() {
        terms.extend(words(DETAIL, text));
    }
    for guest in record.contacts() {
        add_guest(&mut terms, &guest);
    }
    // A search for letters reads the names too, and first. Most email addresses repeat the name.
    let is_repeated = |(kind, text): &&Term| {
        *kind == DETAIL
            && text.starts_with(|first: char| first.is_ascii_lowercase())
            && terms.contains(&(NAME, text.clone()))
    };
    terms.iter().filter(|term| !is_repeated(term)).cloned().collect()
}

/// The terms of the guests of a hold, who have no records yet.
pub(crate) fn of_hold(hold: &Reservation) -> BTreeSet<Term> {
    let names = hold.stays.iter().filter_map(|stay| stay.guest_name.as_deref());
    let mut terms: BTreeSet<Term> = names.flat_map(|name| words(NAME, name)).collect();
    add_guest(&mut terms, &hold.booker.guest);
    terms
}

fn add_guest(terms: &mut BTreeSet<Term>, guest: &Guest) {
    terms.extend(words(NAME, &guest.name));
    if let Some(email) = &guest.email
        && let Some((mailbox, domain)) = email.rsplit_once('@')
    {
        terms.extend(words(DETAIL, mailbox));
        terms.insert(of_domain(domain));
        terms.extend(of_name_at_address(guest));
    }
    if let Some(number) = &guest.phone {
        terms.extend([(DETAIL, phone::national(number)), of_phone(number)]);
    }
}

fn words(kind: u8, text: &str) -> Vec<Term> {
    indexed(text).into_iter().map(|word| (kind, word)).collect()
}

/// An agency can have thousands of guests at one address. With the name in the term, a booking reads only its own guest's record.
pub(crate) fn of_name_at_address(guest: &Guest) -> Vec<Term> {
    let Some((kind, address)) = guest.address().map(of_email) else { return Vec::new() };
    let term = |name: String| (kind, format!("{address}{:08x}", codec::hash128(&[name.as_bytes()]) as u32));
    name_keys(&guest.name).into_iter().map(term).collect()
}

/// The beginning of the terms of all guests at an address.
pub(crate) fn of_email(address: AddressHash) -> Term {
    (EMAIL, format!("{:032x}", address.0))
}

/// The term for the part of an email address after the `@`.
pub(crate) fn of_domain(domain: &str) -> Term {
    (DETAIL, email::key(&format!("@{domain}")).chars().take(DOMAIN_CHARS_MAX).collect())
}

pub(crate) fn of_phone(number: &str) -> Term {
    (DETAIL, phone::key(number))
}
