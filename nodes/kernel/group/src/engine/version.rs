//! The version of a group's state machine.
//!
//! All replicas must apply an entry identically, even during an upgrade, when they run different programs. A turn's behaviour
//! therefore depends on the version that the group has activated, never on the program that applies it. The leader activates a
//! version by an entry ([`Entry::Activate`](super::Entry)) as soon as all members run a program that supports it. Before that,
//! requests that the version introduces are not proposed, and programs can be upgraded or rolled back. After it, a program
//! without that version stops its replica with [`Halt::Unsupported`](super::Halt).

use protocol::Contract;
use serde::{Deserialize, Serialize};

use super::rows::SERVICES;
use super::{Engine, EngineCore};
use crate::service::Service;

/// The version of the engine: of its entry types and its own stored rows. Raised with each change after
/// which the same entries would lead to another state, or earlier programs could not read the state.
const ENGINE_VERSION: u32 = 1;

/// The version that a group has activated or a program supports.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Version {
    /// The version of the engine.
    pub engine: u32,
    /// The version of the service: [`Service::version`].
    pub service: u32,
}

impl Default for Version {
    /// The version of every new group.
    fn default() -> Self {
        Self { engine: 1, service: 1 }
    }
}

impl std::fmt::Display for Version {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}.{}", self.engine, self.service)
    }
}

impl Version {
    /// The version that this program supports for a service.
    pub fn supported<S: Service>() -> Self {
        Self { engine: ENGINE_VERSION, service: S::version() }
    }

    /// Whether a program that supports this version supports `other`.
    pub const fn includes(self, other: Self) -> bool {
        self.engine >= other.engine && self.service >= other.service
    }

    /// The newest version that both support.
    #[must_use]
    pub fn common(self, other: Self) -> Self {
        Self { engine: self.engine.min(other.engine), service: self.service.min(other.service) }
    }

    /// The newest version that either has.
    #[must_use]
    pub fn latest(self, other: Self) -> Self {
        Self { engine: self.engine.max(other.engine), service: self.service.max(other.service) }
    }
}

impl<S: Service> Engine<S> {
    /// The name of an encoded command if the group accepts it now: this program can read it, and the version that introduced it
    /// is active.
    pub fn accepted(&self, command: &[u8]) -> Option<&'static str> {
        let command = S::Contract::codecs().command.decode(command).ok()?;
        let active = S::Contract::command_since(&command) <= self.version().service;
        active.then(|| S::Contract::command_name(&command))
    }
}

impl EngineCore {
    /// The version that this program supports.
    pub fn supported(&self) -> Version {
        self.facts.supported
    }

    /// Fails if this program lacks a version that the group has activated.
    pub(super) fn check_supported(&self, active: Version) -> Result<(), super::Halt> {
        let supported = self.supported();
        if supported.includes(active) {
            return Ok(());
        }
        Err(super::Halt::Unsupported {
            what: format!("version {active} of the group's state machine (it has version {supported})"),
        })
    }

    /// The version that the group has activated.
    pub fn version(&self) -> Version {
        let packed = self.version.load(std::sync::atomic::Ordering::Acquire);
        Version { engine: (packed >> 32) as u32, service: packed as u32 }
    }

    pub(super) fn set_version(&self, Version { engine, service }: Version) {
        let packed = u64::from(engine) << 32 | u64::from(service);
        self.version.store(packed, std::sync::atomic::Ordering::Release);
    }

    /// The versions of other services that this group has recorded, for [`Turn::accepts`](crate::Turn::accepts).
    ///
    /// # Errors
    /// When the state cannot be read.
    pub fn known_services(&self) -> Result<Vec<(String, u32)>, super::Halt> {
        self.read(protocol::Timestamp::default(), |view| view.all(&SERVICES).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_group_uses_what_all_members_support() {
        let old = Version { engine: 1, service: 3 };
        let new = Version { engine: 2, service: 2 };
        assert_eq!(old.common(new), Version { engine: 1, service: 2 });
        assert_eq!(old.latest(new), Version { engine: 2, service: 3 });
        assert!(new.includes(old.common(new)) && !new.includes(old) && !old.includes(new));
        assert_eq!(new.to_string(), "2.2");
    }
}
