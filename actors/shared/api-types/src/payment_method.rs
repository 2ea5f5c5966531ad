//! The method of a payment.

use std::str::FromStr;

use domain::input::MethodCode;
use domain::{Hotel, HotelMethod};
use edge::ApiError;
use input::{Faults, Input, Shape, Value};
use poem_openapi::registry::MetaSchema;

/// How a payment is made: by `card` through the bank, or to the hotel by the method with this [code](HotelMethod::as_str).
#[derive(Debug, Clone, PartialEq, Eq, derive_more::Display)]
pub struct PaymentMethodCode(pub String);

impl PaymentMethodCode {
    /// The method, if every hotel has it.
    pub fn built_in(&self) -> Option<HotelMethod> {
        HotelMethod::BUILT_IN.into_iter().find(|method| method.as_str() == self.0)
    }

    /// The method of a hotel, in the member of a body at `pointer`.
    ///
    /// # Errors
    /// If the hotel has no such active method.
    pub fn of(&self, hotel: &Hotel, pointer: &'static str) -> Result<HotelMethod, ApiError> {
        let why = "must be `cash`, `card_terminal`, `bank_transfer` or the id of an active one of the hotel's `payment_methods`";
        hotel.method(&self.0).ok_or_else(|| ApiError::unprocessable(pointer, "not-listed", why))
    }
}

impl Input for PaymentMethodCode {
    fn shape() -> Shape {
        MethodCode::shape()
    }
    fn read(value: &Value, faults: &mut Faults) -> Self {
        Self(MethodCode::read(value, faults))
    }
    fn write(code: &Self) -> Value {
        MethodCode::write(&code.0)
    }
    fn blank() -> Self {
        Self(MethodCode::blank())
    }
}

impl From<Option<HotelMethod>> for PaymentMethodCode {
    fn from(method: Option<HotelMethod>) -> Self {
        Self(method.as_ref().map_or("card", HotelMethod::as_str).to_owned())
    }
}

impl FromStr for PaymentMethodCode {
    type Err = std::convert::Infallible;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Ok(Self(text.to_owned()))
    }
}

edge::__string_type!(
    PaymentMethodCode,
    "string",
    MetaSchema {
        min_length: Some(2),
        max_length: Some(20),
        pattern: Some("^[a-z][a-z0-9_]+$".to_owned()),
        example: Some("cash".into()),
        ..MetaSchema::new("string")
    }
);
