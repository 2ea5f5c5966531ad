//! A row of an import: one reservation of one room.

use contracts::reservations::{
    Company, ExternalDetails, ExternalReservation, ExternalStatus, ExternalStay, Guest, InvalidField, Source,
};
use contracts::users::{check_email, check_name};
use domain::{CompanyId, Currency, Date, Hotel, RoomType, StayDates};

use crate::{LineError, minor_digits};

/// A column of an import.
#[derive(Debug, Clone, Copy)]
pub struct Column {
    pub name: &'static str,
    pub is_required: bool,
}

/// The columns that are read. Others are ignored. `docs/front-desk.md` describes them.
pub const COLUMNS: [Column; 16] = {
    const fn column(name: &'static str, is_required: bool) -> Column {
        Column { name, is_required }
    }
    [
        column("reference", true),
        column("check_in", true),
        column("check_out", true),
        column("room_type", true),
        column("adults", true),
        column("total", true),
        column("status", true),
        column("children", false),
        column("name", false),
        column("email", false),
        column("phone", false),
        column("country", false),
        column("paid", false),
        column("source", false),
        column("room", false),
        column("company", false),
    ]
};

/// The age of a child of whom a file has only the number.
pub(crate) const CHILD_AGE: u8 = 8;
/// More children than this in one room are a mistake.
pub(crate) const CHILDREN_MAX: usize = 20;

/// Reads a row. `value` returns the text of one of the [`COLUMNS`].
pub(crate) fn read<'a>(
    line: u64,
    value: impl Fn(&str) -> &'a str,
    hotel: &Hotel,
    companies: &[Company],
) -> Result<ExternalReservation, LineError> {
    let wrong = |column: &'static str, why: &str| LineError::new(line, column, why);
    if let Some(column) = COLUMNS.iter().find(|column| column.is_required && value(column.name).is_empty()) {
        return Err(wrong(column.name, "a value is required"));
    }
    if let Some(column) = COLUMNS.iter().find(|column| value(column.name).contains(char::is_control)) {
        return Err(wrong(column.name, "the value must be one line of text"));
    }
    let optional = |column| Some(value(column)).filter(|text| !text.is_empty());
    let day = |column| {
        date(value(column)).ok_or_else(|| wrong(column, "not a date such as 2027-06-30 or 30.06.2027"))
    };
    let money = |column| {
        amount(value(column), hotel.currency).ok_or_else(|| wrong(column, "not an amount such as 240.50"))
    };
    let (check_in, check_out) = (day("check_in")?, day("check_out")?);
    let is_day_use = check_in == check_out;
    let dates = StayDates::new(check_in, check_out.plus_days(is_day_use.into()))
        .map_err(|why| wrong("check_out", &why.to_string()))?;
    let status = status(value("status"))
        .ok_or_else(|| wrong("status", "not confirmed, checked_in, checked_out, cancelled or no_show"))?;
    let wanted = value("room_type");
    let room_type = room_type(hotel, wanted)
        .ok_or_else(|| wrong("room_type", &format!("the hotel has no room type `{wanted}`")))?;
    let adults = value("adults").parse().ok().ok_or_else(|| wrong("adults", "not a number"))?;
    let children =
        optional("children").map_or(Ok(0), str::parse).ok().filter(|children| *children <= CHILDREN_MAX);
    let children = vec![CHILD_AGE; children.ok_or_else(|| wrong("children", "not a number of children"))?];
    let total = money("total")?;
    let paid = match optional("paid") {
        Some(_) => money("paid")?,
        None if status == ExternalStatus::CheckedOut => total,
        None => 0,
    };
    let name = optional("name").unwrap_or(contracts::reservations::IMPORTED_NAME);
    check_name(name).map_err(|why| wrong("name", &wording::for_developers(&why)))?;
    optional("email")
        .map_or(Ok(()), check_email)
        .map_err(|why| wrong("email", &wording::for_developers(&why)))?;
    let phone = optional("phone")
        .map(|phone| domain::phone::parse(phone).ok_or_else(|| wrong("phone", "not a phone number")));
    let company = optional("company").map(|name| company(companies, name)).transpose();
    let company = company.map_err(|why| wrong("company", &why))?;
    Ok(ExternalReservation {
        source: Source::Import {
            id: value("reference").to_owned(),
            name: optional("source").map(str::to_owned),
        },
        status,
        guest: Guest {
            name: name.to_owned(),
            email: domain::email::readable(value("email")),
            phone: phone.transpose()?,
        },
        country: optional("country").map(str::to_ascii_uppercase),
        stays: vec![ExternalStay {
            room_type: room_type.id,
            rate_plan: None,
            dates,
            adults,
            children,
            total,
            room: optional("room").map(str::to_owned),
            nightly: Vec::new(),
            guest_name: None,
        }],
        paid,
        details: ExternalDetails { is_day_use, company, ..ExternalDetails::default() },
    })
}

/// The room type with this name, reference or id.
pub(crate) fn room_type<'a>(hotel: &'a Hotel, wanted: &str) -> Option<&'a RoomType> {
    hotel.room_types.iter().find(|known| {
        known.name.to_lowercase() == wanted.to_lowercase()
            || known.reference.as_deref() == Some(wanted)
            || wanted.parse() == Ok(known.id)
    })
}

/// The one company with this name or id.
fn company(companies: &[Company], wanted: &str) -> Result<CompanyId, String> {
    let name = wanted.to_lowercase();
    let mut found = companies
        .iter()
        .filter(|known| known.details.name.to_lowercase() == name || wanted.parse() == Ok(known.id));
    match (found.next(), found.next()) {
        (Some(only), None) => Ok(only.id),
        (Some(_), Some(_)) => Err(format!("several companies are called `{wanted}`; enter the id of one")),
        (None, _) => Err(format!("the hotel has no company `{wanted}`; add it first")),
    }
}

/// The column that a refusal of `reservations` is about.
pub(crate) fn column_of(why: InvalidField) -> &'static str {
    match why {
        InvalidField::Country => "country",
        InvalidField::Party(_) => "adults",
        InvalidField::NightOutOfRange => "check_in",
        InvalidField::UnknownRatePlan => "room_type",
        _ => COLUMNS.iter().map(|column| column.name).find(|name| *name == why.field()).unwrap_or(""),
    }
}

/// Dates with slashes are not read: `01/02/2027` is a different day in America.
pub(crate) fn date(text: &str) -> Option<Date> {
    let dotted = || {
        jiff::civil::Date::strptime("%d.%m.%Y", text).ok().filter(|date| date.year() >= 1970).map(Date::from)
    };
    text.parse().ok().or_else(dotted)
}

/// In minor units. The decimals follow a point or a comma. Thousands can be separated by the other one, if there are decimals.
fn amount(text: &str, currency: Currency) -> Option<i64> {
    let separator = text.chars().find(|mark| matches!(mark, '.' | ','));
    if let Some(separator) = separator.filter(|_| text.contains('.') && text.contains(',')) {
        let (whole, _) = text.rsplit_once(if separator == '.' { ',' } else { '.' })?;
        let is_grouped = whole.split(separator).skip(1).all(|group| group.len() == 3)
            && !text[whole.len()..].contains(separator);
        return amount(&text.replace(separator, ""), currency).filter(|_| is_grouped);
    }
    let (whole, decimals) = text.split_once(['.', ',']).unwrap_or((text, ""));
    let digits = minor_digits(currency) as usize;
    // `1,200` could be 1200.
    let is_ambiguous = decimals.len() == 3 && digits != 3;
    let decimals = decimals.trim_end_matches('0');
    let is_number =
        !whole.is_empty() && whole.bytes().chain(decimals.bytes()).all(|byte| byte.is_ascii_digit());
    (is_number && !is_ambiguous && decimals.len() <= digits)
        .then(|| format!("{whole}{decimals:0<digits$}").parse().ok())?
}

fn status(text: &str) -> Option<ExternalStatus> {
    let letters: String = text.chars().filter(char::is_ascii_alphabetic).collect();
    Some(match letters.to_ascii_lowercase().as_str() {
        "confirmed" | "expected" => ExternalStatus::Confirmed,
        "checkedin" | "checkin" | "inhouse" => ExternalStatus::CheckedIn,
        "checkedout" | "checkout" | "departed" => ExternalStatus::CheckedOut,
        "cancelled" | "canceled" => ExternalStatus::Cancelled,
        "noshow" => ExternalStatus::NoShow,
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_that_could_mean_two_things_are_refused() {
        for (text, code, expected) in [
            ("240.50", "EUR", Some(24_050)),
            ("240,5", "EUR", Some(24_050)),
            ("240", "EUR", Some(24_000)),
            ("12000.00", "JPY", Some(12_000)),
            ("1.250", "KWD", Some(1_250)),
            ("1,200", "EUR", None),
            ("12.000", "JPY", None),
            ("1,200.00", "EUR", Some(120_000)),
            ("1.240,50", "EUR", Some(124_050)),
            ("1.24,50", "EUR", None),
            ("-5", "EUR", None),
            ("0.5", "JPY", None),
            ("99999999999999999999", "EUR", None),
        ] {
            assert_eq!(amount(text, code.parse().unwrap()), expected, "{text}");
        }
        assert_eq!(date("30.06.2027"), date("2027-06-30"));
        assert_eq!([date("01/02/2027"), date("30.06.27"), date("31.06.2027")], [None; 3]);
    }
}
