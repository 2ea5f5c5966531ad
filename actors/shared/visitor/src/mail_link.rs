//! The signatures of links that verify an address, reset a password or accept an invitation.
//!
//! The tag of an account's link binds it to the state of the account, and a turn of `users` checks it. Replicas must agree on the result
//! while their key files differ, so its key is never rotated. A signature under the current key follows it, which edges check.
//! The link of an invitation has no tag: only `ui` can use it, and it ends with the stored invitation.

use contracts::privacy::AddressHash;
use contracts::users::{InvitationLink, MailLink};
use protocol::Timestamp;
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

/// The token in the link of an invitation. It begins with a hotel's id, so it is never valid as that of an account.
pub fn sign_invitation(key: &MacKey, link: InvitationLink) -> String {
    sign(key, &format!("{}.{}.{:x}", link.hotel, link.expires_at.0, link.address.0))
}

/// Parses the output of [`sign_invitation`], if its signature is right.
pub fn open_invitation(key: &MacKey, signed: &str) -> Option<InvitationLink> {
    let (token, signature) = signed.rsplit_once('.')?;
    let mut parts = token.split('.');
    let link = InvitationLink {
        hotel: parts.next()?.parse().ok()?,
        expires_at: Timestamp(parts.next()?.parse().ok()?),
        address: AddressHash(u128::from_str_radix(parts.next()?, 16).ok()?),
    };
    key.verify(&[token], signature).then_some(link)
}
