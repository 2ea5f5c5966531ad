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
    fn code(&self, _: Locale) -> Code {
        (*self).into()
    }

    fn member(&self) -> Option<&'static str> {
        Some(self.field())
    }
}
