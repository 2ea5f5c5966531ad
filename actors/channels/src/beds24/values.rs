//! Single values of Beds24's JSON. They are read one by one, so that an odd value never costs a whole booking.

use domain::{Currency, Date};
use protocol::Timestamp;
use serde_json::Value;

/// Far above Beds24's greatest price, and low enough for sums not to overflow.
const NUMBER_MAX: f64 = 1e10;

pub(super) type Query = Vec<(&'static str, String)>;

pub(super) fn flags(names: &[&'static str]) -> Query {
    names.iter().map(|name| (*name, "true".to_owned())).collect()
}

pub(super) fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// A text that is not empty, or a number as text.
pub(super) fn text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) => Some(text.trim().to_owned()).filter(|text| !text.is_empty()),
        Value::Number(number) => Some(number.to_string()),
        _ => None,
    }
}

pub(super) fn integer<T: TryFrom<i64>>(value: &Value) -> Option<T> {
    value.as_i64().or_else(|| value.as_str()?.parse().ok())?.try_into().ok()
}

pub(super) fn decimal(value: &Value) -> Option<f64> {
    let number: f64 = value.as_f64().or_else(|| value.as_str()?.parse().ok())?;
    (number.abs() <= NUMBER_MAX).then_some(number)
}

/// Beds24 also uses 0 for none.
pub(super) fn positive<T: TryFrom<i64>>(value: &Value) -> Option<T> {
    integer::<i64>(value).filter(|number| *number > 0)?.try_into().ok()
}

pub(super) fn id(value: &Value) -> Option<String> {
    positive::<i64>(value).map(|id| id.to_string())
}

pub(super) fn date(value: &Value) -> Option<Date> {
    value.as_str()?.parse().ok()
}

/// A time without an offset is in UTC.
pub(super) fn time(value: &Value) -> Option<Timestamp> {
    let text = value.as_str()?;
    let time: jiff::Timestamp = text.parse().or_else(|_| format!("{text}Z").parse()).ok()?;
    Some(Timestamp(time.as_millisecond()))
}

/// Converts between minor units and Beds24's decimal numbers.
#[derive(Clone, Copy)]
pub(super) struct Scale(f64);

impl Scale {
    pub fn new(currency: Option<Currency>) -> Self {
        Self(10_u32.pow(currency.map_or(2, spreadsheets::minor_digits)).into())
    }

    /// `None` unless it is positive.
    pub fn read(self, value: &Value) -> Option<i64> {
        decimal(value).map(|number| self.minor(number)).filter(|amount| *amount > 0)
    }

    pub fn minor(self, number: f64) -> i64 {
        (number.clamp(-NUMBER_MAX, NUMBER_MAX) * self.0).round() as i64
    }

    /// With all decimals of the currency, for staff.
    pub fn show(self, amount: i64) -> String {
        let digits = (self.0 as u32).ilog10() as usize;
        format!("{:.digits$}", amount as f64 / self.0)
    }

    pub fn write(self, amount: i64) -> Value {
        (amount as f64 / self.0).into()
    }
}
