//! Tags that authenticate links in mails. They are derived from the parts of a link, so no secret is stored or
//! logged.

use std::sync::Arc;

use data_encoding::BASE32_NOPAD;
use zeroize::Zeroizing;

/// Length of a tag: 160 bits, 32 characters.
const TAG_BYTES: usize = 20;

/// A MAC key for one kind of link. Cheap to clone.
#[derive(Clone, derive_more::Debug)]
#[debug("MacKey")]
pub struct MacKey {
    /// The first one tags, and any of them verifies.
    keys: Arc<[Zeroizing<[u8; 32]>]>,
}

impl MacKey {
    pub(crate) fn new(keys: Arc<[Zeroizing<[u8; 32]>]>) -> Self {
        Self { keys }
    }

    /// The tag of these parts: 32 characters of `a-z2-7`, deterministic. To let a link expire, include its expiry in
    /// the parts and check the expiry too.
    pub fn tag(&self, parts: &[&str]) -> String {
        tag_with(&self.keys[0], parts)
    }

    /// The tags of these parts that are accepted: [`MacKey::tag`], and those under other secrets of a rotated cluster key.
    pub fn tags(&self, parts: &[&str]) -> Vec<String> {
        self.keys.iter().map(|key| tag_with(key, parts)).collect()
    }

    /// Whether `tag` is the tag of these parts, compared in constant time.
    pub fn verify(&self, parts: &[&str], tag: &str) -> bool {
        // Comparison of blake3 hashes takes constant time.
        self.keys
            .iter()
            .any(|key| blake3::hash(tag_with(key, parts).as_bytes()) == blake3::hash(tag.as_bytes()))
    }
}

fn tag_with(key: &[u8; 32], parts: &[&str]) -> String {
    let mut mac = blake3::Hasher::new_keyed(key);
    for part in parts {
        // Lengths are included, so that `ab, c` and `a, bc` have different tags.
        mac.update(&(part.len() as u64).to_le_bytes());
        mac.update(part.as_bytes());
    }
    let mut tag = BASE32_NOPAD.encode(&mac.finalize().as_bytes()[..TAG_BYTES]);
    tag.make_ascii_lowercase();
    tag
}

#[cfg(test)]
mod tests {
    use crate::ClusterKey;

    #[test]
    fn a_tag_verifies_only_for_the_same_parts_and_purpose() {
        let cluster = ClusterKey::random();
        let links = cluster.mac("booking-link");
        let tag = links.tag(&["rsv_1", "abc"]);
        assert_eq!(tag.len(), 32);
        assert!(tag.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'2'..=b'7')));
        assert_eq!(tag, links.tag(&["rsv_1", "abc"]));
        assert!(links.verify(&["rsv_1", "abc"], &tag));
        for parts in [&["rsv_1a", "bc"][..], &["rsv_1", "abc", ""], &["rsv_1"], &[], &["abc", "rsv_1"]] {
            assert!(!links.verify(parts, &tag), "{parts:?}");
        }
        for wrong in ["", &tag[1..], &tag.to_uppercase(), &format!("{tag}a")] {
            assert!(!links.verify(&["rsv_1", "abc"], wrong), "{wrong}");
        }
        assert!(!cluster.mac("reset-link").verify(&["rsv_1", "abc"], &tag));
        assert!(!ClusterKey::random().mac("booking-link").verify(&["rsv_1", "abc"], &tag));
    }
}
