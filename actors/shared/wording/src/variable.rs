//! The values that the messages of refusals contain.

use contracts::reservations::LocalTime;
use domain::{Currency, Date, Money, Percent};
use input::{Code, Value};
use language::{DateStyle, Locale};

/// A code with variables: `code!(locale, "refused-min-stay", date, nights = 2)`.
macro_rules! code {
    ($locale:ident, $name:literal $(, $variable:ident $(= $value:expr)?)+) => {{
        use $crate::variable::Variable;
        $($(let $variable = $value;)?)+
        Code::new($name)$(.with(stringify!($variable), $variable.shown($locale)))+
    }};
}

pub(crate) use code;

pub(crate) trait Variable {
    /// A number, which selects plural forms, or a text in the locale.
    fn shown(&self, locale: Locale) -> Value;
}

macro_rules! as_they_are {
    ($($Type:ty),+) => {$(
        impl Variable for $Type {
            fn shown(&self, _: Locale) -> Value {
                self.to_owned().into()
            }
        }
    )+};
}

as_they_are!(u8, u16, u32, usize, i32, i64, str);

impl Variable for Currency {
    fn shown(&self, _: Locale) -> Value {
        self.code().into()
    }
}

impl Variable for Date {
    fn shown(&self, locale: Locale) -> Value {
        language::date(locale, self.civil(), DateStyle::Full).into()
    }
}

impl Variable for [Percent] {
    fn shown(&self, locale: Locale) -> Value {
        let rates: Vec<_> = self.iter().map(|rate| language::percentage(locale, rate.to_f64())).collect();
        rates.join(", ").into()
    }
}

impl Variable for LocalTime {
    fn shown(&self, locale: Locale) -> Value {
        let code = Code::new("local-time").with("time", self.time.to_string());
        crate::words(locale, &code.with("date", self.date.shown(locale))).into()
    }
}

impl Variable for Money {
    fn shown(&self, locale: Locale) -> Value {
        let code = self.currency.code();
        language::money(locale, self.amount, code, render::minor_digits(code).unwrap_or(2)).into()
    }
}
