//! Single values.

use input::{Code, Faults, Input, Money, Shape, TextKind, Value, integer, text_form};

use crate::{Colour, Currency, Date, Percent, TimeOfDay};

/// A price in minor units.
pub type Amount = Money<0, 1_000_000_000_000>;

/// Hours before check-in, up to a year.
pub struct Hours;
integer!([] Hours, Hours, 0, 24 * 365);

/// An ISO 3166-1 alpha-2 code.
pub struct Country;
text_form!(
    Country,
    String,
    Shape::matching("^[A-Z]{2}$", 2, 2),
    Code::new("not-a-country"),
    String::new(),
    |code| { gazetteer::country(code).map(|_| code.to_owned()) }
);

/// An ISO 639-1 code.
pub struct Language;
text_form!(
    Language,
    String,
    Shape::matching("^[a-z]{2}$", 2, 2),
    Code::new("not-a-language"),
    String::new(),
    |code| {
        (code.len() == 2 && code.bytes().all(|letter| letter.is_ascii_lowercase())).then(|| code.to_owned())
    }
);

/// An IANA name.
pub struct TimeZone;
text_form!(TimeZone, String, Shape::line(1, 64), Code::new("not-a-time-zone"), String::new(), |name| {
    jiff::tz::TimeZone::get(name).is_ok().then(|| name.to_owned())
});

/// A number with its country code.
pub struct Phone;
text_form!(
    Phone,
    String,
    Shape::text(TextKind::Phone, 0, crate::phone::CHARS_MAX),
    Code::new("not-a-phone-number"),
    String::new(),
    crate::phone::parse
);

/// Exactly one `@`, text on both sides, and no characters that could inject mail headers. The mail server checks the rest.
pub struct Email;
text_form!(
    Email,
    String,
    Shape::text(TextKind::Email, 3, 254),
    Code::new("not-an-email-address"),
    String::new(),
    |text| {
        let forbidden =
            |letter: char| letter.is_whitespace() || letter.is_control() || "<>,;\"".contains(letter);
        let (name, host) = text.split_once('@').filter(|_| text.len() <= 254 && !text.contains(forbidden))?;
        (!name.is_empty() && host.contains('.') && !host.contains('@') && !host.ends_with('.'))
            .then(|| text.to_owned())
    }
);

text_form!(
    Currency,
    Self,
    Shape::matching("^[A-Z]{3}$", 3, 3),
    Code::new("not-a-currency"),
    Self::EUR,
    |code| { iso_currency::Currency::from_code(code).and(code.parse().ok()) }
);

// jiff also parses dates with times.
text_form!(Date, Self, Shape::text(TextKind::Date, 10, 10), Code::new("not-a-date"), Self(0), |text| {
    text.parse()
        .ok()
        .filter(|_| text.len() == 10 && text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-'))
});

text_form!(
    TimeOfDay,
    Self,
    Shape::text(TextKind::Time, 5, 5),
    Code::new("not-a-time"),
    Self::MIDNIGHT,
    |text| text.parse().ok()
);

text_form!(
    Colour,
    Self,
    Shape::text(TextKind::Colour, 7, 7),
    Code::new("not-a-colour"),
    Self::BLACK,
    |text| text.parse().ok()
);

impl Input for Percent {
    fn shape() -> Shape {
        Shape::Decimal { min: 0, max: 100 }
    }
    fn read(value: &Value, faults: &mut Faults) -> Self {
        let percent = Self::from_f64(input::Decimal::<0, 100>::read(value, faults));
        faults.require("", percent.is_some(), Code::new("too-many-decimals").with("max", 4));
        percent.unwrap_or_default()
    }
    fn write(value: &Self) -> Value {
        value.to_f64().into()
    }
    fn blank() -> Self {
        Self::default()
    }
}
