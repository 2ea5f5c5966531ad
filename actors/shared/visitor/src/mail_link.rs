//! The signatures of links that verify an address or reset a password.
//!
//! The tag of such a link binds it to the state of the account, and a turn of `users` checks it. Replicas must agree on the result
//! while their key files differ, so its key is never rotated. A signature under the current key follows it, which edges check.

use contracts::users::MailLink;
use token::MacKey;

/// Appends the signature to the output of [`MailLink::token`].
pub fn sign(key: &MacKey, token: &str) -> String {
    format!("{token}.{}", key.tag(&[token]))
}

/// Parses a signed token. With a wrong signature, the link has a hash that no tag has, so `users` refuses it like any invalid link.
pub fn open(key: &MacKey, signed: &str) -> Option<MailLink> {
    let (token, signature) = signed.rsplit_once('.')?;
    let link = MailLink::of_token(token)?;
    Some(if key.verify(&[token], signature) { link } else { MailLink { tag_hash: [0; 32], ..link } })
}
