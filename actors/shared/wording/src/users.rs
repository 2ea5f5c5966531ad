//! The codes of the refusals of `users`.

use contracts::users::{INVITATIONS_MAX, InvalidField, Refusal};
use input::Code;
use language::Locale;

use crate::Coded;
use crate::variable::code;

impl Coded for Refusal {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::NoSuchUser => Code::new("refused-no-such-user"),
            Self::BadLink => Code::new("refused-bad-link"),
            Self::Stale(_) => Code::new("refused-changed"),
            Self::NotAUser => Code::new("refused-not-a-user"),
            Self::Invalid(why) => why.code(locale),
            Self::Unverified => Code::new("refused-unverified"),
            Self::AddressTaken => Code::new("refused-address-taken"),
            Self::TooManyMails(secs) => code!(locale, "refused-too-many-mails", minutes = secs.div_ceil(60)),
            Self::SecondFactorExists => Code::new("refused-second-factor-exists"),
            Self::WrongCode => Code::new("refused-wrong-code"),
            Self::NotYourHotel => Code::new("refused-not-your-hotel"),
            Self::OwnRole => Code::new("refused-own-role"),
            Self::TooManyInvitations => code!(locale, "refused-too-many-invitations", max = INVITATIONS_MAX),
            Self::NotInvited => Code::new("refused-not-invited"),
            Self::PartialAccess => Code::new("refused-partial-access"),
        }
    }

    fn member(&self) -> Option<&'static str> {
        if let Self::Invalid(why) = self { Some(why.field()) } else { None }
    }

    fn is_stale(&self) -> bool {
        matches!(self, Self::Stale(_))
    }
}

impl Coded for InvalidField {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::EmailTooLong { bytes_max: max } => code!(locale, "invalid-email-long", max),
            Self::Email => Code::new("invalid-email"),
            Self::SameEmail => Code::new("invalid-email-same"),
            Self::NoName => Code::new("invalid-name-missing"),
            Self::NameTooLong { chars_max: max } => code!(locale, "invalid-name-long", max),
            Self::NameWithControls => Code::new("invalid-name-controls"),
            Self::PasswordTooShort { chars_min: min } => code!(locale, "invalid-password-short", min),
            Self::PasswordTooLong { chars_max: max } => code!(locale, "invalid-password-long", max),
            Self::PasswordIsEmail => Code::new("invalid-password-email"),
            Self::PasswordIsCommon => Code::new("invalid-password-common"),
            Self::PasswordRepeats => Code::new("invalid-password-repeats"),
            Self::Passkey => Code::new("invalid-passkey"),
            Self::PasswordNotHashed | Self::SecondFactor => Code::new("invalid-other"),
            Self::TooManyHotels { max } => code!(locale, "invalid-too-many-hotels", max),
            Self::Language => Code::new("invalid-language"),
            Self::NoRole => Code::new("invalid-no-role"),
        }
    }

    fn member(&self) -> Option<&'static str> {
        Some(self.field())
    }
}
