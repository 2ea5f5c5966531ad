//! The spellings of an email address. Some browsers send `anna@müller.example` as it was typed, and others as
//! `anna@xn--mller-kva.example`: both are one person.
//!
//! Turns use these rules, so they never change. Punycode (RFC 3492) needs no tables, and Unicode guarantees that the composition of
//! existing letters is stable.

use idna::punycode;
use unicode_normalization::UnicodeNormalization;

use crate::text::{CYRILLIC_LAST, is_space, lower_case};

/// The prefix of a label in Punycode.
const ENCODED: &str = "xn--";
/// The longest label of a domain, in ASCII.
const LABEL_BYTES_MAX: usize = 63;
/// The longest address, as it is written and as its [`key`].
pub const BYTES_MAX: usize = 254;

/// Whether mail can be sent to an address of this form. It has no characters that could inject mail headers.
pub fn is_valid(email: &str) -> bool {
    if email.len() > BYTES_MAX {
        return false;
    }
    let key = key(email);
    let Some((local, domain)) = key.split_once('@') else { return false };
    let is_label = |label: &str| {
        (1..=LABEL_BYTES_MAX).contains(&label.len())
            && label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
            && !label.starts_with('-')
            && !label.ends_with('-')
    };
    let is_hidden =
        |c: char| matches!(c, '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{feff}');
    let plain = |c: char| !c.is_control() && !is_space(c) && !is_hidden(c) && !"<>()[],;:\\\"".contains(c);
    // `a***@example.com` would be a valid address, but it comes from a masked reply and must not replace the real one.
    key.len() <= BYTES_MAX
        && email.chars().all(plain)
        && !protocol::disclosure::is_masked(email)
        && local.len() <= 64
        && local.split('.').all(|part| !part.is_empty())
        && domain.contains('.')
        && domain.split('.').all(is_label)
}

/// The form in which addresses are compared: in lower case, with the domain in ASCII.
pub fn key(email: &str) -> String {
    let email = email.trim_matches(is_space);
    if email.is_ascii() {
        return email.to_ascii_lowercase();
    }
    let email = folded(email);
    with_labels(&email, encoded)
}

/// The [`key`] without a subaddress (RFC 5233) and without dots before the `@`: at the largest providers, `a.nn+2@example.com` reaches
/// `ann@example.com`. Elsewhere they can be two people, so use it only for limits.
pub fn mailbox(email: &str) -> String {
    let key = key(email);
    let Some((local, domain)) = key.rsplit_once('@') else { return key };
    let user = local.split_once('+').map_or(local, |(user, _)| user);
    // Gmail has a second domain for the same mailboxes.
    let domain = if domain == "googlemail.com" { "gmail.com" } else { domain };
    format!("{}@{domain}", user.replace('.', ""))
}

/// The address with its domain in the letters that the guest typed.
pub fn readable(email: &str) -> String {
    with_labels(email, |label| {
        let decoded = punycode::decode_to_string(label.strip_prefix(ENCODED)?)?;
        // Some labels decode to the name of another domain, or to characters that are not visible.
        let is_plain = decoded.chars().all(|letter| letter.is_ascii_graphic() || is_common_letter(letter));
        (is_plain && encoded(&folded(&decoded))? == label).then_some(decoded)
    })
}

/// Latin, Greek and Cyrillic letters, kana, Chinese characters and Hangul. Scripts that run from right to left stay encoded.
fn is_common_letter(letter: char) -> bool {
    matches!(letter, '\u{df}'..='\u{24f}' | '\u{3ac}'..='\u{45f}' | '\u{1ea0}'..='\u{1ef9}' | '\u{3041}'..='\u{30fc}'
        | '\u{4e00}'..='\u{9fff}' | '\u{ac00}'..='\u{d7a3}')
}

/// In lower case, with accents composed: some systems write `ü` as `u` and a combining mark.
fn folded(text: &str) -> String {
    let lower = lower_case(text);
    if lower.chars().all(|letter| letter <= CYRILLIC_LAST) { lower.nfc().collect() } else { lower }
}

/// `None` for a label that is ASCII already, or much too long.
fn encoded(label: &str) -> Option<String> {
    if label.is_ascii() || label.chars().count() > LABEL_BYTES_MAX {
        return None;
    }
    Some(format!("{ENCODED}{}", punycode::encode_str(label)?))
}

/// The address with each label of its domain for which `replace` has a replacement.
fn with_labels(email: &str, replace: impl Fn(&str) -> Option<String>) -> String {
    let Some((local, domain)) = email.rsplit_once('@') else { return email.to_owned() };
    let labels = domain.split('.').map(|label| replace(label).unwrap_or_else(|| label.to_owned()));
    format!("{local}@{}", labels.collect::<Vec<_>>().join("."))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_spellings_of_an_address_have_one_key() {
        for spelling in [
            "anna@müller.example",
            " Anna@MÜLLER.example\u{a0}",
            "anna@mu\u{308}ller.example",
            "anna@XN--MLLER-KVA.example",
        ] {
            assert_eq!(key(spelling), "anna@xn--mller-kva.example", "{spelling}");
        }
        assert_eq!(key("Żaneta@例え.jp"), "żaneta@xn--r8jz45g.jp");
        assert_ne!(key("anna@muller.example"), key("anna@müller.example"));
        assert_eq!(key("Ü"), "ü");
    }

    #[test]
    fn dots_and_subaddresses_reach_one_mailbox() {
        for spelling in ["ann@mail.example", "A.n.n@mail.example", "an.n+a.b+c@Mail.example"] {
            assert_eq!(mailbox(spelling), "ann@mail.example", "{spelling}");
        }
        assert_eq!(mailbox("b.ob@GoogleMail.com"), mailbox("bob@gmail.com"));
        assert_ne!(mailbox("ann@ma.il.example"), mailbox("ann@mail.example"));
    }

    #[test]
    fn only_the_proper_encoding_of_a_domain_is_decoded() {
        assert_eq!(readable("Anna@xn--mller-kva.example"), "Anna@müller.example");
        assert_eq!(readable("a@xn--r8jz45g.jp"), "a@例え.jp");
        // The second would be `bank.example`.
        for same in ["a@b.example", "a@xn--bank-.example", "a@xn--.example", "a@xn--a.example", "xn--a"] {
            assert_eq!(readable(same), same);
        }
    }
}
