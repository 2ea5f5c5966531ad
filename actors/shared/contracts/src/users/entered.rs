//! The types that check a name, an address or a password that a person enters. They apply the same rules as the turns.

use input::{Code, Faults, Input, Secret, Shape, TextKind, Value};

use super::{
    EMAIL_BYTES_MAX, InvalidField, NAME_CHARS_MAX, PASSWORD_CHARS_MAX, PASSWORD_CHARS_MIN, check_email,
    check_name, check_password,
};

/// The name of a person.
pub struct PersonName;

/// The email address of an account.
pub struct AccountEmail;

/// A password that is being chosen.
pub struct NewPassword;

/// A password that is typed to sign in or to confirm a change.
pub type CurrentPassword = Secret<1, PASSWORD_CHARS_MAX>;

/// A language tag of BCP 47.
pub struct LanguageTag;

/// A request to reset a password.
#[derive(Clone, Input)]
pub struct PasswordResetCreate {
    /// The account's email address
    #[input(AccountEmail)]
    pub email: String,
}

input::text_form!(
    LanguageTag,
    String,
    Shape::matching("^[A-Za-z]{2,8}(-[A-Za-z0-9]{1,8})*$", 2, 35),
    InvalidField::Language.into(),
    String::new(),
    |text| domain::text::is_language_tag(text).then(|| text.to_owned())
);

macro_rules! checked {
    ($Rule:ident, $kind:ident, $min:expr, $max:expr, $check:expr) => {
        impl Input<String> for $Rule {
            fn shape() -> Shape {
                Shape::text(TextKind::$kind, $min, $max)
            }
            fn read(value: &Value, faults: &mut Faults) -> String {
                faults.require("", value.is_string(), Code::new("not-a-text"));
                // The check has the limits too, and its codes are more exact.
                let text = input::text(&Self::shape(), value, &mut Faults::default());
                report($check(&text), faults);
                text
            }
            fn write(value: &String) -> Value {
                value.as_str().into()
            }
            fn blank() -> String {
                String::new()
            }
        }
    };
}

checked!(PersonName, Line, 1, NAME_CHARS_MAX, check_name);
checked!(AccountEmail, Email, 3, EMAIL_BYTES_MAX, check_email);
checked!(NewPassword, Secret, PASSWORD_CHARS_MIN, PASSWORD_CHARS_MAX, |text| check_password(text, ""));

impl NewPassword {
    /// Checks the password at `path` for the account with this address.
    pub fn check_for(email: &str, path: &str, password: &str, faults: &mut Faults) {
        faults.at(path, |faults| report(check_password(password, email), faults));
    }
}

/// Checks the member `hotel_ids` of a user or a client: ids of hotels, or only [`ALL_HOTELS`](crate::ALL_HOTELS).
pub fn check_hotel_ids(ids: &[String], faults: &mut Faults) {
    for (index, id) in ids.iter().enumerate() {
        let (is_valid, code) = if id == crate::ALL_HOTELS {
            (ids.len() == 1, Code::new("all-hotels-and-others"))
        } else {
            (id.parse::<domain::HotelId>().is_ok(), Code::new("not-a-hotel-id"))
        };
        faults.require(&format!("hotel_ids/{index}"), is_valid, code);
    }
}

fn report(checked: Result<(), InvalidField>, faults: &mut Faults) {
    checked.unwrap_or_else(|why| faults.add(why.into()));
}

impl From<InvalidField> for Code {
    fn from(why: InvalidField) -> Self {
        use InvalidField as Why;
        match why {
            Why::EmailTooLong { bytes_max } => Code::new("too-long").with("max", bytes_max),
            Why::Email => Code::new("not-an-email-address"),
            Why::SameEmail => Code::new("invalid-email-same"),
            Why::NoName => Code::new("invalid-name-missing"),
            Why::NameTooLong { chars_max } => Code::new("invalid-name-long").with("max", chars_max),
            Why::NameWithControls => Code::new("invalid-name-controls"),
            Why::PasswordTooShort { chars_min } => Code::new("invalid-password-short").with("min", chars_min),
            Why::PasswordTooLong { chars_max } => Code::new("invalid-password-long").with("max", chars_max),
            Why::PasswordIsEmail => Code::new("invalid-password-email"),
            Why::PasswordIsCommon => Code::new("invalid-password-common"),
            Why::PasswordRepeats => Code::new("invalid-password-repeats"),
            Why::Passkey => Code::new("invalid-passkey"),
            Why::PasswordNotHashed | Why::SecondFactor => Code::new("invalid-other"),
            Why::TooManyHotels { max } => Code::new("invalid-too-many-hotels").with("max", max),
            Why::Language => Code::new("invalid-language"),
            Why::NoRole => Code::new("invalid-no-role"),
        }
    }
}
