//! Single values.

use input::{Code, Faults, Input, Int, Money, Shape, Text, TextKind, Value, integer, text_form};

use crate::{Colour, Currency, Date, Percent, TimeOfDay};

/// A price in minor units.
pub type Amount = Money<0, 1_000_000_000_000>;

/// The name of a room type, a rate plan, an extra, a season or terms.
pub type Name = Text<1, 80>;
pub type TaxName = Text<1, 60>;
/// The owner's own identifier.
pub type Reference = Text<1, 100>;
pub type Amenity = Text<1, 40>;
/// The most guests in one room.
pub type Sleeps = Int<1, 20>;
pub type RoomCount = Int<0, 100_000>;
/// The length of a stay.
pub type Nights = Int<1, { crate::StayDates::NIGHTS_MAX as i64 }>;
/// Days from booking to arrival.
pub type AdvanceDays = Int<0, 730>;

/// A factor of prices.
pub struct Thousandths;
integer!([] Thousandths, Thousandths, 100, 10_000);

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
pub struct ZoneName;
text_form!(ZoneName, String, Shape::line(1, 64), Code::new("not-a-time-zone"), String::new(), |name| {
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

/// A rating from 0 to 10, as tenths.
pub struct Rating;

impl Input<u8> for Rating {
    fn shape() -> Shape {
        input::Decimal::<0, 10>::shape()
    }
    fn read(value: &Value, faults: &mut Faults) -> u8 {
        (input::Decimal::<0, 10>::read(value, faults) * 10.0).round() as u8
    }
    fn write(tenths: &u8) -> Value {
        (f64::from(*tenths) / 10.0).into()
    }
    fn blank() -> u8 {
        0
    }
}

/// The text, if it has so many characters, and only letters, digits and some signs.
fn made_of(text: &str, length: std::ops::RangeInclusive<usize>, signs: &str) -> Option<String> {
    let is_known = |letter: char| letter.is_alphanumeric() || signs.contains(letter);
    (length.contains(&text.chars().count()) && text.chars().all(is_known)).then(|| text.to_owned())
}

pub struct PhotoUrl;
text_form!(
    PhotoUrl,
    String,
    Shape::text(TextKind::Url, 9, 500),
    Code::new("not-a-photo-url"),
    String::new(),
    |text| {
        (text.len() <= 500 && text.starts_with("https://") && !text.contains(char::is_whitespace))
            .then(|| text.to_owned())
    }
);

/// A VAT id, or another tax number.
pub struct VatId;
text_form!(VatId, String, Shape::line(0, 30), Code::new("not-a-vat-id"), String::new(), |text| made_of(
    text,
    0..=30,
    " -./"
));

/// Read in capitals.
pub struct PromotionCode;
text_form!(
    PromotionCode,
    String,
    Shape::line(3, 30),
    Code::new("not-a-promotion-code"),
    String::new(),
    |text| { made_of(&text.to_uppercase(), 3..=30, "-_") }
);

/// The start of the numbers of invoices.
pub struct NumberPrefix;
text_form!(
    NumberPrefix,
    String,
    Shape::matching("^[A-Za-z0-9./_-]+$", 1, 16),
    Code::new("not-a-prefix"),
    String::new(),
    |text| { made_of(text, 1..=16, "./_-").filter(|text| text.is_ascii()) }
);

/// Read in capitals, without spaces.
pub struct Iban;
text_form!(Iban, String, Shape::line(15, 42), Code::new("not-an-iban"), String::new(), |text| {
    Some(text.replace(' ', "").to_ascii_uppercase()).filter(|text| crate::is_iban(text))
});

pub struct Bic;
text_form!(Bic, String, Shape::line(8, 11), Code::new("not-a-bic"), String::new(), |text| {
    made_of(&text.replace(' ', "").to_ascii_uppercase(), 8..=11, "")
        .filter(|text| text.is_ascii() && matches!(text.len(), 8 | 11))
});
