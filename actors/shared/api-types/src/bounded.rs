//! Bounds from constants, which the validators of poem-openapi do not take.

use std::borrow::Cow;

use poem_openapi::registry::{MetaSchema, MetaSchemaRef};
use poem_openapi::types::{ParseError, ParseFromJSON, ParseResult, ToJSON, Type};
use serde_json::Value;

/// A member of a request's body: a text of so many characters, or a number in this range. `edge` checks a body by its schema.
#[derive(Debug, Clone, Default)]
pub struct Bounded<T, const MIN: usize, const MAX: usize>(pub T);

impl<T: Type, const MIN: usize, const MAX: usize> Type for Bounded<T, MIN, MAX> {
    const IS_REQUIRED: bool = true;
    edge::own_raw_value!();

    fn name() -> Cow<'static, str> {
        T::name()
    }

    fn schema_ref() -> MetaSchemaRef {
        let plain = T::schema_ref().unwrap_inline().clone();
        MetaSchemaRef::Inline(Box::new(match plain.ty {
            "string" => MetaSchema { min_length: (MIN > 0).then_some(MIN), max_length: Some(MAX), ..plain },
            _ => MetaSchema { minimum: Some(MIN as f64), maximum: Some(MAX as f64), ..plain },
        }))
    }
}

impl<T: ParseFromJSON, const MIN: usize, const MAX: usize> ParseFromJSON for Bounded<T, MIN, MAX> {
    fn parse_from_json(value: Option<Value>) -> ParseResult<Self> {
        T::parse_from_json(value).map(Self).map_err(ParseError::propagate)
    }
}

impl<T: ToJSON, const MIN: usize, const MAX: usize> ToJSON for Bounded<T, MIN, MAX> {
    fn to_json(&self) -> Option<Value> {
        self.0.to_json()
    }
}
