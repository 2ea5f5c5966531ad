//! Pages of short lists that the server reads whole anyway, in any order.

use std::borrow::Cow;
use std::collections::HashMap;

use poem::{Request, RequestBody};
use poem_openapi::param::Query;
use poem_openapi::registry::{MetaSchema, MetaSchemaRef};
use poem_openapi::types::{ParseError, ParseFromParameter, ParseResult, Type};
use poem_openapi::{ApiExtractor, ExtractParamOptions};
use protocol::codec;
use serde::Serialize;

use crate::caller::Caller;
use crate::cursor::{Cursor, Cursors, Limit, Page};
use crate::error::ApiError;
use crate::problem::problem_types;

/// The parameter `cursor` of such a list, bound to the path, the filters and the caller. An operation has the arguments
/// `limit: Query<OptionalLimit>` and `#[oai(name = "cursor")] paging: Paging`.
#[derive(Debug)]
pub struct Paging {
    cursor: Option<Cursor>,
    caller: Caller,
    path: String,
    /// The other parameters, sorted.
    filters: Vec<(String, String)>,
}

impl Paging {
    /// The requested page of `items`. `key` identifies an item. The cursor has the keys of the last item of the page and of the
    /// item after it, so the list continues at the right place while one of them is in it.
    ///
    /// # Errors
    /// 400 when the cursor was altered or belongs to another list, or both of its items are gone.
    pub fn page<T, K: Serialize>(
        self,
        cursors: &Cursors,
        limit: OptionalLimit,
        mut items: Vec<T>,
        key: impl Fn(&T) -> K,
    ) -> Result<Page<T>, ApiError> {
        if self.cursor.is_none() && limit.0.is_none() {
            return Ok(Page::single(items));
        }
        let list = cursors.list_for(&self.caller, &(self.path, self.filters));
        let keys = unique_keys(items.iter().map(key));
        let position = |wanted: u128| keys.iter().position(|key| *key == wanted);
        let start = match list.decode::<(u128, u128)>(self.cursor)? {
            None => 0,
            Some((last, next)) => {
                let start = position(last).map(|at| at + 1).or_else(|| position(next));
                start.ok_or_else(|| ApiError::new(&problem_types::BAD_CURSOR))?
            }
        };
        let end = limit.0.map_or(items.len(), |limit| items.len().min(start + limit.get()));
        let next_cursor = keys.get(end).map(|next| list.encode(&(keys[end - 1], *next)));
        items.truncate(end);
        Ok(Page::new(items.split_off(start), next_cursor))
    }
}

/// Hashes of keys. Equal keys are told apart by their order, so that a list with them still ends.
fn unique_keys<K: Serialize>(keys: impl Iterator<Item = K>) -> Vec<u128> {
    let mut counts = HashMap::<Vec<u8>, u32>::new();
    let hash = |key: K| {
        let key = codec::encode(&key);
        let count = counts.entry(key.clone()).or_default();
        *count += 1;
        codec::hash128(&[&key, &count.to_be_bytes()])
    };
    keys.map(hash).collect()
}

impl<'a> ApiExtractor<'a> for Paging {
    crate::parameter!(Query, Option<Cursor>, Cursor::schema_ref());

    async fn from_request(
        request: &'a Request,
        body: &mut RequestBody,
        options: ExtractParamOptions<Option<Cursor>>,
    ) -> poem::Result<Self> {
        let cursor = <Query<Option<Cursor>> as ApiExtractor>::from_request(request, body, options).await?.0;
        let query = form_urlencoded::parse(request.uri().query().unwrap_or_default().as_bytes()).into_owned();
        let mut filters: Vec<_> = query.filter(|(name, _)| name != "limit" && name != "cursor").collect();
        filters.sort();
        Ok(Self { cursor, caller: Caller::of(request)?, path: request.uri().path().to_owned(), filters })
    }
}

/// A [`Limit`] without a default: if it is omitted, the page has all items.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OptionalLimit(Option<Limit>);

impl Type for OptionalLimit {
    const IS_REQUIRED: bool = false;
    crate::own_raw_value!();

    fn name() -> Cow<'static, str> {
        Limit::name()
    }

    fn schema_ref() -> MetaSchemaRef {
        MetaSchemaRef::Inline(Box::new(MetaSchema {
            description: Some("The maximum number of items of the page. If omitted, the page has all items."),
            default: None,
            ..Limit::schema_ref().unwrap_inline().clone()
        }))
    }
}

impl ParseFromParameter for OptionalLimit {
    fn parse_from_parameter(value: &str) -> ParseResult<Self> {
        Limit::parse_from_parameter(value).map(|limit| Self(Some(limit))).map_err(ParseError::propagate)
    }

    fn parse_from_parameters<I: IntoIterator<Item = A>, A: AsRef<str>>(values: I) -> ParseResult<Self> {
        values.into_iter().next().map_or(Ok(Self(None)), |value| Self::parse_from_parameter(value.as_ref()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The page of a list of letters, which are their own keys.
    fn page(
        cursors: &Cursors,
        items: &str,
        limit: Option<&str>,
        cursor: Option<Cursor>,
    ) -> Option<Page<char>> {
        let caller = Caller::of(&Request::default()).unwrap();
        let paging = Paging { cursor, caller, path: "/letters".to_owned(), filters: Vec::new() };
        let limit = OptionalLimit::parse_from_parameters(limit).unwrap();
        paging.page(cursors, limit, items.chars().collect(), |letter| *letter).ok()
    }

    #[test]
    fn the_pages_are_the_whole_list_also_with_equal_keys() {
        let cursors = Cursors::random();
        for items in ["", "a", "ab", "dcbae", "aaaaa"] {
            assert_eq!(page(&cursors, items, None, None), Some(Page::single(items.chars().collect())));
            let mut read = String::new();
            let mut cursor = None;
            for _ in 0..items.len().div_ceil(2).max(1) {
                let page = page(&cursors, items, Some("2"), cursor).unwrap();
                read.extend(page.items);
                cursor = page.next_cursor;
            }
            assert_eq!((read.as_str(), cursor), (items, None));
        }
    }

    #[test]
    fn a_list_that_has_changed_is_continued_or_refused() {
        let cursors = Cursors::random();
        let cursor = page(&cursors, "abcd", Some("2"), None).unwrap().next_cursor;
        for (changed, rest) in
            [("xabcd", Some("cd")), ("cd", Some("cd")), ("abxd", Some("xd")), ("ab", Some("")), ("ad", None)]
        {
            let read =
                page(&cursors, changed, None, cursor.clone()).map(|page| String::from_iter(page.items));
            assert_eq!(read.as_deref(), rest, "{changed}");
        }
    }
}
