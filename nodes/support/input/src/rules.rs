//! The general types of input.

use std::marker::PhantomData;

use serde_json::Value;

use crate::{Code, Faults, Input, Shape, TextKind};

/// One line of so many characters. White space around it is removed.
pub struct Text<const MIN: usize, const MAX: usize>;

/// A text that can have line breaks, of any system.
pub struct Lines<const MIN: usize, const MAX: usize>;

/// A password or a key, as it was typed.
pub struct Secret<const MIN: usize, const MAX: usize>;

/// A whole number.
pub struct Int<const MIN: i64, const MAX: i64>;

/// An amount in minor units.
pub struct Money<const MIN: i64, const MAX: i64>;

/// A number with decimals.
pub struct Decimal<const MIN: i64, const MAX: i64>;

/// So many items of one type.
pub struct List<I, const MIN: usize, const MAX: usize>(PhantomData<I>);

/// A value whose JSON is that of another type.
pub struct Via<I>(PhantomData<I>);

/// Reads a text with the length and the kind of a [`Shape::Text`].
pub fn text(shape: &Shape, value: &Value, faults: &mut Faults) -> String {
    let (&Shape::Text { min, max, kind, .. }, Some(typed)) = (shape, value.as_str()) else {
        faults.add(Code::new("not-a-text"));
        return String::new();
    };
    let text = match kind {
        TextKind::Secret => typed.to_owned(),
        TextKind::Lines => typed.trim().replace("\r\n", "\n").replace('\r', "\n"),
        _ => typed.trim().to_owned(),
    };
    let is_control = |letter: char| letter.is_control() && (letter != '\n' || kind != TextKind::Lines);
    match text.chars().count() {
        0 if min > 0 => faults.add(Code::new("missing")),
        length if length < min => faults.add(Code::new("too-short").with("min", min)),
        length if length > max => faults.add(Code::new("too-long").with("max", max)),
        _ if kind != TextKind::Secret && text.contains(is_control) => {
            faults.add(Code::new("control-characters"));
        }
        _ => {}
    }
    text
}

/// Reads a text of a certain form, which `code` explains. `parse` gets it trimmed.
pub fn parsed<T>(
    value: &Value,
    faults: &mut Faults,
    code: Code,
    parse: impl FnOnce(&str) -> Option<T>,
) -> Option<T> {
    let parsed = value.as_str().map(str::trim).and_then(parse);
    faults.require("", parsed.is_some(), code);
    parsed
}

/// Reads the position of a text among `values`.
pub fn choice(values: &[&str], value: &Value, faults: &mut Faults) -> usize {
    let found = values.iter().position(|known| value == known);
    if found.is_none() {
        let known: Vec<_> = values.iter().map(|known| format!("`{known}`")).collect();
        faults.add(Code::new("not-a-choice").with("values", known.join(", ")));
    }
    found.unwrap_or_default()
}

macro_rules! texts {
    ($($Rule:ident $kind:ident),+) => {$(
        impl<const MIN: usize, const MAX: usize> Input<String> for $Rule<MIN, MAX> {
            fn shape() -> Shape {
                Shape::text(TextKind::$kind, MIN, MAX)
            }
            fn read(value: &Value, faults: &mut Faults) -> String {
                text(&Self::shape(), value, faults)
            }
            fn write(value: &String) -> Value {
                value.as_str().into()
            }
            fn blank() -> String {
                String::new()
            }
        }
    )+};
}

texts!(Text Line, Lines Lines, Secret Secret);

/// Defines a type for whole numbers in a range and of a [`Unit`](crate::Unit): `integer!([] Hours, Hours, 0, 8760)`.
#[macro_export]
macro_rules! integer {
    ([$($generics:tt)*] $Rule:ty, $unit:ident, $min:expr, $max:expr) => {
        impl<T: TryFrom<i64> + Into<i64> + Copy + Default, $($generics)*> $crate::Input<T> for $Rule {
            fn shape() -> $crate::Shape {
                $crate::Shape::Integer { min: $min, max: $max, unit: $crate::Unit::$unit }
            }
            fn read(value: &$crate::Value, faults: &mut $crate::Faults) -> T {
                let is_whole = value.is_i64() || value.is_u64();
                faults.require("", is_whole, $crate::Code::new("not-a-whole-number"));
                let number = value.as_i64().filter(|number| ($min..=$max).contains(number));
                let range = $crate::Code::new("out-of-range").with("min", $min).with("max", $max);
                faults.require("", number.is_some(), range);
                number.and_then(|number| T::try_from(number).ok()).unwrap_or_default()
            }
            fn write(value: &T) -> $crate::Value {
                Into::<i64>::into(*value).into()
            }
            fn blank() -> T {
                T::default()
            }
        }
    };
}

integer!([const MIN: i64, const MAX: i64] Int<MIN, MAX>, Count, MIN, MAX);
integer!([const MIN: i64, const MAX: i64] Money<MIN, MAX>, Money, MIN, MAX);

impl<const MIN: i64, const MAX: i64> Input<f64> for Decimal<MIN, MAX> {
    fn shape() -> Shape {
        Shape::Decimal { min: MIN, max: MAX }
    }
    fn read(value: &Value, faults: &mut Faults) -> f64 {
        faults.require("", value.is_number(), Code::new("not-a-number"));
        let number = value.as_f64().filter(|number| (MIN as f64..=MAX as f64).contains(number));
        faults.require("", number.is_some(), Code::new("out-of-range").with("min", MIN).with("max", MAX));
        number.unwrap_or_default()
    }
    fn write(value: &f64) -> Value {
        (*value).into()
    }
    fn blank() -> f64 {
        0.0
    }
}

impl Input for bool {
    fn shape() -> Shape {
        Shape::Flag
    }
    fn read(value: &Value, faults: &mut Faults) -> Self {
        faults.require("", value.is_boolean(), Code::new("not-a-boolean"));
        value == true
    }
    fn write(value: &Self) -> Value {
        (*value).into()
    }
    fn blank() -> Self {
        false
    }
}

/// An object with any members.
impl Input for serde_json::Map<String, Value> {
    fn shape() -> Shape {
        Shape::Map(Box::new(Shape::Any))
    }
    fn read(value: &Value, faults: &mut Faults) -> Self {
        faults.require("", value.is_object(), Code::new("not-an-object"));
        value.as_object().cloned().unwrap_or_default()
    }
    fn write(value: &Self) -> Value {
        value.clone().into()
    }
    fn blank() -> Self {
        Self::new()
    }
}

/// Null is no value. So is a blank text, unless the text has a least length.
impl<T, I: Input<T>> Input<Option<T>> for Option<I> {
    fn shape() -> Shape {
        I::shape()
    }
    fn read(value: &Value, faults: &mut Faults) -> Option<T> {
        let is_blank = value.as_str().is_some_and(|text| text.trim().is_empty())
            && matches!(I::shape(), Shape::Text { min: 0, .. });
        (!value.is_null() && !is_blank).then(|| I::read(value, faults))
    }
    fn write(value: &Option<T>) -> Value {
        value.as_ref().map_or(Value::Null, I::write)
    }
    fn blank() -> Option<T> {
        None
    }
}

impl<T, I: Input<T>, const MIN: usize, const MAX: usize> Input<Vec<T>> for List<I, MIN, MAX> {
    fn shape() -> Shape {
        Shape::List { min: MIN, max: MAX, item: Box::new(I::shape()) }
    }
    fn read(value: &Value, faults: &mut Faults) -> Vec<T> {
        faults.require("", value.is_array(), Code::new("not-a-list"));
        let items = value.as_array().map_or(&[][..], Vec::as_slice);
        faults.require("", items.len() >= MIN, Code::new("too-few").with("min", MIN));
        faults.require("", items.len() <= MAX, Code::new("too-many").with("max", MAX));
        let numbered = items.iter().take(MAX).enumerate();
        numbered.map(|(index, item)| faults.at(&index.to_string(), |faults| I::read(item, faults))).collect()
    }
    fn write(value: &Vec<T>) -> Value {
        value.iter().map(I::write).collect()
    }
    fn blank() -> Vec<T> {
        Vec::new()
    }
}

/// Exactly `N` items.
impl<T, I: Input<T>, const N: usize> Input<[T; N]> for [I; N] {
    fn shape() -> Shape {
        List::<I, N, N>::shape()
    }
    fn read(value: &Value, faults: &mut Faults) -> [T; N] {
        List::<I, N, N>::read(value, faults).try_into().unwrap_or_else(|_| Self::blank())
    }
    fn write(value: &[T; N]) -> Value {
        value.iter().map(I::write).collect()
    }
    fn blank() -> [T; N] {
        std::array::from_fn(|_| I::blank())
    }
}

impl<T: From<I> + Clone, I: Input + From<T>> Input<T> for Via<I> {
    fn shape() -> Shape {
        I::shape()
    }
    fn read(value: &Value, faults: &mut Faults) -> T {
        I::read(value, faults).into()
    }
    fn write(value: &T) -> Value {
        I::write(&value.clone().into())
    }
    fn blank() -> T {
        I::blank().into()
    }
}

/// Defines a type for texts of a certain form, which are read by a function and written by `Display`:
/// `text_form!(Iban, String, shape, Code::new("iban"), blank, |text| …)`.
#[macro_export]
macro_rules! text_form {
    ($Rule:ty, $Value:ty, $shape:expr, $code:expr, $blank:expr, $parse:expr) => {
        impl $crate::Input<$Value> for $Rule {
            fn shape() -> $crate::Shape {
                $shape
            }
            fn read(value: &$crate::Value, faults: &mut $crate::Faults) -> $Value {
                $crate::parsed(value, faults, $code, $parse).unwrap_or_else(Self::blank)
            }
            fn write(value: &$Value) -> $crate::Value {
                value.to_string().into()
            }
            fn blank() -> $Value {
                $blank
            }
        }
    };
}
