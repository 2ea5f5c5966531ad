//! The payment methods that staff chooses from.

use domain::{Hotel, HotelMethod};

use crate::kit::form::Choice;
use crate::kit::{Locale, PageError, text};

pub(super) fn method_name(locale: Locale, method: HotelMethod) -> String {
    match method {
        HotelMethod::Named { name, .. } => name.into(),
        _ => text!(locale, &format!("desk-method-{}", method.as_str())),
    }
}

pub(super) fn choices(locale: Locale, methods: impl Iterator<Item = HotelMethod>) -> Vec<Choice> {
    methods.map(|method| Choice::new(method.as_str(), method_name(locale, method))).collect()
}

/// The method in a form's field, if it has one.
pub(super) fn chosen(hotel: &Hotel, code: Option<&str>) -> Result<Option<HotelMethod>, PageError> {
    code.map(|code| hotel.method(code).ok_or(PageError::BadRequest)).transpose()
}

/// The amount in cash that settles `amount`, if that is another one.
pub(super) fn rounded(hotel: &Hotel, amount: i64) -> Option<i64> {
    Some(hotel.in_cash(amount)).filter(|rounded| *rounded != amount && *rounded > 0 && hotel.takes_cash())
}
