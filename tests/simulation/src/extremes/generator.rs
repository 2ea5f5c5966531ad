//! Makes a message from its type: a deserializer without input. Most fields get a value that a field of the same name had in
//! another message, so that ids refer to something. The others get extreme values.

use std::collections::BTreeMap;

use serde::de::value::{BorrowedStrDeserializer, U32Deserializer};
use serde::de::{self, DeserializeOwned, DeserializeSeed, Deserializer, Visitor};
use serde::{Serialize, forward_to_deserialize_any};
use serde_json::{Error, Value, json};

use super::values;
use crate::rng::Rng;

/// Attempts to make a message: a known value may have another type, and a type may refuse an extreme value.
const ATTEMPTS: usize = 400;
/// The latest values that are kept for each name.
const KNOWN_MAX: usize = 40;
/// The fields that get a known value, in percent.
const KNOWN_PERCENT: u64 = 80;

/// Values that fields had, by the name of the field.
pub struct KnownFields(BTreeMap<String, Vec<Value>>);

impl KnownFields {
    /// Begins with valid values of the services for which the simulation has few commands.
    pub fn new() -> Self {
        let mut known = Self(BTreeMap::new());
        known.add(&json!({
            "name": "inn", "scopes": ["profile"], "hotels": [], "redirect_uris": ["https://inn.example/"],
            "grant_types": ["ClientCredentials"], "url": "https://inn.example/", "source": "# Inn",
        }));
        known
    }

    /// Adds the fields of a message.
    pub fn add(&mut self, message: &impl Serialize) {
        let mut open = Vec::from_iter(serde_json::to_value(message));
        while let Some(value) = open.pop() {
            match value {
                Value::Array(items) => open.extend(items.into_iter().take(3)),
                Value::Object(members) => {
                    for (name, member) in members {
                        let known = self.0.entry(name).or_default();
                        if !known.contains(&member) {
                            known.insert(0, member.clone());
                            known.truncate(KNOWN_MAX);
                        }
                        open.push(member);
                    }
                }
                Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
            }
        }
    }
}

/// The names of the variants of an enum.
pub fn variants<M: DeserializeOwned>() -> &'static [&'static str] {
    let (known, rng) = (&KnownFields(BTreeMap::new()), &mut Rng::new(0));
    let mut generator = Generator { known, rng, variant: None, variants: &[], depth: 0 };
    let _ = M::deserialize(&mut generator);
    generator.variants
}

/// This variant of an enum.
pub fn generate<M: DeserializeOwned>(variant: &'static str, known: &KnownFields, rng: &mut Rng) -> Option<M> {
    (0..ATTEMPTS).find_map(|_| {
        M::deserialize(&mut Generator { known, rng, variant: Some(variant), variants: &[], depth: 0 }).ok()
    })
}

struct Generator<'a> {
    known: &'a KnownFields,
    rng: &'a mut Rng,
    /// The variant of the outermost enum.
    variant: Option<&'static str>,
    /// All variants of the outermost enum.
    variants: &'static [&'static str],
    /// The number of lists around the current value: only the outermost can be long.
    depth: u32,
}

/// The fields of a struct, or the items of a list or map.
struct Items<'a, 'b> {
    generator: &'a mut Generator<'b>,
    names: &'static [&'static str],
    done: usize,
    count: usize,
}

impl<'b> Generator<'b> {
    fn items(&mut self, names: &'static [&'static str], count: usize) -> Items<'_, 'b> {
        Items { generator: self, names, done: 0, count }
    }

    fn list<T>(&mut self, visit: impl FnOnce(Items<'_, 'b>) -> T) -> T {
        let is_long = self.depth == 0 && self.rng.chance(10);
        // A quote can contain quotes.
        let count = if is_long { values::MANY } else { self.rng.below(if self.depth < 4 { 3 } else { 1 }) };
        self.depth += 1;
        let list = visit(self.items(&[], count));
        self.depth -= 1;
        list
    }
}

macro_rules! integers {
    ($($method:ident $visit:ident $type:ty;)*) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
            visitor.$visit([<$type>::MIN, 0, 1, 2, <$type>::MAX - 1, <$type>::MAX][self.rng.below(6)])
        }
    )*};
}

impl<'de> Deserializer<'de> for &mut Generator<'_> {
    type Error = Error;

    forward_to_deserialize_any! { char str string identifier ignored_any }

    integers! {
        deserialize_i8 visit_i8 i8; deserialize_i16 visit_i16 i16; deserialize_i32 visit_i32 i32;
        deserialize_i64 visit_i64 i64; deserialize_i128 visit_i128 i128;
        deserialize_u8 visit_u8 u8; deserialize_u16 visit_u16 u16; deserialize_u32 visit_u32 u32;
        deserialize_u64 visit_u64 u64; deserialize_u128 visit_u128 u128;
    }

    fn is_human_readable(&self) -> bool {
        false
    }

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        let is_plain = self.depth > 0 || self.rng.chance(40);
        visitor.visit_string(if is_plain {
            format!("n{}", self.rng.below(3))
        } else {
            values::text(self.rng)
        })
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_bool(self.rng.chance(50))
    }

    fn deserialize_f32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_f64(visitor)
    }

    fn deserialize_f64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_f64([f64::MIN, 0.0, 90.0, f64::MAX, f64::NAN][self.rng.below(5)])
    }

    fn deserialize_bytes<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_byte_buf(values::text(self.rng).into_bytes())
    }

    fn deserialize_byte_buf<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_bytes(visitor)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.rng.chance(50) { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_unit<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_unit()
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(self, _: &str, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_unit()
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, name: &str, visitor: V) -> Result<V::Value, Error> {
        // Of a currency. Hardly any three bytes are one.
        if name == "Letters" {
            return visitor.visit_newtype_struct(json!([b"EUR", b"KWD", b"ZZZ"][self.rng.below(3)]));
        }
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.list(|items| visitor.visit_seq(items))
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        self.list(|items| visitor.visit_map(items))
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, count: usize, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_seq(self.items(&[], count))
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &str,
        count: usize,
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.deserialize_tuple(count, visitor)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &str,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_seq(self.items(fields, fields.len()))
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        if self.variants.is_empty() {
            self.variants = variants;
        }
        visitor.visit_enum(self.items(variants, variants.len()))
    }
}

impl<'de> de::SeqAccess<'de> for Items<'_, '_> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        if self.done == self.count {
            return Ok(None);
        }
        let Generator { known, rng, .. } = &mut *self.generator;
        let known = self.names.get(self.done).and_then(|name| known.0.get(*name));
        self.done += 1;
        match known.filter(|_| rng.chance(KNOWN_PERCENT)).and_then(|known| rng.pick(known)) {
            Some(value) => seed.deserialize(value.clone()).map(Some),
            None => seed.deserialize(&mut *self.generator).map(Some),
        }
    }
}

impl<'de> de::MapAccess<'de> for Items<'_, '_> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        de::SeqAccess::next_element_seed(self, seed)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(&mut *self.generator)
    }
}

impl<'de> de::EnumAccess<'de> for Items<'_, '_> {
    type Error = Error;
    type Variant = Self;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Self), Error> {
        let variant = match self.generator.variant.take() {
            Some(name) => seed.deserialize(BorrowedStrDeserializer::<Error>::new(name)),
            None => seed.deserialize(U32Deserializer::new(self.generator.rng.below(self.count) as u32)),
        };
        Ok((variant?, self))
    }
}

impl<'de> de::VariantAccess<'de> for Items<'_, '_> {
    type Error = Error;

    fn unit_variant(self) -> Result<(), Error> {
        Ok(())
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        seed.deserialize(self.generator)
    }

    fn tuple_variant<V: Visitor<'de>>(self, count: usize, visitor: V) -> Result<V::Value, Error> {
        self.generator.deserialize_tuple(count, visitor)
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        fields: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.generator.deserialize_struct("", fields, visitor)
    }
}
