//! Adds backups and changes of settings to the security log. They change no service's state, so no turn can report them.

use std::sync::Arc;
use std::time::Duration;

use cluster_api::Export;
use contracts::events::{RecordSecurityEntry, SecurityKind};
use futures::future::BoxFuture;
use group::{Call, Client, Credentials};
use protocol::{Principal, Timestamp};

/// Timeout of the call to `events`.
const TIMEOUT: Duration = Duration::from_secs(10);

/// Records entries as `svc:cluster`.
pub(crate) struct SecurityLog {
    pub client: Client,
    pub credentials: Arc<dyn Credentials>,
}

impl cluster_api::SecurityLog for SecurityLog {
    fn record<'a>(
        &'a self,
        by: &'a Principal,
        export: Export,
        backup: Option<&'a str>,
    ) -> BoxFuture<'a, Result<(), String>> {
        let kind = match export {
            Export::Created => SecurityKind::BackupCreated,
            Export::Downloaded => SecurityKind::BackupDownloaded,
            Export::Deleted => SecurityKind::BackupDeleted,
        };
        let entry = RecordSecurityEntry::new(kind, by, Timestamp::wall_clock());
        let entry = RecordSecurityEntry { backup: backup.map(str::to_owned), ..entry };
        Box::pin(self.add(entry))
    }
}

impl SecurityLog {
    pub async fn add(&self, entry: RecordSecurityEntry) -> Result<(), String> {
        let token =
            self.credentials.service_token("cluster", None).await.map_err(|error| error.to_string())?;
        self.client.call(&Call::bearer(token, TIMEOUT), entry).await.map_err(|failure| failure.to_string())
    }
}
