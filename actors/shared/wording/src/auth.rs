//! The codes of the refusals of `auth` that staff can get. OAuth has error codes of its own.

use contracts::auth::{HOTEL_CLIENTS_MAX, Refusal};
use input::Code;
use language::Locale;

use crate::Coded;
use crate::variable::code;

impl Coded for Refusal {
    fn code(&self, locale: Locale) -> Code {
        match self {
            Self::NotYourHotel => Code::new("refused-not-your-hotel"),
            Self::MissingScope { scope } => Code::new("refused-missing-scope").with("scope", scope.as_str()),
            Self::TooManyClients => code!(locale, "refused-too-many-clients", max = HOTEL_CLIENTS_MAX),
            _ => Code::new("refused-other"),
        }
    }
}
