//! The values that the messages of refusals contain.

use contracts::Variable;
use domain::Date;
use input::{Code, Value};
use language::{DateStyle, Locale};

/// A number, which selects plural forms, or a text in the locale.
pub(crate) fn shown(variable: Variable, locale: Locale) -> Value {
    let day = |date: Date| language::date(locale, date.civil(), DateStyle::Full);
    match variable {
        Variable::Plain(value) => value,
        Variable::Date(date) => day(date).into(),
        Variable::Instant(at) => at.seconds().into(),
        Variable::Money(money) => {
            let code = money.currency.code();
            language::money(locale, money.amount, code, render::minor_digits(code).unwrap_or(2)).into()
        }
        Variable::LocalTime(local) => {
            let code = Code::new("local-time").with("time", local.time.to_string());
            crate::words(locale, &code.with("date", day(local.date))).into()
        }
        Variable::Percents(rates) => {
            let rates: Vec<_> =
                rates.iter().map(|rate| language::percentage(locale, rate.to_f64())).collect();
            rates.join(", ").into()
        }
    }
}
