//! The rules for email addresses, names and passwords.

use domain::text::is_blank;
use serde::{Deserialize, Serialize};

use super::{EMAIL_BYTES_MAX, NAME_CHARS_MAX, PASSWORD_CHARS_MAX, PASSWORD_CHARS_MIN};

const COMMON_PASSWORDS: &str = include_str!("../../data/common-passwords.txt");
const ROWS: [&str; 3] = ["1234567890", "abcdefghijklmnopqrstuvwxyz", "qwertyuiopasdfghjklzxcvbnm"];

/// Why a field is invalid: a code, because replies are stored and versions of the program word them differently.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[rustfmt::skip] // One line for each variant.
pub enum InvalidField {
    EmailTooLong { bytes_max: u32 },
    Email,
    /// The new address of an account is its current one.
    SameEmail,
    NoName,
    NameTooLong { chars_max: u32 },
    NameWithControls,
    PasswordTooShort { chars_min: u32 },
    PasswordTooLong { chars_max: u32 },
    PasswordIsEmail,
    PasswordRepeats,
    /// A command contains a password that is not hashed.
    PasswordNotHashed,
    /// Of a member of staff.
    TooManyHotels { max: u32 },
    /// A secret or a recovery code is too long, or there are too many codes.
    SecondFactor,
    /// A passkey is known already or too long, or the account has too many.
    Passkey,
    Language,
    PasswordIsCommon,
    NoRole,
}

impl InvalidField {
    /// The JSON pointer of the field, without the first slash.
    pub const fn field(self) -> &'static str {
        match self {
            Self::EmailTooLong { .. } | Self::Email | Self::SameEmail => "email",
            Self::NoName | Self::NameTooLong { .. } | Self::NameWithControls => "name",
            Self::PasswordTooShort { .. }
            | Self::PasswordTooLong { .. }
            | Self::PasswordIsEmail
            | Self::PasswordRepeats
            | Self::PasswordIsCommon
            | Self::PasswordNotHashed => "password",
            Self::TooManyHotels { .. } => "hotel_ids",
            Self::SecondFactor => "second_factor",
            Self::Passkey => "passkey",
            Self::Language => "language",
            Self::NoRole => "role",
        }
    }
}

/// Checks the form of an email address.
///
/// # Errors
/// The reason.
pub fn check_email(email: &str) -> Result<(), InvalidField> {
    if domain::email::is_valid(email) {
        Ok(())
    } else if email.len() > EMAIL_BYTES_MAX || domain::email::key(email).len() > EMAIL_BYTES_MAX {
        Err(InvalidField::EmailTooLong { bytes_max: EMAIL_BYTES_MAX as u32 })
    } else {
        Err(InvalidField::Email)
    }
}

/// Checks a name.
///
/// # Errors
/// The reason.
pub fn check_name(name: &str) -> Result<(), InvalidField> {
    if is_blank(name) {
        Err(InvalidField::NoName)
    } else if name.chars().count() > NAME_CHARS_MAX {
        Err(InvalidField::NameTooLong { chars_max: NAME_CHARS_MAX as u32 })
    } else if name.chars().any(char::is_control) {
        Err(InvalidField::NameWithControls)
    } else {
        Ok(())
    }
}

/// Checks a new password. It must be long and not common; there are no rules of composition (NIST SP 800-63B §5.1.1).
///
/// # Errors
/// The reason.
pub fn check_password(password: &str, email: &str) -> Result<(), InvalidField> {
    let length = password.chars().count();
    if length < PASSWORD_CHARS_MIN {
        Err(InvalidField::PasswordTooShort { chars_min: PASSWORD_CHARS_MIN as u32 })
    } else if length > PASSWORD_CHARS_MAX {
        Err(InvalidField::PasswordTooLong { chars_max: PASSWORD_CHARS_MAX as u32 })
    } else if !email.is_empty() && password.eq_ignore_ascii_case(email) {
        Err(InvalidField::PasswordIsEmail)
    } else if password.chars().all(|c| password.starts_with(c)) {
        Err(InvalidField::PasswordRepeats)
    } else if is_common(password) {
        Err(InvalidField::PasswordIsCommon)
    } else {
        Ok(())
    }
}

/// Whether a password is on the list or follows a row of keys, also with punctuation at its end.
fn is_common(password: &str) -> bool {
    let password = password.to_ascii_lowercase();
    let stem = password.trim_end_matches(|c: char| c.is_ascii_punctuation());
    let follows = |row: &str| {
        let cycle = row.repeat(stem.len() / row.len() + 2);
        cycle.contains(stem) || cycle.chars().rev().collect::<String>().contains(stem)
    };
    COMMON_PASSWORDS
        .lines()
        .any(|common| common.eq_ignore_ascii_case(&password) || common.eq_ignore_ascii_case(stem))
        || (!stem.is_empty() && ROWS.into_iter().any(follows))
}

impl crate::Explain for InvalidField {
    fn explain(&self) -> crate::Explanation {
        crate::Explanation::from(input::Code::from(*self)).field(Self::field(*self))
    }
}
