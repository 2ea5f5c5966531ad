//! Reads values in the format that [`super`] describes.
//!
//! With `#[inline(never)]`, the code for a type is compiled once: it is not copied into the code of each type that contains it, and
//! a later crate uses the instance of an earlier one.

use serde::de::{self, DeserializeSeed, Error as _, IntoDeserializer, Visitor};

use super::{CONFIG, DecodeError};

/// Boxed, so that results stay small.
#[derive(Debug, thiserror::Error)]
#[error(transparent)]
pub(super) struct Error(pub Box<DecodeError>);

impl de::Error for Error {
    #[inline(never)]
    fn custom<T: std::fmt::Display>(message: T) -> Self {
        Self(Box::new(DecodeError::Malformed(message.to_string())))
    }
}

type Read<T> = Result<T, Error>;

pub(super) struct Deserializer<'de> {
    /// The bytes that are not read yet.
    pub rest: &'de [u8],
    /// Within a field that was left out: everything reads as zero, and no byte is consumed.
    omitted: bool,
}

impl<'de> Deserializer<'de> {
    pub fn new(bytes: &'de [u8]) -> Self {
        Self { rest: bytes, omitted: false }
    }

    fn read<T: bincode::Decode<()> + Default>(&mut self) -> Read<T> {
        if self.omitted {
            return Ok(T::default());
        }
        let (value, length) = bincode::decode_from_slice(self.rest, CONFIG).map_err(Error::custom)?;
        self.rest = &self.rest[length..];
        Ok(value)
    }

    #[inline(never)]
    fn bytes(&mut self) -> Read<&'de [u8]> {
        let length = self.usize()?;
        self.rest.split_off(..length).ok_or_else(|| Error::custom("the value ends early"))
    }

    #[inline(never)]
    fn text(&mut self) -> Read<&'de str> {
        str::from_utf8(self.bytes()?).map_err(Error::custom)
    }
}

/// Functions that are not generic, and so are compiled in this crate with its optimisation.
macro_rules! readers {
    ($($type:ident),*) => {
        impl Deserializer<'_> {$(
            #[inline(never)]
            fn $type(&mut self) -> Read<$type> {
                self.read()
            }
        )*}
    };
}

readers!(bool, char, u8, u16, u32, u64, u128, usize, i8, i16, i32, i64, i128, f32, f64);

fn unknown(kind: &str, position: usize, name: &str) -> Error {
    Error(Box::new(DecodeError::NewerDefinition(format!("{kind} {position} of `{name}`"))))
}

macro_rules! primitives {
    ($($method:ident => $visit:ident($read:ident)),*) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
            visitor.$visit(self.$read()?)
        }
    )*};
}

impl<'de> de::Deserializer<'de> for &mut Deserializer<'de> {
    type Error = Error;

    primitives! {
        deserialize_bool => visit_bool(bool), deserialize_char => visit_char(char),
        deserialize_u8 => visit_u8(u8), deserialize_u16 => visit_u16(u16), deserialize_u32 => visit_u32(u32),
        deserialize_u64 => visit_u64(u64), deserialize_u128 => visit_u128(u128),
        deserialize_i8 => visit_i8(i8), deserialize_i16 => visit_i16(i16), deserialize_i32 => visit_i32(i32),
        deserialize_i64 => visit_i64(i64), deserialize_i128 => visit_i128(i128),
        deserialize_f32 => visit_f32(f32), deserialize_f64 => visit_f64(f64),
        deserialize_str => visit_borrowed_str(text), deserialize_string => visit_borrowed_str(text),
        deserialize_bytes => visit_borrowed_bytes(bytes), deserialize_byte_buf => visit_borrowed_bytes(bytes)
    }

    serde::forward_to_deserialize_any!(identifier ignored_any);

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Read<V::Value> {
        Err(Error::custom("the type needs a self-describing format"))
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        if self.bool()? { visitor.visit_some(self) } else { visitor.visit_none() }
    }

    fn deserialize_unit<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_unit()
    }

    fn deserialize_unit_struct<V: Visitor<'de>>(self, name: &'static str, visitor: V) -> Read<V::Value> {
        match self.u8()? {
            0 => visitor.visit_unit(),
            count => Err(unknown("field", count.into(), name)),
        }
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Read<V::Value> {
        visitor.visit_newtype_struct(self)
    }

    #[inline(never)]
    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_seq(Elements { left: self.usize()?, from: self })
    }

    #[inline(never)]
    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Read<V::Value> {
        visitor.visit_map(Elements { left: self.usize()?, from: self })
    }

    fn deserialize_tuple<V: Visitor<'de>>(self, length: usize, visitor: V) -> Read<V::Value> {
        visitor.visit_seq(Elements { left: length, from: self })
    }

    fn deserialize_tuple_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        length: usize,
        visitor: V,
    ) -> Read<V::Value> {
        self.deserialize_tuple(length, visitor)
    }

    #[inline(never)]
    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Read<V::Value> {
        let count = self.u8()?;
        let was_omitted = self.omitted;
        let mut left = count;
        let value = visitor.visit_seq(Fields { left: &mut left, from: &mut *self });
        self.omitted = was_omitted;
        if left > 0 && value.is_ok() { Err(unknown("field", count.into(), name)) } else { value }
    }

    #[inline(never)]
    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Read<V::Value> {
        let index = self.u32()?;
        if index as usize >= variants.len() {
            return Err(unknown("variant", index as usize + 1, name));
        }
        visitor.visit_enum(Variant { name, index, from: self })
    }

    fn is_human_readable(&self) -> bool {
        false
    }
}

/// The elements of a collection or a tuple.
struct Elements<'a, 'de> {
    left: usize,
    from: &'a mut Deserializer<'de>,
}

impl<'de> de::SeqAccess<'de> for Elements<'_, 'de> {
    type Error = Error;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Read<Option<T::Value>> {
        if self.left == 0 {
            return Ok(None);
        }
        self.left -= 1;
        seed.deserialize(&mut *self.from).map(Some)
    }

    fn size_hint(&self) -> Option<usize> {
        Some(self.left)
    }
}

impl<'de> de::MapAccess<'de> for Elements<'_, 'de> {
    type Error = Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Read<Option<K::Value>> {
        de::SeqAccess::next_element_seed(self, seed)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Read<V::Value> {
        seed.deserialize(&mut *self.from)
    }
}

/// The fields of a struct: those that were written, then as many empty ones as its definition asks for.
struct Fields<'a, 'de> {
    left: &'a mut u8,
    from: &'a mut Deserializer<'de>,
}

impl<'de> de::SeqAccess<'de> for Fields<'_, 'de> {
    type Error = Error;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Read<Option<T::Value>> {
        match self.left.checked_sub(1) {
            Some(left) => *self.left = left,
            None => self.from.omitted = true,
        }
        seed.deserialize(&mut *self.from).map(Some)
    }
}

/// A variant of the enum `name`.
struct Variant<'a, 'de> {
    name: &'static str,
    index: u32,
    from: &'a mut Deserializer<'de>,
}

impl<'de> de::EnumAccess<'de> for Variant<'_, 'de> {
    type Error = Error;
    type Variant = Self;

    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Read<(V::Value, Self)> {
        Ok((seed.deserialize(IntoDeserializer::<Error>::into_deserializer(self.index))?, self))
    }
}

impl<'de> de::VariantAccess<'de> for Variant<'_, 'de> {
    type Error = Error;

    fn unit_variant(self) -> Read<()> {
        Ok(())
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Read<T::Value> {
        seed.deserialize(self.from)
    }

    fn tuple_variant<V: Visitor<'de>>(self, length: usize, visitor: V) -> Read<V::Value> {
        de::Deserializer::deserialize_tuple(self.from, length, visitor)
    }

    fn struct_variant<V: Visitor<'de>>(self, fields: &'static [&'static str], visitor: V) -> Read<V::Value> {
        de::Deserializer::deserialize_struct(self.from, self.name, fields, visitor)
    }
}
