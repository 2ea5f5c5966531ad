//! The recovery file: all that a restore needs after every machine is lost.

use std::net::SocketAddr;
use std::path::Path;

use anyhow::Context;
use serde::{Deserialize, Serialize};

use crate::settings::{Backups, Settings};

const NOTE: &str = "This file opens all data of your Auberge site. Keep it in a password manager, not on the server. After losing the \
                    server, run on a new one: auberge restore --recovery THIS_FILE --take-over";

/// Its content, as JSON.
#[derive(Serialize, Deserialize)]
pub struct RecoveryFile {
    note: String,
    /// The content of `cluster.key`.
    pub cluster_key: String,
    /// The target and its credentials.
    pub backups: Backups,
    pub domain: Option<String>,
    /// The address that the edge listened on; of the first node in a cluster.
    pub http: SocketAddr,
    /// The number of nodes; 0 for a single node.
    pub nodes: usize,
    /// The settings that were not made in the browser, as a settings file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub settings: Option<String>,
}

impl RecoveryFile {
    /// The file of a server with these settings.
    ///
    /// # Errors
    /// When the cluster key cannot be read.
    pub fn of(settings: &Settings, data: &Path) -> anyhow::Result<Self> {
        crate::key_copy::repair(data)?;
        Ok(Self {
            note: NOTE.to_owned(),
            cluster_key: std::fs::read_to_string(data.join("cluster.key"))
                .context("reading the cluster key")?,
            backups: settings.backups.or_folder_in(data),
            domain: settings.http.domain.clone(),
            http: settings.nodes.values().next().and_then(|node| node.http).unwrap_or(settings.http.address),
            nodes: settings.nodes.len(),
            settings: None,
        })
    }

    /// Adds the settings of the server's file, flags and environment.
    ///
    /// # Errors
    /// When they cannot be written as TOML.
    pub fn with_settings(self, settings: &Settings) -> anyhow::Result<Self> {
        Ok(Self { settings: Some(toml::to_string(settings).context("writing settings")?), ..self })
    }

    /// The settings, if they are those of `serve --nodes`, without what that command adds for its nodes. They then suit any `serve`.
    pub fn settings_of_local_cluster(&self) -> Option<String> {
        let mut settings: Settings = toml::from_str(self.settings.as_deref()?).ok()?;
        let first = std::mem::take(&mut settings.nodes).remove("n1")?;
        let root = first.data.as_deref()?.parent()?;
        if first.certificates != Some(root.join("authority/n1")) || settings.backups.folder.is_none() {
            return None;
        }
        settings.http.address = self.http;
        settings.payments.shared_sandbox = None;
        settings.mail.folder.take_if(|folder| folder.starts_with(root));
        settings.backups.folder.take_if(|folder| folder.starts_with(root));
        toml::to_string(&settings).ok()
    }

    /// Reads one.
    ///
    /// # Errors
    /// When it cannot be read, or is no recovery file.
    pub fn read(path: &Path) -> anyhow::Result<Self> {
        let text = edge::text_file::read(path).with_context(|| format!("reading {}", path.display()))?;
        serde_json::from_str(&text).with_context(|| format!("{} is not a recovery file", path.display()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_settings_of_a_local_cluster_keep_the_target_and_lose_the_nodes() {
        let data = tempfile::tempdir().unwrap();
        std::fs::write(data.path().join("cluster.key"), "").unwrap();
        let text = "[backups]\ntarget = '/off-site'\nfolder = '/old/scheduled-backups'\n\
                    [nodes.n1]\nlink = '127.0.0.1:1'\ndata = '/old/n1'\ncertificates = '/old/authority/n1'\n";
        let recovered = |text: &str| {
            let settings: Settings = toml::from_str(text).unwrap();
            let file = RecoveryFile::of(&settings, data.path()).unwrap().with_settings(&settings).unwrap();
            file.settings_of_local_cluster()
        };
        let kept = recovered(text).unwrap();
        assert!(kept.contains("/off-site") && !kept.contains("/old"), "{kept}");
        assert_eq!(recovered(&text.replace("/old/authority", "/etc")), None);
    }
}
