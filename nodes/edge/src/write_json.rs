//! Responses as JSON, written without the tree that poem-openapi's `ToJSON` builds.

use std::fmt::Display;

use poem_openapi::types::ToJSON;
use serde::Serialize;
use serde_json::Value;

/// Most responses fit, so their buffer does not grow.
const FIRST_BYTES: usize = 4096;

/// A type of responses: `#[derive(Object, edge::WriteJson)]`. It writes the same bytes as its [`ToJSON`].
pub trait WriteJson: ToJSON {
    /// Appends the value. By default, it builds the tree first.
    fn write_json(&self, json: &mut Vec<u8>) {
        write_serialized(&self.to_json(), json);
    }
}

/// Encodes a value as JSON, as its schema describes it.
///
/// # Panics
/// In a debug build, if [`ToJSON`] gives other bytes. So each response in each test compares the two.
pub fn json_bytes<T: WriteJson>(value: &T) -> Vec<u8> {
    let mut json = Vec::with_capacity(FIRST_BYTES);
    value.write_json(&mut json);
    debug_assert_eq!(String::from_utf8_lossy(&json), value.to_json_string());
    json
}

/// Appends a value as a string.
pub fn write_text(text: &dyn Display, json: &mut Vec<u8>) {
    write_serialized(&format_args!("{text}"), json);
}

fn write_serialized(value: &impl Serialize, json: &mut Vec<u8>) {
    serde_json::to_writer(json, value).expect("values serialise");
}

/// Appends `key`, which is a name in quotes and a colon, to an open object.
fn write_key(key: &str, json: &mut Vec<u8>) {
    if json.last() != Some(&b'{') {
        json.push(b',');
    }
    json.extend_from_slice(key.as_bytes());
}

/// The value of a member of an object.
///
/// Rust prefers a type's own method to that of a trait. So `write` is this type's if the value is [`WriteJson`], and else that of
/// [`TreeMember`]. Enums, maps and floats therefore need no implementation.
#[derive(Debug)]
pub struct Member<'a, T>(pub &'a T);

impl<T: WriteJson> Member<'_, T> {
    /// Appends the member to an open object. `key` is its name in quotes, and a colon.
    pub fn write(&self, key: &str, json: &mut Vec<u8>) {
        write_key(key, json);
        self.0.write_json(json);
    }
}

/// Writes a [`Member`] of any other type.
pub trait TreeMember {
    /// As [`Member::write`]. A value without JSON is omitted.
    fn write(&self, key: &str, json: &mut Vec<u8>);
}

impl<T: ToJSON> TreeMember for Member<'_, T> {
    fn write(&self, key: &str, json: &mut Vec<u8>) {
        if let Some(tree) = self.0.to_json() {
            Member(&tree).write(key, json);
        }
    }
}

impl<T: WriteJson> WriteJson for Option<T> {
    fn write_json(&self, json: &mut Vec<u8>) {
        match self {
            Some(value) => value.write_json(json),
            None => json.extend_from_slice(b"null"),
        }
    }
}

impl<T: WriteJson> WriteJson for Vec<T> {
    fn write_json(&self, json: &mut Vec<u8>) {
        json.push(b'[');
        for (nth, item) in self.iter().enumerate() {
            if nth > 0 {
                json.push(b',');
            }
            item.write_json(json);
        }
        json.push(b']');
    }
}

macro_rules! serialized {
    ($($Type:ty),+) => {$(
        impl WriteJson for $Type {
            fn write_json(&self, json: &mut Vec<u8>) {
                write_serialized(self, json);
            }
        }
    )+};
}

serialized!(bool, u8, u16, u32, u64, i32, i64, String, Value);
