//! Validation of hotel details that are not part of the profile.

use contracts::reservations::HotelInfo;
use domain::{TimeOfDay, TouristTax};

use super::{Fault, tourist_taxes};

/// The longest phone number, in characters.
const PHONE_CHARS_MAX: usize = 32;
/// The longest tax number, in characters.
const VAT_ID_CHARS_MAX: usize = 30;

/// The changes. Absent members are unchanged, and an inner `None` removes a value.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct InfoChange {
    check_in: Option<TimeOfDay>,
    check_out: Option<TimeOfDay>,
    phone: Option<Option<String>>,
    vat_id: Option<Option<String>>,
    /// Stored apart from the others.
    pub(crate) tourist_taxes: Option<Vec<TouristTax>>,
}

/// The members as they are sent. An inner `None` and an empty text remove a value.
#[derive(Debug, Default)]
pub(crate) struct InfoInput {
    pub check_in_time: Option<String>,
    pub check_out_time: Option<String>,
    pub phone: Option<Option<String>>,
    pub vat_id: Option<Option<String>>,
    pub tourist_taxes: Option<Vec<api_types::TouristTax>>,
}

impl InfoChange {
    /// Validates the members.
    ///
    /// # Errors
    /// Every invalid member.
    pub(crate) fn of(input: InfoInput) -> Result<Self, Vec<Fault>> {
        let mut faults = Vec::new();
        let change = Self {
            check_in: time("/check_in_time", input.check_in_time, &mut faults),
            check_out: time("/check_out_time", input.check_out_time, &mut faults),
            phone: input.phone.map(|phone| {
                let why = "a phone number with country code, such as +33 4 50 12 34 56";
                text("/phone", phone, is_phone, why, &mut faults)
            }),
            vat_id: input.vat_id.map(|vat_id| {
                let why = "at most 30 letters, digits, spaces and - . /, such as FR12345678901";
                text("/vat_id", vat_id, is_vat_id, why, &mut faults)
            }),
            tourist_taxes: input.tourist_taxes.map(|taxes| tourist_taxes::check(taxes, &mut faults)),
        };
        if faults.is_empty() { Ok(change) } else { Err(faults) }
    }

    /// The stored value after the change.
    pub(crate) fn apply(self, before: &HotelInfo) -> HotelInfo {
        HotelInfo {
            check_in: self.check_in.unwrap_or(before.check_in),
            check_out: self.check_out.unwrap_or(before.check_out),
            phone: self.phone.unwrap_or_else(|| before.phone.clone()),
            vat_id: self.vat_id.unwrap_or_else(|| before.vat_id.clone()),
        }
    }
}

fn time(pointer: &str, text: Option<String>, faults: &mut Vec<Fault>) -> Option<TimeOfDay> {
    let parsed = text?.trim().parse::<TimeOfDay>();
    let fault = |error: &domain::TimeOfDayError| {
        faults.push(Fault { pointer: pointer.to_owned(), why: error.to_string() });
    };
    parsed.inspect_err(fault).ok()
}

fn text(
    pointer: &str,
    text: Option<String>,
    is_valid: fn(&str) -> bool,
    why: &str,
    faults: &mut Vec<Fault>,
) -> Option<String> {
    let text = text.map(|text| text.trim().to_owned()).filter(|text| !text.is_empty())?;
    if !is_valid(&text) {
        faults.push(Fault { pointer: pointer.to_owned(), why: why.to_owned() });
    }
    Some(text)
}

fn is_phone(text: &str) -> bool {
    let digits = text.bytes().filter(u8::is_ascii_digit).count();
    let known = |letter: char| letter.is_ascii_digit() || "+ ()-./".contains(letter);
    text.len() <= PHONE_CHARS_MAX && digits >= 3 && text.chars().all(known)
}

fn is_vat_id(text: &str) -> bool {
    let known = |letter: char| letter.is_alphanumeric() || " -./".contains(letter);
    text.chars().count() <= VAT_ID_CHARS_MAX && text.chars().all(known)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn absent_members_are_unchanged_and_empty_ones_are_removed() {
        let stored = HotelInfo {
            check_in: TimeOfDay::hour(14),
            check_out: TimeOfDay::hour(12),
            phone: Some("+33 4 50 12 34 56".into()),
            vat_id: Some("FR12345678901".into()),
        };
        let change = |input| InfoChange::of(input).unwrap().apply(&stored);
        assert_eq!(change(InfoInput::default()), stored);
        let changed = change(InfoInput {
            check_in_time: Some("15:30".into()),
            phone: Some(Some(" ".into())),
            vat_id: Some(None),
            ..InfoInput::default()
        });
        let expected =
            HotelInfo { check_in: "15:30".parse().unwrap(), phone: None, vat_id: None, ..stored.clone() };
        assert_eq!(changed, expected);
    }

    #[test]
    fn each_invalid_member_is_reported() {
        let faults = InfoChange::of(InfoInput {
            check_in_time: Some("3 pm".into()),
            check_out_time: Some("24:00".into()),
            phone: Some(Some("reception".into())),
            vat_id: Some(Some("FR\n1".into())),
            tourist_taxes: Some(vec![api_types::TouristTax {
                name: " ".into(),
                amount: 0,
                exempt_below_age: Some(19),
                max_nights: Some(0),
                due: api_types::party::Due::Online,
            }]),
        });
        let pointers: Vec<_> = faults.unwrap_err().into_iter().map(|fault| fault.pointer).collect();
        assert_eq!(
            pointers,
            [
                "/check_in_time",
                "/check_out_time",
                "/phone",
                "/vat_id",
                "/tourist_taxes/0/name",
                "/tourist_taxes/0/amount",
                "/tourist_taxes/0/exempt_below_age",
                "/tourist_taxes/0/max_nights",
            ]
        );
    }
}
