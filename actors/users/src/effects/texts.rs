//! The texts of the mails. They contain nothing that a visitor typed, so that the registration form cannot be used to send text to
//! other people.

use contracts::users::ManagerAlert;
use guest_texts::{Locale, text};

use crate::service::Notice;

/// The texts of a mail with one link.
pub(super) struct Texts {
    /// Of the mail, and its subject.
    pub title: String,
    /// What has happened, and what the link does.
    pub text: String,
    /// The label of the link.
    pub label: String,
    /// What to do if the owner of the mailbox did not request it.
    pub advice: String,
}

impl Texts {
    /// From the keys of messages without values.
    fn new(locale: Locale, keys: [&str; 4]) -> Self {
        let [title, text, label, advice] = keys.map(|key| text!(locale, key));
        Self { title, text, label, advice }
    }
}

pub(super) fn verification(locale: Locale) -> Texts {
    Texts::new(locale, ["verify-title", "verify-text", "verify-label", "verify-advice"])
}

pub(super) fn reset(locale: Locale) -> Texts {
    Texts::new(locale, ["reset-title", "reset-text", "reset-label", "reset-advice"])
}

pub(super) fn registered(locale: Locale) -> Texts {
    Texts::new(locale, ["registered-title", "registered-text", "sign-in", "registered-advice"])
}

pub(super) fn new_email(locale: Locale) -> Texts {
    Texts::new(locale, ["new-email-title", "new-email-text", "new-email-label", "new-email-advice"])
}

/// The texts of a notice, and the page that its link opens.
/// `hotel` is the name of the hotel of an invitation or an alert.
pub(super) fn notice(locale: Locale, notice: &Notice, hotel: &str) -> (Texts, &'static str) {
    let texts = |title, text, label, advice| Texts::new(locale, [title, text, label, advice]);
    // For changes that only somebody with the password can make.
    let by_owner = |title, text| (texts(title, text, "set-password", "advice-password"), "/password-reset");
    match notice {
        Notice::PasswordChanged => {
            let title = "password-changed-title";
            let text = "password-changed-text";
            (texts(title, text, "set-password", "advice-new-password"), "/password-reset")
        }
        Notice::EmailChangeRequested => by_owner("email-requested-title", "email-requested-text"),
        Notice::EmailChanged => {
            let title = "email-changed-title";
            let text = "email-changed-text";
            (texts(title, text, "visit-website", "advice-email-changed"), "/")
        }
        Notice::RolesChanged { administrator, hotels, all_hotels } => {
            let role = role(locale, *administrator, *hotels, *all_hotels);
            let texts = Texts {
                title: text!(locale, "roles-changed-title"),
                text: text!(locale, "roles-changed-text", role = role),
                label: text!(locale, "sign-in"),
                advice: text!(locale, "advice-roles"),
            };
            (texts, "/sign-in")
        }
        Notice::SecondFactorEnabled => by_owner("two-step-on-title", "two-step-on-text"),
        Notice::SecondFactorDisabled => by_owner("two-step-off-title", "two-step-off-text"),
        Notice::PasskeyAdded => by_owner("passkey-added-title", "passkey-added-text"),
        Notice::PasskeyRemoved => by_owner("passkey-removed-title", "passkey-removed-text"),
        Notice::PasskeysKept => (
            texts("passkeys-kept-title", "passkeys-kept-text", "sign-in", "advice-passkeys-kept"),
            "/account",
        ),
        Notice::Invited { role, .. } => {
            let texts = Texts {
                title: text!(locale, "invited-title", hotel = hotel),
                text: text!(locale, "invited-text", hotel = hotel, role = role.as_str()),
                label: text!(locale, "invited-label"),
                advice: text!(locale, "advice-invited"),
            };
            (texts, "/desk/join")
        }
        Notice::Alert { alert, .. } => {
            let (title, text) = match alert {
                ManagerAlert::GuestTextsChanged => (
                    text!(locale, "guest-texts-changed-title", hotel = hotel),
                    text!(locale, "guest-texts-changed-text"),
                ),
                ManagerAlert::MailLimitReached => {
                    (text!(locale, "mail-limit-title", hotel = hotel), text!(locale, "mail-limit-text"))
                }
            };
            let label = text!(locale, "sign-in");
            (Texts { title, text, label, advice: text!(locale, "advice-alert") }, "/desk")
        }
        Notice::AccountClosed => {
            (texts("closed-title", "closed-text", "visit-website", "advice-closed"), "/")
        }
    }
}

fn role(locale: Locale, administrator: bool, hotels: u16, all_hotels: bool) -> String {
    match (administrator, all_hotels, hotels) {
        (true, ..) => text!(locale, "role-administrator"),
        (false, true, _) => text!(locale, "role-all-hotels"),
        (false, false, 0) => text!(locale, "role-guest"),
        (false, false, hotels) => text!(locale, "role-hotels", hotels = hotels),
    }
}
