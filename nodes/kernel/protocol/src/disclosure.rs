//! Marks on the fields that disclose how to reach or to identify a person. A group counts the marked values in each reply, or masks
//! them: see `group::disclosure`.
//!
//! A mark is the attribute `#[serde(serialize_with = "protocol::disclosure::email")]`. It covers every text in its field, so it fits a
//! `String`, an `Option` and a list. It wraps the field in a named newtype, which changes no byte of the encoding or of JSON. The codec's
//! serializer knows the names, so a reply that contains a marked type needs no code of its own.

use std::collections::BTreeSet;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use serde::{Serialize, Serializer};

/// Replaces the hidden part of a value.
const MASK: &str = "***";
/// A masked number keeps so many characters at its end, if it hides more than that.
const KEPT_CHARS: usize = 3;

/// The kind of a marked value.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    Email,
    Phone,
    PostalAddress,
    /// The number of an identity document.
    Document,
}

impl Kind {
    /// `a***@example.com` for an email address, `***123` for a number, and `***` for a postal address. An empty or a masked text stays.
    pub fn mask(self, text: &str) -> String {
        if text.is_empty() || is_masked(text) {
            return text.to_owned();
        }
        let length = text.chars().count();
        match (self, text.rsplit_once('@')) {
            (Self::Email, Some((mailbox, domain))) => {
                format!("{}{MASK}@{domain}", mailbox.chars().next().unwrap_or('*'))
            }
            (Self::Phone | Self::Document, _) if length > 2 * KEPT_CHARS => {
                MASK.chars().chain(text.chars().skip(length - KEPT_CHARS)).collect()
            }
            _ => MASK.to_owned(),
        }
    }
}

/// Whether a text has the form that [`Kind::mask`] gives it.
pub fn is_masked(text: &str) -> bool {
    let is_number = text.strip_prefix(MASK).is_some_and(|kept| kept.chars().count() <= KEPT_CHARS);
    let initial = text.split_once('@').and_then(|(mailbox, _)| mailbox.strip_suffix(MASK));
    is_number || initial.is_some_and(|initial| initial.chars().count() == 1)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Mark {
    Value(Kind),
    Owner,
    Public,
}

macro_rules! marks {
    ($($(#[$doc:meta])* $name:ident = $mark:expr;)+) => {
        $(
            $(#[$doc])*
            pub fn $name<T: Serialize + ?Sized, S: Serializer>(value: &T, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_newtype_struct(concat!("disclosure::", stringify!($name)), value)
            }
        )+

        fn mark_of(newtype: &str) -> Option<Mark> {
            match newtype.strip_prefix("disclosure::")? {
                $(stringify!($name) => Some($mark),)+
                _ => None,
            }
        }
    };
}

marks! {
    /// Marks a person's email address.
    email = Mark::Value(Kind::Email);
    /// Marks a person's phone number.
    phone = Mark::Value(Kind::Phone);
    /// Marks a person's street and number. The town and the country stay unmarked, so that an address counts once.
    postal_address = Mark::Value(Kind::PostalAddress);
    /// Marks the number of an identity document.
    document = Mark::Value(Kind::Document);
    /// Marks the id, a `u128`, of the organisation that owns a record. The security log names it.
    owner = Mark::Owner;
    /// Suspends the marks within a field, where a marked type describes an organisation. The search for marks skips the field, so
    /// it also suits a long list that has none.
    public = Mark::Public;
}

/// The marked contents of a value.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Disclosed {
    /// The hashes of the marked texts that are neither empty nor masked. They are valid within one process.
    pub values: BTreeSet<(Kind, u64)>,
    /// See [`owner`].
    pub owners: BTreeSet<u128>,
    /// Whether a marked field, even an empty one, is outside all lists and maps, and is none itself.
    pub is_record: bool,
}

/// Follows the codec's serializer through a value.
#[derive(Default)]
pub(crate) struct Watch {
    masks: bool,
    /// The marks around the present position, the outermost first.
    marks: Vec<Mark>,
    /// The number of lists and maps around it.
    lists: u32,
    /// Whether a list or a map has begun since the latest mark.
    has_list: bool,
    /// The name of the newtype that was entered last.
    newtype: &'static str,
    pub found: Disclosed,
    pub ids: Vec<(&'static str, u128)>,
}

impl Watch {
    /// Also has the marked texts written masked.
    pub fn masking() -> Self {
        Self { masks: true, ..Self::default() }
    }

    /// Whether a newtype has nothing to find, and its bytes are not needed.
    pub fn skips(&self, newtype: &str) -> bool {
        !self.masks && mark_of(newtype) == Some(Mark::Public)
    }

    pub fn enter(&mut self, newtype: &'static str) {
        self.newtype = newtype;
        let Some(mark) = mark_of(newtype) else { return };
        self.marks.push(mark);
        self.has_list = false;
    }

    pub fn leave(&mut self, newtype: &str) {
        if mark_of(newtype).is_some() {
            let is_single = self.lists == 0 && !self.has_list;
            self.found.is_record |= is_single && matches!(self.mark(), Some(Mark::Value(_)));
            self.marks.pop();
        }
    }

    pub fn begin_list(&mut self) {
        self.lists += 1;
        self.has_list = true;
    }

    pub fn end_list(&mut self) {
        self.lists -= 1;
    }

    /// Returns the text to write in its place, if there is one.
    pub fn text(&mut self, text: &str) -> Option<String> {
        let Mark::Value(kind) = self.mark()? else { return None };
        if text.is_empty() || is_masked(text) {
            return None;
        }
        self.found.values.insert((kind, BuildHasherDefault::<DefaultHasher>::default().hash_one(text)));
        self.masks.then(|| kind.mask(text))
    }

    pub fn id(&mut self, id: u128) {
        let newtype = std::mem::take(&mut self.newtype);
        self.ids.extend((self.lists == 0).then_some((newtype, id)));
        if self.mark() == Some(Mark::Owner) {
            self.found.owners.insert(id);
        }
    }

    fn mark(&self) -> Option<Mark> {
        self.marks.last().copied().filter(|_| !self.marks.contains(&Mark::Public))
    }
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;

    use super::*;
    use crate::codec::{self, Codec};

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    struct Address(#[serde(serialize_with = "postal_address")] String, String);

    #[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
    struct Person {
        #[serde(serialize_with = "owner")]
        club: u128,
        #[serde(serialize_with = "email")]
        emails: Vec<Option<String>>,
        home: Address,
        #[serde(serialize_with = "public")]
        office: Address,
    }

    #[derive(Serialize, Deserialize)]
    struct Phones(#[serde(serialize_with = "phone")] Vec<String>, u8);

    fn person(mailbox: &str, street: &str) -> Person {
        Person {
            club: 7,
            emails: vec![None, Some(format!("{mailbox}@example.com"))],
            home: Address(street.to_owned(), "Bonn".to_owned()),
            office: Address("Markt 1".to_owned(), "Bonn".to_owned()),
        }
    }

    #[test]
    fn masks_hide_most_of_a_value_and_are_recognised() {
        for (kind, text, masked) in [
            (Kind::Email, "änne@example.com", "ä***@example.com"),
            (Kind::Email, "nobody", "***"),
            (Kind::Phone, "+49 30 555123", "***123"),
            (Kind::Document, "***4567890", "***890"),
            (Kind::Document, "AB1234", "***"),
            (Kind::PostalAddress, "Lange Gasse 12", "***"),
        ] {
            assert_eq!(kind.mask(text), masked);
            assert_eq!(kind.mask(masked), masked);
            assert!(is_masked(masked) && !is_masked(text), "{text}");
        }
    }

    #[test]
    fn ids_outside_lists_are_found_with_the_names_of_their_types() {
        #[derive(Serialize, Deserialize)]
        struct ClubId(u128);
        #[derive(Serialize, Deserialize)]
        struct Visit(Vec<ClubId>, #[serde(serialize_with = "owner")] Option<ClubId>, u128);

        let visit = Visit(vec![ClubId(1)], Some(ClubId(2)), 3);
        assert_eq!(Codec::<Visit>::NEW.ids(&visit), [("ClubId", 2), ("", 3)]);
    }

    #[test]
    fn a_mark_changes_no_byte() {
        let marked = Address("Gasse 2".to_owned(), "Bonn".to_owned());
        assert_eq!(codec::encode(&marked), codec::encode(&("Gasse 2", "Bonn")));
    }

    #[test]
    fn marked_values_are_found_and_masked_at_any_depth() {
        let record = Codec::<Person>::NEW.disclosed(&person("ann", ""));
        assert_eq!((record.values.len(), record.is_record), (1, true));

        let marked_list = Codec::<Phones>::NEW.disclosed(&Phones(vec!["5551234".to_owned()], 0));
        assert_eq!((marked_list.values.len(), marked_list.is_record), (1, false));

        let codec = Codec::<Vec<Person>>::NEW;
        let mut people = vec![person("ann", "Gasse 2"), person("bob", "Gasse 2")];
        let list = codec.disclosed(&people);
        let kinds: Vec<Kind> = list.values.iter().map(|(kind, _)| *kind).collect();
        assert_eq!(kinds, [Kind::Email, Kind::Email, Kind::PostalAddress]);
        assert_eq!((list.owners, list.is_record), (BTreeSet::from([7]), false));

        codec.mask(&mut people).unwrap();
        assert_eq!(people, [person("a***", "***"), person("b***", "***")]);
        assert!(codec.disclosed(&people).values.is_empty());
    }
}
