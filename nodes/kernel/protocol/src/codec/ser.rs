//! Writes values in the format that [`super`] describes.
//!
//! Contracts have a thousand types, and `#[inline(never)]` keeps the code of each one small: a field is one call.

use serde::Serialize;
use serde::ser::{self, Error as _};

use super::{CONFIG, SERIALISES};
use crate::disclosure::Watch;

/// The greatest number that bincode writes as one byte.
const FIELDS_MAX: u8 = 250;

/// Has no values, so the derived code needs no branches for errors. A type that cannot be written is a programming error, and
/// panics.
#[derive(Debug, thiserror::Error)]
pub(super) enum Never {}

impl ser::Error for Never {
    fn custom<T: std::fmt::Display>(message: T) -> Self {
        panic!("{SERIALISES}: {message}")
    }
}

type Written = Result<(), Never>;

pub(super) struct Serializer<'a> {
    pub bytes: &'a mut Vec<u8>,
    /// Present only while a reply is examined or masked. A second type of serializer would compile every contract again.
    pub watch: Option<&'a mut Watch>,
}

impl Serializer<'_> {
    fn write(&mut self, value: impl bincode::Encode) -> Written {
        bincode::encode_into_std_write(value, self.bytes, CONFIG).map(drop).map_err(Never::custom)
    }

    #[inline(never)]
    fn begin_list(&mut self, length: Option<usize>) -> Written {
        if let Some(watch) = &mut self.watch {
            watch.begin_list();
        }
        self.write(length.ok_or_else(|| Never::custom("a collection of unknown length"))?)
    }

    #[inline]
    fn end_list(&mut self) {
        if let Some(watch) = &mut self.watch {
            watch.end_list();
        }
    }
}

/// A struct that is being written.
pub(super) struct Fields<'a> {
    bytes: &'a mut Vec<u8>,
    watch: Option<&'a mut Watch>,
    /// The position of the field count in `bytes`.
    count_at: usize,
    written: u8,
    /// The end of the last field that is not empty.
    end: usize,
}

impl<'a> Fields<'a> {
    #[inline(never)]
    fn begin(serializer: &'a mut Serializer<'_>) -> Self {
        let bytes = &mut *serializer.bytes;
        let count_at = bytes.len();
        bytes.push(0);
        Self { bytes, watch: serializer.watch.as_deref_mut(), count_at, written: 0, end: count_at + 1 }
    }

    /// Counts the field that begins at `start`. Not generic, so that it is compiled once.
    #[inline(never)]
    fn count(&mut self, start: usize) {
        assert!(self.written < FIELDS_MAX, "a struct has at most {FIELDS_MAX} fields");
        self.written += 1;
        if self.bytes[start..].iter().any(|byte| *byte != 0) {
            self.bytes[self.count_at] = self.written;
            self.end = self.bytes.len();
        }
    }
}

macro_rules! primitives {
    ($($method:ident($type:ty)),*) => {$(
        #[inline(never)]
        fn $method(self, value: $type) -> Written {
            self.write(value)
        }
    )*};
}

impl<'a> ser::Serializer for &'a mut Serializer<'_> {
    type Ok = ();
    type Error = Never;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Fields<'a>;
    type SerializeStructVariant = Fields<'a>;

    primitives! {
        serialize_bool(bool), serialize_char(char), serialize_bytes(&[u8]),
        serialize_u8(u8), serialize_u16(u16), serialize_u32(u32), serialize_u64(u64),
        serialize_i8(i8), serialize_i16(i16), serialize_i32(i32), serialize_i64(i64), serialize_i128(i128),
        serialize_f32(f32), serialize_f64(f64)
    }

    #[inline(never)]
    fn serialize_str(self, text: &str) -> Written {
        let masked = self.watch.as_mut().and_then(|watch| watch.text(text));
        self.write(masked.as_deref().unwrap_or(text))
    }

    #[inline(never)]
    fn serialize_u128(self, value: u128) -> Written {
        if let Some(watch) = &mut self.watch {
            watch.id(value);
        }
        self.write(value)
    }

    fn serialize_none(self) -> Written {
        self.serialize_bool(false)
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Written {
        self.serialize_bool(true)?;
        value.serialize(self)
    }

    fn serialize_unit(self) -> Written {
        Ok(())
    }

    /// As a struct without fields, so that it can get some.
    fn serialize_unit_struct(self, _: &'static str) -> Written {
        self.serialize_u8(0)
    }

    fn serialize_unit_variant(self, _: &'static str, index: u32, _: &'static str) -> Written {
        self.serialize_u32(index)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, name: &'static str, value: &T) -> Written {
        if let Some(watch) = &mut self.watch {
            if watch.skips(name) {
                return Ok(());
            }
            watch.enter(name);
        }
        value.serialize(&mut *self)?;
        if let Some(watch) = &mut self.watch {
            watch.leave(name);
        }
        Ok(())
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        index: u32,
        _: &'static str,
        value: &T,
    ) -> Written {
        self.serialize_u32(index)?;
        value.serialize(self)
    }

    fn serialize_seq(self, length: Option<usize>) -> Result<Self, Never> {
        self.begin_list(length).map(|()| self)
    }

    fn serialize_map(self, length: Option<usize>) -> Result<Self, Never> {
        self.begin_list(length).map(|()| self)
    }

    fn serialize_tuple(self, _: usize) -> Result<Self, Never> {
        Ok(self)
    }

    fn serialize_tuple_struct(self, _: &'static str, _: usize) -> Result<Self, Never> {
        Ok(self)
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        index: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Self, Never> {
        self.serialize_u32(index).map(|()| self)
    }

    fn serialize_struct(self, _: &'static str, _: usize) -> Result<Fields<'a>, Never> {
        Ok(Fields::begin(self))
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        index: u32,
        _: &'static str,
        _: usize,
    ) -> Result<Fields<'a>, Never> {
        self.serialize_u32(index)?;
        Ok(Fields::begin(self))
    }

    fn is_human_readable(&self) -> bool {
        false
    }
}

/// Collections and tuples, whose elements follow one another.
macro_rules! elements {
    ($($trait:ident($($method:ident),*) $(then $end:ident)?),*) => {$(
        impl ser::$trait for &mut Serializer<'_> {
            type Ok = ();
            type Error = Never;

            $(fn $method<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
                value.serialize(&mut **self)
            })*

            fn end(self) -> Written {
                $(self.$end();)?
                Ok(())
            }
        }
    )*};
}

elements! {
    SerializeSeq(serialize_element) then end_list, SerializeMap(serialize_key, serialize_value) then end_list,
    SerializeTuple(serialize_element), SerializeTupleStruct(serialize_field), SerializeTupleVariant(serialize_field)
}

macro_rules! fields {
    ($($trait:ident),*) => {$(
        impl ser::$trait for Fields<'_> {
            type Ok = ();
            type Error = Never;

            #[inline(never)]
            fn serialize_field<T: Serialize + ?Sized>(&mut self, _: &'static str, value: &T) -> Written {
                let start = self.bytes.len();
                value.serialize(&mut Serializer { bytes: &mut *self.bytes, watch: self.watch.as_deref_mut() })?;
                self.count(start);
                Ok(())
            }

            /// The following fields would be read in its place.
            fn skip_field(&mut self, name: &'static str) -> Written {
                panic!("{SERIALISES}: `{name}` has `skip_serializing_if`")
            }

            fn end(self) -> Written {
                self.bytes.truncate(self.end);
                Ok(())
            }
        }
    )*};
}

fields!(SerializeStruct, SerializeStructVariant);
