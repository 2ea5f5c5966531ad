//! Root works on a store as the store's owner, so that the server can open every file afterwards, even if the command is killed.
//!
//! The process takes the owner's ids, and keeps three privileges of root. So a recovery file in /root can still be read, and port 443
//! can still be opened.

use std::os::unix::fs::{MetadataExt, chown};
use std::path::Path;

use anyhow::Context;
use local_files::{Installation, NODE_FILE};
use rustix::process::{Gid, Uid};
use rustix::thread::{self, CapabilitySet, CapabilitySets};

/// As in the package's unit.
const PACKAGE_USER: &str = "auberge";
/// The mode bit of folders that belong to everybody, such as /tmp.
const STICKY: u32 = 0o1000;
const KEPT: [CapabilitySet; 3] =
    [CapabilitySet::DAC_OVERRIDE, CapabilitySet::FOWNER, CapabilitySet::NET_BIND_SERVICE];

/// A user's id, and a group's.
type Owner = (u32, u32);

/// Switches this process from root to the owner of a data directory. Linux keeps the ids for each thread, so call it before any thread starts.
///
/// # Errors
/// When the system does not allow it.
pub fn become_owner_of(data: &Path) -> anyhow::Result<()> {
    let data = std::path::absolute(data)?;
    let installation = Installation::of(&data);
    let store = installation.store().ok();
    let is_new_in_package = store.is_none() && installation.is_package();
    let users = std::fs::read_to_string("/etc/passwd").unwrap_or_default();
    let package_user = if is_new_in_package { hand_over(&data, &users)? } else { None };
    let Some(owner) = package_user.or_else(|| owner_of(&data, store.as_deref())) else { return Ok(()) };
    switch_to(owner).with_context(|| {
        format!(
            "{} belongs to the user with the id {}: run this command as that user",
            data.display(),
            owner.0
        )
    })
}

/// Gives a directory, if it exists, to the package's user. `None` if there is no such user.
fn hand_over(data: &Path, passwd: &str) -> anyhow::Result<Option<Owner>> {
    let owner = user_in(passwd, PACKAGE_USER);
    if let Some((user, group)) = owner.filter(|_| data.exists()) {
        chown(data, Some(user), Some(group)).with_context(|| format!("handing {} over", data.display()))?;
    }
    Ok(owner)
}

/// The owner of the store, or else of its directory. A new directory gets the owner of the one that it is created in. `None` for root.
fn owner_of(data: &Path, store: Option<&Path>) -> Option<Owner> {
    let node_file = store.and_then(|store| store.join(NODE_FILE).metadata().ok());
    let folder = data.ancestors().find_map(|folder| folder.metadata().ok());
    let candidates = node_file.into_iter().chain(folder.filter(|folder| folder.mode() & STICKY == 0));
    candidates.map(|file| (file.uid(), file.gid())).find(|(user, _)| *user != 0)
}

fn user_in(passwd: &str, name: &str) -> Option<Owner> {
    let line = passwd.lines().find(|line| line.split(':').next() == Some(name))?;
    let mut ids = line.split(':').skip(2).map(|id| id.parse::<u32>().ok());
    Some((ids.next()??, ids.next()??))
}

fn switch_to((user, group): Owner) -> rustix::io::Result<()> {
    let user = Uid::from_raw(user);
    let group = Gid::from_raw(group);
    let wanted: CapabilitySet = KEPT.into_iter().collect();
    let kept = thread::capabilities(None)?.permitted & wanted;
    thread::set_keep_capabilities(true)?;
    thread::set_thread_groups(&[])?;
    thread::set_thread_res_gid(group, group, group)?;
    thread::set_thread_res_uid(user, user, user)?;
    thread::set_capabilities(None, CapabilitySets { effective: kept, permitted: kept, inheritable: kept })?;
    // For the nodes that this process starts, and for its restarts.
    for capability in KEPT.into_iter().filter(|capability| kept.contains(*capability)) {
        if let Err(error) = thread::configure_capability_in_ambient_set(capability, true) {
            tracing::warn!(?capability, %error, "cannot pass a privilege on to child processes");
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const PASSWD: &str = "auberge2:x:7:8::/:/bin/sh\nauberge:x:104:109::/var/lib/auberge:/usr/sbin/nologin\n";

    #[test]
    fn the_packages_user_gets_its_directory() {
        let data = tempfile::tempdir().unwrap();
        assert_eq!(hand_over(&data.path().join("new"), PASSWD).unwrap(), Some((104, 109)));
        assert_eq!(hand_over(data.path(), "root:x:0:0::/root:/bin/sh").unwrap(), None);
    }

    mod with_tools {
        use super::*;

        #[test]
        fn the_packages_user_gets_a_directory_of_root() {
            let is_root = rustix::process::geteuid().is_root().then_some(());
            prerequisites::require("another user's files", "run as root", is_root);
            let data = tempfile::tempdir().unwrap();
            hand_over(data.path(), PASSWD).unwrap();
            assert_eq!(owner_of(data.path(), None), Some((104, 109)));
        }
    }
}
