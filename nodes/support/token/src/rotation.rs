//! Rotation of the cluster key: the states of its secrets, and the steps between them. Nodes that are one step apart work together.

use zeroize::Zeroizing;

use crate::ClusterKey;

/// The most secrets of a cluster key. A value that none of them opens costs an attempt with each.
pub(crate) const SECRETS_MAX: usize = 200;

/// The uses of a secret. In every state, it opens values in stores and backups.
#[derive(Debug, Clone, Copy, PartialEq, Eq, strum::IntoStaticStr, strum::EnumString)]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum KeyState {
    /// Accepted, but not used yet: all nodes get a secret before any of them signs with it.
    Next,
    /// Seals and signs.
    Current,
    /// Still accepted.
    Previous,
    /// Accepted for booking links only.
    #[strum(serialize = "booking-links")]
    BookingLinks,
    /// Not accepted from any client or node.
    Retired,
}

impl KeyState {
    /// Whether all values that clients and nodes present are accepted with it.
    pub(crate) fn is_trusted(self) -> bool {
        matches!(self, Self::Next | Self::Current | Self::Previous)
    }
}

/// Why a step of a rotation is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum RotationError {
    #[error("the next key is already prepared: install this file on all nodes, and then rotate")]
    AlreadyPrepared,
    #[error("there is no older key to retire: rotate first")]
    NothingToRetire,
    #[error("the file has {SECRETS_MAX} keys, and cannot have more")]
    Full,
}

/// One secret of a cluster key.
#[derive(Clone)]
pub(crate) struct Secret {
    pub bytes: Zeroizing<[u8; 32]>,
    pub state: KeyState,
}

impl Secret {
    pub fn random(state: KeyState) -> Self {
        Self { bytes: Zeroizing::new(crate::random_bytes()), state }
    }

    pub fn fingerprint(&self) -> String {
        data_encoding::HEXLOWER.encode(&self.derive("fingerprint", "")[..8])
    }

    pub fn derive(&self, kind: &str, purpose: &str) -> Zeroizing<[u8; 32]> {
        let mut hasher = blake3::Hasher::new_derive_key("auberge 2026-11-23 keys of a cluster v1");
        hasher.update(self.bytes.as_slice());
        for part in [kind, purpose] {
            hasher.update(&(part.len() as u64).to_le_bytes());
            hasher.update(part.as_bytes());
        }
        Zeroizing::new(*hasher.finalize().as_bytes())
    }
}

impl ClusterKey {
    /// A short public name of the current secret, to compare keys without showing them: 16 hexadecimal digits.
    pub fn fingerprint(&self) -> String {
        self.current().fingerprint()
    }

    /// The fingerprint and the state of each secret, oldest first.
    pub fn fingerprints(&self) -> Vec<(String, KeyState)> {
        self.secrets.iter().map(|secret| (secret.fingerprint(), secret.state)).collect()
    }

    /// Whether this is `earlier` after any number of steps, so that it opens everything that `earlier` has encrypted.
    pub fn continues(&self, earlier: &Self) -> bool {
        let mut pairs = self.secrets.iter().zip(earlier.secrets.iter());
        self.secrets.len() >= earlier.secrets.len() && pairs.all(|(one, other)| one.bytes == other.bytes)
    }

    /// With a new secret, which is accepted but not used yet.
    ///
    /// # Errors
    /// When it has such a secret, or too many.
    pub fn prepared(&self) -> Result<Self, RotationError> {
        if self.has(KeyState::Next) {
            return Err(RotationError::AlreadyPrepared);
        }
        if self.secrets.len() == SECRETS_MAX {
            return Err(RotationError::Full);
        }
        Ok(Self { secrets: self.secrets.iter().cloned().chain([Secret::random(KeyState::Next)]).collect() })
    }

    /// With the prepared secret as the current one, or else with a new one.
    ///
    /// # Errors
    /// When it has too many secrets.
    pub fn rotated(&self) -> Result<Self, RotationError> {
        let prepared = if self.has(KeyState::Next) { self.clone() } else { self.prepared()? };
        let mut secrets = prepared.with_state(KeyState::Current, KeyState::Previous).secrets.to_vec();
        if let Some(next) = secrets.iter_mut().rfind(|secret| secret.state == KeyState::Next) {
            next.state = KeyState::Current;
        }
        Ok(Self { secrets: secrets.into() })
    }

    /// With all secrets before the current one retired.
    ///
    /// # Errors
    /// When this would change nothing.
    pub fn retired(&self, keep_booking_links: bool) -> Result<Self, RotationError> {
        let mut retired = self.with_state(KeyState::Previous, KeyState::BookingLinks);
        if !keep_booking_links {
            retired = retired.with_state(KeyState::BookingLinks, KeyState::Retired);
        }
        if retired.fingerprints() == self.fingerprints() {
            Err(RotationError::NothingToRetire)
        } else {
            Ok(retired)
        }
    }

    fn has(&self, state: KeyState) -> bool {
        self.secrets.iter().any(|secret| secret.state == state)
    }

    fn with_state(&self, from: KeyState, to: KeyState) -> Self {
        let changed = |secret: &Secret| Secret {
            state: if secret.state == from { to } else { secret.state },
            ..secret.clone()
        };
        Self { secrets: self.secrets.iter().map(changed).collect() }
    }
}

#[cfg(test)]
mod tests {
    use protocol::Timestamp;

    use super::*;

    /// Whether `reader` accepts the node credential, the tag, the booking link, the stored tag and the wrapped secret of `writer`.
    fn accepted(writer: &ClusterKey, reader: &ClusterKey) -> [bool; 5] {
        let verifies = |mac: fn(&ClusterKey, &str) -> crate::MacKey| {
            mac(reader, "a").verify(&[], &mac(writer, "a").tag(&[]))
        };
        [
            reader.check_node_credential(&writer.node_credential("n1", Timestamp(0)), Timestamp(0)).is_ok(),
            verifies(ClusterKey::mac),
            verifies(ClusterKey::booking_link_mac),
            verifies(ClusterKey::stored_mac),
            reader.unwrap("a", &writer.wrap("a", b"secret")).is_some(),
        ]
    }

    #[test]
    fn each_step_of_a_rotation_works_with_the_one_before_and_retiring_ends_trust() {
        let first = ClusterKey::random();
        let prepared = first.prepared().unwrap();
        let rotated = prepared.rotated().unwrap();
        let links_only = rotated.retired(true).unwrap();
        let retired = links_only.retired(false).unwrap();
        for pair in [&first, &prepared, &rotated, &links_only, &retired].windows(2) {
            assert_eq!([accepted(pair[0], pair[1]), accepted(pair[1], pair[0])], [[true; 5]; 2]);
            assert!(pair[1].continues(pair[0]));
            assert_eq!(pair[0].fixed_mac("a").tag(&[]), pair[1].fixed_mac("a").tag(&[]));
        }
        assert_eq!(accepted(&first, &rotated), [true; 5]);
        assert_eq!(accepted(&first, &links_only), [false, false, true, true, true]);
        assert_eq!(accepted(&first, &retired), [false, false, false, true, true]);
        assert_eq!(accepted(&rotated, &first), [false; 5], "the old key opens nothing new");
        assert_eq!((prepared.generation(), rotated.generation()), (0, 1));
        assert!(!first.continues(&prepared) && !first.rotated().unwrap().continues(&prepared));
    }

    #[test]
    fn steps_of_a_rotation_that_are_out_of_order_are_refused() {
        let first = ClusterKey::random();
        assert_eq!(first.retired(false).err(), Some(RotationError::NothingToRetire));
        assert_eq!(first.prepared().unwrap().prepared().err(), Some(RotationError::AlreadyPrepared));
        let full = (1..SECRETS_MAX).fold(first, |key, _| key.rotated().unwrap());
        assert_eq!(full.rotated().err(), Some(RotationError::Full));
    }
}
