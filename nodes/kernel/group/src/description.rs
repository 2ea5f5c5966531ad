//! The operator's summary of a pending or failed effect.

use std::fmt::Debug;

use serde::{Deserialize, Serialize};

/// The kind of an effect. Sent between nodes: variants are only appended.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum EffectKind {
    /// Something inside the system.
    #[default]
    Other,
    Mail,
    /// A call to the bank.
    Bank,
}

/// The description of an effect. It contains no personal data.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct EffectDescription {
    pub kind: EffectKind,
    /// Its action, such as `receipt`. Empty if this program cannot read the effect.
    pub name: String,
    /// The shortened address to which a mail goes.
    pub recipient: Option<String>,
    /// The id of the reservation, payment or refund.
    pub about: Option<String>,
}

impl EffectDescription {
    /// An effect with the name of the enum's variant, without its contents: `create_intent`.
    pub fn named(kind: EffectKind, variant: &impl Debug) -> Self {
        let shown = format!("{variant:?}");
        let mut name = String::new();
        for letter in shown.chars().take_while(|letter| letter.is_alphanumeric()) {
            if letter.is_uppercase() && !name.is_empty() {
                name.push('_');
            }
            name.extend(letter.to_lowercase());
        }
        Self { kind, name, ..Self::default() }
    }

    /// A mail to `address`, which is shortened to its first letter and its domain. `MailReceipt` has the name `receipt`.
    pub fn mail(variant: &impl Debug, address: Option<&str>) -> Self {
        let Self { kind, name, .. } = Self::named(EffectKind::Mail, variant);
        let name = name.strip_prefix("mail_").map(str::to_owned).unwrap_or(name);
        let recipient = address.filter(|address| !address.is_empty()).map(shortened);
        Self { kind, name, recipient, about: None }
    }

    /// Adds the id of the effect's subject.
    #[must_use]
    pub fn about(self, id: impl ToString) -> Self {
        Self { about: Some(id.to_string()), ..self }
    }
}

/// Enough of a mail address to find a mistyped domain or a mail server that fails, and not whose it is.
fn shortened(address: &str) -> String {
    let (name, domain) = address.rsplit_once('@').unwrap_or((address, ""));
    let first = name.chars().next().map(String::from).unwrap_or_default();
    if domain.is_empty() { format!("{first}…") } else { format!("{first}…@{domain}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug)]
    #[allow(dead_code, reason = "only shown")]
    enum Effect {
        MailReceipt { payment: u32 },
        Check,
    }

    #[test]
    fn effects_are_named_without_their_contents() {
        let receipt = Effect::MailReceipt { payment: 7 };
        assert_eq!(EffectDescription::named(EffectKind::Other, &receipt).name, "mail_receipt");
        assert_eq!(EffectDescription::mail(&receipt, None).name, "receipt");
        assert_eq!(EffectDescription::named(EffectKind::Bank, &Effect::Check).name, "check");
    }

    #[test]
    fn addresses_are_shortened_to_a_letter_and_the_domain() {
        let recipient = |address| EffectDescription::mail(&Effect::Check, address).recipient;
        assert_eq!(recipient(Some("łukasz@example.org")).as_deref(), Some("ł…@example.org"));
        assert_eq!(recipient(Some("a@b@example.org")).as_deref(), Some("a…@example.org"));
        assert_eq!(recipient(Some("nobody")).as_deref(), Some("n…"));
        assert_eq!(recipient(Some("")), None, "guests without an address get no mail");
    }
}
