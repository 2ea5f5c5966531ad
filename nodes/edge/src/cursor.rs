//! Pagination: cursors, page limits and pages.

use std::borrow::Cow;
use std::str::FromStr;

use poem_openapi::registry::{MetaSchema, MetaSchemaRef, Registry};
use poem_openapi::types::{ParseError, ParseFromParameter, ParseResult, ToJSON, Type};
use protocol::{Timestamp, codec};
use serde::{Deserialize, Serialize, de::DeserializeOwned};
use serde_json::Value;
use token::{Packed, Seal};

use crate::caller::Caller;
use crate::error::ApiError;
use crate::problem::problem_types;
use crate::write_json::{Member, WriteJson};

/// The id of a list, and a position in it as JSON, which a later version of its type can still read.
const POSITION: Packed<(u128, String)> = Packed::named("position");

/// A position in a list, opaque to the client: `cursor: Query<Option<edge::Cursor>>`. Read by [`Cursors::decode`].
#[derive(Clone, PartialEq, Eq, derive_more::Display, derive_more::Debug)]
#[debug("Cursor(…)")]
pub struct Cursor(String);

impl Cursor {
    const CHARS_MAX: usize = 2048;
}

/// Encodes and decodes cursors. Cheap to clone.
///
/// A cursor is encrypted, and bound to one list: the operation, its filters and its order, but not its limit. The
/// argument `list` of the methods names that list. [`Cursors::of`] also binds them to a caller.
#[derive(Debug, Clone)]
pub struct Cursors {
    seal: Seal,
    /// Who may use the cursors; `None`: everybody.
    holder: Option<u128>,
}

impl Cursors {
    /// Cursors under a key that all edges of the cluster share.
    pub fn new(seal: Seal) -> Self {
        Self { seal, holder: None }
    }

    /// Cursors under a random key, which no other process can decode: for tests and documents.
    pub fn random() -> Self {
        Self::new(token::ClusterKey::random().seal("cursors"))
    }

    /// Cursors of this caller: those of other users and clients are refused. For lists that are not the same for everybody.
    #[must_use]
    pub fn of(&self, caller: &Caller) -> Self {
        Self { seal: self.seal.clone(), holder: holder(caller) }
    }

    /// The cursors of `list`, for callers that both read and write them.
    pub fn list(&self, list: &impl Serialize) -> ListCursors<'_> {
        ListCursors { seal: &self.seal, id: list_id(list, self.holder) }
    }

    /// The cursors of `list` that only this caller can use.
    pub fn list_for(&self, caller: &Caller, list: &impl Serialize) -> ListCursors<'_> {
        ListCursors { seal: &self.seal, id: list_id(list, holder(caller)) }
    }

    /// The cursor of a position in `list`.
    pub fn encode(&self, list: &impl Serialize, position: &impl Serialize) -> Cursor {
        self.list(list).encode(position)
    }

    /// The position of a cursor that the client sent, if it sent one.
    ///
    /// # Errors
    /// 400 when the cursor was altered, or belongs to another list.
    pub fn decode<P: DeserializeOwned>(
        &self,
        list: &impl Serialize,
        cursor: Option<Cursor>,
    ) -> Result<Option<P>, ApiError> {
        if cursor.is_none() { Ok(None) } else { self.list(list).decode(cursor) }
    }

    /// As [`ListCursors::page`].
    pub fn page<T, P: Serialize>(
        &self,
        items: Vec<T>,
        limit: Limit,
        list: &impl Serialize,
        position: impl Fn(&T) -> P,
    ) -> Page<T> {
        self.list(list).page(items, limit, position)
    }
}

fn holder(caller: &Caller) -> Option<u128> {
    caller.token().and_then(|token| token::unverified_holder(token))
}

fn list_id(list: &impl Serialize, holder: Option<u128>) -> u128 {
    let list = codec::encode(list);
    match holder {
        None => codec::hash128(&[&list]),
        Some(holder) => codec::hash128(&[&list, &holder.to_be_bytes()]),
    }
}

/// Encodes and decodes the cursors of one list: see [`Cursors`].
#[derive(Debug)]
pub struct ListCursors<'a> {
    seal: &'a Seal,
    id: u128,
}

impl ListCursors<'_> {
    /// The cursor of a position.
    pub fn encode(&self, position: &impl Serialize) -> Cursor {
        let position = serde_json::to_string(position).expect("a position that JSON can hold");
        Cursor(self.seal.pack(&POSITION, &(self.id, position)))
    }

    /// The first `limit` of `items`, which were queried with [one more](Limit::with_next). `position` is the position right after an item.
    pub fn page<T, P: Serialize>(
        &self,
        mut items: Vec<T>,
        limit: Limit,
        position: impl Fn(&T) -> P,
    ) -> Page<T> {
        let more = items.len() > limit.get();
        items.truncate(limit.get());
        let next = items.last().filter(|_| more).map(position);
        self.page_until(items, next)
    }

    /// A page of all `items`, from a query that returns the position at which the list continues.
    pub fn page_until<T>(&self, items: Vec<T>, next: Option<impl Serialize>) -> Page<T> {
        Page::new(items, next.map(|next| self.encode(&next)))
    }

    /// As [`Cursors::decode`].
    ///
    /// # Errors
    /// 400 when the cursor was altered, or belongs to another list.
    pub fn decode<P: DeserializeOwned>(&self, cursor: Option<Cursor>) -> Result<Option<P>, ApiError> {
        let Some(Cursor(sealed)) = cursor else { return Ok(None) };
        let opened = match self.seal.unpack(&POSITION, &sealed) {
            Some((id, position)) => serde_json::from_str(&position).ok().map(|position| (id, position)),
            // Programs may have stored a cursor of 0.1.0.
            None => self.seal.open::<(u128, P)>(&sealed, Timestamp(0)).ok(),
        };
        match opened {
            Some((id, position)) if id == self.id => Ok(Some(position)),
            _ => Err(ApiError::new(&problem_types::BAD_CURSOR)),
        }
    }
}

impl FromStr for Cursor {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        if text.is_empty() || text.len() > Self::CHARS_MAX {
            Err("not a cursor")
        } else {
            Ok(Self(text.to_owned()))
        }
    }
}

crate::__string_type!(
    Cursor,
    "cursor",
    MetaSchema {
        description: Some(
            "The `next_cursor` of the previous page. Valid for the same filters and order only."
        ),
        max_length: Some(Self::CHARS_MAX),
        ..MetaSchema::new("string")
    }
);

/// The maximum number of items of a page: 1–100, by default 20. `limit: Query<edge::Limit>`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limit(u16);

impl Limit {
    /// The greatest limit.
    pub const MAX: u16 = 100;

    pub const fn get(self) -> usize {
        self.0 as usize
    }

    /// The limit of a query that returns its own next position.
    pub const fn count(self) -> u32 {
        self.0 as u32
    }

    /// The limit of any other query: one more item shows whether there is a next page.
    pub const fn with_next(self) -> u32 {
        self.count() + 1
    }
}

impl Default for Limit {
    fn default() -> Self {
        Self(20)
    }
}

impl Type for Limit {
    const IS_REQUIRED: bool = false;
    crate::own_raw_value!();

    fn name() -> Cow<'static, str> {
        "limit".into()
    }

    fn schema_ref() -> MetaSchemaRef {
        MetaSchemaRef::Inline(Box::new(MetaSchema {
            description: Some("The maximum number of items of the page."),
            minimum: Some(1.0),
            maximum: Some(f64::from(Self::MAX)),
            default: Some(Self::default().0.into()),
            ..MetaSchema::new_with_format("integer", "int32")
        }))
    }
}

impl ParseFromParameter for Limit {
    fn parse_from_parameter(value: &str) -> ParseResult<Self> {
        let limit = value.parse().ok().filter(|limit| (1..=Self::MAX).contains(limit));
        limit.map(Self).ok_or_else(|| ParseError::custom("must be a number from 1 to 100"))
    }

    fn parse_from_parameters<I: IntoIterator<Item = A>, A: AsRef<str>>(values: I) -> ParseResult<Self> {
        let first = values.into_iter().next();
        first.map_or_else(|| Ok(Self::default()), |value| Self::parse_from_parameter(value.as_ref()))
    }
}

impl ToJSON for Limit {
    fn to_json(&self) -> Option<Value> {
        Some(self.0.into())
    }
}

/// One page of a list: `{"items": […], "next_cursor": …}`. The name of its schema is `TPage`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Page<T> {
    /// The items of this page.
    pub items: Vec<T>,
    /// The cursor of the next page; none after the last page.
    pub next_cursor: Option<Cursor>,
    /// The groups whose items are missing, because they did not answer: `reservations/3`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unreachable: Vec<String>,
}

impl<T> Page<T> {
    /// A page from which nothing is missing.
    pub fn new(items: Vec<T>, next_cursor: Option<Cursor>) -> Self {
        Self { items, next_cursor, unreachable: Vec::new() }
    }

    /// A list of one page.
    pub fn single(items: Vec<T>) -> Self {
        Self::new(items, None)
    }

    /// The page with converted items.
    pub fn map<U>(self, convert: impl FnMut(T) -> U) -> Page<U> {
        Page {
            items: self.items.into_iter().map(convert).collect(),
            next_cursor: self.next_cursor,
            unreachable: self.unreachable,
        }
    }
}

impl<T: Type> Type for Page<T> {
    const IS_REQUIRED: bool = true;
    crate::own_raw_value!();

    fn name() -> Cow<'static, str> {
        format!("{}Page", T::name()).into()
    }

    fn schema_ref() -> MetaSchemaRef {
        MetaSchemaRef::Reference(Self::name().into_owned())
    }

    fn register(registry: &mut Registry) {
        registry.create_schema::<Self, _>(Self::name().into_owned(), |registry| {
            T::register(registry);
            let items = MetaSchema {
                description: Some("The items of this page."),
                items: Some(Box::new(T::schema_ref())),
                ..MetaSchema::new("array")
            };
            let next = MetaSchema {
                description: Some("The cursor of the next page; null after the last page."),
                nullable: true,
                ..MetaSchema::new("string")
            };
            let unreachable = MetaSchema {
                description: Some(
                    "Present if shards did not answer, whose items are therefore missing: `reservations/3`. To get all items, \
                     list again later, from the first page.",
                ),
                items: Some(Box::new(String::schema_ref())),
                ..MetaSchema::new("array")
            };
            MetaSchema {
                title: Some(Self::name().into_owned()),
                description: Some("One page of a list."),
                required: vec!["items", "next_cursor"],
                properties: vec![
                    ("items", MetaSchemaRef::Inline(Box::new(items))),
                    ("next_cursor", MetaSchemaRef::Inline(Box::new(next))),
                    ("unreachable", MetaSchemaRef::Inline(Box::new(unreachable))),
                ],
                ..MetaSchema::new("object")
            }
        });
    }
}

impl<T: ToJSON> ToJSON for Page<T> {
    fn to_json(&self) -> Option<Value> {
        let items: Vec<Value> = self.items.iter().filter_map(ToJSON::to_json).collect();
        let next_cursor = self.next_cursor.as_ref().map(|cursor| cursor.0.as_str());
        // Not `json!`, which would copy the items.
        let mut page = Value::from_iter([("items", Value::from(items)), ("next_cursor", next_cursor.into())]);
        if !self.unreachable.is_empty() {
            page["unreachable"] = self.unreachable.clone().into();
        }
        Some(page)
    }
}

impl<T: WriteJson> WriteJson for Page<T> {
    fn write_json(&self, json: &mut Vec<u8>) {
        json.push(b'{');
        Member(&self.items).write("\"items\":", json);
        Member(&self.next_cursor).write("\"next_cursor\":", json);
        if !self.unreachable.is_empty() {
            Member(&self.unreachable).write("\"unreachable\":", json);
        }
        json.push(b'}');
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reject(cursors: &Cursors, list: &impl Serialize, cursor: &str) -> bool {
        cursors.decode::<u64>(list, Some(cursor.parse().unwrap())).is_err()
    }

    #[test]
    fn a_cursor_is_valid_for_its_list_only() {
        let cursors = Cursors::random();
        let list = ("listHotels", Some("city"), 3u8);
        let cursor = cursors.encode(&list, &("b", u128::MAX));
        let sent: Cursor = cursor.to_string().parse().unwrap();
        let decode =
            |list: &(&str, Option<&str>, u8)| cursors.decode::<(String, u128)>(list, Some(sent.clone()));
        assert_eq!(decode(&list).unwrap(), Some(("b".to_owned(), u128::MAX)));
        assert!(decode(&("listHotels", Some("town"), 3u8)).is_err());
        assert_eq!(cursors.decode::<u64>(&list, None).unwrap(), None);
    }

    #[test]
    fn a_cursor_of_0_1_0_is_still_valid_for_its_list() {
        let cursors = Cursors::random();
        let cursor = cursors.seal.seal(&(list_id(&"q", None), 7u64), None);
        assert_eq!(cursors.decode::<u64>(&"q", cursor.parse().ok()).unwrap(), Some(7));
        assert!(reject(&cursors, &"other", &cursor));
    }

    #[test]
    fn an_altered_cursor_is_refused() {
        let cursors = Cursors::random();
        let cursor = cursors.encode(&"q", &1u64).to_string();
        assert!(!reject(&cursors, &"q", &cursor));
        for at in 0..cursor.len() {
            let mut changed: Vec<char> = cursor.chars().collect();
            changed[at] = if changed[at] == 'A' { 'B' } else { 'A' };
            assert!(reject(&cursors, &"q", &changed.into_iter().collect::<String>()), "{at}");
        }
        for bad in ["x", "!!", "AAAA", "ü"] {
            assert!(reject(&cursors, &"q", bad), "{bad}");
        }
        let other = Cursors::random();
        assert!(reject(&other, &"q", &cursor), "the key of another cluster");
    }

    #[test]
    fn a_page_has_a_next_cursor_only_if_items_remain() {
        let cursors = Cursors::random();
        let limit = Limit(2);
        let page = cursors.page(vec![1u8, 2, 3], limit, &"q", |last| *last);
        assert_eq!(page.items, [1, 2]);
        assert_eq!(cursors.decode::<u8>(&"q", page.next_cursor).unwrap(), Some(2));
        assert!(cursors.page(vec![1u8, 2], limit, &"q", |last| *last).next_cursor.is_none());
    }

    #[test]
    fn limits_are_bounded_and_have_a_default() {
        for (text, expected) in
            [("1", Some(1)), ("100", Some(100)), ("0", None), ("101", None), ("x", None), ("", None)]
        {
            assert_eq!(Limit::parse_from_parameter(text).ok().map(Limit::get), expected, "{text}");
        }
        assert_eq!(Limit::parse_from_parameters(Vec::<String>::new()).unwrap().get(), 20);
    }
}
