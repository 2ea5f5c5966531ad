//! JSON without duplicate member names. Parsers differ in which of two members they use (RFC 8259, 4), so that a proxy
//! or a signature check may have seen another value than the operation.

use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

use crate::problem::FieldError;

/// The maximum number of repeated members that are reported.
const ERRORS_MAX: usize = 20;

/// Parses JSON, and finds the members that are repeated. The value contains the first of them.
///
/// # Errors
/// When the text is not JSON.
pub fn parse_json(bytes: &[u8]) -> Result<(Value, Vec<FieldError>), serde_json::Error> {
    // Files from Windows begin with a byte-order mark, which parsers may ignore (RFC 8259, 8.1).
    let bytes = bytes.strip_prefix(crate::text_file::UTF8_MARK).unwrap_or(bytes);
    let mut deserializer = serde_json::Deserializer::from_slice(bytes);
    let mut repeated = Vec::new();
    let value = Element { place: Place::Root, repeated: &mut repeated }.deserialize(&mut deserializer)?;
    deserializer.end()?;
    Ok((value, repeated))
}

/// A value somewhere in the text.
struct Element<'a> {
    place: Place<'a>,
    repeated: &'a mut Vec<FieldError>,
}

/// The way to a value. It is displayed as a JSON pointer, which only an error needs.
enum Place<'a> {
    Root,
    Item(&'a Place<'a>, usize),
    Member(&'a Place<'a>, &'a str),
}

impl fmt::Display for Place<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Root => Ok(()),
            Self::Item(list, at) => write!(f, "{list}/{at}"),
            Self::Member(object, name) => {
                write!(f, "{object}/{}", name.replace('~', "~0").replace('/', "~1"))
            }
        }
    }
}

impl<'de> DeserializeSeed<'de> for Element<'_> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Element<'_> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_i64<E>(self, value: i64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_u64<E>(self, value: u64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_f64<E>(self, value: f64) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_str<E>(self, value: &str) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_string<E>(self, value: String) -> Result<Value, E> {
        Ok(value.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let Self { place, repeated } = self;
        let mut found = Vec::new();
        while let Some(item) =
            items.next_element_seed(Element { place: Place::Item(&place, found.len()), repeated })?
        {
            found.push(item);
        }
        Ok(found.into())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut members: A) -> Result<Value, A::Error> {
        let Self { place, repeated } = self;
        let mut found = Map::new();
        while let Some(name) = members.next_key::<String>()? {
            let value = members.next_value_seed(Element { place: Place::Member(&place, &name), repeated })?;
            if !found.contains_key(&name) {
                found.insert(name, value);
            } else if repeated.len() < ERRORS_MAX {
                repeated.push(FieldError::named(
                    &place.to_string(),
                    &name,
                    "repeated",
                    "given more than once",
                ));
            }
        }
        Ok(found.into())
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn repeated(text: &str) -> Vec<String> {
        let (_, repeated) = parse_json(text.as_bytes()).unwrap();
        repeated.into_iter().map(|error| error.pointer).collect()
    }

    #[test]
    fn values_are_those_of_serde_json() {
        for text in [
            "null",
            "true",
            "-1",
            "18446744073709551615",
            "1.5e3",
            "\"\\u00fc\"",
            "[]",
            "{\"a\":[1,{\"b\":null}],\"c\":\"x\"}",
        ] {
            let (value, repeated) = parse_json(text.as_bytes()).unwrap();
            assert_eq!(value, serde_json::from_str::<Value>(text).unwrap(), "{text}");
            assert_eq!(repeated, [], "{text}");
        }
        for text in ["", "{", "{}x", "{\"a\":}", "nul", &"[".repeat(200)] {
            assert!(parse_json(text.as_bytes()).is_err(), "{text}");
        }
    }

    #[test]
    fn every_repeated_member_is_found_at_its_pointer() {
        let text = r#"{"a":1,"b":[{"c":1},{"c":1,"c":2}],"a":{"d":1,"d":2},"b":0}"#;
        assert_eq!(repeated(text), ["/b/1/c", "/a/d", "/a", "/b"]);
        assert_eq!(repeated(r#"{"a":{"x":1},"b":{"x":1}}"#), Vec::<String>::new());
        assert_eq!(parse_json(br#"{"a":1,"a":2}"#).unwrap().0, json!({ "a": 1 }));
    }

    #[test]
    fn names_that_may_be_values_are_not_reported() {
        let (_, repeated) = parse_json(br#"{"4242 4242":1,"4242 4242":1}"#).unwrap();
        assert_eq!(
            (repeated[0].pointer.as_str(), repeated[0].detail.as_str()),
            ("", "a member is given more than once")
        );
    }

    #[test]
    fn deep_and_wide_json_is_read_or_refused() {
        let syntax = hostile_input::Syntax {
            frames: &[("", ""), ("[", "]"), ("{\"a\":", "}")],
            pieces: &[
                ("[", "]"),
                ("{\"~/\":", "}"),
                ("1,", ""),
                ("1,\"a\":", ""),
                ("9", "0"),
                ("\"\\", "\""),
            ],
            core: "1",
            bytes_max: 128 << 10,
        };
        syntax.fuzz(|text| {
            let repeated = parse_json(text.as_bytes()).map(|(_, repeated)| repeated).unwrap_or_default();
            assert!(repeated.len() <= ERRORS_MAX);
        });
    }
}
